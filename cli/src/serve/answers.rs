//! The operator's answers in the setup. They contain secrets, so they do not implement `Debug`.

use api_types::backup_place::NewBackupPlace;
use serde::{Deserialize, Serialize};
use server::config::LegalSettings;

/// `None` is a question that has not been answered yet.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Answers {
    pub shop_name: Option<String>,
    pub admin_email: Option<String>,
    pub mail: Option<MailAnswers>,
    /// The code in the test email, from its sending until the operator has entered it.
    pub mail_code: Option<String>,
    pub has_confirmed_email: bool,
    /// What the check of the sender's domain has warned about, or could not check.
    pub sender_notes: Vec<String>,
    pub stripe: Option<StripeAnswers>,
    /// What the test of the keys has found.
    pub stripe_notes: Vec<String>,
    /// The shop opens without a payment provider.
    pub skips_stripe: bool,
    pub legal: Option<LegalSettings>,
    pub has_saved_secret: bool,
    pub backup_place: Option<PlaceAnswer>,
}

#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum PlaceAnswer {
    /// The value of `USHER_BACKUP__TO`. It is written to the settings, so that a start without the variable keeps the
    /// place.
    Given(String),
    /// It has passed its test.
    Chosen(NewBackupPlace),
}

#[derive(Clone, Serialize, Deserialize)]
pub struct MailAnswers {
    /// As in the setting `mail.smtp`: a URL without the password.
    pub smtp: String,
    pub from: String,
    pub password: Option<String>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct StripeAnswers {
    pub secret_key: String,
    pub publishable_key: String,
    /// Belongs to the webhook endpoint at the shop's domain.
    pub webhook_secret: String,
    pub webhook_id: Option<String>,
    /// As in the setting `payments.methods`.
    pub methods: Option<Vec<String>>,
}

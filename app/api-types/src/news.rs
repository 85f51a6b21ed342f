//! Requests and responses for consent to the news of a house.

use locale::Language;
use serde::{Deserialize, Serialize};

use crate::schema::{IntoParams, ToSchema};

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct NewsOfferQuery {
    /// Language of the wording (BCP 47). The default is the language of the caller's profile.
    #[param(value_type = Option<String>, pattern = "^(en|de|es|fr)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct NewsOffer {
    /// The request to show beside a checkbox that is not ticked. Absent if the caller has already agreed or has no
    /// verified email address.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub request: Option<ConsentRequest>,
}

/// A request for consent. Send it back unchanged when the person agrees.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ConsentRequest {
    /// The text to show. It is stored with the consent.
    #[schema(max_length = 2000)]
    pub wording: String,
    /// Proves that the cluster has written this wording for this person and house. A later revocation makes it invalid.
    #[schema(max_length = 32)]
    pub signature: String,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ConsentView {
    pub house_id: String,
    /// The present name of the house.
    pub house_name: String,
    /// When the person agreed; null after a revocation.
    pub agreed_at: Option<String>,
    /// The text to which the person agreed; null after a revocation.
    pub wording: Option<String>,
    /// When the person revoked the consent; null while it is given.
    pub revoked_at: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ConsentList {
    /// Given consents, and those that were revoked in the last three years.
    pub consents: Vec<ConsentView>,
}

/// The state behind an unsubscribe link. It contains no personal data, because newsletters are forwarded.
#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct UnsubscribeView {
    pub house_id: String,
    pub house_name: String,
    /// Whether the person's consent is in force, or they get a settlement of the house.
    pub subscribed: bool,
    /// Whether the link stops the emails with settlements instead of news. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub is_settlement: bool,
}

#[derive(Clone, Debug, Default, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct SubscribersQuery {
    /// `json` for the number of people only, `xlsx`, or CSV for spreadsheet programs in English (`en`) or German
    /// (`de`).
    #[param(pattern = "^(json|xlsx|en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub format: Option<String>,
    /// Language of the column names.
    #[param(value_type = Option<String>, pattern = "^(en|de)$")]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<Language>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct SubscriberCount {
    /// The people whose consent is in force.
    #[schema(minimum = 0, maximum = 5000000)]
    pub count: usize,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct OrderConsentRequest {
    /// The request to which the buyer agrees. Absent: the buyer has unticked the box since an earlier call.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub consent: Option<ConsentRequest>,
}

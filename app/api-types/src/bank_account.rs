//! A house's bank account, which its profile and the orders that wait for a transfer show.

use locale::format::known;
use serde::{Deserialize, Serialize};

use crate::schema::ToSchema;

#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BankAccount {
    /// The name exactly as the bank has it, because payers' banks compare it.
    #[schema(max_length = 70)]
    pub holder: String,
    /// Requests can have spaces and lower case.
    pub iban: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub bic: Option<String>,
}

impl BankAccount {
    pub fn of(account: &catalogue::BankAccount) -> Self {
        Self {
            holder: account.holder.clone(),
            iban: account.iban.clone(),
            bic: known(&account.bic),
        }
    }
}

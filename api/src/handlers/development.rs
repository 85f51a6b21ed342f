//! Handlers that only development nodes have.

use api_types::accounts::MailList;
use api_types::problem::Problem;
use back_office::phases::BallotMails;
use sale::mails::dev_mails::{MAILS_MAX, list};

use crate::CoreState;

pub async fn dev_mails(state: &CoreState) -> Result<axum::Json<MailList>, Problem> {
    list(state, BallotMails::due_messages(state, MAILS_MAX)?).map(axum::Json)
}

//! `GET /dev/mails`: the mails that a development node would send. Without a mail server they stay in the outbox until they
//! expire, where every node can read them.

use axum::extract::State;
use catalogue::backend::read_people;
use mail::{Message, Queued};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::mails::{due_messages, holder_message};
use crate::problem::Problem;
use crate::state::AppState;

const MAILS_MAX: usize = 200;

#[derive(Serialize, Deserialize, ToSchema)]
pub struct MailView {
    pub to: String,
    pub subject: String,
    pub text: String,
    /// The same as a page; null for mails that are only text.
    html: Option<String>,
    /// Names of the attached files.
    pub files: Vec<String>,
}

#[derive(Serialize, Deserialize, ToSchema)]
pub struct MailList {
    /// Codes with the newest first, then mails about orders.
    pub mails: Vec<MailView>,
}

/// The mails in the outbox. Development only.
#[utoipa::path(get, path = "/dev/mails", tag = "development",
    responses((status = 200, body = MailList), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn list(State(state): State<AppState>) -> Result<axum::Json<MailList>, Problem> {
    let now = state.backend.now();
    let sealed = read_people(&*state.backend, |people, _| {
        let mails = people.mails().filter(|(_, mail)| mail.until > now);
        let mut mails: Vec<_> = mails.map(|(_, mail)| mail.clone()).collect();
        mails.reverse();
        mails.truncate(MAILS_MAX);
        mails
    });
    let secrets = &state.config.people;
    let mails = sealed
        .iter()
        .filter_map(|mail| match Queued::open(secrets, &mail.content)? {
            Queued::Message(message) => Some(*message),
            Queued::Tickets { order, has_changed } => {
                holder_message(&state, order, mail.person, has_changed).ok()
            }
        });
    let mails = mails.chain(due_messages(&state, MAILS_MAX));
    let view = |message: Message| MailView {
        files: message
            .attachments
            .into_iter()
            .map(|file| file.name)
            .collect(),
        to: message.to,
        subject: message.subject,
        text: message.text,
        html: message.html,
    };
    let mails = mails.map(view);
    Ok(axum::Json(MailList {
        mails: mails.collect(),
    }))
}

//! `GET /api/v1/tickets/{id}/apple-wallet` and `/google-wallet`, and `GET /api/v1/orders/{id}/apple-wallet`.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use catalogue::EventRecord;
use locale::Language;
use wallets::apple::UpdateService;
use wallets::{Ticket, apple};

use super::content::content;
use super::signing::unavailable;
use super::texts::labels;
use crate::tickets::show::FoundTicket;
use crate::{Context, blocking};

/// Where phones ask for changes, behind the shop's address. It is in the files of all tickets, so it never changes.
const UPDATES: &str = "/api/apple-wallet";

/// Everything about a ticket that has to be read before it is signed.
pub struct Prepared {
    pub content: Ticket,
    pub language: Language,
    pub record: Arc<EventRecord>,
    /// See [`super::token`].
    token: String,
}

impl Prepared {
    pub async fn new(context: &Context, found: &FoundTicket) -> Result<Self, Problem> {
        let (content, language) = content(context, found).await?;
        Ok(Self {
            content,
            language,
            record: found.record.clone(),
            token: context.pass_tokens.token(found.ticket.id, found.revision),
        })
    }

    /// The same ticket for a phone whose code was replaced. It may be a stranger's, so it does not learn for whom the ticket is now.
    pub fn without_code(self, token: String) -> Self {
        let content = Ticket {
            is_void: true,
            holder: String::new(),
            ..self.content
        };
        Self {
            content,
            token,
            ..self
        }
    }

    pub fn valid(self) -> Result<Self, Problem> {
        match (self.content.is_void, self.content.code.is_empty()) {
            (true, _) => Err(Problem::new(Code::ORDER_OVER, "this ticket is void")),
            (false, true) => {
                let detail = "the box office has printed this ticket, and only the paper admits";
                Err(Problem::new(Code::TICKET_PRINTED, detail))
            }
            (false, false) => Ok(self),
        }
    }

    /// Codes in Apple Wallet stay as they are.
    pub fn for_apple(self) -> Result<Self, Problem> {
        let ticket = self.valid()?;
        match ticket.content.changing {
            Some(_) => {
                let detail = "the codes of this event change, which Apple Wallet cannot show";
                Err(Problem::new(Code::WALLET_UNAVAILABLE, detail))
            }
            None => Ok(ticket),
        }
    }
}

/// Signs one file for each ticket.
pub async fn sign<const N: usize>(
    context: Context,
    tickets: [Prepared; N],
) -> Result<[Vec<u8>; N], Problem> {
    let files = sign_all(context, tickets.into()).await?;
    let files = files.try_into();
    Ok(files.expect("there is a file for each ticket"))
}

pub async fn sign_all(context: Context, tickets: Vec<Prepared>) -> Result<Vec<Vec<u8>>, Problem> {
    let signed = blocking::run(move || {
        let certificate = context.apple_wallet()?;
        let translations = Language::ALL.map(|language| (language.code(), labels(language)));
        let translations = translations
            .each_ref()
            .map(|(code, labels)| (*code, labels));
        let shop = context.config.shop.public_url.as_deref();
        // Phones accept no other service.
        let shop = shop.filter(|url| url.starts_with("https://"));
        let service = shop.map(|url| format!("{url}{UPDATES}"));
        let file = |ticket: &Prepared| {
            let colours = ticket.content.event.colours;
            let logo = context
                .house_of(&ticket.record)
                .and_then(|house| house.logo);
            let read = |logo| context.backend.document(logo);
            let design = apple::Design {
                labels: &labels(ticket.language),
                translations: &translations,
                pictures: &context.wallet_pictures.get(colours, logo, read),
                updates: service.as_deref().map(|url| UpdateService {
                    url,
                    token: &ticket.token,
                }),
            };
            certificate.pass(&ticket.content, &design, context.now_s())
        };
        Some(tickets.iter().map(file).collect())
    });
    signed.await.flatten().ok_or_else(unavailable)
}

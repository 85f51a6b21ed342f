//! Signed passes for Apple Wallet, and links for Google Wallet.

use std::sync::Arc;

use api_types::problem::{Code, Problem};
use api_types::wallet::{BundleQuery, WalletLink};
use base::auth::Task;
use base::identity::Caller;
use base::origin::Origin;
use base::{Context, blocking};
use catalogue::{EventRecord, text};
use ledger::events::AreaKind;
use ledger::outcome::OrderPhase;
use locale::Language;
use sale::download_threads;
use sale::orders::FoundOrder;
use sale::orders::held_tickets::{find_with_tickets, held_tickets};
use sale::tickets::delivery::check_delivered;
use sale::tickets::show::{FoundTicket, donation_has_no_code, find_any, find_visible};
use sha2::{Digest, Sha256};
use wallets::apple::{self, BUNDLE_PASSES_MAX, UpdateService};
use wallets::{Ticket, google};

use super::content::content;
use super::pictures::WalletPictures;
use super::signing::{apple_wallet, google_wallet, now_s, unavailable};
use super::texts::labels;

/// Where phones ask for changes, behind the shop's address. It is in the files of all tickets, so it never changes.
const UPDATES: &str = "/api/apple-wallet";

/// The signed passes of an order.
pub enum ApplePasses {
    /// A `.pkpass` file.
    Single(Vec<u8>),
    /// A `.pkpasses` file with several passes.
    Bundle(Vec<u8>),
}

/// A valid ticket as a `.pkpass` file.
pub async fn apple_pass(
    context: &Context,
    pictures: &Arc<WalletPictures>,
    caller: &Caller,
    id: &str,
) -> Result<Vec<u8>, Problem> {
    let found = find_visible(context, caller, id, Task::Customers).await?;
    check_delivered(context, caller, found.ticket.order, &found.record)?;
    let ticket = UnsignedPass::new(context, &found).await?.for_apple()?;
    let mut files = download(context, pictures, caller, vec![ticket]).await?;
    Ok(files.pop().expect("there is a file for each ticket"))
}

/// Up to [`BUNDLE_PASSES_MAX`] of the caller's valid tickets of the paid order `id`.
pub async fn apple_passes(
    context: &Context,
    pictures: &Arc<WalletPictures>,
    caller: &Caller,
    id: &str,
    query: BundleQuery,
) -> Result<ApplePasses, Problem> {
    let (found, record, holder) = find_with_tickets(context, id, caller).await?;
    check_delivered(context, caller, found.id(), &record)?;
    let tickets = match &found {
        FoundOrder::Open(order) if order.phase() == OrderPhase::Paid => held_tickets(context, order, holder)?,
        _ => Vec::new(),
    };
    let mut prepared = Vec::with_capacity(tickets.len());
    for ticket in tickets {
        let found = find_any(context, ticket).await?;
        if found.ticket.buyer != holder {
            // The ticket was transferred a moment ago.
            continue;
        }
        match UnsignedPass::new(context, &found).await?.for_apple() {
            Err(problem) if problem.code() == Code::WALLET_UNAVAILABLE => return Err(problem),
            ticket => prepared.extend(ticket.ok()),
        }
    }
    let parts = prepared.len().div_ceil(BUNDLE_PASSES_MAX).max(1);
    let part = usize::from(query.part.unwrap_or(1));
    if !(1..=parts).contains(&part) {
        return Err(Problem::field("part", format!("1 to {parts}")));
    }
    let prepared = prepared.into_iter().skip((part - 1) * BUNDLE_PASSES_MAX);
    let prepared = prepared.take(BUNDLE_PASSES_MAX).collect();
    let mut files = download(context, pictures, caller, prepared).await?;
    match files.len() {
        0 => Err(Problem::new(Code::NOT_PAID, "the order has no valid tickets")),
        1 => Ok(ApplePasses::Single(files.remove(0))),
        _ => Ok(ApplePasses::Bundle(apple::bundle(files))),
    }
}

/// The link that adds a valid ticket to Google Wallet.
pub async fn google_link(context: &Context, caller: &Caller, id: &str) -> Result<WalletLink, Problem> {
    let found = find_visible(context, caller, id, Task::Customers).await?;
    check_delivered(context, caller, found.ticket.order, &found.record)?;
    let ticket = UnsignedPass::new(context, &found).await?.valid()?;
    let (keys, now_s) = (&context.config.wallets, now_s(context));
    let (threads, context) = (download_threads::of(context, caller), context.clone());
    let links = threads.run(None, move || {
        let account = google_wallet(&context)?;
        let shop = context.config.shop.url_of(ticket.record.organizer);
        let shop = shop.filter(|url| url.starts_with("https://"));
        let logo = context.house_of(&ticket.record).and_then(|house| house.logo);
        let origin = shop.and_then(Origin::parse).map(|it| it.to_string());
        let logo = shop.zip(logo);
        let logo = logo.map(|(shop, logo)| format!("{shop}/api/v1/pictures/{}", text::id(logo.0)));
        let design = google::Design {
            language: ticket.language.code(),
            logo: logo.as_deref(),
            origin: origin.as_deref(),
        };
        let short = account.short_link(&ticket.content, &design, now_s);
        Some((short, account.link(&ticket.content, &design, now_s)))
    });
    let (short, url) = links.await?.ok_or_else(unavailable)?;
    if let (Some(api), Some(account)) = (&keys.google_api, &keys.google) {
        match api.store(account, &short, now_s).await {
            Ok(()) => return Ok(WalletLink { url: short.url }),
            Err(why) => {
                tracing::warn!(%why, "Google Wallet did not store a pass; using a long link")
            }
        }
    }
    Ok(WalletLink { url })
}

/// Everything about a ticket that has to be read before it is signed.
pub(super) struct UnsignedPass {
    content: Ticket,
    language: Language,
    record: Arc<EventRecord>,
    is_donation: bool,
    /// See [`base::keys::PassTokens`].
    token: String,
}

impl UnsignedPass {
    pub async fn new(context: &Context, found: &FoundTicket) -> Result<Self, Problem> {
        let (content, language) = content(context, found).await?;
        let area = found.record.plan.area(found.ticket.section.section);
        let marks = context.code_marks(found.ticket.id);
        Ok(Self {
            is_donation: area.is_some_and(|it| it.kind == AreaKind::Donation),
            content,
            language,
            record: found.record.clone(),
            token: context.pass_tokens.token(found.ticket.id, found.revision, marks),
        })
    }

    /// The same ticket for a phone whose code was replaced. It may be a stranger's, so it does not learn for whom the
    /// ticket is now.
    pub fn without_code(self, token: String) -> Self {
        let content = Ticket {
            is_void: true,
            holder: String::new(),
            ..self.content
        };
        Self { content, token, ..self }
    }

    /// A hash of the pass's content. It is compared only within one process.
    pub fn fingerprint(&self, context: &Context) -> u64 {
        let logo = context.house_of(&self.record).and_then(|house| house.logo);
        let shown = (&self.content, self.language.code(), logo.map(|logo| logo.0));
        let hash = Sha256::digest(format!("{shown:?}"));
        u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
    }

    fn valid(self) -> Result<Self, Problem> {
        match (self.content.is_void, self.content.code.is_empty()) {
            (true, _) => Err(Problem::new(Code::ORDER_OVER, "this ticket is void")),
            _ if self.is_donation => Err(donation_has_no_code()),
            (false, true) => {
                let detail = "the box office has printed this ticket, and only the paper admits";
                Err(Problem::new(Code::TICKET_PRINTED, detail))
            }
            (false, false) => Ok(self),
        }
    }

    /// Codes in Apple Wallet stay as they are.
    fn for_apple(self) -> Result<Self, Problem> {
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

/// Signs the update of a pass. It uses no pool, because all phones ask at once after a change, and none of them may be
/// refused.
pub(super) async fn sign(
    context: &Context,
    pictures: &Arc<WalletPictures>,
    ticket: UnsignedPass,
) -> Result<Vec<u8>, Problem> {
    let signed = blocking::run(signing(context, pictures, vec![ticket])).await;
    let mut files = signed.flatten().ok_or_else(unavailable)?;
    Ok(files.pop().expect("there is a file for each ticket"))
}

/// Signs one file for each ticket when it is the caller's turn.
async fn download(
    context: &Context,
    pictures: &Arc<WalletPictures>,
    caller: &Caller,
    tickets: Vec<UnsignedPass>,
) -> Result<Vec<Vec<u8>>, Problem> {
    let threads = download_threads::of(context, caller);
    let signed = threads.run(None, signing(context, pictures, tickets));
    signed.await?.ok_or_else(unavailable)
}

/// Returns the blocking work that signs one file for each ticket. Its result is `None` without a valid certificate.
fn signing(
    context: &Context,
    pictures: &Arc<WalletPictures>,
    tickets: Vec<UnsignedPass>,
) -> impl FnOnce() -> Option<Vec<Vec<u8>>> + Send + use<> {
    let (context, pictures) = (context.clone(), pictures.clone());
    move || {
        let certificate = apple_wallet(&context)?;
        let translations: Vec<_> = Language::all()
            .map(|language| (language.code(), labels(language)))
            .collect();
        let translations: Vec<_> = translations.iter().map(|(code, labels)| (*code, labels)).collect();
        let shop = context.config.shop.public_url.as_deref();
        // Phones accept no other service.
        let shop = shop.filter(|url| url.starts_with("https://"));
        let service = shop.map(|url| format!("{url}{UPDATES}"));
        let file = |ticket: &UnsignedPass| {
            let colours = ticket.content.event.colours;
            let logo = context.house_of(&ticket.record).and_then(|house| house.logo);
            let read = |logo| context.loaded_document(logo);
            let design = apple::Design {
                labels: &labels(ticket.language),
                translations: &translations,
                pictures: &pictures.get(colours, logo, read),
                updates: service.as_deref().map(|url| UpdateService {
                    url,
                    token: &ticket.token,
                }),
            };
            certificate.pass(&ticket.content, &design, now_s(&context))
        };
        Some(tickets.iter().map(file).collect())
    }
}

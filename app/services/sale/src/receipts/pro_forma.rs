//! Pro forma invoices of unpaid reservations (ADR 0113). Each invoice is stored with its order as encrypted JSON that
//! contains all printed texts, so it never changes after it is issued. A pro forma invoice adds nothing to the journal,
//! so no correction is needed if it is never paid.

use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use api_types::receipts::{Address, ProFormaView};
use base::Context;
use base::halls::Places;
use base::input::id_of_key;
use base::people::profile::Profile;
use catalogue::backend::{SYSTEM, read_people};
use catalogue::{EventRecord, text};
use ledger::orders::Order;
use ledger::{BuyerId, Timestamp};
use locale::Language;
use locale::format::{LocalTime, fill};
use people::limits::{PRO_FORMA_BYTES_MAX, PRO_FORMAS_PER_ORDER_MAX};
use people::secrets::Purpose;
use people::{Note, PeopleCommand};
use serde::{Deserialize, Serialize};

use super::address::current_addresses;
use super::content::{self, Content, Demand};
use super::unpaid::Document;
use super::xml;
use crate::bank_transfer::{account_lines, details};
use crate::orders::answers_kept_until;
use crate::orders::recipient::recipient_of;
use crate::texts::{InvoiceTexts, ReservationTexts};
use crate::tickets::words::{Words, order_name};

/// Bytes that encryption adds to a stored invoice at most: the nonce and the authentication tag.
const SEAL_BYTES: usize = 128;

/// A pro forma invoice as it is stored, so its fields must not be renamed. It lacks `Debug` to keep it out of logs.
#[derive(Serialize, Deserialize)]
pub struct ProForma {
    /// The invoice's API view. Its field `current` is recomputed on each read.
    pub view: ProFormaView,
    pub event_id: String,
    pub tickets: u16,
    pub document: Document,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    xml: Option<String>,
}

/// The inputs from which a new pro forma invoice is issued.
pub struct Draft {
    /// The id of the pro forma invoice: unique within the order, and the same for a repeated request.
    pub id: u128,
    pub address: Address,
    pub due_at: Timestamp,
    pub bank_details: String,
}

/// Issues a pro forma invoice for an order that awaits a bank transfer and has a billing address. Does nothing if the
/// order's latest pro forma invoice is still correct.
pub(crate) async fn issue_for_transfer(context: &Context, record: &EventRecord, order: &Order) -> Result<(), Problem> {
    if !order.awaits_bank_transfer() {
        return Ok(());
    }
    let stored = current_addresses(context, order).await?;
    let account = details(context, record, order).account;
    let (Some(recipient), Some(account)) = (stored.recipients.get(0), account) else {
        return Ok(());
    };
    let profile = recipient_of(context, order.buyer, order.id)?;
    let profile = profile.unwrap_or_else(|| Profile::new(String::new(), Language::default()));
    let earlier = ProForma::all(context, order)?;
    let content = serde_json::json!([earlier.len(), recipient.address]).to_string();
    let draft = Draft {
        id: id_of_key("usher pro forma invoice 1", order.id.0, &content),
        address: recipient.address.clone(),
        due_at: order.until,
        bank_details: account_lines(&account, profile.language),
    };
    let latest = earlier.last().map(|it| &it.view).filter(|it| it.current);
    if latest.is_some_and(|it| it.address == draft.address && names(&it.bank_details, &account.iban)) {
        return Ok(());
    }
    let words = Words {
        places: &Places::of(context, record)?,
        order,
        holder: order.buyer,
        for_buyer: true,
        for_house: false,
        profile: &profile,
        page: None,
    };
    let command = draft.issue(context, &words, &earlier, order.buyer)?;
    context.store_for(order.event, None, command).await?;
    let deadline = context.config.limits.deadline;
    Ok(context.backend.catch_up(SYSTEM, deadline).await?)
}

/// Whether bank details contain this IBAN.
fn names(bank_details: &str, iban: &str) -> bool {
    String::from_iter(bank_details.to_uppercase().split_whitespace()).contains(iban)
}

/// The printed number of an order's pro forma invoice with this [id](Draft::id).
pub fn number(order: &Order, id: u128) -> String {
    format!("P-{}-{:06X}", order_name(order.id), id & 0xff_ffff)
}

impl Draft {
    /// Builds the command that stores this pro forma invoice. `earlier` are the order's existing pro forma invoices;
    /// the new invoice replaces the latest of them.
    ///
    /// # Errors
    /// `NOTES_MAX` if the order already has the maximum number of pro forma invoices.
    pub fn issue(
        self,
        context: &Context,
        words: &Words<'_>,
        earlier: &[ProForma],
        author: BuyerId,
    ) -> Result<PeopleCommand, Problem> {
        if earlier.len() >= PRO_FORMAS_PER_ORDER_MAX {
            let detail = format!("at most {PRO_FORMAS_PER_ORDER_MAX} pro forma invoices");
            return Err(Problem::new(Code::NOTES_MAX, detail));
        }
        let (record, order, at) = (words.places.record(), words.order, context.backend.now());
        let replaces = earlier.last().map(|it| &it.view);
        let xml = self.xml(context, words, at, replaces);
        let mut invoice = ProForma {
            document: self.document(context, words, replaces),
            view: ProFormaView {
                number: number(order, self.id),
                issued_at: text::time(at),
                due_at: text::time(self.due_at),
                price: Price::of(record, order.amount().0),
                address: self.address,
                bank_details: self.bank_details,
                structured: xml.is_some(),
                current: false,
            },
            event_id: text::id(order.event.0),
            tickets: order.seat_count(),
            xml,
        };
        let json = |it: &ProForma| serde_json::to_vec(it).expect("texts can be written as JSON");
        // An order with dozens of different tickets still gets its PDF.
        if json(&invoice).len() + SEAL_BYTES > PRO_FORMA_BYTES_MAX {
            (invoice.xml, invoice.view.structured) = (None, false);
        }
        let secrets = &context.config.people;
        Ok(PeopleCommand::AddProForma {
            person: order.buyer,
            order: order.id,
            invoice: Note {
                id: self.id,
                author,
                content: secrets.seal(Purpose::ProForma, context.random_bytes(), &json(&invoice)),
                at,
            },
            until: answers_kept_until(record, at),
        })
    }

    fn document(&self, context: &Context, words: &Words<'_>, replaces: Option<&ProFormaView>) -> Document {
        let language = words.profile.language;
        let (t, labels) = (ReservationTexts::of(language), InvoiceTexts::of(language));
        let zone = &words.places.record().details.time_zone;
        let due = LocalTime::new(self.due_at, zone).date(language);
        let reference = crate::bank_transfer::reference(words.order).grouped();
        let mut document = Document::new(context, words, Some(&self.address));
        t.pro_forma.clone_into(&mut document.title);
        let (notes, facts) = (&mut document.notes, &mut document.facts);
        notes.push(fill(t.transfer, &[&due, &reference]));
        let bank = self.bank_details.lines().filter(|it| !it.trim().is_empty());
        notes.extend(bank.map(|line| line.replace('\t', " ")));
        notes.extend([t.no_ticket, t.no_tax, t.lapses].map(str::to_owned));
        facts.insert(0, (labels.number.to_owned(), number(words.order, self.id)));
        facts.push((t.due.to_owned(), due));
        facts.extend(replaces.map(|it| (labels.replaces.to_owned(), it.number.clone())));
        document
    }

    /// Writes a pro forma invoice as an e-invoice in XML. `None` if the event has no tax details, or if the invoice's
    /// bank details do not contain the IBAN of the organizer's account.
    fn xml(
        &self,
        context: &Context,
        words: &Words<'_>,
        at: Timestamp,
        replaces: Option<&ProFormaView>,
    ) -> Option<String> {
        let (order, language) = (words.order, words.profile.language);
        let (t, transfer) = (
            ReservationTexts::of(language),
            details(context, words.places.record(), order),
        );
        let demand = Demand {
            due_at: self.due_at,
            account: transfer.account.filter(|it| names(&self.bank_details, &it.iban))?,
            reference: transfer.reference,
            note: format!("{}. {} {}", t.pro_forma, t.no_tax, t.lapses),
        };
        let content = Content {
            address: Some(self.address.clone()),
            replaces: replaces.and_then(|it| Some((it.number.clone(), text::parse_time(&it.issued_at)?))),
            demand: Some(demand),
            ..content::before_payment(words.places, order, number(order, self.id), at, language)
        };
        xml::xml(&content, &words.profile.email)
    }
}

impl ProForma {
    /// Returns the pro forma invoice as an e-invoice (EN 16931) in XML.
    ///
    /// # Errors
    /// `NOT_FOUND` if the pro forma invoice was issued without an e-invoice.
    pub fn into_xml(self) -> Result<String, Problem> {
        let detail = "an e-invoice needs the event's tax and the house's bank account";
        self.xml.ok_or_else(|| Problem::new(Code::NOT_FOUND, detail))
    }

    /// Reads an order's pro forma invoices from the local replica, oldest first.
    pub fn all(context: &Context, order: &Order) -> Result<Vec<Self>, Problem> {
        let stored = read_people(&*context.backend, |people, _| {
            let file = people.order_file(order.buyer, order.id);
            file.map_or(Vec::new(), |file| file.pro_formas.clone())
        });
        let open = |stored: &Note| {
            let plain = context.config.people.open(Purpose::ProForma, &stored.content)?;
            serde_json::from_slice::<Self>(&plain).ok()
        };
        let all: Option<Vec<Self>> = stored.iter().map(open).collect();
        let mut all = all.ok_or_else(|| Problem::new(Code::INTERNAL, "an invoice cannot be decrypted"))?;
        if let Some(latest) = all.last_mut() {
            latest.view.current = latest.event_id == text::id(order.event.0)
                && latest.tickets == order.seat_count()
                && latest.view.price.amount == order.amount().0
                && (order.was_paid() || text::parse_time(&latest.view.due_at) <= Some(order.until));
        }
        Ok(all)
    }
}

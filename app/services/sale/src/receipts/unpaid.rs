//! Documents about an unpaid order, such as pro forma invoices, in the layout of a receipt. They show no tax, because
//! stating tax on a document can make the issuer liable for that tax.

use api_types::orders::currency;
use api_types::problem::{Code, Problem};
use api_types::receipts::Address;
use base::identity::Caller;
use base::{Context, blocking};
use ledger::Money;
use ledger::outcome::HeldLeg;
use locale::format::{LocalTime, amount, fill};
use serde::{Deserialize, Serialize};
use ticket_files::{Receipt, Table};

use super::amounts::{Sold, amounts};
use super::content::Product;
use super::{facts, print};
use crate::download_threads;
use crate::orders::{is_waived, type_label, type_name};
use crate::texts::InvoiceTexts;
use crate::tickets::words::{Words, order_name};

/// The printable texts of a document about an unpaid order, laid out like a [`Receipt`]. Pro forma invoices are stored
/// in this form, so the fields must not be renamed.
#[derive(Serialize, Deserialize)]
pub struct Document {
    language: String,
    pub title: String,
    seller: Vec<String>,
    recipient: Vec<String>,
    pub facts: Vec<(String, String)>,
    subject: String,
    place: String,
    head: Vec<String>,
    rows: Vec<Vec<String>>,
    total: (String, String),
    pub notes: Vec<String>,
    page: String,
}

impl Document {
    /// A document with the order's current seller, recipient and tickets. The caller adds the title and the notes.
    pub fn new(context: &Context, words: &Words<'_>, address: Option<&Address>) -> Self {
        let (record, profile) = (words.places.record(), words.profile);
        let (language, currency) = (profile.language, currency(record));
        let t = InvoiceTexts::of(language);
        let mut facts = facts::facts(&record.name, &record.venue, &record.details);
        // Unlike a receipt, it falls back to the present name of the house.
        facts.seller.clone_from(&record.details.seller);
        let money = |value: Money| amount(language, value.0, &currency);
        let today = LocalTime::new(context.backend.now(), &facts.time_zone).date(language);
        let legs = words.order.held_legs();
        let amounts = amounts(&tickets(words, &legs, t, str::to_owned), &[]);
        let lines = amounts.lines.into_iter();
        let rows = lines.map(|it| vec![it.name, it.count.to_string(), money(it.each), money(it.paid)]);
        let [each, sum] = [t.each, t.sum].map(|text| fill(text, &[&currency]));
        Self {
            language: language.code().to_owned(),
            title: String::new(),
            seller: print::sender(&facts, &context.seller(record), t),
            recipient: print::recipient(address, profile.name.as_ref().unwrap_or(&profile.email), t),
            facts: vec![
                (t.issued.to_owned(), today),
                (t.order.to_owned(), order_name(words.order.id)),
            ],
            subject: words.original_dated_name(),
            place: facts.place,
            head: vec![t.description.to_owned(), t.count.to_owned(), each, sum],
            rows: rows.collect(),
            total: (
                words.total_label().to_owned(),
                format!("{} {currency}", money(amounts.paid)),
            ),
            notes: Vec::new(),
            page: fill(t.page, &["{0}", "{1}"]),
        }
    }

    /// Renders the document as a PDF. It omits the house's logo, which could change after the document was issued.
    pub async fn pdf(self) -> Result<Vec<u8>, Problem> {
        let written = blocking::run(move || self.write()).await;
        written.unwrap_or_else(|| Err(Problem::new(Code::INTERNAL, "the node is stopping")))
    }

    /// The same as [`Self::pdf`], when it is the caller's turn.
    pub async fn download(self, context: &Context, caller: &Caller) -> Result<Vec<u8>, Problem> {
        let threads = download_threads::of(context, caller);
        threads.run(None, move || self.write()).await?
    }

    fn write(self) -> Result<Vec<u8>, Problem> {
        let written = ticket_files::receipt_pdf(&Receipt {
            language: &self.language,
            title: self.title,
            logo: None,
            seller: self.seller,
            recipient: self.recipient,
            facts: self.facts,
            subject: self.subject,
            place: self.place,
            lines: Table {
                head: self.head,
                rows: self.rows,
            },
            total: self.total,
            sums: Table::default(),
            notes: self.notes,
            page: self.page,
        });
        written.map_err(|why| Problem::new(Code::INTERNAL, why))
    }
}

/// All items of an order for an email, each with its amount. A name is as in `26 × Reduced, Stalls`. Donations are
/// last, and have no quantity, which would only count the steps of their amount.
pub(crate) fn lines(words: &Words<'_>) -> Vec<(String, Money)> {
    let t = InvoiceTexts::of(words.profile.language);
    let legs = words.order.held_legs().into_iter();
    let (donations, others): (Vec<_>, Vec<_>) = legs.partition(|leg| words.is_donation_leg(leg));
    let lines = |legs: &[HeldLeg]| match legs {
        [] => Vec::new(),
        legs => amounts(&tickets(words, legs, t, |it| words.translated(it)), &[]).lines,
    };
    let others = lines(&others).into_iter();
    let others = others.map(|line| (format!("{} × {}", line.count, line.name), line.paid));
    let donations = lines(&donations).into_iter().map(|it| (it.name, it.paid));
    others.chain(donations).collect()
}

/// An unpaid order's tickets as invoice items without tax. `label` translates the name of a ticket type or an area.
fn tickets(words: &Words<'_>, legs: &[HeldLeg], t: &InvoiceTexts, label: impl Fn(&str) -> String) -> Vec<Sold> {
    let (record, mut sold) = (words.places.record(), Vec::new());
    let facts = facts::facts(&record.name, &record.venue, &record.details);
    for leg in legs {
        let name = record.product_name(leg.section);
        let product = Product::new(words.places, &facts, leg.section).renamed(name, &label(name));
        let seats = 0..leg.seats.count() as u8;
        for seat in seats.filter_map(|at| words.order.seat_price(leg.leg.into(), at)) {
            let name = type_name(record, seat.ticket_type).map(|it| label(&it));
            let name = type_label(words.profile.language, name, is_waived(seat));
            sold.push(Sold {
                name: product.line(name.as_deref().unwrap_or(t.ticket)),
                paid: seat.price,
                rate: None,
            });
        }
    }
    sold
}

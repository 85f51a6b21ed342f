//! The confirmation of a reservation, as an email and a PDF, and its pro forma invoices.
//!
//! A confirmation describes the reservation as it is now. An invoice is stored as it was issued, and posts nothing.

use api_types::bank_account::BankAccount;
use api_types::problem::{Code, Problem};
use api_types::receipts::ProFormaView;
use api_types::reservations::{DocumentQuery, ProFormaRequest, ReservationView};
use base::Context;
use base::auth::AuditContext;
use base::halls::Places;
use base::idempotency::{self, RequestKey};
use base::identity::Caller;
use base::people::profile::Profile;
use base::text_fields::bank_details;
use catalogue::{EventRecord, text};
use ledger::orders::Order;
use locale::Language;
use locale::format::{fill, known, place_name};
use mail::Attachment;
use people::PeopleCommand;
use sale::bank_transfer::account_lines;
use sale::email::Block;
use sale::mails::{Opening, amount_due, payment_notice};
use sale::orders::recipient::recipient_of;
use sale::receipts::address;
use sale::receipts::pro_forma::{self, Draft, ProForma};
use sale::receipts::unpaid::Document;
use sale::texts::ReservationTexts;
use sale::tickets::words::{Words, order_page};

use super::record::Request;
use super::{find, view};

/// Issues a pro forma invoice. Its recipient also gets the invoice after the payment.
///
/// # Errors
/// `IDEMPOTENCY_KEY_REUSED` if the key has been used, and the latest invoice is not the requested one.
pub async fn issue(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    key: RequestKey,
    id: &str,
    wanted: ProFormaRequest,
) -> Result<ReservationView, Problem> {
    let (found, record) = find::reservation(context, &caller, id).await?;
    let order = find::open(&found)?;
    find::require_customer(context, &caller, &record, order.id).await?;
    let request = Request::new(context, audit, key);
    let id = request.id(order.id);
    let number = pro_forma::number(&order, id);
    let earlier = ProForma::all(context, &order)?;
    if earlier.iter().all(|known| known.view.number != number) {
        find::require_unpaid(&order)?;
        if order.amount().is_zero() {
            let detail = "the reservation costs nothing, so it has no invoice";
            return Err(Problem::new(Code::TRANSITION_ILLEGAL, detail));
        }
        let about = format!("{} {number}", text::id(order.id.0));
        let writer = Writer::new(context, &record, &order, wanted.language)?;
        let draft = writer.draft(id, &wanted)?;
        let address = draft.address.clone();
        let command = draft.issue(context, &writer.words(), &earlier, caller.person)?;
        if record.details.tax.is_some() {
            Box::pin(address::save(context, &order, address)).await?;
        }
        request
            .record("reservation.invoice", order.id, about, Some((order.event, command)))
            .await?;
    } else if !earlier.last().is_some_and(|it| is_requested(&it.view, &wanted)) {
        return Err(idempotency::reused());
    }
    if wanted.send_email {
        Box::pin(send(&request, &record, &order))
            .await
            .map_err(find::unfinished)?;
    }
    view::of(context, &record, &order, true)
}

/// Whether an invoice has all values that a request states. Defaults are not compared, because they can change before a
/// repetition.
fn is_requested(invoice: &ProFormaView, wanted: &ProFormaRequest) -> bool {
    let (due_at, bank) = (wanted.due_at.as_deref(), wanted.bank_details.as_deref());
    address::read_address(wanted.address.clone()).is_ok_and(|it| it == invoice.address)
        && due_at.is_none_or(|it| text::parse_time(it) == text::parse_time(&invoice.due_at))
        && bank.is_none_or(|it| bank_details(it).is_ok_and(|it| it == invoice.bank_details))
}

/// The confirmation, or the invoice that `query` names.
pub async fn pdf(context: &Context, caller: Caller, id: &str, query: DocumentQuery) -> Result<Vec<u8>, Problem> {
    let (found, record) = find::reservation(context, &caller, id).await?;
    let order = match query.invoice {
        Some(_) => find::open_or_expired(context, &found)?,
        None => find::open(&found)?,
    };
    find::require_customer(context, &caller, &record, order.id).await?;
    let mut invoices = ProForma::all(context, &order)?;
    if let Some(number) = query.invoice {
        let invoice = invoices.into_iter().find(|it| it.view.number == number);
        let unknown = || Problem::new(Code::NOT_FOUND, "the order has no such invoice");
        return invoice.ok_or_else(unknown)?.document.pdf().await;
    }
    find::require_unpaid(&order)?;
    let language = query.language.as_deref().and_then(Language::parse);
    let writer = Writer::new(context, &record, &order, language.unwrap_or_default())?;
    let mut document = Document::new(context, &writer.words(), None);
    writer.t.confirmation.clone_into(&mut document.title);
    document.notes = writer.seats();
    document.notes.push(writer.words().reserved_until());
    document.notes.extend(writer.payment(invoices.pop().as_ref(), false));
    document.pdf().await
}

/// Queues the confirmation of an unpaid reservation with its current invoice, if the customer has an email address.
pub(super) async fn send(request: &Request<'_>, record: &EventRecord, order: &Order) -> Result<(), Problem> {
    let context = request.context;
    let writer = Writer::new(context, record, order, Language::default())?;
    if writer.profile.email.is_empty() || !context.config.shop.sends_mail || order.is_sold() {
        return Ok(());
    }
    let (words, t) = (writer.words(), writer.t);
    let invoice = ProForma::all(context, order)?.pop();
    let mut closing = vec![Block::Text(writer.seats().join("\n")), amount_due(&words)];
    let payment = writer.payment(invoice.as_ref(), words.page.is_some());
    closing.push(Block::Text(payment.join(" ")));
    closing.push(Block::SmallPrint(t.replaces_earlier.to_owned()));
    let subject = fill(t.subject, &[&words.dated_name()]);
    let opening = Opening::new(subject, t.headline, words.reserved_until());
    let mut message = payment_notice(context, &words, opening, closing)?;
    if let Some(invoice) = invoice.filter(|it| it.view.current) {
        message.subject = fill(t.invoice_subject, &[&words.dated_name()]);
        message.attachments.push(Attachment {
            name: format!("{}.pdf", invoice.view.number),
            content_type: "application/pdf".to_owned(),
            content_id: None,
            content: invoice.document.pdf().await?,
        });
    }
    let command = PeopleCommand::SendMail {
        person: order.buyer,
        mail: message.seal(&context.config.people, context.random_bytes()),
        until: order.until,
    };
    let about = format!("{} {:08x}", text::id(order.id.0), request.id(order.id) as u32);
    request
        .record("reservation.confirm", order.id, about, Some((order.event, command)))
        .await
}

/// Texts about a reservation in its customer's language.
struct Writer<'a> {
    context: &'a Context,
    places: Places<'a>,
    order: &'a Order,
    /// The email address is empty if the customer has none.
    profile: Profile,
    t: &'static ReservationTexts,
}

impl<'a> Writer<'a> {
    /// `language` is for a customer without an email address.
    fn new(
        context: &'a Context,
        record: &'a EventRecord,
        order: &'a Order,
        language: Language,
    ) -> Result<Self, Problem> {
        let profile = recipient_of(context, order.buyer, order.id)?;
        let mut profile = profile.unwrap_or_else(|| Profile::new(String::new(), language));
        (profile.name, _) = view::customer(context, record, order)?;
        Ok(Self {
            context,
            places: Places::of(context, record)?,
            order,
            t: ReservationTexts::of(profile.language),
            profile,
        })
    }

    fn words(&self) -> Words<'_> {
        Words {
            places: &self.places,
            order: self.order,
            holder: self.order.buyer,
            for_buyer: true,
            for_house: false,
            profile: &self.profile,
            page: order_page(self.context, self.order),
        }
    }

    fn seats(&self) -> Vec<String> {
        let words = self.words().row_and_seat();
        view::rows(&self.places, self.order, |block, row, seats| {
            place_name(block, row, seats, words)
        })
    }

    /// How to pay, given the latest invoice.
    fn payment(&self, invoice: Option<&ProForma>, has_link: bool) -> Vec<String> {
        let pay = self.words().how_to_pay(has_link);
        let awaits_payment = !self.words().is_donation() && !self.order.amount().is_zero();
        let mut lines = Vec::from_iter(awaits_payment.then(|| self.t.no_ticket.to_owned()));
        match invoice.map(|invoice| &invoice.view) {
            Some(view) if view.current => lines.push(fill(self.t.pay_invoice, &[&view.number])),
            Some(view) => lines.extend([fill(self.t.outdated, &[&view.number]), pay]),
            None => lines.push(pay),
        }
        lines
    }

    /// # Errors
    /// The first field of the request that is not valid.
    fn draft(&self, id: u128, wanted: &ProFormaRequest) -> Result<Draft, Problem> {
        let (record, order) = (self.places.record(), self.order);
        let address = address::read_address(wanted.address.clone())?;
        let now = self.context.backend.now();
        let due_at = wanted.due_at.as_deref().map_or(Some(order.until), text::parse_time);
        let due_at = due_at.filter(|at| now < *at && *at <= order.until);
        let due_at = due_at.ok_or_else(|| Problem::field("due_at", "a time until the reservation ends"))?;
        let of_house = self.context.house_of(record).and_then(|house| {
            let account = house.bank_account.as_ref().map(BankAccount::of);
            let lines = account.map(|it| account_lines(&it, self.profile.language));
            known(&house.bank_details).or(lines)
        });
        let bank = wanted.bank_details.clone().or(of_house).unwrap_or_default();
        let bank = bank_details(&bank).map_err(|detail| Problem::field("bank_details", detail))?;
        Ok(Draft {
            id,
            address,
            due_at,
            bank_details: bank,
        })
    }
}

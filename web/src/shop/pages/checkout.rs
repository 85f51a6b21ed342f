//! The page on which an order is paid. Seats that the shop has found can be changed there too.

use base::legal::LegalPage;
use std::time::Duration;

use api_types::client::calls;
use api_types::events::EventView;
use api_types::orders::{OrderView, SeatView};
use api_types::problem::Code;
use askama::Template;
use catalogue::text;
use charts::Feature;
use http::HeaderMap;
use ledger::Money;
use ledger::limits::PAYMENT_ATTEMPTS_MAX;
use payments::{Checkout, NotPayable, Offer, PaymentForm, PaymentGateway, Purchase};

use super::bank_transfer::TransferChoice;
use super::checkout_cards::{Card, cards};
use super::credit::CreditChoice;
use super::current_order::CurrentOrder;
use super::entries::{Entries, single_tickets};
use super::extras_links;
use super::found::Offered;
use super::holders::{Holders, stored_digests};
use super::order::{SeatLine, held_until, lines};
use super::order_query::{OrderQuery, Reason};
use super::unpaid::{self, Unpaid};
use crate::shop::after_sale::{checkout_policy, checkout_terms};
use crate::shop::areas::{admission_count, is_festival, is_only_donation};
use crate::shop::event_facts::{EventFacts, dates};
use crate::shop::format::{Time, price, ticket_price};
use crate::shop::own_path::encode;
use crate::shop::texts::{ProblemText, fill, problem_text};
use crate::shop::visitor::ProviderOrigins;
use crate::shop::{Frame, Language, PageResult, Shop, Visitor, payment_module, private_html};
use crate::texts::{
    AccountTexts, CodeTexts, CreditTexts, DonationTexts, PageTexts, ProductTexts, ReceiptTexts, ResellTexts,
    TicketStateTexts,
};

/// A payment method of the sandbox provider.
struct Method {
    id: &'static str,
    name: &'static str,
}

#[derive(Template)]
#[template(path = "shop/checkout.html")]
struct CheckoutPage<'a> {
    frame: Frame,
    event: &'a EventView,
    order_id: &'a str,
    /// The page's purpose. Its first title is another one if it begins with seats that the shop has found.
    title: &'static str,
    /// `None` if the visitor has kept or chosen the seats.
    offered: Option<Offered>,
    /// Date and time; empty if they are not known.
    when: String,
    p: &'static ProductTexts,
    /// At a festival they replace the lines, and ticket types are changed on its page.
    cards: Option<Vec<Card>>,
    lines: Vec<SeatLine>,
    /// The ordinary ticket type, which extras have; `None` if no line has a choice of types.
    ordinary_type: Option<&'a str>,
    /// The text of the link to the extras.
    extras: Option<&'static str>,
    /// The text of the link that changes the tickets; `None` if the order has only extras.
    change: Option<&'static str>,
    /// `None` if the organizer asks nothing.
    holders: Option<Holders>,
    /// Notices about the chosen ticket types.
    types_message: Option<String>,
    /// `None` if there are no codes for the event.
    code: Option<CodeField>,
    credit: Option<CreditChoice>,
    /// That some of the seats come from their holders; otherwise empty.
    resold: &'static str,
    total: String,
    /// In minor units.
    amount: u64,
    /// The explanation of a declined attempt.
    declined: Option<String>,
    key: String,
    /// Of the sandbox provider; empty if the provider has a form, or if there is nothing to pay.
    methods: Vec<Method>,
    form: Option<ProviderForm>,
    /// The account to which the methods or the form belong; `None` if the cluster has only one.
    account: Option<&'a str>,
    /// The buyer pays on a page of the provider.
    is_redirect: bool,
    /// The account of the earlier page could not take the payment.
    is_other_account: bool,
    /// Why the price cannot be paid online, instead of a form.
    not_payable: Option<ProblemText>,
    pay: String,
    /// Label of the button after it was pressed.
    waiting: &'static str,
    time: Countdown,
    seller: String,
    /// The sentence about the terms and conditions, and their address.
    terms: Option<(String, String)>,
    /// When tickets can be returned, in words; or whom to ask.
    refund_rules: String,
    /// Link to the form for a company's address; empty without invoices.
    company: &'static str,
    /// Whether the buyer has a profile without a name.
    asks_name: bool,
    /// The saved name, and the text of the link that corrects it.
    known_name: Option<(String, &'static str)>,
    /// Why the name was refused.
    wrong_name: Option<&'static str>,
    unpaid: Vec<Unpaid>,
    /// The words before `email`.
    sent_to: &'static str,
    /// The address that the tickets are sent to; `None` if the visitor's account has none.
    email: Option<String>,
    /// Whether the visitor can hand the seats over to another account.
    can_change_email: bool,
    /// The visitor has tried that, and it was refused.
    is_change_refused: bool,
    /// The box office has reserved the seats, and changes them.
    is_reservation: bool,
    was_changed: bool,
    /// Sentences about the entries of an earlier attempt that the order lacks.
    differences: Vec<String>,
    /// The event's details, if they were changed while the buyer had the page open.
    new_details: Option<String>,
    transfer: TransferChoice,
    /// The chosen payment method; empty at first.
    pay_by: &'a str,
    news: Option<super::news::NewsBox>,
}

/// The field for a voucher's code, or what the code saves.
struct CodeField {
    c: &'static CodeTexts,
    input: String,
    error: Option<&'static str>,
    /// Empty until a code was accepted.
    saved: String,
    /// For how many tickets it counts, if not for all.
    counts_for: String,
    /// The seats need the code, so it cannot be removed.
    is_required: bool,
}

impl CodeField {
    fn of(language: Language, order: &OrderView, event: &EventView, query: &OrderQuery) -> Option<Self> {
        let c = CodeTexts::of(language);
        let mut field = Self {
            c,
            input: query.code.clone(),
            error: c.refusal(Code::named(&query.why)),
            saved: String::new(),
            counts_for: String::new(),
            is_required: order.voucher.as_ref().is_some_and(|used| used.required),
        };
        match &order.voucher {
            Some(used) => {
                let less = price(language, used.discount, &order.price.currency);
                field.saved = match used.discount {
                    // It has opened the sale, or held seats.
                    0 => used.code.clone(),
                    _ => fill(c.saved, &[&used.code, &less]),
                };
                if used.tickets < admission_count(order).into() {
                    field.counts_for = fill(c.counts_for, &[&used.tickets.to_string()]);
                }
            }
            None if !event.has_vouchers || order.price.amount == 0 => return None,
            None if has_agreed_prices(order) => return None,
            None => {}
        }
        Some(field)
    }
}

const LONG_S: u64 = 3 * 3_600;

/// How long seats are still held.
pub struct Countdown {
    pub until: Time,
    pub until_ms: u64,
    pub left: String,
    pub left_s: u64,
    pub hold_s: u64,
    /// The page that follows when the time is over.
    pub then: String,
}

impl Countdown {
    pub fn of(shop: &Shop, language: Language, order: &OrderView, event: &EventView) -> Self {
        let until = held_until(order);
        let left_s = until.0.saturating_sub(shop.now().0) / 1_000;
        let seats = order.seats.iter();
        let seats: Vec<&str> = seats.filter_map(|seat| seat.seat_id()).collect();
        let seats = encode(&seats.join(","));
        Self {
            until: Time::of_hold(language, until, shop.now()),
            until_ms: until.0,
            left: minutes_left(language, left_s),
            left_s,
            hold_s: event.hold_seconds,
            then: if seats.is_empty() {
                format!("/o/{}", order.order_id)
            } else {
                format!("/o/{}?seats={seats}", order.order_id)
            },
        }
    }

    /// Whether there are hours left, which are not shown as minutes.
    pub fn is_long(&self) -> bool {
        self.left_s > LONG_S
    }

    /// When browsers without scripts load the page again.
    pub fn refresh_s(&self) -> u32 {
        u32::try_from(self.left_s + 2).unwrap_or(u32::MAX)
    }
}

/// The payment provider's form, which `payment.js` mounts.
pub struct ProviderForm {
    pub module: String,
    pub key: String,
    /// In the provider's unit.
    pub amount: u64,
    pub currency: String,
    /// The provider's names of payment methods, separated by spaces.
    pub methods: String,
}

impl ProviderForm {
    pub fn new(form: &PaymentForm, offer: &Offer, currency: &str) -> Self {
        Self {
            module: payment_module::url(form),
            key: form.publishable_key.clone(),
            amount: offer.amount,
            currency: currency.to_owned(),
            methods: offer.methods.join(" "),
        }
    }
}

pub async fn checkout(
    visitor: &Visitor,
    order: &OrderView,
    event: &EventView,
    query: &OrderQuery,
    headers: &HeaderMap,
    offered: Option<Offered>,
) -> PageResult {
    let shop = &visitor.shop;
    let language = visitor.language;
    let t = PageTexts::of(language);
    let total = ticket_price(language, order.price.amount, &order.price.currency);
    // An order that waits for a bank transfer has a fixed price, and keeps its last attempt for that money.
    let is_fixed = order.bank_transfer.is_some();
    let attempts_left = order.attempts_left + u8::from(is_fixed);
    let was_declined = attempts_left < PAYMENT_ATTEMPTS_MAX;
    let is_last = attempts_left == 1;
    let time = Countdown::of(shop, language, order, event);
    let gateway = shop.gateway(order.payment_account.as_deref());
    let provider = gateway.checkout();
    let offer = offer(shop, gateway, order, event);
    let is_free = order.price.amount == 0;
    let (title, pay, waiting) = if !is_free {
        (t.pay_title, fill(t.pay, &[&total]), t.still_asking)
    } else if order.credit.is_some() {
        let c = CreditTexts::of(language);
        (t.pay_title, c.pay.to_owned(), t.getting_tickets)
    } else {
        (t.free_title, t.get_tickets.to_owned(), t.getting_tickets)
    };
    let (methods, form, origins) = match &provider {
        _ if is_free => (Vec::new(), None, &[][..]),
        Checkout::Redirect | Checkout::Unavailable => (Vec::new(), None, &[][..]),
        Checkout::TestMethods => {
            let methods = [
                ("pm_ok", t.card_good),
                ("pm_3ds", t.card_confirmed),
                ("pm_decline", t.card_declined),
            ];
            let methods = methods.map(|(id, name)| Method { id, name });
            (methods.into(), None, &[][..])
        }
        Checkout::Form(form) => {
            let offer = offer.as_ref().ok();
            let mounted = offer.map(|offer| ProviderForm::new(form, offer, &order.price.currency));
            (Vec::new(), mounted, form.origins)
        }
    };
    let seller = event.seller().unwrap_or(&event.venue);
    // The page is complete without the address, so a failure does not prevent the payment.
    let person = visitor.caller().send(calls::me_show());
    let (email, name) = match person.await {
        Ok(person) => (Some(person.email), person.name),
        Err(_) => (None, None),
    };
    let (d, is_donation) = (DonationTexts::of(language), is_only_donation(order));
    let answers = Holders::load(visitor, order, event).await?;
    let holders = answers.as_ref().map(|answers| {
        let mut holders = Holders::new(language, event, answers, name.as_deref());
        let notice = if is_donation {
            d.incomplete
        } else {
            holders.h.incomplete
        };
        holders.incomplete = query.has(Reason::Unanswered).then_some(notice);
        holders.terms = checkout_terms(shop, event, order, language);
        holders.stored = Some(stored_digests(answers));
        holders
    });
    let mut holders = holders.filter(|it| !it.groups.is_empty());
    let tickets = single_tickets(order, answers.as_ref().map_or(&[], |it| &it.tickets));
    // The box office's reservations and the offers of the waiting list cannot be changed on the festival's page.
    let has_cards =
        is_festival(event) && offered.is_none() && !order.reserved_by_office && (is_fixed || !time.is_long());
    let cards = has_cards.then(|| cards(language, event, &tickets, holders.as_mut()));
    let credit = CreditChoice::of(visitor, order, event).await?;
    let unpaid = unpaid::others(visitor, order).await;
    // Replacing an offer of the waiting list would lose it.
    let extras = extras_links::step(visitor, event, order)
        .await?
        .filter(|_| !time.is_long())
        // The festival's page has the extras, but only for the length of a turn in its waiting room.
        .filter(|_| !has_cards || event.needs_admission() || admission_count(order) == 0);
    let current = CurrentOrder::read(shop, headers, &event.event_id);
    let mut current = current.filter(|it| it.id == order.order_id);
    let mut differences = Vec::new();
    if let Some(current) = &mut current {
        let entries = Entries::of_order(visitor, event, order, current.entries_of(visitor));
        differences = entries.notices(visitor, event);
        current.entries = Some(entries.shown_with(&tickets));
    }
    let mut listed = order.clone();
    // The selects for ticket types have to be in the sequence of the answers.
    let kinds = order.seat_of_each_ticket().map(SeatView::ticket_type);
    if !kinds.eq(tickets.iter().map(SeatView::ticket_type)) {
        listed.seats = tickets;
    }
    let mut lines = lines(language, &listed, event);
    for (line, seat) in lines.iter_mut().zip(&listed.seats) {
        line.types = ticket_types(order, event, seat);
    }
    let news = super::news::offer(visitor, &event.event_id, None).await;
    let news = news.map(|it| it.at_checkout(shop, headers, was_declined || is_fixed));
    let first_title = offered.as_ref().map_or(title, |_| t.found);
    let frame = visitor.frame(first_title).of_event(shop, event);
    let mut frame = frame.with_script("order.js");
    frame.path.clone_from(&time.then);
    let code = CodeField::of(language, order, event, query).filter(|_| !is_fixed);
    let asks_name = email.is_some() && name.is_none();
    let has_fields = asks_name
        || holders.is_some()
        || code.as_ref().is_some_and(|it| it.saved.is_empty())
        || lines.iter().any(|it| !it.types.is_empty());
    // A refresh would discard what the buyer has typed. A form that is sent too late keeps it.
    if !has_fields {
        frame = frame.refreshed_without_scripts(time.refresh_s());
    }
    let mut response = private_html(&CheckoutPage {
        terms: terms(&frame, event, seller),
        frame,
        event,
        order_id: &order.order_id,
        title,
        offered,
        when: if event.days.is_empty() {
            dates(language, event)
        } else {
            EventFacts::of_tickets(language, event, order.seats.iter().map(SeatView::section)).when
        },
        ordinary_type: (event.ticket_types.first())
            .filter(|_| lines.iter().any(|it| !it.types.is_empty()))
            .map(|it| &*it.name),
        p: ProductTexts::of(language),
        cards,
        lines,
        extras: extras.map(|_| ProductTexts::of(language).change_extras),
        change: (admission_count(order) > 0).then_some(if event.has_seats() {
            t.other_seats
        } else if has_cards {
            ProductTexts::of(language).change_order
        } else {
            t.change_count
        }),
        holders,
        types_message: match query.reason {
            Some(Reason::WrongTypes) => Some(t.companion_only.to_owned()),
            Some(Reason::RetiredType) => Some(t.type_retired.to_owned()),
            Some(Reason::NewPrice) => Some(t.new_price.to_owned()),
            Some(Reason::AdultNeeded) => {
                let text = problem_text(language, Code::ADULT_NEEDED);
                Some(format!("{} {}", text.title, text.explanation))
            }
            _ => None,
        },
        declined: was_declined.then(|| {
            let more = if is_donation { d.declined_more } else { t.declined_more };
            format!("{more} {}", if is_last { t.last_attempt } else { "" })
        }),
        key: shop.new_key(),
        pay_by: &query.pay_by,
        methods,
        form,
        account: order.payment_account.as_deref(),
        is_redirect: !is_free && provider == Checkout::Redirect,
        is_other_account: query.has(Reason::OtherAccount),
        not_payable: offer.err().map(|why| not_payable(language, order, why)),
        pay,
        waiting,
        code,
        credit: credit.filter(|_| !is_fixed),
        resold: match order.resold_seats {
            None | Some(0) => "",
            _ => ResellTexts::of(language).from_holder,
        },
        total: match (is_free, &order.credit) {
            (false, _) => total,
            (true, None) => t.free.to_owned(),
            (true, Some(_)) => price(language, order.price.amount, &order.price.currency),
        },
        amount: order.price.amount,
        time,
        seller: fill(t.you_buy_from, &[seller]),
        company: if event.invoices && !is_free {
            ReceiptTexts::of(language).company
        } else {
            ""
        },
        refund_rules: if is_donation {
            String::new()
        } else {
            checkout_policy(shop, event, order, language)
        },
        asks_name,
        known_name: name.map(|name| (name, TicketStateTexts::of(language).edit_name)),
        wrong_name: query
            .has(Reason::WrongName)
            .then_some(AccountTexts::of(language).name_wrong),
        unpaid,
        // Another person has no turn in the waiting room.
        can_change_email: email.is_some() && !event.needs_admission() && !order.is_reservation(),
        sent_to: if is_donation {
            d.confirmation_to
        } else {
            t.tickets_go_to
        },
        email,
        is_change_refused: query.has(Reason::SameBuyer),
        is_reservation: order.is_reservation(),
        differences,
        was_changed: query.has(Reason::Changed),
        new_details: query.has(Reason::EventChanged).then(|| {
            let facts = EventFacts::of(language, event);
            let mut details = vec![facts.name, facts.when, facts.place];
            details.retain(|it| !it.is_empty());
            let details = fill(t.event_changed_checkout, &[&details.join(", ")]);
            format!("{details} {}", facts.doors)
        }),
        transfer: TransferChoice::of(language, order, event, query),
        news,
    });
    let origins = ProviderOrigins(origins.join(" "));
    response.extensions_mut().insert(origins);
    if let Some(current) = current {
        current.write(shop, &event.event_id, &mut response);
    }
    Ok(response)
}

/// The terms that the page's footer links to: those of the house, or else those of the shop.
fn terms(frame: &Frame, event: &EventView, seller: &str) -> Option<(String, String)> {
    let title = LegalPage::Terms.title(frame.language);
    let (_, address) = frame.legal.iter().find(|(known, _)| *known == title)?;
    let sentence = if event.house.as_ref().is_some_and(|it| it.terms.is_some()) {
        fill(frame.t.terms_of_seller, &[seller])
    } else {
        frame.t.terms_of_shop.to_owned()
    };
    Some((sentence, address.clone()))
}

/// How the order can be paid with the provider's form.
fn offer(shop: &Shop, gateway: &dyn PaymentGateway, order: &OrderView, event: &EventView) -> Result<Offer, NotPayable> {
    if order.price.amount == 0 {
        return Ok(Offer::default());
    }
    let starts_at = event.about.starts_at.as_deref().and_then(text::parse_time);
    let starts_in = starts_at.map(|at| Duration::from_millis(at.since_ms(shop.now())));
    gateway.offer(&Purchase {
        amount: Money(order.price.amount),
        currency: &order.price.currency,
        starts_in,
    })
}

fn not_payable(language: Language, order: &OrderView, why: NotPayable) -> ProblemText {
    let text = problem_text(language, Code::AMOUNT_NOT_PAYABLE);
    match why {
        NotPayable::BelowMinimum { minimum } => {
            let minimum = price(language, minimum.0, &order.price.currency);
            ProblemText::new(text.title, fill(PageTexts::of(language).below_minimum, &[&minimum]))
        }
        NotPayable::Unsupported => text,
        NotPayable::NoProvider => {
            let t = PageTexts::of(language);
            ProblemText::new(t.no_online_payment, t.no_online_payment_more)
        }
    }
}

/// Whether the box office has given some tickets away. A promo code or other ticket types would undo that agreement.
fn has_agreed_prices(order: &OrderView) -> bool {
    order.voucher.is_none() && order.seats.iter().any(|seat| seat.is_complimentary())
}

/// The names of the types that the tickets of a line can have.
fn ticket_types(order: &OrderView, event: &EventView, seat: &SeatView) -> Vec<String> {
    if has_agreed_prices(order) || seat.is_extra() || order.bank_transfer.is_some() {
        return Vec::new();
    }
    let places = order.seats.iter().filter_map(|seat| seat.place());
    let mut features = places.flat_map(|place| &place.features);
    let has_wheelchair = features.any(|name| name == Feature::Wheelchair.name());
    let is_held = |name: &str| order.seats.iter().any(|it| it.ticket_type() == Some(name));
    let section = event.sections.iter().find(|it| it.name == seat.section());
    let excluded = section.map_or(&[][..], |it| &it.excluded_types);
    let types = event.ticket_types.iter();
    types
        .filter(|known| !excluded.contains(&known.name) || seat.ticket_type() == Some(&known.name))
        .filter(|known| has_wheelchair || !known.companion)
        .filter(|known| !known.retired || is_held(&known.name))
        .map(|known| known.name.clone())
        .collect()
}

fn minutes_left(language: Language, left_s: u64) -> String {
    let t = PageTexts::of(language);
    fill(t.minutes_left, &[&left_s.div_ceil(60).to_string()])
}

//! `/organizer`: the back office. Its pages need the role organizer, and have a session of their own
//! ([`session`](web::shop::visitor::session)).
//!
//! | module | page |
//! |---|---|
//! | `home` | what needs attention, the sales of 30 days, events and drafts |
//! | `events` | signing out; for people without the role, what is missing |
//! | `going_live` | how a shop leaves test mode, and the orders that become void then |
//! | `restored` | a restored shop: what was lost, decisions about orders, and resuming |
//! | `backups` | the place of the shop's backups |
//! | `confirmation`, `form_key` | on many: applying only what a review has shown; creating nothing twice |
//! | `chart` | charts as SVG |
//! | `archive` | archived events; archiving and restoring |
//! | `new_event` | the first step of a new event |
//! | `facts_page` | a draft's name, place, times and hall |
//! | `further_dates`, `venue_choices` | on both: the rows for further dates; halls and time zones |
//! | `halls` | halls: the list, plans from files, the editor |
//! | `picture` | the picture of a draft or an event |
//! | `questions` | what the holder of each ticket is asked |
//! | `translations` | the texts of a draft, an event or a house in other languages |
//! | `text_preview` | a field's Markdown as buyers will see it |
//! | `prices`, `limits` | a draft's prices and ticket types; how many tickets a person can buy, and how fast |
//! | `type_conditions` | there: where and with whom a ticket type is sold |
//! | `areas` | days, tickets without seats, and extras of a draft or an event |
//! | `preview` | the event as buyers will see it, what looks like a mistake, and `Publish` |
//! | `passkey_offer` | the offer of a passkey to admins |
//! | `houses` | selection of the current house |
//! | `house`, `members`, `member_events` | the organizer profile; members, their roles and their events |
//! | `webhooks` | outgoing webhooks and their delivery logs |
//! | `tax` | the seller and the tax, as receipts name them |
//! | `orders`, `order` | order search; actions and history of an order |
//! | `order_mail`, `order_money` | there: debts and their payout, disputes, and the forms for amounts and credit |
//! | `refund`, `reserve_again` | the confirmation of a refund; a new reservation of its seats |
//! | `exchange`, `move_seats` | other seats for tickets, at the same or another date |
//! | `counter` | box office sales |
//! | `offers` | the categories and areas that clerks choose from |
//! | `seating` | blocking seats, moving all holders of a row, free tickets for a list of names |
//! | `reservations` | reservations and groups: their list, changes and pro forma invoices |
//! | `print` | the tickets of such an order, on sheets or on a roll |
//! | `takings`, `closing`, `pieces` | takings by payment method; counting and closing a till |
//! | `subscribers` | the export of the people who have agreed to the house's news |
//! | `money` | the monthly statement of the house, and its open debts |
//! | `bank` | the import of bank statements, entries for a clerk, and payout files |
//! | `bank_columns` | the confirmation of the columns of a bank's table |
//! | `event`, `ending` | the details of a published event; closing, cancelling and archiving it |
//! | `postpone` | a new date, with a preview of each time that moves |
//! | `live` | an event's first page: figures, forecast, map, and what needs attention |
//! | `lists` | attendees, orders, sales and answers; the list for the door; announcements |
//! | `doors` | arrivals, scanners and door rules of an event; the next events of the house |
//! | `answers`, `answer_fields` | the answers of an order |
//! | `imports` | tickets of another system; the preview of uploaded lists |
//! | `review` | fraud review |
//! | `sale` | pausing, closing and cancelling, and the speed of the waiting room |
//! | `correct` | prices, limits and seats of a published event |
//! | `vouchers` | promo codes for discounts, held seats and presales |
//! | `ready` | the forecast and the checks before a sale |
//! | `phases` | sale phases and nights of a tour; access lists |
//! | `bank_transfer` | the terms of bank transfer at the checkout |
//! | `standby` | figures, people and rules of the waiting list |
//! | `causes` | translations of the API's causes: faults of hall plans, and refusals of events |
//! | `ticket_types` | adding, changing and retiring ticket types |
//! | `all_dates` | the choice between one date and all, and the result for each |
//! | `production` | the dates of a production |
//! | `series` | copies of an event for other dates |
//! | `snippet` | a line of HTML for the organizer's own website |
//!
//! Menu and tabs come from [`navigation`](web::shop::navigation).
//!
//! A draft is kept by the API as the request that creates the event. Each page changes its own fields of that
//! request and leaves all others as they are. Whatever is refused stays in the form, with the reason at its field.

mod all_dates;
pub(crate) mod amounts;
mod answer_fields;
mod answers;
mod archive;
mod archive_texts;
mod areas;
mod backups;
mod bank;
mod bank_columns;
mod bank_transfer;
pub(crate) mod causes;
mod chart;
mod checks;
mod closing;
pub(crate) mod closing_page;
mod confirmation;
mod correct;
pub(crate) mod counter;
mod doors;
mod draft;
mod ending;
mod entry;
mod event;
mod events;
mod exchange;
mod facts;
mod facts_page;
pub(crate) mod file;
mod form_key;
pub(crate) mod form_state;
mod further_dates;
mod going_live;
pub(crate) mod halls;
pub(crate) mod held_back;
mod holder_rules;
mod home;
mod house;
mod houses;
mod imports;
mod limits;
pub(crate) mod lists;
pub(crate) mod live;
mod logo_preview;
mod member_events;
mod members;
mod money;
mod move_seats;
mod new_event;
mod offers;
mod order;
pub(crate) mod order_history;
mod order_mail;
mod order_money;
mod order_tickets;
mod orders;
mod owner;
mod passkey_offer;
mod phases;
mod picture;
pub(crate) mod pieces;
mod postpone;
mod preview;
mod prices;
mod print;
mod problems;
mod production;
mod questions;
pub(crate) mod rate;
mod ready;
mod refund;
mod resale_protection;
pub(crate) mod reservations;
mod reserve_again;
mod restored;
pub(crate) mod review;
mod sale;
pub(crate) mod seating;
mod series;
mod snippet;
mod split;
mod standby;
mod subscribers;
pub(crate) mod takings;
mod tax;
mod tax_form;
mod tax_question;
mod text_preview;
mod ticket_types;
pub(crate) mod times;
mod translations;
mod type_conditions;
mod venue_choices;
mod voucher_form;
mod vouchers;
pub(crate) mod webhooks;

use web::shop::Pages;
use web::shop::pages::{files, receipts};

pub fn routes() -> Pages {
    Pages::at_operator_domain()
        .merge(halls::routes())
        .merge(seating::routes())
        .merge(reservations::routes())
        .merge(webhooks::routes())
        .merge(phases::routes())
        .page("/organizer", home::show)
        .form(events::act)
        .page(problems::PATH, problems::show)
        .page(restored::PATH, restored::show)
        .form(restored::act)
        .edit(backups::PATH, backups::show, backups::save)
        .page(going_live::PATH, going_live::show)
        .page("/organizer/new", new_event::show)
        .form(new_event::act)
        .edit("/organizer/drafts/{id}", facts_page::show, facts_page::save)
        .edit("/organizer/drafts/{id}/prices", prices::show, prices::save)
        .edit("/organizer/drafts/{id}/areas", areas::show, areas::act)
        .edit("/organizer/events/{id}/areas", areas::show, areas::act)
        .page("/organizer/drafts/{id}/preview", preview::show)
        .form(preview::publish)
        .page("/organizer/drafts/{id}/picture", picture::show)
        .form(picture::change)
        .edit("/organizer/drafts/{id}/questions", questions::show, questions::change)
        .edit("/organizer/events/{id}/questions", questions::show, questions::change)
        .edit(
            "/organizer/drafts/{id}/translations",
            translations::show,
            translations::save,
        )
        .edit(
            "/organizer/events/{id}/translations",
            translations::show,
            translations::save,
        )
        .edit("/organizer/house/translations", translations::show, translations::save)
        .page("/organizer/preview", text_preview::show)
        .form(text_preview::render)
        .edit("/organizer/events/{id}/correct", correct::show, correct::act)
        .page("/organizer/events/{id}/production", production::show)
        .form(production::act)
        .edit(
            "/organizer/events/{id}/ticket-types",
            ticket_types::show,
            ticket_types::act,
        )
        .page("/organizer/events/{id}/vouchers", vouchers::show)
        .form(vouchers::act)
        .page("/organizer/events/{id}/vouchers/{number}/codes.csv", vouchers::codes)
        .edit("/organizer/events/{id}/standby", standby::show, standby::act)
        .edit(
            "/organizer/events/{id}/bank-transfer",
            bank_transfer::show,
            bank_transfer::save,
        )
        .edit("/organizer/house", house::show, house::save)
        .page("/organizer/house/logo", picture::show)
        .form(picture::change)
        .edit("/organizer/house/tax", tax::show, tax::change)
        .page("/organizer/house/people", members::show)
        .form(members::act)
        .edit("/organizer/house/people/{id}", member_events::show, member_events::save)
        .page("/organizer/orders", orders::show)
        .edit("/organizer/orders/{id}", order::show, order::act)
        .page("/organizer/events/{id}/counter", counter::show)
        .form(counter::act)
        .page("/organizer/counter", counter::basket::page::show)
        .form(counter::basket::payment::act)
        .page("/organizer/orders/{id}/tickets.pdf", print::pdf)
        .page("/organizer/orders/{id}/roll", print::roll)
        .page("/organizer/orders/{id}/move", move_seats::show)
        .form(move_seats::act)
        .page("/organizer/events/{id}/import", imports::tickets::show)
        .form(imports::tickets::act)
        .page("/organizer/orders/{id}/exchange", exchange::show)
        .form(exchange::act)
        .page("/organizer/archive", archive::show)
        .page("/organizer/subscribers", subscribers::show)
        .page("/organizer/subscribers/file", subscribers::file)
        .page("/organizer/money", money::show)
        .page("/organizer/money/file", money::file)
        .page("/organizer/bank", bank::show)
        .form(bank::act)
        .page("/organizer/bank/files/{id}", bank::file)
        .page("/organizer/takings", takings::show)
        .page("/organizer/closings", closing::show)
        .form(closing::close)
        .page("/organizer/closings/file", closing::file)
        .page("/organizer/closings/{number}", closing_page::show)
        .edit("/organizer/orders/{id}/receipts", receipts::show, receipts::change)
        .edit("/organizer/events/{id}/doors", doors::show, doors::act)
        .page("/organizer/doors", doors::overview::show)
        .edit("/organizer/orders/{id}/answers", answers::show, answers::save)
        .page("/organizer/orders/{id}/receipt.pdf", files::receipt)
        .page("/organizer/orders/{id}/receipt.xml", files::structured)
        .page("/organizer/orders/{id}/pro-forma.pdf", files::pro_forma)
        .page("/organizer/orders/{id}/pro-forma.xml", files::structured_pro_forma)
        .edit("/organizer/drafts/{id}/tax", tax::show, tax::change)
        .edit("/organizer/events/{id}/tax", tax::show, tax::change)
        .edit("/organizer/events/{id}", event::show, event::act)
        .page("/organizer/events/{id}/postpone", postpone::show)
        .form(postpone::act)
        .page("/organizer/events/{id}/end", ending::show)
        .form(event::act)
        .page("/organizer/events/{id}/website", snippet::show)
        .merge(lists::routes())
        .merge(review::routes())
        .page("/organizer/events/{id}/ready", ready::show)
        .form(ready::act)
        .page("/organizer/events/{id}/live", live::show)
        .form(live::act)
        .page("/organizer/events/{id}/tour", live::tour::show)
        .form(live::tour::act)
        .page("/organizer/events/{id}/picture", picture::show)
        .form(picture::change)
}

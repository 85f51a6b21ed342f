//! The table of the back office's menu and tabs.
//!
//! An event has more than twenty pages, too many for one row of tabs, so rare tasks take a second click.

use base::auth::Task;
use base::auth::Task::{Counter, Customers, Doors, House, Orders, People, Revenue, Sale};

use self::Need::{AllEvents, Archive, Backups, Either, NotArchived, Right, Seats, Tour};
use crate::texts::NavigationTexts;

pub type Label = fn(&NavigationTexts) -> &'static str;

/// An entry of the menu, or a tab of an event. It leads to the first of its pages that the visitor can use.
pub struct Section(pub Label, pub &'static [Page]);

pub struct Page {
    /// Relative to the root of its table. Paths below it belong to it, unless it is empty.
    pub path: &'static str,
    pub label: Label,
    pub needs: &'static [Need],
}

/// A condition for offering a page.
#[derive(Clone, Copy)]
pub enum Need {
    Right(Task),
    Either(Task, Task),
    /// The member is not limited to certain events.
    AllEvents,
    /// The cluster has archived events.
    Archive,
    NotArchived,
    /// The visitor can move the shop's backups.
    Backups,
    /// The event has numbered seats.
    Seats,
    /// The event is a night of a tour, or has sale phases.
    Tour,
}

const fn page(path: &'static str, label: Label, needs: &'static [Need]) -> Page {
    Page { path, label, needs }
}

/// The page that needs the whole screen. Its tabs are inside the menu.
pub const COUNTER: &str = "/counter";

/// Pages below `/organizer`. Those that are not listed belong to the first section.
#[rustfmt::skip]
pub const MENU: &[Section] = &[
    Section(|n| n.events, &[
        page("", |n| n.events, &[]),
        page("/archive", |n| n.archive, &[Archive]),
    ]),
    Section(|n| n.orders, &[
        page("/orders", |n| n.orders, &[Right(Customers)]),
        page("/subscribers", |n| n.subscribers, &[Right(People), AllEvents]),
    ]),
    Section(|n| n.money, &[
        page("/money", |n| n.statement, &[Right(Orders)]),
        page("/bank", |n| n.bank, &[Right(Orders), AllEvents]),
        page("/takings", |n| n.takings, &[Right(Orders)]),
        page("/closings", |n| n.closings, &[Right(Counter)]),
    ]),
    Section(|n| n.doors, &[page("/doors", |n| n.doors, &[Right(Doors)])]),
    Section(|n| n.settings, &[
        page("/house", |n| n.profile, &[Right(House)]),
        page("/house/translations", |n| n.translations, &[Right(House)]),
        page("/house/people", |n| n.team, &[Right(House)]),
        page("/halls", |n| n.halls, &[Right(Sale), AllEvents]),
        page("/house/tax", |n| n.tax, &[Right(House)]),
        page("/house/webhooks", |n| n.webhooks, &[Right(House)]),
        page("/backups", |n| n.backups, &[Backups]),
    ]),
];

/// Pages below `/organizer/events/{id}`.
#[rustfmt::skip]
pub const EVENT: &[Section] = &[
    Section(|n| n.overview, &[
        page("/live", |n| n.live, &[]),
        page("/tour", |n| n.whole_tour, &[Tour]),
        page("/ready", |n| n.ready, &[Right(Sale), NotArchived]),
        page("/sources", |n| n.sources, &[Right(Revenue)]),
        page("/settlement", |n| n.settlement, &[Right(Revenue)]),
    ]),
    Section(|n| n.counter, &[page(COUNTER, |n| n.counter, &[Right(Counter), NotArchived])]),
    Section(|n| n.reservations, &[page("/reservations", |n| n.reservations, &[Right(Counter), NotArchived])]),
    Section(|n| n.seats, &[page("/seats", |n| n.seats, &[Right(Counter), Seats])]),
    Section(|n| n.guests, &[
        page("/lists", |n| n.reports, &[Right(People)]),
        page("/guests", |n| n.complimentary, &[Right(Orders), NotArchived]),
        page("/standby", |n| n.waiting_list, &[Either(Sale, People), NotArchived]),
        page("/letters", |n| n.announcements, &[Right(People)]),
        page("/review", |n| n.review, &[Right(People)]),
    ]),
    Section(|n| n.prices, &[
        page("/correct", |n| n.prices_and_limits, &[Right(Sale), NotArchived]),
        page("/areas", |n| n.areas, &[Right(Sale), NotArchived]),
        page("/ticket-types", |n| n.ticket_types, &[Right(Sale), NotArchived]),
        page("/vouchers", |n| n.promo_codes, &[Right(Sale)]),
        page("/tax", |n| n.tax, &[Right(Sale), NotArchived]),
        page("/bank-transfer", |n| n.bank_transfer, &[Right(Sale), NotArchived]),
    ]),
    Section(|n| n.doors, &[
        page("/doors", |n| n.scanners, &[Either(Doors, Sale)]),
        page("/door-list", |n| n.door_list, &[Right(People)]),
        page("/import", |n| n.imported, &[Right(Sale), Right(Doors), NotArchived]),
    ]),
    Section(|n| n.setup, &[
        page("", |n| n.details, &[Right(Sale), NotArchived]),
        page("/production", |n| n.dates, &[Right(Sale)]),
        page("/phases", |n| n.phases, &[Right(Sale), NotArchived]),
        page("/picture", |n| n.image, &[Right(Sale), NotArchived]),
        page("/questions", |n| n.questions, &[Right(Sale), NotArchived]),
        page("/translations", |n| n.translations, &[Right(Sale), NotArchived]),
        page("/website", |n| n.website, &[Right(Sale), NotArchived]),
        page("/postpone", |n| n.postpone, &[Right(Sale), NotArchived]),
        page("/end", |n| n.end, &[Right(Sale)]),
    ]),
];

/// The pages below `/organizer/events/{id}` that concern all nights. For a tour of several nights, these tabs replace
/// the event's.
#[rustfmt::skip]
pub const TOUR: &[Section] = &[
    Section(|n| n.overview, &[page("/tour", |n| n.overview, &[])]),
    Section(|n| n.phases, &[page("/phases", |n| n.phases, &[Right(Sale)])]),
    Section(|n| n.nights, &[page("/production", |n| n.nights, &[Right(Sale)])]),
    Section(|n| n.sources, &[page("/tour/sources", |n| n.sources, &[])]),
    Section(|n| n.ready, &[page("/ready", |n| n.ready, &[Right(Sale), NotArchived])]),
    Section(|n| n.settlement, &[page("/tour/settlement", |n| n.settlement, &[Right(Revenue)])]),
];

/// The page with the longest path to which `path` belongs, and the index of its section.
pub fn locate(table: &'static [Section], path: &str) -> Option<(usize, &'static Page)> {
    // Reseating is a step of the seats' page, and has a released path beside it.
    let path = if path == "/reseat" { "/seats" } else { path };
    let contains = |page: &Page| match path.strip_prefix(page.path) {
        Some("") => true,
        Some(rest) => rest.starts_with('/') && !page.path.is_empty(),
        None => false,
    };
    let sections = table.iter().enumerate();
    let pages = sections.flat_map(|(at, section)| section.1.iter().map(move |page| (at, page)));
    let pages = pages.filter(|(_, page)| contains(page));
    pages.max_by_key(|(_, page)| page.path.len())
}

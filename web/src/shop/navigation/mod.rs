//! Menu, tabs and dated heading of the back office. They follow from [`table`], the request's path and the visitor's
//! rights, so pages do not describe them.
//!
//! Rights and names come from the node's replica, and only decide which links are shown. Calls to the API would add two
//! requests to every page, and be shed under load, when an organizer needs the button that pauses the sale. The phone's
//! menu and the questions of destructive buttons are HTML popovers, which need no script.

mod table;

use api_types::events::public_path;
use askama::Template;
use back_office::houses::{CurrentEvent, CurrentTour, Workspace};
use base::SaleContext;
use base::auth::Task;
use catalogue::text;
use ledger::{EventId, Timestamp};
use locale::Language;
use locale::format::{LocalTime, fill};

use self::table::{COUNTER, EVENT, MENU, Need, Page, Section, TOUR, locate};
use super::image::Image;
use crate::texts::NavigationTexts;

const ROOT: &str = "/organizer";
const EVENTS: &str = "/organizer/events/";

/// Renders as the bar with the event's name and the tabs.
#[derive(Template)]
#[template(path = "organizer/tabs.html")]
pub struct Navigation {
    n: &'static NavigationTexts,
    menu: Vec<Link>,
    member: Option<String>,
    pub event: Option<Heading>,
    /// Sections of the event.
    tabs: Vec<Link>,
    /// Pages of the current section.
    pages: Vec<Link>,
    /// Whether the page has only the strip at the top.
    pub is_compact: bool,
    /// The visitor's rights at the event, or else in the house.
    tasks: Vec<Task>,
    /// Whether the shop is closed after a restore.
    is_closed: bool,
    /// Whether it is closed, and the visitor is one of its admins.
    pub may_resume: bool,
}

#[derive(Template)]
#[template(path = "organizer/menu.html")]
pub struct Menu<'a> {
    navigation: &'a Navigation,
}

pub struct Heading {
    /// Of the event's first page.
    pub path: String,
    pub name: String,
    pub when: String,
    /// `None` for an archived event.
    image: Option<Image>,
    shop_path: String,
}

#[derive(Template)]
#[template(path = "organizer/link.html")]
struct Link {
    path: String,
    label: &'static str,
    is_current: bool,
}

/// The event that a path of the back office names, and the rest of the path.
pub fn event_in(path: &str) -> Option<(EventId, &str)> {
    let rest = path.strip_prefix(EVENTS)?;
    let (id, page) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    Some((text::parse_event(id)?, page))
}

impl Navigation {
    /// `path` has no query.
    pub fn new(context: &SaleContext, workspace: &Workspace, language: Language, path: &str) -> Self {
        let n = NavigationTexts::of(language);
        let in_house = |task: &Task| workspace.house.may.iter().any(|it| it == task.name());
        let house = Scope {
            context,
            workspace,
            n,
            table: MENU,
            root: ROOT.to_owned(),
            tasks: Task::ALL.into_iter().filter(in_house).collect(),
        };
        let current = locate(MENU, path.strip_prefix(ROOT).unwrap_or_default());
        let menu = house.sections(Some(current.map_or(0, |(section, _)| section)));
        let Some((event, (_, page))) = workspace.event.as_ref().zip(event_in(path)) else {
            // The home page has tabs of its own.
            let pages = Some(house.pages(current)).filter(|pages| pages.len() > 1 && path != ROOT);
            return Self {
                n,
                menu,
                member: workspace.member.clone(),
                event: None,
                tabs: Vec::new(),
                pages: pages.unwrap_or_default(),
                is_compact: false,
                tasks: house.tasks,
                is_closed: workspace.is_closed,
                may_resume: workspace.may_resume,
            };
        };
        let tour = event.tour.as_ref();
        let tour = tour.filter(|it| it.nights > 1 && locate(TOUR, page).is_some());
        let scope = Scope {
            table: if tour.is_some() { TOUR } else { EVENT },
            root: format!("{EVENTS}{}", text::id(event.id.0)),
            tasks: event.tasks.clone(),
            ..house
        };
        let current = locate(scope.table, page);
        Self {
            n,
            menu,
            member: workspace.member.clone(),
            event: Some(Heading::of(context, language, event, tour)),
            tabs: scope.sections(current.map(|(section, _)| section)),
            pages: scope.pages(current),
            is_compact: current.is_some_and(|(_, it)| it.path == COUNTER && scope.offers(it)),
            tasks: scope.tasks,
            is_closed: workspace.is_closed,
            may_resume: workspace.may_resume,
        }
    }

    pub fn menu(&self) -> Menu<'_> {
        Menu { navigation: self }
    }

    /// The two parts of the strip of a restored shop; `None` while the shop is open.
    pub fn closed_notice(&self) -> Option<(&'static str, &'static str)> {
        let sentence = if self.may_resume {
            self.n.closed_for_admins
        } else {
            self.n.closed_for_staff
        };
        self.is_closed.then_some((self.n.closed, sentence))
    }

    /// The sentence of the strip of test mode, and the label of the link that admins get.
    pub fn test_notice(&self) -> (&'static str, Option<&'static str>) {
        (self.n.test_mode, self.may(Task::House.name()).then_some(self.n.go_live))
    }

    pub fn may(&self, task: &str) -> bool {
        self.tasks.iter().any(|it| it.name() == task)
    }
}

impl Heading {
    /// With a `tour`, the heading stands for all of its nights.
    fn of(context: &SaleContext, language: Language, event: &CurrentEvent, tour: Option<&CurrentTour>) -> Self {
        let (n, id, zone) = (NavigationTexts::of(language), text::id(event.id.0), &*event.time_zone);
        let when = match (tour, event.starts_at, event.last_day_at) {
            (Some(tour), ..) => {
                let nights = fill(n.tour, &[&tour.nights.to_string()]);
                match &tour.period {
                    Some([first, last]) => {
                        let period = period(language, (first.0, &first.1), (last.0, &last.1));
                        format!("{nights}, {period}")
                    }
                    None => nights,
                }
            }
            (None, Some(first), Some(last)) => period(language, (first, zone), (last, zone)),
            (None, Some(at), None) => LocalTime::new(at, zone).date_and_clock(language),
            (None, None, _) => n.without_date.to_owned(),
        };
        let picture = event.picture.map(|it| text::id(it.0));
        Self {
            path: format!("{EVENTS}{id}/live"),
            name: event.name.clone(),
            when,
            image: (!event.is_archived).then(|| Image::of_event(context, &id, picture.as_deref())),
            shop_path: match tour {
                Some(_) => format!("{}/tour", public_path(&id, event.slug.as_deref())),
                None => public_path(&id, event.slug.as_deref()),
            },
        }
    }
}

/// `Fri 4 Jun to Sat 19 Jun 2027`. Each time comes with the name of its zone.
fn period(language: Language, first: (Timestamp, &str), last: (Timestamp, &str)) -> String {
    let (first, last) = (LocalTime::new(first.0, first.1), LocalTime::new(last.0, last.1));
    let end = last.short_date(language, i16::MIN);
    if first.civil_date() == last.civil_date() {
        end
    } else {
        let start = first.short_date(language, last.civil_date().year());
        fill(NavigationTexts::of(language).period, &[&start, &end])
    }
}

/// One table, with the facts that decide which of its pages are offered.
struct Scope<'a> {
    context: &'a SaleContext,
    workspace: &'a Workspace,
    n: &'static NavigationTexts,
    table: &'static [Section],
    root: String,
    tasks: Vec<Task>,
}

impl Scope<'_> {
    fn offers(&self, page: &Page) -> bool {
        let event = self.workspace.event.as_ref();
        page.needs.iter().all(|need| match *need {
            Need::Right(task) => self.tasks.contains(&task),
            Need::Either(one, other) => self.tasks.contains(&one) || self.tasks.contains(&other),
            Need::AllEvents => !self.workspace.house.limited,
            Need::Archive => self.context.has_archive(),
            Need::Backups => self.workspace.may_move_backups,
            Need::NotArchived => event.is_some_and(|event| !event.is_archived),
            Need::Seats => event.is_some_and(|event| event.has_seats),
            Need::Tour => event.is_some_and(|event| event.tour.is_some()),
        })
    }

    fn sections(&self, current: Option<usize>) -> Vec<Link> {
        let link = |(at, Section(label, pages)): (usize, &Section)| {
            let first = pages.iter().find(|page| self.offers(page))?;
            Some(Link {
                path: format!("{}{}", self.root, first.path),
                label: label(self.n),
                is_current: current == Some(at),
            })
        };
        self.table.iter().enumerate().filter_map(link).collect()
    }

    /// Empty for a section that is a single page.
    fn pages(&self, current: Option<(usize, &Page)>) -> Vec<Link> {
        let Some((section, current)) = current.filter(|(at, _)| self.table[*at].1.len() > 1) else {
            return Vec::new();
        };
        let link = |page: &Page| Link {
            path: format!("{}{}", self.root, page.path),
            label: (page.label)(self.n),
            is_current: page.path == current.path,
        };
        let pages = self.table[section].1.iter();
        pages.filter(|page| self.offers(page)).map(link).collect()
    }
}

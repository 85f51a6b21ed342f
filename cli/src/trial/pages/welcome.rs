//! The trial's first page: the things to try, with the figures of the samples or the progress of their creation.

use std::net::SocketAddr;
use std::sync::Arc;

use api_types::client::calls;
use api_types::home::{DailySales, HomeQuery, HomeRow, HomeRowKind};
use askama::Template;
use axum::extract::State;
use axum::response::Response;
use web::shop::Language;
use web::shop::format::{number, price};
use web::shop::image::Image;

use super::hall_picture::{HallPicture, THEATRE};
use super::{assets, crowd};
use crate::trial::api::Error;
use crate::trial::samples::organizer_token;
use crate::trial::shared::{Progress, Samples, Trial};

/// Height of the highest bar, in the units of the chart's `viewBox`.
const BAR_MAX: u64 = 100;

#[derive(Template)]
#[template(path = "trial/welcome.html")]
struct WelcomePage {
    view: View,
    hall: &'static HallPicture,
    seats: String,
    fans: usize,
    fans_ahead: usize,
    qr_svg: String,
    admin: SocketAddr,
    /// The command that rehearses the coming on-sale.
    rehearsal: Option<String>,
    is_temporary: bool,
}

enum View {
    /// The finished orders, and all.
    Selling(u32, u32),
    Failed(String),
    Ready(Figures),
    /// The things to try may still work, for example after the organizer's rights were changed.
    WithoutFigures(String),
}

struct Figures {
    events: Vec<EventFigures>,
    revenue: String,
    /// The heights of the days' bars.
    bars: Vec<u64>,
}

struct EventFigures {
    name: String,
    path: String,
    image: Image,
    /// `Tour, 8 nights`.
    kind: String,
    sold_percent: u64,
}

impl WelcomePage {
    /// The attribute of controls that need the samples.
    fn disabled(&self) -> &'static str {
        match self.view {
            View::Selling(..) | View::Failed(_) => " disabled",
            View::Ready(_) | View::WithoutFigures(_) => "",
        }
    }
}

pub async fn show(State(trial): State<Arc<Trial>>) -> Response {
    let mut rehearsal = None;
    if let Progress::Ready(samples) = trial.progress() {
        let (slug, admin) = (samples.on_sale.as_ref(), trial.admin);
        rehearsal = slug.map(|slug| format!("usher rehearse {slug} --people 1000 --admin {admin}"));
    }
    let view = match trial.progress() {
        Progress::Selling { orders, total } => View::Selling(orders, total),
        Progress::Failed(reason) => View::Failed(reason),
        Progress::Ready(samples) => match figures(&trial, &samples).await {
            Ok(figures) => View::Ready(figures),
            Err(error) => View::WithoutFigures(error.to_string()),
        },
    };
    assets::page(&WelcomePage {
        view,
        hall: &THEATRE,
        seats: number(Language::EN, THEATRE.seats.into()),
        fans: crowd::FANS,
        fans_ahead: crowd::FANS_AHEAD,
        qr_svg: ticket_files::code_svg("This is a picture of a ticket.").expect("it is short"),
        admin: trial.admin,
        rehearsal,
        is_temporary: trial.is_temporary,
    })
}

/// Reads the figures of the back office's home page.
async fn figures(trial: &Trial, samples: &Samples) -> Result<Figures, Error> {
    let token = organizer_token(&trial.api).await?;
    let page = |after| {
        let query = HomeQuery {
            period: Some("all".to_owned()),
            after,
            ..HomeQuery::default()
        };
        trial.api.send(calls::home_show().query(&query).token(&token))
    };
    let mut home = page(None).await?;
    // Each simulated crowd adds an event to the list.
    while home.next.is_some() {
        let further = page(home.next).await?;
        home.rows.extend(further.rows);
        home.next = further.next;
    }
    let shown = [&samples.season, &samples.tour, &samples.festival].into_iter();
    let rows = shown.filter_map(|sample| {
        let mut rows = home.rows.iter();
        rows.find(|row| sample.events.contains(&row.event_id))
    });
    let (revenue, bars) = home.revenue.first().map(chart).unwrap_or_default();
    Ok(Figures {
        events: rows.map(|row| event(trial, samples, row)).collect(),
        revenue,
        bars,
    })
}

fn event(trial: &Trial, samples: &Samples, row: &HomeRow) -> EventFigures {
    let (id, count) = (&row.event_id, row.gauges.len());
    let (kind, path) = match row.kind {
        HomeRowKind::Tour => (format!("Tour, {count} nights"), format!("/e/{id}/tour")),
        HomeRowKind::Festival => (format!("Festival, {count} days"), format!("/e/{id}")),
        HomeRowKind::Date | HomeRowKind::Dates => {
            (format!("Season, {count} dates"), format!("/e/{}", samples.door_event))
        }
    };
    let sold: u64 = row.gauges.iter().map(|gauge| gauge.sold).sum();
    let capacity: u64 = row.gauges.iter().map(|gauge| gauge.capacity).sum();
    EventFigures {
        name: row.name.clone(),
        path,
        image: Image::of_event(&trial.context, id, row.picture.as_deref()),
        kind,
        sold_percent: sold * 100 / capacity.max(1),
    }
}

/// The sum of the days, and the height of each day's bar.
fn chart(revenue: &DailySales) -> (String, Vec<u64>) {
    let days = revenue.days.iter().map(|day| day.max(&0).unsigned_abs());
    let highest = days.clone().max().unwrap_or(0).max(1);
    let currency = revenue.currency.as_deref().unwrap_or_default();
    let sum = price(Language::EN, days.clone().sum(), currency);
    let bars = days.map(|day| (day * BAR_MAX / highest).max(1));
    (sum, bars.collect())
}

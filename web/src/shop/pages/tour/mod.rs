//! `GET /e/{night}/tour`: the page of a tour, with one main action, its nights, prices and sale dates.
//!
//! A guest's page needs the cached view of the tour and at most two events, however many nights there are. The nights
//! and prices are rendered once a second.

mod action;
pub(super) mod nights;
mod prices;
pub(super) mod purchases;
pub(super) mod sale;
mod timeline;

use std::sync::Arc;

use api_types::client::calls;
use api_types::events::{EventView, SaleState};
use api_types::queue::QueueState;
use api_types::tours::TourView;
use askama::Template;
use base::short_cache::ShortCache;
use http::HeaderMap;

use self::action::MainAction;
use self::nights::{NightList, Stock, leading_night, upcoming};
use self::prices::PriceFolds;
use self::purchases::Purchases;
use self::sale::Sale;
use self::timeline::Timeline;
use super::banner::{Banner, ground};
use super::sale_summary::prices as prices_between;
use super::{news, room};
use crate::shop::event_facts::EventFacts;
use crate::shop::markdown::Text;
use crate::shop::render::html;
use crate::shop::structured_data::StructuredData;
use crate::shop::texts::fill;
use crate::shop::{Failure, Frame, Id, PageResult, Visitor, private_html};
use crate::texts::{CodeTexts, PageTexts, TourTexts};

#[derive(Template)]
#[template(path = "shop/tour.html")]
pub struct TourPage<'a> {
    pub frame: Frame,
    /// The night in the page's address.
    pub event: &'a EventView,
    pub data: StructuredData,
    pub banner: Banner,
    /// Class of the banner's colours.
    pub ground: String,
    pub action: MainAction,
    /// The HTML of the nights and the prices.
    pub lists: Arc<str>,
    pub timeline: Timeline,
    pub about: &'static str,
    pub description: Option<Arc<Text>>,
    /// Of a single night: paths and texts of the links to its details and to the field for a promo code.
    pub links: Vec<(String, &'static str)>,
}

#[derive(Template)]
#[template(path = "shop/tour_lists.html")]
struct Lists {
    /// Heading and list; `None` for a single night.
    nights: Option<(String, NightList)>,
    limit: String,
    prices: PriceFolds,
}

/// The HTML of [`Lists`], by the night in the address and the code of the language.
pub(crate) struct RenderedLists(ShortCache<(String, &'static str), Arc<str>>);

impl Default for RenderedLists {
    fn default() -> Self {
        Self(ShortCache::new(1_000, 256))
    }
}

pub async fn show(visitor: &Visitor, Id(id): Id, headers: HeaderMap) -> PageResult {
    let event = visitor.caller().send(calls::event_show(&id)).await?;
    if event.tour.is_none() {
        return Err(Failure::NotFound);
    }
    let tour = visitor.caller().send(calls::tour_show(&id)).await?;
    page(visitor, &event, &tour, &headers).await
}

/// Whether the address of a night that sells in phases shows its tour. A night that is closed or cancelled says so on
/// its own page, and so does a single one that is paused or sold out.
pub(super) fn stands_for(night: &EventView, tour: &TourView) -> bool {
    match night.sale() {
        SaleState::Scheduled | SaleState::Open => true,
        SaleState::Paused | SaleState::SoldOut => tour.nights.len() > 1,
        SaleState::Closed | SaleState::Cancelled => false,
    }
}

pub(super) async fn page(visitor: &Visitor, event: &EventView, tour: &TourView, headers: &HeaderMap) -> PageResult {
    room::remember_night(visitor, event);
    let first = match leading_night(tour).filter(|it| it.event_id != event.event_id) {
        Some(night) => Some(visitor.caller().send(calls::event_show(&night.event_id)).await?),
        None => None,
    };
    let (shop, first) = (&visitor.shop, first.as_ref().unwrap_or(event));
    let key = (event.event_id.clone(), visitor.language.code());
    let render = || lists(visitor, first, tour);
    let lists = shop.tour_lists.0.get(key, shop.now(), render)?;
    let mut page = TourPage::new(visitor, (event, first), tour, lists);
    let mut joined = match room::joined_phases(visitor, headers, tour).await {
        // The public action leads to the waiting room, which shows the position too.
        Err(refusal) if refusal.is_temporary() => Vec::new(),
        joined => joined?,
    };
    let elsewhere = Box::pin(room::ballots_joined_elsewhere(visitor, headers, tour)).await;
    // A refusal, for example at the visitor's rate limit, must not hide a public page.
    let elsewhere = elsewhere.unwrap_or_else(|refusal| {
        tracing::info!(error = %refusal.error, "a registration for a ballot could not be read");
        Vec::new()
    });
    joined.extend(elsewhere);
    page.action = page.action.for_buyer(visitor, first, tour, &joined);
    if joined.iter().any(|it| it.status.state() == QueueState::Admitted) {
        let purchases = Box::pin(Purchases::load(visitor, tour)).await?;
        if purchases.count() >= tour.max_per_buyer.into() {
            page.action.show_limit(&page.frame, visitor.language, &purchases);
        }
    }
    if page.action.joins {
        page.action.news = news::offer(visitor, &event.event_id, None).await;
    }
    Ok(if page.action.news.is_some() || !joined.is_empty() {
        private_html(&page)
    } else {
        html(&page)
    })
}

impl<'a> TourPage<'a> {
    /// The page as a guest sees it, with the title and picture of `event`.
    pub fn preview(visitor: &Visitor, event: &'a EventView, tour: &TourView) -> Result<Self, Failure> {
        let lists = lists(visitor, event, tour)?;
        Ok(Self::new(visitor, (event, event), tour, lists))
    }

    /// `first` gives the page its title, picture and description.
    fn new(visitor: &Visitor, (event, first): (&'a EventView, &EventView), tour: &TourView, lists: Arc<str>) -> Self {
        let (shop, language) = (&visitor.shop, visitor.language);
        let (t, r) = (PageTexts::of(language), TourTexts::of(language));
        let sale = Sale::main(tour, shop.now(), None);
        let facts = EventFacts::of(language, event);
        let night = tour.nights.iter().find(|it| it.event_id == event.event_id);
        let range = night.and_then(|it| prices::range(tour.prices_of(it)));
        let range = range.map_or(String::new(), |it| prices_between(language, it, &event.currency));
        let data = StructuredData::of(shop, language, event, &facts.when, &range);
        let (mut banner, mut links) = (Banner::large(visitor, first), Vec::new());
        match nights::span(visitor, tour, i16::MIN) {
            Some((count, dates)) => (banner.count, banner.strong) = (count, dates),
            None => {
                let facts = EventFacts::of(language, first);
                (banner.title, banner.strong, banner.note) = (facts.name, facts.when, facts.place);
                links.push((format!("{}/details", first.public_path()), t.more_about));
                let code = format!("/e/{}/code", first.event_id);
                let have_code = CodeTexts::of(language).have_code;
                links.extend(first.has_vouchers.then_some((code, have_code)));
            }
        }
        let description = first.about.description.as_deref().map(|it| Text::of(it, 3));
        Self {
            frame: visitor.frame(&first.name).of_event(shop, event),
            event,
            data,
            banner,
            ground: ground(&first.event_id, first.about.picture.as_deref()),
            action: MainAction::of(visitor, first, tour, sale),
            lists,
            timeline: Timeline::of(visitor, first, tour, sale),
            about: r.about,
            description: description.filter(|it| !it.rest().is_empty()),
            links,
        }
    }
}

fn lists(visitor: &Visitor, first: &EventView, tour: &TourView) -> Result<Arc<str>, Failure> {
    let (language, now) = (visitor.language, visitor.shop.now());
    let (t, r) = (PageTexts::of(language), TourTexts::of(language));
    let stock = Stock::of(Sale::main(tour, now, None), now);
    let heading = nights::span(visitor, tour, i16::MIN).map(|(count, _)| count);
    let limit = match upcoming(tour, now).count() {
        0 | 1 => t.limit,
        _ => r.tour_limit,
    };
    let lists = Lists {
        nights: heading.map(|it| (it, NightList::overview(visitor, first, tour, stock))),
        limit: fill(limit, &[&tour.max_per_buyer.to_string()]),
        prices: PriceFolds::of(visitor, first, tour),
    };
    lists.render().map(Arc::from).map_err(|error| {
        tracing::error!(%error, "the nights of a tour could not be rendered");
        Failure::Internal
    })
}

//! The column beside the first step: the event as far as it is entered, and the settings with which it starts.

use api_types::houses::HouseView;
use catalogue::text;
use jiff::tz::TimeZone;
use ledger::Timestamp;
use locale::format::{LocalTime, fill, number, percent, price, ticket_price};
use web::shop::Visitor;

use super::form;
use crate::organizer::areas::wizard;
use crate::organizer::form_state::FormState;
use crate::organizer::{further_dates, limits};
use crate::texts::{AreaSetupTexts, NewEventTexts, OrganizerTexts};

pub struct Summary {
    /// The start and the venue.
    pub when_and_where: String,
    pub name: String,
    pub prices: Vec<PriceLine>,
    pub sale: String,
    pub limit: String,
    pub transfers: &'static str,
    pub tax: String,
    /// The label and the amount.
    pub revenue: Option<(String, String)>,
}

pub struct PriceLine {
    pub name: &'static str,
    /// The price after an early bird; otherwise empty.
    pub then: String,
    pub price: String,
}

impl Summary {
    /// Leaves out the values that are missing or not valid.
    pub fn of(visitor: &Visitor, input: &FormState, house: &HouseView) -> Self {
        let (language, now) = (visitor.language, visitor.shop.now());
        let (o, n) = (OrganizerTexts::of(language), NewEventTexts::of(language));
        let step = form::read(visitor, &mut input.clone(), false);
        let (zone, currency) = (input.text("zone"), input.text("currency"));
        let zone = TimeZone::get(zone).map_or("", |_| zone);
        let year = LocalTime::new(now, zone).civil_date().year();
        let time = |at: Timestamp| LocalTime::new(at, zone).short(language, year);
        let day = |at: Timestamp| LocalTime::new(at, zone).short_day_of_month(language);
        let further = further_dates::of(&step.event).unwrap_or_default().dates;
        let dates = further.len() as u64 + 1;
        let starts = further.iter().map(|it| text::parse_time(&it.starts_at));
        let last = starts.max().flatten();
        let when = step.schedule.starts_at.map(|at| match last {
            None => time(at),
            Some(last) => fill(n.dates_between, &[&number(language, dates), &day(at), &day(last)]),
        });
        let parts = [when, locale::format::known(input.text("venue"))];
        let (mut prices, mut revenue) = (Vec::new(), None);
        if let Some(admission) = &step.admission {
            let line = |name, amount| PriceLine {
                name,
                then: String::new(),
                price: ticket_price(language, amount, currency),
            };
            let regular = line(n.admission, admission.price);
            prices.push(match admission.early_bird {
                Some(early) => PriceLine {
                    then: fill(n.then, &[&regular.price]),
                    ..line(AreaSetupTexts::of(language).early_bird, early.price)
                },
                None => regular,
            });
            prices.extend(admission.reduced.map(|it| line(n.reduced, it)));
            let tickets = number(language, u64::from(admission.capacity) * dates);
            revenue = admission.revenue().map(|it| {
                let amount = price(language, it.saturating_mul(dates), currency);
                (fill(n.if_all_sell, &[&tickets]), amount)
            });
        }
        let rate = house.tax.as_ref().and_then(|tax| tax.rates.first());
        Self {
            when_and_where: Vec::from_iter(parts.into_iter().flatten()).join(". "),
            name: match input.text("name") {
                "" => o.without_name.to_owned(),
                name => name.to_owned(),
            },
            prices,
            sale: if step.schedule.opens_at > visitor.shop.now() {
                fill(n.sale_from, &[&time(step.schedule.opens_at)])
            } else {
                n.sale_from_publishing.to_owned()
            },
            limit: fill(n.per_person, &[&number(language, limits::default_of(&step.event))]),
            transfers: if !input.is("protect", "1") {
                n.transfers_allowed
            } else if wizard::is_festival(&step.event) {
                // Festival days and price tiers share a capacity, which rules out resale.
                n.transfers_protected_without_resale
            } else {
                n.transfers_protected
            },
            tax: rate.map_or(n.no_tax.to_owned(), |it| {
                fill(n.tax_of_house, &[&percent(language, it.rate.into())])
            }),
            revenue,
        }
    }
}

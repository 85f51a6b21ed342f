//! The forecast and the checks before a sale. Nothing here blocks a sale.
//!
//! | module | contents |
//! |---|---|
//! | `next_sale` | the sale that is checked, and its figures |
//! | `forecast` | the time to sell out |
//! | `rates` | checks of the crowd against the rates |
//! | `shop` | the shop's problems, sender's records, beacon and certificate |
//! | `row` | the result of a check |

pub(crate) mod forecast;
mod next_sale;
mod rates;
mod row;
mod shop;

use api_types::problem::{Code, Problem};
use api_types::readiness::{ExpectationRequest, Readiness, ReadinessQuery};
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::backend::read_catalogue;
use catalogue::{CatalogueCommand, Expectation, text};
use ledger::limits::WAITING_ROOM_BUYERS_MAX;

use self::next_sale::Opening;
use self::rates::Rates;
use self::row::Check;
use self::shop::Shop;
use crate::phases::tour::Tour;
use crate::shop_problems::parse_language;
use crate::texts::ReadyCheckTexts;

/// Everyone who runs the sale gets the two rates, the house's admins the checks of this sale, and the shop's admins all
/// checks.
pub async fn show(
    context: &Context,
    caller: Caller,
    event_id: &str,
    query: ReadinessQuery,
) -> Result<Readiness, Problem> {
    let tour = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
    let (context, language) = (&context.live(), parse_language(query.language)?);
    let (t, now) = (ReadyCheckTexts::of(language), context.backend.now());
    let opening = Opening::next(&tour, now);
    let plan = &opening.record.plan;
    let stored = read_catalogue(&*context.backend, |it| it.expectation(plan.event));
    let given = [query.people, query.arrivals_per_minute, query.purchases_per_minute];
    let expected = replace(stored, given, Code::QUERY_INVALID)?;
    let sale = opening.view(&tour, now);
    let (demand, forecast) = opening.forecast(context, &tour, expected)?;
    let rates = Rates {
        language,
        t,
        sale: &sale,
        demand: &demand,
        forecast: &forecast,
    };
    let shop = Shop {
        context,
        language,
        t,
        opening: &opening,
        time_zone: &tour.night.details.time_zone,
    };
    let mut rows = vec![(Check::Mail, rates.mail(context.config.dev))];
    if !context.lacks_provider(tour.night.organizer) {
        rows.push((Check::PaymentRate, rates.payments()));
    }
    let has_shop_checks = context.is_shop_admin(&caller);
    if has_shop_checks || context.rights(&caller).may(Task::House, &tour.night) {
        let phase = plan.rules.phase();
        let lasts_s = phase.map(|it| it.ends_at.since_ms(opening.opens_at) / 1_000);
        rows.push((Check::Machine, rates.machine()));
        rows.push((Check::WaitingRoom, rates.waiting_room(lasts_s)));
        rows.extend(shop.payment_mode().map(|row| (Check::PaymentKeys, row)));
    }
    if has_shop_checks {
        Box::pin(shop.check(&mut rows)).await;
    }
    rows.sort_by_key(|(_, row)| row.verdict);
    let checks = rows.into_iter().map(|(check, row)| row.view(check, t));
    Ok(Readiness {
        checked_at: text::time(now),
        sale,
        forecast,
        checks: checks.collect(),
        has_shop_checks,
    })
}

/// Stores the numbers for the sale that [`show`] checks.
pub async fn expect(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    event_id: &str,
    request: ExpectationRequest,
) -> Result<(), Problem> {
    let tour = Tour::authorized(context, &caller, Task::Sale, event_id).await?;
    let given = [
        Some(request.people),
        request.arrivals_per_minute,
        request.purchases_per_minute,
    ];
    let expectation = replace(Expectation::default(), given, Code::FIELD_INVALID)?;
    let opening = Opening::next(&tour, context.backend.now());
    let event = opening.record.plan.event;
    if read_catalogue(&*context.backend, |it| it.expectation(event)) == expectation {
        return Ok(());
    }
    let night = text::id(tour.night.plan.event.0);
    let about = format!("{night} {} people", request.people);
    let entry = audit.entry(context, "sale.expect", about);
    let command = CatalogueCommand::SaveExpectation { event, expectation };
    let deadline = context.config.limits.deadline;
    let committed = context.backend.propose_catalogue(entry, command, deadline);
    committed.await?.outcome.map_err(rejections::catalogue)?;
    Ok(())
}

/// `given` has the people, the arrivals and the purchases.
///
/// # Errors
/// `code` for a number that is out of range.
fn replace(known: Expectation, given: [Option<u32>; 3], code: Code) -> Result<Expectation, Problem> {
    let pick = |field: &'static str, given: Option<u32>, known| match given {
        None => Ok(known),
        Some(value) if (1..=WAITING_ROOM_BUYERS_MAX).contains(&value.into()) => Ok(value),
        Some(_) => Err(Problem::new(code, format!("1 to {WAITING_ROOM_BUYERS_MAX}")).at(field)),
    };
    let [people, arrivals, purchases] = given;
    Ok(Expectation {
        people: pick("people", people, known.people)?,
        arrivals_per_minute: pick("arrivals_per_minute", arrivals, known.arrivals_per_minute)?,
        purchases_per_minute: pick("purchases_per_minute", purchases, known.purchases_per_minute)?,
    })
}

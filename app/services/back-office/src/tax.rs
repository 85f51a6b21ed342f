//! The seller and the tax rates of an event or a house: validation and conversion to the API's types.

use api_types::problem::Problem;
use api_types::receipts::{Fee, Seller, Tax, TaxRate};
use base::Context;
use base::auth::Task;
use base::events::parse_event_id;
use base::halls::Places;
use base::identity::Caller;
use catalogue::EventDetails;
use catalogue::backend::SYSTEM;
use ledger::orders::Order;
use ledger::{Money, Timestamp};
use locale::Language;
use people::address::Address;
use people::{HouseId, NotAnAddress};
use sale::receipts::address_fields::{ID_CHARS_MAX, LINE_CHARS_MAX, country, line, postcode};
use sale::receipts::vat_id;

use crate::lists::documents;

/// No country has a higher tax.
const RATE_MAX: u16 = 5_000;

const FEE_MAX: Money = Money(1_000_000_000);

/// The seller of an event's tickets, and the tax in their prices, as invoices state it now.
pub async fn show(context: &Context, caller: Caller, event_id: &str) -> Result<Tax, Problem> {
    let record = context.event_to_change(parse_event_id(event_id)?).await?;
    context.require(&caller, Task::Figures, &record)?;
    let tax = record.details.tax.as_ref().map(Tax::of);
    Ok(tax.unwrap_or_default())
}

/// The time and the tax of each of an order's documents that states any, in minor units. That of corrections is
/// negative.
///
/// # Errors
/// `NOT_READY` if this node lacks the event's hall plan, or a change of the event that a document states.
pub fn of_documents(context: &Context, order: &Order) -> Result<Vec<(Timestamp, i64)>, Problem> {
    let record = context.event(order.event)?;
    let all = documents::of_order(&Places::of(context, &record)?, order, Language::EN)?;
    let stated = all.iter().map(|document| {
        let rates = documents::by_rate(document).into_iter();
        (document.issued_at, rates.map(|(_, amounts)| amounts.tax).sum::<i64>())
    });
    Ok(stated.filter(|(_, tax)| *tax != 0).collect())
}

/// The seller and the tax with which a house's new events start, also if they were saved through another node a moment
/// ago.
pub(crate) async fn house_tax(context: &Context, house: HouseId) -> Result<Option<catalogue::Tax>, Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let known = context.backend.house(house);
    Ok(known.and_then(|known| known.tax.clone()))
}

/// An event's tax; `None` without rates.
///
/// # Errors
/// The first field that is not valid.
pub(crate) fn read_tax(tax: &Tax) -> Result<Option<catalogue::Tax>, Problem> {
    read_at("about.tax", tax)
}

/// As [`read_tax`]. Ticket types and the currency of a fee belong to an event, so a house has one rate and no fee.
pub(crate) fn read_house_tax(tax: &Tax) -> Result<Option<catalogue::Tax>, Problem> {
    if tax.rates.len() > 1 {
        return Err(Problem::field("tax.rates", "one rate"));
    }
    if tax.fee.is_some() {
        return Err(Problem::field("tax.fee", "only events have a fee"));
    }
    read_at("tax", tax)
}

/// `path`: the field of the request that contains `tax`.
fn read_at(path: &str, tax: &Tax) -> Result<Option<catalogue::Tax>, Problem> {
    if tax.rates.is_empty() {
        return Ok(None);
    }
    let seller = tax.seller.as_ref().ok_or_else(|| {
        let detail = "invoices have to name the seller";
        Problem::field(format!("{path}.seller"), detail)
    })?;
    let rates = tax.rates.iter().enumerate();
    let rates = rates.map(|(at, rate)| read_tax_rate(rate, &format!("{path}.rates[{at}]")));
    Ok(Some(catalogue::Tax {
        seller: read_seller(path, seller)?,
        rates: rates.collect::<Result<_, _>>()?,
        fee: tax.fee.as_ref().map(read_fee).transpose()?,
    }))
}

fn read_seller(path: &str, this: &Seller) -> Result<catalogue::Seller, Problem> {
    let field = |name: &str| format!("{path}.seller.{name}");
    // Empty texts are as if the field was absent.
    let number = |name: &str, text: &Option<String>| match text.as_deref().map_or("", str::trim) {
        "" => Ok(String::new()),
        number => line(&field(name), number, ID_CHARS_MAX),
    };
    let email = match this.email.as_deref().map_or("", str::trim) {
        "" => String::new(),
        typed => {
            let address = Address::typed(typed);
            let wrong = |why: NotAnAddress| Problem::field(field("email"), why.to_string());
            address.map_err(wrong)?.to_string()
        }
    };
    let country = country(&field("country"), &this.country)?;
    let seller = catalogue::Seller {
        name: line(&field("name"), &this.name, LINE_CHARS_MAX)?,
        address: line(&field("address"), &this.address, LINE_CHARS_MAX)?,
        postcode: postcode(&field("postcode"), &this.postcode, &country)?,
        town: line(&field("town"), &this.town, LINE_CHARS_MAX)?,
        country,
        vat_id: vat_id::read(&field("vat_id"), this.vat_id.as_deref())?,
        tax_number: number("tax_number", &this.tax_number)?,
        phone: number("phone", &this.phone)?,
        email,
    };
    if seller.vat_id.is_empty() && seller.tax_number.is_empty() {
        Err(Problem::field(field("vat_id"), "this or the tax number"))
    } else {
        Ok(seller)
    }
}

pub(crate) fn read_tax_rate(rate: &TaxRate, field: &str) -> Result<catalogue::TaxRate, Problem> {
    if rate.rate > RATE_MAX {
        let detail = format!("0 to {RATE_MAX} basis points: 1900 is 19 %");
        return Err(Problem::field(format!("{field}.rate"), detail));
    }
    let exemption = rate.exemption.as_deref().map_or("", str::trim);
    let field = format!("{field}.exemption");
    Ok(catalogue::TaxRate {
        basis_points: rate.rate,
        exemption: match (rate.rate, exemption) {
            (0, "") => {
                let detail = "without tax, receipts have to say why";
                return Err(Problem::field(field, detail));
            }
            (0, reason) => line(&field, reason, LINE_CHARS_MAX)?,
            (_, "") => String::new(),
            (_, _) => return Err(Problem::field(field, "only with a rate of 0")),
        },
    })
}

pub(crate) fn read_fee(fee: &Fee) -> Result<catalogue::Fee, Problem> {
    let amount = Money(fee.amount);
    if amount.is_zero() || amount > FEE_MAX {
        let detail = format!("1 to {FEE_MAX}");
        return Err(Problem::field("about.tax.fee.amount", detail));
    }
    Ok(catalogue::Fee {
        amount,
        rate: read_tax_rate(&fee.tax, "about.tax.fee.tax")?,
    })
}

/// Checks that the rates fit the ticket types.
pub(crate) fn check_rates(details: &EventDetails) -> Result<(), Problem> {
    let rates = details.tax.as_ref().map_or(1, |tax| tax.rates.len());
    let types = details.ticket_types.len().max(1);
    if rates == 1 || rates == types {
        Ok(())
    } else {
        let detail = match types {
            1 => "one rate".to_owned(),
            types => format!("one rate, or {types}: one for each ticket type"),
        };
        Err(Problem::field("about.tax.rates", detail))
    }
}

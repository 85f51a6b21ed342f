//! What the organizer states for invoices, in requests and answers.

use axum::extract::State;
use catalogue::{self, EventDetails};
use people::NotAnAddress;
use people::address::Address;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::auth::{Caller, Task};
use crate::events::event_in_path;
use crate::events::questions::is_line;
use crate::extract::PathText;
use crate::problem::Problem;
use crate::state::AppState;
use locale::format::known;

pub(super) const LINE_CHARS_MAX: usize = 200;
pub(super) const ID_CHARS_MAX: usize = 30;
/// No country has a higher tax.
const RATE_MAX: u16 = 5_000;
const FEE_MAX: u64 = 1_000_000_000;

/// Who sells the tickets, and the tax that their prices contain.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Tax {
    /// Needed with rates.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub seller: Option<Seller>,
    /// One rate for all tickets, or one for each ticket type in their order. Without rates, receipts name no tax.
    #[schema(max_items = 8)]
    pub rates: Vec<TaxRate>,
    /// A part of the price of each ticket that has a rate of its own.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fee: Option<Fee>,
}

/// The seller as invoices have to name them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Seller {
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    /// Street and number.
    #[schema(min_length = 1, max_length = 200)]
    pub address: String,
    #[schema(min_length = 1, max_length = 30)]
    pub postcode: String,
    #[schema(min_length = 1, max_length = 200)]
    pub town: String,
    /// ISO 3166-1, as in `DE`.
    #[schema(pattern = "^[A-Z]{2}$")]
    pub country: String,
    /// With the letters of its country, as in `DE123456789`. Sellers without one have a tax number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    pub vat_id: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    pub tax_number: Option<String>,
    /// Whom authorities ask about an invoice. XRechnung needs it with `email`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    pub phone: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 254)]
    pub email: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct TaxRate {
    /// In basis points: 1900 is 19 %.
    #[schema(minimum = 0, maximum = 5000)]
    pub rate: u16,
    /// With a rate of 0: why there is no tax, as it stands on receipts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub exemption: Option<String>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Fee {
    /// In minor units, tax included. Cheaper tickets consist of the fee alone.
    #[schema(minimum = 1, maximum = 1000000000)]
    pub amount: u64,
    pub tax: TaxRate,
}

/// Who sells the tickets of an event, and the tax in their prices, as invoices state it now.
#[utoipa::path(get, path = "/api/v1/events/{id}/tax", tag = "events", params(("id" = String, Path)),
    responses((status = 200, body = Tax), (status = "4XX", body = crate::problem::ProblemBody)))]
pub async fn show(
    State(state): State<AppState>,
    caller: Caller,
    path: PathText,
) -> Result<axum::Json<Tax>, Problem> {
    let record = state.event_to_change(event_in_path(&path)?).await?;
    state.require(&caller, Task::Figures, &record)?;
    let tax = record.details.tax.as_ref().map(Tax::of);
    Ok(axum::Json(tax.unwrap_or_default()))
}

pub(super) fn line(field: &str, text: &str, chars_max: usize) -> Result<String, Problem> {
    let text = text.trim();
    match is_line(text, chars_max) {
        true => Ok(text.to_owned()),
        false => Err(Problem::field(
            field,
            format!("1 to {chars_max} characters in one line"),
        )),
    }
}

/// Two capital letters.
pub(super) fn country(field: &str, text: &str) -> Result<String, Problem> {
    let text = text.trim().to_ascii_uppercase();
    match text.len() == 2 && text.bytes().all(|letter| letter.is_ascii_uppercase()) {
        true => Ok(text),
        false => Err(Problem::field(field, "two letters, as in DE")),
    }
}

/// A VAT id without its spaces; empty if there is none.
pub(super) fn vat_id(field: &str, text: Option<&str>) -> Result<String, Problem> {
    let letters = text.unwrap_or_default().chars();
    let id: String = letters.filter(|letter| !letter.is_whitespace()).collect();
    let id = id.to_ascii_uppercase();
    let (country, rest) = id.split_at_checked(2).unwrap_or((&id, ""));
    let is_id = country.bytes().all(|letter| letter.is_ascii_uppercase())
        && (2..=ID_CHARS_MAX - 2).contains(&rest.len())
        && rest
            .bytes()
            .all(|letter| letter.is_ascii_alphanumeric() || b"-.+*".contains(&letter));
    match id.is_empty() || is_id {
        true => Ok(id),
        false => Err(Problem::field(
            field,
            "with the letters of its country, as in DE123456789",
        )),
    }
}

impl Tax {
    fn of(tax: &catalogue::Tax) -> Self {
        let seller = &tax.seller;
        Self {
            seller: Some(Seller {
                name: seller.name.clone(),
                address: seller.address.clone(),
                postcode: seller.postcode.clone(),
                town: seller.town.clone(),
                country: seller.country.clone(),
                vat_id: known(&seller.vat_id),
                tax_number: known(&seller.tax_number),
                phone: known(&seller.phone),
                email: known(&seller.email),
            }),
            rates: tax.rates.iter().map(TaxRate::of).collect(),
            fee: tax.fee.as_ref().map(|fee| Fee {
                amount: fee.amount,
                tax: TaxRate::of(&fee.rate),
            }),
        }
    }

    /// What an event has; `None` if its receipts name no tax.
    pub fn of_event(details: &EventDetails) -> Option<Self> {
        details.tax.as_ref().map(Self::of)
    }

    /// `None` without rates.
    ///
    /// # Errors
    /// The first field that is not valid.
    pub fn read(&self) -> Result<Option<catalogue::Tax>, Problem> {
        if self.rates.is_empty() {
            return Ok(None);
        }
        let seller = self.seller.as_ref().ok_or_else(|| {
            let detail = "invoices have to name the seller";
            Problem::field("about.tax.seller", detail)
        })?;
        let rates = self.rates.iter().enumerate();
        let rates = rates.map(|(at, rate)| rate.read(&format!("about.tax.rates[{at}]")));
        Ok(Some(catalogue::Tax {
            seller: seller.read()?,
            rates: rates.collect::<Result<_, _>>()?,
            fee: self.fee.as_ref().map(Fee::read).transpose()?,
        }))
    }
}

impl Seller {
    fn read(&self) -> Result<catalogue::Seller, Problem> {
        let field = |name: &str| format!("about.tax.seller.{name}");
        // Empty texts are as if the field was absent.
        let number = |name: &str, text: &Option<String>| match text.as_deref().map_or("", str::trim)
        {
            "" => Ok(String::new()),
            number => line(&field(name), number, ID_CHARS_MAX),
        };
        let email = match self.email.as_deref().map_or("", str::trim) {
            "" => String::new(),
            typed => {
                let address = Address::typed(typed);
                let wrong = |why: NotAnAddress| Problem::field(field("email"), why.to_string());
                address.map_err(wrong)?.to_string()
            }
        };
        let seller = catalogue::Seller {
            name: line(&field("name"), &self.name, LINE_CHARS_MAX)?,
            address: line(&field("address"), &self.address, LINE_CHARS_MAX)?,
            postcode: line(&field("postcode"), &self.postcode, ID_CHARS_MAX)?,
            town: line(&field("town"), &self.town, LINE_CHARS_MAX)?,
            country: country(&field("country"), &self.country)?,
            vat_id: vat_id(&field("vat_id"), self.vat_id.as_deref())?,
            tax_number: number("tax_number", &self.tax_number)?,
            phone: number("phone", &self.phone)?,
            email,
        };
        match seller.vat_id.is_empty() && seller.tax_number.is_empty() {
            true => Err(Problem::field(field("vat_id"), "this or the tax number")),
            false => Ok(seller),
        }
    }
}

impl TaxRate {
    fn of(rate: &catalogue::TaxRate) -> Self {
        Self {
            rate: rate.basis_points,
            exemption: known(&rate.exemption),
        }
    }

    fn read(&self, field: &str) -> Result<catalogue::TaxRate, Problem> {
        if self.rate > RATE_MAX {
            let detail = format!("0 to {RATE_MAX} basis points: 1900 is 19 %");
            return Err(Problem::field(format!("{field}.rate"), detail));
        }
        let exemption = self.exemption.as_deref().map_or("", str::trim);
        let field = format!("{field}.exemption");
        Ok(catalogue::TaxRate {
            basis_points: self.rate,
            exemption: match (self.rate, exemption) {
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
}

impl Fee {
    fn read(&self) -> Result<catalogue::Fee, Problem> {
        if !(1..=FEE_MAX).contains(&self.amount) {
            let detail = format!("1 to {FEE_MAX}");
            return Err(Problem::field("about.tax.fee.amount", detail));
        }
        Ok(catalogue::Fee {
            amount: self.amount,
            rate: self.tax.read("about.tax.fee.tax")?,
        })
    }
}

/// Checks that the rates fit the ticket types.
pub(crate) fn check_rates(details: &EventDetails) -> Result<(), Problem> {
    let rates = details.tax.as_ref().map_or(1, |tax| tax.rates.len());
    let types = details.ticket_types.len().max(1);
    match rates == 1 || rates == types {
        true => Ok(()),
        false => {
            let detail = match types {
                1 => "one rate".to_owned(),
                types => format!("one rate, or {types}: one for each ticket type"),
            };
            Err(Problem::field("about.tax.rates", detail))
        }
    }
}

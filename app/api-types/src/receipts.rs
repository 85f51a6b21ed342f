//! Requests and responses for receipts, invoices and tax rates.

use catalogue::EventDetails;
use locale::format::known;
use serde::{Deserialize, Serialize};

use crate::orders::Price;
use crate::schema::{IntoParams, ToSchema};

/// The company to which an invoice is addressed.
// Without `Debug`, so that it does not get into logs.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Address {
    #[schema(min_length = 1, max_length = 200)]
    pub company: String,
    /// Street and number.
    #[schema(min_length = 1, max_length = 200)]
    pub address: String,
    /// Empty in countries without postcodes.
    #[schema(max_length = 30)]
    pub postcode: String,
    #[schema(min_length = 1, max_length = 200)]
    pub town: String,
    /// ISO 3166-1, for example `DE`.
    #[schema(pattern = "^[A-Z]{2}$")]
    pub country: String,
    /// With the country prefix, for example `DE123456789`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    pub vat_id: Option<String>,
    /// The company's own reference for the order. German authorities require their "Leitweg-ID" here.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 100)]
    pub reference: Option<String>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ReceiptsView {
    /// The receipt, then its corrections, receipts for seats that the order got later, cancellations and replacements.
    /// A document keeps its position. Empty until the order is paid, for orders that cost nothing, and for those that
    /// were paid below cluster version 4.
    pub receipts: Vec<ReceiptView>,
    /// The company to which the invoice is addressed.
    pub address: Option<Address>,
    /// Until when the caller can add or correct the address; null if that is not possible.
    pub address_until: Option<String>,
    /// For `expected_version` of a change of the address. Absent if no change is possible.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub address_version: Option<u64>,
    /// The pro forma invoice that applies to an unpaid order. Absent without one, and for roles that do not see buyers.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub pro_forma: Option<ProFormaView>,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ReceiptView {
    /// Numbers are consecutive within an event and a shard.
    pub number: String,
    pub issued_at: String,
    /// Number of the receipt that this one corrects; null for the receipt itself.
    pub corrects: Option<String>,
    /// Number of the cancelled invoice that this one replaces for another recipient.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaces: Option<String>,
    /// The amount paid or refunded.
    pub price: Price,
    /// Tax by rate. Empty if the organizer has stated none.
    pub tax: Vec<RateView>,
    /// Whether there is a structured invoice (EN 16931): for companies, if the organizer has stated the tax.
    pub structured: bool,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct RateView {
    /// In basis points: 1900 is 19 %.
    #[schema(minimum = 0, maximum = 5000)]
    pub rate: u16,
    /// Minor units, without tax.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub net: u64,
    /// Minor units.
    #[schema(minimum = 0, maximum = 9007199254740991i64)]
    pub tax: u64,
}

#[derive(Clone, Serialize, Deserialize, ToSchema)]
pub struct ProFormaView {
    pub number: String,
    pub issued_at: String,
    pub due_at: String,
    pub price: Price,
    pub address: Address,
    pub bank_details: String,
    /// Whether it is also an e-invoice. Absent if not.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[schema(required = false)]
    pub structured: bool,
    /// Whether it is the latest one, and the order still has its event, its number of tickets and its price, and does
    /// not end before the due date.
    pub current: bool,
}

#[derive(Clone, Serialize, Deserialize, IntoParams)]
#[serde(deny_unknown_fields)]
pub struct FileQuery {
    /// Position in the list after the first document, from 1.
    #[param(minimum = 1, maximum = 65)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub correction: Option<u8>,
    /// Position in the list of documents, from 0. It takes precedence over `correction`. Without both: the invoice of
    /// the current recipient.
    #[param(minimum = 0, maximum = 65535)]
    #[serde(skip_serializing_if = "Option::is_none")]
    pub document: Option<u16>,
}

/// The seller of the tickets, and the tax included in their prices.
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

impl Tax {
    pub fn of(tax: &catalogue::Tax) -> Self {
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
                amount: fee.amount.0,
                tax: TaxRate::of(&fee.rate),
            }),
        }
    }

    /// What an event has; `None` if its receipts name no tax.
    pub fn of_event(details: &EventDetails) -> Option<Self> {
        details.tax.as_ref().map(Self::of)
    }
}

/// The seller's legal details for invoices.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Seller {
    #[schema(min_length = 1, max_length = 200)]
    pub name: String,
    /// Street and number.
    #[schema(min_length = 1, max_length = 200)]
    pub address: String,
    /// Empty in countries without postcodes.
    #[schema(max_length = 30)]
    pub postcode: String,
    #[schema(min_length = 1, max_length = 200)]
    pub town: String,
    /// ISO 3166-1, for example `DE`.
    #[schema(pattern = "^[A-Z]{2}$")]
    pub country: String,
    /// With the country prefix, for example `DE123456789`. Sellers without one have a tax number.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    pub vat_id: Option<String>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 30)]
    pub tax_number: Option<String>,
    /// Contact for questions about an invoice. XRechnung requires it together with `email`.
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
    /// With a rate of 0: the reason for the exemption, as printed on receipts.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(max_length = 200)]
    pub exemption: Option<String>,
}

impl TaxRate {
    pub fn of(rate: &catalogue::TaxRate) -> Self {
        Self {
            rate: rate.basis_points,
            exemption: known(&rate.exemption),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Fee {
    /// In minor units, tax included. Cheaper tickets consist of the fee alone.
    #[schema(minimum = 1, maximum = 1000000000)]
    pub amount: u64,
    pub tax: TaxRate,
}

//! Seller and tax details that are printed on invoices. Prices include the tax.

use ledger::{Money, Timestamp};

/// What the organizer has stated for invoices. Prices contain the tax.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Tax {
    pub seller: Seller,
    /// One for all tickets, or one for each ticket type.
    pub rates: Vec<TaxRate>,
    pub fee: Option<Fee>,
}

impl Tax {
    /// Bytes of all texts.
    pub(crate) fn bytes(&self) -> usize {
        let seller = &self.seller;
        let texts = [
            &seller.name,
            &seller.address,
            &seller.postcode,
            &seller.town,
            &seller.country,
            &seller.vat_id,
            &seller.tax_number,
            &seller.phone,
            &seller.email,
        ];
        let rates = self.rates.iter().chain(self.fee.iter().map(|fee| &fee.rate));
        let reasons = rates.map(|rate| &rate.exemption);
        texts.into_iter().chain(reasons).map(String::len).sum()
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seller {
    pub name: String,
    /// Street and number.
    pub address: String,
    /// Empty in countries without postcodes.
    pub postcode: String,
    pub town: String,
    /// Two capital letters (ISO 3166-1).
    pub country: String,
    /// Empty: the seller has none, and therefore a tax number.
    pub vat_id: String,
    pub tax_number: String,
    /// Whom authorities ask about an invoice; both are empty if the organizer has not stated them.
    pub phone: String,
    pub email: String,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TaxRate {
    /// 1900 is 19 %.
    pub basis_points: u16,
    /// Why there is no tax; empty unless the rate is 0.
    pub exemption: String,
}

/// A part of the price of each ticket that has a tax rate of its own.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Fee {
    /// The fee, including tax. A ticket that costs less consists of the fee alone.
    pub amount: Money,
    pub rate: TaxRate,
}

/// What an invoice says about the event and its seller. Those that were issued keep it when the event changes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InvoiceFacts {
    pub name: String,
    /// Venue, address and town in one line.
    pub place: String,
    pub starts_at: Option<Timestamp>,
    pub time_zone: String,
    /// Who sells the tickets, if no tax is stated. Empty: the shop as it is configured now.
    pub seller: String,
    pub tax: Option<Tax>,
    /// In the order of the event's areas. Since cluster version 6.
    pub areas: Vec<InvoicedArea>,
}

/// The facts of an area that can change.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct InvoicedArea {
    /// Names of its days.
    pub days: Vec<String>,
    /// Of its first day.
    pub starts_at: Option<Timestamp>,
    pub tax_rate: Option<TaxRate>,
}

//! The debtor of a payout file: the house's account and postal address.

use api_types::problem::Problem;
use bank::PostalAddress;
use catalogue::backend::read_catalogue;
use catalogue::{BankAccount, Seller};
use serde::{Deserialize, Serialize};

use super::records::Books;

/// It is stored with the file's id, so that a later change of the house leaves the file as it is.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Debtor {
    holder: String,
    iban: String,
    bic: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    address: Option<Address>,
}

#[derive(Clone, Serialize, Deserialize)]
struct Address {
    street: String,
    postcode: String,
    town: String,
    country: String,
}

impl Debtor {
    /// The address is that of the seller in the house's settings.
    pub fn of(books: &Books) -> Result<Self, Problem> {
        let BankAccount { holder, iban, bic } = books.account()?;
        let backend = &*books.context.backend;
        let seller = read_catalogue(backend, |catalogue| {
            Some(catalogue.house(books.house)?.tax.as_ref()?.seller.clone())
        });
        let address = |seller: Seller| Address {
            street: seller.address,
            postcode: seller.postcode,
            town: seller.town,
            country: seller.country,
        };
        Ok(Self {
            holder,
            iban,
            bic,
            address: seller.map(address),
        })
    }

    pub fn as_party(&self) -> bank::Debtor<'_> {
        bank::Debtor {
            holder: &self.holder,
            iban: &self.iban,
            bic: &self.bic,
            address: self.address.as_ref().map(|it| PostalAddress {
                street: &it.street,
                postcode: &it.postcode,
                town: &it.town,
                country: &it.country,
            }),
        }
    }
}

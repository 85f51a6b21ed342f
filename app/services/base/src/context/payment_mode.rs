//! The mode of a house's payment account: test keys, live keys, or no provider (ADR 0138).
//!
//! The log's record decides, so all nodes and fronts agree while they are restarted with other keys. Without a recorded
//! mode, the node's own settings decide.

use catalogue::backend::read_catalogue;
use catalogue::{AccountMode, AccountSettings};
use payments::NO_PROVIDER;
use people::HouseId;

use super::SaleContext;

impl SaleContext {
    /// The mode of a house's first account. `None` stands for the houses that no account lists.
    pub fn mode_of_house(&self, house: Option<HouseId>) -> AccountMode {
        let house = house.map(|it| it.0);
        let recorded = self.read_account_of(house, |it| it.mode);
        let recorded = recorded.filter(|it| it.is_stated());
        recorded.unwrap_or_else(|| self.accounts.own_mode_of_house(house))
    }

    /// Whether the buyers of a house pay with test money.
    pub fn is_test_mode(&self, house: Option<HouseId>) -> bool {
        self.mode_of_house(house) == AccountMode::Test
    }

    /// As [`payments::Accounts::lacks_provider`], also on a front, which has no accounts.
    pub fn lacks_provider(&self, house: u128) -> bool {
        match self.core() {
            Ok(_) => self.accounts.lacks_provider(house),
            Err(_) => self.read_account_of(Some(house), |it| it.provider == NO_PROVIDER) == Some(true),
        }
    }

    fn read_account_of<T>(&self, house: Option<u128>, read: impl FnOnce(&AccountSettings) -> T) -> Option<T> {
        read_catalogue(&*self.backend, |it| it.payment_accounts().of_house(house).map(read))
    }
}

//! `POST /api/v1/signin/codes`: sends a code to an e-mail address.

use api_types::problem::Problem;
use catalogue::backend::read_people;
use catalogue::text;
use catalogue::version::CODES_BY_NETWORK;
use ledger::BuyerId;
use people::limits::{
    CODE_DIGITS, CODE_DIGITS_UNDER_ATTACK, CODE_MS, STAFF_CODE_DIGITS, WRONG_CODES_USUAL,
};
use people::{PeopleCommand, PeopleReceipt, Roles, SignIn, SignInId};
use sha2::{Digest, Sha256};

use crate::clients::AddressBlock;
use crate::{Context, rejections};

const RETURN_TO_BYTES_MAX: usize = 1_000;

/// Whether `path` is a path of this shop to which a visitor can return.
pub fn is_own_path(path: &str) -> bool {
    path.len() <= RETURN_TO_BYTES_MAX && stays_at_shop(path)
}

/// Whether a browser stays at this shop when it is redirected to `path`.
///
/// `//host` and `/\host` would lead to another site. Control characters are removed by browsers before they read an
/// address, so `/<tab>/host` would as well.
fn stays_at_shop(path: &str) -> bool {
    let is_plain = |byte: u8| byte.is_ascii_graphic() && byte != b'\\';
    path.starts_with('/') && !path.starts_with("//") && path.bytes().all(is_plain)
}

impl Context {
    /// The sign-in that a request with this `Idempotency-Key` begins. A repeated request gets the same code and sends no second
    /// mail, as long as the code is valid. Afterwards the key begins another one, so that an old code never becomes valid again.
    pub fn sign_in_of_key(&self, person: BuyerId, key: &str) -> SignInId {
        let now = self.backend.now();
        let of_window = |window: u64| {
            let hash = Sha256::new().chain_update(b"usher sign-in 2");
            let hash = hash.chain_update(person.0.to_be_bytes());
            let hash = hash.chain_update(window.to_be_bytes()).chain_update(key);
            SignInId(text::id_of(hash.finalize().into()))
        };
        let window = now.0 / CODE_MS;
        let earlier = of_window(window.saturating_sub(1));
        let known = self.known_sign_in(earlier);
        match known.is_some_and(|sign_in| sign_in.until() > now) {
            true => earlier,
            false => of_window(window),
        }
    }

    /// A sign-in in the local replica.
    pub fn known_sign_in(&self, id: SignInId) -> Option<SignIn> {
        read_people(&*self.backend, |people, _| people.sign_in(id).cloned())
    }

    /// What the store keeps about a new code: who asks for it, and its number of digits. Both are 0 until every node can read
    /// them.
    pub fn network_and_digits(&self, person: BuyerId, client: Option<AddressBlock>) -> (u64, u8) {
        if self.backend.version() < CODES_BY_NETWORK {
            return (0, 0);
        }
        let network = client.map_or(0, |client| {
            self.config.people.network(person, &client.to_string())
        });
        let digits = read_people(&*self.backend, |people, _| {
            let known = people.person(person);
            let is_staff = known.is_some_and(|known| known.roles != Roles::default());
            if is_staff || people.houses_of(person).next().is_some() {
                STAFF_CODE_DIGITS
            } else if people.wrong_codes() > WRONG_CODES_USUAL {
                CODE_DIGITS_UNDER_ATTACK
            } else {
                CODE_DIGITS
            }
        });
        (network, digits)
    }

    /// Proposes a command to the people's store. A rejection becomes a problem.
    pub async fn propose_people(&self, command: PeopleCommand) -> Result<PeopleReceipt, Problem> {
        let deadline = self.config.limits.deadline;
        let committed = self.backend.propose_people(None, command, deadline).await?;
        let outcome = committed.outcome;
        outcome.map_err(|rejection| rejections::people(rejection, self.backend.now()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_paths_of_the_shop_are_followed() {
        for own in ["/", "/e/1", "/o/1?x=2"] {
            assert!(is_own_path(own), "{own}");
        }
        let long = format!("/{}", "a".repeat(RETURN_TO_BYTES_MAX));
        for foreign in [
            "",
            "e/1",
            "//evil.example",
            "https://evil.example",
            "/\\evil.example",
            "/a b",
            "/\n",
            &long,
        ] {
            assert!(!is_own_path(foreign), "{foreign:?}");
        }
    }
}

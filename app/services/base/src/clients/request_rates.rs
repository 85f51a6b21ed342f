//! Rate limits of requests per sender (token buckets).
//!
//! People who have signed in have budgets of their own, wherever they are: many of them can share one address, as on a
//! campus or in a mobile network. A program that signs tokens with the cluster's key may buy for many people under one
//! subject, so the operator can raise its budgets. Those of staff are always large. Requests without a sign-in count
//! for their network, a `/24` of IPv4 or a `/56` of IPv6, so that changing the address within it does not help.
//!
//! These limits protect the node. They are kept in its memory, and each node has its own. Limits that protect the
//! promises to buyers are decided in the log.

use std::collections::HashMap;
use std::sync::{Mutex, MutexGuard, PoisonError};

use api_types::problem::{Code, Problem};
use http::{HeaderName, HeaderValue};

use crate::address_block::AddressBlock;
use crate::config::ClientLimits;
use crate::identity::{Caller, Role};
use crate::load_class::LoadClass;

/// The owner of the budgets that a caller uses. A buyer has separate ones at each house's domain, because that house
/// can use them up (ADR 0141).
pub fn sender_of(caller: &Caller) -> Sender {
    match caller.role {
        Role::Buyer if caller.is_program => Sender::Program(caller.person.0),
        Role::Buyer => Sender::Person(caller.person.0 ^ caller.house.map_or(0, |house| house.0)),
        _ => Sender::Staff(caller.person.0),
    }
}

/// The sender of a request, to which a budget belongs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Sender {
    /// A person at one domain, or a hash of their queue token.
    Person(u128),
    /// The person's id in a token that a program of the operator has signed.
    Program(u128),
    /// A member of staff, an API key or a scanner.
    Staff(u128),
    Network(AddressBlock),
    /// The address of a connection, for all the addresses that are reported through it and may be invented.
    Connection(AddressBlock),
}

/// A bucket that loses a request's worth at a constant rate (GCRA, the generic cell rate algorithm of ITU-T I.371).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Rate {
    /// Time in which the bucket gets room for one more request.
    interval_us: u64,
    /// Requests that an idle sender can make at once.
    burst: u64,
}

/// The remaining budget after a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Budget {
    /// `person`, `program`, `staff` or `network`.
    kind: &'static str,
    rate: Rate,
    /// Further requests that can be made at once.
    left: u64,
}

pub struct RequestRates {
    /// Reading requests per second.
    person_per_s: u32,
    program_per_s: u32,
    network_per_s: u32,
    unverified_joins_max: u32,
    /// When each bucket is full again, in µs, by sender and group. Those that are full are absent or will be removed.
    full_at: [Mutex<Buckets>; PARTS],
}

#[derive(Default)]
pub struct Buckets {
    full_at: HashMap<(Sender, Group), u64>,
    /// The number of buckets at which full ones are removed.
    clean_at: usize,
}

/// Routes with a common budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Group {
    Read,
    /// Joining and holding seats.
    Write,
    /// All other changes but payments.
    Change,
    Mail,
    /// Promo codes that do not exist.
    WrongCode,
    /// Joins of a waiting room with an unverified email address.
    UnverifiedJoin,
}

/// Parts with a lock of their own.
const PARTS: usize = 16;

/// An idle sender can make the requests of this time at once.
const BURST_S: u64 = 10;

/// A request that changes something costs as much as this number of others. With the default budget, a person can try
/// to request a hold once a second, so a program that waits for free seats is no faster than people.
const WRITE_COST: u64 = 20;

/// With the default budget, a person can change each of the 64 tickets of an order at once.
const CHANGE_COST: u64 = 2;

/// A person who guesses needs a week for the 10,000 codes with four digits.
const WRONG_CODES: Rate = Rate {
    interval_us: 60_000_000,
    burst: 100,
};

/// A network or a program passes on the typing errors of many people.
const SHARED_WRONG_CODES: Rate = Rate {
    interval_us: 10_000_000,
    burst: 300,
};

/// A proxy that is not listed passes on those of all buyers who have not signed in.
const REPORTED_WRONG_CODES: Rate = Rate {
    interval_us: 1_000_000,
    burst: 600,
};

/// Allows a buyer to transfer the tickets of a group one after the other.
const MAIL: Rate = Rate {
    interval_us: 60_000_000,
    burst: 20,
};

/// Counters and doors serve many people each.
const STAFF_PER_S_MIN: u32 = 5_000;

const DAY_US: u64 = 86_400_000_000;

const CLEAN_AT_MIN: usize = 4_096;

impl Sender {
    pub fn kind(self) -> &'static str {
        match self {
            Self::Person(_) => "person",
            Self::Program(_) => "program",
            Self::Staff(_) => "staff",
            Self::Network(_) | Self::Connection(_) => "network",
        }
    }
}

impl Group {
    pub fn of(class: LoadClass) -> Option<Self> {
        match class {
            LoadClass::Browse | LoadClass::Poll => Some(Self::Read),
            LoadClass::Join | LoadClass::SignIn | LoadClass::Reserve => Some(Self::Write),
            LoadClass::Mail => Some(Self::Mail),
            LoadClass::NeverShed => Some(Self::Change),
            // Payments are never refused. The provider's notices are authenticated by their signature.
            LoadClass::Webhook | LoadClass::Pay | LoadClass::Probe => None,
        }
    }
}

impl RequestRates {
    pub fn new(limits: &ClientLimits) -> Self {
        Self {
            person_per_s: limits.person_per_s,
            program_per_s: limits.program_per_s,
            network_per_s: limits.network_per_s,
            unverified_joins_max: limits.unverified_joins_max,
            full_at: Default::default(),
        }
    }

    fn rate(&self, sender: Sender, group: Group) -> Rate {
        let per_s = match sender {
            Sender::Person(_) => self.person_per_s,
            Sender::Program(_) => self.program_per_s,
            Sender::Staff(_) => self.program_per_s.max(STAFF_PER_S_MIN),
            Sender::Network(_) | Sender::Connection(_) => self.network_per_s,
        };
        let cost = match (group, sender) {
            (Group::Read, _) => 1,
            (Group::Change, _) => CHANGE_COST,
            // A box office sends the emails of many orders.
            (Group::Write, _) | (Group::Mail, Sender::Staff(_)) => WRITE_COST,
            (Group::Mail, _) => return MAIL,
            (Group::WrongCode, Sender::Person(_)) => return WRONG_CODES,
            (Group::WrongCode, Sender::Connection(_)) => return REPORTED_WRONG_CODES,
            (Group::WrongCode, _) => return SHARED_WRONG_CODES,
            (Group::UnverifiedJoin, _) => {
                let burst = u64::from(self.unverified_joins_max);
                let interval_us = DAY_US / burst.max(1);
                return Rate { interval_us, burst };
            }
        };
        let per_s = u64::from(per_s.max(1));
        Rate {
            interval_us: (1_000_000 * cost / per_s).max(1),
            burst: (per_s * BURST_S / cost).max(1),
        }
    }

    /// Counts a request. `None` for classes without a limit.
    ///
    /// # Errors
    /// `RATE_LIMITED` with `Retry-After`; the request does not count.
    pub fn take(&self, sender: Sender, class: LoadClass, now_us: u64) -> Result<Option<Budget>, Problem> {
        let Some(group) = Group::of(class) else {
            return Ok(None);
        };
        let budget = self.take_from(sender, group, now_us).map_err(|wait_s| {
            let detail = "you send requests faster than this shop answers them for one person";
            Problem::new(Code::RATE_LIMITED, detail).retry_after_s(wait_s)
        });
        budget.map(Some)
    }

    /// Counts a join with an unverified address.
    ///
    /// # Errors
    /// `CLIENT_LIMIT_EXCEEDED` with `Retry-After`; the join does not count.
    pub fn take_unverified_join(&self, network: Sender, now_us: u64) -> Result<(), Problem> {
        let budget = self.take_from(network, Group::UnverifiedJoin, now_us);
        budget.map(drop).map_err(|wait_s| {
            let detail = "too many unverified addresses have joined from this network; sign in and join";
            Problem::new(Code::CLIENT_LIMIT_EXCEEDED, detail).retry_after_s(wait_s)
        })
    }

    /// Looks up a promo code with `find`, and counts the try if there is none. The try is counted first and given back,
    /// so that concurrent tries cannot exceed the budget.
    ///
    /// # Errors
    /// `VOUCHER_TRIES_MAX` with `Retry-After`. A right code is refused as well then, or the refusals would single it
    /// out.
    pub fn try_code<T>(
        &self,
        sender: Sender,
        now_us: u64,
        find: impl FnOnce() -> Option<T>,
    ) -> Result<Option<T>, Problem> {
        let budget = self.take_from(sender, Group::WrongCode, now_us);
        let budget = budget.map_err(|wait_s| {
            let detail = "too many wrong codes were tried; wait before the next one";
            Problem::new(Code::VOUCHER_TRIES_MAX, detail).retry_after_s(wait_s)
        })?;
        let found = find();
        if found.is_some() {
            let mut buckets = self.buckets(sender);
            if let Some(full_at) = buckets.full_at.get_mut(&(sender, Group::WrongCode)) {
                *full_at = full_at.saturating_sub(budget.rate.interval_us);
            }
        }
        Ok(found)
    }

    pub fn buckets(&self, sender: Sender) -> MutexGuard<'_, Buckets> {
        let part = match sender {
            Sender::Person(id) | Sender::Program(id) | Sender::Staff(id) => id as usize % PARTS,
            Sender::Network(block) | Sender::Connection(block) => block.number() as usize % PARTS,
        };
        self.full_at[part].lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// The number of buckets in memory, for tests.
    #[doc(hidden)]
    pub fn bucket_count(&self) -> usize {
        let parts = self.full_at.iter();
        let parts = parts.map(|part| part.lock().unwrap_or_else(PoisonError::into_inner));
        parts.map(|buckets| buckets.full_at.len()).sum()
    }

    /// # Errors
    /// The seconds until the bucket has room.
    fn take_from(&self, sender: Sender, group: Group, now_us: u64) -> Result<Budget, u32> {
        let rate = self.rate(sender, group);
        let mut buckets = self.buckets(sender);
        buckets.remove_full(now_us);
        let full_at = buckets.full_at.entry((sender, group)).or_default();
        let used_us = full_at.saturating_sub(now_us) + rate.interval_us;
        let capacity_us = rate.interval_us * rate.burst;
        if used_us > capacity_us {
            return Err((used_us - capacity_us).div_ceil(1_000_000) as u32);
        }
        *full_at = now_us + used_us;
        Ok(Budget {
            kind: sender.kind(),
            rate,
            left: (capacity_us - used_us) / rate.interval_us,
        })
    }
}

impl Buckets {
    /// Removes the full buckets whenever the number of all has doubled.
    fn remove_full(&mut self, now_us: u64) {
        if self.full_at.len() >= self.clean_at.max(CLEAN_AT_MIN) {
            self.full_at.retain(|_, full_at| *full_at > now_us);
            self.clean_at = 2 * self.full_at.len();
        }
    }
}

impl Budget {
    /// The header fields `RateLimit-Policy` and `RateLimit` (draft-ietf-httpapi-ratelimit-headers-10).
    pub fn headers(&self) -> [(HeaderName, HeaderValue); 2] {
        const POLICY: HeaderName = HeaderName::from_static("ratelimit-policy");
        const LIMIT: HeaderName = HeaderName::from_static("ratelimit");
        let Rate { interval_us, burst } = self.rate;
        let window_s = (interval_us * burst).div_ceil(1_000_000);
        let refill_s = interval_us.div_ceil(1_000_000);
        [
            (POLICY, self.item([(";q=", burst), (";w=", window_s)])),
            (LIMIT, self.item([(";r=", self.left), (";t=", refill_s)])),
        ]
    }

    /// The quoted name of the budget with two parameters.
    fn item(&self, parameters: [(&str, u64); 2]) -> HeaderValue {
        // Enough for the longest name and two numbers of 20 digits.
        let (mut text, mut length) = ([0; 64], 0);
        let mut push = |part: &str| {
            text[length..length + part.len()].copy_from_slice(part.as_bytes());
            length += part.len();
        };
        ["\"", self.kind, "\""].into_iter().for_each(&mut push);
        for (name, value) in parameters {
            push(name);
            push(itoa::Buffer::new().format(value));
        }
        HeaderValue::from_bytes(&text[..length]).expect("letters, digits and signs")
    }
}

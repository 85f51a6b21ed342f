//! A resource of a node that is counted in units, such as threads or bytes, and divided among tenants.
//!
//! A house can take seven eighths of what the other houses have left, and a caller seven eighths of what the others
//! have left of their house's share. The same rule divides the places of those who wait. The next to be served is the
//! house that holds least, and among equals the one that has waited longest; within the house, callers take turns in
//! the same way.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api_types::problem::{Code, Problem};
use people::HouseId;
use people::shares::Usage;
use tokio::sync::oneshot;

use super::tenant::{Member, Tenant};
use crate::metrics::{Metrics, PoolSeries};

/// So few units have no eighth, and one tenant can take all of them.
const INDIVISIBLE_MAX: usize = 7;

/// A caller with at most one of this many parts of a pool does not wait behind larger claims.
const SMALL_PARTS: usize = 32;

#[derive(Clone, Copy, Debug)]
pub struct PoolSize {
    pub units: usize,
    /// Units of one house, whatever its share.
    pub house_max: usize,
    pub waiting_max: usize,
    /// Units and waiting claims of one [`Member::Address`].
    pub address_max: usize,
}

impl PoolSize {
    pub fn new(units: usize, waiting_max: usize) -> Self {
        Self {
            units,
            house_max: units,
            waiting_max,
            address_max: usize::MAX,
        }
    }
}

/// Clones share their units.
#[derive(Clone)]
pub struct ResourcePool(Arc<Shared>);

struct Shared {
    name: &'static str,
    series: PoolSeries,
    state: Mutex<State>,
}

/// Holds units of a pool until it is dropped.
pub struct Permit {
    pool: ResourcePool,
    number: u64,
    claim: RequestedUnits,
}

#[derive(Clone, Copy)]
struct RequestedUnits {
    tenant: Tenant,
    units: usize,
}

/// The usage of the pool, a house or a caller.
#[derive(Clone, Copy, Default)]
struct Account {
    units: usize,
    waiting: usize,
    /// [`State::clock`] at its arrival, or when it last got or returned units.
    turn: u64,
}

struct State {
    size: PoolSize,
    total: Account,
    /// Both without empty accounts.
    houses: BTreeMap<Option<HouseId>, Account>,
    members: BTreeMap<Tenant, Account>,
    /// By the number of their permit.
    waiting: BTreeMap<u64, (RequestedUnits, oneshot::Sender<()>)>,
    clock: u64,
}

impl ResourcePool {
    /// `name` is the label of its metrics.
    pub fn new(name: &'static str, size: PoolSize, metrics: &Metrics) -> Self {
        Self(Arc::new(Shared {
            name,
            series: metrics.pool(name, size.units),
            state: Mutex::new(State {
                size,
                total: Account::default(),
                houses: BTreeMap::new(),
                members: BTreeMap::new(),
                waiting: BTreeMap::new(),
                clock: 0,
            }),
        }))
    }

    /// Waits until it is the tenant's turn, and `units` fit into its share.
    ///
    /// # Errors
    /// `OVERLOADED` if the tenant has used its share of the places for waiting.
    pub async fn enter(&self, tenant: Tenant, units: usize) -> Result<Permit, Problem> {
        let (permit, granted) = self.claim(RequestedUnits { tenant, units }, true)?;
        granted.await.expect("only its permit withdraws a claim");
        Ok(permit)
    }

    /// # Errors
    /// `OVERLOADED` if [`Self::enter`] would wait.
    pub fn try_enter(&self, tenant: Tenant, units: usize) -> Result<Permit, Problem> {
        Ok(self.claim(RequestedUnits { tenant, units }, false)?.0)
    }

    /// Counts a refusal, and returns its problem.
    pub fn refuse(&self) -> Problem {
        self.0.series.refusals.inc();
        let name = self.0.name;
        let detail = format!("your share of this node's {name} is in use; try again shortly");
        Problem::new(Code::OVERLOADED, detail)
    }

    /// Whether the account of any house or caller is in memory, for tests.
    #[doc(hidden)]
    pub fn has_accounts(&self) -> bool {
        let state = self.lock();
        !state.houses.is_empty() || !state.members.is_empty()
    }

    fn claim(&self, claim: RequestedUnits, may_wait: bool) -> Result<(Permit, oneshot::Receiver<()>), Problem> {
        let (grant, granted) = oneshot::channel();
        let mut state = self.lock();
        let [.., own] = state.accounts(claim.tenant);
        let is_address = matches!(claim.tenant.member, Member::Address(_));
        if is_address && own.units + own.waiting >= state.size.address_max {
            return Err(self.refuse());
        }
        let may_wait = may_wait && state.has_place(claim.tenant);
        let number = state.add(claim, grant);
        state.serve();
        let is_refused = !may_wait && state.waiting.contains_key(&number);
        if is_refused {
            state.remove(number, claim);
            state.serve();
        }
        self.measure(&state);
        if is_refused {
            return Err(self.refuse());
        }
        let pool = self.clone();
        let permit = Permit { pool, number, claim };
        Ok((permit, granted))
    }

    fn measure(&self, state: &State) {
        self.0.series.used.set(state.total.units as i64);
        self.0.series.waiting.set(state.total.waiting as i64);
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.0.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Permit {
    fn drop(&mut self) {
        let mut state = self.pool.lock();
        state.remove(self.number, self.claim);
        state.serve();
        self.pool.measure(&state);
    }
}

impl State {
    /// Those of the pool, the house and the caller.
    fn accounts(&self, tenant: Tenant) -> [Account; 3] {
        let (house, member) = (self.houses.get(&tenant.house), self.members.get(&tenant));
        [Some(&self.total), house, member].map(|it| it.copied().unwrap_or_default())
    }

    /// Changes these three accounts. `change` also gets the clock.
    fn book(&mut self, tenant: Tenant, change: impl Fn(&mut Account, u64)) {
        self.clock += 1;
        let turn = self.clock;
        let changed = |known: Option<Account>| {
            let mut account = known.unwrap_or(Account {
                turn,
                ..Account::default()
            });
            change(&mut account, turn);
            account
        };
        self.total = changed(Some(self.total));
        let house = changed(self.houses.remove(&tenant.house));
        let member = changed(self.members.remove(&tenant));
        if house.units + house.waiting > 0 {
            self.houses.insert(tenant.house, house);
        }
        if member.units + member.waiting > 0 {
            self.members.insert(tenant, member);
        }
    }

    /// Returns the number of the claim, which waits.
    fn add(&mut self, claim: RequestedUnits, grant: oneshot::Sender<()>) -> u64 {
        self.book(claim.tenant, |account, _| account.waiting += 1);
        self.waiting.insert(self.clock, (claim, grant));
        self.clock
    }

    /// Withdraws a claim that waits, or returns its units.
    fn remove(&mut self, number: u64, claim: RequestedUnits) {
        let has_waited = self.waiting.remove(&number).is_some();
        self.book(claim.tenant, |account, now| {
            if has_waited {
                account.waiting -= 1;
            } else {
                (account.units, account.turn) = (account.units - claim.units, now);
            }
        });
    }

    fn has_place(&self, tenant: Tenant) -> bool {
        let (max, used) = (self.size.waiting_max, self.accounts(tenant));
        fits(
            [max, max],
            used.map(|it| it.waiting),
            RequestedUnits { tenant, units: 1 },
        )
    }

    /// Grants all claims whose turn it is.
    fn serve(&mut self) {
        while let Some((claim, grant)) = self.next().and_then(|it| self.waiting.remove(&it)) {
            self.book(claim.tenant, |account, now| {
                account.waiting -= 1;
                (account.units, account.turn) = (account.units + claim.units, now);
            });
            // Fails for `try_enter` and for a dropped request, whose permits return the units.
            grant.send(()).unwrap_or_default();
        }
    }

    fn next(&self) -> Option<u64> {
        if self.total.units >= self.size.units {
            return None;
        }
        let mut line = Vec::from_iter(self.waiting.iter().map(|(number, (claim, _))| {
            let [_, house, member] = self.accounts(claim.tenant);
            let rank = (house.units, house.turn, member.units, member.turn, *number);
            (rank, *claim)
        }));
        line.sort_unstable_by_key(|(rank, _)| *rank);
        let size = [self.size.units, self.size.house_max];
        // A large claim that lacks only what other houses hold gets that first, or they could take it again and again.
        let mut is_reserved = false;
        for ((house, _, member, _, number), claim) in line {
            let is_small = member + claim.units <= self.size.units / SMALL_PARTS;
            if (is_small || !is_reserved) && fits(size, [self.total.units, house, member], claim) {
                return Some(number);
            }
            is_reserved |= fits(size, [house, house, member], claim);
        }
        None
    }
}

/// Whether a claim is within the shares of its house and its caller, if the pool, the house and the caller use this
/// much.
fn fits([size, house_max]: [usize; 2], [total, house, member]: [usize; 3], claim: RequestedUnits) -> bool {
    let share = |size: usize, others| {
        let available = size.saturating_sub(others);
        Usage::share(size, others).max(available.min(INDIVISIBLE_MAX))
    };
    let of_house = share(size, total - house).min(house_max);
    let is_divided = claim.tenant.member != Member::All;
    house + claim.units <= of_house && (!is_divided || member + claim.units <= share(of_house, house - member))
}

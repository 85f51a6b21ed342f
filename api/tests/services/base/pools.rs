//! Shares of houses and callers in a node's pools.

use api_types::problem::Problem;
use base::config::Limits;
use base::metrics::Metrics;
use base::pools::{BODY_CLAIM_BYTES_MAX, Member, Permit, PoolSize, Pools, ResourcePool, Tenant};
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::BuyerId;
use people::HouseId;

type Entering<'a> = BoxFuture<'a, Result<Permit, Problem>>;

fn tenant(house: u128, person: u128) -> Tenant {
    Tenant {
        house: Some(HouseId(house)),
        member: Member::Person(BuyerId(person)),
    }
}

fn pool(units: usize, waiting_max: usize) -> ResourcePool {
    ResourcePool::new("test", PoolSize::new(units, waiting_max), &Metrics::new())
}

fn granted(entering: &mut Entering<'_>) -> Option<Permit> {
    let result = entering.now_or_never()?;
    Some(result.expect("it has a place"))
}

fn waiting(pool: &ResourcePool, tenant: Tenant, units: usize) -> Entering<'_> {
    let mut entering = pool.enter(tenant, units).boxed();
    assert!(granted(&mut entering).is_none(), "it has to wait");
    entering
}

#[test]
fn houses_take_turns_and_so_do_the_callers_of_a_house() {
    let pool = pool(1, 64);
    let mut running = pool.try_enter(tenant(1, 1), 1).ok();
    let arrivals = [(1, 1), (1, 1), (1, 1), (1, 2), (2, 3), (2, 3)];
    let mut line = Vec::from(arrivals.map(|it| (it, waiting(&pool, tenant(it.0, it.1), 1))));
    let mut served = Vec::new();
    while !line.is_empty() {
        drop(running.take());
        let next = line.iter_mut().position(|(_, entering)| {
            running = granted(entering);
            running.is_some()
        });
        served.push(line.remove(next.expect("one is served")).0);
    }
    assert_eq!(served, [(2, 3), (1, 2), (2, 3), (1, 1), (1, 1), (1, 1)]);
    drop(running);
    assert!(!pool.has_accounts());
}

#[test]
fn a_caller_leaves_places_to_their_house_and_a_house_to_others() {
    let metrics = Metrics::new();
    let pool = ResourcePool::new("test", PoolSize::new(1, 128), &metrics);
    let _running = pool.try_enter(tenant(1, 1), 1);
    let mut line = Vec::new();
    let mut fill = |tenant| {
        let entering = (0..200).map(|_| pool.enter(tenant, 1).boxed());
        let placed = entering.filter_map(|mut it| (&mut it).now_or_never().is_none().then_some(it));
        let before = line.len();
        line.extend(placed);
        line.len() - before
    };
    assert_eq!([tenant(1, 1), tenant(1, 2), tenant(2, 3)].map(&mut fill), [98, 12, 13]);
    drop(line);
    let none_waits = "usher_api_pool_waiting{kind=\"test\"} 0\n";
    assert!(metrics.render().contains(none_waits), "dropped requests leave");
}

#[test]
fn a_large_claim_is_passed_only_by_small_ones() {
    let pool = pool(640, 8);
    let enter = |house, units| pool.try_enter(tenant(house, house), units).ok();
    let (first, second) = (enter(1, 200), enter(1, 200));
    assert!(first.is_some() && second.is_some());
    let mut large = waiting(&pool, tenant(2, 2), 400);
    drop(first);
    assert!(enter(1, 200).is_none(), "it would fit");
    assert!(enter(3, 20).is_some());
    drop(second);
    assert!(granted(&mut large).is_some());
}

#[test]
fn the_largest_body_fits_beside_all_bodies_of_another_house() {
    let pools = Pools::new(&Limits::default(), &Metrics::new());
    let enter = |house, person, bytes| {
        let (house, member) = (Some(HouseId(house)), Member::Person(BuyerId(person)));
        pools.bodies.try_enter(Tenant { house, member }, bytes).ok()
    };
    let held: Vec<_> = (0..200).filter_map(|it| enter(1, it, 1 << 20)).collect();
    assert!((60..=64).contains(&held.len()), "{}", held.len());
    assert!(enter(2, 0, BODY_CLAIM_BYTES_MAX).is_some());
}

#[test]
fn the_manual_has_a_row_for_each_pool() {
    let metrics = Metrics::new();
    let _pools = Pools::new(&Limits::default(), &metrics);
    let (text, prefix) = (metrics.render(), "usher_api_pool_max{kind=\"");
    let names = text.lines().filter_map(|line| line.strip_prefix(prefix));
    let mut measured: Vec<_> = names.filter_map(|rest| rest.split('"').next()).collect();
    let manual = include_str!("../../../../docs/reference/limits.md");
    let (_, section) = manual.split_once("## Pools").expect("the heading");
    let lines = section.lines().take_while(|line| !line.starts_with('#'));
    let rows = lines.filter_map(|line| line.strip_prefix("| `")?.split('`').next());
    let mut listed: Vec<_> = rows.collect();
    measured.sort_unstable();
    listed.sort_unstable();
    assert_eq!((measured.len(), measured), (8, listed));
}

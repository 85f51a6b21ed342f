//! The listed orders of an event that still need a decision, and whether they have enough tickets for an alert.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::Context;
use base::pools::{Calculations, Member, Tenant};
use catalogue::backend::read_people;
use catalogue::{EventRecord, ReviewRules, ReviewSign};
use ledger::OrderId;
use ledger::outcome::OrderPhase;
use people::HouseId;
use sale::orders::contact::contact;

use super::patterns::SMALL_DOMAIN_MAX;
use super::read::{events, read};
use super::rules::present_rules;
use super::scores::{Scored, scored};
use super::weights::score;

/// An alert needs one in this number of the sold tickets.
const ALERT_SHARE: u64 = 10;

/// The result of one review.
pub struct Undecided {
    rules: ReviewRules,
    orders: Vec<OrderId>,
    /// The sold tickets at the time of the review. Later buyers were not reviewed, so they must not lower the share.
    sold: u64,
}

impl Undecided {
    /// Runs the review, in the house's turn at the pool of calculations.
    pub async fn find(context: &Context, record: &EventRecord) -> Result<Self, Problem> {
        let (_, rules) = present_rules(context, record);
        let events = events(context, record).await?;
        let (event, limit) = (record.plan.event, record.plan.rules.buyer_seats_max);
        let owned = context.clone();
        let calculate = move || {
            let mut sold = 0;
            for shard in owned.shards_of(event)? {
                let counts = owned.read(shard, |ledger, _| ledger.admission_counts(event))?;
                sold += u64::from(counts.sold);
            }
            let (domains, contact) = (&owned.config.mail_domains, |it| contact(&owned, it));
            let listed = scored(&read(&events)?, domains, contact, &rules);
            let counted = listed.iter().filter(|it| !is_company(it, &rules, limit));
            let orders = counted.flat_map(|it| &it.orders).map(|it| it.id).collect();
            Ok::<_, Problem>(Self { rules, orders, sold })
        };
        let tenant = Tenant {
            house: Some(HouseId(record.organizer)),
            member: Member::Unknown,
        };
        let calculations = Calculations::new(&context.pools.calculations, tenant);
        calculations.run(None, calculate).await?
    }

    /// Whether the house has changed its weights since the review.
    pub fn has_old_rules(&self, context: &Context, record: &EventRecord) -> bool {
        present_rules(context, record).1 != self.rules
    }

    /// The tickets of the orders that are still paid and have no decision; 0 if they are too few for an alert.
    pub fn tickets(&self, context: &Context) -> Result<u32, Problem> {
        let mut tickets = 0;
        for &id in &self.orders {
            if read_people(&*context.backend, |people, _| people.order_review(id)).is_none() {
                tickets += context.read(id.home(), |ledger, _| {
                    let paid = ledger.order(id).filter(|it| it.phase() == OrderPhase::Paid);
                    paid.map_or(0, |order| u32::from(ledger.admission_count(order)))
                })?;
            }
        }
        if u64::from(tickets) * ALERT_SHARE >= self.sold {
            Ok(tickets)
        } else {
            Ok(0)
        }
    }
}

/// Whether an entry is listed only because a few people at one domain have bought at most two tickets each on average,
/// and less than the purchase limit allows. Colleagues do that, while a reseller buys the limit.
fn is_company(entry: &Scored, rules: &ReviewRules, limit: u16) -> bool {
    let mut signals = entry.found.iter();
    if !signals.any(|it| it.sign == ReviewSign::AddressPattern && it.variant == Some("domain")) {
        return false;
    }
    let buyers: BTreeSet<_> = entry.orders.iter().map(|it| it.buyer).collect();
    let tickets: usize = entry.orders.iter().map(|it| usize::from(it.seats)).sum();
    let mut others = rules.clone();
    let is_of_colleagues = |sign| matches!(sign, ReviewSign::AddressPattern | ReviewSign::AtOnce);
    others.weights.retain(|it| !is_of_colleagues(it.sign));
    buyers.len() <= SMALL_DOMAIN_MAX
        && tickets <= 2 * buyers.len()
        && tickets < usize::from(limit) * buyers.len()
        && score(&others, &entry.found) < rules.threshold
}

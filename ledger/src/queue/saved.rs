//! Digest of a waiting room, and its parts of a snapshot.
//!
//! The caller saves and restores the roster in chunks ([`WaitingRoom::roster_parts`],
//! [`WaitingRoom::restore_people`]). Its index, its Merkle tree and the order of the queue are rebuilt.

use super::admission::{Admission, CursorMark};
use super::ballot_mails::BallotMails;
use super::calls::Calls;
use super::claims::Claim;
use super::grouping::EntryDetails;
use super::groups::Exemption;
use super::lost_draw::LostDraw;
use super::merkle::Hash;
use super::order::QueueOrder;
use super::pseudonyms::GroupTag;
use super::rollbacks::Rollback;
use super::turn_clock::TurnClock;
use super::waiting_room::{ClosedRoster, Draw, WaitingRoom};
use crate::digest::Digest;
use crate::events::EventPlan;
use crate::ids::*;
use crate::seats::Stock;

/// The state of a waiting room as a snapshot stores it. The roster (the list of the people in the room) is not
/// included.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedWaitingRoom {
    pub event: EventId,
    /// The result of the draw; `None` before it.
    pub draw: Option<SavedDraw>,
    /// The state of the roster at the time when it was closed for the draw. `None` before the sale opens. Also `None`
    /// if the draw is seeded with the operator's secret instead of a public random value.
    pub closed: Option<ClosedRoster>,
    /// The admission cursor: buyers with a queue position below this number have been admitted.
    pub cursor: u64,
    /// The content of the token bucket that limits the admission rate. Admitting one buyer takes 60,000 tokens.
    pub credit: u64,
    /// The time of the last update of `credit`, the token bucket that limits the waiting room's admission rate.
    pub stepped_at: Timestamp,
    /// The positions of the cursor over time, oldest first.
    pub marks: Vec<CursorMark>,
    pub calls: Calls,
    /// The numbers of remaining seats that each shard has last reported to the waiting room.
    pub stock: Vec<(ShardId, Stock)>,
    pub ballot_mails: BallotMails,
    /// The restores and repairs that have affected the roster, oldest first.
    pub rollbacks: Vec<Rollback>,
    /// Whether the waiting room may have closed its roster and made its draw in log entries that a restore or repair
    /// has lost. If set, the waiting room checks at its next update whether a draw was lost.
    pub is_closing_in_doubt: bool,
    pub lost_draw: Option<LostDraw>,
    /// Sorted by tag.
    pub exemptions: Vec<Exemption>,
    /// The clock of `stepped_at`, `marks` and `calls`.
    pub clock: TurnClock,
}

/// Hashes a saved waiting room for the state digest while an archived event is being restored. The fields about
/// rollbacks are hashed only if there was a rollback, so that replicas of earlier releases compute the same digest.
impl std::hash::Hash for SavedWaitingRoom {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        let Self {
            event,
            draw,
            closed,
            cursor,
            credit,
            stepped_at,
            marks,
            calls,
            stock,
            ballot_mails,
            rollbacks,
            is_closing_in_doubt,
            lost_draw,
            exemptions,
            clock,
        } = self;
        (event, draw, closed, cursor, credit, stepped_at).hash(state);
        (marks, calls, stock, ballot_mails).hash(state);
        if !rollbacks.is_empty() {
            (rollbacks, is_closing_in_doubt, lost_draw).hash(state);
        }
        if !exemptions.is_empty() {
            exemptions.hash(state);
        }
        if *clock != TurnClock::default() {
            clock.hash(state);
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct SavedDraw {
    pub at: Timestamp,
    /// Number of buyers who took part in the waiting room's draw of queue positions.
    pub people: u64,
    /// Root of the roster's Merkle tree.
    pub root: Hash,
    /// The value from the public randomness beacon that was used to compute the seed of the draw.
    pub public_value: Vec<u8>,
    pub seed: Hash,
}

/// A consecutive range of a roster, as a snapshot stores it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RosterPart {
    pub event: EventId,
    /// The roster index of the first buyer in this snapshot part, which contains a consecutive range of a waiting
    /// room's roster.
    pub first: u64,
    pub buyers: Vec<BuyerId>,
    /// The email verification states of the buyers in `buyers`, in the same order. This list can be shorter than
    /// `buyers`; the remaining buyers are verified.
    pub claims: Vec<Claim>,
    /// The single-use code with which each buyer in `buyers` has joined, in the same order; 0 for a buyer without a
    /// code. This list can be shorter than `buyers`.
    pub codes: Vec<u64>,
    /// The entries in `buyers` that have a group or an account with a +tag, in ascending order.
    pub details: Vec<EntryDetails>,
}

impl std::hash::Hash for RosterPart {
    fn hash<H: std::hash::Hasher>(&self, state: &mut H) {
        let Self {
            event,
            first,
            buyers,
            claims,
            codes,
            details,
        } = self;
        (event, first, buyers, claims, codes).hash(state);
        // Replicas of earlier releases do not have this field, and must have the same digest.
        if !details.is_empty() {
            details.hash(state);
        }
    }
}

impl WaitingRoom {
    pub fn save(&self) -> SavedWaitingRoom {
        SavedWaitingRoom {
            ballot_mails: self.ballot_mails.clone(),
            exemptions: self.exemptions().to_vec(),
            ..self.save_from_mark(0)
        }
    }

    /// Serializes the waiting room's state for a read-only copy of the waiting room. The history of the admission
    /// cursor is included only from index `first` on. Read-only copies need neither the delivery state of ballot emails
    /// nor the exemptions.
    pub(super) fn save_from_mark(&self, first: usize) -> SavedWaitingRoom {
        SavedWaitingRoom {
            event: self.event,
            draw: self.draw.as_ref().map(|draw| SavedDraw {
                at: draw.at,
                people: draw.people,
                root: draw.root,
                public_value: draw.public_value.clone(),
                seed: draw.seed,
            }),
            closed: self.closed,
            cursor: self.admission.cursor,
            credit: self.admission.credit,
            stepped_at: self.admission.stepped_at,
            marks: self.admission.marks.range(first..).copied().collect(),
            calls: self.admission.calls.clone(),
            stock: self.stock.clone(),
            ballot_mails: BallotMails::default(),
            rollbacks: self.rollbacks.clone(),
            is_closing_in_doubt: self.is_closing_in_doubt,
            lost_draw: self.lost_draw,
            exemptions: Vec::new(),
            clock: self.clock,
        }
    }

    /// Rebuilds a waiting room from a snapshot, with an empty roster. Call [`WaitingRoom::restore_people`] next to fill
    /// the roster.
    pub fn restore(plan: &EventPlan, saved: SavedWaitingRoom) -> Self {
        let mut room = Self::new(plan);
        room.draw = saved.draw.map(|draw| Draw {
            at: draw.at,
            people: draw.people,
            root: draw.root,
            public_value: draw.public_value,
            order: QueueOrder::with_moved(&draw.seed, draw.people, &[]),
            seed: draw.seed,
        });
        room.closed = saved.closed;
        room.admission = Admission {
            cursor: saved.cursor,
            credit: saved.credit,
            stepped_at: saved.stepped_at,
            marks: saved.marks.into(),
            calls: saved.calls,
        };
        room.clock = saved.clock;
        room.stock = saved.stock;
        room.ballot_mails = saved.ballot_mails;
        room.rollbacks = saved.rollbacks;
        room.is_closing_in_doubt = saved.is_closing_in_doubt;
        room.lost_draw = saved.lost_draw;
        room.roster.groups.exemptions = saved.exemptions;
        room
    }

    /// The roster as parts of a snapshot, with at most `entries_max` entries each.
    pub fn roster_parts(&self, entries_max: usize) -> impl Iterator<Item = RosterPart> {
        let chunks = self.roster().chunks(entries_max).enumerate();
        chunks.map(move |(number, buyers)| {
            let first = (number * entries_max) as u64;
            let claims = self.claims().chunks(entries_max).nth(number);
            let codes = self.codes().chunks(entries_max).nth(number);
            RosterPart {
                event: self.event,
                first,
                buyers: buyers.to_vec(),
                claims: claims.unwrap_or_default().to_vec(),
                codes: codes.unwrap_or_default().to_vec(),
                details: self.details_in(first..first + buyers.len() as u64),
            }
        })
    }

    /// Appends the next part of a snapshot's roster.
    pub fn restore_people(&mut self, part: &RosterPart) {
        let mut all_details = part.details.iter().peekable();
        for (number, buyer) in part.buyers.iter().enumerate() {
            let next = self.joined();
            let details = all_details.next_if(|it| u64::from(it.index) == next);
            let group = details.map_or(GroupTag::NONE, |it| it.group);
            let is_in_draw = self.people_in_draw().is_none_or(|people| next < people);
            let index = self.roster.join(*buyer, group, is_in_draw);
            if let Some(account) = details.and_then(|it| it.account) {
                self.roster.set_account(index, account);
            }
            let unverified = details.filter(|it| it.was_unverified).map(|it| it.index);
            self.roster.groups.unverified.extend(unverified);
            if let Some(claim) = part.claims.get(number) {
                self.claims.set(index, *claim);
            }
            self.codes.bind(index, part.codes.get(number).copied().unwrap_or(0));
            if let Some(mut draw) = self.draw.take_if(|draw| draw.people == index + 1) {
                draw.order = self.order(&draw.seed, draw.people);
                self.draw = Some(draw);
            }
        }
    }

    /// Writes the waiting room into the digest. The roster is represented by its Merkle root, so the cost
    /// does not depend on its size.
    pub fn digest(&self, digest: &mut Digest) {
        let Self {
            event,
            roster,
            claims,
            codes,
            ballot_mails,
            closed,
            draw,
            admission,
            clock,
            stock,
            rollbacks,
            is_closing_in_doubt,
            lost_draw,
        } = self;
        digest.put_event(*event);
        digest.put_u64(roster.len());
        digest.put_bytes(&roster.tree_root());
        // The tree covers the groups, and the root of a closed roster its unverified entries.
        if roster.has_groups {
            digest.put_hash(&(roster.accounts_checksum, &roster.groups.exemptions));
        }
        claims.digest(digest);
        codes.digest(digest);
        if *ballot_mails != BallotMails::default() {
            digest.put_hash(ballot_mails);
        }
        if !rollbacks.is_empty() {
            digest.put_hash(&(rollbacks, is_closing_in_doubt, lost_draw));
        }
        digest.put_bool(draw.is_some());
        if let Some(draw) = draw {
            let Draw {
                at,
                people,
                root,
                public_value,
                seed,
                // Follows from the seed and the roster.
                order: _,
            } = draw;
            digest.put_time(*at);
            digest.put_u64(*people);
            digest.put_bytes(root);
            digest.put_bytes(public_value);
            digest.put_bytes(seed);
        }
        // Replicas of earlier releases have no closed rosters, and must have the same digest.
        if let Some(ClosedRoster {
            at,
            people,
            root,
            round,
        }) = closed
        {
            digest.put_time(*at);
            digest.put_u64(*people);
            digest.put_bytes(root);
            digest.put_u64(*round);
        }
        digest_admission(admission, digest);
        if *clock != TurnClock::default() {
            digest.put_hash(clock);
        }
        digest.put_table("stock", stock.len());
        for (shard, stock) in stock {
            let Stock {
                available,
                held,
                first_orders,
            } = stock;
            digest.put_u16(shard.0);
            digest.put_u32(*available);
            digest.put_u32(*held);
            digest.put_hash(first_orders);
        }
    }
}

fn digest_admission(admission: &Admission, digest: &mut Digest) {
    let Admission {
        cursor,
        credit,
        stepped_at,
        marks,
        calls,
    } = admission;
    let has_calls = *calls != Calls::default();
    if has_calls {
        digest.put_hash(calls);
    }
    digest.put_u64(*cursor);
    digest.put_u64(*credit);
    digest.put_time(*stepped_at);
    digest.put_table("marks", marks.len());
    for mark in marks {
        let CursorMark {
            at,
            cursor,
            available,
            first_orders,
            passed,
            late_admitted,
        } = *mark;
        digest.put_time(at);
        digest.put_u64(cursor);
        digest.put_u64(available);
        // Replicas of earlier releases do not count them, and must have the same digest.
        if first_orders > 0 {
            digest.put_u64(first_orders);
        }
        if has_calls {
            digest.put_hash(&(passed, late_admitted));
        }
    }
}

//! Handling of a provider's events about chargebacks.
//!
//! Each time that a bank takes money back, the ledger records a separate dispute. The only later change to that record
//! is that the merchant wins it, so the order in which events arrive does not matter. The records have these ids, where
//! `D` is the provider's id of the dispute:
//!
//! | id | meaning |
//! |---|---|
//! | `D` | the first chargeback |
//! | `D.2@TIME` | the second chargeback. Only an arbitration verdict after `TIME` marks it as won |
//! | `PAYMENT.AMOUNT.1`, `PAYMENT.AMOUNT.2@TIME` | the first and the second chargeback, if the event names no dispute |
//! | `ID#rest` | what remains of the chargeback `ID` after a partial reversal |
//! | `R>ID` | a note that a reversal with the unknown id `R` was applied to the chargeback `ID` |
//! | `CODE@TIME>D.2` | a note that the merchant won `CODE`; it also covers an earlier second chargeback reported late |

use std::collections::BTreeMap;

use ledger::Money;
use ledger::payments::{Dispute as RecordedDispute, DisputeStatus, PaymentRef};

use super::Resolution;
use super::scope::Scope;
use crate::{Dispute, EventKind as Kind, Notice};

/// The time, in milliseconds, within which a chargeback can be taken for a duplicate of one that the ledger has
/// recorded without a dispute id. For example, the ledger has a chargeback of €50 without an id, and the provider then
/// reports a chargeback of €50 with an id. The report counts as a second, separate chargeback only if it happened more
/// than this long after the record was made.
const REDELIVERY_MS_MAX: u64 = 24 * 3_600_000;

/// A chargeback in the ledger.
#[derive(Clone, Copy)]
struct Chargeback<'a> {
    record: &'a RecordedDispute,
    /// The provider's id of its dispute, if that is known.
    dispute: Option<&'a str>,
    /// For the second chargeback of a dispute, the time at which it happened. If the record's id does not contain that
    /// time, the time of recording is used. `None` for a first chargeback.
    second_at_ms: Option<u64>,
}

impl<'a> Chargeback<'a> {
    /// Parses a chargeback from the id of a recorded dispute. Returns `None` if the record is something else: a failed
    /// payment, the remainder of a partly reversed chargeback, or a note about a reversal or a verdict. `payment` is
    /// the payment's id without the account's prefix.
    fn read(record: &'a RecordedDispute, payment: &str) -> Option<Self> {
        let id = record.id.as_str();
        if PaymentRef::id_in(id) == payment || id.contains(['#', '>']) {
            return None;
        }
        let (id, time) = id.split_once('@').unwrap_or((id, ""));
        Some(Self {
            record,
            dispute: id.split('.').next().filter(|it| *it != payment),
            second_at_ms: (id.ends_with(".2")).then(|| time.parse().unwrap_or(record.at.0)),
        })
    }

    fn id(self) -> &'a str {
        self.record.id.as_str()
    }

    fn is_open(self) -> bool {
        self.record.status != DisputeStatus::Won
    }
}

/// An event about a dispute, and the chargebacks of its payment.
struct DisputeEvent<'a> {
    scope: &'a Scope<'a>,
    /// The provider's id of the disputed payment, without the prefix `account:NAME:` with which Usher marks the payment
    /// account.
    payment: &'a str,
    /// The provider's id of the dispute. `None` if the event states none.
    dispute: Option<&'a str>,
    known: Vec<Chargeback<'a>>,
}

impl Scope<'_> {
    pub(super) fn chargeback(&self) -> Resolution {
        if !self.has_own_currency() {
            return Resolution::Notices(vec![self.event.alarm("cannot be posted")]);
        }
        let payment = self.event.payment.id();
        let known = self.ledger.disputes_of(self.order).iter();
        let known = known.filter(|it| it.transfer_clerk.is_none());
        let event = DisputeEvent {
            scope: self,
            payment,
            dispute: Some(&*self.event.id).filter(|id| *id != payment),
            known: known.filter_map(|it| Chargeback::read(it, payment)).collect(),
        };
        let notices = match self.event.kind {
            Kind::ChargedBack => Some(event.first()),
            Kind::ChargedBackAgain | Kind::DisputeLost => Some(event.second()),
            Kind::DisputeWon => event.verdict(),
            _ => event.reversal_of_first(),
        };
        notices.map_or(Resolution::Unmatched, |notices| {
            Resolution::Notices([self.implied_capture(), notices].concat())
        })
    }
}

impl<'a> DisputeEvent<'a> {
    /// Returns the recorded chargebacks that may belong to the event's dispute: second chargebacks if `is_second` is
    /// set, otherwise first ones. They are matched by dispute id, or by amount if the event or the record has no id.
    fn candidates(&self, is_second: bool) -> Vec<Chargeback<'a>> {
        let stage = self.known.iter().copied();
        let stage = stage.filter(|it| it.second_at_ms.is_some() == is_second);
        let is_named = |it: &Chargeback<'_>| it.dispute.is_some() && it.dispute == self.dispute;
        if let Some(own) = stage.clone().find(is_named) {
            return vec![own];
        }
        let lacks_id = |it: &Chargeback<'_>| it.dispute.is_none() || self.dispute.is_none();
        let amount = self.scope.event.amount;
        stage.filter(|it| lacks_id(it) && it.record.amount == amount).collect()
    }

    fn id_without_time(&self, is_second: bool) -> String {
        let (event, payment) = (self.scope.event, self.payment);
        let stage = 1 + u8::from(is_second);
        match self.dispute {
            Some(dispute) if !is_second => dispute.to_owned(),
            Some(dispute) => format!("{dispute}.{stage}"),
            None => format!("{payment}.{}.{stage}", event.amount),
        }
    }

    fn new_id(&self, is_second: bool) -> String {
        let id = self.id_without_time(is_second);
        if is_second {
            format!("{id}@{}", self.scope.event.at_ms)
        } else {
            id
        }
    }

    fn report(&self, id: &str, status: DisputeStatus, amount: Money) -> Notice {
        self.scope.dispute(Dispute {
            id: id.to_owned(),
            status,
            amount,
            reason: self.scope.event.reason.clone(),
        })
    }

    /// Returns the notices that record the chargeback `id` as won by the merchant. `taken` is the amount of the
    /// chargeback, and `returned` is the amount that the bank has given back. For example, the bank has taken €100 and
    /// given back €60. The chargeback of €100 is then marked as won, and the remaining €40 are recorded as a new
    /// chargeback with the id `ID#rest`.
    fn win(&self, id: &str, taken: Money, returned: Money) -> Vec<Notice> {
        let mut notices = vec![self.report(id, DisputeStatus::Won, taken)];
        if taken > returned {
            let rest = format!("{id}#rest");
            let left = taken - returned;
            notices.push(match self.scope.ledger.dispute(self.scope.order, &rest) {
                None => self.report(&rest, DisputeStatus::ChargedBack, left),
                Some(known) if known.amount == left => self.report(&rest, known.status, left),
                Some(known) if known.amount == returned => self.report(&rest, DisputeStatus::Won, returned),
                Some(_) => self.scope.event.alarm("does not fit an earlier partial reversal"),
            });
        }
        notices
    }

    /// Whether the reversal of the event's dispute has already been applied to a different chargeback with the same
    /// amount. For example, the reversal of dispute B over €50 arrived early and marked chargeback A of €50 as won.
    /// Chargeback B then has to stay open, so that the €50 are not counted as returned twice.
    fn has_won_another(&self) -> bool {
        let all = self.scope.ledger.disputes_of(self.scope.order).iter();
        let mut pairs = all.filter_map(|it| it.id.as_str().split_once('>'));
        pairs.any(|(reversal, _)| Some(reversal) == self.dispute)
    }

    /// Whether a note assigns the record `id` to another dispute than the event's.
    fn belongs_to_another(&self, id: &str) -> bool {
        let all = self.scope.ledger.disputes_of(self.scope.order).iter();
        let mut pairs = all.filter_map(|it| it.id.as_str().split_once('>'));
        pairs.any(|(dispute, won)| won == id && Some(dispute) != self.dispute)
    }

    fn first(&self) -> Vec<Notice> {
        let event = self.scope.event;
        let is_other = |it: &Chargeback<'_>| {
            it.dispute != self.dispute
                && self.dispute.is_some()
                && (event.at().since_ms(it.record.at) > REDELIVERY_MS_MAX || self.belongs_to_another(it.id()))
        };
        let Some(known) = self.candidates(false).into_iter().find(|it| !is_other(it)) else {
            let id = self.new_id(false);
            let mut second = self.candidates(true).into_iter();
            return match second.find(|it| it.dispute == self.dispute && !self.has_won_another()) {
                Some(second) => self.win(&id, event.amount, second.record.amount),
                None => vec![self.report(&id, DisputeStatus::ChargedBack, event.amount)],
            };
        };
        let mut notices = if known.is_open() {
            vec![self.report(known.id(), DisputeStatus::ChargedBack, event.amount)]
        } else {
            // If the reversal has arrived before its chargeback, the recorded amount is that of the reversal.
            self.win(known.id(), event.amount, known.record.amount)
        };
        if let (Some(dispute), None, false) = (self.dispute, known.dispute, known.is_open()) {
            // One reversal without an id covers only one chargeback.
            let note = format!("{dispute}>{}", known.id());
            notices.push(self.report(&note, DisputeStatus::Won, known.record.amount));
        }
        if known.dispute != self.dispute && self.dispute.is_some() && event.at() > known.record.at {
            notices.push(event.alarm("counts as an earlier chargeback without an id"));
        }
        notices
    }

    fn second(&self) -> Vec<Notice> {
        let (amount, first) = (self.scope.event.amount, self.candidates(false));
        let id = match self.candidates(true).first() {
            // A verdict states the disputed amount, and a second chargeback what the bank has taken of it.
            Some(_) if self.scope.event.kind == Kind::DisputeLost => return Vec::new(),
            Some(known) => known.id().to_owned(),
            // The verdict can be about any chargeback that is in force.
            None if self.scope.event.kind == Kind::DisputeLost
                && first.len() != 1
                && self.known.iter().any(|it| it.is_open()) =>
            {
                return Vec::new();
            }
            None => self.new_id(true),
        };
        // A second chargeback proves that the first one was reversed, and can arrive before the report of that
        // reversal.
        let mut notices = match first[..] {
            [first] if first.is_open() && !self.has_won_another() => self.win(first.id(), first.record.amount, amount),
            _ => Vec::new(),
        };
        let at_ms = self.scope.event.at_ms;
        match self.verdicts().into_values().find(|(won_at_ms, _)| *won_at_ms > at_ms) {
            Some((_, returned)) => notices.extend(self.win(&id, amount, returned)),
            None => notices.push(self.report(&id, DisputeStatus::ChargedBack, amount)),
        }
        notices
    }

    /// The recorded arbitration verdicts in the merchant's favour for the event's dispute: the time and amount for each
    /// of the provider's event codes. If a verdict was reported several times, the earliest report counts.
    fn verdicts(&self) -> BTreeMap<&'a str, (u64, Money)> {
        let suffix = format!(">{}", self.id_without_time(true));
        let all = self.scope.ledger.disputes_of(self.scope.order).iter();
        let notes = all.filter_map(|it| {
            let (code, time) = it.id.as_str().strip_suffix(&suffix)?.split_once('@')?;
            Some((code, (time.parse::<u64>().ok()?, it.amount)))
        });
        let mut earliest = BTreeMap::new();
        for (code, verdict) in notes {
            let known = earliest.entry(code).or_insert(verdict);
            *known = verdict.min(*known);
        }
        earliest
    }

    /// Returns the notices that record that the merchant has won the arbitration of a dispute.
    ///
    /// A bank can charge a payment back a second time after the first chargeback was reversed. If such a second
    /// chargeback preceded the arbitration's verdict, it is marked as won. Otherwise the verdict is treated as the
    /// reversal of a chargeback, and the result is `None` if [`Self::reversal`] finds no chargeback to reverse.
    fn verdict(&self) -> Option<Vec<Notice>> {
        let event = self.scope.event;
        let known = self.verdicts().get(&*event.code).map(|(at_ms, _)| *at_ms);
        let at_ms = event.at_ms.min(known.unwrap_or(u64::MAX));
        let mut second = self.candidates(true).into_iter();
        if let Some(second) = second.rfind(|it| it.second_at_ms < Some(at_ms)) {
            return Some(self.win(second.id(), second.record.amount, event.amount));
        }
        let mut notices = self.reversal()?;
        if known != Some(at_ms) {
            let note = format!("{}@{at_ms}>{}", event.code, self.id_without_time(true));
            notices.push(self.report(&note, DisputeStatus::Won, event.amount));
        }
        Some(notices)
    }

    /// Handles a provider's event which reports that the first chargeback of a dispute was reversed, and returns the
    /// notices for the ledger.
    ///
    /// After a reversal, the bank can take the money again in a second chargeback. If a second chargeback is open and
    /// is older than this event, it stays open: second chargebacks are almost always final, so the event is probably a
    /// duplicate of the first reversal. An alarm tells the operator about this assumption.
    fn reversal_of_first(&self) -> Option<Vec<Notice>> {
        let event = self.scope.event;
        let mut notices = self.reversal()?;
        let is_earlier = |it: &Chargeback<'_>| it.is_open() && it.second_at_ms < Some(event.at_ms);
        if self.candidates(true).iter().any(is_earlier) {
            let why = "follows a second chargeback, and counts as a duplicate of the first reversal";
            notices.push(event.alarm(why));
        }
        Some(notices)
    }

    /// Handles a provider's event which reports that a chargeback was reversed. Returns the notices that record the
    /// chargeback as won.
    ///
    /// Returns `None` if the reversed chargeback cannot be identified yet. This happens if the event has no dispute id,
    /// and the payment has chargebacks, but none of the same amount. Second chargebacks, in which the bank takes the
    /// same money again, do not count as a match.
    fn reversal(&self) -> Option<Vec<Notice>> {
        let event = self.scope.event;
        let win = |it: Chargeback<'_>| self.win(it.id(), it.record.amount, event.amount);
        let second = self.candidates(true);
        let first = self.candidates(false);
        if let Some(dispute) = self.dispute {
            return Some(self.named_reversal(dispute, first.first().copied(), !second.is_empty()));
        }
        if self.known.is_empty() && event.kind == Kind::ChargebackReversed {
            // The chargeback can come days later, and then finds this record by its amount.
            let won = self.report(&self.new_id(false), DisputeStatus::Won, event.amount);
            return Some(vec![won, event.alarm("has arrived before its chargeback")]);
        }
        let open = first.iter().filter(|it| it.is_open()).count();
        let latest = *first.last()?;
        Some(if open == 0 || open == first.len() {
            // The chargebacks have the same amount and state, and the provider reverses a duplicate, so the latest one
            // is taken.
            win(latest)
        } else {
            vec![event.alarm("names no dispute, and may repeat an earlier reversal")]
        })
    }

    /// Returns the notices for the reversal of a chargeback, if the event states a dispute id.
    ///
    /// The ledger may not know that id, because the reversal has arrived before its chargeback or has an id of its own.
    /// Another open chargeback of the same amount is then marked as won, which keeps the total right. For example,
    /// chargeback A of €50 is open, and a reversal of €50 names the unknown dispute B, so A is marked as won. If
    /// chargeback B arrives later, B stays open until a reversal of A arrives.
    fn named_reversal(&self, dispute: &str, first: Option<Chargeback<'_>>, has_second: bool) -> Vec<Notice> {
        let (event, amount) = (self.scope.event, self.scope.event.amount);
        let all = self.scope.ledger.disputes_of(self.scope.order).iter();
        let pairs: Vec<(&str, &str)> = all.filter_map(|it| it.id.as_str().split_once('>')).collect();
        if let Some((_, won)) = pairs.iter().find(|(reversal, _)| *reversal == dispute) {
            return self.win(won, amount, amount);
        }
        let winner_of = |id: &str| pairs.iter().find(|(_, won)| *won == id).map(|it| it.0);
        let mut id = first.map_or(dispute, Chargeback::id);
        for _ in &pairs {
            id = winner_of(id).unwrap_or(id);
        }
        if let Some(known) = self.known.iter().find(|it| it.id() == id) {
            return self.win(id, known.record.amount, amount);
        }
        if id != dispute || has_second {
            return self.win(id, amount, amount);
        }
        let is_equal = |it: &&Chargeback<'_>| {
            it.is_open()
                && it.record.amount == amount
                && it.second_at_ms <= Some(event.at_ms)
                && winner_of(it.id()).is_none()
                && event.kind == Kind::ChargebackReversed
        };
        let mut notices = match self.known.iter().rfind(is_equal) {
            Some(equal) => {
                let pair = format!("{dispute}>{}", equal.id());
                [&*pair, equal.id()]
                    .map(|id| self.report(id, DisputeStatus::Won, amount))
                    .to_vec()
            }
            None => self.win(dispute, amount, amount),
        };
        notices.push(event.alarm("names an unknown dispute"));
        notices
    }
}

//! The catalogue's summary of an archived event: enough for lists and till sums, and for choosing the files that a
//! report opens.

use std::collections::BTreeMap;

use ledger::events::Sale;
use ledger::journal::{Account, PostingKind, Totals, unsigned};
use ledger::office::OfficeWay;
use ledger::orders::Order;
use ledger::{BuyerId, EventId, Ledger, Money, ShardId, Timestamp};

use crate::blobs::BlobId;
use crate::events::numbered_seats;
use crate::{DocumentId, EventRecord, ProductionId, QuestionKind};

/// The fields have the meanings of [`EventRecord`]'s.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ArchivedEvent {
    pub event: EventId,
    pub seal: u64,
    /// Version of its plan.
    pub version: u64,
    pub organizer: u128,
    pub name: String,
    pub venue: String,
    pub created_at: Timestamp,
    pub starts_at: Option<Timestamp>,
    pub ends_at: Option<Timestamp>,
    pub time_zone: String,
    /// ISO 4217.
    pub currency: [u8; 3],
    pub sale: Sale,
    /// Its hall plan and its picture.
    pub documents: Vec<DocumentId>,
    /// Ids of its questions whose answers are names. The people's store has these answers.
    pub name_questions: Vec<u32>,
    /// The numbered seats and the sections that it needs when it is restored.
    pub seats: u64,
    pub sections: u32,
    pub contents: Contents,
    pub slugs: Vec<String>,
}

/// The file of an event, and figures of its orders in all shards.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Contents {
    pub file: BlobId,
    pub archived_at: Timestamp,
    /// Refunded ones included.
    pub orders: u64,
    /// Times of the first and the last posting or issued document; `None` without any.
    pub first_posting_at: Option<Timestamp>,
    pub last_posting_at: Option<Timestamp>,
    /// Closings are differences of the sums of all time, so these never leave memory.
    pub tills: Vec<TillSum>,
    /// Every account with a posting. The statements of later months open with these.
    pub accounts: Vec<AccountSum>,
    /// Whether the file has names or seats of imported tickets.
    pub has_imported_details: bool,
    /// The shards that had the event, in order.
    pub shards: Vec<ShardId>,
    /// `None` if the event was archived below cluster version 6.
    pub overview: Option<Overview>,
    /// Whether the file has orders that going live has to void.
    pub has_test_orders: bool,
}

/// What the organizer's list of events shows of an archived event, besides its money.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Overview {
    pub production: ProductionId,
    /// Sold admissions.
    pub tickets: u64,
}

impl Overview {
    pub fn of(record: &EventRecord, slices: &[Ledger]) -> Self {
        let sold = |slice: &Ledger| u64::from(slice.admission_counts(record.plan.event).sold);
        Self {
            production: record.production(),
            tickets: slices.iter().map(sold).sum(),
        }
    }
}

impl Contents {
    /// Calculates the figures of an event from its slices, which are stored in `file`. The caller adds the overview.
    pub fn of(slices: &[Ledger], file: BlobId, archived_at: Timestamp, has_imported_details: bool) -> Self {
        let (mut orders, mut totals, mut times) = (0, Totals::default(), Vec::new());
        for slice in slices {
            for order in slice.orders() {
                orders += 1;
                times.extend(booking_times(slice, order));
                for posting in slice.postings(order).iter() {
                    totals.add(posting);
                }
            }
        }
        let used = slices.iter().filter(|it| it.events().next().is_some());
        Self {
            file,
            archived_at,
            orders,
            first_posting_at: times.iter().min().copied(),
            last_posting_at: times.iter().max().copied(),
            tills: TillSum::all_of(&totals),
            accounts: AccountSum::all_of(&totals),
            has_imported_details,
            shards: used.map(Ledger::shard).collect(),
            overview: None,
            has_test_orders: (slices.iter()).any(|it| it.open_test_orders().next().is_some()),
        }
    }

    /// As [`Totals::income`]: every posting that changes it moves money into or out of these accounts, and no other one
    /// does.
    pub fn income(&self) -> i128 {
        use Account::{Chargebacks, Credit, Fees, Sales};
        let sums = self.accounts.iter();
        let own = sums.filter(|it| matches!(it.account, Sales | Fees | Credit | Chargebacks));
        own.map(|it| it.credit.signed() - it.debit.signed()).sum()
    }
}

/// The times of an order's postings and documents.
fn booking_times(slice: &Ledger, order: &Order) -> Vec<Timestamp> {
    let invoice = order.invoice().unwrap_or_default();
    let issued = invoice.invoice_numbers().chain(invoice.correction_numbers());
    let issued = issued.filter(|it| it.exists()).map(|it| it.at());
    let postings = slice.postings(order);
    let times = issued.chain(postings.iter().map(|posting| posting.at));
    // The encoding of `Contents` has 0 for `None`.
    times.map(|at| at.max(Timestamp(1))).collect()
}

/// The sums of all debits and of all credits of an account.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct AccountSum {
    pub account: Account,
    pub debit: Money,
    pub credit: Money,
}

impl AccountSum {
    /// The sums of all accounts in the postings of whole orders, without what was reversed.
    pub fn all_of(totals: &Totals) -> Vec<Self> {
        let mut sums = BTreeMap::<Account, (Money, Money)>::new();
        for (flow, total) in totals.flows() {
            let (debit, credit) = if total.amount < 0 {
                (flow.credit, flow.debit)
            } else {
                (flow.debit, flow.credit)
            };
            sums.entry(debit).or_default().0 += unsigned(total.amount.abs());
            sums.entry(credit).or_default().1 += unsigned(total.amount.abs());
        }
        let sum = |(account, (debit, credit))| Self { account, debit, credit };
        sums.into_iter().map(sum).collect()
    }
}

/// What one clerk has taken and paid out with one payment method.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TillSum {
    pub clerk: BuyerId,
    pub way: OfficeWay,
    /// Before refunds.
    pub taken: Money,
    pub returned: Money,
    /// Number of payments.
    pub payments: u32,
}

impl TillSum {
    /// The sums of all tills in some postings, by clerk and payment method.
    pub fn all_of(totals: &Totals) -> Vec<Self> {
        let mut sums = BTreeMap::new();
        // No clerk pays out the reversal of a transfer. It can also be undone, and closings need sums that never fall.
        let flows = totals.flows();
        for (flow, total) in flows.filter(|(flow, _)| flow.kind != PostingKind::Chargeback) {
            let Some(till) = flow.debit.till().or(flow.credit.till()) else {
                continue;
            };
            let sum = sums.entry((till.clerk, till.way)).or_insert(Self {
                clerk: till.clerk,
                way: till.way,
                taken: Money::ZERO,
                returned: Money::ZERO,
                payments: 0,
            });
            if flow.kind == PostingKind::Payment {
                sum.taken += unsigned(total.amount);
                sum.payments += u32::try_from(total.postings).unwrap_or(u32::MAX);
            } else {
                // The money of a cancelled payout comes back into the till, because a closing can have the payout.
                sum.taken += unsigned(total.reversed);
                sum.returned += unsigned(total.amount + total.reversed);
            }
        }
        sums.into_values().collect()
    }
}

impl ArchivedEvent {
    /// As [`EventDetails::over_at`](crate::EventDetails::over_at).
    pub fn over_at(&self) -> Option<Timestamp> {
        crate::details::over_at(self.starts_at, self.ends_at)
    }

    /// Whether it is a sale phase of a tour, which lists of events leave out.
    pub fn is_phase(&self) -> bool {
        self.sections == 0
    }

    pub fn new(record: &EventRecord, seal: u64, contents: Contents) -> Self {
        let (plan, details) = (&record.plan, &record.details);
        Self {
            event: plan.event,
            seal,
            version: plan.version,
            organizer: record.organizer,
            name: record.name.clone(),
            venue: record.venue.clone(),
            created_at: record.created_at,
            starts_at: details.starts_at,
            ends_at: details.ends_at,
            time_zone: details.time_zone.clone(),
            currency: plan.rules.currency,
            sale: plan.rules.sale,
            documents: details.documents().collect(),
            name_questions: record.name_questions().collect(),
            seats: numbered_seats(record),
            sections: u32::try_from(plan.sections.len()).unwrap_or(u32::MAX),
            contents,
            slugs: details.slugs.clone(),
        }
    }

    /// Whether the event can have postings or documents in a period.
    pub fn has_postings_in(&self, period: &std::ops::Range<Timestamp>) -> bool {
        let contents = &self.contents;
        let times = contents.first_posting_at.zip(contents.last_posting_at);
        times.is_some_and(|(first, last)| first < period.end && period.start <= last)
    }
}

impl EventRecord {
    /// Ids of the questions whose answers are names.
    pub fn name_questions(&self) -> impl Iterator<Item = u32> {
        let questions = self.details.questions.iter();
        let names = questions.filter(|question| question.kind == QuestionKind::Name);
        names.map(|question| question.id)
    }
}

//! Typed access to the bank records of a house. Their JSON is persisted, so fields can only be added, with a default.

mod books;

use api_types::bank::{BankAction, BankEntryView, BankParty, BankReason};
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use catalogue::text;
use ledger::orders::Order;
use ledger::{BuyerId, Money, OrderId, Timestamp};
use people::BankRecord;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

pub use self::books::Books;
use super::debtor::Debtor;

/// How long a closed record is kept. Older entries are not imported, because they could not be recognized.
pub(super) const KEPT_MS: u64 = 730 * 24 * 3_600_000;
/// The currency of SEPA transfers.
pub(super) const EURO: &str = "EUR";

/// Orders whose buyers' erasure reaches one entry, beside its own order.
const MENTIONS_MAX: u8 = 40;
const _: () = assert!(MENTIONS_MAX <= BankRecord::GROUP_BITS);
const SPARE_MAX: usize = 16;

pub(super) trait Content: Serialize + DeserializeOwned {
    /// The first byte of its plain text.
    const TAG: u8;

    /// The start of its retention period; `None` while it is open.
    fn closed_at(&self, now: Timestamp) -> Option<Timestamp> {
        Some(now)
    }

    /// The number of its [`Mention`]s.
    fn mentions(&self) -> u8 {
        0
    }
}

#[derive(Clone)]
pub(super) struct Record<T> {
    pub id: u128,
    /// 0 until it is stored.
    revision: u64,
    pub content: T,
    pub party: BankParty,
    person: Option<BuyerId>,
    pub order: Option<OrderId>,
}

/// A transaction of a statement.
#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Entry {
    /// The start of the booking date in UTC, in ms.
    pub day: u64,
    /// Minor units that are not accounted for. 0 closes the entry.
    pub rest: u64,
    pub currency: String,
    /// A hash of the bank's id; 0 if no statement has had one.
    pub bank_id: u64,
    /// `Unfinished` while the entry is paying its order.
    pub reason: BankReason,
    /// That of its order, which outlasts a change of the order's id.
    pub reference: Option<String>,
    pub price: Option<Price>,
    /// Minor units, as the statement has them. 0 in entries of release 0.5.
    #[serde(default)]
    pub amount: u64,
    /// A hash of the references in its text; 0 without any.
    #[serde(default)]
    pub subject: u64,
    /// A hash of the mapping by which its id was calculated; 0 in entries that were imported below cluster version 7.
    #[serde(default)]
    pub form: u64,
    /// Whether the bank marks a debit as a reversal, or a clerk has confirmed one.
    #[serde(default)]
    pub is_marked: bool,
    /// Of a debit. `None` until its orders are stored.
    #[serde(default)]
    pub stage: Option<Stage>,
    /// The reversal whose money it brings back, while it is booked for an order that was charged back.
    #[serde(default)]
    pub restores: Option<u128>,
    #[serde(default)]
    pub mentions: u8,
    /// Whether the comparison after a repair or a restore has made it, and not a statement.
    #[serde(default)]
    pub is_relisted: bool,
    /// Whether `rest` includes instalments from other bank accounts, so that it cannot go back to this entry's payer.
    #[serde(default)]
    pub is_pooled: bool,
}

/// The progress of a debit. In the three stages in the middle, the decision is stored, and the ledger may lack it.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Stage {
    Open,
    Reversing,
    Refunding,
    Dismissing,
    Posted,
}

impl Entry {
    /// A debit for money that a repair or a restore has taken out of an order's books. A payment gets another reason.
    pub fn relisted(day: u64, amount: Money, currency: &str) -> Self {
        Self {
            day,
            rest: amount.0,
            currency: currency.to_owned(),
            bank_id: 0,
            reason: BankReason::Reversal,
            reference: None,
            price: None,
            amount: amount.0,
            subject: 0,
            form: 1,
            is_marked: false,
            stage: None,
            restores: None,
            mentions: 0,
            is_relisted: true,
            is_pooled: false,
        }
    }

    /// The amount that a reversal of the transaction repeats: [`Self::whole`] without merged instalments.
    pub fn stated(&self) -> Money {
        match self.amount {
            0 => Money(self.rest),
            amount => Money(amount),
        }
    }

    /// The amount of the transaction, as far as it is known, or the rest if merged instalments make that more.
    pub fn whole(&self) -> Money {
        Money(self.amount.max(self.rest))
    }
}

/// Ties an entry to a further order. It is in the entry's [group](BankRecord::GROUP_BITS), so an erasure deletes both
/// parties. An erasure below cluster version 7 has deleted only that of the mention, and the entry is then read and
/// saved without its own.
#[derive(Serialize, Deserialize)]
struct Mention;

fn mention_id(entry: u128, number: u8) -> u128 {
    entry ^ (u128::from(number) + 1)
}

impl Content for Mention {
    const TAG: u8 = 9;
}

/// The bank's side of one order. The party is its payer.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(default)]
pub(super) struct OrderBankState {
    /// Whether an entry has paid the order or is paying it. No other entry can then.
    pub is_taken: bool,
    /// The entry was less than the recorded price, so a refund could exceed what its payer has sent.
    pub is_short: bool,
    /// Money for the order has left the account outside of a payout file.
    pub has_debit: bool,
    /// The number of those debits. `None`: they were not counted.
    pub debits: Option<u32>,
    /// Minor units that the entry has brought to the order. 0 if release 0.5 has booked it.
    pub amount: u64,
    /// [`Entry::day`] of that entry, and of the latest reversal.
    pub day: u64,
    pub reversed_on: u64,
    /// The reversals whose money an entry has brought back, or is bringing back.
    pub restored: Vec<u128>,
    /// Minor units of the order's payouts that debits by hand account for.
    pub matched: u64,
    /// [`Entry::amount`] and [`Entry::subject`] of the entry that has paid it.
    pub payment: (u64, u64),
    /// Amounts of further payments that have left the list without a payout file. A clerk may return them by hand.
    pub spare: Vec<u64>,
    /// The price that the entry has paid, and the clerk in whose till it counts. `None` if release 0.5 has booked it.
    pub price: Option<Price>,
    pub clerk: Option<u128>,
}

impl OrderBankState {
    pub fn add_spare(&mut self, amount: Money) {
        self.spare.push(amount.0);
        self.spare.drain(..self.spare.len().saturating_sub(SPARE_MAX));
    }

    /// Marks the order for a new debit, which is counted when its orders are stored.
    pub fn expect_debit(&mut self) {
        if !self.has_debit {
            (self.debits, self.has_debit) = (Some(0), true);
        }
    }

    pub fn add_debit(&mut self) {
        let earlier = self.debits.unwrap_or(self.has_debit.into());
        (self.debits, self.has_debit) = (Some(earlier.saturating_add(1)), true);
    }

    /// A debit has turned out to leave the order's money as the ledger has it.
    pub fn remove_debit(&mut self) {
        if let Some(count) = &mut self.debits {
            *count = count.saturating_sub(1);
            self.has_debit = *count > 0;
        }
    }
}

/// An outgoing transfer in euros: a refund of an order, or the return of an entry.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Transfer {
    pub cents: u64,
    /// Whether the ledger has to accept its payout before it enters a file.
    pub is_debt: bool,
    /// The id of its file, and the time of that in ms.
    pub file: Option<(u128, u64)>,
    pub is_open: bool,
    /// The clerk in whose till its payout counts.
    #[serde(default)]
    pub clerk: Option<u128>,
    /// Whether a clerk has removed it from later downloads of its file. The bank may have an earlier download, so it
    /// keeps its payout and its `file` until a statement or a clerk settles that.
    #[serde(default)]
    pub is_removed: bool,
    /// Whether a clerk has dismissed it after its payout was recorded. It stays open until the ledger has cancelled
    /// that payout.
    #[serde(default)]
    pub is_cancelled: bool,
}

/// Links the IBAN and amount of an entry to the order for which a clerk has booked it. Only release 0.5 has written
/// this record; `payments.rs` has replaced it.
#[derive(Serialize, Deserialize)]
pub(super) struct PayerLink;

impl Content for PayerLink {
    const TAG: u8 = 4;
}

impl Content for Debtor {
    const TAG: u8 = 5;
}

impl Content for Entry {
    const TAG: u8 = 1;

    fn closed_at(&self, now: Timestamp) -> Option<Timestamp> {
        (self.rest == 0).then_some(now.max(Timestamp(self.day)))
    }

    fn mentions(&self) -> u8 {
        self.mentions
    }
}

impl Content for OrderBankState {
    const TAG: u8 = 2;
}

impl Content for Transfer {
    const TAG: u8 = 3;

    fn closed_at(&self, now: Timestamp) -> Option<Timestamp> {
        (!self.is_open).then_some(now)
    }
}

impl<T> Record<T> {
    pub fn new(id: u128, content: T, party: BankParty) -> Self {
        Self {
            id,
            revision: 0,
            content,
            party,
            person: None,
            order: None,
        }
    }

    /// From now on, the erasure of the order's buyer deletes the party.
    pub fn link(&mut self, order: &Order) {
        (self.person, self.order) = (Some(order.buyer), Some(order.id));
    }

    pub fn person(&self) -> Option<BuyerId> {
        self.person
    }

    pub fn revision(&self) -> u64 {
        self.revision
    }

    /// Makes it the next revision of a stored record.
    pub fn succeed(&mut self, stored: &Self) {
        self.revision = stored.revision;
    }

    /// Whether a transfer can go to the party.
    pub fn has_payee(&self) -> bool {
        !self.party.name.is_empty() && !self.party.iban.is_empty()
    }

    pub fn shown_party(&self, with_party: bool) -> Option<BankParty> {
        (with_party && !is_empty(&self.party)).then(|| self.party.clone())
    }
}

impl Record<Entry> {
    pub fn close(&mut self) {
        (self.content.rest, self.party) = (0, BankParty::default());
    }

    /// As [`Self::link`], for an order of which only the claim is at hand.
    pub fn follow(&mut self, order: OrderId, claim: &Record<OrderBankState>) {
        (self.person, self.order) = (claim.person, Some(order));
    }

    pub fn has_person(&self) -> bool {
        self.person.is_some()
    }

    /// From now on, the erasure of this order's buyer deletes the party too. The result has to be saved with the entry.
    pub fn mention(&mut self, books: &Books, person: Option<BuyerId>, order: OrderId) -> Option<BankRecord> {
        let person = person.filter(|_| self.content.mentions < MENTIONS_MAX)?;
        let party = BankParty {
            text: text::id(order.0),
            ..BankParty::default()
        };
        let mut mention = Record::new(mention_id(self.id, self.content.mentions), Mention, party);
        (mention.person, mention.order) = (Some(person), Some(order));
        self.content.mentions += 1;
        self.person.get_or_insert(person);
        Some(books.next(&mut mention))
    }

    pub fn is_being_booked(&self) -> bool {
        self.content.rest > 0 && self.content.reason == BankReason::Unfinished
    }

    /// Only callers who may create payout files decide what gets into them.
    pub fn actions(&self, books: &Books) -> Vec<BankAction> {
        use BankAction::{Book, Dismiss, Refund, Return, Reverse};
        let with_party = books.with_party;
        match self.content.reason {
            BankReason::Unfinished => vec![Book],
            BankReason::Reversal if !with_party => Vec::new(),
            BankReason::Reversal => match self.content.stage {
                None | Some(Stage::Open) if !self.content.is_marked => {
                    vec![Reverse, Refund, Dismiss]
                }
                None | Some(Stage::Open | Stage::Reversing) => vec![Reverse, Dismiss],
                Some(Stage::Refunding) => vec![Refund],
                Some(Stage::Dismissing | Stage::Posted) => vec![Dismiss],
            },
            BankReason::Reversed | BankReason::Returned => vec![Book, Dismiss],
            _ if self.content.is_pooled => vec![Book, Dismiss],
            _ if with_party && self.has_payee() && self.content.currency == EURO => {
                vec![Book, Return, Dismiss]
            }
            _ => vec![Book, Dismiss],
        }
    }

    pub fn view(&self, books: &Books) -> BankEntryView {
        let entry = &self.content;
        BankEntryView {
            entry_id: text::id(self.id),
            date: date_of(entry.day),
            amount: Price {
                amount: entry.rest,
                currency: entry.currency.clone(),
            },
            reason: Some(entry.reason),
            order_id: self.order.map(|order| text::id(order.0)),
            price: entry.price.clone(),
            party: self.shown_party(books.with_party),
            actions: self.actions(books),
            order_ids: Vec::new(),
            posted: entry.stage == Some(Stage::Posted),
            relisted: entry.is_relisted,
        }
    }
}

impl Record<Transfer> {
    pub fn close(&mut self) {
        (self.content.is_open, self.party) = (false, BankParty::default());
    }
}

/// [`Entry::day`] as in `2027-03-12`.
pub(super) fn date_of(day: u64) -> String {
    text::time(Timestamp(day)).chars().take(10).collect()
}

fn is_empty(party: &BankParty) -> bool {
    party.name.is_empty() && party.iban.is_empty() && party.text.is_empty()
}

pub(super) fn unknown() -> Problem {
    Problem::new(Code::BANK_ENTRY_UNKNOWN, "it is not in the list, or not any more")
}

//! Typed access to the bank records of a house. Their JSON is persisted, so fields can only be added, with a default.

use api_types::bank::{BankAction, BankEntryView, BankParty, BankReason};
use api_types::orders::Price;
use api_types::problem::{Code, Problem};
use base::auth::{ChosenHouse, Task};
use base::identity::Caller;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_catalogue, read_people};
use catalogue::{AuditEntry, BankAccount, text};
use ledger::orders::Order;
use ledger::{BuyerId, OrderId, Timestamp, version};
use people::secrets::Purpose;
use people::{BankRecord, HouseId, PeopleCommand};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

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
    /// A hash of the mapping by which its id was calculated; 0 below cluster version 7.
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
    /// The amount of the transaction, as far as it is known.
    pub fn whole(&self) -> u64 {
        self.amount.max(self.rest)
    }
}

/// Ties an entry to a further order. It is in the entry's [group](BankRecord::GROUP_BITS), so an erasure deletes both parties. Below
/// cluster version 7 it deletes only that of the mention, and the entry is then read and saved without its own.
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
pub(super) struct Claim {
    /// Whether an entry has paid the order or is paying it. No other entry can then.
    pub is_taken: bool,
    /// The entry was less than the price, so a refund could exceed it.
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
}

impl Claim {
    pub fn add_spare(&mut self, amount: u64) {
        self.spare.push(amount);
        self.spare
            .drain(..self.spare.len().saturating_sub(SPARE_MAX));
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
}

/// Links the IBAN and amount of an entry to the order for which a clerk has booked it. From cluster version 7 on,
/// `payments.rs` does that, and this record is only read.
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

impl Content for Claim {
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
    pub fn follow(&mut self, order: OrderId, claim: &Record<Claim>) {
        (self.person, self.order) = (claim.person, Some(order));
    }

    pub fn has_person(&self) -> bool {
        self.person.is_some()
    }

    /// From now on, the erasure of this order's buyer deletes the party too. The result has to be saved with the entry.
    pub fn mention(
        &mut self,
        books: &Books,
        person: Option<BuyerId>,
        order: OrderId,
    ) -> Option<BankRecord> {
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
                _ if !books.posts_reversals() => vec![Dismiss],
                None | Some(Stage::Open) if !self.content.is_marked => {
                    vec![Reverse, Refund, Dismiss]
                }
                None | Some(Stage::Open | Stage::Reversing) => vec![Reverse, Dismiss],
                Some(Stage::Refunding) => vec![Refund],
                Some(Stage::Dismissing | Stage::Posted) => vec![Dismiss],
            },
            BankReason::Reversed | BankReason::Returned => vec![Book, Dismiss],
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
    Problem::new(
        Code::BANK_ENTRY_UNKNOWN,
        "it is not in the list, or not any more",
    )
}

/// The records of the house for which a caller speaks.
#[derive(Clone)]
pub struct Books {
    pub(super) context: Context,
    pub(super) house: HouseId,
    /// Whether the caller may read names and IBANs.
    pub(super) with_party: bool,
}

impl Books {
    /// Checks the caller's rights, and brings the local replica of the records up to date.
    pub(super) async fn of(
        context: &Context,
        caller: &Caller,
        chosen: ChosenHouse,
        tasks: &[Task],
    ) -> Result<Self, Problem> {
        let rights = context.rights(caller);
        let house = rights.house(chosen, Task::Orders)?;
        tasks
            .iter()
            .try_for_each(|task| rights.require_in(*task, house))?;
        let books = Self {
            context: context.clone(),
            house,
            with_party: rights.may_in(Task::People, house),
        };
        books.catch_up().await.map(|()| books)
    }

    /// For work that no caller has asked for. It reads the local replica as it is.
    pub(super) fn of_house(context: &Context, house: HouseId) -> Self {
        Self {
            context: context.clone(),
            house,
            with_party: false,
        }
    }

    pub(super) async fn catch_up(&self) -> Result<(), Problem> {
        let deadline = self.context.config.limits.deadline;
        self.context.backend.catch_up(SYSTEM, deadline).await?;
        Ok(())
    }

    /// As [`Self::catch_up`], with all orders.
    pub(super) async fn catch_up_orders(&self) -> Result<(), Problem> {
        let (backend, deadline) = (&self.context.backend, self.context.config.limits.deadline);
        for shard in self.context.router()?.shards() {
            backend.catch_up(shard, deadline).await?;
        }
        self.catch_up().await
    }

    /// Runs `work` on the pool for long calculations.
    pub(super) async fn calculate<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> Result<T, Problem> + Send + 'static,
    ) -> Result<T, Problem> {
        let books = self.clone();
        self.context
            .calculations
            .run(None, move || work(&books))
            .await?
    }

    pub(super) fn account(&self) -> Result<BankAccount, Problem> {
        let account = read_catalogue(&*self.context.backend, |catalogue| {
            catalogue.house(self.house)?.bank_account.clone()
        });
        let detail = "enter the bank account in the profile of the house first";
        account.ok_or_else(|| Problem::new(Code::BANK_ACCOUNT_MISSING, detail))
    }

    pub(super) fn id_of(&self, name: &str) -> u128 {
        let name = format!("{} {name}", self.house.0);
        self.context.config.people.bank_record_id(&name)
    }

    /// Whether the ledger can record debits, and all nodes know mappings.
    pub(super) fn posts_reversals(&self) -> bool {
        self.context.backend.version() >= version::TRANSFERS_REVERSED
    }

    /// A keyed hash that is never 0.
    pub(super) fn hash(&self, text: &str) -> u64 {
        (self.id_of(text) as u64).max(1)
    }

    /// [`Entry::subject`] of sorted references.
    pub(super) fn subject<'a>(&self, references: impl IntoIterator<Item = &'a str>) -> u64 {
        match String::from_iter(references) {
            none if none.is_empty() => 0,
            all => self.hash(&all),
        }
    }

    fn has_erased_mention(&self, entry: u128, count: u8) -> bool {
        (0..count)
            .map(|number| mention_id(entry, number))
            .any(|id| {
                read_people(&*self.context.backend, |people, _| {
                    let mention = people.bank_record(self.house, id);
                    mention.is_some_and(|it| it.party.is_empty())
                })
            })
    }

    /// `None` also for a record of another kind.
    pub(super) fn get<T: Content>(&self, id: u128) -> Result<Option<Record<T>>, Problem> {
        let stored = read_people(&*self.context.backend, |people, _| {
            people.bank_record(self.house, id).cloned()
        });
        stored.map_or(Ok(None), |stored| self.decrypt(&stored))
    }

    pub(super) fn claim(&self, order: OrderId) -> Result<Record<Claim>, Problem> {
        let id = self.id_of(&format!("order {}", order.0));
        let new = || Record::new(id, Claim::default(), BankParty::default());
        Ok(self.get(id)?.unwrap_or_else(new))
    }

    /// Its `order` is `None` unless it is stored.
    pub(super) fn payer_link(&self, iban: &str, amount: u64) -> Result<Record<PayerLink>, Problem> {
        let id = self.id_of(&format!("payer {iban} {amount}"));
        let new = || Record::new(id, PayerLink, BankParty::default());
        Ok(self.get(id)?.unwrap_or_else(new))
    }

    pub(super) fn open<T: Content>(&self) -> Result<Vec<Record<T>>, Problem> {
        let stored: Vec<BankRecord> = read_people(&*self.context.backend, |people, _| {
            people.open_bank_records(self.house).cloned().collect()
        });
        let records = stored.iter().filter_map(|it| self.decrypt(it).transpose());
        records.collect()
    }

    fn decrypt<T: Content>(&self, stored: &BankRecord) -> Result<Option<Record<T>>, Problem> {
        let unreadable = || Problem::new(Code::INTERNAL, "a bank record cannot be read");
        let open = |sealed: &[u8]| self.context.config.people.open(Purpose::BankRecord, sealed);
        let plain = open(&stored.content).ok_or_else(unreadable)?;
        let Some(content) = plain.strip_prefix(&[T::TAG]) else {
            return Ok(None);
        };
        let content: T = serde_json::from_slice(content).map_err(|_| unreadable())?;
        let party = match stored.party.is_empty()
            || self.has_erased_mention(stored.id, content.mentions())
        {
            true => Some(BankParty::default()),
            false => open(&stored.party).and_then(|it| serde_json::from_slice(&it).ok()),
        };
        Ok(Some(Record {
            id: stored.id,
            revision: stored.revision,
            content,
            party: party.ok_or_else(unreadable)?,
            person: stored.person,
            order: stored.order,
        }))
    }

    /// Advances the record to its next revision, and returns that for [`Self::save`].
    pub(super) fn next<T: Content>(&self, record: &mut Record<T>) -> BankRecord {
        let context = &self.context;
        let seal = |plain: &[u8]| {
            context
                .config
                .people
                .seal(Purpose::BankRecord, context.random_bytes(), plain)
        };
        let mut content = vec![T::TAG];
        serde_json::to_writer(&mut content, &record.content).expect("records are JSON");
        let closed_at = record.content.closed_at(context.backend.now());
        record.revision += 1;
        BankRecord {
            house: self.house,
            id: record.id,
            revision: record.revision,
            content: seal(&content),
            party: match is_empty(&record.party) {
                true => Bytes::new(),
                false => seal(&serde_json::to_vec(&record.party).expect("parties are JSON")),
            },
            person: record.person,
            order: record.order,
            until: closed_at.map(|at| at.plus_ms(KEPT_MS)),
        }
    }

    /// Saves all records or none.
    ///
    /// # Errors
    /// `BANK_ENTRY_CHANGED` if one has changed since it was read.
    pub(super) async fn save(
        &self,
        entry: Option<AuditEntry>,
        records: Vec<BankRecord>,
    ) -> Result<(), Problem> {
        if records.is_empty() {
            return Ok(());
        }
        let (context, command) = (&self.context, PeopleCommand::SaveBankRecords { records });
        let outcome = Box::pin(context.propose_for(Some(self.house), entry, command)).await?;
        outcome
            .map(drop)
            .map_err(|why| rejections::people(why, context.backend.now()))
    }
}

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
use ledger::{BuyerId, OrderId, Timestamp};
use people::secrets::Purpose;
use people::{BankRecord, HouseId, PeopleCommand};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::debtor::Debtor;

/// How long a closed record is kept. Older entries are not imported, because they could not be recognized.
pub(super) const KEPT_MS: u64 = 730 * 24 * 3_600_000;
/// The currency of SEPA transfers.
pub(super) const EURO: &str = "EUR";

pub(super) trait Content: Serialize + DeserializeOwned {
    /// The first byte of its plain text.
    const TAG: u8;

    /// The start of its retention period; `None` while it is open.
    fn closed_at(&self, now: Timestamp) -> Option<Timestamp> {
        Some(now)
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
}

/// The bank's side of one order. The party is its payer.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Claim {
    /// Whether an entry has paid the order or is paying it. No other entry can then.
    pub is_taken: bool,
    /// The entry was less than the price, so a refund could exceed it.
    pub is_short: bool,
    /// Money for the order has left the account outside of a payout file.
    pub has_debit: bool,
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

/// Links the IBAN and amount of an entry to the order for which a clerk has booked it. Its reversal has no usable reference either.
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

    pub fn is_being_booked(&self) -> bool {
        self.content.rest > 0 && self.content.reason == BankReason::Unfinished
    }

    /// Only callers who may create payout files decide what gets into them.
    pub fn actions(&self, with_party: bool) -> Vec<BankAction> {
        use BankAction::{Book, Dismiss, Return};
        match self.content.reason {
            BankReason::Unfinished => vec![Book],
            BankReason::Reversal => Vec::from_iter(with_party.then_some(Dismiss)),
            BankReason::Reversed | BankReason::Returned => vec![Book, Dismiss],
            _ if with_party && self.has_payee() && self.content.currency == EURO => {
                vec![Book, Return, Dismiss]
            }
            _ => vec![Book, Dismiss],
        }
    }

    pub fn view(&self, with_party: bool) -> BankEntryView {
        let entry = &self.content;
        BankEntryView {
            entry_id: text::id(self.id),
            date: text::time(Timestamp(entry.day)).chars().take(10).collect(),
            amount: Price {
                amount: entry.rest,
                currency: entry.currency.clone(),
            },
            reason: Some(entry.reason),
            order_id: self.order.map(|order| text::id(order.0)),
            price: entry.price.clone(),
            party: self.shown_party(with_party),
            actions: self.actions(with_party),
        }
    }
}

impl Record<Transfer> {
    pub fn close(&mut self) {
        (self.content.is_open, self.party) = (false, BankParty::default());
    }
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
        let party = match stored.party.is_empty() {
            true => Some(BankParty::default()),
            false => open(&stored.party).and_then(|it| serde_json::from_slice(&it).ok()),
        };
        Ok(Some(Record {
            id: stored.id,
            revision: stored.revision,
            content: serde_json::from_slice(content).map_err(|_| unreadable())?,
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

//! Reads and writes of one house's bank records.

use api_types::bank::BankParty;
use api_types::problem::{Code, Problem};
use base::auth::{ChosenHouse, Task};
use base::identity::Caller;
use base::{Context, rejections};
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_catalogue, read_people};
use catalogue::{AuditEntry, BankAccount};
use ledger::{BuyerId, Money, OrderId};
use people::secrets::Purpose;
use people::{BankRecord, HouseId, PeopleCommand};

use super::{Content, KEPT_MS, OrderBankState, PayerLink, Record, is_empty, mention_id};

/// Records that are copied under one lock of the replica.
const RECORDS_PER_READ: usize = 1_000;

/// The records of the house for which a caller speaks.
#[derive(Clone)]
pub struct Books {
    pub(in crate::bank_statements) context: Context,
    pub(in crate::bank_statements) house: HouseId,
    /// Whether the caller may read names and IBANs.
    pub(in crate::bank_statements) with_party: bool,
    /// Whether new records count towards the house's share. Those of a repair do not, because it has to end.
    is_limited: bool,
}

impl Books {
    /// Checks the caller's rights, and brings the local replica of the records up to date.
    pub(in crate::bank_statements) async fn of(
        context: &Context,
        caller: &Caller,
        chosen: ChosenHouse,
        tasks: &[Task],
    ) -> Result<Self, Problem> {
        let rights = context.rights(caller);
        let house = rights.house(chosen, Task::Orders)?;
        tasks.iter().try_for_each(|task| rights.require_in(*task, house))?;
        let books = Self {
            context: context.clone(),
            house,
            with_party: rights.may_in(Task::People, house),
            is_limited: true,
        };
        books.catch_up().await.map(|()| books)
    }

    /// For work that no caller has asked for. It reads the local replica as it is.
    pub(in crate::bank_statements) fn of_house(context: &Context, house: HouseId) -> Self {
        Self {
            context: context.clone(),
            house,
            with_party: false,
            is_limited: false,
        }
    }

    pub(in crate::bank_statements) async fn catch_up(&self) -> Result<(), Problem> {
        let deadline = self.context.config.limits.deadline;
        self.context.backend.catch_up(SYSTEM, deadline).await?;
        Ok(())
    }

    /// As [`Self::catch_up`], with all orders.
    pub(in crate::bank_statements) async fn catch_up_orders(&self) -> Result<(), Problem> {
        let (backend, deadline) = (&self.context.backend, self.context.config.limits.deadline);
        for shard in self.context.router()?.shards() {
            backend.catch_up(shard, deadline).await?;
        }
        self.catch_up().await
    }

    /// Refuses changes while a shard is repaired, because its orders may lack what the records say.
    pub(in crate::bank_statements) fn require_no_repair(&self) -> Result<(), Problem> {
        if read_catalogue(&*self.context.backend, |it| it.repairs().is_running) {
            let detail = "a shard is being repaired; repeat the request afterwards";
            return Err(Problem::new(Code::NOT_READY, detail));
        }
        Ok(())
    }

    /// The clerk that a record names. The house stands in for that of a record of release 0.5.
    pub(in crate::bank_statements) fn clerk(&self, stored: Option<u128>) -> BuyerId {
        BuyerId(stored.unwrap_or(self.house.0))
    }

    /// Runs `work` on the pool for long calculations.
    pub(in crate::bank_statements) async fn calculate<T: Send + 'static>(
        &self,
        work: impl FnOnce(&Self) -> Result<T, Problem> + Send + 'static,
    ) -> Result<T, Problem> {
        let books = self.clone();
        self.context.calculations.run(None, move || work(&books)).await?
    }

    pub(in crate::bank_statements) fn account(&self) -> Result<BankAccount, Problem> {
        let account = read_catalogue(&*self.context.backend, |catalogue| {
            catalogue.house(self.house)?.bank_account.clone()
        });
        let detail = "enter the bank account in the profile of the house first";
        account.ok_or_else(|| Problem::new(Code::BANK_ACCOUNT_MISSING, detail))
    }

    pub(in crate::bank_statements) fn id_of(&self, name: &str) -> u128 {
        let name = format!("{} {name}", self.house.0);
        self.context.config.people.bank_record_id(&name)
    }

    /// A keyed hash that is never 0.
    pub(in crate::bank_statements) fn hash(&self, text: &str) -> u64 {
        (self.id_of(text) as u64).max(1)
    }

    /// [`Entry::subject`] of sorted references.
    pub(in crate::bank_statements) fn subject<'a>(&self, references: impl IntoIterator<Item = &'a str>) -> u64 {
        match String::from_iter(references) {
            none if none.is_empty() => 0,
            all => self.hash(&all),
        }
    }

    fn has_erased_mention(&self, entry: u128, count: u8) -> bool {
        (0..count).map(|number| mention_id(entry, number)).any(|id| {
            read_people(&*self.context.backend, |people, _| {
                let mention = people.bank_record(self.house, id);
                mention.is_some_and(|it| it.party.is_empty())
            })
        })
    }

    /// Whether the house has no records.
    pub(in crate::bank_statements) fn is_empty(&self) -> bool {
        self.page(0, 1).is_empty()
    }

    /// Whether a record of any kind has this id.
    pub(in crate::bank_statements) fn has(&self, id: u128) -> bool {
        read_people(&*self.context.backend, |people, _| {
            people.bank_record(self.house, id).is_some()
        })
    }

    fn page(&self, first: u128, count: usize) -> Vec<BankRecord> {
        read_people(&*self.context.backend, |people, _| {
            let records = people.bank_records_from((self.house, first));
            let records = records.take_while(|it| it.house == self.house);
            records.take(count).cloned().collect()
        })
    }

    /// Calls `visit` with every record of one kind, also the closed ones. It must not run on the threads of requests.
    pub(in crate::bank_statements) fn visit<T: Content>(
        &self,
        mut visit: impl FnMut(Record<T>) -> Result<(), Problem>,
    ) -> Result<(), Problem> {
        let mut next = Some(0);
        while let Some(first) = next {
            let page = self.page(first, RECORDS_PER_READ);
            next = page.last().and_then(|last| last.id.checked_add(1));
            for stored in &page {
                self.decrypt(stored)?.map_or(Ok(()), &mut visit)?;
            }
        }
        Ok(())
    }

    /// `None` also for a record of another kind.
    pub(in crate::bank_statements) fn get<T: Content>(&self, id: u128) -> Result<Option<Record<T>>, Problem> {
        let stored = read_people(&*self.context.backend, |people, _| {
            people.bank_record(self.house, id).cloned()
        });
        stored.map_or(Ok(None), |stored| self.decrypt(&stored))
    }

    pub(in crate::bank_statements) fn claim(&self, order: OrderId) -> Result<Record<OrderBankState>, Problem> {
        let id = self.id_of(&format!("order {}", order.0));
        let new = || Record::new(id, OrderBankState::default(), BankParty::default());
        Ok(self.get(id)?.unwrap_or_else(new))
    }

    /// Its `order` is `None` unless it is stored.
    pub(in crate::bank_statements) fn payer_link(
        &self,
        iban: &str,
        amount: Money,
    ) -> Result<Record<PayerLink>, Problem> {
        let id = self.id_of(&format!("payer {iban} {amount}"));
        let new = || Record::new(id, PayerLink, BankParty::default());
        Ok(self.get(id)?.unwrap_or_else(new))
    }

    pub(in crate::bank_statements) fn open<T: Content>(&self) -> Result<Vec<Record<T>>, Problem> {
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
        let party = if stored.party.is_empty() || self.has_erased_mention(stored.id, content.mentions()) {
            Some(BankParty::default())
        } else {
            open(&stored.party).and_then(|it| serde_json::from_slice(&it).ok())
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
    pub(in crate::bank_statements) fn next<T: Content>(&self, record: &mut Record<T>) -> BankRecord {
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
            party: if is_empty(&record.party) {
                Bytes::new()
            } else {
                seal(&serde_json::to_vec(&record.party).expect("parties are JSON"))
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
    pub(in crate::bank_statements) async fn save(
        &self,
        entry: Option<AuditEntry>,
        records: Vec<BankRecord>,
    ) -> Result<(), Problem> {
        if records.is_empty() {
            return Ok(());
        }
        let (context, command) = (&self.context, PeopleCommand::SaveBankRecords { records });
        let house = self.is_limited.then_some(self.house);
        let outcome = Box::pin(context.propose_for(house, entry, command)).await?;
        outcome
            .map(drop)
            .map_err(|why| rejections::people(why, context.backend.now()))
    }
}

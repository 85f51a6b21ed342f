//! One sale: the crowd joins, the draw is verified, and people buy in its order until the event is sold out.
//!
//! At the default admission rate people take their turns in that order too, but need ten minutes.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::{Duration, Instant};

use api_types::client::calls;
use api_types::events::{About, CreateRequest, QueueRequest, SaleRequest};
use api_types::live::AttentionKind;
use api_types::problem::Code;
use api_types::queue::{JoinAnswer, JoinQuery, QueueState, UnverifiedJoin};
use api_types::reserve::ReserveRequest;
use http_client::{Connection, Reply, bearer};
use ops::entropy::random_hex;

use super::crowd::{Account, LIMIT, Party};
use crate::bench::harness::{Error, Wait, ask, connections, draws, in_parts, send, send_raw, with_waiting_room};
use crate::bench::scalper::PRICE;
use crate::client::open_event::{self, OpenedEvent, rfc3339};
use crate::client::requests::{self, TicketLimits};
use crate::client::{Answer, Buyer, Repeat, api_adapter, now_ms};

pub(super) const SEATS: u32 = 300;
/// The benchmark opens the sale itself, when all people have joined.
const LOBBY: Duration = Duration::from_secs(86_400);
const STARTS_IN_MS: i64 = 30 * 86_400_000;
/// Admits the whole crowd at once.
const ADMIT_PER_MINUTE: u32 = 60_000;
const CONNECTIONS: usize = 8;
const TIMEOUT: Duration = Duration::from_secs(120);
const PAUSE: Duration = Duration::from_millis(250);
const ALERT_PAUSE: Duration = Duration::from_secs(2);
/// How long the alert is awaited after the last purchase. A review can be due up to 30 s after it.
const ALERT_WAIT: Duration = Duration::from_secs(40);

/// The result of one party in one sale.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Tally {
    /// Entries in the draw.
    pub(super) entries: u64,
    /// Entries that were not moved behind all others.
    pub(super) kept: u64,
    pub(super) seats: u64,
}

/// In the order of [`Party::ALL`].
type Tallies = [Tally; Party::ALL.len()];

#[derive(Clone, Debug, Default)]
pub(super) struct Outcome {
    pub(super) tallies: Tallies,
    /// Whether the live page had the alert about a large group before the draw.
    pub(super) has_group_alert: bool,
    /// From the first reservation until the last payment.
    pub(super) sold_out: Duration,
    /// From the first reservation until the live page had the fraud review's alert; `None` without one.
    pub(super) fraud_alert: Option<Duration>,
}

/// An account in the waiting room.
struct Entry<'a> {
    account: &'a Account,
    token: String,
    is_verified: bool,
}

struct Sale {
    node: SocketAddr,
    event: OpenedEvent,
}

/// A sale whose fraud alert may still come.
pub(super) struct SoldOut {
    sale: Sale,
    start: Instant,
    outcome: Outcome,
}

pub(super) async fn sell(node: SocketAddr, crowd: &[&Account], verify_at_turn: bool) -> Result<SoldOut, Error> {
    let (sale, mut outcome) = (Sale::create(node, verify_at_turn).await?, Outcome::default());
    let mut connections = sale.connections();
    let entries = in_parts(&mut connections, crowd, async |connection, account| {
        sale.enter(connection, account, verify_at_turn).await
    });
    let entries: Vec<_> = entries.await?.into_iter().flatten().collect();
    drop(connections);
    // The live page's figures are up to half a second old.
    tokio::time::sleep(Duration::from_secs(1)).await;
    outcome.has_group_alert = sale.has_alert(AttentionKind::LargeGroup).await?;
    let queue = sale.draw(entries).await?;
    outcome.tallies = sale.count_entries(&queue).await?;
    let turns = sale.admit(&queue).await?;

    let start = Instant::now();
    let purchases = async {
        for (entry, count) in &turns {
            let seats = sale.buy(entry, *count).await?;
            outcome.tallies[entry.account.party as usize].seats += seats;
        }
        Ok::<_, Error>(start.elapsed())
    };
    let alert = async {
        outcome.fraud_alert = Some(sale.await_fraud_alert(start).await?);
        Ok::<_, Error>(())
    };
    outcome.sold_out = tokio::select! {
        sold_out = purchases => sold_out?,
        // The purchases continue after an alert.
        Err(error) = alert => return Err(error),
    };
    let sold: u64 = outcome.tallies.iter().map(|it| it.seats).sum();
    if sold != u64::from(SEATS) {
        return Err(Error::Failed(format!("{sold} of {SEATS} seats were sold")));
    }
    Ok(SoldOut { sale, start, outcome })
}

impl SoldOut {
    /// Waits for the fraud alert, unless the sale has had it.
    pub(super) async fn outcome(mut self) -> Result<Outcome, Error> {
        if self.outcome.fraud_alert.is_none() {
            let alert = tokio::time::timeout(ALERT_WAIT, self.sale.await_fraud_alert(self.start));
            self.outcome.fraud_alert = alert.await.ok().transpose()?;
        }
        Ok(self.outcome)
    }
}

impl Sale {
    async fn create(node: SocketAddr, verify_at_turn: bool) -> Result<Self, Error> {
        let limits = TicketLimits {
            per_order: LIMIT.into(),
            per_buyer: LIMIT.into(),
        };
        // General admission leaves no single seats between orders.
        let section = requests::standing_section("Floor".to_owned(), SEATS, PRICE);
        let event = requests::event_on_fewest_shards("Rush", "Bench", 600, limits, vec![section]);
        let event = CreateRequest {
            queue: Some(QueueRequest {
                verify_at_turn,
                ..requests::waiting_room(ADMIT_PER_MINUTE)
            }),
            about: Some(About {
                starts_at: Some(rfc3339(now_ms() + STARTS_IN_MS)),
                ..About::default()
            }),
            ..with_waiting_room(event, LOBBY, ADMIT_PER_MINUTE)
        };
        // The fraud review reads all events of a house, and would find the same buyers in every draw.
        let organizer = random_hex(8);
        let event = open_event::submit_as(&[node], &organizer, &event).await?;
        let sale = Self { node, event };
        sale.await_room("lobby").await?;
        Ok(sale)
    }

    /// Each step opens its own, because the node closes idle ones while other sales keep it busy.
    fn connections(&self) -> Vec<Connection> {
        connections(&[self.node], CONNECTIONS)
    }

    fn organizer(&self) -> Buyer {
        let header = self.event.organizer_header.clone();
        Buyer::new(self.node, header, &self.event.id).repeating()
    }

    async fn await_room(&self, state: &str) -> Result<(), Error> {
        let (mut organizer, wait) = (self.organizer(), Wait::new(TIMEOUT, PAUSE));
        let call = calls::queue_document(&self.event.id);
        loop {
            let answer = organizer.call(&call).await;
            if answer.of(&call).is_some_and(|room| room.state == state) {
                return Ok(());
            }
            let last = Error::refused("the waiting room", &answer);
            wait.pause_or(last).await?;
        }
    }

    async fn has_alert(&self, kind: AttentionKind) -> Result<bool, Error> {
        let call = calls::event_live(&self.event.id);
        let live = ask(&mut self.organizer(), &call, "the live page").await?;
        Ok(live.attention.iter().any(|alert| alert.kind == kind))
    }

    /// Returns the time since `start`. It has no deadline.
    async fn await_fraud_alert(&self, start: Instant) -> Result<Duration, Error> {
        while !self.has_alert(AttentionKind::SuspiciousOrders).await? {
            tokio::time::sleep(ALERT_PAUSE).await;
        }
        Ok(start.elapsed())
    }

    /// Joins without a sign-in where that is allowed. `None` if another spelling of the mailbox has joined.
    async fn enter<'a>(
        &self,
        connection: &mut Connection,
        account: &'a Account,
        verify_at_turn: bool,
    ) -> Result<Option<Entry<'a>>, Error> {
        let mut is_verified = !verify_at_turn;
        let mut answer = self.join(connection, account, is_verified).await?;
        if !is_verified && answer.is_refused_with(Code::QUEUE_FULL) {
            is_verified = true;
            answer = self.join(connection, account, is_verified).await?;
        }
        if answer.is_refused_with(Code::MAILBOX_JOINED) {
            return Ok(None);
        }
        Ok(Some(Entry {
            account,
            token: queue_token(&answer)?,
            is_verified,
        }))
    }

    async fn join(&self, connection: &mut Connection, account: &Account, is_signed_in: bool) -> Result<Answer, Error> {
        let (event_id, email) = (self.event.id.clone(), account.email.clone());
        let unverified = calls::queue_join_unverified(&UnverifiedJoin {
            event_id: event_id.clone(),
            email,
        });
        let signed_in = calls::queue_join().query(&JoinQuery { event_id, code: None });
        let request = if is_signed_in {
            api_adapter::request(&signed_in, &account.bearer)
        } else {
            api_adapter::request(&unverified, "")
        };
        let read = |reply: &Reply<'_>| {
            let (status, body) = (reply.status, reply.body.to_vec());
            Some(Answer { status, body })
        };
        send_raw(Repeat::Unavailable, connection, &request, "a join", read).await
    }

    /// Opens the sale, and returns the entries in the order of their positions.
    async fn draw<'a>(&self, entries: Vec<Entry<'a>>) -> Result<Vec<Entry<'a>>, Error> {
        let open = SaleRequest {
            action: Some("open".to_owned()),
            ..SaleRequest::default()
        };
        let open = calls::sale_change(&self.event.id, &open);
        ask(&mut self.organizer(), &open, "the opening").await?;
        self.await_room("open").await?;
        let call = calls::queue_status();
        let connections = &mut self.connections();
        let positions = in_parts(connections, &entries, async |connection, entry| {
            let status = send(connection, &call, &bearer(&entry.token), "a poll").await?;
            let position = status.queue_position;
            position.ok_or_else(|| Error::missing("a position"))
        });
        let mut queue = BTreeMap::new();
        // Unverified joins with the spellings of one mailbox get the same entry.
        let may_share = |it: &Entry<'_>| it.account.party == Party::Reseller && !it.is_verified;
        for (position, entry) in positions.await?.into_iter().zip(entries) {
            if let Some(other) = queue.insert(position, entry)
                && !(may_share(&other) && may_share(&queue[&position]))
            {
                return Err(Error::Failed("two people have one position".to_owned()));
            }
        }
        let count = queue.len() as u64;
        if queue.keys().copied().eq(1..=count) {
            Ok(queue.into_values().collect())
        } else {
            Err(Error::Failed(format!(
                "the {count} entries do not have the positions from 1 to {count}"
            )))
        }
    }

    /// Verifies the draw file, and counts each party's entries. The position of its first one is compared with the
    /// file.
    async fn count_entries(&self, queue: &[Entry<'_>]) -> Result<Tallies, Error> {
        let connection = &mut Connection::new(self.node);
        let people = queue.len() as u64;
        let file = draws::verify_file(connection, &self.event.id, people).await?;
        let mut tallies = Tallies::default();
        for (position, entry) in (0..).zip(queue) {
            let tally = &mut tallies[entry.account.party as usize];
            if tally.entries == 0 {
                let token = bearer(&entry.token);
                let proof = send(connection, &calls::queue_proof(), &token, "a proof").await?;
                draws::check_position(&file, &proof, position)?;
            }
            tally.entries += 1;
            tally.kept += u64::from(position < people - file.moved());
        }
        Ok(tallies)
    }

    /// Verifies the addresses of the people for whom seats are left, and waits for their admission. Returns them with
    /// their numbers of tickets. The last one takes what is left.
    async fn admit<'a>(&self, queue: &[Entry<'a>]) -> Result<Vec<(Entry<'a>, u8)>, Error> {
        let turns = queue.iter().scan(SEATS, |left, entry| {
            let count = u32::from(entry.account.party.tickets()).min(*left);
            *left -= count;
            (count > 0).then_some((entry, count as u8))
        });
        let turns: Vec<_> = turns.collect();
        let connections = &mut self.connections();
        let turns = in_parts(connections, &turns, async |connection, &(entry, count)| {
            let token = if entry.is_verified {
                entry.token.clone()
            } else {
                queue_token(&self.join(connection, entry.account, true).await?)?
            };
            let entry = Entry {
                account: entry.account,
                token,
                is_verified: true,
            };
            Ok((entry, count))
        });
        let turns = turns.await?;
        let (last, _) = turns.last().ok_or_else(|| Error::missing("a buyer"))?;
        let (call, token) = (calls::queue_status(), bearer(&last.token));
        let wait = Wait::new(TIMEOUT, PAUSE);
        while send(&mut connections[0], &call, &token, "a poll").await?.state() != QueueState::Admitted {
            wait.pause("the admission of the last buyer").await?;
        }
        Ok(turns)
    }

    /// Returns the number of tickets that were paid for.
    async fn buy(&self, entry: &Entry<'_>, count: u8) -> Result<u64, Error> {
        let (account, event) = (entry.account, &self.event.id);
        let mut buyer = Buyer::new(self.node, account.bearer.clone(), event).repeating();
        let wanted = ReserveRequest {
            queue_token: Some(entry.token.clone()),
            ..requests::best_seats(event, count)
        };
        let reserved = buyer.reserve(&wanted).await;
        let order = reserved.order();
        let order = order.ok_or_else(|| Error::refused("a reservation", &reserved))?;
        let paid = buyer.pay(&order, &account.card).await;
        match paid.payment() {
            Some(payment) if paid.status == 200 => Ok(payment.ticket_ids.len() as u64),
            _ => Err(Error::refused("a payment", &paid)),
        }
    }
}

fn queue_token(answer: &Answer) -> Result<String, Error> {
    match answer.read::<JoinAnswer>() {
        Some(joined) => Ok(joined.queue_token),
        None => Err(Error::refused("a join", answer)),
    }
}

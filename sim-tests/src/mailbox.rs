//! A simulated mail server. It is slow, refuses single mails and, for a while, every login, and loses answers after it
//! has accepted a mail. It never accepts the addresses of one domain.
//!
//! Its mails survive all nodes.

use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use futures::future::BoxFuture;
use ledger::OrderId;
use mail::{Attachment, MailAnswer, MailTransport, Message, Obstacle};
use tokio::time::Instant;

use crate::scenario::Scenario;
use crate::seed::Stream;

/// Its addresses are valid, and are refused also after the faults have ended.
pub const REFUSED_DOMAIN: &str = "refused.example";
/// Percentage of mails that are refused for now, and of accepted ones whose answer is lost, until the run heals.
const FAULT_PERCENT: u64 = 20;
/// Percentage of mails after which every login is refused for a while, as after a changed password.
const LOCKED_PERCENT: u64 = 2;
const LOCKED_MS_MAX: u64 = 20_000;
/// From the arrival of a mail to the answer.
const ANSWER_MS_MAX: u64 = 30;

pub struct Mailbox {
    /// The newest code for signing in, by address.
    codes: Mutex<BTreeMap<String, String>>,
    /// The token in the newest link of a transfer, by address.
    transfers: Mutex<BTreeMap<String, String>>,
    /// The texts of the mails with tickets, by address.
    with_tickets: Mutex<BTreeMap<String, Vec<String>>>,
    /// The `Message-ID` and the address of every mail that has arrived.
    ids: Mutex<Vec<(String, String)>>,
    has_faults: AtomicBool,
    locked_until: Mutex<Option<Instant>>,
    random: Stream,
}

impl Mailbox {
    pub fn new(scenario: &Scenario) -> Arc<Self> {
        Arc::new(Self {
            codes: Mutex::default(),
            transfers: Mutex::default(),
            with_tickets: Mutex::default(),
            ids: Mutex::default(),
            has_faults: AtomicBool::new(true),
            locked_until: Mutex::default(),
            random: Stream::new(scenario.entropy, "mailbox"),
        })
    }

    /// The code in the newest mail for signing in to an address; `None` if there is no such mail.
    pub fn code(&self, address: &str) -> Option<String> {
        let codes = self.codes.lock().expect("no holder of the lock panics");
        codes.get(address).cloned()
    }

    /// The token in the newest link of a transfer to an address.
    pub fn transfer(&self, address: &str) -> Option<String> {
        let transfers = self.transfers.lock().expect("no holder of the lock panics");
        transfers.get(address).cloned()
    }

    /// Whether a mail with tickets was sent to an address, and contains this text.
    pub fn has_tickets(&self, address: &str, text: &str) -> bool {
        let with_tickets = self.with_tickets.lock();
        let with_tickets = with_tickets.expect("no holder of the lock panics");
        let mut mails = with_tickets.get(address).into_iter().flatten();
        mails.any(|mail| mail.contains(text))
    }

    /// How many mails about an order have arrived, repetitions included.
    pub fn count_about(&self, order: OrderId) -> usize {
        let order = catalogue::text::id(order.0);
        let ids = self.ids.lock().expect("no holder of the lock panics");
        ids.iter().filter(|(id, _)| id.contains(&order)).count()
    }

    /// Whether a mail has arrived at an address, with this name in its `Message-ID`.
    pub fn has_mail(&self, address: &str, name: &str) -> bool {
        let ids = self.ids.lock().expect("no holder of the lock panics");
        ids.iter().any(|(id, to)| to == address && id.contains(name))
    }

    /// How many different announcements and reminders of events have arrived at an address. A repetition has the same
    /// `Message-ID`.
    pub fn count_letters(&self, address: &str) -> usize {
        let ids = self.ids.lock().expect("no holder of the lock panics");
        let own = ids.iter().filter(|(_, to)| to == address);
        let names = own.filter_map(|(id, _)| id.strip_prefix("letter.")?.split('.').next());
        names.collect::<std::collections::BTreeSet<_>>().len()
    }

    /// Ends all faults.
    pub fn heal(&self) {
        self.has_faults.store(false, Ordering::SeqCst);
    }

    fn is_faulty(&self) -> bool {
        self.has_faults.load(Ordering::SeqCst) && self.random.percent(FAULT_PERCENT)
    }

    /// Whether logins are refused at present.
    fn is_locked(&self) -> bool {
        if !self.has_faults.load(Ordering::SeqCst) {
            return false;
        }
        let mut locked = self.locked_until.lock().expect("no holder panics");
        if self.random.percent(LOCKED_PERCENT) {
            let time = Duration::from_millis(self.random.between(1_000, LOCKED_MS_MAX));
            *locked = Some(Instant::now() + time);
        }
        locked.is_some_and(|until| Instant::now() < until)
    }
}

/// A node's connection to the mail server.
pub struct SimMail {
    pub mailbox: Arc<Mailbox>,
    pub is_reachable: Box<dyn Fn() -> bool + Send + Sync>,
}

impl MailTransport for SimMail {
    fn send<'a>(&'a self, id: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        Box::pin(async move {
            match self.probe().await {
                Ok(()) => self.mailbox.send(id, message).await,
                Err(reason) => MailAnswer::Later {
                    obstacle: Obstacle::Connection,
                    reason,
                },
            }
        })
    }

    fn probe(&self) -> BoxFuture<'_, Result<(), String>> {
        let connected = (self.is_reachable)().then_some(());
        Box::pin(std::future::ready(
            connected.ok_or_else(|| "simulated: no route".to_owned()),
        ))
    }
}

impl Mailbox {
    fn send<'a>(&'a self, id: &'a str, message: &'a Message) -> BoxFuture<'a, MailAnswer> {
        Box::pin(async move {
            let refused = |obstacle, reason: &str| MailAnswer::Refused {
                obstacle,
                reason: reason.to_owned(),
            };
            tokio::time::sleep(Duration::from_millis(self.random.between(1, 300))).await;
            if self.is_locked() {
                return MailAnswer::Later {
                    obstacle: Obstacle::Login,
                    reason: "simulated: wrong password".to_owned(),
                };
            }
            if message.to.ends_with(REFUSED_DOMAIN) {
                // The reply to one address can look like any failure of the server.
                let obstacles = [
                    Obstacle::Refused,
                    Obstacle::Recipient,
                    Obstacle::Connection,
                    Obstacle::Login,
                    Obstacle::Sender,
                ];
                let obstacle = obstacles[self.random.below(5) as usize];
                return refused(obstacle, "simulated: 554 Transaction failed");
            }
            if self.is_faulty() {
                let obstacles = [Obstacle::Recipient, Obstacle::Refused, Obstacle::Connection];
                let reason = "simulated: try again".to_owned();
                return match obstacles[self.random.below(3) as usize] {
                    obstacle @ Obstacle::Connection => MailAnswer::Later { obstacle, reason },
                    obstacle => MailAnswer::Refused { obstacle, reason },
                };
            }
            // The subjects of mails about orders begin with a word.
            let first = message.subject.split(' ').next().unwrap_or_default();
            if first.parse::<u32>().is_ok() {
                let mut codes = self.codes.lock().expect("no holder of the lock panics");
                codes.insert(message.to.clone(), first.to_owned());
            }
            let mut words = message.text.split_whitespace();
            if let Some((_, token)) = words.find_map(|word| word.split_once("?transfer=")) {
                let mut transfers = self.transfers.lock().expect("no holder of the lock panics");
                let token = token.split('&').next().unwrap_or_default();
                transfers.insert(message.to.clone(), token.to_owned());
            }
            let is_ticket = |file: &Attachment| file.content_type == "application/pdf";
            if message.attachments.iter().any(is_ticket) {
                let mut with_tickets = self.with_tickets.lock().expect("no holder of the lock panics");
                let mails = with_tickets.entry(message.to.clone()).or_default();
                mails.push(message.text.clone());
            }
            self.ids
                .lock()
                .expect("no holder of the lock panics")
                .push((id.to_owned(), message.to.clone()));
            tokio::time::sleep(Duration::from_millis(self.random.below(ANSWER_MS_MAX))).await;
            if self.is_faulty() {
                refused(Obstacle::Connection, "simulated: the answer was lost")
            } else {
                MailAnswer::Sent
            }
        })
    }
}

//! The daily email with a settlement as a mail source. An email is due while a recipient's `mailed_until` is before the
//! latest morning, so a new leader continues where the last one has stopped, and mornings that an outage has missed
//! become one email.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api_types::event_settlement::EventSettlement;
use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::backend::{BackendError, SYSTEM, read_catalogue, read_people};
use catalogue::settlement_mails::{Recipient, SettlementScope};
use catalogue::{CatalogueCommand, EventRecord, text};
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::BuyerId;
use locale::Language;
use locale::format::{fill, number, signed_price};
use mail::{DueMails, Lane, MailSource, Message, NoMessage, has_passed};
use people::HouseId;
use sale::accounts::news::link;
use sale::brand::Letterhead;
use sale::email::{Block, Email};
use sale::orders::credit_balances::Unspent;
use tokio::sync::OnceCell;

use super::files::{self, Format};
use super::mornings::{self, Morning};
use super::recipients::Contact;
use super::sheet::Sheet;
use super::{reader, tour};
use crate::texts::SettlementTexts;

const MINUTE_MS: u64 = 60_000;
/// The least time between two mornings of a recipient. A change of the time zone would otherwise repeat a day's email.
const PAUSE_MS: u64 = 12 * 60 * MINUTE_MS;
/// How long the emails of an event without a date continue after their list was saved.
const UNDATED_MS: u64 = 30 * 24 * 60 * MINUTE_MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MailId {
    scope: SettlementScope,
    morning: Morning,
    person: BuyerId,
}

pub struct SettlementMails {
    context: Context,
    due: Mutex<Due>,
}

/// The worker looks at its source after every entry of the system group, which is too often to calculate all mornings.
#[derive(Default)]
struct Due {
    /// The catalogue's revision and the minute for which `ids` hold.
    read_at: Option<(u64, u64)>,
    ids: Vec<MailId>,
    /// The orders are read once for all recipients.
    figures: BTreeMap<(SettlementScope, Morning), Arc<OnceCell<EventSettlement>>>,
}

impl SettlementMails {
    pub fn new(context: Context) -> Self {
        Self {
            context,
            due: Mutex::default(),
        }
    }

    fn present(&self) -> MutexGuard<'_, Due> {
        let (backend, now) = (&*self.context.backend, self.context.backend.now());
        let mut due = self.due.lock().unwrap_or_else(PoisonError::into_inner);
        let waiting = read_catalogue(backend, |catalogue| {
            let read_at = Some((catalogue.revision(), now.0 / MINUTE_MS));
            if std::mem::replace(&mut due.read_at, read_at) == read_at {
                return None;
            }
            let mut waiting = Vec::new();
            for (scope, recipients) in catalogue.settlement_mails() {
                let morning = mornings::latest(catalogue, scope, now);
                if let Some((morning, house)) = morning.zip(catalogue.settlement_house(scope)) {
                    let own = recipients.iter().filter(|it| it.mailed_until < morning.at);
                    waiting.extend(own.map(|it| (scope, house, morning, it.clone())));
                }
            }
            Some(waiting)
        });
        if let Some(waiting) = waiting {
            let Due { ids, figures, .. } = &mut *due;
            ids.clear();
            for (scope, house, mut morning, recipient) in waiting {
                morning.is_last |= self.has_ended(house, morning, &recipient);
                ids.push(MailId {
                    scope,
                    morning,
                    person: recipient.person,
                });
            }
            figures.retain(|key, _| ids.iter().any(|id| (id.scope, id.morning) == *key));
        }
        due
    }

    /// Whether an entry ends with this morning, even if its event goes on.
    fn has_ended(&self, house: u128, morning: Morning, recipient: &Recipient) -> bool {
        Contact::of(&self.context, recipient).is_some_and(|contact| {
            morning.is_undated && contact.saved_at + UNDATED_MS <= morning.at.0
                || contact.is_void(&self.context, house, recipient.person)
        })
    }

    async fn write(&self, id: MailId) -> Result<Message, NoMessage> {
        let (scope, backend) = (id.scope, &*self.context.backend);
        if !has_passed(backend, id.morning.at).await? {
            return Err(NoMessage::NotNow("this node's clock is ahead".to_owned()));
        }
        let (recipient, record) = read_catalogue(backend, |it| {
            let mut recipients = it.settlement_recipients(scope).iter();
            let night = || it.tour(scope.event).find(|it| !it.plan.is_phase());
            let record = it.event(scope.event).or_else(night);
            (recipients.find(|it| it.person == id.person).cloned(), record.cloned())
        });
        let (recipient, record) = recipient.zip(record).ok_or(NoMessage::NotWanted)?;
        let secret = || NoMessage::NotNow("it was encrypted with another `secret`".to_owned());
        let contact = Contact::of(&self.context, &recipient).ok_or_else(secret)?;
        if contact.is_void(&self.context, record.organizer, id.person) {
            return Err(NoMessage::NotWanted);
        }
        let written = self.message_to(id, &record, contact).await;
        written.map_err(|problem| NoMessage::NotNow(problem.detail().to_owned()))
    }

    async fn message_to(&self, id: MailId, record: &EventRecord, contact: Contact) -> Result<Message, Problem> {
        let context = &self.context;
        let figures = self
            .present()
            .figures
            .entry((id.scope, id.morning))
            .or_default()
            .clone();
        let read = || async {
            if id.scope.is_tour {
                tour::read(context, record, |_| true).await
            } else {
                reader::read(context, id.scope.event, &mut Unspent::default()).await
            }
        };
        let mut view = figures.get_or_try_init(read).await?.clone();
        // The names of promo codes are internal, and can hint at the codes.
        for row in view
            .groups
            .iter_mut()
            .chain(&mut view.extras)
            .flat_map(|it| &mut it.rows)
        {
            row.discount = row.discount.is_some().then(String::new);
        }
        let language = Language::parse(&contact.language).unwrap_or_default();
        let letterhead = Letterhead::of_event(context, record, language);
        let stop = link::settlements_url(context, HouseId(record.organizer), id.person);
        let email = email(&view, id.morning, language, stop.clone());
        let message = letterhead.message(contact.email, &email);
        let write = move || {
            let files = [Format::Pdf, Format::Xlsx].map(|it| files::write(it, &view, language));
            files.into_iter().collect::<Result<Vec<_>, _>>()
        };
        let attachments = context.calculations.run(None, write).await??;
        Ok(Message {
            attachments,
            unsubscribe: Some(stop),
            ..message
        })
    }
}

/// `stop` is the recipient's unsubscribe link.
fn email(view: &EventSettlement, morning: Morning, language: Language, stop: String) -> Email {
    let (t, sheet) = (SettlementTexts::of(language), Sheet::new(view, language));
    let name = sheet.whole_subject();
    let [sold, capacity] = [view.admissions.sold, view.admissions.capacity].map(|it| number(language, it.into()));
    let [gross, net, rest] = [view.total.gross, view.total.net, view.net_after_chargebacks()]
        .map(|it| signed_price(language, it.into(), &view.currency));
    // Where areas share places, the capacity depends on which of them sell.
    let sold = if view.has_shared_places() || !view.days.is_empty() {
        sold
    } else {
        fill(t.mail_sold_of, &[&sold, &capacity])
    };
    let mut figures = vec![fill(t.mail_figures, &[&sold, &gross, &net])];
    figures.extend((rest != net).then(|| format!("{}: {rest}.", t.net_after_chargebacks)));
    figures.push(t.mail_files.to_owned());
    let mut details = vec![Block::Text(sheet.source)];
    if morning.is_last {
        details.push(Block::Text(t.mail_last.to_owned()));
    } else {
        details.push(Block::Text(t.mail_next.to_owned()));
        details.push(Block::Link {
            label: t.mail_stop.to_owned(),
            plain: format!("{}: {stop}", t.mail_stop),
            url: stop,
        });
    }
    Email {
        subject: fill(t.mail_subject, &[&name]),
        headline: t.title.to_owned(),
        lead: format!("{name}\n\n{}", figures.join(" ")),
        details,
        reason: fill(t.mail_why, &[&view.seller]),
        ..Email::default()
    }
}

impl MailSource for SettlementMails {
    type Id = MailId;

    const LANE: Lane = Lane::Bulk;

    fn group(&self) -> u16 {
        SYSTEM.0
    }

    fn due(&self, max: usize, is_wanted: &dyn Fn(&MailId) -> bool) -> DueMails<MailId> {
        let applied = read_people(&*self.context.backend, |_, freshness| freshness.index);
        let ids = self.present().ids.iter().copied().filter(is_wanted).take(max).collect();
        DueMails {
            ids,
            waiting: 0,
            applied,
        }
    }

    fn is_due(&self, id: &MailId) -> bool {
        self.present().ids.contains(id)
    }

    fn message(&self, id: MailId) -> BoxFuture<'_, Result<Message, NoMessage>> {
        self.write(id).boxed()
    }

    fn name(&self, id: &MailId) -> String {
        let subject = if id.scope.is_tour { "tour" } else { "event" };
        let (event, person) = (text::id(id.scope.event.0), id.person.0 as u64);
        format!("settlement.{subject}.{event}.{}.{person:x}", id.morning.at.0)
    }

    fn record(&self, finished: Vec<(MailId, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        async move {
            for (id, _) in finished {
                let command = CatalogueCommand::RecordSettlementMailed {
                    scope: id.scope,
                    person: id.person,
                    morning: id.morning.at.plus_ms(PAUSE_MS),
                    is_last: id.morning.is_last,
                };
                let deadline = self.context.config.limits.deadline;
                let committed = self.context.backend.propose_own_change(command, deadline).await?;
                if let Err(why) = committed.outcome.map_err(rejections::catalogue) {
                    tracing::warn!(why = why.detail(), "a settlement's email was not recorded as sent");
                }
            }
            Ok(())
        }
        .boxed()
    }

    fn changed(&self, applied: u64) -> BoxFuture<'_, ()> {
        self.context.backend.changed(SYSTEM, applied)
    }
}

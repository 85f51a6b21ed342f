//! The daily email with a settlement as a mail source. An email is due while a recipient's `mailed_until` is before the latest morning,
//! so a new leader continues where the last one has stopped, and mornings that an outage has missed become one email.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use api_types::event_settlement::EventSettlement;
use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::backend::{BackendError, SYSTEM, read_catalogue, read_people};
use catalogue::settlement_mails::SettlementScope;
use catalogue::{CatalogueCommand, EventRecord, text};
use futures::FutureExt;
use futures::future::BoxFuture;
use ledger::BuyerId;
use locale::Language;
use locale::format::{fill, number, signed_price};
use mail::{DueMails, Lane, MailSource, Message, NoMessage, has_passed};
use sale::brand::Letterhead;
use sale::email::{Block, Email};
use tokio::sync::OnceCell;

use super::files::{self, Format};
use super::mornings::{self, Morning};
use super::recipients::Contact;
use super::sheet::Sheet;
use super::{reader, tour};
use crate::texts::SettlementTexts;

const MINUTE_MS: u64 = 60_000;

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
        read_catalogue(backend, |catalogue| {
            let read_at = Some((catalogue.revision(), now.0 / MINUTE_MS));
            if std::mem::replace(&mut due.read_at, read_at) == read_at {
                return;
            }
            let Due { ids, figures, .. } = &mut *due;
            ids.clear();
            for (scope, recipients) in catalogue.settlement_mails() {
                if let Some(morning) = mornings::latest(catalogue, scope, now) {
                    let waiting = recipients.iter().filter(|it| it.mailed_until < morning.at);
                    ids.extend(waiting.map(|it| MailId {
                        scope,
                        morning,
                        person: it.person,
                    }));
                }
            }
            figures.retain(|key, _| ids.iter().any(|id| (id.scope, id.morning) == *key));
        });
        due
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
            (
                recipients.find(|it| it.person == id.person).cloned(),
                record.cloned(),
            )
        });
        let (recipient, record) = recipient.zip(record).ok_or(NoMessage::NotWanted)?;
        let secret = || NoMessage::NotNow("it was encrypted with another `secret`".to_owned());
        let contact = Contact::of(&self.context, &recipient).ok_or_else(secret)?;
        let written = self.message_to(id, &record, contact).await;
        written.map_err(|problem| NoMessage::NotNow(problem.detail().to_owned()))
    }

    async fn message_to(
        &self,
        id: MailId,
        record: &EventRecord,
        contact: Contact,
    ) -> Result<Message, Problem> {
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
                reader::read(context, id.scope.event).await
            }
        };
        let view = figures.get_or_try_init(read).await?.clone();
        let language = Language::parse(&contact.language).unwrap_or_default();
        let letterhead = Letterhead::of_event(context, record, language);
        let message = letterhead.message(contact.email, &email(&view, id.morning, language));
        let write = move || {
            let files = [Format::Pdf, Format::Xlsx].map(|it| files::write(it, &view, language));
            files.into_iter().collect::<Result<Vec<_>, _>>()
        };
        let attachments = context.calculations.run(None, write).await??;
        Ok(Message {
            attachments,
            ..message
        })
    }
}

fn email(view: &EventSettlement, morning: Morning, language: Language) -> Email {
    let (t, sheet) = (SettlementTexts::of(language), Sheet::new(view, language));
    let name = format!("{}{}", sheet.subject.0, sheet.subject.1);
    let [sold, capacity] =
        [view.admissions.sold, view.admissions.capacity].map(|it| number(language, it.into()));
    let [gross, net] = [view.total.gross, view.total.net]
        .map(|it| signed_price(language, it.into(), &view.currency));
    let next = if morning.is_last {
        t.mail_last
    } else {
        t.mail_next
    };
    Email {
        subject: fill(t.mail_subject, &[&name]),
        headline: t.title.to_owned(),
        lead: format!(
            "{name}\n\n{}",
            fill(t.mail_figures, &[&sold, &capacity, &gross, &net])
        ),
        details: vec![Block::Text(sheet.source), Block::Text(next.to_owned())],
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
        let ids = self
            .present()
            .ids
            .iter()
            .copied()
            .filter(is_wanted)
            .take(max)
            .collect();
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
        format!(
            "settlement.{subject}.{event}.{}.{person:x}",
            id.morning.at.0
        )
    }

    fn record(&self, finished: Vec<(MailId, bool)>) -> BoxFuture<'_, Result<(), BackendError>> {
        async move {
            for (id, _) in finished {
                let command = CatalogueCommand::RecordSettlementMailed {
                    scope: id.scope,
                    person: id.person,
                    morning: id.morning.at,
                    is_last: id.morning.is_last,
                };
                let deadline = self.context.config.limits.deadline;
                let committed = self
                    .context
                    .backend
                    .propose_own_change(command, deadline)
                    .await?;
                if let Err(why) = committed.outcome.map_err(rejections::catalogue) {
                    tracing::warn!(
                        why = why.detail(),
                        "a settlement's email was not recorded as sent"
                    );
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

//! The email to a house's admins about a webhook that has stopped without their decision.
//!
//! The catalogue records the report after the emails are in the outbox, so only a change of the leader in between
//! repeats them.

use std::collections::BTreeSet;

use api_types::problem::Problem;
use base::{Context, rejections};
use catalogue::subscriptions::{State, Subscription, SubscriptionId};
use catalogue::{CatalogueCommand, text};
use ledger::BuyerId;
use locale::Language;
use locale::format::{fill, known};
use sale::email::{Block, Button, Email};

use super::receiver;
use crate::admin_mail;
use crate::texts::WebhookMailTexts;

#[derive(Default)]
pub(super) struct Reporter {
    /// Admins whose email is in the outbox, of reports that are not complete.
    queued: BTreeSet<(SubscriptionId, BuyerId)>,
}

impl Reporter {
    /// Reports the webhooks that are due. A failure is repeated by the next call.
    pub async fn report_all(&mut self, context: &Context) {
        if !context.config.shop.sends_mail {
            return;
        }
        let mut due = context.backend.subscriptions();
        due.retain(|_, one| !one.is_reported && has_stopped(context, one));
        self.queued.retain(|(id, _)| due.contains_key(id));
        for subscription in due.values() {
            if let Err(problem) = self.report(context, subscription).await {
                let error = problem.code().error;
                tracing::debug!(error, "a disabled webhook is reported later");
            }
        }
    }

    async fn report(&mut self, context: &Context, subscription: &Subscription) -> Result<(), Problem> {
        for person in admins(context, subscription) {
            if self.queued.contains(&(subscription.id, person)) {
                continue;
            }
            let write = |language| email(context, subscription, language);
            admin_mail::send(context, subscription.house, person, write).await?;
            self.queued.insert((subscription.id, person));
        }
        let command = CatalogueCommand::RecordWebhookReported {
            subscription: subscription.id,
            revision: subscription.revision,
        };
        let deadline = context.config.limits.deadline;
        let committed = context.backend.propose_own_change(command, deadline).await?;
        committed.outcome.map(drop).map_err(rejections::catalogue)
    }
}

fn has_stopped(context: &Context, subscription: &Subscription) -> bool {
    match subscription.settings.state {
        State::DisabledAfterFailures | State::DisabledByReceiver => true,
        State::Enabled => receiver::has_lost_its_admin(context, subscription),
        State::DisabledByMember => false,
    }
}

/// The people who may manage the webhook.
fn admins(context: &Context, subscription: &Subscription) -> Vec<BuyerId> {
    let (house, founder) = (subscription.house, subscription.settings.admin);
    let founder = founder.map(|admin| (admin.person, admin.is_staff));
    admin_mail::admins(context, house, founder.unwrap_or((BuyerId(house.0), true)))
}

fn email(context: &Context, subscription: &Subscription, language: Language) -> Email {
    let (t, settings) = (WebhookMailTexts::of(language), &subscription.settings);
    let id = text::id(subscription.id.0);
    let host = receiver::host(context, settings);
    let host = host.as_deref().unwrap_or(&id);
    let name = known(&settings.description).map_or(host.to_owned(), |it| format!("{it} ({host})"));
    let (cause, advice) = match settings.state {
        State::DisabledAfterFailures => (t.after_failures, t.repair),
        State::DisabledByReceiver => (t.by_receiver, t.repair),
        State::Enabled | State::DisabledByMember => (t.lost_admin, t.take_over),
    };
    let shop = context.config.shop.public_url.as_ref();
    let page = shop.map(|shop| format!("{shop}/organizer/house/webhooks/{id}"));
    let without_link = page.is_none().then_some(t.without_link);
    let details = without_link.into_iter().chain([t.ending]);
    Email {
        subject: fill(t.subject, &[host]),
        headline: t.headline.to_owned(),
        lead: format!("{} {cause} {advice}", fill(t.opening, &[&name])),
        button: page.map(|url| Button::introduced_by(t.open, url)),
        details: details.map(|it| Block::Text(it.to_owned())).collect(),
        reason: t.why.to_owned(),
        ..Email::default()
    }
}

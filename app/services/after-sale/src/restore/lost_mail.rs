//! The email to a buyer whose order was paid after the backup's cut.

use api_types::problem::Problem;
use base::people::profile::Profile;
use base::{Context, rejections};
use ledger::{BuyerId, EventId, Money};
use locale::format::{fill, price};
use people::PeopleCommand;
use sale::brand::Letterhead;
use sale::email::Email;
use sale::mails::outbox::{queue_mail, seal_email};
use sale::orders::recipient::recipient_of;
use sale::tickets::words::{dated_name, event_name, order_name};

use super::Returned;
use crate::texts::LostOrderTexts;

/// How long the email is worth sending.
const MAIL_MS: u64 = 14 * 86_400_000;

pub(super) struct LostBuyer {
    id: BuyerId,
    pub(super) profile: Profile,
    /// Known if the order was opened before the cut.
    event: Option<EventId>,
}

impl Returned {
    /// The buyer of a lost payment, according to the ledger or else the provider. `None` if the backup has no email
    /// address, or if another payment has paid the order.
    pub(super) fn lost_buyer(&self, context: &Context) -> Result<Option<LostBuyer>, Problem> {
        let order = self.order;
        let known = context.read(order.home(), |ledger, _| {
            match (ledger.order(order), ledger.closed_order(order)) {
                (Some(open), _) => (!open.was_paid()).then_some((open.buyer, Some(open.event))),
                (None, Some(closed)) => Some((closed.buyer, Some(closed.event))),
                (None, None) => Some((self.payment.buyer?, None)),
            }
        })?;
        let Some((id, event)) = known else {
            return Ok(None);
        };
        let profile = recipient_of(context, id, order)?.filter(|it| !it.email.is_empty());
        Ok(profile.map(|profile| LostBuyer { id, profile, event }))
    }

    /// Tells the buyer that the order is lost, and that `amount` goes back.
    pub(super) async fn inform_buyer(&self, context: &Context, amount: Money) -> Result<(), Problem> {
        let buyer = self.lost_buyer(context)?;
        let Some(LostBuyer { id, profile, event }) = buyer.filter(|_| context.config.shop.sends_mail) else {
            return Ok(());
        };
        let (language, order) = (profile.language, order_name(self.order));
        let t = LostOrderTexts::of(language);
        let amount = price(language, amount.0, &self.payment.currency);
        let email = |subject, lead| Email {
            subject,
            headline: t.headline.to_owned(),
            lead,
            ..Email::default()
        };
        let until = context.mail_expiry(MAIL_MS).await?;
        if let Some(record) = event.and_then(|it| context.backend.event(it)) {
            let email = email(
                fill(t.subject, &[&dated_name(&record, language)]),
                fill(t.text, &[&order, event_name(&record, language), &amount]),
            );
            let mail = seal_email(context, &record, language, profile.email, &email);
            return queue_mail(context, record.plan.event, id, mail, until).await;
        }
        let email = email(fill(t.subject, &[&order]), fill(t.without_event, &[&order, &amount]));
        let message = Letterhead::new(context, None, language).message(profile.email, &email);
        let command = PeopleCommand::SendMail {
            person: id,
            mail: message.seal(&context.config.people, context.random_bytes()),
            until,
        };
        let outcome = context.propose_for(None, None, command).await?;
        let now = context.backend.now();
        outcome.map(drop).map_err(|why| rejections::people(why, now))
    }
}

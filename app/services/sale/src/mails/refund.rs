//! Subjects and sentences of emails about returned tickets, refunds and failed payments. The amounts in these emails
//! are calculated from the order's postings in the journal.

use api_types::orders::currency;
use api_types::problem::Problem;
use base::Context;
use ledger::Money;
use ledger::mail::MailReason;
use locale::Message;
use locale::format::fill;

use super::latest_return::{LatestRefund, LatestReturn};
use super::letter::Opening;
use crate::orders::refund_notice::{RefundNotice, paragraph};
use crate::texts::HeadlineTexts;
use crate::tickets::words::{Words, dated_name};

/// The amounts of an order, from which an email's sentences about payments and refunds are written.
pub struct MailMoney<'a> {
    words: &'a Words<'a>,
    notice: RefundNotice,
    latest: LatestRefund,
    /// The tickets that were returned most recently, each as its zero-based index within the order.
    places: Vec<u8>,
    /// Name and date of the event for which the returned tickets were exchanged; `None` if they were not.
    exchanged_for: Option<String>,
}

impl<'a> MailMoney<'a> {
    pub fn of(context: &Context, words: &'a Words<'a>) -> Result<Self, Problem> {
        let order = words.order;
        let returned = LatestReturn::of(order);
        let (money, latest) = context.read(order.id.home(), |ledger, _| {
            let mut money = ledger.money_of(order);
            // A till's refund that was begun below cluster version 5 is owed only until the payment worker has seen it.
            if ledger.debts_of(order).is_empty() {
                money.owed = Money::ZERO;
            }
            // After an exchange, only the link shows that a debt comes from a refund that has failed.
            let cancelled = order.exchanged_from().map_or(Money::ZERO, |it| it.loss.cancelled);
            money.stuck += cancelled.min(money.owed);
            (money, returned.refund(&ledger.postings(order)))
        })?;
        let places = returned.places();
        let exchange = order.exchanges().last();
        let exchange = exchange.filter(|it| places.iter().any(|at| it.places.contains(*at)));
        let other = exchange.and_then(|it| context.backend.event(it.event));
        Ok(Self {
            words,
            notice: RefundNotice {
                language: words.profile.language,
                currency: currency(words.places.record()),
                order: words.order_name(),
                money,
            },
            latest,
            places,
            exchanged_for: other
                .filter(|_| words.for_buyer)
                .map(|it| dated_name(&it, words.profile.language)),
        })
    }

    /// The sentence that states the paid and the refunded amount. `None` if nothing was paid, or if the recipient is
    /// not the buyer.
    pub fn paid(&self) -> Option<String> {
        let (words, money) = (self.words, self.notice.money);
        let [paid, returned] = [money.paid, money.refunded()].map(|amount| words.amount(amount));
        let text = if money.refunded().is_zero() || self.notice.is_disputed() {
            fill(words.texts().paid, &[&paid])
        } else {
            fill(words.texts().paid_and_returned, &[&paid, &returned])
        };
        (money.paid.is_positive() && words.for_buyer).then_some(text)
    }

    /// Tells the buyer that the box office has used their credit, which a customer can ask for without signing in.
    pub fn credit_spent_at_office(&self) -> Option<String> {
        let words = self.words;
        let spent = words.order.credit()?.spent;
        let is_stated = spent.is_positive() && words.for_buyer && words.order.is_by_office();
        is_stated.then(|| fill(words.texts().credit_spent, &[&words.amount(spent)]))
    }

    /// Whether the recipient has paid the order's present price, and has got nothing back.
    pub fn is_paid_as_ordered(&self) -> bool {
        let (words, money) = (self.words, self.notice.money);
        let is_unchanged = self.places.is_empty() && money.refunded().is_zero();
        let is_paid = money.paid.is_positive() && money.paid == words.order.amount();
        words.for_buyer && is_unchanged && is_paid
    }

    /// Whether the order has other refunds than the latest one.
    pub fn has_earlier_refunds(&self) -> bool {
        self.notice.money.refunded() > self.latest.total()
    }

    /// The sentence that tells the holder of a transferred ticket that the refund goes to the buyer. `None` if nothing
    /// is refunded.
    pub fn for_holder(&self) -> Option<String> {
        let is_refunded = self.latest.total().is_positive() && !self.notice.is_disputed();
        is_refunded.then(|| self.words.texts().money_to_payer.to_owned())
    }

    /// Subject and first paragraph of the email about a cancelled event. The paragraph mentions the refund only if the
    /// order is already refunded; otherwise a second email reports the refund.
    pub fn cancelled(&self) -> Opening {
        let (words, t) = (self.words, self.words.texts());
        let money = if words.order.is_paid() {
            self.credit()
        } else {
            Some(self.refund())
        };
        let not_valid = (!words.is_donation()).then(|| t.not_valid.to_owned());
        let opening = paragraph([Some(words.with_cancel_reason(t.event_cancelled)), not_valid, money]);
        let headline = self.headlines().cancelled;
        Opening::new(self.subject(t.cancelled_subject), headline, opening)
    }

    /// Subject and first paragraph of the email about the order's latest return: which tickets are void, and how much
    /// is refunded.
    pub fn returned(&self, reason: MailReason) -> Opening {
        let (words, t, money) = (self.words, self.words.texts(), self.notice.money);
        let is_refunded = self.latest.total().is_positive() && !self.notice.is_disputed();
        let h = self.headlines();
        let (subject, headline, void) = match reason {
            _ if money.failed.is_positive() => (t.bounced_subject, h.bounced, t.void),
            MailReason::Resold => (t.resold_subject, h.resold, t.resold),
            _ if self.exchanged_for.is_some() => (t.exchanged_subject, h.exchanged, t.void),
            _ if money.owed.is_positive() => (t.owed_subject, h.owed, t.void),
            _ if is_refunded => (t.refund_subject, h.refund, t.void),
            _ => (t.returned_subject, h.returned, t.void),
        };
        let tickets = match self.places.as_slice() {
            [] if self.latest.replaces_credit => None,
            [] => is_refunded.then(|| t.amount_refunded.to_owned()),
            places => Some(fill(void, &[&words.names_of(places)])),
        };
        let exchanged = self
            .exchanged_for
            .as_ref()
            .map(|event| paragraph([Some(fill(t.exchanged, &[event])), self.notice.exchanged()]));
        let opening = paragraph([tickets, exchanged, Some(self.refund())]);
        Opening::new(self.subject(subject), headline, opening)
    }

    /// Extends an email's first paragraph with sentences about failed refunds and about money that is still owed to the
    /// buyer. If a refund has failed, the subject is replaced to say so. An email to anyone other than the buyer is not
    /// changed.
    pub fn with_open_refunds(&self, reason: MailReason, opening: Opening) -> Opening {
        if !self.words.for_buyer {
            return opening;
        }
        let (t, h) = (self.words.texts(), self.headlines());
        let (stuck, owed) = (self.notice.stuck(), self.notice.owed());
        let failure = match &stuck {
            Some(_) => Some((t.stuck_subject, h.stuck)),
            None => self.notice.is_abandoned().then_some((t.owed_subject, h.owed)),
        };
        // After a failed refund, a resent email drops its opening, which would promise the money once more.
        let text = (failure.is_none() || reason != MailReason::Again).then_some(opening.text);
        let (subject, headline) = match failure {
            Some((subject, headline)) => (self.subject(subject), headline.to_owned()),
            None => (opening.subject, opening.headline),
        };
        Opening::new(subject, headline, paragraph([text, stuck, owed]))
    }

    fn headlines(&self) -> &'static HeadlineTexts {
        HeadlineTexts::of(self.words.profile.language)
    }

    fn subject(&self, text: Message<1>) -> String {
        fill(text, &[&self.words.dated_name()])
    }

    /// Writes an email's sentences about the order's latest refund, any chargeback, and any store credit that was
    /// granted. Money that is still owed to the buyer is left out. For example, if the box office has paid out €20 of a
    /// refund of €50, the sentences state €20.
    fn refund(&self) -> String {
        let (words, t, latest) = (self.words, self.words.texts(), &self.latest);
        if !words.for_buyer {
            return self.for_holder().unwrap_or_default();
        }
        let mut paid_out = latest.office.saturating_sub(self.notice.money.owed);
        // A debt that a dispute has covered is neither owed nor paid out.
        if self.notice.is_disputed() {
            paid_out = paid_out.min(self.notice.money.paid_out);
        }
        paragraph([
            (latest.replaces_credit).then(|| t.credit_paid_out.to_owned()),
            self.notice.refunded(latest.online),
            paid_out
                .is_positive()
                .then(|| fill(t.paid_out, &[&words.amount(paid_out)])),
            self.notice.dispute(),
            self.credit(),
        ])
    }

    fn credit(&self) -> Option<String> {
        let words = self.words;
        let granted = words.order.credit()?.granted;
        let is_stated = granted.is_positive() && words.for_buyer;
        is_stated.then(|| fill(words.texts().credit, &[&words.amount(granted)]))
    }
}

//! Erasure of email addresses that a clerk has entered in place of the buyer's.
//!
//! Such an address is stored under the id of the order's buyer, so the people's store cannot find it for its owner. It
//! is found here by decrypting all of them, which also covers those of earlier releases. Few orders have one.

use api_types::problem::Problem;
use base::Context;
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_people};
use ledger::{BuyerId, EventId, OrderId, Timestamp};
use people::address::Address;
use people::{AccountKind, PeopleCommand};
use sale::orders::recipient::{MailTo, open_mail_to, stored_mail_to};
use sale::orders::reservation::is_by_clerk;

/// Files of orders that are read under one lock.
const PAGE_FILES: usize = 2_000;

pub struct CorrectedAddress {
    /// The person whose address it is.
    pub owner: BuyerId,
    pub order: OrderId,
    buyer: BuyerId,
    mail_to: MailTo,
    until: Timestamp,
}

/// Every stored [`MailTo`] in the local replica, with the key and the end of its order's file.
pub async fn sealed_records(context: &Context) -> Vec<((BuyerId, OrderId), Bytes, Timestamp)> {
    let (mut sealed, mut next) = (Vec::new(), Some((BuyerId(0), OrderId(0))));
    while let Some(from) = next {
        next = read_people(&*context.backend, |people, _| {
            let mut files = people.order_files_from(from);
            let page = files.by_ref().take(PAGE_FILES);
            let page = page.filter(|(_, file)| !file.mail_to.is_empty());
            sealed.extend(page.map(|(key, file)| (key, file.mail_to.clone(), file.until)));
            files.next().map(|(key, _)| key)
        });
        tokio::task::yield_now().await;
    }
    sealed
}

/// All corrected addresses in the local replica.
pub async fn all(context: &Context) -> Result<Vec<CorrectedAddress>, Problem> {
    let mut found = Vec::new();
    for ((buyer, order), sealed, until) in sealed_records(context).await {
        found.extend(open_mail_to(context, &sealed)?.and_then(|mail_to| {
            let address = Address::parse(&mail_to.email)?;
            Some(CorrectedAddress {
                owner: context.config.people.person_id(&address),
                order,
                buyer,
                mail_to,
                until,
            })
        }));
        tokio::task::yield_now().await;
    }
    Ok(found)
}

/// Erases the addresses of a person who is about to be erased.
pub(crate) async fn erase_of(context: &Context, owner: BuyerId) -> Result<(), Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    for address in all(context).await? {
        if address.owner == owner {
            address.erase(context).await?;
        }
    }
    Ok(())
}

/// The orders that a clerk has opened with the address of `buyer` by mistake, and has corrected since. Each has the
/// command that stores the correction again after `buyer` is erased, because it is deleted with the buyer's data.
pub(crate) fn of_other_customers(
    context: &Context,
    buyer: BuyerId,
) -> Result<Vec<(EventId, OrderId, PeopleCommand)>, Problem> {
    let files: Vec<(OrderId, Bytes, Timestamp)> = read_people(&*context.backend, |people, _| {
        let files = people.order_files_of(buyer);
        let files = files.filter(|(_, file)| !file.mail_to.is_empty());
        files.map(|(id, file)| (id, file.mail_to.clone(), file.until)).collect()
    });
    let mut commands = Vec::new();
    for (id, address, until) in files {
        let entered = stored_mail_to(context, &address)?;
        let owner = Address::parse(&entered.email).map(|it| context.config.people.person_id(&it));
        if (entered.is_erased || owner.is_some_and(|it| it != buyer))
            && let Some(order) = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?
            && is_by_clerk(context, &order)
        {
            let command = PeopleCommand::SetMailTo {
                person: buyer,
                order: id,
                address,
                until,
            };
            commands.push((order.event, id, command));
        }
    }
    Ok(commands)
}

/// Erases the addresses whose owners were erased after the entry: by an earlier release, below cluster version 6, or
/// after the backup from which this cluster was restored.
pub async fn erase_left_over(context: &Context) -> Result<(), Problem> {
    for address in all(context).await? {
        if address.is_left_over(context)? {
            address.erase(context).await?;
        }
    }
    Ok(())
}

impl CorrectedAddress {
    pub fn email(&self) -> &str {
        &self.mail_to.email
    }

    fn is_left_over(&self, context: &Context) -> Result<bool, Problem> {
        let (erased_at, has_account) = read_people(&*context.backend, |people, _| {
            let has_account = people.person(self.owner).is_some();
            (people.erased_at(self.owner), has_account)
        });
        let Some(erased_at) = erased_at else {
            return Ok(false);
        };
        if let Some(earlier_ms) = self.mail_to.after_erasure_ms {
            return Ok(erased_at.0 > earlier_ms);
        }
        // An earlier release has stored it, at an unknown time after the order was opened.
        let opened_at = context.read(self.order.home(), |ledger, _| {
            ledger.order(self.order).map(|order| order.opened_at())
        })?;
        Ok(!has_account && opened_at.is_none_or(|opened_at| opened_at <= erased_at))
    }

    /// Whether the box office has sold the order without an address, or to one whose owner has never signed in.
    fn is_of_customer(&self, context: &Context) -> Result<bool, Problem> {
        let activity = read_people(&*context.backend, |people, _| people.activity(self.buyer));
        let is_by_office = context.read(self.order.home(), |ledger, _| {
            let order = ledger.order(self.order);
            order.is_none_or(|order| order.is_by_office())
        })?;
        Ok(is_by_office && activity.is_none_or(|it| it.kind == AccountKind::Unclaimed))
    }

    /// Whether a clerk has entered the buyer's address too, so that it may be a stranger's.
    fn may_be_mistyped(&self, context: &Context) -> Result<bool, Problem> {
        let id = self.order;
        let order = context.read(id.home(), |ledger, _| ledger.order(id).cloned())?;
        let is_entered = match order {
            Some(order) => is_by_clerk(context, &order),
            None => read_people(&*context.backend, |it, _| it.customer(self.buyer, id).is_some()),
        };
        Ok(is_entered && self.owner != self.buyer)
    }

    async fn erase(&self, context: &Context) -> Result<(), Problem> {
        let (person, order) = (self.buyer, self.order);
        let erased = MailTo {
            is_erased: true,
            ..MailTo::default()
        };
        let may_be_mistyped = self.may_be_mistyped(context)?;
        let address = if may_be_mistyped {
            erased.seal(context)
        } else {
            Bytes::new()
        };
        if may_be_mistyped || self.is_of_customer(context)? {
            let command = PeopleCommand::EraseCustomer { person, order };
            context.propose_people(command).await?;
        }
        let command = PeopleCommand::SetMailTo {
            person,
            order,
            address,
            until: self.until,
        };
        context.propose_people(command).await.map(drop)
    }
}

//! The email address to which an order's mails go: the buyer's, or one that the box office has entered.

use std::collections::BTreeMap;

use api_types::problem::{Code, Problem};
use base::Context;
use base::people::profile::Profile;
use base::people::superseded::{PRESENT, Superseded};
use bytes::Bytes;
use catalogue::backend::{SYSTEM, read_people};
use ledger::command::CloseReason;
use ledger::orders::Order;
use ledger::{BuyerId, OrderId, Timestamp};
use locale::Language;
use people::OrderFile;
use people::address::Address;
use people::secrets::Purpose;
use serde::{Deserialize, Serialize};

use super::contact::order_contact;
use super::find::FoundOrder;

/// The email address that the box office has entered for an order, in its stored form. It lacks `Debug` to keep it out
/// of logs.
#[derive(Clone, Default, Serialize, Deserialize)]
pub struct MailTo {
    /// The email address that the box office has entered for the order. It can be empty, and the order's emails then go
    /// to the buyer's own address.
    pub email: String,
    #[serde(flatten, with = "locale::stored")]
    pub language: Language,
    /// The email addresses that the box office entered for the order before the current address. They are kept because
    /// documents that were already issued show them.
    #[serde(default, skip_serializing_if = "Superseded::is_empty")]
    pub earlier: Superseded<MailTo>,
    /// Used to detect whether the owner of this email address has had their personal data erased since the box office
    /// entered the address. The value is the time of the owner's last erasure before the address was entered, in
    /// milliseconds since 1970, or 0 if there was none. It is `None` in records that earlier releases wrote.
    #[serde(default)]
    pub after_erasure_ms: Option<u64>,
    /// The address of a clerk's order was erased with its owner. The buyer may be a stranger, and gets neither the
    /// order nor its emails.
    #[serde(default)]
    pub is_erased: bool,
    /// It is `None` in records of releases whose corrections left the codes valid.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub first_valid: Option<FirstValid>,
}

/// The first revision of each ticket's code that no wrong address has got. A ticket's key is the low 32 bits of its id,
/// so that the largest order fits into the record.
pub type FirstValid = BTreeMap<u32, u16>;

/// Reads the box office's data about an order, such as notes and a corrected email address, after the people's store
/// has caught up, so that it includes changes made through other nodes.
pub async fn order_file_of(context: &Context, buyer: BuyerId, order: OrderId) -> Result<OrderFile, Problem> {
    let deadline = context.config.limits.deadline;
    context.backend.catch_up(SYSTEM, deadline).await?;
    let file = read_people(&*context.backend, |people, _| people.order_file(buyer, order).cloned());
    Ok(file.unwrap_or_default())
}

/// Decrypts the email address that the box office has entered for an order. `None` if emails go to the buyer's own
/// address.
///
/// # Errors
/// Fails if the stored value cannot be decrypted or decoded.
pub fn open_mail_to(context: &Context, sealed: &[u8]) -> Result<Option<MailTo>, Problem> {
    let present = mail_to_at(context, sealed, PRESENT)?;
    Ok(Some(present).filter(|to| !to.email.is_empty()))
}

fn mail_to_at(context: &Context, sealed: &[u8], at: Timestamp) -> Result<MailTo, Problem> {
    let stored = stored_mail_to(context, sealed)?;
    Ok(stored.earlier.at(at).cloned().unwrap_or(stored))
}

impl MailTo {
    /// The value for [`OrderFile::mail_to`].
    pub fn seal(&self, context: &Context) -> Bytes {
        let plain = serde_json::to_vec(self).expect("an address can be written as JSON");
        let secrets = &context.config.people;
        secrets.seal(Purpose::MailTo, context.random_bytes(), &plain)
    }
}

pub fn stored_mail_to(context: &Context, sealed: &[u8]) -> Result<MailTo, Problem> {
    if sealed.is_empty() {
        return Ok(MailTo::default());
    }
    let plain = context.config.people.open(Purpose::MailTo, sealed);
    let address = plain.and_then(|plain| serde_json::from_slice(&plain).ok());
    address.ok_or_else(unreadable)
}

/// Decrypts [`OrderFile::mail_to`], and returns the email address that the box office has entered; `None` if there is
/// none.
pub fn corrected_address(context: &Context, sealed: &[u8]) -> Result<Option<String>, Problem> {
    Ok(open_mail_to(context, sealed)?.map(|to| to.email))
}

/// The address that the box office has entered for an order in place of the buyer's, according to the local replica.
pub fn corrected_recipient(context: &Context, order: &Order) -> Result<Option<Address>, Problem> {
    let sealed = sealed_mail_to(context, order.buyer, order.id);
    Ok(corrected_address(context, &sealed)?.and_then(|email| Address::parse(&email)))
}

/// Reads [`MailTo::is_erased`] of an order in the local replica.
pub(crate) fn is_recipient_erased(context: &Context, order: &Order) -> Result<bool, Problem> {
    let sealed = sealed_mail_to(context, order.buyer, order.id);
    Ok(stored_mail_to(context, &sealed)?.is_erased)
}

pub(super) fn sealed_mail_to(context: &Context, buyer: BuyerId, order: OrderId) -> Bytes {
    read_people(&*context.backend, |people, _| {
        let file = people.order_file(buyer, order);
        file.map(|file| file.mail_to.clone()).unwrap_or_default()
    })
}

/// Returns the buyer's own email address, for display to the house's staff.
///
/// Returns `None` for a cancelled or replaced reservation whose customer record was deleted. Falling back to the
/// buyer's profile would reveal to staff whether the address that they entered has an account.
pub fn own_address(context: &Context, found: &FoundOrder) -> Option<String> {
    let (buyer, order) = (found.buyer(), found.id());
    if let FoundOrder::Closed(closed) = found
        && matches!(closed.why, CloseReason::Cancelled | CloseReason::Refused)
    {
        read_people(&*context.backend, |it, _| it.customer(buyer, order).map(drop))?;
    }
    order_contact(context, buyer, order).map(|own| own.email)
}

/// The profile of an order's buyer, with the email address to which the order's emails go; `None` if there is no
/// address. It reads the local replica.
///
/// # Errors
/// The stored profile or address is damaged, or was encrypted with the secret of another cluster.
pub fn recipient_of(context: &Context, buyer: BuyerId, order: OrderId) -> Result<Option<Profile>, Problem> {
    recipient_at(context, buyer, order, PRESENT)
}

/// The recipient of an order's emails as of the time `at`, see [`recipient_of`].
pub(crate) fn recipient_at(
    context: &Context,
    buyer: BuyerId,
    order: OrderId,
    at: Timestamp,
) -> Result<Option<Profile>, Problem> {
    let entered = mail_to_at(context, &sealed_mail_to(context, buyer, order), at)?;
    if entered.is_erased {
        return Ok(None);
    }
    let corrected = Some(entered).filter(|to| !to.email.is_empty());
    let profile = context.order_profile_at(buyer, order, at)?;
    Ok(match (profile, corrected) {
        (Some(profile), Some(to)) => Some(Profile {
            email: to.email,
            ..profile
        }),
        (None, Some(to)) => Some(Profile::new(to.email, to.language)),
        (profile, None) => profile,
    })
}

/// Whether there is no email address to which the emails about an order could be sent.
pub fn lacks_address(context: &Context, buyer: BuyerId, order: OrderId) -> bool {
    matches!(recipient_of(context, buyer, order), Ok(None))
}

/// Whether the box office has served a customer without an email address, who expects no mail.
pub fn is_walk_in(context: &Context, order: &Order) -> bool {
    order.is_by_office() && lacks_address(context, order.buyer, order.id)
}

pub fn unreadable() -> Problem {
    tracing::error!("a note or an address cannot be decrypted; do all nodes have the same `secret`?");
    Problem::new(Code::INTERNAL, "a note or an address cannot be read")
}

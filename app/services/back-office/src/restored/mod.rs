//! The API of a restored shop: authorization, audit records and the translation of types. The work is done in
//! [`after_sale::restore`].
//!
//! The losses concern all houses, so only the shop's own admins have access.

pub mod view;

use after_sale::restore::{self, Decision, Refusal, Resume};
use api_types::problem::{Code, Problem};
use api_types::restore::{RestoreAnswer, RestoreAnswerKind, ResumeShopRequest};
use base::Context;
use base::auth::AuditContext;
use base::identity::Caller;
use catalogue::restores::RELEASE_RETURNS_ACTION;
use catalogue::text;

pub(crate) fn require_shop_admin(context: &Context, caller: &Caller) -> Result<(), Problem> {
    if context.is_shop_admin(caller) {
        Ok(())
    } else {
        Err(Problem::new(
            Code::ROLE_MISSING,
            "only an operator or an admin of the shop may do this",
        ))
    }
}

pub async fn decide(context: &Context, audit: AuditContext, id: &str, request: RestoreAnswer) -> Result<(), Problem> {
    require_shop_admin(context, &audit.caller)?;
    let order = text::parse_order(id).ok_or_else(sale::orders::unknown_order)?;
    let (decision, words) = match (request.answer, request.indexes) {
        (RestoreAnswerKind::RefundedTickets, indexes) => {
            let words = format!("refunded tickets {indexes:?}");
            let indexes: Result<_, _> = indexes.into_iter().map(u8::try_from).collect();
            let indexes = indexes.map_err(|_| Problem::field("indexes", "at most 255 each"))?;
            (Decision::RefundedTickets(indexes), words)
        }
        (_, indexes) if !indexes.is_empty() => {
            return Err(Problem::field("indexes", "only with `refunded_tickets`"));
        }
        (RestoreAnswerKind::PaidOut, _) => (Decision::PaidOut, "paid out".to_owned()),
        (RestoreAnswerKind::StillOwed, _) => (Decision::StillOwed, "still owed".to_owned()),
    };
    let home = context.router()?.order_home(order);
    home.ok_or_else(sale::orders::unknown_order)?;
    let about = format!("{}: {words}", text::id(order.0));
    let entry = audit.entry(context, "order.decide_restore", about);
    context.add_audit_entry(entry).await?;
    Box::pin(restore::decide(context, order, decision)).await
}

pub async fn resume(context: &Context, audit: AuditContext, request: ResumeShopRequest) -> Result<(), Problem> {
    require_shop_admin(context, &audit.caller)?;
    let seen = request.fingerprint.map(|it| u64::from_str_radix(&it, 16));
    let invalid = |_| Problem::field("fingerprint", "the `fingerprint` of the list");
    let options = Resume {
        force: request.force,
        accepts_unread: request.accept_unread,
        seen: seen.transpose().map_err(invalid)?,
    };
    let entry = audit.entry(context, RELEASE_RETURNS_ACTION, String::new());
    let resumed = Box::pin(restore::resume(context, entry, options)).await?;
    resumed.refusal.map_or(Ok(()), |it| Err(problem(it)))
}

fn problem(refusal: Refusal) -> Problem {
    let refused =
        |reason: &str, detail: &'static str| Problem::new(Code::RESUME_REFUSED, detail).with("reason", reason);
    match refusal {
        Refusal::OldShopAnswers { address } => {
            let detail = "the old shop still answers; stop it, or set `force`";
            refused("old_shop_answers", detail).with("address", address)
        }
        Refusal::OldShopSells => refused(
            "old_shop_sells",
            "the old shop has begun payments since the restore; stop it, and set `force`",
        ),
        Refusal::ProviderUnreachable => refused(
            "provider_unreachable",
            "a payment provider does not answer; try again, or set `accept_unread`",
        ),
        Refusal::ListChanged => refused("list_changed", "the list has changed; read it again"),
    }
}

//! Answers that staff enter or correct. Each is stored with the ticket's present holder, so that erasure reaches it.
//!
//! Unlike holders, staff can do so after the event has begun, and can leave required answers open.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

use api_types::orders::{AnswersRequest, AnswersView};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{AuditContext, Task};
use base::halls::Places;
use base::identity::Caller;
use catalogue::{EventRecord, text};
use ledger::BuyerId;
use ledger::orders::Order;
use ledger::outcome::OrderPhase;
use sale::orders::answers::names::{holder_of, of_holders};
use sale::orders::answers::stored::{answers_of, save_changes};
use sale::orders::answers::{StoredAnswers, apply_answers, catch_up_with_people, open_order, seats, view};
use sale::orders::corrections::report_correction;
use sale::orders::find_visible;
use sale::orders::own_sale::may_hand_out;

/// Changes the answers of a reserved or paid order. A change gets a line in the order's history.
pub async fn change(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: AnswersRequest,
) -> Result<AnswersView, Problem> {
    let (found, record) = find_visible(context, id, &caller, Task::Counter, true).await?;
    let may_change = may_hand_out(context, &caller, Task::Customers, &record, found.id());
    if !may_change.await? {
        return Err(context.rights(&caller).refusal(people::HouseId(record.organizer)));
    }
    let order = open_order(&found)?;
    if matches!(order.phase(), OrderPhase::Refunding | OrderPhase::Refunded) {
        return Err(Problem::new(Code::ORDER_OVER, "the order is refunded"));
    }
    let change = Change::read(context, &record, order, request).await?;
    if !change.by_holder.is_empty() {
        let action = if change.is_first {
            "order.first_answers"
        } else {
            "order.answers"
        };
        let entry = audit.entry(context, action, text::id(order.id.0));
        context.add_audit_entry(entry).await?;
        change.save(context, &record, order).await?;
    }
    // Also without a difference: this may be a repetition of a request that failed here.
    report_correction(context, order.id).await?;
    Ok(view(&Places::of(context, &record)?, order, &change.all))
}

/// A valid request, applied to the present answers.
struct Change {
    /// The answers of the order and of each ticket's holder.
    all: StoredAnswers,
    /// The records that change, before and after.
    by_holder: BTreeMap<BuyerId, [StoredAnswers; 2]>,
    /// Whether the order had no answers before.
    is_first: bool,
}

impl Change {
    async fn read(
        context: &Context,
        record: &EventRecord,
        order: &Order,
        request: AnswersRequest,
    ) -> Result<Self, Problem> {
        catch_up_with_people(context).await?;
        let before = of_holders(context, order)?;
        let mut all = before.clone();
        apply_answers(request, record, order, &mut all)?;
        let mut by_holder = BTreeMap::new();
        let unchanged = |holder: BuyerId| answers_of(context, holder, order.id).map(|it| [it.clone(), it]);
        if all.of_order() != before.of_order() {
            let mut own = unchanged(order.buyer)?;
            own[1].set_of_order(all.of_order());
            by_holder.insert(order.buyer, own);
        }
        for (leg, ordinal) in seats(order) {
            let answered = all.of_seat(leg, ordinal);
            if answered == before.of_seat(leg, ordinal) {
                continue;
            }
            let holder = holder_of(context, order, (leg, ordinal))?;
            let own = match by_holder.entry(holder) {
                Entry::Occupied(entry) => entry.into_mut(),
                Entry::Vacant(entry) => entry.insert(unchanged(holder)?),
            };
            own[1].set((leg, ordinal), answered.cloned().unwrap_or_default());
        }
        Ok(Self {
            all,
            by_holder,
            is_first: before.is_empty(),
        })
    }

    async fn save(&self, context: &Context, record: &EventRecord, order: &Order) -> Result<(), Problem> {
        for (holder, change) in &self.by_holder {
            save_changes(context, record, *holder, order.id, change.each_ref()).await?;
        }
        Ok(())
    }
}

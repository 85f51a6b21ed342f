//! The organizer's message to the people in a waiting room. It is stored with each event or phase that shows it,
//! because a front has only the records that it sells.

use api_types::problem::{Code, FieldCause, Problem};
use api_types::queue::{MESSAGE_CHARS_MAX, QueueMessageRequest};
use base::Context;
use base::auth::{AuditContext, Task};
use base::identity::Caller;
use base::text_fields::is_line;
use catalogue::{CatalogueCommand, EventRecord, RoomMessage, text};
use sale::events::tour::Members;

use crate::events::change::{no_correction, save_known};
use crate::events::production::catch_up;
use crate::queue_groups::authorized_room;

/// Posts, replaces or removes the message. Posting the present text again keeps its time.
///
/// # Errors
/// `QUEUE_NONE` without a waiting room. After any other error, only some rooms of a tour may have the message.
pub async fn set(
    context: &Context,
    caller: Caller,
    audit: AuditContext,
    id: &str,
    request: QueueMessageRequest,
) -> Result<(), Problem> {
    catch_up(context).await?;
    let record = authorized_room(context, &caller, id).await?;
    let message = read(context, &request.text)?;
    let mut rooms = vec![record.clone()];
    if request.whole_tour && record.plan.rules.tour.is_some() {
        let Members { nights, phases, .. } = Members::of(context, &record);
        for night in &nights {
            context.require(&caller, Task::Sale, night)?;
        }
        rooms = [phases, nights].concat();
    }
    rooms.retain(|it| it.plan.rules.queue.is_some());
    if rooms.is_empty() {
        let detail = "this event has no waiting room";
        return Err(Problem::new(Code::QUEUE_NONE, detail));
    }
    let command = |known: &EventRecord| {
        let before = known.details.room_message.as_ref();
        let is_same = before.map(|it| &it.text) == message.as_ref().map(|it| &it.text);
        let mut change = no_correction(known).change;
        change.details.room_message.clone_from(&message);
        Ok((!is_same).then(|| CatalogueCommand::ChangeDetails(Box::new(change))))
    };
    for room in rooms {
        let event = room.plan.event;
        let words = message.as_ref().map_or("", |it| &it.text);
        let about = format!("{} {words:?}", text::id(event.0));
        let entry = audit.entry(context, "queue.message", about);
        save_known(context, event, &entry, command).await?;
    }
    Ok(())
}

/// `None` for an empty text.
fn read(context: &Context, typed: &str) -> Result<Option<RoomMessage>, Problem> {
    let (text, max) = (Vec::from_iter(typed.split_whitespace()).join(" "), MESSAGE_CHARS_MAX);
    if text.is_empty() {
        return Ok(None);
    }
    if !is_line(&text, max) {
        return Err(Problem::invalid("text", FieldCause::TextInvalid { max }));
    }
    let posted_at = context.backend.now();
    Ok(Some(RoomMessage { text, posted_at }))
}

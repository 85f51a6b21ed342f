//! Restoring an archived event into a shard. The event's data arrives in pieces, which are buffered. When the last
//! piece arrives, the shard takes over all of the data or none of it.

use super::mark::MarkState;
use crate::ids::EventId;
use crate::outcome::{Acceptance, Outcome, Rejection};
use crate::part::{Part, RestoreEvent};
use crate::state::{Ledger, SliceCheck};

impl Ledger {
    /// Handles [`Command::RestoreEvent`](crate::Command::RestoreEvent): stages one piece of an archived event, and
    /// restores the event with the last piece.
    pub(crate) fn restore_piece(&mut self, piece: &RestoreEvent) -> Outcome {
        let (event, number, count) = (piece.event, piece.number as usize, piece.count);
        let mark = self.checked_mark(event)?;
        let mark = mark.filter(|mark| mark.seal == piece.seal);
        match mark.map(|mark| mark.state) {
            Some(MarkState::Dropped) => {}
            Some(MarkState::Open) => return Ok(Acceptance::EventRestoring { received: count }),
            Some(MarkState::Sealed) | None => return Err(Rejection::SealStale),
        }
        if piece.number >= count || !piece.parts.iter().all(Part::belongs_in_slice) {
            return Err(Rejection::Malformed);
        }
        let staged = self.archive.staged.get(&event).map_or(&[][..], Vec::as_slice);
        let usable = staged.iter().take_while(|it| it.count == count).count();
        if number > usable {
            let received = usable as u32;
            return Ok(Acceptance::EventRestoring { received });
        }
        let received = piece.number + 1;
        if received < count && staged.get(number) == Some(piece) {
            return Ok(Acceptance::EventRestoring { received });
        }
        // A check continues only while the staged parts stay the same.
        let appends = number == staged.len();
        let check = self.slice_checks.remove(&event);
        let check = check.filter(|it| appends && it.accepts(&piece.parts));
        let check = check.and_then(|it| it.advance(&piece.parts));
        if received == count {
            let staged = self.archive.staged.remove(&event).unwrap_or_default();
            let pieces = staged[..number].iter().chain([piece]);
            let merged = self.merge_slice(event, pieces.flat_map(|it| &it.parts), check);
            if merged.is_err() && !staged.is_empty() {
                self.archive.staged.insert(event, staged);
            }
            merged?;
            self.open_event(event, piece.seal);
        } else {
            // Other content begins the restore again from here.
            let staged = self.archive.staged.entry(event).or_default();
            staged.truncate(number);
            staged.push(piece.clone());
            // A fault is reported by the last piece, which then repeats the check.
            let may_begin = number == 0 || piece.parts.is_empty();
            let parts = staged.iter().flat_map(|it| &it.parts);
            let check = check.or_else(|| may_begin.then(|| SliceCheck::begin(event, parts))?);
            self.slice_checks.extend(check.map(|it| (event, it)));
        }
        Ok(Acceptance::EventRestoring { received })
    }

    /// `check` is that of these `parts`, if it has begun.
    fn merge_slice<'a>(
        &mut self,
        event: EventId,
        parts: impl Iterator<Item = &'a Part> + Clone,
        check: Option<SliceCheck>,
    ) -> Result<(), Rejection> {
        let slice = check
            .or_else(|| SliceCheck::begin(event, parts.clone()))
            .and_then(SliceCheck::finish)
            .filter(|slice| self.is_origin_of(slice))
            .ok_or(Rejection::Malformed)?;
        if parts.clone().any(|part| self.overlaps(part)) {
            return Err(Rejection::OrderExistsWithDifferentContent);
        }
        if self.take_over(slice, parts).is_err() {
            self.forget_event(event);
            return Err(Rejection::Malformed);
        }
        Ok(())
    }

    /// Whether the archived event data in `slice` can have come from this shard. The data must have this shard's id.
    /// Its cluster version and its latest hold generation must not be higher than those of this shard.
    fn is_origin_of(&self, slice: &Self) -> bool {
        let (own, other) = (self.seats.marks(), slice.seats.marks());
        self.shard == slice.shard
            && self.version >= slice.version
            && own.0 >= other.0
            && self.tickets.old_codes.generation == slice.tickets.old_codes.generation
    }

    /// Whether an order, leg or ticket in a part of an archived event has an id that this shard already uses. Ids do
    /// not collide in normal operation, so `true` indicates a bug in the code that has chosen an id.
    fn overlaps(&self, part: &Part) -> bool {
        let is_taken = |id| self.event_of_any_order(id).is_some() || self.payments.has_any(id);
        match part {
            Part::Orders(orders) => orders.iter().any(|it| is_taken(it.id)),
            Part::Legs(legs) => legs.iter().any(|it| self.seats.leg(it.key).is_some()),
            Part::Tickets(tickets) => tickets.iter().any(|it| self.tickets().get(it.id).is_some()),
            _ => false,
        }
    }
}

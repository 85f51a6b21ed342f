//! Details of an event: its description, dates, ticket types and other settings outside the ledger's plan.

use ledger::events::AfterSale;
use ledger::limits::EARLIER_TERMS_MAX;
use ledger::{SectionNo, Timestamp};

use super::blocks::NamedBlock;
use super::imported::ImportedPlaces;
use super::{AreaDetails, Day, DocumentId, DoorPlan, DoorRules, InvoiceFacts, PhaseAccess, Question, Tax};

/// See [`EventDetails::over_at`].
pub(crate) fn over_at(start: Option<Timestamp>, end: Option<Timestamp>) -> Option<Timestamp> {
    const ASSUMED_DURATION_MS: u64 = 24 * 3_600_000;
    end.or(start.map(|start| start.plus_ms(ASSUMED_DURATION_MS)))
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EventDetails {
    /// The hall, whose sections are the first ones of the event, in the same order. `None` for an event with
    /// rectangular sections.
    pub chart: Option<DocumentId>,
    pub picture: Option<DocumentId>,
    pub starts_at: Option<Timestamp>,
    /// When the event was to begin before `starts_at` was changed last. Since cluster version 4.
    pub previous_starts_at: Option<Timestamp>,
    /// The name before it was changed last; empty if it never was. Since cluster version 4, as the next two.
    pub previous_name: String,
    /// Venue, address and town in one line before one of them was changed last; empty if none ever was.
    pub previous_place: String,
    /// When the doors were to open before that was changed last.
    pub previous_doors_at: Option<Timestamp>,
    pub doors_at: Option<Timestamp>,
    /// Since cluster version 4.
    pub ends_at: Option<Timestamp>,
    /// The end of the sale if it is not the beginning of the event. Since cluster version 4.
    pub sale_ends_at: Option<Timestamp>,
    /// IANA name, for example `Europe/Berlin`. Empty: the zone is unknown, and times are shown in UTC.
    pub time_zone: String,
    pub town: String,
    /// Street and number.
    pub address: String,
    /// Markdown.
    pub description: String,
    /// Since cluster version 6.
    pub translations: Vec<super::TranslatedText>,
    /// Who sells the tickets.
    pub seller: String,
    /// Youngest age at which people get in; 0 for everybody.
    pub age_min: u8,
    /// When tickets can be returned, in words.
    pub refund_rules: String,
    /// In the order of their numbers. Empty: all tickets are alike.
    pub ticket_types: Vec<TicketType>,
    /// Whether people who have left may come in again. Since cluster version 4.
    pub re_entry: bool,
    /// Whether buyers who choose seats themselves may leave no single free one beside them. Since cluster version 4.
    pub no_single_seats: bool,
    /// Whether the codes of tickets change on their holders' phones. Since cluster version 4.
    pub changing_codes: bool,
    /// Doors that serve a part of the hall, or that have times of their own. Since cluster version 4.
    pub doors: Vec<DoorRules>,
    /// What the holder of each ticket is asked, in this order. Since cluster version 4.
    pub questions: Vec<Question>,
    /// `None`: invoices name no tax. Since cluster version 4, as the next one.
    pub tax: Option<Tax>,
    /// What stands on invoices of orders that were paid before a change, the oldest first.
    pub invoiced_before: Vec<InvoiceFacts>,
    /// The name of the house, or else of the shop, when the event or the house was saved last, for receipts that name
    /// no other seller. Empty if that was below cluster version 6.
    pub shop_name: String,
    /// What the rules of the sale say as well. Since cluster version 4.
    pub after_sale: AfterSale,
    /// The end of returns that the organizer has set. Since cluster version 5, as the next two.
    pub returns_end_at: Option<Timestamp>,
    /// Whether returns end by default when the doors open. Events that were created before version 5 allow them until
    /// they end.
    pub returns_end_with_doors: bool,
    /// The deadlines of orders that were bought before a change, the oldest first.
    pub earlier_deadlines: Vec<ReturnDeadline>,
    /// Names of the fields that the latest announced change has changed.
    pub changed: Vec<String>,
    /// The organizer's reason for the latest announced change, as plain text; empty without one. Since cluster
    /// version 7.
    pub change_reason: String,
    /// The oldest first. Since cluster version 8, as the next one.
    pub earlier_facts: Vec<super::EarlierFacts>,
    /// Whether ticket holders get an email on the day before the event.
    pub has_reminder: bool,
    /// The organizer's reason for the cancellation, as plain text; empty without one. Since cluster version 8.
    pub cancel_reason: String,
    /// Whether only the box office can change names after the purchase, and all buyers get their ticket codes only
    /// shortly before the doors open. The rest of the protection is in `questions` and `after_sale`. Since cluster
    /// version 8.
    pub has_resale_protection: bool,
    /// See [`crate::EventRecord::production`]. Since cluster version 5.
    pub production: Option<ProductionId>,
    /// See [`Self::is_listed`]. Since cluster version 6, as the next one.
    pub is_unlisted: bool,
    /// Its former slugs, which still lead to it, and then the present one.
    pub slugs: Vec<String>,
    /// Of a phase that not everybody may join. Since cluster version 6.
    pub access: Option<PhaseAccess>,
    /// Of a phase that was closed early: the nights' own sale still waits for its planned end. Since cluster version 8.
    pub delays_general_sale: bool,
    /// Since cluster version 6, as the next one.
    pub areas: Vec<AreaDetails>,
    pub days: Vec<Day>,
    /// Names and release times of blocked seats, which buyers do not see. Since cluster version 6.
    pub blocks: Vec<NamedBlock>,
    /// Sorted by section. Since cluster version 8.
    pub imported: Vec<ImportedPlaces>,
    /// Since cluster version 8.
    pub room_message: Option<RoomMessage>,
}

/// The organizer's message to the people in the waiting room of an event or a phase.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoomMessage {
    /// Plain text; never empty.
    pub text: String,
    pub posted_at: Timestamp,
}

/// Shared by the events of one house that are dates of the same show (ADR 0110).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ProductionId(pub u128);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TicketType {
    pub name: String,
    /// Only for people who come along with somebody on a wheelchair place, one for each such place.
    pub is_companion: bool,
    /// No longer sold; its tickets stay valid. Since cluster version 5, as the next one.
    pub is_retired: bool,
    /// The ordinary type of an event that was published without types. Invoices leave its name out, so that issued ones
    /// do not change.
    pub is_named_later: bool,
    /// The sections in which it is not sold, sorted. Since cluster version 6, as the next one.
    pub excluded: Vec<SectionNo>,
    /// Sold only with a ticket of a type without this condition, or to its holder.
    pub needs_adult: bool,
}

impl TicketType {
    pub fn is_sold_in(&self, section: SectionNo) -> bool {
        self.excluded.binary_search(&section).is_err()
    }

    pub fn set_sold_in(&mut self, section: SectionNo, is_sold: bool) {
        match self.excluded.binary_search(&section) {
            Ok(at) if is_sold => _ = self.excluded.remove(at),
            Err(at) if !is_sold => self.excluded.insert(at, section),
            _ => {}
        }
    }
}

/// The end of returns that an event has offered to its buyers for a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReturnDeadline {
    /// When it was replaced.
    pub until: Timestamp,
    pub allows_returns: bool,
    /// The time that the organizer had set. It moves with a rescheduled event. `None`: the default, by the event's
    /// present times.
    pub end: Option<Timestamp>,
}

impl EventDetails {
    pub(crate) fn translation_bytes(&self) -> usize {
        self.translations.iter().map(super::TranslatedText::bytes).sum()
    }

    /// Whether the ticket types of `before` keep their numbers and meaning, and the ordinary one stays on sale.
    pub(crate) fn keeps_ticket_types(&self, before: &Self) -> bool {
        let (after, before) = (&self.ticket_types, &before.ticket_types);
        let is_same = |(after, before): (&TicketType, &TicketType)| {
            after.name == before.name
                && after.is_companion == before.is_companion
                && after.is_named_later == before.is_named_later
        };
        after.len() >= before.len()
            && after.iter().zip(before).all(is_same)
            && after.first().is_none_or(|it| !it.is_retired)
    }

    /// Whether a field of [`crate::version::PRODUCTIONS`] is set.
    pub(crate) fn has_production_fields(&self) -> bool {
        let mut types = self.ticket_types.iter();
        self.production.is_some() || types.any(|it| it.is_retired || it.is_named_later)
    }

    /// Whether a field of [`crate::version::SLUGS`] is set.
    pub(crate) fn has_link_fields(&self) -> bool {
        self.is_unlisted || !self.slugs.is_empty()
    }

    /// Whether public lists and the pages of other events may name the event. Otherwise only its link finds it.
    pub fn is_listed(&self) -> bool {
        !self.is_unlisted
    }

    pub fn slug(&self) -> Option<&str> {
        self.slugs.last().map(String::as_str)
    }

    /// Whether the organizer can still change the event: until both it and its sale are over.
    pub fn is_changeable(&self, now: Timestamp) -> bool {
        self.over_at().is_none_or(|end| now < end) || self.sale_ends_at > Some(now)
    }

    /// The questions that are answered for each ticket.
    pub fn ticket_questions(&self) -> impl Iterator<Item = &Question> {
        self.questions.iter().filter(|it| !it.is_per_order)
    }

    /// The questions that are answered once for each order.
    pub fn order_questions(&self) -> impl Iterator<Item = &Question> {
        self.questions.iter().filter(|it| it.is_per_order)
    }

    /// Whether a question is limited to ticket types.
    pub fn has_type_questions(&self) -> bool {
        self.questions.iter().any(|it| !it.ticket_types.is_empty())
    }

    pub fn has_order_questions(&self) -> bool {
        self.order_questions().next().is_some()
    }

    /// When tickets are no longer sold online: when the event begins or its last day ends, unless the organizer says
    /// otherwise. A sale that opens later than that has no end.
    pub fn sale_end(&self, opens_at: Timestamp) -> Option<Timestamp> {
        let default = self.days.last().map(|day| day.ends_at).or(self.starts_at);
        self.sale_ends_at.or(default.filter(|end| *end > opens_at))
    }

    /// When the event is over; `None` without a date. An event without an end is over one day after its start.
    pub fn over_at(&self) -> Option<Timestamp> {
        over_at(self.starts_at, self.ends_at)
    }

    /// When tickets that are bought now can no longer be returned. `None` if the event has no date and the organizer
    /// has set no end.
    pub fn returns_end(&self) -> Option<Timestamp> {
        self.chosen_returns_end().or(self.default_returns_end())
    }

    fn chosen_returns_end(&self) -> Option<Timestamp> {
        let of_all_rules = Some(self.after_sale.ends_at).filter(|at| *at > Timestamp(0));
        self.returns_end_at.into_iter().chain(of_all_rules).min()
    }

    fn default_returns_end(&self) -> Option<Timestamp> {
        let default = if self.returns_end_with_doors {
            self.doors_at
        } else {
            self.ends_at
        };
        default.or(self.starts_at).or(self.ends_at)
    }

    /// The present deadline, as it is kept if a change at `until` replaces it.
    pub fn return_deadline(&self, until: Timestamp) -> ReturnDeadline {
        ReturnDeadline {
            until,
            allows_returns: self.after_sale.returns.is_some(),
            end: self.chosen_returns_end(),
        }
    }

    /// Keeps the deadline from before a change, if the change has replaced it.
    pub fn keep_return_deadline(&mut self, before: ReturnDeadline) {
        if before == self.return_deadline(before.until) {
            return;
        }
        if self.earlier_deadlines.len() >= EARLIER_TERMS_MAX {
            self.earlier_deadlines.remove(0);
        }
        self.earlier_deadlines.push(before);
    }

    /// Whether `now` is before the present deadline, or before one that applied at one of an order's times of purchase.
    pub fn is_in_return_period(&self, bought_at: &[Timestamp], now: Timestamp) -> bool {
        self.return_deadlines(bought_at, now)
            .any(|end| end.is_none_or(|end| now < end))
    }

    /// The deadlines that allow returns for an order with these times of purchase. `None` is a period without an end.
    pub fn return_deadlines(&self, bought_at: &[Timestamp], now: Timestamp) -> impl Iterator<Item = Option<Timestamp>> {
        let at = |time: &Timestamp| self.earlier_deadlines.iter().find(|it| it.until > *time);
        let earlier = bought_at.iter().filter_map(at).copied();
        earlier
            .chain([self.return_deadline(now)])
            .filter(|deadline| deadline.allows_returns)
            .map(|deadline| deadline.end.or(self.default_returns_end()))
    }

    /// Names of the doors that admit only the sections of their rule.
    pub fn exclusive_doors(&self) -> impl Iterator<Item = String> {
        let doors = self.doors.iter().filter(|door| door.is_exclusive);
        doors.map(|door| door.name.clone())
    }

    /// Without a door time, doors open a day before the start. That suits every event, also one after midnight, and a
    /// scanner that is tried earlier uses up no ticket.
    pub fn door_plan(&self) -> DoorPlan<'_> {
        const DAY_MS: u64 = 24 * 3_600_000;
        let day_before = |start: Timestamp| Timestamp(start.0.saturating_sub(DAY_MS));
        DoorPlan {
            doors: &self.doors,
            opens_at: self.doors_at.or(self.starts_at.map(day_before)),
        }
    }

    pub fn documents(&self) -> impl Iterator<Item = DocumentId> {
        let lists = self.access.iter().flat_map(PhaseAccess::files);
        let own = self.chart.into_iter().chain(self.picture);
        own.chain(lists.map(|file| file.document))
    }
}

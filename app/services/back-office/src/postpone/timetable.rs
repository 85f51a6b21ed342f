//! Every time of an event before and after a postponement. The preview and the change are made from the same table.
//!
//! Days and doors always move. Another time moves only while it is in the future, and the request can keep it.

use std::sync::Arc;

use api_types::events::{EventTime, PostponeRequest, TimeKind};
use api_types::phases::PhaseChange;
use api_types::problem::{Code, Problem};
use catalogue::{EventRecord, text};
use ledger::Timestamp;
use ledger::events::{NEVER, Sale};
use ledger::limits::OFFICE_HOLD_MS_MAX;
use sale::events::tour::Members;

use super::orders::Unpaid;
use crate::events::areas::days::fit_event;
use crate::events::shift::Shift;
use crate::events::times::{TimeKey, visit_times};
use crate::office::reservations::deadline::latest;

const DAY_MS: u64 = 24 * 3_600_000;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Rule {
    Moves,
    Stays,
    Optional { moves: bool },
}

struct Row {
    key: TimeKey,
    name: String,
    at: Timestamp,
    moved_at: Timestamp,
    rule: Rule,
    /// A time that is not listed stays, and only limits the times that have to follow it.
    is_listed: bool,
    orders: u32,
}

pub(super) struct Timetable {
    shift: Shift,
    /// The start before and after the postponement.
    starts: [Timestamp; 2],
    now: Timestamp,
    /// The end of the event before the postponement.
    over_at: Timestamp,
    /// The openings of the phases that have to precede the end of the event's sale.
    phase_openings: Vec<TimeKey>,
    rows: Vec<Row>,
}

impl Timetable {
    /// The times in the event's own record, and those that follow from them.
    pub fn new(record: &EventRecord, is_scheduled: bool, start: Timestamp, now: Timestamp) -> Self {
        let mut record = record.clone();
        fit_event(&mut record.details);
        let before = record.details.starts_at.unwrap_or(start);
        let mut table = Self {
            shift: Shift::between(&record.details, before, start),
            starts: [before, start],
            now,
            over_at: record.details.over_at().unwrap_or(before),
            phase_openings: Vec::new(),
            rows: Vec::new(),
        };
        let is_open = record.plan.rules.sale == Sale::Open;
        visit_record(&mut record, |key, name, at| {
            let rule = match key.kind {
                TimeKind::SaleOpens if !is_scheduled => Rule::Stays,
                TimeKind::VoucherOpens | TimeKind::VoucherEnds => Rule::Optional { moves: false },
                kind if kind.is_schedule() => Rule::Moves,
                _ => Rule::Optional { moves: true },
            };
            let row = table.add(key, name, *at, rule);
            row.is_listed &= key.kind != TimeKind::SaleOpens || !is_open;
        });
        let (details, rules) = (&record.details, &record.plan.rules);
        let has_returns = details.after_sale.returns.is_some();
        let by_default = [
            (TimeKind::SaleEnds, details.sale_end(rules.opens_at)),
            (TimeKind::ReturnsEnd, details.returns_end().filter(|_| has_returns)),
        ];
        for (kind, at) in by_default {
            let replaces =
                |it: &Row| it.key.kind == kind || (it.key.kind, kind) == (TimeKind::TransfersEnd, TimeKind::ReturnsEnd);
            if let Some(at) = at.filter(|_| !table.rows.iter().any(replaces)) {
                table.add(TimeKey::new(kind, 0), "", at, Rule::Moves);
            }
        }
        if let Some(terms) = rules.bank_transfer {
            let lead_ms = u64::from(terms.ends_days_before) * DAY_MS;
            let [at, moved_at] = table.starts.map(|it| Timestamp(it.0.saturating_sub(lead_ms)));
            let key = TimeKey::new(TimeKind::BankTransferEnds, 0);
            table.add(key, "", at, Rule::Moves).moved_at = moved_at;
        }
        table
    }

    /// Phases that also sell other nights move only on request.
    pub fn add_phases(&mut self, members: &Members, may_move: bool) {
        let moves = members.nights.len() == 1;
        let rule = if may_move {
            Rule::Optional { moves }
        } else {
            Rule::Stays
        };
        let running = members.terms().filter(|(it, _)| !it.plan.rules.sale.is_over());
        for (record, phase) in running {
            // A night of a longer tour only needs the first phase.
            if moves || self.phase_openings.is_empty() {
                let opening = TimeKey::new(TimeKind::PhaseOpens, phase.number.into());
                self.phase_openings.push(opening);
            }
            for (kind, at) in [
                (TimeKind::BallotCloses, phase.ballot.map_or(NEVER, |it| it.closes_at)),
                (TimeKind::PhaseOpens, record.plan.rules.opens_at),
                (TimeKind::PhaseEnds, phase.ends_at),
            ] {
                if at != NEVER {
                    self.add(TimeKey::new(kind, phase.number.into()), &record.name, at, rule);
                }
            }
        }
    }

    /// Deadlines after the new end of the event are shortened. Of the others, only those of reservations can move.
    pub fn add_orders(&mut self, record: &EventRecord, unpaid: &Unpaid, may_extend: bool) {
        let mut moved = record.clone();
        moved.details = self.shift.details(&record.details);
        let limit = latest(&moved, self.now);
        let is_shortening = limit < self.now.plus_ms(OFFICE_HOLD_MS_MAX);
        let reservations: Vec<_> = unpaid.reservations.iter().map(|it| it.until).collect();
        for (kind, deadlines) in [
            (TimeKind::BankTransfersDue, &unpaid.bank_transfers),
            (TimeKind::ReservationsDue, &reservations),
        ] {
            for is_late in [false, true] {
                let all = deadlines.iter().copied();
                let own: Vec<_> = all.filter(|at| (is_shortening && *at > limit) == is_late).collect();
                let Some(&at) = own.iter().min() else {
                    continue;
                };
                let extended = self.reservation_deadline(&moved, at);
                let is_optional = kind == TimeKind::ReservationsDue && may_extend && extended > at;
                let (rule, moved_at) = if is_late {
                    (Rule::Moves, limit)
                } else if is_optional {
                    (Rule::Optional { moves: false }, extended)
                } else {
                    (Rule::Stays, at)
                };
                let row = self.add(TimeKey::new(kind, is_late.into()), "", at, rule);
                (row.moved_at, row.orders) = (moved_at, own.len() as u32);
            }
        }
    }

    fn add(&mut self, key: TimeKey, name: &str, at: Timestamp, rule: Rule) -> &mut Row {
        use TimeKind::{AreaEnds, BallotCloses, PhaseEnds, PhaseOpens};
        use TimeKind::{ReturnsEnd, SaleEnds, SaleOpens, TransfersEnd};
        let moved_at = self.shift.apply(at);
        let has_passed = at <= self.now && rule != Rule::Moves;
        // A waiting room cannot be opened or closed in the past.
        let is_too_early =
            moved_at <= self.now && matches!(key.kind, SaleOpens | BallotCloses | PhaseOpens | PhaseEnds);
        let index = self.rows.len();
        self.rows.push(Row {
            key,
            name: name.to_owned(),
            at,
            moved_at,
            rule: if has_passed || is_too_early { Rule::Stays } else { rule },
            // The organizer has to see that a sale or a return period stays closed.
            is_listed: !has_passed || matches!(key.kind, SaleEnds | AreaEnds | TransfersEnd | ReturnsEnd),
            orders: 0,
        });
        &mut self.rows[index]
    }

    /// Applies the choices of a request.
    ///
    /// # Errors
    /// The result differs from `expected`, or `moves` names a time that is not optional.
    pub fn choose(&mut self, request: &PostponeRequest) -> Result<(), Problem> {
        // A repeated request finds the event at its new start, and nothing is left to choose.
        if self.starts[0] == self.starts[1] {
            return Ok(());
        }
        let (mut chosen, mut compared, mut differs) = (0, 0, false);
        for row in self.rows.iter_mut().filter(|it| it.is_listed) {
            let id = row.key.id();
            let expected = request.expected.get(&id).and_then(|it| text::parse_time(it));
            if let Rule::Optional { moves } = &mut row.rule {
                let choice = request.moves.get(&id);
                chosen += usize::from(choice.is_some());
                // An earlier attempt may have moved it.
                *moves = choice.map_or(*moves, |it| *it) && expected != Some(row.at);
            }
            // Orders come and go during a sale, so their deadlines are not compared.
            if row.orders == 0 {
                differs |= expected != Some(row.result());
                compared += 1;
            }
        }
        let of_orders = [TimeKind::BankTransfersDue, TimeKind::ReservationsDue];
        let of_orders = of_orders.map(|kind| [0, 1].map(|it| TimeKey::new(kind, it).id()));
        let of_orders = of_orders.as_flattened();
        let expected = request.expected.keys().filter(|id| !of_orders.contains(id));
        if !request.expected.is_empty() && (differs || expected.count() != compared) {
            return Err(outdated());
        }
        // The comparison has already covered every choice that matters.
        if chosen == request.moves.len() || !request.expected.is_empty() {
            Ok(())
        } else {
            Err(Problem::field("moves", "ids of the preview's optional times"))
        }
    }

    pub fn view(&self) -> Vec<EventTime> {
        let listed = self.rows.iter().filter(|row| row.is_listed);
        let view = |row: &Row| EventTime {
            id: row.key.id(),
            kind: row.key.kind,
            name: row.name.clone(),
            at: text::time(row.at),
            moved_at: (row.rule != Rule::Stays).then(|| text::time(row.moved_at)),
            moves: row.result() != row.at,
            optional: row.is_optional(),
            conflicts: self.outlasts_event(row)
                || (self.rows.iter()).any(|it| self.passes(row, it) || self.passes(it, row)),
            orders: row.orders,
        };
        listed.map(view).collect()
    }

    /// Whether `early` has to precede `late`, and would no longer do so.
    fn passes(&self, early: &Row, late: &Row) -> bool {
        let is_ordered = || {
            sequence(early.key) == sequence(late.key)
                || late.key.kind == TimeKind::SaleEnds && self.phase_openings.contains(&early.key)
        };
        // The planned opening of a sale that was opened by hand limits only an end that the organizer has set.
        let counts = early.is_listed || late.is_optional();
        early.at < late.at && early.result() >= late.result() && counts && is_ordered()
    }

    /// Whether a sale or a return period would newly reach past the start or the end of the event.
    fn outlasts_event(&self, row: &Row) -> bool {
        let passes = |at: Timestamp| row.at <= at && row.result() > self.shift.apply(at);
        match row.key.kind {
            _ if row.rule == Rule::Moves => false,
            TimeKind::SaleOpens | TimeKind::AreaOpens => passes(self.over_at),
            TimeKind::SaleEnds | TimeKind::TransfersEnd | TimeKind::ReturnsEnd | TimeKind::EarlierReturnsEnd => {
                passes(self.starts[0]) || passes(self.over_at)
            }
            _ => false,
        }
    }

    pub fn extends_reservations(&self) -> bool {
        let row = self.row(TimeKey::new(TimeKind::ReservationsDue, 0));
        row.is_some_and(|row| row.result() > row.at)
    }

    /// Whether the event already has the new start.
    pub fn is_done(&self, record: &EventRecord) -> bool {
        let first_day = record.details.days.first().map(|day| day.starts_at);
        first_day.or(record.details.starts_at) == Some(self.starts[1])
    }

    /// The event after the postponement, without the terms of its sections.
    ///
    /// # Errors
    /// One of its times has changed since this table was made.
    pub fn apply(&self, record: &EventRecord) -> Result<EventRecord, Problem> {
        let (mut moved, mut is_current) = (record.clone(), true);
        fit_event(&mut moved.details);
        visit_record(&mut moved, |key, _, at| {
            match self.row(key).filter(|row| row.at == *at) {
                Some(row) => *at = row.result(),
                None => is_current = false,
            }
        });
        is_current.then_some(moved).ok_or_else(outdated)
    }

    /// The phases of which a time moves.
    pub fn phase_changes(&self, members: &Members) -> Vec<(Arc<EventRecord>, PhaseChange)> {
        let mut changes = Vec::new();
        for (record, phase) in members.terms() {
            let kinds = [TimeKind::BallotCloses, TimeKind::PhaseOpens, TimeKind::PhaseEnds];
            let times = kinds.map(|kind| {
                let row = self.row(TimeKey::new(kind, phase.number.into()))?;
                (row.result() != row.at).then(|| text::time(row.result()))
            });
            if times.iter().any(Option::is_some) {
                let [closes_at, opens_at, ends_at] = times;
                let change = PhaseChange {
                    closes_at,
                    opens_at,
                    ends_at,
                    ..PhaseChange::default()
                };
                changes.push((Arc::clone(record), change));
            }
        }
        changes
    }

    /// The moved deadline of a reservation, within the limits of the postponed event.
    pub fn reservation_deadline(&self, moved: &EventRecord, until: Timestamp) -> Timestamp {
        self.shift.apply(until).min(latest(moved, self.now))
    }

    fn row(&self, key: TimeKey) -> Option<&Row> {
        self.rows.iter().find(|row| row.key == key)
    }
}

impl Row {
    fn is_optional(&self) -> bool {
        matches!(self.rule, Rule::Optional { .. })
    }

    fn result(&self) -> Timestamp {
        match self.rule {
            Rule::Moves | Rule::Optional { moves: true } => self.moved_at,
            Rule::Stays | Rule::Optional { moves: false } => self.at,
        }
    }
}

/// [`visit_times`] with the times in the event's rules.
fn visit_record(record: &mut EventRecord, mut visit: impl FnMut(TimeKey, &str, &mut Timestamp)) {
    let rules = &mut record.plan.rules;
    visit(TimeKey::new(TimeKind::SaleOpens, 0), "", &mut rules.opens_at);
    visit_times(&mut record.details, &mut visit);
    for voucher in &mut rules.vouchers {
        for (kind, at) in [
            (TimeKind::VoucherOpens, &mut voucher.opens_at),
            (TimeKind::VoucherEnds, &mut voucher.ends_at),
        ] {
            if let Some(at) = at {
                visit(TimeKey::new(kind, voucher.number.into()), &voucher.name, at);
            }
        }
    }
}

/// Times with the same result have to keep their order.
fn sequence(key: TimeKey) -> TimeKey {
    let first = match key.kind {
        TimeKind::DayStarts | TimeKind::DayEnds => return TimeKey::new(TimeKind::Starts, 0),
        TimeKind::Ends | TimeKind::DoorsOpen => TimeKind::Starts,
        TimeKind::DoorCloses => TimeKind::DoorOpens,
        TimeKind::SaleEnds => TimeKind::SaleOpens,
        TimeKind::TierEnds | TimeKind::AreaEnds => TimeKind::AreaOpens,
        TimeKind::VoucherEnds => TimeKind::VoucherOpens,
        TimeKind::PhaseOpens | TimeKind::PhaseEnds => TimeKind::BallotCloses,
        kind => kind,
    };
    TimeKey::new(first, key.owner)
}

fn outdated() -> Problem {
    let detail = "a time differs from the preview; request the preview again";
    Problem::new(Code::VERSION_CONFLICT, detail)
}

//! Recording of scans. Admission is decided in the log.

use std::collections::{BTreeMap, BTreeSet};

use api_types::gate::{DoorQuery, ScanKind, ScanRequest, ScanView, ScansAnswer, ScansRequest};
use api_types::problem::Problem;
use base::halls::Places;
use base::identity::Caller;
use base::{Context, rejections};
use catalogue::{EventRecord, text};
use futures::future::join_all;
use ledger::command::{Command, RecordScans, Scan};
use ledger::outcome::{Acceptance, ScanResult};
use ledger::scan::{ScanAction, ScanId};
use ledger::{ShardId, TicketId, Timestamp};
use sale::tickets::scans::{COPIED, UNPAID, result_name, scan_id};
use sale::tickets::shown_code::code_key;

use super::door::{Door, Passed, shards};
use super::handle::Handles;
use super::holder::mark_if_test;
use super::known_tickets::{KnownTicket, Opener, catch_up_for_types};
use super::list_cache::TicketLists;
use super::read_code::{self, CodeContent};
use super::terms::{Terms, is_extra};
use super::unpaid::is_unpaid;

const SCANS_MAX: usize = ledger::limits::SCANS_PER_COMMAND_MAX;

/// The longest codes have 600 characters.
pub const BATCH_BYTES_MAX: usize = 512 << 10;

/// The scan's number, what the door wants, and when it was scanned. `at` is the place in the request.
fn parse_scan(request: &ScanRequest, at: usize) -> Result<(ScanId, ScanAction, Timestamp), Problem> {
    let field = |name: &str| format!("scans[{at}].{name}");
    let id = |name: &str, text: Option<&String>| {
        let id = text.and_then(|text| scan_id(text));
        id.ok_or_else(|| Problem::field(field(name), "a UUID"))
    };
    let scanned_at =
        text::parse_time(&request.at).ok_or_else(|| Problem::field(field("at"), "an RFC 3339 time since 1970"))?;
    let number = id("scan_id", Some(&request.scan_id))?;
    let action = match request.kind {
        ScanKind::Entry => ScanAction::Entry,
        ScanKind::Exit => ScanAction::Exit,
        ScanKind::Undo => ScanAction::Undo(id("undoes", request.undoes.as_ref())?),
    };
    Ok((number, action, scanned_at))
}

/// Records scans of tickets at a door.
pub async fn record(
    context: &Context,
    lists: &TicketLists,
    caller: Caller,
    request: ScansRequest,
) -> Result<ScansAnswer, Problem> {
    let query = DoorQuery {
        event_id: request.event_id,
        door: request.door,
    };
    let door = Door::of(context, &caller, &query)?;
    if !(1..=SCANS_MAX).contains(&request.scans.len()) {
        return Err(Problem::field("scans", format!("1 to {SCANS_MAX}")));
    }
    let handles = Handles::of(context, &caller, door.event.plan.event);
    let batch = Batch::read(context, lists, &door, &handles, &request.scans).await?;
    let results = batch.record(context, &door).await?;
    let people_in = Passed::read(context, &door.event)?.people_in;
    Ok(ScansAnswer { results, people_in })
}

/// The answers that are known, and what the shards have to decide.
struct Batch {
    results: Vec<ScanView>,
    /// With the place of each scan in the request.
    undecided: BTreeMap<ShardId, Vec<(usize, Scan)>>,
}

impl Batch {
    /// # Errors
    /// The first field that is not valid. Codes that cannot be read are no errors.
    async fn read(
        context: &Context,
        lists: &TicketLists,
        door: &Door,
        handles: &Handles,
        scans: &[ScanRequest],
    ) -> Result<Self, Problem> {
        let places = Places::of(context, &door.event)?;
        let mut opener = Opener::new(context, &places);
        let (details, now) = (&door.event.details, context.backend.now());
        let (plan, re_entry) = (details.door_plan(), details.re_entry);
        let (code_key, terms) = (code_key(context, &door.event), Terms::of(&door.event));
        let mut batch = Self {
            results: Vec::with_capacity(scans.len()),
            undecided: BTreeMap::new(),
        };
        for (at, request) in scans.iter().enumerate() {
            let (number, action, scanned_at) = parse_scan(request, at)?;
            let mut view = ScanView {
                scan_id: request.scan_id.clone(),
                ..ScanView::default()
            };
            match read_code::read(context, lists, &door.event, handles, request).await? {
                CodeContent::Unknown => view.result = "unknown".into(),
                CodeContent::OtherEvent(other) => {
                    view.result = "other_event".into();
                    if let Some(other) = other {
                        view.event = Some(other.name().to_owned());
                        view.event_starts_at = other.starts_at().map(text::time);
                        view.event_time_zone = locale::format::known(other.time_zone());
                    }
                }
                CodeContent::Ticket {
                    ticket,
                    revision,
                    short,
                    digits,
                } => {
                    let known = find_ticket(context, &door.event, ticket).await?;
                    let area = terms.area(known.as_ref().and_then(|it| it.section(&door.event)));
                    view.extra = area.filter(|it| is_extra(it)).map(|it| it.name.clone());
                    let recorded_at = terms.time_of_scan(scanned_at, request.offline, now);
                    let mut parts = Vec::new();
                    if let Some(known) = &known
                        && let Some(opened) = opener.open(known)?
                    {
                        parts = known.parts(&door.event, &opened.holder);
                        view.holder = opened.holder;
                        mark_if_test(context, known.order(), &mut view.holder);
                    }
                    let scan = Scan {
                        id: number,
                        ticket,
                        revision,
                        action,
                        at: recorded_at,
                        is_offline: request.offline,
                        period: terms.period_for(area, recorded_at),
                    };
                    // Other systems print their codes.
                    let is_ours = known.as_ref().is_none_or(|known| known.sold_here().is_some());
                    let secret = code_key.filter(|_| is_ours);
                    let secret = secret.zip(short).map(|(key, short)| key.secret(short));
                    let is_copied = secret.is_some_and(|secret| {
                        let digits = digits.unwrap_or_default();
                        // The request can be late, and the clock of the door wrong.
                        let times = [scanned_at, now];
                        !times.iter().any(|at| secret.accepts(&digits, *at))
                    });
                    let order = known.as_ref().and_then(KnownTicket::order);
                    let is_unpaid = order.is_some_and(|it| is_unpaid(context, it, ticket));
                    // All other tickets are checked in or out already, or would be refused at every door and at any
                    // time.
                    let wants_in = action == ScanAction::Entry
                        && !request.offline
                        && known.is_none_or(|known| known.would_admit(&scan, re_entry));
                    let refusal = terms.refusal(plan, &door.name, parts, area, now);
                    match refusal.filter(|_| wants_in) {
                        _ if wants_in && is_copied => view.result = COPIED.into(),
                        // A steward who overrides a door's rule would not learn of it.
                        _ if wants_in && is_unpaid => view.result = UNPAID.into(),
                        Some((result, instead)) => {
                            (view.result, view.instead) = (result.into(), instead);
                        }
                        None => {
                            let shard = batch.undecided.entry(ticket.shard()).or_default();
                            shard.push((at, scan));
                        }
                    }
                }
            }
            batch.results.push(view);
        }
        Ok(batch)
    }

    /// Lets the shards decide. If one does not answer, the others have recorded their scans, and a repetition gets the
    /// same results.
    async fn record(mut self, context: &Context, door: &Door) -> Result<Vec<ScanView>, Problem> {
        let shards = shards(&door.event);
        let (known, unknown): (Vec<_>, Vec<_>) = std::mem::take(&mut self.undecided)
            .into_iter()
            .partition(|(shard, _)| shards.contains(shard));
        for (at, _) in unknown.into_iter().flat_map(|(_, scans)| scans) {
            self.results[at].result = "unknown".into();
        }
        let proposals = known.into_iter().map(async |(shard, scans)| {
            let (places, scans): (Vec<usize>, Vec<Scan>) = scans.into_iter().unzip();
            let command = Command::RecordScans(Box::new(RecordScans {
                event: door.event.plan.event,
                door: door.name.as_str().into(),
                re_entry: door.event.details.re_entry,
                scans,
            }));
            let deadline = context.config.limits.deadline;
            let committed = context.backend.propose(shard, command, deadline).await?;
            match committed.outcome.map_err(rejections::problem)? {
                Acceptance::ScansRecorded { results } => Ok((places, results)),
                _ => Err(rejections::unexpected_acceptance()),
            }
        });
        for decided in join_all(proposals).await {
            let (places, results) = decided?;
            for (at, result) in places.into_iter().zip(results) {
                set_result(&mut self.results[at], result);
            }
        }
        Ok(self.results)
    }
}

/// Without the ticket's section, its days and its kind would not be checked, and without its type, the steward would
/// ask for no proof. So at an event with areas or ticket types, a replica that lags catches up.
async fn find_ticket(context: &Context, event: &EventRecord, id: TicketId) -> Result<Option<KnownTicket>, Problem> {
    let mut known = KnownTicket::find(context, event, id)?;
    let is_needed = event.plan.has_areas() || !event.details.ticket_types.is_empty();
    if known.is_none() && is_needed && shards(event).contains(&id.shard()) {
        let deadline = context.config.limits.deadline;
        context.backend.catch_up(id.shard(), deadline).await?;
        known = KnownTicket::find(context, event, id)?;
    }
    let untyped = known.as_ref().filter(|it| it.is_untyped(event));
    let Some(order) = untyped.and_then(KnownTicket::order) else {
        return Ok(known);
    };
    catch_up_for_types(context, event, BTreeSet::from([order.home()])).await;
    KnownTicket::find(context, event, id)
}

fn set_result(view: &mut ScanView, result: ScanResult) {
    view.result = result_name(&result).into();
    if let ScanResult::AlreadyIn(first) | ScanResult::Clash(first) = result {
        view.first_door = Some(first.door.as_str().to_owned());
        view.first_at = Some(text::time(first.at));
    }
}

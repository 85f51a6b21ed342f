//! The tickets of an event and what was done with them, as a door without a connection to the cluster knows them.

use std::collections::{BTreeSet, HashMap, HashSet};

use after_sale::gate::handle;
use after_sale::gate::terms::{NO_SECTION, is_extra};
use api_types::gate::{FoundTicket, GateArea};
use api_types::tickets::{Instead, TicketKeySet};
use base::keys::code::{ShortCode, event_half};
use base::keys::code_reader::{Code, CodeReader};
use base::keys::one_time::{CodeKey, digits_behind, typed_with_digits};
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use catalogue::text;
use ledger::Timestamp;
use ledger::gate::{Effect, Question, decide};
use ledger::outcome::ScanResult;
use ledger::scan::{DoorNo, FirstEntry, Movement, Period, RecordedScan, ScanAction, ScanId};
use sale::tickets::scans::{COPIED, UNPAID, change_by, result_name, scan_id, use_during};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::details::{self, Details};
use super::doors::Doors;

/// The result for a ticket of an area that was added after the event was loaded. It could be an extra.
const NEW_AREA: &str = "new_area";

/// A scan as phones send it, see `POST /api/v1/gate/scans`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ScanRequest {
    pub scan_id: String,
    #[serde(default = "entry")]
    pub kind: String,
    pub code: String,
    pub at: String,
    #[serde(default)]
    pub offline: bool,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub undoes: Option<String>,
}

fn entry() -> String {
    "entry".to_owned()
}

impl ScanRequest {
    /// # Errors
    /// The first field that cannot be read, and what it has to be.
    pub fn check(&self) -> Result<(), (&'static str, &'static str)> {
        let is_kind = ["entry", "exit", "undo"].contains(&&*self.kind);
        let undoes = self.undoes.as_deref().unwrap_or_default();
        let fields = [
            (scan_id(&self.scan_id).is_some(), ("scan_id", "a random UUID")),
            (is_kind, ("kind", "entry, exit or undo")),
            (
                text::parse_time(&self.at).is_some(),
                ("at", "an RFC 3339 time since 1970"),
            ),
            (
                self.kind != "undo" || scan_id(undoes).is_some(),
                ("undoes", "the UUID of a scan"),
            ),
        ];
        let invalid = fields.into_iter().find(|(is_valid, _)| !is_valid);
        invalid.map_or(Ok(()), |(_, problem)| Err(problem))
    }

    fn question(&self, re_entry: bool, period: Option<Period>) -> Question {
        let id = |text: &str| scan_id(text).unwrap_or(ScanId(0));
        Question {
            id: id(&self.scan_id),
            action: match self.kind.as_str() {
                "exit" => ScanAction::Exit,
                "undo" => ScanAction::Undo(id(self.undoes.as_deref().unwrap_or_default())),
                _ => ScanAction::Entry,
            },
            is_offline: self.offline,
            period,
            re_entry,
        }
    }
}

/// What a scanned or typed code says.
struct FoundCode {
    /// `None` for a search handle.
    short: Option<ShortCode>,
    /// Of the ticket's row.
    hash: Hash,
    /// The event's section, if the code has it.
    section: Option<u16>,
    /// What stands behind the code; `None` for codes that never change.
    digits: Option<String>,
}

type Hash = [u8; 8];

#[derive(Clone, Debug, Default)]
struct Row {
    /// Whether the cluster has named this code. Only then it admits without a signature.
    is_listed: bool,
    refusal: Option<ScanResult>,
    sealed: Vec<u8>,
    /// Known at events with areas.
    section: Option<u16>,
    /// From the change `sold`, for a ticket without details. Empty if it is not known.
    ticket_type: String,
    scans: Vec<RecordedScan>,
}

impl Row {
    /// Carries out a decision. Returns the scan that doors have to learn of.
    fn record(
        &mut self,
        id: ScanId,
        effect: Effect,
        scan: impl Fn(ScanId, Movement) -> RecordedScan,
    ) -> Option<RecordedScan> {
        match effect {
            Effect::Nothing => None,
            Effect::Preclude(id) => {
                self.scans.push(RecordedScan {
                    is_undone: true,
                    ..scan(id, Movement::Entry)
                });
                None
            }
            Effect::Undo(undone) => {
                let mut known = self.scans.iter_mut();
                let known = known.find(|known| known.id == undone.id)?;
                known.is_undone = true;
                Some(*known)
            }
            Effect::Record(movement) => {
                let scan = scan(id, movement);
                self.scans.push(scan);
                Some(scan)
            }
        }
    }
}

/// The state. It is rebuilt from the loaded documents and the journal.
pub struct Book {
    /// The answer of `GET /api/v1/gate/event`.
    event: Value,
    event_half: u64,
    reader: CodeReader,
    /// If codes change.
    code_key: Option<CodeKey>,
    rules: Doors,
    nonce: Vec<u8>,
    rows: HashMap<Hash, Row>,
    /// Hashes in the order of the list, which phones get.
    order: Vec<Hash>,
    /// The list's `links`, as phones get them.
    links: Vec<u8>,
    /// Rows of signed codes that have another hash, by [`ShortCode::link`].
    linked: HashMap<Hash, Hash>,
    /// The tickets whose money has gone back.
    unpaid: BTreeSet<Hash>,
    doors: Vec<String>,
    /// The search results that each door has got, by door and handle. Only the shop can verify a handle, so no other
    /// one admits. They have names, and are never stored.
    searched: HashMap<(String, String), Details>,
    /// What phones learn from each other.
    changes: Vec<Value>,
    /// Phones with an earlier cursor have codes that are no longer listed.
    first_cursor: usize,
}

impl Book {
    /// A book without tickets.
    ///
    /// # Errors
    /// What is missing in the event.
    pub fn new(event: Value) -> Result<Self, String> {
        let mut book = Self {
            event: Value::Null,
            event_half: 0,
            reader: CodeReader::new(TicketKeySet { keys: Vec::new() }),
            code_key: None,
            rules: Doors::default(),
            nonce: Vec::new(),
            rows: HashMap::new(),
            order: Vec::new(),
            links: Vec::new(),
            linked: HashMap::new(),
            unpaid: BTreeSet::new(),
            doors: Vec::new(),
            searched: HashMap::new(),
            changes: Vec::new(),
            first_cursor: 0,
        };
        book.set_event(event)?;
        Ok(book)
    }

    /// Takes what the organizer has changed.
    ///
    /// # Errors
    /// What is missing in the event. Nothing has changed then.
    pub fn set_event(&mut self, event: Value) -> Result<(), String> {
        let id = event["event_id"].as_str().and_then(text::parse_event);
        let keys = serde_json::from_value(event["keys"].clone());
        let keys = keys.map_err(|error| format!("the event's keys: {error}"))?;
        let rules = Doors::of(&event)?;
        self.event_half = event_half(id.ok_or("the event has no id")?);
        self.reader = CodeReader::new(TicketKeySet { keys });
        self.rules = rules;
        self.code_key = event["code_key"].as_str().and_then(CodeKey::parse);
        self.event = event;
        Ok(())
    }

    /// Takes the codes of a list, without what was done with them.
    ///
    /// # Errors
    /// The list is damaged.
    pub fn load_codes(&mut self, tickets: &Value) -> Result<(), String> {
        let bytes = |field: &str| {
            let text = tickets[field].as_str().unwrap_or_default();
            URL_SAFE_NO_PAD
                .decode(text)
                .map_err(|error| format!("{field}: {error}"))
        };
        let (hashes, details) = (bytes("hashes")?, bytes("details")?);
        self.nonce = bytes("nonce")?;
        let (hashes, rest) = hashes.as_chunks::<8>();
        if !rest.is_empty() {
            return Err("hashes: the end is missing".to_owned());
        }
        self.order = hashes.to_vec();
        self.links = bytes("links")?;
        let links = self.links.as_chunks::<8>().0.iter().copied();
        self.linked = links.zip(hashes.iter().copied()).collect();
        self.forget_unlisted();
        let sections = bytes("sections")?;
        let mut sections = sections.as_chunks::<2>().0.iter();
        let mut left = &details[..];
        for hash in hashes {
            let (length, more) = left.split_first().ok_or("details: the end is missing")?;
            let (sealed, more) = more
                .split_at_checked(usize::from(*length))
                .ok_or("details: the end is missing")?;
            left = more;
            let row = self.rows.entry(*hash).or_default();
            row.sealed = sealed.to_vec();
            row.section = sections.next().map(|it| u16::from_be_bytes(*it));
            row.refusal = None;
            row.is_listed = true;
        }
        Ok(())
    }

    /// Codes leave the list after a restore, and old typed codes with the upgrade of the shop. Phones then have to load
    /// it again.
    fn forget_unlisted(&mut self) {
        let listed: HashSet<&Hash> = self.order.iter().collect();
        let before = self.rows.len();
        self.rows.retain(|hash, row| !row.is_listed || listed.contains(hash));
        if self.rows.len() < before {
            // It is never sent, and makes the present cursor an earlier one.
            self.changes.push(Value::Null);
            self.first_cursor = self.changes.len();
        }
    }

    /// Takes a new list of the cluster. What was scanned here stays.
    ///
    /// # Errors
    /// The list is damaged.
    pub fn load(&mut self, tickets: &Value) -> Result<(), String> {
        self.load_codes(tickets)?;
        self.set_unpaid(tickets);
        for state in tickets["states"].as_array().into_iter().flatten() {
            let number = state[0].as_u64().and_then(|number| usize::try_from(number).ok());
            let hash = number.and_then(|number| self.order.get(number).copied());
            let hash = hash.ok_or("states: no such row")?;
            self.learn(hash, state.as_array().map_or(&[][..], |state| &state[1..]));
        }
        Ok(())
    }

    /// Takes the unpaid tickets from a list or from an answer with changes. Each names all of them.
    pub fn set_unpaid(&mut self, answer: &Value) {
        let hashes = answer["unpaid"].as_array().into_iter().flatten();
        self.unpaid = hashes.filter_map(read_hash).collect();
    }

    /// Adds the unpaid tickets to an answer for phones.
    fn with_unpaid(&self, mut answer: Value) -> Value {
        if !self.unpaid.is_empty() {
            answer["unpaid"] = self.unpaid.iter().map(|it| URL_SAFE_NO_PAD.encode(it)).collect();
        }
        answer
    }

    /// Applies a change that the cluster reports.
    pub fn apply_change(&mut self, change: &Value) {
        if let (Some(hash), Some(parts)) = (read_hash(&change[0]), change.as_array()) {
            self.linked.extend(read_hash(&change[4]).map(|link| (link, hash)));
            self.learn(hash, &parts[1..]);
            self.changes.push(change.clone());
        }
    }

    /// `state` is what the ticket is, and for a used one the door and the time. Scans that were made here are known
    /// better.
    fn learn(&mut self, hash: Hash, state: &[Value]) {
        let text = |at: usize| state.get(at).and_then(Value::as_str).unwrap_or_default();
        let door = self.door(text(1));
        let at_s = state.get(2).and_then(Value::as_u64).unwrap_or(0) as u32;
        // Each day is learned separately. An undone entry without a time is meant for all.
        let day = self.rules.terms.period_at(Timestamp(u64::from(at_s) * 1_000));
        let day = day.filter(|_| at_s > 0);
        let is_of_day = |scan: &&RecordedScan| scan.is_within(day);
        let row = self.rows.entry(hash).or_default();
        row.is_listed = true;
        // Of scans that the cluster has reported.
        let id = |at_s: u32| ScanId(u64::from_be_bytes(hash) ^ u64::from(at_s));
        let movement = match text(0) {
            "void" => {
                row.refusal = Some(ScanResult::Void);
                return;
            }
            "renewed" => {
                row.refusal = Some(ScanResult::Renewed);
                return;
            }
            "valid" => {
                let learned = row
                    .scans
                    .iter_mut()
                    .filter(|it| it.id == id(it.at_s) && it.is_within(day));
                learned.for_each(|scan| scan.is_undone = true);
                return;
            }
            "sold" => {
                let section = state.get(4).and_then(Value::as_u64);
                row.section = section.and_then(|it| it.try_into().ok()).or(row.section);
                row.ticket_type = text(5).to_owned();
                row.refusal = row.refusal.take().filter(|why| *why != ScanResult::Void);
                return;
            }
            "used" => Movement::Entry,
            "left" => Movement::Exit,
            _ => return,
        };
        let scan = |movement| RecordedScan {
            id: id(at_s),
            door,
            at_s,
            movement,
            is_undone: false,
        };
        let is_undone = |scan: &RecordedScan| scan.is_undone && scan.id == id(scan.at_s);
        if row.scans.iter().filter(is_of_day).all(is_undone) {
            row.scans.push(scan(Movement::Entry));
        }
        let last = row.scans.iter().filter(is_of_day).rfind(|scan| !scan.is_undone);
        let is_new = last.is_some_and(|last| match movement {
            Movement::Exit => last.movement != movement,
            // Somebody who has left came in again. Older news is of an entry before that.
            _ => last.movement == Movement::Exit && last.at_s < at_s,
        });
        if is_new {
            row.scans.push(scan(movement));
        }
    }

    fn door(&mut self, name: &str) -> DoorNo {
        let known = self.doors.iter().position(|known| known == name);
        let at = known.unwrap_or_else(|| {
            self.doors.push(name.to_owned());
            self.doors.len() - 1
        });
        // More doors share the last number, which only names them.
        DoorNo(u8::try_from(at).unwrap_or(u8::MAX))
    }

    /// The ticket that a code names.
    ///
    /// # Errors
    /// The result for the scanner.
    fn find(&self, code: &str) -> Result<FoundCode, &'static str> {
        let is_listed = |short: ShortCode| self.rows.get(&short.hash()).is_some_and(|row| row.is_listed);
        if let Some((hash, section)) = handle::row_of(code) {
            return Ok(FoundCode {
                short: None,
                hash,
                section,
                digits: None,
            });
        }
        match self.reader.read(code) {
            Code::Signed { event, .. } if event != self.event_half => Err("other_event"),
            Code::Signed {
                ticket,
                revision,
                section,
                ..
            } => {
                let short = ShortCode::of(ticket, revision);
                let linked = self.linked.get(&short.link()).copied();
                Ok(FoundCode {
                    short: Some(short),
                    hash: linked.unwrap_or_else(|| short.hash()),
                    section: section.and_then(|it| it.try_into().ok()),
                    digits: Some(digits_behind(code).unwrap_or_default().to_owned()),
                })
            }
            Code::Short(short) if is_listed(short) => Ok(FoundCode {
                short: Some(short),
                hash: short.hash(),
                section: None,
                // Other systems print their codes, which do not change.
                digits: ShortCode::parse(code).map(|_| String::new()),
            }),
            Code::Short(_) => {
                let padded = ShortCode::other_lengths(code).into_iter().map(|short| (short, None));
                let longer = typed_with_digits(code).filter(|_| self.code_key.is_some());
                let mut readings = padded.chain(longer.map(|(short, digits)| (short, Some(digits))));
                let (short, digits) = readings.find(|(short, _)| is_listed(*short)).ok_or("unknown")?;
                Ok(FoundCode {
                    short: Some(short),
                    hash: short.hash(),
                    section: None,
                    digits,
                })
            }
        }
    }

    /// Whether a code that has to change is an old one.
    fn is_copied(&self, code: &FoundCode, times: [Option<Timestamp>; 2]) -> bool {
        let (Some(key), Some(short), Some(digits)) = (self.code_key, code.short, &code.digits) else {
            return false;
        };
        let secret = key.secret(short);
        let mut times = times.into_iter().flatten();
        !times.any(|at| secret.accepts(digits, at))
    }

    /// At an event with days, gives a scan the time that is recorded, before it is decided and stored.
    pub fn correct_time(&self, request: &mut ScanRequest, now: Timestamp) {
        let terms = &self.rules.terms;
        if let Some(at) = text::parse_time(&request.at).filter(|_| !terms.days.is_empty()) {
            request.at = text::time(terms.time_of_scan(at, request.offline, now));
        }
    }

    fn area_of(&self, row: &Row) -> Option<&GateArea> {
        self.rules.terms.area(section_name(&self.event, row.section))
    }

    /// Decides about a scan and records it. Returns the answer for the phone. `now` is the time by which doors are open
    /// or closed; without it, each door admits everybody, as for scans that have counted already.
    pub fn scan(&mut self, door: &str, request: &ScanRequest, now: Option<Timestamp>) -> Value {
        let mut answer = json!({ "scan_id": request.scan_id });
        let code = match self.find(&request.code) {
            Ok(code) => code,
            Err(result) => return with_result(answer, result),
        };
        let searched = self.searched.get(&(door.to_owned(), request.code.clone()));
        let searched = searched.cloned();
        if code.short.is_none() && searched.is_none() && now.is_some() && !request.offline {
            return with_result(answer, "unknown");
        }
        let at = text::parse_time(&request.at).unwrap_or(Timestamp(0));
        // Without a time, the scan has counted already.
        let is_copied = now.is_some() && self.is_copied(&code, [Some(at), now]);
        let FoundCode {
            short, hash, section, ..
        } = code;
        let number = self.door(door);
        let doors = &self.doors;
        let describe = |entry: &RecordedScan| FirstEntry {
            door: doors[usize::from(entry.door.0)].as_str().into(),
            at: entry.at(),
        };
        // A ticket that was sold after the list was loaded has no row yet.
        let row = self.rows.entry(hash).or_default();
        row.section = row.section.or(section);
        let (terms, section) = (&self.rules.terms, section_name(&self.event, row.section));
        let area = terms.area(section);
        let question = request.question(self.event["re_entry"] == true, terms.period_for(area, at));
        let (result, effect) = decide(&question, row.refusal.clone(), &row.scans, describe);
        let opened = short.and_then(|short| details::open(&row.sealed, &self.nonce, short));
        let details = opened.or(searched).unwrap_or_else(|| Details {
            ticket_type: row.ticket_type.clone(),
            ..Details::default()
        });
        // Whoever is in already, or has no valid ticket, is not sent to another door.
        let wants_in = effect == Effect::Record(Movement::Entry) && !request.offline;
        let is_unlisted = section.is_none() && row.section.is_some_and(|it| it != NO_SECTION);
        let refusal = now.filter(|_| wants_in).and_then(|now| {
            if self.unpaid.contains(&hash) {
                return Some((UNPAID, Instead::default()));
            }
            if is_unlisted {
                return Some((NEW_AREA, Instead::default()));
            }
            self.rules.refusal(door, details.parts(section), area, now)
        });
        if let Some(area) = area {
            // A ticket that was sold after the list was loaded has no details.
            answer["section"] = section.into();
            if is_extra(area) {
                answer["extra"] = area.name.as_str().into();
            }
        }
        describe_holder(&mut answer, details);
        if wants_in && is_copied {
            return with_result(answer, COPIED);
        }
        if let Some((result, instead)) = refusal {
            add_fields(&mut answer, json!(instead));
            return with_result(answer, result);
        }
        let changed = row.record(question.id, effect, |id, movement| RecordedScan {
            id,
            door: number,
            at_s: (at.0 / 1_000) as u32,
            movement,
            is_undone: false,
        });
        let change = changed.and_then(|scan| {
            let door = || Some(doors[usize::from(scan.door.0)].clone());
            change_by(hash, &scan, !terms.days.is_empty(), door)
        });
        self.changes.extend(change);
        if let ScanResult::AlreadyIn(first) | ScanResult::Clash(first) = &result {
            answer["first_door"] = first.door.as_str().into();
            answer["first_at"] = text::time(first.at).into();
        }
        with_result(answer, result_name(&result))
    }

    /// Lets a door admit with the handle of a search result.
    pub fn remember_search(&mut self, door: &str, ticket: &FoundTicket) {
        let text = |value: &Option<String>| value.clone().unwrap_or_default();
        let details = Details {
            seat: text(&ticket.seat),
            name: text(&ticket.name),
            ticket_type: text(&ticket.ticket_type),
            section: text(&ticket.section),
            event_section: String::new(),
        };
        self.searched.insert((door.to_owned(), ticket.code.clone()), details);
    }

    /// A search result with the scans that are known here. `None` if its code is no longer valid.
    pub fn with_scans(&self, mut ticket: FoundTicket, now: Timestamp) -> Option<FoundTicket> {
        let code = self.find(&ticket.code).ok();
        let Some(row) = code.and_then(|code| self.rows.get(&code.hash)) else {
            return Some(ticket);
        };
        let used = use_during(&row.scans, self.rules.terms.period_for(self.area_of(row), now));
        ticket.first_at = used.map(|(_, first)| text::time(first.at()));
        ticket.first_door = used.map(|(_, first)| self.doors[usize::from(first.door.0)].clone());
        ticket.has_left = used.is_some_and(|(state, _)| state == "left");
        row.refusal.is_none().then_some(ticket)
    }

    /// What phones load.
    pub fn tickets(&self) -> Value {
        let (mut details, mut states, mut sections) = (Vec::new(), Vec::new(), Vec::new());
        for (number, hash) in self.order.iter().enumerate() {
            let row = &self.rows[hash];
            details.push(row.sealed.len() as u8);
            details.extend(&row.sealed);
            sections.extend(row.section.unwrap_or(NO_SECTION).to_be_bytes());
            match &row.refusal {
                Some(ScanResult::Void) => states.push(json!([number, "void"])),
                Some(_) => states.push(json!([number, "renewed"])),
                None => {
                    for (state, first) in self.rules.terms.uses(&row.scans) {
                        let door = &self.doors[usize::from(first.door.0)];
                        states.push(json!([number, state, door, first.at_s]));
                    }
                }
            }
        }
        let mut list = json!({
            "cursor": self.cursor(), "nonce": URL_SAFE_NO_PAD.encode(&self.nonce), "count": self.order.len(),
            "hashes": URL_SAFE_NO_PAD.encode(self.order.as_flattened()), "details": URL_SAFE_NO_PAD.encode(details),
            "links": URL_SAFE_NO_PAD.encode(&self.links), "states": states,
        });
        if !self.rules.terms.areas.is_empty() {
            list["sections"] = URL_SAFE_NO_PAD.encode(sections).into();
        }
        self.with_unpaid(list)
    }

    /// The number of the next change.
    fn cursor(&self) -> String {
        format!("r-{}", self.changes.len())
    }

    /// The changes after a cursor; `None` if this relay has not made it.
    pub fn changes(&self, after: &str, now: Timestamp) -> Option<Value> {
        let from: usize = after.strip_prefix("r-")?.parse().ok()?;
        let changes = self.changes.get(from..).filter(|_| from >= self.first_cursor)?;
        let doors = self.doors.iter().zip(self.entered());
        let doors = doors.map(|(name, entered)| json!({"name": name, "entered": entered}));
        Some(self.with_unpaid(json!({
            "cursor": self.cursor(), "more": false, "event_version": self.event["version"], "people_in": self.people_in(now),
            "doors": doors.collect::<Vec<_>>(), "changes": changes,
        })))
    }

    /// The scans of people: those of extras are left out.
    fn counted_scans(&self) -> impl Iterator<Item = &RecordedScan> {
        let rows = self.rows.values().filter(|row| !row.scans.is_empty());
        let people = rows.filter(|row| !self.area_of(row).is_some_and(is_extra));
        people.flat_map(|row| &row.scans).filter(|scan| !scan.is_undone)
    }

    fn entered(&self) -> Vec<u32> {
        let mut entered = vec![0; self.doors.len()];
        for scan in self.counted_scans().filter(|scan| scan.movement != Movement::Exit) {
            entered[usize::from(scan.door.0)] += 1;
        }
        entered
    }

    /// At an event with days: on the current one.
    pub fn people_in(&self, now: Timestamp) -> u32 {
        let today = self.rules.terms.period_at(now);
        let counted = self.counted_scans().filter(|scan| scan.is_within(today));
        let change = |scan: &RecordedScan| match scan.movement {
            Movement::Exit => -1,
            Movement::Entry | Movement::Clash => 1,
        };
        u32::try_from(counted.map(change).sum::<i64>()).unwrap_or(0)
    }

    /// The event as the cluster describes it.
    pub fn event(&self) -> &Value {
        &self.event
    }
}

fn section_name(event: &Value, number: Option<u16>) -> Option<&str> {
    event["sections"][usize::from(number?)].as_str()
}

fn read_hash(text: &Value) -> Option<Hash> {
    let bytes = URL_SAFE_NO_PAD.decode(text.as_str()?).ok()?;
    bytes.try_into().ok()
}

fn with_result(mut answer: Value, result: &str) -> Value {
    answer["result"] = result.into();
    answer
}

fn add_fields(answer: &mut Value, more: Value) {
    if let (Value::Object(answer), Value::Object(more)) = (answer, more) {
        answer.extend(more);
    }
}

fn describe_holder(answer: &mut Value, details: Details) {
    for (field, value) in [
        ("seat", details.seat),
        ("name", details.name),
        ("ticket_type", details.ticket_type),
        ("section", details.section),
    ] {
        if !value.is_empty() {
            answer[field] = value.into();
        }
    }
}

#[cfg(test)]
mod tests;

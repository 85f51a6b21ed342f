//! Validation and views of the rules of an event's doors.

use api_types::events::DoorRules;
use api_types::problem::Problem;
use catalogue::text;
use ledger::Timestamp;
use ledger::limits::{DOOR_NAME_BYTES_MAX, DOORS_PER_EVENT_MAX};

const SECTION_BYTES_MAX: usize = 400;

const SECTIONS_PER_DOOR_MAX: usize = 200;

/// # Errors
/// The name of the first field that cannot be read, and what it has to be.
pub fn read_door_rules(rules: &DoorRules) -> Result<catalogue::DoorRules, (&'static str, String)> {
    let name = rules.name.trim();
    if !is_door_name(name) {
        let detail = format!("a name with at most {DOOR_NAME_BYTES_MAX} bytes");
        return Err(("name", detail));
    }
    let mut names = rules.sections.iter();
    if rules.sections.len() > SECTIONS_PER_DOOR_MAX || !names.all(|name| is_text(name, SECTION_BYTES_MAX)) {
        return Err(("sections", "names of sections or blocks".to_owned()));
    }
    let time = |field, given: &Option<String>| {
        let Some(given) = given else { return Ok(None) };
        let invalid = || (field, "an RFC 3339 time since 1970".to_owned());
        text::parse_time(given).map(Some).ok_or_else(invalid)
    };
    Ok(catalogue::DoorRules {
        name: name.to_owned(),
        sections: rules.sections.clone(),
        from: time("from", &rules.from)?,
        until: time("until", &rules.until)?,
        is_exclusive: false,
    })
}

fn is_text(text: &str, bytes_max: usize) -> bool {
    (1..=bytes_max).contains(&text.len()) && !text.chars().any(char::is_control)
}

pub(crate) fn is_door_name(name: &str) -> bool {
    is_text(name, DOOR_NAME_BYTES_MAX) && charts::is_visible(name)
}

/// Whether the sections exist is seen at the door: a plan with other names must not keep an event from being changed.
/// A rule that is among `before` keeps its effect.
pub fn read(doors: &[DoorRules], before: &[catalogue::DoorRules]) -> Result<Vec<catalogue::DoorRules>, Problem> {
    if doors.len() > DOORS_PER_EVENT_MAX {
        let detail = format!("at most {DOORS_PER_EVENT_MAX} doors");
        return Err(Problem::field("about.doors", detail));
    }
    let mut valid: Vec<catalogue::DoorRules> = Vec::with_capacity(doors.len());
    for (at, door) in doors.iter().enumerate() {
        let problem = |(field, detail)| Problem::field(format!("about.doors[{at}].{field}"), detail);
        let wanted = door.exclusive;
        let mut door = read_door_rules(door).map_err(problem)?;
        // `door` is not exclusive yet, so it equals only a rule that is not.
        let is_exclusive = wanted.unwrap_or_else(|| !before.contains(&door));
        door.is_exclusive = is_exclusive && !door.sections.is_empty();
        if valid.iter().any(|known| known.name == door.name) {
            let detail = "another door has this name".to_owned();
            return Err(problem(("name", detail)));
        }
        valid.push(door);
    }
    Ok(valid)
}

/// A door must not close before it opens. `opens_at` is when the event's doors open.
pub fn check_times(doors: &[catalogue::DoorRules], opens_at: Option<Timestamp>) -> Result<(), Problem> {
    let is_never_open = |door: &catalogue::DoorRules| {
        let opens_at = door.from.or(opens_at);
        door.until.is_some_and(|until| Some(until) <= opens_at)
    };
    match doors.iter().position(is_never_open) {
        None => Ok(()),
        Some(at) => {
            let detail = "the door must close after it opens";
            let field = format!("about.doors[{at}].until");
            Err(Problem::field(field, detail))
        }
    }
}

//! Door rules of an event: the doors that admit visitors, their times, and the parts of the hall that they serve.
//!
//! Nodes and the relays of venues decide with this module. Phones without a connection decide alike
//! (`web/assets/gate/decision.js`); `web/tests/gate/page/door-rules.json` has examples that both have to pass.

use ledger::Timestamp;

/// Rules of one door.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DoorRules {
    pub name: String,
    /// Names of sections or of blocks of the hall; empty: all.
    pub sections: Vec<String>,
    /// When the door opens. `None`: with the event's doors.
    pub from: Option<Timestamp>,
    /// When the door closes. `None`: never.
    pub until: Option<Timestamp>,
    /// Whether the door also refuses the sections that no rule names. Never with empty `sections`. Rules from below
    /// cluster version 6 admit those.
    pub is_exclusive: bool,
}

/// The rules of all doors of an event. Doors without rules serve all sections, and open with the event's doors.
#[derive(Clone, Copy, Debug)]
pub struct DoorPlan<'a> {
    pub doors: &'a [DoorRules],
    /// When the event's doors open. `None`: they are always open.
    pub opens_at: Option<Timestamp>,
}

/// Why a door does not admit the holder of a valid ticket.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DoorRefusal {
    /// `doors` serve the seat; those that are open now, if there are any. Doors without rules are not named.
    WrongDoor { doors: Vec<String> },
    /// `doors` serve the seat and are open now.
    TooEarly { opens_at: Timestamp, doors: Vec<String> },
    /// `doors` serve the seat and are open now.
    TooLate { closed_at: Timestamp, doors: Vec<String> },
}

impl DoorPlan<'_> {
    /// Whether `door` refuses people with seats in a part of the hall at this time. `parts` are the part's names; none
    /// if it is not known.
    pub fn refusal(&self, door: &str, parts: &[String], now: Timestamp) -> Option<DoorRefusal> {
        let opens_at = |rules: &DoorRules| rules.from.or(self.opens_at);
        let is_open = |rules: &&DoorRules| {
            opens_at(rules).is_none_or(|opens_at| opens_at <= now) && rules.until.is_none_or(|until| now < until)
        };
        let serves = |rules: &&DoorRules| {
            let mut sections = rules.sections.iter();
            rules.sections.is_empty() || sections.any(|name| parts.contains(name))
        };
        let names = |doors: Vec<&DoorRules>| doors.iter().map(|door| door.name.clone()).collect();
        let others = self.doors.iter().filter(|rules| rules.name != door);
        let serving: Vec<&DoorRules> = others.filter(serves).collect();
        let open: Vec<&DoorRules> = serving.iter().copied().filter(is_open).collect();

        let without_rules = DoorRules::default();
        let own = self.doors.iter().find(|rules| rules.name == door);
        let own = own.unwrap_or(&without_rules);
        if !parts.is_empty() && !serves(&own) && (own.is_exclusive || !serving.is_empty()) {
            let doors = names(if open.is_empty() { serving } else { open });
            return Some(DoorRefusal::WrongDoor { doors });
        }
        if let Some(opens_at) = opens_at(own).filter(|opens_at| now < *opens_at) {
            let doors = names(open);
            return Some(DoorRefusal::TooEarly { opens_at, doors });
        }
        let closed_at = own.until.filter(|until| *until <= now)?;
        let doors = names(open);
        Some(DoorRefusal::TooLate { closed_at, doors })
    }
}

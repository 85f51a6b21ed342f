//! When the event's doors admit people, and to which seats, as the cluster describes it.

use api_types::events::DoorRules;
use catalogue::text;
use catalogue::{self, DoorPlan, DoorRefusal};
use ledger::Timestamp;
use serde::Deserialize;
use serde_json::Value;

#[derive(Debug, Default)]
pub struct Doors {
    rules: Vec<catalogue::DoorRules>,
    opens_at: Option<Timestamp>,
}

impl Doors {
    /// From the answer of `GET /api/v1/gate/event`.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn of(event: &Value) -> Result<Self, String> {
        let doors = Option::<Vec<DoorRules>>::deserialize(&event["doors"]);
        let doors = doors.map_err(|error| format!("the event's doors: {error}"))?;
        let exclusive = event["exclusive_doors"]
            .as_array()
            .map_or(&[][..], Vec::as_slice);
        let rules = doors.iter().flatten().map(|door| {
            let invalid = |(field, detail)| format!("{field} of {}: {detail}", door.name);
            let rules = after_sale::gate::door_rules::read_door_rules(door).map_err(invalid);
            rules.map(|rules| catalogue::DoorRules {
                is_exclusive: exclusive.iter().any(|name| *name == rules.name),
                ..rules
            })
        });
        Ok(Self {
            rules: rules.collect::<Result<_, _>>()?,
            opens_at: event["doors_at"].as_str().and_then(text::parse_time),
        })
    }

    /// See [`DoorPlan::refusal`].
    pub fn refusal(&self, door: &str, parts: &[String], now: Timestamp) -> Option<DoorRefusal> {
        let plan = DoorPlan {
            doors: &self.rules,
            opens_at: self.opens_at,
        };
        plan.refusal(door, parts, now)
    }
}

#[cfg(test)]
mod tests {
    use sale::tickets::scans::refusal_of;
    use serde_json::json;

    use super::*;

    /// Phones without a connection decide with another program. Its tests read the same file.
    #[test]
    fn doors_decide_as_in_the_examples() {
        let examples = include_str!("../../../../web/tests/gate/page/door-rules.json");
        let examples: Value = serde_json::from_str(examples).expect("JSON");
        let cases = examples["cases"].as_array().expect("a list");
        assert!(!cases.is_empty());
        for case in cases {
            let text = |field: &str| case[field].as_str().expect("a text");
            let parts: Vec<String> = Deserialize::deserialize(&case["parts"]).expect("texts");
            let doors =
                Doors::of(case.get("event").unwrap_or(&examples["event"])).expect("an event");
            let now = text::parse_time(text("now")).expect("a time");
            let answer = match doors.refusal(text("door"), &parts, now) {
                None => json!({"result": "admitted"}),
                Some(refusal) => {
                    let (result, instead) = refusal_of(refusal);
                    let mut answer = json!(instead);
                    answer["result"] = result.into();
                    answer
                }
            };
            assert_eq!(answer, case["answer"], "{case}");
        }
    }
}

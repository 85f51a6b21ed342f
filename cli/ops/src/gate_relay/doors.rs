//! The relay's copy of an event's door rules: the times and seats for which each door admits.

use after_sale::gate::terms::Terms;
use api_types::events::{Day, DoorRules};
use api_types::gate::GateArea;
use api_types::tickets::Instead;
use catalogue::text;
use catalogue::{self, DoorPlan};
use ledger::Timestamp;
use serde::Deserialize;
use serde_json::Value;

#[derive(Debug, Default)]
pub struct Doors {
    rules: Vec<catalogue::DoorRules>,
    opens_at: Option<Timestamp>,
    pub terms: Terms,
}

impl Doors {
    /// From the answer of `GET /api/v1/gate/event`.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn of(event: &Value) -> Result<Self, String> {
        let doors = Option::<Vec<DoorRules>>::deserialize(&event["doors"]);
        let doors = doors.map_err(|error| format!("the event's doors: {error}"))?;
        let exclusive = event["exclusive_doors"].as_array().map_or(&[][..], Vec::as_slice);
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
            terms: read_terms(event).ok_or("the event's days or areas cannot be read")?,
        })
    }

    /// See [`Terms::refusal`].
    pub fn refusal(
        &self,
        door: &str,
        parts: Vec<String>,
        area: Option<&GateArea>,
        now: Timestamp,
    ) -> Option<(&'static str, Instead)> {
        let plan = DoorPlan {
            doors: &self.rules,
            opens_at: self.opens_at,
        };
        self.terms.refusal(plan, door, parts, area, now)
    }
}

fn read_terms(event: &Value) -> Option<Terms> {
    let days = Option::<Vec<Day>>::deserialize(&event["days"]).ok()?;
    let days = days.into_iter().flatten().map(|day| {
        Some(catalogue::Day {
            starts_at: text::parse_time(&day.starts_at)?,
            ends_at: text::parse_time(&day.ends_at)?,
            name: day.name,
            capacity: day.capacity,
        })
    });
    let areas = Option::<Vec<GateArea>>::deserialize(&event["areas"]).ok()?;
    Some(Terms {
        days: days.collect::<Option<_>>()?,
        areas: areas.unwrap_or_default(),
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Phones without a connection decide with another program. Its tests read the same file.
    #[test]
    fn doors_decide_as_in_the_examples() {
        let examples = include_str!("../../../../web/tests/gate/page/door-rules.json");
        let examples: Value = serde_json::from_str(examples).expect("JSON");
        let cases = examples["cases"].as_array().expect("a list");
        assert!(!cases.is_empty());
        let festival = examples["festival_cases"].as_array().expect("a list");
        let cases = cases.iter().map(|case| (case, &examples["event"]));
        for (case, event) in cases.chain(festival.iter().map(|it| (it, &examples["festival"]))) {
            let text = |field: &str| case[field].as_str().expect("a text");
            let parts: Vec<String> = Deserialize::deserialize(&case["parts"]).expect("texts");
            let doors = Doors::of(case.get("event").unwrap_or(event)).expect("an event");
            let now = text::parse_time(text("now")).expect("a time");
            let area = doors.terms.area(parts.first().map(String::as_str));
            let answer = match doors.refusal(text("door"), parts, area, now) {
                None => json!({"result": "admitted"}),
                Some((result, instead)) => {
                    let mut answer = json!(instead);
                    answer["result"] = result.into();
                    answer
                }
            };
            assert_eq!(answer, case["answer"], "{case}");
        }
    }
}

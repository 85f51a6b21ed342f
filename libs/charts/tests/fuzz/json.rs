//! Changes of a plan in JSON: a value anywhere in it gets another one, is repeated, nested or removed.

use proptest::prelude::*;
use serde_json::{Value, json};

use crate::values;

#[derive(Clone, Debug)]
pub struct Change {
    /// At each level the member or the element with this number, counted round and round.
    path: Vec<u32>,
    kind: Kind,
}

#[derive(Clone, Debug)]
enum Kind {
    /// A text, a number or a list becomes an unusual one.
    Extreme(u32),
    OtherType(u32),
    /// The value becomes the only element of as many lists, or member of as many objects.
    Nested(u8, bool),
    Removed,
}

pub fn changes() -> impl Strategy<Value = Vec<Change>> {
    let kind = prop_oneof![
        12 => any::<u32>().prop_map(Kind::Extreme),
        1 => any::<u32>().prop_map(Kind::OtherType),
        1 => any::<(u8, bool)>().prop_map(|(depth, is_list)| Kind::Nested(depth, is_list)),
        1 => Just(Kind::Removed),
    ];
    let change = (prop::collection::vec(any::<u32>(), 1..10), kind);
    let change = change.prop_map(|(path, kind)| Change { path, kind });
    prop::collection::vec(change, 1..6)
}

pub fn changed(plan: &str, changes: &Vec<Change>, bytes_max: usize) -> String {
    let mut plan: Value = serde_json::from_str(plan).expect("a valid plan");
    for Change { path, kind } in changes {
        change(at(&mut plan, path), kind, bytes_max);
    }
    plan.to_string()
}

fn at<'a>(value: &'a mut Value, path: &[u32]) -> &'a mut Value {
    let [step, path @ ..] = path else {
        return value;
    };
    let count = match value {
        Value::Array(list) => list.len(),
        Value::Object(members) => members.len(),
        _ => 0,
    };
    let Some(chosen) = (*step as usize).checked_rem(count) else {
        return value;
    };
    let inner = match value {
        Value::Array(list) => list.get_mut(chosen),
        Value::Object(members) => members.values_mut().nth(chosen),
        _ => None,
    };
    at(inner.expect("it is one of those counted"), path)
}

fn change(value: &mut Value, kind: &Kind, bytes_max: usize) {
    match (kind, &mut *value) {
        (Kind::Extreme(choice), Value::Array(list)) => repeat(list, *choice, bytes_max),
        (Kind::Extreme(choice), Value::Number(_)) => *value = values::number(*choice).into(),
        (Kind::Extreme(choice) | Kind::OtherType(choice), _) => {
            *value = values::text(*choice).into();
        }
        (Kind::Nested(depth, is_list), _) => {
            for _ in 0..*depth {
                let inner = value.take();
                *value = if *is_list {
                    json!([inner])
                } else {
                    json!({"text": inner})
                };
            }
        }
        (Kind::Removed, Value::Array(list)) => drop(list.pop()),
        (Kind::Removed, _) => *value = Value::Null,
    }
}

/// Repeats the elements, up to the size of the largest plan. By the choice, the copies are equal, or have other names
/// and places.
fn repeat(list: &mut Vec<Value>, choice: u32, bytes_max: usize) {
    let bytes: usize = list.iter().map(|value| value.to_string().len() + 9).sum();
    let times = (1 << (choice % 20)).min(bytes_max / bytes.max(1));
    let distance = i64::from(choice / 20 % 3) * 45;
    let copies = (0..times as i64).flat_map(|copy| {
        let moved = move |value: &Value| match distance {
            0 => value.clone(),
            _ => moved(value, "", copy, distance),
        };
        list.iter().map(moved).collect::<Vec<_>>()
    });
    *list = copies.collect();
}

/// A copy with a number behind its names, and further down.
fn moved(value: &Value, name: &str, copy: i64, distance: i64) -> Value {
    match value {
        Value::String(text) if ["name", "label", "row_number", "seat_number"].contains(&name) => {
            format!("{text}{copy}").into()
        }
        Value::Array(point) if point.len() == 2 && point[1].is_i64() => {
            json!([point[0], point[1].as_i64().unwrap_or(0) + copy * distance])
        }
        Value::Array(list) => list.iter().map(|value| moved(value, "", copy, distance)).collect(),
        Value::Object(members) => {
            let members = members.iter();
            members
                .map(|(name, value)| (name.clone(), moved(value, name, copy, distance)))
                .collect()
        }
        Value::Number(y) if name == "y" => (y.as_f64().unwrap_or(0.0) + (copy * distance) as f64).into(),
        other => other.clone(),
    }
}

//! Form fields for the conditions of a draft's ticket types, shown beside its prices.
//!
//! The form names the categories in which a type is not sold, so that a new category or type starts without a
//! condition.

use serde_json::{Map, Value, json};

use super::form_state::FormState;

pub fn adult_field(column: usize) -> String {
    format!("adult-{column}")
}

pub fn excluded_field(line: usize, column: usize) -> String {
    format!("excluded-{line}-{column}")
}

pub fn is_excluded(input: &FormState, line: usize, column: usize) -> bool {
    column > 0 && input.is(&excluded_field(line, column), "1")
}

/// Fills the fields of one type. `lines` has the names by which a request can select each line of prices.
pub fn show(input: &mut FormState, column: usize, kind: &Map<String, Value>, lines: &[[&str; 2]]) {
    if kind.get("needs_adult") == Some(&Value::Bool(true)) {
        input.set(&adult_field(column), "1");
    }
    let Some(Value::Array(only_for)) = kind.get("only_for") else {
        return;
    };
    for (line, names) in lines.iter().enumerate() {
        if !names.iter().any(|name| only_for.iter().any(|it| it == name)) {
            input.set(&excluded_field(line, column), "1");
            input.set(&format!("price-{line}-{column}"), "");
        }
    }
}

/// Writes the conditions into one type. `lines` has the number and the name of each line that is used.
pub fn read(input: &FormState, column: usize, kind: &mut Value, lines: &[(usize, String)]) {
    if column > 0 && input.is(&adult_field(column), "1") {
        kind["needs_adult"] = json!(true);
    }
    let sold = lines.iter().filter(|(line, _)| !is_excluded(input, *line, column));
    let sold: Vec<&String> = sold.map(|(_, name)| name).collect();
    if sold.len() < lines.len() {
        kind["only_for"] = json!(sold);
    }
}

//! Changes of a text that consists of fields and lines: a table, or a drawing with its attributes and elements.

use std::ops::Range;

use proptest::prelude::*;

use crate::values;

/// Fields and lines are chosen by their numbers, counted round and round.
#[derive(Clone, Debug)]
pub enum Change {
    Text {
        field: u32,
        choice: u32,
    },
    Number {
        field: u32,
        choice: u32,
    },
    /// Some lines are repeated. Two of their fields get the number of the copy and a distance.
    Repeated {
        line: u32,
        lines: u32,
        times: u32,
        counted: [u32; 2],
    },
    Removed {
        line: u32,
        lines: u32,
    },
}

pub fn changes() -> impl Strategy<Value = Vec<Change>> {
    let change = prop_oneof![
        3 => any::<(u32, u32)>().prop_map(|(field, choice)| Change::Text { field, choice }),
        3 => any::<(u32, u32)>().prop_map(|(field, choice)| Change::Number { field, choice }),
        5 => any::<(u32, u32, u32, [u32; 2])>()
            .prop_map(|(line, lines, times, counted)| Change::Repeated { line, lines, times, counted }),
        1 => any::<(u32, u32)>().prop_map(|(line, lines)| Change::Removed { line, lines }),
    ];
    prop::collection::vec(change, 1..5)
}

/// Where the fields and the lines of a text are.
#[derive(Clone, Copy)]
pub struct Syntax {
    pub fields: fn(&str) -> Vec<Range<usize>>,
    /// The character with which a line begins.
    pub line: char,
}

pub const TABLE: Syntax = Syntax {
    fields: |text| between(text, &[',', '\n']).collect(),
    line: '\n',
};
pub const DRAWING: Syntax = Syntax {
    fields: |text| between(text, &['"']).skip(1).step_by(2).collect(),
    line: '<',
};

fn between<'a>(text: &'a str, ends: &'a [char]) -> impl Iterator<Item = Range<usize>> + 'a {
    let parts = text.split(ends);
    parts.map(|part| {
        let start = part.as_ptr() as usize - text.as_ptr() as usize;
        start..start + part.len()
    })
}

impl Syntax {
    pub fn changed(self) -> impl Fn(&str, &Vec<Change>, usize) -> String {
        move |plan, changes, bytes_max| changed(plan, changes, bytes_max, self)
    }
}

fn changed(plan: &str, changes: &[Change], bytes_max: usize, syntax: Syntax) -> String {
    let mut text = plan.to_owned();
    for change in changes {
        match *change {
            Change::Text { field, choice } => set(&mut text, syntax, field, &values::text(choice)),
            Change::Number { field, choice } => {
                set(&mut text, syntax, field, &values::number(choice).to_string());
            }
            Change::Repeated {
                line,
                lines,
                times,
                counted,
            } => {
                let place = lines_at(&text, syntax, line, lines);
                let chosen = &text[place.clone()];
                let times = (1 << (times % 20)).min(bytes_max / (chosen.len() + 9));
                let copies = (0..times).map(|copy| {
                    let mut lines = chosen.to_owned();
                    set(&mut lines, syntax, counted[0], &(1_000 + copy).to_string());
                    set(&mut lines, syntax, counted[1], &(copy * 45).to_string());
                    lines
                });
                let copies: String = copies.collect();
                text.replace_range(place, &copies);
            }
            Change::Removed { line, lines } => {
                let place = lines_at(&text, syntax, line, lines);
                text.replace_range(place, "");
            }
        }
    }
    text
}

fn set(text: &mut String, syntax: Syntax, field: u32, value: &str) {
    let fields = (syntax.fields)(text);
    if let Some(at) = (field as usize).checked_rem(fields.len()) {
        text.replace_range(fields[at].clone(), value);
    }
}

/// One to three lines.
fn lines_at(text: &str, syntax: Syntax, line: u32, lines: u32) -> Range<usize> {
    let starts: Vec<usize> = text.match_indices(syntax.line).map(|(at, _)| at).collect();
    let first = (line as usize).checked_rem(starts.len()).unwrap_or(0);
    let after = first + 1 + lines as usize % 3;
    let start = |line: usize| starts.get(line).copied().unwrap_or(text.len());
    start(first)..start(after)
}

//! The mapping of columns that a house keeps for each layout of tables, and its form in the API.

use std::collections::BTreeMap;

use api_types::bank::{BankColumn, BankImportQuery, BankSample, BankTable, BankValue};
use api_types::problem::{Code, Problem};
use bank::{Column, DateOrder, Mapping, Overview, Sample};
use base::auth::AuditContext;
use catalogue::text;
use ledger::Timestamp;
use serde::{Deserialize, Serialize};

use super::records::{Books, Content, Record};

/// Of one mapping as JSON. The rest of a record is left for the earlier ones.
const MAPPING_BYTES_MAX: usize = 1_800;
const RECORD_BYTES_MAX: usize = 2_900;
const EARLIER_MAX: usize = 10;

#[derive(Default, Serialize, Deserialize)]
struct Layout {
    mapping: BankImportQuery,
    /// Columns and order of dates of the mappings before it, oldest first. The ids of their entries depend on these.
    earlier: Vec<BankImportQuery>,
}

impl Content for Layout {
    const TAG: u8 = 6;

    fn closed_at(&self, _: Timestamp) -> Option<Timestamp> {
        None
    }
}

/// The mappings of one layout.
#[derive(Default)]
pub(super) struct Stored {
    pub current: Option<Mapping>,
    /// With the current one.
    pub all: Vec<Mapping>,
}

fn invalid(field: &'static str, detail: &'static str) -> Problem {
    Problem::new(Code::QUERY_INVALID, detail).at(field)
}

fn json_bytes(value: &impl Serialize) -> usize {
    serde_json::to_vec(value).expect("mappings are JSON").len()
}

/// The mapping that a query states; `None` if it has no `columns`.
pub(super) fn parse(query: &BankImportQuery) -> Result<Option<Mapping>, Problem> {
    let stated = BankImportQuery {
        dry_run: None,
        ..query.clone()
    };
    let Some(columns) = &query.columns else {
        return if stated == BankImportQuery::default() {
            Ok(None)
        } else {
            Err(invalid("columns", "the other parts of a mapping need it"))
        };
    };
    if json_bytes(&stated) > MAPPING_BYTES_MAX {
        return Err(invalid("columns", "the mapping has too many columns and values"));
    }
    let columns = Mapping::parse_columns(columns);
    let dates = query.dates.as_deref().unwrap_or("day_first");
    let dates = DateOrder::ALL.iter().find(|it| it.1 == dates);
    Ok(Some(Mapping {
        columns: columns.ok_or_else(|| invalid("columns", "a list such as `1:date,2:amount,4:reference`"))?,
        dates: dates
            .ok_or_else(|| invalid("dates", "day_first, month_first or year_first"))?
            .0,
        point: match query.decimals.as_deref() {
            None => None,
            Some("point") => Some('.'),
            Some("comma") => Some(','),
            Some(_) => return Err(invalid("decimals", "point or comma")),
        },
        is_inverted: match query.signs.as_deref() {
            None | Some("plain") => false,
            Some("inverted") => true,
            Some(_) => return Err(invalid("signs", "plain or inverted")),
        },
        directions: values("money_out", &query.money_out, &query.money_in)?,
        statuses: values("booked", &query.booked, &query.skipped)?,
    }))
}

fn values(field: &'static str, yes: &Option<String>, no: &Option<String>) -> Result<BTreeMap<String, bool>, Problem> {
    let mut values = BTreeMap::new();
    for (list, meaning) in [(yes, true), (no, false)] {
        for value in list.iter().flat_map(|it| it.split(',')).filter(|it| !it.is_empty()) {
            if values.insert(Mapping::key(value), meaning) == Some(!meaning) {
                return Err(invalid(field, "a value has two meanings"));
            }
        }
    }
    Ok(values)
}

/// The inverse of [`parse`].
fn query_of(mapping: &Mapping) -> BankImportQuery {
    let list = |values: &BTreeMap<String, bool>, meaning| {
        let wanted = values.iter().filter(|it| *it.1 == meaning);
        let wanted = Vec::from_iter(wanted.map(|it| it.0.as_str()));
        (!wanted.is_empty()).then(|| wanted.join(","))
    };
    let dates = DateOrder::ALL.iter().find(|it| it.0 == mapping.dates);
    BankImportQuery {
        dry_run: None,
        columns: Some(mapping.column_list()),
        dates: dates.map(|it| it.1.to_owned()),
        decimals: (mapping.point).map(|it| if it == ',' { "comma" } else { "point" }.to_owned()),
        signs: mapping.is_inverted.then(|| "inverted".to_owned()),
        money_in: list(&mapping.directions, false),
        money_out: list(&mapping.directions, true),
        booked: list(&mapping.statuses, true),
        skipped: list(&mapping.statuses, false),
    }
}

fn record_id(books: &Books, layout: &str) -> u128 {
    books.id_of(&format!("layout {layout}"))
}

pub(super) fn stored(books: &Books, layout: &str) -> Result<Stored, Problem> {
    let Some(Record { content, .. }) = books.get::<Layout>(record_id(books, layout))? else {
        return Ok(Stored::default());
    };
    let mut all = Vec::new();
    for query in content.earlier.iter().chain([&content.mapping]) {
        all.extend(parse(query)?);
    }
    let current = all.last().cloned();
    Ok(Stored { current, all })
}

/// Adds the values that were confirmed for earlier files, as far as their columns are the same and there is room.
pub(super) fn with_earlier_values(stated: Mapping, stored: &Mapping) -> Mapping {
    let mut merged = stated.clone();
    for (column, values, earlier) in [
        (Column::Direction, &mut merged.directions, &stored.directions),
        (Column::Status, &mut merged.statuses, &stored.statuses),
    ] {
        if stated.positions(column) == stored.positions(column) {
            for (value, meaning) in earlier {
                values.entry(value.clone()).or_insert(*meaning);
            }
        }
    }
    if json_bytes(&query_of(&merged)) <= MAPPING_BYTES_MAX {
        merged
    } else {
        stated
    }
}

/// Makes a mapping that of its layout. It has to be stored before the entries that it has read.
pub(super) async fn keep(books: &Books, audit: &AuditContext, layout: &str, mapping: &Mapping) -> Result<(), Problem> {
    let (id, query) = (record_id(books, layout), query_of(mapping));
    // It has to be readable again.
    parse(&query)?;
    let new = || Record::new(id, Layout::default(), Default::default());
    let mut record = books.get::<Layout>(id)?.unwrap_or_else(new);
    if record.content.mapping == query {
        return Ok(());
    }
    let content = &mut record.content;
    let last = std::mem::replace(&mut content.mapping, query);
    let last = BankImportQuery {
        columns: last.columns,
        dates: last.dates,
        ..BankImportQuery::default()
    };
    if last.columns.is_some() && !content.earlier.contains(&last) {
        content.earlier.push(last);
    }
    while content.earlier.len() > EARLIER_MAX || json_bytes(content) > RECORD_BYTES_MAX {
        content.earlier.remove(0);
    }
    let about = format!("house {} {}", text::id(books.house.0), mapping.column_list());
    let logged = audit.entry(&books.context, "bank.columns", about);
    books.save(Some(logged), vec![books.next(&mut record)]).await
}

pub(super) fn view(overview: Overview, is_stored: bool) -> BankTable {
    let mapping = &overview.mapping;
    let column = |(at, heading)| BankColumn {
        heading,
        meaning: mapping.columns.get(&at).map(|it| it.name().to_owned()),
    };
    let sample = |it: Sample| BankSample {
        line: it.line,
        cells: it.cells,
        is_money_out: it.is_out,
    };
    let mut values = Vec::new();
    for (column, found, [yes, no]) in [
        (Column::Direction, overview.directions, ["money_out", "money_in"]),
        (Column::Status, overview.statuses, ["booked", "skipped"]),
    ] {
        values.extend(found.into_iter().map(|(value, meaning)| BankValue {
            column: column.name().to_owned(),
            value,
            meaning: meaning.map(|it| if it { yes } else { no }.to_owned()),
        }));
    }
    BankTable {
        line_count: overview.line_count,
        is_stored,
        query: query_of(mapping),
        columns: overview.headings.into_iter().enumerate().map(column).collect(),
        samples: overview.samples.into_iter().map(sample).collect(),
        values,
    }
}

//! Detection of the meaning of each column in an imported table of seats.

use std::collections::BTreeSet;

use crate::formats::labels::words;
use crate::formats::vocabulary::{BLOCK, CATEGORY, COUNT, NOTE, PRICE, ROW, SEAT, TOTAL, column_words, has};
use crate::{Cause, Fault};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Field {
    Block,
    Row,
    Number,
    X,
    Y,
    Category,
    Flags,
    Note,
    /// Number of the seats in a row.
    Count,
}

/// The names in our own exports.
pub(super) const NAMES: [(&str, Field); 8] = [
    ("block", Field::Block),
    ("row", Field::Row),
    ("number", Field::Number),
    ("x", Field::X),
    ("y", Field::Y),
    ("category", Field::Category),
    ("flags", Field::Flags),
    ("note", Field::Note),
];

/// Categories in the first lines of a table.
const CATEGORIES_USUAL: usize = 8;

/// How sure a name is.
const OWN: u8 = 4;
const WORD: u8 = 3;
const PART: u8 = 2;
const WEAK: u8 = 1;

#[derive(Clone, Debug, Default)]
pub(super) struct Columns {
    /// Fields with their columns.
    at: Vec<(Field, usize)>,
    /// How many columns the table has.
    pub width: usize,
    /// Names of columns that nothing is read from.
    pub ignored: Vec<String>,
    /// The column of the numbers is called `seats`, which can also mean how many there are.
    pub may_count: bool,
    /// Categories are prices.
    pub has_prices: bool,
}

impl Columns {
    pub(super) fn at(&self, field: Field) -> Option<usize> {
        self.at.iter().find(|(known, _)| *known == field).map(|(_, at)| *at)
    }

    /// The columns that are read.
    pub(super) fn used(&self) -> impl Iterator<Item = usize> {
        self.at.iter().map(|(_, at)| *at)
    }

    pub(super) fn has(&self, field: Field) -> bool {
        self.at(field).is_some()
    }

    /// Reads a line as names of columns. `None` if it does not name a seat, or only seats while `needs_row`.
    pub(super) fn named(cells: &[&str], needs_row: bool) -> Result<Option<Self>, Fault> {
        if cells.iter().any(|cell| cell.trim().parse::<f64>().is_ok()) {
            return Ok(None);
        }
        let mut rated: Vec<(u8, usize, Field)> = Vec::new();
        for (at, cell) in cells.iter().enumerate() {
            for (rating, field) in meanings(cell) {
                let is_twice =
                    |(other, _, known): &(u8, usize, Field)| rating == OWN && *other == OWN && *known == field;
                if rated.iter().any(is_twice) {
                    return Err(Fault::new(Cause::ColumnRepeated {
                        name: cell.trim().to_owned(),
                    }));
                }
                rated.push((rating, at, field));
            }
        }
        rated.sort_by(|a, b| b.0.cmp(&a.0).then(a.1.cmp(&b.1)));
        let mut columns = Self {
            width: cells.len(),
            ..Self::default()
        };
        for (rating, at, field) in rated {
            if !columns.has(field) && columns.at.iter().all(|(_, taken)| *taken != at) {
                columns.has_prices |= rating == WEAK && field == Field::Category;
                columns.at.push((field, at));
            }
        }
        let seats = columns.at(Field::Number).or(columns.at(Field::Count));
        if seats.is_none() || needs_row && !columns.has(Field::Row) {
            return Ok(None);
        }
        columns.may_count = seats.is_some_and(|at| matches!(words(cells[at]).as_slice(), [word] if is_plural(word)));
        let is_ignored =
            |(at, cell): &(usize, &&str)| !cell.trim().is_empty() && columns.at.iter().all(|(_, taken)| taken != at);
        columns.ignored = cells
            .iter()
            .enumerate()
            .filter(is_ignored)
            .map(|(_, cell)| cell.trim().to_owned())
            .collect();
        Ok(Some(columns))
    }

    /// The columns of a table that does not name them, if its lines leave only one meaning.
    pub(super) fn guessed(lines: &[Vec<String>]) -> Option<Self> {
        use Field::{Block, Category, Flags, Note, Number, Row, X, Y};
        let width = lines
            .iter()
            .map(|cells| {
                cells
                    .iter()
                    .rposition(|cell| !cell.is_empty())
                    .map_or(0, |last| last + 1)
            })
            .max()?;
        let column = |at: usize| lines.iter().filter_map(move |cells| cells.get(at));
        let is_whole =
            |at: usize| column(at).all(|cell| !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit()));
        let is_number = |at: usize| column(at).all(|cell| cell.replace(',', ".").parse::<f64>().is_ok());
        let has_few = |at: usize| column(at).collect::<BTreeSet<_>>().len() <= CATEGORIES_USUAL;
        let fields: &[Field] = match width {
            2 if is_whole(1) => &[Row, Number],
            3 if is_whole(2) => &[Block, Row, Number],
            3 if is_whole(1) && has_few(2) => &[Row, Number, Category],
            4 if is_whole(2) && !is_number(3) => &[Block, Row, Number, Category],
            4 if is_whole(1) && is_number(2) && is_number(3) => &[Row, Number, X, Y],
            5..=8 if is_whole(2) && is_number(3) && is_number(4) => {
                &[Block, Row, Number, X, Y, Category, Flags, Note][..width]
            }
            _ => return None,
        };
        Some(Self {
            at: fields.iter().copied().zip(0..).collect(),
            width,
            ..Self::default()
        })
    }

    pub(super) fn names(&self) -> String {
        let name = |(field, _): &(Field, usize)| {
            NAMES
                .iter()
                .find(|(_, known)| known == field)
                .map_or("count", |(name, _)| name)
        };
        self.at.iter().map(name).collect::<Vec<_>>().join(", ")
    }
}

fn is_plural(word: &str) -> bool {
    matches!(
        word,
        "seats"
            | "chairs"
            | "platze"
            | "sitze"
            | "stuhle"
            | "places"
            | "sieges"
            | "asientos"
            | "butacas"
            | "posti"
            | "lugares"
            | "stoelen"
            | "plaatsen"
    )
}

/// What the name of a column can mean.
fn meanings(name: &str) -> Vec<(u8, Field)> {
    let name = name.trim();
    if let Some((_, field)) = NAMES.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)) {
        return vec![(OWN, *field)];
    }
    // Names are short; a long text is a title or a note.
    if name.chars().count() > 40 {
        return Vec::new();
    }
    let words = column_words(name);
    let has_word = |list: &[&str]| words.iter().any(|word| has(list, word));
    let rating = match words.as_slice() {
        _ if has_word(&["id", "guid", "uuid", "key", "code"]) => WEAK,
        [_] => WORD,
        _ => PART,
    };
    if has_word(TOTAL) {
        return Vec::new();
    }
    let has_seats = words.len() > 1 && words.iter().any(|word| is_plural(word));
    let mut found = Vec::new();
    for (is_meant, rating, field) in [
        (has_word(CATEGORY), rating, Field::Category),
        (has_word(COUNT) || has_seats, rating, Field::Count),
        (has_word(NOTE), rating, Field::Note),
        (has_word(ROW), rating, Field::Row),
        (has_word(PRICE), WEAK, Field::Category),
        (has_word(BLOCK), rating, Field::Block),
        (has_word(SEAT), rating, Field::Number),
    ] {
        if found.is_empty() && is_meant {
            found.push((rating, field));
        }
    }
    let is =
        |word: &str| words.first().is_some_and(|first| first == word) || words.last().is_some_and(|last| last == word);
    match words.as_slice() {
        _ if !found.is_empty() => {}
        [word] if is_plural(word) => found.push((WORD, Field::Number)),
        [word] if matches!(&**word, "features" | "flag") => found.push((WORD, Field::Flags)),
        // French rows and German balconies; tables have seats round them.
        [word] if matches!(&**word, "rang" | "table" | "tisch" | "mesa") => {
            found.extend([(WEAK, Field::Row), (WEAK, Field::Block)])
        }
        [word] if matches!(&**word, "no" | "nr" | "num" | "numero" | "nummer" | "label" | "номер") => {
            found.push((WEAK, Field::Number))
        }
        _ if is("x") || is("posx") || is("left") => found.push((PART, Field::X)),
        _ if is("y") || is("posy") || is("top") => found.push((PART, Field::Y)),
        _ => {}
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(header: &str) -> String {
        let cells: Vec<&str> = header.split(',').collect();
        match Columns::named(&cells, true) {
            Ok(Some(mut columns)) => {
                columns.at.sort_by_key(|(_, at)| *at);
                columns.names()
            }
            Ok(None) => "no names".to_owned(),
            Err(fault) => fault.to_string(),
        }
    }

    #[test]
    fn columns_are_known_by_the_names_that_people_give_them() {
        for (header, expected) in [
            ("row,number", "row, number"),
            ("ROW , Number", "row, number"),
            ("Sektor,Reihe,Platz,Preiskategorie", "block, row, number, category"),
            ("Section,Row,Seat No.,Price", "block, row, number, category"),
            ("No.,Row,Seat", "row, number"),
            ("Rang,Reihe,Platz", "block, row, number"),
            ("Rang,Siège", "row, number"),
            ("Row number,Seat number,Seat category", "row, number, category"),
            ("Ряд,Место", "row, number"),
            ("Row,Number of seats", "row, count"),
            ("Section,Level,Row,Seats_Per_Row,Total_Seats", "block, row, count"),
            ("seat_id,seat_row,seat_number,status", "row, number"),
            ("numberSeat,rowSeat,typeSeat", "number, row, category"),
            (
                "Section,Row,Seat_Numbers,Pricing_Tier,Price",
                "block, row, number, category",
            ),
            ("Row,Seat,X (cm),Y (cm)", "row, number, x, y"),
            ("A,1", "no names"),
            ("Seats of our hall", "no names"),
            ("row,row,number", "the first line names a column twice: row"),
        ] {
            assert_eq!(read(header), expected, "{header}");
        }
    }
}

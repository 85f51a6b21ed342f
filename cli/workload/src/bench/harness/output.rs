//! Results on standard output, as text, Markdown tables or JSON.

use std::fmt::Display;
use std::io::Write as _;

use serde::Serialize;

pub fn print_line(line: impl Display) {
    // Fails if the reader has exited (`usher ... | head`), which is not an error of the benchmark.
    let _ = writeln!(std::io::stdout(), "{line}");
}

/// Prints a result as text, or as one line of JSON.
pub fn print(json: bool, result: &(impl Serialize + Display)) {
    if json {
        print_line(serde_json::to_string(result).expect("plain data under plain keys"));
    } else {
        print_line(result);
    }
}

/// The heading of a column, and the text in one row.
pub type Cell = (&'static str, String);

pub fn text(heading: &'static str, value: impl Display) -> Cell {
    (heading, value.to_string())
}

pub fn number(heading: &'static str, decimals: usize, value: f64) -> Cell {
    (heading, format!("{value:.decimals$}"))
}

/// A Markdown table with right-aligned columns; `None` without rows.
pub fn table<T>(rows: impl IntoIterator<Item = T>, cells: fn(T) -> Vec<Cell>) -> Option<String> {
    let rows: Vec<_> = rows.into_iter().map(cells).collect();
    let columns = rows.first()?;
    let head = line(columns.iter().map(|(heading, _)| *heading));
    let mut lines = vec![head, "|--:".repeat(columns.len()) + "|"];
    lines.extend(rows.iter().map(|row| line(row.iter().map(|(_, text)| text.as_str()))));
    Some(lines.join("\n"))
}

fn line<'a>(cells: impl Iterator<Item = &'a str>) -> String {
    cells.fold("|".to_owned(), |line, cell| match cell {
        "" => line + " |",
        _ => format!("{line} {cell} |"),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_table_has_the_headings_of_its_cells_and_is_omitted_without_rows() {
        let cells = |name: &'static str| vec![text("name", name), number("ms", 1, 2.46)];
        let expected = "| name | ms |\n|--:|--:|\n| a | 2.5 |\n| | 2.5 |";
        assert_eq!(table(["a", ""], cells).as_deref(), Some(expected));
        assert_eq!(table([], cells), None);
    }
}

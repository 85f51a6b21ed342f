//! A list of guests, as people write it down or save it with a spreadsheet: names, some with an e-mail address.

use people::address::Address;
use spreadsheets::{Unreadable, decode, is_workbook, sheets, text_lines, without_apostrophe};

/// First lines of files that name their columns.
const COLUMNS: [&str; 12] = [
    "name",
    "names",
    "first name",
    "last name",
    "vorname",
    "nachname",
    "namen",
    "e-mail",
    "email",
    "mail",
    "e-mail address",
    "e-mail-adresse",
];

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Guest {
    /// The address if there is no name.
    pub name: String,
    /// Where the ticket is sent; empty if it is printed.
    pub email: String,
}

/// The guests of a text, one on each line.
///
/// # Errors
/// Number and text of the first line with an address that is none.
pub fn read(text: &str) -> Result<Vec<Guest>, (usize, String)> {
    let lines = (1..).zip(text.lines().map(str::trim));
    let lines = lines.filter(|(_, line)| !line.is_empty());
    lines
        .map(|(number, line)| Guest::read(line).ok_or_else(|| (number, line.to_owned())))
        .collect()
}

/// The lines of a workbook or a CSV file, for the field in which people write names.
pub fn lines_of_file(file: &[u8]) -> Result<String, Unreadable> {
    let mut lines: Vec<Vec<String>> = Vec::new();
    if is_workbook(file) {
        // Other sheets have notes.
        let sheet = sheets(file)?.into_iter().next();
        let rows = sheet.iter().flat_map(|sheet| sheet.lines());
        lines.extend(rows.map(|(_, cells)| cells.into_iter().flatten().collect()));
    } else {
        let (text, _) = decode(file)?;
        let text = text.trim_start_matches('\u{feff}');
        text_lines(text, is_header, |_, cells| {
            lines.push(cells.iter().map(|cell| (*cell).to_owned()).collect());
            Ok::<(), Unreadable>(())
        })?;
    }
    let has_header = lines.first().is_some_and(|cells| {
        let cells: Vec<&str> = cells.iter().map(String::as_str).collect();
        is_header(&cells)
    });
    let lines = lines.into_iter().skip(usize::from(has_header));
    let lines = lines.filter_map(|cells| {
        let cells = cells.iter().map(|cell| without_apostrophe(cell.trim()));
        let cells = cells.filter(|cell| !cell.is_empty());
        let (addresses, names): (Vec<&str>, Vec<&str>) = cells.partition(|cell| cell.contains('@'));
        // First and last name can have columns of their own.
        let name = Some(names.join(" ")).filter(|name| !name.is_empty());
        let parts: Vec<String> = name
            .into_iter()
            .chain(addresses.into_iter().map(str::to_owned))
            .collect();
        (!parts.is_empty()).then(|| parts.join(", "))
    });
    Ok(lines.collect::<Vec<_>>().join("\n"))
}

fn is_header(cells: &[&str]) -> bool {
    let mut named = cells
        .iter()
        .filter(|cell| !cell.trim().is_empty())
        .peekable();
    named.peek().is_some()
        && named.all(|cell| COLUMNS.contains(&cell.trim().to_lowercase().as_str()))
}

impl Guest {
    /// `None` if the address is not valid.
    fn read(line: &str) -> Option<Self> {
        let parts = line.split([',', ';', '\t', '<', '>']).map(str::trim);
        let parts = parts.filter(|part| !part.is_empty());
        let (addresses, names): (Vec<&str>, Vec<&str>) = parts.partition(|part| part.contains('@'));
        let email = match addresses[..] {
            [] => String::new(),
            [typed] => Address::typed(typed).ok()?.to_string(),
            _ => return None,
        };
        let joint = if line.contains('\t') { " " } else { ", " };
        let name = match names.join(joint) {
            name if name.is_empty() => email.clone(),
            name => name,
        };
        (!name.is_empty()).then_some(Self { name, email })
    }

    /// As [`read`] understands it.
    pub fn line(&self) -> String {
        match (&*self.email, self.name == self.email) {
            ("", _) => self.name.clone(),
            (email, true) => email.to_owned(),
            (email, false) => format!("{}, {email}", self.name),
        }
    }
}

#[cfg(test)]
mod tests {
    use spreadsheets::{Cell, Kind, Table};

    use super::*;

    fn guest(name: &str, email: &str) -> Guest {
        Guest {
            name: name.to_owned(),
            email: email.to_owned(),
        }
    }

    #[test]
    fn guests_are_understood_as_people_write_them() {
        let text = "Noor Haddad, noor@example.org\n\n  Åse Öst <ase@example.org>\r\nJan\tOlsen\tjan@example.org\nOlsen, Meike\nben@example.org";
        let guests = read(text).expect("valid lines");
        let expected = [
            guest("Noor Haddad", "noor@example.org"),
            guest("Åse Öst", "ase@example.org"),
            guest("Jan Olsen", "jan@example.org"),
            guest("Olsen, Meike", ""),
            guest("ben@example.org", "ben@example.org"),
        ];
        assert_eq!(guests, expected);
        let lines: Vec<String> = guests.iter().map(Guest::line).collect();
        assert_eq!(read(&lines.join("\n")), Ok(guests));
        let wrong = read("Noor\nJan, jan@");
        assert_eq!(wrong, Err((2, "Jan, jan@".to_owned())));
    }

    #[test]
    fn files_have_the_same_guests_with_and_without_names_of_columns() {
        let table = Table {
            columns: vec!["First name", "Last name", "E-mail"],
            lines: vec![
                ["Åse", "Öst", "ase@example.org"].map(Cell::from).to_vec(),
                ["=Jan", "Olsen", ""].map(Cell::from).to_vec(),
            ],
        };
        for kind in [Kind::Xlsx, Kind::En, Kind::De] {
            let file = table.write(kind).expect("a small table");
            let lines = lines_of_file(&file).expect("our own file");
            assert_eq!(lines, "Åse Öst, ase@example.org\n=Jan Olsen", "{kind:?}");
        }
        let plain = lines_of_file(b"Noor Haddad;noor@example.org\nJan\n");
        assert_eq!(plain.as_deref(), Ok("Noor Haddad, noor@example.org\nJan"));
        assert!(lines_of_file(b"PK\x03\x04 nothing").is_err());
    }
}

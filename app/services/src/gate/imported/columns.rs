//! Column detection in ticket lists of other systems, which name their columns in many languages.

use charts::formats::{SeatColumn, clean, column_words};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    Code,
    Seat,
    Row,
    Section,
    Name,
    FirstName,
    LastName,
    TicketType,
    Status,
    /// As in a column `Refunded`: whatever is not empty or `no` makes the ticket worthless.
    Void,
}

/// The names in our manual, which nothing else outweighs.
const OWN: [(&str, Field); 7] = [
    ("code", Field::Code),
    ("seat", Field::Seat),
    ("row", Field::Row),
    ("section", Field::Section),
    ("name", Field::Name),
    ("ticket_type", Field::TicketType),
    ("status", Field::Status),
];

const OWN_RATING: u8 = 9;

/// Longer texts are titles and notes.
const NAME_CHARS_MAX: usize = 40;

const SCANNED: &[&str] = &[
    "barcode",
    "barcodes",
    "strichcode",
    "qrcode",
    "qr",
    "secret",
    "ticketcode",
    "scancode",
    "streckkod",
    "barkod",
    "viivakoodi",
    "codebarre",
    "codebarres",
];

const CODE: &[&str] = &[
    "code",
    "codes",
    "codigo",
    "codice",
    "kod",
    "kode",
    "koodi",
    "код",
    "コード",
];

const TICKET: &[&str] = &[
    "ticket",
    "tickets",
    "billet",
    "eintrittskarte",
    "karte",
    "karten",
    "entrada",
    "biglietto",
    "bilhete",
    "kaartje",
    "biljett",
    "billett",
    "bilet",
    "lippu",
    "билет",
    "チケット",
];

const NUMBER: &[&str] = &[
    "number",
    "nummer",
    "nr",
    "no",
    "num",
    "numero",
    "id",
    "номер",
];

const TICKET_NUMBER: &[&str] = &[
    "ticketnummer",
    "ticketnumber",
    "ticketnr",
    "ticketid",
    "ticketno",
    "kartennummer",
    "billettnummer",
];

/// Codes and numbers of something else.
const OTHER_CODE: &[&str] = &[
    "postal",
    "post",
    "zip",
    "plz",
    "postcode",
    "country",
    "land",
    "discount",
    "voucher",
    "promo",
    "coupon",
    "gutschein",
    "rabatt",
    "order",
    "bestellung",
    "bestell",
    "booking",
    "buchung",
    "product",
    "event",
    "phone",
    "area",
    "currency",
    "tax",
    "invoice",
    "rechnung",
    "customer",
    "kunde",
    "language",
    "seat",
    "type",
];

const STATUS: &[&str] = &[
    "status",
    "zustand",
    "etat",
    "estado",
    "stato",
    "statut",
    "stav",
    "статус",
];

const FIRST_NAME: &[&str] = &[
    "vorname",
    "firstname",
    "prenom",
    "given",
    "voornaam",
    "fornavn",
    "fornamn",
    "imie",
    "jmeno",
    "имя",
];

const LAST_NAME: &[&str] = &[
    "nachname",
    "lastname",
    "surname",
    "family",
    "familienname",
    "apellido",
    "apellidos",
    "cognome",
    "achternaam",
    "efternavn",
    "efternamn",
    "etternavn",
    "nazwisko",
    "prijmeni",
    "фамилия",
];

const NAME: &[&str] = &[
    "name", "nombre", "nom", "nome", "naam", "navn", "namn", "名前", "氏名", "姓名",
];

const VISITOR: &[&str] = &[
    "attendee",
    "holder",
    "inhaber",
    "teilnehmer",
    "besucher",
    "guest",
    "gast",
    "participant",
    "visitor",
];

const BUYER: &[&str] = &[
    "buyer",
    "customer",
    "kaufer",
    "kunde",
    "purchaser",
    "invoice",
    "billing",
    "order",
    "besteller",
];

const NOT_PERSON: &[&str] = &[
    "event",
    "veranstaltung",
    "product",
    "produkt",
    "company",
    "firma",
    "organisation",
    "organization",
    "venue",
    "hall",
    "category",
    "kategorie",
    "type",
    "typ",
    "user",
    "username",
    "email",
    "mail",
    "number",
    "nummer",
    "id",
    "phone",
    "telefon",
    "address",
    "adresse",
    "city",
    "ort",
    "street",
    "age",
    "title",
];

const TYPE: &[&str] = &[
    "type",
    "typ",
    "tarif",
    "tariff",
    "product",
    "produkt",
    "item",
    "artikel",
    "ticketart",
    "kartenart",
    "preisart",
];

/// Also as values of a column with the ticket's status.
pub(super) const VOID: &[&str] = &[
    "cancelled",
    "canceled",
    "cancel",
    "refunded",
    "refund",
    "void",
    "invalid",
    "storniert",
    "storno",
    "erstattet",
    "annulliert",
    "ungultig",
    "annule",
    "annulee",
    "rembourse",
    "cancelado",
    "cancelada",
    "anulado",
    "anulada",
    "reembolsado",
    "annullato",
    "rimborsato",
    "geannuleerd",
    "deleted",
    "expired",
    "pending",
    "unpaid",
    "offen",
    "unbezahlt",
    "blocked",
    "gesperrt",
];

/// The columns of a list.
#[derive(Clone, Debug, Default)]
pub struct Columns {
    /// With how sure the name is.
    at: Vec<(Field, usize, u8)>,
    /// Names of the others.
    pub unused: Vec<String>,
}

impl Columns {
    /// `None` if no cell is the name of a column with codes.
    ///
    /// # Errors
    /// The names of two columns that can both have the codes.
    pub fn named(cells: &[&str]) -> Result<Option<Self>, [String; 2]> {
        let mut columns = Self::default();
        for (at, name) in cells.iter().enumerate() {
            let Some((field, rating)) = meaning(name) else {
                continue;
            };
            let known = columns.at.iter_mut().find(|(known, ..)| *known == field);
            match known {
                Some((_, first, best)) if *best == rating && field == Field::Code => {
                    return Err([cells[*first], name].map(|name| name.trim().to_owned()));
                }
                Some(known) if known.2 < rating => *known = (field, at, rating),
                Some(_) => {}
                None => columns.at.push((field, at, rating)),
            }
        }
        let is_used = |at| columns.at.iter().any(|(_, used, _)| *used == at);
        let unused = cells
            .iter()
            .enumerate()
            .filter(|(at, name)| !is_used(*at) && !name.trim().is_empty());
        columns.unused = unused.map(|(_, name)| name.trim().to_owned()).collect();
        Ok(columns.at(Field::Code).map(|_| columns))
    }

    /// The only column of a list that does not name it.
    pub fn only_codes() -> Self {
        Self {
            at: vec![(Field::Code, 0, OWN_RATING)],
            unused: Vec::new(),
        }
    }

    /// Whether a cell is the name of any column, and so no code.
    pub fn is_name(cell: &str) -> bool {
        meaning(cell).is_some()
    }

    pub fn at(&self, field: Field) -> Option<usize> {
        let known = self.at.iter().find(|(known, ..)| *known == field);
        known.map(|(_, at, _)| *at)
    }

    /// Whether the first and the last name are those of the visitor, and the other name is of somebody else.
    pub fn prefers_two_names(&self) -> bool {
        let rating = |field| {
            let known = self.at.iter().find(|(known, ..)| *known == field);
            known.map_or(0, |(.., rating)| *rating)
        };
        rating(Field::LastName) > rating(Field::Name)
    }

    pub fn count(&self) -> usize {
        self.at.len()
    }
}

/// What the name of a column means, and how sure that is.
fn meaning(name: &str) -> Option<(Field, u8)> {
    let name = &*clean(name);
    if let Some((_, field)) = OWN.iter().find(|(own, _)| own.eq_ignore_ascii_case(name)) {
        return Some((*field, OWN_RATING));
    }
    let words = column_words(name);
    if words.is_empty() || name.chars().count() > NAME_CHARS_MAX {
        return None;
    }
    let has = |list: &[&str]| words.iter().any(|word| list.contains(&word.as_str()));
    let are = |first: &str, second: &str| has(&[first]) && has(&[second]);
    if !has(OTHER_CODE) {
        let is_number = has(TICKET) && (has(NUMBER) || name.contains('#'));
        if has(SCANNED) || are("bar", "code") || are("code", "barres") {
            return Some((Field::Code, 5));
        } else if has(CODE) {
            return Some((Field::Code, if has(TICKET) { 4 } else { 3 }));
        } else if has(TICKET_NUMBER) || is_number {
            return Some((Field::Code, 2));
        }
    }
    let whose = match (has(VISITOR), has(BUYER)) {
        (true, _) => 3,
        (false, false) => 2,
        (false, true) => 1,
    };
    if has(STATUS) {
        return Some((Field::Status, whose));
    } else if has(VOID) {
        return Some((Field::Void, 2));
    }
    let seat = words.iter().find_map(|word| SeatColumn::of(word));
    if let Some(seat) = seat {
        let field = match seat {
            SeatColumn::Block => Field::Section,
            SeatColumn::Row => Field::Row,
            SeatColumn::Seat => Field::Seat,
            SeatColumn::Category => Field::TicketType,
        };
        return Some((field, 2));
    } else if has(&["rang"]) {
        // A row in French, and a balcony in German lists, which have another column for the row.
        return Some((Field::Row, 1));
    }
    if !has(NOT_PERSON) && !name.contains('#') {
        if has(FIRST_NAME) || are("first", "name") {
            return Some((Field::FirstName, whose));
        } else if has(LAST_NAME) || are("last", "name") {
            return Some((Field::LastName, whose));
        } else if has(NAME) && !has(TICKET) || has(VISITOR) {
            return Some((Field::Name, whose));
        }
    }
    has(TYPE).then_some((Field::TicketType, if has(TICKET) { 3 } else { 2 }))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Headers of exports as pretix, Eventbrite and others write them.
    #[test]
    fn columns_are_recognised_by_the_names_that_systems_give_them() {
        for (header, expected) in [
            (
                "Order code,Position ID,Status,Product,Attendee name,Attendee email,Voucher code,Secret,Seat name",
                "Code 7, Status 2, TicketType 3, Name 4, Seat 8",
            ),
            (
                "Order #,Order Date,First Name,Last Name,Email,Quantity,Ticket Type,Attendee #,Barcode #,Attendee Status",
                "Code 8, Status 9, FirstName 2, LastName 3, TicketType 6",
            ),
            (
                "Ticketnummer;Vorname;Nachname;Block;Reihe;Platz;Storniert;PLZ",
                "Code 0, FirstName 1, LastName 2, Section 3, Row 4, Seat 5, Void 6",
            ),
            (
                "code-barres,nom,prénom,rang,siège",
                "Code 0, Name 1, FirstName 2, Row 3, Seat 4",
            ),
            ("Country code,Discount code,Order code", "none"),
            ("First name,Seat", "none"),
        ] {
            let separator = if header.contains(';') { ';' } else { ',' };
            let cells: Vec<&str> = header.split(separator).collect();
            let columns = Columns::named(&cells).expect("one column has the codes");
            let fields = [
                Field::Code,
                Field::Status,
                Field::FirstName,
                Field::LastName,
                Field::TicketType,
                Field::Name,
                Field::Section,
                Field::Row,
                Field::Seat,
                Field::Void,
            ];
            let read = columns.map_or("none".to_owned(), |columns| {
                let place = |field| Some(format!("{field:?} {}", columns.at(field)?));
                fields
                    .into_iter()
                    .filter_map(place)
                    .collect::<Vec<_>>()
                    .join(", ")
            });
            let sorted = |text: &str| {
                let mut parts: Vec<String> = text.split(", ").map(str::to_owned).collect();
                parts.sort();
                parts
            };
            assert_eq!(sorted(&read), sorted(expected), "{header}");
        }
        let two = Columns::named(&["QR code", "Barcode"]);
        assert_eq!(two.expect_err("either can be it"), ["QR code", "Barcode"]);
    }
}

//! Vocabulary for rows, seats and blocks in imported plans. Words are written as [`words`] returns them: lower case,
//! without accents.

use super::labels::{divided, words};

pub(super) const ROW: &[&str] = &[
    "row",
    "rows",
    "reihe",
    "reihen",
    "rangee",
    "fila",
    "filas",
    "fileira",
    "rij",
    "rad",
    "raekke",
    "rekke",
    "rivi",
    "rzad",
    "rada",
    "sor",
    "vrsta",
    "ряд",
    "σειρα",
    "sira",
    "列",
    "排",
    "行",
    "열",
    "줄",
    "แถว",
    "صف",
    "שורה",
    "hang",
    "baris",
];
pub(super) const SEAT: &[&str] = &[
    "seat",
    "chair",
    "platz",
    "sitz",
    "sitzplatz",
    "sitznummer",
    "platznummer",
    "stuhl",
    "place",
    "siege",
    "fauteuil",
    "asiento",
    "butaca",
    "silla",
    "localidad",
    "posto",
    "poltrona",
    "lugar",
    "assento",
    "cadeira",
    "stoel",
    "plaats",
    "zitplaats",
    "plats",
    "stol",
    "plass",
    "sete",
    "saede",
    "paikka",
    "istuin",
    "miejsce",
    "fotel",
    "krzeslo",
    "misto",
    "sedadlo",
    "szek",
    "hely",
    "scaun",
    "mjesto",
    "sjedalo",
    "место",
    "кресло",
    "θεση",
    "koltuk",
    "座席",
    "席",
    "座位",
    "座",
    "좌석",
    "ที่นั่ง",
    "مقعد",
    "מושב",
    "כיסא",
    "ghe",
    "kursi",
];
pub(super) const BLOCK: &[&str] = &[
    "block",
    "section",
    "sector",
    "area",
    "zone",
    "bereich",
    "bloc",
    "secteur",
    "seccion",
    "zona",
    "settore",
    "blocco",
    "setor",
    "bloco",
    "vak",
    "blok",
    "sektion",
    "avsnitt",
    "sektor",
    "katsomo",
    "szektor",
    "сектор",
    "блок",
    "τομεας",
    "ブロック",
    "エリア",
    "区域",
    "구역",
    "saal",
    "room",
    "screen",
    "auditorium",
    "hall",
    "part",
    "stand",
    "tribune",
    "level",
    "floor",
    "etage",
    "ebene",
    "stockwerk",
    "piso",
    "planta",
    "piano",
];
pub(super) const CATEGORY: &[&str] = &[
    "category",
    "kategorie",
    "preiskategorie",
    "preisgruppe",
    "platzkategorie",
    "categorie",
    "categoria",
    "kategoria",
    "kategorija",
    "kategori",
    "категория",
    "κατηγορια",
    "tier",
    "klasse",
    "class",
    "カテゴリ",
    "价位",
    "등급",
];
/// Seats with the same price have the same category, if nothing else says it.
pub(super) const PRICE: &[&str] = &[
    "price",
    "preis",
    "prix",
    "precio",
    "prezzo",
    "preco",
    "prijs",
    "pris",
    "cena",
    "цена",
    "tarif",
    "tariff",
    "type",
    "typ",
    "票价",
    "ราคา",
];
pub(super) const COUNT: &[&str] = &[
    "count",
    "anzahl",
    "capacity",
    "kapazitat",
    "nombre",
    "cantidad",
    "quantity",
    "qty",
    "aantal",
    "antal",
    "liczba",
    "pocet",
    "количество",
];
pub(super) const NOTE: &[&str] = &[
    "note",
    "notes",
    "remark",
    "remarks",
    "comment",
    "comments",
    "bemerkung",
    "bemerkungen",
    "hinweis",
    "anmerkung",
    "notiz",
    "remarque",
    "nota",
    "uwagi",
    "poznamka",
    "opmerking",
];
/// Words with which a line of totals begins.
const TOTAL_WORDS_MAX: usize = 3;
pub(super) const TOTAL: &[&str] = &[
    "total",
    "totals",
    "subtotal",
    "sum",
    "summe",
    "gesamt",
    "gesamtsumme",
    "zwischensumme",
    "insgesamt",
    "totaal",
    "totale",
    "totales",
    "totalt",
    "somme",
    "suma",
    "razem",
    "celkem",
    "osszesen",
    "yhteensa",
    "итого",
    "всего",
    "toplam",
    "合計",
    "合计",
    "합계",
];

pub(super) fn has(list: &[&str], word: &str) -> bool {
    list.contains(&word)
}

/// What a column of a list says about a seat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SeatColumn {
    Block,
    Row,
    Seat,
    Category,
}

impl SeatColumn {
    /// By a word of the column's name, as [`column_words`] returns it.
    pub fn of(word: &str) -> Option<Self> {
        let kinds = [
            (BLOCK, Self::Block),
            (ROW, Self::Row),
            (SEAT, Self::Seat),
            (CATEGORY, Self::Category),
        ];
        let kind = kinds.into_iter().find(|(list, _)| has(list, word));
        kind.map(|(_, column)| column)
    }
}

/// Whether a line that begins with this text is a sum of others, as in `Total` or `Total of seats`. Longer texts are
/// names.
pub fn is_total(first: &str) -> bool {
    let words = words(first);
    words.len() <= TOTAL_WORDS_MAX && words.first().is_some_and(|word| has(TOTAL, word))
}

/// The words of a column's name, in lower case and without accents.
pub fn column_words(name: &str) -> Vec<String> {
    words(&divided(name))
}

/// A label without the word that every label of its kind has: `12` for `Seat 12`.
pub(super) fn without_word<'a>(label: &'a str, list: &[&str]) -> &'a str {
    let Some((first, rest)) = label.split_once([' ', '\u{a0}']) else {
        return label;
    };
    match words(first).as_slice() {
        [word] if has(list, word) && !rest.trim().is_empty() => rest.trim(),
        _ => label,
    }
}

/// Where a seat is, in the words of one label.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Place {
    /// Empty if the label names none.
    pub block: String,
    pub row: String,
    pub number: String,
}

impl Place {
    fn new(block: &str, row: &str, number: &str) -> Self {
        Self {
            block: block.to_owned(),
            row: row.to_owned(),
            number: number.to_owned(),
        }
    }
}

/// Reads a label such as `A12`, `A-12`, `3/14`, `Row A Seat 12`, `Balcony A 12` or `1F 4列 19番`.
pub(super) fn place(label: &str) -> Option<Place> {
    if let Some(place) = eastern_place(label) {
        return Some(place);
    }
    let is_digit = |letter: char| letter.is_ascii_digit();
    let parts = label
        .split([' ', '-', '/', '_', '.', ':', ','])
        .filter(|part| !part.is_empty());
    let is_word = |part: &&str| !matches!(words(part).as_slice(), [word] if has(ROW, word) || has(SEAT, word));
    let parts: Vec<&str> = parts.filter(is_word).collect();
    match parts.as_slice() {
        [block @ .., row, number] if number.bytes().all(|byte| byte.is_ascii_digit()) && row.chars().count() <= 3 => {
            Some(Place::new(&block.join(" "), row, number))
        }
        [both] => {
            let end = both.find(is_digit).filter(|end| *end > 0)?;
            let (row, number) = both.split_at(end);
            let is_label =
                row.chars().count() <= 3 && row.chars().all(char::is_alphabetic) && number.chars().all(is_digit);
            is_label.then(|| Place::new("", row, number))
        }
        _ => None,
    }
}

/// In Chinese, Japanese and Korean the number stands before its word, and spaces are rare: `アリーナ A1ブロック 1列 1番`.
fn eastern_place(label: &str) -> Option<Place> {
    let (before, after) = label.rsplit_once(['列', '段', '排', '열'])?;
    let run = |text: &str| {
        text.rfind(|letter: char| !letter.is_ascii_alphanumeric())
            .map_or(0, |at| at + text[at..].chars().next().map_or(1, char::len_utf8))
    };
    let row = &before[run(before)..];
    let number = after.trim().trim_end_matches(['番', '号', '座', '席', '번']).trim();
    let is_number = !number.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit());
    let block = before[..before.len() - row.len()].replace("ブロック", " ");
    let block = block.split_whitespace().collect::<Vec<_>>().join(" ");
    (is_number && !row.is_empty()).then(|| Place::new(&block, row, number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_label_can_say_where_a_seat_is() {
        for (label, expected) in [
            ("A12", ",A,12"),
            ("AA-3", ",AA,3"),
            ("3/14", ",3,14"),
            ("Reihe 4 Platz 7", ",4,7"),
            ("Balcony left A 12", "Balcony left,A,12"),
            ("1F メイン 4列 19番", "1F メイン,4,19"),
            ("アリーナ A1ブロック 1列 1番", "アリーナ A1,1,1"),
            ("Dブロック1列426", "D,1,426"),
            ("12", "none"),
            ("A", "none"),
        ] {
            let read = place(label).map_or("none".to_owned(), |place| {
                format!("{},{},{}", place.block, place.row, place.number)
            });
            assert_eq!(read, expected, "{label}");
        }
        assert_eq!(without_word("Reihe 4", ROW), "4");
        assert_eq!(without_word("Box 4", ROW), "Box 4");
    }
}

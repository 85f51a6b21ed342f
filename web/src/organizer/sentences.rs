//! Sentences of the API about hall plans and events, in the organizer's language. The API has them in English.
//!
//! A sentence that is not listed here stays as it is; pages mark it as English.

use locale::Translated;
use locale::format::fill;

use crate::shop::texts::Language;

/// A sentence of the API, in which `{0}` and the next ones stand for values, and its translations. In English the pages show it as
/// the API has written it, if `en` is empty.
struct Sentence {
    known: &'static str,
    shown: Translated<&'static str>,
}

const fn sentence(known: &'static str, en: &'static str, de: &'static str) -> Sentence {
    let shown = Translated { en, de };
    Sentence { known, shown }
}

const fn plan(known: &'static str, de: &'static str) -> Sentence {
    sentence(known, "", de)
}

/// A sentence, and the code of the language in which it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Said {
    pub text: String,
    pub language: &'static str,
}

/// The fault of a plan, or a note about its import.
pub fn about_plan(language: Language, text: &str) -> Said {
    said(PLANS, language, text)
}

/// Why an event cannot be published. `field` and `detail` are those of the API's refusal.
pub fn about_event(language: Language, field: &str, detail: &str) -> Said {
    said(EVENTS, language, &format!("{field}: {detail}"))
}

fn said(sentences: &[Sentence], language: Language, text: &str) -> Said {
    match translate(sentences, language, text) {
        Some(text) => Said {
            text,
            language: language.code(),
        },
        None => Said {
            text: text.to_owned(),
            language: Language::En.code(),
        },
    }
}

fn translate(sentences: &[Sentence], language: Language, text: &str) -> Option<String> {
    let found = sentences.iter();
    let mut found = found.filter_map(|known| Some((known, values(known.known, text)?)));
    let (known, values) = found.next()?;
    let shown = match *known.shown.get(language) {
        "" => return Some(text.to_owned()),
        shown => shown,
    };
    // Values can be sentences themselves, such as an advice.
    let values = values.into_iter().map(|value| match value.contains(' ') {
        true => translate(sentences, language, value).unwrap_or_else(|| value.to_owned()),
        false => value.to_owned(),
    });
    let values: Vec<String> = values.collect();
    let values: Vec<&str> = values.iter().map(String::as_str).collect();
    Some(fill(shown, &values))
}

/// The values in a text of this form; `None` if it has another one.
fn values<'a>(form: &str, text: &'a str) -> Option<Vec<&'a str>> {
    // Fixed parts and numbers of values take turns.
    let parts: Vec<&str> = form.split(['{', '}']).collect();
    let mut rest = text.strip_prefix(parts[0])?;
    let mut found = Vec::new();
    for (at, part) in parts.iter().enumerate().skip(2).step_by(2) {
        let end = match at + 1 == parts.len() {
            true => rest.strip_suffix(part)?.len(),
            false => rest.find(part)?,
        };
        found.push(&rest[..end]);
        rest = &rest[end + part.len()..];
    }
    rest.is_empty().then_some(found)
}

#[rustfmt::skip] // one sentence a line
const PLANS: &[Sentence] = &[
    sentence("at most {0} bytes", "The file is too large", "Die Datei ist zu groß"),
    // Tables.
    plan("the number of the seat is missing", "Die Nummer des Platzes fehlt"),
    plan("the row is missing", "Die Reihe fehlt"),
    plan("the row is missing; give it a column of its own, or write seats as A12", "Die Reihe fehlt. Geben Sie ihr eine eigene Spalte, oder schreiben Sie Plätze wie A12"),
    plan("the category is missing; the line above has {0}", "Die Kategorie fehlt. In der Zeile darüber steht {0}"),
    plan("{0} stands where a value is missing", "{0} steht dort, wo ein Wert fehlt"),
    plan("{0} is beyond the last column; a text with a separator needs quotation marks", "{0} steht hinter der letzten Spalte. Ein Text mit einem Trennzeichen braucht Anführungszeichen"),
    plan("the line repeats the names of the columns", "Die Zeile wiederholt die Namen der Spalten"),
    plan("{0} looks like {1} that a spreadsheet made of another label; format the column as text and type it again", "{0} sieht aus, als hätte eine Tabellenkalkulation die Bezeichnung geändert. Formatieren Sie die Spalte als Text, und schreiben Sie sie noch einmal"),
    plan("this is the number of the seats above; remove the line, or write the row", "Das ist die Anzahl der Plätze darüber. Entfernen Sie die Zeile, oder schreiben Sie die Reihe dazu"),
    plan("{0} is {1} and must be a number", "{0} ist {1} und muss eine Zahl sein"),
    plan("{0} is {1}: write positions without a sign between thousands and hundreds", "{0} ist {1}: Schreiben Sie Positionen ohne Zeichen zwischen Tausendern und Hundertern"),
    plan("the first line names a column twice: {0}", "Die erste Zeile nennt eine Spalte zweimal: {0}"),
    plan("no line names the columns; write row and number (and if you like block, category, x, y) above them", "Keine Zeile nennt die Spalten. Schreiben Sie row und number darüber (und wenn Sie mögen block, category, x, y)"),
    plan("a row has 1 to {0} seats, written as a whole number", "Eine Reihe hat 1 bis {0} Plätze, geschrieben als ganze Zahl"),
    plan("the workbook has no list of seats", "Die Arbeitsmappe enthält keine Liste von Plätzen"),
    plan("{0} is no feature; known are {1}", "{0} ist kein Merkmal. Bekannt sind {1}"),
    plan("lines above the names of the columns that were left out: {0}", "Zeilen über den Namen der Spalten, die ausgelassen wurden: {0}"),
    plan("the table does not name its columns, which were read as {0}", "Die Tabelle nennt ihre Spalten nicht. Sie wurden gelesen als {0}"),
    plan("columns that were left out: {0}", "Ausgelassene Spalten: {0}"),
    plan("lines with totals were left out: {0}", "Ausgelassene Zeilen mit Summen: {0}"),
    plan("lines without a seat that were left out: {0}", "Ausgelassene Zeilen ohne Platz: {0}"),
    plan("lines that stand for several seats, as 1-20 does: {0}", "Zeilen, die für mehrere Plätze stehen, wie 1-20: {0}"),
    plan("{0} empty cells have the value above them, as merged cells do", "Leere Zellen, die wie verbundene den Wert über sich haben: {0}"),
    plan("there are {0} prices, which are too many to be categories, and were left out", "Es gibt {0} Preise. Das sind zu viele für Kategorien, deshalb wurden sie ausgelassen"),
    plan("each line was read as a row with so many seats, which have the numbers from 1 on", "Jede Zeile wurde als Reihe mit so vielen Plätzen gelesen. Sie haben die Nummern ab 1"),
    // All files.
    plan("the plan has no chairs", "Der Plan hat keine Plätze"),
    plan("the chart has no places", "Der Plan hat keine Plätze"),
    plan("the chair has no position", "Der Platz hat keine Position"),
    plan("two chairs of the row have this number", "Zwei Plätze der Reihe haben diese Nummer"),
    plan("{0} chairs have {1} numbers", "Es gibt {0} Plätze und {1} Nummern"),
    plan("the chair is outside the hall's size", "Der Platz liegt außerhalb des Saals"),
    plan("the row has no such chair", "Die Reihe hat keinen solchen Platz"),
    plan("names {0} as its companion, which does not name it", "Der Platz nennt {0} als Begleitung, aber dieser nennt ihn nicht"),
    plan("the row's label {0} needs 1 to {1} letters or digits", "Die Bezeichnung der Reihe braucht 1 bis {1} Buchstaben oder Ziffern"),
    plan("the number {0} needs 1 to {1} letters or digits", "Die Nummer braucht 1 bis {1} Buchstaben oder Ziffern"),
    plan("the chart has no category {0}", "Es gibt keine Kategorie {0}"),
    plan("a block's name consists of letters, digits, spaces, _, . and -", "Der Name eines Blocks besteht aus Buchstaben, Ziffern, Leerzeichen, _, . und -"),
    plan("the entrance {0} is not among the chart's doors", "Den Eingang {0} gibt es nicht unter den Türen"),
    plan("another block's section is called {0} as well", "Ein anderer Block hat einen Teil, der auch {0} heißt"),
    plan("capacity must be 1 to {0}", "Es müssen 1 bis {0} Plätze sein"),
    plan("two blocks have this name", "Zwei Blöcke haben diesen Namen"),
    plan("{0} chairs have no category; they are called {1} and need a price of their own", "Plätze ohne Kategorie: {0}. Sie heißen {1} und brauchen einen eigenen Preis"),
    plan("stands {0} cm from {1}; at least {2} are needed", "Der Abstand zu {1} ist {0} cm. Nötig sind mindestens {2}"),
    plan("{0} places; a chart has at most {1}", "{0} Plätze. Ein Plan hat höchstens {1}"),
    plan("a row has at most {0} chairs", "Eine Reihe hat höchstens {0} Plätze"),
    plan("too many chairs for one block; divide it", "Zu viele Plätze für einen Block. Teilen Sie ihn"),
    plan("{0} has more than {1} characters", "{0} hat mehr als {1} Zeichen"),
    plan("the block's name", "Der Name des Blocks"),
    plan("the row's label", "Die Bezeichnung der Reihe"),
    plan("the category's name", "Der Name der Kategorie"),
    plan("the positions are not in centimetres, so the scale was calculated: neighbours stand 50 cm apart", "Die Positionen sind nicht in Zentimetern. Der Maßstab wurde berechnet: Nachbarn stehen 50 cm auseinander"),
    plan("the file has no positions, so rows stand behind each other, and missing numbers are aisles; the columns x and y (in centimetres) give each seat its place", "Die Datei hat keine Positionen. Deshalb stehen die Reihen hintereinander, und fehlende Nummern sind Gänge. Die Spalten x und y (in Zentimetern) geben jedem Platz seine Stelle"),
    plan("the stage is taken to be at the {0}, but the first rows are at the {1}. {2}", "Die ersten Reihen liegen nicht an der Seite, an der die Bühne angenommen wird. {2}"),
    plan("nothing in the plan is called stage; {0} at the {1} is taken for it. {2}, or write Stage there", "Im Plan heißt nichts Bühne, deshalb wurde ihre Seite angenommen. Falls sie nicht stimmt, schreiben Sie Bühne an ihre Stelle"),
    plan("If that is wrong, name the side of the stage (--stage bottom, or ?stage=bottom)", "Falls das nicht stimmt, schreiben Sie im Plan Bühne an ihre Stelle"),
    // Drawings.
    plan("the plan has many shapes beside its chairs; only some of them are drawn", "Der Plan hat viele Formen neben den Plätzen. Nur einige davon werden gezeichnet"),
    plan("no SVG drawing: {0}", "Keine SVG-Zeichnung: {0}"),
    plan("no seating plan of pretix: {0}", "Kein Sitzplan von pretix: {0}"),
    plan("no chair has a row; write data-row on the chairs, or on a group round each row", "Kein Platz hat eine Reihe. Schreiben Sie data-row an die Plätze oder an eine Gruppe um jede Reihe"),
    plan("the drawing has about {0} equal shapes and no text that numbers them; export it with text as text and not as curves, or use a list of seats", "Die Zeichnung hat etwa {0} gleiche Formen und keinen Text, der sie nummeriert. Exportieren Sie Text als Text und nicht als Kurven, oder verwenden Sie eine Liste der Plätze"),
    plan("no element of the drawing has the attribute data-seat, and none is called a seat; {0}", "Kein Element der Zeichnung hat das Attribut data-seat, und keines heißt wie ein Platz. {0}"),
    plan("only {0} of {1} equal shapes tell their row and their number; {2}", "Nur {0} von {1} gleichen Formen nennen Reihe und Nummer. {2}"),
    plan("give each chair a name such as seat-A-12 in the drawing program, or write A12 on it, or add data-row and data-seat", "Geben Sie jedem Platz im Zeichenprogramm einen Namen wie seat-A-12, schreiben Sie A12 darauf, oder ergänzen Sie data-row und data-seat"),
    plan("shapes of the size of a chair that have no number and were left out: {0}", "Ausgelassene Formen, die so groß wie ein Platz sind und keine Nummer haben: {0}"),
    plan("{0} chairs were found by the texts on them", "An ihrer Beschriftung erkannte Plätze: {0}"),
    plan("{0} chairs were found by their names in the drawing program", "An ihrem Namen im Zeichenprogramm erkannte Plätze: {0}"),
    plan("the row of a chair with the number {0} is not written at the end of its row; {1}", "Am Ende der Reihe steht nicht, wie sie heißt (Platz {0}). {1}"),
    plan("has no position; draw it as a circle, an ellipse or a rect", "Die Position fehlt. Zeichnen Sie den Platz als Kreis, Ellipse oder Rechteck"),
    plan("line {0}: the chair has no data-row, and others have one", "Zeile {0}: Der Platz hat kein data-row, andere haben eines"),
    plan("line {0}: {1}", "Zeile {0}: {1}"),
];

#[rustfmt::skip] // one sentence a line
const EVENTS: &[Sentence] = &[
    sentence("name: 1 to {0} printable characters", "The event has no title.", "Die Veranstaltung hat keinen Titel."),
    sentence("venue: 1 to {0} printable characters", "The event has no place.", "Die Veranstaltung hat keinen Ort."),
    sentence("name: missing field `name`", "The event has no title.", "Die Veranstaltung hat keinen Titel."),
    sentence("venue: missing field `venue`", "The event has no place.", "Die Veranstaltung hat keinen Ort."),
    sentence("currency: missing field `currency`", "The prices are missing.", "Die Preise fehlen."),
    sentence("max_per_order: missing field `max_per_order`", "The prices are missing.", "Die Preise fehlen."),
    sentence("max_per_buyer: missing field `max_per_buyer`", "The prices are missing.", "Die Preise fehlen."),
    sentence("sections: missing field `sections`", "There are no places with a price yet.", "Es gibt noch keine Plätze mit einem Preis."),
    sentence("sections: 1 to {0}", "There are no places with a price yet.", "Es gibt noch keine Plätze mit einem Preis."),
    sentence("prices{0}: {1} has no price", "{1} has no price.", "{1} hat keinen Preis."),
    sentence("prices{0}: the hall has no such category; it has {1}", "The categories of the hall have changed. Enter the prices again.", "Die Kategorien des Saals haben sich geändert. Geben Sie die Preise noch einmal ein."),
    sentence("chart: no such hall plan; {0}", "The plan of this hall was deleted. Choose a hall again.", "Der Plan dieses Saals wurde gelöscht. Wählen Sie noch einmal einen Saal."),
    sentence("about.picture: {0}", "The picture was deleted. Choose one again.", "Das Bild wurde gelöscht. Wählen Sie noch einmal eines."),
    sentence("about.starts_at: a time in the future", "The event's date has passed.", "Der Termin der Veranstaltung ist vorbei."),
    sentence("about.sale_ends_at: a time in the future", "The end of the sale has passed.", "Das Verkaufsende ist vorbei."),
    sentence("about.sale_ends_at: the sale must end after it opens", "The sale has to end after it begins.", "Der Verkauf muss nach seinem Beginn enden."),
    sentence("about.ends_at: {0}", "The event has to end after it begins.", "Das Ende muss nach dem Beginn liegen."),
    sentence("about.doors_at: {0}", "The doors have to open before the beginning.", "Der Einlass muss vor dem Beginn liegen."),
    sentence("queue.admit_per_minute: at most {0}, which is lowered to {1}", "Your account at the payment provider cannot serve so many people a minute. Let the waiting room admit fewer, or begin the sale at another hour than your other ones.", "So viele Personen pro Minute kann Ihr Konto beim Zahlungsanbieter nicht bedienen. Lassen Sie weniger ein, oder beginnen Sie den Verkauf zu einer anderen Stunde als Ihre übrigen."),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_stay_and_sentences_in_them_are_translated() {
        let of_plan = |text| about_plan(Language::De, text);
        let nested = of_plan("line 7: the row is missing");
        assert_eq!(nested.text, "Zeile 7: Die Reihe fehlt");
        let quoted = of_plan("the category is missing; the line above has \"{0}: {1}\"");
        let shown = "Die Kategorie fehlt. In der Zeile darüber steht \"{0}: {1}\"";
        assert_eq!((&*quoted.text, quoted.language), (shown, "de"));
        let other = of_plan("something else");
        assert_eq!((&*other.text, other.language), ("something else", "en"));
        let english = about_plan(Language::En, "the row is missing");
        assert_eq!(english.text, "the row is missing");
        let price = about_event(Language::En, "prices.A", "Stalls has no price");
        assert_eq!(price.text, "Stalls has no price.");
    }

    #[test]
    fn every_value_of_a_translation_exists() {
        for sentence in PLANS.iter().chain(EVENTS) {
            let known = sentence.known.matches('{').count();
            for shown in [sentence.shown.en, sentence.shown.de] {
                let numbers = shown.split('{').skip(1);
                let numbers = numbers.map(|rest| rest[..1].parse::<usize>().expect("a number"));
                assert!(numbers.into_iter().all(|number| number < known), "{shown}");
            }
        }
    }
}

//! Translations of the API's causes: faults and notes of hall plans, and refusals of events.
//!
//! The matches are exhaustive, so a new cause without a German text does not compile. Refusals without a known cause
//! keep their English detail, which the pages mark as English.

use std::fmt::Debug;

use api_types::problem::{Code, FieldCause};
use charts::{Cause, Counted, Fault, PointKind, TextField};
use spreadsheets::ReadError;
use web::shop::{Language, Refusal};

const NAME_SEATS: &str = "Geben Sie jedem Platz im Zeichenprogramm einen Namen wie seat-A-12, schreiben Sie A12 darauf, oder ergänzen Sie data-row und data-seat";
const SAVE_AS_UTF_8: &str = "Speichern Sie die Datei als UTF-8 (in Excel: CSV UTF-8)";

/// A text, and the code of its language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Localized {
    pub text: String,
    pub language: &'static str,
}

impl Localized {
    fn new(language: Language, en: &str, de: Option<&str>) -> Self {
        let (language, text) = match (language.compatible(), de) {
            (Language::DE, Some(de)) => (language, de),
            _ => (Language::EN, en),
        };
        Self {
            text: text.to_owned(),
            language: language.code(),
        }
    }
}

/// A note about the import of a plan. `text` is the API's English text of `cause`.
pub fn plan_note(language: Language, text: &str, cause: &Cause) -> Localized {
    Localized::new(language, text, plan_in_german(cause).as_deref())
}

pub fn plan_fault(language: Language, fault: &Fault) -> Localized {
    let german = plan_in_german(&fault.cause).map(|text| match fault.line {
        Some(line) => format!("Zeile {line}: {text}"),
        None => text,
    });
    Localized::new(language, &fault.detail, german.as_deref())
}

/// The refusal of an upload that lists no faults.
pub fn upload_refusal(language: Language, refusal: &Refusal) -> Localized {
    if refusal.is(Code::BODY_TOO_LARGE) {
        Localized::new(language, "The file is too large", Some("Die Datei ist zu groß"))
    } else {
        Localized::new(language, refusal.text("detail").unwrap_or_default(), None)
    }
}

/// The reason why an event cannot be published.
#[rustfmt::skip] // one cause a line
pub fn event_refusal(language: Language, refusal: &Refusal) -> Localized {
    let field = refusal.text("field").unwrap_or_default();
    let detail = format!("{field}: {}", refusal.text("detail").unwrap_or_default());
    let Some(cause) = refusal.cause() else {
        return Localized::new(language, &detail, None);
    };
    let (en, de): (&str, &str) = match (cause, field) {
        (FieldCause::Missing { .. } | FieldCause::TextInvalid { .. }, "name") => ("The event has no title.", "Die Veranstaltung hat keinen Titel."),
        (FieldCause::Missing { .. } | FieldCause::TextInvalid { .. }, "venue") => ("The event has no venue.", "Die Veranstaltung hat keinen Ort."),
        (FieldCause::Missing { .. }, "currency" | "max_per_order" | "max_per_buyer") => ("The prices are missing.", "Die Preise fehlen."),
        (FieldCause::Missing { .. } | FieldCause::OutOfRange { .. }, "sections") => ("No seats have a price yet.", "Es gibt noch keine Plätze mit einem Preis."),
        (FieldCause::Missing { .. }, _) => (&detail, &format!("{field}: Die Angabe fehlt.")),
        (FieldCause::TextInvalid { max }, _) => (&detail, &format!("{field}: Nötig sind 1 bis {max} druckbare Zeichen.")),
        (FieldCause::OutOfRange { min, max }, _) => (&detail, &format!("{field}: Erlaubt sind {min} bis {max}.")),
        (FieldCause::TimeInPast, "about.starts_at") => ("The event's date has passed.", "Der Termin der Veranstaltung ist vorbei."),
        (FieldCause::TimeInPast, "about.sale_ends_at") => ("The end of the sale has passed.", "Das Verkaufsende ist vorbei."),
        (FieldCause::TimeInPast, _) => (&detail, &format!("{field}: Der Zeitpunkt ist vorbei.")),
        (FieldCause::DateExists, _) => ("The production has this date already.", "Die Produktion hat diesen Termin schon."),
        (FieldCause::SlugInvalid { max }, _) => (&format!("The web address can have up to {max} characters: the letters a to z and digits, with single hyphens between them."), &format!("Die Webadresse kann bis zu {max} Zeichen haben: die Buchstaben a bis z und Ziffern, mit einzelnen Bindestrichen dazwischen.")),
        (FieldCause::SlugTaken, _) => ("Another event has or had this web address. Choose another one.", "Eine andere Veranstaltung hat oder hatte diese Webadresse. Wählen Sie eine andere."),
        (FieldCause::SlugsUsedUp { max }, _) => (&format!("This event has had {max} web addresses. Choose one of them."), &format!("Diese Veranstaltung hatte schon {max} Webadressen. Wählen Sie eine davon.")),
        (FieldCause::EndsBeforeStart, _) => ("The event has to end after it starts.", "Das Ende muss nach dem Beginn liegen."),
        (FieldCause::DoorsAfterStart, _) => ("Doors must open before the event starts.", "Der Einlass muss vor dem Beginn liegen."),
        (FieldCause::SaleEndsBeforeOpening, _) => ("The sale has to end after it starts.", "Der Verkauf muss nach seinem Beginn enden."),
        (FieldCause::ChartUnknown, _) => ("The plan of this hall was deleted. Choose a hall again.", "Der Plan dieses Saals wurde gelöscht. Wählen Sie noch einmal einen Saal."),
        (FieldCause::PictureUnknown, _) => ("The image was deleted. Choose another one.", "Das Bild wurde gelöscht. Wählen Sie noch einmal eines."),
        (FieldCause::CategoryUnknown { .. }, _) => ("The categories of the hall have changed. Enter the prices again.", "Die Kategorien des Saals haben sich geändert. Geben Sie die Preise noch einmal ein."),
        (FieldCause::PriceMissing { category }, _) => (&format!("{category} has no price."), &format!("{category} hat keinen Preis.")),
        (FieldCause::SharesAboveCapacity { left_percent }, _) => (&format!("The shares of all phases would exceed 100%. {left_percent}% is left."), &format!("Die Anteile aller Phasen würden 100 % übersteigen. Es bleiben {left_percent} %.")),
        (FieldCause::PhaseAfterEvent, _) => ("The phase has to start before the sale of the last night ends.", "Die Phase muss beginnen, bevor der Verkauf des letzten Termins endet."),
        (FieldCause::RegistrationClosesAfterOpening, _) => ("Registration has to close before the sale starts.", "Die Registrierung muss vor dem Verkaufsbeginn enden."),
        (FieldCause::TimeHasPassed, _) => ("The saved time has passed, so it cannot be changed.", "Der gespeicherte Zeitpunkt ist vorbei und lässt sich nicht mehr ändern."),
        (FieldCause::CodeOfOtherPhase { phase }, _) => (&format!("The phase “{phase}” has this code already."), &format!("Die Phase „{phase}“ hat diesen Code schon.")),
        (FieldCause::NightOfOtherHouse, _) => ("The tour belongs to another organizer, or its night was archived or deleted.", "Die Tour gehört einem anderen Veranstalter, oder ihr Termin wurde archiviert oder gelöscht."),
        (FieldCause::NightInOtherCurrency { currency }, _) => (&format!("All nights of the tour need prices in {currency}."), &format!("Alle Termine der Tour brauchen Preise in {currency}.")),
        (FieldCause::TooFewSections { min }, _) => (&format!("Each night of this tour needs at least {min} sections."), &format!("Jeder Termin dieser Tour braucht mindestens {min} Bereiche.")),
        (FieldCause::NameTaken, _) => ("This name is already in use.", "Dieser Name ist schon vergeben."),
        (FieldCause::CannotChange, _) => ("This cannot be changed after publishing.", "Das lässt sich nach dem Veröffentlichen nicht mehr ändern."),
        (FieldCause::NotForThisKind, _) => ("This is not possible for this kind of area.", "Das ist bei dieser Art von Bereich nicht möglich."),
        (FieldCause::CapacityMissing { area }, _) => (&format!("“{area}” needs a capacity, or a day that has one."), &format!("„{area}“ braucht eine Kapazität oder einen Tag, der eine hat.")),
        (FieldCause::CapacityBelowSold { sold }, _) => (&format!("Enter at least {sold}, the number already sold or reserved."), &format!("Geben Sie mindestens {sold} ein. So viel ist schon verkauft oder reserviert.")),
        (FieldCause::TierNeverEnds, _) => ("This tier would overlap the next one. Give it a quantity or an end.", "Diese Preisstufe würde sich mit der nächsten überschneiden. Geben Sie ihr eine Menge oder ein Ende."),
        (FieldCause::TierEndsTooEarly, _) => ("This tier has to end after the earlier tiers, and after the sale starts.", "Diese Preisstufe muss nach den früheren Stufen und nach dem Verkaufsbeginn enden."),
        (FieldCause::LastTierEnds, _) => ("No price would follow. Leave the quantity and the end of the last tier empty, or add another tier.", "Danach gäbe es keinen Preis. Lassen Sie Menge und Ende der letzten Preisstufe leer, oder fügen Sie eine weitere hinzu."),
        (FieldCause::TierIsCheaper, _) => ("No price can be lower than in an earlier tier. For a last-minute offer, add a ticket whose sale starts later.", "Kein Preis darf niedriger sein als in einer früheren Preisstufe. Fügen Sie für ein Last-Minute-Angebot ein Ticket hinzu, dessen Verkauf später beginnt."),
        (FieldCause::DayUnknown { name }, _) => (&format!("The event has no day “{name}”."), &format!("Die Veranstaltung hat keinen Tag „{name}“.")),
        (FieldCause::DayInUse { name, area }, _) => (&format!("“{area}” is valid on the day “{name}”, so this day has to stay."), &format!("„{area}“ gilt am Tag „{name}“. Dieser Tag muss deshalb bleiben.")),
        (FieldCause::DayEndsBeforeStart, _) => ("The day has to end after it starts.", "Der Tag muss nach seinem Beginn enden."),
        (FieldCause::DaysOverlap, _) => ("The day cannot start before the previous one ends.", "Der Tag kann nicht vor dem Ende des vorigen beginnen."),
        (FieldCause::DaysSold, _) => ("Tickets for the present days are sold or reserved. Close this area and add another one.", "Für die bisherigen Tage sind Tickets verkauft oder reserviert. Schließen Sie diesen Bereich, und legen Sie einen neuen an."),
        (FieldCause::AdmissionRateTooHigh { .. }, _) => (
            "Your account at the payment provider cannot handle this many people per minute. Lower the admission rate, or start this sale at a different hour from your other sales.",
            "So viele Personen pro Minute kann Ihr Konto beim Zahlungsanbieter nicht bedienen. Lassen Sie weniger ein, oder beginnen Sie den Verkauf zu einer anderen Stunde als Ihre übrigen.",
        ),
    };
    Localized::new(language, en, Some(de))
}

#[rustfmt::skip] // one cause a line
fn plan_in_german(cause: &Cause) -> Option<String> {
    Some(match cause {
        Cause::Unknown(_) => return None,
        Cause::File(error) => file_in_german(error),
        // Limits and syntax of all formats.
        Cause::JsonInvalid { error } => format!("Der Plan ist kein gültiges JSON in Ushers Format: {error}"),
        Cause::TooMany { what, max } => format!("Ein Plan hat höchstens {max} {}", counted(*what)),
        Cause::TextTooLong { what, max } => format!("{} hat mehr als {max} Zeichen", text_field(*what)),
        Cause::PointTooFar { what, max } => format!("{} ist mehr als {max} cm von der Ecke der Zeichnung entfernt", point_kind(*what)),
        // The plan as a whole.
        Cause::VersionUnknown { version } => format!("usher_chart ist {version}, und diese Version liest nur 1"),
        Cause::NameInvalid { max } => format!("Der Name des Saals braucht 1 bis {max} druckbare Zeichen"),
        Cause::SizeInvalid { max } => format!("Jede Seite des Saals muss 1 bis {max} cm lang sein"),
        Cause::CountOutOfRange { what, count, max } => format!("Ein Plan braucht 1 bis {max} {}, und dieser hat {count}", counted(*what)),
        Cause::CategoryKeyInvalid { key } => format!("Der Schlüssel {key:?} einer Kategorie braucht 1 bis 8 Buchstaben oder Ziffern"),
        Cause::CategoryKeyRepeated { key } => format!("Zwei Kategorien haben den Schlüssel {key:?}"),
        Cause::CategoryNameInvalid { key, max } => format!("Der Name der Kategorie {key:?} braucht 1 bis {max} druckbare Zeichen"),
        Cause::CategoryAmbiguous { key, name, other_key } => format!("{key:?} ist der Schlüssel der Kategorie {name:?} und der Name der Kategorie mit dem Schlüssel {other_key:?}. Ein Preis könnte beide meinen"),
        Cause::CategoryUnknown { key } => format!("Es gibt keine Kategorie {key:?}"),
        Cause::TooManyMarks { max } => format!("Ein Plan hat höchstens {max} Markierungen"),
        Cause::MarkLabelInvalid { mark, max } => format!("marks[{mark}]: Die Beschriftung braucht 1 bis {max} druckbare Zeichen"),
        Cause::MarkIncomplete { mark } => format!("marks[{mark}]: Die Markierung braucht eine Position (at) und eine Beschriftung (label)"),
        Cause::MarkOutlineInvalid { mark, min, max } => format!("marks[{mark}]: Der Umriss braucht {min} bis {max} Punkte"),
        Cause::NoPlaces => "Der Plan hat keine Plätze".into(),
        Cause::TooManyPlaces { count, max } => format!("{count} Plätze. Ein Plan hat höchstens {max}"),
        // Blocks.
        Cause::BlockNameInvalid { max } => format!("Der Name eines Blocks braucht 1 bis {max} druckbare Zeichen"),
        Cause::BlockNameCharacters => "Der Name eines Blocks besteht aus Buchstaben, Ziffern, Leerzeichen, _, . und -".into(),
        Cause::BlockNameRepeated => "Zwei Blöcke haben diesen Namen".into(),
        Cause::SectionNameRepeated { name } => format!("Ein anderer Block hat einen Teil, der auch {name:?} heißt"),
        Cause::EntranceUnknown { entrance } => format!("Den Eingang {entrance:?} gibt es nicht unter den Türen"),
        Cause::RowsAndCapacity => "Ein Block hat entweder Reihen oder Stehplätze".into(),
        Cause::OutlineMissing => "Ein Stehbereich braucht einen Umriss".into(),
        Cause::CapacityInvalid { max } => format!("Es müssen 1 bis {max} Plätze sein"),
        Cause::CategoryOnSeatedBlock => "In einem Block mit Reihen gehört die Kategorie zu den Reihen".into(),
        Cause::BlockEmpty => "Ein Block braucht Reihen oder Stehplätze".into(),
        Cause::BestRowUnknown { label } => format!("Die beste Reihe {label:?} gibt es in diesem Block nicht"),
        Cause::BlockTooLarge => "Zu viele Plätze für einen Block. Teilen Sie ihn".into(),
        // Rows and seats.
        Cause::LabelInvalid { what, max, .. } => format!("{} braucht 1 bis {max} Buchstaben oder Ziffern", text_field(*what)),
        Cause::RowTooLong { max } => format!("Eine Reihe hat höchstens {max} Plätze"),
        Cause::RowShapeInvalid => "Eine Reihe braucht entweder eine Linie (line), einen Bogen (arc) oder Positionen (at), mit mindestens einem Platz".into(),
        Cause::CountBesidePositions => "count und gaps_after gehören zu line und arc, nicht zu at".into(),
        Cause::CountMissing => "Die Anzahl der Plätze (count) fehlt".into(),
        Cause::CountInvalid { max } => format!("Eine Reihe hat 1 bis {max} Plätze"),
        Cause::GapOutsideRow => "Ein Gang muss zwischen zwei Plätzen der Reihe liegen".into(),
        Cause::ArcInvalid => "Ein Bogen braucht einen Radius von 1 cm bis 1 km und Winkel von -720 bis 720 Grad".into(),
        Cause::NumbersMismatch { seats, numbers } => format!("Es gibt {seats} Plätze und {numbers} Nummern"),
        Cause::NumberStepZero => "Der Schritt zwischen zwei Nummern darf nicht 0 sein".into(),
        Cause::NumberRepeated => "Zwei Plätze der Reihe haben diese Nummer".into(),
        Cause::CategoriesMismatch { covered, seats } => format!("Die Kategorien gelten für {covered} Plätze, und die Reihe hat {seats}"),
        Cause::SeatUnknown => "Die Reihe hat keinen solchen Platz".into(),
        Cause::SeatOutsideHall => "Der Platz liegt außerhalb des Saals".into(),
        Cause::SeatsTooClose { distance, other, min } => format!("Der Abstand zu {other} ist {distance} cm. Nötig sind mindestens {min}"),
        Cause::TooManyFlags { max } => format!("Ein Platz hat höchstens {max} Merkmale und Begleitplätze"),
        Cause::CompanionNotMutual { companion } => format!("Der Platz nennt {companion} als Begleitung, aber dieser nennt ihn nicht"),
        Cause::SeatNoteInvalid { max } => format!("Ein Hinweis hat 1 bis {max} druckbare Zeichen"),
        // All imports.
        Cause::NoSeats => "Der Plan hat keine Plätze".into(),
        Cause::PositionMissing => "Der Platz hat keine Position".into(),
        Cause::FeatureUnknown { name, known } => format!("{name:?} ist kein Merkmal. Bekannt sind {known}"),
        Cause::StageSideInvalid => "Die Seite der Bühne ist top, bottom, left oder right".into(),
        Cause::PretixInvalid { error } => format!("Kein Sitzplan von pretix: {error}"),
        // Tables.
        Cause::NoSeatList => "Die Arbeitsmappe enthält keine Liste von Plätzen".into(),
        Cause::HeaderMissing => "Keine Zeile nennt die Spalten. Schreiben Sie row und number darüber (und wenn Sie mögen block, category, x, y)".into(),
        Cause::HeaderRepeated => "Die Zeile wiederholt die Namen der Spalten".into(),
        Cause::ColumnRepeated { name } => format!("Die erste Zeile nennt eine Spalte zweimal: {name}"),
        Cause::NumberMissing => "Die Nummer des Platzes fehlt".into(),
        Cause::RowMissing => "Die Reihe fehlt".into(),
        Cause::RowColumnMissing => "Die Reihe fehlt. Geben Sie ihr eine eigene Spalte, oder schreiben Sie Plätze wie A12".into(),
        Cause::CategoryMissing { above } => format!("Die Kategorie fehlt. In der Zeile darüber steht {above:?}"),
        Cause::Placeholder { text } => format!("{text:?} steht dort, wo ein Wert fehlt"),
        Cause::ExtraCell { text } => format!("{text:?} steht hinter der letzten Spalte. Ein Text mit einem Trennzeichen braucht Anführungszeichen"),
        Cause::LabelConverted { label, .. } => format!("{label:?} sieht aus, als hätte eine Tabellenkalkulation die Bezeichnung geändert. Formatieren Sie die Spalte als Text, und schreiben Sie sie noch einmal"),
        Cause::UnlabelledTotal => "Das ist die Anzahl der Plätze darüber. Entfernen Sie die Zeile, oder schreiben Sie die Reihe dazu".into(),
        Cause::CoordinateInvalid { column, text } => format!("{column} ist {text:?} und muss eine Zahl sein"),
        Cause::CoordinateAmbiguous { column, text } => format!("{column} ist {text:?}: Schreiben Sie Positionen ohne Zeichen zwischen Tausendern und Hundertern"),
        Cause::SeatCountInvalid { max } => format!("Eine Reihe hat 1 bis {max} Plätze, geschrieben als ganze Zahl"),
        // Drawings.
        Cause::SvgInvalid { error } => format!("Keine SVG-Zeichnung: {error}"),
        Cause::SvgClosedTwice => "Keine SVG-Zeichnung: Ein Element wird zweimal geschlossen".into(),
        Cause::SvgTooDeep { max } => format!("Keine SVG-Zeichnung: Mehr als {max} Elemente sind ineinander verschachtelt"),
        Cause::TransformUnsupported { transform } => format!("Die Transformation {transform:?} wird nicht unterstützt"),
        Cause::LengthInvalid { attribute, text } => format!("{attribute} ist {text:?}, und das ist keine Länge"),
        Cause::ShapeUnsupported => "Die Position fehlt. Zeichnen Sie den Platz als Kreis, Ellipse oder Rechteck".into(),
        Cause::DataRowMissing => "Der Platz hat kein data-row, andere haben eines".into(),
        Cause::NoRows => "Kein Platz hat eine Reihe. Schreiben Sie data-row an die Plätze oder an eine Gruppe um jede Reihe".into(),
        Cause::ShapesWithoutText { count } => format!("Die Zeichnung hat etwa {count} gleiche Formen und keinen Text, der sie nummeriert. Exportieren Sie Text als Text und nicht als Kurven, oder verwenden Sie eine Liste der Plätze"),
        Cause::NoSeatElements => format!("Kein Element der Zeichnung hat das Attribut data-seat, und keines heißt wie ein Platz. {NAME_SEATS}"),
        Cause::FewShapesLabelled { labelled, count } => format!("Nur {labelled} von {count} gleichen Formen nennen Reihe und Nummer. {NAME_SEATS}"),
        Cause::RowLabelMissing { number } => format!("Am Ende der Reihe steht nicht, wie sie heißt (Platz {number}). {NAME_SEATS}"),
        // Notes: what an import guessed or left out.
        Cause::EncodingGuessed { encoding } => format!("Die Zeichen wurden als {encoding} gelesen. Falls Namen falsch sind: {SAVE_AS_UTF_8}"),
        Cause::TitleSkipped { count } => format!("Zeilen über den Namen der Spalten, die ausgelassen wurden: {count}"),
        Cause::ColumnsGuessed { columns } => format!("Die Tabelle nennt ihre Spalten nicht. Sie wurden gelesen als {columns}"),
        Cause::ColumnsSkipped { columns, more } => format!("Ausgelassene Spalten: {}", list(columns, *more)),
        Cause::TotalsSkipped { lines, more } => format!("Ausgelassene Zeilen mit Summen: {}", list(lines, *more)),
        Cause::RemarksSkipped { lines, more } => format!("Ausgelassene Zeilen ohne Platz: {}", list(lines, *more)),
        Cause::RangesExpanded { lines, more } => format!("Zeilen, die für mehrere Plätze stehen, wie 1-20: {}", list(lines, *more)),
        Cause::CellsFilled { count } => format!("Leere Zellen, die wie verbundene den Wert über sich haben: {count}"),
        Cause::PricesSkipped { count } => format!("Es gibt {count} Preise. Das sind zu viele für Kategorien, deshalb wurden sie ausgelassen"),
        Cause::LinesReadAsRows => "Jede Zeile wurde als Reihe mit so vielen Plätzen gelesen. Sie haben die Nummern ab 1".into(),
        Cause::CategoryAdded { count, name } => format!("Plätze ohne Kategorie: {count}. Sie heißen {name:?} und brauchen einen eigenen Preis"),
        Cause::BlockRenamed { from, to } => format!("Der Block {from:?} heißt jetzt {to:?}"),
        Cause::ScaleGuessed => "Die Positionen sind nicht in Zentimetern. Der Maßstab wurde berechnet: Nachbarn stehen 50 cm auseinander".into(),
        Cause::PositionsGuessed => "Die Datei hat keine Positionen. Deshalb stehen die Reihen hintereinander, und fehlende Nummern sind Gänge. Die Spalten x und y (in Zentimetern) geben jedem Platz seine Stelle".into(),
        Cause::StageContradicted { .. } => "Die ersten Reihen liegen nicht an der Seite, an der die Bühne angenommen wird. Falls das nicht stimmt, schreiben Sie im Plan Bühne an ihre Stelle".into(),
        Cause::StageGuessed { .. } => "Im Plan heißt nichts Bühne, deshalb wurde ihre Seite angenommen. Falls sie nicht stimmt, schreiben Sie Bühne an ihre Stelle".into(),
        Cause::MarksSkipped => "Der Plan hat viele Formen neben den Plätzen. Nur einige davon werden gezeichnet".into(),
        Cause::ShapesSkipped { count } => format!("Ausgelassene Formen, die so groß wie ein Platz sind und keine Nummer haben: {count}"),
        Cause::SeatsFoundByText { count } => format!("An ihrer Beschriftung erkannte Plätze: {count}"),
        Cause::SeatsFoundByName { count } => format!("An ihrem Namen im Zeichenprogramm erkannte Plätze: {count}"),
    })
}

#[rustfmt::skip] // one cause a line
fn file_in_german(error: &ReadError) -> String {
    match error {
        ReadError::FileTooLarge { what, max } => format!("Die Datei ist zu umfangreich ({what}: höchstens {max})"),
        ReadError::WorkbookInvalid { error } => format!("Die Arbeitsmappe ist nicht lesbar ({error}). Speichern Sie sie als .xlsx ohne Passwort oder als CSV UTF-8"),
        ReadError::CsvInvalid { error } => format!("Die Tabelle ist nicht lesbar: {error}"),
        ReadError::MarkupWithoutTable => "Die Datei ist HTML oder XML ohne lesbare Tabelle. Öffnen Sie sie in einer Tabellenkalkulation, und speichern Sie sie als .xlsx oder CSV UTF-8".into(),
        ReadError::EncodingMixed { line } => format!("Zeile {line} ist anders als die übrigen nicht in UTF-8. {SAVE_AS_UTF_8}"),
        ReadError::EncodingUnknown => format!("Die Zeichenkodierung der Datei ist unbekannt. {SAVE_AS_UTF_8}"),
        ReadError::CellRounded => "Eine Zelle ist eine Zahl mit mehr als 15 Ziffern, von denen Tabellenkalkulationen die letzten verlieren. Formatieren Sie die Spalte als Text, und fügen Sie sie noch einmal ein".into(),
        ReadError::CellIsDate => "Eine Zelle ist ein Datum, wie es Tabellenkalkulationen aus Bezeichnungen wie 1-2 machen. Formatieren Sie die Spalte als Text, und schreiben Sie sie noch einmal".into(),
        ReadError::CellHasError { error } => format!("Eine Zelle enthält den Fehler {error}"),
    }
}

fn counted(what: Counted) -> &'static str {
    match what {
        Counted::Bytes => "Bytes",
        Counted::JsonParts => "Objekte und Listen",
        Counted::Categories => "Kategorien",
        Counted::Blocks => "Blöcke",
        Counted::Rows => "Reihen",
        Counted::Seats => "Sitzplätze",
        Counted::Shapes => "Formen",
        Counted::StageCorners => "Ecken von Bühnen",
        Counted::OutlineCorners => "Ecken von Umrissen",
    }
}

fn text_field(what: TextField) -> &'static str {
    match what {
        TextField::BlockName => "Der Name des Blocks",
        TextField::FloorName => "Der Name der Etage",
        TextField::RowLabel => "Die Bezeichnung der Reihe",
        TextField::SeatNumber => "Die Nummer",
        TextField::CategoryName => "Der Name der Kategorie",
        TextField::PretixZone => "Der Name einer Zone",
        TextField::PretixNumber => "Eine Nummer",
        TextField::PretixLabel => "Eine Bezeichnung",
        TextField::DataBlock => "data-block",
        TextField::DataRow => "data-row",
        TextField::DataCategory => "data-category",
        TextField::DataFlags => "data-flags",
    }
}

fn point_kind(what: PointKind) -> &'static str {
    match what {
        PointKind::Focus => "Der Blickpunkt",
        PointKind::Mark => "Ein Punkt einer Markierung",
        PointKind::BlockCorner => "Eine Ecke",
    }
}

fn list(items: &[impl Debug], more: bool) -> String {
    let items: Vec<String> = items.iter().map(|item| format!("{item:?}")).collect();
    items.join(", ") + if more { " und weitere" } else { "" }
}

/// Whether a refusal names a field of the event.
pub fn is_about_content(refusal: &Refusal) -> bool {
    matches!(refusal.status, 400 | 422) && refusal.text("field").is_some()
}

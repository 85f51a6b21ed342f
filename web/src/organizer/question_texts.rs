//! Texts of the page with questions for holders of tickets.

locale::texts! {
    pub struct QuestionTexts {
        title { en: "Names and questions", de: "Namen und Fragen" }
        more {
            en: "Buyers answer for each ticket while their seats are reserved, and can change it until the event begins. You find the answers in the order, and names on the tickets and at the doors.",
            de: "Käufer antworten für jede Karte, während ihre Plätze reserviert sind, und können es bis zum Beginn ändern. Sie finden die Antworten bei der Bestellung, und Namen auf den Karten und am Einlass.",
        }
        names { en: "A name for each ticket", de: "Ein Name für jede Karte" }
        names_not { en: "No", de: "Nein" }
        names_not_more { en: "The buyer's name is enough.", de: "Der Name des Käufers genügt." }
        names_optional { en: "If people like", de: "Wenn die Leute möchten" }
        names_needed { en: "Yes", de: "Ja" }
        names_needed_more { en: "Nobody can pay without it.", de: "Ohne ihn kann niemand bezahlen." }
        /// `{0}`: its number.
        question { en: "Question {0}", de: "Frage {0}" }
        text { en: "Question", de: "Frage" }
        kind { en: "People answer with", de: "Geantwortet wird mit" }
        kind_text { en: "a line of text", de: "einer Zeile Text" }
        kind_choice { en: "a choice", de: "einer Auswahl" }
        kind_consent { en: "a tick, to agree", de: "einem Häkchen, als Zustimmung" }
        options { en: "Answers to choose from, one a line", de: "Antworten zur Auswahl, eine pro Zeile" }
        may_skip { en: "People can leave it out", de: "Kann ausgelassen werden" }
        another { en: "Another question", de: "Noch eine Frage" }
        back { en: "Back without saving", de: "Zurück, ohne zu speichern" }
        no_text { en: "A question of at most 500 characters.", de: "Eine Frage mit höchstens 500 Zeichen." }
        twice { en: "This question is there twice.", de: "Diese Frage gibt es zweimal." }
        no_options {
            en: "At least one answer, each of them once, with at most 100 characters.",
            de: "Mindestens eine Antwort, jede nur einmal, mit höchstens 100 Zeichen.",
        }
    }
}

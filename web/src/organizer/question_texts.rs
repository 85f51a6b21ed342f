//! Texts of the page with questions for holders of tickets.

locale::texts! {
    pub struct QuestionTexts {
        title { en: "Names and questions", de: "Namen und Fragen" }
        more {
            en: "Buyers answer for each ticket at checkout and can edit their answers until the event starts. Answers appear in the order, and names on the tickets and at check-in.",
            de: "Käufer antworten für jedes Ticket, während ihre Plätze reserviert sind, und können es bis zum Beginn ändern. Sie finden die Antworten bei der Bestellung, und Namen auf den Tickets und am Einlass.",
        }
        names { en: "A name for each ticket", de: "Ein Name für jedes Ticket" }
        names_not { en: "No", de: "Nein" }
        names_not_more { en: "The buyer's name is enough.", de: "Der Name des Käufers genügt." }
        names_optional { en: "Optional", de: "Optional" }
        names_needed { en: "Yes", de: "Ja" }
        names_needed_more { en: "Required at checkout.", de: "Pflichtangabe bei der Bestellung." }
        /// `{0}`: its number.
        question { en: "Question {0}", de: "Frage {0}" }
        text { en: "Question", de: "Frage" }
        kind { en: "Answer type", de: "Antworttyp" }
        kind_text { en: "Single line of text", de: "Textzeile" }
        kind_choice { en: "List of choices", de: "Auswahlliste" }
        kind_consent { en: "Consent checkbox", de: "Zustimmung per Häkchen" }
        options { en: "Choices, one per line", de: "Antworten zur Auswahl, eine pro Zeile" }
        may_skip { en: "Answer is optional", de: "Antwort ist optional" }
        another { en: "Add question", de: "Frage hinzufügen" }
        back { en: "Back without saving", de: "Zurück, ohne zu speichern" }
        no_text { en: "A question of at most 500 characters.", de: "Eine Frage mit höchstens 500 Zeichen." }
        twice { en: "This question is a duplicate.", de: "Diese Frage gibt es zweimal." }
        no_options {
            en: "Enter at least one choice, with no duplicates and up to 100 characters each.",
            de: "Mindestens eine Antwort, jede nur einmal, mit höchstens 100 Zeichen.",
        }
    }
}

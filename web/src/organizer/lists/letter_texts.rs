//! Texts of the page for letters.

locale::texts! {
    pub struct LetterTexts {
        letters { en: "Write to ticket holders", de: "Allen mit Karten schreiben" }
        more {
            en: "Everybody who has tickets gets one mail, in which your words stay as they are. Buyers get mails about a changed time or place by themselves.",
            de: "Alle, die Karten haben, bekommen eine Mail mit Ihren Worten. Über eine geänderte Zeit oder einen anderen Ort werden Käufer von selbst benachrichtigt.",
        }
        no_mail {
            en: "This shop sends no mails. Its operator can change that.",
            de: "Dieser Shop verschickt keine Mails. Das kann der Betreiber ändern.",
        }
        subject { en: "Subject", de: "Betreff" }
        text { en: "Text", de: "Text" }
        text_more {
            en: "At most 10,000 letters. An empty line begins a new paragraph, and addresses such as https://example.org can be clicked.",
            de: "Höchstens 10.000 Zeichen. Eine leere Zeile beginnt einen neuen Absatz, und Adressen wie https://example.org lassen sich anklicken.",
        }
        no_subject { en: "One line of at most 200 letters.", de: "Eine Zeile mit höchstens 200 Zeichen." }
        no_text { en: "A text of at most 10,000 letters.", de: "Ein Text mit höchstens 10.000 Zeichen." }
        look { en: "Next: look it over", de: "Weiter: alles ansehen" }
        preview { en: "This is what people will get", de: "Das werden die Leute bekommen" }
        preview_more {
            en: "The last lines are in the language of each recipient.",
            de: "Die letzten Zeilen stehen in der Sprache des Empfängers.",
        }
        /// `{0}`: a number, as in the next ones.
        one_person { en: "{0} person gets this mail.", de: "{0} Person bekommt diese Mail." }
        people { en: "{0} people get this mail, each of them once.", de: "{0} Personen bekommen diese Mail, jede einmal." }
        nobody { en: "Nobody has such a ticket.", de: "Niemand hat eine solche Karte." }
        send { en: "Send it now", de: "Jetzt abschicken" }
        edit { en: "Change the text", de: "Text ändern" }
        too_many {
            en: "You have written 100 letters about this event. Nothing was sent.",
            de: "Sie haben zu dieser Veranstaltung schon 100 Mails geschrieben. Nichts wurde verschickt.",
        }
        sent_before {
            en: "You have sent a letter from this page already. If this is another one, look it over and send it.",
            de: "Von dieser Seite haben Sie schon eine Mail verschickt. Wenn das eine andere ist, sehen Sie sie an und schicken Sie sie ab.",
        }
        sending { en: "Your letter is on its way", de: "Ihre Mail ist unterwegs" }
        sent { en: "Your letter was sent", de: "Ihre Mail ist verschickt" }
        another { en: "Write another letter", de: "Noch eine Mail schreiben" }
        earlier { en: "Earlier letters", de: "Frühere Mails" }
        /// `{0}` of `{1}`.
        progress { en: "{0} of {1} sent", de: "{0} von {1} verschickt" }
        /// `{0}`: a number.
        missed { en: "{0} not reached", de: "{0} nicht erreicht" }
    }
}

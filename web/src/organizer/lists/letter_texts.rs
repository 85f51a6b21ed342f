//! Texts of the page for letters.

locale::texts! {
    pub struct LetterTexts {
        letters { en: "Email ticket holders", de: "E-Mail an Ticketinhaber" }
        more {
            en: "Each ticket holder gets one email with your announcement, exactly as you write it. Buyers are notified of time or venue changes automatically.",
            de: "Alle Ticketinhaber erhalten eine E-Mail mit Ihrer Mitteilung. Über Änderungen von Zeit oder Ort werden Käufer automatisch benachrichtigt.",
        }
        no_mail {
            en: "This shop sends no emails. Its operator can change that.",
            de: "Dieser Shop verschickt keine E-Mails. Das kann der Betreiber ändern.",
        }
        subject { en: "Subject", de: "Betreff" }
        text { en: "Text", de: "Text" }
        text_more {
            en: "Up to 10,000 characters. A blank line starts a new paragraph, and URLs such as https://example.org become links.",
            de: "Höchstens 10.000 Zeichen. Eine leere Zeile beginnt einen neuen Absatz, und Adressen wie https://example.org lassen sich anklicken.",
        }
        no_subject { en: "One line of at most 200 characters.", de: "Eine Zeile mit höchstens 200 Zeichen." }
        no_text { en: "A text of at most 10,000 characters.", de: "Ein Text mit höchstens 10.000 Zeichen." }
        look { en: "Next: preview", de: "Weiter: Vorschau" }
        preview { en: "Email preview", de: "Vorschau der E-Mail" }
        preview_more {
            en: "The last lines are in the language of each recipient.",
            de: "Die letzten Zeilen stehen in der Sprache des Empfängers.",
        }
        /// `{0}`: a number, as in the next ones.
        one_person { en: "{0} person will get this email.", de: "{0} Person bekommt diese E-Mail." }
        people { en: "{0} people will get this email, once each.", de: "{0} Personen bekommen diese E-Mail, jede einmal." }
        nobody { en: "No ticket holders match.", de: "Es gibt keine passenden Ticketinhaber." }
        send { en: "Send now", de: "Jetzt abschicken" }
        edit { en: "Edit text", de: "Text ändern" }
        too_many {
            en: "You have reached the limit of 100 announcements for this event. Nothing was sent.",
            de: "Sie haben zu dieser Veranstaltung schon 100 Mitteilungen gesendet. Nichts wurde verschickt.",
        }
        sent_before {
            en: "You have already sent an announcement from this page. If this is a new one, review it and send it.",
            de: "Von dieser Seite haben Sie schon eine Mitteilung gesendet. Wenn dies eine neue ist, prüfen und senden Sie sie.",
        }
        sending { en: "Your announcement is on its way", de: "Ihre Mitteilung ist unterwegs" }
        sent { en: "Your announcement was sent", de: "Ihre Mitteilung wurde gesendet" }
        another { en: "New announcement", de: "Neue Mitteilung" }
        earlier { en: "Earlier announcements", de: "Frühere Mitteilungen" }
        /// `{0}` of `{1}`.
        progress { en: "{0} of {1} sent", de: "{0} von {1} verschickt" }
        /// `{0}`: a number.
        missed { en: "{0} not reached", de: "{0} nicht erreicht" }
    }
}

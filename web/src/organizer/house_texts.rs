//! Texts of the pages about a house and its members.

locale::texts! {
    pub struct HouseTexts {
        house { en: "Our house", de: "Unser Haus" }
        webhooks { en: "Webhooks", de: "Webhooks" }
        people { en: "People", de: "Personen" }
        lead {
            en: "This stands on the pages, tickets and mails of your events. What you leave empty, the shop says.",
            de: "Das steht auf den Seiten, Karten und Mails Ihrer Veranstaltungen. Was Sie leer lassen, sagt der Shop.",
        }
        after_upgrade {
            en: "This can be filled in when the upgrade of this shop is finished. The operator does that with",
            de: "Das lässt sich ausfüllen, sobald das Update dieses Shops abgeschlossen ist. Das macht der Betreiber mit",
        }
        name { en: "Name", de: "Name" }
        logo { en: "Logo", de: "Logo" }
        logo_more {
            en: "A small picture beside the name of your house: JPEG, PNG or WebP. It is shown 28 points high.",
            de: "Ein kleines Bild neben dem Namen Ihres Hauses: JPEG, PNG oder WebP. Es wird 28 Punkte hoch gezeigt.",
        }
        change_logo { en: "Choose a logo", de: "Logo wählen" }
        colour { en: "Colour of the strip at the top", de: "Farbe des Streifens oben" }
        colour_of_shop { en: "That of the shop", de: "Die des Shops" }
        colour_own { en: "Our own", de: "Unsere eigene" }
        colour_more {
            en: "Every colour is possible: text on it becomes black or white, so that everybody can read it.",
            de: "Jede Farbe ist möglich: Die Schrift darauf wird schwarz oder weiß, damit alle sie lesen können.",
        }
        colour_field { en: "Our colour", de: "Unsere Farbe" }
        no_colour { en: "A colour such as #1b5e7a.", de: "Eine Farbe wie #1b5e7a." }
        legal { en: "Legal pages", de: "Rechtliches" }
        legal_more {
            en: "For each a text, or the address of your own page with https://.",
            de: "Jeweils ein Text oder die Adresse Ihrer eigenen Seite mit https://.",
        }
        imprint { en: "Imprint", de: "Impressum" }
        privacy { en: "Privacy", de: "Datenschutz" }
        terms { en: "Terms", de: "AGB" }
        contact { en: "Contact", de: "Kontakt" }
        contact_more { en: "Also an e-mail address", de: "Auch eine E-Mail-Adresse" }
        no_statement {
            en: "A text of several words, or an address with https://.",
            de: "Ein Text aus mehreren Wörtern oder eine Adresse mit https://.",
        }
        mails { en: "Mails with tickets", de: "Mails mit Karten" }
        sender { en: "Sender's name", de: "Name des Absenders" }
        sender_more { en: "Empty: the name of your house", de: "Leer: der Name Ihres Hauses" }
        reply_to { en: "Answers go to", de: "Antworten gehen an" }
        reply_to_more { en: "Empty: the shop's address", de: "Leer: die Adresse des Shops" }
        no_email { en: "An e-mail address such as name@example.org.", de: "Eine E-Mail-Adresse wie name@example.org." }
        too_long { en: "At most 100 letters in one line.", de: "Höchstens 100 Zeichen in einer Zeile." }
        all_too_long {
            en: "These texts are too long together. Put the longest on a page of your own, and enter its address.",
            de: "Diese Texte sind zusammen zu lang. Stellen Sie den längsten auf eine eigene Seite, und tragen Sie deren Adresse ein.",
        }
        save { en: "Save", de: "Speichern" }
        saved { en: "Saved. Buyers see it at once.", de: "Gespeichert. Käufer sehen es sofort." }
        conflict {
            en: "Somebody else has changed this since you opened it.",
            de: "Jemand anderes hat das geändert, seit Sie es geöffnet haben.",
        }
        conflict_more {
            en: "Your entries are still here. Save again to replace the other ones, or",
            de: "Ihre Eingaben sind noch da. Speichern Sie noch einmal, um die anderen zu ersetzen, oder",
        }
        conflict_other { en: "look at the other version", de: "sehen Sie sich die andere Fassung an" }

        people_lead {
            en: "Everybody signs in with their own e-mail address, and sees only what their task needs.",
            de: "Alle melden sich mit ihrer eigenen E-Mail-Adresse an und sehen nur, was ihre Aufgabe braucht.",
        }
        you { en: "you", de: "Sie" }
        nameless_person { en: "Without a name", de: "Ohne Namen" }
        task { en: "Task", de: "Aufgabe" }
        everything { en: "Everything", de: "Alles" }
        everything_more { en: "Also this page and the house", de: "Auch diese Seite und das Haus" }
        sale { en: "Events and sale", de: "Veranstaltungen und Verkauf" }
        sale_more { en: "Prices, dates, refunds", de: "Preise, Termine, Erstattungen" }
        box_office { en: "Box office", de: "Kasse" }
        box_office_more { en: "Finds orders, sends tickets again, refunds them", de: "Findet Bestellungen, schickt Karten noch einmal, erstattet sie" }
        gate { en: "Doors", de: "Einlass" }
        gate_more { en: "Scans tickets, and sees who is expected", de: "Prüft Karten und sieht, wer erwartet wird" }
        numbers { en: "Numbers", de: "Zahlen" }
        numbers_more { en: "Sees how sales go, and no names", de: "Sieht, wie der Verkauf läuft, und keine Namen" }
        change { en: "Change", de: "Ändern" }
        remove { en: "Remove", de: "Entfernen" }
        leave { en: "Leave the house", de: "Haus verlassen" }
        invite { en: "Invite somebody", de: "Jemanden einladen" }
        email { en: "E-mail address", de: "E-Mail-Adresse" }
        send { en: "Invite", de: "Einladen" }
        /// `{0}`: an e-mail address.
        invited {
            en: "{0} can sign in now, and gets a mail about it.",
            de: "{0} kann sich jetzt anmelden und bekommt eine Mail darüber.",
        }
        /// `{0}`: an e-mail address. Without a mail server.
        invited_silently {
            en: "{0} can sign in now. This shop sends no mails, so please tell them.",
            de: "{0} kann sich jetzt anmelden. Dieser Shop verschickt keine Mails, sagen Sie es also bitte selbst.",
        }
        changed { en: "Changed.", de: "Geändert." }
        removed { en: "Removed. They see nothing of this house any more.", de: "Entfernt. Von diesem Haus ist für sie nichts mehr zu sehen." }
        known {
            en: "This address is here already. Change its task above.",
            de: "Diese Adresse ist schon dabei. Ändern Sie oben ihre Aufgabe.",
        }
        last {
            en: "Somebody has to be able to do everything. Give this task to another person first.",
            de: "Jemand muss alles tun können. Geben Sie diese Aufgabe zuerst einer anderen Person.",
        }
        meanwhile {
            en: "Somebody else has just changed this person. Please look again.",
            de: "Jemand anderes hat diese Person gerade geändert. Bitte sehen Sie noch einmal nach.",
        }
        full { en: "A house can have 200 people.", de: "Ein Haus kann 200 Personen haben." }
        invited_too_often {
            en: "You have invited this email address too often. Try again tomorrow.",
            de: "Sie haben diese E-Mail-Adresse zu oft eingeladen. Versuchen Sie es morgen noch einmal.",
        }
        houses_max {
            en: "There is no room for this organizer profile. Ask the operator of this shop.",
            de: "Für dieses Veranstalterprofil ist kein Platz mehr. Wenden Sie sich an den Betreiber des Shops.",
        }
        nameless {
            en: "An invitation names your house. Give it a name first, then invite people.",
            de: "In einer Einladung steht der Name Ihres Hauses. Geben Sie ihm zuerst einen Namen, dann laden Sie ein.",
        }
        name_it { en: "To the name", de: "Zum Namen" }

        which_house { en: "For whom are you working?", de: "Für wen arbeiten Sie gerade?" }
        own_events { en: "My own events", de: "Eigene Veranstaltungen" }
        unnamed { en: "A house without a name", de: "Ein Haus ohne Namen" }
    }
}

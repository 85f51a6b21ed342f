//! Texts of the pages about a house and its members.

locale::texts! {
    pub struct HouseTexts {
        house { en: "Organizer profile", de: "Veranstalterprofil" }
        webhooks { en: "Webhooks", de: "Webhooks" }
        people { en: "Team", de: "Team" }
        lead {
            en: "These details appear on the pages, tickets and emails of your events. Blank fields use the shop defaults.",
            de: "Diese Angaben erscheinen auf den Seiten, Tickets und E-Mails Ihrer Veranstaltungen. Für leere Felder gelten die Vorgaben des Shops.",
        }
        after_upgrade {
            en: "This can be filled in when the upgrade of this shop is finished. The operator does that with",
            de: "Das lässt sich ausfüllen, sobald das Update dieses Shops abgeschlossen ist. Das macht der Betreiber mit",
        }
        name { en: "Name", de: "Name" }
        logo { en: "Logo", de: "Logo" }
        logo_more {
            en: "A small image next to your organizer name: JPEG, PNG or WebP. It is shown 28 points high.",
            de: "Ein kleines Bild neben dem Namen Ihres Hauses: JPEG, PNG oder WebP. Es wird 28 Punkte hoch gezeigt.",
        }
        change_logo { en: "Choose a logo", de: "Logo wählen" }
        colour { en: "Header colour", de: "Farbe der Kopfzeile" }
        colour_of_shop { en: "Shop default", de: "Vorgabe des Shops" }
        colour_own { en: "Custom", de: "Eigene" }
        colour_more {
            en: "Any colour works: the text on it turns black or white to stay readable.",
            de: "Jede Farbe ist möglich: Die Schrift darauf wird schwarz oder weiß, damit alle sie lesen können.",
        }
        colour_field { en: "Brand colour", de: "Markenfarbe" }
        no_colour { en: "A colour such as #1b5e7a.", de: "Eine Farbe wie #1b5e7a." }
        legal { en: "Legal pages", de: "Rechtliches" }
        legal_more {
            en: "For each, enter the text or a link to your own page starting with https://.",
            de: "Jeweils ein Text oder die Adresse Ihrer eigenen Seite mit https://.",
        }
        imprint { en: "Legal notice", de: "Impressum" }
        privacy { en: "Privacy", de: "Datenschutz" }
        terms { en: "Terms", de: "AGB" }
        contact { en: "Contact", de: "Kontakt" }
        contact_more { en: "An email address also works", de: "Auch eine E-Mail-Adresse" }
        no_statement {
            en: "Enter a text of several words, or a link starting with https://.",
            de: "Ein Text aus mehreren Wörtern oder eine Adresse mit https://.",
        }
        mails { en: "Ticket emails", de: "Ticket-E-Mails" }
        sender { en: "Sender name", de: "Name des Absenders" }
        sender_more { en: "Default: your organizer name", de: "Leer: der Name Ihres Hauses" }
        reply_to { en: "Reply-to address", de: "Antwortadresse" }
        reply_to_more { en: "Default: the email address of the shop", de: "Leer: die Adresse des Shops" }
        no_email { en: "An email address such as name@example.org.", de: "Eine E-Mail-Adresse wie name@example.org." }
        too_long { en: "At most 100 characters in one line.", de: "Höchstens 100 Zeichen in einer Zeile." }
        all_too_long {
            en: "These texts are too long in total. Put the longest on your own website and enter its link.",
            de: "Diese Texte sind zusammen zu lang. Stellen Sie den längsten auf eine eigene Seite, und tragen Sie deren Adresse ein.",
        }
        save { en: "Save", de: "Speichern" }
        saved { en: "Saved. Buyers see the changes immediately.", de: "Gespeichert. Käufer sehen es sofort." }
        conflict {
            en: "Someone else has changed this since you opened it.",
            de: "Jemand anderes hat das geändert, seit Sie es geöffnet haben.",
        }
        conflict_more {
            en: "Your entries are still here. Save again to overwrite their changes, or",
            de: "Ihre Eingaben sind noch da. Speichern Sie noch einmal, um die anderen zu ersetzen, oder",
        }
        conflict_other { en: "view the other version", de: "sehen Sie sich die andere Fassung an" }

        people_lead {
            en: "Team members sign in with their own email address and see only what their role allows.",
            de: "Teammitglieder melden sich mit ihrer eigenen E-Mail-Adresse an und sehen nur, was ihre Rolle erlaubt.",
        }
        you { en: "you", de: "Sie" }
        nameless_person { en: "No name", de: "Ohne Namen" }
        task { en: "Role", de: "Rolle" }
        everything { en: "Admin", de: "Admin" }
        everything_more { en: "Full access, including team and profile", de: "Voller Zugriff, auch auf Team und Profil" }
        sale { en: "Events and sales", de: "Veranstaltungen und Verkauf" }
        sale_more { en: "Prices, dates, refunds", de: "Preise, Termine, Erstattungen" }
        box_office { en: "Box office", de: "Kasse" }
        box_office_more {
            en: "Finds orders, resends and refunds tickets",
            de: "Findet Bestellungen, schickt Tickets noch einmal, erstattet sie",
        }
        gate { en: "Check-in", de: "Einlass" }
        gate_more { en: "Scans tickets and sees the attendee list", de: "Prüft Tickets und sieht, wer erwartet wird" }
        numbers { en: "Reports only", de: "Nur Berichte" }
        numbers_more { en: "Sees sales figures, but no names", de: "Sieht Verkaufszahlen, aber keine Namen" }
        change { en: "Change", de: "Ändern" }
        remove { en: "Remove", de: "Entfernen" }
        leave { en: "Leave the team", de: "Team verlassen" }
        invite { en: "Invite a team member", de: "Teammitglied einladen" }
        email { en: "Email address", de: "E-Mail-Adresse" }
        send { en: "Invite", de: "Einladen" }
        /// `{0}`: an e-mail address.
        invited {
            en: "{0} can sign in now and will get an invitation by email.",
            de: "{0} kann sich jetzt anmelden und erhält eine Einladung per E-Mail.",
        }
        /// `{0}`: an e-mail address. Without a mail server.
        invited_silently {
            en: "{0} can sign in now. This shop sends no emails, so please tell them.",
            de: "{0} kann sich jetzt anmelden. Dieser Shop verschickt keine E-Mails, sagen Sie es also bitte selbst.",
        }
        changed { en: "Changed.", de: "Geändert." }
        removed { en: "Removed. They no longer have access to your organization.", de: "Entfernt. Die Person hat keinen Zugriff mehr." }
        known {
            en: "This person is already on the team. Change their role above.",
            de: "Diese Person ist schon im Team. Ändern Sie oben ihre Rolle.",
        }
        last {
            en: "The team needs at least one admin. Make someone else an admin first.",
            de: "Das Team braucht mindestens einen Admin. Geben Sie diese Rolle zuerst einer anderen Person.",
        }
        meanwhile {
            en: "Someone else has just edited this team member. Please check again.",
            de: "Jemand anderes hat diese Person gerade geändert. Bitte sehen Sie noch einmal nach.",
        }
        full { en: "A team can have up to 200 members.", de: "Ein Team kann bis zu 200 Mitglieder haben." }
        invited_too_often {
            en: "You have invited this email address too often. Try again tomorrow.",
            de: "Sie haben diese E-Mail-Adresse zu oft eingeladen. Versuchen Sie es morgen noch einmal.",
        }
        houses_max {
            en: "There is no room for this organizer profile. Ask the operator of this shop.",
            de: "Für dieses Veranstalterprofil ist kein Platz mehr. Wenden Sie sich an den Betreiber des Shops.",
        }
        nameless {
            en: "Invitations show your organizer name. Enter it before you invite people.",
            de: "In einer Einladung steht der Name Ihres Hauses. Geben Sie ihm zuerst einen Namen, dann laden Sie ein.",
        }
        name_it { en: "Enter name", de: "Namen eingeben" }

        which_house { en: "Switch organization", de: "Veranstalter wechseln" }
        own_events { en: "My own events", de: "Eigene Veranstaltungen" }
        unnamed { en: "Unnamed organization", de: "Veranstalter ohne Namen" }
    }
}

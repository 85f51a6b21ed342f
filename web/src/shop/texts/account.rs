//! Texts about signing in and the visitor's account.

locale::texts! {
    pub struct AccountTexts {
        sign_in_why {
            en: "We send a code to your address. Your tickets belong to it, and there is no password.",
            de: "Wir schicken einen Code an Ihre Adresse. Ihre Tickets gehören zu ihr, ein Passwort gibt es nicht.",
        }
        sign_in_organizer {
            en: "For organizers. We send a code to your address, also if you are signed in to the shop: it keeps others away from your events.",
            de: "Für Veranstalter. Wir schicken einen Code an Ihre Adresse, auch wenn Sie im Shop schon angemeldet sind: So kommt niemand sonst an Ihre Veranstaltungen.",
        }
        /// Above a form that was sent too late.
        signed_out { en: "Please sign in again", de: "Bitte melden Sie sich noch einmal an" }
        signed_out_more {
            en: "Your sign-in has ended. Everything that you typed is kept on this page: sign in in a new tab, come back and send it again.",
            de: "Ihre Anmeldung ist abgelaufen. Alles, was Sie eingegeben haben, bleibt auf dieser Seite: Melden Sie sich in einem neuen Tab an, kommen Sie zurück, und schicken Sie es noch einmal ab.",
        }
        send_again { en: "Send it again", de: "Noch einmal abschicken" }
        /// Below the seats that a visitor has chosen.
        reserved_after {
            en: "We reserve this for you as soon as you have signed in.",
            de: "Wir reservieren das für Sie, sobald Sie angemeldet sind.",
        }
        email { en: "E-mail address", de: "E-Mail-Adresse" }
        send_code { en: "Send me a code", de: "Code schicken" }
        other_ways { en: "Other ways", de: "Andere Wege" }
        your_code { en: "Your code", de: "Ihr Code" }
        code_sent_to { en: "We sent a code to", de: "Wir haben einen Code geschickt an" }
        change { en: "Change", de: "Ändern" }
        code_from_mail { en: "Code from the mail", de: "Code aus der Mail" }
        /// `{0}`: number of attempts left.
        tries_left {
            en: "Look in the newest mail. Tries left: {0}.",
            de: "Sehen Sie in der neuesten Mail nach. Verbleibende Versuche: {0}.",
        }
        your_name { en: "Your name", de: "Ihr Name" }
        your_name_more {
            en: "The box office finds your tickets by it, and friends see it when you pass one on.",
            de: "Die Kasse findet damit Ihre Karten, und Freunde sehen ihn, wenn Sie eine weitergeben.",
        }
        name { en: "First and last name", de: "Vor- und Nachname" }
        save { en: "Save", de: "Speichern" }
        name_wrong { en: "One line of up to 200 letters, please.", de: "Bitte eine Zeile mit höchstens 200 Zeichen." }
        new_code { en: "Send a new code", de: "Neuen Code schicken" }
        link_why {
            en: "One more tap, so that only you can use this link.",
            de: "Noch ein Tippen, damit nur Sie diesen Link benutzen können.",
        }
        /// Above an e-mail address.
        link_yours { en: "Is this your address?", de: "Ist das Ihre Adresse?" }
        link_yours_why {
            en: "You did not ask for a code in this browser. Tickets that you buy here will belong to this address.",
            de: "In diesem Browser haben Sie keinen Code angefordert. Tickets, die Sie hier kaufen, gehören dann zu dieser Adresse.",
        }
        link_mine { en: "Yes, sign in", de: "Ja, anmelden" }
        link_other { en: "No, use another address", de: "Nein, eine andere Adresse" }

        /// The section of the account's page, and the link in it.
        your_events { en: "Your events", de: "Ihre Veranstaltungen" }
        your_events_more {
            en: "You are an organizer: write down events, put them on sale and see what is sold.",
            de: "Sie sind Veranstalter: Legen Sie Veranstaltungen an, verkaufen Sie Tickets, und sehen Sie, was verkauft ist.",
        }
        to_your_events { en: "Go to your events", de: "Zu Ihren Veranstaltungen" }
        sign_out { en: "Sign out", de: "Abmelden" }
        other_devices { en: "Other devices", de: "Andere Geräte" }
        other_devices_more {
            en: "Lost a phone? This ends your sign-in on all devices, this one included.",
            de: "Telefon verloren? Das beendet Ihre Anmeldung auf allen Geräten, auch auf diesem.",
        }
        sign_out_everywhere { en: "Sign out everywhere", de: "Überall abmelden" }
        /// The section of the account's page.
        passkeys { en: "Passkeys", de: "Passkeys" }
        passkeys_more {
            en: "Sign in with your fingerprint, your face or a PIN, without waiting for a mail. The key stays on your device or in your password manager.",
            de: "Anmelden mit Fingerabdruck, Gesicht oder PIN, ohne auf eine Mail zu warten. Der Schlüssel bleibt auf Ihrem Gerät oder in Ihrem Passwortmanager.",
        }
        passkey_name { en: "Name, such as My phone", de: "Name, etwa Mein Telefon" }
        add_passkey { en: "Add a passkey", de: "Passkey hinzufügen" }
        use_passkey { en: "Sign in with a passkey", de: "Mit einem Passkey anmelden" }
        passkey_failed {
            en: "That did not work. Try again, or use a code.",
            de: "Das hat nicht geklappt. Versuchen Sie es noch einmal, oder nehmen Sie einen Code.",
        }
        remove { en: "Remove", de: "Entfernen" }
        your_data { en: "Your data", de: "Ihre Daten" }
        your_data_more {
            en: "Everything that is stored about you, as a file.",
            de: "Alles, was über Sie gespeichert ist, als Datei.",
        }
        download_data { en: "Download my data", de: "Meine Daten herunterladen" }
        erase { en: "Erase my data", de: "Meine Daten löschen" }
        erase_more {
            en: "Your name and address are erased for good. Tickets that you have bought stay valid, but you can no longer see them here: save them first.",
            de: "Name und Adresse werden endgültig gelöscht. Gekaufte Tickets bleiben gültig, aber Sie sehen sie hier nicht mehr: Speichern Sie sie vorher.",
        }
        erase_sure { en: "Yes, erase my data", de: "Ja, meine Daten löschen" }
    }
}

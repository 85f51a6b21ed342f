//! Texts about signing in and the visitor's account.

locale::texts! {
    pub struct AccountTexts {
        sign_in_why {
            en: "We will email you a sign-in code, so you need no password. Your tickets are linked to this email address.",
            de: "Wir senden Ihnen einen Anmeldecode per E-Mail, ein Passwort brauchen Sie nicht. Ihre Tickets werden dieser E-Mail-Adresse zugeordnet.",
        }
        sign_in_organizer {
            en: "For organizers. To protect your events, we email you a sign-in code even if you are already signed in to the shop.",
            de: "Für Veranstalter. Zum Schutz Ihrer Veranstaltungen senden wir Ihnen auch dann einen Anmeldecode per E-Mail, wenn Sie im Shop schon angemeldet sind.",
        }
        /// Above a form that was sent too late.
        signed_out { en: "Please sign in again", de: "Bitte melden Sie sich noch einmal an" }
        signed_out_more {
            en: "Your session has expired. Everything you entered is kept on this page: open a new tab to sign in, then come back and submit it again.",
            de: "Ihre Anmeldung ist abgelaufen. Alles, was Sie eingegeben haben, bleibt auf dieser Seite: Melden Sie sich in einem neuen Tab an, kommen Sie zurück, und schicken Sie es noch einmal ab.",
        }
        send_again { en: "Submit again", de: "Noch einmal abschicken" }
        /// Below the seats that a visitor has chosen.
        reserved_after {
            en: "We will reserve your selection as soon as you sign in.",
            de: "Wir reservieren Ihre Auswahl, sobald Sie angemeldet sind.",
        }
        email { en: "Email address", de: "E-Mail-Adresse" }
        send_code { en: "Send me a code", de: "Code schicken" }
        other_ways { en: "Other ways to sign in", de: "Weitere Anmeldeoptionen" }
        your_code { en: "Check your email", de: "Ihr Anmeldecode" }
        code_sent_to { en: "We sent a sign-in code to", de: "Wir haben einen Anmeldecode gesendet an" }
        change { en: "Change", de: "Ändern" }
        code_from_mail { en: "Sign-in code", de: "Anmeldecode" }
        /// `{0}`: number of attempts left.
        tries_left {
            en: "Check the most recent email. Attempts left: {0}.",
            de: "Sehen Sie in der neuesten E-Mail nach. Verbleibende Versuche: {0}.",
        }
        your_name { en: "Your name", de: "Ihr Name" }
        your_name_more {
            en: "The box office uses it to find your tickets, and recipients see it when you transfer one.",
            de: "Damit findet die Kasse Ihre Tickets. Auch Empfänger sehen ihn, wenn Sie ein Ticket weitergeben.",
        }
        name { en: "First and last name", de: "Vor- und Nachname" }
        save { en: "Save", de: "Speichern" }
        name_wrong { en: "Enter up to 200 characters on one line.", de: "Bitte eine Zeile mit höchstens 200 Zeichen." }
        new_code { en: "Send a new code", de: "Neuen Code schicken" }
        link_why {
            en: "For your security, please confirm that you want to sign in.",
            de: "Bitte bestätigen Sie zu Ihrer Sicherheit die Anmeldung.",
        }
        /// Above an e-mail address.
        link_yours { en: "Is this your email address?", de: "Ist das Ihre E-Mail-Adresse?" }
        link_yours_why {
            en: "The sign-in code was not requested in this browser. Tickets you buy here will be linked to this email address.",
            de: "In diesem Browser haben Sie keinen Code angefordert. Tickets, die Sie hier kaufen, gehören dann zu dieser Adresse.",
        }
        link_mine { en: "Yes, sign in", de: "Ja, anmelden" }
        link_other { en: "No, use another email", de: "Nein, eine andere Adresse" }

        /// The section of the account's page, and the link in it.
        your_events { en: "Your events", de: "Ihre Veranstaltungen" }
        your_events_more {
            en: "As an organizer, you can create events, put them on sale and track sales.",
            de: "Sie sind Veranstalter: Legen Sie Veranstaltungen an, verkaufen Sie Tickets, und sehen Sie, was verkauft ist.",
        }
        to_your_events { en: "Go to your events", de: "Zu Ihren Veranstaltungen" }
        sign_out { en: "Sign out", de: "Abmelden" }
        other_devices { en: "Other devices", de: "Andere Geräte" }
        other_devices_more {
            en: "Lost your phone? This signs you out on all devices, including this one.",
            de: "Telefon verloren? Das beendet Ihre Anmeldung auf allen Geräten, auch auf diesem.",
        }
        sign_out_everywhere { en: "Sign out everywhere", de: "Überall abmelden" }
        /// The section of the account's page.
        passkeys { en: "Passkeys", de: "Passkeys" }
        passkeys_more {
            en: "Sign in with your fingerprint, your face or a PIN, without waiting for an email. The key stays on your device or in your password manager.",
            de: "Anmelden mit Fingerabdruck, Gesicht oder PIN, ohne auf eine E-Mail zu warten. Der Schlüssel bleibt auf Ihrem Gerät oder in Ihrem Passwortmanager.",
        }
        passkey_name { en: "Name, such as My phone", de: "Name, etwa Mein Telefon" }
        add_passkey { en: "Add a passkey", de: "Passkey hinzufügen" }
        use_passkey { en: "Sign in with a passkey", de: "Mit einem Passkey anmelden" }
        passkey_failed {
            en: "That did not work. Try again, or use a sign-in code.",
            de: "Das hat nicht geklappt. Versuchen Sie es noch einmal, oder verwenden Sie einen Anmeldecode.",
        }
        remove { en: "Remove", de: "Entfernen" }
        your_data { en: "Your data", de: "Ihre Daten" }
        your_data_more {
            en: "Get a file with all the data we store about you.",
            de: "Alles, was über Sie gespeichert ist, als Datei.",
        }
        download_data { en: "Download my data", de: "Meine Daten herunterladen" }
        erase { en: "Delete my data", de: "Meine Daten löschen" }
        erase_more {
            en: "Your name and email address will be permanently deleted. Your tickets stay valid, but you will no longer see them here, so download them first.",
            de: "Name und Adresse werden endgültig gelöscht. Gekaufte Tickets bleiben gültig, aber Sie sehen sie hier nicht mehr: Speichern Sie sie vorher.",
        }
        erase_sure { en: "Yes, delete my data", de: "Ja, meine Daten löschen" }
    }
}

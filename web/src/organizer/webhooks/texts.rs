//! Texts of the pages for webhooks.

locale::texts! {
    pub struct WebhookTexts {
        webhooks { en: "Webhooks", de: "Webhooks" }
        webhook { en: "Webhook", de: "Webhook" }
        lead {
            en: "A webhook sends a signed message to your server when something happens, such as a paid order, a refund or a scan.",
            de: "Ein Webhook sendet eine signierte Nachricht an Ihren Server, wenn etwas geschieht, etwa eine bezahlte Bestellung, eine Erstattung oder ein Scan.",
        }
        none { en: "You have no webhooks yet.", de: "Sie haben noch keine Webhooks." }
        all_webhooks { en: "All webhooks", de: "Alle Webhooks" }
        back { en: "Back to the webhook", de: "Zurück zum Webhook" }

        active { en: "Active", de: "Aktiv" }
        /// `{0}`: a time.
        failing { en: "Failing since {0}", de: "Fehlerhaft seit {0}" }
        disabled { en: "Disabled by your team", de: "Von Ihrem Team deaktiviert" }
        disabled_after_failures { en: "Disabled after three days of failures", de: "Deaktiviert nach drei Tagen mit Fehlern" }
        disabled_by_receiver { en: "Disabled because your server answered 410 Gone", de: "Deaktiviert, weil Ihr Server mit 410 Gone geantwortet hat" }
        /// `{0}`: a time, `{1}`: the result.
        last_attempt { en: "Last attempt, {0}: {1}", de: "Letzter Versuch, {0}: {1}" }
        /// `{0}`: a time.
        next_attempt { en: "Next retry: {0}", de: "Nächster Versuch: {0}" }
        /// `{0}`: a number.
        waiting { en: "Messages waiting: {0}", de: "Wartende Nachrichten: {0}" }
        /// `{0}`: a number.
        waiting_at_least { en: "Messages waiting: at least {0}", de: "Wartende Nachrichten: mindestens {0}" }
        waiting_unknown { en: "The waiting messages could not be counted.", de: "Die wartenden Nachrichten konnten nicht gezählt werden." }
        waiting_gone { en: "The oldest waiting messages are no longer kept.", de: "Die ältesten wartenden Nachrichten sind nicht mehr gespeichert." }

        add { en: "Add a webhook", de: "Webhook hinzufügen" }
        edit { en: "Edit", de: "Bearbeiten" }
        edit_title { en: "Edit the webhook", de: "Webhook bearbeiten" }
        url { en: "Endpoint URL", de: "Endpunkt-URL" }
        url_more { en: "begins with https://", de: "beginnt mit https://" }
        url_invalid {
            en: "Enter a public URL such as https://example.org/webhooks, without spaces, user name, password or #. Only the shop’s operator can allow private addresses.",
            de: "Geben Sie eine öffentliche URL wie https://example.org/webhooks ein, ohne Leerzeichen, Benutzername, Passwort oder #. Private Adressen kann nur der Betreiber des Shops freigeben.",
        }
        description { en: "Description", de: "Beschreibung" }
        description_invalid { en: "Enter one line of up to 200 characters.", de: "Geben Sie eine Zeile mit höchstens 200 Zeichen ein." }
        event { en: "Event", de: "Veranstaltung" }
        all_events { en: "All events", de: "Alle Veranstaltungen" }
        deleted_event { en: "A deleted event", de: "Eine gelöschte Veranstaltung" }
        event_unknown { en: "This event no longer exists. Choose another one.", de: "Diese Veranstaltung gibt es nicht mehr. Wählen Sie eine andere." }
        types { en: "Message types", de: "Nachrichtentypen" }
        types_missing { en: "Select at least one of these types.", de: "Wählen Sie mindestens einen dieser Typen." }
        group_events { en: "Events", de: "Veranstaltungen" }
        group_queue { en: "Waiting room", de: "Warteraum" }
        group_orders { en: "Orders and payments", de: "Bestellungen und Zahlungen" }
        group_refunds { en: "Refunds and credit", de: "Erstattungen und Guthaben" }
        group_tickets { en: "Tickets, transfers and resale", de: "Tickets, Übertragung und Weiterverkauf" }
        group_seats { en: "Seats", de: "Plätze" }
        group_doors { en: "Scans", de: "Scans" }
        of { en: "of", de: "von" }
        signature { en: "Signature", de: "Signatur" }
        signature_more { en: "It cannot be changed later.", de: "Sie lässt sich später nicht ändern." }
        hmac { en: "HMAC-SHA256", de: "HMAC-SHA256" }
        hmac_more {
            en: "Your server verifies with a shared secret. The Standard Webhooks libraries support this.",
            de: "Ihr Server prüft mit einem gemeinsamen geheimen Schlüssel. Die Bibliotheken von Standard Webhooks unterstützen das.",
        }
        ed25519 { en: "Ed25519", de: "Ed25519" }
        ed25519_more {
            en: "Your server verifies with a public key, and stores no secret. You may need your own code for that.",
            de: "Ihr Server prüft mit einem öffentlichen Schlüssel und speichert kein Geheimnis. Dafür brauchen Sie unter Umständen eigenen Code.",
        }
        create { en: "Add webhook", de: "Webhook anlegen" }
        save { en: "Save", de: "Speichern" }
        cancel { en: "Cancel", de: "Abbrechen" }
        too_many {
            en: "The limit of webhooks is reached. Delete one before you add another.",
            de: "Die Höchstzahl an Webhooks ist erreicht. Löschen Sie einen, bevor Sie einen weiteren anlegen.",
        }
        conflict {
            en: "The webhook was changed at the same time, so nothing was saved. Try again.",
            de: "Der Webhook wurde gleichzeitig geändert, deshalb wurde nichts gespeichert. Versuchen Sie es noch einmal.",
        }
        created {
            en: "The webhook was added, and receives what happens from now on. Copy its key to your server, then send a test message.",
            de: "Der Webhook wurde angelegt und erhält, was ab jetzt geschieht. Kopieren Sie seinen Schlüssel auf Ihren Server, und senden Sie dann eine Testnachricht.",
        }
        saved { en: "Saved.", de: "Gespeichert." }

        test { en: "Send a test message", de: "Testnachricht senden" }
        pending { en: "The message is queued, and has no result yet.", de: "Die Nachricht ist eingeplant und hat noch kein Ergebnis." }
        check_result { en: "Check again", de: "Erneut prüfen" }
        queue_full {
            en: "Too many tests and resends are waiting. Try again in a minute.",
            de: "Es warten zu viele Tests und Wiederholungen. Versuchen Sie es in einer Minute noch einmal.",
        }
        enable { en: "Enable", de: "Aktivieren" }
        disable { en: "Disable", de: "Deaktivieren" }
        was_enabled { en: "The webhook is enabled, and continues where it stopped.", de: "Der Webhook ist aktiviert und macht dort weiter, wo er aufgehört hat." }
        was_disabled { en: "The webhook is disabled. Messages wait until you enable it.", de: "Der Webhook ist deaktiviert. Nachrichten warten, bis Sie ihn aktivieren." }
        delete { en: "Delete", de: "Löschen" }
        delete_question { en: "Delete this webhook?", de: "Diesen Webhook löschen?" }
        delete_more {
            en: "Waiting messages will not be sent, and its key and delivery log are deleted. This cannot be undone. To pause the webhook, disable it instead.",
            de: "Wartende Nachrichten werden nicht gesendet, Schlüssel und Zustellprotokoll werden gelöscht. Das lässt sich nicht rückgängig machen. Um den Webhook nur anzuhalten, deaktivieren Sie ihn.",
        }
        delete_confirm { en: "Delete webhook", de: "Webhook löschen" }
        deleted { en: "The webhook was deleted.", de: "Der Webhook wurde gelöscht." }

        show_secret { en: "Show signing secret", de: "Geheimen Schlüssel anzeigen" }
        show_public_key { en: "Show public key", de: "Öffentlichen Schlüssel anzeigen" }
        secret { en: "Signing secret", de: "Geheimer Schlüssel" }
        secret_more {
            en: "Your server verifies each message with this secret. Keep it private: anyone who has it can forge messages.",
            de: "Ihr Server prüft damit jede Nachricht. Halten Sie ihn geheim: Wer ihn hat, kann Nachrichten fälschen.",
        }
        public_key { en: "Public key", de: "Öffentlicher Schlüssel" }
        public_key_more {
            en: "Your server verifies each message with this key. It need not be kept secret.",
            de: "Ihr Server prüft damit jede Nachricht. Er muss nicht geheim bleiben.",
        }
        copy { en: "Copy", de: "Kopieren" }
        copied { en: "Copied", de: "Kopiert" }
        rotation { en: "Rotation", de: "Schlüsselwechsel" }
        rotation_more {
            en: "You get a new key at once. For 24 hours, messages are signed with both the old and the new key, so you can update your server without losing any. After that, the old key stops working.",
            de: "Sie bekommen sofort einen neuen Schlüssel. 24 Stunden lang werden Nachrichten mit dem alten und dem neuen signiert, sodass Sie Ihren Server ohne Verlust umstellen können. Danach gilt der alte nicht mehr.",
        }
        rotate_secret { en: "Rotate secret", de: "Schlüssel wechseln" }
        rotate_key { en: "Rotate key", de: "Schlüssel wechseln" }
        rotated { en: "This is the new key. Copy it to your server.", de: "Das ist der neue Schlüssel. Kopieren Sie ihn auf Ihren Server." }
        /// `{0}`: a time.
        overlap { en: "Messages are also signed with the previous key until {0}.", de: "Nachrichten werden bis {0} auch mit dem vorherigen Schlüssel signiert." }

        replay { en: "Replay", de: "Erneut zustellen" }
        replay_more {
            en: "Sends all messages from this time on again, with their original ids, as far as they are still kept. Waiting messages from before this time are skipped.",
            de: "Sendet alle Nachrichten ab diesem Zeitpunkt noch einmal mit ihren ursprünglichen IDs, soweit sie noch gespeichert sind. Wartende Nachrichten von vor diesem Zeitpunkt werden übersprungen.",
        }
        since { en: "From", de: "Ab" }
        /// `{0}`: name of a time zone.
        in_zone { en: "time zone {0}", de: "Zeitzone {0}" }
        since_invalid { en: "Enter a date and time in the past.", de: "Geben Sie ein Datum und eine Uhrzeit in der Vergangenheit ein." }
        start_replay { en: "Start replay", de: "Zustellung starten" }
        replay_started { en: "Delivery continues from the time that you chose.", de: "Die Zustellung geht ab dem gewählten Zeitpunkt weiter." }

        log { en: "Delivery log", de: "Zustellprotokoll" }
        log_more {
            en: "The latest 20 deliveries, 20 failures and 20 tests, newest first. A failed message is retried for three days, and later ones wait for it.",
            de: "Die letzten 20 Zustellungen, 20 Fehler und 20 Tests, die neuesten zuerst. Eine fehlgeschlagene Nachricht wird drei Tage lang wiederholt, spätere warten so lange.",
        }
        log_empty { en: "Nothing has been sent yet.", de: "Es wurde noch nichts gesendet." }
        /// `{0}`: number of the attempt, `{1}`: milliseconds.
        attempt { en: "attempt {0}, {1} ms", de: "Versuch {0}, {1} ms" }
        resend { en: "Resend", de: "Erneut senden" }
        /// `{0}`: an HTTP status, here and in the next two.
        delivered { en: "Delivered (HTTP {0})", de: "Zugestellt (HTTP {0})" }
        rejected { en: "Failed: your server answered HTTP {0}", de: "Fehlgeschlagen: Ihr Server hat mit HTTP {0} geantwortet" }
        redirected {
            en: "Failed: your server answered with a redirect (HTTP {0}). Enter the final URL",
            de: "Fehlgeschlagen: Ihr Server hat mit einer Weiterleitung geantwortet (HTTP {0}). Tragen Sie die endgültige URL ein",
        }
        timeout { en: "Failed: your server did not answer in time", de: "Fehlgeschlagen: Ihr Server hat nicht rechtzeitig geantwortet" }
        connection_failed {
            en: "Failed: no connection. Check the host name, the firewall and the TLS certificate",
            de: "Fehlgeschlagen: keine Verbindung. Prüfen Sie Hostname, Firewall und TLS-Zertifikat",
        }
        destination_refused {
            en: "Not sent: the shop’s operator does not allow this destination",
            de: "Nicht gesendet: Der Betreiber des Shops erlaubt dieses Ziel nicht",
        }
        fact_unavailable { en: "Not sent: the message is no longer available", de: "Nicht gesendet: Die Nachricht ist nicht mehr verfügbar" }
    }
}

//! Texts about joining a waiting room or asking for a code while many do, and about the draw.

locale::texts! {
    pub struct DrawTexts {
        joining { en: "Joining the waiting room", de: "Sie betreten den Warteraum" }
        joining_more {
            en: "Demand is high right now. Your browser is running a quick check to keep bots out. You do not need to do anything.",
            de: "Die Nachfrage ist gerade sehr hoch. Zum Schutz vor Bots führt Ihr Browser eine kurze Prüfung durch. Sie müssen nichts tun.",
        }
        /// Above the check of a service that recognizes people.
        show_person {
            en: "Demand is high right now. To help keep bots out, please confirm that you are human.",
            de: "Die Nachfrage ist gerade sehr hoch. Bitte bestätigen Sie zum Schutz vor Bots, dass Sie ein Mensch sind.",
        }
        /// `{0}`: time.
        join_later {
            en: "Not working? Press the button after {0}. This does not affect your chances in the draw.",
            de: "Funktioniert das nicht? Klicken Sie nach {0} auf die Schaltfläche. Ihre Chancen bei der Verlosung bleiben gleich.",
        }
        code_coming { en: "Requesting your sign-in code", de: "Ihr Anmeldecode wird angefordert" }
        code_coming_more {
            en: "Demand is high right now. Your browser is running a quick check to keep bots out. You do not need to do anything.",
            de: "Die Nachfrage ist gerade sehr hoch. Zum Schutz vor Bots führt Ihr Browser eine kurze Prüfung durch. Sie müssen nichts tun.",
        }
        /// Above the check of a service that recognizes people.
        code_show_person {
            en: "Demand is high right now. To help keep bots out, please confirm that you are human.",
            de: "Die Nachfrage ist gerade sehr hoch. Bitte bestätigen Sie zum Schutz vor Bots, dass Sie ein Mensch sind.",
        }
        /// `{0}`: time.
        code_later {
            en: "Not working? Press the button after {0}.",
            de: "Funktioniert das nicht? Klicken Sie nach {0} auf die Schaltfläche.",
        }
        /// Above the time that is left until the draw.
        draw_in { en: "The draw starts in", de: "Die Verlosung beginnt in" }
        /// In the title of the tab. `{0}`: minutes.
        draw_in_minutes { en: "Draw in {0} min", de: "Verlosung in {0} min" }
        lost { en: "Connection lost.", de: "Die Verbindung ist unterbrochen." }
        lost_more {
            en: "You keep your place in the queue. This page will update when you are back online.",
            de: "Sie behalten Ihren Platz in der Warteschlange. Die Seite aktualisiert sich, sobald Sie wieder online sind.",
        }
        /// In the title of the tab.
        lost_title { en: "No connection", de: "Keine Verbindung" }
        alarm { en: "Play a sound when it is my turn", de: "Ton abspielen, wenn ich dran bin" }
        alarm_on { en: "Sound is on. Turn it off", de: "Der Ton ist an. Ausschalten" }
        your_turn { en: "It is your turn", de: "Sie sind dran" }
        too_late { en: "You are unlikely to get tickets.", de: "Ihre Chancen auf Tickets sind gering." }
        too_late_more {
            en: "Tickets may sell out before your turn. You keep your place in case more become available.",
            de: "Die Tickets können ausverkauft sein, bevor Sie an der Reihe sind. Sie behalten Ihren Platz, falls wieder welche verfügbar werden.",
        }
        /// Legend of the picture in which people are dots.
        you { en: "You", de: "Sie" }
        had_turn { en: "Had their turn", de: "Waren schon dran" }
        ahead_of_you { en: "Ahead of you", de: "Vor Ihnen" }
        behind_you { en: "Behind you", de: "Hinter Ihnen" }
        /// `{0}`: number of people.
        people_to_a_dot { en: "Each dot is {0} people.", de: "Jeder Punkt steht für {0} Personen." }
        drawing { en: "The draw is in progress", de: "Die Verlosung läuft" }
        /// `{0}`: time.
        drawing_more {
            en: "The list is closed. At {0}, a public random value that no one knows yet decides the order. Your place in the queue will appear here.",
            de: "Die Liste ist geschlossen. Um {0} entscheidet ein öffentlicher Zufallswert, den noch niemand kennt, über die Reihenfolge. Ihr Platz erscheint hier.",
        }
        /// `{0}`: first digits of the fingerprint.
        roster_kept {
            en: "Fingerprint of the list: {0}. Your browser keeps it, so that you can check the draw.",
            de: "Fingerabdruck der Liste: {0}. Ihr Browser bewahrt ihn auf, damit Sie die Verlosung prüfen können.",
        }
        check_draw { en: "Check the draw", de: "Verlosung prüfen" }
        title { en: "The draw", de: "Die Verlosung" }
        /// `{0}`: number of people.
        explained {
            en: "{0} people were in the waiting room when the sale opened. Their order was decided by a random value that a public network published afterwards. No one could influence it: not this shop, not the organizer, and no one on the list.",
            de: "{0} Personen waren im Warteraum, als der Verkauf begann. Über ihre Reihenfolge hat ein Zufallswert entschieden, den ein öffentliches Netz erst danach veröffentlicht hat. Deshalb konnte niemand sie bestimmen: nicht dieser Shop, nicht der Veranstalter und niemand auf der Liste.",
        }
        nothing_drawn {
            en: "Fewer than two people were waiting when the sale opened, so there was nothing to draw. People are admitted in order of arrival.",
            de: "Als der Verkauf begann, warteten weniger als zwei Personen. Deshalb gab es nichts zu verlosen, und alle kommen in der Reihenfolge ihrer Ankunft an die Reihe.",
        }
        waits {
            en: "The draw takes place when the sale opens. Afterwards, this page shows how to check it.",
            de: "Die Verlosung findet statt, wenn der Verkauf beginnt. Danach zeigt diese Seite, wie man sie prüft.",
        }
        /// For draws that no beacon decided.
        by_secret {
            en: "This draw was decided by a secret value held by the organizer. Its fingerprint was published when the event was created, and the value itself after the draw.",
            de: "Über diese Verlosung hat ein Geheimnis des Veranstalters entschieden. Sein Fingerabdruck wurde mit der Veranstaltung veröffentlicht, das Geheimnis selbst nach der Verlosung.",
        }
        closed_at { en: "List closed", de: "Liste geschlossen" }
        people { en: "Participants", de: "Teilnehmende" }
        fingerprint { en: "Fingerprint of the list", de: "Fingerabdruck der Liste" }
        value { en: "Random value", de: "Zufallswert" }
        /// `{0}`: number, `{1}`: beacon.
        round { en: "Round {0} of {1}", de: "Runde {0} von {1}" }
        check_place { en: "Check my place", de: "Meinen Platz prüfen" }
        check_whole { en: "Check the whole draw", de: "Ganze Verlosung prüfen" }
        check_whole_more {
            en: "Your browser downloads the pseudonymized list and repeats the draw.",
            de: "Ihr Browser liest die Liste, auf der alle unter Pseudonym stehen, und wiederholt die Verlosung.",
        }
        elsewhere {
            en: "You can also save the list and check it without this shop:",
            de: "Sie können die Liste auch speichern und ohne diesen Shop prüfen:",
        }
        save_list { en: "Save the list", de: "Liste speichern" }
        /// `{0}`: seconds.
        later {
            en: "The random value was published {0} seconds after the list was closed.",
            de: "Der Zufallswert wurde {0} Sekunden nach dem Schließen der Liste veröffentlicht.",
        }
        /// `{0}`: time.
        kept {
            en: "The fingerprint matches the one this browser saved at {0}.",
            de: "Der Fingerabdruck stimmt mit dem überein, den dieser Browser um {0} gespeichert hat.",
        }
        /// `{0}`: host name.
        same_value {
            en: "{0}, a server of the randomness beacon, reports the same value.",
            de: "{0}, ein Server des Zufallsnetzes, nennt denselben Wert.",
        }
        no_network {
            en: "The randomness beacon could not be reached to compare the value.",
            de: "Kein Server des Zufallsnetzes war erreichbar, um den Wert zu vergleichen.",
        }
        test {
            en: "This is a demonstration: anyone can compute its random values in advance.",
            de: "Das ist eine Demo: Ihre Zufallswerte lassen sich im Voraus berechnen.",
        }
        /// `{0}`: pseudonym.
        in_list { en: "You are on the list as {0}.", de: "Sie stehen auf der Liste, als {0}." }
        /// `{0}`: position, `{1}`: number of people.
        place { en: "The value makes you number {0} of {1}.", de: "Der Wert gibt Ihnen Platz {0} von {1}." }
        /// `{0}`: number of people, `{1}`: fingerprint.
        whole {
            en: "All {0} people took part once, and the fingerprint {1} matches the list.",
            de: "Alle {0} Personen haben einmal teilgenommen, und der Fingerabdruck {1} passt zur Liste.",
        }
        /// `{0}` and `{1}`: numbers of people.
        read { en: "Read {0} of {1} people.", de: "{0} von {1} Personen gelesen." }
        wrong_round {
            en: "The draw used the wrong random value.",
            de: "Die Verlosung hat einen anderen Zufallswert benutzt, als sie sollte.",
        }
        changed {
            en: "The list was changed after it had been closed.",
            de: "Die Liste wurde nach dem Schließen geändert.",
        }
        wrong_value {
            en: "The randomness beacon published a different value.",
            de: "Das Zufallsnetz hat einen anderen Wert veröffentlicht.",
        }
        not_in_list {
            en: "You are not on the published list.",
            de: "Sie stehen nicht auf der veröffentlichten Liste.",
        }
        wrong_place {
            en: "The random value gives you a different position.",
            de: "Der Zufallswert gibt Ihnen einen anderen Platz.",
        }
        twice { en: "Someone is on the list twice.", de: "Jemand steht zweimal auf der Liste." }
        not_drawn {
            en: "You did not take part in the draw because you joined after the list was closed.",
            de: "Sie haben nicht an der Verlosung teilgenommen: Sie kamen, als die Liste geschlossen war.",
        }
        no_answer {
            en: "The check could not be finished. Please try again.",
            de: "Die Prüfung konnte nicht beendet werden. Bitte versuchen Sie es noch einmal.",
        }
    }
}

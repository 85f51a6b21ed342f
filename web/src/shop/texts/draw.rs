//! Texts about joining a waiting room or asking for a code while many do, and about the draw.

locale::texts! {
    pub struct DrawTexts {
        joining { en: "One moment, you are joining", de: "Einen Moment, Sie kommen hinein" }
        joining_more {
            en: "Many people are coming right now. Your browser solves a small task first, so that programs cannot take everybody's place. You need not do anything.",
            de: "Gerade kommen sehr viele. Ihr Browser löst zuerst eine kleine Aufgabe, damit Programme nicht allen den Platz wegnehmen. Sie müssen nichts tun.",
        }
        /// Above the check of a service that recognizes people.
        show_person {
            en: "Many people are coming right now. Please show that you are a person, so that programs cannot take everybody's place.",
            de: "Gerade kommen sehr viele. Bitte zeigen Sie, dass Sie ein Mensch sind, damit Programme nicht allen den Platz wegnehmen.",
        }
        /// `{0}`: time.
        join_later {
            en: "Does that not work? Then press the button after {0}. It makes no difference for the draw.",
            de: "Geht das nicht? Dann drücken Sie den Knopf nach {0}. Für die Verlosung macht das keinen Unterschied.",
        }
        code_coming { en: "One moment, your code is coming", de: "Einen Moment, Ihr Code kommt" }
        code_coming_more {
            en: "Many codes are being asked for right now. Your browser solves a small task first, so that programs cannot hold up yours. You need not do anything.",
            de: "Gerade werden sehr viele Codes angefordert. Ihr Browser löst zuerst eine kleine Aufgabe, damit Programme Ihren nicht aufhalten. Sie müssen nichts tun.",
        }
        /// Above the check of a service that recognizes people.
        code_show_person {
            en: "Many codes are being asked for right now. Please show that you are a person, so that programs cannot hold up yours.",
            de: "Gerade werden sehr viele Codes angefordert. Bitte zeigen Sie, dass Sie ein Mensch sind, damit Programme Ihren nicht aufhalten.",
        }
        /// `{0}`: time.
        code_later {
            en: "Does that not work? Then press the button after {0}.",
            de: "Geht das nicht? Dann drücken Sie den Knopf nach {0}.",
        }
        /// Above the time that is left until the draw.
        draw_in { en: "The draw is in", de: "Die Verlosung ist in" }
        /// In the title of the tab. `{0}`: minutes.
        draw_in_minutes { en: "Draw in {0} min", de: "Verlosung in {0} min" }
        lost { en: "The connection is lost.", de: "Die Verbindung ist weg." }
        lost_more {
            en: "Your place is kept, and this page goes on by itself as soon as the connection is back.",
            de: "Ihr Platz bleibt, und diese Seite macht von selbst weiter, sobald die Verbindung wieder da ist.",
        }
        /// In the title of the tab.
        lost_title { en: "No connection", de: "Keine Verbindung" }
        alarm { en: "Play a sound when it is my turn", de: "Ton abspielen, wenn ich dran bin" }
        alarm_on { en: "The sound is on. Switch it off", de: "Der Ton ist an. Ausschalten" }
        your_turn { en: "It is your turn", de: "Sie sind dran" }
        too_late { en: "You are probably too late.", de: "Sie kommen wahrscheinlich zu spät." }
        too_late_more {
            en: "The tickets may be gone before your turn. You keep your place in case some come back.",
            de: "Die Tickets können weg sein, bevor Sie dran sind. Ihr Platz bleibt Ihnen, falls welche zurückkommen.",
        }
        /// Legend of the picture in which people are dots.
        you { en: "You", de: "Sie" }
        had_turn { en: "Had their turn", de: "Waren schon dran" }
        ahead_of_you { en: "Ahead of you", de: "Vor Ihnen" }
        behind_you { en: "Behind you", de: "Hinter Ihnen" }
        /// `{0}`: number of people.
        people_to_a_dot { en: "Each dot is {0} people.", de: "Jeder Punkt steht für {0} Personen." }
        drawing { en: "The draw is on its way", de: "Die Verlosung läuft" }
        /// `{0}`: time.
        drawing_more {
            en: "The list is closed. At {0}, a public random value that nobody knows yet decides the order. Your place will appear here.",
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
            en: "{0} people were in the waiting room when the sale opened. A random value that a public network published later has decided their order. So nobody could choose it: not this shop, not the organizer, and no one in the list.",
            de: "{0} Personen waren im Warteraum, als der Verkauf begann. Über ihre Reihenfolge hat ein Zufallswert entschieden, den ein öffentliches Netz erst danach veröffentlicht hat. Deshalb konnte niemand sie bestimmen: nicht dieser Shop, nicht der Veranstalter und niemand auf der Liste.",
        }
        nothing_drawn {
            en: "Fewer than two people were waiting when the sale opened, so there was nothing to draw. People are admitted in the order in which they come.",
            de: "Als der Verkauf begann, warteten weniger als zwei Personen. Deshalb gab es nichts zu verlosen, und alle kommen in der Reihenfolge ihrer Ankunft an die Reihe.",
        }
        waits {
            en: "The draw takes place when the sale opens. After it, this page shows how to check it.",
            de: "Die Verlosung findet statt, wenn der Verkauf beginnt. Danach zeigt diese Seite, wie man sie prüft.",
        }
        /// For draws that no beacon decided.
        by_secret {
            en: "A secret of the organizer decided this draw. Its fingerprint was published when the event was created, and the secret itself after the draw.",
            de: "Über diese Verlosung hat ein Geheimnis des Veranstalters entschieden. Sein Fingerabdruck wurde mit der Veranstaltung veröffentlicht, das Geheimnis selbst nach der Verlosung.",
        }
        closed_at { en: "List closed", de: "Liste geschlossen" }
        people { en: "People in it", de: "Personen darauf" }
        fingerprint { en: "Fingerprint of the list", de: "Fingerabdruck der Liste" }
        value { en: "Random value", de: "Zufallswert" }
        /// `{0}`: number, `{1}`: beacon.
        round { en: "Round {0} of {1}", de: "Runde {0} von {1}" }
        check_place { en: "Check my place", de: "Meinen Platz prüfen" }
        check_whole { en: "Check the whole draw", de: "Ganze Verlosung prüfen" }
        check_whole_more {
            en: "Your browser reads the list, in which people have pseudonyms, and repeats the draw.",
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
            en: "The fingerprint is the one that this browser kept at {0}.",
            de: "Der Fingerabdruck ist der, den dieser Browser um {0} aufbewahrt hat.",
        }
        /// `{0}`: host name.
        same_value {
            en: "{0}, a server of the random network, names the same value.",
            de: "{0}, ein Server des Zufallsnetzes, nennt denselben Wert.",
        }
        no_network {
            en: "No server of the random network could be reached to compare the value.",
            de: "Kein Server des Zufallsnetzes war erreichbar, um den Wert zu vergleichen.",
        }
        test {
            en: "This is a demonstration: anyone can compute its random values in advance.",
            de: "Das ist eine Vorführung: Jeder kann ihre Zufallswerte im Voraus berechnen.",
        }
        /// `{0}`: pseudonym.
        in_list { en: "You are in the list, as {0}.", de: "Sie stehen auf der Liste, als {0}." }
        /// `{0}`: position, `{1}`: number of people.
        place { en: "The value gives you place {0} of {1}.", de: "Der Wert gibt Ihnen Platz {0} von {1}." }
        /// `{0}`: number of people, `{1}`: fingerprint.
        whole {
            en: "All {0} people took part once, and the fingerprint {1} is that of the list.",
            de: "Alle {0} Personen haben einmal teilgenommen, und der Fingerabdruck {1} ist der der Liste.",
        }
        /// `{0}` and `{1}`: numbers of people.
        read { en: "Read {0} of {1} people.", de: "{0} von {1} Personen gelesen." }
        wrong_round {
            en: "The draw used another random value than it should.",
            de: "Die Verlosung hat einen anderen Zufallswert benutzt, als sie sollte.",
        }
        changed {
            en: "The list was changed after it had been closed.",
            de: "Die Liste wurde nach dem Schließen geändert.",
        }
        wrong_value {
            en: "The random network published another value.",
            de: "Das Zufallsnetz hat einen anderen Wert veröffentlicht.",
        }
        not_in_list {
            en: "You are not in the list that was published.",
            de: "Sie stehen nicht auf der veröffentlichten Liste.",
        }
        wrong_place {
            en: "The random value gives you another place.",
            de: "Der Zufallswert gibt Ihnen einen anderen Platz.",
        }
        twice { en: "Somebody is in the list twice.", de: "Jemand steht zweimal auf der Liste." }
        not_drawn {
            en: "You did not take part in the draw: you came after the list was closed.",
            de: "Sie haben nicht an der Verlosung teilgenommen: Sie kamen, als die Liste geschlossen war.",
        }
        no_answer {
            en: "The check could not be finished. Please try again.",
            de: "Die Prüfung konnte nicht beendet werden. Bitte versuchen Sie es noch einmal.",
        }
    }
}

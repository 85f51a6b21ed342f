//! Texts of the pages about an event's seats.

locale::texts! {
    pub struct SeatingTexts {
        title { en: "Seats", de: "Plätze" }
        choose {
            en: "Choose seats that you sell, keep or give away, that are not to be sold any more, or that people have to leave.",
            de: "Wählen Sie Plätze, die Sie verkaufen, zurücklegen oder verschenken, die gesperrt werden oder die jemand räumen muss.",
        }
        crossed { en: "Seats with a cross are not for sale.", de: "Plätze mit einem Kreuz sind gesperrt." }
        write_rows { en: "Write whole rows", de: "Ganze Reihen aufschreiben" }
        rows { en: "Rows", de: "Reihen" }
        rows_more {
            en: "A row on each line, such as “Stalls 3: 1-10”, or “Stalls 3” for all of it. “Stalls” is the whole block.",
            de: "In jeder Zeile eine Reihe, etwa „Parkett 3: 1-10“, oder „Parkett 3“ für die ganze Reihe. „Parkett“ ist der ganze Block.",
        }
        next { en: "Next", de: "Weiter" }
        nothing { en: "Choose at least one seat.", de: "Wählen Sie mindestens einen Platz." }
        /// `{0}`: number.
        too_many { en: "Choose at most {0} seats at a time.", de: "Wählen Sie höchstens {0} Plätze auf einmal." }
        one { en: "1 seat", de: "1 Platz" }
        /// `{0}`: number.
        count { en: "{0} seats", de: "{0} Plätze" }
        /// `{0}`: number, also in the next three.
        free { en: "{0} free", de: "{0} frei" }
        reserved { en: "{0} reserved", de: "{0} reserviert" }
        sold { en: "{0} sold", de: "{0} verkauft" }
        blocked { en: "{0} not for sale", de: "{0} gesperrt" }
        block { en: "Block", de: "Sperren" }
        block_more {
            en: "Nobody can buy them online. You can still sell them at the counter and give them away. Whoever has one keeps it, and then it is blocked when it becomes free.",
            de: "Online kann sie niemand kaufen. An der Kasse können Sie sie weiter verkaufen und verschenken. Wer einen hat, behält ihn, und er wird gesperrt, wenn er frei wird.",
        }
        is_blocked { en: "These seats are not for sale any more.", de: "Diese Plätze werden nicht mehr verkauft." }
        release { en: "Put on sale", de: "Freigeben" }
        release_more { en: "Everybody can buy them again.", de: "Alle können sie wieder kaufen." }
        is_released { en: "These seats are for sale.", de: "Diese Plätze werden verkauft." }
        others { en: "Choose other seats", de: "Andere Plätze wählen" }
        back { en: "Back to the event", de: "Zurück zur Veranstaltung" }

        keep { en: "Reserve until a day", de: "Bis zu einem Tag reservieren" }
        keep_more {
            en: "For a school or a company that pays later. Then the seats go back on sale by themselves.",
            de: "Für eine Schule oder Firma, die später bezahlt. Danach werden die Plätze von selbst wieder verkauft.",
        }
        keep_now { en: "Reserve", de: "Reservieren" }
        for_whom { en: "For", de: "Für" }
        no_name { en: "Write for whom the seats are.", de: "Schreiben Sie, für wen die Plätze sind." }
        /// `{0}`: the reason.
        not_kept { en: "Not all seats could be reserved: {0}", de: "Nicht alle Plätze konnten reserviert werden: {0}" }

        reseat { en: "Move the people", de: "Leute umsetzen" }
        reseat_more {
            en: "Everybody who has one of these seats gets another one, because the stage has changed or a row is broken. You see first who goes where.",
            de: "Wer einen dieser Plätze hat, bekommt einen anderen, weil die Bühne sich geändert hat oder eine Reihe kaputt ist. Sie sehen vorher, wer wohin kommt.",
        }
        reseat_rules {
            en: "The new seats cost the same or more, and nobody pays for that. Everybody gets a mail with both seats, and earlier codes stop working. These seats are blocked.",
            de: "Die neuen Plätze kosten dasselbe oder mehr, und niemand zahlt dafür. Alle bekommen eine Mail mit beiden Plätzen, und bisherige Codes gelten nicht mehr. Diese Plätze werden gesperrt.",
        }
        /// `{0}`: number of orders.
        people { en: "{0} orders", de: "{0} Bestellungen" }
        one_order { en: "1 order", de: "1 Bestellung" }
        nobody { en: "Nobody has a ticket for these seats.", de: "Für diese Plätze hat niemand eine Karte." }
        /// `{0}`: number of seats.
        unpaid {
            en: "Seats that somebody is just paying for: {0}. Look here again in some minutes.",
            de: "Plätze, die gerade jemand bezahlt: {0}. Sehen Sie in ein paar Minuten noch einmal nach.",
        }
        kept {
            en: "These seats are reserved and not paid. Free them, and reserve others:",
            de: "Diese Plätze sind reserviert und nicht bezahlt. Geben Sie sie frei, und reservieren Sie andere:",
        }
        apart { en: "Not all side by side.", de: "Nicht alle nebeneinander." }
        no_room { en: "No seats are left that are as good.", de: "Es gibt keine gleich guten freien Plätze mehr." }
        used { en: "Somebody has come in with one of the tickets.", de: "Mit einer der Karten ist schon jemand eingelassen worden." }
        on_map { en: "Choose on the map", de: "Im Saalplan wählen" }
        /// `{0}`: name of the buyer.
        on_map_for { en: "Choose on the map for {0}", de: "Im Saalplan wählen für {0}" }
        move_now { en: "Move them now", de: "Jetzt umsetzen" }
        only_block { en: "Block these seats", de: "Diese Plätze sperren" }
        /// `{0}`: number of orders.
        moved { en: "Orders with new seats: {0}.", de: "Bestellungen mit neuen Plätzen: {0}." }
        /// `{0}`: number of orders.
        not_moved {
            en: "Orders that could not be moved: {0}. They have their earlier seats, and other proposals below.",
            de: "Bestellungen, die nicht umgesetzt werden konnten: {0}. Sie haben ihre bisherigen Plätze, und unten stehen andere Vorschläge.",
        }
        not_yet {
            en: "The rest still has the earlier seats. Go on with the same button.",
            de: "Die übrigen haben noch ihre bisherigen Plätze. Machen Sie mit demselben Knopf weiter.",
        }

        give { en: "Give tickets away", de: "Karten verschenken" }
        give_more {
            en: "Free tickets for a list of names, by mail or printed.",
            de: "Freikarten für eine Liste von Namen, per Mail oder gedruckt.",
        }
        names { en: "Names", de: "Namen" }
        names_more {
            en: "A person on each line, with an e-mail address if the ticket is to be sent: “Noor Haddad, noor@example.org”.",
            de: "In jeder Zeile eine Person, mit E-Mail-Adresse, wenn die Karte verschickt werden soll: „Noor Haddad, noor@example.org“.",
        }
        file { en: "Or a file with names and addresses (XLSX, CSV)", de: "Oder eine Datei mit Namen und Adressen (XLSX, CSV)" }
        no_file { en: "This file cannot be read. Save it as XLSX or CSV.", de: "Diese Datei ist nicht lesbar. Speichern Sie sie als XLSX oder CSV." }
        no_names { en: "Write at least one name.", de: "Schreiben Sie mindestens einen Namen." }
        /// `{0}`: number.
        names_max { en: "At most {0} names at a time.", de: "Höchstens {0} Namen auf einmal." }
        /// `{0}`: number of the line, `{1}`: the line.
        no_address { en: "Line {0} has no valid e-mail address: {1}", de: "Zeile {0} hat keine gültige E-Mail-Adresse: {1}" }
        /// `{0}`: the name.
        name_invalid { en: "This name is too long or cannot be printed: {0}", de: "Dieser Name ist zu lang oder lässt sich nicht drucken: {0}" }
        choose_price { en: "Choose where they sit.", de: "Wählen Sie, wo sie sitzen." }
        where_to { en: "Where", de: "Wo" }
        these_seats { en: "On these seats, in their order", de: "Auf diesen Plätzen, der Reihe nach" }
        these_more { en: "Leave it empty for the best free seats of a price.", de: "Leer lassen für die besten freien Plätze eines Preises." }
        /// `{0}`: number of names, `{1}`: number of seats.
        too_few { en: "There are {0} names and {1} seats.", de: "Es sind {0} Namen und {1} Plätze." }
        check { en: "Look it over", de: "Ansehen" }
        /// `{0}`: number.
        give_now { en: "Give {0} tickets away", de: "{0} Karten verschenken" }
        give_one { en: "Give 1 ticket away", de: "1 Karte verschenken" }
        given { en: "Given away: {0}.", de: "Verschenkt: {0}." }
        not_given {
            en: "These people have no ticket yet. Press the button again, or choose other seats.",
            de: "Diese Leute haben noch keine Karte. Drücken Sie den Knopf noch einmal, oder wählen Sie andere Plätze.",
        }
        by_mail { en: "by mail", de: "per Mail" }
        to_print { en: "to print", de: "zum Drucken" }
        print { en: "Print", de: "Drucken" }
    }
}

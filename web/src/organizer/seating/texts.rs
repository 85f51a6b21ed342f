//! Texts of the pages about an event's seats.

locale::texts! {
    pub struct SeatingTexts {
        title { en: "Seats", de: "Plätze" }
        choose {
            en: "Select seats to sell, reserve, block or issue as complimentary tickets, or to reseat their holders.",
            de: "Wählen Sie Plätze, die Sie verkaufen, reservieren, sperren, als Freikarten ausgeben oder deren Inhaber Sie umsetzen möchten.",
        }
        crossed { en: "Seats with a cross are not for sale.", de: "Plätze mit einem Kreuz sind gesperrt." }
        write_rows { en: "Enter whole rows", de: "Ganze Reihen eingeben" }
        rows { en: "Rows", de: "Reihen" }
        rows_more {
            en: "One row per line, such as “Stalls 3: 1-10”, or “Stalls 3” for the whole row. “Stalls” is the whole block.",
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
        free { en: "{0} available", de: "{0} frei" }
        reserved { en: "{0} reserved", de: "{0} reserviert" }
        sold { en: "{0} sold", de: "{0} verkauft" }
        blocked { en: "{0} not for sale", de: "{0} gesperrt" }
        block { en: "Block", de: "Sperren" }
        block_more {
            en: "They cannot be bought online. You can still sell them at the box office or issue complimentary tickets. Current holders keep their seats, which are blocked once released.",
            de: "Online kann sie niemand kaufen. An der Kasse können Sie sie weiter verkaufen und verschenken. Wer einen hat, behält ihn, und er wird gesperrt, wenn er frei wird.",
        }
        is_blocked { en: "These seats are no longer for sale.", de: "Diese Plätze werden nicht mehr verkauft." }
        release { en: "Put on sale", de: "Freigeben" }
        release_more { en: "Anyone can buy them again.", de: "Alle können sie wieder kaufen." }
        is_released { en: "These seats are for sale.", de: "Diese Plätze werden verkauft." }
        others { en: "Choose other seats", de: "Andere Plätze wählen" }
        back { en: "Back to the event", de: "Zurück zur Veranstaltung" }

        keep { en: "Reserve until a date", de: "Befristet reservieren" }
        keep_more {
            en: "For a school or a company that pays later. After that date, the seats go back on sale automatically.",
            de: "Für eine Schule oder Firma, die später bezahlt. Danach werden die Plätze von selbst wieder verkauft.",
        }
        keep_now { en: "Reserve", de: "Reservieren" }
        for_whom { en: "For", de: "Für" }
        no_name { en: "Enter who the seats are for.", de: "Geben Sie an, für wen die Plätze sind." }
        /// `{0}`: the reason.
        not_kept { en: "Not all seats could be reserved: {0}", de: "Nicht alle Plätze konnten reserviert werden: {0}" }

        reseat { en: "Reseat attendees", de: "Gäste umsetzen" }
        reseat_more {
            en: "Moves everyone in these seats to other seats, for example after a stage change or if a row is damaged. You can review the moves first.",
            de: "Wer einen dieser Plätze hat, bekommt einen anderen, weil die Bühne sich geändert hat oder eine Reihe kaputt ist. Sie sehen vorher, wer wohin kommt.",
        }
        reseat_rules {
            en: "The new seats are of equal or higher value, at no extra charge. Holders get an email with their old and new seats, and old ticket codes become invalid. These seats will be blocked.",
            de: "Die neuen Plätze kosten dasselbe oder mehr, und niemand zahlt dafür. Alle bekommen eine E-Mail mit beiden Plätzen, und bisherige Codes gelten nicht mehr. Diese Plätze werden gesperrt.",
        }
        /// `{0}`: number of orders.
        people { en: "{0} orders", de: "{0} Bestellungen" }
        one_order { en: "1 order", de: "1 Bestellung" }
        nobody { en: "Nobody has a ticket for these seats.", de: "Für diese Plätze hat niemand ein Ticket." }
        /// `{0}`: number of seats.
        unpaid {
            en: "Seats currently in checkout: {0}. Check again in a few minutes.",
            de: "Plätze, die gerade jemand bezahlt: {0}. Sehen Sie in ein paar Minuten noch einmal nach.",
        }
        kept {
            en: "These seats are reserved but not paid. Release them and reserve others:",
            de: "Diese Plätze sind reserviert und nicht bezahlt. Geben Sie sie frei, und reservieren Sie andere:",
        }
        apart { en: "Not all seated together.", de: "Nicht alle nebeneinander." }
        no_room { en: "No equivalent seats are available.", de: "Es gibt keine gleich guten freien Plätze mehr." }
        used { en: "One of the tickets has already been scanned.", de: "Eines der Tickets wurde bereits gescannt." }
        on_map { en: "Choose on the map", de: "Im Saalplan wählen" }
        /// `{0}`: name of the buyer.
        on_map_for { en: "Choose on the map for {0}", de: "Im Saalplan wählen für {0}" }
        move_now { en: "Move them now", de: "Jetzt umsetzen" }
        only_block { en: "Block these seats", de: "Diese Plätze sperren" }
        /// `{0}`: number of orders.
        moved { en: "Orders with new seats: {0}.", de: "Bestellungen mit neuen Plätzen: {0}." }
        /// `{0}`: number of orders.
        not_moved {
            en: "Orders that could not be moved: {0}. They keep their seats for now. See the new suggestions below.",
            de: "Bestellungen, die nicht umgesetzt werden konnten: {0}. Sie haben ihre bisherigen Plätze, und unten stehen andere Vorschläge.",
        }
        not_yet {
            en: "The remaining orders still have their old seats. Press the same button to continue.",
            de: "Die übrigen haben noch ihre bisherigen Plätze. Fahren Sie mit derselben Schaltfläche fort.",
        }

        give { en: "Complimentary tickets", de: "Freikarten ausgeben" }
        give_more {
            en: "Free tickets for a list of names, by email or printed.",
            de: "Freikarten für eine Liste von Namen, per E-Mail oder gedruckt.",
        }
        names { en: "Names", de: "Namen" }
        names_more {
            en: "One person per line, with an email address if the ticket should be emailed: “Noor Haddad, noor@example.org”.",
            de: "Eine Person pro Zeile, mit E-Mail-Adresse, wenn das Ticket verschickt werden soll: „Noor Haddad, noor@example.org“.",
        }
        file { en: "Or a file with names and email addresses (XLSX, CSV)", de: "Oder eine Datei mit Namen und Adressen (XLSX, CSV)" }
        no_file { en: "This file cannot be read. Save it as XLSX or CSV.", de: "Diese Datei ist nicht lesbar. Speichern Sie sie als XLSX oder CSV." }
        no_names { en: "Enter at least one name.", de: "Geben Sie mindestens einen Namen ein." }
        /// `{0}`: number.
        names_max { en: "At most {0} names at a time.", de: "Höchstens {0} Namen auf einmal." }
        /// `{0}`: number of the line, `{1}`: the line.
        no_address { en: "Line {0} has no valid email address: {1}", de: "Zeile {0} hat keine gültige E-Mail-Adresse: {1}" }
        /// `{0}`: the name.
        name_invalid { en: "This name is too long or cannot be printed: {0}", de: "Dieser Name ist zu lang oder lässt sich nicht drucken: {0}" }
        choose_price { en: "Choose where they sit.", de: "Wählen Sie, wo sie sitzen." }
        where_to { en: "Where", de: "Wo" }
        these_seats { en: "Use these seats, in order", de: "Auf diesen Plätzen, der Reihe nach" }
        these_more {
            en: "Leave blank for the best available seats in a price category.",
            de: "Leer lassen für die besten freien Plätze eines Preises.",
        }
        /// `{0}`: number of names, `{1}`: number of seats.
        too_few { en: "There are {0} names and {1} seats.", de: "Es sind {0} Namen und {1} Plätze." }
        check { en: "Review", de: "Prüfen" }
        /// `{0}`: number.
        give_now { en: "Issue {0} tickets", de: "{0} Freikarten ausgeben" }
        give_one { en: "Issue 1 ticket", de: "1 Freikarte ausgeben" }
        given { en: "Issued: {0}.", de: "Ausgegeben: {0}." }
        not_given {
            en: "These people have no ticket yet. Press the button again, or choose other seats.",
            de: "Diese Personen haben noch kein Ticket. Versuchen Sie es noch einmal, oder wählen Sie andere Plätze.",
        }
        by_mail { en: "by email", de: "per E-Mail" }
        to_print { en: "to print", de: "zum Drucken" }
        print { en: "Print", de: "Drucken" }
    }
}

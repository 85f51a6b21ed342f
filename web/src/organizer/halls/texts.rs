//! Texts of the pages about halls.

locale::texts! {
    pub struct HallTexts {
        halls { en: "Halls", de: "Säle" }
        draw { en: "Draw a hall", de: "Saal zeichnen" }
        upload { en: "Upload a plan", de: "Plan hochladen" }
        no_halls {
            en: "Nothing here yet. A village hall takes five minutes to draw. If somebody has a plan of yours as a list of seats or as a drawing, upload it.",
            de: "Noch nichts da. Ein Dorfsaal ist in fünf Minuten gezeichnet. Wenn jemand Ihren Plan als Liste der Plätze oder als Zeichnung hat, laden Sie ihn hoch.",
        }
        correct { en: "Correct", de: "Korrigieren" }
        correct_more {
            en: "Correcting makes a new plan. Events keep the hall with which they were published.",
            de: "Beim Korrigieren entsteht ein neuer Plan. Veranstaltungen behalten den Saal, mit dem sie veröffentlicht wurden.",
        }
        download { en: "Download", de: "Herunterladen" }
        event_here { en: "New event here", de: "Neue Veranstaltung hier" }
        delete { en: "Delete", de: "Löschen" }
        /// `{0}`: name of a hall.
        deleted { en: "{0} is deleted.", de: "{0} ist gelöscht." }
        in_use {
            en: "An event uses this hall, or somebody else has uploaded it. So it stays.",
            de: "Eine Veranstaltung verwendet diesen Saal, oder jemand anderes hat ihn hochgeladen. Deshalb bleibt er.",
        }
        saved { en: "The hall is saved.", de: "Der Saal ist gespeichert." }
        unfinished { en: "Not finished, kept in this browser", de: "Nicht fertig, in diesem Browser aufgehoben" }
        discard { en: "Discard", de: "Verwerfen" }
        to_halls { en: "All halls", de: "Alle Säle" }
        mend { en: "Mend it here", de: "Hier reparieren" }
        sketch { en: "The plan, with its faults marked", de: "Der Plan mit markierten Fehlern" }

        /// The form without scripts, which is the editor's "add rows" too.
        draw_more {
            en: "One entry for all rows that look the same. The stage is in front of the first one.",
            de: "Ein Eintrag für alle Reihen, die gleich aussehen. Die Bühne ist vor der ersten.",
        }
        hall_name { en: "Name of the hall", de: "Name des Saals" }
        /// `{0}`: its number.
        entry { en: "Rows {0}", de: "Reihen {0}" }
        add_rows { en: "Add rows", de: "Reihen hinzufügen" }
        from { en: "Rows from", de: "Reihen von" }
        to { en: "to", de: "bis" }
        seats { en: "Seats in a row", de: "Plätze pro Reihe" }
        aisle_after { en: "Aisle after seat", de: "Gang nach Platz" }
        no_aisle { en: "none", de: "keiner" }
        category { en: "Category", de: "Kategorie" }
        block { en: "Part of the hall", de: "Teil des Saals" }
        block_more { en: "on the tickets", de: "steht auf den Karten" }
        standing_places { en: "Or standing places", de: "Oder Stehplätze" }
        without_i { en: "No rows I and O, which look like 1 and 0", de: "Ohne die Reihen I und O, die wie 1 und 0 aussehen" }
        more_rows { en: "More rows", de: "Weitere Reihen" }
        look { en: "Look at it", de: "Ansehen" }
        save { en: "Save the hall", de: "Saal speichern" }
        first_block { en: "Stalls", de: "Parkett" }
        first_category { en: "All seats", de: "Alle Plätze" }
        stage { en: "Stage", de: "Bühne" }
        wrong_rows { en: "Rows such as A to H, or 1 to 12.", de: "Reihen wie A bis H oder 1 bis 12." }
        wrong_seats { en: "A number from 1 to 500.", de: "Eine Zahl von 1 bis 500." }
        wrong_aisle { en: "One of the seats before the last one.", de: "Einer der Plätze vor dem letzten." }
        wrong_places { en: "A number from 1 to 100000.", de: "Eine Zahl von 1 bis 100000." }
        no_rows { en: "Enter some rows first.", de: "Tragen Sie zuerst Reihen ein." }
    }
}

locale::texts! {
    /// Texts of the editor.
    pub struct EditorTexts {
        tools { en: "Tools", de: "Werkzeuge" }
        choose { en: "Choose", de: "Wählen" }
        line { en: "Line", de: "Linie" }
        arc { en: "Arc", de: "Bogen" }
        aisle { en: "Aisle", de: "Gang" }
        number { en: "Number", de: "Nummer" }
        paint { en: "Paint", de: "Färben" }
        table { en: "Table", de: "Tisch" }
        standing { en: "Standing", de: "Stehen" }
        stage { en: "Stage", de: "Bühne" }
        door { en: "Door", de: "Tür" }
        floor {
            en: "Drawing of the hall. Arrow keys move what is chosen, or the view. Enter puts a table, a door, a stage or a standing area in the middle. Plus and minus zoom, 0 shows everything. All things are in the list beside it as well.",
            de: "Zeichnung des Saals. Pfeiltasten bewegen, was gewählt ist, oder die Ansicht. Die Eingabetaste setzt einen Tisch, eine Tür, eine Bühne oder einen Stehbereich in die Mitte. Plus und Minus vergrößern und verkleinern, 0 zeigt alles. Alle Dinge stehen auch in der Liste daneben.",
        }
        undo { en: "Undo", de: "Rückgängig" }
        redo { en: "Redo", de: "Wiederholen" }

        hint_choose {
            en: "Tap a row, again for one seat. Drag across several.",
            de: "Auf eine Reihe tippen, noch einmal für einen Platz. Über mehrere ziehen.",
        }
        hint_line { en: "Drag a rectangle: rows fill it.", de: "Ziehen Sie ein Rechteck auf: Reihen füllen es." }
        hint_aisle { en: "Tap between two seats, once more to close the aisle.", de: "Tippen Sie zwischen zwei Plätze, noch einmal schließt den Gang." }
        hint_number { en: "Tap a seat, and type what is written on it.", de: "Tippen Sie auf einen Platz, und schreiben Sie, was darauf steht." }
        hint_paint { en: "Choose a category, and draw over the seats.", de: "Wählen Sie eine Kategorie, und malen Sie über die Plätze." }
        hint_put { en: "Tap where it stands.", de: "Tippen Sie auf die Stelle." }
        hint_area { en: "Drag a rectangle.", de: "Ziehen Sie ein Rechteck auf." }

        /// `{0}`: a number.
        seats { en: "{0} seats", de: "{0} Plätze" }
        one_seat { en: "{0} seat", de: "{0} Platz" }
        places { en: "{0} places", de: "{0} Plätze" }
        categories { en: "Categories", de: "Kategorien" }
        /// `{0}`: a letter.
        category_name { en: "Name of category {0}", de: "Name der Kategorie {0}" }
        /// `{0}`: the name of a category.
        paint_with { en: "Paint with {0}", de: "Mit {0} färben" }
        remove_category { en: "Remove {0}", de: "{0} entfernen" }
        another_category { en: "Another category", de: "Noch eine Kategorie" }
        new_category { en: "Category {0}", de: "Kategorie {0}" }

        /// `{0}`: name of a row, of the last one, or a number.
        row { en: "Row {0}", de: "Reihe {0}" }
        rows { en: "Rows {0} to {1}", de: "Reihen {0} bis {1}" }
        seat { en: "Seat {0}", de: "Platz {0}" }
        several { en: "{0} things", de: "{0} Dinge" }
        per_row { en: "Seats in a row", de: "Plätze pro Reihe" }
        row_distance { en: "Row to row", de: "Reihe zu Reihe" }
        numbers { en: "Numbers, from left to right", de: "Nummern, von links nach rechts" }
        more { en: "Names, curve and distances", de: "Namen, Bogen und Abstände" }
        first_row { en: "Name of the front row", de: "Name der vordersten Reihe" }
        falling { en: "Names go down towards the back", de: "Namen fallen nach hinten" }
        first_number { en: "First number", de: "Erste Nummer" }
        every_second { en: "Every second number", de: "Jede zweite Nummer" }
        pitch { en: "Seat to seat", de: "Platz zu Platz" }
        bow { en: "Curve", de: "Bogen" }
        cm { en: "cm", de: "cm" }
        entrance { en: "People enter through", de: "Eingang" }
        any_door { en: "any door", de: "jede Tür" }
        floor_name { en: "Floor", de: "Stockwerk" }
        label { en: "Name", de: "Name" }
        capacity { en: "Number of places", de: "Anzahl der Plätze" }
        chairs { en: "Chairs at the table", de: "Stühle am Tisch" }
        is_long { en: "A long table", de: "Ein langer Tisch" }
        special { en: "What is special here", de: "Was hier besonders ist" }
        wheelchair { en: "For a wheelchair", de: "Für einen Rollstuhl" }
        companion { en: "For a companion beside it", de: "Für die Begleitung daneben" }
        transfer { en: "Armrest folds away", de: "Armlehne klappt weg" }
        hearing { en: "Induction loop", de: "Induktionsschleife" }
        sign_language { en: "Good view of the sign language interpreter", de: "Gute Sicht auf die Gebärdensprache" }
        restricted_view { en: "Restricted view", de: "Eingeschränkte Sicht" }
        extra_legroom { en: "Extra legroom", de: "Mehr Beinfreiheit" }
        at_aisle { en: "At the aisle", de: "Am Gang" }
        note { en: "Note for buyers", de: "Hinweis für Käufer" }
        single_seats { en: "Single seats", de: "Einzelne Plätze" }
        copy { en: "Copy", de: "Kopieren" }
        mirror { en: "Mirror", de: "Spiegeln" }
        turn_left { en: "Turn left", de: "Nach links drehen" }
        turn_right { en: "Turn right", de: "Nach rechts drehen" }
        remove { en: "Remove", de: "Entfernen" }
        done { en: "Done", de: "Fertig" }
        everything { en: "Everything in the hall", de: "Alles im Saal" }
        /// `{0}`: name of a thing.
        stands { en: "standing, {0} places", de: "Stehplätze, {0}" }

        checking { en: "Checking…", de: "Wird geprüft …" }
        ready { en: "Nothing is wrong.", de: "Alles in Ordnung." }
        /// `{0}`: a place in the hall.
        one_fault { en: "You can sell seats once {0} is repaired.", de: "Sie können Plätze verkaufen, sobald {0} repariert ist." }
        /// `{0}`: a number.
        faults { en: "You can sell seats once {0} faults are repaired.", de: "Sie können Plätze verkaufen, sobald {0} Fehler repariert sind." }
        the_plan { en: "the plan", de: "der Plan" }
        /// `{0}`: a seat, as painted on it.
        twice { en: "Two seats are called {0}", de: "Zwei Plätze heißen {0}" }
        /// `{0}`: centimetres.
        aisle_width { en: "Aisle {0} cm", de: "Gang {0} cm" }
        number_again { en: "Number again", de: "Neu nummerieren" }
        empty { en: "Add rows first.", de: "Fügen Sie zuerst Reihen hinzu." }
        name_missing { en: "What is the hall called?", de: "Wie heißt der Saal?" }
        not_checked {
            en: "The plan could not be checked just now. It is kept in this browser.",
            de: "Der Plan konnte gerade nicht geprüft werden. Er ist in diesem Browser aufgehoben.",
        }
        signed_out {
            en: "You are signed out. Sign in again in another tab, and save then. Your work is kept in this browser.",
            de: "Sie sind abgemeldet. Melden Sie sich in einem anderen Tab wieder an, und speichern Sie dann. Ihre Arbeit ist in diesem Browser aufgehoben.",
        }
        not_kept {
            en: "This browser cannot keep your work. Save before you leave the page.",
            de: "Dieser Browser kann Ihre Arbeit nicht aufheben. Speichern Sie, bevor Sie die Seite verlassen.",
        }
        restored { en: "Your unfinished work is here again.", de: "Ihre angefangene Arbeit ist wieder da." }
        begin_again { en: "Begin again", de: "Von vorn beginnen" }
        unknown { en: "This hall no longer exists.", de: "Diesen Saal gibt es nicht mehr." }
        tables { en: "Tables", de: "Tische" }
    }
}

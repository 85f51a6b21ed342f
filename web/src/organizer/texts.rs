//! Texts of the organizer's pages.

locale::texts! {
    pub struct OrganizerTexts {
        events { en: "Your events", de: "Ihre Veranstaltungen" }
        restore_first {
            en: "Restore the event to sell tickets or set up scanners.",
            de: "Stellen Sie die Veranstaltung wieder her, um Tickets zu verkaufen oder Scanner einzurichten.",
        }
        archived {
            en: "This event is archived. A change, such as a refund, restores it.",
            de: "Diese Veranstaltung ist archiviert. Eine Änderung, etwa eine Erstattung, stellt sie wieder her.",
        }
        orders { en: "Orders", de: "Bestellungen" }
        halls { en: "Halls", de: "Säle" }
        house { en: "Organizer profile", de: "Veranstalterprofil" }
        money { en: "Finance", de: "Finanzen" }
        shop { en: "Shop", de: "Shop" }
        sign_out { en: "Sign out", de: "Abmelden" }
        new_event { en: "New event", de: "Neue Veranstaltung" }
        no_events {
            en: "Nothing here yet. A first event takes about ten minutes, and nobody sees it before you publish it.",
            de: "Noch nichts da. Die erste Veranstaltung dauert etwa zehn Minuten, und niemand sieht sie, bevor Sie sie veröffentlichen.",
        }
        drafts { en: "Drafts", de: "Entwürfe" }
        published { en: "Published", de: "Veröffentlicht" }
        more_events { en: "More events", de: "Weitere Veranstaltungen" }
        without_name { en: "Untitled", de: "Ohne Namen" }
        without_date { en: "No date", de: "Ohne Termin" }
        /// `{0}`: a time.
        changed { en: "Changed {0}", de: "Geändert {0}" }
        /// `{0}`: a number, as all of the next ones.
        sold { en: "{0} sold", de: "{0} verkauft" }
        held { en: "{0} reserved", de: "{0} reserviert" }
        free { en: "{0} available", de: "{0} frei" }
        not_for_sale { en: "{0} not for sale", de: "{0} nicht im Verkauf" }
        scheduled { en: "On sale from {0}", de: "Verkauf ab {0}" }
        open { en: "On sale", de: "Im Verkauf" }
        paused { en: "Paused", de: "Unterbrochen" }
        closed { en: "Sale closed", de: "Verkauf beendet" }
        cancelled { en: "Cancelled", de: "Abgesagt" }
        sold_out { en: "Sold out", de: "Ausverkauft" }

        /// Shown to people who are no organizers.
        only_organizers { en: "For organizers only", de: "Nur für Veranstalter" }
        /// `{0}`: an e-mail address.
        no_role {
            en: "{0} is not registered as an organizer. The operator of this shop can change that with one command:",
            de: "{0} ist nicht als Veranstalter eingetragen. Der Betreiber dieses Shops ändert das mit einem Befehl:",
        }
        other_address { en: "Use another email", de: "Eine andere Adresse verwenden" }
        after_upgrade {
            en: "You can create events here when the upgrade of this shop is finished. The operator does that with",
            de: "Neue Veranstaltungen können hier angelegt werden, sobald das Update dieses Shops abgeschlossen ist. Das macht der Betreiber mit",
        }

        what { en: "Event details", de: "Eckdaten" }
        name { en: "Title", de: "Titel" }
        description { en: "Description", de: "Beschreibung" }
        description_more {
            en: "The first line appears below the title. A blank line starts a new paragraph.",
            de: "Die erste Zeile steht unter dem Titel. Eine leere Zeile beginnt einen neuen Absatz.",
        }
        refund_rules { en: "Refund policy", de: "Rückgabebedingungen" }
        refund_rules_more {
            en: "For example: Full refund until the day before the event.",
            de: "Etwa: Bis zum Vortag, zum vollen Preis.",
        }
        personal { en: "Tickets are personal and cannot be transferred", de: "Tickets sind personalisiert und nicht übertragbar" }
        changing_codes { en: "Rotating ticket codes", de: "Dynamische Ticketcodes" }
        changing_codes_more {
            en: "Codes refresh on the phone, so screenshots do not work. Customers without a phone get a printed ticket at the box office. Choose this before the first ticket is sold.",
            de: "Die Codes ändern sich auf dem Smartphone, Screenshots sind ungültig. Wer kein Smartphone hat, erhält sein Ticket gedruckt an der Kasse. Legen Sie das vor dem ersten Verkauf fest.",
        }
        codes_printed {
            en: "Tickets have already been sold and printed, so their codes cannot be changed.",
            de: "Es sind schon Tickets verkauft, und ihre Codes sind ausgedruckt. Sie bleiben, wie sie sind.",
        }
        kept { en: "Buyers can return tickets. You keep (%)", de: "Käufer können Tickets zurückgeben. Sie behalten (%)" }
        kept_more {
            en: "Enter 0 for a full refund. If blank, only you can refund tickets.",
            de: "Bei 0 bekommen sie den ganzen Preis zurück. Leer: Nur Sie erstatten Tickets.",
        }
        resale { en: "Buyers can resell tickets here. You keep (%)", de: "Käufer können Tickets hier weiterverkaufen. Sie behalten (%)" }
        resale_more {
            en: "They get the rest of the price once the ticket is sold. Leave blank to turn resale off.",
            de: "Sie bekommen den übrigen Preis, wenn jemand den Platz gekauft hat. Leer: Das ist nicht möglich.",
        }
        as_credit {
            en: "Refund as credit for your other events instead of money",
            de: "Als Guthaben für Ihre anderen Veranstaltungen erstatten",
        }
        credit_needs_returns {
            en: "Enter how much you keep of a returned ticket. With 0, the full price becomes credit.",
            de: "Geben Sie an, wie viel Sie bei einer Rückgabe einbehalten. Bei 0 wird der ganze Preis zu Guthaben.",
        }
        law { en: "Ticket resale law", de: "Gesetz zum Weiterverkauf von Tickets" }
        /// `{0}`: a day.
        law_more {
            en: "Fills in matching settings and rejects those the law forbids. Checked on {0}; this is not legal advice.",
            de: "Trägt ein, was dazu passt, und lehnt ab, was es verbietet. Geprüft am {0}; das ist keine Rechtsberatung.",
        }
        law_none { en: "None of these", de: "Keines davon" }
        law_gb { en: "United Kingdom", de: "Vereinigtes Königreich" }
        law_quebec { en: "Quebec", de: "Québec" }
        law_us { en: "USA: CO, CT, IL, NY, UT, VA", de: "USA: CO, CT, IL, NY, UT, VA" }
        law_no_fee { en: "The law of Quebec allows no fee: enter 0.", de: "Das Gesetz von Québec erlaubt keine Gebühr: Geben Sie 0 ein." }
        law_transferable {
            en: "In these states, buyers must be able to transfer tickets at any time, including outside your shop.",
            de: "In diesen Staaten muss man Tickets jederzeit weitergeben können, auch ohne Ihren Shop.",
        }
        /// `{0}`: a number.
        resold {
            en: "Listed for resale: {0}. These tickets are valid until they are sold, and their seats count as available.",
            de: "Von ihren Inhabern angeboten: {0}. Diese Tickets gelten, bis jemand sie kauft, und ihre Plätze zählen als frei.",
        }
        no_percent { en: "A number from 0 to 100.", de: "Eine Zahl von 0 bis 100." }
        returns_end { en: "Return deadline", de: "Rückgabefrist" }
        returns_end_more {
            en: "Default: when doors open. The event page in the shop shows the time that applies.",
            de: "Leer: bis zum Einlass. Die Seite der Veranstaltung im Shop nennt die Zeit, die gilt.",
        }
        tickets_end { en: "Deadline for transfers, returns and resale", de: "Frist für Weitergabe, Rückgabe und Weiterverkauf" }
        vouchers { en: "Promo codes", de: "Aktionscodes" }
        standby_list { en: "Waiting list", de: "Warteliste" }
        review { en: "Fraud review", de: "Betrugsprüfung" }
        counter { en: "Sell at the box office", de: "An der Kasse verkaufen" }
        seats { en: "Seats", de: "Plätze" }
        correct { en: "Edit prices and seats", de: "Preise und Plätze bearbeiten" }
        questions { en: "Names and questions", de: "Namen und Fragen" }
        tax { en: "Tax and receipts", de: "Steuer und Belege" }
        picture { en: "Image", de: "Bild" }
        picture_more {
            en: "Buyers see it next to the title and in shared links. Without one, the shop generates a poster.",
            de: "Käufer sehen es neben dem Titel und in Links, die sie teilen. Ohne Bild zeichnet der Shop ein Plakat.",
        }
        picture_file { en: "JPEG, PNG or WebP, at most 16 MB", de: "JPEG, PNG oder WebP, höchstens 16 MB" }
        add_picture { en: "Add an image", de: "Bild hinzufügen" }
        change_picture { en: "Change the image", de: "Bild ändern" }
        use_picture { en: "Use this image", de: "Dieses Bild verwenden" }
        remove_picture { en: "Remove the image", de: "Bild entfernen" }
        picture_done { en: "Back to the event", de: "Zurück zur Veranstaltung" }
        logo_done { en: "Back to the profile", de: "Zurück zum Profil" }
        no_picture {
            en: "This image cannot be displayed. Save it as JPEG, PNG or WebP.",
            de: "Das ist kein Bild, das angezeigt werden kann. Speichern Sie es als JPEG, PNG oder WebP.",
        }
        venue { en: "Venue", de: "Veranstaltungsort" }
        town { en: "City", de: "Stadt" }
        address { en: "Street and number", de: "Straße und Hausnummer" }
        starts { en: "Starts", de: "Beginn" }
        doors { en: "Doors", de: "Einlass" }
        ends { en: "Ends", de: "Ende" }
        further { en: "Address, end and returns", de: "Adresse, Ende und Rückgabe" }
        zone { en: "Time zone", de: "Zeitzone des Ortes" }
        optional { en: "optional", de: "optional" }
        sale { en: "How does the sale open?", de: "Wie beginnt der Verkauf?" }
        first_come { en: "First come, first served", de: "Direkter Verkauf" }
        first_come_more { en: "Best for most events.", de: "Passt für die meisten Veranstaltungen." }
        by_lot { en: "Randomized queue", de: "Ausgeloste Warteschlange" }
        by_lot_more {
            en: "With a waiting room, for shows that sell out in minutes. No one has to be early.",
            de: "Mit einem Warteraum, wenn die Tickets in Minuten weg sind. Niemand muss früh da sein.",
        }
        opens { en: "Sale starts", de: "Verkaufsbeginn" }
        opens_more { en: "Default: as soon as you publish", de: "Leer: sobald Sie veröffentlichen" }
        sale_ends { en: "Sale ends", de: "Verkaufsende" }
        sale_ends_more { en: "Default: when the event starts", de: "Leer: mit dem Beginn" }
        hall { en: "Seating", de: "Bestuhlung" }
        places_only { en: "General admission", de: "Ohne Saalplan" }
        places_only_more { en: "Unreserved seating or standing", de: "Freie Platzwahl, sitzend oder stehend" }
        more_halls {
            en: "Not all halls are listed here. If yours is missing, upload its plan again and it will be recognized.",
            de: "Hier werden nicht alle Säle angezeigt. Fehlt Ihrer, laden Sie seinen Plan erneut hoch: Er wird erkannt.",
        }
        bring_plan { en: "Upload a seating plan", de: "Saalplan hochladen" }
        next_prices { en: "Next: prices", de: "Weiter: Preise" }
        later { en: "Save for later", de: "Für später speichern" }
        delete_draft { en: "Delete this draft", de: "Diesen Entwurf löschen" }
        delete_sure { en: "Yes, delete it permanently", de: "Ja, endgültig löschen" }

        /// Above a form with refused values.
        look_again { en: "Please check the marked fields.", de: "Bitte prüfen Sie die markierten Felder." }
        nothing_lost { en: "Everything you entered is still here.", de: "Alles, was Sie eingegeben haben, ist noch da." }
        conflict {
            en: "Someone else has saved this draft since you opened it.",
            de: "Jemand anderes hat diesen Entwurf gespeichert, seit Sie ihn geöffnet haben.",
        }
        conflict_more {
            en: "Your entries are still here. Save again to overwrite their changes, or",
            de: "Ihre Eingaben sind noch da. Speichern Sie noch einmal, um die anderen zu ersetzen, oder",
        }
        conflict_other { en: "view the other version", de: "sehen Sie sich die andere Fassung an" }
        too_many_drafts {
            en: "You have too many drafts. Publish or delete some first.",
            de: "Sie haben zu viele Entwürfe. Veröffentlichen oder löschen Sie zuerst einige.",
        }
        needed { en: "This field is required.", de: "Das ist ein Pflichtfeld." }
        /// `{0}`: a number.
        too_long { en: "At most {0} characters.", de: "Höchstens {0} Zeichen." }
        strange_letters {
            en: "This contains characters that cannot be displayed.",
            de: "Das enthält Zeichen, die nicht angezeigt werden können.",
        }
        no_time { en: "A date and a time, as in 2027-03-05 19:30.", de: "Ein Datum und eine Uhrzeit, etwa 2027-03-05 19:30." }
        no_zone { en: "A time zone as in Europe/Berlin.", de: "Eine Zeitzone wie Europe/Berlin." }
        in_past { en: "This time is in the past.", de: "Dieser Zeitpunkt liegt in der Vergangenheit." }
        doors_late { en: "Doors must open before the event starts.", de: "Der Einlass muss vor dem Beginn liegen." }
        door_closes_early { en: "One of the doors would close before it opens.", de: "Einer der Eingänge würde schließen, bevor er öffnet." }
        ends_early { en: "The event has to end after it starts.", de: "Das Ende muss nach dem Beginn liegen." }
        sale_ends_early { en: "The sale has to end after it starts.", de: "Der Verkauf muss nach seinem Beginn enden." }
        not_removed { en: "This can be changed, but no longer removed.", de: "Das lässt sich ändern, aber nicht mehr entfernen." }

        bring_title { en: "Upload your seating plan", de: "Ihren Saalplan hochladen" }
        bring_more {
            en: "A spreadsheet with one line per seat (CSV or Excel: row, seat, category), a drawing (SVG), a pretix seating plan, or the Usher format. Up to 32 MB.",
            de: "Eine Tabelle mit einer Zeile für jeden Platz (CSV oder Excel: Reihe, Platz, Kategorie), eine Zeichnung (SVG), ein Sitzplan von pretix oder das eigene Format von Usher. Höchstens 32 MB.",
        }
        hall_name { en: "Hall name", de: "Name des Saals" }
        plan { en: "Seating plan file", de: "Datei mit dem Plan" }
        upload { en: "Use this plan", de: "Diesen Plan verwenden" }
        no_file { en: "Choose a file.", de: "Wählen Sie eine Datei." }
        too_large { en: "This file is too large.", de: "Diese Datei ist zu groß." }
        plan_faults { en: "This plan cannot be used yet", de: "Dieser Plan kann noch nicht verwendet werden" }
        plan_faults_more {
            en: "Nothing was saved. Fix these errors in your file and upload it again.",
            de: "Nichts wurde gespeichert. Korrigieren Sie diese Stellen in Ihrer Datei, und laden Sie sie erneut hoch.",
        }
        whole_plan { en: "Whole plan", de: "Ganzer Plan" }
        /// `{0}`: a number.
        more_faults { en: "And {0} more.", de: "Und {0} weitere." }
        /// `{0}`: a number.
        places { en: "Capacity: {0}", de: "{0} Plätze" }
        guessed { en: "What we assumed", de: "Was wir angenommen haben" }
        other_plan { en: "Upload another file", de: "Andere Datei hochladen" }

        prices { en: "Prices", de: "Preise" }
        prices_more { en: "What buyers pay, including all fees.", de: "Endpreise inkl. aller Gebühren." }
        currency { en: "Currency", de: "Währung" }
        ticket_types { en: "Ticket types", de: "Ticketarten" }
        ticket_types_more {
            en: "Enter a name in the second field to add a reduced price. Leave it blank if all tickets are the same.",
            de: "Mit einem Namen im zweiten Feld gibt es einen ermäßigten Preis. Lassen Sie es leer, wenn alle Tickets gleich sind.",
        }
        for_companions { en: "Companions of wheelchair users", de: "Begleitung von Menschen im Rollstuhl" }
        for_companions_more {
            en: "Buyers can choose any ticket type for any seat. A type that you tick here is sold only once for each wheelchair space in the same order.",
            de: "Käufer können für jeden Platz jede Ticketart wählen. Eine hier angekreuzte Art gibt es nur einmal je Rollstuhlplatz derselben Bestellung.",
        }
        /// Before the name of a ticket type.
        companion_type { en: "Only with a wheelchair space:", de: "Nur mit Rollstuhlplatz:" }
        full_price { en: "Full price", de: "Normalpreis" }
        /// `{0}`: a number.
        ticket_type { en: "Ticket type {0}", de: "Ticketart {0}" }
        section { en: "Name, such as Stalls", de: "Name, etwa Parkett" }
        capacity { en: "Capacity", de: "Kapazität" }
        more_rows { en: "More lines", de: "Weitere Zeilen" }
        limits { en: "Ticket limits", de: "Ticketlimits" }
        limit { en: "Per person", de: "Pro Person" }
        order_limit { en: "Per order", de: "Pro Bestellung" }
        order_limit_more { en: "Default: the same, up to 64", de: "Leer: ebenso viele, höchstens 64" }
        waiting_room { en: "Waiting room", de: "Warteraum" }
        rate { en: "People admitted per minute", de: "Personen, die pro Minute eingelassen werden" }
        rate_more { en: "Default: based on capacity", de: "Leer: passend zur Zahl der Plätze" }
        /// `{0}`: a number.
        rate_suggested { en: "{0} suggested for your capacity", de: "{0} passen zu Ihren Plätzen" }
        rate_high {
            en: "Your account at the payment provider cannot handle this rate.",
            de: "So viele kann Ihr Konto beim Zahlungsanbieter nicht bedienen.",
        }
        /// `{0}`: a number.
        at_most { en: "At most {0}.", de: "Höchstens {0}." }
        next_preview { en: "Next: preview", de: "Weiter: Vorschau" }
        back_facts { en: "Back to event details", de: "Zurück zu den Eckdaten" }
        no_amount { en: "An amount such as 65 or 65.50.", de: "Ein Betrag wie 65 oder 65,50." }
        no_price { en: "The price is missing.", de: "Der Preis fehlt." }
        no_number { en: "A whole number above 0.", de: "Eine ganze Zahl über 0." }
        name_twice { en: "This name is taken.", de: "Diesen Namen gibt es schon." }
        name_letters { en: "Letters, digits, spaces, dots and hyphens.", de: "Buchstaben, Ziffern, Leerzeichen, Punkte und Bindestriche." }
        hall_gone { en: "The plan of this hall was deleted. Choose a hall again.", de: "Der Plan dieses Saals wurde gelöscht. Wählen Sie noch einmal einen Saal." }

        preview { en: "Preview", de: "Vorschau" }
        preview_more {
            en: "This is what buyers will see. It is not public yet.",
            de: "Das werden die Käufer sehen. Noch sieht es niemand.",
        }
        publish { en: "Publish", de: "Veröffentlichen" }
        /// `{0}`: a number of places, `{1}`: an amount.
        if_all_sold {
            en: "{0} tickets, {1} if all are sold at the full price.",
            de: "{0} Plätze, {1}, wenn alle zum vollen Preis verkauft werden.",
        }
        opens_at_once { en: "The sale starts as soon as you publish.", de: "Der Verkauf beginnt, sobald Sie veröffentlichen." }
        /// `{0}`: a time.
        opens_later { en: "The sale starts {0}.", de: "Der Verkauf beginnt {0}." }
        /// `{0}`: a number of people.
        admits { en: "The waiting room admits {0} people per minute.", de: "Der Warteraum lässt {0} Personen pro Minute ein." }
        is_this_right { en: "Is this right?", de: "Ist das richtig?" }
        not_ready { en: "Something is missing", de: "Etwas fehlt noch" }
        change_facts { en: "Edit event details", de: "Eckdaten ändern" }
        change_prices { en: "Change prices", de: "Preise ändern" }
        preview_old {
            en: "This draft was changed after you previewed it. Please review it again before you publish.",
            de: "Dieser Entwurf wurde geändert, seit Sie ihn angesehen haben. Bitte sehen Sie ihn noch einmal an, bevor Sie ihn veröffentlichen.",
        }
        published_before {
            en: "This draft was published before it was changed. Copy the event if you need another one.",
            de: "Dieser Entwurf wurde veröffentlicht, bevor er geändert wurde. Kopieren Sie die Veranstaltung, wenn Sie noch eine brauchen.",
        }
        /// What may be a mistake. `{0}`: a section, `{1}` and `{2}`: prices.
        price_low { en: "{0} costs {1}, and others cost {2}.", de: "{0} kostet {1}, andere Plätze kosten {2}." }
        /// `{0}`: a section, `{1}`: a price.
        price_tiny { en: "{0} costs only {1}.", de: "{0} kostet nur {1}." }
        /// `{0}`: a section, `{1}`: a ticket type, `{2}` and `{3}`: prices.
        reduced_higher { en: "{0}: {1} costs {2}, more than the full price of {3}.", de: "{0}: {1} kostet {2}, mehr als der volle Preis von {3}." }
        /// `{0}`: a ticket type, as in the next two.
        type_free {
            en: "{0} is free, and every buyer can choose it for every ticket. If it is for companions, tie it to wheelchair spaces on the prices page.",
            de: "{0} kostet nichts, und jeder Käufer kann es für jedes Ticket wählen. Ist es für Begleitpersonen, binden Sie es auf der Seite mit den Preisen an Rollstuhlplätze.",
        }
        companion_for_all {
            en: "{0} is not tied to wheelchair spaces, so every buyer can choose it.",
            de: "{0} ist nicht an Rollstuhlplätze gebunden, also kann es jeder Käufer wählen.",
        }
        companion_impossible {
            en: "{0} is tied to wheelchair spaces, but the event has none. It cannot be bought.",
            de: "{0} ist an Rollstuhlplätze gebunden, aber die Veranstaltung hat keine. Es lässt sich nicht kaufen.",
        }
        no_date { en: "The event has no date.", de: "Die Veranstaltung hat keinen Termin." }
        opens_late {
            en: "The sale starts only after the event has started.",
            de: "Der Verkauf beginnt erst, wenn die Veranstaltung schon begonnen hat.",
        }
        sold_after_start {
            en: "Tickets are sold online even after the event has started.",
            de: "Tickets werden online noch verkauft, wenn die Veranstaltung schon begonnen hat.",
        }
        doors_early {
            en: "Doors open more than six hours before the event starts.",
            de: "Der Einlass beginnt mehr als sechs Stunden vor der Veranstaltung.",
        }
        far_away { en: "The event is more than two years away.", de: "Die Veranstaltung ist erst in mehr als zwei Jahren." }

        lists { en: "Attendees, orders, sales", de: "Besucher, Bestellungen, Verkäufe" }
        door_list { en: "Check-in list", de: "Einlassliste" }
        letters { en: "Email ticket holders", de: "E-Mail an Ticketinhaber" }
        see_in_shop { en: "View in shop", de: "Im Shop ansehen" }
        open_sale { en: "Open the sale now", de: "Verkauf jetzt öffnen" }
        pause_sale { en: "Pause the sale", de: "Verkauf unterbrechen" }
        resume_sale { en: "Resume the sale", de: "Verkauf fortsetzen" }
        close_sale { en: "Close the sale", de: "Verkauf beenden" }
        close_sure { en: "Yes, close it permanently: it cannot be reopened", de: "Ja, endgültig: Er lässt sich nicht wieder öffnen" }
        change_event { en: "Edit event details", de: "Veranstaltung bearbeiten" }
        change_event_more {
            en: "Ticket holders are notified by email if the title, venue or time changes. If you choose another day, the times you leave unchanged move with it.",
            de: "Wer Tickets hat, bekommt eine E-Mail, wenn sich Titel, Ort oder Zeit ändern. Wählen Sie einen anderen Tag, rücken die Zeiten mit, die Sie nicht ändern.",
        }
        save { en: "Save", de: "Speichern" }
        saved { en: "Saved.", de: "Gespeichert." }
        /// After a change about which people get a mail.
        saved_announced { en: "Saved. Ticket holders will be notified by email.", de: "Gespeichert. Wer Tickets hat, bekommt eine E-Mail." }
        copy { en: "Copy to other dates", de: "Auf weitere Termine kopieren" }
        copy_more {
            en: "Creates an event for each date, with the same hall, prices and texts. The times for doors, end and end of sale shift accordingly.",
            de: "Eine Veranstaltung für jeden Termin, mit demselben Saal, denselben Preisen und Texten. Einlass, Ende und Verkaufsende rücken mit.",
        }
        /// `{0}`: a number.
        date { en: "Date {0}", de: "Termin {0}" }
        more_dates { en: "More dates", de: "Weitere Termine" }
        date_twice { en: "This date is a duplicate.", de: "Diesen Termin gibt es zweimal." }
        copies_open { en: "When do they go on sale?", de: "Wann beginnt ihr Verkauf?" }
        open_together { en: "Together", de: "Gemeinsam" }
        open_together_more {
            en: "With this event, or immediately if it is already on sale",
            de: "Mit dem Verkauf dieser Veranstaltung, oder sofort, wenn er begonnen hat",
        }
        open_apart { en: "Staggered", de: "Gestaffelt" }
        open_apart_more { en: "With the same lead time as this event", de: "Mit demselben Vorlauf wie hier" }
        copy_now { en: "Create drafts", de: "Entwürfe anlegen" }
        publish_copies { en: "Publish all", de: "Alle veröffentlichen" }
        /// `{0}`: a number.
        dates_published { en: "Dates published: {0}.", de: "Veröffentlichte Termine: {0}." }
        /// `{0}`: a number.
        dates_drafted {
            en: "Dates saved as drafts: {0}. Review and publish them.",
            de: "Als Entwurf gespeicherte Termine: {0}. Prüfen und veröffentlichen Sie sie.",
        }
        cancel { en: "Cancel the event", de: "Veranstaltung absagen" }
        cancel_more {
            en: "For an event that will not take place. All ticket holders are notified by email, and all payments are refunded.",
            de: "Für eine Veranstaltung, die nicht stattfindet. Alle Ticketinhaber werden per E-Mail informiert, und alle Zahlungen werden erstattet.",
        }
        /// `{0}`: a number.
        cancel_people { en: "Ticket holders: {0}", de: "Ticketinhaber: {0}" }
        /// `{0}`: an amount.
        cancel_money { en: "Total to refund: {0}", de: "Zu erstatten: {0}" }
        /// `{0}`: a number.
        cancel_unpaid { en: "Unpaid reservations to cancel: {0}", de: "Unbezahlte Reservierungen, die enden: {0}" }
        ended_reservations { en: "Reservations cancelled with the event", de: "Reservierungen, die mit der Absage geendet haben" }
        /// Before an email address.
        told_by_email { en: "Notified by email:", de: "Per E-Mail benachrichtigt:" }
        not_told { en: "No email was sent. Please tell this customer.", de: "Es wurde keine E-Mail verschickt. Bitte sagen Sie Bescheid." }
        cancel_sure { en: "Yes, cancel it permanently", de: "Ja, endgültig absagen" }
        /// Numbers of orders.
        refunded { en: "{0} orders refunded", de: "{0} Bestellungen erstattet" }
        refunding { en: "{0} refunds in progress", de: "{0} Erstattungen in Bearbeitung" }
        /// `{1}`: their sum.
        refunds_owed { en: "{0} refunds to pay out at the box office ({1})", de: "{0} Erstattungen an der Kasse auszuzahlen ({1})" }
        refunds_failed { en: "{0} refunds failed", de: "{0} Erstattungen gescheitert" }
    }
}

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
        house { en: "Our house", de: "Unser Haus" }
        money { en: "Money", de: "Finanzen" }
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
        without_name { en: "Without a name", de: "Ohne Namen" }
        without_date { en: "Without a date", de: "Ohne Termin" }
        /// `{0}`: a time.
        changed { en: "Changed {0}", de: "Geändert {0}" }
        /// `{0}`: a number, as all of the next ones.
        sold { en: "{0} sold", de: "{0} verkauft" }
        held { en: "{0} reserved", de: "{0} reserviert" }
        free { en: "{0} free", de: "{0} frei" }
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
        other_address { en: "Use another address", de: "Eine andere Adresse verwenden" }
        after_upgrade {
            en: "New events can be written here when the upgrade of this shop is finished. The operator does that with",
            de: "Neue Veranstaltungen können hier angelegt werden, sobald das Update dieses Shops abgeschlossen ist. Das macht der Betreiber mit",
        }

        what { en: "What and when", de: "Was und wann" }
        name { en: "Title", de: "Titel" }
        description { en: "Who and what", de: "Wer und was" }
        description_more {
            en: "The first line stands below the title. An empty line begins a new paragraph.",
            de: "Die erste Zeile steht unter dem Titel. Eine leere Zeile beginnt einen neuen Absatz.",
        }
        refund_rules { en: "Can tickets be returned?", de: "Können Karten zurückgegeben werden?" }
        refund_rules_more {
            en: "Such as: Until the day before, for the full price.",
            de: "Etwa: Bis zum Vortag, zum vollen Preis.",
        }
        personal { en: "Tickets are personal: nobody can pass them on", de: "Karten sind persönlich: niemand kann sie weitergeben" }
        changing_codes { en: "Codes change on the phone", de: "Codes ändern sich auf dem Telefon" }
        changing_codes_more {
            en: "A picture of a ticket admits nobody. People without a phone get a printed ticket at the box office. You decide it before the first ticket is sold.",
            de: "Mit dem Bild einer Karte kommt niemand hinein. Wer kein Telefon hat, bekommt seine Karte gedruckt an der Kasse. Sie entscheiden es vor der ersten verkauften Karte.",
        }
        codes_printed {
            en: "Tickets are sold already, and people have printed their codes. They stay as they are.",
            de: "Es sind schon Karten verkauft, und ihre Codes sind ausgedruckt. Sie bleiben, wie sie sind.",
        }
        kept { en: "Buyers can return tickets. You keep (%)", de: "Käufer können Karten zurückgeben. Sie behalten (%)" }
        kept_more {
            en: "With 0, they get the whole price back. Empty: only you return tickets.",
            de: "Bei 0 bekommen sie den ganzen Preis zurück. Leer: Nur Sie erstatten Karten.",
        }
        resale { en: "Buyers can sell tickets on here. You keep (%)", de: "Käufer können Karten hier weiterverkaufen. Sie behalten (%)" }
        resale_more {
            en: "They get the rest of the price when somebody has bought the seat. Empty: that is not possible.",
            de: "Sie bekommen den übrigen Preis, wenn jemand den Platz gekauft hat. Leer: Das ist nicht möglich.",
        }
        as_credit { en: "They get credit for your other events, and no money", de: "Sie bekommen Guthaben für Ihre anderen Veranstaltungen und kein Geld" }
        credit_needs_returns {
            en: "Say how much you keep of a returned ticket. With 0, the whole price becomes credit.",
            de: "Geben Sie an, wie viel Sie von einer zurückgegebenen Karte behalten. Bei 0 wird der ganze Preis zu Guthaben.",
        }
        law { en: "Law about reselling tickets", de: "Gesetz zum Weiterverkauf von Karten" }
        /// `{0}`: a day.
        law_more {
            en: "Fills in what suits it, and refuses what it forbids. Checked on {0}; this is no legal advice.",
            de: "Trägt ein, was dazu passt, und lehnt ab, was es verbietet. Geprüft am {0}; das ist keine Rechtsberatung.",
        }
        law_none { en: "None of these", de: "Keines davon" }
        law_gb { en: "United Kingdom", de: "Vereinigtes Königreich" }
        law_quebec { en: "Quebec", de: "Québec" }
        law_us { en: "USA: CO, CT, IL, NY, UT, VA", de: "USA: CO, CT, IL, NY, UT, VA" }
        law_no_fee { en: "The law of Quebec allows no fee: write 0.", de: "Das Gesetz von Québec erlaubt keine Gebühr: Schreiben Sie 0." }
        law_transferable {
            en: "In these states, people must be able to pass tickets on at any time, also without your shop.",
            de: "In diesen Staaten muss man Karten jederzeit weitergeben können, auch ohne Ihren Shop.",
        }
        /// `{0}`: a number.
        resold {
            en: "Offered by their holders: {0}. These tickets are valid until somebody buys them, and their seats count as free.",
            de: "Von ihren Inhabern angeboten: {0}. Diese Karten gelten, bis jemand sie kauft, und ihre Plätze zählen als frei.",
        }
        no_percent { en: "A number from 0 to 100.", de: "Eine Zahl von 0 bis 100." }
        returns_end { en: "Returns are possible until", de: "Rückgaben sind möglich bis" }
        returns_end_more {
            en: "Empty: until the doors open. The event's page in the shop shows the time that applies.",
            de: "Leer: bis zum Einlass. Die Seite der Veranstaltung im Shop nennt die Zeit, die gilt.",
        }
        tickets_end { en: "End of passing on, returning and selling on", de: "Ende des Weitergebens, Zurückgebens und Weiterverkaufens" }
        vouchers { en: "Vouchers", de: "Gutscheine" }
        standby_list { en: "Standby list", de: "Nachrückliste" }
        review { en: "Orders to look at", de: "Bestellungen zum Ansehen" }
        counter { en: "Sell at the counter", de: "An der Kasse verkaufen" }
        seats { en: "Seats", de: "Plätze" }
        correct { en: "Correct prices and seats", de: "Preise und Plätze berichtigen" }
        questions { en: "Names and questions", de: "Namen und Fragen" }
        tax { en: "Tax and receipts", de: "Steuer und Belege" }
        picture { en: "Picture", de: "Bild" }
        picture_more {
            en: "Buyers see it beside the title, and in links that they share. Without one, the shop draws a poster.",
            de: "Käufer sehen es neben dem Titel und in Links, die sie teilen. Ohne Bild zeichnet der Shop ein Plakat.",
        }
        picture_file { en: "JPEG, PNG or WebP, at most 16 MB", de: "JPEG, PNG oder WebP, höchstens 16 MB" }
        add_picture { en: "Add a picture", de: "Bild hinzufügen" }
        change_picture { en: "Change the picture", de: "Bild ändern" }
        use_picture { en: "Use this picture", de: "Dieses Bild verwenden" }
        remove_picture { en: "Remove the picture", de: "Bild entfernen" }
        picture_done { en: "Back to the event", de: "Zurück zur Veranstaltung" }
        logo_done { en: "Back to the house", de: "Zurück zum Haus" }
        no_picture {
            en: "This is no picture that can be shown. Save it as JPEG, PNG or WebP.",
            de: "Das ist kein Bild, das angezeigt werden kann. Speichern Sie es als JPEG, PNG oder WebP.",
        }
        venue { en: "Place", de: "Ort der Veranstaltung" }
        town { en: "Town", de: "Stadt" }
        address { en: "Street and number", de: "Straße und Hausnummer" }
        starts { en: "Begins", de: "Beginn" }
        doors { en: "Doors", de: "Einlass" }
        ends { en: "Ends", de: "Ende" }
        further { en: "Address, end and returns", de: "Adresse, Ende und Rückgabe" }
        zone { en: "Time zone of the place", de: "Zeitzone des Ortes" }
        optional { en: "optional", de: "freiwillig" }
        sale { en: "How does the sale open?", de: "Wie beginnt der Verkauf?" }
        first_come { en: "First come, first served", de: "Wer zuerst kommt" }
        first_come_more { en: "Right for most evenings.", de: "Richtig für die meisten Abende." }
        by_lot { en: "By lot", de: "Durch das Los" }
        by_lot_more {
            en: "With a waiting room, for shows that are gone in minutes. Nobody has to be early.",
            de: "Mit einem Warteraum, wenn die Karten in Minuten weg sind. Niemand muss früh da sein.",
        }
        opens { en: "Sale begins", de: "Verkaufsbeginn" }
        opens_more { en: "Empty: as soon as you publish", de: "Leer: sobald Sie veröffentlichen" }
        sale_ends { en: "Sale ends", de: "Verkaufsende" }
        sale_ends_more { en: "Empty: when the event begins", de: "Leer: mit dem Beginn" }
        hall { en: "Where do people sit?", de: "Wo sitzt das Publikum?" }
        places_only { en: "Places only", de: "Nur Plätze" }
        places_only_more { en: "Sit or stand where you like", de: "Freie Platzwahl, sitzend oder stehend" }
        more_halls {
            en: "There are more halls than fit here. Bring the plan of yours again: it is recognised.",
            de: "Es gibt mehr Säle, als hier Platz haben. Bringen Sie den Plan von Ihrem noch einmal: Er wird erkannt.",
        }
        bring_plan { en: "Bring another hall's plan", de: "Plan eines anderen Saals bringen" }
        next_prices { en: "Next: prices", de: "Weiter: Preise" }
        later { en: "Save for later", de: "Für später speichern" }
        delete_draft { en: "Delete this draft", de: "Diesen Entwurf löschen" }
        delete_sure { en: "Yes, delete it for good", de: "Ja, endgültig löschen" }

        /// Above a form with refused values.
        look_again { en: "Please look at the marked fields.", de: "Bitte sehen Sie sich die markierten Felder an." }
        nothing_lost { en: "Everything that you typed is still here.", de: "Alles, was Sie eingegeben haben, ist noch da." }
        conflict {
            en: "Somebody else has saved this draft since you opened it.",
            de: "Jemand anderes hat diesen Entwurf gespeichert, seit Sie ihn geöffnet haben.",
        }
        conflict_more {
            en: "Your entries are still here. Save again to replace the other ones, or",
            de: "Ihre Eingaben sind noch da. Speichern Sie noch einmal, um die anderen zu ersetzen, oder",
        }
        conflict_other { en: "look at the other version", de: "sehen Sie sich die andere Fassung an" }
        too_many_drafts {
            en: "You have too many drafts. Publish or delete some first.",
            de: "Sie haben zu viele Entwürfe. Veröffentlichen oder löschen Sie zuerst einige.",
        }
        needed { en: "This is needed.", de: "Das wird gebraucht." }
        /// `{0}`: a number.
        too_long { en: "At most {0} letters.", de: "Höchstens {0} Zeichen." }
        strange_letters { en: "This contains signs that cannot be shown.", de: "Das enthält Zeichen, die nicht angezeigt werden können." }
        no_time { en: "A date and a time, as in 2027-03-05 19:30.", de: "Ein Datum und eine Uhrzeit, etwa 2027-03-05 19:30." }
        no_zone { en: "A time zone as in Europe/Berlin.", de: "Eine Zeitzone wie Europe/Berlin." }
        in_past { en: "This time has passed.", de: "Diese Zeit ist vorbei." }
        doors_late { en: "The doors have to open before the beginning.", de: "Der Einlass muss vor dem Beginn liegen." }
        door_closes_early { en: "One of the doors would close before it opens.", de: "Einer der Eingänge würde schließen, bevor er öffnet." }
        ends_early { en: "The event has to end after it begins.", de: "Das Ende muss nach dem Beginn liegen." }
        sale_ends_early { en: "The sale has to end after it begins.", de: "Der Verkauf muss nach seinem Beginn enden." }
        not_removed { en: "This can be changed, but no longer be removed.", de: "Das lässt sich ändern, aber nicht mehr entfernen." }

        bring_title { en: "Bring your hall's plan", de: "Den Plan Ihres Saals bringen" }
        bring_more {
            en: "A table with a line for each seat (CSV or Excel: row, seat, category), a drawing (SVG), a seating plan of pretix, or Usher's own format. At most 32 MB.",
            de: "Eine Tabelle mit einer Zeile für jeden Platz (CSV oder Excel: Reihe, Platz, Kategorie), eine Zeichnung (SVG), ein Sitzplan von pretix oder das eigene Format von Usher. Höchstens 32 MB.",
        }
        hall_name { en: "Name of the hall", de: "Name des Saals" }
        plan { en: "File with the plan", de: "Datei mit dem Plan" }
        upload { en: "Use this plan", de: "Diesen Plan verwenden" }
        no_file { en: "Choose a file.", de: "Wählen Sie eine Datei." }
        too_large { en: "This file is too large.", de: "Diese Datei ist zu groß." }
        plan_faults { en: "This plan cannot be used yet", de: "Dieser Plan kann noch nicht verwendet werden" }
        plan_faults_more {
            en: "Nothing was stored. Mend these places in your file, and bring it again.",
            de: "Nichts wurde gespeichert. Berichtigen Sie diese Stellen in Ihrer Datei, und bringen Sie sie noch einmal.",
        }
        whole_plan { en: "Whole plan", de: "Ganzer Plan" }
        /// `{0}`: a number.
        more_faults { en: "And {0} more.", de: "Und {0} weitere." }
        /// `{0}`: a number.
        places { en: "{0} places", de: "{0} Plätze" }
        guessed { en: "What we guessed", de: "Was wir angenommen haben" }
        other_plan { en: "Bring another file", de: "Eine andere Datei bringen" }

        prices { en: "Prices", de: "Preise" }
        prices_more { en: "What people pay, with all fees.", de: "Was die Leute bezahlen, mit allen Gebühren." }
        currency { en: "Currency", de: "Währung" }
        ticket_types { en: "Ticket types", de: "Kartenarten" }
        ticket_types_more {
            en: "With a name in the second field there is a reduced price. Leave it empty if all tickets are alike.",
            de: "Mit einem Namen im zweiten Feld gibt es einen ermäßigten Preis. Lassen Sie es leer, wenn alle Karten gleich sind.",
        }
        for_companions { en: "Companions of wheelchair users", de: "Begleitung von Menschen im Rollstuhl" }
        for_companions_more {
            en: "Buyers can choose any ticket type for any seat. A type that you tick here is sold only once for each wheelchair space in the same order.",
            de: "Käufer können für jeden Platz jede Kartenart wählen. Eine hier angekreuzte Art gibt es nur einmal je Rollstuhlplatz derselben Bestellung.",
        }
        /// Before the name of a ticket type.
        companion_type { en: "Only with a wheelchair space:", de: "Nur mit Rollstuhlplatz:" }
        full_price { en: "Full price", de: "Normalpreis" }
        /// `{0}`: a number.
        ticket_type { en: "Ticket type {0}", de: "Kartenart {0}" }
        section { en: "Name, such as Stalls", de: "Name, etwa Parkett" }
        capacity { en: "Places", de: "Plätze" }
        more_rows { en: "More lines", de: "Weitere Zeilen" }
        limits { en: "How many tickets?", de: "Wie viele Karten?" }
        limit { en: "For one person", de: "Für eine Person" }
        order_limit { en: "In one order", de: "In einer Bestellung" }
        order_limit_more { en: "Empty: the same, at most 64", de: "Leer: ebenso viele, höchstens 64" }
        waiting_room { en: "Waiting room", de: "Warteraum" }
        rate { en: "People admitted a minute", de: "Personen, die pro Minute eingelassen werden" }
        rate_more { en: "Empty: as suits the number of places", de: "Leer: passend zur Zahl der Plätze" }
        /// `{0}`: a number.
        rate_suggested { en: "{0} suit your places", de: "{0} passen zu Ihren Plätzen" }
        rate_high {
            en: "Your account at the payment provider cannot serve so many.",
            de: "So viele kann Ihr Konto beim Zahlungsanbieter nicht bedienen.",
        }
        /// `{0}`: a number.
        at_most { en: "At most {0}.", de: "Höchstens {0}." }
        next_preview { en: "Next: look it over", de: "Weiter: alles ansehen" }
        back_facts { en: "Back to time and place", de: "Zurück zu Zeit und Ort" }
        no_amount { en: "An amount such as 65 or 65.50.", de: "Ein Betrag wie 65 oder 65,50." }
        no_price { en: "The price is missing.", de: "Der Preis fehlt." }
        no_number { en: "A whole number above 0.", de: "Eine ganze Zahl über 0." }
        name_twice { en: "This name is taken.", de: "Diesen Namen gibt es schon." }
        name_letters { en: "Letters, digits, spaces, dots and hyphens.", de: "Buchstaben, Ziffern, Leerzeichen, Punkte und Bindestriche." }
        hall_gone { en: "The plan of this hall was deleted. Choose a hall again.", de: "Der Plan dieses Saals wurde gelöscht. Wählen Sie noch einmal einen Saal." }

        preview { en: "Preview", de: "Vorschau" }
        preview_more { en: "This is what buyers will see. Nobody sees it yet.", de: "Das werden die Käufer sehen. Noch sieht es niemand." }
        publish { en: "Publish", de: "Veröffentlichen" }
        /// `{0}`: a number of places, `{1}`: an amount.
        if_all_sold { en: "{0} places, {1} if all are sold at the full price.", de: "{0} Plätze, {1}, wenn alle zum vollen Preis verkauft werden." }
        opens_at_once { en: "The sale begins as soon as you publish.", de: "Der Verkauf beginnt, sobald Sie veröffentlichen." }
        /// `{0}`: a time.
        opens_later { en: "The sale begins {0}.", de: "Der Verkauf beginnt {0}." }
        /// `{0}`: a number of people.
        admits { en: "The waiting room admits {0} people a minute.", de: "Der Warteraum lässt {0} Personen pro Minute ein." }
        is_this_right { en: "Is this right?", de: "Ist das richtig?" }
        not_ready { en: "Something is missing", de: "Etwas fehlt noch" }
        change_facts { en: "Change time and place", de: "Zeit und Ort ändern" }
        change_prices { en: "Change prices", de: "Preise ändern" }
        preview_old {
            en: "This draft was changed since you looked at it. Please look again before you publish it.",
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
            en: "{0} costs nothing, and every buyer can choose it for every ticket. If it is for companions, tie it to wheelchair spaces on the page with the prices.",
            de: "{0} kostet nichts, und jeder Käufer kann es für jede Karte wählen. Ist es für Begleitpersonen, binden Sie es auf der Seite mit den Preisen an Rollstuhlplätze.",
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
        opens_late { en: "The sale begins only after the event has begun.", de: "Der Verkauf beginnt erst, wenn die Veranstaltung schon begonnen hat." }
        sold_after_start { en: "Tickets are sold online even after the event has begun.", de: "Karten werden online noch verkauft, wenn die Veranstaltung schon begonnen hat." }
        doors_early { en: "The doors open more than six hours before the beginning.", de: "Der Einlass beginnt mehr als sechs Stunden vor der Veranstaltung." }
        far_away { en: "The event is more than two years away.", de: "Die Veranstaltung ist erst in mehr als zwei Jahren." }

        lists { en: "Attendees, orders, sales", de: "Besucher, Bestellungen, Verkäufe" }
        door_list { en: "List for the door", de: "Liste für den Einlass" }
        letters { en: "Write to ticket holders", de: "Allen mit Karten schreiben" }
        see_in_shop { en: "See it in the shop", de: "Im Shop ansehen" }
        open_sale { en: "Open the sale now", de: "Verkauf jetzt öffnen" }
        pause_sale { en: "Pause the sale", de: "Verkauf unterbrechen" }
        resume_sale { en: "Go on selling", de: "Weiter verkaufen" }
        close_sale { en: "Close the sale", de: "Verkauf beenden" }
        close_sure { en: "Yes, for good: it cannot be opened again", de: "Ja, endgültig: Er lässt sich nicht wieder öffnen" }
        change_event { en: "Change time, place and text", de: "Zeit, Ort und Text ändern" }
        change_event_more {
            en: "People who have tickets get a mail when title, place or time change. If you choose another day, the times that you leave unchanged move along.",
            de: "Wer Karten hat, bekommt eine Mail, wenn sich Titel, Ort oder Zeit ändern. Wählen Sie einen anderen Tag, rücken die Zeiten mit, die Sie nicht ändern.",
        }
        save { en: "Save", de: "Speichern" }
        saved { en: "Saved.", de: "Gespeichert." }
        /// After a change about which people get a mail.
        saved_announced { en: "Saved. People who have tickets get a mail.", de: "Gespeichert. Wer Karten hat, bekommt eine Mail." }
        copy { en: "The same again on other dates", de: "Noch einmal an anderen Terminen" }
        copy_more {
            en: "An event for each date, with the same hall, prices and texts. Doors, end and end of the sale move along.",
            de: "Eine Veranstaltung für jeden Termin, mit demselben Saal, denselben Preisen und Texten. Einlass, Ende und Verkaufsende rücken mit.",
        }
        /// `{0}`: a number.
        date { en: "Date {0}", de: "Termin {0}" }
        more_dates { en: "More dates", de: "Weitere Termine" }
        date_twice { en: "This date is there twice.", de: "Diesen Termin gibt es zweimal." }
        copies_open { en: "When does their sale begin?", de: "Wann beginnt ihr Verkauf?" }
        open_together { en: "Together", de: "Gemeinsam" }
        open_together_more { en: "With the sale of this event, or at once if it has begun", de: "Mit dem Verkauf dieser Veranstaltung, oder sofort, wenn er begonnen hat" }
        open_apart { en: "One after the other", de: "Nacheinander" }
        open_apart_more { en: "As long before each date as here", de: "So lange vor jedem Termin wie hier" }
        copy_now { en: "Make drafts", de: "Entwürfe anlegen" }
        publish_copies { en: "Publish all", de: "Alle veröffentlichen" }
        /// `{0}`: a number.
        dates_published { en: "Dates published: {0}.", de: "Veröffentlichte Termine: {0}." }
        /// `{0}`: a number.
        dates_drafted {
            en: "Dates kept as drafts: {0}. Look them over, and publish them.",
            de: "Termine, die Entwürfe sind: {0}. Sehen Sie sie an, und veröffentlichen Sie sie.",
        }
        cancel { en: "Cancel the event", de: "Veranstaltung absagen" }
        cancel_more {
            en: "For an event that does not take place. Everybody who has tickets gets a mail, and all money goes back.",
            de: "Für eine Veranstaltung, die nicht stattfindet. Alle, die Karten haben, bekommen eine Mail, und alles Geld geht zurück.",
        }
        /// `{0}`: a number.
        cancel_people { en: "People who have tickets: {0}", de: "Personen, die Karten haben: {0}" }
        /// `{0}`: an amount.
        cancel_money { en: "Money that goes back: {0}", de: "Geld, das zurückgeht: {0}" }
        /// `{0}`: a number.
        cancel_unpaid { en: "Unpaid reservations that end: {0}", de: "Unbezahlte Reservierungen, die enden: {0}" }
        ended_reservations { en: "Reservations that the cancellation has ended", de: "Reservierungen, die mit der Absage geendet haben" }
        /// Before an email address.
        told_by_email { en: "Notified by email:", de: "Per E-Mail benachrichtigt:" }
        not_told { en: "No email was sent. Please tell this customer.", de: "Es wurde keine E-Mail verschickt. Bitte sagen Sie Bescheid." }
        cancel_sure { en: "Yes, cancel it for good", de: "Ja, endgültig absagen" }
        /// Numbers of orders.
        refunded { en: "{0} orders refunded", de: "{0} Bestellungen erstattet" }
        refunding { en: "{0} refunds on their way", de: "{0} Erstattungen unterwegs" }
        /// `{1}`: their sum.
        refunds_owed { en: "{0} refunds to pay out at the box office ({1})", de: "{0} Erstattungen an der Kasse auszuzahlen ({1})" }
        refunds_failed { en: "{0} refunds failed", de: "{0} Erstattungen gescheitert" }
    }
}

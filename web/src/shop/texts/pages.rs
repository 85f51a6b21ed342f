//! Texts of the shop's pages.

locale::texts! {
    /// In the order of a purchase.
    pub struct Texts {
        skip { en: "Skip to content", de: "Zum Inhalt" }
        office_orders { en: "Orders", de: "Bestellungen" }
        my_tickets { en: "My tickets", de: "Meine Tickets" }
        account { en: "Account", de: "Konto" }
        /// In the menu.
        organizer { en: "Organizer", de: "Veranstalter" }
        sign_in { en: "Sign in", de: "Anmelden" }
        try_again { en: "Try again now", de: "Jetzt noch einmal versuchen" }
        all_events { en: "See all events", de: "Alle Veranstaltungen" }
        reference { en: "Support reference:", de: "Kennung für Rückfragen:" }

        events { en: "Events", de: "Programm" }
        more_events { en: "More events", de: "Weitere Veranstaltungen" }
        no_events { en: "No upcoming events", de: "Zurzeit keine Veranstaltungen" }
        no_events_more {
            en: "Nothing is on sale right now. The next events will appear on this page.",
            de: "Zurzeit ist nichts im Verkauf. Die nächsten Veranstaltungen erscheinen auf dieser Seite.",
        }
        calendar { en: "Calendar", de: "Kalender" }
        /// Choice of the month with which the list begins.
        from_month { en: "From", de: "Ab" }
        any_month { en: "Today", de: "Heute" }
        sign_tickets { en: "Tickets", de: "Tickets" }
        sign_later { en: "Not yet on sale", de: "Noch nicht im Verkauf" }
        more_about { en: "More info", de: "Mehr dazu" }
        search { en: "Search", de: "Suchen" }
        search_hint { en: "Event, venue or city", de: "Name, Ort oder Stadt" }
        nothing_found { en: "No events match your search.", de: "Zu Ihrer Suche wurde keine Veranstaltung gefunden." }
        sold_out { en: "Sold out", de: "Ausverkauft" }
        paused { en: "Sale paused", de: "Verkauf unterbrochen" }
        closed { en: "Sale closed", de: "Verkauf beendet" }
        event_cancelled { en: "Cancelled", de: "Abgesagt" }
        /// `{0}`: number, below 10.
        few_left { en: "{0} seats left", de: "Noch {0} Plätze" }
        one_left { en: "1 seat left", de: "Noch 1 Platz" }
        /// `{0}` and `{1}`: prices.
        price_range { en: "{0} to {1}", de: "{0} bis {1}" }
        /// `{0}`: price.
        free_or_up_to { en: "free, or up to {0}", de: "kostenlos oder bis {0}" }

        on_sale_from { en: "On sale", de: "Verkauf ab" }
        /// In a calendar. `{0}`: event.
        sale_of { en: "Tickets on sale: {0}", de: "Verkaufsstart: {0}" }
        opening_by_lot {
            en: "Everyone in the waiting room at that time gets a random place in the queue, so there is no need to be early.",
            de: "Wer bis dahin im Warteraum ist, erhält einen zufälligen Platz in der Warteschlange. Früher da zu sein, bringt keinen Vorteil.",
        }
        opening_first_come {
            en: "Tickets are sold first come, first served.",
            de: "Verkauft wird in der Reihenfolge, in der Plätze gewählt werden.",
        }
        /// What applies now, and what applied before.
        instead_of { en: "{0} (instead of {1})", de: "{0} (statt {1})" }
        /// `{0}`: time.
        doors { en: "Doors open {0}.", de: "Einlass ab {0}." }
        ends { en: "Ends {0}.", de: "Ende {0}." }
        /// `{0}`: years.
        age { en: "Ages {0} and over.", de: "Ab {0} Jahren." }
        hall_plan { en: "Seat map", de: "Saalplan" }
        prices { en: "Prices", de: "Preise" }
        /// `{0}`: number of seats.
        left { en: "{0} left", de: "noch {0}" }
        /// `{0}`: names of sections, `{1}`: number of others.
        and_more { en: "{0} and {1} more", de: "{0} und {1} weitere" }
        /// Followed by a code.
        with_code { en: "Promo code:", de: "Aktionscode:" }
        /// Of a voucher. `{0}`: an amount, or `20 %`.
        less { en: "{0} off", de: "{0} Rabatt" }
        /// Of a voucher. `{0}`: a price.
        any_for { en: "Any ticket for {0}", de: "Jedes Ticket für {0}" }
        free_tickets { en: "Free tickets", de: "Freikarten" }
        fees_included { en: "Prices include all fees.", de: "Alle Preise inkl. Gebühren." }
        /// `{0}`: name of the ticket type.
        companion_who {
            en: "{0}: for a person accompanying a wheelchair user. One per wheelchair space.",
            de: "{0}: für eine Person, die jemanden im Rollstuhl begleitet. Zu jedem Rollstuhlplatz gibt es eines.",
        }
        /// `{0}`: tickets that a person may have.
        limit { en: "Up to {0} tickets per person.", de: "Bis zu {0} Tickets pro Person." }
        refund_rules { en: "Refund policy", de: "Rückgabe" }
        ask_to_return { en: "To return a ticket, contact {0}.", de: "Zur Rückgabe wenden Sie sich an: {0}." }
        sold_by { en: "Tickets are sold by", de: "Ticketverkauf durch" }
        choose_seats { en: "Choose seats", de: "Plätze wählen" }
        /// Of a price zone whose last seats are reserved and not paid.
        reserved { en: "Reserved", de: "Reserviert" }
        none_free { en: "No seats available right now", de: "Zurzeit keine Plätze verfügbar" }
        to_your_seats { en: "View your reserved seats", de: "Zu Ihren reservierten Plätzen" }
        look_again { en: "Check again", de: "Erneut prüfen" }
        look_again_hint {
            en: "Reserved seats go back on sale after a few minutes if they are not paid for.",
            de: "Reservierte Plätze, die niemand bezahlt, werden nach einigen Minuten wieder frei.",
        }
        sign_in_now { en: "Sign in now", de: "Jetzt anmelden" }
        sign_in_now_hint {
            en: "It only takes a minute and saves time later.",
            de: "Das dauert nur eine Minute und spart später Zeit.",
        }
        ready { en: "You are signed in.", de: "Sie sind angemeldet." }
        ready_more {
            en: "Come back to this page when the sale opens.",
            de: "Kommen Sie zum Verkaufsstart auf diese Seite zurück.",
        }

        waiting_room { en: "Waiting room", de: "Warteraum" }
        join_queue { en: "Join the waiting room", de: "In den Warteraum" }
        join_queue_hint {
            en: "You get one place in the queue, whichever device you use.",
            de: "Sie erhalten einen Platz in der Warteschlange, unabhängig vom Gerät.",
        }
        you_are_in { en: "You are in the waiting room", de: "Sie sind im Warteraum" }
        drawn_by_lot {
            en: "When the sale opens, you get a random place in the queue, no matter when you joined. Keep this page open, or come back with the same account.",
            de: "Die Reihenfolge wird zum Verkaufsstart ausgelost, unabhängig davon, wann Sie gekommen sind. Lassen Sie diese Seite offen, oder kommen Sie mit demselben Konto wieder.",
        }
        /// `{0}`: number of people.
        joined { en: "{0} people are here. Everyone has the same chance.", de: "{0} Personen sind hier. Alle haben die gleiche Chance." }
        people_ahead { en: "people are ahead of you", de: "Personen sind vor Ihnen" }
        person_ahead { en: "person is ahead of you", de: "Person ist vor Ihnen" }
        you_are_next { en: "You are next", de: "Gleich sind Sie dran" }
        your_turn { en: "Your turn", de: "An der Reihe" }
        /// `{0}` and `{1}`: minutes.
        wait_pattern { en: "in {0} to {1} minutes", de: "in {0} bis {1} Minuten" }
        wait_soon { en: "in less than 2 minutes", de: "in weniger als 2 Minuten" }
        wait_soon_and_pay {
            en: "in less than 2 minutes. Have your card ready.",
            de: "in weniger als 2 Minuten. Legen Sie Ihre Karte bereit.",
        }
        wait_unknown { en: "not known yet", de: "noch nicht bekannt" }
        tickets_left { en: "Will there be tickets left?", de: "Wird es noch Tickets geben?" }
        /// `{0}`: the chance in words, `{1}`: as a number of 20.
        odds_in_20 { en: "{0}: {1} in 20", de: "{0}: {1} von 20" }
        odds_good { en: "Very likely", de: "Sehr wahrscheinlich" }
        odds_fair { en: "Possibly", de: "Vielleicht" }
        odds_poor { en: "Probably not", de: "Wahrscheinlich nicht" }
        /// `{0}`: position.
        your_number { en: "You are number {0}.", de: "Sie sind Nummer {0} in der Warteschlange." }
        keep_page {
            en: "Keep this page open, or come back with the same account.",
            de: "Lassen Sie diese Seite offen, oder kommen Sie mit demselben Konto wieder.",
        }

        choose_until { en: "Your turn. You can choose until", de: "Sie sind dran. Sie können wählen bis" }
        how_many { en: "How many tickets?", de: "Wie viele Tickets?" }
        /// Of tickets that are reserved.
        change_count { en: "Change quantity", de: "Anzahl ändern" }
        highest_price { en: "Maximum price per ticket", de: "Höchstpreis pro Ticket" }
        any_price { en: "Any price", de: "Jeder Preis" }
        accessible { en: "Include a wheelchair space", de: "Darunter ein Rollstuhlplatz" }
        find_seats { en: "Find best seats", de: "Bestplätze finden" }
        choose_yourself { en: "Or choose your own seats", de: "Oder selbst wählen" }
        map { en: "Map", de: "Saalplan" }
        list { en: "List", de: "Liste" }
        zoom_in { en: "Zoom in", de: "Vergrößern" }
        zoom_out { en: "Zoom out", de: "Verkleinern" }
        whole_hall { en: "Whole venue", de: "Ganzer Saal" }
        map_help {
            en: "Seat map. The same seats are available in the list.",
            de: "Saalplan. Dieselben Plätze finden Sie auch in der Liste.",
        }
        tap_seats {
            en: "Tap a section, then select your seats.",
            de: "Tippen Sie auf einen Bereich und dann auf die gewünschten Plätze.",
        }
        row { en: "Row", de: "Reihe" }
        seat { en: "Seat", de: "Platz" }
        wheelchair { en: "wheelchair space", de: "Rollstuhlplatz" }
        companion { en: "companion seat", de: "für eine Begleitperson" }
        restricted_view { en: "restricted view", de: "eingeschränkte Sicht" }
        extra_legroom { en: "extra legroom", de: "mehr Beinfreiheit" }
        /// `{0}`: price.
        one_seat { en: "1 ticket, {0}", de: "1 Ticket, {0}" }
        /// `{0}`: number, `{1}`: price.
        many_seats { en: "{0} tickets, {1}", de: "{0} Tickets, {1}" }
        take_these { en: "Reserve seats", de: "Plätze reservieren" }
        one_ticket { en: "1 ticket", de: "1 Ticket" }
        /// `{0}`: number.
        tickets { en: "{0} tickets", de: "{0} Tickets" }
        /// Beside an order that is not paid.
        replaced_by_choice {
            en: "These seats are selected below. Tap one to remove it, or tap another seat to add it.",
            de: "Diese Plätze sind unten markiert. Tippen Sie auf einen Platz, um ihn zu entfernen oder hinzuzufügen.",
        }
        back_to_found { en: "Back to these seats", de: "Zurück zu diesen Plätzen" }
        continue_to_payment { en: "Continue to payment", de: "Weiter zur Zahlung" }
        continue_to_tickets { en: "Continue to tickets", de: "Weiter zu den Tickets" }
        /// For visitors who have not signed in.
        sign_in_next {
            en: "Next, sign in. Your seats are reserved once you have signed in.",
            de: "Danach melden Sie sich an. Erst dann sind die Plätze für Sie reserviert.",
        }
        /// The rule of some events.
        no_single_seats {
            en: "Please do not leave a single empty seat next to yours.",
            de: "Bitte lassen Sie neben Ihren Plätzen keinen einzelnen Platz frei.",
        }
        /// `{0}`: a seat.
        stays_alone { en: "{0} would be left as a single seat.", de: "{0} bliebe einzeln frei." }
        only_accessible {
            en: "Wheelchair spaces and companion seats only",
            de: "Nur Rollstuhlplätze und Plätze für Begleitpersonen",
        }
        only_full_view { en: "Exclude restricted view", de: "Ohne eingeschränkte Sicht" }
        your_seats { en: "Your seats", de: "Ihre Plätze" }

        found { en: "We found these seats for you", de: "Diese Plätze haben wir für Sie gefunden" }
        keep_these { en: "Keep these seats", de: "Plätze übernehmen" }
        show_others { en: "Show other seats", de: "Andere Plätze zeigen" }
        choose_myself { en: "Choose my own", de: "Selbst wählen" }
        /// `{0}`: door.
        enter_by { en: "Your entrance: {0}.", de: "Ihr Eingang: {0}." }
        /// About the picture of the hall.
        line_is_way { en: "The line shows the route from there.", de: "Die Linie zeigt den Weg von dort." }
        /// `{0}`: number of tickets, `{1}`: price of one.
        tickets_each { en: "{0} tickets, {1} each", de: "{0} Tickets, je {1}" }
        found_in_hall { en: "Your seats on the seat map", de: "Ihre Plätze im Saalplan" }
        no_others { en: "No similar seats are available.", de: "Es sind keine vergleichbaren Plätze verfügbar." }
        still_yours { en: "These are still reserved for you.", de: "Diese bleiben für Sie reserviert." }
        /// `{0}`: a list of seats.
        free_instead { en: "Available nearby: {0}.", de: "In der Nähe noch frei: {0}." }
        /// `{0}`: a list of seats.
        instead { en: "These leave no single seat: {0}.", de: "Bei diesen bleibt keiner übrig: {0}." }
        /// `{0}`: a list of seats; `{1}`: the price of each.
        seats_each { en: "{0}, {1} each", de: "{0}, je {1}" }
        and { en: "and", de: "und" }
        /// `{0}`: minutes.
        reserve_again { en: "You can reserve again in {0} min.", de: "Sie können in {0} min wieder reservieren." }
        /// `{0}`: number of tickets.
        at_most { en: "You can select up to {0}.", de: "Sie können höchstens {0} auswählen." }
        /// `{0}`: number of tickets.
        more_tickets { en: "You can select {0} more.", de: "Sie können noch {0} auswählen." }
        nothing_chosen { en: "No seats selected.", de: "Keine Plätze gewählt." }
        nothing_chosen_more {
            en: "Select seats from the list, or let us find the best available.",
            de: "Wählen Sie Plätze in der Liste, oder lassen Sie uns welche finden.",
        }
        event_changed { en: "The event details have changed.", de: "Die Veranstaltung wurde geändert." }
        /// `{0}`: name, venue and time.
        event_changed_more {
            en: "New details: {0}. If you still want to attend, select your seats again.",
            de: "Jetzt gilt: {0}. Wählen Sie noch einmal, wenn es Ihnen noch passt.",
        }

        pay_title { en: "Checkout", de: "Bestellung abschließen" }
        for_whom { en: "Ticket type", de: "Ticketart" }
        update_price { en: "Update total", de: "Preis aktualisieren" }
        new_price {
            en: "The total has changed with your ticket types. Please review it before you pay.",
            de: "Mit den Ticketarten hat sich der Preis geändert. Bitte sehen Sie ihn sich an, bevor Sie bezahlen.",
        }
        companion_only {
            en: "You can book one companion ticket for each wheelchair space in your order.",
            de: "Zu jedem Rollstuhlplatz in der Bestellung gehört ein Ticket für eine Begleitperson.",
        }
        declined { en: "The payment did not go through.", de: "Die Zahlung hat nicht geklappt." }
        declined_more {
            en: "Nothing was charged, and your seats are still reserved. Try again, or use another payment method.",
            de: "Es wurde nichts abgebucht, und Ihre Plätze bleiben reserviert. Versuchen Sie es noch einmal, oder wählen Sie eine andere Zahlungsart.",
        }
        last_attempt { en: "This is the last attempt.", de: "Das ist der letzte Versuch." }
        test_cards { en: "Test card", de: "Testkarte" }
        test_cards_more {
            en: "This shop uses a test provider. No money is charged.",
            de: "Dieser Shop benutzt einen Testanbieter. Es wird kein Geld abgebucht.",
        }
        card_good { en: "Successful payment", de: "Karte, die angenommen wird" }
        card_declined { en: "Declined payment", de: "Karte, die abgelehnt wird" }
        card_confirmed { en: "Payment that requires authentication", de: "Karte, bei der die Bank nachfragt" }
        form_needs_script {
            en: "The payment form needs JavaScript. Card data goes from the form to the payment provider, not to this shop.",
            de: "Das Zahlungsformular braucht JavaScript. Die Kartendaten gehen vom Formular an den Zahlungsanbieter, nicht an diesen Shop.",
        }
        /// `{0}`: price.
        below_minimum {
            en: "The minimum for online payments is {0}. Please contact the organizer.",
            de: "Der Mindestbetrag für Online-Zahlungen ist {0}. Bitte wenden Sie sich an den Veranstalter.",
        }
        confirm_title {
            en: "Confirm the payment with your bank",
            de: "Bestätigen Sie die Zahlung bei Ihrer Bank",
        }
        /// `{0}`: time.
        confirm_more {
            en: "You have until {0}. Your seats stay reserved, and nothing is charged until you confirm.",
            de: "Sie haben bis {0} Zeit. Ihre Plätze bleiben reserviert, und vorher wird nichts abgebucht.",
        }
        confirm_go { en: "Continue to your bank", de: "Weiter zu Ihrer Bank" }
        confirm_other { en: "Change payment method", de: "Zahlungsart ändern" }
        confirm_open { en: "Connecting to your bank…", de: "Verbindung zu Ihrer Bank…" }
        /// `{0}`: price.
        pay { en: "Pay {0}", de: "{0} bezahlen" }
        still_asking { en: "Processing payment…", de: "Zahlung läuft…" }
        /// Title, button and waiting of an order that costs nothing.
        free_title { en: "Your seats", de: "Ihre Plätze" }
        get_tickets { en: "Get free tickets", de: "Kostenlos bestellen" }
        getting_tickets { en: "Getting your tickets…", de: "Tickets werden erstellt…" }
        getting_tickets_more {
            en: "They will appear here in a moment. You can also close this page and find them under My tickets.",
            de: "Diese Seite zeigt sie gleich. Sie können sie schließen und finden die Tickets unter Meine Tickets.",
        }
        /// `{0}`: name of the seller.
        you_buy_from { en: "Sold by {0}.", de: "Sie kaufen bei: {0}." }
        /// Before an e-mail address.
        tickets_go_to { en: "Tickets will be sent to", de: "Die Tickets gehen an" }
        change_address { en: "Use another email", de: "E-Mail-Adresse ändern" }
        address_not_changed {
            en: "These seats cannot be moved to that email address. They are still reserved for you.",
            de: "Diese Plätze können nicht auf diese E-Mail-Adresse übertragen werden. Sie sind weiter für Sie reserviert.",
        }
        free { en: "Free", de: "Kostenlos" }
        give_back { en: "Cancel reservation", de: "Reservierung aufheben" }
        other_seats { en: "Choose other seats", de: "Andere Plätze wählen" }
        /// What reserving without buying leads to (ADR 0031).
        unpaid_pause {
            en: "If you repeatedly reserve without buying, or let a reservation for the maximum number of tickets expire, you will have to wait before you can reserve again.",
            de: "Wenn Sie wiederholt reservieren, ohne zu kaufen, oder eine Reservierung mit der Höchstzahl an Tickets verfallen lassen, können Sie erst nach einer Wartezeit wieder reservieren.",
        }
        yours_until { en: "Reserved until", de: "Reserviert bis" }
        time_left { en: "Time left", de: "Verbleibende Zeit" }
        minutes_left { en: "{0} minutes left", de: "noch {0} Minuten" }
        minute_left { en: "1 minute left", de: "noch 1 Minute" }
        seconds_left { en: "{0} left", de: "noch {0}" }
        total { en: "Total (incl. fees)", de: "Gesamt (inkl. Gebühren)" }
        asking_bank { en: "Processing your payment", de: "Ihre Zahlung wird verarbeitet" }
        asking_bank_more {
            en: "Your tickets will appear here once your bank confirms the payment. You can also close this page and find them under My tickets.",
            de: "Sobald die Bank geantwortet hat, zeigt diese Seite Ihre Tickets. Sie können sie schließen und finden die Tickets unter Meine Tickets.",
        }
        expired { en: "Your reservation has expired", de: "Ihre Reservierung ist abgelaufen" }
        failed { en: "We could not complete your order", de: "Die Bestellung ist fehlgeschlagen" }
        failed_more {
            en: "Nothing was charged. Any pending amount on your account will be released automatically.",
            de: "Es wurde nichts abgebucht. Ein vorgemerkter Betrag wird automatisch wieder freigegeben.",
        }
        cancelled { en: "You cancelled your reservation", de: "Sie haben die Reservierung aufgehoben" }
        cancelled_more { en: "Nothing was charged.", de: "Es wurde nichts abgebucht." }
        is_cancelled { en: "The event is cancelled.", de: "Die Veranstaltung ist abgesagt." }
        is_cancelled_more {
            en: "Tickets are no longer valid. Purchases are refunded to the original payment method.",
            de: "Die Tickets sind nicht mehr gültig. Der Kaufpreis wird auf das ursprüngliche Zahlungsmittel erstattet.",
        }
        refunded { en: "This order was refunded", de: "Diese Bestellung wurde erstattet" }
        /// Without a refund, or before it is complete.
        returned { en: "These tickets were returned", de: "Diese Tickets wurden zurückgegeben" }
        tickets_void { en: "The tickets are no longer valid.", de: "Die Tickets sind nicht mehr gültig." }
        /// `{0}`: names of seats.
        still_free { en: "Still available: {0}.", de: "Noch verfügbar: {0}." }
        /// `{0}`: names of seats.
        no_longer_free {
            en: "Some of these seats are no longer available: {0}.",
            de: "Einige dieser Plätze sind nicht mehr verfügbar: {0}.",
        }
        /// `{0}`: names of seats.
        free_soon { en: "On sale again in a moment: {0}.", de: "Gleich wieder im Verkauf: {0}." }
        find_others { en: "Find other seats", de: "Andere Plätze finden" }
        same_seats { en: "Try the same seats", de: "Erneut reservieren" }

        you_have_seats { en: "Your tickets are confirmed", de: "Ihre Tickets sind gebucht" }
        /// `{0}`: price.
        charged { en: "{0} was charged.", de: "{0} wurden abgebucht." }
        /// `{0}`: what was paid, `{1}`: what of it goes back.
        partly_returned {
            en: "You paid {0}. Your refund is {1}.",
            de: "Sie haben {0} bezahlt und bekommen davon {1} zurück.",
        }
        show_code {
            en: "Show your ticket at the entrance, on your phone or printed.",
            de: "Zeigen Sie Ihr Ticket am Einlass auf dem Smartphone oder ausgedruckt vor.",
        }
        a_ticket { en: "This is a ticket", de: "Das ist ein Ticket" }
        ticket_code { en: "Ticket code", de: "Ticketcode" }
        ticket_void { en: "This ticket is no longer valid.", de: "Dieses Ticket ist nicht mehr gültig." }
        /// `{0}` of `{1}`.
        position { en: "{0} of {1}", de: "{0} von {1}" }
        way { en: "Route from the entrance to your seat", de: "Der Weg vom Eingang zum Platz" }
        tickets_pdf { en: "Download tickets (PDF)", de: "Tickets als PDF" }
        to_calendar { en: "Add to calendar", de: "In den Kalender" }
        to_apple_wallet { en: "Add to Apple Wallet", de: "Zu Apple Wallet hinzufügen" }
        to_google_wallet { en: "Add to Google Wallet", de: "Zu Google Wallet hinzufügen" }
        mail_again { en: "Resend tickets by email", de: "Noch einmal per E-Mail senden" }
        mailed { en: "Your tickets are on their way.", de: "Wir senden Ihnen Ihre Tickets." }
        undeliverable {
            en: "The email with your tickets could not be delivered. Please download them here.",
            de: "Die E-Mail mit Ihren Tickets konnte nicht zugestellt werden. Speichern Sie sie hier.",
        }
        no_tickets { en: "You have no tickets yet.", de: "Sie haben noch keine Tickets." }
        no_coming_tickets {
            en: "You have no tickets for upcoming events.",
            de: "Sie haben keine Tickets für kommende Veranstaltungen.",
        }
        show_codes { en: "Show tickets", de: "Tickets anzeigen" }
        continue_order { en: "Continue", de: "Weiter" }
        to_payment { en: "Continue to payment", de: "Weiter zur Zahlung" }
        /// Events whose tickets are no longer valid.
        not_valid { en: "Cancelled, returned and transferred", de: "Abgesagt, zurückgegeben und weitergegeben" }
        tickets_gone { en: "No tickets left", de: "Keine Tickets mehr" }
        tickets_gone_more {
            en: "You have transferred, resold or returned them.",
            de: "Sie haben sie weitergegeben, verkauft oder zurückgegeben.",
        }
        other_dates { en: "Other dates", de: "Weitere Termine" }
        /// About a seat in the hall.
        resold { en: "resale ticket", de: "aus dem Weiterverkauf" }
        tickets_returned { en: "Tickets returned", de: "Tickets zurückgegeben" }
        /// `{0}`: number of orders.
        past { en: "Past ({0})", de: "Vergangene ({0})" }
        /// Before a time.
        kept { en: "Saved on this phone:", de: "Auf diesem Telefon gespeichert:" }
        kept_more {
            en: "Later changes are not shown while you are offline.",
            de: "Spätere Änderungen werden offline nicht angezeigt.",
        }
        opens_offline { en: "Available offline.", de: "Auch offline verfügbar." }
        list_incomplete {
            en: "Tickets you have just bought may take a moment to appear.",
            de: "Gerade eben gekaufte Tickets können hier noch fehlen.",
        }
        order_pending { en: "Reserved, not paid yet", de: "Reserviert, noch nicht bezahlt" }
        order_processing { en: "Processing your payment", de: "Ihre Zahlung wird verarbeitet" }

        development_mailbox { en: "Development mailbox", de: "Postfach für die Entwicklung" }
        files { en: "Attached:", de: "Angehängt:" }
        signed_in { en: "You are signed in", de: "Sie sind angemeldet" }
        continue_ { en: "Continue", de: "Weiter" }
    }
}

//! Texts of the shop's pages.

locale::texts! {
    /// In the order of a purchase.
    pub struct Texts {
        skip { en: "Skip to the content", de: "Zum Inhalt" }
        office_orders { en: "Orders", de: "Bestellungen" }
        my_tickets { en: "My tickets", de: "Meine Tickets" }
        account { en: "Account", de: "Konto" }
        /// In the menu.
        organizer { en: "Organizer", de: "Veranstalter" }
        sign_in { en: "Sign in", de: "Anmelden" }
        try_again { en: "Try again now", de: "Jetzt noch einmal versuchen" }
        all_events { en: "See all events", de: "Alle Veranstaltungen" }
        reference { en: "Reference for questions:", de: "Kennung für Rückfragen:" }

        events { en: "Events", de: "Programm" }
        more_events { en: "More events", de: "Weitere Veranstaltungen" }
        no_events { en: "The stage is empty", de: "Die Bühne ist leer" }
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
        more_about { en: "See more", de: "Mehr dazu" }
        search { en: "Search", de: "Suchen" }
        search_hint { en: "Name, place or town", de: "Name, Ort oder Stadt" }
        nothing_found { en: "No event fits these words.", de: "Keine Veranstaltung passt zu diesen Wörtern." }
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
            en: "Everybody who is in the waiting room by then gets a place by lot, so there is no need to be early.",
            de: "Wer bis dahin im Warteraum ist, bekommt seinen Platz in der Reihe durch das Los. Früh zu kommen bringt nichts.",
        }
        opening_first_come {
            en: "Seats are sold in the order in which people choose them.",
            de: "Verkauft wird in der Reihenfolge, in der Plätze gewählt werden.",
        }
        /// What applies now, and what applied before.
        instead_of { en: "{0} (instead of {1})", de: "{0} (statt {1})" }
        /// `{0}`: time.
        doors { en: "Doors open {0}.", de: "Einlass ab {0}." }
        ends { en: "Ends {0}.", de: "Ende {0}." }
        /// `{0}`: years.
        age { en: "From {0} years.", de: "Ab {0} Jahren." }
        hall_plan { en: "Plan of the hall", de: "Saalplan" }
        prices { en: "Prices", de: "Preise" }
        /// `{0}`: number of seats.
        left { en: "{0} left", de: "noch {0}" }
        /// `{0}`: names of sections, `{1}`: number of others.
        and_more { en: "{0} and {1} more", de: "{0} und {1} weitere" }
        /// Followed by a code.
        with_code { en: "With the code", de: "Mit dem Code" }
        /// Of a voucher. `{0}`: an amount, or `20 %`.
        less { en: "{0} off", de: "{0} weniger" }
        /// Of a voucher. `{0}`: a price.
        any_for { en: "Any ticket for {0}", de: "Jede Karte für {0}" }
        free_tickets { en: "Free tickets", de: "Freikarten" }
        fees_included { en: "All fees are included.", de: "Alle Gebühren sind enthalten." }
        /// `{0}`: name of the ticket type.
        companion_who {
            en: "{0}: for somebody who comes along with a person in a wheelchair. There is one for each wheelchair place.",
            de: "{0}: für eine Person, die jemanden im Rollstuhl begleitet. Zu jedem Rollstuhlplatz gibt es eines.",
        }
        /// `{0}`: tickets that a person may have.
        limit { en: "Up to {0} tickets per person.", de: "Bis zu {0} Tickets pro Person." }
        refund_rules { en: "Returning tickets", de: "Rückgabe" }
        ask_to_return { en: "To return a ticket, ask {0}.", de: "Zur Rückgabe wenden Sie sich an: {0}." }
        sold_by { en: "Tickets are sold by", de: "Die Tickets verkauft" }
        choose_seats { en: "Choose seats", de: "Plätze wählen" }
        /// Of a price zone whose last seats are reserved and not paid.
        reserved { en: "Reserved", de: "Reserviert" }
        none_free { en: "No seat is free at the moment", de: "Im Moment ist kein Platz frei" }
        to_your_seats { en: "To your reserved seats", de: "Zu Ihren reservierten Plätzen" }
        look_again { en: "Look again", de: "Noch einmal nachsehen" }
        look_again_hint {
            en: "Reserved seats that nobody pays for become free again after some minutes.",
            de: "Reservierte Plätze, die niemand bezahlt, werden nach einigen Minuten wieder frei.",
        }
        sign_in_now { en: "Sign in now", de: "Jetzt anmelden" }
        sign_in_now_hint {
            en: "It takes a minute and saves one later.",
            de: "Das dauert eine Minute und spart sie später.",
        }
        ready { en: "You are signed in.", de: "Sie sind angemeldet." }
        ready_more {
            en: "Come back to this page when the sale opens.",
            de: "Kommen Sie zum Verkaufsstart auf diese Seite zurück.",
        }

        waiting_room { en: "Waiting room", de: "Warteraum" }
        join_queue { en: "Join the waiting room", de: "In den Warteraum" }
        join_queue_hint {
            en: "You get one place, whichever device you use.",
            de: "Sie bekommen einen Platz in der Reihe, gleich mit welchem Gerät.",
        }
        you_are_in { en: "You are in the waiting room", de: "Sie sind im Warteraum" }
        drawn_by_lot {
            en: "Places are drawn by lot at the opening. It does not matter when you came. Keep this page, or come back with the same sign-in.",
            de: "Die Reihenfolge wird zum Verkaufsstart ausgelost. Es ist gleich, wann Sie gekommen sind. Lassen Sie diese Seite offen, oder kommen Sie mit derselben Anmeldung wieder.",
        }
        /// `{0}`: number of people.
        joined { en: "{0} people are here. Nobody is first.", de: "{0} Personen sind hier. Niemand steht vorn." }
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
        odds_fair { en: "Perhaps", de: "Vielleicht" }
        odds_poor { en: "Probably not", de: "Wahrscheinlich nicht" }
        /// `{0}`: position.
        your_number { en: "You have place {0}.", de: "Sie haben Platz {0} in der Reihe." }
        keep_page {
            en: "Keep this page, or come back with the same sign-in.",
            de: "Lassen Sie diese Seite offen, oder kommen Sie mit derselben Anmeldung wieder.",
        }

        choose_until { en: "Your turn. You can choose until", de: "Sie sind dran. Sie können wählen bis" }
        how_many { en: "How many tickets?", de: "Wie viele Tickets?" }
        /// Of tickets that are reserved.
        change_count { en: "Change the number", de: "Anzahl ändern" }
        highest_price { en: "Highest price for a ticket", de: "Höchstpreis für ein Ticket" }
        any_price { en: "Any price", de: "Jeder Preis" }
        accessible { en: "One of them is a wheelchair space", de: "Darunter ein Rollstuhlplatz" }
        find_seats { en: "Find seats for me", de: "Plätze für mich finden" }
        choose_yourself { en: "Or choose them yourself", de: "Oder selbst wählen" }
        map { en: "Map", de: "Saalplan" }
        list { en: "List", de: "Liste" }
        zoom_in { en: "Zoom in", de: "Vergrößern" }
        zoom_out { en: "Zoom out", de: "Verkleinern" }
        whole_hall { en: "Whole hall", de: "Ganzer Saal" }
        map_help {
            en: "Map of the hall. The list has the same seats.",
            de: "Plan des Saals. Die Liste hat dieselben Plätze.",
        }
        tap_seats {
            en: "Tap a part of the hall, then the seats that you want.",
            de: "Tippen Sie auf einen Teil des Saals, dann auf die gewünschten Plätze.",
        }
        row { en: "Row", de: "Reihe" }
        seat { en: "Seat", de: "Platz" }
        wheelchair { en: "wheelchair place", de: "Rollstuhlplatz" }
        companion { en: "for a companion", de: "für eine Begleitperson" }
        restricted_view { en: "restricted view", de: "eingeschränkte Sicht" }
        extra_legroom { en: "extra legroom", de: "mehr Beinfreiheit" }
        /// `{0}`: price.
        one_seat { en: "1 ticket, {0}", de: "1 Ticket, {0}" }
        /// `{0}`: number, `{1}`: price.
        many_seats { en: "{0} tickets, {1}", de: "{0} Tickets, {1}" }
        take_these { en: "Take these seats", de: "Diese Plätze nehmen" }
        one_ticket { en: "1 ticket", de: "1 Ticket" }
        /// `{0}`: number.
        tickets { en: "{0} tickets", de: "{0} Tickets" }
        /// Beside an order that is not paid.
        replaced_by_choice {
            en: "These seats are marked below. A tap removes one, and another seat is added.",
            de: "Diese Plätze sind unten markiert. Ein Tipp entfernt einen, und ein anderer Platz kommt hinzu.",
        }
        back_to_found { en: "Back to these seats", de: "Zurück zu diesen Plätzen" }
        continue_to_payment { en: "Continue to payment", de: "Weiter zur Bezahlung" }
        continue_to_tickets { en: "Continue to the tickets", de: "Weiter zu den Tickets" }
        /// For visitors who have not signed in.
        sign_in_next {
            en: "You sign in next. The seats are reserved for you after that.",
            de: "Danach melden Sie sich an. Erst dann sind die Plätze für Sie reserviert.",
        }
        /// The rule of some events.
        no_single_seats {
            en: "Please leave no single free seat beside yours.",
            de: "Bitte lassen Sie neben Ihren Plätzen keinen einzelnen Platz frei.",
        }
        /// `{0}`: a seat.
        stays_alone { en: "{0} would stay free alone.", de: "{0} bliebe einzeln frei." }
        only_accessible {
            en: "Only wheelchair places and seats for companions",
            de: "Nur Rollstuhlplätze und Plätze für Begleitpersonen",
        }
        only_full_view { en: "Without restricted view", de: "Ohne eingeschränkte Sicht" }
        your_seats { en: "Your seats", de: "Ihre Plätze" }

        found { en: "We found these for you", de: "Diese haben wir für Sie gefunden" }
        keep_these { en: "Keep these", de: "Diese behalten" }
        show_others { en: "Show others", de: "Andere zeigen" }
        choose_myself { en: "Choose myself", de: "Selbst wählen" }
        /// `{0}`: door.
        enter_by { en: "You come in by {0}.", de: "Ihr Eingang: {0}." }
        /// About the picture of the hall.
        line_is_way { en: "The line is your way from there.", de: "Die Linie ist Ihr Weg von dort." }
        /// `{0}`: number of tickets, `{1}`: price of one.
        tickets_each { en: "{0} tickets, {1} each", de: "{0} Tickets, je {1}" }
        found_in_hall { en: "Where the seats are in the hall", de: "Wo die Plätze im Saal sind" }
        no_others { en: "There are no others like these.", de: "Andere solche Plätze gibt es nicht." }
        still_yours { en: "These are still yours.", de: "Diese gehören weiter Ihnen." }
        /// `{0}`: a list of seats.
        free_instead { en: "Still free, close by: {0}.", de: "In der Nähe noch frei: {0}." }
        /// `{0}`: a list of seats.
        instead { en: "These leave none: {0}.", de: "Bei diesen bleibt keiner übrig: {0}." }
        /// `{0}`: a list of seats; `{1}`: the price of each.
        seats_each { en: "{0}, {1} each", de: "{0}, je {1}" }
        and { en: "and", de: "und" }
        /// `{0}`: minutes.
        reserve_again { en: "You can reserve again in {0} min.", de: "Sie können in {0} min wieder reservieren." }
        /// `{0}`: number of tickets.
        at_most { en: "You can take at most {0}.", de: "Sie können höchstens {0} nehmen." }
        /// `{0}`: number of tickets.
        more_tickets { en: "You can take {0} more.", de: "Sie können noch {0} nehmen." }
        nothing_chosen { en: "No seats chosen.", de: "Keine Plätze gewählt." }
        nothing_chosen_more {
            en: "Choose seats in the list, or let us find some.",
            de: "Wählen Sie Plätze in der Liste, oder lassen Sie uns welche finden.",
        }
        event_changed { en: "The event was changed.", de: "Die Veranstaltung wurde geändert." }
        /// `{0}`: name, venue and time.
        event_changed_more {
            en: "This applies now: {0}. Choose again if it still suits you.",
            de: "Jetzt gilt: {0}. Wählen Sie noch einmal, wenn es Ihnen noch passt.",
        }

        pay_title { en: "Pay for your seats", de: "Plätze bezahlen" }
        for_whom { en: "For whom is the ticket?", de: "Für wen ist das Ticket?" }
        update_price { en: "Update the price", de: "Preis berechnen" }
        new_price {
            en: "The price has changed with the ticket types. Please look at it before you pay.",
            de: "Mit den Ticketarten hat sich der Preis geändert. Bitte sehen Sie ihn sich an, bevor Sie bezahlen.",
        }
        companion_only {
            en: "There is one companion's ticket for each wheelchair place in the order.",
            de: "Zu jedem Rollstuhlplatz in der Bestellung gehört ein Ticket für eine Begleitperson.",
        }
        declined { en: "The payment did not go through.", de: "Die Zahlung hat nicht geklappt." }
        declined_more {
            en: "Nothing was charged, and your seats are still yours. Try again, or pay in another way.",
            de: "Es wurde nichts abgebucht, und die Plätze gehören weiter Ihnen. Versuchen Sie es noch einmal, oder zahlen Sie auf andere Weise.",
        }
        last_attempt { en: "This is the last attempt.", de: "Das ist der letzte Versuch." }
        test_cards { en: "Test card", de: "Testkarte" }
        test_cards_more {
            en: "This shop uses a test provider. No money is charged.",
            de: "Dieser Shop benutzt einen Testanbieter. Es wird kein Geld abgebucht.",
        }
        card_good { en: "Card that is accepted", de: "Karte, die angenommen wird" }
        card_declined { en: "Card that is declined", de: "Karte, die abgelehnt wird" }
        card_confirmed { en: "Card that you have to confirm with the bank", de: "Karte, bei der die Bank nachfragt" }
        form_needs_script {
            en: "The payment form needs JavaScript. Card data goes from the form to the payment provider, not to this shop.",
            de: "Das Zahlungsformular braucht JavaScript. Die Kartendaten gehen vom Formular an den Zahlungsanbieter, nicht an diesen Shop.",
        }
        /// `{0}`: price.
        below_minimum {
            en: "The smallest amount that can be paid online is {0}. Please ask the organizer.",
            de: "Online können mindestens {0} bezahlt werden. Bitte fragen Sie den Veranstalter.",
        }
        confirm_title {
            en: "Your bank wants you to confirm the payment",
            de: "Ihre Bank möchte, dass Sie die Zahlung bestätigen",
        }
        /// `{0}`: time.
        confirm_more {
            en: "You have until {0}. Your seats are kept for you, and nothing is charged before you confirm.",
            de: "Sie haben bis {0} Zeit. Ihre Plätze bleiben reserviert, und vorher wird nichts abgebucht.",
        }
        confirm_go { en: "Continue to your bank", de: "Weiter zu Ihrer Bank" }
        confirm_other { en: "Pay in another way", de: "Anders bezahlen" }
        confirm_open { en: "Opening your bank's question…", de: "Die Frage Ihrer Bank wird geöffnet…" }
        /// `{0}`: price.
        pay { en: "Pay {0}", de: "{0} bezahlen" }
        still_asking { en: "Asking your bank…", de: "Wir fragen Ihre Bank…" }
        /// Title, button and waiting of an order that costs nothing.
        free_title { en: "Your seats", de: "Ihre Plätze" }
        get_tickets { en: "Get the free tickets", de: "Kostenlose Tickets holen" }
        getting_tickets { en: "Getting your tickets…", de: "Wir holen Ihre Tickets…" }
        getting_tickets_more {
            en: "This page shows them in a moment. You can close it and find them under My tickets.",
            de: "Diese Seite zeigt sie gleich. Sie können sie schließen und finden die Tickets unter Meine Tickets.",
        }
        /// `{0}`: name of the seller.
        you_buy_from { en: "You buy from {0}.", de: "Sie kaufen bei: {0}." }
        /// Before an e-mail address.
        tickets_go_to { en: "Tickets go to", de: "Die Tickets gehen an" }
        change_address { en: "Use another address", de: "Andere Adresse nehmen" }
        address_not_changed {
            en: "These seats cannot be moved to that email address. They are still reserved for you.",
            de: "Diese Plätze können nicht auf diese E-Mail-Adresse übertragen werden. Sie sind weiter für Sie reserviert.",
        }
        free { en: "Free", de: "Kostenlos" }
        give_back { en: "Give the seats back", de: "Plätze zurückgeben" }
        other_seats { en: "Choose other seats", de: "Andere Plätze wählen" }
        /// What reserving without buying leads to (ADR 0031).
        unpaid_pause {
            en: "If you reserve many times without buying, or let the time run out with as many seats as one person may have, you have to pause before you can reserve again.",
            de: "Wenn Sie viele Male reservieren, ohne zu kaufen, oder die Zeit mit so vielen Plätzen ablaufen lassen, wie eine Person haben darf, müssen Sie pausieren, bevor Sie wieder reservieren können.",
        }
        yours_until { en: "Yours until", de: "Für Sie bis" }
        time_left { en: "Time left", de: "Verbleibende Zeit" }
        minutes_left { en: "{0} minutes left", de: "noch {0} Minuten" }
        minute_left { en: "1 minute left", de: "noch 1 Minute" }
        seconds_left { en: "{0} left", de: "noch {0}" }
        total { en: "Together, fees included", de: "Zusammen, inkl. Gebühren" }
        asking_bank { en: "We are asking your bank", de: "Wir fragen Ihre Bank" }
        asking_bank_more {
            en: "This page shows your tickets as soon as the bank has answered. You can close it and find them under My tickets.",
            de: "Sobald die Bank geantwortet hat, zeigt diese Seite Ihre Tickets. Sie können sie schließen und finden die Tickets unter Meine Tickets.",
        }
        expired { en: "The time is over", de: "Die Zeit ist um" }
        failed { en: "The order did not work out", de: "Die Bestellung hat nicht geklappt" }
        failed_more {
            en: "Nothing was charged. A reserved amount disappears from your account by itself.",
            de: "Es wurde nichts abgebucht. Ein vorgemerkter Betrag verschwindet von selbst von Ihrem Konto.",
        }
        cancelled { en: "You gave the seats back", de: "Sie haben die Plätze zurückgegeben" }
        cancelled_more { en: "Nothing was charged.", de: "Es wurde nichts abgebucht." }
        is_cancelled { en: "The event is cancelled.", de: "Die Veranstaltung ist abgesagt." }
        is_cancelled_more {
            en: "Its tickets are no longer valid. Buyers get their money back the way they paid.",
            de: "Die Tickets sind nicht mehr gültig. Wer bezahlt hat, bekommt das Geld auf demselben Weg zurück.",
        }
        refunded { en: "This order was refunded", de: "Diese Bestellung wurde erstattet" }
        /// Without a refund, or before it is complete.
        returned { en: "These tickets were returned", de: "Diese Tickets wurden zurückgegeben" }
        tickets_void { en: "The tickets are no longer valid.", de: "Die Tickets sind nicht mehr gültig." }
        /// `{0}`: names of seats.
        still_free { en: "Nobody has taken these yet: {0}.", de: "Noch hat sie niemand genommen: {0}." }
        /// `{0}`: names of seats.
        no_longer_free { en: "Somebody else has taken some of these: {0}.", de: "Davon hat schon jemand welche genommen: {0}." }
        /// `{0}`: names of seats.
        free_soon { en: "On sale again in a moment: {0}.", de: "Gleich wieder im Verkauf: {0}." }
        find_others { en: "Find others", de: "Andere finden" }
        same_seats { en: "Try the same seats", de: "Dieselben Plätze versuchen" }

        you_have_seats { en: "You have your seats", de: "Sie haben Ihre Plätze" }
        /// `{0}`: price.
        charged { en: "{0} was charged.", de: "{0} wurden abgebucht." }
        /// `{0}`: what was paid, `{1}`: what of it goes back.
        partly_returned {
            en: "You paid {0}, and get {1} of it back.",
            de: "Sie haben {0} bezahlt und bekommen davon {1} zurück.",
        }
        show_code {
            en: "Show the code at the entrance, on your phone or on paper.",
            de: "Zeigen Sie den Code am Einlass, auf dem Telefon oder auf Papier.",
        }
        a_ticket { en: "This is a ticket", de: "Das ist ein Ticket" }
        ticket_code { en: "Ticket code", de: "Ticketcode" }
        ticket_void { en: "This ticket is no longer valid.", de: "Dieses Ticket ist nicht mehr gültig." }
        /// `{0}` of `{1}`.
        position { en: "{0} of {1}", de: "{0} von {1}" }
        way { en: "The way from the door to the seat", de: "Der Weg von der Tür zum Platz" }
        tickets_pdf { en: "Tickets as PDF", de: "Tickets als PDF" }
        to_calendar { en: "Add to calendar", de: "In den Kalender" }
        to_apple_wallet { en: "Add to Apple Wallet", de: "Zu Apple Wallet hinzufügen" }
        to_google_wallet { en: "Add to Google Wallet", de: "Zu Google Wallet hinzufügen" }
        mail_again { en: "Send them by e-mail again", de: "Noch einmal per E-Mail senden" }
        mailed { en: "We are sending your tickets to you.", de: "Wir senden Ihnen Ihre Tickets." }
        undeliverable {
            en: "The mail with your tickets could not be delivered. Save them here.",
            de: "Die Mail mit Ihren Tickets konnte nicht zugestellt werden. Speichern Sie sie hier.",
        }
        no_tickets { en: "You have no tickets yet.", de: "Sie haben noch keine Tickets." }
        no_coming_tickets {
            en: "You have no tickets for coming events.",
            de: "Sie haben keine Tickets für kommende Veranstaltungen.",
        }
        show_codes { en: "Show the codes", de: "Codes zeigen" }
        continue_order { en: "Continue", de: "Weiter" }
        to_payment { en: "Continue to the payment", de: "Weiter zur Zahlung" }
        /// Events whose tickets are no longer valid.
        not_valid { en: "Cancelled, returned and passed on", de: "Abgesagt, zurückgegeben und weitergegeben" }
        tickets_gone { en: "No tickets left", de: "Keine Karten mehr" }
        tickets_gone_more {
            en: "You have passed them on, sold or returned them.",
            de: "Sie haben sie weitergegeben, verkauft oder zurückgegeben.",
        }
        other_dates { en: "Other dates", de: "Weitere Termine" }
        /// About a seat in the hall.
        resold { en: "sold on by its holder", de: "aus dem Weiterverkauf" }
        tickets_returned { en: "Tickets returned", de: "Tickets zurückgegeben" }
        /// `{0}`: number of orders.
        past { en: "Past ({0})", de: "Vergangene ({0})" }
        /// Before a time.
        kept { en: "Saved on this phone:", de: "Auf diesem Telefon gespeichert:" }
        kept_more {
            en: "Without a connection, later changes are missing.",
            de: "Ohne Verbindung fehlen spätere Änderungen.",
        }
        opens_offline { en: "Opens without a connection.", de: "Öffnet auch ohne Verbindung." }
        list_incomplete {
            en: "Tickets bought a moment ago may still be missing here.",
            de: "Gerade eben gekaufte Tickets können hier noch fehlen.",
        }
        order_pending { en: "Reserved, not paid yet", de: "Reserviert, noch nicht bezahlt" }
        order_processing { en: "We are asking your bank", de: "Wir fragen Ihre Bank" }

        development_mailbox { en: "Development mailbox", de: "Postfach für die Entwicklung" }
        files { en: "Attached:", de: "Angehängt:" }
        signed_in { en: "You are signed in", de: "Sie sind angemeldet" }
        continue_ { en: "Continue", de: "Weiter" }
    }
}

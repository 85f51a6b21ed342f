//! Texts of the page with an event's vouchers.

locale::texts! {
    pub struct VoucherTexts {
        title { en: "Vouchers", de: "Gutscheine" }
        none { en: "No vouchers yet.", de: "Noch keine Gutscheine." }
        new { en: "New voucher", de: "Neuer Gutschein" }
        who { en: "Codes", de: "Codes" }
        common { en: "One code for everybody", de: "Ein Code für alle" }
        common_more { en: "For a poster or a newsletter.", de: "Für Plakat oder Newsletter." }
        single { en: "A code for each person", de: "Für jeden ein eigener Code" }
        single_more { en: "Each works once. You get them as a list.", de: "Jeder gilt einmal. Sie bekommen sie als Liste." }
        code { en: "Code", de: "Code" }
        code_more { en: "Such as SCHOOL27", de: "Etwa SCHULE27" }
        count { en: "How many codes", de: "Wie viele Codes" }
        name { en: "For whom", de: "Für wen" }
        name_more { en: "Only you see it.", de: "Das sehen nur Sie." }
        gives { en: "Each ticket", de: "Jede Karte" }
        amount { en: "costs less by an amount", de: "kostet weniger, um einen Betrag" }
        share { en: "costs less by a percentage", de: "kostet weniger, um Prozent" }
        fixed { en: "costs a fixed price", de: "kostet einen festen Preis" }
        nothing { en: "costs the ordinary price", de: "kostet den normalen Preis" }
        value { en: "How much", de: "Wie viel" }
        value_more { en: "Such as 10, or 0 for a free ticket at a fixed price", de: "Etwa 10, oder 0 als fester Preis für Freikarten" }
        where_ { en: "Only for", de: "Nur für" }
        where_more { en: "Nothing ticked: everywhere.", de: "Nichts angekreuzt: überall." }
        kept { en: "Opens seats that are held back", de: "Öffnet zurückgehaltene Plätze" }
        /// `{0}`: number of seats.
        kept_row { en: "{0} seats", de: "{0} Plätze" }
        tickets { en: "Tickets in all", de: "Karten insgesamt" }
        each { en: "Tickets for each person", de: "Karten pro Person" }
        from { en: "They can buy from", de: "Sie können kaufen ab" }
        from_more { en: "Before the sale opens for everybody.", de: "Bevor der Verkauf für alle beginnt." }
        until { en: "Until", de: "Bis" }
        further { en: "Places, times and other dates", de: "Plätze, Zeiten und weitere Termine" }
        also { en: "The same voucher for", de: "Derselbe Gutschein auch für" }
        also_more { en: "Tickets are counted for each date.", de: "Die Karten zählen für jeden Termin einzeln." }
        create { en: "Create the voucher", de: "Gutschein anlegen" }
        end { en: "End", de: "Beenden" }
        /// `{0}`: the code.
        end_label { en: "End {0}", de: "{0} beenden" }
        resume { en: "Let it count again", de: "Wieder gelten lassen" }
        /// `{0}`: the code.
        resume_label { en: "Let {0} count again", de: "{0} wieder gelten lassen" }
        ended_more {
            en: "The voucher has ended. Orders that used it keep their price. You can let it count again below.",
            de: "Der Gutschein ist beendet. Bestellungen mit ihm behalten ihren Preis. Unten können Sie ihn wieder gelten lassen.",
        }
        list { en: "Codes as a list", de: "Codes als Liste" }
        full_price { en: "At the ordinary price", de: "Zum normalen Preis" }
        /// `{0}`: names of categories.
        only { en: "only {0}", de: "nur {0}" }
        /// `{0}`: number of seats.
        opens { en: "opens {0} held seats", de: "öffnet {0} zurückgehaltene Plätze" }
        /// `{0}`: a time.
        early { en: "from {0} on", de: "ab {0}" }
        /// `{0}`: a time.
        ends { en: "until {0}", de: "bis {0}" }
        ended { en: "ended", de: "beendet" }
        /// `{0}`: number of tickets.
        used { en: "{0} used", de: "{0} eingelöst" }
        /// `{0}`: number of tickets.
        left { en: "{0} left", de: "{0} übrig" }
        /// `{0}`: an amount of money.
        costs { en: "It costs you {0} at most.", de: "Das kostet Sie höchstens {0}." }
        link { en: "Send this link, and nobody has to type:", de: "Mit diesem Link muss niemand tippen:" }
        created { en: "The voucher can be used now.", de: "Der Gutschein gilt ab jetzt." }
        code_taken { en: "Another voucher has this code. If it has ended, you can let it count again.", de: "Einen Gutschein mit diesem Code gibt es schon. Ist er beendet, können Sie ihn wieder gelten lassen." }
        code_short { en: "At least four letters or digits, at most 32 characters.", de: "Mindestens vier Buchstaben oder Ziffern, höchstens 32 Zeichen." }
        no_value { en: "An amount, such as 10 or 12.50.", de: "Ein Betrag, etwa 10 oder 12,50." }
        no_share { en: "A percentage from 1 to 100.", de: "Prozent von 1 bis 100." }
        no_use { en: "It needs a discount, held seats, or an early begin.", de: "Er braucht einen Nachlass, Plätze oder einen früheren Beginn." }
        too_late { en: "Before the sale opens for everybody.", de: "Vor dem Beginn des Verkaufs für alle." }
        too_many { en: "An event has at most 200 vouchers.", de: "Eine Veranstaltung hat höchstens 200 Gutscheine." }
        not_possible {
            en: "This event is too large for vouchers: they are counted for up to 100,000 places.",
            de: "Diese Veranstaltung ist zu groß für Gutscheine: Gezählt werden sie bei bis zu 100.000 Plätzen.",
        }
    }
}

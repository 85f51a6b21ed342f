//! Texts of the page with an event's vouchers.

locale::texts! {
    pub struct VoucherTexts {
        title { en: "Promo codes", de: "Aktionscodes" }
        none { en: "No promo codes yet.", de: "Noch keine Aktionscodes." }
        new { en: "New promo code", de: "Neuer Aktionscode" }
        who { en: "Codes", de: "Codes" }
        common { en: "One code for everyone", de: "Ein Code für alle" }
        common_more { en: "For a poster or a newsletter.", de: "Für Plakat oder Newsletter." }
        single { en: "Single-use codes", de: "Einmalcodes" }
        single_more { en: "One per person. You get them as a list.", de: "Jeder gilt einmal. Sie bekommen sie als Liste." }
        code { en: "Code", de: "Code" }
        code_more { en: "Such as SCHOOL27", de: "Etwa SCHULE27" }
        count { en: "Number of codes", de: "Anzahl der Codes" }
        name { en: "Internal name", de: "Interne Bezeichnung" }
        name_more { en: "Only you see it.", de: "Das sehen nur Sie." }
        gives { en: "Discount per ticket", de: "Rabatt pro Ticket" }
        amount { en: "Amount off", de: "Fester Betrag" }
        share { en: "Percentage off", de: "Prozentualer Rabatt" }
        fixed { en: "Fixed price", de: "Festpreis" }
        nothing { en: "No discount", de: "Kein Rabatt" }
        value { en: "Value", de: "Wert" }
        value_more { en: "Such as 10, or 0 for a free ticket at a fixed price", de: "Etwa 10, oder 0 als fester Preis für Freikarten" }
        where_ { en: "Only for", de: "Nur für" }
        where_more { en: "Leave blank for all categories.", de: "Ohne Auswahl: alle Kategorien." }
        kept { en: "Unlocks held seats", de: "Schaltet gesperrte Plätze frei" }
        /// `{0}`: number of seats.
        kept_row { en: "{0} seats", de: "{0} Plätze" }
        tickets { en: "Total ticket limit", de: "Tickets insgesamt" }
        each { en: "Tickets per person", de: "Tickets pro Person" }
        from { en: "Presale starts", de: "Presale ab" }
        from_more { en: "Before the general sale.", de: "Bevor der Verkauf für alle beginnt." }
        until { en: "Until", de: "Bis" }
        further { en: "Seats, times and other dates", de: "Plätze, Zeiten und weitere Termine" }
        also { en: "Also valid for", de: "Gilt auch für" }
        also_more { en: "Tickets are counted for each date.", de: "Die Tickets zählen für jeden Termin einzeln." }
        create { en: "Create promo code", de: "Aktionscode anlegen" }
        end { en: "End", de: "Beenden" }
        /// `{0}`: the code.
        end_label { en: "End {0}", de: "{0} beenden" }
        resume { en: "Reactivate", de: "Reaktivieren" }
        /// `{0}`: the code.
        resume_label { en: "Reactivate {0}", de: "{0} reaktivieren" }
        ended_more {
            en: "The promo code has ended. Orders that used it keep their price. You can reactivate it below.",
            de: "Der Aktionscode ist beendet. Bisherige Bestellungen behalten ihren Preis. Unten können Sie ihn reaktivieren.",
        }
        list { en: "Download codes", de: "Codes herunterladen" }
        full_price { en: "No discount", de: "Kein Rabatt" }
        /// `{0}`: names of categories.
        only { en: "only {0}", de: "nur {0}" }
        /// `{0}`: number of seats.
        opens { en: "unlocks {0} held seats", de: "schaltet {0} gesperrte Plätze frei" }
        /// `{0}`: a time.
        early { en: "from {0}", de: "ab {0}" }
        /// `{0}`: a time.
        ends { en: "until {0}", de: "bis {0}" }
        ended { en: "ended", de: "beendet" }
        /// `{0}`: number of tickets.
        used { en: "{0} used", de: "{0} eingelöst" }
        /// `{0}`: number of tickets.
        left { en: "{0} left", de: "{0} übrig" }
        /// `{0}`: an amount of money.
        costs { en: "It costs you {0} at most.", de: "Das kostet Sie höchstens {0}." }
        link { en: "Share this link to apply the code automatically:", de: "Dieser Link löst den Code automatisch ein:" }
        created { en: "The promo code is ready to use.", de: "Der Aktionscode gilt ab jetzt." }
        code_taken {
            en: "This promo code already exists. If it has ended, you can reactivate it.",
            de: "Diesen Aktionscode gibt es schon. Ist er beendet, können Sie ihn reaktivieren.",
        }
        code_short { en: "At least four letters or digits, at most 32 characters.", de: "Mindestens vier Buchstaben oder Ziffern, höchstens 32 Zeichen." }
        no_value { en: "An amount, such as 10 or 12.50.", de: "Ein Betrag, etwa 10 oder 12,50." }
        no_share { en: "A percentage from 1 to 100.", de: "Prozent von 1 bis 100." }
        no_use { en: "Add a discount, held seats or a presale.", de: "Legen Sie einen Rabatt, Plätze oder einen Presale fest." }
        too_late { en: "Must be before the general sale.", de: "Vor dem Beginn des Verkaufs für alle." }
        too_many { en: "An event can have up to 200 promo codes.", de: "Eine Veranstaltung hat höchstens 200 Aktionscodes." }
        not_possible {
            en: "This event is too large for promo codes: they work up to a capacity of 100,000.",
            de: "Diese Veranstaltung ist zu groß für Aktionscodes: Gezählt werden sie bei bis zu 100.000 Plätzen.",
        }
    }
}

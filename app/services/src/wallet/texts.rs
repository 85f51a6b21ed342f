//! The words on tickets in Apple Wallet. Google Wallet has its own.

use locale::Language;
use wallets::apple::Labels;

locale::texts! {
    pub struct Texts {
        ticket { en: "Ticket", de: "Ticket" }
        event { en: "Event", de: "Veranstaltung" }
        when { en: "Begins", de: "Beginn" }
        place { en: "Place", de: "Ort" }
        door { en: "Entrance", de: "Eingang" }
        section { en: "Block", de: "Block" }
        seat { en: "Seat", de: "Platz" }
        kind { en: "Type", de: "Art" }
        holder { en: "For", de: "Für" }
        doors { en: "Doors open", de: "Einlass" }
        address { en: "Address", de: "Adresse" }
        order { en: "Order", de: "Bestellung" }
        terms { en: "Cannot come?", de: "Verhindert?" }
        contact { en: "Questions", de: "Fragen" }
        seller { en: "Seller", de: "Verkäufer" }
        page { en: "Your order in the shop", de: "Ihre Bestellung im Shop" }
        /// `{0}`: the new value, as in the next ones.
        when_changed { en: "The event now begins {0}.", de: "Neuer Beginn: {0}." }
        place_changed { en: "New place: {0}.", de: "Neuer Ort: {0}." }
        door_changed { en: "Please use the entrance {0}.", de: "Bitte benutzen Sie den Eingang {0}." }
        seat_changed { en: "Your seat is now {0}.", de: "Ihr Platz ist jetzt {0}." }
        holder_changed { en: "The ticket is now for {0}.", de: "Das Ticket ist jetzt für {0}." }
        terms_in_shop { en: "The full terms are in the shop.", de: "Alle Bedingungen stehen im Shop." }
        ask_seller { en: "Ask the seller of the tickets.", de: "Fragen Sie den Verkäufer der Tickets." }
        row { en: "Row", de: "Reihe" }
    }
}

pub fn labels(language: Language) -> Labels {
    let t = Texts::of(language);
    Labels {
        ticket: t.ticket,
        event: t.event,
        when: t.when,
        place: t.place,
        door: t.door,
        section: t.section,
        seat: t.seat,
        kind: t.kind,
        holder: t.holder,
        doors: t.doors,
        address: t.address,
        order: t.order,
        terms: t.terms,
        contact: t.contact,
        seller: t.seller,
        page: t.page,
        when_changed: t.when_changed,
        place_changed: t.place_changed,
        door_changed: t.door_changed,
        seat_changed: t.seat_changed,
        holder_changed: t.holder_changed,
    }
}

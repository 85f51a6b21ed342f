//! The words on tickets in Apple Wallet. Google Wallet has its own.

use locale::Language;
use wallets::apple::Labels;

use crate::texts::WalletTexts;

pub fn labels(language: Language) -> Labels {
    let t = WalletTexts::of(language);
    Labels {
        ticket: t.ticket,
        event: t.event,
        when: t.when,
        place: t.place,
        door: t.door,
        section: t.section,
        seat: t.seat,
        kind: t.kind,
        days: t.days,
        holder: t.holder,
        doors: t.doors,
        address: t.address,
        order: t.order,
        terms: t.terms,
        contact: t.contact,
        seller: t.seller,
        page: t.page,
        when_changed: t.when_changed.template(),
        place_changed: t.place_changed.template(),
        section_changed: t.section_changed.template(),
        door_changed: t.door_changed.template(),
        seat_changed: t.seat_changed.template(),
        holder_changed: t.holder_changed.template(),
    }
}

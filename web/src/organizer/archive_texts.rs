//! Texts about the archive of events.

locale::texts! {
    pub struct ArchiveTexts {
        title { en: "Archived events", de: "Archivierte Veranstaltungen" }
        about {
            en: "Archived events keep their orders, tickets, invoices and reports. They are not listed in the shop.",
            de: "Archivierte Veranstaltungen behalten ihre Bestellungen, Tickets, Rechnungen und Berichte. Im Shop werden sie nicht aufgeführt.",
        }
        latest_first { en: "Latest first", de: "Neueste zuerst" }
        none { en: "No archived events found.", de: "Keine archivierten Veranstaltungen gefunden." }
        search { en: "Name or venue", de: "Titel oder Ort" }
        find { en: "Search", de: "Suchen" }
        /// `{0}`: number of orders.
        orders { en: "Orders: {0}", de: "Bestellungen: {0}" }
        archive { en: "Archive event", de: "Veranstaltung archivieren" }
        archive_more {
            en: "The event leaves your list and the shop’s list. You and your customers can still open everything about it, and you can restore it at any time.",
            de: "Die Veranstaltung verschwindet aus Ihrer Liste und aus der Liste des Shops. Sie und Ihre Kunden können weiterhin alles dazu aufrufen, und Sie können sie jederzeit wiederherstellen.",
        }
        restore { en: "Restore event", de: "Veranstaltung wiederherstellen" }
        archiving {
            en: "The event is being archived. Reload this page in a moment.",
            de: "Die Veranstaltung wird archiviert. Laden Sie diese Seite gleich noch einmal.",
        }
        restoring {
            en: "The event is being restored. Reload this page in a moment.",
            de: "Die Veranstaltung wird wiederhergestellt. Laden Sie diese Seite gleich noch einmal.",
        }
        restored { en: "The event was restored.", de: "Die Veranstaltung wurde wiederhergestellt." }
    }
}

//! Texts about the archive of events.

use api_types::events::ArchiveObstacle;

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
        not_archived { en: "The event cannot be archived yet.", de: "Die Veranstaltung kann noch nicht archiviert werden." }
        sale_open { en: "Close the sale first.", de: "Beenden Sie zuerst den Verkauf." }
        not_over {
            en: "It is not over. An event without an end time is over one day after its start.",
            de: "Sie ist noch nicht vorbei. Ohne Endzeit gilt eine Veranstaltung einen Tag nach ihrem Beginn als vorbei.",
        }
        reservation { en: "Seats are still reserved.", de: "Es sind noch Plätze reserviert." }
        payment { en: "A payment is still in progress.", de: "Eine Zahlung ist noch nicht abgeschlossen." }
        refund { en: "A refund is still in progress.", de: "Eine Erstattung ist noch nicht abgeschlossen." }
        debt { en: "A refund still has to be paid out to a customer.", de: "Eine Erstattung muss noch an einen Kunden ausgezahlt werden." }
        email { en: "An email to a customer has not been sent yet.", de: "Eine E-Mail an einen Kunden wurde noch nicht gesendet." }
        recent_change { en: "It was just changed. Try again in a moment.", de: "Sie wurde gerade geändert. Versuchen Sie es gleich noch einmal." }
    }
}

impl ArchiveTexts {
    pub fn obstacle(&self, obstacle: ArchiveObstacle) -> &'static str {
        match obstacle {
            ArchiveObstacle::SaleOpen => self.sale_open,
            ArchiveObstacle::NotOver => self.not_over,
            ArchiveObstacle::Reservation => self.reservation,
            ArchiveObstacle::Payment => self.payment,
            ArchiveObstacle::Refund => self.refund,
            ArchiveObstacle::Debt => self.debt,
            ArchiveObstacle::Email => self.email,
            ArchiveObstacle::RecentChange => self.recent_change,
        }
    }
}

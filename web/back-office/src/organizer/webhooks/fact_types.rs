//! The types of facts as a webhook's form offers them: in groups, with their meanings.

use api_types::feed::{FACT_TYPES, FactType};
use api_types::subscriptions::DEFAULT_TYPES;
use web::shop::Language;

use crate::texts::WebhookTexts;

pub struct TypeGroup {
    pub title: &'static str,
    pub types: Vec<TypeChoice>,
}

pub struct TypeChoice {
    pub name: &'static str,
    pub meaning: &'static str,
    pub is_selected: bool,
}

impl TypeGroup {
    pub fn selected(&self) -> usize {
        let types = self.types.iter();
        types.filter(|choice| choice.is_selected).count()
    }
}

/// The types that a webhook with this filter receives.
pub fn effective(filter: &[String]) -> Vec<&str> {
    match filter {
        [] => DEFAULT_TYPES.to_vec(),
        _ => filter.iter().map(String::as_str).collect(),
    }
}

/// The filter for a selection; `None` if nothing is selected. The default types give the empty filter, which follows
/// later releases.
pub fn filter<'a>(selected: impl Iterator<Item = &'a str>) -> Option<Vec<String>> {
    let selected: Vec<&str> = selected.collect();
    let is_default = selected.len() == DEFAULT_TYPES.len() && DEFAULT_TYPES.iter().all(|name| selected.contains(name));
    if is_default {
        return Some(Vec::new());
    }
    (!selected.is_empty()).then(|| selected.into_iter().map(str::to_owned).collect())
}

pub fn groups(language: Language, selected: &[&str]) -> Vec<TypeGroup> {
    let w = WebhookTexts::of(language);
    let mut groups: Vec<TypeGroup> = Vec::new();
    for fact_type in FACT_TYPES {
        let title = group_title(w, fact_type.name);
        let choice = TypeChoice {
            name: fact_type.name,
            meaning: meaning(language, fact_type),
            is_selected: selected.contains(&fact_type.name),
        };
        match groups.iter_mut().find(|group| group.title == title) {
            Some(group) => group.types.push(choice),
            None => groups.push(TypeGroup {
                title,
                types: vec![choice],
            }),
        }
    }
    groups
}

fn group_title(w: &WebhookTexts, name: &str) -> &'static str {
    let begins = |prefixes: &[&str]| prefixes.iter().any(|prefix| name.starts_with(prefix));
    if begins(&["event_", "phase_"]) {
        w.group_events
    } else if begins(&["queue_"]) {
        w.group_queue
    } else if name.contains("refund") || begins(&["credit_"]) {
        w.group_refunds
    } else if begins(&["order_", "payment_", "buyer_"]) {
        w.group_orders
    } else if begins(&["seat", "sale_"]) {
        w.group_seats
    } else if begins(&["ticket_used", "ticket_left", "scan_"]) {
        w.group_doors
    } else {
        w.group_tickets
    }
}

pub fn meaning(language: Language, fact_type: &FactType) -> &'static str {
    let german = GERMAN.iter().find(|(name, _)| *name == fact_type.name);
    match (language.compatible(), german) {
        (Language::DE, Some((_, meaning))) => meaning,
        _ => fact_type.description,
    }
}

#[rustfmt::skip] // one type a line
pub const GERMAN: &[(&str, &str)] = &[
    ("event_created", "Eine Veranstaltung wurde veröffentlicht."),
    ("event_changed", "Angaben, Preise, Aktionscodes, gesperrte Plätze oder der Verkaufsstatus wurden geändert."),
    ("event_deleted", "Die Veranstaltung wurde gelöscht."),
    ("phase_created", "Eine Verkaufsphase wurde angelegt."),
    ("phase_changed", "Eine Verkaufsphase oder ihre Listen wurden geändert."),
    ("phase_deleted", "Die Verkaufsphase wurde gelöscht."),
    ("queue_joined", "Personen haben den Warteraum betreten."),
    ("queue_drawn", "Die Reihenfolge der Warteschlange wurde ausgelost."),
    ("queue_admitted", "Personen wurden aus dem Warteraum zum Kauf zugelassen."),
    ("order_opened", "Eine Reservierung hat begonnen."),
    ("order_held", "Alle Plätze der Bestellung sind reserviert."),
    ("order_extended", "Die Reservierung wurde verlängert, oder verkürzt, weil die Veranstaltung früher endet."),
    ("payment_started", "Ein Zahlungsversuch hat begonnen."),
    ("payment_declined", "Die Zahlung wurde abgelehnt."),
    ("payment_in_doubt", "Das Ergebnis der Zahlung ist noch nicht bekannt."),
    ("buyer_must_act", "Der Käufer muss die Zahlung bestätigen, etwa bei seiner Bank."),
    ("order_committed", "Der Verkauf steht fest, und die Zahlung wird eingezogen."),
    ("order_paid", "Die Zahlung ist eingezogen, und die Tickets sind ausgestellt."),
    ("order_booked", "Eine Bestellung wurde bezahlt, oder ihre Tickets, Zahlungen, Buchungen oder Rechnungen haben sich geändert."),
    ("order_corrected", "Namen auf Tickets, Antworten oder die E-Mail-Adresse der Bestellung wurden geändert."),
    ("order_closed", "Die Bestellung ist unbezahlt beendet: storniert, abgelaufen oder fehlgeschlagen."),
    ("refund_started", "Die Erstattung einer ganzen Bestellung hat begonnen."),
    ("order_refunded", "Die ganze Bestellung ist erstattet."),
    ("tickets_refunded", "Einzelne Tickets der Bestellung werden erstattet."),
    ("refund_failed", "Der Zahlungsanbieter hat eine Erstattung nicht ausgeführt."),
    ("credit_added", "Das Guthaben des Käufers ist gestiegen."),
    ("credit_deducted", "Guthaben wurde eingelöst, ausgezahlt oder zurückgenommen."),
    ("tickets_moved", "Tickets haben andere Plätze bekommen."),
    ("seats_held", "Plätze wurden reserviert."),
    ("seats_pinned", "Reservierte Plätze laufen während einer Zahlung nicht ab."),
    ("seats_unpinned", "Reservierte Plätze laufen nach einer erfolglosen Zahlung wieder ab."),
    ("seats_freed", "Reservierte Plätze wurden freigegeben."),
    ("seats_sold", "Plätze wurden verkauft und ihre Tickets ausgestellt."),
    ("sale_revoked", "Verkaufte Plätze sind wieder verfügbar, ihre Tickets sind ungültig."),
    ("seat_returned", "Ein verkaufter Platz ist wieder verfügbar, sein Ticket ist ungültig."),
    ("ticket_on_sale", "Ein Ticket wurde zum Weiterverkauf angeboten."),
    ("ticket_off_sale", "Ein Angebot zum Weiterverkauf wurde entfernt."),
    ("ticket_resold", "Ein angebotenes Ticket wurde weiterverkauft und ist ungültig."),
    ("ticket_offered", "Der Inhaber hat eine Übertragung begonnen."),
    ("ticket_offer_cancelled", "Eine Übertragung wurde abgebrochen."),
    ("ticket_passed_on", "Ein Ticket wurde übertragen."),
    ("ticket_renewed", "Ein Ticket hat einen neuen Code bekommen."),
    ("ticket_used", "Der Inhaber wurde eingelassen."),
    ("ticket_left", "Der Inhaber hat die Veranstaltung verlassen."),
    ("ticket_used_again", "Ein Ticket wurde eingelassen, obwohl es schon gescannt war."),
    ("scan_undone", "Ein Scan wurde rückgängig gemacht. Der Scan selbst ist möglicherweise nie angekommen."),
    ("ticket_imported", "Ein Ticket eines anderen Systems wurde importiert."),
    ("imported_ticket_void", "Ein importiertes Ticket wurde ungültig gemacht."),
];

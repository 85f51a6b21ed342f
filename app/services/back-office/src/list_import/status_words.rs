//! Vocabulary of statuses. Words that systems use in opposite senses (`open`, `closed`, `free`, `transferred`) are
//! absent on purpose.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use charts::formats::{label, words};

use super::content::{has_digit, is_digits, is_listed, tidy};

pub const DATE: &str = "date";
pub const AMOUNT: &str = "amount";
const STATUS_CHARS_MAX: usize = 80;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Word {
    /// Void, in whichever column it occurs.
    Cancelled,
    /// Void as a status, but also common in other columns.
    Void,
    Valid,
    /// Valid with or without a negation, as in `not scanned`.
    Usage,
    Negation,
    /// Leaves the outcome open, as in `partially refunded`.
    Qualifier,
    Filler,
}

#[rustfmt::skip]
const WORDS: &[(Word, &str)] = &[
    (Word::Cancelled, "cancelled canceled refunded void voided invalid invalidated revoked deleted blocked blacklisted unpaid chargeback \
        returned deactivated storniert storno erstattet ruckerstattet zuruckerstattet annulliert ungultig gesperrt geloscht unbezahlt \
        zuruckgegeben abgesagt annule annulee annules rembourse remboursee rembourses invalide supprime supprimee supprimes impaye \
        impayee cancelado cancelada anulado anulada reembolsado reembolsada devuelto devuelta invalido invalida invalidado invalidada \
        bloqueado bloqueada bloque bloquee eliminado impagado geannuleerd terugbetaald gerestitueerd ongeldig geblokkeerd verwijderd \
        onbetaald afgemeld annullato rimborsato cancellations stornos stornierte stornierungen annulees annulations anuladas canceladas \
        geannuleerde annullata annullati rimborsata cancellato cancellata bloccato stornato"),
    (Word::Void, "cancel refund expired pending awaiting waiting waitlist waitlisted wait hold reserved declined rejected denied failed \
        abandoned incomplete inactive disabled draft timeout released exchanged resold reversed withdrawn unconfirmed offen ausstehend \
        abgelaufen verfallen reserviert abgelehnt abgebrochen fehlgeschlagen inaktiv warteliste umgetauscht absage attente expire \
        expiree reserve reservee refuse refusee decline echoue inactif pendiente espera expirado expirada caducado caducada vencido \
        reservado reservada rechazado rechazada fallido inactivo inactiva openstaand afwachting wacht wachtlijst verlopen vervallen \
        gereserveerd afgewezen geweigerd mislukt inactief lost stolen fraud refunds returns regrets absagen verloren gestohlen perdu \
        perdida attesa sospeso scaduto prenotato rifiutato smarrito"),
    (Word::Valid, "valid paid ok active attending going coming complete completed confirmed sold approved accepted issued acquired \
        booked purchased received registered publish success successful succeeded fulfilled comp complimentary bezahlt gezahlt gultig \
        aktiv verkauft bestatigt gebucht gekauft abgeschlossen ausgestellt angemeldet freikarte zugesagt zusage kommt teilnehmend paye \
        payee payes valide validee valable confirme confirmee actif vendu emis regle reglee termine terminee accepte inscrit pagado \
        pagada valido valida confirmado confirmada activo activa vendido vendida emitido emitida completado completada aprobado aprobada \
        aceptado asistira betaald geldig actief bevestigd verkocht voltooid afgerond goedgekeurd aangemeld geboekt komt pagato pagata \
        confermato confermata venduto emesso attivo completato"),
    (Word::Usage, "checked checkedin used unused scanned unscanned redeemed unredeemed attended arrived present show admitted validated \
        printed sent delivered eingecheckt gescannt eingelost benutzt unbenutzt gedruckt versendet scanne composte utilise imprime \
        envoye usado usada usar utilizado utilizada escaneado escaneada validado validada enviado ingecheckt gescand gebruikt ongebruikt \
        verzonden usato utilizzato stampato"),
    (Word::Negation, "not no never be nicht kein keine non pas jamais sin niet geen"),
    (Word::Qualifier, "partial partially partly part requested request teilweise beantragt angefragt partiel partiellement demande \
        parcial parcialmente solicitado gedeeltelijk deels aangevraagd parziale parzialmente"),
    (Word::Filler, "in out yet to is and fully full order ticket payment online cash wc noch vollstandig bar zahlung bestellung encore \
        billet commande paiement pago pedido entrada nog volledig betaling tickets guests list karten billets liste d de entradas lista \
        di pagamento"),
];

static VOCABULARY: LazyLock<BTreeMap<&str, Word>> = LazyLock::new(|| {
    let lists = WORDS.iter();
    lists
        .flat_map(|(kind, words)| words.split(' ').map(|word| (word, *kind)))
        .collect()
});

/// The form in which statuses are compared. It has no comma, and is its own key, so that a query can list it.
pub fn status_key(cell: &str) -> String {
    let text = tidy(cell);
    let words = words(&text);
    let numbers = words.iter().filter(|word| has_digit(word)).count();
    let has_year = words.iter().any(|word| word.len() == 4 && is_digits(word));
    let is_numeric = numbers > 0 && !words.iter().any(|word| VOCABULARY.contains_key(&**word));
    let is_zero = !text.contains(|digit| ('1'..='9').contains(&digit));
    let key = if text.starts_with('#') {
        // `#DIV/0!` is no zero.
        "error".to_owned()
    } else if is_numeric && is_zero {
        "0".to_owned()
    } else if is_numeric && text.contains(',') && text.contains('.') && !has_year {
        AMOUNT.to_owned()
    } else if is_numeric && (numbers > 2 || has_year && words.len() > 2) {
        DATE.to_owned()
    } else if is_numeric && label(&text) == "1" {
        "1".to_owned()
    } else if is_numeric && text.contains(['.', ',']) {
        AMOUNT.to_owned()
    } else if !text.contains(char::is_alphabetic) {
        text.replace(',', ".")
    } else if text.contains('?') {
        // `paid?` is not `paid`.
        words.join(" ") + "?"
    } else if words == ["charged", "back"] {
        "chargeback".to_owned()
    } else {
        words.join(" ")
    };
    limited(&key)
}

fn limited(key: &str) -> String {
    key.chars().take(STATUS_CHARS_MAX).collect::<String>().trim().to_owned()
}

/// As [`status_key`], but different dates and amounts have different keys.
pub fn exact_key(cell: &str) -> String {
    let key = status_key(cell);
    match &*key {
        DATE | AMOUNT => limited(&words(&tidy(cell)).join(" ")),
        _ => key,
    }
}

pub fn is_cancellation(word: &str) -> bool {
    VOCABULARY.get(word) == Some(&Word::Cancelled)
}

/// Reports of transactions have this beside words for returns and exchanges.
pub fn is_sale(key: &str) -> bool {
    is_listed("sale verkauf vente venta verkoop vendita", key)
}

/// As in `can't come`.
pub fn has_negation(text: &str) -> bool {
    let is_negation =
        |word: &String| VOCABULARY.get(&**word) == Some(&Word::Negation) && word != "be" || word == "cannot";
    text.contains("n't") || text.contains("n’t") || words(text).iter().any(is_negation)
}

pub fn mentions_cancellation(key: &str) -> bool {
    key.split(' ').any(is_cancellation)
}

/// Whether a text is a void status and nothing else: `Waiting list`, but not `Waiting for Godot`.
pub fn is_void_phrase(text: &str) -> bool {
    let words = words(text);
    words.iter().all(|word| VOCABULARY.contains_key(&**word)) && is_valid(&words.join(" ")) == Some(false)
}

/// Whether free text, such as `Ada Quill (not paid)`, has a void status in it.
pub fn suggests_void(text: &str) -> bool {
    words(text).iter().any(|word| is_cancellation(word))
        || text.split(['(', ')', ',', ';', ':', '-', '–']).any(is_void_phrase)
}

pub fn yes_or_no(key: &str) -> Option<bool> {
    const YES: &str =
        "yes y true t 1 x ✓ ✔ ☑ ✅ vero ja j wahr oui vrai si verdadero waar sim tak ano igen kylla evet да はい 是";
    const NO: &str = "no n false f 0 ✗ ✘ ☐ ❌ none nein falsch non faux falso nee onwaar nej nei nao nie ne nem ei hayır нет いいえ 否";
    let is_in = |list| is_listed(list, key);
    (is_in(YES) || is_in(NO)).then(|| is_in(YES))
}

/// Whether a status in words is valid. It is so only if all of its words are known.
pub fn is_valid(key: &str) -> Option<bool> {
    let kinds: Vec<_> = key.split(' ').map(|word| VOCABULARY.get(word).copied()).collect();
    let has = |kind| kinds.contains(&Some(kind));
    let is_known = !kinds.contains(&None);
    let found = [Word::Cancelled, Word::Void, Word::Valid, Word::Usage].map(has);
    match (has(Word::Negation), found) {
        _ if has(Word::Qualifier) => None,
        (false, [true, ..] | [_, true, false, false]) => Some(false),
        (true, [false, false, true, false]) => Some(false),
        (false, [_, false, true, _]) | (_, [false, false, false, true]) if is_known => Some(true),
        // `not refunded`, but not `cancelled, not refunded` or `to be refunded`.
        (true, [true, false, false, false]) if kinds.len() == 2 => Some(true),
        _ => None,
    }
}

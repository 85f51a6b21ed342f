//! Vocabulary of column headings. Words are in lower case and without accents. Those for seats are shared with hall
//! plans.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use charts::formats::{SeatColumn, clean, column_words};

use super::status_words::is_cancellation;

/// Longer texts are titles and notes.
const HEADING_BYTES_MAX: usize = 100;
const COMPOUND_PART_BYTES_MIN: usize = 2;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Term {
    Barcode,
    Code,
    Public,
    Ticket,
    Number,
    Id,
    Link,
    Order,
    Payment,
    Status,
    /// A status, or a part of an address.
    State,
    Void,
    Valid,
    Paid,
    Reply,
    Negation,
    Date,
    /// The time at which a row was recorded.
    Timestamp,
    Amount,
    /// An amount that is not paid yet.
    Due,
    Name,
    First,
    Middle,
    Last,
    Holder,
    Buyer,
    Email,
    Address,
    Quantity,
    Companion,
    Adult,
    Child,
    Section,
    Row,
    Seat,
    /// A row in French, a balcony in German.
    Rang,
    Type,
    Label,
    List,
    CheckIn,
    Event,
    /// A subject whose status is not that of the ticket.
    Messaging,
    /// A venue or a season, which can tell events apart.
    Setting,
    /// Known to name neither a ticket nor a person.
    Other,
    /// Can make a ticket void, or mean something else.
    Doubtful,
    Reason,
    Note,
    Filler,
    Unknown,
}

#[rustfmt::skip]
const WORDS: &[(Term, &str)] = &[
    (Term::Barcode, "barcode barcodes bar barre barres barra barras strichcode streepjescode qr ean secret secreto geheim geheimnis \
        scancode streckkod barkod viivakoodi segreto"),
    (Term::Code, "code codes codigo codigos codice kod kode koodi код コード token"),
    (Term::Public, "public publico publique offentliche openbare publieke security securite seguridad sicherheit beveiliging"),
    (Term::Ticket, "ticket tickets eticket billet billets eintrittskarte karte karten freikarten entrada entradas boleto boletos billete \
        biglietto bilhete kaart kaarten kaartje kaartjes vrijkaarten biljett billett bilet lippu билет チケット comps admission invitations \
        invitaciones biglietti ingresso ingressi omaggi"),
    (Term::Number, "number nummer nr no nº n num numero номер serial"),
    (Term::Id, "id uuid guid identifier identifiant identificador key reference ref referenz referencia referentie identificacion \
        identificativo riferimento"),
    (Term::Link, "url link lien enlace"),
    (Term::Order, "order bestellung bestell bestel bestelling booking buchung boeking auftrag commande pedido orden compra purchase \
        reservation reservierung reservering reserva ordine prenotazione acquisto"),
    (Term::Payment, "payment zahlung zahl bezahl paiement reglement pago betaling betaal transaction financial pagamento"),
    (Term::Status, "status zustand statut estatus stav статус validity gultigkeit validite validez geldigheid"),
    (Term::State, "state etat estado stato staat"),
    (Term::Void, "cancel cancellation cancelation refund refunds invalidation stornierung erstattung ruckerstattung annulation \
        remboursement cancelacion anulacion reembolso annulering terugbetaling expired pending offen inactive annullamento rimborso"),
    (Term::Valid, "valid active enabled gultig aktiv valide valable actif valido valida activo activa geldig actief attivo"),
    (Term::Paid, "paid bezahlt gezahlt paye payee regle pagado pagada betaald pagato"),
    (Term::Reply, "rsvp attending coming going confirmed approved zusage zugesagt kommt bestatigt teilnahme confirme confirmado asiste \
        bevestigd komt attend attendance confermato conferma response reply antwort ruckmeldung reponse respuesta antwoord risposta"),
    (Term::Doubtful, "disabled transferred resold exchanged released disputed archived ubertragen transfere transferido overgedragen"),
    (Term::Reason, "reason by grund motif motivo reden"),
    (Term::Negation, "not nicht non niet"),
    (Term::Date, "date time at on am op datum zeit fecha hora heure tijd day tag uhrzeit jour dia dag giorno ora orario"),
    (Term::Amount, "amount betrag montant importe bedrag total importo"),
    (Term::Name, "name names namen nombre nombres nom noms nome naam navn namn 名前 氏名 姓名 nominativo"),
    (Term::First, "first given forename fname vor vorname prenom prenoms voor voornaam pila fornavn fornamn imie jmeno имя battesimo"),
    (Term::Middle, "middle tussenvoegsel tussenvoegsels"),
    (Term::Last, "last family surname lname nachname zuname familienname famille apellido apellidos cognome achternaam familienaam \
        efternavn efternamn etternavn nazwisko prijmeni фамилия"),
    (Term::Holder, "attendee attendees holder guest guests invitee visitor participant participants person persons people who inhaber \
        teilnehmer besucher gast gaste personen wer invite invites titulaire spectateur personne personnes asistente asistentes \
        participante invitado invitados titular persona personas deelnemer bezoeker houder gasten genodigde partecipante partecipanti \
        ospite ospiti invitato invitati intestatario persone"),
    (Term::Buyer, "buyer customer purchaser patron contact invoice billing kaufer kunde kunden besteller kontakt rechnung acheteur \
        payeur client facturation comprador cliente facturacion koper klant factuur acquirente fatturazione"),
    (Term::Email, "email emails mail courriel mel correo"),
    (Term::Address, "address adresse adres direccion city town stadt ort ville ciudad stad woonplaats country land pays pais zip postal \
        postcode plz postleitzahl street straße rue calle straat province provincia indirizzo citta nazione cap"),
    (Term::Quantity, "quantity qty count many pax party anzahl anz menge stuck quantite qte nb nbre cantidad aantal seats platze places \
        plazas plaatsen quantita posti pers tix allocation kontingent"),
    (Term::Companion, "plus companion companions additional extra begleitung begleitungen begleiter begleit accompagnant accompagnants \
        accompagnateur accompagnateurs acompanante acompanantes introduce introducee introducees introduces accompagnatore \
        accompagnatori"),
    (Term::Seat, "sieges asientos butacas"),
    (Term::Rang, "rang"),
    (Term::Type, "type types typ tipo art soort tarif tariff tarifa tarief rate preisart tariffa tipologia"),
    (Term::Type, PRODUCT_WORDS),
    (Term::Label, "label title titel bezeichnung libelle"),
    (Term::List, "list liste lista lijst"),
    (Term::CheckIn, "check checkin checked scan scanned einlass eintritt entry toegang incheck compostage arrived arrival attended used \
        printed eingecheckt gescannt composte ingecheckt gescand"),
    (Term::Messaging, "newsletter marketing subscription membership member marital civil delivery shipping print sms versand druck \
        livraison envio verzend"),
    (Term::Event, "event show performance occasion start veranstaltung vorstellung termin beginn evenement seance representation \
        spectacle debut evento funcion sesion inicio voorstelling auffuhrung spettacolo replica inizio"),
    (Term::Setting, "venue season saison"),
    (Term::Other, "voucher coupon discount promo gutschein rabatt bon cupon vale descuento korting company organisation \
        organization firma entreprise societe empresa bedrijf phone telefon telephone telefono telefoon tax currency language user image \
        format price preis prix precio prijs salutation anrede policy protection insurance deadline fee fees buono sconto azienda \
        prezzo"),
    (Term::Timestamp, "timestamp zeitstempel horodateur tijdstempel created updated modified sold purchased booked erstellt gekauft"),
    (Term::Note, "note notes remark remarks comment comments info memo bemerkung bemerkungen anmerkung anmerkungen notiz notizen \
        kommentar hinweis remarque remarques commentaire commentaires notas observaciones comentario comentarios opmerking opmerkingen \
        commento"),
    (Term::Due, "due balance outstanding owed owing offener restbetrag solde reste saldo openstaand"),
    (Term::Adult, "adults erwachsene adultes adultos volwassenen adulti"),
    (Term::Child, "children kids kinder enfants ninos kinderen bambini"),
    (Term::Filler, "the of for this is has was your what please full display how size unique value data s e in innen and one ones der \
        des ist ihr dein und vollstandiger voller de du d l le la a et votre complet electronique del el y su tu completo electronico \
        van het en je uw volledige di dell della"),
];

/// Some shops sell the ticket types of one event as products, and others whole events.
pub const PRODUCT_WORDS: &str = "product produkt produit producto prodotto item artikel";
/// Words for a part of the audience.
pub const GROUP_WORDS: &str = "table tisch mesa tafel tavolo group gruppe groupe grupo groep gruppo bus";
/// Subjects of columns that neither make a row void nor count guests. They only spare questions, so none has to be
/// here.
const DETAIL_WORDS: &str = "channel kanal canal canale kanaal method methode mode moyen forma modalita provider source seller agent \
    verkaufsstelle gate entrance eingang door puerta porte ingang varco gender geschlecht age alter birth meal menu diet dietary essen \
    allergies shirt wheelchair rollstuhl role rolle funktion fonction cargo position department abteilung outlet publication medium \
    affiliation institution host variation locale kaufdatum vip vente vertriebsweg pk concession ermaßigung reduction riduzione";

static TERMS: LazyLock<BTreeMap<&str, Term>> = LazyLock::new(|| {
    let lists = WORDS.iter();
    lists
        .flat_map(|(term, words)| words.split(' ').map(|word| (word, *term)))
        .collect()
});

/// Whether a heading has one of [`DETAIL_WORDS`] or [`GROUP_WORDS`], also at the end of a compound.
pub fn names_detail(heading: &str) -> bool {
    let known = || DETAIL_WORDS.split(' ').chain(GROUP_WORDS.split(' '));
    let is_known = |word: &String| known().any(|it| word == it || it.len() > 4 && word.ends_with(it));
    column_words(heading).iter().any(is_known)
}

/// The terms of a heading, without filler words.
pub struct Terms(Vec<Term>);

impl Terms {
    pub fn of(heading: &str) -> Self {
        if heading.len() > HEADING_BYTES_MAX {
            return Self(vec![Term::Unknown]);
        }
        // Alone, it is the Italian for a date. In `QR data`, it is a filler.
        if heading.eq_ignore_ascii_case("data") {
            return Self(vec![Term::Date]);
        }
        let heading = clean(heading).replace('#', " number ").replace("+1", " plus ");
        // Brackets have hints, as in `Paid (yes/no)`, unless they name the subject, as in `Name (buyer)`.
        let (main, hint) = heading.split_once(['(', '[']).unwrap_or((&heading, ""));
        let terms = |text| column_words(text).into_iter().flat_map(|word| of_word(&word));
        let is_subject = |term: &Term| {
            matches!(
                term,
                Term::Holder
                    | Term::Buyer
                    | Term::Order
                    | Term::Event
                    | Term::Setting
                    | Term::Other
                    | Term::First
                    | Term::Last
            )
        };
        let all = terms(main).chain(terms(hint).filter(is_subject));
        Self(all.filter(|term| *term != Term::Filler).collect())
    }

    pub fn has(&self, term: Term) -> bool {
        self.0.contains(&term)
    }

    /// Whether the column can tell the events or dates of a season's export apart.
    pub fn names_event(&self) -> bool {
        self.is(Term::Event, &[Term::Name, Term::Label, Term::Date, Term::Id]) || self.is_bare_date()
    }

    /// Whether only the cells can tell what the column is about.
    pub fn is_unknown(&self) -> bool {
        self.is(Term::Unknown, &[Term::Date, Term::Amount, Term::Ticket])
    }

    /// `Date` can be that of the event or of the order.
    pub fn is_bare_date(&self) -> bool {
        self.is(Term::Date, &[Term::Ticket, Term::Valid])
    }

    pub fn has_any(&self, terms: &[Term]) -> bool {
        terms.iter().any(|term| self.has(*term))
    }

    /// Whether the heading has `term`, and otherwise only terms of `beside`.
    pub fn is(&self, term: Term, beside: &[Term]) -> bool {
        self.has(term) && self.0.iter().all(|it| *it == term || beside.contains(it))
    }
}

/// German and Dutch join words, sometimes with an `s`: `Zahlungsstatus`, `Stoelnummer`.
fn of_word(word: &str) -> Vec<Term> {
    if let Some(term) = known(word) {
        return vec![term];
    }
    let part = |text: &str| known(text).filter(|_| text.len() >= COMPOUND_PART_BYTES_MIN);
    let compound = word.char_indices().rev().find_map(|(at, _)| {
        let (first, second) = word.split_at(at);
        let first = part(first).or_else(|| part(first.strip_suffix('s')?))?;
        // With short filler words, many names would be compounds.
        let second = part(second).filter(|term| *term != Term::Filler)?;
        Some(vec![first, second])
    });
    compound.unwrap_or_else(|| {
        if word.ends_with("status") {
            vec![Term::Unknown, Term::Status]
        } else {
            vec![Term::Unknown]
        }
    })
}

fn known(word: &str) -> Option<Term> {
    let of_seat = || {
        SeatColumn::of(word).map(|column| match column {
            SeatColumn::Block => Term::Section,
            SeatColumn::Row => Term::Row,
            SeatColumn::Seat => Term::Seat,
            SeatColumn::Category => Term::Type,
        })
    };
    let term = TERMS.get(word).copied().or_else(of_seat);
    term.or_else(|| is_cancellation(word).then_some(Term::Void))
}

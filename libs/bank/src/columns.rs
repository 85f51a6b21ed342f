//! Headings of the tables that banks export, in English, German, French, Spanish, Dutch and Italian.
//!
//! The ids of entries that were imported without a mapping depend on these headings, so the list must not change. Other
//! headings only get a proposal (`proposal.rs`).

use std::collections::BTreeMap;

use unicode_normalization::UnicodeNormalization;

use crate::values::currency_in;

/// Columns that can have a meaning.
pub(crate) const COLUMNS_MAX: usize = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Column {
    Date,
    Amount,
    Debit,
    Credit,
    /// Says whether an amount without a sign is a debit.
    Direction,
    Currency,
    Status,
    Text,
    /// The other party, in either direction.
    Name,
    Payer,
    Payee,
    Iban,
    OwnAccount,
}

impl Column {
    /// The meanings that a mapping can have, with their names in the API, which are also stored.
    pub const CHOICES: [(Self, &str); 12] = [
        (Self::Date, "date"),
        (Self::Amount, "amount"),
        (Self::Direction, "direction"),
        (Self::Credit, "money_in"),
        (Self::Debit, "money_out"),
        (Self::Text, "reference"),
        (Self::Payer, "payer"),
        (Self::Payee, "payee"),
        (Self::Iban, "iban"),
        (Self::Currency, "currency"),
        (Self::Status, "status"),
        (Self::OwnAccount, "own_account"),
    ];

    pub fn name(self) -> &'static str {
        let found = Self::CHOICES.iter().find(|it| it.0 == self);
        found.map_or("payer", |it| it.1)
    }
}

/// Headings as [`key`] writes them. Of several columns with one meaning, that with the earlier heading counts.
const HEADINGS: [(Column, &str); 13] = [
    (
        Column::Date,
        "bookingdate bookedat postingdate posteddate completeddate buchungstag buchungsdatum buchung datecomptable \
        datedecomptabilisation dateoperation datedoperation datedeloperation fechacontable fechaoperacion fechadeoperacion boekdatum \
        boekingsdatum datacontabile dataoperazione transactiondate dateprocessed created date datum fecha data valuedate valutadatum wertstellung \
        datedevaleur fechavalor",
    ),
    (
        Column::Amount,
        "amount creditdebitamount transactionamount betrag buchungsbetrag umsatz montant importe bedrag \
        transactiebedrag importo",
    ),
    (
        Column::Debit,
        "debit debitamount paidout moneyout withdrawals soll belastung lastschrift ausgang debe cargo debito debet af \
        addebiti uscite",
    ),
    (
        Column::Credit,
        "credit creditamount paidin moneyin deposits haben gutschrift eingang haber abono credito bij accrediti entrate",
    ),
    (
        Column::Direction,
        "debitcredit creditdebit creditdebitindicator cd dc drcr crdr sollhaben sollhabenkennzeichen sh afbij sens",
    ),
    (
        Column::Currency,
        "currency ccy wahrung waehrung buchungswahrung devise moneda divisa munt muntsoort",
    ),
    (Column::Status, "status state info statut etat estado stato"),
    (
        Column::Text,
        "reference paymentreference remittanceinformation description transactiondescription details memo message \
        narrative purpose text verwendungszweck buchungstext zahlungsreferenz referenz kundenreferenz kundenreferenzendtoend \
        mitteilung beschreibung avisierungstext umsatztext libelle libelleoperation libelledeloperation motif communication \
        informationscomplementaires concepto referencia descripcion observaciones omschrijving mededeling mededelingen \
        vrijemededeling gestructureerdemededeling betalingskenmerk causale descrizione descrizioneoperazione",
    ),
    (
        Column::Name,
        "counterpartyname partnername namezahlungsbeteiligter begunstigterzahlungspflichtiger \
        beguenstigterzahlungspflichtiger begunstigterauftraggeber auftraggeberempfanger auftraggeberbegunstigter \
        nomdelacontrepartie naamtegenpartij naamomschrijving name nom nombre naam nome counterparty contrepartie tiers",
    ),
    (
        Column::Payer,
        "payer payername sender zahlungspflichtiger auftraggeber emetteur ordenante ordinante",
    ),
    (
        Column::Payee,
        "payee payeename beneficiary zahlungsempfanger empfanger beneficiaire beneficiario",
    ),
    (
        Column::Iban,
        "counterpartyiban partneriban payeriban ibanzahlungsbeteiligter kontonummeriban ibankontonummer gegenkonto \
        comptecontrepartie tegenrekening tegenrekeningibanbban rekeningnummertegenpartij counterpartyaccount counterparty iban \
        kontonummer",
    ),
    (
        Column::OwnAccount,
        "ibanauftragskonto ibanauftraggeberkonto auftragskonto account accountiban ibanbban rekening \
        rekeningnummer compte numerodecompte cuenta",
    ),
];

const CURRENCIES: &str = "eur chf gbp usd dkk sek nok pln czk huf ron";

pub(crate) fn is_listed(list: &str, key: &str) -> bool {
    list.split(' ').any(|it| it == key)
}

/// Small letters without accents, and the currency that the text names.
pub(crate) fn key(text: &str) -> (String, Option<String>) {
    let text: String = text.chars().take(60).collect();
    let text = text.replace('€', " eur ").replace('£', " gbp ").to_lowercase();
    let (mut key, mut currency) = (String::new(), None);
    for word in text.split(|it: char| !it.is_alphabetic()) {
        match word {
            "in" | "en" if key != "paid" && key != "money" => {}
            "euro" | "euros" => currency = Some("EUR".to_owned()),
            _ if is_listed(CURRENCIES, word) => currency = Some(word.to_uppercase()),
            _ => key.extend(word.nfd().filter(char::is_ascii_lowercase)),
        }
    }
    (key, currency)
}

/// The columns of a header.
#[derive(Clone)]
pub(crate) struct Header {
    /// Meaning, rank of the heading, and position.
    columns: Vec<(Column, usize, usize)>,
    /// From a heading such as `Amount (EUR)`.
    pub currency: Option<String>,
}

impl Header {
    pub fn of<'a>(cells: impl Iterator<Item = &'a str>) -> Self {
        let (mut columns, mut currency) = (Vec::new(), None);
        for (position, cell) in cells.enumerate().take(COLUMNS_MAX) {
            let (key, named) = key(cell);
            // Counterparties never come first.
            let key = if position == 0 && key == "iban" {
                "accountiban"
            } else {
                &key
            };
            for (column, headings) in HEADINGS {
                let Some(rank) = headings.split(' ').position(|it| it == key) else {
                    continue;
                };
                columns.push((column, rank, position));
                if matches!(column, Column::Amount | Column::Credit) {
                    currency = currency.or(named.clone());
                }
            }
        }
        Self { columns, currency }
    }

    pub fn mapped(columns: &BTreeMap<usize, Column>, headings: &[String]) -> Self {
        let amounts = columns.iter();
        let mut amounts = amounts.filter(|(_, it)| matches!(it, Column::Amount | Column::Credit));
        Self {
            currency: amounts.find_map(|(at, _)| currency_in(headings.get(*at)?)),
            columns: columns.iter().map(|(at, it)| (*it, 0, *at)).collect(),
        }
    }

    /// All meanings with their positions, the better headings first.
    pub fn ranked(&self) -> Vec<(Column, usize)> {
        let mut columns = self.columns.clone();
        columns.sort_by_key(|it| it.1);
        columns.into_iter().map(|it| (it.0, it.2)).collect()
    }

    /// Whether a column is used, unlike the second of two with the same meaning.
    pub fn is_read(&self, position: usize) -> bool {
        let mut meanings = self.columns.iter().filter(|it| it.2 == position);
        meanings.any(|it| it.0 == Column::Text || self.best(it.0) == Some(position))
    }

    /// 0 unless it has the columns that a statement needs.
    pub fn rating(&self) -> usize {
        let has = |column| self.best(column).is_some();
        if has(Column::Date) && has(Column::Text) && (has(Column::Amount) || has(Column::Credit)) {
            self.columns.len()
        } else {
            0
        }
    }

    pub fn best(&self, column: Column) -> Option<usize> {
        let found = self.columns.iter().filter(|it| it.0 == column);
        found.min_by_key(|it| it.1).map(|it| it.2)
    }

    pub fn is_known(&self, position: usize) -> bool {
        self.columns.iter().any(|it| it.2 == position)
    }

    /// From left to right.
    pub fn all(&self, column: Column) -> impl Iterator<Item = usize> {
        let found = self.columns.iter().filter(move |it| it.0 == column);
        found.map(|it| it.2)
    }
}

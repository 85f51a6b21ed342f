//! Reader of CAMT.053 (ISO 20022). Versions 02 and 08 differ in a few paths, and both are accepted everywhere.

use quick_xml::escape::resolve_predefined_entity;
use quick_xml::events::{BytesRef, BytesStart, Event};
use spreadsheets::{ITEM_BYTES_MAX, ReadError, Xml, at_most};

use crate::Iban;
use crate::statement::{
    Amount, Budget, Entry, Statement, StatementError, TEXT_BYTES_MAX, TEXT_CHARS_MAX, add, damaged, invalid, shortened,
};

const STATEMENT: &str = "/BkToCstmrStmt/Stmt";
const PATH_BYTES_MAX: usize = 500;
/// What is kept of an invalid currency, for the error.
const CURRENCY_CHARS_MAX: usize = 40;
const ELEMENT_BYTES: &str = "bytes in one element";
/// Placeholders for a reference.
const ABSENT: [&str; 3] = ["NOTPROVIDED", "NONREF", "NOTAVAILABLE"];

/// The fields that `Ntry` and `TxDtls` share, as they are written.
#[derive(Default)]
struct Part {
    amount: String,
    currency: String,
    direction: String,
    bank_id: String,
    is_reversal: bool,
    text: String,
    /// The bank's description. It stands in for missing remittance information.
    note: String,
    end_to_end_id: String,
    /// Name and IBAN.
    debtor: (String, String),
    creditor: (String, String),
}

#[derive(Default)]
struct RawEntry {
    own: Part,
    status: String,
    booked_on: String,
    value_on: String,
    transactions: Vec<Part>,
    /// Of the texts in `transactions`.
    text_bytes: usize,
}

#[derive(Default)]
struct Reader {
    statement: Statement,
    entry: RawEntry,
    transaction: Part,
    /// Entries that have ended.
    count: u64,
}

/// Adds the statements of a document. Other messages have none.
pub(crate) fn read(xml: &str, budget: &mut Budget, all: &mut Vec<Statement>) -> Result<(), StatementError> {
    let mut events = Xml::new(xml.as_bytes());
    let (mut path, mut text, mut currency) = (String::new(), String::new(), String::new());
    let mut reader = Reader::default();
    while let Some(item) = events.read().map_err(unreadable)? {
        match item.event {
            Event::Start(tag) => {
                path.push('/');
                path += tag.local_name().as_ref();
                if path.len() > PATH_BYTES_MAX {
                    return Err(damaged("its elements are nested too deeply"));
                }
                currency = currency_of(&tag)?;
                text.clear();
            }
            Event::Text(part) => text += &part,
            Event::CData(part) => text += &part,
            Event::GeneralRef(name) => text += &resolve(&name)?,
            Event::DocType(_) => return Err(StatementError::Entities),
            Event::End(_) => {
                match path.split_once(STATEMENT) {
                    Some((_, "")) => add(all, reader.end_statement()?)?,
                    Some((_, inner)) => {
                        reader.end(inner, shortened(&text, TEXT_CHARS_MAX), &currency, budget)?;
                    }
                    None => {}
                }
                path.truncate(path.rfind('/').unwrap_or(0));
                text.clear();
            }
            _ => {}
        }
        at_most(ELEMENT_BYTES, text.len(), ITEM_BYTES_MAX)?;
    }
    Ok(())
}

fn unreadable(error: ReadError) -> StatementError {
    match error {
        ReadError::FileTooLarge { max, .. } => StatementError::TooLarge {
            what: ELEMENT_BYTES.to_owned(),
            max,
        },
        other => other.into(),
    }
}

fn currency_of(tag: &BytesStart<'_>) -> Result<String, StatementError> {
    let attribute = tag.try_get_attribute("Ccy").map_err(damaged)?;
    Ok(attribute.map_or(String::new(), |it| it.value.chars().take(CURRENCY_CHARS_MAX).collect()))
}

/// Only characters and the five entities of XML itself.
fn resolve(name: &BytesRef<'_>) -> Result<String, StatementError> {
    if let Some(character) = name.resolve_char_ref().map_err(damaged)? {
        return Ok(character.into());
    }
    let text = resolve_predefined_entity(name);
    text.map(str::to_owned).ok_or(StatementError::Entities)
}

fn append(text: &mut String, more: &str) {
    if text.len() < 4 * TEXT_CHARS_MAX {
        text.push(' ');
        text.push_str(more);
    }
}

impl Reader {
    fn end_statement(&mut self) -> Result<Statement, StatementError> {
        if self.statement.account.is_empty() {
            Err(damaged("a statement names no account"))
        } else {
            Ok(std::mem::take(&mut self.statement))
        }
    }

    /// Handles the end of an element. `path` begins below the statement.
    fn end(&mut self, path: &str, text: String, currency: &str, budget: &mut Budget) -> Result<(), StatementError> {
        let entry = &mut self.entry;
        match path {
            "/Acct/Id/IBAN" | "/Acct/Id/Othr/Id" => self.statement.account = text,
            "/Ntry/Sts" | "/Ntry/Sts/Cd" | "/Ntry/Sts/Prtry" => {
                if entry.status.len() < TEXT_CHARS_MAX {
                    entry.status += &text;
                }
            }
            "/Ntry/BookgDt/Dt" | "/Ntry/BookgDt/DtTm" => entry.booked_on = text,
            "/Ntry/ValDt/Dt" | "/Ntry/ValDt/DtTm" => entry.value_on = text,
            "/Ntry/NtryDtls/TxDtls" => {
                budget.take()?;
                entry.text_bytes += self.transaction.text_bytes();
                at_most("bytes of text", entry.text_bytes, TEXT_BYTES_MAX)?;
                entry.transactions.push(std::mem::take(&mut self.transaction));
            }
            "/Ntry" => {
                if entry.transactions.is_empty() {
                    budget.take()?;
                }
                self.count += 1;
                std::mem::take(entry).add_to(&mut self.statement, self.count, budget)?;
            }
            _ => match (path.strip_prefix("/Ntry/NtryDtls/TxDtls/"), path.strip_prefix("/Ntry/")) {
                (Some(field), _) => self.transaction.set(field, text, currency),
                (None, Some(field)) => entry.own.set(field, text, currency),
                (None, None) => {}
            },
        }
        Ok(())
    }
}

impl Part {
    fn text_bytes(&self) -> usize {
        let (debtor, creditor) = (&self.debtor, &self.creditor);
        let texts = [&self.text, &self.note, &self.bank_id, &self.end_to_end_id];
        let parties = [&debtor.0, &debtor.1, &creditor.0, &creditor.1];
        let others = [&self.amount, &self.currency, &self.direction];
        let all = texts.into_iter().chain(parties).chain(others);
        all.map(String::len).sum()
    }

    fn set(&mut self, field: &str, text: String, currency: &str) {
        match field {
            // `Amt` comes first, and is what was booked.
            "Amt" | "AmtDtls/TxAmt/Amt" if self.amount.is_empty() => {
                (self.amount, self.currency) = (text, currency.to_owned());
            }
            "CdtDbtInd" => self.direction = text,
            "RvslInd" => self.is_reversal |= text == "true" || text == "1",
            "RtrInf" => self.is_reversal = true,
            "BkTxCd/Domn/Fmly/SubFmlyCd" => self.is_reversal |= text == "RRTN",
            _ if ABSENT.contains(&text.as_str()) => {}
            "AcctSvcrRef" | "Refs/AcctSvcrRef" => self.bank_id = text,
            "Refs/EndToEndId" => self.end_to_end_id = text,
            "RmtInf/Ustrd" | "RmtInf/Strd/CdtrRefInf/Ref" | "RmtInf/Strd/AddtlRmtInf" => {
                append(&mut self.text, &text);
            }
            "AddtlNtryInf" | "AddtlTxInf" => self.note = text,
            "RltdPties/Dbtr/Nm" | "RltdPties/Dbtr/Pty/Nm" => self.debtor.0 = text,
            "RltdPties/DbtrAcct/Id/IBAN" => self.debtor.1 = text,
            "RltdPties/Cdtr/Nm" | "RltdPties/Cdtr/Pty/Nm" => self.creditor.0 = text,
            "RltdPties/CdtrAcct/Id/IBAN" => self.creditor.1 = text,
            _ => {}
        }
    }

    /// A transaction without a direction has that of its entry.
    fn signed_amount(&self, entry: &Self) -> Option<Amount> {
        let (whole, fraction) = self.amount.split_once('.').unwrap_or((&self.amount, ""));
        let Amount(amount) = Amount::of_digits(whole, fraction)?;
        match [&self.direction, &entry.direction]
            .into_iter()
            .find(|it| !it.is_empty())?
            .as_str()
        {
            "CRDT" => Some(Amount(amount)),
            "DBIT" => Some(Amount(-amount)),
            _ => None,
        }
    }

    /// `entry` with the details of this transaction.
    fn describe(&self, entry: &Entry, amount: Amount, account: &str) -> Entry {
        let is_reversal = entry.is_reversal || self.is_reversal;
        let mut parties = [&self.debtor, &self.creditor];
        // In a reversal, most banks keep the roles of the original transaction.
        if (amount.0 < 0) != is_reversal {
            parties.reverse();
        }
        let is_other = |(name, iban): &&(String, String)| iban != account && name.len() + iban.len() > 0;
        let party = parties.into_iter().take(1 + usize::from(is_reversal)).find(is_other);
        let (name, iban) = party.cloned().unwrap_or_default();
        let mut texts = [&self.text, &self.note, &entry.text].into_iter();
        let text = texts.find(|it| !it.trim().is_empty()).map_or("", String::as_str);
        let bank_id = if self.bank_id.is_empty() {
            &entry.bank_id
        } else {
            &self.bank_id
        };
        Entry {
            date: entry.date,
            amount,
            currency: entry.currency.clone(),
            is_reversal,
            bank_id: bank_id.clone(),
            name,
            iban: Iban::parse(&iban),
            text: shortened(&format!("{text} {}", self.end_to_end_id), TEXT_CHARS_MAX),
        }
    }
}

impl RawEntry {
    fn add_to(self, statement: &mut Statement, number: u64, budget: &mut Budget) -> Result<(), StatementError> {
        let wrong = |what, value: &str| invalid("entry", number, what, value);
        let (own, transactions) = (&self.own, &self.transactions);
        match self.status.as_str() {
            "BOOK" => {}
            "" => return Err(wrong("status", "")),
            _ => {
                statement.pending += transactions.len().max(1);
                return Ok(());
            }
        }
        let date = if self.booked_on.is_empty() {
            &self.value_on
        } else {
            &self.booked_on
        };
        let day = date.get(..10).and_then(|day| day.parse().ok());
        let amount = own.signed_amount(own);
        if own.currency.len() != 3 || !own.currency.bytes().all(|it| it.is_ascii_uppercase()) {
            return Err(wrong("currency", &own.currency));
        }
        let mut entry = Entry {
            date: day.ok_or_else(|| wrong("date", date))?,
            amount: amount.ok_or_else(|| wrong("amount", &format!("{} {}", own.amount, own.direction)))?,
            currency: own.currency.clone(),
            is_reversal: own.is_reversal,
            bank_id: shortened(&own.bank_id, 70),
            text: own.note.clone(),
            ..Entry::default()
        };
        let amounts = transactions.iter();
        let amounts = amounts.map(|it| it.signed_amount(own).filter(|_| it.currency == own.currency));
        let amounts = amounts.collect::<Option<Vec<Amount>>>().unwrap_or_default();
        let sum: i128 = amounts.iter().map(|it| i128::from(it.0)).sum();
        let (account, entries) = (&statement.account, &mut statement.entries);
        match &transactions[..] {
            // Charges and exchange rates can make its amount differ from the booked one.
            [only] => {
                let mut read = only.describe(&entry, entry.amount, account);
                // Without a remittance text, the reference can be in either note. Release 0.6 has read only the
                // transaction's.
                let is_blank = |text: &str| text.trim().is_empty();
                if is_blank(&only.text) && !is_blank(&only.note) && !is_blank(&entry.text) {
                    let earlier = vec![budget.keep(read.clone())?];
                    statement.earlier.insert(entries.len(), earlier);
                    read.text = shortened(&format!("{} {}", read.text, entry.text), TEXT_CHARS_MAX);
                }
                entries.push(budget.keep(read)?);
            }
            [_, ..] if sum == entry.amount.0.into() && !amounts.is_empty() => {
                // The description of a batch is not that of its transactions.
                entry.text.clear();
                for (part, amount) in transactions.iter().zip(amounts) {
                    entries.push(budget.keep(part.describe(&entry, amount, account))?);
                }
            }
            // A batch that does not add up stays one entry, without a payer.
            _ => {
                transactions.iter().for_each(|it| append(&mut entry.text, &it.text));
                entry.text = shortened(&entry.text, TEXT_CHARS_MAX);
                entries.push(budget.keep(entry)?);
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The counts begin one byte below the limit, because reading so much text takes an unoptimized build half a
    /// minute.
    #[test]
    fn the_texts_of_all_entries_and_those_of_a_batch_are_limited() {
        let statement = |details: &str| {
            let xml = format!(
                r#"<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>1</IBAN></Id></Acct><Ntry><Amt Ccy="EUR">2</Amt><Sts>BOOK</Sts>
                <CdtDbtInd>CRDT</CdtDbtInd><BookgDt><Dt>2027-03-12</Dt></BookgDt>{details}</Ntry></Stmt></BkToCstmrStmt></Document>"#
            );
            let (mut budget, text) = (Budget::default(), "a".repeat(TEXT_BYTES_MAX - 1));
            budget.keep(Entry {
                text,
                ..Entry::default()
            })?;
            read(&xml, &mut budget, &mut Vec::new())
        };
        let batch = |amounts: &[u8]| {
            let part =
                |amount| format!(r#"<TxDtls><Amt Ccy="EUR">{amount}</Amt><RmtInf><Ustrd>ab</Ustrd></RmtInf></TxDtls>"#);
            format!("<NtryDtls>{}</NtryDtls>", String::from_iter(amounts.iter().map(part)))
        };
        let too_large = Err(StatementError::TooLarge {
            what: "bytes of text".to_owned(),
            max: TEXT_BYTES_MAX,
        });
        assert_eq!(statement("<AddtlNtryInf>a</AddtlNtryInf>"), Ok(()));
        for amounts in [&[2][..], &[1, 1], &[1, 2]] {
            assert_eq!(statement(&batch(amounts)), too_large, "{amounts:?}");
        }

        let mut reader = Reader::default();
        reader.entry.text_bytes = TEXT_BYTES_MAX - 1;
        reader.transaction.creditor.0 = "ab".to_owned();
        let ended = reader.end("/Ntry/NtryDtls/TxDtls", String::new(), "", &mut Budget::default());
        assert_eq!(ended, too_large);
    }
}

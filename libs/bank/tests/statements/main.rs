//! Goal: statements of all supported forms give the same entries, and whatever is doubtful is refused.

mod tables;

use std::io::{Cursor, Write};

use bank::{Iban, StatementError, read_statements};

const OWN: &str = "DE89370400440532013000";
const PAYER: &str = "DE02120300000000202051";

fn transaction(amount: &str, party: &str, text: &str) -> String {
    format!(
        r#"<TxDtls><Refs><EndToEndId>NOTPROVIDED</EndToEndId></Refs><AmtDtls><TxAmt><Amt Ccy="EUR">{amount}</Amt></TxAmt></AmtDtls>
        <RltdPties><Dbtr>{party}</Dbtr><DbtrAcct><Id><IBAN>{PAYER}</IBAN></Id></DbtrAcct></RltdPties>
        <RmtInf><Ustrd>{text}</Ustrd></RmtInf></TxDtls>"#
    )
}

fn camt(version: u8) -> String {
    let (party, status) = match version {
        2 => ("<Nm>M&#252;ller &amp; Co</Nm>", ["BOOK", "PDNG"]),
        _ => (
            "<Pty><Nm>Müller &amp; Co</Nm></Pty>",
            ["<Cd>BOOK</Cd>", "<Cd>PDNG</Cd>"],
        ),
    };
    let entry = |amount: &str, marks: &str, status: &str, parts: &[(&str, &str)]| {
        let details: String = parts
            .iter()
            .map(|(amount, text)| transaction(amount, party, text))
            .collect();
        format!(
            r#"<Ntry><Amt Ccy="EUR">{amount}</Amt>{marks}<Sts>{status}</Sts><BookgDt><Dt>2027-03-12</Dt></BookgDt>
            <NtryDtls>{details}</NtryDtls></Ntry>"#
        )
    };
    let credit = "<CdtDbtInd>CRDT</CdtDbtInd>";
    let reversal = "<CdtDbtInd>DBIT</CdtDbtInd><RvslInd>true</RvslInd>";
    let entries = [
        entry("1250.5", credit, status[0], &[("1200", "one"), ("50.50", "two")]),
        entry("9.00", credit, status[1], &[("9.00", "pending")]),
        entry("50.50", reversal, status[0], &[("50.50", "two")]),
        entry("29.00", credit, status[0], &[("10", "a"), ("20", "b")]),
    ];
    format!(
        r#"<?xml version="1.0"?><Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.0{version}"><BkToCstmrStmt><Stmt>
        <Acct><Id><IBAN>{OWN}</IBAN></Id></Acct>{}</Stmt></BkToCstmrStmt></Document>"#,
        entries.concat()
    )
}

fn zipped(files: &[&[u8]]) -> Vec<u8> {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    for (number, file) in files.iter().enumerate() {
        let options = zip::write::SimpleFileOptions::default();
        zip.start_file(number.to_string(), options).expect("a new name");
        zip.write_all(file).expect("memory");
    }
    zip.finish().expect("memory").into_inner()
}

fn tables() -> [Vec<u8>; 4] {
    let german = format!(
        "Konto:;{OWN}\r\n\r\nBuchungstag;Name Zahlungsbeteiligter;IBAN Zahlungsbeteiligter;Verwendungszweck;Betrag (EUR);Info\r\n\
        12.03.27;Müller;{PAYER};one;1.200;Umsatz gebucht\r\n12.03.27;Müller;{PAYER};two;-50,50;\r\n\
        13.03.27;Müller;{PAYER};x;9,00;Umsatz vorgemerkt\r\n13.03.27;;;Endsaldo;1.149,50;\r\n"
    );
    let french = format!(
        "IBAN {OWN}\nDate d'opération;Libellé;Nom;IBAN;Débit euros;Crédit euros\n12/03/2027;one;Müller;{PAYER};;1 200,00\n\
        12/03/2027;two;Müller;{PAYER};50,50;\n;x;Müller;{PAYER};;9,00\nTotal;;;;50,50;1 200,00\n"
    );
    let dutch = format!(
        "Datum,Naam / Omschrijving,Rekening,Tegenrekening,Af Bij,Bedrag (EUR),Mededelingen,Status\n\
        20270312,Müller,{OWN},{PAYER},Bij,\"1200,00\",one,\n20270312,Müller,{OWN},{PAYER},Af,\"50,50\",two,\n\
        20270313,Müller,{OWN},{PAYER},Bij,9,x,In behandeling\n"
    );
    let english = format!(
        "Account\tDate\tPayer\tIBAN\tReference\tPaid in\tPaid out\tCurrency\n{OWN}\t12 Mar 2027\tMüller\t{PAYER}\tone\t1,200.00\t\tEUR\n\
        {OWN}\t2027-03-12 10:00\tMüller\t{PAYER}\ttwo\t\t50.5\tEUR\n{OWN}\tPending\tMüller\t{PAYER}\tx\t9\t\tEUR\n"
    );
    let latin_1 = german.chars().map(|it| it as u8).collect();
    let utf_16 = english.encode_utf16().flat_map(u16::to_le_bytes).collect();
    [latin_1, french.into(), dutch.into(), utf_16]
}

/// Each entry as a line, and the number of pending ones.
fn lines(file: &[u8]) -> (Vec<String>, usize) {
    let (mut lines, mut pending) = (Vec::new(), 0);
    for statement in read_statements(file).expect("a statement") {
        let is_of = |iban| statement.can_be_of(&Iban::parse(iban).expect("an IBAN"));
        assert!(is_of(OWN) && (!is_of(PAYER) || statement.entries.is_empty()));
        pending += statement.pending;
        for it in statement.entries {
            assert_eq!((it.date.to_string(), &*it.currency), ("2027-03-12".into(), "EUR"));
            assert_eq!(it.iban, Iban::parse(PAYER).filter(|_| !it.name.is_empty()));
            let (cents, mark) = (it.amount.0 / 1_000, if it.is_reversal { " reversal" } else { "" });
            lines.push(format!("{cents} {}: {}{mark}", it.name, it.text));
        }
    }
    (lines, pending)
}

#[test]
fn all_forms_of_a_statement_are_read() {
    let expected = [
        "120000 Müller & Co: one",
        "5050 Müller & Co: two",
        "-5050 Müller & Co: two reversal",
        "2900 : a b",
    ];
    let expected = expected.map(String::from).to_vec();
    for version in [2, 8] {
        assert_eq!(lines(camt(version).as_bytes()), (expected.clone(), 1));
    }
    let both = zipped(&[camt(2).as_bytes(), b"%PDF-1.7", camt(8).as_bytes()]);
    assert_eq!(lines(&both), ([expected.clone(), expected].concat(), 2));
    let unsigned =
        format!("Account,Date,D/C,Amount,Memo\n532013000,12.03.2027,DEBIT,€5,a\n{OWN},12.03.2027,C,€6,debit");
    assert_eq!(lines(unsigned.as_bytes()).0, ["-500 : a", "600 : debit"]);
    let sibling = read_statements(
        unsigned
            .replace("532013000,12.03.2027,D", "5320130,12.03.2027,D")
            .as_bytes(),
    );
    let own = Iban::parse(OWN).expect("an IBAN");
    assert!(!sibling.expect("a table").iter().all(|it| it.can_be_of(&own)));
    for table in tables() {
        let expected = ["120000 Müller: one", "-5050 Müller: two"].map(String::from);
        assert_eq!(lines(&table), (expected.to_vec(), 1));
    }
}

#[test]
fn doubtful_files_are_refused_with_their_cause() {
    let (xml, header) = (camt(2), "Date;Amount;Reference\n");
    let table = |line: &str| format!("{header}{line}").into_bytes();
    let declared = xml.replace("<Document", "<!DOCTYPE d [<!ENTITY a \"b\">]><Document");
    let cases: [(Vec<u8>, &str); 12] = [
        (declared.into(), "document type"),
        (xml.replace("&amp;", "&a;").into(), "entity"),
        (xml.replace("</Document>", "").into(), "incomplete"),
        (xml.replace("BkToCstmrStmt", "BkToCstmrAcctRpt").into(), "no CAMT.053"),
        (xml.replace("1250.5", "1250,5").into(), "entry 1: `1250,5 CRDT`"),
        ("<a>".repeat(1_000).into(), "nested"),
        (zipped(&[&vec![b' '; 8 << 20]]), "bytes after unpacking"),
        (b"Date;Amount\n12.03.2027;1,00".into(), "no line names"),
        (table("12.03.2027;1.234;x"), "line 2: `1.234`"),
        (table("12.03.2027;12,3,4;x"), "line 2: `12,3,4`"),
        (table("03/13/2027;1;x"), "line 2: `03/13/2027`"),
        (
            xml.replace("<TxDtls>", &"<TxDtls/>".repeat(50_001)).into(),
            "50000 transactions",
        ),
    ];
    for (file, cause) in cases {
        let error = read_statements(&file).expect_err(cause).to_string();
        assert!(error.contains(cause), "{error}");
    }
    assert_eq!(read_statements(b""), Err(StatementError::NoHeader));
}

#[test]
fn changed_statements_are_refused_or_read() {
    let mut valid = vec![camt(2).into(), camt(8).into(), zipped(&[camt(8).as_bytes()])];
    valid.extend(tables());
    test_changes::try_changed("statements", &valid, |file| {
        for entry in read_statements(&file).into_iter().flatten().flat_map(|it| it.entries) {
            assert!(entry.amount.0.unsigned_abs() < 10u64.pow(18));
            assert!(!entry.text.contains(char::is_control));
        }
    });
}

#[test]
fn the_note_of_a_transaction_does_not_hide_that_of_its_entry() {
    let file = format!(
        r#"<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>{OWN}</IBAN></Id></Acct><Ntry><Amt Ccy="EUR">50</Amt>
        <CdtDbtInd>CRDT</CdtDbtInd><Sts>BOOK</Sts><BookgDt><Dt>2027-03-12</Dt></BookgDt>
        <NtryDtls><TxDtls><AddtlTxInf>Credit</AddtlTxInf></TxDtls></NtryDtls><AddtlNtryInf>RF18539007547034</AddtlNtryInf>
        </Ntry></Stmt></BkToCstmrStmt></Document>"#
    );
    let read = read_statements(file.as_bytes()).expect("a statement");
    assert_eq!(read[0].entries[0].text, "Credit RF18539007547034");
    assert_eq!(read[0].earlier[&0][0].text, "Credit");
}

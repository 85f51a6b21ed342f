//! The house's bank account: it pays payout files and transfers by hand, and writes statements.

use axum::body::Bytes;
use catalogue::text;
use ledger::Timestamp;

pub const HOUSE_IBAN: &str = "DE89370400440532013000";
const BUYER_IBAN: &str = "DE02120300000000202051";

/// The entries of all statements, in CAMT.053.
#[derive(Default)]
pub struct Bank(Vec<String>);

/// The text of the first element with this name.
fn element<'a>(xml: &'a str, name: &str) -> &'a str {
    let (_, rest) = xml.split_once(&format!("<{name}")).expect("the element");
    let (_, rest) = rest.split_once('>').expect("the end of its tag");
    rest.split_once('<').expect("its closing tag").0
}

impl Bank {
    /// A transfer from the buyer, or to the buyer if `cents` is negative.
    pub fn book(&mut self, cents: i64, purpose: &str, end_to_end_id: &str, now_s: u64) {
        let (side, party) = if cents > 0 { ("CRDT", "Dbtr") } else { ("DBIT", "Cdtr") };
        let (euros, cents, number) = (cents.abs() / 100, cents.abs() % 100, self.0.len());
        let day = &text::time(Timestamp(now_s * 1_000))[..10];
        self.0.push(format!(
            r#"<Ntry><Amt Ccy="EUR">{euros}.{cents:02}</Amt><CdtDbtInd>{side}</CdtDbtInd><Sts>BOOK</Sts>
            <BookgDt><Dt>{day}</Dt></BookgDt><AcctSvcrRef>entry-{number}</AcctSvcrRef><NtryDtls><TxDtls>
            <Refs><EndToEndId>{end_to_end_id}</EndToEndId></Refs><RltdPties><{party}><Nm>Ann Berg</Nm></{party}>
            <{party}Acct><Id><IBAN>{BUYER_IBAN}</IBAN></Id></{party}Acct></RltdPties>
            <RmtInf><Ustrd>{purpose}</Ustrd></RmtInf></TxDtls></NtryDtls></Ntry>"#
        ));
    }

    /// Carries out a file in pain.001, and returns its sum.
    pub fn pay_file(&mut self, xml: &str, now_s: u64) -> u64 {
        let pay = |transfer: &str| {
            let cents = element(transfer, "InstdAmt").replace('.', "");
            let cents: i64 = cents.parse().expect("an amount with two decimals");
            let (purpose, id) = (element(transfer, "Ustrd"), element(transfer, "EndToEndId"));
            self.book(-cents, purpose, id, now_s);
            cents.unsigned_abs()
        };
        xml.split("<CdtTrfTxInf>").skip(1).map(pay).sum()
    }

    pub fn statement(&self) -> Bytes {
        let entries = self.0.concat();
        Bytes::from(format!(
            "<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>{HOUSE_IBAN}</IBAN></Id></Acct>{entries}</Stmt></BkToCstmrStmt></Document>"
        ))
    }
}

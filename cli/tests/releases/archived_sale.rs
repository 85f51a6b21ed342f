//! The part of a sale that ends in the archive: an event on two shards, with an invoice, its correction, and a reversed
//! bank transfer.

use serde_json::{Value, json};

use super::archiving;
use super::held::Use;
use super::sale::{ORGANIZER, Sale};

const STATEMENTS: &str = "/api/v1/organizer/bank/statements";
const ACCOUNT: &str = "DE89370400440532013000";
const CREDIT: &str = "<CdtDbtInd>CRDT</CdtDbtInd>";
const REVERSAL: &str = "<CdtDbtInd>DBIT</CdtDbtInd><RvslInd>true</RvslInd>";

impl Sale<'_> {
    pub async fn sell_and_archive(&mut self) {
        let event = self.taxed_event("Archived").await;
        let order = self.buy_with_invoice("cat", &event).await;
        let path = format!("/api/v1/orders/{order}");
        let paid = self.api.get(&path, Some("cat")).await.body;
        let one = json!({"ticket_ids": [paid["ticket_ids"][0]]});
        let refund = format!("{path}/refund");
        self.api.post(&refund, &one, ORGANIZER).await;
        self.reverse_transfer(&event).await;
        self.change_sale(&event, "close").await;
        archiving::archive(self.api, &[event]).await;
    }

    /// Later imports of the house look at the reversal again, and so at the archived order.
    async fn reverse_transfer(&mut self, event: &str) {
        let account = json!({"holder": "Old Theatre", "iban": ACCOUNT});
        let face = json!({"name": "Old Theatre", "bank_account": account});
        self.change_house(face).await;
        let seat = json!({"event_id": event, "seat_ids": ["Left-2-1"]});
        let order = self.api.post("/api/v1/organizer/orders", &seat, ORGANIZER);
        let order = order.await.text("order_id");
        self.add("orders", &order, ORGANIZER);
        let imported: Value = import(1, CREDIT, 50).send(self.api).await;
        let entry = imported["entries"][0]["entry_id"].as_str().expect("an id");
        let entry = format!("/api/v1/organizer/bank/entries/{entry}");
        let book = json!({"action": "book", "order": order});
        self.api.post(&entry, &book, ORGANIZER).await;
        import(2, REVERSAL, 50).send(self.api).await;
        self.records.uses.push(import(3, CREDIT, 7));
    }
}

/// The import of a statement with one transaction, which a clerk has to look at.
fn import(number: u8, direction: &str, euros: u8) -> Use {
    let statement = format!(
        "<Document><BkToCstmrStmt><Stmt><Acct><Id><IBAN>{ACCOUNT}</IBAN></Id></Acct><Ntry><Amt Ccy=\"EUR\">{euros}</Amt>{direction}\
         <Sts>BOOK</Sts><BookgDt><Dt>2027-01-01</Dt></BookgDt><AcctSvcrRef>{number}</AcctSvcrRef><NtryDtls><TxDtls><RltdPties>\
         <DbtrAcct><Id><IBAN>DE02120300000000202051</IBAN></Id></DbtrAcct></RltdPties></TxDtls></NtryDtls>\
         <AddtlNtryInf>Tickets</AddtlNtryInf></Ntry></Stmt></BkToCstmrStmt></Document>"
    );
    Use::post(STATEMENTS, &statement, r#""listed":1"#).by(ORGANIZER)
}

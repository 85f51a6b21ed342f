//! Goal: a table is booked only when its columns are certain or confirmed, and its lines stay known whatever the
//! mapping becomes.

use std::time::Duration;

use catalogue::backend::Backend;
use people::secrets::Purpose;
use people::{BankRecord, HouseId, PeopleCommand};
use serde_json::{Value, json};
use test_server::TestServer;

use crate::bank_statements::{OWN, Office, PAYER, TODAY, counts};

#[tokio::test]
async fn a_layout_is_confirmed_once_and_its_debits_pay_nothing() {
    let office = Office::open().await;
    let (paid, unpaid) = (office.reserve(1).await, office.reserve(2).await);
    let file = |lines: &[(&str, &str)]| {
        let line = |(mark, text): &(&str, &str)| format!("{OWN};{mark};50,00;{text};{TODAY}\n");
        let lines: String = lines.iter().map(line).collect();
        format!("Rekeningnummer;CreditDebet;Bedrag;Omschrijving;Boekdatum\n{lines}")
    };
    let first = file(&[("C", &paid.1), ("D", &unpaid.1), ("D", "Rent")]);
    let refusal = office.send(&first, "").await.refused(422, "STATEMENT_INVALID");
    let (table, columns) = (
        &refusal["table"],
        "1:own_account,2:direction,3:amount,4:reference,5:date",
    );
    assert_eq!(refusal["reason"], "unconfirmed");
    assert_eq!(table["query"]["columns"], columns);
    assert_eq!(table["columns"][1]["heading"], "CreditDebet");
    assert_eq!(office.status(&paid.0).await, "pending");

    // A preview stores nothing.
    let query = format!("?columns={columns}");
    let preview = office.send(&first, &format!("{query}&dry_run=true")).await.expect(200);
    assert_eq!(preview["money_in"]["lines"][0]["order_id"], paid.0);
    assert_eq!(
        preview["money_out"]["totals"],
        json!([{"amount": 10_000, "currency": "EUR"}])
    );
    office.send(&first, "").await.refused(422, "STATEMENT_INVALID");
    assert_eq!(counts(&office.send(&first, &query).await.expect(200)), [1, 1, 0, 1]);
    assert_eq!(office.status(&paid.0).await, "paid");
    assert_eq!(office.status(&unpaid.0).await, "pending");
    assert_eq!(office.import(&first).await, [0, 0, 2, 1]);

    let second = file(&[("C", &paid.1), ("X", "Fee")]);
    let refusal = office.send(&second, "").await.refused(422, "STATEMENT_INVALID");
    assert_eq!((&refusal["position"], &refusal["value"]), (&json!(3), &json!("X")));
    office.send(&second, &format!("{query}&money_out=x")).await.expect(200);
    assert_eq!(office.import(&second).await, [0, 0, 1, 1]);
    for wrong in [
        "?dates=month_first",
        "?columns=1:when",
        "?columns=1:date&money_in=a&money_out=A",
    ] {
        office.send(&second, wrong).await.refused(400, "QUERY_INVALID");
    }
    let incomplete = office.send(&second, "?columns=5:date").await;
    assert_eq!(incomplete.refused(422, "STATEMENT_INVALID")["reason"], "mapping");
    let unknown = format!("Date completed (UTC);Amount;Reference\n{TODAY};50,00;x\n");
    let refusal = office.send(&unknown, "").await.refused(422, "STATEMENT_INVALID");
    assert_eq!(refusal["table"]["query"]["columns"], "1:date,2:amount,3:reference");
}

#[tokio::test]
async fn the_preview_of_a_mapping_shows_the_line_with_a_new_value() {
    let office = Office::open().await;
    let credits = format!("{TODAY};Bejövő utalás;7,00;Gift\n").repeat(8);
    let query = "?columns=1:date,3:amount,4:reference";
    for kind in ["Azonnali utalás", "Card payment"] {
        let file = format!("When;Kind;Sum;Why\n{credits}{TODAY};{kind};9,00;Other");
        office.send(&file, "").await.refused(422, "STATEMENT_INVALID");
        let preview = office.send(&file, &format!("{query}&dry_run=true")).await.expect(200);
        assert!(preview["table"]["samples"].to_string().contains(kind), "{kind}");
        office.send(&file, query).await.expect(200);
    }
}

/// Stores again the bank records whose content `change` has changed. Returns their number.
pub async fn rewrite_records(server: &TestServer, change: impl Fn(&mut Value)) -> usize {
    let (secrets, people) = (&server.context.config.people, server.backend.copy().2);
    let mut records = Vec::new();
    for record in people.bank_records_from((HouseId(0), 0)) {
        let plain = secrets.open(Purpose::BankRecord, &record.content);
        let plain = plain.expect("the cluster's secret");
        let stored: Value = serde_json::from_slice(&plain[1..]).expect("a tag and JSON");
        let mut content = stored.clone();
        change(&mut content);
        if content != stored {
            let plain = [&plain[..1], content.to_string().as_bytes()].concat();
            records.push(BankRecord {
                content: secrets.seal(Purpose::BankRecord, server.context.random_bytes(), &plain),
                revision: record.revision + 1,
                ..record.clone()
            });
        }
    }
    let count = records.len();
    let save = PeopleCommand::SaveBankRecords { records };
    let saved = server.backend.propose_people(None, save, Duration::ZERO);
    saved.await.expect("committed").outcome.expect("accepted");
    count
}

/// Stores the entries as release 0.5 did, without the mapping by which their ids were calculated.
async fn forget_mappings(server: &TestServer) {
    let forget = |content: &mut Value| {
        if let Some(fields) = content.as_object_mut() {
            fields.remove("form");
        }
    };
    assert_eq!(rewrite_records(server, forget).await, 3);
}

#[tokio::test]
async fn imported_lines_stay_known_when_the_mapping_changes() {
    let office = Office::open().await;
    let (first, second) = (office.reserve(1).await, office.reserve(2).await);
    let file = |texts: [&str; 4]| {
        let line = |amount, more: &str| format!("{TODAY};2027-01-14;Bonifico;{amount};{PAYER};{more}\n");
        let lines = [
            line("50,00", texts[0]),
            line("50,00", texts[1]),
            line("7,00", texts[2]),
            line("-9,00", texts[3]),
        ];
        format!(
            "Data;Giorno;Descrizione;Importo;Conto terzi;Descrizione estesa\n{}",
            lines.concat()
        )
    };
    // Release 0.5 did not see the references in the last column.
    assert_eq!(office.import(&file([""; 4])).await, [0, 3, 0, 1]);
    forget_mappings(&office.server).await;
    let whole = file([first.1.as_str(), second.1.as_str(), "Dono", "Spese"]);
    assert_eq!(office.import(&whole).await, [2, 0, 1, 1]);
    for order in [&first.0, &second.0] {
        assert_eq!(office.status(order).await, "paid");
    }
    let later = format!("{whole}{TODAY};2027-01-13;Bonifico;8,00;{PAYER};Altro\n");
    for (query, listed) in [
        ("?columns=1:date,3:reference,4:amount,5:iban,6:reference", 1),
        ("?columns=2:date,3:payer,4:amount,6:reference", 0),
        ("", 0),
        ("?columns=1:date,3:reference,4:amount", 0),
    ] {
        let import = office.send(&later, query).await.expect(200);
        assert_eq!(counts(&import), [0, listed, 4 - listed, 1], "{query}");
    }
    assert_eq!(office.listed().await, ["unknown 700", "unknown 800"]);
}

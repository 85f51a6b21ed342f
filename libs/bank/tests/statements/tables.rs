//! Goal: tables of any layout are refused until their columns are confirmed, and are then read correctly. Each example
//! has a credit of 1,200.00 with a reference and a debit of 50.50, both on 12 March 2027.

use bank::{Iban, Mapping, Reading, Reference, StatementError, StatementFile, Tables};
use jiff::civil::date;

const OWN: &str = "DE89370400440532013000";
const PAYER: &str = "DE02120300000000202051";

fn reference() -> Reference {
    Reference::of_number(0x00c0_ffee_1234_abcd)
}

/// `REF` stands for the reference, and `RE1` and `RE2` for its halves.
fn open(text: &str) -> Tables {
    let reference = reference().to_string();
    let (start, end) = reference.split_at(9);
    let text = text
        .replace("REF", &reference)
        .replace("RE1", start)
        .replace("RE2", end);
    let text = text.replace("OWN", OWN).replace("PAYER", PAYER);
    match StatementFile::open(text.as_bytes()).expect(&text) {
        StatementFile::Tables(tables) => tables,
        StatementFile::Camt(_) => panic!("a table"),
    }
}

fn reading<'a>(own: &'a Iban, mapping: Option<&'a Mapping>) -> Reading<'a> {
    Reading {
        own: Some(own),
        latest: Some(date(2027, 3, 20)),
        mapping,
        is_stated: true,
        earlier: &[],
    }
}

fn assert_read(tables: &Tables, mapping: Option<&Mapping>, text: &str) {
    let own = Iban::parse(OWN).expect("an IBAN");
    let statements = tables.read(reading(&own, mapping));
    let statements = statements.unwrap_or_else(|why| panic!("{why} with {mapping:?} in {text}"));
    assert!(statements.iter().all(|it| it.can_be_of(&own)), "{text}");
    let entries = statements.iter().flat_map(|it| &it.entries);
    let read = entries.map(|it| (it.date, it.amount.0 / 1_000, Reference::find_in(&it.text)));
    let day = date(2027, 3, 12);
    let expected = [(day, 120_000, vec![reference()]), (day, -5_050, vec![])];
    assert_eq!(Vec::from_iter(read), expected, "{mapping:?} in {text}");
}

#[test]
fn the_proposal_reads_tables_that_are_refused_without_a_mapping() {
    let own = Iban::parse(OWN).expect("an IBAN");
    for text in [
        // Directions in a column of their own.
        "Rekeningnummer;Richting;Bedrag;Omschrijving;Boekdatum\nOWN;C;1200,00;REF;12-03-2027\nOWN;D;50,50;Huur;12-03-2027",
        "Date;Details;Amount;Memo\n2027-03-12;CREDIT;1200.00;REF\n2027-03-12;DEBIT;50.50;Rent",
        "Booked;D/C;Sum;Account;Details;Balance\n12.03.2027;C;1.200,00;PAYER;REF;1.300,00\n12.03.2027;D;50,50;;Rent;1.249,50",
        // No headings, with a preamble, and with dates in many forms.
        "12.03.2027;\"REF\";12.03.2027;1200,00;EUR\n12.03.2027;\"Rent\";12.03.2027;-50,50;EUR",
        "OWN\tEUR\t20270312\t1200,00\tPAYER\tREF\nOWN\tEUR\t20270312\t-50,50\t\tRent",
        "Account;OWN\nBalance;13.03.2027;9,00\n12 mars 2027;REF;;1 200,00;;;x\n12 mars 2027;Loyer;50,50;;;;y",
        "\"Mar 12, 2027\",\"EUR 1,200.00\",REF\n\"Mar 12, 2027\",(50.50),Rent",
        "12032027|1200.00+|REF\n12032027|50.50-|Rent",
        "Date,Amount,Reference\n03/12/2027,1200,REF\n03/12/2027,-50.5,Rent",
        "Bokfört;Belopp;Meddelande\n27-03-12;1 200,00 kr;REF\n27-03-12;\u{2212}50,50 kr;Hyra",
        // Unknown headings between a preamble and a footer.
        "Conto;OWN\nPeriodo;01/03/2027;13/03/2027\nRegistrato;Causale;Altro;Avere;Dare\n12/03/2027;RE1;RE2;1.200,00;\n\
         12/03/2027;Affitto;;;-50,50\nSaldo al 13/03/2027;;;1.149,50;\n2 movimenti;;;fine;",
        "Дата;Сума;Салдо;Основание\n12.03.2027;1200.00;1300.00;REF\n12.03.2027;-50.50;1249.50;Наем",
        "Data,Detalii,Debit,Credit\n12 martie 2027,REF,,1200\n12 martie 2027,Chirie,\"50,50\",",
        "Dato;Forklaring;Nr;A;B\n12.03.2027;REF;-;;1200\n12.03.2027;Leie;-;50,5;",
        "Day,Why,In,Out\n12 Mar 2027,REF,Ł1200.00,\n12 Mar 2027,Rent,,-Ł50.50",
        "Y,M,D,Why,Gone,Came\n2027,3,12,REF,,1200\n2027,3,12,Rent,50.50,",
        // An unknown column of debits, fees, and lines that have moved no money.
        "Date,Description,Credit,Spent\n2027-03-12,REF,1200.00,\n2027-03-12,Rent,,50.50",
        "Date,Description,Amount,Fee,Progress\n2027-03-12 10:00,REF,1200.00,0.20,Completed\n2027-03-12 11:00,Rent,-50.50,0.00,Completed\n\
         2027-03-12 12:00,REF,1200.00,0.00,Reverted",
    ] {
        let tables = open(text);
        assert!(tables.read(reading(&own, None)).is_err(), "{text}");
        let proposal = tables.overview(reading(&own, None)).mapping;
        assert_read(&tables, Some(&proposal), text);
    }
}

#[test]
fn currency_codes_under_an_unknown_heading_are_not_ignored() {
    let own = Iban::parse(OWN).expect("an IBAN");
    let tables = open("Datum;Omschrijving;Bedrag;Valuta\n12-03-2027;REF;1200,00;SEK\n12-03-2027;Huur;-50,50;SEK");
    let unmapped = tables.read(reading(&own, None));
    assert!(matches!(unmapped, Err(StatementError::Unconfirmed)));
    let proposal = tables.overview(reading(&own, None)).mapping;
    let statements = tables.read(reading(&own, Some(&proposal))).expect("statements");
    assert_eq!(statements[0].entries[0].currency, "SEK");
}

#[test]
fn a_column_of_currencies_is_read_although_the_mapping_lacks_it() {
    let mut mapping = Mapping {
        columns: Mapping::parse_columns("1:date,2:amount,3:reference").expect("a list"),
        ..Mapping::default()
    };
    for (heading, other, expected) in [
        ("Currency", "", "SEK"),
        ("Valuta", "EUR", "SEK"),
        ("Original currency", "EUR", ""),
        ("Abroad", "", ""),
    ] {
        let lines = format!("12.03.2027;1200,00;REF;SEK\n12.03.2027;-50,50;Rent;{other}");
        let tables = open(&format!("Date;Amount;Reference;{heading}\n{lines}"));
        tables.confirm(&mut mapping);
        let statements = tables.read(as_stored(&mapping)).expect(heading);
        assert_eq!(statements[0].entries[0].currency, expected, "{heading}");
    }
}

#[test]
fn references_are_found_in_every_cell_without_a_mapping() {
    for text in [
        "Data;Descrizione;Importo;Altro\n12/03/2027;Bonifico;1200,00;Ada REF\n12/03/2027;Affitto;-50,50;",
        "Date;Text;Amount;Name;Payee\n12.03.2027;Transfer;1200,00;RE1;RE2\n12.03.2027;Rent;-50,50;;",
        "Date;Text;Amount\n12.03.2027;Transfer;1199.9999999999998\n;Ada RE1;\n;RE2;\n12.03.2027;Rent;-50.5",
    ] {
        assert_read(&open(text), None, text);
    }
}

#[test]
fn unknown_values_stop_the_reading_until_the_mapping_has_them() {
    let own = Iban::parse(OWN).expect("an IBAN");
    let text =
        "When;Kind;Sum;Why;Step\n12.03.2027;2;1200,00;REF;9\n12.03.2027;1;50,50;Rent;9\n12.03.2027;2;7,00;Gift;0";
    let (tables, list) = (open(text), "1:date,2:direction,3:amount,4:reference,5:status");
    let mut mapping = Mapping::default();
    let error = |mapping: &Mapping| tables.read(reading(&own, Some(mapping))).expect_err("a refusal");
    assert_eq!(error(&mapping), StatementError::MappingIncomplete);
    mapping.columns = Mapping::parse_columns(list).expect("a list");
    assert_eq!(mapping.column_list(), list);
    assert_eq!(error(&mapping).to_string(), "line 2: `9` is no valid status");
    mapping.statuses = [("9".into(), true), ("0".into(), false)].into();
    mapping.directions = [("2".into(), false)].into();
    assert!(error(&mapping).to_string().starts_with("line 3: `1`"));
    let values = tables.overview(reading(&own, Some(&mapping))).directions;
    assert_eq!(values, [("1".into(), None), ("2".into(), Some(false))]);
    mapping.directions.insert("1".into(), true);
    assert_read(&tables, Some(&mapping), text);
    for wrong in ["0:date", "1:date,1:amount", "101:date", "1:balance", "date"] {
        assert_eq!(Mapping::parse_columns(wrong), None);
    }

    // Neither an unknown month nor an amount in an unused column makes a payment vanish.
    mapping.columns = Mapping::parse_columns("1:date,2:amount,4:reference").expect("a list");
    for line in ["12 ledna 2027;5,00;;Gift", "12.03.2027;;1200;REF"] {
        let tables = open(&format!("When;A;B;Why\n12.03.2027;1,00;;Gift\n{line}"));
        let error = tables.read(reading(&own, Some(&mapping))).expect_err(line);
        assert!(error.to_string().starts_with("line 3"), "{error}");
    }
}

#[test]
fn a_declined_line_is_not_booked_because_the_column_of_its_status_is_unused() {
    let text = "When;Sum;Why;Step\n12.03.2027;1200,00;REF;Completed\n12.03.2027;-50,50;Rent;\n\
                12.03.2027;1200,00;REF;Declined";
    let (tables, without) = (open(text), "1:date,2:amount,3:reference");
    let mapping = |list: &str| Mapping {
        columns: Mapping::parse_columns(list).expect("a list"),
        ..Mapping::default()
    };
    let first = mapping(without);
    let stored = Reading {
        mapping: Some(&first),
        ..Reading::default()
    };
    for tables in [&tables, &open(&format!("{text}\n12.03.2027;7,00;REF;Unheard of"))] {
        let error = tables.read(stored).expect_err("a refusal").to_string();
        assert_eq!(error, "line 4: `Declined` is no valid status of a booked line");
    }
    let second = mapping(&format!("{without},4:status"));
    assert_read(&tables, Some(&second), text);
}

#[test]
fn an_unknown_status_in_an_unused_column_stops_the_import() {
    let without = "1:date,2:amount,3:reference";
    for (heading, booked, line) in [("Step", "Completed", 4), ("Buchungsstatus", "Final", 2)] {
        let text = format!(
            "Date;Amount;Reference;{heading}\n12.03.2027;1200,00;REF;{booked}\n12.03.2027;-50,50;Rent;{booked}\n\
             12.03.2027;1200,00;REF;Held"
        );
        let tables = open(&text);
        assert_eq!(tables.read(Reading::default()), Err(StatementError::Unconfirmed));
        let stored = Mapping {
            columns: Mapping::parse_columns(without).expect("a list"),
            ..Mapping::default()
        };
        let error = tables.read(as_stored(&stored)).expect_err("a refusal").to_string();
        assert!(error.starts_with(&format!("line {line}:")), "{error}");
        let mut proposal = tables.overview(Reading::default()).mapping;
        assert_eq!(proposal.column_list(), format!("{without},4:status"));
        proposal.statuses = [("final".into(), true), ("held".into(), false)].into();
        assert_read(&tables, Some(&proposal), &text);
    }
}

#[test]
fn a_status_in_an_unknown_language_is_not_read_until_it_is_confirmed() {
    let table = |credit: &str, debit: &str| {
        let lines = format!("12.03.2027;1200,00;REF;{credit}\n12.03.2027;-50,50;Rent;{debit}");
        open(&format!("Date;Amount;Reference;Fázis\n{lines}"))
    };
    let (booked, pending) = ("Könyvelt", "Függő");
    let first = table(booked, pending);
    assert_eq!(first.read(Reading::default()), Err(StatementError::Unconfirmed));
    let mut mapping = first.overview(Reading::default()).mapping;
    first.confirm(&mut mapping);
    assert!(table(booked, "Zárolt").read(as_stored(&mapping)).is_ok());
    let later = table(pending, booked);
    assert_eq!(later.read(as_stored(&mapping)), Err(StatementError::Unconfirmed));
}

#[test]
fn a_column_that_is_only_named_like_a_status_can_stay_unused() {
    for (heading, one, two) in [
        ("State", "Bayern", "Hessen"),
        ("State", "OK", "TX"),
        ("Status changed", "12.03.2027", "13.03.2027"),
    ] {
        let lines = format!("12.03.2027;1200,00;REF;{one}\n12.03.2027;-50,50;Rent;{two}");
        let tables = open(&format!("Date;Amount;Reference;{heading}\n{lines}"));
        let mut mapping = Mapping {
            columns: Mapping::parse_columns("1:date,2:amount,3:reference").expect("a list"),
            ..Mapping::default()
        };
        tables.confirm(&mut mapping);
        assert_read(&tables, Some(&mapping), &lines);
        assert!(tables.read(as_stored(&mapping)).is_ok(), "{lines}");
    }
}

#[test]
fn two_unknown_letters_are_proposed_as_the_direction() {
    let tables = open("When;Sum;Sign;Why\n12.03.2027;1200,00;Π;REF\n12.03.2027;50,50;Χ;Rent");
    let proposal = tables.overview(Reading::default()).mapping;
    assert_eq!(proposal.column_list(), "1:date,2:amount,3:direction,4:reference");
}

#[test]
fn a_mapping_that_was_confirmed_without_a_debit_stops_at_the_first_one() {
    let own = Iban::parse(OWN).expect("an IBAN");
    for (credit, debit) in [
        ("C", "D"),
        ("Π", "Χ"),
        ("", "Kiadás"),
        ("0", "50,50"),
        ("Gutschrift", "Ausgehende Überweisung"),
        ("Credit", ""),
        ("Jóváírás", "Kimenő utalás"),
        ("Jóváírás", ""),
        ("Bejövő utalás", "Kimenő utalás"),
        ("", "Kimenő utalás"),
        ("1", "2"),
    ] {
        let sum = if credit == "0" { "0" } else { "50,50" };
        let first = open(&format!("When;Kind;Sum;Why\n12.03.2027;{credit};1200,00;REF"));
        let later = open(&format!("When;Kind;Sum;Why\n12.03.2027;{debit};{sum};Rent"));
        let mut mapping = Mapping {
            columns: Mapping::parse_columns("1:date,3:amount,4:reference").expect("a list"),
            ..Mapping::default()
        };
        first.confirm(&mut mapping);
        let stored = Reading {
            is_stated: false,
            ..reading(&own, Some(&mapping))
        };
        assert!(first.read(stored).is_ok(), "{credit}");
        assert_eq!(later.read(stored), Err(StatementError::Unconfirmed), "{debit}");
    }
}

#[test]
fn a_line_without_the_confirmed_word_for_credits_stops_the_import_and_is_shown() {
    let credits = "12.03.2027;Credit;7,00;REF\n".repeat(8);
    let table = |last| open(&format!("When;Kind;Sum;Why\n{credits}12.03.2027;{last}"));
    let mut mapping = Mapping {
        columns: Mapping::parse_columns("1:date,3:amount,4:reference").expect("a list"),
        ..Mapping::default()
    };
    let first = table(";56,00;Closing balance");
    first.confirm(&mut mapping);
    let stored = Reading {
        mapping: Some(&mapping),
        ..Reading::default()
    };
    assert!(first.read(stored).is_ok());
    assert!(table("Card payment;-50,00;Rent").read(stored).is_ok());
    let unsigned = table("Card payment;50,00;Rent");
    assert_eq!(unsigned.read(stored), Err(StatementError::Unconfirmed));
    let samples = unsigned.overview(stored).samples;
    assert!(samples.iter().any(|it| it.cells[1] == "Card payment"));
}

#[test]
fn a_kind_of_transaction_does_not_overrule_a_sign() {
    let own = Iban::parse(OWN).expect("an IBAN");
    let table = |lines: &str| open(&format!("When;Kind;Sum;Why\n{lines}"));
    let proposed = |lines: &str| table(lines).overview(Reading::default()).mapping;
    let credit = "12.03.2027;Gutschrift;1200,00;REF\n";
    let without = "1:date,3:amount,4:reference";
    assert_eq!(proposed(credit).column_list(), without);
    // The only debit comes after the rows from which the other columns are proposed.
    let mut mapping = proposed(&(credit.repeat(300) + "12.03.2027;Lastschrift;50,50;Rent"));
    let with = "1:date,2:direction,3:amount,4:reference";
    assert_eq!(mapping.column_list(), with);

    mapping.directions = [("transfer".into(), true)].into();
    for (negative, positive, is_read) in [
        ("Transfer", "Transfer", false),
        ("Gutschrift", "Transfer", false),
        ("Debit", "Debit", false),
        ("Credit", "Debit", true),
    ] {
        let lines = format!("12.03.2027;{negative};-50,50;Rent\n12.03.2027;{positive};7,00;REF");
        let read = table(&lines).read(reading(&own, Some(&mapping)));
        assert_eq!(read.is_ok(), is_read, "{lines}");
    }
}

#[test]
fn a_marked_debit_is_not_money_in_because_its_column_is_unused() {
    let own = Iban::parse(OWN).expect("an IBAN");
    let mapping = Mapping {
        columns: Mapping::parse_columns("1:date,3:amount,4:reference").expect("a list"),
        ..Mapping::default()
    };
    let read = |last: &str| {
        let lines = format!("12.03.2027;C;1200,00;REF\n12.03.2027;D;50,50;Rent\n12.03.2027;{last}");
        open(&format!("When;Kind;Sum;Why\n{lines}")).read(reading(&own, Some(&mapping)))
    };
    // A negative credit does not show that debits have a sign.
    for last in ["C;7,00;Gift", "C;-7,00;Correction", "RC;7,00;Reversal"] {
        let error = read(last).expect_err(last).to_string();
        assert_eq!(error, "line 3: `D` is no valid mark for money in");
    }
    assert!(read("D;-7,00;Fee").is_ok());

    // The mark of an overdrawn account's balance.
    let apart = Mapping {
        columns: Mapping::parse_columns("1:date,2:money_in,3:money_out,4:reference").expect("a list"),
        ..Mapping::default()
    };
    let stated = Reading {
        is_stated: true,
        ..reading(&own, Some(&apart))
    };
    assert!(
        open("When;In;Out;Why;Kind\n12.03.2027;1200,00;;REF;D")
            .read(stated)
            .is_ok()
    );
}

fn as_stored(mapping: &Mapping) -> Reading<'_> {
    Reading {
        mapping: Some(mapping),
        ..Reading::default()
    }
}

#[test]
fn a_debit_is_noticed_in_a_column_with_many_values() {
    let table = |last: &str| {
        let kinds = [
            "Bank transfer",
            "Instant transfer",
            "Cash",
            "Standing order",
            "Cheque",
            last,
        ];
        let lines = kinds.map(|kind| format!("\n12.03.2027;{kind};7,00;REF"));
        open(&format!("When;Kind;Sum;Why{}", lines.concat()))
    };
    let mut mapping = Mapping {
        columns: Mapping::parse_columns("1:date,3:amount,4:reference").expect("a list"),
        ..Mapping::default()
    };
    table("Interest").confirm(&mut mapping);
    assert!(table("Ada's gift").read(as_stored(&mapping)).is_ok());
    for debit in ["D", "Outgoing transfer"] {
        let file = table(debit);
        assert_eq!(file.read(as_stored(&mapping)), Err(StatementError::Unconfirmed));
        let samples = file.overview(as_stored(&mapping)).samples;
        assert!(samples.iter().any(|it| it.cells[1] == debit));
    }
}

#[test]
fn small_and_wide_tables_stop_asking_about_free_text_but_show_a_new_mark() {
    let headings: String = (0..60).map(|it| format!(";More {it}")).collect();
    let table = |day: u8, kinds: &[&str]| {
        let more = format!(";Town {day}").repeat(60);
        let line = |kind: &&str| format!("\n{day}.03.2027;{kind};7,00;REF;10:{day}{more}");
        let lines: String = kinds.iter().map(line).collect();
        open(&format!("When;Kind;Sum;Why;Clock{headings}{lines}"))
    };
    let mut mapping = Mapping {
        columns: Mapping::parse_columns("1:date,3:amount,4:reference").expect("a list"),
        ..Mapping::default()
    };
    let (credit, debit, mut asked) = ("Bejövő utalás", "Kimenő utalás", Vec::new());
    for day in 13..28 {
        let file = table(day, &[credit]);
        if file.read(as_stored(&mapping)) == Err(StatementError::Unconfirmed) {
            file.confirm(&mut mapping);
            asked.push(day);
        }
        assert!(file.read(as_stored(&mapping)).is_ok(), "{day}");
    }
    assert_eq!(asked, [13, 14, 15, 16]);
    let mut kinds = [credit; 9];
    kinds[8] = debit;
    let file = table(28, &kinds);
    assert_eq!(file.read(as_stored(&mapping)), Err(StatementError::Unconfirmed));
    let samples = file.overview(as_stored(&mapping)).samples;
    assert!(samples.iter().any(|it| it.cells[1] == debit));
}

#[test]
fn files_without_a_debit_stop_asking_about_the_banks_of_payers() {
    let table = |bics: &[&str]| {
        let lines: String = bics.iter().map(|it| format!("\n12.03.27;REF;{it};7,00")).collect();
        open(&format!("Buchungstag;Verwendungszweck;BIC (SWIFT-Code);Betrag{lines}"))
    };
    let first = table(&["COBADEFFXXX", "INGDDEFFXXX", "PBNKDEFFXXX", "GENODEF1S04"]);
    let mut mapping = first.overview(Reading::default()).mapping;
    first.confirm(&mut mapping);
    assert!(table(&["DEUTDEDBBER"]).read(as_stored(&mapping)).is_ok());
}

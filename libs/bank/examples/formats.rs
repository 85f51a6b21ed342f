//! Prints the entries of a statement file, or without an argument two transfer files. `tests/outside.py` checks both
//! with other programs.
#![expect(clippy::print_stdout, reason = "a command-line tool")]

fn main() -> Result<(), String> {
    let Some(path) = std::env::args().nth(1) else {
        let transfer = bank::CreditTransfer {
            id: format!("USH{:032X}", u128::MAX),
            cents: 120_005,
            name: "Müller & <Söhne> ".repeat(9),
            iban: "DE02120300000000202051".to_owned(),
            text: "Refund ".repeat(30),
        };
        let mut file = bank::TransferFile {
            id: "F1",
            created_at: jiff::Timestamp::UNIX_EPOCH,
            debtor: bank::Debtor {
                holder: "Theatre",
                iban: "DE89370400440532013000",
                bic: "",
                address: None,
            },
            transfers: &[transfer],
        };
        print!("{}\0", file.to_xml());
        (file.debtor.iban, file.debtor.bic) = ("CH9300762011623852957", "UBSWCHZH");
        file.debtor.address = Some(bank::PostalAddress {
            street: "Bühnenweg 1",
            postcode: "8001",
            town: "Zürich",
            country: "CH",
        });
        print!("{}", file.to_xml());
        return Ok(());
    };
    let file = std::fs::read(path).map_err(|error| error.to_string())?;
    for statement in bank::read_statements(&file).map_err(|error| error.to_string())? {
        println!("account\t{}\tpending\t{}", statement.account, statement.pending);
        for it in statement.entries {
            let (amount, iban) = (it.amount.0, it.iban.as_ref().map_or("", bank::Iban::as_str));
            let (date, currency, reversal) = (it.date, it.currency, it.is_reversal);
            println!(
                "{date}\t{amount}\t{currency}\t{reversal}\t{iban}\t{}\t{}",
                it.name, it.text
            );
        }
    }
    Ok(())
}

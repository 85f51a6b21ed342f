//! Writer of SEPA credit transfers as pain.001.001.09 (ISO 20022).

use jiff::Timestamp;
use jiff::tz::TimeZone;

use crate::Iban;
use crate::charset::{convert, is_convertible};
use crate::sepa::{CENTS_MAX, Zone};

/// An order to the bank. Equal values give equal bytes.
pub struct TransferFile<'a> {
    /// Up to 35 letters and digits. Banks refuse a second file with the same id.
    pub id: &'a str,
    pub created_at: Timestamp,
    pub debtor: Debtor<'a>,
    /// Banks refuse a transfer that has an [obstacle](Debtor::obstacle), and often its whole file.
    pub transfers: &'a [CreditTransfer],
}

/// The account that pays.
pub struct Debtor<'a> {
    pub holder: &'a str,
    pub iban: &'a str,
    /// Empty if it is not known.
    pub bic: &'a str,
    /// It is written only if a transfer needs it.
    pub address: Option<PostalAddress<'a>>,
}

pub struct PostalAddress<'a> {
    /// With the number of the building.
    pub street: &'a str,
    /// Can be empty.
    pub postcode: &'a str,
    pub town: &'a str,
    /// ISO 3166-1.
    pub country: &'a str,
}

/// Why a transfer cannot go into a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// One of the two accounts is outside SEPA.
    OutsideSepa,
    /// One of the two accounts is outside the EEA, and the debtor has no address that can be written.
    AddressMissing,
    /// One of the two names cannot be written in SEPA's character set.
    Name,
    Amount,
    /// The payee's IBAN does not fit its country.
    Iban,
}

pub struct CreditTransfer {
    /// Up to 35 letters and digits. Statements repeat it.
    pub id: String,
    pub cents: u64,
    pub name: String,
    pub iban: String,
    pub text: String,
}

fn euros(cents: u64) -> String {
    format!("{}.{:02}", cents / 100, cents % 100)
}

impl Debtor<'_> {
    /// `None` if a file can have a transfer of `cents` to this name and IBAN.
    pub fn obstacle(&self, name: &str, iban: &str, cents: u64) -> Option<Obstacle> {
        let has_address = self.address.as_ref().is_some_and(PostalAddress::is_complete);
        if [self.iban, iban].map(Zone::of).contains(&Zone::OutsideSepa) {
            Some(Obstacle::OutsideSepa)
        } else if !Iban::parse(iban).is_some_and(|it| it.fits_country()) {
            Some(Obstacle::Iban)
        } else if !(1..=CENTS_MAX).contains(&cents) {
            Some(Obstacle::Amount)
        } else if !is_convertible(name) || !is_convertible(self.holder) {
            Some(Obstacle::Name)
        } else if self.needs_address(iban) && !has_address {
            Some(Obstacle::AddressMissing)
        } else {
            None
        }
    }

    /// The rulebook requires the debtor's address if either bank is outside the EEA (AT-P005).
    fn needs_address(&self, iban: &str) -> bool {
        [self.iban, iban].map(Zone::of) != [Zone::Eea; 2]
    }
}

impl PostalAddress<'_> {
    fn is_complete(&self) -> bool {
        let is_code = self.country.len() == 2 && self.country.bytes().all(|it| it.is_ascii_uppercase());
        is_code && is_convertible(self.street) && is_convertible(self.town)
    }

    /// A structured address, because banks refuse one that has only lines.
    fn to_xml(&self) -> String {
        let elements = [
            ("StrtNm", convert(self.street, 70)),
            ("PstCd", convert(self.postcode, 16)),
            ("TwnNm", convert(self.town, 35)),
            ("Ctry", convert(self.country, 2)),
        ];
        let filled = elements.iter().filter(|(_, text)| !text.is_empty());
        let filled: Vec<String> = filled.map(|(name, text)| format!("<{name}>{text}</{name}>")).collect();
        format!("<PstlAdr>{}</PstlAdr>", filled.concat())
    }
}

impl TransferFile<'_> {
    pub fn to_xml(&self) -> String {
        let debtor = &self.debtor;
        let (id, holder, iban) = (
            convert(self.id, 35),
            convert(debtor.holder, 70),
            convert(debtor.iban, 34),
        );
        let sum = euros(self.transfers.iter().fold(0, |sum, it| it.cents.saturating_add(sum)));
        let totals = format!("<NbOfTxs>{}</NbOfTxs><CtrlSum>{sum}</CtrlSum>", self.transfers.len());
        let created = self.created_at.strftime("%Y-%m-%dT%H:%M:%SZ");
        let day = self.created_at.to_zoned_datetime(TimeZone::UTC).date();
        let agent = match debtor.bic {
            "" => "<Othr><Id>NOTPROVIDED</Id></Othr>".to_owned(),
            bic => format!("<BICFI>{}</BICFI>", convert(bic, 11)),
        };
        let needs_address = self.transfers.iter().any(|it| debtor.needs_address(&it.iban));
        let address = debtor.address.as_ref().filter(|_| needs_address);
        let address = address.map_or(String::new(), PostalAddress::to_xml);
        let transfers: String = self.transfers.iter().map(CreditTransfer::to_xml).collect();
        // Without batch booking, the statement has an entry for each transfer.
        format!(
            r#"<?xml version="1.0" encoding="UTF-8"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>
<GrpHdr><MsgId>{id}</MsgId><CreDtTm>{created}</CreDtTm>{totals}<InitgPty><Nm>{holder}</Nm></InitgPty></GrpHdr>
<PmtInf><PmtInfId>{id}</PmtInfId><PmtMtd>TRF</PmtMtd><BtchBookg>false</BtchBookg>{totals}
<PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl></PmtTpInf><ReqdExctnDt><Dt>{day}</Dt></ReqdExctnDt>
<Dbtr><Nm>{holder}</Nm>{address}</Dbtr><DbtrAcct><Id><IBAN>{iban}</IBAN></Id></DbtrAcct>
<DbtrAgt><FinInstnId>{agent}</FinInstnId></DbtrAgt><ChrgBr>SLEV</ChrgBr>
{transfers}</PmtInf></CstmrCdtTrfInitn></Document>
"#
        )
    }
}

impl CreditTransfer {
    fn to_xml(&self) -> String {
        let (id, amount) = (convert(&self.id, 35), euros(self.cents));
        let (name, iban, purpose) = (
            convert(&self.name, 70),
            convert(&self.iban, 34),
            convert(&self.text, 140),
        );
        format!(
            r#"<CdtTrfTxInf><PmtId><EndToEndId>{id}</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">{amount}</InstdAmt></Amt>
<Cdtr><Nm>{name}</Nm></Cdtr><CdtrAcct><Id><IBAN>{iban}</IBAN></Id></CdtrAcct><RmtInf><Ustrd>{purpose}</Ustrd></RmtInf></CdtTrfTxInf>
"#
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GERMAN: &str = "DE02120300000000202051";
    /// One digit is missing, but the check digits are correct.
    const SHORT: &str = "DE1712030000001234567";
    const SWISS: &str = "CH9300762011623852957";
    const TURKISH: &str = "TR330006100519786457841326";

    fn debtor(iban: &'static str, town: Option<&'static str>) -> Debtor<'static> {
        Debtor {
            holder: "Théâtre",
            iban,
            bic: "",
            address: town.map(|town| PostalAddress {
                street: "Große Straße 1",
                postcode: "",
                town,
                country: "DE",
            }),
        }
    }

    #[test]
    fn both_accounts_and_both_names_decide_whether_a_transfer_is_possible() {
        use Obstacle::{AddressMissing, Amount, Name, OutsideSepa};
        for (from, town, to, expected) in [
            (GERMAN, None, "NO9386011117947", None),
            (GERMAN, None, SHORT, Some(Obstacle::Iban)),
            (SHORT, None, GERMAN, None),
            (GERMAN, None, SWISS, Some(AddressMissing)),
            (GERMAN, None, "GB29NWBK60161331926819", Some(AddressMissing)),
            (SWISS, None, GERMAN, Some(AddressMissing)),
            (GERMAN, Some("東京"), SWISS, Some(AddressMissing)),
            (GERMAN, Some("Köln"), SWISS, None),
            (GERMAN, Some("Köln"), TURKISH, Some(OutsideSepa)),
            (GERMAN, Some("Köln"), "FO6264600001631634", Some(OutsideSepa)),
            (TURKISH, Some("Köln"), GERMAN, Some(OutsideSepa)),
        ] {
            let found = debtor(from, town).obstacle("Ann", to, CENTS_MAX);
            assert_eq!(found, expected, "{from} to {to}");
        }
        let mut debtor = debtor(GERMAN, None);
        assert_eq!(debtor.obstacle("Ann", GERMAN, CENTS_MAX + 1), Some(Amount));
        assert_eq!(debtor.obstacle("王伟", GERMAN, 1), Some(Name));
        debtor.holder = "劇場";
        assert_eq!(debtor.obstacle("Ann", GERMAN, 1), Some(Name));
    }

    #[test]
    fn a_file_converts_and_shortens_names_and_has_the_address_if_a_transfer_needs_it() {
        let xml = |to: &str| {
            let transfer = |cents, iban: &str| CreditTransfer {
                id: "T1".into(),
                cents,
                name: format!("</Nm>\u{0}&{}", "é".repeat(100)),
                iban: iban.into(),
                text: "Refund".into(),
            };
            let file = TransferFile {
                id: "F1",
                created_at: Timestamp::UNIX_EPOCH,
                debtor: debtor(GERMAN, Some("Köln")),
                transfers: &[transfer(5, GERMAN), transfer(120_000, to)],
            };
            file.to_xml()
        };
        let within = xml(GERMAN);
        assert!(within.contains("<NbOfTxs>2</NbOfTxs><CtrlSum>1200.05</CtrlSum>"));
        assert!(within.contains(&format!("<Nm>./Nm. +{}</Nm>", "e".repeat(63))));
        assert!(within.contains("<Dbtr><Nm>Theatre</Nm></Dbtr>"));
        let address = "<PstlAdr><StrtNm>Grosse Strasse 1</StrtNm><TwnNm>Koln</TwnNm><Ctry>DE</Ctry></PstlAdr></Dbtr>";
        assert!(xml(SWISS).contains(address));
    }
}

"""Compares the crate with other programs. CI does not run it.

    pip install pyiso20022 sepaxml xsdata lxml
    cargo build -p bank --example formats
    python3 libs/bank/tests/outside.py target/debug/examples/formats [CAMT_FILE...]
"""

import importlib
import random
import subprocess
import sys
import tempfile
import zipfile
from decimal import Decimal
from pathlib import Path

import sepaxml
from lxml import etree
from xsdata.formats.dataclass.serializers import XmlSerializer
from xsdata.models.datatype import XmlDate, XmlDateTime

PROGRAM, SAMPLES = sys.argv[1], sys.argv[2:]
OWN, PAYER = "DE89370400440532013000", "DE02120300000000202051"


def read(path):
    """Date, amount, currency, reversal, IBAN, name and text of each entry."""
    output = subprocess.run([PROGRAM, path], check=True, capture_output=True, text=True).stdout
    return [line.split("\t") for line in output.splitlines() if not line.startswith("account\t")]


def written(version, rng):
    """A random statement of pyiso20022, and the entries that it has."""
    module = importlib.import_module(f"pyiso20022.camt.camt_053_001_0{version}")

    def make(*names, **fields):
        return getattr(module, names[version == 8 and len(names) - 1])(**fields)

    def money(cents):
        return make("ActiveOrHistoricCurrencyAndAmount", value=Decimal(cents) / 100, ccy="EUR")

    def account(iban, *names):
        return make(*names, id=make("AccountIdentification4Choice", iban=iban))

    entries, expected = [], []
    for _ in range(50):
        is_booked, is_reversal, day = rng.random() < 0.8, rng.random() < 0.2, rng.randint(1, 28)
        parts = [(rng.randint(1, 10**7), f"Ä & <b> {rng.random()}") for _ in range(rng.choice([1, 1, 4]))]
        details = []
        for cents, text in parts:
            party = make("PartyIdentification32", "PartyIdentification135", nm=text[:12])
            details.append(make(
                "EntryTransaction2", "EntryTransaction10",
                amt_dtls=make("AmountAndCurrencyExchange3", tx_amt=make("AmountAndCurrencyExchangeDetails3", amt=money(cents))),
                rltd_pties=make(
                    "TransactionParty2", "TransactionParties6",
                    dbtr=party if version == 2 else make("Party40Choice", pty=party),
                    dbtr_acct=account(PAYER, "CashAccount16", "CashAccount38")),
                rmt_inf=make("RemittanceInformation5", "RemittanceInformation16", ustrd=[text])))
            if is_booked:
                amount = cents * (-1000 if is_reversal else 1000)
                expected.append([f"2027-03-{day:02}", str(amount), "EUR", str(is_reversal).lower(), PAYER, text[:12], text])
        status = "BOOK" if is_booked else "PDNG"
        entries.append(make(
            "ReportEntry2", "ReportEntry10",
            amt=money(sum(cents for cents, _ in parts)),
            cdt_dbt_ind=module.CreditDebitCode("DBIT" if is_reversal else "CRDT"),
            rvsl_ind=is_reversal,
            sts=module.EntryStatus2Code(status) if version == 2 else make("EntryStatus1Choice", cd=status),
            bookg_dt=make("DateAndDateTimeChoice", "DateAndDateTime2Choice", dt=XmlDate(2027, 3, day)),
            bk_tx_cd=make("BankTransactionCodeStructure4"),
            ntry_dtls=[make("EntryDetails1", "EntryDetails9", tx_dtls=details)]))
    now = XmlDateTime(2027, 3, 29, 0, 0, 0)
    statement = make(
        "AccountStatement2", "AccountStatement9",
        id="1", cre_dt_tm=now, acct=account(OWN, "CashAccount20", "CashAccount39"), ntry=entries)
    message = make(
        "BankToCustomerStatementV02", "BankToCustomerStatementV08",
        grp_hdr=make("GroupHeader42", "GroupHeader81", msg_id="1", cre_dt_tm=now), stmt=[statement])
    return XmlSerializer().render(module.Document(bk_to_cstmr_stmt=message)), expected


def check_written(folder):
    everything, archive = [], folder / "all.zip"
    with zipfile.ZipFile(archive, "w", zipfile.ZIP_DEFLATED) as files:
        for seed in range(20):
            xml, expected = written([2, 8][seed % 2], random.Random(seed))
            (folder / "one.xml").write_text(xml)
            assert read(folder / "one.xml") == expected, seed
            files.writestr(f"{seed}.xml", xml)
            everything += expected
    assert read(archive) == everything
    print(f"pyiso20022: 20 statements with {len(everything)} booked transactions, singly and zipped")


def check_sample(path):
    """The booked sum, and the IBAN of each payer whose entry is a single credit, as lxml reads them."""
    ours, total = read(path), 0
    for entry in etree.parse(path).iterfind(".//{*}Stmt/{*}Ntry"):
        if "".join(entry.find("{*}Sts").itertext()).strip() == "BOOK":
            sign = -1 if entry.findtext("{*}CdtDbtInd") == "DBIT" else 1
            amount = int(sign * Decimal(entry.findtext("{*}Amt")) * 100_000)
            total += amount
            details = entry.findall(".//{*}TxDtls")
            if len(details) == 1 and sign > 0 and entry.find(".//{*}RtrInf") is None:
                iban = details[0].findtext(".//{*}DbtrAcct/{*}Id/{*}IBAN") or ""
                digits = "".join(str(int(letter, 36)) for letter in iban[4:] + iban[:4] if letter.isalnum())
                if iban and int(digits) % 97 == 1:
                    assert any(it[1] == str(amount) and it[4] == iban for it in ours), (path, iban)
    assert total == sum(int(it[1]) for it in ours), path
    print(f"{Path(path).name}: {len(ours)} transactions, sum {total / 100_000}")


def check_transfer_files():
    schema = etree.XMLSchema(file=str(Path(sepaxml.__file__).parent / "schemas/pain.001.001.09.xsd"))
    for xml in subprocess.run([PROGRAM], check=True, capture_output=True).stdout.split(b"\0"):
        schema.assertValid(etree.fromstring(xml))
    print("pain.001.001.09: valid with and without a BIC and an address")


with tempfile.TemporaryDirectory() as temporary:
    check_written(Path(temporary))
for sample in SAMPLES:
    check_sample(sample)
check_transfer_files()

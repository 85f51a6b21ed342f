//! E-invoices: EN 16931 in the syntax of UN/CEFACT (Cross Industry Invoice), with the elements in the order of its
//! schema.

use api_types::bank_account::BankAccount;
use api_types::receipts::Address;
use catalogue::{Seller, TaxRate};
use ledger::{Money, Timestamp};
use locale::format::{LocalTime, decimal, decimals};

use super::amounts::{Amounts, Line, RateSum};
use super::content::Content;
use super::{countries, vat_id};

const INVOICE: &str = "380";

const CREDIT_NOTE: &str = "381";
const PRO_FORMA: &str = "325";

const PROFILE: &str = "urn:cen.eu:en16931:2017";

/// The identifier of XRechnung, the variant of the e-invoice standard that German authorities accept. XRechnung
/// requires postcodes, the buyer's reference, and a contact person.
const XRECHNUNG: &str = "urn:cen.eu:en16931:2017#compliant#urn:xeinkauf.de:kosit:xrechnung_3.0";

const BILLING: &str = "urn:fdc:peppol.eu:2017:poacc:billing:01:1.0";

/// The e-invoice's code for payment through an online payment service, from the code list UNTDID 4461. Payments at the
/// box office use that list's code 1, which means "unspecified".
const PAID_ONLINE: &str = "68";

const PAID_AT_OFFICE: &str = "1";
const SEPA_TRANSFER: &str = "58";
const TRANSFER: &str = "30";

/// Extra decimals of a net unit price, beyond those of the currency: €25.21 for three tickets is 8.403333 each.
const PRICE_DIGITS: u32 = 4;

/// Most decimals that EN 16931 allows in amounts (BR-DEC rules), whatever the currency.
const DECIMALS_MAX: u32 = 2;

struct Writer {
    xml: String,
    /// The number of decimals with which amounts are written.
    decimals: u32,
    time_zone: String,
    /// Whether invalid country codes are corrected in the e-invoice, such as `UK` to `GB`. It is `false` for documents
    /// from before cluster version 5, because an issued document must not change.
    corrects_codes: bool,
}

/// Writes a document as an e-invoice; `None` unless it [is structured](Content::is_structured). `email` is the buyer's
/// email address, and can be empty.
pub fn xml(content: &Content, email: &str) -> Option<String> {
    let tax = content.facts.tax.as_ref()?;
    let address = content.address.as_ref().filter(|_| content.is_structured())?;
    let (currency, exact) = (&content.currency, &content.amounts);
    let is_from_version_5 = content.has_net_prices;
    let dropped = if is_from_version_5 {
        decimals(currency).saturating_sub(DECIMALS_MAX)
    } else {
        0
    };
    let amounts = exact.rounded(10u64.pow(dropped));
    let mut writer = Writer {
        xml: String::new(),
        decimals: decimals(currency) - dropped,
        time_zone: content.facts.time_zone.clone(),
        corrects_codes: is_from_version_5,
    };
    writer.xml.push_str(
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\
         <rsm:CrossIndustryInvoice \
         xmlns:rsm=\"urn:un:unece:uncefact:data:standard:CrossIndustryInvoice:100\" \
         xmlns:ram=\"urn:un:unece:uncefact:data:standard:ReusableAggregateBusinessInformationEntity:100\" \
         xmlns:qdt=\"urn:un:unece:uncefact:data:standard:QualifiedDataType:100\" \
         xmlns:udt=\"urn:un:unece:uncefact:data:standard:UnqualifiedDataType:100\">",
    );
    let reference = address.reference.as_deref().unwrap_or_default();
    let seller = &tax.seller;
    // XRechnung does not allow the type of a pro forma invoice (BR-DE-17).
    let is_for_authority = content.demand.is_none()
        && [
            reference,
            email,
            &seller.phone,
            &seller.email,
            &seller.postcode,
            &address.postcode,
        ]
        .iter()
        .all(|text| !text.is_empty());
    writer.within("rsm:ExchangedDocumentContext", |writer| {
        writer.within("ram:BusinessProcessSpecifiedDocumentContextParameter", |writer| {
            writer.text("ram:ID", BILLING);
        });
        writer.within("ram:GuidelineSpecifiedDocumentContextParameter", |writer| {
            writer.text("ram:ID", if is_for_authority { XRECHNUNG } else { PROFILE });
        });
    });
    writer.within("rsm:ExchangedDocument", |writer| {
        let kind = match (&content.corrects, &content.demand) {
            (Some(_), _) => CREDIT_NOTE,
            (None, Some(_)) => PRO_FORMA,
            (None, None) => INVOICE,
        };
        writer.text("ram:ID", &content.number);
        writer.text("ram:TypeCode", kind);
        writer.date("ram:IssueDateTime", "udt", content.issued_at);
        if let Some(demand) = &content.demand {
            writer.within("ram:IncludedNote", |writer| writer.text("ram:Content", &demand.note));
        }
        if dropped > 0 {
            let (paid, tax) = (decimal(exact.paid.0, currency), decimal(exact.tax().0, currency));
            let note = format!("Amounts are rounded to two decimals. Exact total: {paid} {currency}, including {tax} {currency} of tax.");
            writer.within("ram:IncludedNote", |writer| writer.text("ram:Content", &note));
        }
    });
    writer.within("rsm:SupplyChainTradeTransaction", |writer| {
        for (number, line) in amounts.lines.iter().enumerate() {
            let about = [&*content.facts.name, &*content.facts.place].join(", ");
            writer.line(number + 1, line, &about);
        }
        writer.within("ram:ApplicableHeaderTradeAgreement", |writer| {
            writer.known("ram:BuyerReference", reference);
            writer.seller(seller);
            writer.buyer(address, email);
        });
        writer.within("ram:ApplicableHeaderTradeDelivery", |writer| {
            // Tickets for an event without a date are delivered when they are issued.
            let at = content.facts.starts_at.unwrap_or(content.issued_at);
            writer.within("ram:ActualDeliverySupplyChainEvent", |writer| {
                writer.date("ram:OccurrenceDateTime", "udt", at);
            });
        });
        writer.settlement(content, &amounts);
    });
    writer.xml.push_str("</rsm:CrossIndustryInvoice>\n");
    Some(writer.xml)
}

/// Formats `value` with its last `digits` digits as decimals: 1250 with 2 digits is `12.50`.
fn fixed(value: u128, digits: u32) -> String {
    let whole = 10u128.pow(digits);
    match digits as usize {
        0 => value.to_string(),
        width => format!("{}.{:0width$}", value / whole, value % whole),
    }
}

fn category(rate: &TaxRate) -> &'static str {
    match rate.basis_points {
        0 => "E",
        _ => "S",
    }
}

fn percent(rate: &TaxRate) -> String {
    format!("{}.{:02}", rate.basis_points / 100, rate.basis_points % 100)
}

/// Merges an invoice's tax totals that have the same percentage, and joins their reasons for tax exemption. The
/// e-invoice standard EN 16931 allows only one tax total for all exempt items.
fn breakdowns(rates: &[RateSum]) -> Vec<RateSum> {
    let mut all: Vec<RateSum> = Vec::new();
    for sum in rates {
        let rate = sum.rate.basis_points;
        match all.iter_mut().find(|known| known.rate.basis_points == rate) {
            Some(known) => {
                known.paid += sum.paid;
                known.net += sum.net;
                known.tax += sum.tax;
                known.rate.exemption = format!("{}; {}", known.rate.exemption, sum.rate.exemption);
            }
            None => all.push(sum.clone()),
        }
    }
    all
}

impl Writer {
    fn within(&mut self, name: &str, write: impl FnOnce(&mut Self)) {
        self.xml.push_str(&format!("<{name}>"));
        write(self);
        self.xml.push_str(&format!("</{name}>"));
    }

    /// Writes an element with escaped text. Characters that XML does not allow are dropped.
    fn text(&mut self, name: &str, text: &str) {
        self.attributed(name, "", text);
    }

    fn attributed(&mut self, name: &str, attributes: &str, text: &str) {
        self.xml.push_str(&format!("<{name}{attributes}>"));
        for letter in text.chars() {
            match letter {
                '&' => self.xml.push_str("&amp;"),
                '<' => self.xml.push_str("&lt;"),
                '>' => self.xml.push_str("&gt;"),
                '\u{fffe}' | '\u{ffff}' => {}
                letter if letter.is_control() => {}
                letter => self.xml.push(letter),
            }
        }
        self.xml.push_str(&format!("</{name}>"));
    }

    /// Writes an element unless its text is empty.
    fn known(&mut self, name: &str, text: &str) {
        if !text.is_empty() {
            self.text(name, text);
        }
    }

    fn amount(&mut self, name: &str, amount: Money) {
        let amount = fixed(amount.0.into(), self.decimals);
        self.text(name, &amount);
    }

    /// Writes an element with the date of `at` in the venue's time zone.
    fn date(&mut self, name: &str, types: &str, at: Timestamp) {
        let day = LocalTime::new(at, &self.time_zone).civil_date();
        let day = day.strftime("%Y%m%d").to_string();
        self.within(name, |writer| {
            writer.attributed(&format!("{types}:DateTimeString"), " format=\"102\"", &day);
        });
    }

    fn line(&mut self, number: usize, line: &Line, about: &str) {
        let rate = line.rate.clone().unwrap_or_default();
        // A net unit price can have fractions of a minor unit.
        let unit = 10u128.pow(PRICE_DIGITS);
        let count = u128::from(line.count);
        let each = (2 * u128::from(line.net.0) * unit + count) / (2 * count);
        let each = fixed(each, self.decimals + PRICE_DIGITS);
        self.within("ram:IncludedSupplyChainTradeLineItem", |writer| {
            writer.within("ram:AssociatedDocumentLineDocument", |writer| {
                writer.text("ram:LineID", &number.to_string());
            });
            writer.within("ram:SpecifiedTradeProduct", |writer| {
                writer.text("ram:Name", &line.name);
                writer.text("ram:Description", about);
            });
            writer.within("ram:SpecifiedLineTradeAgreement", |writer| {
                writer.within("ram:NetPriceProductTradePrice", |writer| {
                    writer.text("ram:ChargeAmount", &each);
                });
            });
            writer.within("ram:SpecifiedLineTradeDelivery", |writer| {
                let count = line.count.to_string();
                writer.attributed("ram:BilledQuantity", " unitCode=\"C62\"", &count);
            });
            writer.within("ram:SpecifiedLineTradeSettlement", |writer| {
                writer.within("ram:ApplicableTradeTax", |writer| {
                    writer.text("ram:TypeCode", "VAT");
                    writer.text("ram:CategoryCode", category(&rate));
                    writer.text("ram:RateApplicablePercent", &percent(&rate));
                });
                let sums = "ram:SpecifiedTradeSettlementLineMonetarySummation";
                writer.within(sums, |writer| writer.amount("ram:LineTotalAmount", line.net));
            });
        });
    }

    fn seller(&mut self, seller: &Seller) {
        self.within("ram:SellerTradeParty", |writer| {
            if seller.vat_id.is_empty() {
                // A seller without a VAT id needs another one (BR-CO-26).
                writer.text("ram:ID", &seller.tax_number);
            }
            writer.text("ram:Name", &seller.name);
            writer.contact(seller);
            let place = [&seller.postcode, &seller.address, &seller.town, &seller.country];
            writer.address(place);
            writer.mailbox(&seller.email);
            writer.registration("FC", &seller.tax_number);
            writer.vat_id(&seller.vat_id);
        });
    }

    /// The seller's contact for questions about the invoice.
    fn contact(&mut self, seller: &Seller) {
        if seller.phone.is_empty() || seller.email.is_empty() {
            return;
        }
        self.within("ram:DefinedTradeContact", |writer| {
            writer.text("ram:PersonName", &seller.name);
            writer.within("ram:TelephoneUniversalCommunication", |writer| {
                writer.text("ram:CompleteNumber", &seller.phone);
            });
            writer.within("ram:EmailURIUniversalCommunication", |writer| {
                writer.text("ram:URIID", &seller.email);
            });
        });
    }

    /// Writes the email address of the seller or the buyer into the e-invoice, unless the address is empty.
    fn mailbox(&mut self, email: &str) {
        if !email.is_empty() {
            self.within("ram:URIUniversalCommunication", |writer| {
                writer.attributed("ram:URIID", " schemeID=\"EM\"", email);
            });
        }
    }

    fn buyer(&mut self, buyer: &Address, email: &str) {
        self.within("ram:BuyerTradeParty", |writer| {
            writer.text("ram:Name", &buyer.company);
            writer.address([&buyer.postcode, &buyer.address, &buyer.town, &buyer.country]);
            writer.mailbox(email);
            writer.vat_id(buyer.vat_id.as_deref().unwrap_or_default());
        });
    }

    fn address(&mut self, [postcode, line, town, country]: [&String; 4]) {
        self.within("ram:PostalTradeAddress", |writer| {
            writer.known("ram:PostcodeCode", postcode);
            writer.text("ram:LineOne", line);
            writer.text("ram:CityName", town);
            writer.text("ram:CountryID", writer.code(country, countries::country));
        });
    }

    /// Returns a stored country code in the form in which the e-invoice states it. Older releases accepted any two
    /// letters, so an invalid code such as `UK` can be stored. Such a code is fixed with the function `correct`.
    /// Documents from before cluster version 5 keep the stored code.
    fn code<'a>(&self, stored: &'a str, correct: fn(&str) -> Option<&str>) -> &'a str {
        if self.corrects_codes {
            countries::in_xml(correct(stored).unwrap_or(stored))
        } else {
            stored
        }
    }

    fn vat_id(&mut self, id: &str) {
        if let Some((prefix, rest)) = vat_id::compact(id).split_at_checked(2) {
            let prefix = self.code(prefix, countries::vat_prefix);
            self.registration("VA", &format!("{prefix}{rest}"));
        }
    }

    fn registration(&mut self, scheme: &str, id: &str) {
        if !id.is_empty() {
            self.within("ram:SpecifiedTaxRegistration", |writer| {
                writer.attributed("ram:ID", &format!(" schemeID=\"{scheme}\""), id);
            });
        }
    }

    fn account(&mut self, account: &BankAccount) {
        self.within("ram:PayeePartyCreditorFinancialAccount", |writer| {
            writer.text("ram:IBANID", &account.iban);
            writer.text("ram:AccountName", &account.holder);
        });
        if let Some(bic) = &account.bic {
            let bank = "ram:PayeeSpecifiedCreditorFinancialInstitution";
            self.within(bank, |writer| writer.text("ram:BICID", bic));
        }
    }

    fn settlement(&mut self, content: &Content, amounts: &Amounts) {
        let currency = &content.currency;
        let net = amounts.paid - amounts.tax();
        self.within("ram:ApplicableHeaderTradeSettlement", |writer| {
            if let Some(demand) = &content.demand {
                writer.text("ram:PaymentReference", &demand.reference);
            }
            writer.text("ram:InvoiceCurrencyCode", currency);
            writer.within("ram:SpecifiedTradeSettlementPaymentMeans", |writer| {
                let means = match content.demand {
                    Some(_) if currency == "EUR" => SEPA_TRANSFER,
                    Some(_) => TRANSFER,
                    None if content.is_by_office => PAID_AT_OFFICE,
                    None => PAID_ONLINE,
                };
                writer.text("ram:TypeCode", means);
                if let Some(demand) = &content.demand {
                    writer.account(&demand.account);
                }
            });
            for sum in breakdowns(&amounts.rates) {
                writer.within("ram:ApplicableTradeTax", |writer| {
                    writer.amount("ram:CalculatedAmount", sum.tax);
                    writer.text("ram:TypeCode", "VAT");
                    if !sum.rate.exemption.is_empty() {
                        writer.text("ram:ExemptionReason", &sum.rate.exemption);
                    }
                    writer.amount("ram:BasisAmount", sum.net);
                    writer.text("ram:CategoryCode", category(&sum.rate));
                    writer.text("ram:RateApplicablePercent", &percent(&sum.rate));
                });
            }
            if let Some(demand) = &content.demand {
                writer.within("ram:SpecifiedTradePaymentTerms", |writer| {
                    writer.date("ram:DueDateDateTime", "udt", demand.due_at);
                });
            }
            let due = content.demand.as_ref().map_or(Money::ZERO, |_| amounts.paid);
            let sums = "ram:SpecifiedTradeSettlementHeaderMonetarySummation";
            writer.within(sums, |writer| {
                writer.amount("ram:LineTotalAmount", net);
                writer.amount("ram:TaxBasisTotalAmount", net);
                let tax = fixed(amounts.tax().0.into(), writer.decimals);
                let attribute = format!(" currencyID=\"{currency}\"");
                writer.attributed("ram:TaxTotalAmount", &attribute, &tax);
                writer.amount("ram:GrandTotalAmount", amounts.paid);
                writer.amount("ram:TotalPrepaidAmount", amounts.paid - due);
                writer.amount("ram:DuePayableAmount", due);
            });
            if let Some((number, at)) = content.corrects.as_ref().or(content.replaces.as_ref()) {
                writer.within("ram:InvoiceReferencedDocument", |writer| {
                    writer.text("ram:IssuerAssignedID", number);
                    writer.date("ram:FormattedIssueDateTime", "qdt", *at);
                });
            }
        });
    }
}

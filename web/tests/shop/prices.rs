//! Prices are the same in pages, in what scripts write into them, in mails and in print.

use std::io::Write;
use std::process::{Command, Stdio};

use locale::Language;
use locale::format::price;
use serde_json::{Value, json};
use test_programs::debian;
use test_server::TestServer;

use crate::browser::Browser;
use crate::names::printed;
use crate::shop;
use crate::signin::code;

/// Runs the module that it reads in a browser that prefers each of the languages, and prints the prices that the module
/// writes.
const BROWSER: &str = r#"
import { readFileSync } from "node:fs";
const module = readFileSync(0, "utf8");
const codes = [...new Set([...Intl.supportedValuesOf("currency"), "UYI", "UYW", "CLF", "XXX"])];
const amounts = [0, 5, 990, 6800, 6850, 123400, 123456700, 64000000000001];
const nothing = () => null;
const all = {};
for (const [lang, preferred] of [["en", "en-IN"], ["en", "en-ZA"], ["en", "fr"], ["de", "de-AT"], ["de", "de-CH"], ["fr", "fr-CH"], ["es", "es-MX"]]) {
  const page = { documentElement: { lang, dataset: { formats: JSON.parse(process.env.FORMATS)[preferred === "fr" ? lang : preferred] } }, querySelectorAll: () => [], querySelector: nothing, addEventListener: nothing };
  const globals = { document: page, navigator: { languages: [preferred] }, addEventListener: nothing };
  for (const [name, value] of Object.entries(globals)) Object.defineProperty(globalThis, name, { value, configurable: true });
  const { price, number } = await import(`data:text/javascript,${encodeURIComponent(`${module}\n// ${preferred}`)}`);
  const prices = codes.flatMap((code) => amounts.map((amount) => [code, amount, price(amount, code)]));
  all[preferred] = { lang: preferred === "fr" ? lang : preferred, prices, number: number(1234567) };
}
console.log(JSON.stringify(all));
"#;

/// The script of every page, as it is served.
async fn page_script(server: &TestServer) -> String {
    let mut guest = Browser::new(shop(server, None));
    let page = guest.open("/").await;
    let mut addresses = page.html.split('"');
    let address = addresses.find(|text| text.ends_with("/page.js"));
    guest.open(address.expect("every page has it")).await.html
}

#[tokio::test]
async fn browsers_write_every_price_as_the_server_does() {
    let server = TestServer::start().await;
    let script = page_script(&server).await;
    let Some(node) = debian("node", "nodejs") else {
        return;
    };
    let tags = ["en", "en-IN", "en-ZA", "de-AT", "de-CH", "fr-CH", "es-MX"].into_iter();
    let language = |tag: &str| Language::parse(tag).expect("a language");
    let formats = tags.map(|tag| (tag, locale::format::for_scripts(language(tag))));
    let mut node = Command::new(node)
        .env("FORMATS", formats.collect::<Value>().to_string())
        .args(["--input-type=module", "-e", BROWSER])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("node starts");
    let mut input = node.stdin.take().expect("a pipe");
    input.write_all(script.as_bytes()).expect("node reads");
    drop(input);
    let output = node.wait_with_output().expect("node ends");
    assert!(output.status.success());
    let written: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    let written = written.as_object().expect("an object");
    assert_eq!(written.len(), 7);
    for (preferred, of_browser) in written {
        let language = language(of_browser["lang"].as_str().expect("a tag"));
        let prices = of_browser["prices"].as_array().expect("a list");
        assert!(prices.len() > 8 * 150, "{}", prices.len());
        for known in prices {
            let (code, amount) = (known[0].as_str(), known[1].as_u64());
            let expected = price(language, amount.expect("a number"), code.expect("a code"));
            assert_eq!(known[2], expected, "{preferred}: {known}");
        }
        let expected = locale::format::number(language, 1_234_567);
        assert_eq!(of_browser["number"], expected, "{preferred}");
    }
}

#[tokio::test]
async fn a_price_is_the_same_on_the_page_in_the_mail_and_in_print() {
    for (currency, shown) in [("HUF", "HUF 123.40"), ("JPY", "¥12,340"), ("KWD", "KWD 12.340")] {
        let server = TestServer::start().await;
        let change = |event: &mut Value| {
            event["currency"] = json!(currency);
            event["sections"] = json!([{"name": "Floor", "capacity": 20, "price": 12_340}]);
        };
        let event = server.event(change).await;
        let mut ann = signed_in_by_mail(&server).await;
        let page = ann.open(&format!("/e/{event}")).await;
        page.has(shown);
        let place = [("standing-Floor", "1")];
        let checkout = ann.press(&page, "Continue", &place).await;
        let pay = format!("Pay {}", shown.replace(' ', "\u{a0}"));
        let tickets = ann.press(&checkout, &pay, &[]).await;
        tickets.has(&format!("{shown} was paid."));

        let (session, order) = (&ann.cookies["usher_session"], &tickets.path);
        let order = order.replace("/o/", "/api/v1/orders/");
        let pdf = server.get(&format!("{order}/tickets.pdf"), session).await;
        let Some(printed) = printed(&pdf.bytes) else {
            return;
        };
        let mails = server.get("/dev/mails", "").await.expect(200);
        let mails = mails["mails"].as_array().expect("mails").iter();
        let mail = mails.map(|mail| mail["text"].as_str().expect("a text"));
        let mail = mail.filter(|text| text.contains("You paid")).collect();
        for text in [printed, mail] {
            assert!(text.replace('\u{a0}', " ").contains(shown), "{text}");
        }
    }
}

/// A browser in which somebody with an address is signed in, who gets mails.
async fn signed_in_by_mail(server: &TestServer) -> Browser {
    let mut ann = Browser::new(shop(server, None));
    let page = ann.open("/signin").await;
    let address = [("email", "ann@example.org")];
    let page = ann.press(&page, "Send me a code", &address).await;
    let code = code(server).await;
    ann.press(&page, "Sign in", &[("code", &code)]).await;
    ann
}

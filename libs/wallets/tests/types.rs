//! Goal: tickets have no field that the wallets do not know, and no value of a wrong type.
//!
//! Method: the TypeScript compiler checks tickets against the types that Google generates from its API's description,
//! and against those of a widely used generator for Apple Wallet, which follow Apple's documentation. The compiler
//! refuses unknown fields.

use std::io::{Cursor, Read};
use std::process::Command;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use test_passes::{Chain, ENGLISH, NOW_S, changing_digits, pictures, ticket};
use wallets::apple::{Design, UpdateService};
use wallets::google::{self, ServiceAccount};
use wallets::{Place, Ticket};

const PACKAGES: &str = "typescript@7.1.2 @googleapis/walletobjects@18.0.0 passkit-generator@3.6.1";

/// One with everything, one of a standing section of an event about which little is known, and a pass whose code
/// changes.
fn tickets() -> [Ticket; 3] {
    let mut plain = ticket();
    plain.place = Place {
        section: "Arena".to_owned(),
        ..Place::default()
    };
    plain.event.starts_at = None;
    plain.event.doors_at = None;
    plain.event.ends_at = None;
    plain.event.address.clear();
    plain.event.terms.clear();
    plain.kind = None;
    plain.is_void = true;
    let mut changing = ticket();
    changing.changing = Some(changing_digits());
    changing.place = Place::default();
    changing.days = Some("Friday, Saturday".to_owned());
    let friday = ["2027-07-02T14:00:00+02:00", "2027-07-03T02:00:00+02:00"];
    changing.event.intervals = Some(vec![friday.map(str::to_owned)]);
    [ticket(), plain, changing]
}

fn apple(chain: &Chain, ticket: &Ticket) -> Value {
    let design = Design {
        labels: &ENGLISH,
        translations: &[("en", &ENGLISH)],
        pictures: &pictures(),
        updates: Some(UpdateService {
            url: "https://tickets.example",
            token: "0123456789abcdef",
        }),
    };
    let archive = Cursor::new(chain.certificate().pass(ticket, &design, NOW_S));
    let mut archive = zip::ZipArchive::new(archive).expect("an archive");
    let mut text = String::new();
    let mut file = archive.by_name("pass.json").expect("a ticket");
    file.read_to_string(&mut text).expect("a text");
    serde_json::from_str(&text).expect("JSON")
}

/// The payload of a link.
fn google(chain: &Chain, ticket: &Ticket) -> Value {
    let key = String::from_utf8(chain.read("pass.key")).expect("a text");
    let file = json!({"type": "service_account", "private_key_id": "a", "private_key": key, "client_email": "b"});
    let account = ServiceAccount::read(file.to_string().as_bytes(), "1").expect("a key file");
    let design = google::Design {
        language: "en",
        logo: Some("https://tickets.example/logo"),
        origin: None,
    };
    let link = account.link(ticket, &design, NOW_S);
    let claims = URL_SAFE_NO_PAD
        .decode(link.split('.').nth(3).expect("claims"))
        .expect("base64url");
    let mut claims: Value = serde_json::from_slice(&claims).expect("JSON");
    claims["payload"].take()
}

#[test]
fn tickets_have_the_published_fields() {
    let Some(chain) = Chain::new() else { return };
    let Some(packages) = test_programs::npm_packages(PACKAGES) else {
        return;
    };
    let mut source = "import type { PassProps } from \"passkit-generator\";\n\
        import type { walletobjects_v1 as google } from \"@googleapis/walletobjects\";\n"
        .to_owned();
    for (number, ticket) in tickets().iter().enumerate() {
        let payload = google(&chain, ticket);
        let (class, object) = (&payload["eventTicketClasses"][0], &payload["eventTicketObjects"][0]);
        source += &format!(
            "export const pass{number}: PassProps = {};\n\
             export const class{number}: google.Schema$EventTicketClass = {class};\n\
             export const object{number}: google.Schema$EventTicketObject = {object};\n",
            apple(&chain, ticket)
        );
    }
    let compile = |name: &str, source: &str| {
        let file = packages.parent().expect("the packages' folder").join(name);
        std::fs::write(&file, source).expect("the build directory can be written");
        let mut compiler = Command::new(packages.join(".bin/tsc"));
        compiler.args(["--noEmit", "--strict", "--skipLibCheck", "--target", "es2022"]);
        compiler.args(["--module", "nodenext"]).arg(&file);
        let output = compiler.output().expect("the compiler starts");
        let errors = String::from_utf8_lossy(&output.stdout).into_owned();
        (output.status.success(), errors)
    };
    let (is_good, errors) = compile("tickets.mts", &source);
    assert!(is_good, "{errors}");
    for known in ["\"barcodes\"", "\"seatInfo\""] {
        let (is_good, _) = compile("wrong.mts", &source.replace(known, "\"wrongName\""));
        assert!(!is_good, "the compiler does not know {known}");
    }
}

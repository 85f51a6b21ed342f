//! Goal: files that phones accept, and sentences that help if certificates do not fit together.
//!
//! Method: openssl issues certificates as Apple does, and verifies the signature with the root alone. Everything that
//! Apple's description demands of the archive is looked up in it.

use std::collections::BTreeMap;
use std::io::{Cursor, Read};
use std::process::Command;

use serde_json::{Value, json};
use test_passes::{Chain, ENGLISH, GERMAN, NOW_S, PASS_TYPE, changing_digits, pictures, subject, ticket};
use wallets::Ticket;
use wallets::apple::{Design, File, PassCertificate, Pictures, UpdateService, bundle};

/// The files of an archive.
fn unpack(archive: &[u8]) -> BTreeMap<String, Vec<u8>> {
    let mut archive = zip::ZipArchive::new(Cursor::new(archive)).expect("an archive");
    let mut files = BTreeMap::new();
    for at in 0..archive.len() {
        let mut file = archive.by_index(at).expect("a file");
        let mut content = Vec::new();
        file.read_to_end(&mut content).expect("readable");
        let name = file.name().expect("a name").into_owned();
        files.insert(name, content);
    }
    files
}

fn write(certificate: &PassCertificate, ticket: &Ticket, pictures: &Pictures) -> BTreeMap<String, Vec<u8>> {
    let design = Design {
        labels: &ENGLISH,
        translations: &[("en", &ENGLISH), ("de", &GERMAN)],
        pictures,
        updates: Some(UpdateService {
            url: "https://tickets.example/api/apple-wallet",
            token: "0123456789abcdef",
        }),
    };
    unpack(&certificate.pass(ticket, &design, NOW_S))
}

fn json_of(files: &BTreeMap<String, Vec<u8>>, name: &str) -> Value {
    serde_json::from_slice(&files[name]).expect(name)
}

#[test]
fn a_ticket_is_signed_by_the_pass_certificate_and_lists_all_its_files() {
    let Some(chain) = Chain::new() else { return };
    let certificate = chain.certificate();
    assert_eq!((certificate.pass_type(), certificate.team()), (PASS_TYPE, "TEAM123456"));
    let files = write(&certificate, &ticket(), &pictures());

    let manifest = json_of(&files, "manifest.json");
    let listed = manifest.as_object().expect("an object");
    let names = files
        .keys()
        .filter(|name| !["manifest.json", "signature"].contains(&name.as_str()));
    assert!(names.eq(listed.keys()), "{manifest}");
    for (name, hash) in listed {
        chain.write("file", &files[name]);
        let printed = chain.run("dgst -sha1 -r file");
        assert_eq!(printed.split(' ').next(), hash.as_str(), "{name}");
    }

    // Only the root is trusted, so the signature has to contain the certificate in between.
    chain.write("signature", &files["signature"]);
    chain.write("manifest.json", &files["manifest.json"]);
    let verify = |program: &str| {
        let arguments = "-verify -inform DER -in signature -content manifest.json -CAfile root.pem -purpose any";
        let arguments: Vec<&str> = [program].into_iter().chain(arguments.split(' ')).collect();
        chain.attempt(&arguments)
    };
    for program in ["smime", "cms"] {
        let (is_good, text) = verify(program);
        assert!(is_good, "{program}: {text}");
    }
    let printed = chain.run("cms -cmsout -print -inform DER -in signature");
    assert!(
        printed.contains("Dec 22 12:00:00 2026 GMT"),
        "the time of the signature: {printed}"
    );
    assert!(printed.contains("eContent: <ABSENT>"), "{printed}");
    chain.write("manifest.json", &[&files["manifest.json"][..], b" "].concat());
    assert!(!verify("cms").0, "a changed list has a valid signature");
}

#[test]
fn a_ticket_shows_what_its_holder_and_the_door_need() {
    let Some(chain) = Chain::new() else { return };
    let certificate = chain.certificate();
    let files = write(&certificate, &ticket(), &pictures());
    let pass = json_of(&files, "pass.json");
    for (key, value) in [
        ("formatVersion", json!(1)),
        ("passTypeIdentifier", json!(PASS_TYPE)),
        ("teamIdentifier", json!("TEAM123456")),
        ("serialNumber", json!(ticket().id)),
        (
            "relevantDates",
            json!([{"date": "2026-12-31T19:30:00+01:00", "relevantDate": "2026-12-31T19:30:00+01:00"}]),
        ),
        ("relevantDate", json!("2026-12-31T19:30:00+01:00")),
        ("backgroundColor", json!("rgb(27, 94, 122)")),
        ("foregroundColor", json!("rgb(255, 255, 255)")),
        ("logoText", json!("Old Theatre")),
        ("webServiceURL", json!("https://tickets.example/api/apple-wallet")),
        ("authenticationToken", json!("0123456789abcdef")),
        ("voided", Value::Null),
    ] {
        assert_eq!(pass[key], value, "{key}");
    }
    let code = &pass["barcodes"][0];
    assert_eq!(
        (&code["message"], &code["altText"]),
        (&json!(ticket().code), &json!("AB12 CD34"))
    );

    let groups = pass["eventTicket"].as_object().expect("groups of fields");
    let fields: Vec<&Value> = groups
        .values()
        .flat_map(|group| group.as_array().expect("fields"))
        .collect();
    let field = |key: &str| *fields.iter().find(|field| field["key"] == key).expect(key);
    let mut keys: Vec<&str> = fields.iter().filter_map(|field| field["key"].as_str()).collect();
    keys.sort_unstable();
    keys.dedup();
    assert_eq!(keys.len(), fields.len(), "keys are unique");
    for (key, value) in [
        ("event", "Möbius \"live\" <b>100%</b>"),
        ("door", "B"),
        ("section", "Stalls"),
        ("seat", "F 12"),
        ("holder", "Ada Lovelace"),
        ("order", "00000A"),
        ("contact", "ask@theatre.example"),
    ] {
        assert_eq!(field(key)["value"], value, "{key}");
    }
    assert_eq!(field("seat")["changeMessage"], "Your seat is now %@.");
    assert_eq!(field("when")["ignoresTimeZone"], true, "the time is that of the place");
    for group in ["headerFields", "primaryFields", "secondaryFields", "auxiliaryFields"] {
        assert!(
            groups[group].as_array().is_some_and(|group| group.len() <= 4),
            "{group}"
        );
    }

    let german = String::from_utf8(files["de.lproj/pass.strings"].clone()).expect("a text");
    assert!(
        german.contains("\"Your seat is now %@.\" = \"Ihr Platz ist jetzt %@.\";\n"),
        "{german}"
    );
    assert!(files.contains_key("en.lproj/pass.strings"));

    // An event whose name is a label keeps its name in every language.
    let mut other = ticket();
    other.event.name = "Seat".to_owned();
    other.is_void = true;
    let files = write(&certificate, &other, &pictures());
    let german = String::from_utf8(files["de.lproj/pass.strings"].clone()).expect("a text");
    assert!(!german.contains("\"Seat\" ="), "{german}");
    let pass = json_of(&files, "pass.json");
    assert_eq!((&pass["voided"], &pass["barcodes"]), (&json!(true), &json!([])));
}

/// It would soon be an old one, which doors refuse.
#[test]
fn a_code_that_changes_is_left_out() {
    let Some(chain) = Chain::new() else { return };
    let ticket = Ticket {
        changing: Some(changing_digits()),
        ..ticket()
    };
    let files = write(&chain.certificate(), &ticket, &pictures());
    assert_eq!(json_of(&files, "pass.json")["barcodes"], json!([]));
}

#[test]
fn pictures_have_the_sizes_of_all_screens() {
    let colours = ticket().event.colours;
    let drawn = image::RgbaImage::from_pixel(900, 300, image::Rgba([200, 10, 10, 128]));
    let Some(chain) = Chain::new() else { return };
    let certificate = chain.certificate();
    let pictures = Pictures::with_logo(colours, &drawn.into());
    let files = write(&certificate, &ticket(), &pictures);
    for (name, size) in [
        ("icon.png", (29, 29)),
        ("icon@2x.png", (58, 58)),
        ("icon@3x.png", (87, 87)),
        ("logo.png", (150, 50)),
        ("logo@2x.png", (300, 100)),
        ("logo@3x.png", (450, 150)),
    ] {
        let picture = image::load_from_memory_with_format(&files[name], image::ImageFormat::Png);
        let picture = picture.expect(name);
        assert_eq!((picture.width(), picture.height()), size, "{name}");
    }
    assert_eq!(json_of(&files, "pass.json")["logoText"], Value::Null);
}

#[test]
fn an_order_has_its_tickets_in_one_file() {
    let files = unpack(&bundle(vec![b"one".to_vec(), b"two".to_vec()]));
    let expected = [("ticket-1.pkpass", b"one"), ("ticket-2.pkpass", b"two")];
    let expected = expected.map(|(name, content)| (name.to_owned(), content.to_vec()));
    assert_eq!(files, BTreeMap::from(expected));
}

#[test]
fn files_that_do_not_fit_together_are_refused_with_a_sentence_that_helps() {
    let Some(chain) = Chain::new() else { return };
    chain.issue("site", "/CN=tickets.example", "wwdr", "pass", 300);
    chain.issue("other", &subject(PASS_TYPE), "root", "pass", 300);
    // Apple's older authority has the same name and another key.
    chain.issue("old-wwdr", "/CN=Developer Relations/OU=G4", "root", "ca", 3_000);
    chain.run("x509 -in pass.pem -outform DER -out pass.cer");
    chain.run("rsa -in pass.key -traditional -out pass1.key");
    chain.run("rsa -in pass.key -aes128 -passout pass:secret -out locked.key");
    chain.run("ecparam -name prime256v1 -genkey -noout -out ec.key");
    chain.run("pkcs12 -export -inkey pass.key -in pass.pem -passout pass:secret -out pass.p12");
    let read = |certificate: &str, key: &str, issuer: &str| {
        let [certificate, key, issuer] = [certificate, key, issuer].map(|name| chain.read(name));
        PassCertificate::read(&certificate, &key, &issuer)
    };
    read("pass.cer", "pass1.key", "wwdr.pem").expect("as it is downloaded from Apple");
    for (certificate, key, issuer, file, words) in [
        ("pass.key", "pass.key", "wwdr.pem", File::Certificate, "no certificate"),
        ("pass.p12", "pass.key", "wwdr.pem", File::Certificate, "openssl pkcs12"),
        (
            "site.pem",
            "site.key",
            "wwdr.pem",
            File::Certificate,
            "for tickets.example",
        ),
        ("pass.pem", "pass.pem", "wwdr.pem", File::Key, "BEGIN PRIVATE KEY"),
        ("pass.pem", "pass.p12", "wwdr.pem", File::Key, "openssl pkcs12"),
        ("pass.pem", "locked.key", "wwdr.pem", File::Key, "openssl rsa"),
        ("pass.pem", "ec.key", "wwdr.pem", File::Key, "RSA"),
        ("pass.pem", "site.key", "wwdr.pem", File::Key, "does not belong"),
        (
            "pass.pem",
            "pass.key",
            "root.pem",
            File::Intermediate,
            "Developer Relations (G4)",
        ),
        (
            "pass.pem",
            "pass.key",
            "old-wwdr.pem",
            File::Intermediate,
            "certificateauthority",
        ),
        (
            "other.pem",
            "other.key",
            "wwdr.pem",
            File::Intermediate,
            "issued by Root",
        ),
    ] {
        let error = read(certificate, key, issuer).expect_err(words);
        assert!(error.to_string().contains(words), "{error}");
        assert_eq!(error.file(), file, "{error}");
    }

    // The certificate itself expires first here.
    let ends = chain.run("x509 -in pass.pem -noout -enddate -dateopt iso_8601");
    let expires = format!("@{}", chain.certificate().expires_at_s());
    let date = Command::new("date")
        .args(["-u", "-d", &expires, "+notAfter=%F %TZ"])
        .output();
    let date = String::from_utf8(date.expect("date starts").stdout);
    assert_eq!(Ok(ends), date);
}

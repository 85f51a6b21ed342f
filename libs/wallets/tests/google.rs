//! Goal: links that Google Wallet accepts.
//!
//! Method: openssl verifies the token's signature with the public key of the service account.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde_json::{Value, json};
use test_passes::{Chain, NOW_S, changing_digits, ticket};
use wallets::Ticket;
use wallets::google::{Design, ServiceAccount};

const DESIGN: Design<'_> = Design {
    language: "en",
    logo: Some("https://tickets.example/api/v1/pictures/a"),
    origin: Some("https://tickets.example"),
};

fn account(chain: &Chain) -> ServiceAccount {
    let key = String::from_utf8(chain.read("pass.key")).expect("a text");
    let file = json!({
        "type": "service_account",
        "project_id": "tickets",
        "private_key_id": "abc",
        "private_key": key,
        "client_email": "tickets@tickets.iam.gserviceaccount.com",
    });
    ServiceAccount::read(file.to_string().as_bytes(), "3388000000000000000").expect("a key file")
}

/// The header and the claims of a link.
fn read(link: &str) -> [Value; 2] {
    let token = link
        .strip_prefix("https://pay.google.com/gp/v/save/")
        .expect("Google's address");
    let parts: Vec<&str> = token.split('.').collect();
    [0, 1].map(|at| {
        let part = URL_SAFE_NO_PAD.decode(parts[at]).expect("base64url");
        serde_json::from_slice(&part).expect("JSON")
    })
}

#[test]
fn a_link_contains_the_ticket_in_a_signed_token() {
    let Some(chain) = Chain::new() else { return };
    let account = account(&chain);
    let link = account.link(&ticket(), &DESIGN, NOW_S);
    let (message, signature) = link
        .rsplit_once('/')
        .and_then(|(_, token)| token.rsplit_once('.'))
        .expect("a token");
    chain.write("message", message.as_bytes());
    chain.write("signature", &URL_SAFE_NO_PAD.decode(signature).expect("base64url"));
    chain.run("rsa -in pass.key -pubout -out public.pem");
    chain.run("dgst -sha256 -verify public.pem -signature signature message");

    // Only the short link has the length that Google calls safe.
    assert!(account.short_link(&ticket(), &DESIGN, NOW_S).url.len() <= 1_800);
    assert!(link.len() < 4_000, "{}", link.len());
    let [header, claims] = read(&link);
    assert_eq!(header, json!({"alg": "RS256", "typ": "JWT", "kid": "abc"}));
    assert_eq!(
        (&claims["aud"], &claims["typ"]),
        (&json!("google"), &json!("savetowallet"))
    );
    assert_eq!(
        (&claims["iat"], &claims["origins"]),
        (&json!(NOW_S), &json!(["https://tickets.example"]))
    );
    assert_eq!(claims["iss"], "tickets@tickets.iam.gserviceaccount.com");
    let (class, object) = (
        &claims["payload"]["eventTicketClasses"][0],
        &claims["payload"]["eventTicketObjects"][0],
    );
    assert_eq!(object["classId"], class["id"]);
    assert_eq!(object["barcode"]["value"], ticket().code);
    assert_eq!(object["seatInfo"]["gate"]["defaultValue"]["value"], "B");
    assert_eq!(class["dateTime"]["start"], "2026-12-31T19:30:00+01:00");
    for id in [&class["id"], &object["id"]] {
        let id = id.as_str().expect("a text");
        let rest = id.strip_prefix("3388000000000000000.").expect("begins with the issuer");
        assert!(
            rest.chars()
                .all(|letter| letter.is_ascii_alphanumeric() || "-_".contains(letter)),
            "{id}"
        );
    }
}

/// As Google describes it under `RotatingBarcode`.
#[test]
fn phones_change_a_code_by_themselves() {
    let Some(chain) = Chain::new() else { return };
    let ticket = Ticket {
        changing: Some(changing_digits()),
        ..ticket()
    };
    let [_, claims] = read(&account(&chain).link(&ticket, &DESIGN, NOW_S));
    let object = &claims["payload"]["eventTicketObjects"][0];
    assert_eq!(object["barcode"], Value::Null);
    let code = &object["rotatingBarcode"];
    let pattern = format!("{}/{{totp_value_0}}", ticket.code);
    assert_eq!(code["valuePattern"], pattern);
    let expected = json!({
        "periodMillis": "30000",
        "algorithm": "TOTP_SHA1",
        "parameters": [{ "key": changing_digits().secret, "valueLength": 6 }],
    });
    assert_eq!(code["totpDetails"], expected);
}

/// Google ignores a ticket whose id it knows.
#[test]
fn a_changed_ticket_has_another_id() {
    let Some(chain) = Chain::new() else { return };
    let account = account(&chain);
    let ids = |change: fn(&mut Ticket)| {
        let mut ticket = ticket();
        change(&mut ticket);
        let [_, claims] = read(&account.link(&ticket, &DESIGN, NOW_S));
        let payload = &claims["payload"];
        let ids = [&payload["eventTicketClasses"], &payload["eventTicketObjects"]];
        ids.map(|list| list[0]["id"].clone())
    };
    let [class, object] = ids(|_| {});
    assert_eq!(ids(|_| {}), [class.clone(), object.clone()]);
    let renewed = ids(|ticket| ticket.code.push('2'));
    assert!(renewed[0] == class && renewed[1] != object, "{renewed:?}");
    let postponed = ids(|ticket| ticket.event.starts_at = Some("2027-01-02T19:30:00+01:00".to_owned()));
    assert!(postponed[0] != class && postponed[1] != object, "{postponed:?}");
}

#[test]
fn other_files_are_refused() {
    for (file, words) in [
        ("{}", "service account"),
        ("-----BEGIN PRIVATE KEY-----", "service account"),
        (
            r#"{"type": "authorized_user", "client_email": "a", "private_key_id": "b", "private_key": "c"}"#,
            "service account",
        ),
        (
            r#"{"type": "service_account", "client_email": "a", "private_key_id": "b", "private_key": "c"}"#,
            "unusable key",
        ),
    ] {
        let error = ServiceAccount::read(file.as_bytes(), "1").err().expect(words);
        assert!(error.to_string().contains(words), "{error}");
    }
}

#[test]
fn long_terms_end_after_a_word_and_say_where_the_rest_is() {
    let Some(chain) = Chain::new() else { return };
    let mut ticket = ticket();
    ticket.event.terms = "Returnable ".repeat(50);
    let [_, claims] = read(&account(&chain).link(&ticket, &DESIGN, NOW_S));
    let terms = &claims["payload"]["eventTicketClasses"][0]["finePrint"]["defaultValue"];
    let terms = terms["value"].as_str().expect("a text");
    let end = " Returnable… Full terms: see the shop.";
    assert!(terms.ends_with(end), "{terms}");
}

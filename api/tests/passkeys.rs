//! Goal: staff with a passkey cannot be impersonated by whoever reads their mail, and a passkey works only for its
//! owner, its shop and its purpose. Method: a device in this program, which signs as the standard says.

use crate::houses;
use sale::accounts::provider_session::start_provider_session;
use test_server::TestServer;
use test_server::server::Answer;

use base::people::profile::Profile;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use locale::Language;
use people::{PeopleCommand, Roles, StaffRole};
use ring::rand::SystemRandom;
use ring::signature::{ECDSA_P256_SHA256_ASN1_SIGNING, EcdsaKeyPair, KeyPair};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

const SHOP: &str = "https://tickets.example";
const MINE: &str = "/api/v1/me/passkeys";
const SIGN_IN: &str = "/api/v1/signin/passkeys";
/// `SubjectPublicKeyInfo` of a P-256 key, up to the point.
const KEY_HEAD: &str = "3059301306072a8648ce3d020106082a8648ce3d030107034200";

/// Holds a passkey.
struct Device {
    key: EcdsaKeyPair,
    id: &'static str,
}

fn base64(bytes: impl AsRef<[u8]>) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

impl Device {
    fn new(id: &'static str) -> Self {
        let random = SystemRandom::new();
        let algorithm = &ECDSA_P256_SHA256_ASN1_SIGNING;
        let key = EcdsaKeyPair::generate_pkcs8(algorithm, &random).expect("a key");
        let key = EcdsaKeyPair::from_pkcs8(algorithm, key.as_ref(), &random).expect("a key");
        Self { key, id }
    }

    /// What browser and device write, for `kind` at the shop `origin`.
    fn data(options: &Value, kind: &str, origin: &str) -> (Vec<u8>, Vec<u8>) {
        let client = json!({"type": kind, "challenge": options["challenge"], "origin": origin, "crossOrigin": false});
        let host = options["rp_id"].as_str().expect("a host");
        let mut device = Sha256::digest(host).to_vec();
        // Present and verified, and a counter that is not used.
        device.extend([5, 0, 0, 0, 0]);
        (client.to_string().into_bytes(), device)
    }

    async fn register(&self, server: &TestServer, token: &str) -> Answer {
        let options = server.post(&format!("{MINE}/options"), token, Value::Null).await;
        let (client, device) = Self::data(&options.expect(200), "webauthn.create", SHOP);
        let mut public_key = catalogue::text::parse_hex(KEY_HEAD).expect("digits");
        public_key.extend(self.key.public_key().as_ref());
        let request = json!({"id": base64(self.id), "public_key": base64(public_key), "client_data": base64(client),
            "authenticator_data": base64(device), "name": "Phone"});
        server.post(MINE, token, request).await
    }

    /// The request for a session, signed for the shop `origin`.
    async fn signed(&self, server: &TestServer, person: &str, origin: &str) -> Value {
        let options = server.post(&format!("{SIGN_IN}/options"), "", Value::Null).await;
        let (client, device) = Self::data(&options.expect(200), "webauthn.get", origin);
        let signed = [&device[..], &Sha256::digest(&client)].concat();
        let signature = self.key.sign(&SystemRandom::new(), &signed).expect("a signature");
        json!({"id": base64(self.id), "user_id": person, "client_data": base64(client),
            "authenticator_data": base64(device), "signature": base64(signature)})
    }
}

/// Signs in with a code; `role` as in the API.
async fn by_code(server: &TestServer, role: &str) -> Answer {
    let email = json!({"email": "olga@example.org"});
    let requested = server.post("/api/v1/signin/codes", "", email).await;
    let id = requested.expect(202)["sign_in_id"].clone();
    let mails = server.get("/dev/mails", "").await.expect(200);
    let subject = mails["mails"][0]["subject"].as_str().expect("a mail");
    let code = subject.split(' ').next().expect("a code");
    let enter = json!({"sign_in_id": id, "code": code, "role": role});
    server.post("/api/v1/signin/sessions", "", enter).await
}

fn token(session: &Value) -> &str {
    session["token"].as_str().expect("a token")
}

/// The same signature, for a session with another role.
fn with_role(request: &Value, role: &str) -> Value {
    let mut request = request.clone();
    request["role"] = json!(role);
    request
}

/// The same request with the second valid form of its ECDSA signature: `s` is replaced by the group's order minus `s`.
fn with_other_form(request: &Value) -> Value {
    let der = URL_SAFE_NO_PAD.decode(request["signature"].as_str().expect("a text"));
    let der = der.expect("Base64");
    let (r, s) = der[2..].split_at(2 + usize::from(der[3]));
    let mut s = s[2..].iter().rev().copied();
    let order = "00ffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551";
    let mut other = catalogue::text::parse_hex(order).expect("digits");
    let mut borrow = 0;
    for byte in other.iter_mut().rev() {
        let difference = i16::from(*byte) - i16::from(s.next().unwrap_or(0)) - borrow;
        (*byte, borrow) = (difference as u8, i16::from(difference < 0));
    }
    while other[0] == 0 && other[1] < 0x80 {
        other.remove(0);
    }
    let content = [r, &[2, other.len() as u8], &other].concat();
    let mut request = request.clone();
    request["signature"] = json!(base64([&[0x30, content.len() as u8], &content[..]].concat()));
    request
}

/// Olga's `user_id`.
fn olga(server: &TestServer) -> String {
    let address = people::address::Address::parse("olga@example.org").expect("an address");
    base64(server.state.config.people.person_id(&address).0.to_be_bytes())
}

/// Checks that a session can neither replace the passkey "phone" nor erase the account.
async fn is_too_weak(server: &TestServer, session: &Value) {
    let token = token(session);
    for refused in [
        Device::new("thief").register(server, token).await,
        server.delete(&format!("{MINE}/{}", base64("phone")), token).await,
        server.delete("/api/v1/me", token).await,
    ] {
        refused.refused(403, "PASSKEY_REQUIRED");
    }
}

/// Checks that a staff session can neither be used nor renewed.
async fn has_ended(server: &TestServer, session: &Value) {
    let used = server.delete("/api/v1/me", token(session)).await;
    used.refused(401, "UNAUTHENTICATED");
    let request = json!({"renewal_token": session["renewal_token"]});
    let renewed = server.post("/api/v1/sessions/renewals", "", request).await;
    renewed.refused(401, "SESSION_OVER");
}

async fn shop() -> TestServer {
    TestServer::with_config(|config| config.shop.public_url = Some(SHOP.to_owned())).await
}

#[tokio::test]
async fn staff_with_a_passkey_needs_it_and_a_mailbox_is_not_enough() {
    let server = shop().await;
    let address = people::address::Address::parse("olga@example.org").expect("an address");
    let person = server.state.config.people.person_id(&address);
    let set_roles = async |roles| {
        let profile = Profile::new(address.to_string(), Language::EN);
        let profile = server.context.seal_profile(&profile);
        let command = PeopleCommand::SetRoles { person, roles, profile };
        let deadline = std::time::Duration::from_secs(1);
        let set = server.context.backend.propose_people(None, command, deadline);
        set.await.expect("in this process").outcome.expect("valid");
    };
    set_roles(Roles::default().with(StaffRole::Organizer)).await;
    let first = by_code(&server, "organizer").await.expect(201);
    let phone = Device::new("phone");
    phone.register(&server, token(&first)).await.expect(201);

    by_code(&server, "organizer").await.refused(403, "PASSKEY_REQUIRED");
    let buyer = by_code(&server, "buyer").await.expect(201);
    let thief = Device::new("thief");
    let refused = thief.register(&server, token(&buyer)).await;
    refused.refused(403, "PASSKEY_REQUIRED");
    let own = format!("{MINE}/{}", base64("phone"));
    let refused = server.delete(&own, token(&buyer)).await;
    refused.refused(403, "PASSKEY_REQUIRED");

    let mut request = phone.signed(&server, &base64(person.0.to_be_bytes()), SHOP).await;
    request["role"] = json!("organizer");
    let session = server.post(SIGN_IN, "", request.clone()).await.expect(201);
    let again = server.post(SIGN_IN, "", request.clone()).await;
    let again = again.expect(201);
    assert_eq!(session["renewal_token"], again["renewal_token"], "repeated");
    let operator = with_role(&request, "operator");
    let refused = server.post(SIGN_IN, "", operator).await;
    refused.refused(403, "FORBIDDEN");
    let event = test_server::server::example();
    server.post("/api/v1/events", token(&session), event).await.expect(201);
    thief.register(&server, token(&session)).await.expect(201);
    assert_eq!(server.delete(&own, token(&session)).await.status, 204);

    // The way out for staff that has lost its passkeys.
    set_roles(Roles::default()).await;
    set_roles(Roles::default().with(StaffRole::Organizer)).await;
    by_code(&server, "organizer").await.expect(201);
}

#[tokio::test]
async fn a_passkey_counts_for_its_owner_shop_and_purpose_only() {
    let server = shop().await;
    let buyer = by_code(&server, "buyer").await.expect(201);
    let phone = Device::new("phone");
    phone.register(&server, token(&buyer)).await.expect(201);
    let me = server.get("/api/v1/me", token(&buyer)).await.expect(200);
    assert_eq!(me["passkeys"][0]["name"], "Phone");
    let path = format!("{MINE}/options");
    let options = server.post(&path, token(&buyer), Value::Null).await;
    let options = options.expect(200);
    assert_eq!(options["known"], json!([base64("phone")]));
    let person = options["user_id"].as_str().expect("an id");

    let sign_in = |request| server.post(SIGN_IN, "", request);
    let genuine = phone.signed(&server, person, SHOP).await;
    sign_in(genuine.clone()).await.expect(201);
    let phished = phone.signed(&server, person, "https://tickets.evil.example").await;
    sign_in(phished).await.refused(403, "PASSKEY_INVALID");
    let other = Device::new("phone").signed(&server, person, SHOP).await;
    sign_in(other).await.refused(403, "PASSKEY_INVALID");
    for (field, value) in [
        ("id", base64("other")),
        ("user_id", base64([7; 16])),
        ("signature", base64("x")),
        ("authenticator_data", String::new()),
        ("client_data", base64("{}")),
    ] {
        let mut changed = genuine.clone();
        changed[field] = json!(value);
        sign_in(changed).await.refused(403, "PASSKEY_INVALID");
    }
    server.backend.advance(16 * 60_000);
    sign_in(genuine).await.refused(403, "PASSKEY_INVALID");

    let ended = by_code(&server, "buyer").await.expect(201);
    let signed_out = server.delete("/api/v1/me/sessions", token(&ended)).await;
    assert_eq!(signed_out.status, 204);
    let refused = server.post(&path, token(&ended), Value::Null).await;
    refused.refused(401, "UNAUTHENTICATED");

    let without_name = TestServer::start().await;
    let path = format!("{SIGN_IN}/options");
    let options = without_name.post(&path, "", Value::Null).await;
    options.refused(404, "SIGN_IN_UNAVAILABLE");
}

#[tokio::test]
async fn only_a_session_with_a_passkey_changes_the_passkeys_of_staff_and_members() {
    for is_invited in [false, true] {
        let server = shop().await;
        if is_invited {
            let otto = server.token("otto", "organizer").await;
            houses::name(&server, &otto, "Theatre").await;
            houses::invite(&server, &otto, "olga@example.org", "sale").await;
        } else {
            houses::make_organizer(&server, "olga@example.org").await;
        }
        let earlier = by_code(&server, "organizer").await.expect(201);
        let own = by_code(&server, "organizer").await.expect(201);
        let phone = Device::new("phone");
        phone.register(&server, token(&own)).await.expect(201);
        has_ended(&server, &earlier).await;
        is_too_weak(&server, &by_code(&server, "buyer").await.expect(201)).await;
        by_code(&server, "organizer").await.refused(403, "PASSKEY_REQUIRED");

        // The session that has created the first passkey has one, and so has a buyer's session that a passkey has
        // started.
        Device::new("laptop").register(&server, token(&own)).await.expect(201);
        let signed = phone.signed(&server, &olga(&server), SHOP).await;
        let buyer = server.post(SIGN_IN, "", signed).await.expect(201);
        let laptop = format!("{MINE}/{}", base64("laptop"));
        assert_eq!(server.delete(&laptop, token(&buyer)).await.status, 204);
        has_ended(&server, &own).await;
        assert_eq!(server.delete("/api/v1/me", token(&buyer)).await.status, 204);
        by_code(&server, "organizer").await.refused(403, "FORBIDDEN");
    }
}

/// The last admin stays a member after her erasure, which deletes her passkeys.
#[tokio::test]
async fn the_house_of_an_erased_admin_is_not_left_to_her_mailbox() {
    let server = shop().await;
    houses::make_organizer(&server, "olga@example.org").await;
    let own = by_code(&server, "organizer").await.expect(201);
    houses::name(&server, token(&own), "Theatre").await;
    houses::invite(&server, token(&own), "clerk@example.org", "box_office").await;
    Device::new("phone").register(&server, token(&own)).await.expect(201);
    assert_eq!(server.delete("/api/v1/me", token(&own)).await.status, 204);
    by_code(&server, "organizer").await.refused(403, "FORBIDDEN");

    // An invitation of another house gives a session, and only for that house.
    let otto = server.token("otto", "organizer").await;
    houses::name(&server, &otto, "Opera").await;
    houses::invite(&server, &otto, "olga@example.org", "numbers").await;
    let session = by_code(&server, "organizer").await.expect(201);
    let count = async || {
        let house = server.get("/api/v1/house", token(&session)).await.expect(200);
        house["houses"].as_array().map(Vec::len)
    };
    assert_eq!(count().await, Some(1));
    houses::make_organizer(&server, "olga@example.org").await;
    assert_eq!(count().await, Some(2));
}

#[tokio::test]
async fn a_recorded_sign_in_starts_no_second_session() {
    let server = shop().await;
    houses::make_organizer(&server, "olga@example.org").await;
    let own = by_code(&server, "organizer").await.expect(201);
    let phone = Device::new("phone");
    phone.register(&server, token(&own)).await.expect(201);
    let recorded = phone.signed(&server, &olga(&server), SHOP).await;
    let session = server.post(SIGN_IN, "", recorded.clone()).await.expect(201);
    for is_signed_out in [false, true] {
        if is_signed_out {
            let ended = server.delete("/api/v1/me/session", token(&session)).await;
            assert_eq!(ended.status, 204);
            let same = server.post(SIGN_IN, "", recorded.clone()).await;
            same.refused(409, "CODE_EXPIRED");
        }
        for replayed in [with_other_form(&recorded), with_role(&recorded, "organizer")] {
            let refused = server.post(SIGN_IN, "", replayed).await;
            refused.refused(403, "PASSKEY_INVALID");
        }
    }
    // Devices produce both forms.
    let fresh = phone.signed(&server, &olga(&server), SHOP).await;
    server.post(SIGN_IN, "", with_other_form(&fresh)).await.expect(201);
}

#[tokio::test]
async fn an_identity_provider_replaces_the_passkey_only_if_it_grants_the_role() {
    let server = shop().await;
    houses::make_organizer(&server, "olga@example.org").await;
    let sign_in = async |roles: &[&str]| {
        let identity = oidc::Identity {
            verified_email: Some("olga@example.org".to_owned()),
            name: None,
            roles: roles.iter().map(|role| role.to_string()).collect(),
            expires_at_s: u64::MAX,
        };
        let role = Some(StaffRole::Organizer);
        let started = start_provider_session(&server.context, &identity, role, Language::EN);
        started
            .await
            .map(|session| session.token)
            .map_err(|problem| problem.code().error)
    };
    let token = sign_in(&[]).await.expect("the role is hers");
    Device::new("phone").register(&server, &token).await.expect(201);
    assert_eq!(sign_in(&[]).await, Err("PASSKEY_REQUIRED"));
    assert!(sign_in(&["organizer"]).await.is_ok());
}

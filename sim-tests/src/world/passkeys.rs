//! People who add a passkey during the faults, sign in with it at other nodes, and remove it. An acknowledged passkey
//! works, and a removed one is refused.
//!
//! Mechanism: passkeys are in the people's store, which every core node has.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ed25519_dalek::{Signer, SigningKey};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::World;
use super::accounts::ENDED_EVERYWHERE;
use crate::client::{Client, Reply};
use crate::history::ForbiddenRequest;

/// The shop's address in all runs.
pub const PUBLIC_URL: &str = "https://tickets.example";
const MINE: &str = "/api/v1/me/passkeys";
const SIGN_IN: &str = "/api/v1/signin/passkeys";
const TRIES: u32 = 30;
/// `SubjectPublicKeyInfo` of an Ed25519 key, up to the key (RFC 8410).
const KEY_HEAD: [u8; 12] = [48, 42, 48, 5, 6, 3, 43, 101, 112, 3, 33, 0];

/// Signs as the standard says. Ed25519 signatures have no random part, so runs can be repeated.
struct Device {
    key: SigningKey,
    id: String,
}

fn base64(bytes: impl AsRef<[u8]>) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

/// What browser and device write.
fn data(options: &Value, kind: &str) -> [Vec<u8>; 2] {
    let client = json!({ "type": kind, "challenge": options["challenge"], "origin": PUBLIC_URL });
    let host = options["rp_id"].as_str().unwrap_or_default();
    let mut device = Sha256::digest(host).to_vec();
    // Present and verified, and a counter that is not used.
    device.extend([5, 0, 0, 0, 0]);
    [client.to_string().into_bytes(), device]
}

impl Device {
    fn new(client: &Client<World>) -> Self {
        let mut seed = [0; 32];
        seed[..8].copy_from_slice(&client.random().next().to_be_bytes());
        let id = base64(client.name());
        let key = SigningKey::from_bytes(&seed);
        Self { key, id }
    }

    fn new_passkey(&self, options: &Value) -> Value {
        let [client, device] = data(options, "webauthn.create");
        let public_key = [&KEY_HEAD[..], self.key.verifying_key().as_bytes()].concat();
        json!({ "id": self.id, "public_key": base64(public_key), "client_data": base64(client),
            "authenticator_data": base64(device), "name": "Phone" })
    }

    fn signed(&self, options: &Value, person: &Value) -> Value {
        let [client, device] = data(options, "webauthn.get");
        let signed = [&device[..], &Sha256::digest(&client)].concat();
        let signature = self.key.sign(&signed).to_bytes();
        json!({ "id": self.id, "user_id": person, "client_data": base64(client),
            "authenticator_data": base64(device), "signature": base64(signature) })
    }
}

/// `token` is that of a session.
pub(super) async fn use_one(client: &Client<World>, token: &str) {
    let device = Device::new(client);
    let path = format!("{MINE}/options");
    let options = client.call_as(token, "POST", &path, None, &Value::Null).await;
    let Reply::Answered(200, options) = options else {
        return;
    };
    let new = device.new_passkey(&options);
    let added = client.call_as(token, "POST", MINE, None, &new).await;
    if !matches!(added, Reply::Answered(201, _)) {
        return;
    }
    match sign_in(client, &device, &options["user_id"]).await {
        Reply::Answered(201, _) => client.endpoint().fault_counts.count("a passkey is used"),
        reply if reply.code() == "PASSKEY_INVALID" => {
            let found = format!("{}: the passkey was acknowledged, and then refused", client.name());
            client.endpoint().report_violation("passkeys_work", found);
        }
        _ => return,
    }
    let path = format!("{MINE}/{}", device.id);
    let removed = client.call_as(token, "DELETE", &path, None, &Value::Null).await;
    if matches!(removed, Reply::Answered(204, _)) {
        tokio::time::sleep(ENDED_EVERYWHERE).await;
        client.history().forbidden_request(ForbiddenRequest {
            who: client.name().to_owned(),
            what: "a passkey that was removed".to_owned(),
            reply: sign_in(client, &device, &options["user_id"]).await,
            allowed: &["PASSKEY_INVALID"],
        });
    }
}

async fn sign_in(client: &Client<World>, device: &Device, person: &Value) -> Reply {
    let path = format!("{SIGN_IN}/options");
    let options = client.call_until_final(TRIES, "POST", &path, None, &Value::Null).await;
    let Reply::Answered(200, options) = options else {
        return Reply::Unknown;
    };
    let signed = device.signed(&options, person);
    client.call_until_final(TRIES, "POST", SIGN_IN, None, &signed).await
}

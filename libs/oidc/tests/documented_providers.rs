//! Goal: people can sign in at the identity providers that organizers use.
//!
//! Method: `providers/` has a document for each, written from the provider's documentation, whose address is in it: its
//! configuration and keys, what its tokens state, and what its token endpoint refuses. A server with this behaviour
//! stands in for the provider.

mod stand_in;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use oidc::{ClientSecret, Login, Provider, Settings};
use serde_json::json;
use stand_in::{Document, NOW_S, SECRET, StandIn};

const REDIRECT: &str = "https://tickets.example/signin/oidc/club/callback";

fn provider(stand_in: &StandIn, trusts_addresses: bool) -> Provider {
    let document = &stand_in.document;
    let secret = document.secret.as_deref().unwrap_or(SECRET);
    let settings = Settings {
        id: "club".to_owned(),
        name: "Club".to_owned(),
        issuer: document.configured.clone(),
        client_id: "usher".to_owned(),
        client_secret: Some(ClientSecret::Text(secret.to_owned())),
        audiences: Vec::new(),
        trusts_addresses,
        roles_claim: "roles".to_owned(),
        roles: BTreeMap::from([("organizer".to_owned(), vec!["box-office".to_owned()])]),
        ca: None,
    };
    Provider::new(settings).expect("valid settings")
}

async fn sign_in(stand_in: &StandIn, provider: &Provider) -> Result<oidc::Identity, String> {
    let login = Login::new(&[7; 96]);
    let url = provider.login_url(&login, REDIRECT).await;
    let code = stand_in.visit(&url.map_err(|error| error.to_string())?)?;
    let identity = provider.finish(&login, &code, REDIRECT, NOW_S).await;
    identity.map_err(|error| error.to_string())
}

#[tokio::test]
async fn people_sign_in_at_each_documented_provider() {
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/providers");
    let mut count = 0;
    for file in std::fs::read_dir(dir).expect("a directory") {
        let path = file.expect("a file").path();
        if path.extension().is_none_or(|kind| kind != "json") {
            continue;
        }
        count += 1;
        let stand_in = StandIn::start(&path).await;
        let Document {
            address,
            trusted_address,
            grants_roles,
            token,
            ..
        } = &stand_in.document;
        for (trusts, expected) in [(false, address), (true, trusted_address.as_ref().unwrap_or(address))] {
            let provider = provider(&stand_in, trusts);
            let identity = sign_in(&stand_in, &provider).await;
            let identity = identity.unwrap_or_else(|why| panic!("{}: {why}", path.display()));
            assert_eq!(identity.verified_email, *expected, "{}", path.display());
            let has_role = token.get("roles").is_some() && *grants_roles;
            assert_eq!(!identity.roles.is_empty(), has_role, "{}", path.display());
            // The token is accepted at the API as well, if it states all that is needed.
            let token = stand_in.token();
            assert!(provider.has_issued(&token), "{}", path.display());
            let verified = provider.verify(&token, NOW_S);
            verified.unwrap_or_else(|why| panic!("{}: {why}", path.display()));
        }
    }
    assert!(count > 8, "{count} documents");
}

#[tokio::test]
async fn a_withdrawn_key_loses_its_trust_and_a_failed_fetch_changes_nothing() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/providers/keycloak.json");
    let stand_in = StandIn::start(&path).await;
    let (provider, token) = (Arc::new(provider(&stand_in, false)), stand_in.token());
    let pause = Duration::from_millis(5);
    tokio::spawn(provider.clone().refresh_keys_every(pause));
    let until = async |is_reached: &dyn Fn() -> bool| {
        while !is_reached() {
            tokio::time::sleep(pause).await;
        }
    };
    let is_trusted = || provider.verify(&token, NOW_S).is_ok();
    let sets = || stand_in.key_sets.lock().expect("no panic");
    until(&is_trusted).await;

    *sets() = vec![json!("no key set"); 3];
    until(&|| sets().len() == 1).await;
    assert!(is_trusted());
    *sets() = vec![json!({"keys": []})];
    until(&|| !is_trusted()).await;
}

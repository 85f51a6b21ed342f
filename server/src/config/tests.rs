//! Tests of defaults and validation, and valid settings for the tests of other modules.

use super::Config;

const VALID: &str = r#"
    cluster_id = "0190b1a0-0000-7000-8000-000000000001"
    node_id = 1
    data_dir = "data"
    http = "127.0.0.1:8080"
    peer = "127.0.0.1:8090"
    admin = "127.0.0.1:8091"
    secret = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f"
    peers = [{ id = 1, addr = "127.0.0.1:8090" }]
    [payments]
    gateway = "sandbox"
    url = "http://127.0.0.1:9000"
    webhook_secret = "whsec_0123"
"#;

/// Valid settings with further lines at their top level.
pub(crate) fn with_lines(lines: &str) -> Config {
    toml::from_str(&format!("{lines}\n{VALID}")).expect("valid settings")
}

/// Validates the file after a replacement.
pub(crate) fn with(from: &str, to: &str) -> Result<(), String> {
    assert!(VALID.contains(from), "{from}");
    let config: Config = toml::from_str(&VALID.replace(from, to)).map_err(|e| e.to_string())?;
    config.validate().map_err(|error| error.to_string())
}

#[test]
fn a_valid_file_is_accepted_and_defaults_are_filled_in() {
    with("node_id = 1", "node_id = 1").expect("valid");
    let config: Config = toml::from_str(VALID).expect("valid");
    assert_eq!((config.shards, config.raft.heartbeat_ms, config.dev), (8, 150, false));
    let limits = config.client_limits().expect("valid");
    assert_eq!((limits.person_per_s, limits.program_per_s), (20, 20));
}

#[test]
fn an_error_names_the_invalid_field() {
    let cases = [
        ("node_id = 1", "node_id = 0", "node_id"),
        ("node_id = 1", "node_id = 2", "peers"),
        ("node_id = 1", "node_id = -1", "node_id"),
        ("node_id = 1", "node_id = 1\nshards = 0", "shards"),
        ("node_id = 1", "node_id = 1\nshards = 5000", "shards"),
        ("node_id = 1", "node_id = 1\nturbo = true", "turbo"),
        (
            "node_id = 1",
            "node_id = 1\nadmin_names = [\"http://ops\"]",
            "admin_names",
        ),
        (
            "node_id = 1",
            "node_id = 1\ntrusted_proxies = [\"nginx\"]",
            "trusted_proxies",
        ),
        (
            "node_id = 1",
            "node_id = 1\nallowed_origins = [\"*\"]",
            "allowed_origins",
        ),
        (
            "node_id = 1",
            "node_id = 1\nallowed_origins = [\"https://tickets.example/\"]",
            "allowed_origins",
        ),
        (
            "node_id = 1",
            "node_id = 1\npublic_url = \"https://tickets.example/shop\"",
            "public_url",
        ),
        ("node_id = 1", "node_id = 1\nshop_name = \" \"", "shop_name"),
        (
            "[payments]",
            "[clients]\nstreams_max = 0\n[payments]",
            "clients.streams_max",
        ),
        (
            "[payments]",
            "[webhooks]\nallow = [\"intranet\"]\n[payments]",
            "webhooks.allow",
        ),
        (
            "[payments]",
            "[retention]\ninactive_account_days = 3\n[payments]",
            "retention.inactive_account_days",
        ),
        ("127.0.0.1:8080", "nowhere", "http"),
        ("[{ id", "[{ id = 1, addr = \"a:1\" }, { id", "peers"),
        ("node_id = 1", "node_id = 1\njoin = true", "peers"),
        ("node_id = 1", "node_id = 1\nrole = \"shard\"", "peers"),
        ("node_id = 1", "node_id = 1\nrole = \"edge\"", "role"),
        ("node_id = 1", "node_id = 1\nrole = \"front\"", "node_id"),
        ("node_id = 1", "", "node_id"),
        ("data_dir = \"data\"", "", "data_dir"),
        ("peer = \"127.0.0.1:8090\"", "", "peer"),
        ("whsec_0123", "short", "webhook_secret"),
        (
            "[payments]",
            "[payments]\nwebhook_secret_file = \"a\"",
            "payments.webhook_secret",
        ),
        ("[payments]", "[payments]\ncalls_max = 0", "payments.calls_max"),
        (
            "[payments]",
            "[telemetry]\notlp = \"http://x:4318/v1\"\n[payments]",
            "telemetry.otlp",
        ),
        (
            "[payments]",
            "[health]\nclock_warn_ms = 0\n[payments]",
            "health.clock_warn_ms",
        ),
        (
            "[payments]",
            "[health]\nkeep_free_mib = 9999999\n[payments]",
            "health.keep_free_mib",
        ),
        (
            "node_id = 1",
            "node_id = 1\noidc = [{ id = \"a\", name = \"A\", issuer = \"http://a.example\", client_id = \"u\" }]",
            "oidc",
        ),
        (
            "[payments]",
            "[google_wallet]\nissuer_id = \"Theatre\"\nkey_file = \"a\"\n[payments]",
            "google_wallet.issuer_id",
        ),
        ("http://127", "ftp://127", "payments.url"),
        ("000102", "xx0102", "secret"),
    ];
    for (from, to, field) in cases {
        let error = with(from, to).expect_err(field);
        assert!(error.contains(field), "{field}: {error}");
    }
}

#[test]
fn only_development_clusters_work_without_a_secret() {
    let line = VALID.lines().find(|line| line.contains("secret =")).expect("a secret");
    assert!(with(line, "").expect_err("no secret").contains("secret"));
    with(line, "dev = true").expect("valid");
}

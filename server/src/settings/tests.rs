use test_changes::try_changed;

use super::*;
use crate::config::AcmeSettings;

const SECRET: &str = "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
const FILE: &str = r#"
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
    [raft]
    heartbeat_ms = 200
"#;

/// Sources with a file in a temporary directory.
struct Sources {
    _dir: tempfile::TempDir,
    layers: Layers,
}

fn with_file(file: &str) -> Sources {
    let dir = tempfile::tempdir().expect("a directory");
    let path = dir.path().join("node.toml");
    std::fs::write(&path, file).expect("written");
    Sources {
        _dir: dir,
        layers: Layers {
            file: Some(path),
            ..Layers::default()
        },
    }
}

impl Sources {
    fn variable(mut self, name: &str, value: &str) -> Self {
        let variables = &mut self.layers.variables;
        variables.insert(name.to_owned(), value.to_owned());
        self
    }

    fn flag(mut self, flag: &str) -> Self {
        self.layers.flags.push(flag.to_owned());
        self
    }

    fn resolve(&self) -> Settings {
        self.layers.resolve().expect("valid settings")
    }

    fn error(&self) -> String {
        self.layers.resolve().expect_err("an error").to_string()
    }
}

#[test]
fn flags_override_the_environment_which_overrides_the_file_which_overrides_defaults() {
    let sources = with_file(FILE)
        .variable("USHER_HTTP", "127.0.0.1:1111")
        .variable("USHER_RAFT__ELECTION_MIN_MS", "600")
        .variable("USHER_PEERS", r#"[{ id = 1, addr = "a:1" }]"#)
        .variable("USHER_ADMIN", "127.0.0.1:2222")
        .flag("admin=127.0.0.1:3333")
        .flag("join=false");
    let settings = sources.resolve();
    let config = &settings.config;
    assert_eq!(config.http.port(), 1111);
    assert_eq!(config.admin.port(), 3333);
    let raft = &config.raft;
    assert_eq!(
        (raft.heartbeat_ms, raft.election_min_ms, raft.election_max_ms),
        (200, 600, 1_000)
    );
    assert_eq!(config.peer_map()[&1], "a:1");
    let from = |path| settings.source(Key::find(path).expect("a key")).clone();
    assert_eq!(
        from("raft.heartbeat_ms"),
        Source::File(sources.layers.file.clone().expect("set"))
    );
    assert_eq!(from("http"), Source::Variable("USHER_HTTP".to_owned()));
    assert_eq!(from("admin"), Source::Flag("--set admin".to_owned()));
    assert_eq!(from("shards"), Source::Default);
}

#[test]
fn unknown_keys_and_variables_are_errors_that_suggest_the_right_name() {
    let section = FILE.replace("heartbeat_ms", "hartbeat_ms");
    for (sources, named, meant) in [
        (with_file(&format!("htpp = 1\n{FILE}")), "htpp", "http"),
        (with_file(&section), "raft.hartbeat_ms", "raft.heartbeat_ms"),
        (with_file(&format!("{FILE}\n[rift]\nx = 1")), "rift", ""),
        (with_file(FILE).variable("USHER_HTPP", "x"), "USHER_HTPP", "USHER_HTTP"),
        (
            with_file(FILE).variable("USHER_RAFT_HEARTBEAT_MS", "1"),
            "USHER_RAFT_HEARTBEAT_MS",
            "USHER_RAFT__HEARTBEAT_MS",
        ),
        (
            with_file(FILE).flag("raft.heartbeat=1"),
            "raft.heartbeat",
            "raft.heartbeat_ms",
        ),
    ] {
        let error = sources.error();
        assert!(error.contains(named), "{error}");
        assert!(meant.is_empty() || error.contains(&format!("`{meant}`")), "{error}");
    }
    // Variables of the command line and of container platforms are ignored.
    with_file(FILE)
        .variable("USHER_LOG", "json")
        .variable("USHER_TLS_CA", "x")
        .variable("USHER_PORT_8080_TCP", "tcp://10.0.0.1:8080")
        .variable("USHER_SERVICE_HOST", "10.0.0.1")
        // A service `usher-shop`. No node beside it started.
        .variable("USHER_SHOP_SERVICE_HOST", "10.0.0.1")
        .variable("USHER_SHOP_SERVICE_PORT_HTTP", "8080")
        .variable("USHER_SHOP_PORT", "tcp://10.0.0.1:8080")
        .variable("USHER_SHOP_PORT_8080_TCP_ADDR", "10.0.0.1")
        .variable("USHERS", "2")
        .resolve();
}

#[test]
fn long_ticket_codes_are_refused_with_the_upgrade_step_unless_a_file_turns_them_off() {
    with_file(&format!("long_ticket_codes = false\n{FILE}")).resolve();
    for sources in [
        with_file(&format!("long_ticket_codes = true\n{FILE}")),
        with_file(FILE).variable("USHER_LONG_TICKET_CODES", "true"),
        with_file(FILE).flag("long_ticket_codes=true"),
    ] {
        let error = sources.error();
        assert!(error.contains("read the compact ticket code"), "{error}");
    }
}

#[test]
fn a_value_of_the_wrong_type_is_an_error_that_names_the_key_and_not_the_value() {
    let wrong = "wh3re-d1d-th1s-come-from";
    for (name, key) in [
        ("USHER_NODE_ID", "node_id"),
        ("USHER_JOIN", "join"),
        ("USHER_PEERS", "peers"),
    ] {
        let error = with_file(FILE).variable(name, wrong).error();
        assert!(error.contains(name) && error.contains(key), "{error}");
        assert!(!error.contains(wrong), "{error}");
    }
    for (file, expected) in [
        (
            FILE.replace("heartbeat_ms = 200", "heartbeat_ms = \"200\""),
            "raft.heartbeat_ms must be a TOML integer, as in 150",
        ),
        (format!("public_url = 7\n{FILE}"), "public_url must be a TOML string"),
        (
            format!("challenge = \"Auto\"\n{FILE}"),
            "challenge: unknown variant `Auto`",
        ),
    ] {
        let error = with_file(&file).error();
        assert!(error.contains(expected), "{error}");
    }
    // A quote is missing. The error must not show the line, which contains a secret.
    let broken = FILE.replace("\"whsec_0123\"", "\"whsec_0123");
    let error = with_file(&broken).error();
    assert!(error.contains("line 13") && !error.contains("whsec"), "{error}");
    let error = with_file(FILE).flag("payments.url=ftp://x").error();
    assert!(error.contains("payments.url"), "{error}");
}

#[test]
fn printed_settings_show_their_sources_hide_secrets_and_can_be_parsed() {
    let settings = with_file(FILE)
        .variable("USHER_HTTP", "127.0.0.1:1111")
        .flag("zone=a")
        .resolve();
    let printed = print(&settings);
    for line in [
        "http = \"127.0.0.1:1111\" # environment, USHER_HTTP",
        "zone = \"a\" # flag, --set zone",
        "secret = \"<redacted>\"",
        "webhook_secret = \"<redacted>\"",
        "election_min_ms = 500 # default",
    ] {
        assert!(printed.contains(line), "{line}\n{printed}");
    }
    for secret in [SECRET, "whsec_0123"] {
        assert!(!printed.contains(secret), "{printed}");
    }
    let again: Table = toml::from_str(&printed).expect("valid TOML");
    assert_eq!(again["payments"]["url"].as_str(), Some("http://127.0.0.1:9000"));
}

#[test]
fn the_defaults_file_only_lacks_a_secret_and_shows_the_real_defaults() {
    let sources = with_file(DEFAULTS).variable("USHER_SECRET", SECRET);
    let defaults = Table::try_from(&sources.resolve().config).expect("plain data");
    let optional = |line: &str| line.starts_with('#') && !line.starts_with("# ") && line != "#";
    let lines = DEFAULTS
        .lines()
        .map(|line| if optional(line) { &line[1..] } else { line });
    let shown: Table = toml::from_str(&lines.collect::<Vec<_>>().join("\n")).expect("valid TOML");
    for key in KEYS.iter() {
        // These have no default, only an example.
        let has_default = !matches!(
            key.name(),
            "secret"
                | "lineage"
                | "host_name"
                | "trusted_proxies"
                | "public_url"
                | "domains"
                | "texts_dir"
                | "oidc"
                | "after_days"
                | "program_per_second"
                | "secret_key_file"
                | "publishable_key"
                | "methods"
                | "webhook_secret_file"
                | "webhook_id"
                | "orders_per_minute"
                | "merchant_account"
                | "theme_id"
                | "country"
                | "report_url"
                | "report_key_file"
                | "first_report"
                | "report_delay_hours"
                | "fallback"
                | "accounts"
                | "removed_accounts"
                | "to"
                | "key_file"
                | "s3_keys_file"
                | "s3_endpoint"
                | "s3_region"
                | "work_dir"
        );
        if has_default
            && !matches!(
                key.section(),
                "tls" | "https" | "acme" | "mail" | "human_check" | "legal" | "apple_wallet" | "google_wallet"
            )
        {
            assert_eq!(key.value(&shown), key.value(&defaults), "{key}");
        }
    }
    let acme: AcmeSettings = toml::from_str("dir = 'a'").expect("valid");
    let acme = Table::try_from(acme).expect("plain data");
    for name in ["directory", "http"] {
        assert_eq!(shown["acme"][name], acme[name], "acme.{name}");
    }
}

#[test]
fn the_defaults_file_describes_exactly_the_fields_of_a_configuration() {
    let more = "secret_key_file = \"a\"\npublishable_key = \"b\"\nmethods = [\"card\"]\nwebhook_secret_file = \"c\"\nwebhook_id = \"d\"\norders_per_minute = 1\n\
        merchant_account = \"a\"\ntheme_id = \"a\"\ncountry = \"NL\"\nreport_url = \"a\"\nreport_key_file = \"a\"\nfirst_report = 1\n\
        report_delay_hours = 1\nfallback = \"a\"\naccounts = [{ gateway = \"a\" }]\nremoved_accounts = [\"b\"]\n[raft]";
    let file = FILE.replace("[raft]", more);
    let text = format!(
        "lineage = \"0190b1a0-0000-7000-8000-000000000009\"\ntrusted_proxies = []\nhost_name = \"a\"\ntexts_dir = \"a\"\npublic_url = \"https://a.example\"\ndomains = [{{ house = \"a\", url = \"b\" }}]\n{file}\n\
         [tls]\nca = \"a\"\ncert = \"b\"\nkey = \"c\"\n\
         [backup]\nto = \"a\"\nkey_file = \"b\"\nwork_dir = \"c\"\ns3_keys_file = \"d\"\ns3_endpoint = \"e\"\ns3_region = \"f\"\n\
         [archive]\nafter_days = 1\n\
         [clients]\nprogram_per_second = 1\n\
         [https]\ncert = \"a\"\nkey = \"b\"\n\
         [acme]\ndir = \"a\"\nca = \"b\"\n\
         [human_check]\nscript = \"a\"\nclass = \"b\"\nsite_key = \"c\"\nsecret_file = \"d\"\nverify_url = \"e\"\n\
         [mail]\nsmtp = \"smtp://a\"\nfrom = \"a@b.example\"\npassword_file = \"c\"\ntoken_file = \"e\"\nhello_name = \"f\"\nca = \"d\"\nconnections_max = 1\nemails_per_minute = 1\n\
         [legal]\nimprint = \"a\"\nprivacy = \"b\"\nterms = \"c\"\ncontact = \"d\"\n\
         [apple_wallet]\ncertificate = \"a\"\nkey = \"b\"\nissuer = \"c\"\npush = true\n\
         [google_wallet]\nissuer_id = \"1\"\nkey_file = \"a\""
    );
    let config: Config = toml::from_str(&text).expect("every field is set");
    let table = Table::try_from(&config).expect("plain data");
    let mut fields = Vec::new();
    for (name, value) in &table {
        match value.as_table() {
            Some(section) => fields.extend(section.keys().map(|key| format!("{name}.{key}"))),
            None => fields.push(name.clone()),
        }
    }
    let mut keys: Vec<String> = KEYS.iter().map(Key::path).collect();
    fields.sort();
    keys.sort();
    assert_eq!(fields, keys);
}

/// Whatever a file contains, the error is short, and shows nothing of a secret.
#[test]
fn changed_files_are_refused_or_read() {
    try_changed("settings", &[FILE.as_bytes().to_vec()], |changed| {
        let Ok(text) = String::from_utf8(changed) else {
            return;
        };
        if let Err(error) = with_file(&text).layers.resolve() {
            let error = error.to_string();
            assert!(error.len() < 2_000, "{error}");
            // A secret may have been copied to a setting that is none.
            for secret in ["whsec_0123", SECRET] {
                let is_in_place = text.matches(secret).count() == 1;
                assert!(!is_in_place || !error.contains(secret), "{error}");
            }
        }
    });
}

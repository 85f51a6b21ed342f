//! Hashes of the shared settings. They leave out paths and the contents of key files, and do not depend on the order of
//! lists.

use std::collections::BTreeSet;

use catalogue::SettingDigest;
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::config::{Config, ConfigError, IdentityProvider, Payments, Role};

/// The hashes of the shared settings that a node of this role uses.
///
/// # Errors
/// The setting `secret` cannot be used.
pub(crate) fn digests(config: &Config) -> Result<Vec<SettingDigest>, ConfigError> {
    // Without `..`, a new setting does not compile until it is listed as shared or not.
    #[rustfmt::skip]
    let Config {
        public_url, allowed_origins, domains, shop_name, legal, challenge, human_check, oidc, dev, payments, feed,
        archive, backup, retention, webhooks, mail, mail_domains, apple_wallet, google_wallet,
        // Compared by what the node derives from them.
        secret: _, lineage: _, texts_dir: _,
        // Links and the registration refuse a node with other values.
        cluster_id: _, shards: _,
        // These describe the node, its machine and its network.
        role: _, node_id: _, host_name: _, data_dir: _, http: _, peer: _, admin: _, admin_names: _, peers: _, zone: _, join: _,
        bootstrap: _, replace: _, insecure: _, tls: _, https: _, acme: _, trusted_proxies: _, public_metrics: _,
        beacon_urls: _, outgoing_proxy: _, raft: _, health: _, scrub: _, listener: _, clients: _, telemetry: _,
    } = config;
    let mut digests = vec![secret_digest(config)?];
    let mut add = |name: &str, value: Value| digests.push(digest(name, &value));
    add("public_url", json!(public_url));
    if config.role != Role::Shard {
        add("allowed_origins", unordered(allowed_origins.iter().map(|it| json!(it))));
        add("domains", unordered(domains.iter().map(|it| json!([it.house, it.url]))));
        add("shop_name", json!(shop_name));
        add("texts_dir", json!(locale::Folder::installed_sources()));
        add(
            "legal",
            json!([legal.imprint, legal.privacy, legal.terms, legal.contact]),
        );
        add("challenge", json!(challenge));
        let check = human_check.as_ref();
        let check = check.map(|it| json!([it.script, it.class, it.site_key, it.verify_url, it.origins]));
        add("human_check", json!(check));
        add("oidc", unordered(oidc.iter().map(identity_provider)));
        add("mail", json!(mail.is_some()));
        // Also without additions, because a node that reports no hash is not compared.
        let lists = [&mail_domains.providers, &mail_domains.universities];
        let lists = lists.map(|list| unordered(list.iter().map(|it| json!(it))));
        add("mail_domains", json!(lists));
        add("dev", json!(dev));
    }
    if config.role != Role::Front {
        add("payments", account(payments));
        for named in &payments.accounts {
            let name = named.name.as_deref().unwrap_or_default();
            add(&format!("payments.accounts.{name}"), account(named));
        }
        add("feed", json!([feed.keep_days, feed.max_mib]));
    }
    if config.role == Role::Core {
        add("archive", json!(archive.after_days));
        let periods = [backup.every_s, backup.full_every_s, backup.keep_days];
        add("backup", json!([backup.to, periods, backup.key_file.is_some()]));
        let days = [
            retention.inactive_account_days,
            retention.unclaimed_account_days,
            retention.imported_attendee_days,
        ];
        add("retention", json!(days));
        let allowed = unordered(webhooks.allow.iter().map(|it| json!(it)));
        add("webhooks", json!([webhooks.send, allowed, webhooks.allow_http]));
        // Each node can have its own relay in `smtp`.
        if let Some(mail) = mail {
            add("mail.from", json!(mail.from));
            add("mail.connections_max", json!(mail.limits().connections));
            add("mail.emails_per_minute", json!(mail.emails_per_minute));
        }
        add("apple_wallet", json!(apple_wallet.as_ref().map(|it| it.push)));
        add("google_wallet", json!(google_wallet.as_ref().map(|it| &it.issuer_id)));
    }
    Ok(digests)
}

pub(crate) fn secret_digest(config: &Config) -> Result<SettingDigest, ConfigError> {
    Ok(digest("secret", &json!(key_fingerprint(config)?)))
}

/// Equal on nodes that accept each other's tokens.
pub(crate) fn key_fingerprint(config: &Config) -> Result<Vec<u8>, ConfigError> {
    let hash = Sha256::new_with_prefix("usher key fingerprint");
    let hash = hash.chain_update(config.root_secret()?);
    Ok(hash.chain_update(config.origin_cluster_id()).finalize()[..8].to_vec())
}

fn digest(name: &str, value: &Value) -> SettingDigest {
    let hash = Sha256::digest(value.to_string());
    SettingDigest {
        name: name.to_owned(),
        digest: hash[..8].iter().fold(0, |all, it| all << 8 | u64::from(*it)),
    }
}

fn unordered(values: impl Iterator<Item = Value>) -> Value {
    let texts: BTreeSet<String> = values.map(|it| it.to_string()).collect();
    json!(texts)
}

fn identity_provider(it: &IdentityProvider) -> Value {
    let audiences = unordered(it.audiences.iter().map(|it| json!(it)));
    let client = json!([it.id, it.name, it.issuer, it.client_id, audiences]);
    json!([client, it.trust_emails, it.roles_claim, it.roles])
}

/// The settings of a payment account that the log does not record.
fn account(it: &Payments) -> Value {
    let methods = unordered(it.methods.iter().flatten().map(|it| json!(it)));
    let checkout = json!([it.publishable_key, methods, it.theme_id, it.country]);
    let reports = json!([it.report_url, it.first_report, it.report_delay_hours]);
    json!([it.url, it.orders_per_minute, checkout, reports])
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::tests::with_lines;

    #[test]
    fn only_a_shared_setting_changes_its_hash() {
        let hashes = |lines: &str| digests(&with_lines(lines)).expect("a secret");
        let changed = |before: &str, after: &str| -> Vec<String> {
            let (before, after) = (hashes(before), hashes(after).into_iter());
            let changed = after.filter(|it| !before.contains(it));
            changed.map(|it| it.name).collect()
        };
        let origins = "allowed_origins = ['https://a.example', 'https://b.example']";
        assert_eq!(changed("", origins), ["allowed_origins"]);
        assert_eq!(changed("", "shop_name = 'Opera'"), ["shop_name"]);
        let own = "allowed_origins = ['https://b.example', 'https://a.example']\nzone = 'north'";
        assert_eq!(changed(origins, own), [""; 0]);
        let provider = "mail_domains.providers = ['a.example']";
        let university = "mail_domains.universities = ['a.example']";
        for (before, after) in [("", provider), (provider, ""), (provider, university)] {
            assert_eq!(changed(before, after), ["mail_domains"]);
        }
    }
}

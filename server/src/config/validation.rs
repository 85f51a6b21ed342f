//! Validation of all settings, which reports each error by the name of its field.
//!
//! Ranges and dependencies between fields are rows of one table. A section that has to be parsed is checked in its own
//! file.

use std::path::Path;

use super::{Config, ConfigError, Role, SiteVerifySettings, is_origin, no_address};

impl Config {
    /// The first of [`Self::invalid_fields`].
    pub fn validate(&self) -> Result<(), ConfigError> {
        self.invalid_fields().into_iter().next().map_or(Ok(()), Err)
    }

    /// Checks every field, and fields that depend on each other.
    pub fn invalid_fields(&self) -> Vec<ConfigError> {
        let peers = self.peer_map();
        let is_host = |name: &String| !name.is_empty() && !name.contains(['/', ':', '@', ' ']);
        let (otlp, payments, health) = (&self.telemetry.otlp, &self.payments, &self.health);
        let otlp_port = otlp.rsplit_once(':').map(|(_, port)| port.parse::<u16>());
        let is_collector = matches!(otlp_port, Some(Ok(_))) && !otlp.contains('/');
        let is_front = self.role == Role::Front;
        #[rustfmt::skip]
        let checks = [
            (!self.cluster_id.is_nil(), "cluster_id", "must not be all zeros"),
            (!self.lineage.is_some_and(|id| id.is_nil()), "lineage", "must not be all zeros"),
            (is_front || self.node_id > 0, "node_id", "is required, and must not be 0"),
            (is_front || self.data_dir != Path::new(""), "data_dir", "is required"),
            (is_front || self.peer != no_address(), "peer", "is required"),
            (!is_front || self.node_id == 0, "node_id", "a front has none: remove the setting"),
            (!is_front || !self.join, "join", "a front joins no cluster: remove the setting"),
            (!is_front || !peers.is_empty() && !peers.contains_key(&0), "peers", "must list core nodes of the cluster"),
            (cluster::route::Router::new(self.shards).is_some(), "shards", "must be from 1 to 4095"),
            (peers.len() == self.peers.len(), "peers", "lists a node twice"),
            (is_front || peers.contains_key(&self.node_id), "peers", "does not list this node"),
            (!(self.joins() || self.replace && !is_front) || peers.len() > 1, "peers", "must also list a node of the cluster to join"),
            (self.zone.len() <= cluster::members::ZONE_BYTES_MAX, "zone", "must have at most 64 bytes"),
            (self.admin_names.iter().all(is_host), "admin_names", "must be host names, without scheme and port"),
            (self.allowed_origins.iter().all(|origin| is_origin(origin)), "allowed_origins", "must be origins without a path, as in https://tickets.example"),
            (self.public_url.as_ref().is_none_or(|url| is_origin(url)), "public_url", "must be scheme and host without a path, as in https://tickets.example"),
            (self.beacon_urls.iter().all(|url| is_origin(url)), "beacon_urls", "must be scheme and host without a path, as in https://api.drand.sh"),
            ((1..=60).contains(&self.shop_name.trim().chars().count()), "shop_name", "must have 1 to 60 characters"),
            (self.human_check.as_ref().is_none_or(SiteVerifySettings::is_valid), "human_check", "script and verify_url must start with https://, origins must be origins, and class must have letters, digits and hyphens only"),
            ((10..=10_000_000).contains(&self.listener.connections_max), "listener.connections_max", "must be from 10 to 10000000"),
            ((1..=10_000_000).contains(&self.listener.streams_max), "listener.streams_max", "must be from 1 to 10000000"),
            (self.clients.connections_max > 0, "clients.connections_max", "must not be 0"),
            (self.clients.person_per_second > 0, "clients.person_per_second", "must not be 0"),
            (self.clients.program_per_second != Some(0), "clients.program_per_second", "must not be 0"),
            (self.clients.network_per_second > 0, "clients.network_per_second", "must not be 0"),
            (self.clients.streams_max > 0, "clients.streams_max", "must not be 0"),
            (otlp.is_empty() || is_collector, "telemetry.otlp", "must be host:port, as in 127.0.0.1:4318"),
            (self.mail.as_ref().is_none_or(|mail| mail.smtp.starts_with("smtp://") || mail.smtp.starts_with("smtps://")), "mail.smtp", "must start with smtp:// or smtps://"),
            (self.mail.as_ref().is_none_or(|mail| (1..=1_024).contains(&mail.limits().connections)), "mail.connections_max", "must be from 1 to 1024"),
            (self.mail.as_ref().is_none_or(|mail| mail.emails_per_minute != Some(0)), "mail.emails_per_minute", "must not be 0"),
            (health.clock_warn_ms > 0, "health.clock_warn_ms", "must not be 0"),
            (health.keep_free_mib <= 1 << 20, "health.keep_free_mib", "must be at most 1048576 (1 TiB)"),
            (health.stuck_after_s <= 86_400, "health.stuck_after_s", "must be at most 86400 (a day)"),
            (self.archive.after_days.is_none_or(|days| days <= 36_500), "archive.after_days", "must be from 0 (never) to 36500"),
            (matches!(self.retention.inactive_account_days, 0 | 30..=36_500), "retention.inactive_account_days", "must be 0 (never), or from 30 to 36500"),
            (self.retention.unclaimed_account_days <= 36_500, "retention.unclaimed_account_days", "must be from 0 (never) to 36500"),
            (self.retention.imported_attendee_days <= 36_500, "retention.imported_attendee_days", "must be from 0 (never) to 36500"),
            ((1..=36_500).contains(&self.feed.keep_days), "feed.keep_days", "must be from 1 to 36500"),
            ((16..=1 << 20).contains(&self.feed.max_mib), "feed.max_mib", "must be from 16 to 1048576 (1 TiB)"),
            ((1..=10_000).contains(&self.scrub.mib_per_s), "scrub.mib_per_s", "must be from 1 to 10000"),
            ((1..=8_760).contains(&self.scrub.state_every_hours), "scrub.state_every_hours", "must be from 1 to 8760 (a year)"),
            ((1..=365).contains(&self.scrub.history_every_days), "scrub.history_every_days", "must be from 1 to 365"),
            (self.backup.to.as_ref().is_none_or(|to| !to.is_empty()), "backup.to", "must be a directory, s3://BUCKET/PREFIX or none"),
            (self.backup.s3_keys_file.is_some() || self.backup.s3_endpoint.is_none() && self.backup.s3_region.is_none(), "backup.s3_keys_file", "is required with s3_endpoint and s3_region"),
            ((1..=604_800).contains(&self.backup.every_s), "backup.every_s", "must be from 1 to 604800 (a week)"),
            (self.backup.full_every_s > 0, "backup.full_every_s", "must not be 0"),
            (self.backup.keep_days <= 36_500, "backup.keep_days", "must be from 0 (for ever) to 36500"),
            (self.backup.timeout_s > 0, "backup.timeout_s", "must not be 0"),
            (is_front || !payments.has_provider() || payments.webhook_secret.is_some() != payments.webhook_secret_file.is_some(), "payments.webhook_secret", "is required, or webhook_secret_file instead"),
            (payments.webhook_secret.as_ref().is_none_or(|secret| secret.len() >= 8), "payments.webhook_secret", "must have at least 8 characters"),
            (payments.accounts.iter().all(|it| it.webhook_secret.is_none() && it.accounts.is_empty()), "payments.accounts", "an entry has webhook_secret_file instead of webhook_secret, and no accounts of its own"),
            ((1..=4_096).contains(&payments.calls_max), "payments.calls_max", "must be from 1 to 4096"),
            (payments.orders_per_minute != Some(0), "payments.orders_per_minute", "must not be 0"),
            (payments.url.as_ref().is_none_or(|url| url.starts_with("http://") || url.starts_with("https://")), "payments.url", "must start with https:// or http://"),
            (self.google_wallet.as_ref().is_none_or(|google| is_number(&google.issuer_id)), "google_wallet.issuer_id", "must be the number that Google's console shows as Issuer ID"),
            (self.secret.is_some() || self.dev, "secret", "is required unless `dev` is true: 64 hex digits, the same on every node"),
        ];
        let failed = checks.into_iter().filter(|(valid, ..)| !valid);
        let failed = failed.map(|(_, field, reason)| ConfigError::Field {
            field,
            reason: reason.to_owned(),
        });
        let parsed = [
            #[cfg(not(madsim))]
            self.mail_server().err(),
            self.client_limits().err(),
            self.webhooks.destinations().err(),
            self.legal.checked().err(),
            self.mail_domains.checked().err(),
            self.identity_providers().err(),
            self.house_domains().err(),
            self.check_acme().err(),
            self.root_secret().err(),
        ];
        failed.chain(parsed.into_iter().flatten()).collect()
    }
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

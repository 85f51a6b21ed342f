//! Protection of the listeners, by their addresses.
//!
//! | Settings | `peer` and `admin` accept |
//! |---|---|
//! | `[tls]` | callers with a certificate |
//! | neither `[tls]`, `dev` nor `insecure` | the node's user and root, on loopback only; `admin` also takes API keys |
//! | `dev` | every caller, on loopback only, because `http` issues tokens for any role |
//! | `insecure` | every caller at a listener that other machines reach |
//!
//! These checks belong to the start of a node, and not to [`Config::validate`]: the commands that remedy a refusal,
//! such as `usher cert create-cluster`, read the same settings.

use std::net::SocketAddr;

use super::config::{Config, ConfigError, Role};

fn is_loopback(address: SocketAddr) -> bool {
    address.ip().to_canonical().is_loopback()
}

impl Config {
    /// The reasons for which a node refuses to listen at its addresses.
    pub(crate) fn exposures(&self) -> Vec<ConfigError> {
        let peer = (self.role != Role::Front).then_some(self.peer);
        let private = || [self.admin].into_iter().chain(peer);
        let is_open = |address: &SocketAddr| !self.insecure && !is_loopback(*address);
        let mut refusals = Vec::new();
        let mut refuse = |field, reason| refusals.push(ConfigError::Field { field, reason });
        if self.dev
            && let Some(address) = private().chain([self.http]).find(is_open)
        {
            let reason = format!(
                "would give any role to every client that reaches {address}. Remove the setting, use loopback addresses only, or set \
                 insecure = true in a network in which you trust every machine"
            );
            refuse("dev", reason);
        }
        if self.tls.is_none()
            && let Some(address) = private().find(is_open)
        {
            let reason = format!(
                "is missing, so every client that reaches {address} would control the cluster. Create certificates (usher cert \
                 create-cluster), or set insecure = true in a network in which you trust every machine"
            );
            refuse("tls", reason);
        }
        let serves_buyers = self.role != Role::Shard && !self.dev;
        if serves_buyers && self.trusted_proxies.is_none() && !is_loopback(self.http) {
            let reason = format!(
                "is required, because other machines reach {}. List the addresses of your proxies and load balancers, as in \
                 [\"10.0.0.0/8\"], or write [] if buyers connect directly",
                self.http
            );
            refuse("trusted_proxies", reason);
        }
        refusals
    }

    /// Whether a listener at `address` has to tell the node's own user from the other users of the machine.
    ///
    /// A front has no directory for a token, and its `admin` serves only status and metrics.
    pub(crate) fn guards_locally(&self, address: SocketAddr) -> bool {
        self.tls.is_none() && !self.dev && self.role != Role::Front && is_loopback(address)
    }

    /// Whether `peer` accepts only the node's own user and root. With `insecure`, a tunnel of another user may connect
    /// to it.
    pub(crate) fn admits_only_own_user(&self) -> bool {
        !self.insecure && self.guards_locally(self.peer)
    }

    /// What callers on the same machine need, if the node has no certificates.
    pub fn local_access(&self) -> Option<String> {
        let admin = "commands need root or the node's user. Other callers of `admin`, such as the export, need an API key (usher key create)";
        let peer = if self.admits_only_own_user() && self.peers.len() > 1 {
            ". All nodes have to run as the same user"
        } else {
            ""
        };
        let is_guarded = self.guards_locally(self.admin);
        is_guarded.then(|| format!("without [tls], {admin}{peer}"))
    }

    /// A warning if `mail.smtp` requires TLS only by default. Whether the server supports it cannot be seen in the
    /// settings.
    #[cfg(not(madsim))]
    pub fn implied_mail_tls(&self) -> Option<String> {
        let server = self.mail_server().ok()??;
        server.is_tls_implied.then(|| {
            format!(
                "mail.smtp: nothing is sent unless {} offers STARTTLS with a valid certificate. Test it with usher mail check. Then \
                 add ?tls=required, or ?tls=none in a network that you trust, and state the port :{}",
                server.host, server.port
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::config::tests::with_lines;

    /// The refused settings, with further `lines` and with the listener that `pick` returns on all addresses.
    fn refused(lines: &str, pick: fn(&mut Config) -> &mut SocketAddr) -> String {
        let mut config = with_lines(lines);
        assert!(config.exposures().is_empty(), "loopback needs nothing");
        pick(&mut config).set_ip([0, 0, 0, 0].into());
        let refusals = config.exposures();
        let fields = refusals.iter().map(|refusal| match refusal {
            ConfigError::Field { field, .. } => *field,
            other => panic!("{other}"),
        });
        fields.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn listeners_that_other_machines_reach_need_protection_or_consent() {
        let tls = "tls = { ca = 'a', cert = 'b', key = 'c' }";
        for (lines, private, public) in [
            ("", "tls", "trusted_proxies"),
            (tls, "", "trusted_proxies"),
            ("insecure = true", "", "trusted_proxies"),
            ("trusted_proxies = []", "tls", ""),
            ("role = 'shard'", "tls", ""),
            ("dev = true", "dev tls", "dev"),
            ("dev = true\ninsecure = true", "", ""),
        ] {
            assert_eq!(refused(lines, |it| &mut it.peer), private, "{lines}");
            assert_eq!(refused(lines, |it| &mut it.admin), private, "{lines}");
            assert_eq!(refused(lines, |it| &mut it.http), public, "{lines}");
        }
    }
}

//! The SPF record of the sender's domain (RFC 7208). The records that it includes are not read.

use std::net::{Ipv4Addr, Ipv6Addr};

use hickory_resolver::TokioResolver;

use super::{Finding, lookup};

pub const STEP: &str = "spf";

const MECHANISMS: [&str; 8] = ["all", "include", "a", "mx", "ptr", "ip4", "ip6", "exists"];
/// Terms that need a DNS query, of which a receiver evaluates at most ten (§4.6.4).
const QUERIES_MAX: usize = 10;
const PUBLISH: &str = "publish one SPF record, with the entry that your email provider names";

pub async fn check(resolver: &TokioResolver, domain: &str) -> Finding {
    match lookup::texts(resolver, domain).await {
        Ok(Some(texts)) => judge(domain, &texts),
        Ok(None) => Finding::warning(
            STEP,
            format!("the domain {domain} does not exist, so many receivers refuse its emails"),
            "correct the sender's address, or publish the records that your email provider names",
        ),
        Err(why) => Finding::unanswered(STEP, domain, &why),
    }
}

fn judge(domain: &str, texts: &[String]) -> Finding {
    let records: Vec<String> = texts.iter().filter_map(|text| terms(text)).collect();
    match records.as_slice() {
        // Many providers pass SPF with a bounce address of their own, and sign for the sender's domain.
        [] => Finding::not_checked(
            STEP,
            format!("{domain} has no SPF record, so its emails depend on DKIM, which cannot be checked from here"),
            format!("look for dkim=pass in the header of a test email, or {PUBLISH}"),
        ),
        [record] => match flaw(record) {
            Some(flaw) => Finding::warning(STEP, format!("the SPF record of {domain} {flaw}"), PUBLISH),
            None => Finding::fine(
                STEP,
                format!("{domain} has an SPF record. The header of a test email shows whether it covers your provider"),
            ),
        },
        several => Finding::warning(
            STEP,
            format!(
                "{domain} has {} SPF records, so receivers use none of them",
                several.len()
            ),
            "merge them into one",
        ),
    }
}

/// What follows the version, in lower case. `None` for another kind of record (§4.5).
fn terms(text: &str) -> Option<String> {
    let (version, terms) = text.split_once(' ').unwrap_or((text, ""));
    let is_spf = version.eq_ignore_ascii_case("v=spf1");
    is_spf.then(|| terms.to_ascii_lowercase())
}

/// What keeps the terms of a record from working; `None` if nothing does.
pub fn flaw(record: &str) -> Option<String> {
    let mut mechanisms = Vec::new();
    let mut has_redirect = false;
    for term in record.split_whitespace() {
        let (head, rest) = term.split_at(term.find([':', '/', '=']).unwrap_or(term.len()));
        // Unknown modifiers are ignored (§6), but an unknown mechanism spoils the whole record (§4.6).
        if rest.starts_with('=') {
            has_redirect |= head == "redirect";
            continue;
        }
        let name = head.strip_prefix(['+', '-', '~', '?']).unwrap_or(head);
        let address = rest
            .strip_prefix(':')
            .unwrap_or_default()
            .split('/')
            .next()
            .unwrap_or_default();
        let is_valid = match name {
            "ip4" => address.parse::<Ipv4Addr>().is_ok(),
            "ip6" => address.parse::<Ipv6Addr>().is_ok(),
            _ => MECHANISMS.contains(&name) && rest != ":",
        };
        if !is_valid {
            return Some(format!("is invalid because of `{term}`"));
        }
        mechanisms.push((name, head.starts_with(['-', '~', '?'])));
    }
    // The first mechanism that matches decides, and `all` always matches.
    let all = mechanisms.iter().position(|(name, _)| *name == "all");
    let reached = &mechanisms[..all.map_or(mechanisms.len(), |index| index + 1)];
    if reached.contains(&("all", false)) {
        return Some("allows every server in the world to send".to_owned());
    }
    let queries = reached.iter().filter(|(name, _)| !["all", "ip4", "ip6"].contains(name));
    if queries.count() + usize::from(has_redirect && all.is_none()) > QUERIES_MAX {
        return Some(format!(
            "is invalid because it needs more than {QUERIES_MAX} DNS queries"
        ));
    }
    let can_pass = reached.iter().any(|(_, is_refusal)| !is_refusal) || (has_redirect && all.is_none());
    (!can_pass).then(|| "allows no server to send".to_owned())
}

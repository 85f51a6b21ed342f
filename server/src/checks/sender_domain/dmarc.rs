//! The DMARC policy that applies to the sender's domain (RFC 7489 §6.6.3).

use hickory_resolver::TokioResolver;

use super::{Finding, lookup};

pub const STEP: &str = "dmarc";

const POLICIES: [&str; 3] = ["none", "quarantine", "reject"];

/// Names and values, in lower case.
type Tags = Vec<(String, String)>;

pub async fn check(resolver: &TokioResolver, domain: &str) -> Finding {
    let mut owner = domain;
    let mut found = records(resolver, owner).await;
    if found.as_ref().is_ok_and(Vec::is_empty)
        && let Some(organization) = psl::domain_str(domain).filter(|it| *it != domain)
    {
        owner = organization;
        found = records(resolver, owner).await;
    }
    match found.as_deref() {
        Err(why) => Finding::unanswered(STEP, domain, why),
        Ok([]) => Finding::warning(
            STEP,
            format!("{domain} has no DMARC record, which Gmail and Yahoo require of senders of many emails"),
            format!("publish the TXT record `v=DMARC1; p=none` at _dmarc.{domain}"),
        ),
        Ok([record]) => judge(domain, owner, record),
        Ok(several) => Finding::warning(
            STEP,
            format!(
                "_dmarc.{owner} has {} DMARC records, so receivers use none of them",
                several.len()
            ),
            "delete all but one",
        ),
    }
}

async fn records(resolver: &TokioResolver, domain: &str) -> Result<Vec<Tags>, String> {
    let texts = lookup::texts(resolver, &format!("_dmarc.{domain}")).await?;
    Ok(texts.iter().flatten().filter_map(|text| tags(text)).collect())
}

/// The tags after the version. `None` for another kind of record.
fn tags(text: &str) -> Option<Tags> {
    let mut parts = text.split(';');
    let (name, version) = parts.next()?.split_once('=')?;
    let normal = |word: &str| word.trim().to_ascii_lowercase();
    let pairs = parts.filter_map(|part| part.split_once('='));
    let tags = pairs.map(|(name, value)| (normal(name), normal(value)));
    (normal(name) == "v" && version.trim() == "DMARC1").then(|| tags.collect())
}

/// `owner` has published the record: the domain itself, or its organizational domain.
fn judge(domain: &str, owner: &str, record: &[(String, String)]) -> Finding {
    let tag = |wanted: &str| {
        let found = record.iter().find(|(name, _)| name == wanted);
        found.map(|(_, value)| value.as_str())
    };
    let own = tag("p").unwrap_or_default();
    let of_subdomains = tag("sp").unwrap_or(own);
    if !POLICIES.contains(&own) || !POLICIES.contains(&of_subdomains) {
        return Finding::warning(
            STEP,
            format!("the DMARC record at _dmarc.{owner} has no valid policy"),
            "set its tag p, and sp if it has one, to none, quarantine or reject",
        );
    }
    let (policy, source) = if owner == domain {
        (own, String::new())
    } else {
        (of_subdomains, format!(" from {owner}"))
    };
    let effect = match policy {
        "none" => "",
        _ => ", so its emails have to pass DKIM or SPF. Look for dmarc=pass in the header of a test email",
    };
    Finding::fine(STEP, format!("{domain} has the DMARC policy {policy}{source}{effect}"))
}

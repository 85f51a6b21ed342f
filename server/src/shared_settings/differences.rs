//! Warnings about shared settings that differ, each with its remedy.

use std::collections::{BTreeMap, BTreeSet};

use catalogue::payment_accounts::PaymentAccounts;
use catalogue::{AccountSettings, Catalogue, SettingDigest, SettingsReport};

/// The differences between the members' reports, and between these and the recorded payment accounts.
pub(crate) fn differences(catalogue: &Catalogue) -> Vec<String> {
    let (mut reports, mut silent) = (Vec::new(), Vec::new());
    for (node, report) in catalogue.reported_settings() {
        match report {
            Some(report) => reports.push((node, report)),
            None => silent.push(node),
        }
    }
    let mut warnings = of_accounts(&reports);
    let recorded = catalogue.payment_accounts();
    let mut conflicts = BTreeMap::<String, Vec<u64>>::new();
    for &(node, report) in &reports {
        for conflict in against_record(recorded, report) {
            conflicts.entry(conflict).or_default().push(node);
        }
    }
    let conflicts = conflicts.iter();
    warnings.extend(conflicts.map(|(conflict, at)| format!("at {}, {conflict}", nodes(at))));
    let reported: Vec<&SettingsReport> = reports.iter().map(|&(_, report)| report).collect();
    if !silent.is_empty() && recorded.is_recorded() && recorded.adopting(&reported).is_some() {
        warnings.push(format!(
            "the changed payment accounts wait for the settings of {}. Start every node, or remove one that is lost (usher cluster remove)",
            nodes(&silent)
        ));
    }
    warnings.extend(of_digests(&reports));
    warnings
}

/// The recorded accounts that a node with this report cannot use, or cannot verify.
fn against_record(recorded: &PaymentAccounts, report: &SettingsReport) -> Vec<String> {
    let conflicts = recorded.conflicts(report);
    if !conflicts.is_empty() {
        return conflicts.iter().map(ToString::to_string).collect();
    }
    let names = recorded.names_in_payments(&report.accounts);
    let used = recorded.iter();
    let used = used.filter(|it| !it.is_removed && recorded.may_have_been_used(&it.name));
    let warnings = used.filter_map(|record| {
        let name = &record.settings.name;
        match names.iter().position(|it| it.as_ref() == Some(&record.name)) {
            None => Some(format!(
                "the settings remove or replace the payment account `{name}`, so its payments are refused there until every node has \
                 the change. To keep selling during a roll-out, move its houses to another account first"
            )),
            Some(index) if report.accounts[index].id.is_empty() && !record.settings.id.is_empty() => Some(format!(
                "the id of the payment account `{name}` cannot be read, so its key may belong to another account than {}. Let the key \
                 read its account",
                record.settings.id
            )),
            Some(_) => None,
        }
    });
    warnings.collect()
}

fn of_accounts(reports: &[(u64, &SettingsReport)]) -> Vec<String> {
    let accounts = reports.iter().flat_map(|(_, report)| &report.accounts);
    let names: BTreeSet<&str> = accounts.map(|it| it.name.as_str()).collect();
    let warning = |name: &str| {
        let accounts = reports.iter().map(|&(node, report)| {
            let account = report.accounts.iter().find(|it| it.name == name);
            (node, account)
        });
        let agree = |one: &Option<&AccountSettings>, other: &Option<&AccountSettings>| match (one, other) {
            (Some(one), Some(other)) => one.agrees_with(other),
            _ => one.is_none() && other.is_none(),
        };
        Some(format!(
            "the payment account `{name}` differs between the settings of {}. No change of the accounts or their houses applies until \
             every node has started with the same settings, or is removed",
            camps(accounts, agree)?
        ))
    };
    names.into_iter().filter_map(warning).collect()
}

fn of_digests(reports: &[(u64, &SettingsReport)]) -> Vec<String> {
    let mut by_name = BTreeMap::<&str, Vec<(u64, u64)>>::new();
    for &(node, report) in reports {
        for SettingDigest { name, digest } in &report.digests {
            by_name.entry(name).or_default().push((node, *digest));
        }
    }
    let warnings = by_name
        .into_iter()
        .filter_map(|(name, digests)| Some(warning(name, &camps(digests.into_iter(), u64::eq)?)));
    warnings.collect()
}

/// The differences between a front's `own` settings and those of the core nodes.
pub(crate) fn differences_of_front(own: &[SettingDigest], cores: &BTreeMap<u64, Vec<SettingDigest>>) -> Vec<String> {
    let warnings = own.iter().filter_map(|own| {
        let differs = |it: &SettingDigest| it.name == own.name && it.digest != own.digest;
        let others = cores.iter().filter(|(_, core)| core.iter().any(differs));
        let others: Vec<u64> = others.map(|(node, _)| *node).collect();
        let between = || format!("this front and {}", nodes(&others));
        (!others.is_empty()).then(|| warning(&own.name, &between()))
    });
    warnings.collect()
}

fn warning(name: &str, between: &str) -> String {
    format!(
        "the setting `{name}` differs between {between}. Give all nodes the same value, and restart those that you change"
    )
}

/// The groups of nodes whose values agree, as in "nodes 1, 2 and node 3". `None` if all values agree.
fn camps<T>(values: impl Iterator<Item = (u64, T)>, agree: impl Fn(&T, &T) -> bool) -> Option<String> {
    let mut camps = Vec::<Vec<(u64, T)>>::new();
    for (node, value) in values {
        // An unknown id agrees with two ids that differ, so every member is compared.
        let fits = |camp: &Vec<(u64, T)>| camp.iter().all(|(_, it)| agree(it, &value));
        match camps.iter().position(fits) {
            Some(index) => camps[index].push((node, value)),
            None => camps.push(vec![(node, value)]),
        }
    }
    let names = camps.iter().map(|camp| {
        let members: Vec<u64> = camp.iter().map(|(node, _)| *node).collect();
        nodes(&members)
    });
    (camps.len() > 1).then(|| names.collect::<Vec<_>>().join(" and "))
}

fn nodes(ids: &[u64]) -> String {
    let ids: Vec<String> = ids.iter().map(u64::to_string).collect();
    let noun = if ids.len() == 1 { "node" } else { "nodes" };
    format!("{noun} {}", ids.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(id: &str, domains: u64) -> SettingsReport {
        let account = AccountSettings {
            name: "default".to_owned(),
            id: id.to_owned(),
            ..AccountSettings::default()
        };
        let digest = SettingDigest {
            name: "domains".to_owned(),
            digest: domains,
        };
        SettingsReport {
            accounts: vec![account],
            digests: vec![digest],
            ..SettingsReport::default()
        }
    }

    #[test]
    fn a_difference_names_the_setting_and_the_nodes_and_an_unknown_id_is_none() {
        let [unread, one, other] = [report("", 7), report("acct_1", 7), report("acct_2", 8)];
        let reports = [(1, &unread), (2, &one), (3, &other)];
        assert!(of_accounts(&reports[..2]).is_empty() && of_digests(&reports[..2]).is_empty());
        let [accounts, digests] = [of_accounts(&reports), of_digests(&reports)].map(|it| it.join("\n"));
        assert!(accounts.contains("`default` differs between the settings of nodes 1, 2 and node 3."));
        assert!(digests.contains("`domains` differs between nodes 1, 2 and node 3."));

        let mut assigned = one.clone();
        assigned.accounts[0].has_other_houses = true;
        let recorded = PaymentAccounts::default().adopting(&[&assigned]);
        let recorded = recorded.expect("the first accounts");
        let said = |report: &SettingsReport| against_record(&recorded, report).join("\n");
        assert_eq!(said(&one), "");
        assert!(said(&unread).contains("`default` cannot be read"));
        assert!(said(&other).contains("remove or replace the payment account `default`"));

        // A core node of an earlier release sends no hashes.
        let cores = [(1, Vec::new()), (2, one.digests), (3, other.digests)];
        let of_front = differences_of_front(&unread.digests, &cores.into()).join("\n");
        assert!(of_front.contains("`domains` differs between this front and node 3."));
    }
}

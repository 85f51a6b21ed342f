//! Goal: the log adopts payment accounts only when all nodes report them, and never so that payments lose their account
//! unnoticed.
//!
//! Method: three nodes report settings one after the other, as in a roll-out.

use catalogue::CatalogueCommand::{
    AddNode, RaiseVersion, RecordAccountPayment, RemoveNode, ReportSettings, SetOriginCluster,
};
use catalogue::payment_accounts::AccountConflict;
use catalogue::version::SHARED_SETTINGS;
use catalogue::{AccountMode, AccountSettings, Catalogue, CatalogueCommand, CatalogueRejection, SettingsReport};
use cluster::members::NodeRecord;

use crate::members::{cluster, place};

const OPERA: u128 = 77;

pub fn account(name: &str, provider: &str, id: &str, houses: &[u128]) -> AccountSettings {
    AccountSettings {
        name: name.to_owned(),
        provider: provider.to_owned(),
        id: id.to_owned(),
        houses: houses.iter().copied().collect(),
        has_other_houses: name == "default",
        ..AccountSettings::default()
    }
}

fn settings(named: &[AccountSettings], removed: &[&str]) -> SettingsReport {
    let default = account("default", "sandbox", "", &[]);
    SettingsReport {
        accounts: [&[default], named].concat(),
        removed_accounts: removed.iter().copied().map(str::to_owned).collect(),
        digests: Vec::new(),
    }
}

fn opera(name: &str, id: &str, removed: &[&str]) -> SettingsReport {
    settings(&[account(name, "stripe", id, &[OPERA])], removed)
}

fn add(node: u64) -> CatalogueCommand {
    let record = NodeRecord {
        peer: format!("node-{node}:1"),
        ..NodeRecord::default()
    };
    AddNode {
        node,
        record,
        shards: 2,
        supports: SHARED_SETTINGS,
    }
}

fn report(catalogue: &mut Catalogue, nodes: &[u64], report: &SettingsReport) {
    for &node in nodes {
        let report = report.clone();
        let reported = catalogue.apply(&ReportSettings { node, report });
        reported.expect("a valid report");
    }
}

/// A cluster in which the house `OPERA` has a payment at its own account.
fn with_payment() -> Catalogue {
    let mut catalogue = cluster().at_version(SHARED_SETTINGS);
    report(&mut catalogue, &[1, 2, 3], &opera("opera", "acct_1", &[]));
    let account = "opera".to_owned();
    let recorded = catalogue.apply(&RecordAccountPayment { account });
    recorded.expect("a known account");
    catalogue
}

/// The name in payments and the provider's id of the first account of `OPERA`, if an account lists that house.
fn of_opera(catalogue: &Catalogue) -> Option<(&str, &str)> {
    let mut accounts = catalogue.payment_accounts().iter();
    let account = accounts.find(|it| it.settings.houses.contains(&OPERA))?;
    Some((&account.name, &account.settings.id))
}

#[test]
fn a_change_is_adopted_when_the_last_node_reports_it_or_is_removed() {
    let mut catalogue = cluster().at_version(SHARED_SETTINGS);
    let spare = settings(&[account("opera", "stripe", "", &[])], &[]);
    report(&mut catalogue, &[1, 2], &spare);
    assert!(!catalogue.payment_accounts().is_recorded());
    assert!(catalogue.payment_accounts().may_have_been_used("opera"));
    report(&mut catalogue, &[3], &spare);
    assert!(catalogue.payment_accounts().may_have_been_used("default"));
    assert!(!catalogue.payment_accounts().may_have_been_used("opera"));

    // Only node 2 may read the account's id.
    report(&mut catalogue, &[1], &opera("opera", "", &[]));
    report(&mut catalogue, &[2], &opera("opera", "acct_1", &[]));
    assert_eq!(of_opera(&catalogue), None);
    catalogue.apply(&add(4)).expect("a new node");
    catalogue.apply(&RemoveNode { node: 3 }).expect("three remain");
    assert_eq!(of_opera(&catalogue), None, "node 4 has not reported");
    report(&mut catalogue, &[4], &opera("opera", "", &[]));
    assert_eq!(of_opera(&catalogue), Some(("opera", "acct_1")));

    report(&mut catalogue, &[1, 2, 4], &spare);
    assert_eq!(of_opera(&catalogue), None);
    assert!(catalogue.payment_accounts().may_have_been_used("opera"));
}

#[test]
fn an_account_with_payments_is_replaced_or_removed_only_if_the_settings_say_so() {
    let mut catalogue = with_payment();
    let other = opera("opera", "acct_2", &[]);
    report(&mut catalogue, &[1, 2, 3], &other);
    assert_eq!(of_opera(&catalogue), Some(("opera", "acct_1")));
    let recorded = catalogue.payment_accounts().clone();
    let usable = [Some("default".to_owned()), None];
    assert_eq!(recorded.names_in_payments(&other.accounts), usable);
    let [conflict] = &recorded.conflicts(&other)[..] else {
        panic!("one account differs");
    };
    assert!(conflict.to_string().contains("list \"acct_1\""));

    let missing = settings(&[], &[]);
    report(&mut catalogue, &[1, 2, 3], &missing);
    assert_eq!(of_opera(&catalogue), Some(("opera", "acct_1")));
    let name = "opera".to_owned();
    assert_eq!(recorded.conflicts(&missing), [AccountConflict::Missing { name }]);

    report(&mut catalogue, &[1, 2, 3], &opera("opera", "acct_2", &["acct_1"]));
    assert_eq!(of_opera(&catalogue), Some(("opera", "acct_2")));
    report(&mut catalogue, &[1, 2, 3], &settings(&[], &["opera"]));
    assert_eq!(of_opera(&catalogue), None);

    // The name of a removed account is not free for another one.
    report(&mut catalogue, &[1, 2, 3], &opera("opera", "acct_3", &[]));
    assert_eq!(of_opera(&catalogue), None);

    // The default account has no payments.
    let mut live = settings(&[], &[]);
    live.accounts[0].provider = "adyen".to_owned();
    report(&mut catalogue, &[1, 2, 3], &live);
    let default = catalogue.payment_accounts().get("default");
    assert_eq!(default.map(|it| &*it.settings.provider), Some("adyen"));
}

#[test]
fn a_renamed_account_keeps_its_name_in_payments() {
    let mut catalogue = with_payment();
    let renamed = opera("city-opera", "acct_1", &["opera"]);
    let names = ["default", "opera"].map(|name| Some(name.to_owned()));
    let recorded = catalogue.payment_accounts();
    assert_eq!(recorded.names_in_payments(&renamed.accounts), names);
    report(&mut catalogue, &[1, 2, 3], &renamed);
    assert_eq!(of_opera(&catalogue), Some(("opera", "acct_1")));

    // From now on the new name suffices, and no other account can have the old one.
    let mut unread = opera("city-opera", "", &[]);
    let recorded = catalogue.payment_accounts();
    assert_eq!(recorded.names_in_payments(&unread.accounts), names);
    unread.accounts.push(account("opera", "stripe", "", &[]));
    assert_eq!(recorded.names_in_payments(&unread.accounts)[2], None);
    let conflicts = recorded.conflicts(&unread);
    assert!(matches!(conflicts[..], [AccountConflict::NameTaken { .. }]));
}

#[test]
fn a_restored_cluster_keeps_the_accounts_until_its_own_nodes_agree() {
    let mut catalogue = with_payment();
    let origin_cluster_id = 7;
    let restored = catalogue.apply(&SetOriginCluster { origin_cluster_id });
    restored.expect("the first restore");
    let (node, without_house) = (1, settings(&[account("opera", "stripe", "", &[])], &[]));
    let early = ReportSettings {
        node,
        report: without_house.clone(),
    };
    assert_eq!(catalogue.apply(&early), Err(CatalogueRejection::NodeUnknown));
    catalogue.apply(&add(1)).expect("a new node");
    assert!(catalogue.reported_settings().eq([(1, None)]));
    report(&mut catalogue, &[1], &without_house);
    assert_eq!(of_opera(&catalogue), Some(("opera", "acct_1")));
    catalogue.apply(&place(0, &[1])).expect("a valid placement");
    assert_eq!(of_opera(&catalogue), None);
}

#[test]
fn all_first_accounts_of_an_upgraded_cluster_with_events_may_have_payments() {
    let mut catalogue = cluster();
    let created = catalogue.apply(&crate::events::event(1, OPERA, 1, 1));
    created.expect("a valid event");
    let spare = account("spare", "adyen", "Spare", &[]);
    let first = settings(std::slice::from_ref(&spare), &[]);
    let early = ReportSettings {
        node: 1,
        report: first.clone(),
    };
    let required = SHARED_SETTINGS;
    let refused = Err(CatalogueRejection::VersionTooLow { required });
    assert_eq!(catalogue.apply(&early), refused);
    catalogue.apply(&RaiseVersion { to: required }).expect("raised");
    report(&mut catalogue, &[1, 2, 3], &first);
    let later = settings(&[spare, account("third", "adyen", "Third", &[])], &[]);
    report(&mut catalogue, &[1, 2, 3], &later);
    let has_payments = |name| catalogue.payment_accounts().has_payments(name);
    assert_eq!(["default", "spare", "third"].map(has_payments), [true, true, false]);
}

#[test]
fn a_shop_goes_live_when_its_last_node_has_live_keys_also_of_another_account() {
    let with_keys = |id, mode| {
        let mut report = opera("opera", id, &[]);
        report.accounts[1].mode = mode;
        report
    };
    let (test, live) = (
        with_keys("acct_1", AccountMode::Test),
        with_keys("acct_1", AccountMode::Live),
    );
    let mode = |it: &Catalogue| it.payment_accounts().of_house(Some(OPERA)).map(|it| it.mode);
    let mut catalogue = with_payment();
    let early = ReportSettings {
        node: 1,
        report: test.clone(),
    };
    assert!(catalogue.apply(&early).is_err(), "earlier releases do not know modes");

    let mut catalogue = cluster().at_version(catalogue::version::TEST_PAYMENTS);
    report(&mut catalogue, &[1, 2, 3], &test);
    let account = "opera".to_owned();
    catalogue
        .apply(&RecordAccountPayment { account })
        .expect("a known account");
    report(&mut catalogue, &[1, 2], &live);
    assert_eq!(mode(&catalogue), Some(AccountMode::Test));
    // A node with the other mode would make payments that have the wrong mark.
    assert_eq!(catalogue.payment_accounts().names_in_payments(&live.accounts)[1], None);
    let mut front = Catalogue::default();
    front.adopt_cluster(catalogue.cluster_excerpt());
    assert_eq!(mode(&front), Some(AccountMode::Test));

    report(&mut catalogue, &[1, 2, 3], &with_keys("acct_2", AccountMode::Live));
    assert_eq!(mode(&catalogue), Some(AccountMode::Live));
}

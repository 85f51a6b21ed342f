//! Examples of reported settings and recorded payment accounts.

use bytes::Bytes;
use catalogue::codec::save;
use catalogue::{AccountSettings, CatalogueCommand, SettingDigest, SettingsReport, version};

use crate::payment_accounts::account;

fn report(node: u64) -> CatalogueCommand {
    let opera = AccountSettings {
        fallback: "default".to_owned(),
        ..account("opera", "stripe", "acct_1", &[700])
    };
    let report = SettingsReport {
        accounts: vec![account("default", "sandbox", "", &[]), opera],
        removed_accounts: ["former".to_owned()].into(),
        digests: vec![SettingDigest {
            name: "domains".to_owned(),
            digest: 701,
        }],
    };
    CatalogueCommand::ReportSettings { node, report }
}

pub fn commands() -> [CatalogueCommand; 2] {
    let account = "opera".to_owned();
    [report(1), CatalogueCommand::RecordAccountPayment { account }]
}

/// The report of the last node, and the adopted accounts.
pub fn parts() -> Vec<Bytes> {
    let mut catalogue = crate::members::cluster().at_version(version::SHARED_SETTINGS);
    for command in [report(2), report(3)].into_iter().chain(commands()) {
        catalogue.apply(&command).expect("a valid command");
    }
    let mut parts = save(&catalogue);
    parts.split_off(parts.len() - 2)
}

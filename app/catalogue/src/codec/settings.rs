use proto::{messages, numbers};

use crate::payment_accounts::{PaymentAccounts, RecordedAccount};
use crate::{AccountMode, AccountSettings, SettingDigest, SettingsReport};

numbers! {
    AccountMode { Unstated = 0, Test = 1, Live = 2 }
}

messages! {
    AccountSettings = AccountSettings { name, provider, id, houses, has_other_houses, fallback, mode }
    SettingDigest = SettingDigest { name, digest }
    SettingsReport = SettingsReport { accounts, removed_accounts, digests }
    RecordedAccount = RecordedAccount { name, settings, is_removed }
    PaymentAccounts = PaymentAccounts { accounts, assigned, paid, has_earlier_payments }
}

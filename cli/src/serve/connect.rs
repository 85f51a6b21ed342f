//! `usher payments connect`: gives a shop of `usher serve` the keys of a Stripe account, after its setup.
//!
//! It changes only the lines of `[payments]` that name the provider, its keys and its methods, so the operator's edits
//! and comments stay.

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use payments::{NO_PROVIDER, Replace};
use server::config::{Config, read_toml};
use toml::Table;

use super::directory::{ShopDir, in_file};
use super::settings::payments_table;
use super::settings_edit::Edit;
use super::stripe::{self, Connected, Field, GATEWAY, Keys, Shop, Tested};
use super::{going_live, terminal};
use crate::{CliError, failed, print_line};

/// The settings in `[payments]` that the command replaces.
const REPLACED: [&str; 7] = [
    "gateway",
    "url",
    "publishable_key",
    "secret_key_file",
    "webhook_secret",
    "webhook_secret_file",
    "webhook_id",
];
/// More than the settings and the secrets need.
const PROBE_BYTES: usize = 64 << 10;

#[derive(Debug, clap::Args)]
pub struct Args {
    /// The shop's directory. Default: ./usher-shop, or else that of the service.
    #[arg(long, value_name = "DIR")]
    dir: Option<PathBuf>,
    /// Accept keys that may not reach the shop's payments, such as those of another Stripe account. Those payments can
    /// then no longer be refunded through the shop.
    #[arg(long)]
    replace_account: bool,
    /// Delete the webhook that another shop has created for this address, without asking. That shop then no longer
    /// learns of payments, refunds and chargebacks.
    #[arg(long)]
    replace_webhook: bool,
    /// Another address of Stripe's API, for tests.
    #[arg(long, value_name = "URL", hide = true)]
    stripe_api: Option<String>,
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let dir = ShopDir::find(args.dir.as_deref())?;
    dir.act_as_owner()?;
    let path = dir.settings();
    if !dir.is_open() {
        return Err(CliError::Invalid(format!(
            "{} has no shop whose setup is finished. Name the shop's directory with --dir",
            dir.root().display()
        )));
    }
    let config: Config = read_toml(&path)?;
    super::paths::check_are_own(&dir, &config)?;
    let gateway = &*config.payments.gateway;
    if ![NO_PROVIDER, GATEWAY].contains(&gateway) {
        return Err(CliError::Invalid(format!(
            "payments.gateway is {gateway:?}. To replace that provider, edit {}",
            path.display()
        )));
    }
    server::providers::enable_outgoing_proxy(&config)?;

    // Other users of the machine could see an argument.
    let prompts = ["Publishable key, pk_...", "Secret key, sk_... or rk_..."];
    let [publishable, secret] = terminal::read_secrets(prompts)?.ok_or_else(|| {
        let why = "standard input needs two lines: the publishable key, then the secret key";
        CliError::Invalid(why.to_owned())
    })?;
    let keys = Keys { secret, publishable };
    let api_url = args.stripe_api.or_else(|| config.payments.url.clone());
    // The publishable key identifies the account and its mode.
    let is_same_account = config.payments.publishable_key.as_ref() == Some(&keys.publishable);
    let shop = Shop {
        api_url: api_url.clone(),
        keeps_methods: is_same_account && config.payments.methods.is_some(),
        ..Shop::of(&config)
    };
    let tested = stripe::test(keys, shop).await.map_err(failed)?;
    let goes_live = !tested.is_test && has_key(&config, "pk_test_");
    // Test payments need no refund.
    let mut payments = removal(&config, &tested, args.replace_account || goes_live).await?;
    if goes_live {
        going_live::announce(&dir).await?;
    }
    if let Some(methods) = tested.methods.clone() {
        payments.insert("methods".to_owned(), methods.into());
    }
    // Settings that cannot be changed, and a full disk, must be noticed before the shop's webhook is replaced.
    changed_settings(&path, &payments)?;
    let probe = dir.secret(".probe");
    dir.write(&probe, &vec![0; PROBE_BYTES])?;
    std::fs::remove_file(&probe).map_err(in_file(&probe))?;
    let replace = if args.replace_webhook {
        Replace::All
    } else if is_same_account && config.payments.webhook_id.is_none() {
        // Release 0.6.0 has connected this shop, and has left only one of its webhooks for the address.
        Replace::Unnamed
    } else {
        Replace::Own
    };
    let connected = connect_or_ask(&tested, replace).await?;
    payments.extend(payments_table(&dir, &connected.answers, api_url.as_deref())?);
    dir.write(&path, changed_settings(&path, &payments)?.as_bytes())?;

    for line in &connected.offer {
        print_line(line);
    }
    for warning in &connected.warnings {
        print_line(&format!("warning: {warning}"));
    }
    print_line(if tested.is_test {
        "Stripe is connected in test mode. Restart the shop now to use these keys."
    } else {
        "Stripe is connected. Restart the shop now to use these keys."
    });
    Ok(ExitCode::SUCCESS)
}

/// Creates the webhook. If that would delete another shop's, it asks on a terminal, and fails in a script.
async fn connect_or_ask(tested: &Tested, replace: Replace) -> Result<Connected, CliError> {
    let taken = match tested.connect(replace).await {
        Err(refusal) if refusal.field == Some(Field::Webhook) => refusal,
        result => return result.map_err(failed),
    };
    match terminal::confirms(&format!("{taken}\nDelete that webhook? [y/N]"))? {
        Some(true) => tested.connect(Replace::All).await.map_err(failed),
        Some(false) => Err(CliError::Failed("nothing was changed".to_owned())),
        None => Err(CliError::Failed(format!(
            "{taken} To delete that webhook, repeat the command with --replace-webhook"
        ))),
    }
}

/// The setting `removed_accounts`, if the keys replace an account that has payments. Without it, the node would refuse
/// all payments.
async fn removal(config: &Config, keys: &Tested, is_confirmed: bool) -> Result<Table, CliError> {
    let Some(former) = server::payment_accounts::id_with_payments(config, GATEWAY)? else {
        return Ok(Table::new());
    };
    let new = keys.account_id().await.map_err(failed)?.unwrap_or_default();
    let Some(doubt) = doubt(config, keys, &former, &new).await else {
        return Ok(Table::new());
    };
    if !is_confirmed {
        return Err(CliError::Failed(format!(
            "{doubt}. Nothing was changed. To accept that the shop may no longer refund its payments, refund the orders that need it, and repeat the command with --replace-account"
        )));
    }
    if former.is_empty() || former == new {
        return Ok(Table::new());
    }
    let mut removed = config.payments.removed_accounts.clone();
    removed.retain(|id| *id != former && *id != new);
    removed.push(former);
    Ok(Table::from_iter([("removed_accounts".to_owned(), removed.into())]))
}

/// Why the keys may not reach the shop's payments. `former` and `new` are the ids of the accounts, and empty if they
/// are unknown.
async fn doubt(config: &Config, keys: &Tested, former: &str, new: &str) -> Option<String> {
    let has_ids = !former.is_empty() && !new.is_empty();
    if has_ids && former != new {
        return Some(format!(
            "these keys belong to the Stripe account {new}, but the shop has payments at {former}"
        ));
    }
    // An account has the same id in both modes.
    if keys.is_test && has_key(config, "pk_live_") {
        return Some("these are test keys, but the shop has live keys and payments".to_owned());
    }
    if has_ids || !keys.is_test && has_key(config, "pk_test_") {
        return None;
    }
    let why = keys.find_payment_of(config).await.err()?;
    let remedy = if former.is_empty() {
        "the shop's keys have lacked the permission Accounts (read). For keys of the same account, --replace-account does no harm"
    } else {
        "the new key lacks the permission Accounts (read). For keys of the same account, add it in Stripe's dashboard, and try again"
    };
    Some(format!(
        "these keys may belong to another account than the shop's payments ({why}). The accounts cannot be compared, because {remedy}"
    ))
}

/// Whether the shop's present publishable key begins with `prefix`.
fn has_key(config: &Config, prefix: &str) -> bool {
    let present = config.payments.publishable_key.as_deref();
    present.is_some_and(|key| key.starts_with(prefix))
}

/// The text of the settings file with `payments` in place of [`REPLACED`] and of its own former values.
fn changed_settings(path: &Path, payments: &Table) -> Result<String, CliError> {
    let edit = Edit {
        table: "payments",
        replaced: &REPLACED,
        values: payments,
    };
    edit.of_file(path)
}

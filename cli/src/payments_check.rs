//! `usher payments check`: asks the payment provider whether a sale would work.

use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

use api_types::client::calls;
use ledger::Timestamp;
use ops::endpoint::Endpoint;
use payments::{Finding, Verdict};
use server::config::Config;
use server::settings::Layers;
use service_client::Request;

use super::audit_log::now_ms;
use super::{CliError, print_line};

/// A node on the same machine answers much faster.
const NODE_DEADLINE: Duration = Duration::from_secs(2);

#[derive(Debug, clap::Args)]
pub struct Args {
    /// The node's configuration file (TOML), as for `usher start`.
    #[arg(long, value_name = "FILE", env = "USHER_CONFIG")]
    config: Option<PathBuf>,
    /// Overrides a setting, as with `usher start`.
    #[arg(long, value_name = "KEY=VALUE")]
    set: Vec<String>,
    /// A currency that has to work, such as EUR. Default: those of the node's events if it is running, or that of the
    /// provider's account.
    #[arg(long, value_name = "CODE", value_parser = parse_currency)]
    currency: Vec<String>,
}

fn parse_currency(text: &str) -> Result<String, String> {
    let is_code = text.len() == 3 && text.bytes().all(|byte| byte.is_ascii_alphabetic());
    if is_code {
        Ok(text.to_ascii_uppercase())
    } else {
        Err("must be an ISO 4217 code such as EUR".to_owned())
    }
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let settings = Layers::from_process(args.config, args.set).resolve()?;
    let accounts = server::payment_accounts::open(&settings.config)?;
    let mut currencies = args.currency;
    if currencies.is_empty() {
        currencies = currencies_of_events(&settings.config).await;
    }
    currencies.sort();
    currencies.dedup();
    let (mut code, now) = (ExitCode::SUCCESS, Timestamp(now_ms()));
    for account in accounts.iter() {
        let findings = account.gateway.check(&currencies, now).await;
        for finding in &findings {
            print_line(&line(finding));
        }
        let name = if accounts.has_named() {
            format!("{} at {}", account.name, account.gateway.name())
        } else {
            account.gateway.name().to_owned()
        };
        let problems = findings.iter().filter(|it| it.verdict == Verdict::Stops);
        match problems.count() {
            0 if account.gateway.name() == payments::NO_PROVIDER => {}
            0 => print_line(&format!("{name}: buyers can pay")),
            count => {
                print_line(&format!("{name}: {count} to correct before a sale"));
                code = ExitCode::FAILURE;
            }
        }
    }
    Ok(code)
}

fn line(finding: &Finding) -> String {
    let verdict = match finding.verdict {
        Verdict::Works => "ok",
        Verdict::NotChecked => "not checked",
        Verdict::Warning => "warning",
        Verdict::Stops => "WRONG",
    };
    format!("{verdict:<11}  {:<12} {}", finding.subject, finding.text)
}

/// The currencies in which a running node sells. Empty if it is not running, which is no error: settings are checked
/// before the first start.
pub(crate) async fn currencies_of_events(config: &Config) -> Vec<String> {
    let Some(endpoint) = public_listener(config) else {
        return Vec::new();
    };
    let (client, call) = (endpoint.client(NODE_DEADLINE), calls::events_list());
    let answer = client.call(&Request::get(call.target())).await.ok();
    let list = answer.and_then(|answer| {
        let status = http::StatusCode::from_u16(answer.status).ok()?;
        call.answer(status, &answer.body.into()).ok()
    });
    let events = list.into_iter().flat_map(|list| list.events);
    events.map(|event| event.currency).collect()
}

/// The node's own public listener. With HTTPS, its certificate names the shop's host.
fn public_listener(config: &Config) -> Option<Endpoint> {
    if config.https.is_none() && config.acme.is_none() {
        return Some(config.http.into());
    }
    let url: http::Uri = config.shop_url().parse().ok()?;
    let name = url.host()?.to_owned().try_into().ok()?;
    let trust = service_client::system_trust(None).ok()?;
    Some(Endpoint {
        address: config.http,
        tls: Some((name, trust)),
    })
}

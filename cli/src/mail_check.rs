//! `usher mail`: tries the mail server that a node's settings name.

use std::path::PathBuf;
use std::process::ExitCode;

use catalogue::text;
use mail::{Finding, Message};
use server::checks::sender_domain::{self, Verdict};
use server::config::ConfigError;
use server::providers::smtp;
use server::settings::Layers;

use super::{CliError, print_line};

/// Tries the mail server of a node's settings.
#[derive(Debug, clap::Subcommand)]
pub enum Args {
    /// Sends a test mail, and says for each step what happened and what to do. Exit code 1 if a step fails.
    ///
    /// It also reads the SPF and DMARC records of the sender's domain.
    ///
    /// Run it on the machine of a node and as its user, for example before a sale. It needs no running node.
    Check {
        /// Who gets the test mail. Best an address at another provider than the sender's.
        address: String,
        /// The node's configuration file (TOML).
        #[arg(long, value_name = "FILE", env = "USHER_CONFIG")]
        config: Option<PathBuf>,
        /// Overrides a setting, as with `usher start`.
        #[arg(long, value_name = "KEY=VALUE")]
        set: Vec<String>,
    },
}

pub async fn run(args: Args) -> Result<ExitCode, CliError> {
    let Args::Check { address, config, set } = args;
    let config = Layers::from_process(config, set).resolve()?.config;
    let missing = || ConfigError::Field {
        field: "mail",
        reason: "is missing. Set mail.smtp and mail.from (docs/operators/email.md)".to_owned(),
    };
    let opened = config.mail.as_ref().ok_or_else(missing).and_then(smtp);
    let smtp = match opened {
        Ok(smtp) => smtp,
        Err(error) => {
            print_line(&format!("settings    FAILED: {error}"));
            return Ok(ExitCode::FAILURE);
        }
    };
    let (id, message) = test_mail(&config.shop_name, address)?;
    let mut has_failed = false;
    let mut report = |finding: Finding| {
        has_failed |= finding.is_failure;
        let level = if finding.is_failure { "FAILED: " } else { "" };
        let remedy = finding.remedy.as_deref();
        print_line(&line(finding.step, level, &finding.text, remedy));
    };
    smtp.check(&id, &message, &mut report).await;
    for finding in sender_domain::check(&smtp).await {
        let (level, remedy) = match &finding.verdict {
            Verdict::Fine => ("", None),
            Verdict::NotChecked { remedy } => ("not checked: ", Some(remedy.as_str())),
            Verdict::Warning { remedy } => ("warning: ", Some(remedy.as_str())),
        };
        print_line(&line(finding.step, level, &finding.text, remedy));
    }
    Ok(if has_failed {
        ExitCode::FAILURE
    } else {
        ExitCode::SUCCESS
    })
}

/// A test mail and its id.
pub(crate) fn test_mail(shop: &str, to: String) -> Result<(String, Message), CliError> {
    let message = Message {
        to,
        subject: format!("Test mail of {shop}"),
        text: format!(
            "{shop} can send mails.\n\nThis mail was sent by the command `usher mail check` or `usher doctor`. Nothing has to be done.\n"
        ),
        ..Message::default()
    };
    let mut random = [0; 16];
    getrandom::fill(&mut random).map_err(|error| CliError::Failed(format!("no random numbers: {error}")))?;
    Ok((format!("check.{}", text::hex(&random)), message))
}

fn line(step: &str, level: &str, text: &str, remedy: Option<&str>) -> String {
    let remedy = remedy.map_or(String::new(), |remedy| format!(". To do: {remedy}"));
    let text = text.trim_end_matches('.');
    format!("{step:<11} {level}{text}{remedy}")
}

//! The check of the sender's domain, as findings.

use std::sync::Arc;

use server::checks::sender_domain::{self, Verdict};

use super::finding::Finding;
use super::target::Target;

pub async fn check(target: Arc<Target>) -> Vec<Finding> {
    // The check of the mail server reports settings that are missing or wrong.
    let Some(Ok(smtp)) = target.config.mail.as_ref().map(server::providers::smtp) else {
        return Vec::new();
    };
    let finding = |found: sender_domain::Finding| match found.verdict {
        Verdict::Fine => Finding::ok("sender", found.text),
        Verdict::NotChecked { remedy } => Finding::not_checked("sender", found.text, remedy),
        Verdict::Warning { remedy } => Finding::warning("sender", found.text, remedy),
    };
    sender_domain::check(&smtp).await.into_iter().map(finding).collect()
}

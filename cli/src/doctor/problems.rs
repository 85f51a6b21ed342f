//! The running node's list of problems, as findings.

use api_types::alarms::{ProblemSeverity, ShopProblem};
use server::admin::HealthView;

use super::finding::{Finding, Level};

pub const READ_HEALTH: &str = "see `usher cluster status` and docs/operators/node-health.md";

/// Subjects that the doctor also checks by itself, because the node may be stopped.
const ALSO_CHECKED_HERE: [&str; 3] = ["certificate", "clock", "disk"];

pub fn findings(health: &HealthView) -> Vec<Finding> {
    if !health.problems.is_empty() {
        return health.problems.iter().map(finding).collect();
    }
    // A node of the previous release has only these.
    let warnings = health.warnings.iter();
    warnings
        .map(|text| Finding::warning("cluster", text, READ_HEALTH))
        .collect()
}

/// Whether the doctor's own finding adds nothing to those of the node.
pub fn is_listed(own: &Finding, listed: &[Finding]) -> bool {
    let covers = |it: &Finding| it.subject == own.subject && it.level >= own.level;
    ALSO_CHECKED_HERE.contains(&own.subject) && listed.iter().any(covers)
}

fn finding(problem: &ShopProblem) -> Finding {
    let level = match problem.severity {
        _ if problem.kind == "unchecked" => Level::NotChecked,
        ProblemSeverity::Critical => Level::Failed,
        ProblemSeverity::Warning | ProblemSeverity::Risk => Level::Warning,
    };
    let causes: Vec<&str> = problem.causes.iter().map(|it| it.text.as_str()).collect();
    let (title, since) = (&problem.title, &problem.since);
    let text = format!("{title}, since {since}: {}", causes.join("; "));
    Finding::problem(level, subject(&problem.kind), text, &problem.remedy)
}

fn subject(kind: &str) -> &'static str {
    match kind {
        "cannot_sell" | "unchecked" => "node",
        "disk_full" | "disk_low" => "disk",
        "payment_keys" | "payments_unreachable" | "webhook_signatures" | "money_held" => "payments",
        "mail_refused" | "mail_unreachable" => "mail",
        "backup_failing" | "backup_damaged" | "no_second_place" | "backups_unencrypted" => "backups",
        "certificate" => "certificate",
        "clock" => "clock",
        "files_damaged" => "files",
        _ => "cluster",
    }
}

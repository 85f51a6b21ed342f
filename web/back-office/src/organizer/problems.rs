//! `/organizer/problems`: the problems of the shop itself, with their causes and remedies.

use api_types::alarms::{ProblemSeverity, ShopProblem, ShopProblemList, ShopProblemsQuery};
use api_types::client::calls;
use askama::Template;
use catalogue::text;
use locale::format::{LocalTime, fill};
use web::shop::{Failure, Frame, Language, PageResult, Visitor, private_html};

use super::backups;
use crate::texts::{OrganizerTexts, ProblemsTexts};

pub const PATH: &str = "/organizer/problems";

#[derive(Template)]
#[template(path = "organizer/problems.html")]
struct ProblemsPage {
    frame: Frame,
    o: &'static OrganizerTexts,
    p: &'static ProblemsTexts,
    problems: Vec<ShopProblem>,
    zone: String,
}

pub async fn read(visitor: &Visitor) -> Result<ShopProblemList, Failure> {
    let query = ShopProblemsQuery {
        language: Some(visitor.language.code().to_owned()),
    };
    let call = calls::shop_problems().query(&query);
    Ok(visitor.person()?.send(call).await?)
}

pub async fn show(visitor: &Visitor) -> PageResult {
    let p = ProblemsTexts::of(visitor.language);
    let list = read(visitor).await?;
    Ok(private_html(&ProblemsPage {
        frame: visitor.frame(p.title),
        o: OrganizerTexts::of(visitor.language),
        p,
        problems: list.problems,
        zone: list.time_zone.unwrap_or_default(),
    }))
}

/// The sentence about a problem's beginning. An empty `zone` is UTC.
pub fn since(language: Language, problem: &ShopProblem, zone: &str) -> String {
    let at = LocalTime::new(text::parse_time(&problem.since).unwrap_or_default(), zone);
    fill(ProblemsTexts::of(language).since, &[&at.deadline(language)])
}

pub fn is_severe(problem: &ShopProblem) -> bool {
    problem.severity == ProblemSeverity::Critical
}

impl ProblemsPage {
    fn since(&self, problem: &ShopProblem) -> String {
        since(self.frame.language, problem, &self.zone)
    }

    fn node(&self, node: &str) -> String {
        fill(self.p.node, &[node])
    }

    /// The page on which the backups can be moved, if that is a remedy.
    fn backups_path(&self, problem: &ShopProblem) -> Option<&'static str> {
        matches!(problem.kind.as_str(), "no_second_place" | "backup_failing").then_some(backups::PATH)
    }
}

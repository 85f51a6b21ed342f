//! A request for the feed: its filters, its pages, and waiting for new facts.

use std::time::Duration;

use api_types::feed::{EventFactView, FactPage, FactType, FactsQuery};
use api_types::problem::{Code, Problem};
use base::Context;
use base::auth::{ChosenHouse, Rights, Task};
use base::events::parse_event_id;
use base::identity::Caller;
use base::read_model::parse_limit;
use catalogue::feed::FeedLine;
use catalogue::text;
use ledger::EventId;
use people::HouseId;
use sale::events::browse::public_tour_id;

use super::cursor::Cursor;
use super::read::{ReadError, ReadLimits, read};
use super::scope::Scope;
use super::view::{Renderer, fact_type};

/// Facts of all houses that are scanned for one page.
const SCANNED_MAX: usize = 20_000;

/// Below the timeouts of usual proxies.
const WAIT_S_MAX: u8 = 30;

const POLL_INTERVAL: Duration = Duration::from_millis(100);

/// Polls after which the rights of a waiting caller are checked, even without a new fact.
const POLLS_PER_CHECK: u32 = 10;

/// Reads the facts that a request asks for, page after page.
pub struct Reader {
    context: Context,
    rights: Rights,
    chosen: ChosenHouse,
    event: Option<EventId>,
    scope: Scope,
    /// Empty for all.
    types: Vec<&'static str>,
    limit: usize,
    wait: Duration,
    cursor: Cursor,
}

impl Reader {
    /// # Errors
    /// The query is invalid, or the caller may not read its scope.
    pub async fn open(
        context: &Context,
        caller: &Caller,
        chosen: ChosenHouse,
        query: FactsQuery,
    ) -> Result<Self, Problem> {
        let event = query.event_id.as_deref().map(parse_event_id).transpose()?;
        let scope = Scope::of_request(context, caller, chosen, event).await?;
        let wait_s = query.wait.unwrap_or(0);
        if wait_s > WAIT_S_MAX {
            return Err(Problem::new(Code::QUERY_INVALID, format!("0 to {WAIT_S_MAX}")).at("wait"));
        }
        // A client that has no cursor yet gets one at once.
        let (cursor, wait_s) = match query.cursor.as_deref() {
            None => (Cursor::oldest(context), 0),
            Some("now") => (Cursor::newest(context), 0),
            Some(text) => (Cursor::parse(text).ok_or_else(malformed)?, wait_s),
        };
        let types = query.types.iter().flat_map(|types| types.split(','));
        Ok(Self {
            context: context.clone(),
            rights: context.rights(caller),
            chosen,
            event,
            scope,
            types: parse_types(types)?,
            limit: parse_limit(query.limit)?,
            wait: Duration::from_secs(wait_s.into()),
            cursor,
        })
    }

    /// How long a long poll waits for a fact.
    pub fn wait(&self) -> Duration {
        self.wait
    }

    /// Behind all facts that were returned or skipped.
    pub fn cursor(&self) -> &Cursor {
        &self.cursor
    }

    /// The next page, which may be empty. If it fails or is cancelled, the cursor stays.
    ///
    /// # Errors
    /// Those of [`ReadError`] and of [`Renderer::fact_view`].
    pub async fn next_page(&mut self) -> Result<FactPage, Problem> {
        let limits = ReadLimits {
            facts: self.limit,
            scanned: SCANNED_MAX,
        };
        let is_wanted = |_, line: &FeedLine| self.is_wanted(line);
        let batch = Box::pin(read(&self.context, &self.cursor, limits, is_wanted)).await?;
        let (mut renderer, mut facts) = (Renderer::new(&self.context), Vec::new());
        for (group, line) in &batch.lines {
            facts.extend(renderer.fact_view(*group, line).await?);
        }
        for event in facts.iter_mut().filter_map(|it| it.event.as_mut()) {
            self.hide_first_night(event);
        }
        self.cursor = batch.cursor;
        Ok(FactPage {
            facts,
            next: self.cursor.to_string(),
            has_more: batch.has_more,
        })
    }

    /// Waits for the next page that is not empty. If it is cancelled, no fact is lost. `authenticate` returns the
    /// caller, as long as the request's credentials are valid.
    ///
    /// # Errors
    /// Those of [`Self::next_page`], or the caller may no longer read the scope.
    pub async fn next_facts(
        &mut self,
        authenticate: impl Fn() -> Result<Caller, Problem>,
    ) -> Result<FactPage, Problem> {
        loop {
            for _ in 0..POLLS_PER_CHECK {
                if self.cursor.behind(&self.context) > 0 {
                    break;
                }
                tokio::time::sleep(POLL_INTERVAL).await;
            }
            let caller = authenticate()?;
            let scope = Scope::of_request(&self.context, &caller, self.chosen, self.event).await?;
            caller.require(scope == self.scope, "you have left this house")?;
            let page = self.next_page().await?;
            if !page.facts.is_empty() {
                return Ok(page);
            }
            if !page.has_more {
                // The facts of other houses are skipped in batches.
                tokio::time::sleep(POLL_INTERVAL).await;
            }
        }
    }

    /// A tour has the id of its first night, which may be unlisted. A caller without access to that night gets the
    /// tour's public id.
    fn hide_first_night(&self, event: &mut EventFactView) {
        if let Some(tour) = event.tour_id.as_deref().and_then(text::parse_event)
            && let Some(house) = text::parse_id(&event.house_id)
            && !self.rights.may_at(Task::Figures, tour, HouseId(house))
        {
            event.tour_id = Some(public_tour_id(tour));
        }
    }

    fn is_wanted(&self, line: &FeedLine) -> bool {
        let is_listed = |kind| self.types.is_empty() || self.types.contains(&kind);
        fact_type(line).is_some_and(is_listed) && self.scope.contains(&self.context, line)
    }
}

fn parse_types<'a>(names: impl Iterator<Item = &'a str>) -> Result<Vec<&'static str>, Problem> {
    let mut types = Vec::new();
    for name in names {
        let Some(known) = FactType::named(name) else {
            let detail = "types of facts, such as order_paid, separated by commas";
            return Err(Problem::new(Code::QUERY_INVALID, detail).at("types"));
        };
        if !types.contains(&known.name) {
            types.push(known.name);
        }
    }
    Ok(types)
}

fn malformed() -> Problem {
    Problem::new(Code::CURSOR_INVALID, "send `next` of a page, or `now`").at("cursor")
}

impl From<ReadError> for Problem {
    fn from(error: ReadError) -> Self {
        let resumable = |code, resume: &Cursor| {
            let advice = "load the present state again, then continue from the member `cursor`";
            Self::new(code, format!("{error}; {advice}")).with("cursor", resume.to_string())
        };
        match &error {
            ReadError::Foreign => Self::new(Code::CURSOR_FOREIGN, error.to_string()).at("cursor"),
            ReadError::Ahead => Self::new(Code::CURSOR_INVALID, error.to_string()).at("cursor"),
            ReadError::Rewound { resume } => resumable(Code::FEED_REWOUND, resume),
            ReadError::Gone { resume } => resumable(Code::FEED_GONE, resume),
            ReadError::Unavailable => Self::new(Code::NOT_READY, error.to_string()),
        }
    }
}

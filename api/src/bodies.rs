//! Admission of request bodies (ADR 0126). Before a body is read, its sender's right is checked, and its memory is
//! taken from the node's budget. The guard does this for routes, and pages do it for their forms.

use std::time::Duration;

use api_types::bank::STATEMENT_BYTES_MAX;
use api_types::imports::GUEST_FILE_BYTES_MAX;
use api_types::problem::Problem;
use axum::body::{Body, HttpBody};
use axum::extract::Request;
use back_office::body_rights::BodyRight;
use back_office::halls::pictures;
use base::auth::{ChosenHouse, Task};
use base::identity::{Caller, Role};
use base::input::{BODY_BYTES_MAX, FILE_BYTES_MAX};
use base::pools::{BODY_CLAIM_BYTES_MAX, Permit, Tenant};
use bytes::Bytes;
use futures::{StreamExt, stream};
use http::request::Parts;
use tokio::time::timeout;

use crate::{AppState, extract};

/// A body up to this size is not counted: it fits into the buffer that its connection has anyway.
const UNCOUNTED_BYTES_MAX: usize = 8 << 10;

/// How long a body waits for memory. The shipped proxies wait 20 s for an answer.
const BODY_WAIT_MAX: Duration = Duration::from_secs(15);

/// Marks a request that a page sends, within the process or through a front. Its body is in memory, and was counted
/// with the page's form.
#[derive(Clone, Copy)]
pub struct FromPage;

/// Marks a request from a front. It does not wait for memory, because its unread body would hold up all requests of
/// that front.
#[derive(Clone, Copy)]
pub struct FromFront;

/// The limits for the body of a route or a form.
#[derive(Clone, Copy, Debug)]
pub struct BodyRule {
    pub bytes_max: usize,
    /// Bytes of memory for each byte of the body, until the request is answered.
    pub weight: usize,
    pub right: Option<BodyRight>,
}

impl BodyRule {
    /// The rule of most routes. Only larger bodies need a right.
    pub const SMALL: Self = Self {
        bytes_max: BODY_BYTES_MAX,
        weight: 2,
        right: None,
    };

    pub const HALL_PLAN: Self = Self::file(FILE_BYTES_MAX, BodyRight::House(Task::Sale));
    pub const PICTURE: Self = Self::file(pictures::FILE_BYTES_MAX, BodyRight::Member(Task::Sale));
    pub const TICKET_LIST: Self = Self::file(FILE_BYTES_MAX, BodyRight::Event(&[Task::Sale, Task::Doors]));
    pub const ACCESS_LIST: Self = Self::file(FILE_BYTES_MAX, BodyRight::Event(&[Task::Sale]));
    pub const GUEST_LIST: Self = Self::file(GUEST_FILE_BYTES_MAX, BodyRight::Event(&[Task::Orders]));
    pub const STATEMENT: Self = Self::file(STATEMENT_BYTES_MAX, BodyRight::House(Task::Orders));

    const fn file(bytes_max: usize, right: BodyRight) -> Self {
        Self {
            bytes_max,
            weight: 1,
            right: Some(right),
        }
    }

    /// A list of short strings takes eight times its text.
    pub(crate) const fn json(bytes_max: usize, right: BodyRight) -> Self {
        Self {
            weight: 8,
            ..Self::file(bytes_max, right)
        }
    }

    /// The rule with which the guard has admitted a request.
    pub(crate) fn of(request: &Parts) -> Self {
        request.extensions.get().copied().unwrap_or(Self::SMALL)
    }
}

/// `None` for a body in chunks.
fn length(request: &Request) -> Option<u64> {
    extract::announced_length(request.headers()).or_else(|| request.body().size_hint().exact())
}

/// Whether a request can do without [`AppState::admit_body`].
pub(crate) fn is_uncounted(request: &Request) -> bool {
    request.extensions().get::<FromPage>().is_some()
        || length(request).is_some_and(|length| length <= UNCOUNTED_BYTES_MAX as u64)
}

impl AppState {
    /// Returns when the request's body may be read. The permit has to last until the request is answered. `event_id` is
    /// the event in the path, if the rule's right needs one. A body above the rule's size gets no memory, because
    /// reading it fails at once.
    ///
    /// # Errors
    /// The sender lacks the right, or `OVERLOADED` if their share of the budget stays in use.
    pub async fn admit_body(
        &self,
        request: &mut Request,
        rule: BodyRule,
        sender: Option<(Caller, ChosenHouse)>,
        event_id: &str,
    ) -> Result<Option<Permit>, Problem> {
        if is_uncounted(request) {
            return Ok(None);
        }
        if let Some((right, (caller, chosen))) = rule.right.zip(sender) {
            right.require(self.core()?, caller, chosen, event_id).await?;
        }
        let bytes = match length(request) {
            Some(length) if length > rule.bytes_max as u64 => return Ok(None),
            Some(length) => length as usize,
            None if ends_uncounted(request.body_mut()).await? => return Ok(None),
            None => rule.bytes_max,
        };
        let client = self.clients.apparent(request.extensions(), request.headers());
        let tenant = match sender {
            Some((buyer, _)) if buyer.role == Role::Buyer => Tenant::of_buyer(buyer.person),
            Some((caller, chosen)) => self.core()?.tenant_of(&caller, chosen),
            None => Tenant::default().or_client(client),
        };
        let (pool, claim) = (&self.pools.bodies, bytes * rule.weight);
        let claim = claim.min(BODY_CLAIM_BYTES_MAX);
        if request.extensions().get::<FromFront>().is_some() {
            return pool.try_enter(tenant, claim).map(Some);
        }
        let entered = timeout(BODY_WAIT_MAX, pool.enter(tenant, claim)).await;
        entered.unwrap_or_else(|_| Err(pool.refuse())).map(Some)
    }
}

/// Whether a body in chunks is too short to be counted. Reads its beginning, and puts that back.
async fn ends_uncounted(body: &mut Body) -> Result<bool, Problem> {
    let (mut rest, mut read) = (std::mem::take(body).into_data_stream(), Vec::new());
    let reading = async {
        while read.len() <= UNCOUNTED_BYTES_MAX {
            match rest.next().await {
                Some(chunk) => read.extend_from_slice(&chunk.map_err(|_| extract::incomplete())?),
                None => return Ok(true),
            }
        }
        Ok(false)
    };
    let has_ended = extract::within(extract::BODY_TIME_MAX, reading).await?;
    let read = Bytes::from(read);
    *body = if has_ended {
        read.into()
    } else {
        Body::from_stream(stream::iter([Ok(read)]).chain(rest))
    };
    Ok(has_ended)
}

//! Writing and reading the audit log of the changes that organizers and operators make through the HTTP API.

use api_types::problem::Problem;
use catalogue::backend::read_catalogue;
use catalogue::{Actor, AuditEntry, AuditRecord, CatalogueCommand, text};

use crate::context::query::query;
use crate::identity::Caller;
use crate::{Context, rejections};

/// The request's id. The middleware adds it to requests of all roles but buyers.
#[derive(Clone)]
pub struct RequestId(pub String);

/// The caller and the request of a change, for its audit log entry.
#[derive(Clone)]
pub struct AuditContext {
    pub caller: Caller,
    pub request: String,
}

impl AuditContext {
    /// `about` names what is changed: an id, and what else a reader of the audit log needs.
    pub fn entry(&self, context: &Context, action: &str, about: String) -> AuditEntry {
        AuditEntry {
            id: context.random_id(),
            actor: context.actor(&self.caller),
            request: self.request.clone(),
            action: action.to_owned(),
            about,
        }
    }
}

impl Context {
    /// The caller as the audit log names it.
    pub fn actor(&self, caller: &Caller) -> Actor {
        let role = caller.role.name().to_owned();
        match caller.key {
            None => Actor::Person {
                id: caller.person.0,
                role,
            },
            Some(id) => {
                let record = self.backend.api_key(id);
                let name = record.map_or(String::new(), |record| record.name);
                Actor::Key { id, name, role }
            }
        }
    }

    /// Records a change that is made outside the catalogue. The catalogue records its own changes.
    pub async fn add_audit_entry(&self, entry: AuditEntry) -> Result<(), Problem> {
        let deadline = self.config.limits.deadline;
        let added = self
            .backend
            .propose_catalogue(entry, CatalogueCommand::AddAuditEntry, deadline);
        let outcome = added.await?.outcome;
        outcome.map(drop).map_err(rejections::catalogue)
    }
}

/// The result of [`audit_records`].
pub struct AuditRecords {
    /// Oldest first.
    pub records: Vec<AuditRecord>,
    /// Why records that have left the state may be missing.
    pub failure: Option<Problem>,
}

impl AuditRecords {
    /// The records, for a decision that depends on whether there is one.
    ///
    /// # Errors
    /// None was found, but the read model, which does not answer, may have one.
    pub fn or_failure(self) -> Result<Vec<AuditRecord>, Problem> {
        match self.failure {
            Some(failure) if self.records.is_empty() => Err(failure),
            _ => Ok(self.records),
        }
    }
}

/// The audit records whose details contain an id. With `action`, only those of that kind. The newest are found without
/// the read model, so that the box office can go on while it does not answer.
pub async fn audit_records(context: &Context, id: u128, action: Option<&'static str>) -> AuditRecords {
    let (mut records, is_complete) = read_catalogue(&*context.backend, |catalogue| {
        let log = catalogue.audit_log();
        let is_complete = log.records().next().is_none_or(|it| it.number == 1);
        (log.about(&text::id(id)), is_complete)
    });
    records.retain(|record| action.is_none_or(|action| record.entry.action == action));
    let mut failure = None;
    if !is_complete {
        match query(context, move |history| history.audit_records(id, action)).await {
            Ok(indexed) => records.extend(indexed),
            Err(problem) => failure = Some(problem),
        }
    }
    records.sort_by_key(|record| record.number);
    records.dedup_by_key(|record| record.number);
    AuditRecords { records, failure }
}

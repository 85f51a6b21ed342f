//! The list of people whose data was erased, kept outside of backups.
//!
//! A backup contains the data of everyone who had not been erased when it was taken. A restore therefore applies the newest
//! list, so that the restored cluster does not have data that a person has had erased.

use std::path::Path;

use ledger::{BuyerId, Timestamp};
use people::PeopleCommand;
use server::admin::ErasedView;

use super::BackupError;
use super::cluster_state::ClusterState;
use crate::admin_client::AdminClient;

/// People in one command, which may have 1 MiB.
const PER_COMMAND_MAX: usize = 10_000;

pub struct ErasedPeople(Vec<ErasedView>);

impl ErasedPeople {
    /// The present list of a running cluster.
    pub async fn fetch(admin: &str) -> Result<Self, BackupError> {
        let client = AdminClient::new(admin)?;
        Ok(Self(client.get_json("/admin/erased").await?))
    }

    /// Reads a list that [`Self::write`] wrote. `none` is an empty one.
    pub fn read(path: &Path) -> Result<Self, BackupError> {
        if path == Path::new("none") {
            return Ok(Self(Vec::new()));
        }
        let text = std::fs::read(path).map_err(BackupError::file(path))?;
        serde_json::from_slice(&text).map(Self).map_err(|error| {
            BackupError::Invalid(format!(
                "{}: this is not a list from `usher backup erased`: {error}",
                path.display()
            ))
        })
    }

    /// Replaces the file at `path` in one step.
    pub fn write(&self, path: &Path) -> Result<(), BackupError> {
        let text = serde_json::to_vec_pretty(&self.0).expect("a list of texts");
        let new = super::restore::with_suffix(path, "new");
        std::fs::write(&new, text).map_err(BackupError::file(&new))?;
        std::fs::rename(&new, path).map_err(BackupError::file(path))
    }

    /// Everyone in any of the lists, with their latest erasure.
    pub(super) fn union(lists: Vec<Self>) -> Self {
        let mut all: Vec<ErasedView> = lists.into_iter().flat_map(|list| list.0).collect();
        all.sort_by(|a, b| (&a.person_id, &b.erased_at).cmp(&(&b.person_id, &a.erased_at)));
        all.dedup_by(|a, b| a.person_id == b.person_id);
        Self(all)
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Erases these people in a state that was read from a backup.
    pub(super) fn apply(&self, state: &mut ClusterState) -> Result<(), BackupError> {
        let erased = self.0.iter().map(|view| {
            let person = catalogue::text::parse_id(&view.person_id).map(BuyerId);
            person.zip(catalogue::text::parse_time(&view.erased_at))
        });
        let erased: Option<Vec<(BuyerId, Timestamp)>> = erased.collect();
        let erased = erased.ok_or_else(|| {
            BackupError::Invalid("the list of erased people has an invalid entry".to_owned())
        })?;
        for erased in erased.chunks(PER_COMMAND_MAX) {
            let command = PeopleCommand::EraseAgain {
                erased: erased.to_vec(),
            };
            state.append(catalogue::codec::encode_people_command(None, &command))?;
        }
        Ok(())
    }
}

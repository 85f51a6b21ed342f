//! Recognizes the data of `usher try`, so that no other command runs it. Its orders are invented, and anybody can sign
//! in as its organizer.

use std::path::Path;

use server::config::Config;
use uuid::Uuid;

use crate::CliError;

/// The file that marks the directory of a trial. It contains the cluster id.
pub const FILE: &str = "usher-trial";
/// The first half of every trial's cluster id, which also marks copies and backups of its data.
const ID_PREFIX: u64 = 0x7472_6961_6c00_8000;

const ADVICE: &str = "which only `usher try` can run. A real shop begins with an empty directory";

pub fn new_cluster_id() -> Uuid {
    let (_, random) = ops::entropy::random_uuid().as_u64_pair();
    Uuid::from_u64_pair(ID_PREFIX, random)
}

/// Refuses the directory of a trial, and the directories in it.
pub fn refuse_directory(dir: &Path) -> Result<(), CliError> {
    let mut candidates = dir.ancestors().take(2);
    match candidates.find(|dir| dir.join(FILE).exists()) {
        Some(trial) => Err(CliError::Invalid(format!(
            "{} is the directory of a trial, {ADVICE}",
            trial.display()
        ))),
        None => Ok(()),
    }
}

/// Refuses settings that would run a trial's data, or a cluster that is restored from it.
pub fn refuse_settings(config: &Config) -> Result<(), CliError> {
    refuse_directory(&config.data_dir)?;
    let ids = [config.cluster_id, config.origin_cluster_id()];
    match ids.iter().find(|id| id.as_u64_pair().0 == ID_PREFIX) {
        Some(id) => Err(CliError::Invalid(format!("the cluster {id} is a trial, {ADVICE}"))),
        None => Ok(()),
    }
}

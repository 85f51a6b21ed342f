//! Erasures and withdrawals of access that a recovery repeats, because the surviving log may lack them.

use people::secrets::PeopleSecrets;
use server::config::Config;

use super::cluster_state::ClusterState;
use super::repository::{erased_file, grants_file, read_lists};
use super::{BackupError, ErasedPeople, Grants, scheduled};

#[derive(Default)]
pub struct Withdrawals {
    pub erased: Vec<ErasedPeople>,
    grants: Vec<Grants>,
}

impl Withdrawals {
    /// The lists that the cluster's newest scheduled backup has saved. Empty without scheduled backups.
    pub async fn saved(config: &Config) -> Result<Self, BackupError> {
        if config.backup.place().is_none() {
            return Ok(Self::default());
        }
        let (root, transfer) = scheduled::open(&config.backup)?;
        let files = root.list().await?.files;
        let present = |name: String| Vec::from_iter(files.contains(&name).then_some(name));
        let (lineage, cluster) = (config.origin_cluster_id(), config.cluster_id);
        let erased = present(erased_file(lineage, cluster));
        let grants = present(grants_file(lineage, cluster));
        Ok(Self {
            erased: read_lists(&root, &erased, &transfer, ErasedPeople::read).await?,
            grants: read_lists(&root, &grants, &transfer, Grants::read).await?,
        })
    }

    pub(crate) fn apply(&self, state: &mut ClusterState, secrets: &PeopleSecrets) -> Result<(), BackupError> {
        Grants::apply_later(&self.grants, state)?;
        self.erased.iter().try_for_each(|list| list.apply(state, secrets))
    }
}

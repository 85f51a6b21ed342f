//! The cluster's version on this node: [`survey`] finds the newest version that every node supports, [`Raise`] brings
//! old data to the oldest one that this release serves, and [`VersionRecorder`] keeps older releases from starting on
//! this node's data. See [`catalogue::version`].

mod data_directory;
mod raise;
#[cfg(not(madsim))]
mod single_node;
mod survey;

pub use data_directory::VersionRecorder;
pub use raise::Raise;
pub(crate) use raise::{register_metric, shard_waits};
#[cfg(not(madsim))]
pub(crate) use single_node::finish_if_alone;
pub use survey::{NodeRelease, Survey, survey, survey_within};

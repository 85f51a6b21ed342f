//! The cluster's version on this node: [`survey`] finds the newest version that every node supports, and
//! [`VersionRecorder`] keeps older releases from starting on this node's data. See [`catalogue::version`].

mod data_directory;
mod survey;

pub use data_directory::VersionRecorder;
pub use survey::{NodeRelease, Survey, survey, survey_within};

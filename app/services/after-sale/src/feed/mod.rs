//! The feed for programs outside the cluster (P12, ADR 0091): cursors, reading all groups with one cursor, and
//! rendering.

mod booking;
mod cursor;
mod followers;
mod read;
mod reader;
mod scope;
mod view;

pub use booking::booking_view;
pub use cursor::{ClusterMark, Cursor};
pub use followers::{Follower, Followers};
pub use read::{Batch, ReadError, ReadLimits, check_cluster, read};
pub use reader::Reader;
pub use scope::Scope;
pub(crate) use scope::owner;
pub use view::{Renderer, fact_type, sale_name};

//! Events: their creation, changes, views and sales.

mod about;
mod amount;
mod archive;
mod areas;
mod browse;
mod change;
mod counts;
mod doors;
mod in_hall;
mod postpone;
mod public;
mod refunds;
mod request;
mod sale;
mod seats;
mod translate;

pub use self::about::*;
pub use self::amount::*;
pub use self::archive::*;
pub use self::areas::*;
pub use self::browse::*;
pub use self::change::*;
pub use self::counts::*;
pub use self::doors::*;
pub use self::in_hall::*;
pub use self::postpone::*;
pub use self::public::*;
pub use self::refunds::*;
pub use self::request::*;
pub use self::sale::*;
pub use self::seats::*;

//! Authorization and the audit log. The API's route table says which roles may call which routes, and `rights` what
//! their callers may do for which house.

pub mod audit;
pub mod issue;
pub mod rights;

pub use audit::{AuditContext, RequestId};
pub use rights::{ChosenHouse, Rights, Task};

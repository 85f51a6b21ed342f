//! Uploaded lists and their preview (ADR 0114).
//!
//! | module | contents |
//! |---|---|
//! | `tickets` | the page that imports tickets of another system |
//! | `upload` | a form that carries its file and the corrections from one request to the next |
//! | `mapping` | fields for the sheet, the columns, the statuses and the questions |
//! | `findings` | translations of notes, questions and faults |

pub(super) mod findings;
pub(super) mod mapping;
pub(super) mod tickets;
pub(super) mod upload;

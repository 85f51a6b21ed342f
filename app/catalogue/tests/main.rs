//! Tests of the catalogue. One program, because each takes seconds to build.

mod changed_bytes;
mod closings;
mod documents;
mod drafts;
mod events;
mod every_command;
mod golden;
mod houses;
mod members;
mod model;
mod operators;
mod plan;
mod scanners;
mod shares;
mod versions;

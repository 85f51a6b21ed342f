//! Tests of the encoding. One program, because each takes seconds to build.

mod decisions;
mod every_command;
mod examples;
mod golden;
mod round_trip;
mod sequences;
mod snapshot;

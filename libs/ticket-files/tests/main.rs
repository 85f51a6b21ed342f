//! Tests of the written files. One program, because each takes seconds to build.

mod calendar;
mod pdf;

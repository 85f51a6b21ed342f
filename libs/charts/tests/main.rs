//! Tests of hall plans. One program, because each takes seconds to build.

mod files;
mod formats;
mod halls;
mod map;
mod ways;

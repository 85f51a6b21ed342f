//! Tests of both wallets. One program, because each takes seconds to build.

mod apple;
mod google;
mod types;

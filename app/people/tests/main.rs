//! Tests of the people's store. One program, because each takes seconds to build.

mod every_command;
mod houses;
mod shares;
mod sign_in;
mod standby;

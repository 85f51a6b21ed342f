//! Parts of the commands of `usher`.

mod backup;
mod backup_problems;
mod cert;
mod completions;
mod debug_bundle;
mod demo;
mod dev;
mod domain_addresses;
mod key;
mod setup_link;
mod systemd;
mod top;
mod upgrade;
mod verify_draw;

//! The default of `--admin` in a shell that has read the `operator.env` of a shop.
//!
//! That file names the shop's settings, and the address is taken from them, so it stays right when the operator changes
//! `admin`.

use std::path::PathBuf;

use clap::Command;

use crate::serve::local_node::admin_address;
use crate::serve::shop_of;

/// Without such a shop, or if its settings cannot be read, the commands keep their own default.
pub fn of_shop(command: Command) -> Command {
    let file = std::env::var_os("USHER_CONFIG").map(PathBuf::from);
    match shop_of(file.as_deref()).and_then(|dir| dir.load_settings().ok()) {
        Some(config) => set(command, admin_address(&config).leak()),
        None => command,
    }
}

fn set(command: Command, address: &'static str) -> Command {
    let command = command.mut_args(|arg| {
        // A flag without a default has another meaning if it is left out.
        if arg.get_long() == Some("admin") && !arg.get_default_values().is_empty() {
            arg.default_value(address)
        } else {
            arg
        }
    });
    command.mut_subcommands(|command| set(command, address))
}

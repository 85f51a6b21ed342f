//! The option `--outgoing-proxy` of the commands that call a shop over the internet.

use super::CliError;

#[derive(Clone, Debug, clap::Args)]
pub struct OutgoingProxy {
    /// Connect to the shop through the proxy in HTTPS_PROXY, HTTP_PROXY or ALL_PROXY, unless NO_PROXY lists it.
    #[arg(long)]
    outgoing_proxy: bool,
}

impl OutgoingProxy {
    /// Applies the option to the whole process.
    pub fn apply(&self) -> Result<(), CliError> {
        if self.outgoing_proxy {
            service_client::use_proxy_variables().map_err(CliError::Invalid)
        } else {
            Ok(())
        }
    }
}

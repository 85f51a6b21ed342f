//! The sender for whom a wrong promo code counts on a public route.

use base::clients::Sender;
use base::identity::Caller;
use http::request::Parts;
use sale::vouchers::tries::CodeTries;

use crate::AppState;

pub(crate) fn code_tries(state: &AppState, caller: Option<&Caller>, parts: &Parts) -> CodeTries {
    if let Some(caller) = caller {
        return CodeTries::of(caller);
    }
    let client = state.clients.apparent(&parts.extensions, &parts.headers);
    let peer = state.clients.unlisted_peer(&parts.extensions);
    CodeTries {
        sender: client.map(Sender::Network),
        connection: peer.map(Sender::Connection),
    }
}

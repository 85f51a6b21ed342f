//! The encrypted email address in a sign-in link.
//!
//! An attacker who forwards the link from their own email would sign the recipients in to the wrong account: tickets that they buy then
//! belong to the sender. A browser that has not asked for the code therefore shows whose account it is. The address is
//! encrypted together with the sign-in, so that it cannot be replaced.

use base::SaleContext;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use people::SignInId;
use people::secrets::Purpose;

pub(crate) fn seal_link(context: &SaleContext, sign_in: SignInId, address: &str) -> String {
    let plain = [&sign_in.0.to_be_bytes(), address.as_bytes()].concat();
    let secrets = &context.config.people;
    URL_SAFE_NO_PAD.encode(secrets.seal(Purpose::Link, context.random_bytes(), &plain))
}

/// The address to which the link with this sign-in was sent; `None` if `sealed` does not belong to it.
pub fn address_in_link(context: &SaleContext, sign_in: SignInId, sealed: &str) -> Option<String> {
    let sealed = URL_SAFE_NO_PAD.decode(sealed).ok()?;
    let plain = context.config.people.open(Purpose::Link, &sealed)?;
    let address = plain.strip_prefix(&sign_in.0.to_be_bytes())?;
    String::from_utf8(address.to_vec()).ok()
}

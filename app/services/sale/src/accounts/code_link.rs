//! The encrypted email address in a sign-in link, which lets the shop show whose account the link opens.
//!
//! An attacker could forward their own sign-in link to a victim. The victim would be signed in to the attacker's
//! account, and any tickets that the victim buys would belong to the attacker. The shop therefore shows the account's
//! email address if the link is opened in a browser that did not request it. The address is encrypted together with the
//! id of the sign-in, so that the attacker cannot replace the address.

use base::SaleContext;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use people::SignInId;
use people::secrets::{PeopleSecrets, Purpose};

pub(crate) fn seal_link(secrets: &PeopleSecrets, nonce: [u8; 12], sign_in: SignInId, address: &str) -> String {
    let plain = [&sign_in.0.to_be_bytes(), address.as_bytes()].concat();
    URL_SAFE_NO_PAD.encode(secrets.seal(Purpose::Link, nonce, &plain))
}

/// Decrypts the email address in a sign-in link, which is the address to which the link was sent. `sealed` is the
/// encrypted address. Returns `None` if `sealed` is invalid, or was created for a different sign-in than `sign_in`.
pub fn address_in_link(context: &SaleContext, sign_in: SignInId, sealed: &str) -> Option<String> {
    let sealed = URL_SAFE_NO_PAD.decode(sealed).ok()?;
    let plain = context.config.people.open(Purpose::Link, &sealed)?;
    let address = plain.strip_prefix(&sign_in.0.to_be_bytes())?;
    String::from_utf8(address.to_vec()).ok()
}

//! The encrypted email address in a sign-in link.
//!
//! Somebody who sends the link from their own mail to others would get them into the wrong account: tickets that they buy then
//! belong to the sender. A browser that has not asked for the code therefore shows whose account it is. The address is
//! encrypted together with the sign-in, so that it cannot be replaced.

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use people::SignInId;
use people::secrets::Purpose;

use crate::Context;

impl Context {
    pub(crate) fn seal_link(&self, sign_in: SignInId, address: &str) -> String {
        let plain = [&sign_in.0.to_be_bytes(), address.as_bytes()].concat();
        let secrets = &self.config.people;
        URL_SAFE_NO_PAD.encode(secrets.seal(Purpose::Link, self.random_bytes(), &plain))
    }

    /// The address to which the link with this sign-in was sent; `None` if `sealed` does not belong to it.
    pub fn address_in_link(&self, sign_in: SignInId, sealed: &str) -> Option<String> {
        let sealed = URL_SAFE_NO_PAD.decode(sealed).ok()?;
        let plain = self.config.people.open(Purpose::Link, &sealed)?;
        let address = plain.strip_prefix(&sign_in.0.to_be_bytes())?;
        String::from_utf8(address.to_vec()).ok()
    }
}

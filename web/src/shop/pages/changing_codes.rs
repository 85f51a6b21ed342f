//! Rotating ticket codes: scripts draw them anew (`web/assets/shop/changing-code.js`), and without scripts the
//! whole page is loaded again.

use after_sale::wallet::signing::apple_wallet;
use api_types::events::EventView;
use api_types::tickets::ChangingCode;
use base::keys::one_time::{CodeSecret, PERIOD_S};
use catalogue::text;
use ledger::Timestamp;

use crate::shop::{Frame, Language, Shop};
use crate::texts::ChangingTexts;

/// The digits behind a ticket's code at a time.
pub fn digits(code: &ChangingCode, at: Timestamp) -> String {
    let secret = text::parse_hex(&code.secret).and_then(|secret| secret.try_into().ok());
    secret.map_or(String::new(), |secret| CodeSecret(secret).digits(at))
}

fn has_changing_codes(event: &EventView) -> bool {
    event.about.changing_codes == Some(true)
}

/// Explanation of changing codes; empty if they do not change.
pub fn explanation(language: Language, event: &EventView) -> &'static str {
    if has_changing_codes(event) {
        ChangingTexts::of(language).changes
    } else {
        ""
    }
}

pub fn refreshed(frame: Frame, event: &EventView) -> Frame {
    if has_changing_codes(event) {
        frame.refreshed_without_scripts(PERIOD_S as u32)
    } else {
        frame
    }
}

/// Apple Wallet cannot show codes that change.
pub fn has_apple_wallet(shop: &Shop, event: &EventView) -> bool {
    apple_wallet(&shop.state).is_some() && !has_changing_codes(event)
}

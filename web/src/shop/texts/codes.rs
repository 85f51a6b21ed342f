//! Texts about codes of vouchers.

use api_types::problem::Code;

use crate::texts::CodeTexts;

impl CodeTexts {
    /// Why a code is not accepted; `None` for other refusals.
    pub fn refusal(&self, code: Option<Code>) -> Option<&'static str> {
        match code? {
            Code::VOUCHER_UNKNOWN => Some(self.unknown),
            Code::VOUCHER_TRIES_MAX => Some(self.too_many),
            Code::VOUCHER_OVER => Some(self.over),
            Code::VOUCHER_USED_UP => Some(self.used_up),
            Code::VOUCHER_NOT_FOR_SEATS => Some(self.not_here),
            Code::VOUCHER_NEEDED => Some(self.needed),
            _ => None,
        }
    }
}

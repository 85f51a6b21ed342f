//! Disputes. A payment can have several, also with the same amount. Each action fails if the state of the dispute does
//! not allow it.

use crate::{Account, State};

/// A dispute: its chargeback can be reversed and made a second time, and the second one can be reversed too.
#[derive(Clone, Debug)]
pub struct Chargeback {
    /// The PSP reference, which is the same in all stages of the dispute.
    pub reference: String,
    pub value: u64,
    pub is_reversed: bool,
    pub is_second: bool,
}

impl Account {
    /// Opens the payment's first dispute. After the reversal of its latest one, this is the second chargeback, which
    /// has the amount of the first.
    pub fn charge_back(&mut self, payment: &str, amount: u64) -> Result<(), String> {
        let at = self.position(payment)?;
        match self.payments[at].chargebacks.last().cloned() {
            None => self.open_dispute(payment, amount).map(drop),
            Some(latest) => self.charge_back_again(&latest.reference),
        }
    }

    /// Reverses the payment's latest chargeback that is in force.
    pub fn reverse_chargeback(&mut self, payment: &str) -> Result<(), String> {
        let at = self.position(payment)?;
        let mut disputes = self.payments[at].chargebacks.iter();
        let lost = disputes.rfind(|it| !it.is_reversed).cloned();
        self.reverse_dispute(&lost.ok_or("no chargeback can be defended")?.reference)
    }

    /// A bank charges an amount back, whatever was refunded or charged back before. Returns the PSP reference of the
    /// new dispute.
    pub fn open_dispute(&mut self, payment: &str, amount: u64) -> Result<String, String> {
        let (at, reference) = (self.position(payment)?, self.new_reference());
        let known = &mut self.payments[at];
        if known.state != State::Captured || !(1..=known.value).contains(&amount) {
            return Err("the amount is not captured".to_owned());
        }
        known.chargebacks.push(Chargeback {
            reference: reference.clone(),
            value: amount,
            is_reversed: false,
            is_second: false,
        });
        self.positions.insert(reference.clone(), at);
        self.announce_dispute(&reference, "CHARGEBACK", "Chargeback")?;
        Ok(reference)
    }

    /// Reverses the first or second chargeback of a dispute. Only an arbitration reverses a second one.
    pub fn reverse_dispute(&mut self, dispute: &str) -> Result<(), String> {
        let (_, known) = self.dispute_mut(dispute)?;
        if std::mem::replace(&mut known.is_reversed, true) {
            return Err("the chargeback is reversed".to_owned());
        }
        let code = if known.is_second {
            "PREARBITRATION_WON"
        } else {
            "CHARGEBACK_REVERSED"
        };
        self.announce_dispute(dispute, code, "ChargebackReversed")
    }

    /// The second chargeback of a dispute.
    pub fn charge_back_again(&mut self, dispute: &str) -> Result<(), String> {
        let (_, known) = self.dispute_mut(dispute)?;
        if !known.is_reversed || known.is_second {
            return Err("only a reversed first chargeback has a second one".to_owned());
        }
        (known.is_reversed, known.is_second) = (false, true);
        self.announce_dispute(dispute, "SECOND_CHARGEBACK", "SecondChargeback")
    }

    /// A dispute, and the position of its payment.
    fn dispute_mut(&mut self, dispute: &str) -> Result<(usize, &mut Chargeback), String> {
        let at = self.position_of_part(dispute)?;
        let mut disputes = self.payments[at].chargebacks.iter_mut();
        let known = disputes.find(|it| it.reference == dispute);
        Ok((at, known.ok_or("no such dispute")?))
    }

    /// The report always names the dispute. After the first chargeback, a webhook does so only with
    /// `names_reversed_disputes`, and otherwise has the payment's reference as its `pspReference`.
    fn announce_dispute(&mut self, dispute: &str, code: &'static str, kind: &str) -> Result<(), String> {
        let (at, &mut Chargeback { value, .. }) = self.dispute_mut(dispute)?;
        let mut event = self.bank_event(at, code).because("Other Fraud");
        event.value = value;
        if code == "CHARGEBACK" || self.names_reversed_disputes {
            event = event.about(dispute, &self.payments[at].merchant_reference, value);
        }
        self.book(at, kind, dispute, "", value);
        self.emit(at, event);
        Ok(())
    }
}

//! Weights of the risk signals in a house's fraud review. The back office's services detect the signals.

/// What an order can show. Some signs speak for the buyer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ReviewSign {
    /// Several accounts have paid with one card.
    SharedCard,
    /// Several accounts have e-mail addresses that were made after one pattern, one private domain, or one name.
    AddressPattern,
    /// Many tickets belong to other people now.
    PassedOn,
    /// Several accounts of one group have chosen seats at the same time.
    AtOnce,
    /// Tickets for many coming events.
    ManyEvents,
    /// Several payments were refused.
    RefusedPayments,
    /// Paid sooner than most people can.
    Fast,
    /// As many tickets as a person may have.
    ManyTickets,
    /// Speaks for the buyer: has come to an earlier event.
    CameBefore,
    /// Speaks for the buyer: has had tickets for a long time.
    Regular,
}

impl ReviewSign {
    pub const ALL: [Self; 10] = [
        Self::SharedCard,
        Self::AddressPattern,
        Self::PassedOn,
        Self::AtOnce,
        Self::ManyEvents,
        Self::RefusedPayments,
        Self::Fast,
        Self::ManyTickets,
        Self::CameBefore,
        Self::Regular,
    ];

    /// Whether the sign lowers the score.
    pub fn speaks_for_buyer(self) -> bool {
        matches!(self, Self::CameBefore | Self::Regular)
    }
}

/// What a house has chosen in place of the defaults.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReviewRules {
    /// Orders with this score, of 100, are listed.
    pub threshold: u8,
    /// A sign that is missing here does not count.
    pub weights: Vec<ReviewWeight>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReviewWeight {
    pub sign: ReviewSign,
    /// Of 100. Signs that speak for the buyer subtract them.
    pub points: u8,
}

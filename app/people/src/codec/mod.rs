//! Declarations of how the store's types are written as Protobuf, in logs and snapshots: see [`proto::wire`].

mod commands;
mod frozen;
mod snapshot;

pub use commands::{decode_command, decode_outcome, encode_command, encode_outcome};
pub use frozen::FrozenPeople;
use proto::wire::Wire;
use proto::{DecodeError, messages, newtypes, numbers};
pub use snapshot::{parts, restore, restore_from, save};

use crate::owners::Store;
use crate::{
    AccountKind, BankRecord, CodePriority, Consent, HouseId, HouseRole, LetterId, Note, Passkey, PrintedTicket,
    QueuedCode, Reminder, Revocation, Roles, SessionId, SignInId, StandbyOffer, StandbyResult, StandbyRules,
    StandbyWish, WalletDeviceId,
};

newtypes!(
    SessionId(u128),
    SignInId(u128),
    LetterId(u128),
    HouseId(u128),
    WalletDeviceId(u128)
);

numbers! {
    AccountKind { Unclaimed = 1, SignedIn = 2, ProviderStaff = 3 }
    CodePriority { Ordinary = 1, Last = 2 }
    HouseRole { Everything = 1, Sale = 2, BoxOffice = 3, Gate = 4, Numbers = 5, Cashier = 14 }
    StandbyResult { Held = 1, Refused = 2, Over = 3, Bought = 4 }
    Store {
        Customers = 1, Answers = 2, InvoiceAddresses = 3, OrderFiles = 4, OrderReviews = 5, Reminders = 6, WalletPasses = 7, Mails = 8,
        Letters = 9, LetterMails = 10, StandbyEntries = 11, BankRecords = 12, Consents = 13,
    }
}

messages! {
    Passkey = Passkey { id, public_key, name, created_at: created_at_ms }
    StandbyWish = StandbyWish { count, is_together: together, is_accessible: accessible, sections }
    StandbyOffer = StandbyOffer { order, until: until_ms, is_announced: announced }
    StandbyRules = StandbyRules { offer_ms, closes_before_ms, is_closed: closed }
    Note = OrderNote { id, author, content, at: at_ms }
    QueuedCode = QueuedCode { sign_in, priority }
    PrintedTicket = PrintedTicket { ticket, revision }
    BankRecord = BankRecord { house, id, revision, content, party, person, order, until: until_ms }
    Consent = NewsConsent { house, person, at: at_ms, wording }
    Revocation = ConsentRevocation { house, person, at: at_ms }
    Reminder = Reminder { at: at_ms, person, order }
}

impl Wire<u32> for Roles {
    fn encode(&self) -> u32 {
        self.bits().into()
    }

    fn decode(wire: u32, field: &'static str) -> Result<Self, DecodeError> {
        let roles = Self::from_bits(Wire::decode(wire, field)?);
        roles.ok_or(DecodeError::Range(field))
    }
}

/// A list of exactly its size, in a `Box` or an `Arc`.
mod slice {
    use proto::DecodeError;
    use proto::wire::Wire;

    pub fn encode<T: Clone, W>(items: &[T]) -> W
    where
        Vec<T>: Wire<W>,
    {
        items.to_vec().encode()
    }

    pub fn decode<T, W, S>(wire: W, field: &'static str) -> Result<S, DecodeError>
    where
        Vec<T>: Wire<W>,
        S: std::ops::Deref<Target = [T]> + From<Vec<T>>,
    {
        Vec::decode(wire, field).map(S::from)
    }
}

/// See [`crate::SignIn::session`].
mod id_bytes {
    use proto::wire::Wire;
    use proto::{DecodeError, v1};

    pub fn encode(id: &Option<[u8; 16]>) -> Option<v1::Id> {
        id.map(u128::from_be_bytes).encode()
    }

    pub fn decode(wire: Option<v1::Id>, field: &'static str) -> Result<Option<[u8; 16]>, DecodeError> {
        Ok(Option::<u128>::decode(wire, field)?.map(u128::to_be_bytes))
    }
}

/// 0 stands for a member who was removed.
mod house_role {
    use proto::DecodeError;
    use proto::wire::Wire;

    use crate::HouseRole;

    pub fn encode(role: &Option<HouseRole>) -> u32 {
        role.as_ref().map_or(0, HouseRole::encode)
    }

    pub fn decode(wire: u32, field: &'static str) -> Result<Option<HouseRole>, DecodeError> {
        let known = Some(wire).filter(|wire| *wire != 0);
        known.map(|wire| Wire::decode(wire, field)).transpose()
    }
}

/// A person's role in a session. 0 stands for a buyer.
mod session_role {
    use proto::DecodeError;
    use proto::wire::Wire;

    use crate::StaffRole;

    pub fn encode(role: &Option<StaffRole>) -> u32 {
        role.map_or(0, |role| role.number().into())
    }

    pub fn decode(wire: u32, field: &'static str) -> Result<Option<StaffRole>, DecodeError> {
        if wire == 0 {
            return Ok(None);
        }
        let role = StaffRole::from_number(Wire::decode(wire, field)?);
        role.map(Some).ok_or(DecodeError::Missing(field))
    }
}

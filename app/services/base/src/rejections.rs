//! Conversion of rejections of the ledger, the catalogue and the people's store to problems. The matches are
//! exhaustive, so every new rejection needs a code to compile.

use api_types::problem::{Code, FieldCause, Problem};
use catalogue::{CatalogueRejection, text};
use ledger::command::CloseReason;
use ledger::{Rejection, Timestamp};
use people::PeopleRejection;

fn code(rejection: Rejection) -> Code {
    match rejection {
        Rejection::Malformed => Code::INTERNAL,
        Rejection::EventUnknown => Code::EVENT_UNKNOWN,
        Rejection::EventExistsWithDifferentContent | Rejection::OrderExistsWithDifferentContent => {
            Code::IDEMPOTENCY_KEY_REUSED
        }
        Rejection::EventInvalid | Rejection::TextTooLong => Code::FIELD_INVALID,
        Rejection::QueueNone => Code::QUEUE_NONE,
        Rejection::QueueClosed => Code::QUEUE_CLOSED,
        Rejection::QueueFull => Code::QUEUE_FULL,
        Rejection::SaleNotOpen => Code::SALE_NOT_OPEN,
        Rejection::SalePaused => Code::SALE_PAUSED,
        Rejection::SaleClosed => Code::SALE_CLOSED,
        Rejection::Busy | Rejection::Overloaded | Rejection::DeliveryGap { .. } => Code::OVERLOADED,
        Rejection::WrongShard | Rejection::OrderUnknown | Rejection::OrderNotOfBuyer | Rejection::LegUnknown => {
            Code::ORDER_UNKNOWN
        }
        Rejection::OrderInvalid => Code::ORDER_INVALID,
        Rejection::SectionUnknown { .. } => Code::SECTION_UNKNOWN,
        Rejection::SeatUnknown { .. } => Code::SEAT_UNKNOWN,
        Rejection::OrderSeatsMax { .. } => Code::TOO_MANY_SEATS,
        Rejection::PassRequired => Code::PASS_REQUIRED,
        Rejection::PassExpired => Code::PASS_EXPIRED,
        Rejection::PassSpent => Code::PASS_SPENT,
        Rejection::BuyerSeatsMax { .. } => Code::ALLOWANCE_EXCEEDED,
        Rejection::OrderClosed {
            why: CloseReason::Expired,
        }
        | Rejection::HoldExpired => Code::HOLD_EXPIRED,
        Rejection::OrderClosed {
            why: CloseReason::Declined,
        }
        | Rejection::PaymentAttemptsMax => Code::PAYMENT_DECLINED,
        Rejection::OrderClosed { .. } | Rejection::LegEnded => Code::ORDER_OVER,
        Rejection::OrderNotHeldYet => Code::ORDER_NOT_HELD_YET,
        Rejection::OrderInPayment => Code::ORDER_IN_PAYMENT,
        Rejection::PaymentStale => Code::PAYMENT_STALE,
        Rejection::RefundImpossible => Code::NOT_PAID,
        Rejection::SeatNotAvailable { .. } => Code::SEAT_TAKEN,
        Rejection::NotEnoughSeats { .. } => Code::NOT_ENOUGH_SEATS,
        Rejection::VersionOld | Rejection::SealStale => Code::VERSION_CONFLICT,
        Rejection::EventSealed | Rejection::OrderMayBeArchived | Rejection::Repairing => Code::NOT_READY,
        Rejection::EventInUse => Code::EVENT_IN_USE,
        Rejection::TicketUnknown => Code::TICKET_UNKNOWN,
        Rejection::UnpaidOrdersMax { .. } => Code::TOO_MANY_UNPAID,
        Rejection::InstrumentSeatsMax { .. } => Code::CARD_LIMIT_EXCEEDED,
        Rejection::PriceChanged { .. } => Code::PRICE_CHANGED,
        Rejection::RefundNotFailed => Code::REFUND_NOT_FAILED,
        Rejection::AmountTooHigh { .. } => Code::AMOUNT_TOO_HIGH,
        Rejection::PaymentDisputed => Code::PAYMENT_DISPUTED,
        Rejection::PaymentSuspended => Code::PAYMENT_SUSPENDED,
        Rejection::RefundsMax => Code::FIELD_INVALID,
        Rejection::AreaNotOnSale { .. } => Code::AREA_NOT_ON_SALE,
        Rejection::BankTransferUnavailable | Rejection::BankTransferSeatsMax { .. } => Code::BANK_TRANSFER_UNAVAILABLE,
        Rejection::OrderAwaitsTransfer => Code::ORDER_AWAITS_TRANSFER,
        Rejection::NothingOwed => Code::NOTHING_OWED,
        Rejection::DoorsMax => Code::DOORS_MAX,
        Rejection::ImportedTicketsMax => Code::IMPORTED_TICKETS_MAX,
        Rejection::VoucherUnknown => Code::VOUCHER_UNKNOWN,
        Rejection::VoucherOver => Code::VOUCHER_OVER,
        Rejection::VoucherUsedUp { .. } => Code::VOUCHER_USED_UP,
        Rejection::VoucherNotForSeats => Code::VOUCHER_NOT_FOR_SEATS,
        Rejection::VoucherNeeded => Code::VOUCHER_NEEDED,
        Rejection::TicketUsed => Code::TICKET_USED,
        Rejection::TicketNotOfHolder => Code::TICKET_PASSED_ON,
        Rejection::TicketPersonal => Code::TICKET_PERSONAL,
        Rejection::TicketOffered => Code::TICKET_OFFERED,
        Rejection::OfferEnded => Code::OFFER_ENDED,
        Rejection::ReturnsEnded => Code::RETURNS_ENDED,
        Rejection::TicketBeingBought => Code::TICKET_BEING_BOUGHT,
        Rejection::RosterOpen | Rejection::BeaconRoundEarly => Code::NOT_DRAWN_YET,
        Rejection::RosterClosed => Code::ROSTER_CLOSED,
        Rejection::ExemptionsFull => Code::EXEMPTIONS_MAX,
        Rejection::DrawNotLost => Code::DRAW_NOT_LOST,
        Rejection::DrawRosterDiffers | Rejection::DrawRoundDiffers => Code::DRAW_DIFFERS,
        Rejection::BeaconRoundWrong { .. } | Rejection::BeaconSignatureWrong => Code::BEACON_VALUE_WRONG,
    }
}

pub fn unknown_event() -> Problem {
    Problem::new(Code::EVENT_UNKNOWN, "no such event")
}

/// The problem has the rejection's details as extension members.
pub fn problem(rejection: Rejection) -> Problem {
    let problem = Problem::new(code(rejection), rejection.to_string());
    match rejection {
        Rejection::OrderNotHeldYet | Rejection::OrderInPayment => problem.retry_after_s(1),
        Rejection::RosterOpen | Rejection::BeaconRoundEarly => problem.retry_after_s(1),
        Rejection::EventSealed | Rejection::OrderMayBeArchived => problem.retry_after_s(1),
        Rejection::BeaconRoundWrong { expected } => problem.with("round", expected),
        Rejection::DrawRosterDiffers => problem.at("root"),
        Rejection::DrawRoundDiffers => problem.at("round"),
        Rejection::BuyerSeatsMax { left } | Rejection::InstrumentSeatsMax { left } => problem.with("left", left),
        Rejection::UnpaidOrdersMax { until } => problem.with("until", text::time(until)),
        Rejection::OrderSeatsMax { max } => problem.with("max", max),
        Rejection::AmountTooHigh { max } => problem.with("max", max.0),
        Rejection::NotEnoughSeats { left } | Rejection::VoucherUsedUp { left } => problem.with("left", left),
        Rejection::PaymentAttemptsMax
        | Rejection::OrderClosed {
            why: CloseReason::Declined,
        } => problem.with("attempts_left", 0),
        Rejection::BankTransferUnavailable => problem.with("reason", "order"),
        Rejection::BankTransferSeatsMax { .. } => problem.with("reason", "limit"),
        Rejection::RefundsMax => problem.with("reason", "too_many_refunds"),
        Rejection::OrderClosed { why } => problem.with("reason", reason(why)),
        _ => problem,
    }
}

/// Values of the member `reason`. Clients depend on them: they never change.
fn reason(why: CloseReason) -> &'static str {
    match why {
        CloseReason::Refused => "refused",
        CloseReason::Cancelled => "cancelled",
        CloseReason::Expired => "expired",
        CloseReason::Declined => "declined",
        CloseReason::PaymentCancelled => "payment_cancelled",
        CloseReason::LegLost => "hold_lost",
        CloseReason::CaptureRefused => "capture_refused",
    }
}

pub fn catalogue(rejection: CatalogueRejection) -> Problem {
    let code = match rejection {
        CatalogueRejection::Malformed
        | CatalogueRejection::ShardsAreFixed { .. }
        | CatalogueRejection::OriginClusterIsFixed => Code::INTERNAL,
        CatalogueRejection::NoShards | CatalogueRejection::VersionTooLow { .. } => Code::NOT_READY,
        CatalogueRejection::EventExistsWithDifferentContent => Code::IDEMPOTENCY_KEY_REUSED,
        CatalogueRejection::EventInvalid => Code::FIELD_INVALID,
        CatalogueRejection::DateExists => {
            return Problem::invalid("about.starts_at", FieldCause::DateExists);
        }
        CatalogueRejection::SlugTaken => return Problem::invalid("slug", FieldCause::SlugTaken),
        CatalogueRejection::TranslationsMax => {
            return Problem::field("about.translations", rejection.to_string());
        }
        CatalogueRejection::EventUnknown => Code::EVENT_UNKNOWN,
        CatalogueRejection::VersionConflict { .. } => Code::VERSION_CONFLICT,
        CatalogueRejection::IdempotencyKeyReused => Code::IDEMPOTENCY_KEY_REUSED,
        CatalogueRejection::EventsMax
        | CatalogueRejection::HouseShareMax
        | CatalogueRejection::OrganizerSeatsMax { .. }
        | CatalogueRejection::ClusterSeatsMax { .. }
        | CatalogueRejection::ClusterSectionsMax { .. } => Code::EVENTS_MAX,
        CatalogueRejection::EventSeatsMax { .. } | CatalogueRejection::DocumentInvalid => Code::FIELD_INVALID,
        CatalogueRejection::DocumentsMax => Code::DOCUMENTS_MAX,
        CatalogueRejection::DocumentInUse => Code::DOCUMENT_IN_USE,
        CatalogueRejection::DocumentUnknown => Code::DOCUMENT_UNKNOWN,
        CatalogueRejection::DraftUnknown => Code::DRAFT_UNKNOWN,
        CatalogueRejection::DraftConflict { .. } => Code::DRAFT_CHANGED,
        CatalogueRejection::DraftTooLarge => Code::BODY_TOO_LARGE,
        CatalogueRejection::DraftsMax => Code::DRAFTS_MAX,
        CatalogueRejection::HouseConflict { .. } => Code::HOUSE_CHANGED,
        CatalogueRejection::HouseTooLarge => Code::BODY_TOO_LARGE,
        CatalogueRejection::HousesMax => Code::HOUSES_MAX,
        CatalogueRejection::ClosingConflict => Code::TAKINGS_CHANGED,
        CatalogueRejection::ClosingsMax => Code::CLOSINGS_MAX,
        CatalogueRejection::ClosingTooLarge => Code::FIELD_INVALID,
        CatalogueRejection::SubscriptionUnknown => Code::WEBHOOK_UNKNOWN,
        CatalogueRejection::SubscriptionInvalid => Code::FIELD_INVALID,
        CatalogueRejection::SubscriptionConflict => Code::WEBHOOK_CHANGED,
        CatalogueRejection::SubscriptionsMax => Code::WEBHOOKS_MAX,
        CatalogueRejection::QueuedMessagesMax => Code::WEBHOOK_MESSAGES_MAX,
        CatalogueRejection::InboxMax => Code::OVERLOADED,
        CatalogueRejection::EventWasDeleted => Code::IDEMPOTENCY_KEY_REUSED,
        CatalogueRejection::EventOnSale => Code::EVENT_IN_USE,
        CatalogueRejection::EventArchived => Code::EVENT_ARCHIVED,
        CatalogueRejection::EventInTransit | CatalogueRejection::EventNotInstalled | CatalogueRejection::SealStale => {
            Code::NOT_READY
        }
        CatalogueRejection::ScannersMax | CatalogueRejection::KeysMax => Code::SCANNERS_MAX,
        // Only routes of the operators' listener (`server/src/admin/`) change nodes and keys.
        CatalogueRejection::NodeInvalid
        | CatalogueRejection::NodeIdTaken
        | CatalogueRejection::NodeWasRemoved
        | CatalogueRejection::AddressTaken { .. }
        | CatalogueRejection::NodesMax
        | CatalogueRejection::NodeUnknown
        | CatalogueRejection::SettingsInvalid
        | CatalogueRejection::RoleDiffers
        | CatalogueRejection::ShardsBeingAdded
        | CatalogueRejection::NodeTooOld { .. }
        | CatalogueRejection::NotPlaced
        | CatalogueRejection::RepairInvalid
        | CatalogueRejection::TooFewNodes { .. }
        | CatalogueRejection::NodeIsLeaving
        | CatalogueRejection::NotDrained
        | CatalogueRejection::PlacementConflict { .. }
        | CatalogueRejection::PlacementInvalid
        | CatalogueRejection::KeyInvalid
        | CatalogueRejection::KeyIdTaken
        | CatalogueRejection::KeyUnknown => Code::INTERNAL,
    };
    Problem::new(code, rejection.to_string())
}

/// The state machine accepted a command with a receipt of another command.
pub fn unexpected_acceptance() -> Problem {
    Problem::new(Code::INTERNAL, "unexpected receipt of a command")
}

/// `now` is the cluster's time, for the seconds until a retry.
pub fn people(rejection: PeopleRejection, now: Timestamp) -> Problem {
    let code = match rejection {
        PeopleRejection::TooManyCodes { .. } => Code::TOO_MANY_CODES,
        PeopleRejection::CodeWrong { .. } => Code::CODE_WRONG,
        PeopleRejection::SignInOver => Code::CODE_EXPIRED,
        PeopleRejection::RoleNotGranted => Code::FORBIDDEN,
        PeopleRejection::PasskeyRequired => Code::PASSKEY_REQUIRED,
        PeopleRejection::PasskeysMax => Code::PASSKEYS_MAX,
        PeopleRejection::PasskeyRemoved | PeopleRejection::ChallengeUsed => Code::PASSKEY_INVALID,
        PeopleRejection::PersonUnknown => Code::PERSON_UNKNOWN,
        PeopleRejection::TooLarge => Code::FIELD_INVALID,
        PeopleRejection::Full => Code::OVERLOADED,
        PeopleRejection::MemberKnown => Code::MEMBER_KNOWN,
        PeopleRejection::MemberUnknown => Code::MEMBER_UNKNOWN,
        PeopleRejection::MemberChanged => Code::MEMBER_CHANGED,
        PeopleRejection::LastMember => Code::LAST_MEMBER,
        PeopleRejection::MembersMax => Code::MEMBERS_MAX,
        PeopleRejection::TooManyInvitations { .. } => Code::TOO_MANY_INVITATIONS,
        PeopleRejection::StandbyClosed => Code::STANDBY_CLOSED,
        PeopleRejection::StandbyOffered => Code::STANDBY_OFFERED,
        PeopleRejection::StandbyChanged
        | PeopleRejection::InvoiceAddressChanged
        | PeopleRejection::AnswersChanged
        | PeopleRejection::ConsentRevoked => Code::VERSION_CONFLICT,
        PeopleRejection::StandbyMax => Code::STANDBY_MAX,
        PeopleRejection::BankRecordChanged => Code::BANK_ENTRY_CHANGED,
        PeopleRejection::NotesMax => Code::NOTES_MAX,
        PeopleRejection::VersionTooLow { .. } => Code::NOT_READY,
    };
    let problem = Problem::new(code, rejection.to_string());
    match rejection {
        PeopleRejection::TooManyCodes { retry_at } | PeopleRejection::TooManyInvitations { retry_at } => {
            let seconds = retry_at.since_ms(now).div_ceil(1_000);
            problem.retry_after_s(u32::try_from(seconds).unwrap_or(u32::MAX))
        }
        PeopleRejection::CodeWrong { tries_left } => problem.with("attempts_left", tries_left),
        _ => problem,
    }
}

//! Texts for refusals of the API and of the pages: the first sentence says what happened, the second what it means for
//! the seats or the money.

use std::borrow::Cow;

use api_types::problem::Code;
use locale::Language;
use locale::format::fill;

use crate::texts::{BankTransferTexts, CodeTexts, ErrorTexts, TourTexts};

#[derive(Clone, Debug)]
pub struct ProblemText {
    pub title: &'static str,
    pub explanation: Cow<'static, str>,
}

impl ProblemText {
    pub fn new(title: &'static str, explanation: impl Into<Cow<'static, str>>) -> Self {
        Self {
            title,
            explanation: explanation.into(),
        }
    }
}

/// A problem that the pages detect themselves. The API has no code for it.
#[derive(Clone, Copy, Debug)]
pub enum PageProblem {
    EmailInvalid,
    EmailSeveral,
    EmailSpace,
    EmailLetter(char),
    ProviderUnavailable,
    /// The identity provider has refused the sign-in, or its answer is out of date.
    ProviderRefused,
    AddressNotVerified,
    /// A page of another site has sent the form.
    ForeignForm,
}

/// The text for a code of the API. `None`, and codes without a text of their own, read like an internal error.
#[rustfmt::skip] // one code a line
pub fn problem_text(language: Language, code: impl Into<Option<Code>>) -> ProblemText {
    let (t, r) = (ErrorTexts::of(language), TourTexts::of(language));
    match code.into().unwrap_or(Code::INTERNAL) {
        Code::NOT_FOUND | Code::EVENT_UNKNOWN | Code::ORDER_UNKNOWN | Code::TICKET_UNKNOWN => ProblemText::new(t.not_found, t.not_found_more),
        Code::EVENT_ARCHIVED => ProblemText::new(t.event_archived, t.event_archived_more),
        Code::EVENT_IN_USE => ProblemText::new(t.event_in_use, t.event_in_use_more),
        Code::EVENTS_MAX => ProblemText::new(t.events_max, t.events_max_more),
        Code::WEBHOOK_UNKNOWN => ProblemText::new(t.webhook_unknown, t.webhook_unknown_more),
        Code::TICKET_USED => ProblemText::new(t.ticket_used, t.ticket_used_more),
        Code::TICKETS_LATER => ProblemText::new(t.tickets_later, t.tickets_later_more),
        Code::TICKET_PASSED_ON => ProblemText::new(t.ticket_passed_on, t.ticket_passed_on_more),
        Code::NAME_LOCKED => ProblemText::new(t.name_locked, t.name_locked_more),
        Code::NAME_IN_USE => ProblemText::new(t.name_in_use, t.name_in_use_more),
        Code::TICKET_PRINTED => ProblemText::new(t.ticket_printed, t.ticket_printed_more),
        Code::TICKET_PERSONAL => ProblemText::new(t.ticket_personal, t.ticket_personal_more),
        Code::TICKET_OFFERED => ProblemText::new(t.ticket_offered, t.ticket_offered_more),
        Code::OFFER_ENDED => ProblemText::new(t.offer_ended, t.offer_ended_more),
        Code::RETURNS_ENDED => ProblemText::new(t.returns_ended, t.returns_ended_more),
        Code::TICKET_BEING_BOUGHT => ProblemText::new(t.ticket_being_bought, t.ticket_being_bought_more),
        Code::AMOUNT_TOO_HIGH => ProblemText::new(t.amount_too_high, t.amount_too_high_more),
        Code::PAYMENT_SUSPENDED => ProblemText::new(t.payment_suspended, t.payment_suspended_more),
        Code::PAYMENT_DISPUTED => ProblemText::new(t.payment_disputed, t.payment_disputed_more),
        Code::PAYMENT_PROVIDER_UNAVAILABLE => ProblemText::new(t.payment_provider_unavailable, t.payment_provider_unavailable_more),
        Code::NOTHING_OWED => ProblemText::new(t.nothing_owed, t.nothing_owed_more),
        Code::ORDER_IN_PAYMENT => ProblemText::new(t.order_in_payment, t.order_in_payment_more),
        Code::IDEMPOTENCY_KEY_REUSED => ProblemText::new(t.idempotency_key_reused, t.idempotency_key_reused_more),
        Code::QUEUE_FULL => ProblemText::new(t.queue_full, t.queue_full_more),
        Code::MAILBOX_JOINED => ProblemText::new(t.mailbox_joined, t.mailbox_joined_more),
        Code::OVERLOADED | Code::CLIENT_LIMIT_EXCEEDED | Code::RATE_LIMITED => ProblemText::new(t.overloaded, t.overloaded_more),
        Code::NO_LEADER | Code::NO_REPLICA | Code::ORDER_NOT_HELD_YET | Code::NOT_READY | Code::DISK_FULL => ProblemText::new(t.no_leader, t.no_leader_more),
        Code::SHOP_CLOSED => ProblemText::new(t.shop_closed, t.shop_closed_more),
        Code::OUTCOME_UNKNOWN => ProblemText::new(t.outcome_unknown, t.outcome_unknown_more),
        Code::ROLE_MISSING => ProblemText::new(t.role_missing, t.role_missing_more),
        Code::HOUSE_UNKNOWN => ProblemText::new(t.house_unknown, t.house_unknown_more),
        Code::SEAT_TAKEN => ProblemText::new(t.seat_taken, t.seat_taken_more),
        Code::NOT_ENOUGH_SEATS => ProblemText::new(t.not_enough_seats, t.not_enough_seats_more),
        Code::AREA_NOT_ON_SALE => ProblemText::new(t.area_not_on_sale, t.area_not_on_sale_more),
        Code::EXTRA_NEEDS_TICKET => ProblemText::new(t.extra_needs_ticket, t.extra_needs_ticket_more),
        Code::EXTRAS_REMAIN => ProblemText::new(t.extras_remain, t.extras_remain_more),
        Code::ADULT_NEEDED => ProblemText::new(t.adult_needed, t.adult_needed_more),
        Code::TOO_MANY_SEATS => ProblemText::new(t.too_many_seats, t.too_many_seats_more),
        Code::ALLOWANCE_EXCEEDED => ProblemText::new(t.allowance_exceeded, t.allowance_exceeded_more),
        Code::SINGLE_SEAT_LEFT => ProblemText::new(t.single_seat_left, t.single_seat_left_more),
        Code::ORDER_NOT_REPLACEABLE => ProblemText::new(t.order_not_replaceable, t.order_not_replaceable_more),
        Code::ORDER_AWAITS_TRANSFER => ProblemText::new(t.order_not_replaceable, BankTransferTexts::of(language).fixed),
        Code::TOO_MANY_UNPAID => ProblemText::new(t.too_many_unpaid, t.too_many_unpaid_more),
        Code::CARD_LIMIT_EXCEEDED => ProblemText::new(t.card_limit_exceeded, t.card_limit_exceeded_more),
        Code::SALE_NOT_OPEN => ProblemText::new(t.sale_not_open, t.sale_not_open_more),
        Code::SALE_PAUSED => ProblemText::new(t.sale_paused, t.sale_paused_more),
        Code::SALE_CLOSED | Code::QUEUE_CLOSED => ProblemText::new(t.sale_closed, t.sale_closed_more),
        Code::HOLD_EXPIRED | Code::ORDER_OVER => ProblemText::new(t.hold_expired, t.hold_expired_more),
        Code::PAYMENT_DECLINED => ProblemText::new(t.payment_declined, t.payment_declined_more),
        Code::AMOUNT_NOT_PAYABLE => ProblemText::new(t.amount_not_payable, t.amount_not_payable_more),
        Code::PASS_EXPIRED | Code::PASS_SPENT => ProblemText::new(t.pass_expired, t.pass_expired_more),
        Code::PHASE_CODE_REQUIRED => ProblemText::new(r.code_required, r.code_required_more),
        Code::PHASE_CODE_UNKNOWN => ProblemText::new(r.code_unknown, r.code_unknown_more),
        Code::PHASE_CODE_USED => ProblemText::new(r.code_used, r.code_used_more),
        Code::PHASE_CODE_OF_OTHER_PHASE => ProblemText::new(r.code_of_other_phase, r.code_of_other_phase_more),
        Code::NOT_ON_LIST => ProblemText::new(r.not_on_list, r.not_on_list_more),
        Code::PHASE_SHARE_SOLD => ProblemText::new(r.share_sold, r.share_sold_more),
        Code::NOT_SELECTED => ProblemText::new(r.not_selected, r.not_selected_more),
        Code::SEAT_UNKNOWN | Code::SECTION_UNKNOWN | Code::ORDER_INVALID => ProblemText::new(t.seat_unknown, t.seat_unknown_more),
        Code::CODE_WRONG => ProblemText::new(t.code_wrong, t.code_wrong_more),
        Code::CODE_EXPIRED => ProblemText::new(t.code_expired, t.code_expired_more),
        Code::TOO_MANY_CODES => ProblemText::new(t.too_many_codes, t.too_many_codes_more),
        Code::PASSKEY_INVALID => ProblemText::new(t.passkey_invalid, t.passkey_invalid_more),
        Code::PASSKEY_REQUIRED => ProblemText::new(t.passkey_required, t.passkey_required_more),
        Code::WALLET_UNAVAILABLE => ProblemText::new(t.wallet_unavailable, t.wallet_unavailable_more),
        Code::SIGN_IN_UNAVAILABLE => ProblemText::new(t.sign_in_unavailable, t.sign_in_unavailable_more),
        Code::BODY_INVALID => ProblemText::new(t.body_invalid, t.body_invalid_more),
        Code::ANSWERS_MISSING => ProblemText::new(t.answers_missing, t.answers_missing_more),
        Code::VOUCHER_USED_UP => ProblemText::new(t.voucher_used_up, t.voucher_more),
        code => match CodeTexts::of(language).refusal(Some(code)) {
            Some(why) => ProblemText::new(why, t.voucher_more),
            None => ProblemText::new(t.internal, t.internal_more),
        },
    }
}

impl PageProblem {
    #[rustfmt::skip] // one problem a line
    pub fn text(self, language: Language) -> ProblemText {
        let t = ErrorTexts::of(language);
        match self {
            Self::EmailInvalid => ProblemText::new(t.email_invalid, t.email_invalid_more),
            Self::EmailSeveral => ProblemText::new(t.email_several, t.email_several_more),
            Self::EmailSpace => ProblemText::new(t.email_space, t.email_space_more),
            Self::EmailLetter(character) => ProblemText::new(t.email_letter, fill(t.email_letter_more, &[&character.to_string()])),
            Self::ProviderUnavailable => ProblemText::new(t.provider_unavailable, t.provider_unavailable_more),
            Self::ProviderRefused => ProblemText::new(t.provider_refused, t.provider_refused_more),
            Self::AddressNotVerified => ProblemText::new(t.address_not_verified, t.address_not_verified_more),
            Self::ForeignForm => ProblemText::new(t.foreign_form, t.foreign_form_more),
        }
    }
}

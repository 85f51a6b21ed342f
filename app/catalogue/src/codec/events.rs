use proto::wire::unless_default;
use proto::{messages, newtypes, numbers, oneof};

use crate::blocks::NamedBlock;
use crate::imported::ImportedPlaces;
use crate::{
    AccessFile, AreaDetails, BankAccount, ChangeDetails, ClosedSum, Closing, CorrectEvent, Day, DocumentFile,
    DocumentFormat, DocumentId, DoorRules, Draft, DraftId, EarlierLogo, EventDetails, EventRecord, Fee, House,
    InvoiceFacts, InvoicedArea, KeyBinding, ListKind, MemberCheck, PhaseAccess, Piece, ProductionId, Question,
    QuestionKind, ReturnDeadline, ReviewRules, ReviewSign, ReviewWeight, RoomMessage, Seller, Tax, TaxRate, TicketType,
    Tier,
};
use crate::{EarlierFacts, TranslatedText, Translation};

newtypes!(DocumentId(u128), DraftId(u128), ProductionId(u128));

numbers! {
    DocumentFormat { HallPlan = 1, Jpeg = 2, Png = 3, Webp = 4, Unknown = 5, AccessList = 6 }
    ListKind { Codes = 1, MemberNumbers = 2, Emails = 3 }
    MemberCheck { Email = 1, Surname = 2, Postcode = 3 }
    QuestionKind { Name = 1, Text = 2, Choice = 3, Consent = 4, Date = 5 }
    ReviewSign {
        SharedCard = 1, AddressPattern = 2, PassedOn = 3, AtOnce = 4, ManyEvents = 5, RefusedPayments = 6, Fast = 7, ManyTickets = 8,
        CameBefore = 9, Regular = 10,
    }
}

oneof! { PhaseAccess = phase_access::Kind in PhaseAccess {
    SharedCode(0),
    GeneratedCodes { key, count },
    List { kind, key, files },
}}

messages! {
    EventRecord = EventRecord {
        plan, name, venue, section_names, organizer, created_at: created_at_ms,
        details as unless_default, request_hash: asked,
    }
    EventDetails = EventDetails {
        chart, picture, starts_at: starts_at_ms, previous_starts_at: previous_starts_at_ms,
        ends_at: ends_at_ms, sale_ends_at: sale_ends_at_ms,
        doors_at: doors_at_ms, time_zone, town, address, description, seller, age_min, refund_rules,
        translations, ticket_types, changed, re_entry, doors, no_single_seats, is_unlisted, slugs,
        previous_name, previous_place, previous_doors_at: previous_doors_at_ms, questions,
        tax, invoiced_before, shop_name, after_sale as unless_default, changing_codes,
        returns_end_at: returns_end_at_ms, returns_end_with_doors, earlier_deadlines, production, access,
        areas, days, blocks, change_reason, cancel_reason, delays_general_sale, imported, earlier_facts, has_reminder,
        has_resale_protection, room_message,
    }
    RoomMessage = RoomMessage { text, posted_at: posted_at_ms }
    EarlierFacts = EarlierFacts { until: until_ms, name, place, starts_at: starts_at_ms, doors_at: doors_at_ms, time_zone, days }
    ImportedPlaces = ImportedPlaces { section, seats, count, deducted }
    NamedBlock = NamedBlock { name, sections, release_at: release_at_ms }
    AreaDetails = AreaDetails {
        name, description, kind, audience, opens_at: opens_at_ms, ends_at: ends_at_ms, capacity, days, tiers, retired_tiers,
        needs_ticket, order_max, tax_rate,
    }
    TranslatedText = TranslatedText { original, translations }
    Translation = Translation { language, text }
    Tier = Tier { section, name, quantity, until: until_ms }
    Day = Day { name, starts_at: starts_at_ms, ends_at: ends_at_ms, capacity }
    InvoicedArea = InvoicedArea { days, tax_rate, starts_at: starts_at_ms }
    AccessFile = AccessFile { document, entries, uploaded_at: uploaded_at_ms, check }
    ReturnDeadline = ReturnDeadline { until: until_ms, allows_returns, end: end_ms }
    TicketType = TicketType { name, is_companion, is_retired, is_named_later, excluded, needs_adult }
    Question = Question { id, kind, text, options, is_optional, is_per_order, areas, ticket_types }
    Tax = Tax { seller, rates, fee }
    Seller = Seller { name, address, postcode, town, country, vat_id, tax_number, phone, email }
    TaxRate = TaxRate { basis_points, exemption }
    Fee = Fee { amount, rate }
    InvoiceFacts = InvoiceFacts { name, place, starts_at: starts_at_ms, time_zone, seller, tax, areas }
    DoorRules = DoorRules { name, sections, from: from_ms, until: until_ms, is_exclusive }
    ChangeDetails = ChangeDetails { event, expected, name, venue, details, is_announced }
    CorrectEvent = CorrectEvent { change, rules, sections }
    KeyBinding = KeyBinding { caller, key, request, at: at_ms }
    DocumentFile = DocumentFile { size, format, name, width, height }
    Piece = Piece { document, size, offset, bytes: content, owner }
    // The message also has the id of the house.
    House = House {
        revision, name, logo, colour, imprint, privacy, terms, contact, translations, sender, reply_to, bank_details, review,
        refuses_old_codes, tax, earlier_logos, bank_account, tracking_links, email_text, logo_colour, declines_tax,
    }
    BankAccount = BankAccount { holder, iban, bic }
    EarlierLogo = EarlierLogo { until: until_ms, logo }
    ReviewRules = ReviewRules { threshold, weights }
    ReviewWeight = ReviewWeight { sign, points }
    // The message also has the house and the number.
    Closing = Closing { id, clerk, at: at_ms, currency, opening, sums, content }
    ClosedSum = ClosedSum { way, taken, returned, payments, counted }
    // The message also has the id of the draft.
    Draft = Draft { organizer, revision, changed_at: changed_at_ms, body }
}

//! Routes of orders, online and at the box office.

rows! { orders_rows:
    /// Reserves seats: specific ones, general admission, or the best available.
    ///
    /// At an event with areas, `best_available` takes the cheapest open tier of a public ticket. Tickets that
    /// `replaces` keeps also keep their tier if it has ended meanwhile, and the order then keeps its deadline. These
    /// refusals concern areas:
    ///
    /// - `TOO_MANY_SEATS` with `area`: more of an extra than its `max_per_order`.
    /// - `ALLOWANCE_EXCEEDED` with `area`: an order without a ticket would exceed that maximum together with the
    ///   buyer's other unpaid orders.
    /// - `EXTRA_NEEDS_TICKET`: no ticket is in the order, and the buyer holds no paid one. It is checked again at the
    ///   payment.
    /// - `ADULT_NEEDED`: it is also checked for ticket types, payments, transfers, returns, resale, moves and
    ///   exchanges.
    ///
    /// With `replaces`, the new order keeps the answers for the whole order, and those of tickets with the same seat,
    /// or the same product and ticket type. If both orders cannot be held at once and released seats return with a
    /// delay, the answer is `ORDER_NOT_REPLACEABLE`: release the old order first. Buyers and clerks also get it for a
    /// reservation with complimentary tickets, a pro forma invoice or more than 16 tickets in one section. The last
    /// does not apply to a hold of less than 15 minutes.
    reserve(): POST "/api/v1/seats/reserve", json reserve::ReserveRequest -> 201 reserve::ReserveAnswer {
        access: BUYERS, load: Reserve, scope: Live, domain: Service, key: Ledger, body: SMALL,
        sale: sale::holds::reserve,
    }
    /// Releases the seats of an unpaid order. Repeating it changes nothing.
    order_cancel(id): DELETE "/api/v1/orders/{id}/hold" -> 200 orders::OrderStatusAnswer {
        access: BUYERS, load: NeverShed, scope: Order, domain: Order, key: Unbound, body: SMALL,
        sale: sale::holds::order_cancel,
    }
    /// Finds orders of the house in `Usher-House`, or of all the caller's houses.
    ///
    /// The text can be the beginnings of words in the name or email address of the buyer or of a transfer's recipient;
    /// the order's number or id; a seat, such as `F 12` or `Stalls 3 12`; or a ticket code, typed or scanned. Orders
    /// that ended unpaid are left out. A role with only `counter` finds orders by their number, without name and email
    /// address.
    orders_find(): GET "/api/v1/organizer/orders" query office::FindQuery -> 200 office::FoundOrders {
        access: ORGANIZERS "`customers`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: handlers::office::orders_find(caller, house, query),
    }
    /// Reserves seats as the box office. Limits per buyer, the waiting room and the state of the sale do not apply.
    ///
    /// The box office gets an area's present tier, whichever of its sections it names. It ignores `audience`, the
    /// area's sale period, `needs_ticket` and `max_per_order`, but does not sell closed areas.
    ///
    /// With `replaces`, the same tickets keep their types and prices. The promo code stays, unless the earlier order
    /// has an email address that the new one lacks.
    office_reserve(): POST "/api/v1/organizer/orders", json office::OfficeRequest -> 201 orders::OrderView {
        access: ORGANIZERS "`counter`", load: Reserve, scope: Live, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::office::counter::reserve(caller, audit, key, json),
    }
    /// Records the payment of a reserved order, and issues its tickets. If another payment has paid the order or is
    /// paying it, the answer is `ORDER_IN_PAYMENT`. Complimentary tickets require the right `orders`.
    office_pay(id): POST "/api/v1/organizer/orders/{id}/pay", json office::OfficePayRequest -> 200 orders::PayAnswer {
        access: ORGANIZERS "`counter`", load: Pay, scope: Order, domain: Absent, key: Bound, body: SMALL,
        response: handlers::office::office_pay(caller, audit, id, json),
        openapi: [also(202, "The payment is being processed, or the buyer has to confirm it")],
    }
    /// Releases the seats of an unpaid reservation of the box office. Holds of online buyers expire automatically.
    /// Repeating it changes nothing.
    office_release(id): DELETE "/api/v1/organizer/orders/{id}" -> 200 orders::OrderStatusAnswer {
        access: ORGANIZERS "`counter`", load: NeverShed, scope: Order, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::office::release::release(caller, audit, id),
    }
    /// Changes the seats or types of tickets, or exchanges them for another date. Their codes change, and the buyer
    /// gets an email with the old and the new seats.
    ///
    /// To keep a seat, name it again. Send the request with `check` first: the price difference is `after` less
    /// `before`. Then send `after` as `price`, or no `price` to charge no difference.
    ///
    /// An exchange needs an event with the same organizer and currency. The same request by the same caller is a
    /// repetition, and returns the same `order_id`. The feed reports a refund of the old tickets and a sale of the new
    /// ones.
    order_move(id): POST "/api/v1/organizer/orders/{id}/move" query after_sale::MoveQuery, json after_sale::MoveRequest -> 200 after_sale::MoveAnswer {
        access: ORGANIZERS "`orders`", load: NeverShed, scope: Order, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::reseating::moves::create(caller, audit, id, query, json),
    }
    /// The terms on which buyers of an event can pay by bank transfer.
    bank_transfer_terms(id): GET "/api/v1/events/{id}/bank-transfer" -> 200 bank_transfer::TransferTermsView {
        access: ORGANIZERS "`sale`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::bank_transfer::show(caller, id),
    }
    /// Offers bank transfer at an event's checkout, or changes its terms. The house needs a `bank_account`.
    bank_transfer_terms_set(id): POST "/api/v1/events/{id}/bank-transfer" query versions::VersionQuery, json bank_transfer::TransferTerms -> 200 bank_transfer::TransferTermsView {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::events::bank_transfer::set(caller, audit, id, query, json),
    }
    /// Ends the offer. Orders that wait for a transfer keep their deadlines.
    bank_transfer_terms_remove(id): DELETE "/api/v1/events/{id}/bank-transfer" -> 200 bank_transfer::TransferTermsView {
        access: ORGANIZERS "`sale`", load: NeverShed, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::events::bank_transfer::remove(caller, audit, id),
    }
    /// The unpaid reservations of an event: those of its box office, and orders that wait for a bank transfer.
    reservations_list(id): GET "/api/v1/events/{id}/reservations" -> 200 reservations::ReservationList {
        access: ORGANIZERS "`counter`; for customers also `customers`", load: Browse, scope: Event, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::office::reservations::view::list(caller, id),
    }
    /// Reserves up to 64 tickets as one order. Limits per buyer, the waiting room and the state of the sale do not
    /// apply. Complimentary tickets require the right `orders`.
    reservation_create(id): POST "/api/v1/events/{id}/reservations", json reservations::ReservationRequest -> 201 reservations::ReservationView {
        access: ORGANIZERS "`counter`; for customers also `customers`", load: Reserve, scope: Event, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::office::reservations::create::create(caller, audit, key, id, json),
    }
    /// A reservation with its pro forma invoices, also after its payment or expiry.
    reservation_show(id): GET "/api/v1/organizer/orders/{id}/reservation" -> 200 reservations::ReservationView {
        access: ORGANIZERS "`counter`; for customers also `customers`", load: Browse, scope: Order, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::office::reservations::view::show(caller, id),
    }
    /// Extends, moves or changes an unpaid reservation, or renews an expired one. A refusal leaves it unchanged.
    ///
    /// It also applies to orders that wait for a bank transfer.
    ///
    /// - A change gets `SECTION_UNKNOWN` if the new event lacks one of the `extras` that it keeps.
    /// - More complimentary tickets, more expensive ones, or those for another event need the right `orders`.
    /// - After `OUTCOME_UNKNOWN`, repeat the request with its `Idempotency-Key`, because a move to another event may
    ///   have left both reservations in place. Of two concurrent moves, one gets `ORDER_OVER`.
    /// - A renewal is a new order. After `SEAT_TAKEN`, name `seat_ids`, `sections` or another `event_id`. That error
    ///   has `next_tier` if the agreed price tier is sold out.
    /// - Moving the event to an earlier time shortens a reservation, which the feed reports as `order_extended`.
    reservation_change(id): POST "/api/v1/organizer/orders/{id}/reservation", json reservations::ReservationChange -> 200 reservations::ReservationView {
        access: ORGANIZERS "`counter`, and `customers` or own sale", load: Reserve, scope: Order, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::office::reservations::change::change(caller, audit, key, id, json),
    }
    /// Issues a pro forma invoice for an unpaid reservation. It replaces earlier ones, which stay readable, and posts
    /// nothing.
    reservation_invoice(id): POST "/api/v1/organizer/orders/{id}/pro-forma-invoices", json reservations::ProFormaRequest -> 201 reservations::ReservationView {
        access: ORGANIZERS "`counter`, and `customers` or own sale", load: Browse, scope: Order, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::office::reservations::documents::issue(caller, audit, key, id, json),
    }
    /// The confirmation of an unpaid reservation as a PDF, or one of its pro forma invoices.
    reservation_pdf(id): GET "/api/v1/organizer/orders/{id}/reservation.pdf" query reservations::DocumentQuery -> 200 Bytes {
        access: ORGANIZERS "`counter`, and `customers` or own sale", load: Browse, scope: Order, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::reservations::reservation_pdf(caller, id, query),
        openapi: [file("application/pdf")],
    }
    /// Gives some seats of an order to another person. The answer is the order that has them afterwards: a new one for
    /// reserved seats, with the same deadline and prices. Paid tickets get new codes, and are sent by email.
    order_split(id): POST "/api/v1/organizer/orders/{id}/split", json office::SplitRequest -> 200 orders::OrderView {
        access: ORGANIZERS "`counter`, for paid tickets `orders`; for these and for seats with names or answers also `customers`, or own sale", load: NeverShed, scope: Order, domain: Absent, key: Bound,
        body: SMALL,
        answer: services::back_office::office::split::create(caller, audit, key, id, json),
    }
    /// Changes the names on the tickets of a reserved or paid order. The tickets keep their holders and their codes.
    order_names(id): PATCH "/api/v1/organizer/orders/{id}/names", json orders::NamesRequest -> 204 () {
        access: ORGANIZERS "`customers`", load: NeverShed, scope: Order, domain: Absent, key: Unbound,
        body: json(services::sale::orders::answers::names::REQUEST_BYTES_MAX, AnyEvent(Task::Customers)),
        answer: services::sale::orders::answers::names::change(caller, audit, id, json),
    }
    /// Prepares tickets with changing codes for holders without a phone: from now on, `tickets.pdf` has static codes
    /// for them, and only these are valid. Issuing a new code (`POST /api/v1/tickets/{id}/renew`) reverts this.
    order_print(id): POST "/api/v1/organizer/orders/{id}/print", json tickets::PrintRequest -> 204 () {
        access: ORGANIZERS "`customers`, or own sale", load: NeverShed, scope: Order, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::office::print::create(caller, audit, id, json),
    }
    /// Proposes replacement seats for the holders of these seats: adjacent, of the same or a higher price, and
    /// wheelchair spaces for wheelchair spaces. Changes nothing.
    reseating(id): POST "/api/v1/events/{id}/reseating", json after_sale::ReseatingRequest -> 200 after_sale::ReseatingView {
        access: ORGANIZERS "`orders`", load: Browse, scope: Event, domain: Absent, key: Unbound,
        body: json(services::back_office::events::blocking::SEATS_BYTES_MAX, Event(&[Task::Orders])),
        answer: services::back_office::reseating::propose(caller, id, json),
    }
    /// Blocks seats, and moves the orders that have them, for example as `POST /api/v1/events/{id}/reseating` has
    /// proposed. An order whose move is refused does not stop the others. A repeated request moves no ticket twice.
    ///
    /// A request has up to 5,000 seats, and changes no prices. An order with more than 16 tickets is moved in several
    /// steps; if a later step is refused, the tickets of the earlier ones keep their new seats.
    reseating_apply(id): POST "/api/v1/events/{id}/reseating/apply", json batches::ReseatingApplyRequest -> 200 batches::ReseatingApplyAnswer {
        access: ORGANIZERS "`orders`", load: NeverShed, scope: Event, domain: Absent, key: Bound,
        body: json(services::back_office::reseating::apply::REQUEST_BYTES_MAX, Event(&[Task::Orders])),
        answer: services::back_office::reseating::apply::apply(caller, audit, id, json),
    }
    /// Reads the guests from a CSV file, a workbook or plain text, and changes nothing. Errors in the list are part of
    /// the answer.
    guest_list_preview(id): POST "/api/v1/events/{id}/guest-list/preview" query imports::ImportQuery, file content -> 200 imports::GuestListPreview {
        access: ORGANIZERS "`orders`", load: Reserve, scope: Event, domain: Absent, key: Bound, body: GUEST_LIST,
        answer: handlers::batches::guest_list_preview(caller, client, id, query, file),
        openapi: [upload("text/csv")],
    }
    /// Issues complimentary tickets to each guest. A refused order does not stop the others. A repeated request with
    /// the same `Idempotency-Key` finishes the list, and issues no second ticket.
    ///
    /// A guest with an `email` gets an order of their own. Consecutive guests without one share an order of up to 16
    /// tickets. In a later request with the same `batch_key`, an order whose guests have changed is refused with
    /// `IDEMPOTENCY_KEY_REUSED`.
    guest_list_issue(id): POST "/api/v1/events/{id}/guest-list", json batches::GuestListRequest -> 200 batches::GuestListAnswer {
        access: ORGANIZERS "`orders`", load: Reserve, scope: Event, domain: Absent, key: Bound,
        body: json(services::back_office::office::guest_list::REQUEST_BYTES_MAX, Event(&[Task::Orders])),
        answer: services::back_office::office::guest_list::issue(caller, audit, id, sent_key, json),
    }
    /// The history of an order. Notes, addresses and holders require the right `customers`.
    order_history(id): GET "/api/v1/organizer/orders/{id}/history" -> 200 office::OrderHistory {
        access: ORGANIZERS "`counter`", load: Browse, scope: Order, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::office::history::show(caller, id),
    }
    /// Adds a note to an order. It is visible to members with the right `customers`, and not to the buyer.
    order_note(id): POST "/api/v1/organizer/orders/{id}/notes", json office::NoteRequest -> 201 office::NoteView {
        access: ORGANIZERS "`customers`", load: NeverShed, scope: Order, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::office::order_file::add_note(caller, audit, id, key, json),
    }
    /// Deletes a note.
    order_note_delete(id, note): DELETE "/api/v1/organizer/orders/{id}/notes/{note}" -> 204 () {
        access: ORGANIZERS "`customers`", load: NeverShed, scope: Order, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::office::order_file::remove_note(caller, audit, id, note),
    }
    /// Sends the emails about an order to another address than that of the buyer's account, for example after a typo.
    ///
    /// The unused tickets of a box office order move to the new address. They also get new codes if a clerk has entered
    /// the previous address of any order, and are then emailed. The order itself stays with the account.
    order_mail_address(id): PATCH "/api/v1/organizer/orders/{id}/mail-address", json office::MailToRequest -> 200 office::MailToView {
        access: ORGANIZERS "`customers`", load: NeverShed, scope: Order, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::office::order_file::set_mail_to(caller, audit, id, json),
    }
    /// Records that the caller has paid out the whole debt of an order. It counts in the caller's till.
    order_payout(id): POST "/api/v1/organizer/orders/{id}/payout", json debts::PayoutRequest -> 200 orders::RefundAnswer {
        access: ORGANIZERS "`orders`", load: NeverShed, scope: Order, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::office::payout::record(caller, audit, key, id, json),
    }
    /// Orders for which the box office has to pay out a refund: those of the house in `Usher-House`, or of all the
    /// caller's houses.
    list_debts(): GET "/api/v1/organizer/debts" -> 200 debts::DebtList {
        access: ORGANIZERS "`orders`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::debts::list_debts(caller, house),
    }
    /// Imports a statement of the house's bank account: CAMT.053, a ZIP file of these, or the bank's table. Books exact
    /// matches, and lists the other entries for a clerk. Entries that were imported before are left out, so the request
    /// can be repeated. A table whose headings leave doubts needs the mapping of its columns once.
    ///
    /// Send the file again while `unfinished` is above 0, or after any error but `STATEMENT_INVALID`. For a table that
    /// needs a mapping, that error's member `table` proposes a `query`. Send the file with that query or a corrected
    /// one, first with `dry_run` to check `money_in` and `money_out`. An import stores the mapping for later files with
    /// the same layout.
    bank_import(): POST "/api/v1/organizer/bank/statements" query bank::BankImportQuery, file content -> 200 bank::BankImport {
        access: ORGANIZERS "`orders`", load: Reserve, scope: NoEvent, domain: Absent, key: Bound, body: STATEMENT,
        answer: handlers::bank::bank_import(house, client, audit, query, file),
        openapi: [upload("application/xml")],
    }
    /// The entries of statements that need a clerk, the transfers for the next payout file, and the files that are not
    /// sent yet.
    bank_show(): GET "/api/v1/organizer/bank" -> 200 bank::BankOverview {
        access: ORGANIZERS "`orders`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::bank::bank_show(caller, house),
    }
    /// Books a listed entry for an order, returns it to its payer, confirms it as a reversal or a refund, or dismisses
    /// it or a notice.
    ///
    /// Send one of the entry's `actions`, and repeat the request after `OUTCOME_UNKNOWN`. `refund` can name an `order`
    /// too. If the bank marks an entry as a reversal, `dismiss` posts it before it closes the entry. If its order is
    /// unclear, send `reverse` with the `order`, or `dismiss` with `unrelated`.
    bank_entry_resolve(id): POST "/api/v1/organizer/bank/entries/{id}", json bank::BankResolution -> 204 () {
        access: ORGANIZERS "`orders`", load: NeverShed, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::bank_statements::entries::resolve(caller, house, audit, id, json),
    }
    /// Puts up to 1,000 waiting transfers into a payout file, and records their debts as paid out by the caller. After
    /// a restore, it is refused until the notice `restored` is dismissed.
    bank_file_create(): POST "/api/v1/organizer/bank/files" -> 201 bank::PayoutFileView {
        access: ORGANIZERS "`orders` and `people`", load: NeverShed, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::bank_statements::files::create(caller, house, audit),
    }
    /// A payout file as pain.001.001.09. Every download has the same message id. It is refused while a debit holds one
    /// of its transfers.
    ///
    /// The refusal is `PAYMENT_SUSPENDED`. Dismiss that transfer's `entry_id` to remove it from the file.
    bank_file(id): GET "/api/v1/organizer/bank/files/{id}" -> 200 Bytes {
        access: ORGANIZERS "`orders` and `people`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::bank::bank_file(caller, house, id),
        openapi: [text("application/xml")],
    }
    /// Records that the bank has accepted a payout file. It can then no longer be downloaded.
    bank_file_close(id): DELETE "/api/v1/organizer/bank/files/{id}" -> 204 () {
        access: ORGANIZERS "`orders` and `people`", load: NeverShed, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::bank_statements::files::close(caller, house, audit, id),
    }
    /// Box office takings for the caller's events.
    takings(): GET "/api/v1/organizer/takings" query office::TakingsQuery -> 200 office::Takings {
        access: ORGANIZERS "`orders`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        answer: services::back_office::office::takings::list(caller, house, query),
    }
    /// Closings of the house's tills, and the caller's takings since their last closing.
    closings_list(): GET "/api/v1/organizer/closings" query office::ClosingsQuery -> 200 office::ClosingList {
        access: ORGANIZERS "`counter`; for other clerks and for files `orders`", load: Browse, scope: NoEvent, domain: Absent, key: Unbound, body: SMALL,
        response: handlers::office::closings_list(caller, house, query),
        openapi: [text("text/csv").file("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet")],
    }
    /// Closes the caller's till. A closing cannot be changed. Later entries count in the next one.
    till_close(): POST "/api/v1/organizer/closings", json office::ClosingRequest -> 201 office::ClosingView {
        access: ORGANIZERS "`counter`", load: NeverShed, scope: NoEvent, domain: Absent, key: Bound, body: SMALL,
        answer: services::back_office::office::closings::close(caller, house, audit, key, json),
    }
    /// The caller's orders.
    orders_list(): GET "/api/v1/orders" query history::ListQuery -> 200 history::OrderList {
        access: BUYERS, load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::after_sale::history::lists::orders(caller, query),
    }
    /// An order, for its buyer and the event's staff.
    ///
    /// A failed refund (`money.stuck`) also counts in `pending` or `owed`. After a bounced debit, the tickets are void.
    /// An order that was paid at the box office stays `processing` until its refund is paid out.
    order_show(id): GET "/api/v1/orders/{id}" query orders::ShowQuery -> 200 orders::OrderView {
        access: ORDER_READERS "`counter`", load: Poll, scope: Order, domain: Order, key: Unbound, body: SMALL,
        answer: services::sale::orders::show::show(caller, id, query),
    }
    /// Sets the ticket type of each seat, and thereby the price. Possible until the payment begins. Staff can do this
    /// for orders of the box office.
    order_ticket_types(id): POST "/api/v1/orders/{id}/ticket-types", json orders::TicketTypesRequest -> 200 orders::OrderView {
        access: ORDER_FILES "`counter`", load: NeverShed, scope: Order, domain: Order, key: Bound, body: SMALL,
        answer: services::sale::orders::ticket_types::set(caller, id, json),
    }
    /// Applies a promo code to an order, replacing any other. If it covers fewer tickets than the order has, the others
    /// keep their price. A voucher that is `required` for the seats cannot be replaced (`VOUCHER_NEEDED`). Staff can do
    /// this for orders of the box office.
    order_voucher(id): POST "/api/v1/orders/{id}/voucher", json vouchers::VoucherCodeRequest -> 200 orders::OrderView {
        access: ORDER_FILES "`counter`", load: NeverShed, scope: Order, domain: Order, key: Bound, body: SMALL,
        answer: services::sale::checkout::use_code::set(caller, id, json),
    }
    /// Moves a held order to another account, with its seats, ticket types, promo code, answers and invoice address.
    /// The answer is the order of the new buyer, which has another id. Credit stays with the present buyer, whose turn
    /// in a waiting room ends.
    order_buyer(id): POST "/api/v1/orders/{id}/buyer", json reserve::BuyerChangeRequest -> 200 orders::OrderView {
        access: BUYERS, load: Reserve, scope: Order, domain: Order, key: Bound, body: SMALL,
        answer: services::sale::reserve::change_buyer::change(caller, id, json),
    }
    /// Copies names, answers and the billing address of an earlier attempt to a held order. The answers replace those
    /// of the order, and follow their seats, products and ticket types. An address that the order has already stays.
    order_entries_copy(id): POST "/api/v1/orders/{id}/entries", json reserve::EarlierOrder -> 200 reserve::CopiedEntries {
        access: BUYERS, load: NeverShed, scope: Order, domain: Order, key: Bound, body: SMALL,
        answer: services::sale::reserve::entries::copy(caller, id, json),
    }
    /// Records a consent to the house's news that takes effect when the order is paid. Call it before the payment.
    order_news_consent(id): POST "/api/v1/orders/{id}/news-consent", json news::OrderConsentRequest -> 204 () {
        access: BUYERS, load: NeverShed, scope: Order, domain: Order, key: Bound, body: SMALL,
        answer: services::sale::checkout::news_consent::set(caller, id, json),
    }
    /// The questions for an order's tickets, with their answers. The recipient of a transfer gets only their own
    /// tickets.
    order_answers(id): GET "/api/v1/orders/{id}/answers" -> 200 orders::AnswersView {
        access: ORDER_READERS "`customers`", load: Poll, scope: Order, domain: Order, key: Unbound, body: SMALL,
        answer: services::after_sale::holders::answers::show(caller, id),
    }
    /// Sets the answers for the tickets of an order, until the event begins. All required answers are needed before the
    /// payment.
    ///
    /// Staff can change the answers of all holders at any time, and can leave required ones empty.
    ///
    /// A recipient changes the answers for their own tickets. A buyer who renames a transferred ticket gets
    /// `TICKET_PASSED_ON`.
    order_answers_change(id): PATCH "/api/v1/orders/{id}/answers", json orders::AnswersRequest -> 200 orders::AnswersView {
        access: ORDER_FILES "`customers`, or own sale", load: NeverShed, scope: Order, domain: Order, key: Unbound,
        body: json(services::sale::orders::answers::REQUEST_BYTES_MAX, AnyEvent(Task::Counter)),
        answer: handlers::orders::order_answers_change(caller, audit, id, json),
    }
    /// Pays an order, or issues the tickets of a free one. A repeated request returns the outcome.
    order_pay(id): POST "/api/v1/orders/{id}/pay", json orders::PayRequest -> 200 orders::PayAnswer {
        access: BUYERS, load: Pay, scope: Order, domain: Order, key: Ledger, body: SMALL,
        response: handlers::orders::pay::order_pay(caller, id, sent_key, json),
        openapi: [also(202, "The payment is being processed, or the buyer has to confirm it")],
    }
    /// Continues a payment after the buyer has confirmed or declined it. The provider is asked for the outcome.
    order_pay_resume(id): POST "/api/v1/orders/{id}/pay/resume", json orders::ResumeRequest -> 200 orders::PayAnswer {
        access: BUYERS, load: Pay, scope: Order, domain: Order, key: Ledger, body: SMALL,
        response: handlers::orders::pay::order_pay_resume(caller, id, json),
        openapi: [also(202, "The payment is being processed, or the buyer has to confirm it")],
    }
    /// Cancels a payment that waits for the buyer's confirmation. The seats stay held, and the order can be paid with
    /// another method.
    ///
    /// At Adyen, the order stays `processing` until the hosted page has expired.
    order_pay_abandon(id): DELETE "/api/v1/orders/{id}/pay" -> 200 orders::PayAnswer {
        access: BUYERS, load: Pay, scope: Order, domain: Order, key: Unbound, body: SMALL,
        response: handlers::orders::pay::order_pay_abandon(caller, id),
        openapi: [also(202, "The payment is being processed, or the buyer has to confirm it")],
    }
    /// Refunds an order, individual tickets, an amount, or credit. A repeated refund of tickets refunds nothing twice.
    ///
    /// Without a body, the whole order is refunded.
    ///
    /// Money that was paid online or with several methods before an exchange always becomes a debt, with the method
    /// `online`. An amount above the limit gets `AMOUNT_TOO_HIGH`. After a chargeback or a failed payment, `amount` and
    /// the payout of credit get `PAYMENT_DISPUTED`. After about 60 partial refunds or 30 surcharges, a further one gets
    /// `FIELD_INVALID` with the `reason` `too_many_refunds`; the whole order can still be refunded.
    order_refund(id): POST "/api/v1/orders/{id}/refund" query orders::RefundQuery, json orders::RefundRequest -> 202 orders::RefundAnswer {
        access: ORGANIZERS "`orders`", load: NeverShed, scope: Order, domain: Absent, key: Bound, body: SMALL,
        response: handlers::orders::order_refund(caller, audit, key, id, query, optional_json),
        openapi: [optional_body().also(200, "The result of a dry run")],
    }
    /// Reserves the seats of a held order until its price has arrived by bank transfer. Repeating it changes nothing.
    ///
    /// The order stays `pending`. It can still be cancelled or paid online, and no longer be changed.
    order_bank_transfer(id): POST "/api/v1/orders/{id}/bank-transfer", json bank_transfer::BankTransferRequest -> 200 orders::OrderView {
        access: BUYERS, load: NeverShed, scope: Order, domain: Order, key: Bound, body: SMALL,
        answer: services::sale::checkout::bank_transfer::choose(caller, id, json),
    }
    /// The latest pro forma invoice of an order as a PDF. An order that waits for a bank transfer gets one with its
    /// invoice address.
    order_pro_forma_pdf(id): GET "/api/v1/orders/{id}/pro-forma.pdf" -> 200 Bytes {
        access: ORDER_READERS "`customers`, or own sale", load: Browse, scope: Order, domain: Order, key: Unbound, body: SMALL,
        response: handlers::receipts::order_pro_forma_pdf(caller, id),
        openapi: [file("application/pdf")],
    }
    /// The same invoice as an e-invoice (EN 16931, type 325), with account, reference and due date.
    order_pro_forma_xml(id): GET "/api/v1/orders/{id}/pro-forma.xml" -> 200 Bytes {
        access: ORDER_READERS "`customers`, or own sale", load: Browse, scope: Order, domain: Order, key: Unbound, body: SMALL,
        response: handlers::receipts::order_pro_forma_xml(caller, id),
        openapi: [text("application/xml")],
    }
    /// The receipt of a paid order, and its corrections.
    ///
    /// After a change of the company, the new document has `replaces`. Directly after a document was issued,
    /// `receipt.pdf` and `receipt.xml` take up to 1.25 s.
    order_receipts(id): GET "/api/v1/orders/{id}/receipts" -> 200 receipts::ReceiptsView {
        access: ORDER_READERS "`counter`", load: Poll, scope: Order, domain: Order, key: Unbound, body: SMALL,
        answer: services::sale::receipts::documents::list(caller, id),
    }
    /// The receipt or the invoice of a paid order as a PDF, or one of its corrections.
    order_receipt_pdf(id): GET "/api/v1/orders/{id}/receipt.pdf" query receipts::FileQuery -> 200 Bytes {
        access: ORDER_READERS "`customers`, or own sale", load: Browse, scope: Order, domain: Order, key: Unbound, body: SMALL,
        response: handlers::receipts::order_receipt_pdf(caller, id, query),
        openapi: [file("application/pdf")],
    }
    /// The invoice for a company, or one of its corrections, as an e-invoice: EN 16931 in the syntax of UN/CEFACT
    /// (Cross Industry Invoice).
    order_receipt_xml(id): GET "/api/v1/orders/{id}/receipt.xml" query receipts::FileQuery -> 200 Bytes {
        access: ORDER_READERS "`customers`, or own sale", load: Browse, scope: Order, domain: Order, key: Unbound, body: SMALL,
        response: handlers::receipts::order_receipt_xml(caller, id, query),
        openapi: [text("application/xml")],
    }
    /// Addresses an invoice to a company, before the payment or within 60 days after it and after the event. The box
    /// office can do this too.
    ///
    /// After the payment, a new address cancels the receipt or the invoice and issues a replacement.
    order_invoice_address(id): PATCH "/api/v1/orders/{id}/invoice-address" query versions::VersionQuery, json receipts::Address -> 200 receipts::Address {
        access: ORDER_FILES "`customers`", load: NeverShed, scope: Order, domain: Order, key: Unbound, body: SMALL,
        answer: services::sale::receipts::address::change(caller, audit, id, query, json),
    }
    /// The caller's credit balances.
    credit_list(): GET "/api/v1/credit" -> 200 after_sale::CreditList {
        access: BUYERS, load: Poll, scope: NoEvent, domain: Service, key: Unbound, body: SMALL,
        answer: services::sale::checkout::credit::list(caller),
    }
    /// Pays as much as possible of a held order with its buyer's credit. `price` is the remainder. The credit is
    /// restored if the order ends unpaid, and with each refunded ticket. Staff can do this for orders of the box
    /// office.
    order_credit(id): POST "/api/v1/orders/{id}/credit", json after_sale::CreditRequest -> 200 orders::OrderView {
        access: ORDER_FILES "`counter`", load: NeverShed, scope: Order, domain: Order, key: Bound, body: SMALL,
        answer: services::sale::checkout::credit::spend(caller, audit, id, json),
    }
}

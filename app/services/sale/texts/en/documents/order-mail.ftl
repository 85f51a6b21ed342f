### Order emails and PDF tickets.

# Variables: $count, $event
tickets-subject =
    { $count ->
        [one] Your ticket: { $event }
       *[other] Your { $count } tickets: { $event }
    }
change-subject = Changed: { $event }
refund-subject = Refunded: { $event }
# Subject for free tickets.
returned-subject = Returned: { $event }
exchanged-subject = Exchanged: { $event }
exchanged = In exchange, you get tickets for { $event } in a separate email.
cancelled-subject = Cancelled: { $event }
test-ticket = Test ticket
test-mode = Test mode: online payments take no money. Test tickets become invalid when the shop goes live.
test-order = Test order: no money was taken or refunded. Its tickets are not valid once the shop is live.
changed = The event has changed. The new details are below.
# $seats lists the previous and new seats, such as "F 12 → H 15".
seats-changed = Your seats have changed: { $seats }.
changed-more = Your tickets stay valid. Updated copies are attached.
# Follows the sentence about changed seats.
new-tickets = Please use the new tickets attached. The tickets for your previous seats are no longer valid.
address-corrected = Tickets that were printed or sent before your email address was corrected are no longer valid.
# For the original buyer. $seats lists the previous and new seats.
others-moved = The seats have changed for tickets you transferred: { $seats }. We will email the ticket holders.
# A changed event detail, with its new and previous values.
# Variables: $new, $old
instead-of = { $new } (instead of { $old })
# For tickets that are delivered later.
later-subject = Order confirmed: { $event }
later = Your order is confirmed. Your tickets will be delivered by email and in the shop on { $time }, before doors open. Any ticket codes that you have received before are no longer valid. You do not need to do anything.
later-for-all = Your order is confirmed. Your tickets will be delivered by email and in the shop on { $time }, before doors open. Each visitor needs an ID with the name on their ticket.
# After a change, before the sentence about the tickets.
changed-later = Your booking has changed. The new details are below.
event-cancelled = The event is cancelled.
not-valid = Your tickets are no longer valid.
paid-out = You get { $amount } back from the box office.
# For a refund in which no tickets are returned.
amount-refunded = The organizer has issued a refund for this order.
credit-paid-out = The organizer is paying out credit from this order and deducting it from your balance.
credit = You have received a total of { $amount } of credit from this order. It never expires, and you can use it on your next purchase from this organizer.
credit-spent = The box office has used { $amount } of your credit for this order. If you did not ask for that, contact the organizer.
stuck-subject = Your refund has not arrived: { $event }
owed-subject = Collect your refund: { $event }
bounced-subject = Your payment has failed: { $event }
void = No longer valid: { $seats }.
# For a buyer who no longer holds any ticket of the order.
all-passed-on = All valid tickets in this order have been transferred.
# Subject for a holder who received the tickets by transfer.
lost-subject = No longer valid: { $event }
lost = Returned, and no longer valid: { $seats }.
money-to-payer = The refund goes to the original buyer.
others-stay = Your other tickets stay valid.
resold-subject = Tickets resold: { $event }
resold = Resale complete. No longer valid: { $seats }.
stay-valid = The tickets below stay valid.
stay-valid-and-cost = The tickets below stay valid (already paid: { $amount }).
doors = Doors
block = Block
row = Row
seat = Seat
enter-by = Entrance
kind = Type
# Variables: $number, $count
position = Ticket { $number } of { $count }
show-code = Show this ticket at the entrance, printed or on your phone. It admits one person, once.
code-on-phone = Your ticket code refreshes regularly, so it is only on your phone. Open your tickets before you leave home:
codes-change = Your ticket codes are on your ticket page and refresh regularly, so screenshots will not work. If you have no phone, the box office can print your tickets.
code-printed = This ticket was printed at the box office. Only that copy is valid.
show-codes = Show your tickets at the entrance, in this email or printed. All tickets are also in the PDF.
show-extras = Show the code of each extra when you use or collect it, in this email or printed. All codes are also in the PDF.
# For an order without admissions.
# Variables: $count, $event
extras-subject =
    { $count ->
        [one] Your extra: { $event }
       *[other] Your { $count } extras: { $event }
    }
fees = Fees and tax included
# The HTML has a table instead, unless something was refunded.
paid = You paid { $amount }.
# Variables: $paid, $refund
paid-and-returned = You paid { $paid }. Your refund is { $refund }.
order = Order { $order }
# Without the colon, this and the next message are the labels of buttons.
your-tickets = Show tickets:
# Followed by the link to an order without valid tickets.
your-order = View your order:
receipt = Receipt
cannot-come = Cannot attend?
continued = Continued on page { $page }.
way = Route from { $door } to your seat
way-unknown = Your seat on the seat map
age = Ages { $age } and over
transferred-subject = Tickets transferred: { $event }
# Variables: $count, $event
remaining-subject =
    { $count ->
        [one] Your remaining ticket: { $event }
       *[other] Your { $count } remaining tickets: { $event }
    }
some-passed-on = Part of this order has been transferred. This is not a new purchase. You still have the tickets below.
# Variables: $label, $value
labelled = { $label }: { $value }
valid-on = Valid on
extra = Extra
no-admission = Not valid for entry
show-pass = Show this ticket at the entrance, printed or on your phone. It admits one person, once on each of its days.
show-extra = Show this code when staff ask for it. It is not an admission ticket.
donation-thanks = Thank you for your donation.
tickets-changed = Your tickets have changed: { $tickets }. Please use the new ones attached. The previous ones are no longer valid.
# Variables: $number, $count
extra-position = Extra { $number } of { $count }
extras = Extras
extras-note = These do not admit you to the event.
paid-total = Paid (incl. fees)
# Variables: $organizer, $order, $event
why = { $organizer } sent this email about order { $order } for { $event }.

### Back-office pages for exchanging tickets for another date or ticket type.

title = Exchange tickets
date = Date
same-date = { $date } (as booked)
# Variables: $date, $count
other-date = { $date } ({ $count } available)
no-dates = This production has no other upcoming dates.
change-types = Change ticket types
type-of = Ticket type for { $seat }
next = Continue
next-more = You will see the new seats and the price difference before anything changes.
unchanged = Choose another date or ticket type.
no-date = Choose a date from the list.
no-type = This ticket type is not sold for that date. Choose another one.
seats-taken = The same seats are not available on this date.
companion = A companion ticket needs a wheelchair space in the same order.
disputed = The payment was charged back or has failed, so these tickets cannot be exchanged.
delayed = These tickets are delivered later. Release them in the fraud review first.
transferred = A ticket was transferred to another person. It cannot be exchanged for another date.
void = A ticket has already been exchanged, moved or refunded. Go back to the order.
to-pay = The new tickets cost { $amount } more.
to-return = The new tickets cost { $amount } less.
same = There is nothing to pay or to pay out.
keep-price = Exchange at the same price
gets = Exchange and refund { $amount }
new-order = The new tickets become a separate order, and the buyer gets them by email. Without an email address, print them. The old ticket codes become invalid. Complimentary tickets stay free. Other discounts apply to the new date only if you exchange at the same price.
done = The tickets were exchanged.
earlier-order = Open the earlier order
new-tickets = Open the order with the new tickets
other-order = Open the other order
origin-disputed = These tickets come from an exchange, and the earlier order’s payment is being checked, was charged back, has failed, or was refunded in the provider’s dashboard. Check that order before you pay anything out.
despite-dispute = I have checked the original payment, and the customer has not got this money back.
close-debt = Close without a payout
close-debt-question = Has the customer got the whole amount back already? The debt ends, and your till does not change. This cannot be undone.
debt-closed = The debt is closed.
too-many-refunds = This order has been changed too often. Exchange all of its remaining tickets together, or refund them.
too-often = Tickets can be exchanged for another date { $count } times. Refund these and sell new ones.

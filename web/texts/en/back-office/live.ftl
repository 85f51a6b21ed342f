### Live sale dashboard in the back office.

title = Live sale
as-of = As of
stale = The shop is not responding. These figures are from the time shown above.
income = revenue after refunds
places =
    { $count ->
        [one] { $count } ticket
       *[other] { $count } tickets
    }
# Variables: $start, $end
span = { $start } to { $end }
sold-over-time = Sold so far
map = Seat map: filled seats are sold
map-more = Filled seats are sold. The figures on this page show the same data.
by-category = Sold by category
shared-places = Passes, day tickets and price tiers can share a capacity, so you cannot add up their available tickets.
extras = Extras and donations
extra = Extra
extras-more = They count towards the revenue, and not as tickets.
by-day = Sales by day
by-day-more = Valid tickets by purchase date.
no-days = Nothing has been sold yet.
category = Category
day = Day
tickets = Tickets
price = Price
sold = Sold
held = Reserved
free = Available
earlier = Earlier
# Variables: $start, $end
empty-between = Everyone now in the queue will have been admitted between { $start } and { $end }.
watch-tour = The phases, their queues and the sales of all nights are on one page.
open-tour = Watch the whole tour
opens-after-phases = This rate applies after the last phase has ended.
rate-outdated = The rate was not saved, because a sale phase has ended or was added. Check the waiting room below.
attention = Needs attention
all-well = Nothing needs attention.
see-order = See the order
see-first = See the first order
not-ready = The shop cannot sell safely at the moment. Contact its operator.
see-missing = What is missing
draw-waits = The draw is still waiting for its public random value, so no one is being admitted.
ballot-waits = A technical failure may have erased the draw of a ballot. It has no winners until you decide how to continue.
decide-draw = Decide about the draw
see-draw = See the draw
large-group = { $count } people from one email domain are waiting. Most of them will be placed behind everybody else, unless you exempt the domain before the draw.
see-groups = See the groups
suspicious-orders = Tickets in orders that look like a reseller's: { $count }. Nothing happens to them until you decide.
see-review = Open the fraud review
payments-stuck = Orders awaiting a final result from the payment provider: { $count }. No one is charged twice.
refunds-failed = Failed refunds: { $count }. They will be retried.
refunds-wait = Refunds pending at the payment provider: { $count }. Your balance there may be too low.
payouts-owed = Orders with refunds that the box office has to pay out: { $count }.
chargebacks = Orders with a chargeback: { $count }. Respond to the dispute at the payment provider. Tickets stay valid until you refund them.
payments-suspended = Orders whose payment is being checked: { $count }. Their tickets stay valid, and refunds are on hold.
mails-refused = Rejected ticket emails: { $count }. Ask for the correct email address.
mails-wait = Tickets that the email server has not accepted for ten minutes: { $count }. Buyers find them in the shop too.
paused = The sale is paused
paused-waiting =
    { $count ->
        [one] Paused, with { $count } person waiting
       *[other] Paused, with { $count } people waiting
    }
sells-out = Sells out at about { $time }
# Variables: $date, $time
opens = Opens on { $date } at { $time }
# Follows a number of sold tickets.
sold-of = of { $count } sold
# Variables: $sold, $limit
chart = Sales since the opening: { $sold } of { $limit }
all-categories = All categories
seat-map = Seat map

## The last five minutes

last-minutes = Last 5 minutes
since = Since { $time }
# This and the next five follow a number that is displayed separately.
admitted =
    { $count ->
        [one] person admitted
       *[other] people admitted
    }
reserved = reserved
paid = paid
declined =
    { $count ->
        [one] declined payment
       *[other] declined payments
    }
code-wait = wait for sign-in codes
refused =
    { $count ->
        [one] request refused by bot limits
       *[other] requests refused by bot limits
    }
seconds = { $count } s
minutes = { $count } min
# For screen readers, after a figure in red.
marked = (see the alert)

## Trouble

nobody-paid = Nobody has paid for { $count } minutes
none-paid = Nobody is paying
few-paid = Few people are paying
node-failed = A server has failed
codes-slow = Sign-in codes are slow
cause-node = Likely cause: a failed server.
node-failed-at = One of the shop's servers stopped answering at { $time }.
advice-node = Tell the shop's operator. Pause the sale only if payments have stopped.
cause-payments = Likely cause: your payment account.
# Variables: $declined, $all
were-declined = The payment provider declined { $declined } of { $all } payments.
decline-reason = Latest reason: “{ $reason }”.
advice-payments = A pause keeps everyone's turn while you check the account.
check-account = Check the account at { $provider }
cause-codes = Likely cause: your email server.
codes-wait = People wait { $duration } for their sign-in code.
advice-codes = Lower the admission rate, and ask the shop's operator to check the email server.
cause-bots = Likely cause: the bot limits.
were-refused = Requests refused in five minutes: { $count }.
advice-bots = Buyers may be sharing one network address. Ask the shop's operator to check the limits and the proxy settings.
cause-reservations = Likely cause: people cannot reserve.
few-reserve = Fewer than a quarter of the admitted people have reserved tickets.
advice-reservations = Check the prices, the purchase limits and the available seats.
cause-unknown = Cause unknown.
few-pay = Fewer than a quarter of the admitted people have paid.
try-to-buy = Try to buy a ticket

## Controls

apply = Apply
rate-question = { $count } a minute is far more than now. Press Apply again to confirm it.
served = Your payment account can serve up to { $count }.
pause-keeps-positions = Positions are kept, and reserved seats can be paid.
pause-keeps-seats = During a pause, reserved seats can still be paid.
message = Message to everyone in the queue
show-message = Show message
showing-since = Showing since { $time }
remove = Remove
no-message = Enter plain text of up to 200 characters.
# A link, in browsers without scripts.
stop-reloading = Stop reloading this page before you type

### Main shop pages: event list, event, waiting room, seat selection, checkout and tickets.

skip = Skip to content
my-tickets = My tickets
account = Account
# In the menu.
organizer = Organizer
sign-in = Sign in
try-again = Try again now
all-events = See all events
reference = Support reference:
events = Events
more-events = More events
no-events = No upcoming events
no-events-more = Nothing is on sale right now. The next events will appear on this page.
calendar = Calendar
# Label of the filter for the first month in the event list.
from-month = From
any-month = Today
sign-tickets = Tickets
sign-later = Not yet on sale
more-about = More info
search = Search
search-hint = Event, venue or city
nothing-found = No events match your search.
sold-out = Sold out
paused = Sale paused
closed = Sales ended
event-cancelled = Cancelled
few-left =
    { $count ->
        [one] { $count } ticket left
       *[other] { $count } tickets left
    }
# Variables: $min, $max
price-range = { $min } to { $max }
free-or-up-to = free, or up to { $price }
on-sale-from = On sale
# Title of a calendar entry for the start of the sale.
sale-of = Tickets on sale: { $event }
opening-by-lot = Everyone in the waiting room at that time gets a random place in the queue, so there is no need to be early.
opening-first-come = Tickets are sold first come, first served.
# A changed event detail, with its new and previous values.
# Variables: $new, $old
instead-of = { $new } (instead of { $old })
doors = Doors open { $time }.
ends = Ends { $time }.
age = Ages { $age } and over.
hall-plan = Seat map
prices = Prices
left = { $count } left
# Variables: $sections, $count
and-more = { $sections } and { $count } more
# Followed by a promo code.
with-code = Promo code:
# Discount of a promo code: an amount or a percentage.
less = { $discount } off
# Fixed price of a promo code.
any-for = Any ticket for { $price }
free-tickets = Free tickets
fees-included = Prices include all fees.
companion-who = { $type }: for a person accompanying a wheelchair user. One per wheelchair space.
limit =
    { $count ->
        [one] Up to { $count } ticket per person.
       *[other] Up to { $count } tickets per person.
    }
refund-rules = Refunds, transfers and resale
ask-to-return = To return a ticket, contact { $seller }.
sold-by = Tickets are sold by
choose-seats = Choose seats
choose-tickets = Choose tickets
# Status of a price category whose remaining seats are all reserved but unpaid.
reserved = Reserved
none-free = No tickets available right now
to-your-seats = View your reserved tickets
look-again = Check again
look-again-hint = Reserved tickets go back on sale after a few minutes if they are not paid for.
sign-in-now = Sign in now
sign-in-now-hint = It only takes a minute and saves time later.
ready = You are signed in.
ready-more = Come back to this page when the sale opens.
waiting-room = Waiting room
join-queue = Join the waiting room
join-queue-hint = You get one place in the queue, whichever device you use.
you-are-in = You are in the waiting room
drawn-by-lot = When the sale opens, you get a random place in the queue, no matter when you joined. Keep this page open, or come back with the same account.
joined =
    { $count ->
        [one] { $count } person is here.
       *[other] { $count } people are here.
    }
# Follows a number of people that is displayed separately.
people-ahead =
    { $count ->
        [one] person is ahead of you
       *[other] people are ahead of you
    }
you-are-next = You are next
your-turn = Your turn
# Variables: $min, $max
wait-pattern =
    { $max ->
        [one] in { $min } to { $max } minute
       *[other] in { $min } to { $max } minutes
    }
wait-soon = in less than 2 minutes
wait-soon-and-pay = in less than 2 minutes. Have your card ready.
wait-unknown = not known yet
tickets-left = Will there be tickets left?
# Variables: $chance, $count
odds-in-20 = { $chance }: { $count } in 20
odds-good = Very likely
odds-fair = Possibly
odds-poor = Probably not
your-number = You are number { $position }.
keep-page = Keep this page open, or come back with the same account.
choose-until = Your turn. Select tickets by
how-many = How many tickets?
# Leads from the checkout back to the quantities of tickets.
change-count = Change tickets
highest-price = Maximum price per ticket
any-price = Any price
accessible = Include a wheelchair space
find-seats = Find best seats
choose-yourself = Or choose your own seats
map = Map
list = List
zoom-in = Zoom in
zoom-out = Zoom out
whole-hall = Whole venue
close-map = Close map
map-help = Seat map. The same seats are available in the list.
tap-seats = Tap a block, then select your seats.
row = Row
seat = Seat
wheelchair = wheelchair space
companion = companion seat
restricted-view = restricted view
extra-legroom = extra legroom
# Variables: $count, $price
many-seats =
    { $count ->
        [one] { $count } ticket, { $price }
       *[other] { $count } tickets, { $price }
    }
take-these = Reserve seats
tickets =
    { $count ->
        [one] { $count } ticket
       *[other] { $count } tickets
    }
# Next to an unpaid reservation during seat selection.
replaced-by-choice = These seats are selected below. Tap one to remove it, or tap another seat to add it.
back-to-found = Back to these seats
continue-to-payment = Continue to payment
continue-to-tickets = Continue to tickets
# For visitors who have not signed in.
sign-in-next = Next, sign in. Your tickets are reserved once you have signed in.
# For events that do not allow leaving single empty seats.
no-single-seats = Please do not leave a single empty seat next to yours.
stays-alone = { $seat } would be left as a single seat.
only-accessible = Wheelchair spaces and companion seats only
only-full-view = Exclude restricted view
your-seats = Your seats
found = We found these seats for you
keep-these = Keep these seats
show-others = Show other seats
choose-myself = Choose my own
enter-by = Your entrance: { $door }.
# Caption of the seat map. "There" is the entrance.
line-is-way = The line shows the route to your seats.
# Variables: $count, $price
tickets-each =
    { $count ->
        [one] { $count } ticket, { $price }
       *[other] { $count } tickets, { $price } each
    }
found-in-hall = Your seats on the seat map
no-others = No similar seats are available.
still-yours = These are still reserved for you.
free-instead = Available nearby: { $seats }.
instead = Try these seats instead: { $seats }.
# Variables: $seats, $price
seats-each = { $seats }, { $price } each
and = and
reserve-again = You can reserve again in { $count } min.
at-most = You can select up to { $count }.
more-tickets = You can select { $count } more.
nothing-chosen = No seats selected.
nothing-chosen-more = Select seats from the list, or let us find the best available.
event-changed = The event details have changed.
event-changed-more = New details: { $details }. If you still want to attend, select your tickets again.
event-changed-checkout = Please review them before you continue: { $details }.
pay-title = Checkout
for-whom = Ticket type
update-price = Update total
new-price = The total has changed with your ticket types. Please review it before you pay.
companion-only = You can book one companion ticket for each wheelchair space in your order.
type-retired = This ticket type is no longer sold. Choose another one.
declined = The payment did not go through.
declined-more = Nothing was charged, and your tickets are still reserved. Try again, or use another payment method.
last-attempt = You have one payment attempt left.
test-cards = Test card
test-cards-more = This shop uses a test provider. No money is charged.
card-good = Successful payment
card-declined = Declined payment
card-confirmed = Payment that requires authentication
form-needs-script = The payment form needs JavaScript. Card data goes from the form to the payment provider, not to this shop.
below-minimum = The minimum for online payments is { $amount }. Please contact the organizer.
no-online-payment = Online payment is not available in this shop.
no-online-payment-more = Nothing was charged. Please contact the organizer if no other way to pay is offered here.
only-bank-transfer = Tickets for this event are paid by bank transfer.
only-at-organizer = Please contact the organizer to buy tickets.
test-mode = Test mode:
test-mode-more = online payments take no money. Test tickets become invalid when the shop goes live.
confirm-title = Confirm the payment with your bank
confirm-more = You have until { $time }. Your tickets stay reserved, and nothing is charged until you confirm.
confirm-go = Continue to your bank
confirm-other = Change payment method
confirm-open = Connecting to your bank…
redirect-hint = You choose your payment method on the next page, at our payment provider.
redirect-title = Complete your payment
redirect-more = Your tickets stay reserved until the payment page expires. If you have just paid, they appear here in a moment.
redirect-go = Continue to payment
other-account = That payment method is not available right now, and nothing was charged. Please enter your payment again.
# The button that places the order. In the EU it has to say that the order obliges to pay (Directive 2011/83/EU, Article 8(2)).
pay = Pay { $amount }
still-asking = Processing payment…
# Checkout title for a free order.
free-title = Your tickets
get-tickets = Get free tickets
getting-tickets = Getting your tickets…
getting-tickets-more = They will appear here in a moment. You can also close this page and find them under My tickets.
you-buy-from = Sold by { $seller }.
terms-of-seller = The terms and conditions of { $seller } apply.
terms-of-shop = This shop’s terms and conditions apply.
# Followed by an email address.
tickets-go-to = Tickets will be sent to
change-address = Use another email
address-not-changed = These tickets cannot be moved to that email address. They are still reserved for you.
# Price of a ticket that costs nothing.
free = Free
complimentary = Complimentary
give-back = Cancel reservation
reservation-changed = Your reservation was changed. These are the current details.
office-changes = To change this reservation, contact the box office.
release-all = Yes, release all tickets
other-seats = Choose other seats
# Warning about the cooldown after unpaid reservations.
unpaid-pause = Unpaid reservations may temporarily stop you from reserving again.
yours-until = Reserved until
time-left = Time left
minutes-left =
    { $count ->
        [one] { $count } minute left
       *[other] { $count } minutes left
    }
seconds-left = { $time } left
total = Total (incl. fees)
asking-bank = Processing your payment
asking-bank-more = Your tickets will appear here once your bank confirms the payment. You can also close this page and find them under My tickets.
expired = Your reservation has expired
failed = We could not complete your order
failed-more = Nothing was charged. Any pending amount on your account will be released automatically.
cancelled = Your reservation was cancelled
cancelled-more = Nothing was charged.
is-cancelled = The event is cancelled.
is-cancelled-more = Tickets are no longer valid. Purchases are refunded to the original payment method.
refunded = This order was refunded
# Heading when there is no refund, or the refund is not complete yet.
returned = These tickets were returned
exchanged = These tickets were exchanged
tickets-void = The tickets are no longer valid.
still-free = Still available: { $seats }.
no-longer-free = Some of these seats are no longer available: { $seats }.
free-soon = On sale again in a moment: { $seats }.
find-others = Find other seats
same-seats = Try the same seats
you-have-seats = Your tickets are confirmed
# For an order without admissions.
you-have-extras = Your order is confirmed
charged = { $amount } was paid.
# Variables: $paid, $refund
partly-returned = You paid { $paid }. Your refund is { $refund }.
show-code = Show your ticket at the entrance, on your phone or printed.
a-ticket = Ticket
ticket-code = Ticket code
ticket-void = This ticket is no longer valid.
# Variables: $number, $count
position = { $number } of { $count }
way = Route from the entrance to your seat
tickets-pdf = Download tickets (PDF)
to-calendar = Add to calendar
to-apple-wallet = Add to Apple Wallet
to-google-wallet = Add to Google Wallet
mail-again = Resend tickets by email
mailed = Your tickets are on their way.
undeliverable = The email with your tickets could not be delivered. Please download them here.
tickets-appear = Your tickets appear here shortly after you buy them.
no-coming-tickets = You have no tickets for upcoming events.
show-codes = Show tickets
continue-order = Continue
to-payment = Continue to payment
# Heading above events whose tickets are no longer valid.
not-valid = Cancelled, returned and transferred
tickets-gone = You no longer have these tickets
tickets-gone-more = You have transferred, resold or returned them.
other-dates = Other dates
# Seat attribute during seat selection.
resold = resale ticket
tickets-returned = Tickets returned
past = Past ({ $count })
# Followed by the time at which the tickets were saved for offline use.
kept = Saved on this phone:
kept-more = Later changes are not shown while you are offline.
opens-offline = Available offline.
list-incomplete = Tickets you have just bought may take a moment to appear.
order-pending = Awaiting payment
# For a reservation that costs nothing.
order-unconfirmed = Reserved, not yet confirmed
order-processing = Processing your payment
development-mailbox = Development mailbox
files = Attached:
signed-in = You are signed in
continue- = Continue
buyer-name = Your name (optional)
buyer-name-hint = Helps the box office find your order if you call. We save it to your account.
other-unpaid = You have another unpaid reservation:

### The settlement of an event or a tour: its tables, and its daily email.

title = Settlement
nights =
    { $count ->
        [one] { $count } night
       *[other] { $count } nights
    }
# Variables: $seller, $time
source = Sold by { $seller }. As of { $time }.
# Variables: $number, $count
page = Page { $number } of { $count }
in-currency = Amounts are in { $currency }.
# Follows the date of an event.
cancelled = cancelled
by-price = By price
by-night = By night
by-day = By day
category = Category
event = Event
kind = Type
discount = Discount
named-discount = Discount: { $name }
venue = Venue
date = Date
day = Day
price = Price
capacity = Capacity
holds = Holds
hold = Hold: { $name }
# The smallest holds together.
other = Other
complimentary = Complimentary
sold = Sold
unsold = Unsold
scanned = Scanned
gross = Gross
fees = Fees
tax = Tax
net = Net
all-prices = All prices
all-nights = All nights
extras-of = Extras, { $venue }
retained = Retained from void tickets
charged-back = Void tickets that were charged back
other-refunds = Refunds on valid tickets
total = Total
after-refunds = Sold and gross are after refunds.
# Variables: $used, $given, $people
attendance = With { $used } of the { $given } complimentary tickets, the attendance is { $people }.
shared-places = Some categories share their places, so their capacities do not add up.
passes = A pass counts on each of its days.
by-method = By payment method
method = Payment method
sales = Sales
refunds = Refunds
chargebacks = Chargebacks
received = Received
online = Online
card = Card terminal
cash = Cash
transfer = Bank transfer
credit = Store credit
exchange = Exchanged between dates
paid-otherwise = Refunded otherwise
owed = Refunds to pay out
all-methods = All methods
without-charges = The payment provider’s own charges are not included.
totals = Totals
item = Item
detail = Details
amount = Amount
tickets =
    { $count ->
        [one] { $count } ticket
       *[other] { $count } tickets
    }
orders =
    { $count ->
        [one] { $count } order
       *[other] { $count } orders
    }
fee-per-ticket = { $fee } per ticket, incl. VAT
tax-rates = { $rates } VAT on tickets
frozen-credit = Store credit frozen after chargebacks
net-after-chargebacks = Net after chargebacks
mail-subject = Settlement: { $event }
# Variables: $sold, $capacity
mail-sold-of = { $sold } of { $capacity }
# Variables: $sold, $gross, $net
mail-figures = Tickets sold: { $sold }. Gross: { $gross }. Net: { $net }.
mail-files = The PDF and the Excel file have the details.
mail-next = The next email follows tomorrow at 07:00.
mail-last = This is the last email.
mail-why = You get this email because { $seller } has added your address.
mail-stop = Stop these emails

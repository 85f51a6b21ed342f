### Labels and notes on receipts and invoices.
### Documents are rendered on request, so a changed text also changes those that were issued before.

receipt = Receipt
invoice = Invoice
correction = Correction of { $invoice }
cancellation = Cancellation of { $invoice }
replaces = Replaces
number = Number
issued = Date
# Label on a correction, for the date of the original receipt or invoice.
issued-before = Date of the corrected document
order = Order
event = Date of the event
vat-id = VAT ID
tax-number = Tax number
reference = Your reference
ticket = Ticket
complimentary = Complimentary
fee = Booking fee
partial-refund = Partial refund
refund-failed = Reversal of a failed refund
kept = Cancellation fee
description = Description
count = Quantity
each = Price ({ $currency })
sum = Total ({ $currency })
each-net = Price without tax ({ $currency })
sum-gross = Total with tax ({ $currency })
rate = Tax rate
net = Without tax
tax = Tax
gross = With tax
total = Paid
returned = Returned
cancelled = Cancelled
reissued = A new invoice with another address replaces this one. No money is refunded.
prices-contain-tax = Prices contain the tax.
money-back = The money goes back the way it was paid.
# Variables: $page, $count
page = Page { $page } of { $count }

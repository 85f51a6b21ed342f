### Order number and the state of each ticket on the ticket page.

order = Order { $number }
tickets = Tickets
valid = Valid
used = Used
used-at = Scanned on { $time }
pending = Transfer pending
transferred = Transferred
void = Not valid
edit-name = Edit your name
returned = Returned
resold = Resold
first-used-at = First scanned on { $time }
extra = Extra, not an admission ticket
donation-thanks = Thank you for your donation.

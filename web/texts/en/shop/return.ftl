### Shop page for returning tickets.

title = Return tickets
which = Select tickets
next = Continue
back = { $amount } will be refunded to your original payment method.
# For an order that was paid at the box office.
back-at-box-office = You get { $amount } back. Payments made at the box office are refunded there.
# For a holder who received the tickets by transfer.
back-to-buyer = { $amount } will be refunded to the original buyer, not to you.
final-now = These tickets become invalid immediately, and go back on sale.
sure = Confirm return ({ $amount } back)
keep = Keep tickets
being-bought = A buyer has reserved one of your tickets and has until { $time } to pay. If they pay, you get the resale refund instead.
returned = You have returned the tickets. Online payments are refunded within a few days. Payments made at the box office are refunded there.
returned-free = You have returned the tickets.
cancels-transfer = Returning a ticket cancels its pending transfer.

### Back-office page for changing the seats of an order.

title = Change seats
from = From
free = Available seats
to = To
choose =
    { $count ->
        [one] Choose a seat.
       *[other] Choose { $count } seats. They do not have to be together.
    }
wrong-count = Choose exactly { $count }.
keep-price = Move at the same price
to-pay = The new seats cost { $amount } more.
to-return = The new seats cost { $amount } less.
same = The new seats cost the same.
pays = { $amount } paid in cash
pays-by-card = { $amount } paid by card terminal
gets = Move and refund { $amount }
gets-later = Move and refund later
mail = The buyer gets an email with the old and new seats. The old ticket codes become invalid.
again = Choose other seats
back = Back to the order
back-to-all = Back to all seat changes

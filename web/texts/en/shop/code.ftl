### Promo code page, and promo code fields and errors in the shop.

have-code = Enter promo code
title = Your promo code
code = Promo code
use- = Apply
remove = Remove
# Variables: $code, $amount
saved = { $code }: { $amount } off.
counts-for = The promo code applies to { $count } of your tickets.
only = Only for { $categories }.
kept =
    { $count ->
        [one] This promo code unlocks { $count } seat.
       *[other] This promo code unlocks { $count } seats.
    }
early = Your presale starts { $time }, before the general sale.
until = Valid until { $time }.
each =
    { $count ->
        [one] Valid for up to { $count } ticket.
       *[other] Valid for up to { $count } tickets.
    }
at-payment = Your total is shown at checkout.
to-event = View event
too-many = Too many wrong promo codes. Try again in a few minutes.
unknown = This promo code is not valid. Please check the spelling.
over = This promo code has expired.
used-up = This promo code has reached its usage limit.
not-here = This promo code does not apply to these tickets.
needed = These tickets were reserved with a promo code, which cannot be removed or replaced.

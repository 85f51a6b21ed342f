### Shop page for listing tickets for resale, and the resale note at checkout.

from-holder = This order includes resale tickets, sold at face value by someone who cannot attend. You get new tickets, and theirs become invalid.
title = Resell tickets
which = Select tickets
next = Continue
whole-price = The full price you paid. Buyers never pay more than face value.
part = The organizer keeps { $percent } of the price. Buyers never pay more than face value.
stays-yours = The ticket stays yours until it is sold.
stay-yours = The tickets stay yours until they are sold.
take-back-any-time = You can remove a listing unless a buyer has reserved the ticket.
then-money = After the sale, { $amount } will be refunded to your original payment method.
# For an order that was paid at the box office.
then-money-at-box-office = After the sale, you get { $amount } back. Payments made at the box office are refunded there.
# For a holder who received the tickets by transfer.
then-money-to-buyer = After the sale, { $amount } will be refunded to the original buyer, not to you.
# Variables: $seat, $amount
offer-one = List { $seat } (you get { $amount })
# Variables: $count, $amount
offer-more =
    { $count ->
        [one] List { $count } ticket (you get { $amount })
       *[other] List { $count } tickets (you get { $amount })
    }
on-sale = Listed for resale
until = until { $time }
take-back = Remove listing
offered = Your listing is live. Each ticket stays valid until it is sold. We will then email you and issue the refund.
withdrawn = The listing has been removed.
being-bought = A buyer has reserved this ticket until { $time }. If they do not pay, you can remove the listing after that.
first-withdraw = To resell these tickets, cancel their transfer first.
to-offers = Cancel transfer
back = Back to your tickets
only-buyer = Tickets received by transfer cannot be resold.

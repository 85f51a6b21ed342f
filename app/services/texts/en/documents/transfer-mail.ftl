### Plain-text emails about ticket transfers.

# Variables: $sender, $count, $event
offer-subject =
    { $count ->
        [one] { $sender } sent you a ticket: { $event }
       *[other] { $sender } sent you { $count } tickets: { $event }
    }
accept-until = There is nothing to pay. Accept the transfer by { $time }:
accept-at-shop = There is nothing to pay. Sign in to our shop with this email address to accept it.
# Variables: $recipient, $event
accepted-subject = { $recipient } accepted your ticket: { $event }
accepted = Your ticket code is no longer valid.
cancelled-subject = Transfer cancelled: { $event }
cancelled = { $sender } cancelled this transfer, so you can no longer accept it.
declined-subject = Transfer declined: { $event }
declined = { $recipient } declined this transfer. Your tickets stay valid.
unknown-sender = A ticket holder

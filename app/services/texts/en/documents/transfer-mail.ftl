### Plain-text emails about ticket transfers.

# Variables: $sender, $event
offer-subject = { $sender } sent you a ticket: { $event }
accept-until = There is nothing to pay. Accept it by { $time }:
accept-at-shop = There is nothing to pay. Sign in to our shop with this email address to accept it.
# Variables: $recipient, $event
accepted-subject = { $recipient } accepted your ticket: { $event }
accepted = Your ticket code is no longer valid.

### Shop page for accepting or declining ticket transfers.

title = Tickets for you
from = { $sender } sent you a ticket.
from-somebody = Someone sent you a ticket.
until = There is nothing to pay. Accept by { $time }.
accept = Accept
decline = Decline
none = You have no transfers to accept.
signed-in-as = You are signed in as { $email }. To accept a transfer, use the email address it was sent to.
other-address = Sign in with another email
my-tickets = Your tickets

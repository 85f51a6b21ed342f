### Shop page for accepting or declining ticket transfers.

title = Tickets for you
# Variables: $sender, $count
from =
    { $count ->
        [one] { $sender } sent you a ticket.
       *[other] { $sender } sent you { $count } tickets.
    }
until = There is nothing to pay. Accept by { $time }.
accept = Accept
decline = Decline
none = You have no transfers to accept.
signed-in-as = You are signed in as { $email }. To accept a transfer, use the email address it was sent to.
other-address = Sign in with another email
my-tickets = My tickets
somebody = Someone
sign-in = There is nothing to pay. To accept, sign in with the email address that received this link.
ended = This link is no longer valid. If you accepted the transfer, see My tickets. Otherwise it was declined or cancelled, or it has expired.
own-name = Your name, printed on your tickets (optional)
accepted = Transfer accepted. You will find the tickets below.

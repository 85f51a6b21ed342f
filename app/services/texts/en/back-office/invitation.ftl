### The invitation email for a new member. It names the email address, because the invitation is bound to it.

subject = You have been added to the team at { $organizer }
# Variables: $organizer, $permissions
opening = { $organizer } has invited you to join its team. You can { $permissions }.
everything = manage everything and invite others
sale = create events, run their sales and refund tickets
box-office = find orders, and resend and refund tickets
gate = check in attendees and view the attendee list
numbers = view sales reports
sign-in = Sign in as { $email }:
# Without the shop's address.
sign-in-there = Sign in as { $email } on the organizer page of the shop.
ending = If you do not recognize this organizer, you can ignore this email.

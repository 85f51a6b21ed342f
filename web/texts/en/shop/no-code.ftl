### Notes shown on the ticket page in place of a ticket code.

passed-on = This ticket was transferred.
resold = This ticket was resold.
returned = This ticket was returned.
none-left = You no longer have these tickets
nothing-to-show = There is no ticket code to show at the entrance.
later = Ticket code available on { $time }.
later-more = Your order is confirmed. Your tickets will be delivered here and by email on { $time }, in time for the event. You do not need to do anything.

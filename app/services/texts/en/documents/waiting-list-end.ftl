### Email to customers whose waiting list has closed without an offer.

subject = No tickets for { $event }
closed = Unfortunately, no tickets matching your request became available for { $event }. The waiting list is now closed.
cancelled = { $event } is cancelled, so the waiting list is closed.

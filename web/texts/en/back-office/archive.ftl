### Back-office pages for archiving and restoring events.

title = Archived events
about = Archived events keep their orders, tickets, invoices and reports. They are not listed in the shop.
latest-first = Latest first
none = No archived events found.
search = Name or venue
find = Search
orders = Orders: { $count }
archive = Archive event
archive-more = The event is removed from your list and from the shop listing. You and your customers can still open everything about it, and you can restore it at any time.
restore = Restore event
archiving = The event is being archived. Reload this page in a moment.
restoring = The event is being restored. Reload this page in a moment.
restored = The event was restored.
not-archived = The event cannot be archived yet.
sale-open = Close the sale first.
not-over = It is not over. An event without an end time is over one day after its start.
reservation = Seats are still reserved.
payment = A payment is still in progress.
refund = A refund is still in progress.
debt = A refund still has to be paid out to a customer.
email = An email to a customer, or the last one with the settlement, has not been sent yet.
recent-change = It was just changed. Try again in a moment.

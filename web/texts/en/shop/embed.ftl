### Ticket button and event list embedded in an organizer's website.

# $time is the start of the sale.
from = from { $time }

### Back-office section with the embed code for the organizer's website.

title = On your own website
event-more = Paste this line into your website. It adds a button that links to this event and shows when the sale starts or that it is sold out.
events-more = Paste this line into your website. It adds a button that links to the shop, and an up-to-date list of your upcoming events.
html = HTML
copy = Copy
copied = Copied
no-address = The operator of this shop has to set its address first (public_url).
# Label of the embedded button.
tickets = Tickets

### Labels and change notifications on Apple Wallet tickets.

ticket = Ticket
event = Event
when = Starts
place = Venue
door = Entrance
section = Block
seat = Seat
kind = Type
days = Valid on
holder = Attendee
doors = Doors open
address = Address
order = Order
terms = Cannot attend?
contact = Contact
seller = Seller
page = View your order
when-changed = The event now starts { $time }.
place-changed = New venue: { $venue }.
door-changed = Your entrance is now { $door }.
seat-changed = Your seat is now { $seat }.
holder-changed = The ticket is now for { $name }.
terms-in-shop = The full terms are in the shop.
row = Row
section-changed = Your block is now { $block }.
extra = Extra, not an admission ticket

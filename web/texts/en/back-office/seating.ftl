### Back-office pages for blocking and reserving seats, reseating and complimentary tickets.

title = Seats
choose = Select seats to sell, reserve, block or issue as complimentary tickets, or to reseat their holders.
crossed = Seats with a cross are not for sale.
write-rows = Enter whole rows
rows = Rows
rows-more = One row per line, such as “Stalls 3: 1-10”, or “Stalls 3” for the whole row. “Stalls” is the whole block.
next = Next
nothing = Choose at least one seat.
too-many =
    { $count ->
        [one] Choose at most { $count } seat at a time.
       *[other] Choose at most { $count } seats at a time.
    }
count =
    { $count ->
        [one] { $count } seat
       *[other] { $count } seats
    }
free = { $count } available
reserved = { $count } reserved
sold = { $count } sold
blocked = { $count } not for sale
# Button (verb) that takes seats off sale.
block = Block
block-more = They cannot be bought online. You can still sell them at the box office or issue complimentary tickets. Current holders keep their seats, which are blocked once released.
is-blocked = These seats are no longer for sale.
release = Put on sale
release-more = Anyone can buy them again.
is-released = These seats are for sale.
choose-to-sell = Select seats to sell or reserve.
block-name = Name of the block
block-name-more = Its purpose, such as “Press” or “Artist”, and not a person's name. Buyers do not see it. Seats that have another name get this one, or none if you leave it empty.
# Variables: $characters, $blocks
wrong-block-name = A name is limited to { $characters } characters, and an event to { $blocks } named blocks.
release-time = Release time
release-time-more = At this time, all seats with this name go on sale. Leave it empty to keep the block's current time.
time-needs-name = Enter a name to set a release time.
wrong-time = Enter a time in the future, before the event is over. A cancelled event cannot have one.
include-unnamed = Also name the seats that are already blocked without a name ({ $count })
all-unnamed = All these seats are already blocked without a name. Tick this box to name them.
# Variables: $count, $name
in-block = { $count } in “{ $name }”
blocks = Named blocks
blocks-more = Blocked seats with a name. Buyers see neither names nor release times.
no-blocks = This event has no named blocks. To create one, select seats and block them with a name.
released-at = Release: { $time }
stays-blocked = No release time
select-block = Select these seats
add-seats = Add seats
select-seats = Select seats on the map
clear-time = To remove the time, clear the field and save.
save-time = Save time
time-saved = The release time was saved.
release-now = Release now
release-question = Put all seats of “{ $name }” on sale now? Sold and reserved seats stay with their holders.
block-released = The block was released.
block-gone = This block no longer exists. It was released, or its seats were renamed.
others = Choose other seats
keep = Reserve until a date
keep-more = For a school or a company that pays later. After that date, the seats go back on sale automatically.
keep-now = Reserve
for-whom = Customer name
no-name = Enter who the seats are for.
not-kept = Not all seats could be reserved: { $reason }
reseat = Reseat attendees
reseat-more = Moves everyone in these seats to other seats, for example after a stage change or if a row is damaged. You can review the moves first.
reseat-rules = The new seats are of equal or higher value, at no extra charge. Holders get an email with their old and new seats, and old ticket codes become invalid. These seats will be blocked.
people =
    { $count ->
        [one] { $count } order
       *[other] { $count } orders
    }
nobody = There are no ticket holders in these seats.
unpaid = Seats currently in checkout: { $count }. Check again in a few minutes.
kept = These seats are reserved but not paid. Release them and reserve others:
apart = Not all seated together.
no-room = No equivalent seats are available.
used = One of the tickets has already been scanned.
on-map = Choose on the map
on-map-for = Choose on the map for { $name }
move-now = Move them now
only-block = Block these seats
moved = Orders with new seats: { $count }.
not-moved = Orders that could not be moved: { $count }. They keep their seats for now. See the new suggestions below.
not-yet = The remaining orders still have their old seats. Press the same button to continue.
give = Complimentary tickets
give-more = Free tickets for a list of names, by email or printed.
names = Names
names-more = One person per line, with an email address if the ticket should be emailed: “Noor Haddad, noor@example.org”. For two tickets, write “Noor Haddad +1”. You can also paste a table.
file = Or a file with names and email addresses (XLSX, XLS, ODS, CSV)
no-names = Enter at least one name.
choose-price = Choose where they sit.
where-to = Price category
which-area = Ticket
these-seats = Use these seats, in order
these-more = Leave blank for the best available seats in a price category.
# Variables: $names, $seats
too-few =
    { $names ->
        [one] There is { $names } ticket
       *[other] There are { $names } tickets
    } { $seats ->
        [one] and { $seats } seat.
       *[other] and { $seats } seats.
    }
check = Review
give-now =
    { $count ->
        [one] Issue { $count } ticket
       *[other] Issue { $count } tickets
    }
given = Issued: { $count }.
not-given = These people have no ticket yet. Press the button again, or choose other seats.
by-mail = by email
to-print = to print
print = Print

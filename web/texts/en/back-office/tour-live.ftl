### Live page of a tour in the back office.

on-sale-since = On sale since { $time }.
is-paused = The phase is paused.
# Variables: $name, $time
sells-out = { $name } sells out at about { $time }
# Variables: $name, $date, $time
opens = { $name } opens on { $date } at { $time }
# Variables: $name, $count
has-sold = { $name }: { $count } sold
# Follows a number of sold tickets.
of-capacity = of { $count }
# Follows “6,747 of 14,400”.
sold-in-tour = sold, whole tour
# Follows “6,747 of 14,400”.
sold-in-own = sold, your nights

## Phases

ended-on = Ended { $date }
until = Until { $time }
without-end = While the nights are on sale
share = { $share }% of the seats
all-seats = All remaining seats
# This and the next five follow the share of the seats.
by-ballot = by ballot
for-everyone = everyone
with-shared-code = shared code
with-single-code = single-use code
with-member-number = member number
for-listed-addresses = listed email addresses
registered = { $count } registered
limit =
    { $count ->
        [one] { $count } ticket in this phase
       *[other] { $count } tickets in this phase
    }
sold-in-phase = { $count } sold in this phase
# Follows a number of people that is displayed separately.
people-waiting =
    { $count ->
        [one] person waiting
       *[other] people waiting
    }
# Follows a number of people that is displayed separately.
people-registered =
    { $count ->
        [one] person registered
       *[other] people registered
    }
likely = Waiting, likely to get tickets
maybe-late = Waiting, may be too late
not-admitted = Not admitted
about = about { $count }
# Variables: $available, $reserved
seats = { $available } available, { $reserved } reserved.
pause = Pause the phase
pause-question = Pause “{ $name }” for all nights? No one is admitted until you resume it.
pause-more = For all nights. Positions are kept, and reserved seats can be paid.
resume = Resume the phase
pause-tour = Pause the tour
pause-tour-question = Pause the sale of all nights? No one can reserve until you resume it.
resume-tour = Resume the tour

## Nights

by-night = Sold by night
outside-phases = Outside the phases
other-phases = Other phases
phase-limit = Limit of this phase
city = City
available = Available
available-now = Available now
revenue = Revenue
none = None
without-date = No date
whole-tour = Whole tour
own-nights = Your nights

## Sources

sources = Sources
source = Source
all-sources = All sources and links
all-nights = All nights
visits = Visits
more-sources = { $count } more sources
no-source = No source
ballot-sources = Ballot winners who follow their email count under No source.
sources-by-night = Each night has its own report, with revenue, promo codes and downloads.

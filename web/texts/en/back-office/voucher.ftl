### Back-office page for an event's promo codes.

title = Promo codes
none = No promo codes yet.
new = New promo code
who = Codes
common = One code for everyone
common-more = For a poster or a newsletter.
single = Single-use codes
single-more = One per person. You get them as a list.
code = Code
code-more = Such as SCHOOL27
count = Number of codes
name = Internal name
name-more = Only you see it.
gives = Discount per ticket
amount = Amount off
share = Percentage off
fixed = Fixed price
nothing = No discount
value = Value
value-more = Such as 10, or 0 for a free ticket at a fixed price
where- = Only for
where-more = Leave blank for all categories.
kept = Unlocks held seats
kept-row =
    { $count ->
        [one] { $count } seat
       *[other] { $count } seats
    }
tickets = Total ticket limit
each = Tickets per person
from = Presale starts
from-more = Before the general sale.
until = Until
further = Seats, times and other dates
also = Also valid for
also-more = Tickets are counted for each date.
create = Create promo code
end = End
end-label = End { $code }
resume = Reactivate
resume-label = Reactivate { $code }
ended-more = The promo code has ended. Orders that used it keep their price. You can reactivate it below.
list = Download codes
full-price = No discount
only = only { $categories }
opens =
    { $count ->
        [one] unlocks { $count } held seat
       *[other] unlocks { $count } held seats
    }
early = from { $time }
ends = until { $time }
ended = ended
used = { $count } used
left = { $count } left
costs = It costs you { $amount } at most.
link = Share this link to apply the code automatically:
created = The promo code is ready to use.
code-taken = This promo code already exists. If it has ended, you can reactivate it.
code-short = At least four letters or digits, at most 32 characters.
no-value = An amount, such as 10 or 12.50.
no-share = A percentage from 1 to 100.
no-use = Add a discount, held seats or a presale.
too-late = Must be before the general sale.
too-many = An event can have up to 200 promo codes.
not-possible = This event is too large for promo codes: they work up to a capacity of 100,000.

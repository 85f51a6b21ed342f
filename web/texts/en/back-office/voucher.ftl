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
where- = Applies to
where-more = Leave blank for all categories.
kept = Unlocks blocked seats
kept-row =
    { $count ->
        [one] { $count } seat
       *[other] { $count } seats
    }
tickets = Total ticket limit
each = Tickets per person
from = Presale starts
from-more = Before the general sale.
until = Expires
further = Tickets and times
per-date = Limits count for each date, and each date has its own single-use codes.
create = Create promo code
end = Deactivate
end-sure = Deactivate { $code }? Buyers can no longer use it.
resume = Reactivate
resume-label = Reactivate { $code }
ended-more = The promo code has ended. Orders that used it keep their price. You can reactivate it below.
list = Download codes
full-price = No discount
only = only { $categories }
opens =
    { $count ->
        [one] unlocks { $count } blocked seat
       *[other] unlocks { $count } blocked seats
    }
early = from { $time }
ends = until { $time }
ended = ended
used = { $count } used
left = { $count } left
costs = Maximum total discount: { $amount }.
link = Share this link to apply the code automatically:
created = The promo code is ready to use.
code-taken = This promo code already exists. If it has ended, you can reactivate it.
code-short = At least four letters or digits, at most 32 characters.
no-value = Enter an amount, such as 10 or 12.50.
no-share = Enter a percentage from 1 to 100.
no-use = Add a discount, blocked seats or a presale.
too-late = Must be before the general sale.
too-many = An event can have up to 200 promo codes.
where-areas = Leave blank for all tickets that everyone can buy. Extras, and tickets that need a promo code, count only if you tick them.

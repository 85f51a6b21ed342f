### Lists of tickets without numbered seats, and of extras such as parking.

extras = Add extras (optional)
buy-extras = Buy extras
change-extras = Add or change extras
# Below the tickets that a promo code unlocks without the waiting room.
other-tickets = Other tickets: go to the waiting room
# $days is a list of dates.
valid-on = Valid on { $days }.
opens = On sale from { $time }.
left-at-price = { $count } left at this price
needs-ticket = Only with a ticket.
# Condition of a ticket type.
needs-adult = only with an adult
# Price of a donation.
steps = in steps of { $amount }
# $tier is the name of a price tier with its price: "Early bird €99".
tier-limited = { $tier } while supplies last
# Variables: $tier, $time
tier-until = { $tier } until { $time }
# Variables: $tier, $time
tier-limited-until = { $tier } until { $time } or while supplies last
# Joins price tiers.
# Variables: $first, $next
then = { $first }, then { $next }
price-changed = The price has changed.
# Variables: $name, $new, $old
new-price = { $name } now costs { $new } each instead of { $old }.
price-changed-more = The earlier price is no longer available for this quantity. Continue to reserve at the new price.
# A cheaper tier has fewer tickets than were chosen.
# Variables: $count, $price
fewer = Choose only { $count } at { $price }
not-enough = This quantity is no longer available.
not-enough-more = The list shows what is left. Please change your selection.
kinds-max = One order can have up to { $count } different tickets and extras.
nothing-chosen = Nothing selected.
nothing-chosen-more = Choose a quantity in the list.

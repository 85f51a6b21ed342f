### The forecast and the checks before a sale.

title = Ready for the sale?
yes = Ready for the sale? Yes
to-fix =
    { $count ->
        [one] Ready for the sale? { $count } thing to fix
       *[other] Ready for the sale? { $count } things to fix
    }
own-sale = The sale
# Variables: $sale, $day, $time
opens = { $sale } opens on { $day } at { $time }.
# Variables: $sale, $day, $time, $days
opens-in = { $sale } opens on { $day } at { $time }, in { $days } days.
has-opened = { $sale } has opened.
checked = Checked at { $time }.
people = People you expect
people-assumed = Assumed
check = Check
not-saved = These figures are not saved yet. Press Check to keep them.
minutes =
    { $count ->
        [one] About { $count } minute
       *[other] About { $count } minutes
    }
hours = About { $count } hours
to-sell-out = to sell out
not-selling-out = Not expected to sell out
# Variables: $some, $all
odds = { $some } in { $all }
get-tickets = people will get tickets
everyone = Everyone
can-get-tickets = can get tickets
no-tickets = No tickets
# Variables: $tickets, $rate
by-admission = With { $tickets } tickets, and { $rate } people admitted per minute.
# Variables: $tickets, $rate
by-payments = With { $tickets } tickets, and { $rate } people per minute, as the payment account allows.
# Variables: $tickets, $rate
by-emails = With { $tickets } tickets, and { $rate } people per minute, as the mail server allows.
# Variables: $tickets, $rate
by-machine = With { $tickets } tickets, and { $rate } people per minute, as the machine allows.
# Variables: $percent, $each
assumptions = Assumed: { $percent } of them buy, { $each } per buyer.
verdict = Verdict
subject = Check
found = Found
to-do = What to do
fix = Fix
risk = Risk
ready = Ready
nothing = Nothing
verify-at-turn = Verify just before admission
verify-on-joining = Verify on joining
backups = Go to backups
live = Go to the live page
partial = Only the shop’s admins see the other checks, such as keys, backups and certificate.
rehearse = Rehearse the sale
rehearse-more = This command runs a copy of the sale with a simulated crowd, away from the real shop. No money is taken, and no email is sent.
copy = Copy
copied = Copied

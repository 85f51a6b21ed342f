### Back-office pages for the sale phases and nights of a tour.

title = Sale phases
lead = A phase is a presale, a ballot or a general sale with one waiting room for all nights of a tour.
needs-all-nights = Phases apply to every night of a tour, and you do not have access to all of them.
in-phases = Sells in phases
preview = Preview for buyers
preview-more = This is what buyers see now.
back = Back to the sale phases

## Phases

from = From { $time }
# Variables: $start, $end
from-until = From { $start } until { $end }
scheduled = Scheduled
registering = Registration is open
registration-closed = Registration has closed
open = On sale
paused = Paused
ended = Ended
access-is = Access: { $access }.
# Variables: $time, $winners
ballot-is = Ballot with registration until { $time }. Winners: { $winners }.
emails-due = Result emails still to be sent: { $count }.
all-seats = Sells all available seats.
share-is = Sells { $share }% of the seats.
# Variables: $share, $total
share-and-rest = Sells { $share }% of the seats, plus those left over from earlier phases: up to { $total }% in total.
rate-is = Admissions per minute: { $count }.
registered = Registered
waiting = Waiting
admitted = Admitted
night = Night
sold = Sold
available = Available
overlaps = This phase overlaps with “{ $name }”. The one that opens later can also sell the seats that were meant for the other.
no-seats = This phase may have no seats: none are left within its share, or an earlier phase can sell all of them.
no-list = No list has been uploaded, so no one can join.
delays-own-sale = This phase ends after the nights were due to go on sale to everyone, so that sale starts later than planned.
change = Change
pause = Pause
resume = Resume
close = Close the phase
close-question = Close “{ $name }” permanently? People in its waiting room can no longer buy in this phase. The general sale does not start earlier.
closed-early = It was closed early. The general sale waits for its planned end, or until you start it.
start-sale = Start the general sale
start-question = Stop waiting for the planned end of “{ $name }”?
delete = Delete the phase
delete-question = Delete “{ $name }”? Its codes and lists are deleted too.
starts-own-sale = It is the last phase, so each night goes on sale to everyone: at once if its own sale start has passed, otherwise at that time.
in-use = The phase was not deleted, because people have joined it. You can close it instead.
download = Download codes
further = Number of additional winners
further-more = The next people in the drawn order are selected and get an email. This cannot be undone.
admit = Select more winners

## Nights

nights = Sale of each night after the phases
no-phases = There are no phases, so each night sells by its own settings.
own-sale-more = Until the planned end of the last phase, tickets are sold online only in phases. Then each night goes on sale to everyone by its own settings.
own-sale-from = On sale to everyone from { $time }
no-own-sale = Sold only in phases, because one of them has no end date
limit = Tickets per person, for all nights together: { $count }.
change-limit = Change the limit
limit-of-tour = For all nights of the tour together
add-night = Add a night
as-nights = Add as nights of a tour with this date
as-night = Publish as a night of the tour
as-night-more = The nights of a tour share their sale phases, the queue of each phase, and one limit per person. This cannot be changed after publishing.
joins-phases = This night is first sold in the sale phases of its tour.

## Form

add = Add a phase
add-now = Add the phase
change-phase = Change the phase
cancel = Cancel
stops-own-sale = Tickets are on sale now. Adding a phase stops that sale at once, until the last phase has ended.
stop-sale = Stop the running sale now
stop-sale-missing = The phase was not added, because it would stop the running sale. Check this box if you want that.
too-many = A tour is limited to 8 phases.
name = Name
name-more = Shown to buyers, for example “Fan presale”
name-invalid = Enter a name of up to 100 characters.
opens = Sale starts
ends = Sale ends
zone = Time zone: { $zone }.
times-more = Buyers see the phase and can join as soon as you add it.
share = Share of the seats in %
share-more = The share applies to each section, and unsold seats go to the next phase. Default: all seats
share-invalid = Enter a whole number from 1 to 100.
access = Who can join?
is-final = This cannot be changed later.
everybody = Everyone
shared-code = One shared code
generated-codes = Generated single-use codes
listed-codes = Uploaded single-use codes
member-numbers = Uploaded member numbers
email-addresses = Uploaded email addresses
code = Access code
code-more = Case, spaces and hyphens do not matter
code-invalid = Enter 4 to 64 letters or digits.
codes = Number of codes
codes-more = You can add more later
only-more = This number can only be increased. It is { $count } now.
ballot = Hold a ballot
ballot-more = People register, a public draw picks the winners, and everyone gets the result by email.
no-email = This shop sends no email, so it cannot tell people the result.
closes = Registration closes
winners = Number of winners
verify-at-turn = Verify email addresses just before admission
verify-at-turn-more = For very large crowds: people join without signing in, and get a sign-in code when their turn is near.
cannot-verify-at-turn = This shop cannot verify email addresses just before admission.

## Access lists

upload = Upload a list
codes-lead = Each code admits one person, and needs at least 8 letters and digits. Codes of digits only need at least 12.
members-lead = Each member number admits one person. Short or consecutive numbers need a second column that the member has to match: the email address, the last name or the postcode.
addresses-lead = People can join after signing in with an email address on the list.
list-limits = A file can have 500,000 entries, and a phase 2,000,000 in up to 20 files. You see a preview first.
list-file = List (XLSX, XLS, ODS or CSV, up to 16 MB)
member-number = Member number
entries = Entries: { $count }
check-first = Nothing has been added yet. Check the columns below. The entries cannot be viewed or downloaded later.
repeated = Repeated entries
accept-repeated = Accept them. Each admits only one account
add-file = Add to the list
is-known = This file was already added to the phase.
listed = The file was added to the list.
# Variables: $count, $time
file = Entries: { $count }, uploaded { $time }
remove-file = Remove the file
remove-file-question = Remove this file? Its entries no longer let people join. Those who have joined keep their positions.
# A ballot whose draw a restore or a repair may have lost.
undecided = This ballot waits for your decision.
undecided-more = A technical failure may have erased its draw. If results were already published, repeat that draw, so that they stay true.
fingerprint = Published fingerprint of the list
fingerprint-more = It is in every result email, together with the round.
round = Published round
repeat-draw = Repeat the published draw
redraw-more = If no draw was published, or if it cannot be repeated, order a new one. To let people whose registration was lost register again, first change when the registration closes.
redraw = Order a new draw
redraw-question = Order a new draw? Results that people have already received become void, and everyone gets a new result by email.
fingerprint-invalid = Enter all 64 characters of the fingerprint.
fingerprint-differs = This is not the fingerprint of the present list. Check it for typing errors. If it is correct, registrations were lost or reopened, and only a new draw is possible.
round-differs = This round does not match the time at which the registration closed. Check it for typing errors. If it is correct, the list was closed late, and only a new draw is possible.
draw-repeated = The published draw was repeated after a technical failure.
draw-redrawn = A new draw replaces any from before a technical failure.
draw-restored = The shop was restored to an earlier state before the draw, so check the times. A result from before that is void.

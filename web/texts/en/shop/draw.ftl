### Bot check pages, the waiting room and the verification page for its draw.

joining = Joining the waiting room
joining-more = Demand is high right now. Your browser is running a quick check to keep bots out. You do not need to do anything.
# Above a CAPTCHA.
show-person = Demand is high right now. To help keep bots out, please confirm that you are human.
join-later = Not working? Press the button after { $time }. This does not affect your chances in the draw.
code-coming = Requesting your sign-in code
code-coming-more = Demand is high right now. Your browser is running a quick check to keep bots out. You do not need to do anything.
# Above a CAPTCHA.
code-show-person = Demand is high right now. To help keep bots out, please confirm that you are human.
code-later = Not working? Press the button after { $time }.
# Above the countdown to the draw.
draw-in = The draw starts in
# Browser tab title.
draw-in-minutes = Draw in { $count } min
lost = Connection lost.
lost-more = You keep your place in the queue. This page will update when you are back online.
# Browser tab title.
lost-title = No connection
alarm = Play a sound when it is my turn
alarm-on = Sound is on. Turn it off
your-turn = It is your turn
too-late = You are unlikely to get tickets.
too-late-more = Tickets may sell out before your turn. You keep your place in case more become available.
# Legend of the queue diagram, which shows people as dots.
you = You
had-turn = Had their turn
ahead-of-you = Ahead of you
behind-you = Behind you
people-to-a-dot =
    { $count ->
        [one] Each dot is { $count } person.
       *[other] Each dot is { $count } people.
    }
drawing = The draw is in progress
drawing-more = The list is closed. At { $time }, a public random value that no one knows yet decides the order. Your place in the queue will appear here.
roster-kept = Fingerprint of the list: { $fingerprint }. Your browser keeps it, so that you can check the draw.
check-draw = Check the draw
title = The draw
explained =
    { $count ->
        [one] { $count } person was in the waiting room when the sale opened. The order was decided by a random value that a public network published afterwards. No one could influence it: not this shop, not the organizer, and no one on the list.
       *[other] { $count } people were in the waiting room when the sale opened. Their order was decided by a random value that a public network published afterwards. No one could influence it: not this shop, not the organizer, and no one on the list.
    }
nothing-drawn = Fewer than two people were waiting when the sale opened, so there was nothing to draw. People are admitted in order of arrival.
waits = The draw takes place when the sale opens. Afterwards, this page shows how to check it.
# For draws without a public randomness beacon.
by-secret = This draw was decided by a secret value held by the organizer. Its fingerprint was published when the event was created, and the value itself after the draw.
closed-at = List closed
people = Participants
fingerprint = Fingerprint of the list
value = Random value
# Variables: $round, $beacon
round = Round { $round } of { $beacon }
check-place = Check my place
check-whole = Check the whole draw
check-whole-more = Your browser downloads the pseudonymized list and repeats the draw.
elsewhere = You can also save the list and check it without this shop:
save-list = Save the list
later =
    { $count ->
        [one] The random value was published { $count } second after the list was closed.
       *[other] The random value was published { $count } seconds after the list was closed.
    }
kept = The fingerprint matches the one this browser saved at { $time }.
same-value = { $host }, a server of the randomness beacon, reports the same value.
no-network = The randomness beacon could not be reached to compare the value.
test = This is a demonstration: anyone can compute its random values in advance.
in-list = You are on the list as { $pseudonym }.
# Variables: $position, $count
place = The draw makes you number { $position } of { $count }.
# Variables: $count, $fingerprint
whole =
    { $count ->
        [one] { $count } person took part once, and the fingerprint { $fingerprint } matches the list.
       *[other] All { $count } people took part once, and the fingerprint { $fingerprint } matches the list.
    }
# Variables: $read, $count
read =
    { $count ->
        [one] Read { $read } of { $count } person.
       *[other] Read { $read } of { $count } people.
    }
wrong-round = The draw used the wrong random value.
changed = The list was changed after it had been closed.
wrong-value = The randomness beacon published a different value.
not-in-list = You are not on the published list.
wrong-place = The random value gives you a different position.
no-group = Your line has no domain tag, as when you joined, so no limit per domain applies to you.
same-group = Your line has the domain tag { $tag }, as when you joined.
wrong-group = Your line has a different domain tag than when you joined.
needs-whole = Your position also depends on the other lines. To check it, check the whole draw below.
moved =
    { $count ->
        [one] { $count } entry is at the back, because many people joined with its email domain.
       *[other] { $count } entries are at the back, because many people joined with their email domain.
    }
you-moved = Your entry was moved to the back.
twice = Someone is on the list twice.
not-drawn = You did not take part in the draw because you joined after the list was closed.
no-answer = The check could not be finished. Please try again.
# Joining with an email address, which is verified when the turn is near.
join-with-address = Enter your email address. You get a sign-in code only when your turn is near.
sign-in-instead = Sign in instead
drawn-at-opening = When the sale opens, you get a random place in the queue, no matter when you joined.
joined-as = You joined as { $email }.
code-at-turn = Check the spelling, and keep this page open: it requests your code when your turn is near.
verify-now = Verify my address now
verify-now-more = If you joined earlier with this address, this also brings back that place.
code-sent = A code is on its way to this address.
code-sent-last = Your code is sent after those of people whose turn is near. You keep your place while you wait for it.
verify = Verify your email address
verify-more = Your turn is near. Enter the code from your email to keep your place. If the email is slow, you have at least 30 minutes, and go next.
lapsed = Your place has expired.
lapsed-more = The email address was not verified in time. You can join again at the end of the queue.
# After a restore or a repair.
entry-lost = Your place was lost in a technical failure.
join-again = We are sorry. Please join again. If you used an access code, enter it again.
too-late-to-join = We are sorry. It is not possible to join now. Please contact the organizer.
undecided = The draw is delayed.
undecided-more = A technical failure may have erased its result. The organizer will either repeat the published draw or order a new one.
repeated = This draw was repeated after a technical failure.
repeated-more = The organizer entered the fingerprint of the list and the round that had been published, so all positions are the same as before. You can compare both with an earlier result email.
redrawn = This is a new draw after a technical failure.
redrawn-more = It uses a random value that was published only afterwards. Any position that you were shown before no longer applies.
restored = The shop was restored to an earlier state before this draw.
restored-more = If you were given a position before that, it no longer applies.
# A pause, the organizer's message and other news for people who wait.
paused = The sale is paused
# Browser tab title.
paused-title = Paused
place-safe = Your place in the queue is safe.
still-tickets = There are still tickets.
continues = Keep this page open. It continues by itself.
message-from = Message from { $organizer }
opening-moved = The opening time has changed:
turn-kept = Your turn is on hold
turn-kept-more = Your turn does not expire during the pause.
sold-out-more = You keep your place. If tickets become available again, this page continues by itself.

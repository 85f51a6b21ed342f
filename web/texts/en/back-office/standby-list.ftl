### Back-office page for an event's waiting list.

title = Waiting list
about = When an event is sold out, customers can join the waiting list. Returned tickets are offered to them in order, and no one else can buy those seats in the meantime. This is separate from the waiting room, which is the queue before seat selection.
nobody = The waiting list is empty.
# Variables: $people, $count
waiting =
    { $count ->
        [one] { $people } waiting for { $count } ticket
       *[other] { $people } waiting for { $count } tickets
    }
offered = { $count } with reserved seats
offers = Total offers: { $count }
sold = Tickets sold: { $count }
rules = Rules
answer = Time to pay
answer-more = Close to the event, the time is shortened so that others get a chance, but never below 30 minutes.
closes = Close this long before the event
minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }
hours =
    { $count ->
        [one] { $count } hour
       *[other] { $count } hours
    }
days =
    { $count ->
        [one] { $count } day
       *[other] { $count } days
    }
save = Save
saved = Saved.
close = Close the list
close-more = No one can join, and tickets that become available go on general sale. People keep their position in case you reopen the list.
is-closed = The list is closed.
open = Open the list
people = People on the list
people-more = Tickets go to the first person whose request they fit.
no-name = No name
tickets = Tickets: { $count }
together = seated together
accessible = wheelchair space
joined = Joined { $time }
offered-until = Seats reserved until { $time }
next = Next page
close-question = Close the waiting list? Available tickets go on public sale.

### Names and answers for each ticket: fields on the page on which an order is paid, and at `/o/{id}/answers` afterwards.

who = Attendee details
name = Name
optional = optional
choose = Please choose
incomplete = Some details are missing. Your seats are still reserved.
title = Attendee details
until-begin = You can edit these details until the event starts. Names are printed on the tickets.
save = Save
saved = Saved.
back = Back to your tickets
change = Edit attendee details
ticket = Ticket { $number }

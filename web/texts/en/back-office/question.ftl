### Back-office page for setting up attendee names and questions.

title = Names and questions
more = Buyers answer at checkout, for each ticket or once per order, and can edit their answers until the event starts. Answers appear in the order, and names on the tickets and at check-in.
names = A name for each ticket
names-not = No
names-not-more = The buyer's name is enough.
names-optional = Optional
names-needed = Yes
names-needed-more = Required at checkout.
question = Question { $number }
text = Question
kind = Answer type
kind-text = Single line of text
kind-choice = List of choices
kind-consent = Consent checkbox
options = Choices, one per line
may-skip = Answer is optional
per-order = Ask once per order
another = Add question
back = Back without saving
no-text = Enter a question of at most 500 characters.
twice = This question is a duplicate.
no-options = Enter at least one choice, with no duplicates and up to 100 characters each.
kind-date = Date
areas = Ask only for certain tickets or extras
areas-more = If you tick none, it is asked for all tickets and for no extra.

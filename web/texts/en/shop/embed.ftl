### Events on other websites: a link to the shop that says "sold out" or "from 18:00", and an organizer's events as a list.

from = from { $time }

### Titles of the shop's legal pages and of the links to them.

imprint = Legal notice
privacy = Privacy
terms = Terms
contact = Contact

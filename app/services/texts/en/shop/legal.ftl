### A shop's legal pages: legal notice, privacy policy, terms and contact. Each is a page of the organizer's own site, or a text that

imprint = Legal notice
privacy = Privacy
terms = Terms
contact = Contact

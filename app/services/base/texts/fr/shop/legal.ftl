imprint = Mentions légales
privacy = Confidentialité
terms = CGV
contact = Contact

imprint = Impressum
privacy = Datenschutz
terms = AGB
contact = Kontakt

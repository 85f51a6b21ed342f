pdf = PDF
all-nights = Alle Termine
holds = Gesperrte Plätze
emails = Diese Zahlen jeden Morgen per E-Mail senden an
emails-more = Um 07:00 Uhr, als PDF und XLSX, bis zum Morgen nach der Veranstaltung. Trennen Sie Adressen mit Kommas.
not-an-address = „{ $text }“ ist keine E-Mail-Adresse.
too-many = Geben Sie höchstens { $max } E-Mail-Adressen ein.
has-ended = Die Veranstaltung ist vorbei oder abgesagt, daher werden keine weiteren E-Mails gesendet.

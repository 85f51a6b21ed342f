tickets-subject =
    { $count ->
        [one] Ihr Ticket: { $event }
       *[other] Ihre { $count } Tickets: { $event }
    }
change-subject = Geändert: { $event }
refund-subject = Erstattet: { $event }
returned-subject = Zurückgegeben: { $event }
exchanged-subject = Umgetauscht: { $event }
exchanged = Im Tausch bekommen Sie Tickets für { $event } in einer eigenen E-Mail.
cancelled-subject = Abgesagt: { $event }
test-ticket = Testticket
test-mode = Testmodus: Online-Zahlungen buchen kein Geld ab. Testtickets werden ungültig, wenn der Shop live geht.
test-order = Testbestellung: Es wurde kein Geld abgebucht oder erstattet. Die Tickets gelten nicht, sobald der Shop live ist.
changed = Die Veranstaltung hat sich geändert. Die neuen Angaben stehen unten.
seats-changed = Ihre Plätze haben sich geändert: { $seats }.
changed-more = Ihre Tickets bleiben gültig. Die aktualisierte Fassung finden Sie im Anhang.
new-tickets = Bitte verwenden Sie die neuen Tickets im Anhang. Die Tickets für die bisherigen Plätze sind ungültig.
address-corrected = Tickets, die vor der Korrektur Ihrer E-Mail-Adresse gedruckt oder verschickt wurden, sind ungültig.
others-moved = Tickets, die Sie weitergegeben haben, haben andere Plätze: { $seats }. Wer sie hat, bekommt eine E-Mail.
instead-of = { $new } (statt { $old })
later-subject = Bestellung bestätigt: { $event }
later = Ihre Bestellung ist bestätigt. Ihre Tickets erhalten Sie am { $time }, rechtzeitig zum Einlass, per E-Mail und im Shop. Ticketcodes, die Sie schon erhalten haben, gelten nicht mehr. Sie müssen nichts weiter tun.
later-for-all = Ihre Bestellung ist bestätigt. Ihre Tickets erhalten Sie am { $time }, rechtzeitig zum Einlass, per E-Mail und im Shop. Alle Gäste brauchen einen Ausweis mit dem Namen auf ihrem Ticket.
changed-later = Es gibt eine Änderung. Unten steht, was jetzt gilt.
event-cancelled = Die Veranstaltung ist abgesagt.
not-valid = Ihre Tickets gelten nicht mehr.
paid-out = Sie bekommen { $amount } von der Kasse zurück.
amount-refunded = Der Veranstalter hat eine Erstattung für diese Bestellung veranlasst.
credit-paid-out = Der Veranstalter zahlt Guthaben aus dieser Bestellung aus und zieht es von Ihrem Guthaben ab.
credit = Aus dieser Bestellung haben Sie insgesamt { $amount } Guthaben erhalten. Es verfällt nicht, und Sie können es beim nächsten Kauf bei diesem Veranstalter einlösen.
credit-spent = Die Kasse hat für diese Bestellung { $amount } Ihres Guthabens eingelöst. Wenn Sie das nicht veranlasst haben, wenden Sie sich an den Veranstalter.
stuck-subject = Ihre Erstattung ist nicht angekommen: { $event }
owed-subject = Ihre Erstattung liegt bereit: { $event }
bounced-subject = Ihre Zahlung ist fehlgeschlagen: { $event }
void = Nicht mehr gültig: { $seats }.
all-passed-on = Alle gültigen Tickets dieser Bestellung wurden weitergegeben.
lost-subject = Nicht mehr gültig: { $event }
lost = Zurückgegeben und nicht mehr gültig: { $seats }.
money-to-payer = Die Erstattung geht an die Person, die bezahlt hat.
others-stay = Ihre anderen Tickets gelten weiter.
resold-subject = Verkauft: { $event }
resold = Der Weiterverkauf ist abgeschlossen. Nicht mehr gültig: { $seats }.
stay-valid = Die folgenden Tickets bleiben gültig.
stay-valid-and-cost = Die folgenden Tickets bleiben gültig (bereits bezahlt: { $amount }).
doors = Einlass
block = Block
row = Reihe
seat = Platz
enter-by = Eingang
kind = Art
position = Ticket { $number } von { $count }
show-code = Zeigen Sie dieses Ticket am Einlass ausgedruckt oder auf dem Smartphone. Es gilt einmalig für eine Person.
code-on-phone = Ihr Ticketcode ändert sich laufend und ist nur auf dem Smartphone. Öffnen Sie Ihre Tickets, bevor Sie losgehen:
codes-change = Ihre Ticketcodes finden Sie auf Ihrer Ticketseite. Sie ändern sich laufend, Screenshots sind ungültig. Ohne Smartphone druckt die Kasse Ihre Tickets aus.
code-printed = Dieses Ticket wurde an der Kasse gedruckt. Nur dieser Ausdruck gilt.
show-codes = Zeigen Sie Ihre Tickets am Einlass in dieser E-Mail oder ausgedruckt vor. Alle Tickets sind auch im PDF.
show-extras = Zeigen Sie den Code eines Extras vor, wenn Sie es nutzen oder abholen, in dieser E-Mail oder ausgedruckt. Alle Codes sind auch im PDF.
extras-subject =
    { $count ->
        [one] Ihr Extra: { $event }
       *[other] Ihre { $count } Extras: { $event }
    }
fees = Inkl. Gebühren und Steuern
paid = Sie haben { $amount } bezahlt.
paid-and-returned = Sie haben { $paid } bezahlt und bekommen davon { $refund } zurück.
order = Bestellung { $order }
your-tickets = Tickets anzeigen:
your-order = Bestellung ansehen:
receipt = Beleg
cannot-come = Verhindert?
continued = Weiter auf Seite { $page }.
way = Der Weg von { $door } zum Platz
way-unknown = Ihr Platz im Saalplan
age =
    { $age ->
        [one] Ab { $age } Jahr
       *[other] Ab { $age } Jahren
    }
transferred-subject = Tickets weitergegeben: { $event }
remaining-subject =
    { $count ->
        [one] Ihr verbleibendes Ticket: { $event }
       *[other] Ihre { $count } verbleibenden Tickets: { $event }
    }
some-passed-on = Ein Teil dieser Bestellung wurde weitergegeben. Dies ist kein neuer Kauf. Die folgenden Tickets haben Sie noch.
labelled = { $label }: { $value }
valid-on = Gültig am
extra = Extra
no-admission = Gilt nicht als Eintrittskarte
show-pass = Zeigen Sie dieses Ticket am Eingang, gedruckt oder auf dem Handy. Es gilt für eine Person, einmal an jedem seiner Tage.
show-extra = Zeigen Sie diesen Code, wenn das Personal danach fragt. Er ist keine Eintrittskarte.
donation-thanks = Vielen Dank für Ihre Spende.
tickets-changed = Ihre Tickets haben sich geändert: { $tickets }. Bitte verwenden Sie die neuen im Anhang. Die bisherigen gelten nicht mehr.
extra-position = Extra { $number } von { $count }
extras = Extras
extras-note = Sie gelten nicht als Eintrittskarte.
paid-total = Bezahlt (inkl. Gebühren)
why = { $organizer } sendet diese E-Mail zur Bestellung { $order } für { $event }.

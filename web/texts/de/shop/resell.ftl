from-holder = Diese Bestellung enthält Tickets aus dem Weiterverkauf zum Shop-Preis. Sie erhalten neue Tickets, die bisherigen werden ungültig.
title = Tickets weiterverkaufen
which = Tickets auswählen
next = Weiter
whole-price = Was Sie bezahlt haben. Niemand zahlt mehr als den Preis im Shop.
part = Der Veranstalter behält { $percent } des Preises. Niemand zahlt mehr als den Preis im Shop.
stays-yours = Das Ticket gehört Ihnen, bis es verkauft ist.
stay-yours = Die Tickets gehören Ihnen, bis sie verkauft sind.
take-back-any-time = Sie können das Angebot beenden, solange niemand das Ticket reserviert hat.
then-money = Nach dem Verkauf werden { $amount } auf Ihr ursprüngliches Zahlungsmittel erstattet.
then-money-at-box-office = Dann bekommen Sie { $amount } zurück. Was Sie an der Kasse bezahlt haben, holen Sie dort ab.
then-money-to-buyer = Nach dem Verkauf werden { $amount } nicht Ihnen erstattet, sondern der Person, die die Tickets ursprünglich gekauft hat.
offer-one = { $seat } anbieten (Sie erhalten { $amount })
offer-more =
    { $count ->
        [one] { $count } Ticket anbieten (Sie erhalten { $amount })
       *[other] { $count } Tickets anbieten (Sie erhalten { $amount })
    }
on-sale = Im Weiterverkauf
until = bis { $time }
take-back = Angebot beenden
offered = Ihr Angebot ist online. Jedes Ticket bleibt bis zum Verkauf gültig. Danach erhalten Sie eine E-Mail, und der Betrag wird erstattet.
withdrawn = Das Angebot wurde beendet.
being-bought = Jemand hat dieses Ticket bis { $time } reserviert. Wird es nicht bezahlt, können Sie das Angebot danach beenden.
first-withdraw = Um diese Tickets weiterzuverkaufen, brechen Sie zuerst die Weitergabe ab.
to-offers = Weitergabe abbrechen
back = Zu Ihren Tickets
only-buyer = Weitergegebene Tickets können nicht weiterverkauft werden.

subject = Ihre Bestellung wurde storniert: { $event }
text = Ihre Bestellung { $order } für { $event } ist durch eine technische Störung verloren gegangen. Die Tickets sind nicht gültig. { $amount } werden auf Ihr ursprüngliches Zahlungsmittel erstattet. Wir bitten um Entschuldigung. Bitte bestellen Sie erneut, wenn Sie teilnehmen möchten.
headline = Ihre Bestellung wurde storniert
without-event = Ihre Bestellung { $order } ist durch eine technische Störung verloren gegangen. Die Tickets sind nicht gültig. { $amount } werden auf Ihr ursprüngliches Zahlungsmittel erstattet. Wir bitten um Entschuldigung. Bitte bestellen Sie erneut, wenn Sie teilnehmen möchten.

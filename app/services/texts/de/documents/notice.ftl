refunded = { $amount } werden auf Ihr ursprüngliches Zahlungsmittel erstattet. Die Gutschrift kann einige Tage dauern.
paid-out = Der Veranstalter hat Ihnen { $amount } zurückgezahlt.
pending = Eine Erstattung von { $amount } ist beim Zahlungsanbieter noch in Bearbeitung.
stuck = Ihre Bank hat unsere Erstattung von { $amount } zurückgeschickt, vielleicht weil die Karte gesperrt ist. Das Geld gehört weiter Ihnen. Wir versuchen es wieder; gibt es die Karte nicht mehr, sagen Sie dem Veranstalter, wohin es soll.
owed = Der Veranstalter schuldet Ihnen { $amount }. Holen Sie das Geld an der Kasse ab, oder bitten Sie dort um eine Überweisung. Ihre Bestellnummer ist { $order }.
charged-back = Ihre Bank hat { $amount } der Zahlung zurückgebucht. Dieser Betrag wird nicht noch einmal erstattet.
bounced = Ihre Zahlung von { $amount } ist fehlgeschlagen: Ihre Bank hat die Lastschrift zurückgegeben.
abandoned = Die Erstattung auf Ihr ursprüngliches Zahlungsmittel war nicht möglich.

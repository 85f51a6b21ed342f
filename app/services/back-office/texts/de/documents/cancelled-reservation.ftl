subject = Abgesagt: { $event }
opening = Die Veranstaltung ist abgesagt, damit endet Ihre Reservierung. Sie müssen nichts bezahlen.
seats = Reserviert: { $seats }. Bestellung { $order }.

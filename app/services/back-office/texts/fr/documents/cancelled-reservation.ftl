subject = Annulation : { $event }
opening = L’événement est annulé, votre réservation prend donc fin. Vous n’avez rien à payer.
seats = Réservation : { $seats }. Commande { $order }.

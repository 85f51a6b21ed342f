offer-subject =
    { $count ->
        [one] { $sender } vous a envoyé un billet : { $event }
       *[other] { $sender } vous a envoyé { $count } billets : { $event }
    }
accept-until = Vous n’avez rien à payer. Acceptez le transfert avant le { $time } :
accept-at-shop = Vous n’avez rien à payer. Pour accepter le billet, connectez-vous à notre billetterie avec cette adresse e-mail.
accepted-subject = { $recipient } a accepté votre billet : { $event }
accepted = Le code de votre billet n’est plus valable.
cancelled-subject = Transfert annulé : { $event }
cancelled = { $sender } a annulé ce transfert. Vous ne pouvez plus l’accepter.
declined-subject = Transfert refusé : { $event }
declined = { $recipient } a refusé ce transfert. Vos billets restent valables.
unknown-sender = Quelqu’un

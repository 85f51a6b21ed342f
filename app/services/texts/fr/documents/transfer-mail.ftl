offer-subject = { $sender } vous a envoyé un billet : { $event }
accept-until = Vous n’avez rien à payer. Acceptez le billet avant le { $time } :
accept-at-shop = Vous n’avez rien à payer. Pour accepter le billet, connectez-vous à notre billetterie avec cette adresse e-mail.
accepted-subject = { $recipient } a accepté votre billet : { $event }
accepted = Le code de votre billet n’est plus valable.

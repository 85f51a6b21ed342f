title = Des billets pour vous
from =
    { $count ->
        [one] { $sender } vous a envoyé un billet.
       *[other] { $sender } vous a envoyé { $count } billets.
    }
until = Vous n’avez rien à payer. Acceptez avant le { $time }.
accept = Accepter
decline = Refuser
none = Vous n’avez aucun transfert à accepter.
signed-in-as = Vous utilisez le compte { $email }. Pour accepter un transfert, connectez-vous avec l’adresse à laquelle il a été envoyé.
other-address = Utiliser un autre e-mail
my-tickets = Vos billets
somebody = Quelqu’un
sign-in = Vous n’avez rien à payer. Pour accepter, connectez-vous avec l’adresse e-mail qui a reçu ce lien.
ended = Ce lien n’est plus valable. Le transfert a été accepté, refusé ou annulé, ou il a expiré.
own-name = Votre nom, imprimé sur vos billets (facultatif)
accepted = Transfert accepté. Vous trouverez les billets ci-dessous.

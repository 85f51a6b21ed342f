passed-on = Ce billet a été transféré.
resold = Ce billet a été revendu.
returned = Ce billet a été rendu.
none-left = Vous n’avez plus ces billets
nothing-to-show = Il n’y a aucun code à présenter à l’entrée.
later = Code du billet disponible le { $time }.
later-more = Votre commande est confirmée. Vous recevrez vos billets ici et par e-mail le { $time }, à temps pour l’événement. Vous n’avez rien à faire.

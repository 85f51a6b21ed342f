from-holder = Cette commande comprend des billets revendus au prix de la billetterie par une personne qui ne peut pas venir. Vous recevez de nouveaux billets et les siens sont annulés.
title = Revendre des billets
which = Choisissez les billets
next = Continuer
whole-price = La totalité du prix payé. Les acheteurs ne paient jamais plus que le prix de la billetterie.
part = L’organisateur retient { $percent } du prix. Les acheteurs ne paient jamais plus que le prix de la billetterie.
stays-yours = Le billet reste à vous jusqu’à sa vente.
stay-yours = Les billets restent à vous jusqu’à leur vente.
take-back-any-time = Vous pouvez retirer un billet de la vente, sauf si un acheteur l’a réservé.
then-money = Après la vente, nous rembourserons { $amount } sur votre moyen de paiement d’origine.
then-money-at-box-office = Après la vente, vous récupérez { $amount }. Les paiements effectués au guichet y sont remboursés.
then-money-to-buyer = Après la vente, nous rembourserons { $amount } à l’acheteur initial, et non à vous.
offer-one = Revendre { $seat } (vous recevez { $amount })
offer-more =
    { $count ->
        [one] Revendre { $count } billet (vous recevez { $amount })
       *[other] Revendre { $count } billets (vous recevez { $amount })
    }
on-sale = En revente
until = jusqu’au { $time }
take-back = Retirer de la vente
offered = Votre annonce est en ligne. Chaque billet reste valable jusqu’à sa vente. Nous vous préviendrons alors par e-mail et effectuerons le remboursement.
withdrawn = La mise en vente a été annulée.
being-bought = Un acheteur a réservé ce billet jusqu’au { $time }. S’il ne paie pas, vous pourrez ensuite le retirer de la vente.
first-withdraw = Pour revendre ces billets, annulez d’abord leur transfert.
to-offers = Annuler le transfert
back = Revenir à vos billets
only-buyer = Les billets reçus par transfert ne peuvent pas être revendus.

have-code = Saisir un code promo
title = Votre code promo
code = Code promo
use- = Appliquer
remove = Retirer
saved = { $code } : { $amount } de réduction.
counts-for = Le code promo s’applique à { $count } de vos billets.
only = Uniquement pour : { $categories }.
kept =
    { $count ->
        [one] Ce code promo débloque { $count } place.
       *[other] Ce code promo débloque { $count } places.
    }
early = Votre prévente commence le { $time }, avant la mise en vente générale.
until = Valable jusqu’au { $time }.
each =
    { $count ->
        [one] { $count } billet maximum.
       *[other] { $count } billets maximum.
    }
at-payment = Le prix s’affichera à l’étape du paiement.
to-event = Voir l’événement
too-many = Trop de codes promo incorrects. Réessayez dans quelques minutes.
unknown = Ce code promo n’est pas valable. Vérifiez votre saisie.
over = Ce code promo a expiré.
used-up = Ce code promo a atteint sa limite d’utilisation.
not-here = Ce code promo ne s’applique pas à ces billets.
needed = Ces billets ont été réservés avec un code promo, qui ne peut être ni retiré ni remplacé.

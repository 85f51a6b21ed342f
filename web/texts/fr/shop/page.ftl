skip = Aller au contenu
my-tickets = Mes billets
account = Compte
organizer = Organisateur
sign-in = Connexion
try-again = Réessayer maintenant
all-events = Tous les événements
reference = Référence pour l’assistance :
events = Événements
more-events = Autres événements
no-events = Aucun événement à venir
no-events-more = Rien n’est en vente pour le moment. Les prochains événements apparaîtront sur cette page.
calendar = Calendrier
from-month = À partir de
any-month = Aujourd’hui
sign-tickets = Billets
sign-later = Bientôt en vente
more-about = En savoir plus
search = Chercher
search-hint = Événement, lieu, ville
nothing-found = Aucun événement ne correspond à votre recherche.
sold-out = Complet
paused = Vente suspendue
closed = Vente terminée
event-cancelled = Annulé
few-left =
    { $count ->
        [one] Encore { $count } billet
       *[other] Encore { $count } billets
    }
price-range = de { $min } à { $max }
free-or-up-to = gratuit ou jusqu’à { $price }
on-sale-from = En vente le
sale-of = Mise en vente : { $event }
opening-by-lot = Chaque personne alors en salle d’attente reçoit une position tirée au sort dans la file : inutile d’arriver tôt.
opening-first-come = Les billets sont vendus par ordre d’arrivée.
instead-of = { $new } (au lieu de { $old })
doors = Ouverture des portes à { $time }.
ends = Fin : { $time }.
age =
    { $age ->
        [one] Dès { $age } an.
       *[other] Dès { $age } ans.
    }
hall-plan = Plan de salle
prices = Tarifs
left = encore { $count }
and-more =
    { $count ->
        [one] { $sections } et { $count } autre
       *[other] { $sections } et { $count } autres
    }
with-code = Code promo :
less = { $discount } de réduction
any-for = Tous les billets à { $price }
free-tickets = Billets gratuits
fees-included = Les prix incluent tous les frais.
companion-who = { $type } : pour l’accompagnateur d’une personne en fauteuil roulant. Un billet par place fauteuil roulant.
limit =
    { $count ->
        [one] { $count } billet maximum par personne.
       *[other] { $count } billets maximum par personne.
    }
refund-rules = Remboursement, transfert et revente
ask-to-return = Pour rendre un billet, contactez { $seller }.
sold-by = Billets vendus par
choose-seats = Choisir mes places
choose-tickets = Choisir mes billets
reserved = Réservé
none-free = Aucun billet pour le moment
to-your-seats = Voir vos billets réservés
look-again = Actualiser
look-again-hint = Les billets réservés non payés sont remis en vente après quelques minutes.
sign-in-now = Se connecter
sign-in-now-hint = Cela ne prend qu’une minute et vous fera gagner du temps.
ready = Votre session est ouverte.
ready-more = Revenez sur cette page à l’ouverture de la vente.
waiting-room = Salle d’attente
join-queue = Entrer en salle d’attente
join-queue-hint = Vous avez une seule position dans la file d’attente, quel que soit l’appareil utilisé.
you-are-in = Vous êtes en salle d’attente
drawn-by-lot = À l’ouverture de la vente, votre position dans la file d’attente est tirée au sort, quelle que soit votre heure d’arrivée. Gardez cette page ouverte ou revenez avec le même compte.
joined =
    { $count ->
        [one] { $count } personne est ici.
       *[other] { $count } personnes sont ici.
    }
people-ahead =
    { $count ->
        [one] personne devant vous
       *[other] personnes devant vous
    }
you-are-next = C’est bientôt à vous
your-turn = Votre tour
wait-pattern = dans { $min } à { $max } min
wait-soon = dans moins de 2 min
wait-soon-and-pay = dans moins de 2 min. Préparez votre carte.
wait-unknown = pas encore d’estimation
tickets-left = Restera-t-il des billets ?
odds-in-20 =
    { $count ->
        [one] { $chance } : { $count } chance sur 20
       *[other] { $chance } : { $count } chances sur 20
    }
odds-good = Très probable
odds-fair = Possible
odds-poor = Peu probable
your-number = Vous avez le numéro { $position }.
keep-page = Gardez cette page ouverte ou revenez avec le même compte.
choose-until = C’est votre tour. Vous pouvez choisir jusqu’à
how-many = Combien de billets ?
change-count = Modifier les billets
highest-price = Prix maximum par billet
any-price = Tous les prix
accessible = Inclure une place fauteuil roulant
find-seats = Voir les meilleures places
choose-yourself = Ou choisissez vos places
map = Plan
list = Liste
zoom-in = Agrandir
zoom-out = Réduire
whole-hall = Toute la salle
close-map = Fermer le plan
map-help = Plan de salle. Les mêmes places sont disponibles dans la liste.
tap-seats = Touchez un bloc, puis choisissez vos places.
row = Rang
seat = Place
wheelchair = place fauteuil roulant
companion = place accompagnateur
restricted-view = visibilité réduite
extra-legroom = espace jambes élargi
many-seats =
    { $count ->
        [one] { $count } billet, { $price }
       *[other] { $count } billets, { $price }
    }
take-these = Réserver ces places
tickets =
    { $count ->
        [one] { $count } billet
       *[other] { $count } billets
    }
replaced-by-choice = Ces places sont sélectionnées ci-dessous. Touchez-en une pour la retirer, ou une autre pour l’ajouter.
back-to-found = Revenir à ces places
continue-to-payment = Passer au paiement
continue-to-tickets = Passer aux billets
sign-in-next = Connectez-vous à l’étape suivante. Vos billets seront alors réservés.
no-single-seats = Merci de ne pas laisser de place isolée à côté des vôtres.
stays-alone = Une place resterait isolée : { $seat }.
only-accessible = Places fauteuil roulant et accompagnateur uniquement
only-full-view = Exclure la visibilité réduite
your-seats = Vos places
found = Nous avons trouvé ces places
keep-these = Garder ces places
show-others = Voir d’autres places
choose-myself = Choisir moi-même
enter-by = Votre entrée : { $door }.
line-is-way = La ligne indique le trajet depuis cette entrée.
tickets-each =
    { $count ->
        [one] { $count } billet à { $price }
       *[other] { $count } billets à { $price } l’unité
    }
found-in-hall = Vos places sur le plan
no-others = Aucune place similaire n’est disponible.
still-yours = Votre sélection reste réservée.
free-instead = Disponibilités à proximité : { $seats }.
instead = Ce choix ne laisse aucune place isolée : { $seats }.
seats-each = { $seats }, { $price } la place
and = et
reserve-again = Vous pourrez réserver à nouveau dans { $count } min.
at-most =
    { $count ->
        [one] Vous pouvez choisir { $count } place maximum.
       *[other] Vous pouvez choisir { $count } places maximum.
    }
more-tickets =
    { $count ->
        [one] Vous pouvez encore choisir { $count } place.
       *[other] Vous pouvez encore choisir { $count } places.
    }
nothing-chosen = Aucune place sélectionnée.
nothing-chosen-more = Choisissez des places dans la liste ou laissez-nous trouver les meilleures.
event-changed = L’événement a été modifié.
event-changed-more = Nouvelles informations : { $details }. Si vous souhaitez toujours y assister, sélectionnez à nouveau vos billets.
event-changed-checkout = Vérifiez les nouvelles informations avant de continuer : { $details }.
pay-title = Paiement
for-whom = Tarif
update-price = Actualiser le total
new-price = Le total a changé selon les tarifs choisis. Vérifiez-le avant de payer.
companion-only = Vous pouvez réserver un billet accompagnateur par place fauteuil roulant de votre commande.
type-retired = Ce type de billet n’est plus en vente. Choisissez-en un autre.
declined = Le paiement n’a pas abouti.
declined-more = Rien n’a été débité et vos billets restent réservés. Réessayez ou utilisez un autre moyen de paiement.
last-attempt = C’est le dernier essai.
test-cards = Carte de test
test-cards-more = Cette billetterie utilise un prestataire de test. Rien n’est débité.
card-good = Paiement accepté
card-declined = Paiement refusé
card-confirmed = Paiement avec authentification
form-needs-script = Le formulaire de paiement nécessite JavaScript. Les données de carte sont transmises au prestataire de paiement, pas à cette billetterie.
below-minimum = Le minimum pour payer en ligne est de { $amount }. Veuillez contacter l’organisateur.
no-online-payment = Le paiement en ligne n’est pas disponible dans cette billetterie.
no-online-payment-more = Rien n’a été débité. Veuillez contacter l’organisateur si aucun autre moyen de paiement n’est proposé ici.
only-bank-transfer = Les billets de cet événement se règlent par virement.
only-at-organizer = Veuillez contacter l’organisateur pour acheter des billets.
test-mode = Mode test :
test-mode-more = les paiements en ligne ne sont pas débités. Les billets de test ne seront plus valables après la mise en service de la billetterie.
confirm-title = Confirmez le paiement auprès de votre banque
confirm-more = Vous avez jusqu’à { $time }. Vos billets restent réservés et rien n’est débité avant votre confirmation.
confirm-go = Accéder à votre banque
confirm-other = Payer autrement
confirm-open = Connexion à votre banque…
redirect-hint = Vous choisirez votre moyen de paiement à la page suivante, chez notre prestataire de paiement.
redirect-title = Terminez votre paiement
redirect-more = Vos billets restent réservés tant que la page de paiement est valide. Si vous venez de payer, ils s’afficheront ici dans un instant.
redirect-go = Continuer vers le paiement
other-account = Ce moyen de paiement est momentanément indisponible et rien n’a été débité. Veuillez saisir à nouveau votre paiement.
pay = Commander et payer { $amount }
still-asking = Paiement en cours…
free-title = Vos billets
get-tickets = Obtenir gratuitement
getting-tickets = Création de vos billets…
getting-tickets-more = Ils apparaîtront ici dans un instant. Vous pouvez aussi fermer cette page et les retrouver dans « Mes billets ».
you-buy-from = Vendeur : { $seller }.
terms-of-seller = Les conditions générales de vente de { $seller } s’appliquent.
terms-of-shop = Les conditions générales de vente de cette billetterie s’appliquent.
tickets-go-to = Les billets seront envoyés à
change-address = Changer d’e-mail
address-not-changed = Ces billets ne peuvent pas être rattachés à cette adresse e-mail. Ils vous restent réservés.
free = Gratuit
complimentary = Invitation
give-back = Annuler la réservation
reservation-changed = Votre réservation a été modifiée. Voici les informations à jour.
office-changes = Pour modifier cette réservation, contactez la billetterie.
release-all = Oui, libérer tous les billets
other-seats = Changer de places
unpaid-pause = Si vous réservez plusieurs fois sans acheter, ou laissez expirer une réservation du nombre maximal de billets, vous devrez patienter avant de réserver à nouveau.
yours-until = Réservé jusqu’à
time-left = Temps restant
minutes-left =
    { $count ->
        [one] encore { $count } minute
       *[other] encore { $count } minutes
    }
seconds-left = encore { $time }
total = Total (frais inclus)
asking-bank = Paiement en cours
asking-bank-more = Vos billets apparaîtront ici dès que votre banque aura confirmé le paiement. Vous pouvez aussi fermer cette page et les retrouver dans « Mes billets ».
expired = Votre réservation a expiré
failed = Votre commande n’a pas abouti
failed-more = Rien n’a été débité. Tout montant bloqué sur votre compte sera libéré automatiquement.
cancelled = Votre réservation a été annulée
cancelled-more = Rien n’a été débité.
is-cancelled = L’événement est annulé.
is-cancelled-more = Les billets ne sont plus valables. Les achats sont remboursés sur le moyen de paiement d’origine.
refunded = Cette commande a été remboursée
returned = Ces billets ont été rendus
exchanged = Ces billets ont été échangés
tickets-void = Les billets ne sont plus valables.
still-free = Toujours en vente : { $seats }.
no-longer-free = Certaines de ces places ne sont plus disponibles : { $seats }.
free-soon = De nouveau en vente dans un instant : { $seats }.
find-others = Trouver d’autres places
same-seats = Réserver à nouveau
you-have-seats = Vos billets sont confirmés
you-have-extras = Votre commande est confirmée
charged = Montant payé : { $amount }.
partly-returned = Vous avez payé { $paid }. Votre remboursement est de { $refund }.
show-code = Présentez votre billet à l’entrée, sur mobile ou imprimé.
a-ticket = Ceci est un billet
ticket-code = Code du billet
ticket-void = Ce billet n’est plus valable.
position = { $number } sur { $count }
way = Trajet de l’entrée à votre place
tickets-pdf = Billets en PDF
to-calendar = Ajouter à l’agenda
to-apple-wallet = Ajouter à Apple Wallet
to-google-wallet = Ajouter à Google Wallet
mail-again = Renvoyer les billets par e-mail
mailed = Vos billets sont en cours d’envoi.
undeliverable = L’e-mail contenant vos billets n’a pas pu être remis. Téléchargez-les ici.
tickets-appear = Vos billets apparaissent ici peu après votre achat.
no-coming-tickets = Vous n’avez aucun billet pour un événement à venir.
show-codes = Voir les billets
continue-order = Continuer
to-payment = Passer au paiement
not-valid = Annulés, rendus et transférés
tickets-gone = Vous n’avez plus ces billets
tickets-gone-more = Vous avez transféré, revendu ou rendu vos billets.
other-dates = Autres dates
resold = billet en revente
tickets-returned = Billets rendus
past = Passés ({ $count })
kept = Enregistré sur ce téléphone :
kept-more = Les modifications ultérieures ne s’affichent pas hors connexion.
opens-offline = Disponible hors connexion.
list-incomplete = Les billets que vous venez d’acheter peuvent mettre un instant à apparaître.
order-pending = Réservé, en attente de paiement
order-unconfirmed = Réservé, à confirmer
order-processing = Paiement en cours
development-mailbox = Boîte mail de développement
files = Pièces jointes :
signed-in = Connexion réussie
continue- = Continuer
buyer-name = Votre nom (facultatif)
buyer-name-hint = Il permet à la billetterie de retrouver votre commande si vous appelez. Il est enregistré dans votre compte.
other-unpaid = Vous avez une autre réservation non payée :

tickets-subject =
    { $count ->
        [one] Votre billet : { $event }
       *[other] Vos { $count } billets : { $event }
    }
change-subject = Modification : { $event }
refund-subject = Remboursement : { $event }
returned-subject = Retour de billets : { $event }
exchanged-subject = Échange de billets : { $event }
exchanged = En échange, vous recevez des billets pour { $event } dans un e-mail séparé.
cancelled-subject = Annulation : { $event }
test-ticket = Billet de test
test-mode = Mode test : les paiements en ligne ne sont pas débités. Les billets de test ne seront plus valables après la mise en service de la billetterie.
test-order = Commande de test : rien n’a été débité ni remboursé. Ses billets ne sont pas valables après la mise en service de la billetterie.
changed = L’événement a été modifié. Les nouvelles informations figurent ci-dessous.
seats-changed = Vos places ont changé : { $seats }.
changed-more = Vos billets restent valables. Leur version à jour est en pièce jointe.
new-tickets = Veuillez utiliser les nouveaux billets ci-joints. Ceux de vos anciennes places ne sont plus valables.
address-corrected = Les billets imprimés ou envoyés avant la correction de votre adresse e-mail ne sont plus valables.
others-moved = Les places ont changé pour des billets que vous avez transférés : { $seats }. Nous préviendrons leurs titulaires par e-mail.
instead-of = { $new } (au lieu de { $old })
later-subject = Commande confirmée : { $event }
later = Votre commande est confirmée. Vous recevrez vos billets par e-mail et sur la billetterie le { $time }, avant l’ouverture des portes. Les codes que vous avez déjà reçus ne sont plus valables. Vous n’avez rien à faire.
later-for-all = Votre commande est confirmée. Vous recevrez vos billets par e-mail et sur la billetterie le { $time }, avant l’ouverture des portes. Chaque personne doit présenter une pièce d’identité au nom figurant sur son billet.
changed-later = Votre réservation a été modifiée. Les nouvelles informations figurent ci-dessous.
event-cancelled = L’événement est annulé.
not-valid = Vos billets ne sont plus valables.
paid-out = Le guichet vous rembourse { $amount }.
amount-refunded = L’organisateur a effectué un remboursement pour cette commande.
credit-paid-out = L’organisateur vous rembourse un avoir issu de cette commande et le déduit de votre solde.
credit = Vous avez reçu un avoir total de { $amount } pour cette commande. Il n’expire pas et vous pouvez l’utiliser lors de votre prochain achat auprès de cet organisateur.
credit-spent = Le guichet a utilisé { $amount } de votre avoir pour cette commande. Si vous ne l’avez pas demandé, contactez l’organisateur.
stuck-subject = Votre remboursement n’a pas abouti : { $event }
owed-subject = Récupérez votre remboursement : { $event }
bounced-subject = Votre paiement a échoué : { $event }
void = Désormais sans validité : { $seats }.
all-passed-on = Tous les billets valables de cette commande ont été transférés.
lost-subject = Annulation de billets : { $event }
lost = Sans validité à la suite d’un retour : { $seats }.
money-to-payer = Le remboursement est versé à l’acheteur initial.
others-stay = Vos autres billets restent valables.
resold-subject = Revente effectuée : { $event }
resold = Revente effectuée. Billets désormais non valables : { $seats }.
stay-valid = Les billets ci-dessous restent valables.
stay-valid-and-cost = Les billets ci-dessous restent valables (déjà payé : { $amount }).
doors = Ouverture
block = Bloc
row = Rang
seat = Place
enter-by = Entrée
kind = Tarif
position = Billet { $number } sur { $count }
show-code = Présentez ce billet à l’entrée, imprimé ou sur mobile. Valable une fois, pour une personne.
code-on-phone = Le code du billet change régulièrement : il n’est que sur votre mobile. Ouvrez vos billets avant de partir :
codes-change = Les codes figurent sur la page de vos billets et changent régulièrement : les captures d’écran ne fonctionnent pas. Si vous n’avez pas de mobile, le guichet peut imprimer vos billets.
code-printed = Ce billet a été imprimé au guichet. Seul l’exemplaire du guichet est valable.
show-codes = Présentez vos billets à l’entrée, dans cet e-mail ou imprimés. Ils figurent aussi tous dans le PDF.
show-extras = Présentez le code de chaque option pour l’utiliser ou la retirer, dans cet e-mail ou imprimé. Les codes figurent aussi tous dans le PDF.
extras-subject =
    { $count ->
        [one] Votre option : { $event }
       *[other] Vos { $count } options : { $event }
    }
fees = Frais et taxes inclus
paid = Vous avez payé { $amount }.
paid-and-returned = Vous avez payé { $paid }. Votre remboursement est de { $refund }.
order = Commande { $order }
your-tickets = Afficher les billets :
your-order = Voir votre commande :
receipt = Reçu
cannot-come = Un imprévu ?
continued = Suite page { $page }.
way = { $door } : trajet jusqu’à votre place
way-unknown = Votre place sur le plan
age =
    { $age ->
        [one] Dès { $age } an
       *[other] Dès { $age } ans
    }
transferred-subject = Billets transférés : { $event }
remaining-subject =
    { $count ->
        [one] Votre billet restant : { $event }
       *[other] Vos { $count } billets restants : { $event }
    }
some-passed-on = Une partie de cette commande a été transférée. Il ne s’agit pas d’un nouvel achat. Il vous reste les billets ci-dessous.
labelled = { $label } : { $value }
valid-on = Jours de validité
extra = Option
no-admission = Ne donne pas droit à l’entrée
show-pass = Présentez ce billet à l’entrée, imprimé ou sur votre téléphone. Il est valable pour une personne, une fois par jour de validité.
show-extra = Présentez ce code à la demande du personnel. Ce n’est pas un billet d’entrée.
donation-thanks = Merci pour votre don.
tickets-changed = Vos billets ont changé : { $tickets }. Veuillez utiliser les nouveaux billets joints. Les précédents ne sont plus valables.
extra-position = Option { $number } sur { $count }
extras = Options
extras-note = Elles ne donnent pas accès à l’événement.
paid-total = Payé (frais inclus)
why = { $organizer } vous envoie cet e-mail au sujet de la commande { $order } pour { $event }.

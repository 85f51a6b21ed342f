joining = Accès à la salle d’attente
joining-more = La demande est forte. Votre navigateur effectue une vérification rapide pour écarter les robots. Vous n’avez rien à faire.
show-person = La demande est forte. Veuillez confirmer que vous n’êtes pas un robot.
join-later = Cela ne fonctionne pas ? Appuyez sur le bouton après { $time }. Vos chances au tirage au sort restent les mêmes.
code-coming = Demande du code en cours
code-coming-more = La demande est forte. Votre navigateur effectue une vérification rapide pour écarter les robots. Vous n’avez rien à faire.
code-show-person = La demande est forte. Veuillez confirmer que vous n’êtes pas un robot.
code-later = Cela ne fonctionne pas ? Appuyez sur le bouton après { $time }.
draw-in = Tirage au sort dans
draw-in-minutes = Tirage dans { $count } min
lost = Connexion perdue.
lost-more = Vous gardez votre position dans la file d’attente. Cette page s’actualisera au retour de la connexion.
lost-title = Hors connexion
alarm = Sonner quand c’est mon tour
alarm-on = Son activé. Désactiver
your-turn = C’est votre tour
too-late = Vous avez peu de chances d’obtenir des billets.
too-late-more = Les billets risquent d’être épuisés avant votre tour. Vous gardez votre position au cas où d’autres se libéreraient.
you = Vous
had-turn = Déjà passés
ahead-of-you = Devant vous
behind-you = Derrière vous
people-to-a-dot =
    { $count ->
        [one] Chaque point représente { $count } personne.
       *[other] Chaque point représente { $count } personnes.
    }
drawing = Tirage au sort en cours
drawing-more = La liste est close. À { $time }, une valeur aléatoire publique que personne ne connaît encore déterminera l’ordre. Votre position dans la file d’attente s’affichera ici.
roster-kept = Empreinte de la liste : { $fingerprint }. Votre navigateur la conserve pour vous permettre de vérifier le tirage.
check-draw = Vérifier le tirage
title = Le tirage au sort
explained =
    { $count ->
        [one] Il y avait { $count } personne en salle d’attente à l’ouverture de la vente. L’ordre a été déterminé par une valeur aléatoire diffusée ensuite par un réseau public. Nul n’a pu l’influencer : ni cette billetterie, ni l’organisateur, ni personne sur la liste.
       *[other] Il y avait { $count } personnes en salle d’attente à l’ouverture de la vente. L’ordre a été déterminé par une valeur aléatoire diffusée ensuite par un réseau public. Nul n’a pu l’influencer : ni cette billetterie, ni l’organisateur, ni personne sur la liste.
    }
nothing-drawn = Moins de deux personnes attendaient à l’ouverture de la vente : il n’y a donc pas eu de tirage. L’accès se fait par ordre d’arrivée.
waits = Le tirage au sort a lieu à l’ouverture de la vente. Cette page indiquera ensuite comment le vérifier.
by-secret = Ce tirage a été déterminé par une valeur secrète détenue par l’organisateur. Son empreinte a été publiée à la création de l’événement, et la valeur elle-même après le tirage.
closed-at = Clôture de la liste
people = Participants
fingerprint = Empreinte de la liste
value = Valeur aléatoire
round = Tour { $round } de { $beacon }
check-place = Vérifier ma position
check-whole = Vérifier tout le tirage
check-whole-more = Votre navigateur télécharge la liste pseudonymisée et refait le tirage.
elsewhere = Vous pouvez aussi enregistrer la liste et la vérifier sans cette billetterie :
save-list = Enregistrer la liste
later =
    { $count ->
        [one] La valeur aléatoire a été publiée { $count } seconde après la clôture de la liste.
       *[other] La valeur aléatoire a été publiée { $count } secondes après la clôture de la liste.
    }
kept = L’empreinte correspond à celle que ce navigateur a enregistrée à { $time }.
same-value = { $host }, un serveur du générateur aléatoire public, indique la même valeur.
no-network = Impossible de joindre le générateur aléatoire public pour comparer la valeur.
test = Ceci est une démonstration : tout le monde peut calculer ses valeurs aléatoires à l’avance.
in-list = Vous figurez sur la liste sous le pseudonyme { $pseudonym }.
place = La valeur vous attribue le numéro { $position } sur { $count }.
whole =
    { $count ->
        [one] { $count } personne a participé une seule fois, et l’empreinte { $fingerprint } correspond à la liste.
       *[other] Les { $count } personnes ont chacune participé une seule fois, et l’empreinte { $fingerprint } correspond à la liste.
    }
read = Lecture des participants : { $read } sur { $count }.
wrong-round = Le tirage n’a pas utilisé la bonne valeur aléatoire.
changed = La liste a été modifiée après sa clôture.
wrong-value = Le générateur aléatoire public a diffusé une autre valeur.
not-in-list = Vous ne figurez pas sur la liste publiée.
wrong-place = La valeur aléatoire vous attribue une autre position.
no-group = Comme lors de votre inscription, votre ligne n’a pas d’identifiant de domaine. Aucune limite par domaine ne vous concerne.
same-group = Comme lors de votre inscription, votre ligne porte l’identifiant de domaine { $tag }.
wrong-group = Votre ligne porte un autre identifiant de domaine que lors de votre inscription.
needs-whole = Votre position dépend aussi des autres lignes. Pour la contrôler, vérifiez tout le tirage ci-dessous.
moved =
    { $count ->
        [one] { $count } inscription est en fin de file, car beaucoup de personnes ont participé avec son domaine de messagerie.
       *[other] { $count } inscriptions sont en fin de file, car beaucoup de personnes ont participé avec leur domaine de messagerie.
    }
you-moved = Votre inscription a été placée en fin de file.
twice = Une personne figure deux fois sur la liste.
not-drawn = Vous n’avez pas participé au tirage, car la liste était déjà close à votre arrivée.
no-answer = La vérification n’a pas abouti. Veuillez réessayer.
join-with-address = Saisissez votre adresse e-mail. Vous ne recevrez un code de connexion qu’à l’approche de votre tour.
sign-in-instead = Se connecter plutôt
drawn-at-opening = À l’ouverture de la vente, votre position dans la file d’attente est tirée au sort, quelle que soit votre heure d’arrivée.
joined-as = Vous attendez avec l’adresse { $email }.
code-at-turn = Vérifiez l’orthographe et gardez cette page ouverte : elle demandera votre code à l’approche de votre tour.
verify-now = Vérifier mon adresse maintenant
verify-now-more = Si vous avez déjà rejoint la file avec cette adresse, vous retrouvez aussi cette position.
code-sent = Un code est en route vers cette adresse.
code-sent-last = Votre code sera envoyé après ceux des personnes dont le tour approche. Vous gardez votre position en attendant.
verify = Vérifiez votre adresse e-mail
verify-more = Votre tour approche. Saisissez le code reçu par e-mail pour garder votre position. Si l’e-mail tarde, vous avez au moins 30 minutes et passez ensuite en priorité.
lapsed = Votre position a expiré.
lapsed-more = L’adresse e-mail n’a pas été vérifiée à temps. Vous pouvez rejoindre à nouveau la file, en dernière position.
entry-lost = Votre position a été perdue lors d’un incident technique.
join-again = Nous en sommes désolés. Veuillez vous inscrire à nouveau. Si vous avez utilisé un code d’accès, saisissez-le à nouveau.
too-late-to-join = Nous en sommes désolés. Il n’est plus possible de s’inscrire. Veuillez contacter l’organisateur.
undecided = Le tirage est retardé.
undecided-more = Un incident technique a peut-être effacé son résultat. L’organisateur reproduira le tirage publié ou en demandera un nouveau.
repeated = Ce tirage a été reproduit après un incident technique.
repeated-more = L’organisateur a saisi l’empreinte de la liste et le tour qui avaient été publiés, si bien que toutes les positions sont inchangées. Vous pouvez les comparer avec un précédent e-mail de résultat.
redrawn = Il s’agit d’un nouveau tirage après un incident technique.
redrawn-more = Il utilise une valeur aléatoire diffusée seulement après l’incident. Toute position affichée auparavant n’est plus valable.
restored = La billetterie a été restaurée à un état antérieur avant ce tirage.
restored-more = Si une position vous avait été attribuée auparavant, elle n’est plus valable.
paused = La vente est suspendue
paused-title = Vente suspendue
place-safe = Vous gardez votre place dans la file d’attente.
still-tickets = Il reste des billets.
continues = Gardez cette page ouverte. Elle reprendra automatiquement.
message-from = Message de { $organizer }
opening-moved = L’heure d’ouverture a changé :
turn-kept = Votre tour est en attente
turn-kept-more = Votre tour n’expire pas pendant la suspension.
sold-out-more = Vous gardez votre place. Si des billets redeviennent disponibles, cette page reprendra automatiquement.

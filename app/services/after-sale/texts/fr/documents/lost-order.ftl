subject = Votre commande a été annulée : { $event }
text = Votre commande { $order } pour { $event } a été perdue à la suite d’un incident technique. Ses billets ne sont pas valables. Nous remboursons { $amount } sur votre moyen de paiement d’origine. Veuillez nous en excuser. Pour assister à l’événement, passez une nouvelle commande.
headline = Votre commande a été annulée
without-event = Votre commande { $order } a été perdue à la suite d’un incident technique. Ses billets ne sont pas valables. Nous remboursons { $amount } sur votre moyen de paiement d’origine. Veuillez nous en excuser. Pour assister à l’événement, passez une nouvelle commande.

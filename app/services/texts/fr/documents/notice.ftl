refunded = Un remboursement de { $amount } est en cours sur votre moyen de paiement d’origine. Il peut mettre quelques jours à apparaître.
paid-out = L’organisateur vous a remboursé { $amount }.
pending = Un remboursement de { $amount } est en attente chez le prestataire de paiement.
stuck = Votre banque a rejeté notre remboursement de { $amount }, peut-être parce que la carte a été résiliée. Cette somme vous reste due et nous allons réessayer. Si vous n’avez plus cette carte, indiquez à l’organisateur où verser le remboursement.
owed = L’organisateur vous doit { $amount }. Retirez cette somme au guichet ou demandez-y un virement. Votre numéro de commande est { $order }.
charged-back = Votre banque a annulé le paiement à hauteur de { $amount } (rétrofacturation). Ce montant ne sera pas remboursé une seconde fois.
bounced = Votre paiement de { $amount } a échoué : votre banque a rejeté le prélèvement.
abandoned = Le remboursement sur votre moyen de paiement d’origine n’a pas été possible.

printed = Ce billet a été imprimé au guichet. Seul le billet imprimé permet d’entrer.
changes = Le code du billet change toutes les 30 secondes : les captures d’écran ne fonctionnent pas. Si vous n’avez pas de mobile, le guichet peut imprimer votre billet. Apple Wallet ne prend pas en charge ces codes.

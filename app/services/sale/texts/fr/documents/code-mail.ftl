subject = { $code } est votre code de connexion pour { $shop }
opening = Votre code de connexion est { $code }

    Saisissez-le sur la page de connexion. Il est valable 10 minutes.
valid-at = Ce code n’est valable que sur { $domain }. Ne le saisissez sur aucun autre site.
or-link = Ou ouvrez ce lien et confirmez :
ending = Si vous n’avez pas demandé ce code de connexion, ignorez cet e-mail. Ne communiquez jamais ce code.

imprint = Aviso legal
privacy = Privacidad
terms = Condiciones
contact = Contacto

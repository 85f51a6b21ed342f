subject = { $code } es tu código de acceso para { $shop }
opening = Tu código de acceso es { $code }

    Introdúcelo en la página en la que estás iniciando sesión. Es válido durante 10 minutos.
valid-at = Este código solo es válido en { $domain }. No lo introduzcas en ningún otro sitio web.
or-link = O abre este enlace y confirma:
ending = Si no has solicitado este código de acceso, puedes ignorar este correo. No compartas el código con nadie.

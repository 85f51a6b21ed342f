printed = Esta entrada se imprimió en taquilla. Solo la entrada impresa permite acceder.
changes = El código de la entrada cambia cada 30 segundos, así que las capturas de pantalla no sirven. Si no tienes móvil, pueden imprimirte la entrada en taquilla. Apple Wallet no admite estos códigos.

passed-on = Esta entrada se ha transferido.
resold = Esta entrada se ha revendido.
returned = Esta entrada se ha devuelto.
none-left = Ya no tienes estas entradas
nothing-to-show = No hay ningún código que mostrar en el acceso.
later = Código de la entrada disponible el { $time }.
later-more = Tu pedido está confirmado. Recibirás tus entradas aquí y por correo el { $time }, a tiempo para el evento. No tienes que hacer nada.

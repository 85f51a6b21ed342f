joining = Entrando en la sala de espera
joining-more = Hay mucha demanda. Tu navegador está haciendo una comprobación rápida para evitar bots. No tienes que hacer nada.
show-person = Hay mucha demanda. Para ayudarnos a evitar bots, confirma que eres una persona.
join-later = ¿No funciona? Pulsa el botón después de las { $time }. No afecta a tus posibilidades en el sorteo.
code-coming = Solicitando tu código de acceso
code-coming-more = Hay mucha demanda. Tu navegador está haciendo una comprobación rápida para evitar bots. No tienes que hacer nada.
code-show-person = Hay mucha demanda. Para ayudarnos a evitar bots, confirma que eres una persona.
code-later = ¿No funciona? Pulsa el botón después de las { $time }.
draw-in = El sorteo empieza en
draw-in-minutes = Sorteo en { $count } min
lost = Se ha perdido la conexión.
lost-more = Conservas tu puesto en la cola virtual. Esta página se actualizará cuando vuelva la conexión.
lost-title = Sin conexión
alarm = Avisar de mi turno con sonido
alarm-on = Sonido activado. Desactivar
your-turn = Es tu turno
too-late = Es poco probable que consigas entradas.
too-late-more = Puede que se agoten antes de tu turno. Conservas tu puesto por si se liberan más.
you = Tú
had-turn = Ya han pasado
ahead-of-you = Delante de ti
behind-you = Detrás de ti
people-to-a-dot =
    { $count ->
        [one] Cada punto representa a { $count } persona.
       *[other] Cada punto representa a { $count } personas.
    }
drawing = Sorteo en curso
drawing-more = La lista está cerrada. A las { $time }, un valor aleatorio público que nadie conoce aún decidirá el orden. Tu puesto en la cola virtual aparecerá aquí.
roster-kept = Huella de la lista: { $fingerprint }. Tu navegador la guarda para que puedas verificar el sorteo.
check-draw = Verificar el sorteo
title = El sorteo
explained =
    { $count ->
        [one] Había { $count } persona en la sala de espera al abrirse la venta. El orden lo decidió un valor aleatorio que una red pública difundió después. Nadie pudo influir en él: ni esta tienda, ni el organizador, ni nadie de la lista.
       *[other] Había { $count } personas en la sala de espera al abrirse la venta. El orden lo decidió un valor aleatorio que una red pública difundió después. Nadie pudo influir en él: ni esta tienda, ni el organizador, ni nadie de la lista.
    }
nothing-drawn = Había menos de dos personas esperando al abrirse la venta, así que no hubo sorteo. Se accede por orden de llegada.
waits = El sorteo se celebra al abrirse la venta. Después, esta página mostrará cómo verificarlo.
by-secret = Este sorteo se decidió con un valor secreto del organizador. Su huella se publicó al crear el evento, y el propio valor, tras el sorteo.
closed-at = Cierre de la lista
people = Participantes
fingerprint = Huella de la lista
value = Valor aleatorio
round = Ronda { $round } de { $beacon }
check-place = Verificar mi puesto
check-whole = Verificar todo el sorteo
check-whole-more = Tu navegador descarga la lista seudonimizada y repite el sorteo.
elsewhere = También puedes guardar la lista y verificarla sin esta tienda:
save-list = Guardar la lista
later =
    { $count ->
        [one] El valor aleatorio se publicó { $count } segundo después del cierre de la lista.
       *[other] El valor aleatorio se publicó { $count } segundos después del cierre de la lista.
    }
kept = La huella coincide con la que este navegador guardó a las { $time }.
same-value = { $host }, un servidor del generador aleatorio público, indica el mismo valor.
no-network = No se ha podido conectar con el generador aleatorio público para comparar el valor.
test = Esto es una demostración: cualquiera puede calcular sus valores aleatorios de antemano.
in-list = Figuras en la lista como { $pseudonym }.
place = El valor te asigna el número { $position } de { $count }.
whole =
    { $count ->
        [one] { $count } persona participó una sola vez y la huella { $fingerprint } coincide con la lista.
       *[other] Las { $count } personas participaron una sola vez y la huella { $fingerprint } coincide con la lista.
    }
read = Lectura de participantes: { $read } de { $count }.
wrong-round = El sorteo usó un valor aleatorio incorrecto.
changed = La lista se modificó después del cierre.
wrong-value = El generador aleatorio público difundió otro valor.
not-in-list = No figuras en la lista publicada.
wrong-place = El valor aleatorio te asigna otro puesto.
no-group = Igual que cuando te uniste, tu línea no tiene identificador de dominio, así que no te afecta ningún límite por dominio.
same-group = Igual que cuando te uniste, tu línea tiene el identificador de dominio { $tag }.
wrong-group = Tu línea tiene un identificador de dominio distinto del que tenía cuando te uniste.
needs-whole = Tu puesto también depende de las demás líneas. Para comprobarlo, comprueba todo el sorteo más abajo.
moved =
    { $count ->
        [one] { $count } inscripción está al final porque muchas personas participaron con su dominio de correo.
       *[other] { $count } inscripciones están al final porque muchas personas participaron con su dominio de correo.
    }
you-moved = Tu inscripción se ha movido al final.
twice = Alguien figura dos veces en la lista.
not-drawn = No participaste en el sorteo porque llegaste después del cierre de la lista.
no-answer = No se ha podido completar la verificación. Inténtalo de nuevo.
join-with-address = Escribe tu correo electrónico. Solo recibirás un código de acceso cuando se acerque tu turno.
sign-in-instead = Prefiero iniciar sesión
drawn-at-opening = Cuando empiece la venta, recibirás un puesto al azar en la cola virtual, sin importar cuándo hayas llegado.
joined-as = Estás esperando como { $email }.
code-at-turn = Comprueba que esté bien escrito y deja esta página abierta: pedirá tu código cuando se acerque tu turno.
verify-now = Verificar mi correo ahora
verify-now-more = Si ya entraste antes con este correo, también recuperas ese puesto.
code-sent = Hay un código en camino a este correo.
code-sent-last = Tu código se enviará después de los de quienes tienen el turno cerca. Conservas tu puesto mientras lo esperas.
verify = Verifica tu correo electrónico
verify-more = Se acerca tu turno. Escribe el código del correo para conservar tu puesto. Si el correo tarda, tienes al menos 30 minutos y pasas a continuación.
lapsed = Tu puesto ha caducado.
lapsed-more = El correo electrónico no se verificó a tiempo. Puedes volver a entrar al final de la cola.
entry-lost = Tu puesto se ha perdido por un fallo técnico.
join-again = Lo sentimos. Vuelve a entrar. Si usaste un código de acceso, introdúcelo de nuevo.
too-late-to-join = Lo sentimos. Ahora no es posible entrar. Ponte en contacto con el organizador.
undecided = El sorteo se retrasa.
undecided-more = Un fallo técnico puede haber borrado su resultado. El organizador repetirá el sorteo publicado u ordenará uno nuevo.
repeated = Este sorteo se ha repetido tras un fallo técnico.
repeated-more = El organizador ha introducido la huella de la lista y la ronda que se habían publicado, así que todas las posiciones son las mismas. Puedes comparar ambas con un correo de resultado anterior.
redrawn = Este es un nuevo sorteo tras un fallo técnico.
redrawn-more = Usa un valor aleatorio que se difundió después del fallo. Cualquier posición que se te mostrara antes ya no es válida.
restored = La tienda se restauró a un estado anterior antes de este sorteo.
restored-more = Si antes se te asignó una posición, ya no es válida.
paused = La venta está en pausa
paused-title = En pausa
place-safe = Conservas tu puesto en la cola virtual.
still-tickets = Todavía quedan entradas.
continues = Deja esta página abierta. Continuará automáticamente.
message-from = Mensaje de { $organizer }
opening-moved = La hora de apertura ha cambiado:
turn-kept = Tu turno está en espera
turn-kept-more = Tu turno no caduca durante la pausa.
sold-out-more = Conservas tu puesto. Si vuelve a haber entradas, esta página continuará automáticamente.

## Every page

error = Error
bar = Menú
bar-close = Cerrar el menú
bar-people = Personas y organizaciones
bar-team = Equipo de la plataforma
bar-connections = Conexiones
bar-operations = Operaciones
bar-main = Navegación principal
organisations-switch = Cambiar de organización
danger-zone = Zona de peligro
import = Importar
skip = Saltar al contenido
search-all = Buscar personas, organizaciones y aplicaciones
search-pages = Páginas
search-none = No hay resultados.
search-about = Escriba el comienzo de un nombre, o una dirección de correo hasta la @.
search-none-about = Escriba el comienzo de un nombre, o una dirección de correo hasta la @. Quienes se han ido figuran en el registro de auditoría de su organización.
search-more = Hay más resultados. Escriba más letras del nombre.
search-accounts = Buscar en todas las cuentas de la plataforma
organisations = Organizaciones
organisations-all = Todas las organizaciones
organisations-new = Nueva organización
organisations-new-below = Nueva organización en { $organisation }
problem-title = Hay un problema
your-address = Correo electrónico
password = Contraseña
password-again = Repita la contraseña
password-show = Mostrar
password-hide = Ocultar
password-hint = De 15 a 128 caracteres. Use varias palabras que pueda recordar.
organisation = Organización
application = Aplicación
address = Correo electrónico
roles =
    { $count ->
        [one] Rol
       *[other] Roles
    }

## Errors of several forms

enter-address = Introduzca su dirección de correo.
wrong-address = Introduzca una dirección de correo, como ada@example.com.
enter-password = Introduzca su contraseña.
choose-password = Elija una contraseña.
password-short = Elija una contraseña de al menos 15 caracteres.
password-long = Elija una contraseña de 128 caracteres como máximo.
password-unchanged = Elija una contraseña distinta de la anterior.
password-weak = Elija otra contraseña: esta es fácil de adivinar.
password-differs = Introduzca dos veces la misma contraseña.
too-many-attempts = Demasiados intentos. Vuelva a intentarlo en { $wait }.
wait-seconds =
    { $count ->
        [one] un segundo
       *[other] { $count } segundos
    }
wait-minutes =
    { $count ->
        [one] un minuto
       *[other] { $count } minutos
    }

## Problems

failure-home = Ir a la página de inicio
failure-sign-in = Iniciar sesión con otra cuenta
failure-not-found = Esta página no existe
failure-busy = Vuelva a intentarlo en un momento
failure-slow = La operación ha tardado demasiado
failure-refused = No ha funcionado
failure-internal = Algo ha salido mal
problem-path-unknown = Compruebe que la dirección está bien escrita en su navegador.
problem-internal = Algo ha fallado por nuestra parte. Inténtelo más tarde.
problem-overloaded = El sitio está saturado. Vuelva a intentarlo en unos segundos.
problem-unavailable = Una parte del sitio no responde en este momento. Vuelva a intentarlo en unos segundos.
problem-deadline-exceeded = La operación ha tardado demasiado. Compruebe si se ha completado antes de volver a intentarlo.
problem-form-foreign = Este formulario se ha enviado desde otro sitio. Abra la página en este sitio y rellénelo aquí.
problem-body-too-large = El formulario es demasiado grande. Acorte el texto y envíelo de nuevo.
problem-body-malformed = No se ha podido leer el formulario. Vuelva a abrir la página y rellénelo de nuevo.
problem-not-found = Este elemento no existe o usted no tiene permiso para verlo.
problem-unseen = Este elemento no existe o usted no tiene permiso para verlo. Si su membresía no ha comenzado o está suspendida, la página de inicio lo indica.
problem-invalid-argument = Algo en este enlace o formulario no es válido. Vuelva a abrir la página e inténtelo de nuevo.
problem-directory-off = La plataforma ha desactivado este inicio de sesión con la cuenta de trabajo (SSO). Consulte a su administrador.
problem-account-managed-by-root = Una cuenta no puede tener un rol en la plataforma y, a la vez, estar gestionada por el inicio de sesión único de un cliente. Use una dirección distinta para cada caso.
problem-organisation-suspended = Esta organización está suspendida. Esto no es posible hasta que la plataforma la reactive.
problem-organisation-archived = Esta organización está cerrada. Reábrala primero en su configuración.
problem-forbidden = No tiene permiso para hacer esto aquí.
problem-other = { $detail }
problem-too-many-attempts = Demasiados intentos. Inténtelo más tarde.

## Start page

home-title = Inicio
home-unchecked = No se han comprobado todas sus organizaciones. Abra una para ver qué requiere atención en ella.
home-platform = Gestionar la plataforma
home-invitations = Sus invitaciones
home-requests = Solicitudes que puede resolver
home-requests-all = Todas las solicitudes
home-none = Aún no pertenece a ninguna organización. Si ha recibido una invitación, abra el enlace del correo.
home-waiting = Membresías que no puede usar por ahora
home-approval = Le comunicaremos la decisión por correo. Si tarda mucho, consulte a { $person }, que le envió la invitación.
home-suspended = Un administrador de esta organización puede reactivar su membresía.
home-later = No tiene que hacer nada. Un administrador de esta organización puede cambiar la fecha.
home-invitation =
    { $count ->
        [one] El rol
       *[other] Los roles
    } <strong>{ $roles }</strong> en <strong>{ $organisation }</strong>
accept = Aceptar
home-mailbox = El correo se queda en este equipo. <a href="/mailbox">Léalo en el buzón</a>. Para enviar correo real, inicie Usher con el ajuste <code>USHER_SMTP_URL</code>.
sign-out = Cerrar sesión

## Sign-in

sign-in = Iniciar sesión
sign-in-wrong = La dirección o la contraseña es incorrecta. Inténtelo de nuevo.
sign-in-password = Iniciar sesión con contraseña
sign-in-directory = Iniciar sesión con SSO
sign-in-own-directory = Iniciar sesión con { $directory }
    .or = O use su propia contraseña de aquí:
directory-none = Esta dirección no permite iniciar sesión con una cuenta de trabajo (SSO). Inicie sesión con contraseña.
directory-away = El servicio de inicio de sesión de su organización no responde. Vuelva a intentarlo en unos minutos.
directory-required = Para esta cuenta no basta con una contraseña o una llave de acceso. Inicie sesión con su cuenta de trabajo (SSO). Si ya no la tiene, elija «He olvidado mi contraseña».
directory-sign-in-again = Por su seguridad, cierre la sesión y vuelva a iniciarla. Después tendrá cinco minutos para hacerlo.
directory-only = Esta organización solo admite a quienes inician sesión con una cuenta de trabajo. Las direcciones de { $domain } no tienen ninguna aquí.
directory-account-unchanged = Su cuenta no se ha modificado
directory-loop = No se ha podido completar el inicio de sesión
    .about = Se ha iniciado demasiadas veces. Espere un minuto. Si esta página vuelve a aparecer, pida a los responsables de su servicio de inicio de sesión que comprueben que responde con el RelayState de SAML.
    .next = Ir al inicio de sesión
directory-inactive = Esta forma de iniciar sesión no está activa
    .about = Su configuración no ha terminado, o se ha eliminado. Un administrador puede probar un borrador en la página del directorio.
    .next = Ir al inicio de sesión
directory-over = Este inicio de sesión ha caducado
    .about = Ha tardado más de 15 minutos, ya se había completado o comenzó en otro navegador.
    .next = Volver a iniciar sesión
cookies-blocked = Su navegador bloquea las cookies
    .about = Para iniciar sesión se necesitan cookies. Permítalas para este sitio en la configuración de su navegador, o use otro navegador.
    .next = Reintentar
directory-no-cookie = Vuelva a iniciar sesión
    .about = Este inicio de sesión ha tardado más de 15 minutos o comenzó en otro navegador. Si ha recibido una invitación, vuelva a abrir el enlace del correo. Si esta página reaparece, su navegador bloquea las cookies: permítalas para este sitio.
    .next = Volver a iniciar sesión
social-continue = Continuar con { $provider }
social-sign-in = Iniciar sesión con { $provider }
social-accepts = Así acepta la invitación. También puede elegir otro método más abajo.
social-connect = Vincular { $provider }
social-disconnect = Desvincular
    .named = Desvincular { $provider }
    .gone = Esta cuenta ya está desvinculada.
social-confirm = ¿Usar esta cuenta?
    .here = Su dirección aquí
    .there = Dirección en { $provider }
    .no-address = No facilitada
    .about = Continúe solo si esta cuenta de { $provider } es suya, porque permitirá iniciar sesión en su nombre. Su dirección aquí no cambia.
    .button = Sí, usar esta cuenta
social-gone = Este método de inicio de sesión ya no se ofrece. Elija otro.
social-unavailable = Este método de inicio de sesión no está disponible ahora. Vuelva a intentarlo en unos minutos o elija otro.
social-invalid = No se ha podido aceptar la respuesta de { $provider }. Inténtelo de nuevo o elija otro método de inicio de sesión.
social-cancelled = Se ha cancelado el inicio de sesión con { $provider }, o su centro o empresa no lo permite. Inténtelo de nuevo o elija otro método.
social-not-recent = La aplicación exige un inicio de sesión reciente, pero { $provider } no lo ha confirmado. Cierre sesión allí e inténtelo de nuevo, o elija otro método.
social-unknown = Esta cuenta de { $provider } no está vinculada a ninguna cuenta de aquí.
    .advice = Si es su primera visita, abra el enlace de su invitación. Si tiene una cuenta, inicie sesión de otra forma y vincule { $provider } en la página de su cuenta. Si no tiene otra forma, elija «He olvidado mi contraseña».
social-already-linked = Esta cuenta de { $provider } ya está vinculada a una cuenta de aquí, o usted ha vinculado otra. Elija otra cuenta u otro método de inicio de sesión.
social-unusable = Su cuenta no permite iniciar sesión con { $provider } por ahora. Consulte a los responsables de esta plataforma.
social-sso-required = Su dirección usa el servicio de inicio de sesión de su organización. Introdúzcala en la página de inicio de sesión. Si no tiene cuenta en ese servicio, elija «Iniciar sesión con contraseña» y después «He olvidado mi contraseña».
social-enrolled = Ya tiene una cuenta
    .about = No se le ha vinculado nada. Inicie sesión con el método que eligió al unirse.
    .next = Iniciar sesión
directory-kept = Ha vuelto a iniciar sesión
    .about = Su texto se ha conservado. Puede revisarlo en la página siguiente.
directory-failed = No se ha iniciado la sesión
    .unavailable = { $directory } no responde. Vuelva a intentarlo en unos minutos.
    .invalid = No se ha podido aceptar la respuesta de { $directory }. Inténtelo de nuevo. Si el problema continúa, avise a los responsables de esta plataforma, que pueden ver el motivo.
    .denied = Se ha cancelado el inicio de sesión en { $directory }, o no tiene permiso para usarlo aquí.
    .not-recent = La aplicación exige un inicio de sesión reciente, pero { $directory } no lo ha confirmado. Avise a los responsables de la aplicación.
    .unverified = { $directory } no ha confirmado que su dirección de correo le pertenece.
    .connect = Si ha recibido una invitación, abra su enlace. Si tiene una cuenta aquí, inicie sesión con su contraseña y vincúlela en la página de su cuenta.
    .no-account = Usted figura en { $directory }, pero no tiene cuenta aquí. Pida una invitación.
    .reused = La cuenta que tiene aquí su dirección puede ser de otra persona, así que debe decidir un administrador. El propietario de la plataforma ya puede ver este conflicto en la lista de { $directory }. Pídale que lo resuelva y vuelva a iniciar sesión.
    .other-address = Ha iniciado sesión en { $directory } como { $actual }, pero aquí se necesita { $expected }. Si es otra cuenta, cierre sesión allí y empiece de nuevo.
    .invite-again = Si ambas direcciones son suyas, pida a quien le envió la invitación que la cambie a { $actual }.
    .resend = Si la dirección invitada es suya, puede que antes fuera de otra persona. Pida a quien le envió la invitación que la reenvíe.
    .change-address = Si ambas direcciones son suyas, cambie primero la dirección de su cuenta de aquí a { $actual }.
    .no-address = { $directory } no ha enviado su dirección de correo, pero aquí se necesita { $expected }. Avise a los responsables de esta plataforma.
    .other-person = La cuenta que se necesita aquí pertenece a otro usuario de { $directory }. Si tiene varios, cierre sesión allí y empiece de nuevo.
    .domain-removed = { $directory } ya no gestiona la dirección de su cuenta de aquí. Empiece de nuevo con esa dirección. Si el problema continúa, consulte a los responsables de esta plataforma.
    .unusable = Su cuenta de aquí está suspendida o bloqueada. Consulte a los responsables de esta plataforma.
sign-in-suspended = Su cuenta está suspendida. Si necesita ayuda, contacte con { $contact }.
sign-in-operators = los responsables de esta plataforma
sign-in-to-confirm = Para confirmar su nueva dirección, inicie sesión con la actual. La nueva solo funcionará después.
password-saved = Se ha guardado su nueva contraseña
password-saved-about = Ha iniciado sesión aquí. Abra { $application } para continuar.
password-saved-next = Ir a { $application }
sign-in-busy = Hay muchas personas iniciando sesión ahora. Vuelva a intentarlo en { $wait }.
sign-in-new-password = Debe elegir una nueva contraseña. Le hemos enviado un enlace por correo.
sign-in-disputed = Por ahora nadie puede iniciar sesión en esta cuenta, porque alguien la ha reclamado desde su dirección anterior. Lea el correo que le hemos enviado al respecto.
sign-in-disputed-help = { sign-in-disputed } Si necesita ayuda, contacte con { $contact }.
help-contact = Si necesita ayuda, contacte con { $contact }.
sign-in-kept = Su sesión se ha cerrado. Iníciela de nuevo para volver al formulario. Se ha conservado lo que escribió.
signed-in-as = Ha iniciado sesión como <strong>{ $person }</strong>.
signed-in-other = O inicie sesión con otra cuenta
sign-in-forgotten = He olvidado mi contraseña
sign-in-for = Inicie sesión para acceder a <strong>{ $application }</strong>.
sign-in-again = Vuelva a iniciar sesión para confirmar su identidad.

## Signing in to an application

openid-go-on = Continuar
openid-back = Volver a { $application }
openid-access = Aún no tiene acceso a { $application }
openid-access-withdrawn = No puede usar { $application } por ahora
openid-access-about = Alguien de su organización debe concederle acceso. Solicítelo aquí.
openid-access-ask = Solicitar acceso
openid-self-grant = Concederme acceso
openid-self-grant-about = Usted gestiona las aplicaciones aquí, así que no necesita pedírselo a nadie.
openid-other-account = Iniciar sesión con otra cuenta
openid-organisation = Elija una organización
    .more = La lista es demasiado larga para mostrarla entera. Use la búsqueda para encontrar las demás.
    .none = Ninguna de sus organizaciones coincide. Pruebe con el comienzo de una palabra de su nombre.
openid-organisation-about = Puede usar { $application } en nombre de varias organizaciones. ¿Con cuál quiere continuar ahora?
openid-confirm = ¿Iniciar sesión en { $application }?
openid-confirm-about = La aplicación sabrá quién es usted: su nombre, su dirección y lo que puede hacer en ella.
openid-confirm-id = La aplicación conocerá el identificador de su cuenta y lo que puede hacer en ella.
openid-confirm-api = Puede invitar y gestionar personas aquí en su nombre, en la medida en que usted pueda hacerlo.
openid-confirm-manage = Puede gestionar personas en su nombre, en la medida en que usted pueda hacerlo.
    .title = ¿Permitir que { $application } gestione su equipo?
    .where = Esto vale en cada organización para la que inicie sesión y en todas sus suborganizaciones.
    .what = La aplicación puede listar, invitar, modificar, suspender y quitar personas, asignar los roles de la aplicación y resolver solicitudes.
    .roles = Los roles como Administrador los confirma usted aquí.
openid-confirm-apis = Puede usar { $apis } en su nombre, en la medida en que usted pueda hacerlo.
openid-confirm-permissions = Puede usar { $apis } en su nombre con estos permisos, siempre que usted los tenga:
openid-confirm-host = Continuará en { $host }.
openid-confirm-device = Pasará a un programa de este dispositivo ({ $host }). Continúe solo si acaba de comenzar allí este inicio de sesión.
openid-confirm-offline = Puede seguir conectada a su cuenta en su ausencia.
confirm-role = Confirmar un rol
    .grant = { $application } le pide que asigne a este miembro un nuevo rol en Usher.
    .propose = { $application } le pide que proponga para este miembro un nuevo rol en Usher. Otra persona debe aprobarlo.
    .resume = { $application } le pide que reactive esta membresía, con sus roles y su acceso a todas las aplicaciones.
    .invite = { $application } le pide que invite a esta persona con un rol en Usher.
    .offer = { $application } le pide que añada a esta invitación un rol en Usher.
    .resend = { $application } le pide que reenvíe la invitación con estos roles.
    .approve = { $application } le pide que apruebe la solicitud de estos roles.
    .person = Persona
    .service-account = Cuenta de servicio
    .roles = Roles
    .attributes = Atributos
    .new = Nuevo rol
    .warning = Confirme solo si acaba de solicitarlo y sabe quién recibe el rol. Los roles de Usher también se aplican en todas las suborganizaciones.
    .confirm = Confirmar
    .out-of-reach = La aplicación no puede gestionar esta organización por usted. Vuelva a ella e inicie sesión de nuevo.
    .gone = Ese miembro, invitación o solicitud no existe en esta organización. Vuelva atrás y elija de nuevo.
    .impossible = No puede hacer este cambio para esta persona. Vuelva atrás o consulte a un propietario de la organización.
    .unknown-role = Ese rol no existe en esta organización. Vuelva atrás y elija de nuevo.
    .changed = Alguien acaba de cambiar estos datos. Revíselos y confirme de nuevo.
    .malformed = El enlace necesita exactamente un user_id, email, invitation_id o access_request_id válido, y un rol o una acción que le corresponda. Ningún parámetro puede repetirse.
    .address = Esta organización no admite esta dirección de correo. Vuelva atrás y elija otra.
openid-sign-out = ¿Quiere cerrar sesión?
openid-sign-out-from = Ha llegado aquí desde { $application }.
openid-sign-out-about = Se cerrará su sesión aquí. Otras aplicaciones pueden seguir abiertas hasta que cierre sesión en ellas.
openid-signed-out = Ha cerrado sesión
    .about = Puede cerrar esta página.
    .next = Volver a iniciar sesión
openid-mistake = Hay un problema con la aplicación
openid-mistake-about = Ha enviado una petición incorrecta que le impide continuar. Comunique este mensaje a los responsables de la aplicación.
openid-mistake-mend = Para los responsables de la aplicación
openid-missing = Falta el parámetro { $parameter }. Añádalo a la petición.
openid-unregistered = Este programa no está registrado aquí
    .about = Un asistente u otro programa quiere iniciar su sesión. Pida al propietario de esta plataforma que lo registre, y envíele su ID de cliente:
openid-client-unknown = Ninguna aplicación tiene el ID de cliente de la petición. Cópielo de la configuración de la aplicación.
openid-redirect-unknown = El valor redirect_uri de la petición no figura entre las direcciones de la configuración de la aplicación. Añádalo tal como aparece aquí o corrija la petición.
openid-logout-unknown = El valor post_logout_redirect_uri de la petición no figura entre las direcciones de la configuración de la aplicación. Añádalo tal como aparece aquí o corrija la petición.
openid-hint-wrong = El valor id_token_hint de la petición no es un token de ID que la aplicación haya obtenido aquí.

## Signing in with a program

device-code = Introduzca el código
device-code-about = Un programa, como la línea de comandos de Usher, le muestra un código cuando inicia sesión con él.
device-code-field = Código
device-code-hint = Ocho letras, como BCDF-GHJK.
device-code-wrong = Este código es incorrecto o ha caducado. Revíselo o pida otro al programa.
device-approve = ¿Quiere iniciar sesión con este programa?
device-approve-about = El programa podrá hacer todo lo que usted puede hacer.
device-approve-warning = Apruebe solo si usted acaba de iniciar el programa y este muestra el mismo código.
device-program = Programa
device-network = Dirección de red
device-started = Inicio
device-approved = El programa ha iniciado sesión
    .about = Vuelva a él: continuará en unos segundos. Puede cerrar esa sesión en la página de su cuenta.
    .next = Ir a su cuenta
device-denied = El programa no ha iniciado sesión
    .about = Si no lo inició usted, puede que alguien haya intentado usar su cuenta. No introduzca nunca un código que le dé otra persona.
    .next = Ir a la página de inicio

## A forgotten password

forgotten-title = Contraseña olvidada
forgotten-about = Introduzca la dirección de su cuenta. Recibirá por correo un enlace para elegir una nueva contraseña.
forgotten-send = Enviar el enlace
forgotten-back = Volver al inicio de sesión
forgotten-sent-title = Revise su correo
forgotten-sent = Si existe una cuenta con la dirección <strong>{ $email }</strong>, recibirá un correo con un enlace. El enlace es válido durante una hora.
forgotten-sent-help = ¿No le llega? Mire en el correo no deseado y compruebe la dirección. Si tiene una invitación pero aún no tiene contraseña, recibirá de nuevo el enlace de la invitación.
forgotten-directory = Si inicia sesión con { $directory }, no recibirá ningún correo. Solicite allí una nueva contraseña. Si tiene una contraseña aquí, puede que el correo le indique qué hacer en lugar de darle un enlace.
new-password-title = Elija una nueva contraseña
new-password-about = Se cerrarán todas sus demás sesiones.
new-password-disconnects = Una contraseña nueva desvincula { $providers } de su cuenta. Si solo quiere iniciar sesión, no necesita contraseña:
new-password-save = Guardar e iniciar sesión
link-invalid = Este enlace no es válido
    .why = Puede que se haya cortado al copiarlo.
link-expired = Este enlace ha caducado
    .why = Por su seguridad, solo es válido por tiempo limitado.
link-used = Este enlace ya no funciona
    .why = Solo funciona una vez. Los cambios en su cuenta también pueden invalidarlo.
link-again = Solicitar un nuevo enlace
sign-up = Crear una cuenta
sign-up-question = ¿Es su primera visita?
sign-up-about = Para usar { $application }, introduzca su dirección de correo. Le enviaremos un enlace para crear su cuenta.
sign-up-send = Enviarme el enlace
sign-up-sent = Recibirá un correo en <strong>{ $email }</strong> con los pasos siguientes.
sign-up-sent-help = ¿No le llega? Mire en el correo no deseado y compruebe la dirección.
sign-up-last-step = Introduzca su nombre y elija una contraseña. Después podrá usar { $application }.
sign-up-save = Crear mi cuenta
sign-up-done = Ya tiene una cuenta
    .about = Inicie sesión con su dirección de correo y su contraseña.
    .next = Iniciar sesión
sign-up-closed = Ya no se pueden crear cuentas aquí
    .why = La aplicación ya no admite registros. Pida una invitación a sus responsables.

## Invitation

join-title = Unirse a { $organisation }
join-offer =
    <strong>{ $inviter }</strong> invita a { $email }, con { $count ->
        [one] el rol
       *[other] los roles
    } <strong>{ $roles }</strong>.
join-offer-organisation =
    <strong>{ $inviter }</strong> invita a { $email }, con { $count ->
        [one] el rol
       *[other] los roles
    } <strong>{ $roles }</strong> en la organización.
join-access =
    En la aplicación <strong>{ $application }</strong>, tendrá { $count ->
        [one] el rol
       *[other] los roles
    } <strong>{ $roles }</strong>.
join-continue = Continuar como { $person }
join-stay = Mantener la sesión como { $person }
term-approval = Cuando acepte, alguien de la organización deberá aprobar su incorporación.
term-below = Con un rol en la aplicación, también tendrá acceso en todas las suborganizaciones.
term-from = Será miembro a partir del { $date }.
term-until = Dejará de ser miembro el { $date }.
join-sign-in = Para unirse, inicie sesión.
join-directory = Iniciar sesión con { $directory } y aceptar
join-managed = Su cuenta se gestiona mediante { $directory }. Sus administradores pueden iniciar sesión como usted y suspender la cuenta, también aquí.
join-directory-password = Usar una contraseña en su lugar
join-directory-required = Para esta cuenta no basta con una contraseña. Inicie sesión con su cuenta de trabajo.
join-not-connected = Esta cuenta de { $provider } no está vinculada a su cuenta. Para aceptar, inicie sesión como de costumbre. Después podrá vincular { $provider } en la página de su cuenta.
join-sign-in-instead = Ya tiene una cuenta. Inicie sesión para aceptar.
join-other-person = Esta invitación es para { $email }. Si continúa, se cerrará la sesión de su cuenta actual en este navegador.
join-password = Elija una contraseña
join-accept = Aceptar y unirse
join-sign-in-accept = Iniciar sesión y aceptar
join-decline = No quiero unirme
join-decline-about = La invitación se anula de inmediato. Para unirse más adelante necesitará otra.
decline = Rechazar
one-name-hint = Basta con el nombre o los apellidos.
display-name = Nombre visible
display-name-hint = Otras personas ven este nombre. Déjelo vacío para usar el nombre y los apellidos.
enter-name = Introduzca su nombre.
name-wrong = Introduzca un nombre de 200 caracteres como máximo, sin caracteres ocultos.
names-too-long = Su nombre y sus apellidos superan juntos los 200 caracteres. Acórtelos o introduzca un nombre más corto para mostrar.
join-wrong-password = La contraseña es incorrecta. Inténtelo de nuevo.
join-phone-first = Compruebe primero su número de teléfono. Después elegirá su contraseña.
join-strong-first = Configure primero una llave de acceso o una aplicación de autenticación. Con una aplicación, también elegirá una contraseña.
join-step = Paso { $step } de { $count }
join-last-step = Elija su contraseña
join-passkey = Unirse con una llave de acceso
    .about = Una llave de acceso usa su huella, su cara o el bloqueo de pantalla. En un equipo compartido, elija mejor una contraseña.
    .last-step = Confirme su nombre
    .add-password = Añadir una contraseña
    .why-password = Basta con su llave de acceso. Una contraseña es útil en equipos compartidos, y también puede añadirla más tarde.
    .unavailable = Por ahora no es posible unirse solo con una llave de acceso. Elija una contraseña.
problem-join-unfinished = Su cuenta está lista, pero usted no ha terminado de unirse. Vuelva a abrir el enlace del correo e inicie sesión.
message-for-you = Un mensaje para usted
person-writes = { $person } escribe
invited-by = Invitación de
invited-by-link = Con un enlace para unirse de
declined-title = Ha rechazado la invitación
declined-about = No será miembro de <strong>{ $organisation }</strong>.
declined-next = Si cambia de opinión, pida a quien le envió la invitación que le envíe otra. Puede cerrar esta página.
waiting-title = Pendiente de aprobación
waiting-asked = Ha aceptado la invitación a <strong>{ $organisation }</strong>. Allí cada nuevo miembro necesita aprobación, y hemos avisado a quienes pueden darla.
waiting-nobody = Ha aceptado la invitación a <strong>{ $organisation }</strong>. Allí cada nuevo miembro necesita aprobación, pero nadie puede darla todavía. Hable con quien le envió la invitación.
waiting-mail = Recibirá un correo en <strong>{ $email }</strong> tras la decisión. Puede cerrar esta página.
welcome-title = Le damos la bienvenida a { $organisation }
welcome-now =
    Ya es miembro, con { $count ->
        [one] el rol
       *[other] los roles
    } <strong>{ $roles }</strong>.
welcome-later =
    Será miembro a partir del <time datetime="{ $stamp }">{ $date }</time>, con { $count ->
        [one] el rol
       *[other] los roles
    } <strong>{ $roles }</strong>.
welcome-next-now = Puede cerrar esta página e iniciar sesión en su aplicación con <strong>{ $email }</strong>.
welcome-next-later = Puede cerrar esta página. A partir de esa fecha, inicie sesión en su aplicación con <strong>{ $email }</strong>.
welcome-onward = Ir a { $organisation }
welcome-no-application = Aquí puede iniciar sesión con <strong>{ $email }</strong>. Si necesita acceso a una aplicación, pídalo a un administrador de esta organización.

## An invitation that cannot be accepted

join-link = Introduzca su dirección de correo y recibirá allí una invitación.
    .creator = { $person } ha compartido este enlace.
    .application = Después de unirse, podrá usar { $application }.
    .approval = Después de que acepte, alguien deberá aprobar su incorporación.
    .domains = Use su dirección de { $domains }.
    .other-domain = Este enlace no funciona con direcciones de { $domain }. Use otra dirección o pida una invitación personal.
    .too-many = Demasiadas personas acaban de usar este enlace. Vuelva a intentarlo dentro de { $wait }.
    .too-many-here = Demasiadas personas de su red acaban de usar este enlace. Vuelva a intentarlo dentro de { $wait } o use otra red, como los datos móviles. El operador de este sitio puede quitar el límite para su red con el ajuste unlimited_networks.
    .send = Enviarme una invitación
join-link-sent = Si <strong>{ $email }</strong> puede unirse con este enlace, recibirá una invitación. Abra el enlace de ese correo.
    .help = ¿No le llega? Mire en el correo no deseado y compruebe la dirección. Si ya tiene una invitación o ya es miembro, no recibirá otro correo. Si el problema continúa, pida una invitación personal a quien le dio el enlace.
    .again = Usar otra dirección
join-link-invalid = Este enlace no es válido
    .about = Puede que se haya cortado al copiarlo. Consulte a quien se lo dio.
join-link-ended = Este enlace para unirse ya no está vigente
    .about = Pida un enlace nuevo o una invitación personal a quien se lo dio.
join-link-full = A este enlace para unirse no le quedan plazas
    .about = Consulte a quien se lo dio.
join-link-paused = Este enlace para unirse no funciona por ahora
    .about = Vuelva a intentarlo más tarde, o consulte a quien se lo dio.
join-link-administrative = Un enlace para unirse no puede conceder un rol que administre la organización. Invite a la persona directamente.
end-invalid = Este enlace no es válido
    .why = Puede que se haya cortado al copiarlo o que un correo más reciente lo haya sustituido.
    .next = Abra el enlace del correo más reciente. Si el problema continúa, pida a quien le envió la invitación que la reenvíe.
end-used = Esta invitación ya se ha aceptado
    .why = El enlace solo funciona una vez y ya se ha usado.
    .next = Inicie sesión con su dirección.
    .application = Ir a la aplicación
end-expired = Esta invitación ha caducado
    .why = Por su seguridad, una invitación solo puede aceptarse durante un tiempo limitado.
    .next = Pida a quien le envió la invitación que la reenvíe. Recibirá un nuevo correo.
renew = Enviarme un nuevo enlace
renew-about = Se enviará un nuevo enlace a la dirección invitada.
renew-sent = Un nuevo enlace está en camino
    .about = Revise la bandeja de entrada de la dirección invitada. El enlace anterior ya no funciona.
renew-later = Vuelva a intentarlo mañana
    .about = Hoy se han enviado demasiadas invitaciones. Podrá volver a usar esta página.
renew-superseded = Esta invitación ya no está vigente
    .about = Se ha sustituido, o su acceso ha cambiado desde entonces. Si tiene una invitación más reciente, úsela. Si tiene una cuenta, inicie sesión para ver su acceso. Si no, o si falta algo, consulte a quien le envió la invitación.
    .next = Iniciar sesión
link-works-for = El enlace es válido { $duration }.
end-revoked = Esta invitación se ha revocado
    .why = La organización la ha retirado.
    .next = Si cree que es un error, consulte a quien le envió la invitación.
end-declined = Esta invitación se ha rechazado
    .why = Ha indicado que no quiere unirse.
    .next = Si ha cambiado de opinión, pida a quien le envió la invitación que le envíe otra.
end-withdrawn = Esta invitación ya no puede aceptarse
    .why = Quien la envió ya no puede conceder este acceso, sus derechos han cambiado desde entonces, o ya pasó el último día ofrecido.
    .next = Pida una nueva invitación a un administrador de la organización.
end-join-link = Esta invitación ya no puede aceptarse
    .why = Su enlace para unirse ya no puede conceder este acceso.
    .next = Pida una invitación personal a quien le dio el enlace.
end-join-link-full = A este enlace para unirse no le quedan plazas
    .why = Otras personas han ocupado las últimas plazas, así que usted no se ha unido.
    .next = Pida una invitación personal a quien le dio el enlace. O vuelva a abrir su correo dentro de diez minutos: si alguien no termina de unirse, su plaza queda libre.
end-closed = Esta invitación ya no puede aceptarse
    .why = La organización ha cerrado o ya no admite direcciones como la suya.
    .next = Si cree que es un error, consulte a quien le envió la invitación.
end-paused = No puede aceptar esta invitación por ahora
    .why = La organización está suspendida.
    .next = Guarde el correo y vuelva a abrir el enlace más tarde, o consulte a quien le envió la invitación.
end-needs-link = Use el enlace de la invitación
    .why = Esta invitación se envió a una dirección que quizá ya no sea suya.
    .next = Abra el enlace del correo. Si tiene una cuenta de trabajo, también puede cerrar la sesión, iniciarla de nuevo con ella y responder después. Si no, pida una invitación a su dirección actual.
end-needs-directory = Vincule primero su cuenta de trabajo
    .why = Esta organización solo admite a quienes inician sesión con una cuenta de trabajo.
    .next = Vincúlela en la página de su cuenta. Después, acepte la invitación en la página de inicio.
    .account = Ir a mi cuenta
end-account-unusable = Esta cuenta no puede usarse
    .why = La cuenta de la dirección invitada está bloqueada o se ha eliminado.
    .next = Pida ayuda a un administrador de la organización.
end-dates = Esta invitación no encaja con su membresía
    .why = Es por un tiempo limitado, y usted es miembro de esta organización durante más tiempo.
    .next = Si comienza en una fecha posterior, acéptela entonces. Si no, pida a quien le invitó que cambie sus fechas.
end-too-early = Aún no puede aceptar esta invitación
    .why = Comienza en una fecha posterior, y usted ya es miembro de esta organización por su cuenta de trabajo.
    .next = Acéptela a partir de esa fecha. Si para entonces ha caducado, solicite un nuevo enlace.
end-last-owner = Esta organización no tiene más propietarios que usted
    .why = Esta invitación tiene fecha de fin, y su membresía terminaría con ella.
    .next = Designe primero a otro propietario y acéptela después.
end-suspended = No puede aceptar esta invitación por ahora
    .why = Su membresía en esta organización está suspendida.
    .next = Pida a un administrador de la organización que la reactive.

## Inviting people

create-title = Cree su primera organización
create-new = Crear una organización
create-about = Una organización puede ser una empresa, un colegio o un equipo. Tendrá el rol Propietario y podrá invitar a otras personas.
create-name = Nombre de la organización
create-button = Crear
create-wrong-name = Introduzca un nombre de 200 caracteres como máximo.
choose-about = Elija una organización.
search-name = Buscar por nombre
search = Buscar
undo = Deshacer
undo-named = Deshacer: { $person }
chart-numbers = Las cifras
chart-waiting = Solicitudes pendientes
chart-age = Tiempo de espera
chart-days =
    { $count ->
        [0] menos de un día
        [one] un día
        [7] una semana o más
       *[other] { $count } días
    }
answers-done = Hecho
choose-none = Aún no puede invitar a nadie a ninguna organización. Consulte a un administrador de la suya.
choose-not-found = No hay ninguna organización con este nombre a la que pueda invitar a alguien.
first-name = Nombre
last-name = Apellidos
institution = Institución (opcional)
role = Rol
none = Ninguna
invite-again = Invitar a otra persona
invite-wrong-role = Elija un rol de la lista.
invite-wrong-application = Elija una aplicación de esta organización.
invite-pending = Esta dirección ya tiene una invitación pendiente de respuesta.
invite-member = Esta persona ya es miembro con este rol.
invite-account-exists = Esta dirección ya tiene una cuenta, y esta organización solo invita a personas nuevas.
invite-suspended = La membresía de esta persona está suspendida. Reactívela en lugar de enviar una invitación.
invite-domain = Esta organización no permite invitaciones a direcciones de { $domain }.
invite-too-many = Demasiadas invitaciones. Inténtelo más tarde.
invite-above-ceiling = No puede ofrecer el rol { $role }: incluye permisos que usted no tiene, o no por tanto tiempo.
invite-no-redirect = Esta aplicación no tiene dirección web. Pida a su administrador que añada una.

## Access request

request-own = Su solicitud
request-overdue = Nadie ha decidido todavía. El plazo ha vencido.
request-pending = Nadie ha decidido todavía.
request-approved = Se ha aprobado.
request-rejected = Se ha rechazado.
request-withdrawn = Se ha retirado.
request-expired = Ha caducado porque nadie decidió a tiempo.
requested-on = Solicitada
you-wrote = Usted escribió
decision-reason = Motivo de la decisión
reason = Motivo
reason-hint = Obligatorio para rechazar la solicitud. La persona lo leerá.
approve = Aprobar
reject = Rechazar
withdraw = Retirar mi solicitud
withdraw-proposed = Retirar la solicitud
proposed-by = Solicitada por
enter-reason = Indique un motivo. La persona lo leerá.
reason-long = Introduzca 1000 caracteres como máximo.
request-settled = Esta solicitud ya se ha resuelto o retirado.
request-above-ceiling = No puede aprobarla: concede permisos que usted no tiene, o no por tanto tiempo.

## Reminders

reminders-title = Desactivar los recordatorios
reminders-about = No recibirá más recordatorios en la dirección a la que llegó este enlace. Esto incluye los de sus invitaciones y los de las solicitudes que puede resolver.
reminders-others = Seguirá recibiendo los demás correos, como una nueva invitación.
reminders-done-title = Recordatorios desactivados
reminders-done = No recibirá más recordatorios en esta dirección. Seguirá recibiendo los demás correos, como una nueva invitación.
reminders-done-next = Si cambia de opinión, avise a los responsables de esta plataforma. Puede cerrar esta página.
problem-link-invalid = Este enlace no es válido. Puede que esté incompleto: vuelva a abrirlo desde el correo.

## Mailbox

mailbox = Buzón
mailbox-about = El correo se queda en este equipo. Quien pueda leer estos correos puede usar sus enlaces.
mailbox-closed = Para leer el buzón, inicie sesión como operador de la plataforma. Para pruebas, el ajuste USHER_OPEN_MAILBOX=true lo abre a todo el mundo, salvo en producción.
mailbox-filter = Solo los correos para esta dirección
mailbox-show = Mostrar
mailbox-empty = No hay correos.
mailbox-empty-to = No hay correos para { $email }.
mailbox-no-subject = (sin asunto)
mailbox-to = para { $email }
mailbox-all = Todos los correos
mailbox-from = De
mailbox-recipient = Para
mailbox-received = Recibido
mailbox-text = Solo texto
mailbox-html-title = El correo

## Account

account-title = Su cuenta
account-language = Idioma
account-language-hint = El idioma de estas páginas y de los correos sobre su cuenta.
account-add-phone = Añadir un número de teléfono
account-new-phone = Cambiar mi número de teléfono
account-phone-hint = Con el prefijo del país, como +34 600 000 000. Déjelo vacío para eliminar su número.
account-password = Cambiar su contraseña
account-methods = Métodos de inicio de sesión
    .unusable = No funciona con su dirección de trabajo
    .only = Su único método de inicio de sesión
    .last = Es su único método de inicio de sesión. Añada otro antes de eliminarlo.
account-passkeys =
    { $count ->
        [one] Una llave de acceso
       *[other] { $count } llaves de acceso
    }
account-add-password = Añadir una contraseña
account-once-more = Aún no ha cambiado nada. Repita el cambio más abajo en los próximos cinco minutos.
account-current-password = Contraseña actual
account-directory = Cuenta de trabajo
    .about = Puede iniciar sesión con { $directory }. Si vincula esa cuenta, se cerrarán todas sus demás sesiones.
    .password = También se eliminarán su contraseña y su correo de recuperación.
    .connect = Vincular { $directory }
    .joined = Usted inicia sesión con su cuenta de trabajo. Su contraseña y su dirección de correo se cambian allí.
    .owner = Puede iniciar sesión con su cuenta de trabajo. Como la plataforma es suya, también conserva su contraseña.
account-new-password = Nueva contraseña
account-sessions = Sus sesiones abiertas
account-saved = Se han guardado los cambios.
    .account-deleted = Se ha eliminado la cuenta.
    .application-removed = Se ha eliminado la aplicación.
    .directory-deleted = Se ha eliminado el directorio.
    .email-resent = Se está reenviando el correo.
    .mapping-deleted = Se ha eliminado la asignación.
    .role-deleted = Se ha eliminado el rol.
    .signed-out = Se han cerrado todas las sesiones de la persona.
    .domain-released = El dominio se ha liberado.
account-remove-recovery = Eliminar esta dirección
account-language-none = Sin elegir
phone-wrong = Introduzca un número con el prefijo del país, como +34 600 000 000.
save = Guardar
device-granted = El programa ha iniciado sesión
    .about = Vuelva a él: continuará en unos segundos.
device-no-access = El programa no ha iniciado sesión
    .about = No tiene acceso a la API o a la organización que ha solicitado. Pida acceso a un administrador y empiece de nuevo.
device-unknown = Dispositivo desconocido
session-current = sesión actual
session-applications = Sesión iniciada en: { $applications }
session-end = Cerrar sesión
session-end-named = Cerrar sesión en { $device }
session-end-others = Cerrar las demás sesiones
account-addresses = Sus direcciones y su teléfono
factors = Verificación en dos pasos
factors-none = Una llave de acceso o una aplicación de autenticación hace mucho más difícil que otra persona entre en su cuenta.
factors-remembered =
    { $count ->
        [one] Un navegador no pide
       *[other] { $count } navegadores no piden
    } la verificación en dos pasos. Con «Cerrar las demás sesiones» se volverá a pedir.
factor-add = Añadir una llave de acceso o una aplicación
factor-remove = Eliminar
factor-remove-named = Eliminar { $name }
factor-last = Su organización exige una llave de acceso o una aplicación de autenticación. Añada otra antes de eliminar esta.
factor-too-many = Tiene 20 llaves de acceso y aplicaciones. Elimine una primero.
factor-gone = Este método de verificación ya no existe.
factor-prove = Confirme su identidad
factor-done = Eso es todo
factor-continue = Continuar
factor-code = Introduzca un código
factor-code-label = Código
factor-will-send = Para confirmar su identidad, enviaremos un código a <strong>{ $recipient }</strong>.
factor-sent-mail = Hemos enviado por correo un código de seis dígitos a <strong>{ $recipient }</strong>. Es válido durante diez minutos.
factor-sent-phone = Hemos enviado un código de seis dígitos al teléfono <strong>{ $recipient }</strong>. Es válido durante diez minutos.
factor-send = Enviarme un código
factor-send-again = Enviar otro código
factor-sent-again = Otro código está en camino.
factor-sms-refused = No hemos podido enviar el SMS a este número. Solicite otro código o contacte con { $contact }.
factor-sms-country = No podemos enviar SMS al país de este número.
factor-enter-code = Introduzca el código.
factor-code-wrong = Este código es incorrecto, ha caducado o ya se ha usado. Inténtelo de nuevo.
factor-too-many-codes = Le hemos enviado muchos códigos. Podrá solicitar otro en { $wait }.
factor-remember = No volver a preguntar en este navegador durante 30 días
factor-lost = ¿Ha perdido su teléfono o su llave de acceso y no tiene códigos de recuperación? Para restablecer la verificación en dos pasos, acuda a un administrador de su organización o contacte con { $contact }.
factor-reset-agreed = Su verificación en dos pasos se restablecerá el { $time }. Inicie sesión después y configure un método nuevo.
factor-no-email = ¿No le llega? Mire en el correo no deseado. Si necesita ayuda, contacte con { $contact }.
factor-confirm-address = Confirme su dirección de correo
    .about = Su cuenta procede de otro sistema, en el que la dirección no estaba confirmada. Solo tendrá que hacerlo una vez.
factor-new-account = Empezar con una cuenta nueva
    .why = ¿No es su cuenta o no puede usar su aplicación de autenticación? Puede que otra persona haya indicado su dirección. Puede usarla para una cuenta nueva.
    .about = La cuenta nueva empieza vacía: no tiene las membresías, los accesos ni los datos de la actual. La cuenta actual pierde la dirección, y nadie podrá iniciar sesión en ella hasta que un administrador le asigne otra. Las invitaciones pendientes para la dirección pasan a la cuenta nueva. Esta acción no puede deshacerse.
    .confirm = Crear una cuenta nueva
    .by-reset = Si no puede usar la aplicación, puede usar su dirección para una cuenta nueva y vacía. Solicite un enlace para restablecer la contraseña, que ofrece esa opción:
factor-sign-out = Cancelar y cerrar sesión
factor-over = Este paso ha caducado
    .about = Ha tardado más de 30 minutos, se completó en otro lugar o su cuenta ha cambiado. Empiece de nuevo.
    .next = Empezar de nuevo
factor-other-way = Inicie sesión de otra forma
    .about = Esta forma de iniciar sesión ya no sirve para su cuenta. Use su cuenta de trabajo. Si no tiene ninguna, elija «He olvidado mi contraseña».
    .next = Volver al inicio de sesión
holder-proof = Ya tiene una cuenta aquí
    .about = Confirme una sola vez que es suya. Después iniciará sesión con su cuenta de trabajo y ya no necesitará contraseña aquí.
    .password = La contraseña que ha usado aquí hasta ahora, no la de su cuenta de trabajo.
    .other-identity = Esa cuenta de { $provider } no está vinculada a esta cuenta. Elija otra o confírmelo de otra forma.
    .cannot = ¿No puede confirmarlo, o la cuenta es de otra persona? Entonces decide un administrador.
    .ask = Consultar a un administrador
managed-account = ¿Quiere que su organización gestione su cuenta?
    .required = Su organización exige el inicio de sesión único
    .about = A partir de ahora iniciará sesión mediante { $organisation }, sin contraseña aquí. Sus administradores podrán iniciar sesión como usted, cambiar su nombre y su dirección, y suspender su cuenta.
    .others = Esto también afecta a su acceso a:
    .agree = Aceptar y continuar
    .refuse = Si no lo desea, cierre esta página e inicie sesión como antes.
    .leave = Salir de { $organisation }
    .leave-about = { $organisation } exige el inicio de sesión único. Si sale, pierde su acceso allí y conserva su contraseña y sus otras organizaciones.
left-root = Ha salido de la organización
    .about = Su cuenta sigue siendo suya. Inicie sesión como antes o vuelva a abrir su enlace para crear una contraseña nueva.
    .next = Ir al inicio de sesión
holder-asked = Se ha consultado a un administrador
    .about = El propietario de la plataforma ya puede ver su solicitud y decidirá si la cuenta es suya. Hasta entonces, no podrá iniciar sesión con su cuenta de trabajo.
    .next = No recibirá ningún correo sobre la decisión, así que avise a su administrador de que está esperando. Vuelva a iniciar sesión en los 14 días siguientes a la decisión.
factor-phone = Su número de teléfono
factor-phone-required = Su organización exige un número de teléfono. Compruebe o introduzca el suyo.
factor-confirm-phone = Confirme su número de teléfono
factor-phone-correct = Corregir el número
phone-hint = Con el prefijo del país, como +34 600 000 000.
phone-confirmed = confirmado
factor-set-up = Configurar la verificación en dos pasos
factor-set-up-passkey = Configurar una llave de acceso
factor-set-up-app = Configurar una aplicación de autenticación
factor-recommended = Recomendado
factor-back = Atrás
factor-demanded-by = <strong>{ $organisation }</strong> exige este paso a sus miembros.
factor-set-up-required = Para continuar necesita una llave de acceso o una aplicación de autenticación.
factor-name = Nombre (opcional)
factor-name-hint = Para reconocerla más tarde, como «Teléfono del trabajo».
factor-passkey = Llave de acceso
factor-passkey-choice = Use su huella, su cara o el bloqueo de pantalla. Sin instalar nada.
factor-passkey-about = Inicie sesión con su huella, su cara o el PIN de su dispositivo, sin contraseña. Su navegador debe admitir llaves de acceso y ejecutar scripts.
passkey-create = Crear una llave de acceso
passkey-use = Usar mi llave de acceso
passkey-sign-in = Iniciar sesión con llave de acceso
passkey-needs-name = Aquí no hay llaves de acceso, porque los navegadores no las permiten en una dirección IP. El sitio necesita un nombre, como localhost.
passkey-failure = No se ha usado la llave de acceso. Inténtelo de nuevo.
passkey-unknown = Esta llave de acceso no funciona aquí. Puede que se haya eliminado. Inicie sesión de otra forma.
factor-app = Aplicación de autenticación
factor-app-choice = Introduzca un código de 6 dígitos de una aplicación de su teléfono.
factor-app-about = Abra su aplicación de autenticación en este dispositivo o escanee con ella el código QR. Después, introduzca el código que muestra.
factor-app-picture = Código QR para su aplicación de autenticación
factor-app-secret = O escriba esta clave en la aplicación:
factor-app-open = Abrir su aplicación
factor-app-code = Código de su aplicación
factor-app-code-hint = Seis dígitos. También sirve un código de recuperación.
factor-app-add = Añadir la aplicación
factor-recovery-code = Código de recuperación
factor-recovery-code-hint = Solo si no puede usar su llave de acceso.
recovery-codes = Sus códigos de recuperación
recovery-codes-about = Si pierde su llave de acceso o su aplicación, cada uno de estos códigos le permite entrar una vez. Imprímalos o guárdelos en un lugar seguro. No volverán a mostrarse.
recovery-codes-finish = Su nuevo método y estos códigos funcionarán en cuanto pulse el botón.
recovery-codes-join = Estos códigos funcionarán en cuanto se una, en el paso siguiente.
recovery-codes-download = Descargar
recovery-codes-file = Sus códigos de recuperación para { $site }. Cada uno sirve una sola vez.
recovery-codes-saved = Ya los he guardado
recovery-codes-renew = Obtener nuevos códigos de recuperación
recovery-codes-few = Obtenga pronto otros en su cuenta: sin ellos, no podrá entrar si pierde el teléfono o la llave de acceso.
recovery-code-used = Ha usado un código de recuperación
    .now = Si ha perdido su teléfono o su llave de acceso, añada ahora un nuevo método. Después, elimine el anterior en su cuenta.
    .later = Si ha perdido su teléfono o su llave de acceso, podrá sustituir ese método después en su cuenta.
    .sessions = Elija esta opción si el dispositivo perdido aún tiene la sesión iniciada.
recovery-codes-left =
    { $count ->
        [one] Le queda un código de recuperación.
       *[other] Le quedan { $count } códigos de recuperación.
    }
factor-reset-asked = Un administrador quiere restablecer la verificación en dos pasos. Otro debe autorizarlo.
factor-reset-due = La verificación en dos pasos de esta cuenta se restablecerá { $when }.
factor-keep = Conservar mi verificación en dos pasos
factor-kept = Su verificación en dos pasos no se restablecerá
    .about = Si no solicitó el restablecimiento, avise a los administradores y elija una nueva contraseña.
    .next = Ir a mi cuenta
account-recovery = Correo de recuperación
account-new-address = Cambiar mi correo
account-new-address-about = Recibirá un enlace de confirmación en la nueva dirección. Hasta que la confirme, no cambia nada.
account-new-address-field = Nueva dirección
account-new-recovery = Cambiar el correo de recuperación
account-add-recovery = Añadir un correo de recuperación
account-new-recovery-about = Si no puede iniciar sesión, también podrá recibir un enlace de restablecimiento en esta dirección. Le enviaremos allí un correo para confirmarla.
address-sent = Revise la bandeja de entrada de <strong>{ $email }</strong>: recibirá un correo con un enlace.
address-once-more = El enlace aún no se ha enviado. Introduzca su contraseña más abajo y envíe el enlace.
address-waits = Para confirmar <strong>{ $email }</strong>, abra el enlace que hemos enviado a esa dirección.
address-cancel = Cancelar el cambio
address-cancelled = Se ha cancelado el cambio. Su enlace ya no funciona.
address-sent-again = El correo con el enlace está de nuevo en camino.
address-not-waiting = Este cambio ya no está pendiente. Vuelva a introducir la nueva dirección.
address-replacing = El propietario de esta plataforma quiere asignar a esta cuenta la dirección <strong>{ $email }</strong>.
    .when = Si nadie se opone, el cambio se hará { $when }.
    .title = ¿Conservar su dirección?
    .button = Conservar mi dirección
address-kept = Su cuenta conserva su dirección
    .about = No se ha cambiado nada.
time-zone = Zona horaria
time-zone-organisation = La de la organización
time-zone-wrong = Elija una zona horaria de la lista.
address-confirm = ¿Quiere usar <strong>{ $email }</strong> para su cuenta?
    .title = Confirme su nueva dirección
    .button = Confirmar esta dirección
address-undo = Su cuenta recuperará la dirección <strong>{ $email }</strong>. Se cerrarán todas las sesiones y elegirá una nueva contraseña. Si la cuenta tiene ahora otra dirección, su titular dispone de 24 horas para oponerse. Si fue usted quien cambió la dirección, cierre esta página.
    .title = Deshacer el cambio de dirección
    .button = Deshacer el cambio
address-keep = Alguien que lee el correo de <strong>{ $email }</strong>, la dirección anterior de su cuenta, quiere recuperarla. Si desea conservar la cuenta, decidirá un administrador de esta plataforma.
    .title = ¿Quiere conservar su cuenta?
    .button = Conservar mi cuenta
address-waiting = Nadie puede iniciar sesión durante 24 horas
    .about = El titular de la dirección actual de la cuenta puede oponerse en ese plazo. Si no lo hace, la cuenta vuelve a la dirección anterior, que recibirá un enlace para elegir una nueva contraseña.
address-undecided = Decidirá un administrador
    .about = Esta cuenta se ha reclamado desde dos direcciones de correo. Hasta que decida un administrador de esta plataforma, nadie puede iniciar sesión. Escríbale y explique por qué la cuenta es suya.
address-confirmed = Su dirección está confirmada
    .about = Ya pertenece a su cuenta.
    .next = Ir a su cuenta
address-undone = Su cuenta está a salvo
    .about = Vuelve a tener su dirección anterior. Le hemos enviado allí un enlace para elegir una nueva contraseña.
address-taken = Esta dirección ya tiene una cuenta
    .about = Otra cuenta usa esta dirección, así que no puede añadirse a la suya.
    .next = Iniciar sesión con esta dirección
address-sso-required = Su dirección no se ha modificado
    .about = Su dirección es una dirección de trabajo, así que usted no puede cambiarla. Consulte a su departamento de informática o a los responsables de esta plataforma.
address-of-another = Este enlace pertenece a otra cuenta
    .about = Si esa cuenta también es suya, inicie sesión con ella. Si no, no use el enlace.
    .next = Iniciar sesión con otra cuenta
account-first-organisations = Estas son las 100 primeras.
account-requests = Sus solicitudes
account-see-sign-ins = Ver sus inicios de sesión recientes
account-data = Sus datos
    .about = Un archivo JSON reúne su cuenta, lo que su directorio ha enviado sobre usted, sus inicios de sesión, membresías, invitaciones, solicitudes, actividad y la lista de sus correos. Puede que deba confirmar su identidad.
    .download = Descargar mis datos
    .once-more = Ha confirmado su identidad. Pulse «Descargar mis datos» más abajo en los próximos cinco minutos.
erase-title = Eliminar mi cuenta
erase-about = Abandonará todas las organizaciones. Se eliminará su cuenta, con su nombre y sus direcciones. Esta acción no puede deshacerse.
erase-button = Eliminar mi cuenta definitivamente
password-once-more = Ha confirmado su identidad. Su contraseña aún no ha cambiado: rellene el formulario de abajo en los próximos cinco minutos.
erase-once-more = Ha confirmado su identidad. Para eliminar su cuenta, pulse el botón correspondiente más abajo en los próximos cinco minutos.
erase-not-yet = Esta cuenta aún no puede eliminarse.
erase-last-owner = { $organisation } no tiene más propietarios que usted. Designe primero a otro.
erase-platform-owner = Esta plataforma es suya, así que su cuenta no puede eliminarse.
erased = Se ha eliminado su cuenta
    .about = Ha abandonado todas las organizaciones. Puede cerrar esta página.

## Registration with an application

registration-title = Complete su registro
registration-about = Se está registrando en <strong>{ $organisation }</strong> para usar <strong>{ $application }</strong>. Confirme que <strong>{ $email }</strong> es su dirección.
registration-button = Confirmar y continuar

## Organisations

home-organisations = Sus organizaciones
home-applications = Sus aplicaciones
home-on-device = Ábrala en su dispositivo.
home-accept-all = Aceptar estas { $count } invitaciones
related-invitations = Tiene más invitaciones
    .about = Ya se ha unido. Puede aceptar sus otras invitaciones para la misma aplicación antes de ir a ella. Las que deje seguirán vigentes hasta que caduquen.
    .accept = Aceptar y continuar
    .skip = Ahora no
    .refused = No se han podido aceptar todas las invitaciones.
home-checklist = Primeros pasos
    .dismiss = Ocultar estos pasos
home-step-invite = Cada persona recibe un correo y exactamente el rol que usted elija.
home-step-application = Conéctela con OpenID Connect para que sus miembros puedan iniciar sesión en ella.
home-use-example = Usar la aplicación de ejemplo
home-try = Probar su aplicación
home-step-try = Pegue en ella la configuración e inicie sesión una vez.
    .example = Ábrala e inicie sesión una vez.
home-branding = Añadir su logotipo y su color
home-step-branding = Aparecen en la página de inicio de sesión y en los correos.
organisations-none = No hay ninguna.
next-page = Página siguiente
members = Miembros
member-suspended = suspendido
member-invited = invitado
    .suppressed = invitado: dirección bloqueada
    .undelivered = invitado: correo no entregado
    .delayed = invitado: correo retrasado
orphans =
    { $count ->
        [one] Una invitación ya no funciona
       *[other] { $count } invitaciones ya no funcionan
    }
invitation-not-changeable = Quien envió esta invitación ya no puede asignar sus roles. Asúmala primero en el resumen. Si esa persona se invitó a sí misma, revoque la invitación y envíele otra.
invitation-not-resendable = Esta invitación no puede reenviarse ni asumirse. Revóquela y vuelva a invitar a la persona si debe tener estos roles.
name-confirm = ¿Es este su nombre?
name-confirm-about = { $organisation } propone corregir su nombre a <strong>{ $name }</strong>. Lo verían todas sus organizaciones y aplicaciones. Si es incorrecto, cierre esta página.
name-confirm-given = Nombre: <strong>{ $name }</strong>.
name-confirm-family = Apellidos: <strong>{ $name }</strong>.
name-confirm-button = Usar este nombre
name-confirmed = Se ha cambiado su nombre
    .about = Puede volver a cambiarlo en su cuenta.
    .next = Ir a mi cuenta
answer-granted = acceso concedido.
answer-proposed = aprobación solicitada. El rol se aplicará cuando se apruebe.
member-above-ceiling = No puede modificar a este miembro: el rol { $role } incluye permisos que usted no tiene.
organisations-not-found = Ninguna organización tiene este nombre.
account-wrong-address = Introduzca una dirección distinta de la actual, como ada@example.com.
member-last-owner = Es el último propietario. Designe primero a otro.
member-last-role = Todo miembro necesita un rol. Asigne otro primero o quite al miembro.
member-needs-approval = Aquí los nuevos permisos necesitan aprobación. La persona puede solicitar el rol.
member-changed = Otra persona acaba de modificar este miembro. Revise la página e inténtelo de nuevo.
role-give-about = Con este rol, una persona puede ver o cambiar lo que los miembros normales no pueden, también en todas las suborganizaciones.
role-give-owner-about = Un propietario puede hacerlo todo aquí, incluso quitarle a usted sus permisos.
invitations = Invitaciones
invitation-again = Reenviar
invitation-blocked = La invitación no puede reenviarse porque los correos a esta dirección están bloqueados. Corrija la dirección o consulte a los responsables de esta plataforma.
invitation-settled = Esta invitación ya se ha aceptado, rechazado o revocado.
mail-backlog =
    { $count ->
        [one] Hay un correo pendiente
       *[other] Hay { $count } correos pendientes
    } de envío.
    .rate = El ritmo de envío es de { $rate }.
    .end = El último correo debería enviarse hacia el { $time }.
    .unknown = No hay una estimación de cuánto tardará.
requests = Solicitudes
applications = Aplicaciones
settings = Configuración
history = Registro de auditoría
organisations-above = Organizaciones superiores

## Members

members-access-unavailable = { $access } (en pausa; vuelve cuando la aplicación esté disponible de nuevo)
members-role-below = { $role } (también en todas las suborganizaciones)
people =
    { $count ->
        [one] Una persona
        [1000] 1000 entradas o más
       *[other] { $count } personas
    }
time-now = ahora mismo
time-on = el { $date }
time-ago = antes
    .minutes =
        { $count ->
            [one] hace un minuto
           *[other] hace { $count } minutos
        }
    .hours =
        { $count ->
            [one] hace una hora
           *[other] hace { $count } horas
        }
    .days =
        { $count ->
            [one] ayer
           *[other] hace { $count } días
        }
time-in = más tarde
    .minutes =
        { $count ->
            [one] dentro de un minuto
           *[other] dentro de { $count } minutos
        }
    .hours =
        { $count ->
            [one] dentro de una hora
           *[other] dentro de { $count } horas
        }
    .days =
        { $count ->
            [one] mañana
           *[other] dentro de { $count } días
        }
time-for = durante un tiempo
    .minutes =
        { $count ->
            [one] durante un minuto
           *[other] durante { $count } minutos
        }
    .hours =
        { $count ->
            [one] durante una hora
           *[other] durante { $count } horas
        }
    .days =
        { $count ->
            [one] durante un día
           *[other] durante { $count } días
        }
when = { $when }
when-joined = se unió { $when }
when-invited = invitación enviada { $when }
when-begins = comienza { $when }
when-removed = baja { $when }
when-asked = solicitada { $when }
when-accepted = aceptada { $when }
when-suspended = suspendida { $when }
when-used = Último uso { $when }
when-added = Se añadió { $when }
member-asked-already = Este rol ya se ha solicitado y está pendiente de aprobación.
rights-none = Sin permisos por ahora.
right-here = Como { $role }
right-above = Como { $role } de <a href="{ $path }">{ $organisation }</a>
right-platform = Como { $role } de la plataforma
right-hidden = De una organización superior o de la plataforma
overview = Resumen
overview-attention = Requiere atención
overview-waiting =
    { $count ->
        [one] Una invitación aún no se ha aceptado
       *[other] { $number } invitaciones aún no se han aceptado
    }
overview-expired =
    { $count ->
        [one] Una invitación ha caducado
       *[other] { $number } invitaciones han caducado
    }
overview-undelivered =
    { $count ->
        [one] Una invitación no se ha entregado
       *[other] { $number } invitaciones no se han entregado
    }
overview-requests =
    { $count ->
        [one] Una solicitud de acceso está pendiente
       *[other] { $number } solicitudes de acceso están pendientes
    }
overview-review = Revisar
overview-capped = 10 000+
own-roles = Sus roles
own-rights = Lo que puede hacer aquí
own-above = No es miembro aquí. Sus permisos proceden de una organización superior o de la plataforma.
leave = Abandonar esta organización
leave-about = Perderá de inmediato todos sus permisos aquí. Para volver necesitará una nueva invitación.
leave-button = Abandonar ahora

## What roles and permissions allow

role-about = Puede { $permissions }.
role-about-nothing = No permite nada en el propio Usher.
role-about-owner = Puede hacerlo todo aquí y designar a otros propietarios.
role-about-admin = Gestiona personas, invitaciones, aplicaciones y la configuración.
role-about-approver = Resuelve solicitudes, concede acceso a aplicaciones y quita a personas.
role-about-user = Pertenece a la organización y puede solicitar otro rol u otra aplicación.
role-about-support = Ve y resuelve las solicitudes de todas las organizaciones.
role-about-sso-admin = Conecta el inicio de sesión único y el aprovisionamiento de la organización. Con ello puede iniciar sesión como cualquier miembro, también como propietario. Déselo solo a alguien a quien haría propietario.
role-about-helpdesk = Ve por qué alguien no puede iniciar sesión o no recibe correos, reenvía invitaciones, envía enlaces para restablecer contraseñas y levanta bloqueos.
role-about-auditor = Ve todas las organizaciones, sus miembros, invitaciones y solicitudes, y el registro de auditoría. No cambia nada.
permission-organisations-read = ver la organización
permission-organisations-create = crear suborganizaciones
permission-organisations-update = cambiar el nombre y las reglas de invitación
permission-organisations-archive = cerrar y reabrir la organización
permission-organisations-move = mover organizaciones
permission-members-read = ver los miembros
permission-members-create = añadir miembros
permission-members-update = cambiar los roles de los miembros
permission-members-suspend = suspender a miembros
permission-members-remove = quitar miembros
permission-invitations-read = ver las invitaciones
permission-invitations-create = invitar a personas
permission-invitations-update = modificar invitaciones
permission-invitations-reissue = reenviar invitaciones
permission-invitations-revoke = revocar invitaciones
permission-requests-read = ver las solicitudes
permission-requests-decide = resolver solicitudes
permission-roles-manage = gestionar los roles
permission-applications-manage = gestionar las aplicaciones
permission-applications-grant = conceder acceso a aplicaciones
permission-deliveries-read = ver si se han entregado los correos
permission-deliveries-resend = reenviar correos
permission-templates-read = ver las plantillas de correo
permission-templates-update = modificar las plantillas de correo
permission-audit-read = leer el registro de auditoría
permission-sso-manage = gestionar el inicio de sesión único y así entrar como cualquier miembro
permission-operations-manage = operar la plataforma
permission-users-support = ayudar a iniciar sesión
permission-users-manage = gestionar todas las cuentas
permission-owners-manage = designar propietarios

## Settings

settings-below = Suborganizaciones
suspension = Esta organización está suspendida
    .about = Nadie puede unirse a ella ni usar sus aplicaciones. Los administradores aún pueden leer y exportar sus datos, y quitar permisos. Solo la plataforma puede reactivarla.
    .from-platform = Mensaje de la plataforma
    .mark = suspendida
    .heading = Suspensión
    .suspend = Suspender esta organización
    .suspend-about = Sus miembros y cuentas de servicio pierden el acceso a las aplicaciones, también en sus suborganizaciones. No se elimina nada, y solo la plataforma puede reactivarla.
    .message = Mensaje para sus administradores
    .message-hint = Opcional. Indique el motivo y con quién contactar. Los demás miembros no lo ven.
    .save = Guardar el mensaje
    .resume = Reactivar esta organización
    .next = Ir a la página de inicio
    .resumed = La organización se ha reactivado desde que abrió esta página. Continúe solo para suspenderla de nuevo.
    .no-restore = Mientras esté suspendida, solo la plataforma puede reabrirla.
    .no-undo = Sin embargo, no podrá deshacerlo mientras la organización esté suspendida.
archived = cerrada
below-none = Aún no hay ninguna. Cree una para una parte de esta organización, como un colegio o un departamento. Quien tiene permisos aquí también los tiene allí.
below-create = Crear una suborganización
role-reserved = Solo { $reserved_for } puede asignar el rol { $role }.
role-reserved-for-staff = Solo el personal de esta plataforma puede asignar el rol { $role }.
reserved-roles = Roles reservados
    .about = Solo el personal de esta plataforma asigna un rol reservado aquí y en las suborganizaciones, y recibe sus solicitudes. Quien lo tiene lo conserva. Las invitaciones de otras personas con ese rol dejan de funcionar, y los grupos no lo asignan a nadie más.
    .choice = Reservar para el personal
    .mark = Solo el personal de esta plataforma asigna este rol.
    .holder = Mientras la persona tenga un rol reservado, solo un administrador de esta plataforma puede reactivar o prolongar su membresía.
    .wrong = Elija como máximo 20 roles que aún existan.
    .changed = Otra persona ha cambiado la configuración entretanto. Revise las casillas y guarde de nuevo.
    .definition = Solo el personal de esta plataforma puede modificar un rol reservado o dar todos sus permisos a otro rol.
    .move = Hay roles reservados aquí o en el destino. Pida al personal de esta plataforma que mueva la organización.
role-through-group = Sus permisos aquí proceden de un grupo del directorio, así que no puede asignarse un rol ni más permisos. Pídalo a otro administrador.

## Requests

default = predeterminado
requests-waiting = Pendientes de su decisión
requests-waiting-none = No hay solicitudes pendientes de su decisión.
requests-everywhere = Solicitudes de todas sus organizaciones
requests-own = Sus solicitudes
requests-own-none = Aún no ha solicitado nada.
requests-none = No se han encontrado solicitudes.
requests-about = Aquí aparece una solicitud cuando alguien pide un rol o una aplicación, o cuando un nuevo miembro necesita aprobación.
requests-own-about = Si necesita otro rol o una aplicación, solicite acceso.
reject-reason = Motivo. { $person } lo leerá.
reject-button = Rechazar ahora
request-undecidable = Por ahora nadie puede resolverla. Un propietario de la organización puede designar a otra persona que apruebe.
    .staff = Por ahora nadie puede resolverla. Los responsables de esta plataforma pueden designar a alguien que apruebe.
request-own-joining = Su membresía
request-application-back = Volver a { $application }
request-undo-late = Ya no puede deshacerse. La persona puede volver a solicitarlo.
request-asked-again = La persona ha vuelto a solicitarlo entretanto. Resuelva esa solicitud.
requests-state-waiting = Pendientes
requests-state-approved = Aprobadas
requests-state-rejected = Rechazadas
requests-state-withdrawn = Retiradas
requests-state-expired = Caducadas
request-asks-role =
    { $person } solicita { $count ->
        [one] el rol
       *[other] los roles
    } { $what }
request-asks-application = { $person } solicita acceso a { $what }
request-offered-application = También da acceso a
request-asks-to-join =
    { $person } quiere unirse con { $count ->
        [one] el rol
       *[other] los roles
    } { $what }
request-mark-overdue = atrasada
request-mark-no-approvers = nadie puede decidir allí
request-state-pending = pendiente
request-state-approved = aprobada
request-state-rejected = rechazada
request-state-withdrawn = retirada
request-state-expired = caducada
request-due = Si no se resuelve, caduca el
request-decided-by = Resuelta por
request-no-approvers = Nadie de la organización puede decidir, así que la solicitud ha pasado al equipo de soporte de esta plataforma.
request-obstacle-own = Se trata de sus propios permisos, así que decide otra persona.
request-obstacle-involved = Usted es parte en esta solicitud, así que debe decidir otra persona.
request-obstacle-permission = Puede ver esta solicitud, pero no resolverla.
request-obstacle-suspended = La organización está suspendida, así que nadie puede aprobar la solicitud.
request-obstacle-archived = La organización está cerrada, así que nadie puede decidir.
request-dates = Esta solicitud es por un tiempo limitado, y la persona es miembro durante más tiempo. Apruébela a partir de su inicio, o cambie la membresía en la página de la persona.
request-too-early = Esta membresía comienza en una fecha posterior, y la persona ya es miembro por un grupo del directorio. Apruébela a partir de esa fecha.
request-last-owner = Esta solicitud tiene fecha de fin, y la membresía del último propietario terminaría con ella. Designe primero a otro.
request-no-member = Esta persona no es miembro activo de la organización, así que la solicitud no puede aprobarse.
request-superseded = Esta persona ha perdido derechos desde que usó el enlace para unirse. Rechace la solicitud e invítela si debe unirse.
request-gone = Lo que pide esta persona ya no existe. Solo puede rechazar la solicitud.
request-domain = Esta organización no admite miembros con direcciones de { $domain }. Solo puede rechazar la solicitud.
access-ask = Solicitar otro rol u otra aplicación
access-ask-about = Quienes pueden decidir recibirán un correo. Usted recibirá otro cuando hayan decidido.
access-ask-application = Solicitar acceso a { $application }
access-ask-unusable = No es miembro de ninguna organización que use esta aplicación. Pida una invitación a sus responsables.
access-invitation = Acepte su invitación para acceder a { $application }
access-invitation-application = La invitación es para { $application }.
access-ask-hidden = Solicítelo desde la aplicación
    .about = Sus roles no le permiten ver los roles ni las aplicaciones de aquí. Abra la aplicación que necesita e inicie sesión: allí podrá solicitar acceso.
    .next = Ir a sus solicitudes
access-ask-what = ¿Qué necesita?
access-ask-about-application = Da acceso a esta aplicación.
access-ask-nothing = Ya tiene o ha solicitado todo lo que puede pedir aquí.
access-ask-no-organisation = Aún no es miembro de ninguna organización.
access-ask-reason = ¿Por qué lo necesita? (opcional)
access-ask-reason-hint = Lo leerán quienes deciden. 1000 caracteres como máximo.
access-ask-send = Enviar la solicitud
access-ask-choose = Elija lo que necesita.
access-ask-pending = Ya lo ha solicitado. La solicitud sigue pendiente.
access-ask-granted = Ya lo tiene.
access-ask-member = Solo los miembros activos de esta organización pueden solicitarlo.
access-ask-domain = Esta organización no admite miembros con direcciones de { $domain }.

## Applications

application-add = Añadir una aplicación
application-people = Personas
applies-below = También se aplica en todas las suborganizaciones
    .access = Acceso a la aplicación
    .default = El rol predeterminado también se aplica en todas las suborganizaciones.
    .hint = Quien tiene este rol lo tiene también en cada una de sus suborganizaciones que pueda usar la aplicación. Esto incluye a sus titulares actuales y las organizaciones que se creen más adelante.
    .platform = No da al personal de la plataforma acceso a otras organizaciones.
    .from-above = También pueden tener acceso personas de organizaciones superiores. No figuran en la lista.
access-offer-expired = Esta invitación ha caducado. Reenvíela y cambie después sus roles.
access-give = Conceder acceso
access-propose = Solicitar acceso
    .role = Solicitar el rol
    .about = Aquí una segunda persona debe aprobar los nuevos accesos y roles. Usted hace la solicitud y los aprobadores reciben un correo.
    .one = Aquí un nuevo rol necesita aprobación. Marque un solo rol nuevo cada vez y deje los demás como están.
    .pending = Ya hay una solicitud para esta aplicación pendiente de aprobación.
access-unusable = La organización de esta persona no puede usar esta aplicación.
access-no-role = Elija al menos un rol o quite el acceso.
access-no-member = Solo los miembros activos de la organización pueden obtener acceso.
access-to-oneself = No puede concederse acceso. Solicítelo para que decida otra persona.
access-above-ceiling = Solo la organización que gestiona la aplicación puede asignar este rol.

## The platform

platform = Plataforma
users = Personas
staff = Personal
service-accounts = Cuentas de servicio
directories = SSO y LDAP
    .search = Nombre, dominio o emisor
    .all = Todos los directorios
    .in-conflict = Con conflictos
    .secret = Con un secreto por renovar
    .more = Mostrar todos los directorios con conflictos
deliveries = Correos
sign-ins = Inicios de sesión
    .device = Dispositivo
    .when = Fecha
    .about = Si no reconoce un inicio de sesión correcto, revise sus métodos de inicio de sesión y cierre sus demás sesiones. Si tiene contraseña, cámbiela.
sign-ins-none = No hay inicios de sesión registrados.
sign-in-attempts = { $count } veces
sign-in-outcome = fallido
    .succeeded = Sesión iniciada
    .application = Sesión iniciada en { $application }
    .wrong-password = Contraseña incorrecta
    .wrong-code = Código incorrecto
    .locked-out = Acceso bloqueado
    .suspended = Cuenta suspendida
    .not-enrolled = Invitación aún sin aceptar
    .password-change = Se requiere una nueva contraseña
    .disputed = Dirección en disputa
    .sso-required = Se requiere SSO
    .sso-refused = SSO rechazado
    .no-access = Sin acceso a { $application }
sign-in-by-sso = SSO
sign-in-by-social = Cuenta vinculada
sign-in-by-password = Contraseña
sign-in-by-reset-link = Enlace para restablecer la contraseña
sign-in-by-passkey = Llave de acceso
sign-in-by-app = Aplicación de autenticación
sign-in-by-email = Código por correo
sign-in-by-sms = Código por SMS
sign-in-by-recovery-code = Código de recuperación
user-phone = Número de teléfono
problem-address-suppressed = No se ha enviado nada porque los correos a esta dirección están bloqueados. Corríjala o pida que se desbloquee. El enlace anterior no cambia.
renew-suppressed = No podemos enviarle un nuevo enlace
    .about = Los correos a su dirección están bloqueados. Pida ayuda a quien le envió la invitación.
refusal-approval = Su solicitud en { $organisation } está pendiente de aprobación. Recibirá un correo cuando se resuelva.
refusal-not-approved = Su solicitud para unirse a { $organisation } no se ha aprobado. Uno de sus administradores puede enviarle otra invitación.
refusal-later = Será miembro de { $organisation } a partir del { $date }. Vuelva entonces.
refusal-suspended = Su membresía en { $organisation } está suspendida. Uno de sus administradores puede reactivarla.
refusal-ended = Dejó de ser miembro de { $organisation } el { $date }. Uno de sus administradores puede enviarle otra invitación.
refusal-archived = La organización { $organisation } está cerrada. Solo sus administradores pueden reabrirla.
refusal-organisation-suspended = La organización { $organisation } está suspendida. Usted conserva sus roles. Los administradores pueden obtener más información.
refusal-open-console = Administrar { $organisation }
refusal-no-group = Su cuenta de trabajo no está en ningún grupo que dé acceso. Pida a su departamento de informática que la añada a uno.
refusal-not-booked = { $organisation } no ha contratado esta aplicación. Consulte a uno de sus administradores.
refusal-declined = Rechazó la invitación para unirse a { $organisation }. Uno de sus administradores puede enviarle otra invitación.
refusal-invitation = Su invitación para unirse a { $organisation } ya no funciona. Pida otra a uno de sus administradores.
account-new = Crear una cuenta de servicio
directory-new = Conectar un directorio
directory-secret = Introducir un nuevo secreto
    .refused = { $directory } rechaza el secreto de cliente, por lo que fallan los inicios de sesión.
    .refused-mark = Secreto rechazado
    .expiring = Hay que renovar el secreto de cliente de { $directory }.
    .expiring-mark = Secreto por renovar
    .date = Fecha de caducidad:
    .about = Cree un nuevo secreto en el proveedor de identidad y guárdelo con su fecha de caducidad.
    .more = Mostrar todos los directorios con un secreto por renovar
directory-check = Probar el directorio
    .good = Funciona
    .bad = Falla
    .warning = Advertencia
directory-trial = Inicio de sesión de prueba en { $directory }
    .why = Solo un inicio de sesión real demuestra que el directorio funciona.
    .about = Una prueba no inicia ninguna sesión aquí ni modifica ninguna cuenta.
    .button = Terminar con un inicio de sesión de prueba
    .claims = Atributos (claims)
    .back = Volver a la configuración
problem-directory-is-draft = Este directorio es un borrador. Actívelo primero en su página.
social-providers = Proveedores sociales
    .about = Las personas invitadas pueden unirse con una cuenta que ya tengan, sin contraseña. Esta opción no se ofrece en los dominios de un directorio.
    .add = Añadir { $provider }
    .other = Añadir otro proveedor
social-delete = Eliminar este proveedor
    .about = Sus cuentas se desvinculan y sus sesiones se cierran, con aviso por correo. Quien no tenga otro método podrá entrar restableciendo la contraseña. Añadir de nuevo el proveedor no las vuelve a vincular.
    .button = Eliminar el proveedor definitivamente
    .done = Se ha eliminado el proveedor.

## Invitations of an organisation

cancel = Cancelar
clipboard-copy = Copiar
clipboard-copied = Copiado
invite-people = Invitar a personas
allow = Volver a permitir los correos
allow-kept = La persona ha rechazado nuestros correos o la dirección está bloqueada. Solo ella o los responsables de esta plataforma pueden cambiarlo.
allow-too-often = Los correos a esta dirección ya se volvieron a permitir en las últimas 24 horas. Inténtelo mañana.
allow-own = No le enviamos correos porque uno fue devuelto o se marcó como no deseado.
allow-own-reminders = No le enviamos recordatorios porque así lo ha pedido.
invitation-changed = Otra persona acaba de modificar esta invitación. Revísela antes de guardar.
invitation-wrong-begin = Introduzca una fecha futura, como 2027-01-31.
invitation-wrong-end = Introduzca una fecha futura, posterior al primer día.
invitation-wrong-life = Introduzca una fecha dentro de los próximos 90 días.

## The status page

status = Estado
    .checked = Última comprobación: { $time }
    .refresh = Actualizar
    .sent = El último correo salió { $when }.
    .hours = Por hora, últimas 24 horas
    .hour = Hora
    .now = Ahora
    .quiet = Nada en las últimas 24 horas.
    .missing = El servicio que tiene estos datos no responde.

## Provisioning (SCIM)

mass-removal = Baja masiva en { $directory }
    .when = La última pérdida de acceso fue { $when }.
    .about = Si es un error, corrija los usuarios y grupos en el proveedor de identidad. Este aviso permanece un día, incluso tras la corrección.
    .undo = También se cambió una asignación, lo que el propietario de la plataforma puede deshacer.
    .next = Revisar los cambios
mass-removal-people = { $count } personas han perdido el acceso en una hora.
ownerless = { $organisation } no tiene propietario
    .when = Un directorio quitó a su último propietario { $when }.
    .about = Un propietario de la plataforma puede asignar este rol a un miembro o invitar a un nuevo propietario.
    .next = Designar un propietario
origins = Roles procedentes de grupos
    .about = Estos roles y su membresía no pueden quitarse aquí. Cambie los miembros del grupo en el proveedor de identidad. El propietario de la plataforma puede cambiar lo que concede un grupo.
    .mark = De un grupo
    .direct = También se asignó directamente, así que se conserva al salir del grupo. Hasta entonces no puede quitarse.
    .ending = Ya no lo concede ningún grupo, así que se está quitando
    .open = Abrir las asignaciones
origin =
    { $count ->
        [one] Del grupo
       *[other] De los grupos
    } { $groups } del directorio { $directory }
problem-role-from-group = Un grupo del directorio concede un rol aquí, así que ese rol y su membresía no pueden quitarse ni tener fecha de fin. Cambie el grupo en el proveedor de identidad o pida al propietario de la plataforma que cambie su asignación. La membresía sí puede suspenderse.
problem-deactivated-by-directory = El directorio ha desactivado esta cuenta. Reactívela en el proveedor de identidad.
problem-provisioned-by-directory = Un directorio gestiona esta cuenta. Su dirección de correo solo puede cambiarse en el proveedor de identidad, y solo los responsables de esta plataforma pueden eliminar la cuenta.
account-provisioned = El directorio de su organización gestiona su cuenta, así que no puede cambiar aquí su dirección de correo. Consulte a su departamento de informática.
    .erase = El directorio de su organización gestiona su cuenta, así que usted no puede eliminarla. Consulte a su departamento de informática o a los responsables de esta plataforma.
problem-group-mapping-not-found = Esta asignación no existe o ha dejado de existir.

## Conflicts of a directory

conflicts = Conflictos
    .about = Usher no puede saber si estas cuentas pertenecen a las personas del directorio, y no lo presupone. Hasta que se resuelva un conflicto, la persona puede quedarse sin acceso.
    .none = No hay conflictos pendientes.
    .open = { $directory } tiene conflictos pendientes
    .risk = Hasta que los resuelva, algunas personas pueden quedarse sin acceso, y quien se haya ido puede conservar el suyo.
    .all = Mostrar todos los conflictos
    .person = Persona en el directorio
    .account = Cuenta en cuestión
    .own-account = La otra cuenta de la persona
    .recorded = Dirección de la cuenta en el directorio
    .signed-in = Último inicio de sesión { $when }
    .no-sign-in = Ningún inicio de sesión registrado
    .sso = Último inicio de sesión rechazado
    .scim = Última detección
    .effects = Qué ocurrirá
    .final = Esta acción no puede deshacerse.
    .outdated = No se ha cambiado nada: ese conflicto ya está resuelto o ahora tiene otra causa. Esta es la lista actual.

## Access reviews

reviews = Revisiones de accesos
    .none = Aún no hay revisiones de accesos.
review = Revisión de miembros
    .application = Revisión del acceso a { $application }
    .about = Elija «Quitar» para quienes ya no deban ser miembros. Al guardar, pierden todos sus permisos aquí y se revocan sus invitaciones. Tiene un día para deshacerlo.
    .about-application = Elija «Quitar» para quienes ya no necesiten esta aplicación. Al guardar, pierden ese acceso y siguen siendo miembros.
    .done = Nadie en esta página espera su decisión.
    .above = Los accesos que nadie puede revisar aquí los revisa la organización superior.
    .open-above = Abrir la lista de la organización superior
    .own = Revisar los accesos de sus miembros
    .progress = Progreso
    .started = Inicio
    .below = con suborganizaciones
    .filling = En preparación
    .open = Abierta
    .overdue = Atrasada
    .closing = Cerrándose
    .closed = Cerrada
    .direct = Asignado directamente
    .service-account = Cuenta de servicio
    .unnamed = Nombre no disponible
    .changed = Esta revisión ha cambiado entretanto, así que no se ha guardado nada. Compruébela e inténtelo de nuevo. Si se ha repetido, abra la nueva en «Revisiones de accesos».
    .not-open = Esta revisión no está abierta, así que no se ha cambiado nada.
    .sent-before = Este formulario ya se envió con otros valores. Revise la página y envíelo de nuevo.
review-overdue = Hay una revisión de accesos atrasada
review-waiting =
    { $count ->
        [one] Un miembro espera su revisión
       *[other] { $count } miembros esperan su revisión
    }
review-due = Fecha límite
    .extend = Ampliar
    .wrong = Elija un día de los próximos doce meses. Una ampliación debe ser posterior a la fecha límite actual.

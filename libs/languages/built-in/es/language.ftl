## The language

language-name = Español
language-direction = ltr
csv-separator = ;

## Dates

format-date = { $day } de { $monthName } de { $year }
format-time = { $hour }:{ $minute } { $zone }
format-date-and-time = { $date }, { $time }

month-1 = enero
month-2 = febrero
month-3 = marzo
month-4 = abril
month-5 = mayo
month-6 = junio
month-7 = julio
month-8 = agosto
month-9 = septiembre
month-10 = octubre
month-11 = noviembre
month-12 = diciembre

## Built-in roles

role-name-owner = Propietario
role-name-admin = Administrador
role-name-approver = Aprobador
role-name-user = Miembro
role-name-support = Soporte
role-name-sso-admin = Administrador de SSO
role-name-helpdesk = Servicio de ayuda
role-name-auditor = Auditor
application-role-name-user = Usuario

## Emails and SMS

email-ignores-english-overrides = no
email-copy-hint = Si el botón no funciona, copie este enlace en su navegador:
email-salutations = Estimado, Estimada, Estimado/a, Estimado(a), Querido, Querida, Querido/a
email-greeting = Hola
email-roles-in-application = { $roles } en la aplicación { $name }
email-roles-in-organisation = { $roles } en la organización { $name }
email-roles-in-both = { $application }; { $organisation }
sms-warning = No lo comparta. { $sender } nunca lo pide.

## The language

language-name = Français
language-direction = ltr
csv-separator = ;

## Dates

format-date =
    { $day ->
        [1] 1er
       *[other] { $day }
    } { $monthName } { $year }
format-time = { $hour }:{ $minute } { $zone }
format-date-and-time = { $date } à { $time }

month-1 = janvier
month-2 = février
month-3 = mars
month-4 = avril
month-5 = mai
month-6 = juin
month-7 = juillet
month-8 = août
month-9 = septembre
month-10 = octobre
month-11 = novembre
month-12 = décembre

## Built-in roles

role-name-owner = Propriétaire
role-name-admin = Administrateur
role-name-approver = Approbateur
role-name-user = Membre
role-name-support = Support
role-name-sso-admin = Administrateur SSO
role-name-helpdesk = Assistance
role-name-auditor = Auditeur
application-role-name-user = Utilisateur

## Emails and SMS

email-ignores-english-overrides = no
email-copy-hint = Si le bouton ne fonctionne pas, copiez ce lien dans votre navigateur :
email-salutations = Cher, Chère, Cher/Chère, Chère/Cher, Cher(e)
email-greeting = Bonjour
email-roles-in-application = { $roles } dans l’application { $name }
email-roles-in-organisation = { $roles } dans l’organisation { $name }
email-roles-in-both = { $application } ; { $organisation }
sms-warning = Ne le partagez pas. { $sender } ne le demande jamais.

## The language

language-name = Deutsch
language-direction = ltr
csv-separator = ;

## Dates

format-date = { $paddedDay }.{ $paddedMonth }.{ $year }
format-time = { $hour }:{ $minute } Uhr ({ $zone })
format-date-and-time = { $date }, { $time }

month-1 = Januar
month-2 = Februar
month-3 = März
month-4 = April
month-5 = Mai
month-6 = Juni
month-7 = Juli
month-8 = August
month-9 = September
month-10 = Oktober
month-11 = November
month-12 = Dezember

## Built-in roles

role-name-owner = Inhaber
role-name-admin = Administrator
role-name-approver = Genehmiger
role-name-user = Mitglied
role-name-support = Support
role-name-sso-admin = SSO-Administrator
role-name-helpdesk = Helpdesk
role-name-auditor = Auditor
application-role-name-user = Benutzer

## Emails and SMS

email-ignores-english-overrides = yes
email-copy-hint = Falls die Schaltfläche nicht funktioniert, kopieren Sie diesen Link in Ihren Browser:
email-salutations = Liebe, Lieber, Liebe/r, Liebe(r), Liebe*r, Sehr geehrte/r, Sehr geehrte(r)
email-greeting = Guten Tag
email-roles-in-application = { $roles } in der Anwendung { $name }
email-roles-in-organisation = { $roles } in der Organisation { $name }
email-roles-in-both = { $application }; { $organisation }
sms-warning = Geben Sie ihn nicht weiter. { $sender } fragt nie danach.

## The language

# Its own name for itself, as the language switch shows it.
language-name = English
# ltr (left to right) or rtl (right to left).
language-direction = ltr
# A comma or a semicolon: the one that spreadsheet programs expect in this language.
csv-separator = ,

## Dates

# For 8 May 2026: $day is 8, $paddedDay 08, $month 5, $paddedMonth 05, $monthName May and $year 2026.
format-date = { $day } { $monthName } { $year }
# For 16:05 UTC: $hour is 16, $hour12 4, $period pm, $minute 05 and $zone UTC.
format-time = { $hour }:{ $minute } { $zone }
format-date-and-time = { $date }, { $time }

# The months, in the form that they have within a date.
month-1 = January
month-2 = February
month-3 = March
month-4 = April
month-5 = May
month-6 = June
month-7 = July
month-8 = August
month-9 = September
month-10 = October
month-11 = November
month-12 = December

## Built-in roles

role-name-owner = Owner
role-name-admin = Administrator
role-name-approver = Approver
role-name-user = Member
role-name-support = Support
role-name-sso-admin = SSO administrator
role-name-helpdesk = Help desk
role-name-auditor = Auditor
# The default role of an application. It makes nobody a member.
application-role-name-user = User

## Emails and SMS

# An organisation may customise an email in English only. With "no", readers of this language get that English text.
# With "yes", they get the email of this folder. Do not translate the value.
email-ignores-english-overrides = no
email-copy-hint = If the button does not work, copy this link into your browser:
# Salutations that need a name, separated by commas. The greeting replaces them if the reader's name is unknown.
email-salutations = Dear
email-greeting = Hello
email-roles-in-application = { $roles } in the application { $name }
email-roles-in-organisation = { $roles } in the organisation { $name }
email-roles-in-both = { $application }; { $organisation }
# It follows the code and the subject of its email. An SMS holds 160 characters, or 70 if one is outside GSM 03.38.
sms-warning = Do not share it. { $sender } will never ask for it.

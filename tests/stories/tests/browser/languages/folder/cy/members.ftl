error = Gwall
problem-title = Mae problem
cancel = Canslo
decline = Gwrthod
organisation = Sefydliad
application = Rhaglen
your-address = E-bost
first-name = Enw cyntaf
last-name = Cyfenw
one-name-hint = Mae un enw yn ddigon.
password-again = Rhowch y cyfrinair eto
password-hint = Rhwng 15 a 128 o nodau. Defnyddiwch sawl gair y gallwch eu cofio.
password-differs = Rhowch yr un cyfrinair ddwywaith.
join-title = Ymuno â { $organisation }
join-offer-organisation =
    Mae <strong>{ $inviter }</strong> yn gwahodd { $email }, gyda’r { $count ->
        [one] rôl
       *[other] rolau
    } <strong>{ $roles }</strong> yn y sefydliad.
join-access =
    Yn y rhaglen <strong>{ $application }</strong>, cewch y { $count ->
        [one] rôl
       *[other] rolau
    } <strong>{ $roles }</strong>.
join-password = Dewiswch gyfrinair
join-accept = Derbyn ac ymuno
join-decline = Nid wyf am ymuno
join-decline-about = Daw’r gwahoddiad i ben ar unwaith. I ymuno yn nes ymlaen, bydd angen un newydd arnoch.
invited-by = Gwahoddwyd gan
link-works-for = Mae’r ddolen yn gweithio { $duration }.
passkey-needs-name = Nid oes cyfrinallweddi yma, gan nad oes enw gan y wefan.
time-for = am gyfnod
    .days =
        { $count ->
            [zero] am lai na diwrnod
            [one] am un diwrnod
            [two] am ddau ddiwrnod
            [few] am dri diwrnod
            [many] am chwe diwrnod
           *[other] am { $count } diwrnod
        }

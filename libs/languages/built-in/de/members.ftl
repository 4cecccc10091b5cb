## Every page

error = Fehler
bar = Menü
bar-close = Menü schließen
bar-people = Personen und Organisationen
bar-team = Team der Plattform
bar-connections = Anbindungen
bar-operations = Betrieb
bar-main = Hauptnavigation
organisations-switch = Organisation wechseln
danger-zone = Kritische Aktionen
import = Importieren
skip = Zum Inhalt springen
search-all = Personen, Organisationen und Anwendungen suchen
search-pages = Seiten
search-none = Es wurde nichts gefunden.
search-about = Geben Sie den Anfang eines Namens ein oder eine Adresse bis zum @.
search-none-about = Geben Sie den Anfang eines Namens ein oder eine Adresse bis zum @. Ehemalige Mitglieder stehen im Protokoll ihrer Organisation.
search-more = Es gibt weitere Treffer. Grenzen Sie die Suche ein.
search-accounts = Alle Konten der Plattform durchsuchen
organisations = Organisationen
organisations-all = Alle Organisationen
organisations-new = Neue Organisation
organisations-new-below = Neue Organisation in { $organisation }
problem-title = Etwas stimmt nicht
your-address = Ihre E-Mail-Adresse
password = Passwort
password-again = Passwort wiederholen
password-show = Anzeigen
password-hide = Verbergen
password-hint = 15 bis 128 Zeichen. Nehmen Sie mehrere Wörter, die Sie sich merken können.
organisation = Organisation
application = Anwendung
address = E-Mail-Adresse
roles =
    { $count ->
        [one] Rolle
       *[other] Rollen
    }

## Errors of several forms

enter-address = Geben Sie Ihre E-Mail-Adresse ein.
wrong-address = Geben Sie eine E-Mail-Adresse ein, zum Beispiel ada@example.com.
enter-password = Geben Sie Ihr Passwort ein.
choose-password = Wählen Sie ein Passwort.
password-short = Wählen Sie ein Passwort mit mindestens 15 Zeichen.
password-long = Wählen Sie ein Passwort mit höchstens 128 Zeichen.
password-unchanged = Wählen Sie ein anderes Passwort als Ihr bisheriges.
password-weak = Wählen Sie ein anderes Passwort: Dieses ist leicht zu erraten.
password-differs = Geben Sie zweimal dasselbe Passwort ein.
too-many-attempts = Es gab zu viele Versuche. Versuchen Sie es in { $wait } wieder.
wait-seconds =
    { $count ->
        [one] einer Sekunde
       *[other] { $count } Sekunden
    }
wait-minutes =
    { $count ->
        [one] einer Minute
       *[other] { $count } Minuten
    }

## Problems

failure-home = Zur Startseite
failure-sign-in = Mit einem anderen Konto anmelden
failure-not-found = Diese Seite gibt es nicht
failure-busy = Versuchen Sie es gleich noch einmal
failure-slow = Das hat zu lange gedauert
failure-refused = Das hat nicht funktioniert
failure-internal = Etwas ist schiefgegangen
problem-path-unknown = Prüfen Sie die Adresse im Browser auf Tippfehler.
problem-internal = Bei uns ist etwas schiefgegangen. Versuchen Sie es später noch einmal.
problem-overloaded = Im Moment gibt es zu viele Anfragen. Versuchen Sie es in einigen Sekunden noch einmal.
problem-unavailable = Ein Teil dieser Website antwortet gerade nicht. Versuchen Sie es in einigen Sekunden noch einmal.
problem-deadline-exceeded = Das hat zu lange gedauert. Prüfen Sie, ob es trotzdem geklappt hat, bevor Sie es erneut versuchen.
problem-form-foreign = Dieses Formular kam von einer anderen Website. Öffnen Sie die Seite hier, und füllen Sie das Formular dort aus.
problem-body-too-large = Das Formular ist zu groß. Kürzen Sie den Text, und senden Sie es noch einmal.
problem-body-malformed = Das Formular konnte nicht gelesen werden. Öffnen Sie die Seite neu, und füllen Sie es noch einmal aus.
problem-not-found = Das gibt es nicht, oder Sie dürfen es nicht sehen.
problem-unseen = Das gibt es nicht, oder Sie dürfen es nicht sehen. Falls Ihre Mitgliedschaft hier noch nicht begonnen hat oder gesperrt ist, steht das auf der Startseite.
problem-invalid-argument = Dieser Link oder dieses Formular enthält eine ungültige Angabe. Öffnen Sie die Seite neu, und versuchen Sie es noch einmal.
problem-directory-off = Die Plattform hat diese Anmeldung mit dem Arbeitskonto (SSO) ausgeschaltet. Fragen Sie Ihre Administration.
problem-account-managed-by-root = Ein Konto kann nicht zugleich eine Rolle bei der Plattform haben und vom Single Sign-on eines Kunden verwaltet werden. Verwenden Sie für beides getrennte Adressen.
problem-organisation-suspended = Diese Organisation ist gesperrt. Das ist erst wieder möglich, wenn die Plattform sie entsperrt.
problem-organisation-archived = Diese Organisation ist geschlossen. Öffnen Sie sie zuerst in ihren Einstellungen wieder.
problem-forbidden = Dafür fehlen Ihnen die Rechte.
problem-other = Das ging nicht. Der Grund, auf Englisch: { $detail }
problem-too-many-attempts = Es gab zu viele Versuche. Versuchen Sie es später wieder.

## Start page

home-title = Startseite
home-unchecked = Nicht alle Ihre Organisationen wurden geprüft. Öffnen Sie eine Organisation, um zu sehen, was dort zu tun ist.
home-platform = Plattform verwalten
home-invitations = Einladungen für Sie
home-requests = Anträge, über die Sie entscheiden können
home-requests-all = Alle Anträge
home-none = Sie gehören noch zu keiner Organisation. Falls Sie eingeladen wurden, öffnen Sie den Link in der E-Mail, die Sie bekommen haben.
home-waiting = Mitgliedschaften, die Sie zurzeit nicht nutzen können
home-approval = Nach der Entscheidung erhalten Sie eine E-Mail. Falls es lange dauert, fragen Sie bei { $person } nach.
home-suspended = Ein Administrator dieser Organisation kann Ihre Mitgliedschaft entsperren.
home-later = Sie müssen nichts tun. Ein Administrator dieser Organisation kann das Datum ändern.
home-invitation =
    { $count ->
        [one] Die Rolle
       *[other] Die Rollen
    } <strong>{ $roles }</strong> in <strong>{ $organisation }</strong>
accept = Annehmen
home-mailbox = E-Mails bleiben auf diesem Rechner. <a href="/mailbox">Lesen Sie sie im Postfach</a>. Damit Usher echte E-Mails sendet, starten Sie es mit der Einstellung <code>USHER_SMTP_URL</code>.
sign-out = Abmelden

## Sign-in

sign-in = Anmelden
sign-in-wrong = Die Adresse oder das Passwort ist falsch. Versuchen Sie es noch einmal.
sign-in-password = Mit Passwort anmelden
sign-in-directory = Mit SSO anmelden
sign-in-own-directory = Mit { $directory } anmelden
    .or = Oder verwenden Sie Ihr eigenes Passwort hier:
directory-none = Mit dieser E-Mail-Adresse ist keine Anmeldung über ein Arbeitskonto (SSO) möglich. Melden Sie sich mit Passwort an.
directory-away = Der Anmeldedienst Ihrer Organisation antwortet nicht. Versuchen Sie es in einigen Minuten noch einmal.
directory-required = Ein Passwort oder ein Passkey allein genügt für dieses Konto nicht. Melden Sie sich mit Ihrem Arbeitskonto an (SSO). Falls Sie keines mehr haben, wählen Sie „Ich habe mein Passwort vergessen“.
directory-sign-in-again = Melden Sie sich zu Ihrer Sicherheit ab und wieder an. Wiederholen Sie den Vorgang dann innerhalb von fünf Minuten.
directory-only = Diese Organisation nimmt nur Personen auf, die sich mit einem Arbeitskonto anmelden. Adressen bei { $domain } haben hier keines.
directory-account-unchanged = Ihr Konto wurde nicht geändert
directory-loop = Die Anmeldung konnte nicht abgeschlossen werden
    .about = Sie wurde zu oft begonnen. Warten Sie eine Minute. Wenn diese Seite wiederkommt, bitten Sie die Betreiber Ihres Anmeldedienstes zu prüfen, ob er mit dem SAML-RelayState antwortet.
    .next = Zur Anmeldung
directory-inactive = Diese Art der Anmeldung ist nicht aktiv
    .about = Ihre Einrichtung ist nicht abgeschlossen, oder sie wurde entfernt. Die Administration kann einen Entwurf auf der Seite des Verzeichnisses testen.
    .next = Zur Anmeldung
directory-over = Diese Anmeldung ist abgelaufen
    .about = Sie hat länger als 15 Minuten gedauert, wurde schon beendet oder in einem anderen Browser begonnen.
    .next = Noch einmal anmelden
cookies-blocked = Ihr Browser blockiert Cookies
    .about = Die Anmeldung braucht Cookies. Erlauben Sie Cookies für diese Website in den Einstellungen Ihres Browsers, oder verwenden Sie einen anderen Browser.
    .next = Noch einmal versuchen
directory-no-cookie = Bitte melden Sie sich noch einmal an
    .about = Diese Anmeldung hat länger als 15 Minuten gedauert oder in einem anderen Browser begonnen. Wurden Sie eingeladen, öffnen Sie den Link in der E-Mail noch einmal. Erscheint diese Seite wieder, blockiert Ihr Browser Cookies: Erlauben Sie Cookies für diese Website.
    .next = Noch einmal anmelden
social-continue = Weiter mit { $provider }
social-sign-in = Mit { $provider } anmelden
social-accepts = Damit nehmen Sie die Einladung an. Oder wählen Sie unten einen anderen Weg.
social-connect = { $provider } verbinden
social-disconnect = Trennen
    .named = { $provider } trennen
    .gone = Dieses Konto ist schon getrennt.
social-confirm = Dieses Konto verwenden?
    .here = Ihre Adresse hier
    .there = Adresse bei { $provider }
    .no-address = Nicht übermittelt
    .about = Fahren Sie nur fort, wenn dieses Konto bei { $provider } Ihnen gehört, denn damit kann man sich künftig in Ihrem Namen anmelden. Ihre Adresse hier bleibt gleich.
    .button = Ja, dieses Konto verwenden
social-gone = Diese Anmeldemethode wird nicht mehr angeboten. Wählen Sie eine andere.
social-unavailable = Diese Anmeldemethode ist gerade nicht verfügbar. Versuchen Sie es in einigen Minuten noch einmal, oder wählen Sie eine andere.
social-invalid = Die Antwort von { $provider } konnte nicht angenommen werden. Versuchen Sie es noch einmal, oder wählen Sie eine andere Anmeldemethode.
social-cancelled = Die Anmeldung mit { $provider } wurde abgebrochen, oder Ihre Schule oder Ihr Arbeitgeber erlaubt sie nicht. Versuchen Sie es noch einmal, oder wählen Sie eine andere Anmeldemethode.
social-not-recent = Die Anwendung verlangt eine neue Anmeldung, aber { $provider } hat keine bestätigt. Melden Sie sich dort ab und versuchen Sie es noch einmal, oder wählen Sie eine andere Anmeldemethode.
social-unknown = Dieses Konto bei { $provider } ist hier mit keinem Konto verbunden.
    .advice = Wenn Sie hier neu sind, öffnen Sie den Link in Ihrer Einladung. Wenn Sie ein Konto haben, melden Sie sich anders an, und verbinden Sie { $provider } auf Ihrer Kontoseite. Wenn das nicht geht, wählen Sie „Ich habe mein Passwort vergessen“.
social-already-linked = Dieses Konto bei { $provider } ist hier schon mit einem Konto verbunden, oder Sie haben ein anderes verbunden. Wählen Sie ein anderes Konto oder eine andere Anmeldemethode.
social-unusable = Sie können sich zurzeit nicht mit { $provider } anmelden. Wenden Sie sich an die Betreiber dieser Plattform.
social-sso-required = Ihre Adresse verwendet den Anmeldedienst Ihrer Organisation. Geben Sie sie auf der Anmeldeseite ein. Wenn Sie bei diesem Dienst kein Konto haben, wählen Sie „Mit Passwort anmelden“ und dann „Ich habe mein Passwort vergessen“.
social-enrolled = Sie haben schon ein Konto
    .about = Es wurde nichts damit verbunden. Melden Sie sich so an, wie Sie es beim Beitritt gewählt haben.
    .next = Anmelden
directory-kept = Sie sind wieder angemeldet
    .about = Ihr Text ist noch da. Sie können ihn auf der nächsten Seite prüfen.
directory-failed = Sie sind nicht angemeldet
    .unavailable = { $directory } antwortet nicht. Versuchen Sie es in einigen Minuten noch einmal.
    .invalid = Die Antwort von { $directory } konnte nicht angenommen werden. Versuchen Sie es noch einmal. Hilft das nicht, wenden Sie sich an die Betreiber dieser Plattform: Diese sehen den Grund.
    .denied = Die Anmeldung bei { $directory } wurde abgebrochen, oder Sie dürfen sie hier nicht verwenden.
    .not-recent = Die Anwendung verlangt eine neue Anmeldung, aber { $directory } hat nicht bestätigt, dass Sie sich vor Kurzem angemeldet haben. Wenden Sie sich an die Betreiber der Anwendung.
    .unverified = { $directory } hat nicht bestätigt, dass Ihre E-Mail-Adresse Ihnen gehört.
    .connect = Wurden Sie eingeladen, öffnen Sie den Link in der Einladung. Haben Sie hier ein Konto, melden Sie sich mit dessen Passwort an und verbinden Sie es unter „Ihr Konto“.
    .no-account = { $directory } kennt Sie, aber Sie haben hier kein Konto. Bitten Sie um eine Einladung.
    .reused = Das Konto mit Ihrer Adresse gehört hier vielleicht jemand anderem, daher muss ein Administrator entscheiden. Der Inhaber der Plattform sieht diesen Konflikt jetzt in der Liste für { $directory }. Bitten Sie ihn, den Konflikt zu lösen, und melden Sie sich dann erneut an.
    .other-address = Sie sind bei { $directory } als { $actual } angemeldet, hier wird aber { $expected } gebraucht. Ist das ein anderes Konto, melden Sie sich dort ab und beginnen Sie von vorn.
    .invite-again = Gehören Ihnen beide Adressen, bitten Sie die einladende Person, die Einladung auf { $actual } zu ändern.
    .resend = Gehört Ihnen die eingeladene Adresse, hatte sie vielleicht vorher jemand anderes. Bitten Sie die einladende Person, die Einladung erneut zu senden.
    .change-address = Gehören Ihnen beide Adressen, ändern Sie zuerst die Adresse Ihres Kontos hier in { $actual }.
    .no-address = { $directory } hat Ihre E-Mail-Adresse nicht übermittelt, hier wird aber { $expected } gebraucht. Wenden Sie sich an die Betreiber dieser Plattform.
    .other-person = Das Konto, das hier gebraucht wird, gehört zu einem anderen Benutzer bei { $directory }. Haben Sie dort mehrere, melden Sie sich dort ab und beginnen Sie von vorn.
    .domain-removed = { $directory } ist für die Adresse Ihres Kontos hier nicht mehr zuständig. Beginnen Sie mit dieser Adresse von vorn. Hilft das nicht, wenden Sie sich an die Betreiber dieser Plattform.
    .unusable = Ihr Konto hier ist gesperrt. Wenden Sie sich an die Betreiber dieser Plattform.
sign-in-suspended = Ihr Konto ist gesperrt. Wenden Sie sich an { $contact }.
sign-in-operators = die Betreiber dieser Plattform
sign-in-to-confirm = Um Ihre neue Adresse zu bestätigen, melden Sie sich mit Ihrer bisherigen an. Die neue Adresse gilt erst danach.
password-saved = Ihr neues Passwort ist gespeichert
password-saved-about = Sie sind hier angemeldet. Öffnen Sie { $application }, um fortzufahren.
password-saved-next = Zu { $application }
sign-in-busy = Im Moment melden sich sehr viele Personen an. Versuchen Sie es in { $wait } wieder.
sign-in-new-password = Sie müssen ein neues Passwort wählen. Wir haben Ihnen eine E-Mail mit einem Link dafür geschickt.
sign-in-disputed = Zurzeit kann sich niemand mit diesem Konto anmelden, weil jemand es über die frühere E-Mail-Adresse zurückfordert. Lesen Sie die E-Mail, die wir Ihnen dazu geschickt haben.
sign-in-disputed-help = { sign-in-disputed } Bei Fragen wenden Sie sich an { $contact }.
help-contact = Bei Fragen wenden Sie sich an { $contact }.
sign-in-kept = Sie wurden abgemeldet. Nach der Anmeldung kehren Sie zum Formular zurück. Ihre Eingaben bleiben erhalten.
signed-in-as = Sie sind angemeldet als <strong>{ $person }</strong>.
signed-in-other = Oder mit einem anderen Konto anmelden
sign-in-forgotten = Ich habe mein Passwort vergessen
sign-in-for = Melden Sie sich an, um <strong>{ $application }</strong> zu öffnen.
sign-in-again = Bitte melden Sie sich zur Sicherheit noch einmal an.

## Signing in to an application

openid-go-on = Weiter
openid-back = Zurück zu { $application }
openid-access = Sie haben noch keinen Zugang zu { $application }
openid-access-withdrawn = Sie können { $application } derzeit nicht nutzen
openid-access-about = Jemand in Ihrer Organisation muss Ihnen Zugang gewähren. Hier können Sie ihn beantragen.
openid-access-ask = Zugang beantragen
openid-self-grant = Mir selbst Zugang gewähren
openid-self-grant-about = Sie verwalten hier die Anwendungen und müssen deshalb niemanden fragen.
openid-other-account = Mit einem anderen Konto anmelden
openid-organisation = Organisation wählen
    .more = Die Liste ist zu lang, um sie ganz zu zeigen. Die übrigen finden Sie mit der Suche.
    .none = Keine Ihrer Organisationen passt. Versuchen Sie es mit dem Anfang eines Wortes im Namen.
openid-organisation-about = Sie können { $application } für mehrere Organisationen benutzen. Für welche brauchen Sie es jetzt?
openid-confirm = Bei { $application } anmelden?
openid-confirm-about = Die Anwendung erfährt, wer Sie sind: Ihren Namen, Ihre Adresse und was Sie dort tun dürfen.
openid-confirm-id = Die Anwendung erfährt die ID Ihres Kontos und was Sie dort tun dürfen.
openid-confirm-api = Die Anwendung kann hier in Ihrem Namen Personen einladen und verwalten, soweit Sie das selbst dürfen.
openid-confirm-manage = Die Anwendung kann in Ihrem Namen Personen verwalten, soweit Sie das selbst dürfen.
    .title = Darf { $application } Ihr Team verwalten?
    .where = Das gilt in jeder Organisation, für die Sie sich anmelden, und in allen untergeordneten.
    .what = Sie kann Personen auflisten, einladen, ändern, sperren und entfernen, ihre eigenen Rollen vergeben und über Anträge entscheiden.
    .roles = Rollen wie Administrator bestätigen Sie hier.
openid-confirm-apis = Die Anwendung kann { $apis } in Ihrem Namen nutzen, soweit Sie das selbst dürfen.
openid-confirm-permissions = Die Anwendung kann { $apis } in Ihrem Namen mit diesen Berechtigungen nutzen, soweit Sie sie selbst haben:
openid-confirm-host = Sie werden zu { $host } weitergeleitet.
openid-confirm-device = Sie werden zu einem Programm auf diesem Gerät weitergeleitet ({ $host }). Fahren Sie nur fort, wenn Sie diese Anmeldung gerade dort begonnen haben.
openid-confirm-offline = Die Anwendung kann mit Ihrem Konto verbunden bleiben, auch wenn Sie nicht da sind.
confirm-role = Rolle bestätigen
    .grant = { $application } bittet Sie, diesem Mitglied eine neue Rolle in Usher zu geben.
    .propose = { $application } bittet Sie, für dieses Mitglied eine neue Rolle in Usher zu beantragen. Jemand anderes muss sie genehmigen.
    .resume = { $application } bittet Sie, diese Mitgliedschaft zu entsperren, mit ihren Rollen und ihrem Zugang zu allen Anwendungen.
    .invite = { $application } bittet Sie, diese Person mit einer Rolle in Usher einzuladen.
    .offer = { $application } bittet Sie, diese Einladung um eine Rolle in Usher zu ergänzen.
    .resend = { $application } bittet Sie, die Einladung mit diesen Rollen erneut zu senden.
    .approve = { $application } bittet Sie, den Antrag auf diese Rollen zu genehmigen.
    .person = Person
    .service-account = Dienstkonto
    .roles = Rollen
    .attributes = Attribute
    .new = Neue Rolle
    .warning = Bestätigen Sie nur, wenn Sie das gerade selbst veranlasst haben und wissen, wer die Rolle bekommt. Rollen in Usher gelten auch in allen Unterorganisationen.
    .confirm = Bestätigen
    .out-of-reach = Die Anwendung kann diese Organisation nicht für Sie verwalten. Gehen Sie zurück, und melden Sie sich dort erneut an.
    .gone = Dieses Mitglied, diese Einladung oder diesen Antrag gibt es in der Organisation nicht. Gehen Sie zurück, und wählen Sie erneut.
    .impossible = Diese Änderung können Sie für diese Person nicht vornehmen. Gehen Sie zurück, oder fragen Sie jemanden mit der Rolle Inhaber.
    .unknown-role = Diese Rolle gibt es in der Organisation nicht. Gehen Sie zurück, und wählen Sie erneut.
    .changed = Jemand hat diese Angaben gerade geändert. Prüfen Sie sie, und bestätigen Sie erneut.
    .malformed = Der Link braucht genau eine gültige user_id, email, invitation_id oder access_request_id und dazu passend role oder action. Kein Parameter darf doppelt vorkommen.
    .address = Diese Organisation nimmt diese E-Mail-Adresse nicht an. Gehen Sie zurück und wählen Sie eine andere.
openid-sign-out = Möchten Sie sich abmelden?
openid-sign-out-from = { $application } hat Sie hierher weitergeleitet.
openid-sign-out-about = Sie werden hier abgemeldet. Andere Anwendungen bleiben vielleicht offen, bis Sie sich auch dort abmelden.
openid-signed-out = Sie sind abgemeldet
    .about = Sie können diese Seite schließen.
    .next = Wieder anmelden
openid-mistake = Es gibt ein Problem mit der Anwendung
openid-mistake-about = Sie hat Sie mit einer Anfrage hierher geschickt, die nicht funktioniert. Deshalb geht es hier nicht weiter. Bitte geben Sie diese Meldung an die Betreiber der Anwendung weiter.
openid-mistake-mend = Für die Betreiber der Anwendung
openid-missing = Der Parameter { $parameter } fehlt. Ergänzen Sie ihn in der Anfrage.
openid-unregistered = Dieses Programm ist hier nicht registriert
    .about = Ein Assistent oder ein anderes Programm möchte Sie anmelden. Bitten Sie den Betreiber dieser Plattform, es zu registrieren, und senden Sie ihm diese Client-ID:
openid-client-unknown = Es gibt keine Anwendung mit der Client-ID der Anfrage. Kopieren Sie die Client-ID aus den Einstellungen der Anwendung.
openid-redirect-unknown = Die redirect_uri der Anfrage steht nicht unter den Adressen in den Einstellungen der Anwendung. Tragen Sie sie dort genau so ein, wie sie hier steht, oder korrigieren Sie die Anfrage.
openid-logout-unknown = Die post_logout_redirect_uri der Anfrage steht nicht unter den Adressen in den Einstellungen der Anwendung. Tragen Sie sie dort genau so ein, wie sie hier steht, oder korrigieren Sie die Anfrage.
openid-hint-wrong = Der id_token_hint der Anfrage ist kein ID-Token, das die Anwendung von hier bekommen hat.

## Signing in with a program

device-code = Code eingeben
device-code-about = Ein Programm zeigt Ihnen einen Code, wenn Sie sich damit anmelden, zum Beispiel die Kommandozeile von Usher.
device-code-field = Code
device-code-hint = Acht Buchstaben, zum Beispiel BCDF-GHJK.
device-code-wrong = Dieser Code ist falsch oder abgelaufen. Prüfen Sie ihn, oder lassen Sie sich vom Programm einen neuen zeigen.
device-approve = Möchten Sie sich mit diesem Programm anmelden?
device-approve-about = Das Programm kann dann alles tun, was Sie dürfen.
device-approve-warning = Stimmen Sie nur zu, wenn Sie das Programm gerade selbst gestartet haben und es denselben Code zeigt.
device-program = Programm
device-network = Netzwerkadresse
device-started = Gestartet
device-approved = Das Programm ist angemeldet
    .about = Gehen Sie dorthin zurück: Es macht in wenigen Sekunden weiter. Unter „Ihr Konto“ können Sie es abmelden.
    .next = Zu Ihrem Konto
device-denied = Das Programm ist nicht angemeldet
    .about = Wenn Sie es nicht gestartet haben, wollte vielleicht jemand Ihr Konto benutzen. Geben Sie nie einen Code ein, den Sie von jemand anderem haben.
    .next = Zur Startseite

## A forgotten password

forgotten-title = Passwort vergessen
forgotten-about = Geben Sie die E-Mail-Adresse Ihres Kontos ein. Sie bekommen eine E-Mail mit einem Link, über den Sie ein neues Passwort wählen können.
forgotten-send = Link senden
forgotten-back = Zurück zur Anmeldung
forgotten-sent-title = Prüfen Sie Ihr Postfach
forgotten-sent = Falls es ein Konto mit der Adresse <strong>{ $email }</strong> gibt, ist eine E-Mail mit einem Link unterwegs. Der Link funktioniert eine Stunde lang.
forgotten-sent-help = Keine E-Mail? Sehen Sie im Spam-Ordner nach, und prüfen Sie die Adresse. Falls Sie eingeladen wurden und noch kein Passwort haben, erhalten Sie den Link Ihrer Einladung noch einmal.
forgotten-directory = Wenn Sie sich mit { $directory } anmelden, erhalten Sie keine E-Mail. Ein neues Passwort bekommen Sie dort. Haben Sie hier ein Passwort, enthält die E-Mail statt eines Links vielleicht einen Hinweis, was zu tun ist.
new-password-title = Neues Passwort wählen
new-password-about = Sie werden überall sonst abgemeldet.
new-password-disconnects = Ein neues Passwort trennt { $providers } von Ihrem Konto. Wenn Sie sich nur anmelden möchten, brauchen Sie kein Passwort:
new-password-save = Speichern und anmelden
link-invalid = Dieser Link ist ungültig
    .why = Vielleicht wurde er beim Kopieren abgeschnitten.
link-expired = Dieser Link ist abgelaufen
    .why = Zu Ihrer Sicherheit funktioniert er nur für begrenzte Zeit.
link-used = Dieser Link funktioniert nicht mehr
    .why = Er funktioniert nur einmal. Auch Änderungen an Ihrem Konto können ihn ungültig machen.
link-again = Neuen Link anfordern
sign-up = Konto anlegen
sign-up-question = Neu hier?
sign-up-about = Geben Sie Ihre E-Mail-Adresse ein, um { $application } zu nutzen. Wir senden Ihnen einen Link, mit dem Sie Ihr Konto anlegen.
sign-up-send = Link senden
sign-up-sent = Eine E-Mail an <strong>{ $email }</strong> ist unterwegs. Darin steht, wie es weitergeht.
sign-up-sent-help = Keine E-Mail? Sehen Sie im Spam-Ordner nach, und prüfen Sie die Adresse.
sign-up-last-step = Geben Sie Ihren Namen ein und wählen Sie ein Passwort. Dann können Sie { $application } nutzen.
sign-up-save = Mein Konto anlegen
sign-up-done = Sie haben bereits ein Konto
    .about = Melden Sie sich mit Ihrer E-Mail-Adresse und Ihrem Passwort an.
    .next = Anmelden
sign-up-closed = Hier lassen sich keine Konten mehr anlegen
    .why = Die Anwendung nimmt keine Registrierungen mehr an. Bitten Sie deren Betreiber um eine Einladung.

## Invitation

join-title = { $organisation } beitreten
join-offer =
    <strong>{ $inviter }</strong> lädt { $email } mit { $count ->
        [one] der Rolle
       *[other] den Rollen
    } <strong>{ $roles }</strong> ein.
join-offer-organisation =
    <strong>{ $inviter }</strong> lädt { $email } mit { $count ->
        [one] der Rolle
       *[other] den Rollen
    } <strong>{ $roles }</strong> in die Organisation ein.
join-access =
    In der Anwendung <strong>{ $application }</strong> erhalten Sie { $count ->
        [one] die Rolle
       *[other] die Rollen
    } <strong>{ $roles }</strong>.
join-continue = Als { $person } fortfahren
join-stay = Als { $person } angemeldet bleiben
term-approval = Nachdem Sie angenommen haben, muss jemand in der Organisation Ihre Mitgliedschaft genehmigen.
term-below = Mit einer Rolle in der Anwendung haben Sie auch in allen Unterorganisationen Zugang.
term-from = Ihre Mitgliedschaft beginnt am { $date }.
term-until = Ihre Mitgliedschaft endet am { $date }.
join-sign-in = Melden Sie sich an, um beizutreten.
join-directory = Mit { $directory } anmelden und annehmen
join-managed = Ihr Konto wird über { $directory } verwaltet. Dessen Administratoren können sich als Sie anmelden und das Konto sperren, auch hier.
join-directory-password = Stattdessen ein Passwort verwenden
join-directory-required = Ein Passwort allein genügt für dieses Konto nicht. Melden Sie sich mit Ihrem Arbeitskonto an.
join-not-connected = Dieses { $provider }-Konto ist nicht mit Ihrem Konto verbunden. Melden Sie sich wie gewohnt an, um anzunehmen. Danach können Sie { $provider } auf Ihrer Kontoseite verbinden.
join-sign-in-instead = Sie haben schon ein Konto. Melden Sie sich an, um anzunehmen.
join-other-person = Diese Einladung ist für { $email }. Wenn Sie damit fortfahren, werden Sie in diesem Browser von Ihrem jetzigen Konto abgemeldet.
join-password = Passwort wählen
join-accept = Annehmen und beitreten
join-sign-in-accept = Anmelden und annehmen
join-decline = Ich möchte nicht beitreten
join-decline-about = Die Einladung endet sofort. Um später beizutreten, brauchen Sie eine neue.
decline = Ablehnen
one-name-hint = Ein Name genügt.
display-name = Anzeigename
display-name-hint = Andere Personen sehen diesen Namen. Bleibt er leer, gelten Vor- und Nachname.
enter-name = Geben Sie Ihren Namen ein.
name-wrong = Geben Sie einen Namen mit höchstens 200 Zeichen ein, ohne unsichtbare Zeichen.
names-too-long = Vor- und Nachname haben zusammen über 200 Zeichen. Kürzen Sie sie, oder geben Sie einen kürzeren Anzeigenamen ein.
join-wrong-password = Dieses Passwort ist falsch. Versuchen Sie es noch einmal.
join-phone-first = Prüfen Sie zuerst Ihre Telefonnummer. Danach wählen Sie Ihr Passwort.
join-strong-first = Zuerst richten Sie einen Passkey oder eine Authenticator-App ein. Mit einer App wählen Sie auch ein Passwort.
join-step = Schritt { $step } von { $count }
join-last-step = Wählen Sie Ihr Passwort
join-passkey = Mit einem Passkey beitreten
    .about = Ein Passkey nutzt Ihren Fingerabdruck, Ihr Gesicht oder Ihre Bildschirmsperre. Wählen Sie an einem gemeinsam genutzten Computer stattdessen ein Passwort.
    .last-step = Bestätigen Sie Ihren Namen
    .add-password = Passwort hinzufügen
    .why-password = Ihr Passkey genügt. Ein Passwort hilft an gemeinsam genutzten Computern. Sie können es auch später hinzufügen.
    .unavailable = Nur mit einem Passkey können Sie zurzeit nicht beitreten. Wählen Sie ein Passwort.
problem-join-unfinished = Ihr Konto ist eingerichtet, aber der Beitritt wurde nicht abgeschlossen. Öffnen Sie den Link in Ihrer E-Mail noch einmal, und melden Sie sich an.
message-for-you = Eine Nachricht für Sie
person-writes = { $person } schreibt
invited-by = Eingeladen von
invited-by-link = Über einen Beitrittslink von
declined-title = Sie haben abgelehnt
declined-about = Sie werden kein Mitglied von <strong>{ $organisation }</strong>.
declined-next = Falls Sie es sich anders überlegen, bitten Sie um eine neue Einladung. Sie können diese Seite schließen.
waiting-title = Warten auf Genehmigung
waiting-asked = Sie haben die Einladung zu <strong>{ $organisation }</strong> angenommen. Dort muss jeder Beitritt genehmigt werden. Die Zuständigen wurden benachrichtigt.
waiting-nobody = Sie haben die Einladung zu <strong>{ $organisation }</strong> angenommen. Jedes neue Mitglied braucht dort eine Genehmigung, aber noch kann sie niemand in der Organisation erteilen. Bitte wenden Sie sich an die Person, die Sie eingeladen hat.
waiting-mail = Nach der Entscheidung bekommen Sie eine E-Mail an <strong>{ $email }</strong>. Sie können diese Seite schließen.
welcome-title = Willkommen bei { $organisation }
welcome-now =
    Sie sind jetzt Mitglied, mit { $count ->
        [one] der Rolle
       *[other] den Rollen
    } <strong>{ $roles }</strong>.
welcome-later =
    Sie sind ab dem <time datetime="{ $stamp }">{ $date }</time> Mitglied, mit { $count ->
        [one] der Rolle
       *[other] den Rollen
    } <strong>{ $roles }</strong>.
welcome-next-now = Sie können diese Seite schließen und sich bei Ihrer Anwendung mit <strong>{ $email }</strong> anmelden.
welcome-next-later = Sie können diese Seite schließen. Ab dann können Sie sich bei Ihrer Anwendung mit <strong>{ $email }</strong> anmelden.
welcome-onward = { $organisation } öffnen
welcome-no-application = Sie melden sich hier mit <strong>{ $email }</strong> an. Wenn Sie Zugang zu einer Anwendung brauchen, fragen Sie einen Administrator dieser Organisation.

## An invitation that cannot be accepted

join-link = Geben Sie Ihre E-Mail-Adresse ein. Sie erhalten dort eine Einladung.
    .creator = { $person } hat diesen Link geteilt.
    .application = Nach dem Beitritt können Sie { $application } benutzen.
    .approval = Nachdem Sie angenommen haben, muss jemand Ihre Mitgliedschaft genehmigen.
    .domains = Verwenden Sie Ihre Adresse bei { $domains }.
    .other-domain = Dieser Link funktioniert nicht mit Adressen bei { $domain }. Verwenden Sie eine andere Adresse, oder bitten Sie um eine persönliche Einladung.
    .too-many = Dieser Link wurde gerade zu oft benutzt. Versuchen Sie es in { $wait } erneut.
    .too-many-here = Dieser Link wurde in Ihrem Netzwerk gerade zu oft benutzt. Versuchen Sie es in { $wait } erneut, oder verwenden Sie ein anderes Netzwerk, etwa mobile Daten. Der Betreiber dieser Website kann die Grenze für Ihr Netzwerk mit der Einstellung unlimited_networks aufheben.
    .send = Einladung anfordern
join-link-sent = Falls <strong>{ $email }</strong> mit diesem Link beitreten kann, ist eine Einladung unterwegs. Öffnen Sie den Link in dieser E-Mail.
    .help = Keine E-Mail? Sehen Sie im Spam-Ordner nach, und prüfen Sie die Adresse. Wenn Sie schon eine Einladung haben oder Mitglied sind, erhalten Sie keine neue E-Mail. Falls nichts hilft, bitten Sie die Person, von der Sie den Link haben, um eine persönliche Einladung.
    .again = Andere Adresse verwenden
join-link-invalid = Dieser Link ist ungültig
    .about = Vielleicht wurde er beim Kopieren abgeschnitten. Fragen Sie die Person, von der Sie ihn haben.
join-link-ended = Dieser Beitrittslink gilt nicht mehr
    .about = Bitten Sie die Person, von der Sie ihn haben, um einen neuen Link oder eine persönliche Einladung.
join-link-full = Dieser Beitrittslink hat keine freien Plätze mehr
    .about = Fragen Sie die Person, von der Sie ihn haben.
join-link-paused = Dieser Beitrittslink funktioniert im Moment nicht
    .about = Versuchen Sie es später erneut, oder fragen Sie die Person, von der Sie ihn haben.
join-link-administrative = Ein Beitrittslink kann nicht zu einer Rolle führen, die die Organisation verwaltet. Laden Sie die Person stattdessen selbst ein.
end-invalid = Dieser Link ist ungültig
    .why = Vielleicht wurde er beim Kopieren abgeschnitten, oder eine neuere E-Mail hat ihn ersetzt.
    .next = Öffnen Sie den Link in der neuesten E-Mail, die Sie haben. Falls das nicht hilft, bitten Sie um eine neue Einladung.
end-used = Diese Einladung wurde angenommen
    .why = Der Link funktioniert nur einmal, und er wurde bereits benutzt.
    .next = Melden Sie sich mit Ihrer Adresse an.
    .application = Zur Anwendung
end-expired = Diese Einladung ist abgelaufen
    .why = Zu Ihrer Sicherheit kann eine Einladung nur eine begrenzte Zeit lang angenommen werden.
    .next = Bitten Sie die Person, die Sie eingeladen hat, sie noch einmal zu senden. Sie bekommen dann eine neue E-Mail.
renew = Neuen Link senden
renew-about = Ein neuer Link geht an die Adresse, die eingeladen wurde.
renew-sent = Ein neuer Link ist unterwegs
    .about = Sehen Sie im Postfach der eingeladenen Adresse nach. Der alte Link gilt nicht mehr.
renew-later = Bitte versuchen Sie es morgen erneut
    .about = Heute wurden zu viele Einladungen gesendet. Sie können diese Seite dann wieder benutzen.
renew-superseded = Diese Einladung ist überholt
    .about = Sie wurde ersetzt, oder Ihr Zugang hat sich seitdem geändert. Falls Sie eine neuere Einladung haben, nutzen Sie diese. Falls Sie ein Konto haben, sehen Sie Ihren Zugang nach der Anmeldung. Fragen Sie sonst, oder wenn etwas fehlt, die Person, die Sie eingeladen hat.
    .next = Anmelden
link-works-for = Der Link gilt { $duration }.
end-revoked = Diese Einladung wurde widerrufen
    .why = Die Organisation hat die Einladung zurückgenommen.
    .next = Falls Sie das für einen Irrtum halten, fragen Sie die Person, die Sie eingeladen hat.
end-declined = Diese Einladung wurde abgelehnt
    .why = Sie haben angegeben, dass Sie nicht beitreten möchten.
    .next = Falls Sie es sich anders überlegt haben, bitten Sie um eine neue Einladung.
end-withdrawn = Diese Einladung kann nicht mehr angenommen werden
    .why = Die einladende Person darf diese Rechte nicht mehr vergeben, Ihre Rechte haben sich seither geändert, oder der angebotene letzte Tag ist vorbei.
    .next = Bitten Sie einen Administrator der Organisation, Sie noch einmal einzuladen.
end-join-link = Diese Einladung kann nicht mehr angenommen werden
    .why = Ihr Beitrittslink darf diese Rechte nicht mehr vergeben.
    .next = Bitten Sie die Person, von der Sie den Link haben, um eine persönliche Einladung.
end-join-link-full = Dieser Beitrittslink hat keine freien Plätze mehr
    .why = Andere haben die letzten Plätze belegt. Sie sind deshalb nicht beigetreten.
    .next = Bitten Sie die Person, von der Sie den Link haben, um eine persönliche Einladung. Oder öffnen Sie Ihre E-Mail in zehn Minuten erneut: Ein Platz wird frei, wenn jemand den Beitritt nicht abschließt.
end-closed = Diese Einladung kann nicht mehr angenommen werden
    .why = Die Organisation wurde geschlossen, oder sie nimmt keine E-Mail-Adressen wie Ihre mehr an.
    .next = Falls Sie das für einen Irrtum halten, fragen Sie die Person, die Sie eingeladen hat.
end-paused = Sie können diese Einladung im Moment nicht annehmen
    .why = Die Organisation ist gesperrt.
    .next = Bewahren Sie die E-Mail auf und öffnen Sie den Link später erneut, oder fragen Sie die Person, die Sie eingeladen hat.
end-needs-link = Benutzen Sie den Link in der Einladung
    .why = Diese Einladung ging an eine Adresse, die vielleicht nicht mehr Ihnen gehört.
    .next = Öffnen Sie den Link in der E-Mail. Wenn Sie ein Arbeitskonto haben, können Sie sich auch abmelden, damit neu anmelden und dann antworten. Bitten Sie sonst um eine Einladung an Ihre jetzige Adresse.
end-needs-directory = Verbinden Sie zuerst Ihr Arbeitskonto
    .why = Diese Organisation nimmt nur Personen auf, die sich mit ihrem Arbeitskonto anmelden.
    .next = Verbinden Sie es unter „Ihr Konto“. Nehmen Sie die Einladung dann auf der Startseite an.
    .account = Zu meinem Konto
end-account-unusable = Dieses Konto kann nicht benutzt werden
    .why = Das Konto der eingeladenen Adresse ist gesperrt oder wurde entfernt.
    .next = Bitten Sie einen Administrator der Organisation um Hilfe.
end-dates = Diese Einladung passt nicht zu Ihrer Mitgliedschaft
    .why = Sie gilt nur für eine bestimmte Zeit, und Sie sind länger Mitglied dieser Organisation.
    .next = Beginnt sie erst später, nehmen Sie sie dann an. Bitten Sie sonst die Person, die Sie eingeladen hat, den Zeitraum zu ändern.
end-too-early = Sie können diese Einladung noch nicht annehmen
    .why = Sie gilt erst ab einem späteren Zeitpunkt, und über Ihr Arbeitskonto sind Sie schon Mitglied dieser Organisation.
    .next = Nehmen Sie sie ab diesem Zeitpunkt an. Ist sie dann abgelaufen, bitten Sie um einen neuen Link.
end-last-owner = Sie sind der letzte Inhaber dieser Organisation
    .why = Diese Einladung ist befristet, und Ihre Mitgliedschaft würde mit ihr enden.
    .next = Machen Sie zuerst eine andere Person zum Inhaber, und nehmen Sie die Einladung dann an.
end-suspended = Sie können diese Einladung im Moment nicht annehmen
    .why = Ihre Mitgliedschaft in dieser Organisation ist gesperrt.
    .next = Bitten Sie einen Administrator der Organisation, sie zu entsperren.

## Inviting people

create-title = Ihre erste Organisation anlegen
create-new = Organisation anlegen
create-about = Eine Organisation kann eine Firma, eine Schule oder ein Team sein. Sie verwalten sie und können Personen einladen.
create-name = Name der Organisation
create-button = Anlegen
create-wrong-name = Geben Sie einen Namen mit höchstens 200 Zeichen ein.
choose-about = Wählen Sie eine Organisation.
search-name = Nach Namen suchen
search = Suchen
undo = Rückgängig
undo-named = Rückgängig: { $person }
chart-numbers = Die Zahlen
chart-waiting = Offene Anträge
chart-age = Wartezeit
chart-days =
    { $count ->
        [0] weniger als ein Tag
        [one] ein Tag
        [7] eine Woche oder länger
       *[other] { $count } Tage
    }
answers-done = Erledigt
choose-none = Sie dürfen noch niemanden einladen. Fragen Sie einen Administrator Ihrer Organisation.
choose-not-found = Es gibt keine Organisation mit diesem Namen, in die Sie einladen dürfen.
first-name = Vorname
last-name = Nachname
institution = Einrichtung (optional)
role = Rolle
none = Keine
invite-again = Noch jemanden einladen
invite-wrong-role = Wählen Sie eine Rolle aus der Liste.
invite-wrong-application = Wählen Sie eine Anwendung dieser Organisation.
invite-pending = Für diese Adresse gibt es schon eine Einladung, die auf eine Antwort wartet.
invite-member = Diese Person ist schon Mitglied mit dieser Rolle.
invite-account-exists = Zu dieser Adresse gibt es schon ein Konto, und diese Organisation lädt nur neue Personen ein.
invite-suspended = Die Mitgliedschaft dieser Person ist gesperrt. Heben Sie stattdessen die Sperre auf.
invite-domain = Diese Organisation erlaubt keine Einladungen an Adressen bei { $domain }.
invite-too-many = Es gab zu viele Einladungen. Versuchen Sie es später wieder.
invite-above-ceiling = Sie können die Rolle { $role } nicht vergeben: Die Rolle umfasst Rechte, die Sie nicht haben oder nicht so lange haben.
invite-no-redirect = Diese Anwendung hat keine Webadresse. Bitten Sie einen Administrator, eine einzutragen.

## Access request

request-own = Ihr Antrag
request-overdue = Noch hat niemand entschieden. Die Entscheidung ist überfällig.
request-pending = Noch hat niemand entschieden.
request-approved = Der Antrag wurde genehmigt.
request-rejected = Der Antrag wurde abgelehnt.
request-withdrawn = Der Antrag wurde zurückgezogen.
request-expired = Der Antrag ist abgelaufen, weil niemand rechtzeitig entschieden hat.
requested-on = Beantragt
you-wrote = Sie schrieben
decision-reason = Begründung der Entscheidung
reason = Begründung
reason-hint = Bei einer Ablehnung erforderlich. Die Person kann die Begründung lesen.
approve = Genehmigen
reject = Ablehnen
withdraw = Meinen Antrag zurückziehen
withdraw-proposed = Antrag zurückziehen
proposed-by = Beantragt von
enter-reason = Geben Sie eine Begründung ein. Die Person kann sie lesen.
reason-long = Geben Sie höchstens 1000 Zeichen ein.
request-settled = Über diesen Antrag wurde schon entschieden, oder er wurde zurückgezogen.
request-above-ceiling = Sie können das nicht genehmigen: Der Antrag umfasst Rechte, die Sie nicht haben oder nicht so lange haben.

## Reminders

reminders-title = Keine Erinnerungen mehr
reminders-about = Sie bekommen keine Erinnerungen mehr an die Adresse, die diesen Link bekommen hat. Das gilt für Erinnerungen an Einladungen und an Anträge, über die Sie entscheiden können.
reminders-others = Jede andere E-Mail bekommen Sie weiterhin, zum Beispiel eine neue Einladung.
reminders-done-title = Erinnerungen abbestellt
reminders-done = Sie bekommen keine Erinnerungen mehr an diese Adresse. Jede andere E-Mail bekommen Sie weiterhin, zum Beispiel eine neue Einladung.
reminders-done-next = Falls Sie es sich anders überlegen, fragen Sie die Betreiber dieser Plattform. Sie können diese Seite schließen.
problem-link-invalid = Dieser Link ist ungültig. Vielleicht fehlt ein Teil: Öffnen Sie ihn noch einmal aus der E-Mail.

## Mailbox

mailbox = Postfach
mailbox-about = E-Mails bleiben auf diesem Rechner. Wer diese E-Mails lesen kann, kann ihre Links verwenden.
mailbox-closed = Um das Postfach zu lesen, melden Sie sich als Betreiber der Plattform an. Für Tests öffnet die Einstellung USHER_OPEN_MAILBOX=true es für alle, außer im Produktivbetrieb.
mailbox-filter = Nur E-Mails an diese Adresse
mailbox-show = Anzeigen
mailbox-empty = Es gibt keine E-Mails.
mailbox-empty-to = Es gibt keine E-Mails an { $email }.
mailbox-no-subject = (kein Betreff)
mailbox-to = an { $email }
mailbox-all = Alle E-Mails
mailbox-from = Von
mailbox-recipient = An
mailbox-received = Empfangen
mailbox-text = Nur Text
mailbox-html-title = Die E-Mail

## Account

account-title = Ihr Konto
account-language = Sprache
account-language-hint = Die Sprache dieser Seiten und der E-Mails zu Ihrem Konto.
account-add-phone = Eine Telefonnummer hinzufügen
account-new-phone = Meine Telefonnummer ändern
account-phone-hint = Mit Ländervorwahl, zum Beispiel +49 30 901820. Ohne Eintrag wird sie gelöscht.
account-password = Passwort ändern
account-methods = Anmeldemethoden
    .unusable = Mit Ihrer Arbeitsadresse nicht nutzbar
    .only = Ihre einzige Anmeldemethode
    .last = Das ist Ihre einzige Anmeldemethode. Fügen Sie eine andere hinzu, bevor Sie diese entfernen.
account-passkeys = { $count ->
    [one] Ein Passkey
   *[other] { $count } Passkeys
    }
account-add-password = Passwort hinzufügen
account-once-more = Es wurde noch nichts geändert. Wiederholen Sie Ihre Änderung unten innerhalb von fünf Minuten.
account-current-password = Aktuelles Passwort
account-directory = Arbeitskonto
    .about = Sie können sich mit { $directory } anmelden. Wenn Sie es verbinden, werden Sie überall sonst abgemeldet.
    .password = Ihr Passwort und Ihre Ersatzadresse werden dann entfernt.
    .connect = { $directory } verbinden
    .joined = Sie melden sich mit Ihrem Arbeitskonto an. Passwort und E-Mail-Adresse werden dort geändert.
    .owner = Sie können sich mit Ihrem Arbeitskonto anmelden. Als Inhaber der Plattform behalten Sie auch Ihr Passwort.
account-new-password = Neues Passwort
account-sessions = Wo Sie angemeldet sind
account-saved = Ihre Änderungen sind gespeichert.
    .account-deleted = Das Konto wurde gelöscht.
    .application-removed = Die Anwendung wurde entfernt.
    .directory-deleted = Das Verzeichnis wurde gelöscht.
    .email-resent = Die E-Mail wird erneut gesendet.
    .mapping-deleted = Die Zuordnung wurde gelöscht.
    .role-deleted = Die Rolle wurde gelöscht.
    .signed-out = Die Person wurde überall abgemeldet.
    .domain-released = Die Domain wurde freigegeben.
account-remove-recovery = Diese Adresse entfernen
account-language-none = Nicht gewählt
phone-wrong = Geben Sie eine Telefonnummer mit Ländervorwahl ein, zum Beispiel +49 30 901820.
save = Speichern
device-granted = Das Programm ist angemeldet
    .about = Kehren Sie zu ihm zurück: Es fährt in wenigen Sekunden fort.
device-no-access = Das Programm ist nicht angemeldet
    .about = Sie haben keinen Zugang zu der API oder der Organisation, nach der es fragt. Bitten Sie einen Administrator um Zugang, und beginnen Sie erneut.
device-unknown = Unbekanntes Gerät
session-current = dieses Gerät
session-applications = Angemeldet bei: { $applications }
session-end = Abmelden
session-end-named = { $device } abmelden
session-end-others = Überall sonst abmelden
account-addresses = Ihre Adressen und Ihre Telefonnummer
factors = Zwei-Faktor-Anmeldung
factors-none = Ein Passkey oder eine Authenticator-App macht es anderen viel schwerer, sich mit Ihrem Konto anzumelden.
factors-remembered =
    { $count ->
        [one] Ein Browser fragt nicht nach der Zwei-Faktor-Anmeldung. Das endet, wenn Sie sich überall sonst abmelden.
       *[other] { $count } Browser fragen nicht nach der Zwei-Faktor-Anmeldung. Das endet, wenn Sie sich überall sonst abmelden.
    }
factor-add = Passkey oder App hinzufügen
factor-remove = Entfernen
factor-remove-named = Entfernen: { $name }
factor-last = Ihre Organisation verlangt einen Passkey oder eine Authenticator-App. Fügen Sie eine andere Methode hinzu, bevor Sie diese entfernen.
factor-too-many = Sie haben 20 Passkeys und Apps. Entfernen Sie zuerst eine Methode.
factor-gone = Diese Bestätigungsmethode gibt es nicht mehr.
factor-prove = Bestätigen Sie, dass Sie es sind
factor-done = Fertig
factor-continue = Weiter
factor-code = Geben Sie einen Code ein
factor-code-label = Code
factor-will-send = Damit Sie bestätigen können, dass Sie es sind, senden wir einen Code an <strong>{ $recipient }</strong>.
factor-sent-mail = Wir haben einen sechsstelligen Code an <strong>{ $recipient }</strong> gesendet. Er gilt zehn Minuten.
factor-sent-phone = Wir haben einen sechsstelligen Code an die Nummer <strong>{ $recipient }</strong> gesendet. Er gilt zehn Minuten.
factor-send = Code senden
factor-send-again = Neuen Code senden
factor-sent-again = Ein neuer Code ist unterwegs.
factor-sms-refused = Wir konnten die SMS nicht an diese Nummer senden. Fordern Sie einen neuen Code an, oder wenden Sie sich an { $contact }.
factor-sms-country = In das Land dieser Nummer können wir keine SMS senden.
factor-enter-code = Geben Sie den Code ein.
factor-code-wrong = Dieser Code ist falsch, abgelaufen oder schon benutzt. Versuchen Sie es noch einmal.
factor-too-many-codes = Wir haben Ihnen viele Codes gesendet. In { $wait } können Sie einen neuen anfordern.
factor-remember = In diesem Browser 30 Tage nicht mehr fragen
factor-lost = Haben Sie Telefon oder Passkey verloren und keinen Notfallcode? Um die Zwei-Faktor-Anmeldung zurückzusetzen, wenden Sie sich an einen Administrator Ihrer Organisation oder an { $contact }.
factor-reset-agreed = Ihre Zwei-Faktor-Anmeldung wird am { $time } zurückgesetzt. Melden Sie sich danach an und richten Sie eine neue Methode ein.
factor-no-email = Keine E-Mail? Sehen Sie im Spam-Ordner nach, oder wenden Sie sich an { $contact }.
factor-confirm-address = Bestätigen Sie Ihre E-Mail-Adresse
    .about = Ihr Konto wurde aus einem anderen System übernommen, in dem seine Adresse nicht bestätigt war. Das ist nur einmal nötig.
factor-new-account = Mit einem neuen Konto beginnen
    .why = Ist das nicht Ihr Konto, oder können Sie seine App nicht nutzen? Vielleicht hat jemand anderes Ihre Adresse angegeben. Sie können die Adresse für ein neues Konto verwenden.
    .about = Das neue Konto ist leer: Es hat keine Mitgliedschaften, Zugänge oder Daten des bisherigen. Das bisherige Konto verliert die Adresse, und niemand kann sich dort anmelden, bis ein Administrator ihm eine andere gibt. Offene Einladungen an die Adresse gehen an das neue Konto. Sie können das nicht rückgängig machen.
    .confirm = Neues Konto anlegen
    .by-reset = Wenn Sie die App nicht nutzen können, können Sie Ihre Adresse für ein neues, leeres Konto verwenden. Fordern Sie dazu einen Link für ein neues Passwort an:
factor-sign-out = Abbrechen und abmelden
factor-over = Dieser Schritt ist abgelaufen
    .about = Er hat länger als 30 Minuten gedauert, wurde woanders beendet, oder Ihr Konto hat sich geändert. Beginnen Sie neu.
    .next = Neu beginnen
factor-other-way = Melden Sie sich anders an
    .about = Diese Art der Anmeldung funktioniert für Ihr Konto nicht mehr. Benutzen Sie Ihr Arbeitskonto. Falls Sie keines haben, wählen Sie „Ich habe mein Passwort vergessen“.
    .next = Zurück zur Anmeldung
holder-proof = Sie haben hier schon ein Konto
    .about = Bestätigen Sie einmal, dass es Ihres ist. Danach melden Sie sich mit Ihrem Arbeitskonto an und brauchen hier kein Passwort mehr.
    .password = Das Passwort, das Sie hier bisher benutzt haben, nicht das Ihres Arbeitskontos.
    .other-identity = Jenes Konto bei { $provider } ist nicht mit diesem Konto verbunden. Wählen Sie ein anderes, oder bestätigen Sie auf andere Weise.
    .cannot = Sie können es nicht bestätigen, oder das Konto gehört jemand anderem? Dann entscheidet ein Administrator.
    .ask = Administrator fragen
managed-account = Soll Ihre Organisation Ihr Konto verwalten?
    .required = Ihre Organisation verlangt Single Sign-on
    .about = Sie melden sich künftig über { $organisation } an, ohne Passwort hier. Deren Administratoren können sich dann als Sie anmelden, Ihren Namen und Ihre Adresse ändern und Ihr Konto sperren.
    .others = Das gilt auch für Ihren Zugang zu:
    .agree = Zustimmen und weiter
    .refuse = Wenn Sie das nicht möchten, schließen Sie diese Seite und melden Sie sich wie bisher an.
    .leave = { $organisation } verlassen
    .leave-about = { $organisation } verlangt Single Sign-on. Wenn Sie gehen, verlieren Sie dort Ihren Zugang und behalten Ihr Passwort und Ihre anderen Organisationen.
left-root = Sie haben die Organisation verlassen
    .about = Ihr Konto bleibt Ihres. Melden Sie sich wie bisher an, oder öffnen Sie Ihren Link für ein neues Passwort noch einmal.
    .next = Zur Anmeldung
holder-asked = Ein Administrator wurde gefragt
    .about = Der Inhaber der Plattform sieht jetzt Ihre Anfrage und entscheidet, ob das Konto Ihres ist. Bis dahin können Sie sich nicht mit Ihrem Arbeitskonto anmelden.
    .next = Sie erhalten keine E-Mail über die Entscheidung. Sagen Sie daher Ihrem Administrator, dass Sie warten. Melden Sie sich innerhalb von 14 Tagen nach der Entscheidung erneut an.
factor-phone = Ihre Telefonnummer
factor-phone-required = Ihre Organisation verlangt eine Telefonnummer. Prüfen Sie Ihre Nummer, oder geben Sie sie ein.
factor-confirm-phone = Bestätigen Sie Ihre Telefonnummer
factor-phone-correct = Nummer korrigieren
phone-hint = Mit Ländervorwahl, etwa +49 30 23125 000.
phone-confirmed = bestätigt
factor-set-up = Richten Sie die Zwei-Faktor-Anmeldung ein
factor-set-up-passkey = Richten Sie einen Passkey ein
factor-set-up-app = Richten Sie eine Authenticator-App ein
factor-recommended = Empfohlen
factor-back = Zurück
factor-demanded-by = <strong>{ $organisation }</strong> verlangt diesen Schritt von allen Mitgliedern.
factor-set-up-required = Um fortzufahren, brauchen Sie einen Passkey oder eine Authenticator-App.
factor-name = Name (optional)
factor-name-hint = Zum Wiedererkennen, etwa „Diensthandy“.
factor-passkey = Passkey
factor-passkey-choice = Mit Fingerabdruck, Gesicht oder Bildschirmsperre. Sie müssen nichts installieren.
factor-passkey-about = Sie melden sich mit Fingerabdruck, Gesicht oder der PIN Ihres Geräts an, ohne Passwort. Ihr Browser muss Passkeys unterstützen und Skripte ausführen.
passkey-create = Passkey erstellen
passkey-use = Meinen Passkey benutzen
passkey-sign-in = Mit Passkey anmelden
passkey-needs-name = Hier gibt es keine Passkeys, weil Browser sie unter einer IP-Adresse nicht erlauben. Die Website braucht einen Namen, etwa localhost.
passkey-failure = Der Passkey wurde nicht benutzt. Versuchen Sie es noch einmal.
passkey-unknown = Dieser Passkey gilt hier nicht. Vielleicht wurde er entfernt. Wählen Sie einen anderen Weg.
factor-app = Authenticator-App
factor-app-choice = Mit einem sechsstelligen Code aus einer App auf Ihrem Telefon.
factor-app-about = Öffnen Sie Ihre Authenticator-App auf diesem Gerät, oder scannen Sie mit ihr den QR-Code. Geben Sie dann den Code ein, den sie zeigt.
factor-app-picture = QR-Code für Ihre Authenticator-App
factor-app-secret = Oder tippen Sie diesen Schlüssel in die App:
factor-app-open = App öffnen
factor-app-code = Code Ihrer App
factor-app-code-hint = Sechs Ziffern. Ein Notfallcode gilt hier auch.
factor-app-add = App hinzufügen
factor-recovery-code = Notfallcode
factor-recovery-code-hint = Nur falls Sie Ihren Passkey nicht benutzen können.
recovery-codes = Ihre Notfallcodes
recovery-codes-about = Wenn Sie Ihren Passkey oder Ihre App verlieren, können Sie sich mit jedem dieser Codes einmal anmelden. Drucken Sie sie aus, oder bewahren Sie sie sicher auf. Sie sehen sie nur jetzt.
recovery-codes-finish = Ihre neue Methode und diese Codes gelten, sobald Sie auf die Schaltfläche klicken.
recovery-codes-join = Diese Codes gelten, sobald Sie im nächsten Schritt beigetreten sind.
recovery-codes-download = Herunterladen
recovery-codes-file = Ihre Notfallcodes für { $site }. Jeder gilt einmal.
recovery-codes-saved = Ich habe sie gesichert
recovery-codes-renew = Neue Notfallcodes erzeugen
recovery-codes-few = Erzeugen Sie bald neue in Ihrem Konto: Sonst können Sie sich nicht mehr anmelden, wenn Sie Telefon oder Passkey verlieren.
recovery-code-used = Sie haben einen Notfallcode benutzt
    .now = Falls Sie Telefon oder Passkey verloren haben, fügen Sie jetzt einen Ersatz hinzu. Entfernen Sie danach den alten Eintrag in Ihrem Konto.
    .later = Falls Sie Telefon oder Passkey verloren haben, können Sie danach in Ihrem Konto einen Ersatz hinzufügen.
    .sessions = Wählen Sie das, falls das verlorene Gerät noch angemeldet ist.
recovery-codes-left =
    { $count ->
        [one] Sie haben noch einen Notfallcode.
       *[other] Sie haben noch { $count } Notfallcodes.
    }
factor-reset-asked = Ein Administrator will die Zwei-Faktor-Anmeldung zurücksetzen. Ein zweiter muss zustimmen.
factor-reset-due = Die Zwei-Faktor-Anmeldung wird für dieses Konto { $when } zurückgesetzt.
factor-keep = Zwei-Faktor-Anmeldung behalten
factor-kept = Ihre Zwei-Faktor-Anmeldung bleibt bestehen
    .about = Falls Sie nicht um das Zurücksetzen gebeten haben, sagen Sie es den Administratoren, und wählen Sie ein neues Passwort.
    .next = Zu meinem Konto
account-recovery = Ersatzadresse
account-new-address = Meine E-Mail-Adresse ändern
account-new-address-about = Sie bekommen an die neue Adresse eine E-Mail mit einem Link, um sie zu bestätigen. Bis dahin ändert sich nichts.
account-new-address-field = Neue Adresse
account-new-recovery = Ersatzadresse ändern
account-add-recovery = Ersatzadresse hinzufügen
account-new-recovery-about = Falls Sie sich nicht anmelden können, können Sie den Link zum Zurücksetzen auch an diese Adresse bekommen. Sie erhalten dort eine E-Mail, um sie zu bestätigen.
address-sent = Prüfen Sie das Postfach von <strong>{ $email }</strong>: Eine E-Mail mit einem Link ist unterwegs.
address-once-more = Der Link ist noch nicht gesendet. Geben Sie unten Ihr Passwort ein, und senden Sie ihn.
address-waits = Um <strong>{ $email }</strong> zu bestätigen, öffnen Sie den Link in unserer E-Mail.
address-cancel = Änderung abbrechen
address-cancelled = Die Änderung ist abgebrochen. Ihr Link gilt nicht mehr.
address-sent-again = Die E-Mail mit dem Link ist erneut unterwegs.
address-not-waiting = Diese Änderung ist nicht mehr offen. Geben Sie die neue Adresse erneut ein.
address-replacing = Der Inhaber dieser Plattform möchte diesem Konto die Adresse <strong>{ $email }</strong> geben.
    .when = Ohne Widerspruch geschieht das { $when }.
    .title = Ihre Adresse behalten?
    .button = Meine Adresse behalten
address-kept = Ihr Konto behält seine Adresse
    .about = Es wurde nichts geändert.
time-zone = Zeitzone
time-zone-organisation = Wie in der Organisation
time-zone-wrong = Wählen Sie eine Zeitzone aus der Liste.
address-confirm = Möchten Sie <strong>{ $email }</strong> für Ihr Konto verwenden?
    .title = Neue Adresse bestätigen
    .button = Diese Adresse bestätigen
address-undo = Ihr Konto bekommt die Adresse <strong>{ $email }</strong> zurück. Alle werden abgemeldet, und Sie wählen ein neues Passwort. Falls das Konto jetzt eine andere Adresse hat, ist von dort aus 24 Stunden lang ein Widerspruch möglich. Falls Sie die Adresse selbst geändert haben, schließen Sie diese Seite.
    .title = Änderung der Adresse rückgängig machen
    .button = Änderung rückgängig machen
address-keep = Jemand, der die E-Mails an <strong>{ $email }</strong> liest, die frühere Adresse Ihres Kontos, möchte das Konto zurück. Falls Sie es behalten, entscheidet ein Administrator dieser Plattform.
    .title = Möchten Sie Ihr Konto behalten?
    .button = Mein Konto behalten
address-waiting = 24 Stunden lang kann sich niemand anmelden
    .about = In dieser Zeit kann widersprechen, wer die jetzige Adresse des Kontos nutzt. Sonst gilt wieder die frühere Adresse, und wir senden dorthin einen Link für ein neues Passwort.
address-undecided = Ein Administrator entscheidet
    .about = Dieses Konto wird von zwei E-Mail-Adressen aus beansprucht. Bis ein Administrator dieser Plattform entschieden hat, kann sich niemand anmelden. Schreiben Sie ihm, warum das Konto Ihnen gehört.
address-confirmed = Ihre Adresse ist bestätigt
    .about = Sie gehört jetzt zu Ihrem Konto.
    .next = Zu Ihrem Konto
address-undone = Ihr Konto ist sicher
    .about = Es hat wieder seine frühere Adresse. Wir haben Ihnen dorthin eine E-Mail geschickt, mit einem Link für ein neues Passwort.
address-taken = Zu dieser Adresse gibt es schon ein Konto
    .about = Ein anderes Konto hat diese Adresse. Darum kann sie nicht zu Ihrem hinzugefügt werden.
    .next = Mit dieser Adresse anmelden
address-sso-required = Ihre Adresse wurde nicht geändert
    .about = Ihre Adresse ist eine Arbeitsadresse, daher können Sie sie nicht selbst ändern. Wenden Sie sich an Ihre IT-Abteilung oder an das Team der Plattform.
address-of-another = Dieser Link gehört zu einem anderen Konto
    .about = Gehört das andere Konto auch Ihnen, melden Sie sich damit an. Sonst benutzen Sie den Link nicht.
    .next = Mit einem anderen Konto anmelden
account-first-organisations = Das sind die ersten 100.
account-requests = Ihre Anträge
account-see-sign-ins = Ihre letzten Anmeldungen ansehen
account-data = Ihre Daten
    .about = Eine JSON-Datei enthält Ihr Konto, die Angaben Ihres Verzeichnisses über Sie, Ihre Anmeldungen, Mitgliedschaften, Einladungen, Anträge und Aktivitäten sowie die Liste Ihrer E-Mails. Vielleicht müssen Sie bestätigen, dass Sie es sind.
    .download = Meine Daten herunterladen
    .once-more = Sie haben bestätigt, dass Sie es sind. Klicken Sie unten innerhalb von fünf Minuten auf „Meine Daten herunterladen“.
erase-title = Mein Konto löschen
erase-about = Sie verlassen alle Organisationen. Ihr Konto wird gelöscht, mit Ihrem Namen und Ihren Adressen. Das lässt sich nicht rückgängig machen.
erase-button = Mein Konto endgültig löschen
password-once-more = Sie haben bestätigt, dass Sie es sind. Ihr Passwort ist noch nicht geändert: Füllen Sie das Formular unten innerhalb von fünf Minuten aus.
erase-once-more = Sie haben bestätigt, dass Sie es sind. Um Ihr Konto zu löschen, klicken Sie unten innerhalb von fünf Minuten auf die Schaltfläche.
erase-not-yet = Dieses Konto lässt sich noch nicht löschen.
erase-last-owner = Nur Sie haben die Rolle Inhaber in { $organisation }. Geben Sie sie zuerst jemand anderem.
erase-platform-owner = Ihnen gehört diese Plattform. Darum kann Ihr Konto nicht gelöscht werden.
erased = Ihr Konto ist gelöscht
    .about = Sie haben alle Organisationen verlassen. Sie können diese Seite schließen.

## Registration with an application

registration-title = Registrierung abschließen
registration-about = Sie registrieren sich bei <strong>{ $organisation }</strong>, um <strong>{ $application }</strong> zu nutzen. Bitte bestätigen Sie, dass <strong>{ $email }</strong> Ihre Adresse ist.
registration-button = Bestätigen und weiter

## Organisations

home-organisations = Ihre Organisationen
home-applications = Ihre Anwendungen
home-on-device = Öffnen Sie die Anwendung auf Ihrem Gerät.
home-accept-all = Diese { $count } Einladungen annehmen
related-invitations = Sie haben weitere Einladungen
    .about = Sie sind beigetreten. Sie können Ihre anderen Einladungen für dieselbe Anwendung annehmen, bevor Sie dorthin gehen. Die übrigen bleiben offen, bis sie ablaufen.
    .accept = Annehmen und weiter
    .skip = Jetzt nicht
    .refused = Nicht jede Einladung ließ sich annehmen.
home-checklist = Erste Schritte
    .dismiss = Diese Schritte ausblenden
home-step-invite = Jede Person bekommt eine E-Mail und genau die Rolle, die Sie wählen.
home-step-application = Verbinden Sie die Anwendung über OpenID Connect, damit sich Ihre Mitglieder dort anmelden können.
home-use-example = Beispielanwendung verwenden
home-try = Anwendung ausprobieren
home-step-try = Fügen Sie die Einstellungen dort ein und melden Sie sich einmal selbst an.
    .example = Öffnen Sie sie und melden Sie sich einmal selbst an.
home-branding = Logo und Farbe festlegen
home-step-branding = Beides erscheint auf der Anmeldeseite und in E-Mails.
organisations-none = Es gibt keine.
next-page = Nächste Seite
members = Mitglieder
member-suspended = gesperrt
member-invited = eingeladen
    .suppressed = eingeladen: Adresse gesperrt
    .undelivered = eingeladen: E-Mail nicht zugestellt
    .delayed = eingeladen: E-Mail verzögert
orphans =
    { $count ->
        [one] Eine Einladung funktioniert nicht mehr
       *[other] { $count } Einladungen funktionieren nicht mehr
    }
invitation-not-changeable = Der einladenden Person fehlen die Rechte für diese Einladung. Übernehmen Sie die Einladung zuerst in der Übersicht. Hat die Person sich selbst eingeladen, widerrufen Sie die Einladung, und laden Sie die Person neu ein.
invitation-not-resendable = Diese Einladung lässt sich weder erneut senden noch übernehmen. Widerrufen Sie sie, und laden Sie die Person neu ein, wenn sie diese Rollen haben soll.
name-confirm = Ist das Ihr Name?
name-confirm-about = { $organisation } schlägt vor, Ihren Namen in <strong>{ $name }</strong> zu ändern. Alle Ihre Organisationen und Anwendungen würden ihn sehen. Falls er falsch ist, schließen Sie diese Seite.
name-confirm-given = Vorname: <strong>{ $name }</strong>.
name-confirm-family = Nachname: <strong>{ $name }</strong>.
name-confirm-button = Diesen Namen verwenden
name-confirmed = Ihr Name ist geändert
    .about = Sie können ihn in Ihrem Konto wieder ändern.
    .next = Zu meinem Konto
answer-granted = Zugang gewährt.
answer-proposed = Genehmigung beantragt. Die Rolle gilt, sobald sie genehmigt ist.
member-above-ceiling = Sie können dieses Mitglied nicht ändern: Die Rolle { $role } hat Rechte, die Sie nicht haben.
organisations-not-found = Keine Organisation hat diesen Namen.
account-wrong-address = Geben Sie eine andere Adresse als Ihre jetzige ein, zum Beispiel ada@example.com.
member-last-owner = Das ist die letzte Person mit der Rolle Inhaber. Geben Sie die Rolle zuerst jemand anderem.
member-last-role = Jedes Mitglied braucht eine Rolle. Vergeben Sie zuerst eine andere, oder entfernen Sie das Mitglied.
member-needs-approval = Neue Rechte müssen hier genehmigt werden. Die Person kann die Rolle beantragen.
member-changed = Jemand anderes hat dieses Mitglied gerade geändert. Sehen Sie sich die Seite noch einmal an, und versuchen Sie es dann erneut.
role-give-about = Wer diese Rolle hat, kann mehr sehen oder ändern als gewöhnliche Mitglieder, auch in allen Unterorganisationen.
role-give-owner-about = Wer diese Rolle hat, kann hier alles tun und auch Ihnen Ihre Rechte entziehen.
invitations = Einladungen
invitation-again = Erneut senden
invitation-blocked = Die Einladung lässt sich nicht erneut senden, weil diese Adresse für E-Mails gesperrt ist. Korrigieren Sie die Adresse, oder fragen Sie die Betreiber dieser Plattform.
invitation-settled = Diese Einladung wurde bereits angenommen, abgelehnt oder widerrufen.
mail-backlog = { $count ->
        [one] Eine E-Mail wartet
       *[other] { $count } E-Mails warten
    } auf den Versand.
    .rate = Die Senderate beträgt { $rate }.
    .end = Die letzte E-Mail wird voraussichtlich am { $time } gesendet.
    .unknown = Wie lange das dauert, lässt sich zurzeit nicht abschätzen.
requests = Anträge
applications = Anwendungen
settings = Einstellungen
history = Protokoll
organisations-above = Übergeordnete Organisationen

## Members

members-access-unavailable = { $access } (ruht; gilt wieder, sobald die Anwendung verfügbar ist)
members-role-below = { $role } (auch in allen Unterorganisationen)
people =
    { $count ->
        [one] Eine Person
        [1000] 1.000 Einträge oder mehr
       *[other] { $count } Personen
    }
time-now = gerade eben
time-on = am { $date }
time-ago = früher
    .minutes =
        { $count ->
            [one] vor einer Minute
           *[other] vor { $count } Minuten
        }
    .hours =
        { $count ->
            [one] vor einer Stunde
           *[other] vor { $count } Stunden
        }
    .days =
        { $count ->
            [one] gestern
           *[other] vor { $count } Tagen
        }
time-in = später
    .minutes =
        { $count ->
            [one] in einer Minute
           *[other] in { $count } Minuten
        }
    .hours =
        { $count ->
            [one] in einer Stunde
           *[other] in { $count } Stunden
        }
    .days =
        { $count ->
            [one] morgen
           *[other] in { $count } Tagen
        }
time-for = eine Weile
    .minutes =
        { $count ->
            [one] noch eine Minute
           *[other] noch { $count } Minuten
        }
    .hours =
        { $count ->
            [one] noch eine Stunde
           *[other] noch { $count } Stunden
        }
    .days =
        { $count ->
            [one] noch einen Tag
           *[other] noch { $count } Tage
        }
when = { $when }
when-joined = { $when } beigetreten
when-invited = { $when } eingeladen
when-begins = beginnt { $when }
when-removed = { $when } entfernt
when-asked = { $when } beantragt
when-accepted = { $when } angenommen
when-suspended = { $when } gesperrt
when-used = Zuletzt { $when } benutzt
when-added = Hinzugefügt { $when }
member-asked-already = Diese Rolle ist bereits beantragt und wartet auf eine Genehmigung.
rights-none = Zurzeit keine Rechte.
right-here = Als { $role }
right-above = Als { $role } von <a href="{ $path }">{ $organisation }</a>
right-platform = Als { $role } der Plattform
right-hidden = Von einer übergeordneten Organisation oder der Plattform
overview = Übersicht
overview-attention = Zu erledigen
overview-waiting =
    { $count ->
        [one] Eine Einladung ist noch nicht angenommen
       *[other] { $number } Einladungen sind noch nicht angenommen
    }
overview-expired =
    { $count ->
        [one] Eine Einladung ist abgelaufen
       *[other] { $number } Einladungen sind abgelaufen
    }
overview-undelivered =
    { $count ->
        [one] Eine Einladung wurde nicht zugestellt
       *[other] { $number } Einladungen wurden nicht zugestellt
    }
overview-requests =
    { $count ->
        [one] Ein Antrag wartet
       *[other] { $number } Anträge warten
    }
overview-review = Prüfen
overview-capped = 10.000+
own-roles = Ihre Rollen
own-rights = Was Sie hier tun können
own-above = Sie sind hier kein Mitglied. Ihre Rechte stammen von einer übergeordneten Organisation oder der Plattform.
leave = Diese Organisation verlassen
leave-about = Sie verlieren hier sofort alle Rechte. Um zurückzukommen, brauchen Sie eine neue Einladung.
leave-button = Jetzt verlassen

## Was Rollen und Rechte erlauben

role-about = Kann: { $permissions }.
role-about-nothing = Erlaubt in Usher selbst nichts.
role-about-owner = Kann hier alles tun und andere zu Inhabern machen.
role-about-admin = Verwaltet Personen, Einladungen, Anwendungen und Einstellungen.
role-about-approver = Entscheidet über Anträge, gewährt Zugang zu Anwendungen und entfernt Personen.
role-about-user = Gehört zur Organisation und kann eine weitere Rolle oder Anwendung beantragen.
role-about-support = Sieht die Anträge aller Organisationen und entscheidet darüber.
role-about-sso-admin = Verbindet Single Sign-on und Provisionierung der Organisation. Damit kann sich die Person als jedes Mitglied anmelden, auch als Inhaber. Vergeben Sie die Rolle nur an jemanden, den Sie zum Inhaber machen würden.
role-about-helpdesk = Sieht, warum Personen sich nicht anmelden können oder keine E-Mail bekommen, sendet Einladungen und Links für ein neues Passwort und hebt Anmeldesperren auf.
role-about-auditor = Sieht alle Organisationen, ihre Mitglieder, Einladungen und Anträge und das Protokoll. Ändert nichts.
permission-organisations-read = die Organisation sehen
permission-organisations-create = Unterorganisationen anlegen
permission-organisations-update = den Namen und die Regeln für Einladungen ändern
permission-organisations-archive = die Organisation schließen und wieder öffnen
permission-organisations-move = Organisationen verschieben
permission-members-read = die Mitglieder sehen
permission-members-create = Mitglieder hinzufügen
permission-members-update = die Rollen der Mitglieder ändern
permission-members-suspend = Mitglieder sperren
permission-members-remove = Mitglieder entfernen
permission-invitations-read = die Einladungen sehen
permission-invitations-create = Personen einladen
permission-invitations-update = Einladungen ändern
permission-invitations-reissue = Einladungen erneut senden
permission-invitations-revoke = Einladungen widerrufen
permission-requests-read = Anträge sehen
permission-requests-decide = über Anträge entscheiden
permission-roles-manage = die Rollen verwalten
permission-applications-manage = die Anwendungen verwalten
permission-applications-grant = Zugang zu Anwendungen gewähren
permission-deliveries-read = sehen, ob E-Mails zugestellt wurden
permission-deliveries-resend = E-Mails erneut senden
permission-templates-read = die E-Mail-Vorlagen sehen
permission-templates-update = die E-Mail-Vorlagen ändern
permission-audit-read = das Protokoll lesen
permission-sso-manage = Single Sign-on verwalten und sich so als jedes Mitglied anmelden
permission-operations-manage = die Plattform betreiben
permission-users-support = Personen bei der Anmeldung helfen
permission-users-manage = alle Konten verwalten
permission-owners-manage = Personen zu Inhabern machen

## Settings

settings-below = Unterorganisationen
suspension = Diese Organisation ist gesperrt
    .about = Niemand kann beitreten oder die Anwendungen nutzen. Administratoren können weiterhin Daten lesen und exportieren und Rechte entziehen. Nur die Plattform kann die Sperre aufheben.
    .from-platform = Nachricht der Plattform
    .mark = gesperrt
    .heading = Sperre
    .suspend = Diese Organisation sperren
    .suspend-about = Ihre Mitglieder und Dienstkonten verlieren den Zugang zu Anwendungen, auch in den Unterorganisationen. Nichts wird gelöscht, und nur die Plattform kann die Sperre aufheben.
    .message = Nachricht an die Administratoren
    .message-hint = Freiwillig. Nennen Sie den Grund und einen Kontakt. Andere Mitglieder sehen die Nachricht nicht.
    .save = Nachricht speichern
    .resume = Diese Organisation entsperren
    .next = Zur Startseite
    .resumed = Die Organisation wurde inzwischen entsperrt. Fahren Sie nur fort, wenn Sie sie erneut sperren möchten.
    .no-restore = Solange sie gesperrt ist, kann nur die Plattform sie wieder öffnen.
    .no-undo = Solange die Organisation gesperrt ist, können Sie das jedoch nicht rückgängig machen.
archived = geschlossen
below-none = Es gibt noch keine. Legen Sie eine für einen Teil dieser Organisation an, etwa für eine Schule oder eine Abteilung. Wer hier Rechte hat, hat sie auch dort.
below-create = Eine Unterorganisation anlegen
role-reserved = Nur { $reserved_for } kann { $role } vergeben.
role-reserved-for-staff = Nur das Team dieser Plattform kann { $role } vergeben.
reserved-roles = Reservierte Rollen
    .about = Eine reservierte Rolle vergibt hier und in allen Unterorganisationen nur das Team dieser Plattform. Es erhält auch die Anträge dafür. Wer die Rolle hat, behält sie. Einladungen anderer mit dieser Rolle funktionieren nicht mehr, und Gruppen vergeben sie nicht mehr neu.
    .choice = Für das Team reservieren
    .mark = Diese Rolle vergibt nur das Team dieser Plattform.
    .holder = Solange die Person eine reservierte Rolle hat, kann nur ein Administrator dieser Plattform die Mitgliedschaft entsperren oder verlängern.
    .wrong = Wählen Sie höchstens 20 Rollen, die es noch gibt.
    .changed = Jemand anderes hat die Einstellungen inzwischen geändert. Prüfen Sie die Auswahl, und speichern Sie noch einmal.
    .definition = Nur das Team dieser Plattform kann eine reservierte Rolle ändern oder einer anderen Rolle alle ihre Rechte geben.
    .move = Hier oder am Ziel sind Rollen reserviert. Bitten Sie das Team dieser Plattform, die Organisation zu verschieben.
role-through-group = Ihre Rechte hier stammen aus der Gruppe eines Verzeichnisses, daher können Sie sich selbst keine Rolle und keine weiteren Rechte geben. Bitten Sie einen anderen Administrator.

## Requests

default = Standard
requests-waiting = Warten auf Ihre Entscheidung
requests-waiting-none = Kein Antrag wartet auf Ihre Entscheidung.
requests-everywhere = Anträge in allen Ihren Organisationen
requests-own = Ihre Anträge
requests-own-none = Sie haben noch nichts beantragt.
requests-none = Keine Anträge gefunden.
requests-about = Ein Antrag erscheint hier, wenn jemand eine Rolle oder eine Anwendung beantragt oder ein neues Mitglied eine Genehmigung braucht.
requests-own-about = Wenn Sie eine weitere Rolle oder Anwendung brauchen, beantragen Sie Zugang.
reject-reason = Begründung. { $person } wird sie lesen.
reject-button = Jetzt ablehnen
request-undecidable = Zurzeit kann niemand darüber entscheiden. Ein Inhaber der Organisation kann eine weitere Person benennen, die genehmigt.
    .staff = Zurzeit kann niemand darüber entscheiden. Die Betreiber dieser Plattform können jemanden dafür benennen.
request-own-joining = Ihre Mitgliedschaft
request-application-back = Zurück zu { $application }
request-undo-late = Das lässt sich nicht mehr rückgängig machen. Die Person kann erneut einen Antrag stellen.
request-asked-again = Die Person hat inzwischen erneut einen Antrag gestellt. Entscheiden Sie über diesen.
requests-state-waiting = Offen
requests-state-approved = Genehmigt
requests-state-rejected = Abgelehnt
requests-state-withdrawn = Zurückgezogen
requests-state-expired = Abgelaufen
request-asks-role =
    { $person } beantragt { $count ->
        [one] die Rolle
       *[other] die Rollen
    } { $what }
request-asks-application = { $person } beantragt Zugang zu { $what }
request-offered-application = Gewährt auch Zugang zu
request-asks-to-join =
    { $person } möchte mit { $count ->
        [one] der Rolle
       *[other] den Rollen
    } { $what } beitreten
request-mark-overdue = überfällig
request-mark-no-approvers = dort kann niemand entscheiden
request-state-pending = offen
request-state-approved = genehmigt
request-state-rejected = abgelehnt
request-state-withdrawn = zurückgezogen
request-state-expired = abgelaufen
request-due = Läuft ohne Entscheidung ab am
request-decided-by = Entschieden von
request-no-approvers = In der Organisation kann niemand entscheiden. Deshalb liegt der Antrag beim Support dieser Plattform.
request-obstacle-own = Es geht um Ihre eigenen Rechte. Darüber entscheidet jemand anderes.
request-obstacle-involved = Sie sind an diesem Antrag beteiligt. Darüber muss jemand anderes entscheiden.
request-obstacle-permission = Sie können diesen Antrag sehen, aber nicht darüber entscheiden.
request-obstacle-suspended = Die Organisation ist gesperrt. Deshalb kann niemand den Antrag genehmigen.
request-obstacle-archived = Die Organisation ist geschlossen. Deshalb kann niemand entscheiden.
request-dates = Dieser Antrag gilt nur für eine bestimmte Zeit, und die Person ist länger Mitglied. Genehmigen Sie ihn ab seinem Beginn, oder ändern Sie die Mitgliedschaft auf der Seite der Person.
request-too-early = Die Mitgliedschaft beginnt erst später, und eine Verzeichnisgruppe macht die Person schon zum Mitglied. Genehmigen Sie den Antrag ab diesem Zeitpunkt.
request-last-owner = Dieser Antrag ist befristet, und die Mitgliedschaft des letzten Inhabers würde mit ihm enden. Machen Sie zuerst eine andere Person zum Inhaber.
request-no-member = Diese Person ist kein aktives Mitglied der Organisation. Der Antrag kann nicht genehmigt werden.
request-superseded = Diese Person hat Rechte verloren, seit sie den Beitrittslink benutzt hat. Lehnen Sie den Antrag ab, und laden Sie sie bei Bedarf ein.
request-gone = Was diese Person beantragt, gibt es nicht mehr. Sie können den Antrag nur ablehnen.
request-domain = Die Organisation nimmt keine Mitglieder mit Adressen bei { $domain } auf. Sie können den Antrag nur ablehnen.
access-ask = Weitere Rolle oder Anwendung beantragen
access-ask-about = Wer entscheiden kann, bekommt eine E-Mail. Sie bekommen eine, sobald entschieden ist.
access-ask-application = Zugang zu { $application } beantragen
access-ask-unusable = Sie sind in keiner Organisation Mitglied, die diese Anwendung nutzt. Bitten Sie deren Betreiber um eine Einladung.
access-invitation = Nehmen Sie Ihre Einladung an, um mit { $application } fortzufahren
access-invitation-application = Die Einladung gilt für { $application }.
access-ask-hidden = Beantragen Sie den Zugang in der Anwendung
    .about = Mit Ihren Rollen sehen Sie die Rollen und Anwendungen hier nicht. Öffnen Sie die Anwendung, die Sie brauchen, und melden Sie sich an: Dort können Sie den Zugang beantragen.
    .next = Zu Ihren Anträgen
access-ask-what = Was brauchen Sie?
access-ask-about-application = Gewährt Zugang zu dieser Anwendung.
access-ask-nothing = Sie haben hier schon alles, was man beantragen kann, oder Sie haben es schon beantragt.
access-ask-no-organisation = Sie sind noch in keiner Organisation Mitglied.
access-ask-reason = Wofür brauchen Sie das? (optional)
access-ask-reason-hint = Wer entscheidet, liest diesen Text. Höchstens 1000 Zeichen.
access-ask-send = Antrag senden
access-ask-choose = Wählen Sie aus, was Sie brauchen.
access-ask-pending = Das haben Sie schon beantragt. Der Antrag ist noch offen.
access-ask-granted = Das haben Sie schon.
access-ask-member = Nur aktive Mitglieder dieser Organisation können das beantragen.
access-ask-domain = Diese Organisation nimmt keine Mitglieder mit Adressen bei { $domain } auf.

## Applications

application-add = Anwendung hinzufügen
application-people = Personen
applies-below = Gilt auch in allen Unterorganisationen
    .access = Zugang zur Anwendung
    .default = Die Standardrolle gilt auch in allen Unterorganisationen.
    .hint = Wer diese Rolle hat, hat sie auch in jeder Organisation unter der eigenen, die die Anwendung nutzen kann. Das gilt auch für alle, die sie schon haben, und für später angelegte Organisationen.
    .platform = Das Team der Plattform erhält dadurch keinen Zugang zu anderen Organisationen.
    .from-above = Auch Personen übergeordneter Organisationen können hier Zugang haben. Diese Personen werden nicht aufgeführt.
access-offer-expired = Diese Einladung ist abgelaufen. Senden Sie sie erneut, und ändern Sie dann ihre Rollen.
access-give = Zugang gewähren
access-propose = Zugang beantragen
    .role = Rolle beantragen
    .about = Hier muss eine zweite Person neuen Zugängen und Rollen zustimmen. Sie stellen den Antrag, und wer entscheiden kann, bekommt eine E-Mail.
    .one = Eine neue Rolle braucht hier eine Genehmigung. Wählen Sie jeweils eine neue Rolle, und lassen Sie die anderen unverändert.
    .pending = Ein Antrag für diese Anwendung wartet schon auf Genehmigung.
access-unusable = Die Organisation kann diese Anwendung nicht nutzen.
access-no-role = Wählen Sie mindestens eine Rolle, oder entziehen Sie den Zugang.
access-no-member = Nur aktive Mitglieder der Organisation können Zugang bekommen.
access-to-oneself = Sie können sich nicht selbst Zugang gewähren. Beantragen Sie ihn, damit jemand anderes entscheidet.
access-above-ceiling = Diese Rolle kann nur die Organisation vergeben, der die Anwendung gehört.

## The platform

platform = Plattform
users = Personen
staff = Team
service-accounts = Dienstkonten
directories = SSO und LDAP
    .search = Name, Domain oder Issuer
    .all = Alle Verzeichnisse
    .in-conflict = Mit Konflikten
    .secret = Mit zu erneuerndem Secret
    .more = Alle Verzeichnisse mit Konflikten anzeigen
deliveries = E-Mails
sign-ins = Anmeldungen
    .device = Gerät
    .when = Wann
    .about = Wenn Sie eine erfolgreiche Anmeldung nicht kennen, prüfen Sie Ihre Anmeldemethoden, und beenden Sie Ihre anderen Sitzungen. Falls Sie ein Passwort haben, ändern Sie es.
sign-ins-none = Es sind keine Anmeldungen gespeichert.
sign-in-attempts = { $count }-mal
sign-in-outcome = fehlgeschlagen
    .succeeded = Angemeldet
    .application = Bei { $application } angemeldet
    .wrong-password = Falsches Passwort
    .wrong-code = Falscher Code
    .locked-out = Zu viele Versuche
    .suspended = Konto gesperrt
    .not-enrolled = Einladung noch nicht angenommen
    .password-change = Neues Passwort nötig
    .disputed = Adresse umstritten
    .sso-required = SSO nötig
    .sso-refused = SSO abgelehnt
    .no-access = Kein Zugang zu { $application }
sign-in-by-sso = SSO
sign-in-by-social = Verbundenes Konto
sign-in-by-password = Passwort
sign-in-by-reset-link = Link für ein neues Passwort
sign-in-by-passkey = Passkey
sign-in-by-app = Authenticator-App
sign-in-by-email = Code per E-Mail
sign-in-by-sms = Code per SMS
sign-in-by-recovery-code = Notfallcode
user-phone = Telefonnummer
problem-address-suppressed = Es wurde nichts gesendet, weil diese Adresse keine E-Mails erhält. Korrigieren Sie sie, oder lassen Sie E-Mails wieder erlauben. Der bisherige Link bleibt unverändert.
renew-suppressed = Wir können Ihnen keinen neuen Link senden
    .about = Ihre Adresse erhält keine E-Mails von uns. Bitten Sie die Person um Hilfe, die Sie eingeladen hat.
refusal-approval = Ihr Antrag bei { $organisation } wartet auf Genehmigung. Nach der Entscheidung erhalten Sie eine E-Mail.
refusal-not-approved = Ihr Beitritt zu { $organisation } wurde nicht genehmigt. Ein Administrator dort kann Sie erneut einladen.
refusal-later = Ihre Mitgliedschaft bei { $organisation } beginnt am { $date }. Versuchen Sie es dann erneut.
refusal-suspended = Ihre Mitgliedschaft bei { $organisation } ist gesperrt. Ein Administrator dort kann sie entsperren.
refusal-ended = Ihre Mitgliedschaft bei { $organisation } endete am { $date }. Ein Administrator dort kann Sie erneut einladen.
refusal-archived = { $organisation } ist geschlossen. Nur die Administratoren können das ändern.
refusal-organisation-suspended = { $organisation } ist gesperrt. Ihre Rollen bleiben erhalten. Die Administratoren dort können mehr erfahren.
refusal-open-console = { $organisation } verwalten
refusal-no-group = Ihr Arbeitskonto ist in keiner Gruppe, die Zugang gewährt. Bitten Sie Ihre IT-Abteilung, Sie aufzunehmen.
refusal-not-booked = { $organisation } hat diese Anwendung nicht gebucht. Wenden Sie sich dort an einen Administrator.
refusal-declined = Sie haben die Einladung zu { $organisation } abgelehnt. Ein Administrator dort kann Sie erneut einladen.
refusal-invitation = Ihre Einladung zu { $organisation } gilt nicht mehr. Bitten Sie dort einen Administrator um eine neue.
account-new = Dienstkonto anlegen
directory-new = Verzeichnis verbinden
directory-secret = Neues Secret eingeben
    .refused = { $directory } lehnt das Client-Secret ab, daher schlagen Anmeldungen fehl.
    .refused-mark = Secret abgelehnt
    .expiring = Das Client-Secret für { $directory } muss erneuert werden.
    .expiring-mark = Secret zu erneuern
    .date = Ablaufdatum:
    .about = Erstellen Sie beim Identitätsanbieter ein neues Secret, und speichern Sie es mit seinem Ablaufdatum.
    .more = Alle Verzeichnisse mit zu erneuerndem Secret anzeigen
directory-check = Verzeichnis testen
    .good = Funktioniert
    .bad = Fehlgeschlagen
    .warning = Warnung
directory-trial = Testanmeldung bei { $directory }
    .why = Erst eine echte Anmeldung zeigt, dass das Verzeichnis funktioniert.
    .about = Eine Testanmeldung meldet hier niemanden an und ändert kein Konto.
    .button = Mit Testanmeldung abschließen
    .claims = Claims
    .back = Zurück zu den Einstellungen
problem-directory-is-draft = Dieses Verzeichnis ist ein Entwurf. Aktivieren Sie es zuerst auf seiner Seite.
social-providers = Anmeldedienste
    .about = Eingeladene können ohne Passwort mit einem Konto beitreten, das sie schon haben. Für die Domains eines Verzeichnisses gilt das nicht.
    .add = { $provider } hinzufügen
    .other = Anderen Dienst hinzufügen
social-delete = Diesen Dienst löschen
    .about = Seine Personen werden getrennt und abgemeldet, und erhalten dazu eine E-Mail. Wer sich nicht anders anmelden kann, setzt das Passwort zurück. Erneutes Hinzufügen des Dienstes verbindet sie nicht wieder.
    .button = Dienst endgültig löschen
    .done = Der Dienst wurde gelöscht.

## Invitations of an organisation

cancel = Abbrechen
clipboard-copy = Kopieren
clipboard-copied = Kopiert
invite-people = Personen einladen
allow = E-Mails wieder erlauben
allow-kept = Die Person hat unsere E-Mails abgelehnt, oder die Adresse ist gesperrt. Das können nur die Person selbst oder die Betreiber dieser Plattform ändern.
allow-too-often = E-Mails an diese Adresse wurden in den letzten 24 Stunden schon einmal wieder erlaubt. Versuchen Sie es morgen erneut.
allow-own = Wir senden Ihnen keine E-Mails, weil eine zurückkam oder als Spam gemeldet wurde.
allow-own-reminders = Wir senden Ihnen keine Erinnerungen, weil Sie darum gebeten haben.
invitation-changed = Jemand anderes hat diese Einladung gerade geändert. Sehen Sie sie noch einmal an, und speichern Sie dann.
invitation-wrong-begin = Geben Sie ein Datum in der Zukunft ein, zum Beispiel 2027-01-31.
invitation-wrong-end = Geben Sie ein Datum in der Zukunft ein, nach dem ersten Tag.
invitation-wrong-life = Geben Sie ein Datum in den nächsten 90 Tagen ein.

## The status page

status = Status
    .checked = Geprüft um { $time }
    .refresh = Aktualisieren
    .sent = Die letzte E-Mail wurde { $when } gesendet.
    .hours = Pro Stunde, letzte 24 Stunden
    .hour = Stunde
    .now = Jetzt
    .quiet = Keine in den letzten 24 Stunden.
    .missing = Der Dienst mit diesen Daten antwortet nicht.

## Provisioning (SCIM)

mass-removal = Viele Zugänge durch { $directory } entzogen
    .when = Zuletzt geschah das { $when }.
    .about = Falls das ein Versehen ist, korrigieren Sie Benutzer und Gruppen beim Identitätsanbieter. Dieser Hinweis bleibt einen Tag stehen, auch nach einer Korrektur.
    .undo = Auch eine Zuordnung wurde geändert. Das kann der Inhaber der Plattform rückgängig machen.
    .next = Änderungen prüfen
mass-removal-people = { $count } Personen haben innerhalb einer Stunde Zugang verloren.
ownerless = { $organisation } hat keinen Inhaber
    .when = Ein Verzeichnis hat { $when } den letzten Inhaber entfernt.
    .about = Ein Inhaber der Plattform kann einem Mitglied diese Rolle geben oder einen neuen Inhaber einladen.
    .next = Inhaber bestimmen
origins = Rollen aus Gruppen
    .about = Diese Rollen und ihre Mitgliedschaft lassen sich hier nicht entfernen. Ändern Sie die Mitglieder der Gruppe beim Identitätsanbieter. Was eine Gruppe vergibt, kann der Inhaber der Plattform ändern.
    .mark = Aus einer Gruppe
    .direct = Auch direkt vergeben, daher bleibt sie nach dem Verlassen der Gruppe. Bis dahin lässt sie sich nicht entfernen.
    .ending = Keine Gruppe vergibt sie mehr, daher wird sie gerade entfernt
    .open = Zuordnungen öffnen
origin =
    { $count ->
        [one] Aus der Gruppe { $groups } des Verzeichnisses { $directory }
       *[other] Aus den Gruppen { $groups } des Verzeichnisses { $directory }
    }
problem-role-from-group = Eine Verzeichnisgruppe vergibt hier eine Rolle. Diese Rolle und ihre Mitgliedschaft lassen sich daher nicht entfernen oder befristen. Ändern Sie die Gruppe beim Identitätsanbieter, oder bitten Sie den Inhaber der Plattform, ihre Zuordnung zu ändern. Die Mitgliedschaft lässt sich weiterhin sperren.
problem-deactivated-by-directory = Das Verzeichnis hat dieses Konto deaktiviert. Reaktivieren Sie die Person beim Identitätsanbieter.
problem-provisioned-by-directory = Ein Verzeichnis verwaltet dieses Konto. Seine E-Mail-Adresse lässt sich nur beim Identitätsanbieter ändern, und löschen kann es nur, wer diese Plattform betreibt.
account-provisioned = Das Verzeichnis Ihrer Organisation verwaltet Ihr Konto, daher können Sie Ihre E-Mail-Adresse hier nicht ändern. Wenden Sie sich an Ihre IT-Abteilung.
    .erase = Das Verzeichnis Ihrer Organisation verwaltet Ihr Konto, daher können Sie es nicht selbst löschen. Wenden Sie sich an Ihre IT-Abteilung oder an das Team der Plattform.
problem-group-mapping-not-found = Diese Zuordnung gibt es nicht oder nicht mehr.

## Conflicts of a directory

conflicts = Konflikte
    .about = Usher kann nicht erkennen, ob diese Konten den Personen des Verzeichnisses gehören. Bis ein Konflikt gelöst ist, kann die Person ausgesperrt sein.
    .none = Es gibt keinen offenen Konflikt.
    .open = { $directory } hat offene Konflikte
    .risk = Bis Sie sie lösen, können Personen ausgesperrt sein und Ausgeschiedene ihren Zugang behalten.
    .all = Alle Konflikte anzeigen
    .person = Person im Verzeichnis
    .account = Fragliches Konto
    .own-account = Anderes Konto der Person
    .recorded = Adresse des Kontos im Verzeichnis
    .signed-in = Zuletzt { $when } angemeldet
    .no-sign-in = Keine Anmeldung verzeichnet
    .sso = Letzte abgelehnte Anmeldung
    .scim = Zuletzt festgestellt
    .effects = Das geschieht
    .final = Das lässt sich nicht rückgängig machen.
    .outdated = Nichts wurde geändert: Der Konflikt ist schon gelöst oder hat jetzt eine andere Ursache. Dies ist die aktuelle Liste.

## Access reviews

reviews = Zugangsprüfungen
    .none = Es gibt noch keine Zugangsprüfungen.
review = Prüfung der Mitglieder
    .application = Prüfung des Zugangs zu { $application }
    .about = Wählen Sie „Entfernen“ für alle, die nicht mehr Mitglied sein sollen. Beim Speichern verlieren sie hier alle Rechte, und Einladungen an sie werden widerrufen. Das lässt sich einen Tag lang rückgängig machen.
    .about-application = Wählen Sie „Entfernen“ für alle, die diese Anwendung nicht mehr brauchen. Beim Speichern verlieren sie diesen Zugang und bleiben Mitglied.
    .done = Auf dieser Seite wartet niemand auf Ihre Entscheidung.
    .above = Mitglieder, über die hier niemand entscheiden konnte, prüft stattdessen die übergeordnete Organisation.
    .open-above = Liste der übergeordneten Organisation öffnen
    .own = Eigene Mitglieder prüfen
    .progress = Fortschritt
    .started = Begonnen
    .below = mit Unterorganisationen
    .filling = Wird vorbereitet
    .open = Offen
    .overdue = Überfällig
    .closing = Wird abgeschlossen
    .closed = Abgeschlossen
    .direct = Direkt vergeben
    .service-account = Dienstkonto
    .unnamed = Name nicht verfügbar
    .changed = Diese Prüfung wurde inzwischen geändert. Es wurde nichts gespeichert. Versuchen Sie es erneut. Wurde sie wiederholt, öffnen Sie die neue unter „Zugangsprüfungen“.
    .not-open = Diese Prüfung ist nicht offen. Es wurde nichts geändert.
    .sent-before = Dieses Formular wurde schon mit anderen Werten gesendet. Prüfen Sie die Seite, und senden Sie es erneut.
review-overdue = Eine Zugangsprüfung ist überfällig
review-waiting =
    { $count ->
        [one] Ein Mitglied wartet auf Ihre Prüfung
       *[other] { $count } Mitglieder warten auf Ihre Prüfung
    }
review-due = Frist
    .extend = Verlängern
    .wrong = Wählen Sie einen Tag in den nächsten zwölf Monaten. Eine Verlängerung muss nach der bisherigen Frist liegen.

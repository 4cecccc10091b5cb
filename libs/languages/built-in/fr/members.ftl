## Every page

error = Erreur
bar = Menu
bar-close = Fermer le menu
bar-people = Personnes et organisations
bar-team = Équipe de la plateforme
bar-connections = Intégrations
bar-operations = Exploitation
bar-main = Navigation principale
organisations-switch = Changer d’organisation
danger-zone = Zone sensible
import = Importer
skip = Aller au contenu
search-all = Rechercher des personnes, organisations et applications
search-pages = Pages
search-none = Aucun résultat.
search-about = Saisissez le début d’un nom, ou une adresse e-mail jusqu’au @.
search-none-about = Saisissez le début d’un nom, ou une adresse e-mail jusqu’au @. Les personnes parties figurent dans le journal d’audit de leur organisation.
search-more = Il y a d’autres résultats. Précisez le nom.
search-accounts = Rechercher dans tous les comptes de la plateforme
organisations = Organisations
organisations-all = Toutes les organisations
organisations-new = Nouvelle organisation
organisations-new-below = Nouvelle organisation dans { $organisation }
problem-title = Il y a un problème
your-address = E-mail
password = Mot de passe
password-again = Confirmez le mot de passe
password-show = Afficher
password-hide = Masquer
password-hint = De 15 à 128 caractères. Utilisez plusieurs mots faciles à retenir.
organisation = Organisation
application = Application
address = E-mail
roles =
    { $count ->
        [one] Rôle
       *[other] Rôles
    }

## Errors of several forms

enter-address = Saisissez votre adresse e-mail.
wrong-address = Saisissez une adresse e-mail, par exemple ada@example.com.
enter-password = Saisissez votre mot de passe.
choose-password = Choisissez un mot de passe.
password-short = Choisissez un mot de passe d’au moins 15 caractères.
password-long = Choisissez un mot de passe de 128 caractères au maximum.
password-unchanged = Choisissez un mot de passe différent de l’ancien.
password-weak = Choisissez un autre mot de passe : celui-ci est facile à deviner.
password-differs = Saisissez deux fois le même mot de passe.
too-many-attempts = Trop de tentatives. Réessayez dans { $wait }.
wait-seconds =
    { $count ->
        [one] { $count } seconde
       *[other] { $count } secondes
    }
wait-minutes =
    { $count ->
        [one] { $count } minute
       *[other] { $count } minutes
    }

## Problems

failure-home = Aller à l’accueil
failure-sign-in = Se connecter avec un autre compte
failure-not-found = Cette page n’existe pas
failure-busy = Réessayez dans un instant
failure-slow = L’opération a pris trop de temps
failure-refused = Cela n’a pas fonctionné
failure-internal = Une erreur s’est produite
problem-path-unknown = Vérifiez que l’adresse dans votre navigateur ne contient pas de faute de frappe.
problem-internal = Une erreur s’est produite de notre côté. Réessayez plus tard.
problem-overloaded = Le site est très sollicité. Réessayez dans quelques secondes.
problem-unavailable = Une partie du site ne répond pas pour le moment. Réessayez dans quelques secondes.
problem-deadline-exceeded = L’opération a pris trop de temps. Vérifiez si elle a abouti avant de réessayer.
problem-form-foreign = Ce formulaire a été envoyé depuis un autre site. Ouvrez la page sur ce site pour le remplir.
problem-body-too-large = Le formulaire est trop volumineux. Raccourcissez le texte et renvoyez-le.
problem-body-malformed = Impossible de lire le formulaire. Rouvrez la page et remplissez-le à nouveau.
problem-not-found = Cet élément n’existe pas, ou vous n’avez pas le droit de le voir.
problem-unseen = Cet élément n’existe pas, ou vous n’avez pas le droit de le voir. Si votre adhésion n’a pas commencé ou est suspendue, la page d’accueil l’indique.
problem-invalid-argument = Un élément de ce lien ou de ce formulaire n’est pas valide. Rouvrez la page et réessayez.
problem-directory-off = La plateforme a désactivé cette connexion par compte professionnel (SSO). Adressez-vous à votre administrateur.
problem-account-managed-by-root = Un compte ne peut pas à la fois avoir un rôle sur la plateforme et être géré par l’authentification unique d’un client. Utilisez une adresse distincte pour chacun.
problem-organisation-suspended = Cette organisation est suspendue. Cette action est impossible tant que la plateforme ne l’a pas réactivée.
problem-organisation-archived = Cette organisation est fermée. Rouvrez-la d’abord dans ses paramètres.
problem-forbidden = Vous n’avez pas le droit d’effectuer cette action ici.
problem-other = { $detail }
problem-too-many-attempts = Trop de tentatives. Réessayez plus tard.

## Start page

home-title = Accueil
home-unchecked = Vos organisations n’ont pas toutes été vérifiées. Ouvrez-en une pour voir ce qui y est à traiter.
home-platform = Gérer la plateforme
home-invitations = Vos invitations
home-requests = Demandes que vous pouvez traiter
home-requests-all = Toutes les demandes
home-none = Vous n’appartenez encore à aucune organisation. Si vous avez reçu une invitation, ouvrez le lien de l’e-mail.
home-waiting = Adhésions inutilisables pour le moment
home-approval = Nous vous communiquerons la décision par e-mail. Si elle tarde, contactez { $person }, qui vous a envoyé l’invitation.
home-suspended = Un administrateur de cette organisation peut réactiver votre adhésion.
home-later = Vous n’avez rien à faire. Un administrateur de cette organisation peut modifier la date.
home-invitation =
    { $count ->
        [one] Le rôle
       *[other] Les rôles
    } <strong>{ $roles }</strong> chez <strong>{ $organisation }</strong>
accept = Accepter
home-mailbox = Les e-mails restent sur cette machine. <a href="/mailbox">Lisez-les dans la boîte de réception</a>. Pour en envoyer réellement, démarrez Usher avec le paramètre <code>USHER_SMTP_URL</code>.
sign-out = Se déconnecter

## Sign-in

sign-in = Se connecter
sign-in-wrong = L’adresse ou le mot de passe est incorrect. Réessayez.
sign-in-password = Se connecter avec un mot de passe
sign-in-directory = Se connecter par SSO
sign-in-own-directory = Se connecter avec { $directory }
    .or = Ou utilisez votre propre mot de passe ici :
directory-none = Cette adresse e-mail ne permet pas la connexion avec un compte professionnel (SSO). Connectez-vous avec un mot de passe.
directory-away = Le service de connexion de votre organisation ne répond pas. Réessayez dans quelques minutes.
directory-required = Un mot de passe ou une clé d’accès ne suffit pas pour ce compte. Connectez-vous avec votre compte professionnel (SSO). Si vous n’en avez plus, choisissez « J’ai oublié mon mot de passe ».
directory-sign-in-again = Pour votre sécurité, déconnectez-vous et reconnectez-vous. Recommencez ensuite dans les cinq minutes.
directory-only = Cette organisation n’admet que les personnes qui se connectent avec un compte professionnel. Les adresses du domaine { $domain } n’en ont pas ici.
directory-account-unchanged = Votre compte n’a pas été modifié
directory-loop = La connexion n’a pas pu aboutir
    .about = Elle a été lancée trop souvent. Attendez une minute. Si cette page revient, demandez aux responsables de votre service de connexion de vérifier qu’il répond avec le RelayState SAML.
    .next = Aller à la connexion
directory-inactive = Ce mode de connexion n’est pas actif
    .about = Sa configuration n’est pas terminée, ou il a été supprimé. Un administrateur peut tester un brouillon sur la page de l’annuaire.
    .next = Aller à la connexion
directory-over = Cette connexion a expiré
    .about = Elle a pris plus de 15 minutes, était déjà terminée ou a commencé dans un autre navigateur.
    .next = Se reconnecter
cookies-blocked = Votre navigateur bloque les cookies
    .about = La connexion nécessite des cookies. Autorisez-les pour ce site dans les paramètres de votre navigateur, ou utilisez un autre navigateur.
    .next = Réessayer
directory-no-cookie = Veuillez vous reconnecter
    .about = Cette connexion a pris plus de 15 minutes ou a commencé dans un autre navigateur. Si vous avez reçu une invitation, rouvrez le lien de l’e-mail. Si cette page réapparaît, votre navigateur bloque les cookies : autorisez-les pour ce site.
    .next = Se reconnecter
social-continue = Continuer avec { $provider }
social-sign-in = Se connecter avec { $provider }
social-accepts = Vous acceptez ainsi l’invitation. Vous pouvez aussi choisir une autre méthode ci-dessous.
social-connect = Associer { $provider }
social-disconnect = Dissocier
    .named = Dissocier { $provider }
    .gone = Ce compte est déjà dissocié.
social-confirm = Utiliser ce compte ?
    .here = Votre adresse ici
    .there = Adresse chez { $provider }
    .no-address = Non communiquée
    .about = Ne continuez que si ce compte { $provider } vous appartient, car il permettra de se connecter en votre nom. Votre adresse ici reste la même.
    .button = Oui, utiliser ce compte
social-gone = Cette méthode de connexion n’est plus proposée. Choisissez-en une autre.
social-unavailable = Cette méthode de connexion est momentanément indisponible. Réessayez dans quelques minutes ou choisissez-en une autre.
social-invalid = La réponse envoyée par { $provider } n’a pas pu être acceptée. Réessayez ou choisissez une autre méthode de connexion.
social-cancelled = La connexion avec { $provider } a été annulée, ou votre établissement ou employeur ne l’autorise pas. Réessayez ou choisissez une autre méthode de connexion.
social-not-recent = L’application exige une connexion récente, mais { $provider } n’en a confirmé aucune. Déconnectez-vous de ce service et réessayez, ou choisissez une autre méthode.
social-unknown = Ce compte { $provider } n’est associé à aucun compte ici.
    .advice = Si c’est votre première visite, ouvrez le lien de votre invitation. Si vous avez un compte, connectez-vous autrement, puis associez { $provider } sur la page de votre compte. Si vous n’avez pas d’autre moyen, choisissez « J’ai oublié mon mot de passe ».
social-already-linked = Ce compte { $provider } est déjà associé à un compte ici, ou vous en avez associé un autre. Choisissez un autre compte ou une autre méthode de connexion.
social-unusable = Votre compte ne permet pas la connexion avec { $provider } pour le moment. Contactez les responsables de cette plateforme.
social-sso-required = Votre adresse utilise le service de connexion de votre organisation. Saisissez-la sur la page de connexion. Si vous n’avez pas de compte auprès de ce service, choisissez « Se connecter avec un mot de passe », puis « J’ai oublié mon mot de passe ».
social-enrolled = Vous avez déjà un compte
    .about = Rien n’y a été associé. Connectez-vous avec la méthode choisie lors de votre inscription.
    .next = Se connecter
directory-kept = Votre session est de nouveau ouverte
    .about = Votre texte a été conservé. Vous pouvez le vérifier à la page suivante.
directory-failed = La connexion a échoué
    .unavailable = { $directory } ne répond pas. Réessayez dans quelques minutes.
    .invalid = La réponse envoyée par { $directory } n’a pas pu être acceptée. Réessayez. Si le problème persiste, prévenez les responsables de cette plateforme, qui peuvent en voir la cause.
    .denied = La connexion à { $directory } a été annulée, ou vous n’avez pas le droit de l’utiliser ici.
    .not-recent = L’application exige une connexion récente, mais { $directory } n’en a confirmé aucune. Prévenez les responsables de l’application.
    .unverified = { $directory } n’a pas confirmé que votre adresse e-mail vous appartient.
    .connect = Si vous avez reçu une invitation, ouvrez son lien. Si vous avez un compte ici, connectez-vous avec son mot de passe, puis associez-le sur la page de votre compte.
    .no-account = { $directory } vous connaît, mais vous n’avez pas de compte ici. Demandez une invitation.
    .reused = Le compte qui porte votre adresse ici appartient peut-être à quelqu’un d’autre : un administrateur doit donc décider. Le propriétaire de la plateforme voit maintenant ce conflit dans la liste pour { $directory }. Demandez-lui de le résoudre, puis reconnectez-vous.
    .other-address = Votre session { $directory } utilise { $actual }, mais il faut ici { $expected }. S’il s’agit d’un autre compte, fermez cette session et recommencez.
    .invite-again = Si les deux adresses vous appartiennent, demandez à la personne qui vous a envoyé l’invitation de l’adresser à { $actual }.
    .resend = Si l’adresse invitée est la vôtre, elle a peut-être appartenu à quelqu’un d’autre. Demandez à la personne qui vous a envoyé l’invitation de la renvoyer.
    .change-address = Si les deux adresses vous appartiennent, remplacez d’abord l’adresse de votre compte ici par { $actual }.
    .no-address = { $directory } n’a pas transmis votre adresse e-mail, mais il faut ici { $expected }. Prévenez les responsables de cette plateforme.
    .other-person = Le compte requis ici appartient à un autre utilisateur de { $directory }. Si vous en avez plusieurs, fermez cette session et recommencez.
    .domain-removed = { $directory } ne gère plus l’adresse de votre compte ici. Recommencez avec cette adresse. Si le problème persiste, contactez les responsables de cette plateforme.
    .unusable = Votre compte ici est suspendu ou bloqué. Contactez les responsables de cette plateforme.
sign-in-suspended = Votre compte est suspendu. Pour obtenir de l’aide, contactez { $contact }.
sign-in-operators = les responsables de cette plateforme
sign-in-to-confirm = Pour confirmer votre nouvelle adresse, connectez-vous avec l’adresse actuelle. La nouvelle ne fonctionnera qu’ensuite.
password-saved = Votre nouveau mot de passe est enregistré
password-saved-about = Votre session est ouverte ici. Ouvrez { $application } pour continuer.
password-saved-next = Accéder à { $application }
sign-in-busy = Beaucoup de personnes se connectent en ce moment. Réessayez dans { $wait }.
sign-in-new-password = Vous devez choisir un nouveau mot de passe. Nous vous avons envoyé un lien par e-mail.
sign-in-disputed = Personne ne peut se connecter à ce compte pour le moment, car quelqu’un l’a revendiqué depuis son ancienne adresse. Lisez l’e-mail que nous vous avons envoyé à ce sujet.
sign-in-disputed-help = { sign-in-disputed } Pour obtenir de l’aide, contactez { $contact }.
help-contact = Pour obtenir de l’aide, contactez { $contact }.
sign-in-kept = Votre session a été fermée. Reconnectez-vous pour revenir à votre formulaire. Votre saisie a été conservée.
signed-in-as = Vous utilisez le compte <strong>{ $person }</strong>.
signed-in-other = Ou connectez-vous avec un autre compte
sign-in-forgotten = J’ai oublié mon mot de passe
sign-in-for = Connectez-vous pour accéder à <strong>{ $application }</strong>.
sign-in-again = Veuillez vous reconnecter pour confirmer votre identité.

## Signing in to an application

openid-go-on = Continuer
openid-back = Retour à { $application }
openid-access = Vous n’avez pas encore accès à { $application }
openid-access-withdrawn = Vous ne pouvez pas utiliser { $application } pour le moment
openid-access-about = Une personne de votre organisation doit vous accorder l’accès. Demandez-le ici.
openid-access-ask = Demander l’accès
openid-self-grant = M’accorder l’accès
openid-self-grant-about = Vous gérez les applications ici : aucune demande n’est nécessaire.
openid-other-account = Se connecter avec un autre compte
openid-organisation = Choisissez une organisation
    .more = La liste est trop longue pour être affichée en entier. Utilisez la recherche pour trouver les autres.
    .none = Aucune de vos organisations ne correspond. Essayez le début d’un mot de son nom.
openid-organisation-about = Vous pouvez utiliser { $application } pour plusieurs organisations. Pour laquelle en avez-vous besoin maintenant ?
openid-confirm = Se connecter à { $application } ?
openid-confirm-about = L’application saura qui vous êtes : votre nom, votre adresse et ce que vous pouvez y faire.
openid-confirm-id = L’application connaîtra l’identifiant de votre compte et ce que vous pouvez y faire.
openid-confirm-api = Elle peut inviter et gérer des personnes ici en votre nom, dans la limite de vos propres droits.
openid-confirm-manage = Elle peut gérer des personnes en votre nom, dans la limite de vos propres droits.
    .title = Autoriser { $application } à gérer votre équipe ?
    .where = Cela vaut dans chaque organisation pour laquelle vous vous connectez et toutes ses sous-organisations.
    .what = Elle peut lister, inviter, modifier, suspendre et retirer des personnes, attribuer ses propres rôles et statuer sur les demandes.
    .roles = Vous confirmez ici les rôles comme Administrateur.
openid-confirm-apis = Elle peut utiliser { $apis } en votre nom, dans la limite de vos propres droits.
openid-confirm-permissions = Elle peut utiliser { $apis } en votre nom avec ces autorisations, dans la mesure où vous les détenez :
openid-confirm-host = Vous allez continuer vers { $host }.
openid-confirm-device = Vous allez continuer vers un programme de cet appareil ({ $host }). Ne continuez que si vous venez d’y lancer cette connexion.
openid-confirm-offline = Elle peut rester connectée à votre compte en votre absence.
confirm-role = Confirmer un rôle
    .grant = { $application } vous demande d’attribuer à ce membre un nouveau rôle dans Usher.
    .propose = { $application } vous demande de proposer pour ce membre un nouveau rôle dans Usher. Une autre personne doit l’approuver.
    .resume = { $application } vous demande de réactiver cette adhésion, avec ses rôles et ses accès à toutes les applications.
    .invite = { $application } vous demande d’inviter cette personne avec un rôle dans Usher.
    .offer = { $application } vous demande d’ajouter à cette invitation un rôle dans Usher.
    .resend = { $application } vous demande de renvoyer l’invitation avec ces rôles.
    .approve = { $application } vous demande d’approuver la demande portant sur ces rôles.
    .person = Personne
    .service-account = Compte de service
    .roles = Rôles
    .attributes = Attributs
    .new = Nouveau rôle
    .warning = Ne confirmez que si vous venez de le demander et savez qui reçoit le rôle. Les rôles dans Usher s’appliquent aussi dans toutes les sous-organisations.
    .confirm = Confirmer
    .out-of-reach = L’application ne peut pas gérer cette organisation pour vous. Retournez-y et reconnectez-vous.
    .gone = Ce membre, cette invitation ou cette demande n’existe pas dans cette organisation. Revenez en arrière et refaites votre choix.
    .impossible = Vous ne pouvez pas faire cette modification pour cette personne. Revenez en arrière ou contactez un propriétaire de l’organisation.
    .unknown-role = Ce rôle n’existe pas dans cette organisation. Revenez en arrière et refaites votre choix.
    .changed = Quelqu’un vient de modifier ces informations. Vérifiez-les et confirmez à nouveau.
    .malformed = Le lien doit contenir exactement un paramètre user_id, email, invitation_id ou access_request_id valide, et un rôle ou une action qui lui correspond. Aucun paramètre ne peut figurer deux fois.
    .address = Cette organisation n’accepte pas cette adresse e-mail. Revenez en arrière et choisissez-en une autre.
openid-sign-out = Voulez-vous vous déconnecter ?
openid-sign-out-from = Vous arrivez ici depuis { $application }.
openid-sign-out-about = Votre session sera fermée ici. D’autres applications peuvent rester ouvertes jusqu’à ce que vous vous en déconnectiez.
openid-signed-out = Votre session est fermée
    .about = Vous pouvez fermer cette page.
    .next = Se reconnecter
openid-mistake = Il y a un problème avec l’application
openid-mistake-about = Elle a envoyé une requête incorrecte, qui vous empêche de continuer. Veuillez transmettre ce message aux responsables de l’application.
openid-mistake-mend = Pour les responsables de l’application
openid-missing = Le paramètre { $parameter } est manquant. Ajoutez-le à la requête.
openid-unregistered = Ce programme n’est pas enregistré ici
    .about = Un assistant ou un autre programme veut vous connecter. Demandez au propriétaire de cette plateforme de l’enregistrer, et envoyez-lui son ID client :
openid-client-unknown = Aucune application n’a l’ID client de la requête. Copiez l’ID client depuis les paramètres de l’application.
openid-redirect-unknown = La valeur redirect_uri de la requête ne figure pas parmi les adresses des paramètres de l’application. Ajoutez-la exactement telle qu’elle apparaît ici, ou corrigez la requête.
openid-logout-unknown = La valeur post_logout_redirect_uri de la requête ne figure pas parmi les adresses des paramètres de l’application. Ajoutez-la exactement telle qu’elle apparaît ici, ou corrigez la requête.
openid-hint-wrong = La valeur id_token_hint de la requête n’est pas un jeton d’identité que l’application a obtenu ici.

## Signing in with a program

device-code = Saisissez le code
device-code-about = Un programme, comme la ligne de commande d’Usher, affiche un code quand vous l’utilisez pour vous connecter.
device-code-field = Code
device-code-hint = Huit lettres, par exemple BCDF-GHJK.
device-code-wrong = Ce code est incorrect ou a expiré. Vérifiez-le ou demandez-en un nouveau au programme.
device-approve = Voulez-vous vous connecter avec ce programme ?
device-approve-about = Le programme pourra alors faire tout ce que vous avez le droit de faire.
device-approve-warning = N’approuvez que si vous venez de lancer vous-même le programme et qu’il affiche le même code.
device-program = Programme
device-network = Adresse réseau
device-started = Début
device-approved = Le programme est connecté
    .about = Retournez-y : il continuera dans quelques secondes. Vous pouvez le déconnecter sur la page de votre compte.
    .next = Accéder à votre compte
device-denied = Le programme n’est pas connecté
    .about = Si vous ne l’avez pas lancé, quelqu’un a peut-être tenté d’utiliser votre compte. Ne saisissez jamais un code fourni par une autre personne.
    .next = Aller à l’accueil

## A forgotten password

forgotten-title = Mot de passe oublié
forgotten-about = Saisissez l’adresse de votre compte. Vous recevrez par e-mail un lien pour choisir un nouveau mot de passe.
forgotten-send = Envoyer le lien
forgotten-back = Retour à la connexion
forgotten-sent-title = Consultez vos e-mails
forgotten-sent = S’il existe un compte à l’adresse <strong>{ $email }</strong>, un e-mail contenant un lien est en route. Le lien est valable une heure.
forgotten-sent-help = Pas d’e-mail ? Regardez dans vos courriers indésirables et vérifiez l’adresse. Si vous avez une invitation mais pas encore de mot de passe, vous recevrez à nouveau le lien de l’invitation.
forgotten-directory = Si vous vous connectez avec { $directory }, vous ne recevrez pas d’e-mail. Demandez un nouveau mot de passe à ce service. Si vous avez un mot de passe ici, l’e-mail peut vous indiquer quoi faire au lieu de contenir un lien.
new-password-title = Choisissez un nouveau mot de passe
new-password-about = Toutes vos autres sessions seront fermées.
new-password-disconnects = Un nouveau mot de passe dissocie { $providers } de votre compte. Si vous voulez seulement vous connecter, vous n’avez pas besoin de mot de passe :
new-password-save = Enregistrer et se connecter
link-invalid = Ce lien n’est pas valide
    .why = Il a peut-être été tronqué lors de la copie.
link-expired = Ce lien a expiré
    .why = Pour votre sécurité, sa durée de validité est limitée.
link-used = Ce lien ne fonctionne plus
    .why = Il ne fonctionne qu’une fois. Une modification de votre compte peut aussi l’invalider.
link-again = Demander un nouveau lien
sign-up = Créer un compte
sign-up-question = Première visite ?
sign-up-about = Pour utiliser { $application }, saisissez votre adresse e-mail. Nous vous enverrons un lien pour créer votre compte.
sign-up-send = M’envoyer le lien
sign-up-sent = Un e-mail est en route vers <strong>{ $email }</strong>. Il vous indique la marche à suivre.
sign-up-sent-help = Pas d’e-mail ? Regardez dans vos courriers indésirables et vérifiez l’adresse.
sign-up-last-step = Saisissez votre nom et choisissez un mot de passe. Vous pourrez ensuite utiliser { $application }.
sign-up-save = Créer mon compte
sign-up-done = Vous avez déjà un compte
    .about = Connectez-vous avec votre adresse e-mail et votre mot de passe.
    .next = Se connecter
sign-up-closed = Il n’est plus possible de créer un compte ici
    .why = L’application n’accepte plus d’inscriptions. Demandez une invitation à ses responsables.

## Invitation

join-title = Rejoindre { $organisation }
join-offer =
    <strong>{ $inviter }</strong> invite { $email }, avec { $count ->
        [one] le rôle
       *[other] les rôles
    } <strong>{ $roles }</strong>.
join-offer-organisation =
    <strong>{ $inviter }</strong> invite { $email }, avec { $count ->
        [one] le rôle
       *[other] les rôles
    } <strong>{ $roles }</strong> dans l’organisation.
join-access =
    Dans l’application <strong>{ $application }</strong>, vous aurez { $count ->
        [one] le rôle
       *[other] les rôles
    } <strong>{ $roles }</strong>.
join-continue = Continuer avec le compte { $person }
join-stay = Rester sur le compte { $person }
term-approval = Une fois l’invitation acceptée, une personne de l’organisation devra approuver votre adhésion.
term-below = Un rôle dans l’application vous donne aussi accès dans toutes les sous-organisations.
term-from = Votre adhésion commence le { $date }.
term-until = Votre adhésion prend fin le { $date }.
join-sign-in = Pour devenir membre, connectez-vous.
join-directory = Se connecter avec { $directory } et accepter
join-managed = Votre compte est géré par { $directory }. Ses administrateurs peuvent se connecter en votre nom et suspendre le compte, ici aussi.
join-directory-password = Utiliser plutôt un mot de passe
join-directory-required = Un mot de passe ne suffit pas pour ce compte. Connectez-vous avec votre compte professionnel.
join-not-connected = Ce compte { $provider } n’est pas associé à votre compte. Pour accepter, connectez-vous comme d’habitude. Vous pourrez ensuite associer { $provider } sur la page de votre compte.
join-sign-in-instead = Vous avez déjà un compte. Connectez-vous pour accepter.
join-other-person = Cette invitation est destinée à { $email }. Si vous continuez, la session de votre compte actuel sera fermée dans ce navigateur.
join-password = Choisissez un mot de passe
join-accept = Accepter et rejoindre
join-sign-in-accept = Se connecter et accepter
join-decline = Refuser l’invitation
join-decline-about = L’invitation prend fin immédiatement. Pour devenir membre plus tard, il vous en faudra une nouvelle.
decline = Refuser
one-name-hint = Le prénom ou le nom suffit.
display-name = Nom affiché
display-name-hint = Les autres personnes voient ce nom. Laissez le champ vide pour utiliser le prénom et le nom.
enter-name = Saisissez votre nom.
name-wrong = Saisissez un nom de 200 caractères au maximum, sans caractères invisibles.
names-too-long = Vos prénom et nom dépassent ensemble 200 caractères. Raccourcissez-les ou saisissez un nom à afficher plus court.
join-wrong-password = Ce mot de passe est incorrect. Réessayez.
join-phone-first = Vérifiez d’abord votre numéro de téléphone. Vous choisirez ensuite votre mot de passe.
join-strong-first = Configurez d’abord une clé d’accès ou une application d’authentification. Avec une application, vous choisirez aussi un mot de passe.
join-step = Étape { $step } sur { $count }
join-last-step = Choisissez votre mot de passe
join-passkey = Rejoindre avec une clé d’accès
    .about = Une clé d’accès utilise votre empreinte, votre visage ou le verrouillage de l’écran. Sur un ordinateur partagé, choisissez plutôt un mot de passe.
    .last-step = Confirmez votre nom
    .add-password = Ajouter un mot de passe
    .why-password = Votre clé d’accès suffit. Un mot de passe est utile sur les ordinateurs partagés, et vous pourrez aussi en ajouter un plus tard.
    .unavailable = Une clé d’accès seule ne permet pas de devenir membre pour le moment. Choisissez un mot de passe.
problem-join-unfinished = Votre compte est prêt, mais l’adhésion n’a pas abouti. Rouvrez le lien de votre e-mail et connectez-vous.
message-for-you = Un message pour vous
person-writes = { $person } écrit
invited-by = Invitation envoyée par
invited-by-link = Par un lien d’adhésion de
declined-title = Vous avez refusé l’invitation
declined-about = Vous ne rejoindrez pas <strong>{ $organisation }</strong>.
declined-next = Si vous changez d’avis, demandez à la personne qui vous a envoyé l’invitation de vous en envoyer une nouvelle. Vous pouvez fermer cette page.
waiting-title = En attente d’approbation
waiting-asked = Vous avez accepté l’invitation à rejoindre <strong>{ $organisation }</strong>. Chaque nouvelle adhésion doit y être approuvée, et les personnes habilitées ont été prévenues.
waiting-nobody = Vous avez accepté l’invitation à rejoindre <strong>{ $organisation }</strong>. Chaque nouvelle adhésion doit y être approuvée, mais personne ne peut encore le faire. Veuillez contacter la personne qui vous a envoyé l’invitation.
waiting-mail = Vous recevrez un e-mail à <strong>{ $email }</strong> après la décision. Vous pouvez fermer cette page.
welcome-title = Bienvenue chez { $organisation }
welcome-now =
    Vous êtes maintenant membre, avec { $count ->
        [one] le rôle
       *[other] les rôles
    } <strong>{ $roles }</strong>.
welcome-later =
    Vous serez membre à partir du <time datetime="{ $stamp }">{ $date }</time>, avec { $count ->
        [one] le rôle
       *[other] les rôles
    } <strong>{ $roles }</strong>.
welcome-next-now = Vous pouvez fermer cette page et vous connecter à votre application avec <strong>{ $email }</strong>.
welcome-next-later = Vous pouvez fermer cette page. À partir de cette date, connectez-vous à votre application avec <strong>{ $email }</strong>.
welcome-onward = Accéder à { $organisation }
welcome-no-application = Vous vous connectez ici avec <strong>{ $email }</strong>. Si vous avez besoin d’accéder à une application, contactez un administrateur de cette organisation.

## An invitation that cannot be accepted

join-link = Saisissez votre adresse e-mail pour y recevoir une invitation.
    .creator = { $person } a partagé ce lien.
    .application = Une fois membre, vous pourrez utiliser { $application }.
    .approval = Après votre acceptation, quelqu’un devra approuver votre adhésion.
    .domains = Utilisez votre adresse en { $domains }.
    .other-domain = Ce lien ne fonctionne pas avec les adresses en { $domain }. Utilisez une autre adresse ou demandez une invitation personnelle.
    .too-many = Trop de personnes viennent d’utiliser ce lien. Réessayez dans { $wait }.
    .too-many-here = Trop de personnes de votre réseau viennent d’utiliser ce lien. Réessayez dans { $wait }, ou utilisez un autre réseau, comme les données mobiles. L’opérateur de ce site peut lever la limite pour votre réseau avec le paramètre unlimited_networks.
    .send = Recevoir une invitation
join-link-sent = Si <strong>{ $email }</strong> peut adhérer avec ce lien, une invitation est en route. Ouvrez le lien de cet e-mail.
    .help = Pas d’e-mail ? Regardez dans vos courriers indésirables et vérifiez l’adresse. Si vous avez déjà une invitation ou êtes déjà membre, vous ne recevrez pas de nouvel e-mail. Si le problème persiste, demandez une invitation personnelle à la personne qui vous a donné le lien.
    .again = Utiliser une autre adresse
join-link-invalid = Ce lien n’est pas valide
    .about = Il a peut-être été tronqué lors de la copie. Contactez la personne qui vous l’a donné.
join-link-ended = Ce lien d’adhésion n’est plus valable
    .about = Demandez un nouveau lien ou une invitation personnelle à la personne qui vous l’a donné.
join-link-full = Ce lien d’adhésion n’a plus de places
    .about = Contactez la personne qui vous l’a donné.
join-link-paused = Ce lien d’adhésion ne fonctionne pas pour le moment
    .about = Réessayez plus tard, ou contactez la personne qui vous l’a donné.
join-link-administrative = Un lien d’adhésion ne peut pas donner un rôle qui administre l’organisation. Invitez plutôt la personne vous-même.
end-invalid = Ce lien n’est pas valide
    .why = Il a peut-être été tronqué lors de la copie, ou remplacé par un e-mail plus récent.
    .next = Ouvrez le lien de l’e-mail le plus récent. Si le problème persiste, demandez à la personne qui vous a envoyé l’invitation de la renvoyer.
end-used = Cette invitation a été acceptée
    .why = Le lien ne fonctionne qu’une fois, et il a déjà servi.
    .next = Connectez-vous avec votre adresse.
    .application = Accéder à l’application
end-expired = Cette invitation a expiré
    .why = Pour votre sécurité, une invitation ne peut être acceptée que pendant une durée limitée.
    .next = Demandez à la personne qui vous a envoyé l’invitation de la renvoyer. Vous recevrez un nouvel e-mail.
renew = M’envoyer un nouveau lien
renew-about = Un nouveau lien sera envoyé à l’adresse invitée.
renew-sent = Un nouveau lien est en route
    .about = Consultez la boîte de réception de l’adresse invitée. L’ancien lien ne fonctionne plus.
renew-later = Veuillez réessayer demain
    .about = Trop d’invitations ont été envoyées aujourd’hui. Vous pourrez réutiliser cette page.
renew-superseded = Cette invitation n’est plus d’actualité
    .about = Elle a été remplacée, ou vos accès ont changé depuis. Si vous avez une invitation plus récente, utilisez-la. Si vous avez un compte, connectez-vous pour voir vos accès. Sinon, ou s’il manque quelque chose, contactez la personne qui vous a envoyé l’invitation.
    .next = Se connecter
link-works-for = Le lien est valable { $duration }.
end-revoked = Cette invitation a été révoquée
    .why = L’organisation l’a retirée.
    .next = Si vous pensez qu’il s’agit d’une erreur, contactez la personne qui vous a envoyé l’invitation.
end-declined = Cette invitation a été refusée
    .why = Vous avez indiqué ne pas vouloir devenir membre.
    .next = Si vous avez changé d’avis, demandez à la personne qui vous a envoyé l’invitation de vous en envoyer une nouvelle.
end-withdrawn = Cette invitation ne peut plus être acceptée
    .why = La personne qui l’a envoyée ne peut plus accorder cet accès, vos droits ont changé depuis, ou le dernier jour proposé est passé.
    .next = Demandez une nouvelle invitation à un administrateur de l’organisation.
end-join-link = Cette invitation ne peut plus être acceptée
    .why = Son lien d’adhésion ne peut plus accorder cet accès.
    .next = Demandez une invitation personnelle à la personne qui vous a donné le lien.
end-join-link-full = Ce lien d’adhésion n’a plus de places
    .why = D’autres personnes ont pris les dernières places. Vous n’avez donc pas adhéré.
    .next = Demandez une invitation personnelle à la personne qui vous a donné le lien, ou rouvrez votre e-mail dans dix minutes. Une place se libère si quelqu’un ne termine pas son adhésion.
end-closed = Cette invitation ne peut plus être acceptée
    .why = L’organisation a fermé, ou n’accepte plus les adresses comme la vôtre.
    .next = Si vous pensez qu’il s’agit d’une erreur, contactez la personne qui vous a envoyé l’invitation.
end-paused = Vous ne pouvez pas accepter cette invitation pour le moment
    .why = L’organisation est suspendue.
    .next = Conservez l’e-mail et rouvrez son lien plus tard, ou contactez la personne qui vous a envoyé l’invitation.
end-needs-link = Utilisez le lien de l’invitation
    .why = Cette invitation a été envoyée à une adresse qui n’est peut-être plus la vôtre.
    .next = Ouvrez le lien dans l’e-mail. Si vous avez un compte professionnel, vous pouvez aussi vous déconnecter, vous reconnecter avec lui, puis répondre. Sinon, demandez une invitation à votre adresse actuelle.
end-needs-directory = Associez d’abord votre compte professionnel
    .why = Cette organisation n’admet que les personnes qui se connectent avec un compte professionnel.
    .next = Associez-le sur la page de votre compte, puis acceptez l’invitation sur la page d’accueil.
    .account = Accéder à mon compte
end-account-unusable = Ce compte est inutilisable
    .why = Le compte de l’adresse invitée est bloqué ou a été supprimé.
    .next = Demandez de l’aide à un administrateur de l’organisation.
end-dates = Cette invitation ne correspond pas à votre adhésion
    .why = Elle vaut pour une durée limitée, et vous êtes membre de cette organisation pour plus longtemps.
    .next = Si elle prend effet plus tard, acceptez-la à cette date. Sinon, demandez à la personne qui vous l’a envoyée d’en modifier les dates.
end-too-early = Vous ne pouvez pas encore accepter cette invitation
    .why = Elle prend effet à une date ultérieure, et vous êtes déjà membre de cette organisation par votre compte professionnel.
    .next = Acceptez-la à partir de cette date. Si elle a expiré d’ici là, demandez un nouveau lien.
end-last-owner = Vous êtes l’unique propriétaire de cette organisation
    .why = Cette invitation a une date de fin, qui mettrait un terme à votre adhésion.
    .next = Désignez d’abord un autre propriétaire, puis acceptez-la.
end-suspended = Vous ne pouvez pas accepter cette invitation pour le moment
    .why = Votre adhésion à cette organisation est suspendue.
    .next = Demandez à un administrateur de l’organisation de la réactiver.

## Inviting people

create-title = Créez votre première organisation
create-new = Créer une organisation
create-about = Une organisation peut être une entreprise, une école ou une équipe. Vous en serez propriétaire et pourrez inviter des personnes.
create-name = Nom de l’organisation
create-button = Créer
create-wrong-name = Saisissez un nom de 200 caractères au maximum.
choose-about = Choisissez une organisation.
search-name = Rechercher par nom
search = Rechercher
undo = Annuler
undo-named = Annuler : { $person }
chart-numbers = Les chiffres
chart-waiting = Demandes en attente
chart-age = En attente depuis
chart-days =
    { $count ->
        [0] moins d’un jour
        [one] un jour
        [7] une semaine ou plus
       *[other] { $count } jours
    }
answers-done = Terminé
choose-none = Vous ne pouvez encore inviter personne dans une organisation. Contactez un administrateur de la vôtre.
choose-not-found = Il n’existe aucune organisation de ce nom dans laquelle vous pouvez inviter des personnes.
first-name = Prénom
last-name = Nom
institution = Établissement (facultatif)
role = Rôle
none = Aucune
invite-again = Inviter une autre personne
invite-wrong-role = Choisissez un rôle dans la liste.
invite-wrong-application = Choisissez une application de cette organisation.
invite-pending = Cette adresse a déjà une invitation en attente de réponse.
invite-member = Cette personne est déjà membre avec ce rôle.
invite-account-exists = Cette adresse a déjà un compte, et cette organisation n’invite que de nouvelles personnes.
invite-suspended = L’adhésion de cette personne est suspendue. Réactivez-la plutôt.
invite-domain = Cette organisation n’autorise pas les invitations aux adresses du domaine { $domain }.
invite-too-many = Trop d’invitations. Réessayez plus tard.
invite-above-ceiling = Vous ne pouvez pas proposer le rôle { $role } : il comporte des autorisations que vous n’avez pas, ou pas pour aussi longtemps.
invite-no-redirect = Cette application n’a pas d’adresse web. Demandez à son administrateur d’en ajouter une.

## Access request

request-own = Votre demande
request-overdue = Aucune décision n’a encore été prise. Le délai est dépassé.
request-pending = Aucune décision n’a encore été prise.
request-approved = Elle a été approuvée.
request-rejected = Elle a été refusée.
request-withdrawn = Elle a été retirée.
request-expired = Elle a expiré, faute de décision dans les délais.
requested-on = Demande faite
you-wrote = Vous avez écrit
decision-reason = Motif de la décision
reason = Motif
reason-hint = Obligatoire pour refuser la demande. La personne le lira.
approve = Approuver
reject = Refuser
withdraw = Retirer ma demande
withdraw-proposed = Retirer la demande
proposed-by = Demande faite par
enter-reason = Saisissez un motif. La personne le lira.
reason-long = Saisissez 1000 caractères au maximum.
request-settled = Cette demande a déjà été traitée ou retirée.
request-above-ceiling = Vous ne pouvez pas approuver cette demande : elle accorde des autorisations que vous n’avez pas, ou pas pour aussi longtemps.

## Reminders

reminders-title = Arrêter les rappels
reminders-about = Vous ne recevrez plus de rappels à l’adresse qui a reçu ce lien. Cela vaut pour vos invitations comme pour les demandes que vous pouvez traiter.
reminders-others = Vous recevrez toujours les autres e-mails, par exemple une nouvelle invitation.
reminders-done-title = Rappels désactivés
reminders-done = Vous ne recevrez plus de rappels à cette adresse. Vous recevrez toujours les autres e-mails, par exemple une nouvelle invitation.
reminders-done-next = Si vous changez d’avis, contactez les responsables de cette plateforme. Vous pouvez fermer cette page.
problem-link-invalid = Ce lien n’est pas valide. Il est peut-être incomplet : rouvrez-le depuis l’e-mail.

## Mailbox

mailbox = Boîte de réception
mailbox-about = Les e-mails restent sur cette machine. Quiconque peut les lire peut utiliser leurs liens.
mailbox-closed = Pour lire la boîte de réception, connectez-vous en tant qu’opérateur de la plateforme. Pour les tests, le paramètre USHER_OPEN_MAILBOX=true l’ouvre à tout le monde, sauf en production.
mailbox-filter = Uniquement les e-mails pour cette adresse
mailbox-show = Afficher
mailbox-empty = Aucun e-mail.
mailbox-empty-to = Aucun e-mail pour { $email }.
mailbox-no-subject = (sans objet)
mailbox-to = à { $email }
mailbox-all = Tous les e-mails
mailbox-from = De
mailbox-recipient = À
mailbox-received = Reçu
mailbox-text = Texte brut
mailbox-html-title = L’e-mail

## Account

account-title = Votre compte
account-language = Langue
account-language-hint = La langue de ces pages et des e-mails concernant votre compte.
account-add-phone = Ajouter un numéro de téléphone
account-new-phone = Modifier mon numéro de téléphone
account-phone-hint = Avec l’indicatif du pays, par exemple +33 6 39 98 00 00. Laissez le champ vide pour supprimer votre numéro.
account-password = Modifier votre mot de passe
account-methods = Méthodes de connexion
    .unusable = Ne fonctionne pas avec votre adresse professionnelle
    .only = Votre seule méthode de connexion
    .last = C’est votre seule méthode de connexion. Ajoutez-en une autre avant de la supprimer.
account-passkeys =
    { $count ->
        [one] { $count } clé d’accès
       *[other] { $count } clés d’accès
    }
account-add-password = Ajouter un mot de passe
account-once-more = Rien n’a encore changé. Refaites votre modification ci-dessous dans les cinq minutes.
account-current-password = Mot de passe actuel
account-directory = Compte professionnel
    .about = Vous pouvez vous connecter avec { $directory }. Si vous associez ce compte, toutes vos autres sessions seront fermées.
    .password = Votre mot de passe et votre adresse de récupération seront alors supprimés.
    .connect = Associer { $directory }
    .joined = Vous vous connectez avec votre compte professionnel. C’est là que se modifient votre mot de passe et votre adresse e-mail.
    .owner = Vous pouvez vous connecter avec votre compte professionnel. En tant que propriétaire de la plateforme, vous conservez aussi votre mot de passe.
account-new-password = Nouveau mot de passe
account-sessions = Vos sessions ouvertes
account-saved = Vos modifications sont enregistrées.
    .account-deleted = Le compte a été supprimé.
    .application-removed = L’application a été supprimée.
    .directory-deleted = L’annuaire a été supprimé.
    .email-resent = L’e-mail est en cours de renvoi.
    .mapping-deleted = La correspondance a été supprimée.
    .role-deleted = Le rôle a été supprimé.
    .signed-out = Toutes les sessions de la personne ont été fermées.
    .domain-released = Le domaine a été libéré.
account-remove-recovery = Supprimer cette adresse
account-language-none = Non définie
phone-wrong = Saisissez un numéro avec l’indicatif du pays, par exemple +33 6 39 98 00 00.
save = Enregistrer
device-granted = Le programme est connecté
    .about = Retournez-y : il continuera dans quelques secondes.
device-no-access = Le programme n’est pas connecté
    .about = Vous n’avez pas accès à l’API ou à l’organisation qu’il demande. Demandez l’accès à un administrateur, puis recommencez.
device-unknown = Appareil inconnu
session-current = session actuelle
session-applications = Session ouverte dans : { $applications }
session-end = Déconnecter
session-end-named = Déconnecter { $device }
session-end-others = Fermer toutes les autres sessions
account-addresses = Vos adresses et votre numéro de téléphone
factors = Validation en deux étapes
factors-none = Une clé d’accès ou une application d’authentification protège bien mieux votre compte contre les intrusions.
factors-remembered =
    { $count ->
        [one] { $count } navigateur ne demande
       *[other] { $count } navigateurs ne demandent
    } pas la validation en deux étapes. « Fermer toutes les autres sessions » la rétablit.
factor-add = Ajouter une clé d’accès ou une application
factor-remove = Supprimer
factor-remove-named = Supprimer { $name }
factor-last = Votre organisation exige une clé d’accès ou une application d’authentification. Ajoutez-en une autre avant de supprimer celle-ci.
factor-too-many = Vous avez 20 clés d’accès et applications. Supprimez-en d’abord une.
factor-gone = Cette méthode de validation n’existe plus.
factor-prove = Confirmez votre identité
factor-done = C’est terminé
factor-continue = Continuer
factor-code = Saisissez un code
factor-code-label = Code
factor-will-send = Pour confirmer votre identité, nous enverrons un code à <strong>{ $recipient }</strong>.
factor-sent-mail = Nous avons envoyé un code à six chiffres par e-mail à <strong>{ $recipient }</strong>. Il est valable dix minutes.
factor-sent-phone = Nous avons envoyé un code à six chiffres au numéro <strong>{ $recipient }</strong>. Il est valable dix minutes.
factor-send = M’envoyer un code
factor-send-again = Envoyer un autre code
factor-sent-again = Un autre code est en route.
factor-sms-refused = Nous n’avons pas pu envoyer le SMS à ce numéro. Demandez un nouveau code ou contactez { $contact }.
factor-sms-country = Nous ne pouvons pas envoyer de SMS vers le pays de ce numéro.
factor-enter-code = Saisissez le code.
factor-code-wrong = Ce code est incorrect, a expiré ou a déjà servi. Réessayez.
factor-too-many-codes = Nous vous avons envoyé beaucoup de codes. Vous pourrez en demander un autre dans { $wait }.
factor-remember = Ne plus demander dans ce navigateur pendant 30 jours
factor-lost = Vous avez perdu votre téléphone ou votre clé d’accès et n’avez pas de code de récupération ? Pour réinitialiser la validation en deux étapes, adressez-vous à un administrateur de votre organisation ou contactez { $contact }.
factor-reset-agreed = Votre validation en deux étapes sera réinitialisée le { $time }. Connectez-vous ensuite et configurez une nouvelle méthode.
factor-no-email = Pas d’e-mail ? Regardez dans vos courriers indésirables. Pour obtenir de l’aide, contactez { $contact }.
factor-confirm-address = Confirmez votre adresse e-mail
    .about = Votre compte provient d’un autre système, où son adresse n’était pas confirmée. Vous n’aurez à le faire qu’une fois.
factor-new-account = Commencer avec un nouveau compte
    .why = Ce compte n’est pas le vôtre, ou vous ne pouvez pas utiliser son application d’authentification ? Une autre personne a peut-être indiqué votre adresse. Vous pouvez utiliser celle-ci pour un nouveau compte.
    .about = Le nouveau compte sera vide : il ne reprend ni les adhésions, ni les accès, ni les données du compte actuel. Celui-ci perd l’adresse, et personne ne peut s’y connecter tant qu’un administrateur ne lui en a pas attribué une autre. Les invitations en attente pour cette adresse iront au nouveau compte. Cette action est irréversible.
    .confirm = Créer un nouveau compte
    .by-reset = Si vous ne pouvez pas utiliser l’application, votre adresse peut servir à un nouveau compte, vide. Demandez un lien de réinitialisation du mot de passe, qui vous le proposera :
factor-sign-out = Annuler et se déconnecter
factor-over = Cette étape a expiré
    .about = Elle a pris plus de 30 minutes, a été terminée ailleurs, ou votre compte a changé. Recommencez.
    .next = Recommencer
factor-other-way = Connectez-vous autrement
    .about = Ce mode de connexion ne fonctionne plus pour votre compte. Utilisez votre compte professionnel. Si vous n’en avez pas, choisissez « J’ai oublié mon mot de passe ».
    .next = Retour à la connexion
holder-proof = Vous avez déjà un compte ici
    .about = Confirmez une seule fois qu’il est bien le vôtre. Ensuite, vous vous connecterez avec votre compte professionnel et n’aurez plus besoin de mot de passe ici.
    .password = Le mot de passe que vous utilisiez ici jusqu’à présent, et non celui de votre compte professionnel.
    .other-identity = Ce compte { $provider } n’est pas associé à ce compte. Choisissez-en un autre, ou confirmez autrement.
    .cannot = Vous ne pouvez pas le confirmer, ou le compte appartient à quelqu’un d’autre ? Un administrateur décidera alors.
    .ask = Demander à un administrateur
managed-account = Laisser votre organisation gérer votre compte ?
    .required = Votre organisation exige l’authentification unique
    .about = Vous vous connecterez désormais par { $organisation }, sans mot de passe ici. Ses administrateurs pourront se connecter en votre nom, modifier votre nom et votre adresse, et suspendre votre compte.
    .others = Cela vaut aussi pour votre accès à :
    .agree = Accepter et continuer
    .refuse = Si vous ne le souhaitez pas, fermez cette page et connectez-vous comme avant.
    .leave = Quitter { $organisation }
    .leave-about = { $organisation } exige l’authentification unique. Si vous la quittez, vous y perdez votre accès, et vous gardez votre mot de passe et vos autres organisations.
left-root = Vous avez quitté l’organisation
    .about = Votre compte reste le vôtre. Connectez-vous comme avant, ou rouvrez votre lien pour choisir un nouveau mot de passe.
    .next = Aller à la connexion
holder-asked = Un administrateur a été sollicité
    .about = Le propriétaire de la plateforme voit maintenant votre demande et décidera si le compte est le vôtre. D’ici là, vous ne pouvez pas vous connecter avec votre compte professionnel.
    .next = Vous ne recevrez pas d’e-mail sur la décision : prévenez donc votre administrateur que vous attendez. Reconnectez-vous dans les 14 jours suivant la décision.
factor-phone = Votre numéro de téléphone
factor-phone-required = Votre organisation exige un numéro de téléphone. Vérifiez ou saisissez le vôtre.
factor-confirm-phone = Confirmez votre numéro de téléphone
factor-phone-correct = Corriger le numéro
phone-hint = Avec l’indicatif du pays, par exemple +33 6 39 98 00 00.
phone-confirmed = confirmé
factor-set-up = Configurer la validation en deux étapes
factor-set-up-passkey = Configurer une clé d’accès
factor-set-up-app = Configurer une application d’authentification
factor-recommended = Recommandé
factor-back = Retour
factor-demanded-by = <strong>{ $organisation }</strong> impose cette étape à ses membres.
factor-set-up-required = Pour continuer, il vous faut une clé d’accès ou une application d’authentification.
factor-name = Nom (facultatif)
factor-name-hint = Pour la reconnaître plus tard, par exemple « Téléphone pro ».
factor-passkey = Clé d’accès
factor-passkey-choice = Utilisez votre empreinte, votre visage ou le verrouillage de l’écran. Rien à installer.
factor-passkey-about = Vous vous connectez avec votre empreinte, votre visage ou le code de votre appareil, sans mot de passe. Votre navigateur doit prendre en charge les clés d’accès et exécuter les scripts.
passkey-create = Créer une clé d’accès
passkey-use = Utiliser ma clé d’accès
passkey-sign-in = Se connecter avec une clé d’accès
passkey-needs-name = Il n’y a pas de clés d’accès ici, car les navigateurs ne les autorisent pas à une adresse IP. Le site a besoin d’un nom, comme localhost.
passkey-failure = La clé d’accès n’a pas été utilisée. Réessayez.
passkey-unknown = Cette clé d’accès ne fonctionne pas ici. Elle a peut-être été supprimée. Connectez-vous autrement.
factor-app = Application d’authentification
factor-app-choice = Saisissez un code à 6 chiffres fourni par une application de votre téléphone.
factor-app-about = Ouvrez votre application d’authentification sur cet appareil, ou utilisez-la pour scanner le code QR. Saisissez ensuite le code qu’elle affiche.
factor-app-picture = Code QR pour votre application d’authentification
factor-app-secret = Ou saisissez cette clé dans l’application :
factor-app-open = Ouvrir votre application
factor-app-code = Code de votre application
factor-app-code-hint = Six chiffres. Un code de récupération fonctionne aussi.
factor-app-add = Ajouter l’application
factor-recovery-code = Code de récupération
factor-recovery-code-hint = Uniquement si vous ne pouvez pas utiliser votre clé d’accès.
recovery-codes = Vos codes de récupération
recovery-codes-about = Si vous perdez votre clé d’accès ou votre application, chacun de ces codes permet de vous connecter une fois. Imprimez-les ou gardez-les en lieu sûr. Ils ne seront plus affichés.
recovery-codes-finish = Votre nouvelle méthode et ces codes fonctionneront dès que vous aurez appuyé sur le bouton.
recovery-codes-join = Ces codes fonctionneront dès que vous aurez rejoint l’organisation, à l’étape suivante.
recovery-codes-download = Télécharger
recovery-codes-file = Vos codes de récupération pour { $site }. Chacun ne sert qu’une fois.
recovery-codes-saved = Je les ai enregistrés
recovery-codes-renew = Obtenir de nouveaux codes de récupération
recovery-codes-few = Générez-en vite de nouveaux dans votre compte : sans eux, la perte de votre téléphone ou de votre clé d’accès vous empêcherait de vous connecter.
recovery-code-used = Vous avez utilisé un code de récupération
    .now = Si vous avez perdu votre téléphone ou votre clé d’accès, ajoutez une nouvelle méthode maintenant. Supprimez ensuite l’ancienne dans votre compte.
    .later = Si vous avez perdu votre téléphone ou votre clé d’accès, vous pourrez ensuite remplacer cette méthode dans votre compte.
    .sessions = Choisissez cette option si l’appareil perdu est toujours connecté.
recovery-codes-left =
    { $count ->
        [0] Il ne vous reste aucun code de récupération.
        [one] Il vous reste un code de récupération.
       *[other] Il vous reste { $count } codes de récupération.
    }
factor-reset-asked = Un administrateur souhaite réinitialiser la validation en deux étapes. Un second doit donner son accord.
factor-reset-due = La validation en deux étapes de ce compte sera réinitialisée { $when }.
factor-keep = Conserver ma validation en deux étapes
factor-kept = Votre validation en deux étapes ne sera pas réinitialisée
    .about = Si vous n’avez pas demandé la réinitialisation, prévenez les administrateurs et choisissez un nouveau mot de passe.
    .next = Accéder à mon compte
account-recovery = Adresse de récupération
account-new-address = Modifier mon adresse e-mail
account-new-address-about = Vous recevrez un lien de confirmation à la nouvelle adresse. Rien ne change avant cette confirmation.
account-new-address-field = Nouvelle adresse
account-new-recovery = Modifier l’adresse de récupération
account-add-recovery = Ajouter une adresse de récupération
account-new-recovery-about = Si vous ne pouvez plus vous connecter, vous pourrez aussi recevoir un lien de réinitialisation à cette adresse. Un e-mail y sera envoyé pour la confirmer.
address-sent = Consultez la boîte <strong>{ $email }</strong> : un e-mail contenant un lien est en route.
address-once-more = Le lien n’est pas encore envoyé. Saisissez votre mot de passe ci-dessous, puis envoyez le lien.
address-waits = Pour confirmer <strong>{ $email }</strong>, ouvrez le lien envoyé à cette adresse.
address-cancel = Annuler la modification
address-cancelled = La modification est annulée. Son lien ne fonctionne plus.
address-sent-again = L’e-mail contenant le lien est de nouveau en route.
address-not-waiting = Cette modification n’est plus en attente. Saisissez à nouveau la nouvelle adresse.
address-replacing = Le propriétaire de cette plateforme souhaite attribuer l’adresse <strong>{ $email }</strong> à ce compte.
    .when = Sauf opposition, ce changement aura lieu { $when }.
    .title = Conserver votre adresse ?
    .button = Conserver mon adresse
address-kept = Votre compte conserve son adresse
    .about = Rien n’a été modifié.
time-zone = Fuseau horaire
time-zone-organisation = Celui de l’organisation
time-zone-wrong = Choisissez un fuseau horaire dans la liste.
address-confirm = Voulez-vous utiliser <strong>{ $email }</strong> pour votre compte ?
    .title = Confirmez votre nouvelle adresse
    .button = Confirmer cette adresse
address-undo = Votre compte retrouvera l’adresse <strong>{ $email }</strong>. Toutes les sessions seront fermées, et vous choisirez un nouveau mot de passe. Si le compte a actuellement une autre adresse, son titulaire a 24 heures pour s’y opposer. Si vous avez vous-même changé l’adresse, fermez cette page.
    .title = Annuler le changement d’adresse
    .button = Annuler la modification
address-keep = Une personne qui lit les e-mails envoyés à <strong>{ $email }</strong>, l’ancienne adresse de votre compte, veut le récupérer. Si vous souhaitez le conserver, un administrateur de cette plateforme tranchera.
    .title = Souhaitez-vous conserver votre compte ?
    .button = Conserver mon compte
address-waiting = Personne ne peut se connecter pendant 24 heures
    .about = Le titulaire de l’adresse actuelle du compte peut s’y opposer pendant ce délai. Sinon, le compte revient à l’ancienne adresse, qui recevra un lien pour choisir un nouveau mot de passe.
address-undecided = Un administrateur va trancher
    .about = Ce compte a été revendiqué depuis deux adresses e-mail. Tant qu’un administrateur de cette plateforme n’a pas tranché, personne ne peut s’y connecter. Écrivez-lui pour expliquer pourquoi ce compte vous appartient.
address-confirmed = Votre adresse est confirmée
    .about = Elle est désormais rattachée à votre compte.
    .next = Accéder à votre compte
address-undone = Votre compte est en sécurité
    .about = Il a retrouvé son ancienne adresse. Nous y avons envoyé un lien pour choisir un nouveau mot de passe.
address-taken = Cette adresse a déjà un compte
    .about = Un autre compte utilise cette adresse : elle ne peut donc pas être ajoutée au vôtre.
    .next = Se connecter avec cette adresse
address-sso-required = Votre adresse n’a pas été modifiée
    .about = Votre adresse est une adresse professionnelle : vous ne pouvez donc pas la modifier vous-même. Contactez votre service informatique ou les responsables de cette plateforme.
address-of-another = Ce lien appartient à un autre compte
    .about = Si ce compte est aussi le vôtre, connectez-vous-y. Sinon, n’utilisez pas ce lien.
    .next = Se connecter avec un autre compte
account-first-organisations = Voici les 100 premières.
account-requests = Vos demandes
account-see-sign-ins = Voir vos connexions récentes
account-data = Vos données
    .about = Un fichier JSON réunit votre compte, les données transmises à votre sujet par votre annuaire, vos connexions, adhésions, invitations et demandes, votre activité et la liste de vos e-mails. Vous devrez peut-être confirmer votre identité.
    .download = Télécharger mes données
    .once-more = Votre identité est confirmée. Appuyez sur « Télécharger mes données » ci-dessous dans les cinq minutes.
erase-title = Supprimer mon compte
erase-about = Vous quittez toutes les organisations. Votre compte est supprimé, avec votre nom et vos adresses. Cette action est irréversible.
erase-button = Supprimer définitivement mon compte
password-once-more = Votre identité est confirmée. Votre mot de passe n’a pas encore changé : remplissez le formulaire ci-dessous dans les cinq minutes.
erase-once-more = Votre identité est confirmée. Pour supprimer votre compte, appuyez sur le bouton correspondant ci-dessous dans les cinq minutes.
erase-not-yet = Ce compte ne peut pas encore être supprimé.
erase-last-owner = { $organisation } n’a pas d’autre propriétaire que vous. Désignez-en d’abord un autre.
erase-platform-owner = Vous êtes propriétaire de cette plateforme : votre compte ne peut donc pas être supprimé.
erased = Votre compte est supprimé
    .about = Vous avez quitté toutes les organisations. Vous pouvez fermer cette page.

## Registration with an application

registration-title = Finalisez votre inscription
registration-about = Vous vous inscrivez chez <strong>{ $organisation }</strong> pour utiliser <strong>{ $application }</strong>. Veuillez confirmer que votre adresse est bien <strong>{ $email }</strong>.
registration-button = Confirmer et continuer

## Organisations

home-organisations = Vos organisations
home-applications = Vos applications
home-on-device = Ouvrez-la sur votre appareil.
home-accept-all = Accepter ces { $count } invitations
related-invitations = Vous avez d’autres invitations
    .about = Vous êtes maintenant membre. Vous pouvez accepter vos autres invitations pour la même application avant d’y accéder. Celles que vous laissez restent valables jusqu’à leur expiration.
    .accept = Accepter et continuer
    .skip = Pas maintenant
    .refused = Certaines invitations n’ont pas pu être acceptées.
home-checklist = Premiers pas
    .dismiss = Masquer ces étapes
home-step-invite = Chaque personne reçoit un e-mail, et exactement le rôle que vous choisissez.
home-step-application = Reliez-la avec OpenID Connect pour que vos membres puissent s’y connecter.
home-use-example = Utiliser l’application d’exemple
home-try = Essayer votre application
home-step-try = Collez-y les paramètres, puis connectez-vous une première fois.
    .example = Ouvrez-la et connectez-vous une première fois.
home-branding = Ajouter votre logo et votre couleur
home-step-branding = Ils apparaissent sur la page de connexion et dans les e-mails.
organisations-none = Il n’y en a aucune.
next-page = Page suivante
members = Membres
member-suspended = suspendu
member-invited = invité
    .suppressed = invité : adresse bloquée
    .undelivered = invité : e-mail non distribué
    .delayed = invité : e-mail retardé
orphans =
    { $count ->
        [one] { $count } invitation ne fonctionne plus
       *[other] { $count } invitations ne fonctionnent plus
    }
invitation-not-changeable = La personne qui a envoyé cette invitation ne peut plus en attribuer les rôles. Reprenez-la d’abord à votre compte dans la vue d’ensemble. Si cette personne s’est invitée elle-même, révoquez l’invitation et envoyez-en une nouvelle.
invitation-not-resendable = Cette invitation ne peut être ni renvoyée ni reprise. Révoquez-la, puis réinvitez la personne si elle doit avoir ces rôles.
name-confirm = Est-ce bien votre nom ?
name-confirm-about = { $organisation } propose de corriger votre nom en <strong>{ $name }</strong>. Toutes vos organisations et applications le verraient. S’il est incorrect, fermez cette page.
name-confirm-given = Prénom : <strong>{ $name }</strong>.
name-confirm-family = Nom : <strong>{ $name }</strong>.
name-confirm-button = Utiliser ce nom
name-confirmed = Votre nom a été modifié
    .about = Vous pouvez le modifier à nouveau dans votre compte.
    .next = Accéder à mon compte
answer-granted = accès accordé.
answer-proposed = approbation demandée. Le rôle s’appliquera une fois approuvé.
member-above-ceiling = Vous ne pouvez pas modifier ce membre : le rôle { $role } comporte des autorisations que vous n’avez pas.
organisations-not-found = Aucune organisation ne porte ce nom.
account-wrong-address = Saisissez une adresse différente de l’actuelle, par exemple ada@example.com.
member-last-owner = C’est l’unique propriétaire. Désignez-en d’abord un autre.
member-last-role = Chaque membre doit avoir un rôle. Attribuez-en d’abord un autre, ou retirez le membre.
member-needs-approval = Ici, les nouveaux droits doivent être approuvés. La personne peut demander le rôle.
member-changed = Quelqu’un vient de modifier ce membre. Vérifiez la page, puis réessayez.
role-give-about = Ce rôle permet de voir ou de modifier ce qui est inaccessible aux simples membres, y compris dans toutes les sous-organisations.
role-give-owner-about = Un propriétaire peut tout faire ici, y compris vous retirer vos droits.
invitations = Invitations
invitation-again = Renvoyer
invitation-blocked = L’invitation ne peut pas être renvoyée, car les e-mails vers cette adresse sont bloqués. Corrigez l’adresse ou contactez les responsables de cette plateforme.
invitation-settled = Cette invitation a déjà été acceptée, refusée ou révoquée.
mail-backlog =
    { $count ->
        [one] { $count } e-mail est
       *[other] { $count } e-mails sont
    } en attente d’envoi.
    .rate = Le débit d’envoi est de { $rate }.
    .end = Le dernier e-mail devrait partir vers le { $time }.
    .unknown = Aucune estimation de la durée n’est disponible.
requests = Demandes
applications = Applications
settings = Paramètres
history = Journal d’audit
organisations-above = Organisations parentes

## Members

members-access-unavailable = { $access } (en pause ; revient dès que l’application est de nouveau disponible)
members-role-below = { $role } (aussi dans toutes les sous-organisations)
people =
    { $count ->
        [one] { $count } personne
        [1000] 1000 entrées ou plus
       *[other] { $count } personnes
    }
time-now = à l’instant
time-on = le { $date }
time-ago = plus tôt
    .minutes =
        { $count ->
            [one] il y a { $count } minute
           *[other] il y a { $count } minutes
        }
    .hours =
        { $count ->
            [one] il y a une heure
           *[other] il y a { $count } heures
        }
    .days =
        { $count ->
            [one] hier
           *[other] il y a { $count } jours
        }
time-in = plus tard
    .minutes =
        { $count ->
            [one] dans { $count } minute
           *[other] dans { $count } minutes
        }
    .hours =
        { $count ->
            [one] dans une heure
           *[other] dans { $count } heures
        }
    .days =
        { $count ->
            [one] demain
           *[other] dans { $count } jours
        }
time-for = pendant un certain temps
    .minutes =
        { $count ->
            [one] pendant { $count } minute
           *[other] pendant { $count } minutes
        }
    .hours =
        { $count ->
            [one] pendant une heure
           *[other] pendant { $count } heures
        }
    .days =
        { $count ->
            [one] pendant un jour
           *[other] pendant { $count } jours
        }
when = { $when }
when-joined = adhésion { $when }
when-invited = invitation envoyée { $when }
when-begins = commence { $when }
when-removed = retrait { $when }
when-asked = demande faite { $when }
when-accepted = acceptée { $when }
when-suspended = suspendue { $when }
when-used = Dernière utilisation { $when }
when-added = Ajout { $when }
member-asked-already = Ce rôle a déjà été demandé et attend une approbation.
rights-none = Aucun droit pour le moment.
right-here = Avec le rôle { $role }
right-above = Avec le rôle { $role } chez <a href="{ $path }">{ $organisation }</a>
right-platform = Avec le rôle { $role } sur la plateforme
right-hidden = Par une organisation parente ou la plateforme
overview = Vue d’ensemble
overview-attention = À traiter
overview-waiting =
    { $count ->
        [one] { $number } invitation n’est pas encore acceptée
       *[other] { $number } invitations ne sont pas encore acceptées
    }
overview-expired =
    { $count ->
        [one] { $number } invitation a expiré
       *[other] { $number } invitations ont expiré
    }
overview-undelivered =
    { $count ->
        [one] { $number } invitation n’a pas été distribuée
       *[other] { $number } invitations n’ont pas été distribuées
    }
overview-requests =
    { $count ->
        [one] { $number } demande d’accès est en attente
       *[other] { $number } demandes d’accès sont en attente
    }
overview-review = Examiner
overview-capped = 10 000+
own-roles = Vos rôles
own-rights = Ce que vous pouvez faire ici
own-above = Vous n’êtes pas membre ici. Vos droits proviennent d’une organisation parente ou de la plateforme.
leave = Quitter cette organisation
leave-about = Vous perdez immédiatement tous vos droits ici. Pour revenir, il vous faudra une nouvelle invitation.
leave-button = Quitter maintenant

## What roles and permissions allow

role-about = Peut { $permissions }.
role-about-nothing = N’autorise rien dans Usher même.
role-about-owner = Peut tout faire ici, et désigner d’autres propriétaires.
role-about-admin = Gère les personnes, les invitations, les applications et les paramètres.
role-about-approver = Statue sur les demandes, accorde l’accès aux applications et retire des personnes.
role-about-user = Appartient à l’organisation, et peut demander un autre rôle ou une autre application.
role-about-support = Voit et traite les demandes de toutes les organisations.
role-about-sso-admin = Connecte l’authentification unique et le provisionnement de l’organisation. Cette personne peut ainsi se connecter en tant que n’importe quel membre, même propriétaire. Ne donnez ce rôle qu’à quelqu’un que vous nommeriez propriétaire.
role-about-helpdesk = Voit pourquoi une personne ne peut pas se connecter ou ne reçoit pas d’e-mail, renvoie les invitations, envoie des liens de réinitialisation du mot de passe et lève les blocages.
role-about-auditor = Voit toutes les organisations, leurs membres, invitations et demandes, ainsi que le journal d’audit. Ne modifie rien.
permission-organisations-read = voir l’organisation
permission-organisations-create = créer des sous-organisations
permission-organisations-update = modifier le nom et les règles d’invitation
permission-organisations-archive = fermer et rouvrir l’organisation
permission-organisations-move = déplacer des organisations
permission-members-read = voir les membres
permission-members-create = ajouter des membres
permission-members-update = modifier les rôles des membres
permission-members-suspend = suspendre des membres
permission-members-remove = retirer des membres
permission-invitations-read = voir les invitations
permission-invitations-create = inviter des personnes
permission-invitations-update = modifier des invitations
permission-invitations-reissue = renvoyer des invitations
permission-invitations-revoke = révoquer des invitations
permission-requests-read = voir les demandes
permission-requests-decide = statuer sur les demandes
permission-roles-manage = gérer les rôles
permission-applications-manage = gérer les applications
permission-applications-grant = accorder l’accès aux applications
permission-deliveries-read = voir si les e-mails ont été distribués
permission-deliveries-resend = renvoyer des e-mails
permission-templates-read = voir les modèles d’e-mail
permission-templates-update = modifier les modèles d’e-mail
permission-audit-read = lire le journal d’audit
permission-sso-manage = gérer l’authentification unique, et donc se connecter en tant que n’importe quel membre
permission-operations-manage = exploiter la plateforme
permission-users-support = aider les personnes à se connecter
permission-users-manage = gérer tous les comptes
permission-owners-manage = désigner des propriétaires

## Settings

settings-below = Sous-organisations
suspension = Cette organisation est suspendue
    .about = Personne ne peut la rejoindre ni utiliser ses applications. Les administrateurs peuvent toujours lire et exporter ses données, et retirer des droits. Seule la plateforme peut la réactiver.
    .from-platform = Message de la plateforme
    .mark = suspendue
    .heading = Suspension
    .suspend = Suspendre cette organisation
    .suspend-about = Ses membres et ses comptes de service perdent l’accès aux applications, y compris dans ses sous-organisations. Rien n’est supprimé, et seule la plateforme peut la réactiver.
    .message = Message à ses administrateurs
    .message-hint = Facultatif. Indiquez le motif et qui contacter. Les autres membres ne le voient pas.
    .save = Enregistrer le message
    .resume = Réactiver cette organisation
    .next = Aller à l’accueil
    .resumed = L’organisation a été réactivée depuis l’ouverture de cette page. Ne continuez que pour la suspendre à nouveau.
    .no-restore = Tant qu’elle est suspendue, seule la plateforme peut la rouvrir.
    .no-undo = Vous ne pourrez toutefois pas annuler cette action tant que l’organisation est suspendue.
archived = fermée
below-none = Il n’y en a pas encore. Créez-en une pour une partie de cette organisation, comme une école ou un service. Les droits détenus ici s’y appliquent aussi.
below-create = Créer une sous-organisation
role-reserved = Le rôle { $role } ne peut être attribué que par { $reserved_for }.
role-reserved-for-staff = Seule l’équipe de cette plateforme peut attribuer le rôle { $role }.
reserved-roles = Rôles réservés
    .about = Seule l’équipe de cette plateforme attribue un rôle réservé ici et dans les sous-organisations, et en reçoit les demandes. Ses titulaires le conservent. Les invitations avec ce rôle envoyées par d’autres cessent de fonctionner, et les groupes ne l’attribuent plus à personne d’autre.
    .choice = Réserver à l’équipe
    .mark = Seule l’équipe de cette plateforme attribue ce rôle.
    .holder = Tant que la personne a un rôle réservé, seul un administrateur de cette plateforme peut réactiver ou prolonger son adhésion.
    .wrong = Choisissez au maximum 20 rôles qui existent encore.
    .changed = Quelqu’un a modifié les paramètres entre-temps. Vérifiez les cases cochées et enregistrez à nouveau.
    .definition = Seule l’équipe de cette plateforme peut modifier un rôle réservé, ou donner toutes ses autorisations à un autre rôle.
    .move = Des rôles sont réservés ici ou à la destination. Demandez à l’équipe de cette plateforme de déplacer l’organisation.
role-through-group = Vos droits ici proviennent d’un groupe de l’annuaire : vous ne pouvez donc vous attribuer ni rôle ni autorisation supplémentaire. Contactez un autre administrateur.

## Requests

default = par défaut
requests-waiting = En attente de votre décision
requests-waiting-none = Aucune demande n’attend votre décision.
requests-everywhere = Demandes dans toutes vos organisations
requests-own = Vos demandes
requests-own-none = Vous n’avez encore rien demandé.
requests-none = Aucune demande trouvée.
requests-about = Une demande apparaît ici quand quelqu’un sollicite un rôle ou une application, ou qu’une nouvelle adhésion doit être approuvée.
requests-own-about = S’il vous faut un autre rôle ou une application, demandez l’accès.
reject-reason = Motif. { $person } le lira.
reject-button = Refuser maintenant
request-undecidable = Personne ne peut en décider pour le moment. Un propriétaire de l’organisation peut désigner un autre approbateur.
    .staff = Personne ne peut en décider pour le moment. Les responsables de cette plateforme peuvent désigner un approbateur.
request-own-joining = Votre adhésion
request-application-back = Retour à { $application }
request-undo-late = Il n’est plus possible d’annuler. La personne peut refaire une demande.
request-asked-again = La personne a refait une demande entre-temps. Statuez sur celle-ci.
requests-state-waiting = En attente
requests-state-approved = Approuvées
requests-state-rejected = Refusées
requests-state-withdrawn = Retirées
requests-state-expired = Expirées
request-asks-role =
    { $person } demande { $count ->
        [one] le rôle
       *[other] les rôles
    } { $what }
request-asks-application = { $person } demande l’accès à { $what }
request-offered-application = Donne aussi accès à
request-asks-to-join =
    { $person } souhaite devenir membre avec { $count ->
        [one] le rôle
       *[other] les rôles
    } { $what }
request-mark-overdue = en retard
request-mark-no-approvers = aucun approbateur disponible
request-state-pending = en attente
request-state-approved = approuvée
request-state-rejected = refusée
request-state-withdrawn = retirée
request-state-expired = expirée
request-due = Date limite de décision
request-decided-by = Décision prise par
request-no-approvers = Personne dans l’organisation ne peut décider : la demande a donc été transmise au support de cette plateforme.
request-obstacle-own = Il s’agit de vos propres droits : la décision revient donc à une autre personne.
request-obstacle-involved = Vous êtes partie prenante de cette demande : la décision revient donc à une autre personne.
request-obstacle-permission = Vous pouvez voir cette demande, mais pas en décider.
request-obstacle-suspended = L’organisation est suspendue : personne ne peut approuver cette demande.
request-obstacle-archived = L’organisation est fermée : personne ne peut décider.
request-dates = Cette demande vaut pour une durée limitée, et la personne est membre pour plus longtemps. Approuvez-la à partir de son début, ou modifiez l’adhésion sur la page de la personne.
request-too-early = Cette adhésion commence à une date ultérieure, et la personne est déjà membre par un groupe de l’annuaire. Approuvez-la à partir de cette date.
request-last-owner = Cette demande a une date de fin, qui mettrait un terme à l’adhésion de l’unique propriétaire. Désignez-en d’abord un autre.
request-no-member = Cette personne n’est pas un membre actif de l’organisation : la demande ne peut pas être approuvée.
request-superseded = Cette personne a perdu des droits depuis qu’elle a utilisé le lien d’adhésion. Refusez la demande, puis invitez-la si elle doit adhérer.
request-gone = Ce que cette personne demande n’existe plus. Vous ne pouvez que refuser la demande.
request-domain = Cette organisation n’accepte pas de membres ayant une adresse du domaine { $domain }. Vous ne pouvez que refuser la demande.
access-ask = Demander un autre rôle ou une application
access-ask-about = Les personnes habilitées à décider reçoivent un e-mail. Vous en recevrez un après leur décision.
access-ask-application = Demander l’accès à { $application }
access-ask-unusable = Vous n’êtes membre d’aucune organisation qui utilise cette application. Demandez une invitation à ses responsables.
access-invitation = Acceptez votre invitation pour accéder à { $application }
access-invitation-application = L’invitation concerne { $application }.
access-ask-hidden = Faites la demande depuis l’application
    .about = Vos rôles ne vous permettent pas de voir les rôles et les applications ici. Ouvrez l’application dont vous avez besoin et connectez-vous : vous pourrez y demander l’accès.
    .next = Voir vos demandes
access-ask-what = De quoi avez-vous besoin ?
access-ask-about-application = Donne accès à cette application.
access-ask-nothing = Vous avez déjà obtenu ou demandé tout ce qui peut l’être ici.
access-ask-no-organisation = Vous n’êtes encore membre d’aucune organisation.
access-ask-reason = Pourquoi en avez-vous besoin ? (facultatif)
access-ask-reason-hint = Les personnes qui décident liront ce texte. 1000 caractères au maximum.
access-ask-send = Envoyer la demande
access-ask-choose = Choisissez ce dont vous avez besoin.
access-ask-pending = Vous avez déjà fait cette demande. Elle est toujours en attente.
access-ask-granted = Vous en disposez déjà.
access-ask-member = Seuls les membres actifs de cette organisation peuvent faire cette demande.
access-ask-domain = Cette organisation n’accepte pas de membres ayant une adresse du domaine { $domain }.

## Applications

application-add = Ajouter une application
application-people = Personnes
applies-below = S’applique aussi dans toutes les sous-organisations
    .access = Accès à l’application
    .default = Le rôle par défaut s’applique aussi dans toutes les sous-organisations.
    .hint = Les personnes ayant ce rôle l’ont aussi dans chacune de leurs sous-organisations qui peut utiliser l’application. Cela inclut ses titulaires actuels et les organisations créées plus tard.
    .platform = Il ne donne à l’équipe de la plateforme aucun accès aux autres organisations.
    .from-above = Des personnes d’organisations parentes peuvent aussi avoir accès ici. Elles ne figurent pas dans la liste.
access-offer-expired = Cette invitation a expiré. Renvoyez-la, puis modifiez ses rôles.
access-give = Accorder l’accès
access-propose = Demander l’accès
    .role = Demander le rôle
    .about = Ici, une seconde personne doit approuver les nouveaux accès et rôles. Vous faites la demande, et les approbateurs reçoivent un e-mail.
    .one = Ici, un nouveau rôle doit être approuvé. Cochez un seul nouveau rôle à la fois, sans modifier les autres.
    .pending = Une demande pour cette application attend déjà une approbation.
access-unusable = Son organisation ne peut pas utiliser cette application.
access-no-role = Choisissez au moins un rôle, ou retirez l’accès.
access-no-member = Seuls les membres actifs de l’organisation peuvent obtenir l’accès.
access-to-oneself = Vous ne pouvez pas vous accorder l’accès. Demandez-le pour qu’une autre personne décide.
access-above-ceiling = Seule l’organisation qui gère l’application peut attribuer ce rôle.

## The platform

platform = Plateforme
users = Personnes
staff = Équipe
service-accounts = Comptes de service
directories = SSO et LDAP
    .search = Nom, domaine ou émetteur
    .all = Tous les annuaires
    .in-conflict = Avec des conflits
    .secret = Avec un secret à renouveler
    .more = Afficher tous les annuaires avec des conflits
deliveries = E-mails
sign-ins = Connexions
    .device = Appareil
    .when = Date
    .about = Si vous ne reconnaissez pas une connexion réussie, vérifiez vos méthodes de connexion et fermez vos autres sessions. Si vous avez un mot de passe, changez-le.
sign-ins-none = Aucune connexion enregistrée.
sign-in-attempts = { $count } fois
sign-in-outcome = échec
    .succeeded = Connexion réussie
    .application = Connexion à { $application }
    .wrong-password = Mot de passe incorrect
    .wrong-code = Code incorrect
    .locked-out = Connexion bloquée
    .suspended = Compte suspendu
    .not-enrolled = Invitation pas encore acceptée
    .password-change = Nouveau mot de passe requis
    .disputed = Adresse contestée
    .sso-required = SSO requis
    .sso-refused = SSO refusé
    .no-access = Pas d’accès à { $application }
sign-in-by-sso = SSO
sign-in-by-social = Compte associé
sign-in-by-password = Mot de passe
sign-in-by-reset-link = Lien de réinitialisation du mot de passe
sign-in-by-passkey = Clé d’accès
sign-in-by-app = Application d’authentification
sign-in-by-email = Code par e-mail
sign-in-by-sms = Code par SMS
sign-in-by-recovery-code = Code de récupération
user-phone = Numéro de téléphone
problem-address-suppressed = Rien n’a été envoyé, car les e-mails vers cette adresse sont bloqués. Corrigez-la ou faites-la débloquer. Le lien précédent reste inchangé.
renew-suppressed = Nous ne pouvons pas vous envoyer de nouveau lien
    .about = Les e-mails vers votre adresse sont bloqués. Demandez de l’aide à la personne qui vous a envoyé l’invitation.
refusal-approval = Votre demande chez { $organisation } attend une approbation. Vous recevrez un e-mail après la décision.
refusal-not-approved = Votre demande d’adhésion à { $organisation } n’a pas été approuvée. L’un de ses administrateurs peut vous réinviter.
refusal-later = Votre adhésion à { $organisation } commence le { $date }. Revenez à cette date.
refusal-suspended = Votre adhésion à { $organisation } est suspendue. L’un de ses administrateurs peut la réactiver.
refusal-ended = Votre adhésion à { $organisation } a pris fin le { $date }. L’un de ses administrateurs peut vous réinviter.
refusal-archived = L’organisation { $organisation } est fermée. Seuls ses administrateurs peuvent la rouvrir.
refusal-organisation-suspended = L’organisation { $organisation } est suspendue. Vos rôles sont conservés. Ses administrateurs peuvent en savoir plus.
refusal-open-console = Gérer { $organisation }
refusal-no-group = Votre compte professionnel n’appartient à aucun groupe donnant accès. Demandez à votre service informatique de vous ajouter à un tel groupe.
refusal-not-booked = { $organisation } n’a pas souscrit à cette application. Contactez l’un de ses administrateurs.
refusal-declined = Vous avez refusé l’invitation à rejoindre { $organisation }. L’un de ses administrateurs peut vous réinviter.
refusal-invitation = Votre invitation à rejoindre { $organisation } ne fonctionne plus. Demandez-en une nouvelle à l’un de ses administrateurs.
account-new = Créer un compte de service
directory-new = Connecter un annuaire
directory-secret = Saisir un nouveau secret
    .refused = { $directory } refuse le secret client : les connexions échouent.
    .refused-mark = Secret refusé
    .expiring = Le secret client pour { $directory } doit être renouvelé.
    .expiring-mark = Secret à renouveler
    .date = Date d’expiration :
    .about = Créez un nouveau secret chez le fournisseur d’identité, et enregistrez-le avec sa date d’expiration.
    .more = Afficher tous les annuaires avec un secret à renouveler
directory-check = Tester l’annuaire
    .good = Fonctionne
    .bad = Échec
    .warning = Avertissement
directory-trial = Connexion d’essai à { $directory }
    .why = Seule une vraie connexion montre que l’annuaire fonctionne.
    .about = Un essai ne connecte personne ici et ne modifie aucun compte.
    .button = Terminer par une connexion d’essai
    .claims = Attributs (claims)
    .back = Retour aux paramètres
problem-directory-is-draft = Cet annuaire est un brouillon. Activez-le d’abord sur sa page.
social-providers = Fournisseurs tiers
    .about = Les personnes invitées peuvent utiliser un compte qu’elles ont déjà, sans mot de passe. Ce choix n’est pas proposé pour les domaines d’un annuaire.
    .add = Ajouter { $provider }
    .other = Ajouter un autre fournisseur
social-delete = Supprimer ce fournisseur
    .about = Ses comptes sont dissociés et déconnectés, avec notification par e-mail. Les personnes sans autre méthode de connexion devront réinitialiser leur mot de passe. Ajouter à nouveau le fournisseur ne rétablit pas les associations.
    .button = Supprimer définitivement le fournisseur
    .done = Le fournisseur a été supprimé.

## Invitations of an organisation

cancel = Annuler
clipboard-copy = Copier
clipboard-copied = Copié
invite-people = Inviter des personnes
allow = Réautoriser les e-mails
allow-kept = La personne a refusé nos e-mails, ou l’adresse est bloquée. Seuls cette personne et les responsables de cette plateforme peuvent changer cela.
allow-too-often = Les e-mails vers cette adresse ont déjà été réautorisés ces dernières 24 heures. Réessayez demain.
allow-own = Nous ne vous envoyons plus d’e-mails, car l’un d’eux a été rejeté ou signalé comme indésirable.
allow-own-reminders = À votre demande, nous ne vous envoyons plus de rappels.
invitation-changed = Quelqu’un vient de modifier cette invitation. Vérifiez-la, puis enregistrez.
invitation-wrong-begin = Saisissez une date future, par exemple 2027-01-31.
invitation-wrong-end = Saisissez une date future, postérieure au premier jour.
invitation-wrong-life = Saisissez une date dans les 90 prochains jours.

## The status page

status = État
    .checked = Vérifié à { $time }
    .refresh = Actualiser
    .sent = Le dernier e-mail est parti { $when }.
    .hours = Par heure, sur les dernières 24 heures
    .hour = Heure
    .now = Maintenant
    .quiet = Rien ces dernières 24 heures.
    .missing = Le service qui détient ces données ne répond pas.

## Provisioning (SCIM)

mass-removal = Retrait massif dans { $directory }
    .when = La dernière perte d’accès a eu lieu { $when }.
    .about = S’il s’agit d’une erreur, corrigez les utilisateurs et les groupes chez le fournisseur d’identité. Cet avis reste affiché un jour, même après correction.
    .undo = Une correspondance a aussi été modifiée, ce que le propriétaire de la plateforme peut annuler.
    .next = Examiner les modifications
mass-removal-people = { $count } personnes ont perdu leur accès en une heure.
ownerless = { $organisation } n’a pas de propriétaire
    .when = Un annuaire a retiré son dernier propriétaire { $when }.
    .about = Un propriétaire de la plateforme peut attribuer ce rôle à un membre, ou inviter un nouveau propriétaire.
    .next = Désigner un propriétaire
origins = Rôles issus de groupes
    .about = Ces rôles et l’adhésion associée ne peuvent pas être retirés ici. Modifiez les membres du groupe chez le fournisseur d’identité. Le propriétaire de la plateforme peut modifier ce qu’un groupe attribue.
    .mark = Issu d’un groupe
    .direct = Également attribué directement, il est conservé après la sortie du groupe. D’ici là, il ne peut pas être retiré.
    .ending = Plus aucun groupe ne l’attribue : il est en cours de retrait
    .open = Ouvrir les correspondances
origin =
    { $count ->
        [one] Issu du groupe
       *[other] Issu des groupes
    } { $groups } de l’annuaire { $directory }
problem-role-from-group = Un groupe de l’annuaire attribue un rôle ici : ce rôle et l’adhésion associée ne peuvent donc ni être retirés ni recevoir de date de fin. Modifiez le groupe chez le fournisseur d’identité, ou demandez au propriétaire de la plateforme de modifier sa correspondance. L’adhésion peut toujours être suspendue.
problem-deactivated-by-directory = L’annuaire a désactivé ce compte. Réactivez-le chez le fournisseur d’identité.
problem-provisioned-by-directory = Un annuaire gère ce compte. Son adresse e-mail ne peut être modifiée que chez le fournisseur d’identité, et seuls les responsables de cette plateforme peuvent le supprimer.
account-provisioned = L’annuaire de votre organisation gère votre compte : vous ne pouvez donc pas modifier votre adresse e-mail ici. Contactez votre service informatique.
    .erase = L’annuaire de votre organisation gère votre compte : vous ne pouvez donc pas le supprimer vous-même. Contactez votre service informatique ou les responsables de cette plateforme.
problem-group-mapping-not-found = Cette correspondance n’existe pas, ou n’existe plus.

## Conflicts of a directory

conflicts = Conflits
    .about = Usher ne peut pas savoir si ces comptes appartiennent aux personnes de l’annuaire, et ne le suppose pas. Tant qu’un conflit n’est pas résolu, la personne risque de ne pas pouvoir se connecter.
    .none = Aucun conflit en cours.
    .open = { $directory } a des conflits non résolus
    .risk = Tant qu’ils ne sont pas résolus, des personnes risquent de ne pas pouvoir se connecter, et une personne partie peut garder son accès.
    .all = Afficher tous les conflits
    .person = Personne dans l’annuaire
    .account = Compte concerné
    .own-account = Autre compte de la personne
    .recorded = Adresse du compte dans l’annuaire
    .signed-in = Dernière connexion { $when }
    .no-sign-in = Aucune connexion enregistrée
    .sso = Dernière connexion refusée
    .scim = Dernière détection
    .effects = Conséquences
    .final = Cette action est irréversible.
    .outdated = Rien n’a été modifié : ce conflit est déjà résolu, ou sa cause a changé. Voici la liste à jour.

## Access reviews

reviews = Revues des accès
    .none = Il n’y a pas encore de revue des accès.
review = Revue des membres
    .application = Revue des accès à { $application }
    .about = Choisissez « Retirer » pour les personnes qui ne doivent plus être membres. À l’enregistrement, elles perdent tous leurs droits ici, et leurs invitations sont révoquées. Vous avez un jour pour annuler.
    .about-application = Choisissez « Retirer » pour les personnes qui n’ont plus besoin de cette application. À l’enregistrement, elles perdent cet accès et restent membres.
    .done = Personne sur cette page n’attend votre décision.
    .above = Les accès que personne ne peut vérifier ici le sont par l’organisation parente.
    .open-above = Ouvrir la liste de l’organisation parente
    .own = Vérifier les accès de vos membres
    .progress = Avancement
    .started = Début
    .below = avec les sous-organisations
    .filling = En préparation
    .open = En cours
    .overdue = En retard
    .closing = En cours de clôture
    .closed = Clôturée
    .direct = Attribué directement
    .service-account = Compte de service
    .unnamed = Nom indisponible
    .changed = Cette revue a changé entre-temps : rien n’a été enregistré. Vérifiez-la et réessayez. Si elle a été reconduite, ouvrez la nouvelle sous « Revues des accès ».
    .not-open = Cette revue n’est pas en cours : rien n’a été modifié.
    .sent-before = Ce formulaire a déjà été envoyé avec d’autres valeurs. Vérifiez la page et renvoyez-le.
review-overdue = Une revue des accès est en retard
review-waiting =
    { $count ->
        [one] { $count } membre attend votre vérification
       *[other] { $count } membres attendent votre vérification
    }
review-due = Échéance
    .extend = Prolonger
    .wrong = Choisissez un jour dans les douze prochains mois. Une prolongation doit aller au-delà de l’échéance actuelle.

## Every page

error = Error
bar = Menu
bar-close = Close the menu
bar-people = People and organisations
bar-team = Platform team
bar-connections = Connections
bar-operations = Operations
bar-main = Main navigation
organisations-switch = Switch organisation
danger-zone = Danger zone
import = Import
skip = Skip to content
search-all = Search people, organisations and applications
search-pages = Pages
search-none = Nothing was found.
search-about = Type the beginning of a name, or an email address up to the @.
search-none-about = Type the beginning of a name, or an email address up to the @. People who have left are in the audit log of their organisation.
search-more = There are more. Type more of the name.
search-accounts = Search all accounts of the platform
organisations = Organisations
organisations-all = All organisations
organisations-new = New organisation
organisations-new-below = New organisation in { $organisation }
problem-title = There is a problem
your-address = Email
password = Password
password-again = Repeat the password
password-show = Show
password-hide = Hide
password-hint = 15 to 128 characters. Use several words that you can remember.
organisation = Organisation
application = Application
address = Email
roles =
    { $count ->
        [one] Role
       *[other] Roles
    }

## Errors of several forms

enter-address = Enter your email address.
wrong-address = Enter an email address, such as ada@example.com.
enter-password = Enter your password.
choose-password = Choose a password.
password-short = Choose a password of at least 15 characters.
password-long = Choose a password of at most 128 characters.
password-unchanged = Choose a password that is different from your old one.
password-weak = Choose another password: this one is easily guessed.
password-differs = Enter the same password twice.
too-many-attempts = There were too many attempts. Try again in { $wait }.
wait-seconds =
    { $count ->
        [one] a second
       *[other] { $count } seconds
    }
wait-minutes =
    { $count ->
        [one] a minute
       *[other] { $count } minutes
    }

## Problems

failure-home = Go to the home page
failure-sign-in = Sign in as somebody else
failure-not-found = This page does not exist
failure-busy = Try again in a moment
failure-slow = That took too long
failure-refused = That did not work
failure-internal = Something went wrong
problem-path-unknown = Check the address in your browser for typing mistakes.
problem-internal = Something went wrong on our side. Try again later.
problem-overloaded = The site is very busy. Try again in a few seconds.
problem-unavailable = A part of this site is not responding at the moment. Try again in a few seconds.
problem-deadline-exceeded = That took too long. Check whether it worked before you try again.
problem-form-foreign = This form was sent from another site. Open the page on this site and fill in the form there.
problem-body-too-large = The form is too large. Shorten the text and send it again.
problem-body-malformed = The form could not be read. Open the page again and fill it in once more.
problem-not-found = This does not exist, or you may not see it.
problem-unseen = This does not exist, or you may not see it. If your membership here has not started or is suspended, the home page says so.
problem-invalid-argument = Something in this link or form is not valid. Open the page again, and try once more.
problem-directory-off = The platform has switched this work sign-in (SSO) off. Ask your administrator.
problem-account-managed-by-root = One account cannot both have a role at the platform and be managed by a customer’s single sign-on. Use a separate address for each.
problem-organisation-suspended = This organisation is suspended. This is not possible until the platform resumes it.
problem-organisation-archived = This organisation is closed. Reopen it in its settings first.
problem-forbidden = You may not do this here.
problem-other = { $detail }
problem-too-many-attempts = There were too many attempts. Try again later.

## Start page

home-title = Home
home-unchecked = Not all of your organisations were checked. Open an organisation to see what needs attention there.
home-platform = Manage the platform
home-invitations = Invitations for you
home-requests = Requests that you can decide
home-requests-all = All requests
home-none = You do not belong to an organisation yet. If you have been invited, open the link in the email that you received.
home-waiting = Memberships that you cannot use at the moment
home-approval = We will email you the decision. If it takes a long time, ask { $person }, who invited you.
home-suspended = An administrator of this organisation can resume your membership.
home-later = There is nothing to do. An administrator of this organisation can change the date.
home-invitation =
    { $count ->
        [one] The role
       *[other] The roles
    } <strong>{ $roles }</strong> in <strong>{ $organisation }</strong>
accept = Accept
home-mailbox = Email stays on this machine. <a href="/mailbox">Read it in the mailbox</a>. To send real email, start Usher with the setting <code>USHER_SMTP_URL</code>.
sign-out = Sign out

## Sign-in

sign-in = Sign in
sign-in-wrong = The address or the password is wrong. Try again.
sign-in-password = Sign in with a password
sign-in-directory = Sign in with SSO
sign-in-own-directory = Sign in with { $directory }
    .or = Or use your own password here:
directory-none = This email address cannot sign in with a work account (SSO). Sign in with a password.
directory-away = The sign-in service of your organisation is not responding. Try again in a few minutes.
directory-required = A password or a passkey alone is not enough for this account. Sign in with your work account (SSO). If you no longer have one, choose “I have forgotten my password”.
directory-sign-in-again = For your safety, sign out and sign in again. Then do this within five minutes.
directory-only = This organisation takes only people who sign in with a work account. Addresses at { $domain } have none here.
directory-account-unchanged = Your account was not changed
directory-loop = The sign-in could not be finished
    .about = It was started too often. Wait a minute. If this page comes back, ask the people who run your sign-in service to check that it answers with the SAML RelayState.
    .next = Go to sign-in
directory-inactive = This way of signing in is not active
    .about = Its setup is not finished, or it was removed. An administrator can test a draft on the directory’s page.
    .next = Go to sign-in
directory-over = This sign-in has expired
    .about = It took longer than 15 minutes, was already completed, or began in another browser.
    .next = Sign in again
cookies-blocked = Your browser blocks cookies
    .about = Signing in needs cookies. Allow them for this site in your browser's settings, or use another browser.
    .next = Try again
directory-no-cookie = Please sign in again
    .about = This sign-in took longer than 15 minutes, or began in another browser. If you were invited, open the link in your email again. If this page comes back, your browser blocks cookies: allow them for this site.
    .next = Sign in again
social-continue = Continue with { $provider }
social-sign-in = Sign in with { $provider }
social-accepts = This accepts the invitation. Or choose another way below.
social-connect = Connect { $provider }
social-disconnect = Disconnect
    .named = Disconnect { $provider }
    .gone = This account is already disconnected.
social-confirm = Use this account?
    .here = Your address here
    .there = Address at { $provider }
    .no-address = Not provided
    .about = Continue only if this { $provider } account is yours, because it will be able to sign in as you. Your address here stays the same.
    .button = Yes, use this account
social-gone = This sign-in method is no longer offered. Choose another one.
social-unavailable = This sign-in method is not available at the moment. Try again in a few minutes, or choose another one.
social-invalid = The answer from { $provider } could not be accepted. Try again, or choose another sign-in method.
social-cancelled = The sign-in with { $provider } was cancelled, or your school or employer does not allow it. Try again, or choose another sign-in method.
social-not-recent = The application asks for a recent sign-in, but { $provider } has not confirmed one. Sign out there and try again, or choose another sign-in method.
social-unknown = This { $provider } account is not connected to an account here.
    .advice = If you are new here, open the link in your invitation. If you have an account, sign in another way, and connect { $provider } on your account page. If you have no other way, choose “I have forgotten my password”.
social-already-linked = This { $provider } account is already connected to an account here, or you have connected another one. Choose another account or sign-in method.
social-unusable = Your account cannot sign in with { $provider } at the moment. Ask the people who run this platform.
social-sso-required = Your address uses the sign-in service of your organisation. Enter it on the sign-in page. If you have no account at that service, choose “Sign in with a password”, and then “I have forgotten my password”.
social-enrolled = You have an account already
    .about = Nothing was connected to it. Sign in the way that you chose when you joined.
    .next = Sign in
directory-kept = You are signed in again
    .about = Your text was kept. You can check it on the next page.
directory-failed = You are not signed in
    .unavailable = { $directory } is not responding. Try again in a few minutes.
    .invalid = The answer from { $directory } could not be accepted. Try again. If that does not help, tell the people who run this platform: they can see the reason.
    .denied = The sign-in at { $directory } was cancelled, or you are not allowed to use it here.
    .not-recent = The application asks for a recent sign-in, but { $directory } has not confirmed that you signed in recently. Tell the people who run the application.
    .unverified = { $directory } has not confirmed that your email address is yours.
    .connect = If you were invited, open the link in the invitation. If you have an account here, sign in with its password, and connect it on your account page.
    .no-account = { $directory } knows you, but you have no account here. Ask for an invitation.
    .reused = The account with your address here may be somebody else’s, so an administrator must decide. The platform owner can now see this conflict in the list for { $directory }. Ask them to resolve it, and then sign in again.
    .other-address = You are signed in to { $directory } as { $actual }, but { $expected } is needed here. If that is another account, sign out there and start again.
    .invite-again = If both addresses are yours, ask the person who invited you to change the invitation to { $actual }.
    .resend = If the invited address is yours, somebody else may have had it before. Ask the person who invited you to resend the invitation.
    .change-address = If both addresses are yours, first change the address of your account here to { $actual }.
    .no-address = { $directory } has not sent your email address, but { $expected } is needed here. Tell the people who run this platform.
    .other-person = The account that is needed here belongs to another user at { $directory }. If you have several there, sign out there, and start again.
    .domain-removed = { $directory } is no longer responsible for the address of your account here. Start again with that address. If that does not help, ask the people who run this platform.
    .unusable = Your account here is suspended or locked. Ask the people who run this platform.
sign-in-suspended = Your account is suspended. For help, contact { $contact }.
sign-in-operators = the people who run this platform
sign-in-to-confirm = To confirm your new address, sign in with your current one. The new address works only after that.
password-saved = Your new password is saved
password-saved-about = You are signed in here. Open { $application } to continue.
password-saved-next = Go to { $application }
sign-in-busy = A lot of people are signing in at the moment. Try again in { $wait }.
sign-in-new-password = You must choose a new password. We have sent you an email with a link for it.
sign-in-disputed = Nobody can sign in to this account at the moment, because somebody has claimed it from its previous email address. Read the email that we have sent you about it.
sign-in-disputed-help = { sign-in-disputed } For help, contact { $contact }.
help-contact = For help, contact { $contact }.
sign-in-kept = You were signed out. Sign in again to return to your form. What you typed has been kept.
signed-in-as = You are signed in as <strong>{ $person }</strong>.
signed-in-other = Or sign in as somebody else
sign-in-forgotten = I have forgotten my password
sign-in-for = Sign in to continue to <strong>{ $application }</strong>.
sign-in-again = Please sign in once more, to show that it is you.

## Signing in to an application

openid-go-on = Continue
openid-back = Back to { $application }
openid-access = You have no access to { $application } yet
openid-access-withdrawn = You cannot use { $application } at the moment
openid-access-about = Somebody at your organisation must give you access. Ask for it here.
openid-access-ask = Ask for access
openid-self-grant = Grant myself access
openid-self-grant-about = You manage applications here, so you do not need to ask anybody.
openid-other-account = Sign in with another account
openid-organisation = Choose an organisation
    .more = The list is too long to show in full. Search to find the others.
    .none = None of your organisations matches. Try the beginning of a word in its name.
openid-organisation-about = You can use { $application } on behalf of several organisations. For which one do you need it now?
openid-confirm = Sign in to { $application }?
openid-confirm-about = The application learns who you are: your name, your address and what you may do there.
openid-confirm-id = The application learns the ID of your account, and what you may do there.
openid-confirm-api = It can invite and manage people here in your name, as far as you may do that yourself.
openid-confirm-manage = It can manage people in your name, as far as you may do that yourself.
    .title = Let { $application } manage your team?
    .where = This holds in each organisation for which you sign in, and all below it.
    .what = It can list, invite, change, suspend and remove people, grant its own roles, and decide requests.
    .roles = You confirm roles such as Administrator here.
openid-confirm-apis = It can use { $apis } in your name, as far as you may do that yourself.
openid-confirm-permissions = It can use { $apis } in your name with these permissions, as far as you hold them:
openid-confirm-host = You will continue to { $host }.
openid-confirm-device = You will continue to a program on this device ({ $host }). Continue only if you have just started this sign-in there.
openid-confirm-offline = It can stay connected to your account when you are away.
confirm-role = Confirm a role
    .grant = { $application } asks you to grant this member a new role in Usher.
    .propose = { $application } asks you to propose a new role in Usher for this member. Somebody else must approve it.
    .resume = { $application } asks you to resume this membership, with its roles and its access to all applications.
    .invite = { $application } asks you to invite this person with a role in Usher.
    .offer = { $application } asks you to add a role in Usher to this invitation.
    .resend = { $application } asks you to resend the invitation with these roles.
    .approve = { $application } asks you to approve the request for these roles.
    .person = Person
    .service-account = Service account
    .roles = Roles
    .attributes = Attributes
    .new = New role
    .warning = Confirm only if you have just asked for this, and know who gets the role. Roles in Usher also apply in all sub-organisations.
    .confirm = Confirm
    .out-of-reach = The application cannot manage this organisation for you. Go back, and sign in to it again.
    .gone = This organisation has no such member, invitation or request. Go back, and choose again.
    .impossible = You cannot make this change for this person. Go back, or ask an owner of the organisation.
    .unknown-role = This organisation has no such role. Go back, and choose again.
    .changed = Somebody has just changed these details. Check them, and confirm again.
    .malformed = The link needs exactly one valid user_id, email, invitation_id or access_request_id, and a role or an action that fits it. No parameter may occur twice.
    .address = This organisation does not accept this email address. Go back, and choose another.
openid-sign-out = Do you want to sign out?
openid-sign-out-from = You were sent here by { $application }.
openid-sign-out-about = You will be signed out here. Other applications may stay open until you sign out there.
openid-signed-out = You are signed out
    .about = You can close this page.
    .next = Sign in again
openid-mistake = There is a problem with the application
openid-mistake-about = It has sent you here with a request that does not work, so you cannot go on. Please tell the people who run the application what you read here.
openid-mistake-mend = For the people who run the application
openid-missing = The parameter { $parameter } is missing. Add it to the request.
openid-unregistered = This program is not registered here
    .about = An assistant or another program wants to sign you in. Ask the owner of this platform to register it, and send them its client ID:
openid-client-unknown = There is no application with the client ID of the request. Copy the client ID from the settings of the application.
openid-redirect-unknown = The redirect_uri of the request is not among the addresses in the settings of the application. Add it there, exactly as it is here, or correct the request.
openid-logout-unknown = The post_logout_redirect_uri of the request is not among the addresses in the settings of the application. Add it there, exactly as it is here, or correct the request.
openid-hint-wrong = The id_token_hint of the request is not an ID token that the application got from here.

## Signing in with a program

device-code = Enter the code
device-code-about = A program shows you a code if you sign in with it, such as the command line of Usher.
device-code-field = Code
device-code-hint = Eight letters, such as BCDF-GHJK.
device-code-wrong = This code is wrong, or it has expired. Check it, or let the program show you a new one.
device-approve = Do you want to sign in with this program?
device-approve-about = The program can then do everything that you may do.
device-approve-warning = Approve only if you have just started the program yourself, and if it shows the same code.
device-program = Program
device-network = Network address
device-started = Started
device-approved = The program is signed in
    .about = Go back to it: it continues in a few seconds. You can sign it out on your account page.
    .next = Go to your account
device-denied = The program is not signed in
    .about = If you did not start it, somebody may have tried to use your account. Never enter a code that somebody else gives you.
    .next = Go to the home page

## A forgotten password

forgotten-title = Forgotten password
forgotten-about = Enter the address of your account. You will get an email with a link to choose a new password.
forgotten-send = Send the link
forgotten-back = Back to sign-in
forgotten-sent-title = Check your email
forgotten-sent = If there is an account with the address <strong>{ $email }</strong>, an email with a link is on its way. The link works for an hour.
forgotten-sent-help = No email? Look in your spam folder, and check the address. If you were invited but have no password yet, you get the link of your invitation again.
forgotten-directory = If you sign in with { $directory }, you get no email. Ask for a new password there. If you have a password here, the email may say what to do instead of giving you a link.
new-password-title = Choose a new password
new-password-about = You will be signed out everywhere else.
new-password-disconnects = A new password disconnects { $providers } from your account. If you only want to sign in, you need no password:
new-password-save = Save and sign in
link-invalid = This link is not valid
    .why = It may have been cut off when it was copied.
link-expired = This link has expired
    .why = For your safety, it works only for a limited time.
link-used = This link no longer works
    .why = It works only once. Changes to your account can also stop it working.
link-again = Ask for a new link
sign-up = Create an account
sign-up-question = New here?
sign-up-about = To use { $application }, enter your email address. We will send you a link to create your account.
sign-up-send = Send me the link
sign-up-sent = An email to <strong>{ $email }</strong> is on its way. It tells you what to do next.
sign-up-sent-help = No email? Look in your spam folder, and check the address.
sign-up-last-step = Enter your name and choose a password. Then you can use { $application }.
sign-up-save = Create my account
sign-up-done = You already have an account
    .about = Sign in with your email address and your password.
    .next = Sign in
sign-up-closed = Accounts can no longer be created here
    .why = The application no longer accepts registrations. Ask the people who run it for an invitation.

## Invitation

join-title = Join { $organisation }
join-offer =
    <strong>{ $inviter }</strong> invites { $email }, with { $count ->
        [one] the role
       *[other] the roles
    } <strong>{ $roles }</strong>.
join-offer-organisation =
    <strong>{ $inviter }</strong> invites { $email }, with { $count ->
        [one] the role
       *[other] the roles
    } <strong>{ $roles }</strong> in the organisation.
join-access =
    In the application <strong>{ $application }</strong>, you get { $count ->
        [one] the role
       *[other] the roles
    } <strong>{ $roles }</strong>.
join-continue = Continue as { $person }
join-stay = Stay signed in as { $person }
term-approval = After you accept, somebody at the organisation must approve your membership.
term-below = With a role in the application, you also get access in all sub-organisations.
term-from = Your membership begins on { $date }.
term-until = Your membership ends on { $date }.
join-sign-in = To join, sign in.
join-directory = Sign in with { $directory } and accept
join-managed = Your account is managed through { $directory }. Its administrators can sign in as you and suspend the account, also here.
join-directory-password = Use a password instead
join-directory-required = A password alone is not enough for this account. Sign in with your work account.
join-not-connected = This { $provider } account is not connected to your account. To accept, sign in the way that you usually do. You can then connect { $provider } on your account page.
join-sign-in-instead = You have an account already. Sign in to accept.
join-other-person = This invitation is for { $email }. If you continue, you are signed out of your current account in this browser.
join-password = Choose a password
join-accept = Accept and join
join-sign-in-accept = Sign in and accept
join-decline = I do not want to join
join-decline-about = The invitation ends at once. To join later, you need a new one.
decline = Decline
one-name-hint = One name is enough.
display-name = Display name
display-name-hint = Other people see this name. Leave it empty to use the first and last name.
enter-name = Enter your name.
name-wrong = Enter a name of at most 200 characters, without hidden characters.
names-too-long = Your first and last name have over 200 characters together. Shorten them, or enter a shorter name to display.
join-wrong-password = This password is wrong. Try again.
join-phone-first = First, check your phone number. Then you choose your password.
join-strong-first = First, you set up a passkey or an authenticator app. With an app, you also choose a password.
join-step = Step { $step } of { $count }
join-last-step = Choose your password
join-passkey = Join with a passkey
    .about = A passkey uses your fingerprint, face or screen lock. On a shared computer, choose a password instead.
    .last-step = Confirm your name
    .add-password = Add a password
    .why-password = Your passkey is enough. A password helps on shared computers, and you can also add one later.
    .unavailable = Joining with only a passkey is not possible at the moment. Choose a password.
problem-join-unfinished = Your account is ready, but joining did not finish. Open the link in your email again and sign in.
message-for-you = A message for you
person-writes = { $person } writes
invited-by = Invited by
invited-by-link = Used a join link of
declined-title = You have declined
declined-about = You will not become a member of <strong>{ $organisation }</strong>.
declined-next = If you change your mind, ask the person who invited you for a new invitation. You can close this page.
waiting-title = Waiting for approval
waiting-asked = You have accepted the invitation to <strong>{ $organisation }</strong>. Every new member needs approval there, and the people who can give it have been asked.
waiting-nobody = You have accepted the invitation to <strong>{ $organisation }</strong>. Every new member needs approval there, but nobody at the organisation can give it yet. Please speak to the person who invited you.
waiting-mail = You will get an email at <strong>{ $email }</strong> after the decision. You can close this page.
welcome-title = Welcome to { $organisation }
welcome-now =
    You are a member now, with { $count ->
        [one] the role
       *[other] the roles
    } <strong>{ $roles }</strong>.
welcome-later =
    You are a member from <time datetime="{ $stamp }">{ $date }</time>, with { $count ->
        [one] the role
       *[other] the roles
    } <strong>{ $roles }</strong>.
welcome-next-now = You can close this page, and sign in at your application with <strong>{ $email }</strong>.
welcome-next-later = You can close this page. From then on, sign in at your application with <strong>{ $email }</strong>.
welcome-onward = Go to { $organisation }
welcome-no-application = You sign in here with <strong>{ $email }</strong>. If you need access to an application, ask an administrator of this organisation.

## An invitation that cannot be accepted

join-link = Enter your email address, and you get an invitation there.
    .creator = { $person } has shared this link.
    .application = After joining, you can use { $application }.
    .approval = Somebody must approve your membership after you have accepted.
    .domains = Use your address at { $domains }.
    .other-domain = This link does not work with addresses at { $domain }. Use another address, or ask for a personal invitation.
    .too-many = Too many people have just used this link. Try again in { $wait }.
    .too-many-here = Too many people in your network have just used this link. Try again in { $wait }, or use another network, such as mobile data. The operator of this site can lift the limit for your network with the setting unlimited_networks.
    .send = Send me an invitation
join-link-sent = If <strong>{ $email }</strong> can join by this link, an invitation is on its way. Open the link in that email.
    .help = No email? Look in your spam folder, and check the address. You get no new email if you have an invitation already, or are a member. If nothing helps, ask the person who gave you the link for a personal invitation.
    .again = Use another address
join-link-invalid = This link is not valid
    .about = It may have been cut off when it was copied. Ask the person who gave it to you.
join-link-ended = This join link has ended
    .about = Ask the person who gave it to you for a new link, or for a personal invitation.
join-link-full = This join link has no places left
    .about = Ask the person who gave it to you.
join-link-paused = This join link does not work at the moment
    .about = Try again later, or ask the person who gave it to you.
join-link-administrative = A join link cannot lead to a role that administers the organisation. Invite the person yourself instead.
end-invalid = This link is not valid
    .why = It may have been cut off when it was copied, or a newer email has replaced it.
    .next = Open the link in the newest email that you have. If that does not help, ask the person who invited you to resend the invitation.
end-used = This invitation has been accepted
    .why = The link works only once, and it has been used.
    .next = Sign in with your address.
    .application = Go to the application
end-expired = This invitation has expired
    .why = For your safety, an invitation can be accepted only for a limited time.
    .next = Ask the person who invited you to resend it. You will get a new email.
renew = Send me a new link
renew-about = A new link goes to the address that was invited.
renew-sent = A new link is on its way
    .about = Check the inbox of the address that was invited. The old link no longer works.
renew-later = Please try again tomorrow
    .about = Too many invitations were sent today. You can use this page again.
renew-superseded = This invitation is out of date
    .about = It was replaced, or your access has changed since. If you have a newer invitation, use that. If you have an account, sign in to see your access. Otherwise, or if something is missing, ask the person who invited you.
    .next = Sign in
link-works-for = The link works { $duration }.
end-revoked = This invitation was revoked
    .why = The organisation has withdrawn it.
    .next = If you think that this is a mistake, ask the person who invited you.
end-declined = This invitation was declined
    .why = You have said that you do not want to join.
    .next = If you have changed your mind, ask the person who invited you to do it again.
end-withdrawn = This invitation can no longer be accepted
    .why = Its sender can no longer give this access, your rights have changed since, or the offered last day is over.
    .next = Ask an administrator of the organisation to invite you again.
end-join-link = This invitation can no longer be accepted
    .why = Its join link may no longer give this access.
    .next = Ask the person who gave you the link for a personal invitation.
end-join-link-full = This join link has no places left
    .why = Other people have taken the last places, so you have not joined.
    .next = Ask the person who gave you the link for a personal invitation. Or open your email again in ten minutes: a place becomes free if somebody does not finish joining.
end-closed = This invitation can no longer be accepted
    .why = The organisation has closed, or it no longer accepts addresses like yours.
    .next = If you think that this is a mistake, ask the person who invited you.
end-paused = You cannot accept this invitation at the moment
    .why = The organisation is suspended.
    .next = Keep the email and open its link again later, or ask the person who invited you.
end-needs-link = Use the link in the invitation
    .why = This invitation went to an address that may no longer be yours.
    .next = Open the link in its email. If you have a work account, you can also sign out, sign in with it again, and answer then. Otherwise ask for an invitation to your present address.
end-needs-directory = Connect your work account first
    .why = This organisation takes only people who sign in with their work account.
    .next = Connect it on your account page. Then accept the invitation on the home page.
    .account = Go to my account
end-account-unusable = This account cannot be used
    .why = The account of the invited address is locked or was removed.
    .next = Ask an administrator of the organisation for help.
end-dates = This invitation does not fit your membership
    .why = It is for a limited time, and you are a member of this organisation for longer.
    .next = If it starts on a later date, accept it then. Otherwise, ask the person who invited you to change its dates.
end-too-early = You cannot accept this invitation yet
    .why = It starts on a later date, and you are already a member of this organisation through your work account.
    .next = Accept it on or after that date. If it has expired by then, ask for a new link.
end-last-owner = You are the last owner of this organisation
    .why = This invitation has an end date, and your membership would end with it.
    .next = Make another person an owner first, and then accept it.
end-suspended = You cannot accept this invitation at the moment
    .why = Your membership of this organisation is suspended.
    .next = Ask an administrator of the organisation to resume it.

## Inviting people

create-title = Create your first organisation
create-new = Create an organisation
create-about = An organisation can be a company, a school or a team. You will be its owner and can invite people.
create-name = Name of the organisation
create-button = Create
create-wrong-name = Enter a name of at most 200 characters.
choose-about = Choose an organisation.
search-name = Search by name
search = Search
undo = Undo
undo-named = Undo: { $person }
chart-numbers = The numbers
chart-waiting = Waiting requests
chart-age = Waiting for
chart-days =
    { $count ->
        [0] less than a day
        [one] one day
        [7] a week or more
       *[other] { $count } days
    }
answers-done = Done
choose-none = You may not invite people into any organisation yet. Ask an administrator of your organisation.
choose-not-found = There is no organisation with this name into which you may invite people.
first-name = First name
last-name = Last name
institution = Institution (optional)
role = Role
none = None
invite-again = Invite somebody else
invite-wrong-role = Choose a role from the list.
invite-wrong-application = Choose an application of this organisation.
invite-pending = This address already has an invitation that is waiting for an answer.
invite-member = This person is already a member with this role.
invite-account-exists = This address already has an account, and this organisation invites only new people.
invite-suspended = This person is a suspended member. Resume the membership instead.
invite-domain = This organisation does not allow invitations to addresses at { $domain }.
invite-too-many = There were too many invitations. Try again later.
invite-above-ceiling = You cannot offer the role { $role }: it has permissions that you do not have, or do not have for that long.
invite-no-redirect = This application has no web address. Ask its administrator to add one.

## Access request

request-own = Your request
request-overdue = Nobody has decided yet. The decision is overdue.
request-pending = Nobody has decided yet.
request-approved = It was approved.
request-rejected = It was rejected.
request-withdrawn = It was withdrawn.
request-expired = It has expired because nobody decided in time.
requested-on = Requested
you-wrote = You wrote
decision-reason = The reason for the decision
reason = Reason
reason-hint = Required to reject the request. The person will read it.
approve = Approve
reject = Reject
withdraw = Withdraw my request
withdraw-proposed = Withdraw the request
proposed-by = Requested by
enter-reason = Enter a reason. The person will read it.
reason-long = Enter at most 1000 characters.
request-settled = This request has already been decided or withdrawn.
request-above-ceiling = You cannot approve this: it gives permissions that you do not have, or do not have for that long.

## Reminders

reminders-title = Stop reminders
reminders-about = You will get no more reminders at the address that received this link. That includes reminders about invitations to you and about requests that you can decide.
reminders-others = Every other email still reaches you, such as a new invitation.
reminders-done-title = No more reminders
reminders-done = You get no more reminders at this address. Every other email still reaches you, such as a new invitation.
reminders-done-next = If you change your mind, ask the people who run this platform. You can close this page.
problem-link-invalid = This link is not valid. Part of it may be missing: open it again from the email.

## Mailbox

mailbox = Mailbox
mailbox-about = Email stays on this machine. Everybody who can read these emails can use their links.
mailbox-closed = To read the mailbox, sign in as an operator of the platform. For tests, the setting USHER_OPEN_MAILBOX=true opens it to everybody, except in production.
mailbox-filter = Only email to this address
mailbox-show = Show
mailbox-empty = There are no emails.
mailbox-empty-to = There are no emails to { $email }.
mailbox-no-subject = (no subject)
mailbox-to = to { $email }
mailbox-all = All emails
mailbox-from = From
mailbox-recipient = To
mailbox-received = Received
mailbox-text = Text only
mailbox-html-title = The email

## Account

account-title = Your account
account-language = Language
account-language-hint = The language of these pages, and of emails about your account.
account-add-phone = Add a phone number
account-new-phone = Change my phone number
account-phone-hint = With its country code, such as +44 20 7946 0000. Leave it empty to remove your number.
account-password = Change your password
account-methods = Sign-in methods
    .unusable = Does not work with your work address
    .only = Your only way to sign in
    .last = This is your only way to sign in. Add another one before you remove it.
account-passkeys = { $count ->
    [one] One passkey
   *[other] { $count } passkeys
    }
account-add-password = Add a password
account-once-more = Nothing has changed yet. Repeat your change below within five minutes.
account-current-password = Current password
account-directory = Work account
    .about = You can sign in with { $directory }. If you connect it, you are signed out everywhere else.
    .password = Your password and your recovery email are then removed.
    .connect = Connect { $directory }
    .joined = You sign in with your work account. Your password and your email address are changed there.
    .owner = You can sign in with your work account. As the owner of the platform, you also keep your password.
account-new-password = New password
account-sessions = Where you are signed in
account-saved = Your changes are saved.
    .account-deleted = The account has been deleted.
    .application-removed = The application has been removed.
    .directory-deleted = The directory has been deleted.
    .email-resent = The email is being sent again.
    .mapping-deleted = The mapping has been deleted.
    .role-deleted = The role has been deleted.
    .signed-out = The person has been signed out everywhere.
    .domain-released = The domain has been released.
account-remove-recovery = Remove this address
account-language-none = Not chosen
phone-wrong = Enter a phone number with its country code, such as +44 20 7946 0000.
save = Save
device-granted = The program is signed in
    .about = Go back to it: it continues in a few seconds.
device-no-access = The program is not signed in
    .about = You have no access to the API or the organisation that it has asked for. Ask an administrator for access, and start again.
device-unknown = Unknown device
session-current = this one
session-applications = Signed in to: { $applications }
session-end = Sign out
session-end-named = Sign out { $device }
session-end-others = Sign out everywhere else
account-addresses = Your addresses and phone number
factors = Two-step verification
factors-none = A passkey or an authenticator app makes it much harder for another person to sign in as you.
factors-remembered =
    { $count ->
        [one] One browser does not ask for two-step verification. “Sign out everywhere else” ends that.
       *[other] { $count } browsers do not ask for two-step verification. “Sign out everywhere else” ends that.
    }
factor-add = Add a passkey or an app
factor-remove = Remove
factor-remove-named = Remove { $name }
factor-last = Your organisation requires a passkey or an authenticator app. Add another one before you remove this one.
factor-too-many = You have 20 passkeys and apps. Remove one first.
factor-gone = This verification method no longer exists.
factor-prove = Confirm that it is you
factor-done = That is all
factor-continue = Continue
factor-code = Enter a code
factor-code-label = Code
factor-will-send = To confirm that it is you, we will send a code to <strong>{ $recipient }</strong>.
factor-sent-mail = We have emailed a six-digit code to <strong>{ $recipient }</strong>. It works for ten minutes.
factor-sent-phone = We have sent a six-digit code to the phone <strong>{ $recipient }</strong>. It works for ten minutes.
factor-send = Send me a code
factor-send-again = Send another code
factor-sent-again = Another code is on its way.
factor-sms-refused = We could not send the SMS to this number. Ask for a new code, or contact { $contact }.
factor-sms-country = We cannot send SMS to the country of this number.
factor-enter-code = Enter the code.
factor-code-wrong = This code is wrong, has expired or was used before. Try again.
factor-too-many-codes = We have sent you many codes. You can ask for another one in { $wait }.
factor-remember = Do not ask again in this browser for 30 days
factor-lost = Have you lost your phone or passkey, and have no recovery code? To reset two-step verification, ask an administrator of your organisation, or contact { $contact }.
factor-reset-agreed = Your two-step verification will be reset on { $time }. Sign in after that, and set up a new method.
factor-no-email = No email? Look in your spam folder. For help, contact { $contact }.
factor-confirm-address = Confirm your email address
    .about = Your account was moved here from another system, where its address was not confirmed. You need to do this only once.
factor-new-account = Start with a new account
    .why = Is this not your account, or can you not use its app? Another person may have given your address. You can use the address for a new account.
    .about = The new account starts empty: it has none of the memberships, access or data of the current one. The current account loses the address, and nobody can sign in to it until an administrator gives it another one. Open invitations to the address go to the new account. You cannot undo this.
    .confirm = Create a new account
    .by-reset = If you cannot use the app, you can use your address for a new, empty account. Ask for a password link, which offers that:
factor-sign-out = Cancel and sign out
factor-over = This step has expired
    .about = It took longer than 30 minutes, was finished elsewhere, or your account has changed. Start again.
    .next = Start again
factor-other-way = Sign in another way
    .about = This way of signing in no longer works for your account. Use your work account. If you have none, choose “I have forgotten my password”.
    .next = Back to sign-in
holder-proof = You already have an account here
    .about = Confirm once that it is yours. After that you sign in with your work account, and no longer need a password here.
    .password = The password that you have used here so far, not that of your work account.
    .other-identity = That { $provider } account is not connected to this account. Choose another one, or confirm in another way.
    .cannot = Can you not confirm it, or is the account somebody else’s? Then an administrator decides.
    .ask = Ask an administrator
managed-account = Let your organisation manage your account?
    .required = Your organisation requires single sign-on
    .about = From now on you sign in through { $organisation }, without a password here. Its administrators can then sign in as you, change your name and address, and suspend your account.
    .others = That also applies to your access to:
    .agree = Agree and continue
    .refuse = If you do not want this, close this page, and sign in as you did before.
    .leave = Leave { $organisation }
    .leave-about = { $organisation } requires single sign-on. If you leave, you lose your access there, and keep your password and your other organisations.
left-root = You have left the organisation
    .about = Your account stays yours. Sign in as you did before, or open your link for a new password again.
    .next = Go to sign-in
holder-asked = An administrator has been asked
    .about = The platform owner can now see your request, and decides whether the account is yours. Until then, you cannot sign in with your work account.
    .next = You get no email about the decision, so tell your administrator that you are waiting. Sign in again within 14 days of the decision.
factor-phone = Your phone number
factor-phone-required = Your organisation requires a phone number. Check or enter yours.
factor-confirm-phone = Confirm your phone number
factor-phone-correct = Correct the number
phone-hint = With its country code, such as +44 20 7946 0000.
phone-confirmed = confirmed
factor-set-up = Set up two-step verification
factor-set-up-passkey = Set up a passkey
factor-set-up-app = Set up an authenticator app
factor-recommended = Recommended
factor-back = Back
factor-demanded-by = <strong>{ $organisation }</strong> requires this step of its members.
factor-set-up-required = To continue, you need a passkey or an authenticator app.
factor-name = Name (optional)
factor-name-hint = So that you recognise it later, such as “Work phone”.
factor-passkey = Passkey
factor-passkey-choice = Use your fingerprint, face or screen lock. Nothing to install.
factor-passkey-about = You sign in with your fingerprint, your face or the PIN of your device, without a password. Your browser must support passkeys and run scripts.
passkey-create = Create a passkey
passkey-use = Use my passkey
passkey-sign-in = Sign in with a passkey
passkey-needs-name = There are no passkeys here, because browsers allow none at an IP address. The site needs a name, such as localhost.
passkey-failure = The passkey was not used. Try again.
passkey-unknown = This passkey does not work here. It may have been removed. Sign in another way.
factor-app = Authenticator app
factor-app-choice = Enter a 6-digit code from an app on your phone.
factor-app-about = Open your authenticator app on this device, or scan the QR code with it. Then enter the code that it shows.
factor-app-picture = QR code for your authenticator app
factor-app-secret = Or type this key into the app:
factor-app-open = Open your app
factor-app-code = Code from your app
factor-app-code-hint = Six digits. A recovery code works here, too.
factor-app-add = Add the app
factor-recovery-code = Recovery code
factor-recovery-code-hint = Only if you cannot use your passkey.
recovery-codes = Your recovery codes
recovery-codes-about = If you lose your passkey or your app, each of these codes lets you in once. Print them or keep them in a safe place. You see them only now.
recovery-codes-finish = Your new method and these codes work once you press the button.
recovery-codes-join = These codes work once you have joined in the next step.
recovery-codes-download = Download
recovery-codes-file = Your recovery codes for { $site }. Each works once.
recovery-codes-saved = I have saved them
recovery-codes-renew = Get new recovery codes
recovery-codes-few = Get new ones in your account soon: without them, a lost phone or passkey locks you out.
recovery-code-used = You have used a recovery code
    .now = If you have lost your phone or passkey, add a new one now. Then remove the lost one in your account.
    .later = If you have lost your phone or passkey, you can replace it in your account afterwards.
    .sessions = Choose this if the lost device is still signed in.
recovery-codes-left =
    { $count ->
        [one] You have one recovery code left.
       *[other] You have { $count } recovery codes left.
    }
factor-reset-asked = One administrator wants to reset two-step verification. A second one must agree.
factor-reset-due = Two-step verification of this account will be reset { $when }.
factor-keep = Keep my two-step verification
factor-kept = Your two-step verification will not be reset
    .about = If you did not ask for the reset, tell the administrators, and choose a new password.
    .next = Go to my account
account-recovery = Recovery email
account-new-address = Change my email
account-new-address-about = You will get an email at the new address, with a link to confirm it. Until then, nothing changes.
account-new-address-field = New address
account-new-recovery = Change the recovery email
account-add-recovery = Add a recovery email
account-new-recovery-about = If you cannot sign in, you can also get a reset link at this address. You will get an email there to confirm it.
address-sent = Check the inbox of <strong>{ $email }</strong>: an email with a link is on its way.
address-once-more = The link is not sent yet. Enter your password below, and send it.
address-waits = To confirm <strong>{ $email }</strong>, open the link that we emailed to it.
address-cancel = Cancel the change
address-cancelled = The change is cancelled. Its link no longer works.
address-sent-again = The email with the link is on its way again.
address-not-waiting = This change is no longer pending. Enter the new address again.
address-replacing = The owner of this platform wants to give this account the address <strong>{ $email }</strong>.
    .when = Unless somebody objects, that happens { $when }.
    .title = Keep your address?
    .button = Keep my address
address-kept = Your account keeps its address
    .about = Nothing was changed.
time-zone = Time zone
time-zone-organisation = Same as the organisation
time-zone-wrong = Choose a time zone from the list.
address-confirm = Do you want to use <strong>{ $email }</strong> for your account?
    .title = Confirm your new address
    .button = Confirm this address
address-undo = Your account gets the address <strong>{ $email }</strong> back. Everybody is signed out, and you choose a new password. If the account has another address now, its holder can object for 24 hours. If you have changed the address yourself, close this page.
    .title = Undo the change of your address
    .button = Undo the change
address-keep = Somebody who reads the emails to <strong>{ $email }</strong>, the earlier address of your account, wants the account back. If you keep it, an administrator of this platform decides.
    .title = Do you want to keep your account?
    .button = Keep my account
address-waiting = Nobody can sign in for 24 hours
    .about = The holder of the current address of the account can object in this time. Otherwise, the earlier address gets the account, and an email with a link to choose a new password.
address-undecided = An administrator decides
    .about = This account has been claimed from two email addresses. Until an administrator of this platform has decided, nobody can sign in. Write to them, and say why the account is yours.
address-confirmed = Your address is confirmed
    .about = It belongs to your account now.
    .next = Go to your account
address-undone = Your account is safe
    .about = It has its earlier address again. We have sent you an email there, with a link to choose a new password.
address-taken = This address has an account
    .about = Another account has this address, so it cannot be added to yours.
    .next = Sign in with this address
address-sso-required = Your address was not changed
    .about = Your address is a work address, so you cannot change it yourself. Ask your IT department, or the people who run this platform.
address-of-another = This link belongs to another account
    .about = If that account is yours too, sign in with it. Otherwise, do not use the link.
    .next = Sign in with another account
account-first-organisations = These are the first 100.
account-requests = Your requests
account-see-sign-ins = See your recent sign-ins
account-data = Your data
    .about = One JSON file has your account, what your directory has sent about you, sign-ins, memberships, invitations, requests, activity and the list of your emails. You may have to confirm that it is you.
    .download = Download my data
    .once-more = You have confirmed that it is you. Press “Download my data” below within five minutes.
erase-title = Delete my account
erase-about = You leave all organisations. Your account is deleted, with your name and your addresses. This cannot be undone.
erase-button = Delete my account for good
password-once-more = You have confirmed that it is you. Your password has not changed yet: fill in its form below within five minutes.
erase-once-more = You have confirmed that it is you. To delete your account, press its button below within five minutes.
erase-not-yet = This account cannot be deleted yet.
erase-last-owner = You are the last owner of { $organisation }. Make somebody else owner first.
erase-platform-owner = You own this platform, so your account cannot be deleted.
erased = Your account is deleted
    .about = You have left all organisations. You can close this page.

## Registration with an application

registration-title = Complete your registration
registration-about = You are registering with <strong>{ $organisation }</strong> to use <strong>{ $application }</strong>. Please confirm that <strong>{ $email }</strong> is your address.
registration-button = Confirm and continue

## Organisations

home-organisations = Your organisations
home-applications = Your applications
home-on-device = Open it on your device.
home-accept-all = Accept these { $count } invitations
related-invitations = You have more invitations
    .about = You have joined. You can accept your other invitations for the same application before you go there. Those that you leave stay open until they expire.
    .accept = Accept and continue
    .skip = Not now
    .refused = Not every invitation could be accepted.
home-checklist = Get started
    .dismiss = Hide these steps
home-step-invite = Each person gets one email, and exactly the role that you choose.
home-step-application = Connect it with OpenID Connect, so that your members can sign in to it.
home-use-example = Use the example application
home-try = Try your application
home-step-try = Paste the settings into it, and sign in once yourself.
    .example = Open it, and sign in once yourself.
home-branding = Add your logo and colour
home-step-branding = People see them on the sign-in page and in emails.
organisations-none = There are none.
next-page = Next page
members = Members
member-suspended = suspended
member-invited = invited
    .suppressed = invited: address blocked
    .undelivered = invited: email not delivered
    .delayed = invited: email delayed
orphans =
    { $count ->
        [one] One invitation no longer works
       *[other] { $count } invitations no longer work
    }
invitation-not-changeable = The person who sent this invitation may no longer grant its roles. Take it over on the Overview first. If the inviter invited themselves, revoke it and invite them again.
invitation-not-resendable = This invitation cannot be resent or taken over. Revoke it, and invite the person again if they should have these roles.
name-confirm = Is this your name?
name-confirm-about = { $organisation } proposes to correct your name to <strong>{ $name }</strong>. All your organisations and applications would see it. If it is wrong, close this page.
name-confirm-given = First name: <strong>{ $name }</strong>.
name-confirm-family = Last name: <strong>{ $name }</strong>.
name-confirm-button = Use this name
name-confirmed = Your name is changed
    .about = You can change it again in your account.
    .next = Go to my account
answer-granted = access granted.
answer-proposed = approval requested. The role applies once it is approved.
member-above-ceiling = You cannot change this member: the role { $role } has permissions that you do not have.
organisations-not-found = No organisation has this name.
account-wrong-address = Enter an address other than your current one, such as ada@example.com.
member-last-owner = This is the last owner. Make somebody else owner first.
member-last-role = Every member needs a role. Give another one first, or remove the member.
member-needs-approval = New rights need approval here. The person can ask for the role.
member-changed = Somebody else has just changed this member. Look at the page again, and then try once more.
role-give-about = With this role, a person can see or change what ordinary members cannot, also in all sub-organisations.
role-give-owner-about = An owner can do everything here, and can also take your rights away.
invitations = Invitations
invitation-again = Resend
invitation-blocked = The invitation cannot be resent, because this address is blocked for emails. Correct the address, or ask the people who run this platform.
invitation-settled = This invitation has already been accepted, declined or revoked.
mail-backlog = { $count ->
        [one] One email is
       *[other] { $count } emails are
    } waiting to be sent.
    .rate = The send rate is { $rate }.
    .end = The last email should be sent around { $time }.
    .unknown = There is no estimate of how long this will take.
requests = Requests
applications = Applications
settings = Settings
history = Audit log
organisations-above = Parent organisations

## Members

members-access-unavailable = { $access } (paused; returns when the application is available again)
members-role-below = { $role } (also in all sub-organisations)
people =
    { $count ->
        [one] One person
        [1000] 1,000 entries or more
       *[other] { $count } people
    }
time-now = just now
time-on = on { $date }
time-ago = earlier
    .minutes =
        { $count ->
            [one] a minute ago
           *[other] { $count } minutes ago
        }
    .hours =
        { $count ->
            [one] an hour ago
           *[other] { $count } hours ago
        }
    .days =
        { $count ->
            [one] yesterday
           *[other] { $count } days ago
        }
time-in = later
    .minutes =
        { $count ->
            [one] in a minute
           *[other] in { $count } minutes
        }
    .hours =
        { $count ->
            [one] in an hour
           *[other] in { $count } hours
        }
    .days =
        { $count ->
            [one] tomorrow
           *[other] in { $count } days
        }
time-for = for a while
    .minutes =
        { $count ->
            [one] for one minute
           *[other] for { $count } minutes
        }
    .hours =
        { $count ->
            [one] for one hour
           *[other] for { $count } hours
        }
    .days =
        { $count ->
            [one] for one day
           *[other] for { $count } days
        }
when = { $when }
when-joined = joined { $when }
when-invited = invited { $when }
when-begins = begins { $when }
when-removed = removed { $when }
when-asked = asked { $when }
when-accepted = accepted { $when }
when-suspended = suspended { $when }
when-used = Last used { $when }
when-added = Added { $when }
member-asked-already = This role has already been requested, and is waiting for approval.
rights-none = No rights at the moment.
right-here = As { $role }
right-above = As { $role } of <a href="{ $path }">{ $organisation }</a>
right-platform = As { $role } of the platform
right-hidden = From a parent organisation or the platform
overview = Overview
overview-attention = Needs attention
overview-waiting =
    { $count ->
        [one] One invitation is not accepted yet
       *[other] { $number } invitations are not accepted yet
    }
overview-expired =
    { $count ->
        [one] One invitation has expired
       *[other] { $number } invitations have expired
    }
overview-undelivered =
    { $count ->
        [one] One invitation was not delivered
       *[other] { $number } invitations were not delivered
    }
overview-requests =
    { $count ->
        [one] One access request is waiting
       *[other] { $number } access requests are waiting
    }
overview-review = Review
overview-capped = 10,000+
own-roles = Your roles
own-rights = What you can do here
own-above = You are not a member here. Your rights come from a parent organisation or the platform.
leave = Leave this organisation
leave-about = You lose all rights here at once. To come back, you need a new invitation.
leave-button = Leave now

## What roles and permissions allow

role-about = Can { $permissions }.
role-about-nothing = Allows nothing in Usher itself.
role-about-owner = Can do everything here, and can make other people owners.
role-about-admin = Manages people, invitations, applications and settings.
role-about-approver = Decides on requests, gives access to applications, and removes people.
role-about-user = Belongs to the organisation, and can ask for another role or application.
role-about-support = Sees and decides the requests of all organisations.
role-about-sso-admin = Connects the organisation’s single sign-on and provisioning. With that, they can sign in as any member, also as an owner. Give it only to somebody whom you would make an owner.
role-about-helpdesk = Sees why people cannot sign in or get no email, resends invitations, sends password resets and lifts lockouts.
role-about-auditor = Sees all organisations, their members, invitations and requests, and the audit log. Changes nothing.
permission-organisations-read = see the organisation
permission-organisations-create = create sub-organisations
permission-organisations-update = change the name and the rules for invitations
permission-organisations-archive = close and reopen the organisation
permission-organisations-move = move organisations
permission-members-read = see the members
permission-members-create = add members
permission-members-update = change the roles of members
permission-members-suspend = suspend members
permission-members-remove = remove members
permission-invitations-read = see the invitations
permission-invitations-create = invite people
permission-invitations-update = change invitations
permission-invitations-reissue = resend invitations
permission-invitations-revoke = revoke invitations
permission-requests-read = see requests
permission-requests-decide = decide on requests
permission-roles-manage = manage the roles
permission-applications-manage = manage the applications
permission-applications-grant = give access to applications
permission-deliveries-read = see whether emails were delivered
permission-deliveries-resend = resend emails
permission-templates-read = see email templates
permission-templates-update = change email templates
permission-audit-read = read the audit log
permission-sso-manage = manage single sign-on, and so sign in as any member
permission-operations-manage = operate the platform
permission-users-support = help people to sign in
permission-users-manage = manage all accounts
permission-owners-manage = make people owners

## Settings

settings-below = Sub-organisations
suspension = This organisation is suspended
    .about = Nobody can join it or use its applications. Administrators can still read and export its data, and remove rights. Only the platform can resume it.
    .from-platform = Message from the platform
    .mark = suspended
    .heading = Suspension
    .suspend = Suspend this organisation
    .suspend-about = Its people and service accounts lose access to applications, also in its sub-organisations. Nothing is deleted, and only the platform can resume it.
    .message = Message to its administrators
    .message-hint = Optional. Say why, and whom to contact. Other members do not see it.
    .save = Save the message
    .resume = Resume this organisation
    .next = Go to the home page
    .resumed = The organisation has been resumed since you opened this page. Continue only to suspend it again.
    .no-restore = While it is suspended, only the platform can reopen it.
    .no-undo = However, you cannot undo this while the organisation is suspended.
archived = closed
below-none = There are none yet. Create one for a part of this organisation, such as a school or a department. People with rights here also have them there.
below-create = Create a sub-organisation
role-reserved = Only { $reserved_for } can grant { $role }.
role-reserved-for-staff = Only the staff of this platform can grant { $role }.
reserved-roles = Reserved roles
    .about = Only the staff of this platform grant a reserved role here and below, and they get the requests for it. People who have it keep it. Other people’s invitations with it stop working, and groups give it to nobody new.
    .choice = Reserve for the staff
    .mark = Only the staff of this platform grant this role.
    .holder = While the person has a reserved role, only an administrator of this platform can resume or extend their membership.
    .wrong = Choose at most 20 roles that still exist.
    .changed = Somebody else has changed the settings in the meantime. Check the ticks, and save again.
    .definition = Only the staff of this platform can change a reserved role, or give another role all its permissions.
    .move = Roles are reserved here or at the destination. Ask the staff of this platform to move the organisation.
role-through-group = Your rights here come from a directory group, so you cannot give yourself a role or more permissions. Ask another administrator.

## Requests

default = default
requests-waiting = Waiting for your decision
requests-waiting-none = No requests are waiting for your decision.
requests-everywhere = Requests in all your organisations
requests-own = Your requests
requests-own-none = You have not asked for anything yet.
requests-none = No requests found.
requests-about = A request appears here when somebody asks for a role or an application, or when a new member needs approval.
requests-own-about = If you need another role or an application, ask for access.
reject-reason = Reason. { $person } will read it.
reject-button = Reject now
request-undecidable = Nobody can decide on it at the moment. An owner of the organisation can name another person who approves.
    .staff = Nobody can decide on it at the moment. The people who run this platform can name somebody who approves.
request-own-joining = Your membership
request-application-back = Back to { $application }
request-undo-late = This can no longer be undone. The person can ask again.
request-asked-again = The person has asked again in the meantime. Decide on that request.
requests-state-waiting = Waiting
requests-state-approved = Approved
requests-state-rejected = Rejected
requests-state-withdrawn = Withdrawn
requests-state-expired = Expired
request-asks-role =
    { $person } asks for { $count ->
        [one] the role
       *[other] the roles
    } { $what }
request-asks-application = { $person } asks for access to { $what }
request-offered-application = Also gives access to
request-asks-to-join =
    { $person } wants to join with { $count ->
        [one] the role
       *[other] the roles
    } { $what }
request-mark-overdue = overdue
request-mark-no-approvers = nobody there can decide
request-state-pending = waiting
request-state-approved = approved
request-state-rejected = rejected
request-state-withdrawn = withdrawn
request-state-expired = expired
request-due = Expires if not decided by
request-decided-by = Decided by
request-no-approvers = Nobody at the organisation can decide, so the request has gone to this platform’s support team.
request-obstacle-own = This is about your own rights, so somebody else decides.
request-obstacle-involved = You are involved in this request, so somebody else must decide.
request-obstacle-permission = You may see this request, but not decide on it.
request-obstacle-suspended = The organisation is suspended, so nobody can approve this.
request-obstacle-archived = The organisation is closed, so nobody can decide.
request-dates = This request is for a limited time, and the person is a member for longer. Approve it from its start, or change their membership on their page.
request-too-early = This membership starts on a later date, and the person is already a member through a directory group. Approve it on or after that date.
request-last-owner = This request has an end date, and the membership of the last owner would end with it. Make another person an owner first.
request-no-member = This person is not an active member of the organisation, so the request cannot be approved.
request-superseded = This person has lost rights since they used the join link. Reject the request, and invite them if they should join.
request-gone = What this person asks for does not exist any more. You can only reject the request.
request-domain = The organisation does not accept members with addresses at { $domain }. You can only reject the request.
access-ask = Ask for another role or application
access-ask-about = People who can decide get an email. You get one when they have decided.
access-ask-application = Ask for access to { $application }
access-ask-unusable = You are not a member of an organisation that uses this application. Ask the people who run it for an invitation.
access-invitation = Accept your invitation to continue to { $application }
access-invitation-application = The invitation is for { $application }.
access-ask-hidden = Ask from the application
    .about = Your roles do not let you see the roles and applications here. Open the application that you need and sign in: there you can ask for access to it.
    .next = Go to your requests
access-ask-what = What do you need?
access-ask-about-application = Gives access to this application.
access-ask-nothing = You already have everything that you can ask for here, or you have asked for it.
access-ask-no-organisation = You are not a member of any organisation yet.
access-ask-reason = Why do you need it? (optional)
access-ask-reason-hint = The people who decide will read this. At most 1000 characters.
access-ask-send = Send the request
access-ask-choose = Choose what you need.
access-ask-pending = You have already asked for this. The request is still waiting.
access-ask-granted = You already have this.
access-ask-member = Only active members of this organisation can ask for this.
access-ask-domain = This organisation does not accept members with addresses at { $domain }.

## Applications

application-add = Add an application
application-people = People
applies-below = Also applies in all sub-organisations
    .access = Access to the application
    .default = The default role also applies in all sub-organisations.
    .hint = People with this role also have it in every organisation below theirs that can use the application. That includes its current holders, and organisations that are created later.
    .platform = The platform’s staff get no access to other organisations by it.
    .from-above = People from parent organisations may also have access here. They are not listed.
access-offer-expired = This invitation has expired. Resend it, and then change its roles.
access-give = Grant access
access-propose = Request access
    .role = Request role
    .about = Here, a second person must approve new access and roles. You make the request, and the approvers get an email.
    .one = A new role needs approval here. Tick one new role at a time, and leave the others as they are.
    .pending = A request for this application already awaits approval.
access-unusable = Their organisation cannot use this application.
access-no-role = Choose at least one role, or remove the access.
access-no-member = Only active members of the organisation can get access.
access-to-oneself = You cannot give yourself access. Ask for it instead, so that somebody else decides.
access-above-ceiling = Only the organisation that runs the application can give this role.

## The platform

platform = Platform
users = People
staff = Staff
service-accounts = Service accounts
directories = SSO and LDAP
    .search = Name, domain or issuer
    .all = All directories
    .in-conflict = With conflicts
    .secret = With a secret to renew
    .more = Show all directories with conflicts
deliveries = Emails
sign-ins = Sign-ins
    .device = Device
    .when = When
    .about = If you do not recognise a successful sign-in, check your sign-in methods, and end your other sessions. If you have a password, change it.
sign-ins-none = No sign-ins are recorded.
sign-in-attempts = { $count } times
sign-in-outcome = failed
    .succeeded = Signed in
    .application = Signed in to { $application }
    .wrong-password = Wrong password
    .wrong-code = Wrong code
    .locked-out = Locked out
    .suspended = Account suspended
    .not-enrolled = Invitation not accepted yet
    .password-change = New password required
    .disputed = Address disputed
    .sso-required = SSO required
    .sso-refused = SSO refused
    .no-access = No access to { $application }
sign-in-by-sso = SSO
sign-in-by-social = Connected account
sign-in-by-password = Password
sign-in-by-reset-link = Password reset link
sign-in-by-passkey = Passkey
sign-in-by-app = Authenticator app
sign-in-by-email = Code by email
sign-in-by-sms = Code by SMS
sign-in-by-recovery-code = Recovery code
user-phone = Phone number
problem-address-suppressed = Nothing was sent, because emails to this address are blocked. Correct it, or have emails to it allowed again. The earlier link is unchanged.
renew-suppressed = We cannot email you a new link
    .about = Emails to your address are blocked. Ask the person who invited you for help.
refusal-approval = Your request at { $organisation } awaits approval. You get an email once it is decided.
refusal-not-approved = Your request to join { $organisation } was not approved. An administrator there can invite you again.
refusal-later = Your membership in { $organisation } starts on { $date }. Come back then.
refusal-suspended = Your membership in { $organisation } is suspended. An administrator there can resume it.
refusal-ended = Your membership in { $organisation } ended on { $date }. An administrator there can invite you again.
refusal-archived = { $organisation } is closed. Only its administrators can reopen it.
refusal-organisation-suspended = { $organisation } is suspended. Your roles are kept. Its administrators can find out more.
refusal-open-console = Manage { $organisation }
refusal-no-group = Your work account is in no group that gives access. Ask your IT department to add you to one.
refusal-not-booked = { $organisation } has not booked this application. Ask an administrator there.
refusal-declined = You declined the invitation to join { $organisation }. An administrator there can invite you again.
refusal-invitation = Your invitation to join { $organisation } no longer works. Ask an administrator there for a new one.
account-new = Create a service account
directory-new = Connect a directory
directory-secret = Enter a new secret
    .refused = { $directory } refuses the client secret, so sign-ins fail.
    .refused-mark = Secret refused
    .expiring = The client secret for { $directory } is due for renewal.
    .expiring-mark = Secret due for renewal
    .date = Expiry date:
    .about = Create a new secret at the identity provider, and save it with its expiry date.
    .more = Show all directories with a secret to renew
directory-check = Test the directory
    .good = Works
    .bad = Fails
    .warning = Warning
directory-trial = Trial sign-in at { $directory }
    .why = Only a real sign-in shows that the directory works.
    .about = A trial signs nobody in here, and changes no account.
    .button = Finish with a trial sign-in
    .claims = Claims
    .back = Back to the settings
problem-directory-is-draft = This directory is a draft. Activate it on its page first.
social-providers = Social providers
    .about = Invitees can join with an account that they already have, without a password. People at a directory’s domains do not get this choice.
    .add = Add { $provider }
    .other = Add another provider
social-delete = Delete this provider
    .about = Its people are disconnected and signed out, and get an email about it. Those without another sign-in method get back in by a password reset. Adding the provider again does not reconnect them.
    .button = Delete the provider for good
    .done = The provider has been deleted.

## Invitations of an organisation

cancel = Cancel
clipboard-copy = Copy
clipboard-copied = Copied
invite-people = Invite people
allow = Allow emails again
allow-kept = The person has refused our emails, or the address is blocked. Only the person, or the people who run this platform, can change that.
allow-too-often = Emails to this address were already allowed again within the last day. Try again tomorrow.
allow-own = We send you no emails, because one bounced or was reported as spam.
allow-own-reminders = We send you no reminders, because you have asked for that.
invitation-changed = Somebody else has just changed this invitation. Look at it again, and then save.
invitation-wrong-begin = Enter a date in the future, such as 2027-01-31.
invitation-wrong-end = Enter a date in the future, after the first day.
invitation-wrong-life = Enter a date within the next 90 days.

## The status page

status = Status
    .checked = Checked at { $time }
    .refresh = Refresh
    .sent = The last email left { $when }.
    .hours = Per hour, last 24 hours
    .hour = Hour
    .now = Now
    .quiet = None in the last 24 hours.
    .missing = The service that has this data is not responding.

## Provisioning (SCIM)

mass-removal = Mass removal at { $directory }
    .when = The last loss was { $when }.
    .about = If this is a mistake, correct the users and groups at the identity provider. This notice stays for a day, even after a correction.
    .undo = A mapping was changed too, which the platform owner can undo.
    .next = Review the changes
mass-removal-people = { $count } people lost access within an hour.
ownerless = { $organisation } has no owner
    .when = A directory removed its last owner { $when }.
    .about = An owner of the platform can give a member this role, or invite a new owner.
    .next = Appoint an owner
origins = Roles from groups
    .about = These roles and their membership cannot be removed here. Change the members of the group at the identity provider. The platform owner can change what a group gives.
    .mark = From a group
    .direct = Also granted directly, so it stays after leaving the group. Until then, it cannot be removed.
    .ending = No group gives it any more, so it is being removed
    .open = Open the mappings
origin =
    { $count ->
        [one] From the group { $groups } of the directory { $directory }
       *[other] From the groups { $groups } of the directory { $directory }
    }
problem-role-from-group = A directory group gives a role here, so that role and its membership cannot be removed or given an end. Change the group at the identity provider, or ask the platform owner to change its mapping. The membership can still be suspended.
problem-deactivated-by-directory = The directory has deactivated this account. Reactivate the person at the identity provider.
problem-provisioned-by-directory = A directory manages this account. Its email address can be changed only at the identity provider, and only the people who run this platform can delete it.
account-provisioned = Your organisation’s directory manages your account, so you cannot change your email address here. Ask your IT department.
    .erase = Your organisation’s directory manages your account, so you cannot delete it yourself. Ask your IT department, or the people who run this platform.
problem-group-mapping-not-found = This mapping does not exist, or no longer does.

## Conflicts of a directory

conflicts = Conflicts
    .about = Usher cannot tell whether these accounts belong to the directory’s people, and does not guess. Until a conflict is resolved, the person may be locked out.
    .none = There is no open conflict.
    .open = { $directory } has open conflicts
    .risk = Until you resolve them, people may be locked out, and a leaver may keep their access.
    .all = Show all conflicts
    .person = Person at the directory
    .account = Account in question
    .own-account = The person’s other account
    .recorded = The account’s address at the directory
    .signed-in = Last signed in { $when }
    .no-sign-in = No sign-in is recorded
    .sso = Last refused sign-in
    .scim = Last seen
    .effects = What happens
    .final = This cannot be undone.
    .outdated = Nothing was changed: that conflict is resolved already, or its cause is now another. This is the current list.

## Access reviews

reviews = Access reviews
    .none = There are no access reviews yet.
review = Review of members
    .application = Review of access to { $application }
    .about = Choose “Remove” for those who should no longer be members. When you save, they lose all rights here, and invitations to them are revoked. You can undo that for a day.
    .about-application = Choose “Remove” for those who no longer need this application. When you save, they lose that access and stay members.
    .done = Nobody on this page is waiting for your decision.
    .above = Members whom nobody here could review are reviewed by the parent organisation instead.
    .open-above = Open the parent organisation’s list
    .own = Review your people
    .progress = Progress
    .started = Started
    .below = with sub-organisations
    .filling = Being prepared
    .open = Open
    .overdue = Overdue
    .closing = Being closed
    .closed = Closed
    .direct = Granted directly
    .service-account = Service account
    .unnamed = Name not available
    .changed = This review has changed in the meantime, so nothing was saved. Check it, and try again. If it has repeated, open the new one under “Access reviews”.
    .not-open = This review is not open, so nothing was changed.
    .sent-before = This form was already sent with other values. Check the page, and send it again.
review-overdue = An access review is overdue
review-waiting =
    { $count ->
        [one] One member is waiting for your review
       *[other] { $count } members are waiting for your review
    }
review-due = Due date
    .extend = Extend
    .wrong = Choose a day within the next year. An extension must be later than the current due date.

"""A Django site that signs people in with django-allauth's defaults, and shows their profile as JSON.

Its settings are environment variables: `PORT`, `ISSUER`, `CLIENT_ID` and `CLIENT_SECRET`.
"""

import html
import json
import logging
import os
import secrets

from django.conf import settings
from django.core.management import call_command
from django.core.servers.basehttp import run
from django.core.wsgi import get_wsgi_application
from django.http import HttpResponse
from django.urls import include, path

# Django logs every request.
logging.disable(logging.WARNING)
PORT = int(os.environ["PORT"])
USHER = {
    "provider_id": "usher",
    "name": "Usher",
    "client_id": os.environ["CLIENT_ID"],
    "secret": os.environ["CLIENT_SECRET"],
    "settings": {"server_url": os.environ["ISSUER"]},
}

settings.configure(
    DEBUG=True,
    SECRET_KEY=secrets.token_urlsafe(),
    ROOT_URLCONF=__name__,
    STATIC_URL="static/",
    DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "file:site?mode=memory&cache=shared"}},
    INSTALLED_APPS=[
        "django.contrib.auth",
        "django.contrib.contenttypes",
        "django.contrib.sessions",
        "allauth",
        "allauth.account",
        "allauth.socialaccount",
        "allauth.socialaccount.providers.openid_connect",
    ],
    MIDDLEWARE=[
        "django.contrib.sessions.middleware.SessionMiddleware",
        "django.middleware.csrf.CsrfViewMiddleware",
        "django.contrib.auth.middleware.AuthenticationMiddleware",
        "allauth.account.middleware.AccountMiddleware",
    ],
    TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}],
    AUTHENTICATION_BACKENDS=["allauth.account.auth_backends.AuthenticationBackend"],
    SOCIALACCOUNT_PROVIDERS={"openid_connect": {"APPS": [USHER]}},
)
application = get_wsgi_application()


def profile(request):
    user = request.user
    known = {
        "user": {"first_name": user.first_name, "last_name": user.last_name, "email": user.email},
        "userinfo": user.socialaccount_set.get().extra_data["userinfo"],
    }
    return HttpResponse(f"<!doctype html><title>Application</title><pre>{html.escape(json.dumps(known))}</pre>")


urlpatterns = [path("accounts/profile/", profile), path("accounts/", include("allauth.urls"))]

call_command("migrate", verbosity=0)
run("127.0.0.1", PORT, application, threading=True, on_bind=lambda _: print(f"http://localhost:{PORT}/", flush=True))

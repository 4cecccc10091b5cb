"""A Django site that signs people in with Usher's snippet for django-allauth, and shows their profile as JSON.

Its settings are environment variables: `PORT`, `SNIPPET` and `CLIENT_SECRET`.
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

site = dict(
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
    ],
    MIDDLEWARE=[
        "django.contrib.sessions.middleware.SessionMiddleware",
        "django.middleware.csrf.CsrfViewMiddleware",
        "django.contrib.auth.middleware.AuthenticationMiddleware",
        "allauth.account.middleware.AccountMiddleware",
    ],
    TEMPLATES=[{"BACKEND": "django.template.backends.django.DjangoTemplates", "APP_DIRS": True}],
    AUTHENTICATION_BACKENDS=["allauth.account.auth_backends.AuthenticationBackend"],
)
exec(os.environ["SNIPPET"], site)
settings.configure(**{name: value for name, value in site.items() if name.isupper()})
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

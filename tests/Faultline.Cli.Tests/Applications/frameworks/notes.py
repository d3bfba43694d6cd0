"""Notebooks with notes in Django, with forms, a sign-up and CSRF tokens: notes.py TWIN.

Only the twin "fixed" has a constraint behind its check that the name of a notebook is unique.
"""

import sys
import uuid

import django
from django.conf import settings

settings.configure(
    SECRET_KEY="only for tests",
    ALLOWED_HOSTS=["localhost"],
    ROOT_URLCONF=__name__,
    LOGIN_URL="/enter",
    INSTALLED_APPS=["django.contrib.auth", "django.contrib.contenttypes", "django.contrib.sessions"],
    MIDDLEWARE=[
        "django.contrib.sessions.middleware.SessionMiddleware",
        "django.middleware.csrf.CsrfViewMiddleware",
        "django.contrib.auth.middleware.AuthenticationMiddleware",
    ],
    PASSWORD_HASHERS=["django.contrib.auth.hashers.MD5PasswordHasher"],
    DATABASES={
        "default": {"ENGINE": "django.db.backends.postgresql", "HOST": "db", "NAME": "postgres", "USER": "postgres"}
    },
)
django.setup()

# ruff: noqa: E402
from django import forms
from django.contrib import auth
from django.contrib.auth.decorators import login_required
from django.contrib.auth.forms import AuthenticationForm, UserCreationForm
from django.core.management import call_command
from django.db import connection, models, transaction
from django.http import HttpResponse
from django.middleware.csrf import get_token
from django.shortcuts import get_object_or_404, redirect
from django.urls import path


class Book(models.Model):
    id = models.UUIDField(primary_key=True, default=uuid.uuid4)
    name = models.CharField(max_length=40, unique=sys.argv[1] == "fixed")

    class Meta:
        app_label = "notes"

    def clean(self):
        if Book.objects.filter(name=self.name).exclude(id=self.id).exists():
            raise forms.ValidationError("This name is taken.")


class Note(models.Model):
    id = models.AutoField(primary_key=True)
    book = models.ForeignKey(Book, models.CASCADE)
    text = models.TextField()
    due = models.DateField()
    color = models.CharField(max_length=9, choices=[("red", "Red"), ("blue", "Blue")])

    class Meta:
        app_label = "notes"


def html_of(request, form="", action=""):
    token = f'<input type="hidden" name="csrfmiddlewaretoken" value="{get_token(request)}">'
    return f'<form method="post" action="{action}">{token}{form and form.as_p()}<button>OK</button></form>'


def handle(request, form, more=""):
    if not form.is_valid():
        return HttpResponse(html_of(request, form) + more)
    auth.login(request, form.get_user()) if isinstance(form, AuthenticationForm) else form.save()
    return redirect("/")


def form_of(request, instance, *fields):
    return forms.modelform_factory(type(instance), fields=fields)(request.POST or None, instance=instance)


@login_required
def home(request):
    books = "".join(f'<li><a href="/books/{one.id}">{one.name}</a>' for one in Book.objects.order_by("name"))
    return HttpResponse(f'<a href="/bye">Leave</a> <a href="/new">New</a> <a href="/days/1">Days</a><ul>{books}</ul>')


@login_required
def book(request, key):
    own = get_object_or_404(Book, id=key)
    notes = "".join(f"<p>{note.text}</p>" for note in own.note_set.all())
    more = f'{notes}<a href="/books/{key}/edit">Edit</a>' + html_of(request, action=f"/books/{key}/delete")
    return handle(request, form_of(request, Note(book=own), "text", "due", "color"), more)


@login_required
def edit(request, key):
    form = form_of(request, get_object_or_404(Book, id=key), "name")
    form.save = lambda: form.instance.save(force_update=True)
    return handle(request, form)


@login_required
@transaction.atomic
def delete(_, key):
    Note.objects.filter(book=key).delete()
    Book(id=key).delete()
    return redirect("/")


urlpatterns = [
    path("", home),
    path("enter", lambda r: handle(r, AuthenticationForm(r, r.POST or None), '<a href="/join">Join</a>')),
    path("join", lambda r: handle(r, UserCreationForm(r.POST or None))),
    path("bye", lambda r: auth.logout(r) or HttpResponse("Goodbye")),
    path("days/<int:day>", lambda _, day: HttpResponse(f'<a href="/days/{day + 1}">Next</a>')),
    path("new", login_required(lambda r: handle(r, form_of(r, Book(), "name")))),
    path("books/<uuid:key>", book),
    path("books/<uuid:key>/edit", edit),
    path("books/<uuid:key>/delete", delete),
]

call_command("migrate", verbosity=0)
if "notes_book" not in connection.introspection.table_names():
    with connection.schema_editor() as editor:
        editor.create_model(Book)
        editor.create_model(Note)
call_command("runserver", "0.0.0.0:8000", use_reloader=False)

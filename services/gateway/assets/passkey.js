const button = document.getElementById("passkey-button");
const bytes = (text) => Uint8Array.from(atob(text.replace(/-/g, "+").replace(/_/g, "/")), (c) => c.charCodeAt(0));
const text = (data) => btoa(String.fromCharCode(...new Uint8Array(data))).replace(/\+/g, "-").replace(/\//g, "_").replace(/=/g, "");
let waiting;
// The time at which the address field needs a new challenge. One lasts for 30 minutes.
let autofillDueAt = 0;

// Asks the browser for a passkey, and submits the form with it. A browser allows one such question at a time.
async function ask(mediation) {
  waiting?.abort();
  const { signal } = (waiting = new AbortController());
  const body = new URLSearchParams({ purpose: button.value });
  const answer = await fetch("/second-factor/passkey", { method: "POST", body, signal });
  const { token, options: publicKey } = await answer.json();
  publicKey.challenge = bytes(publicKey.challenge);
  for (const key of publicKey.allowCredentials ?? publicKey.excludeCredentials ?? []) key.id = bytes(key.id);
  if (publicKey.user) publicKey.user.id = bytes(publicKey.user.id);
  const credential = await (publicKey.user
    ? navigator.credentials.create({ publicKey, signal })
    : navigator.credentials.get({ publicKey, signal, mediation }));

  const response = {};
  for (const name of ["clientDataJSON", "attestationObject", "authenticatorData", "signature", "userHandle"]) {
    if (credential.response[name]) response[name] = text(credential.response[name]);
  }
  const { id, type, rawId } = credential;
  const { form } = button;
  const { credProps } = credential.getClientExtensionResults?.() ?? {};
  form.elements.passkey.value = JSON.stringify({ id, type, rawId: text(rawId), response, extensions: { credProps } });
  form.elements.challenge.value = token;
  form.submit();
}

// Lets the address field offer the passkeys. Timers stop while a device sleeps, so the clock decides.
function renewAutofill() {
  if (document.hidden || Date.now() < autofillDueAt) return;
  autofillDueAt = Date.now() + 20 * 60_000;
  ask("conditional").catch((error) => {
    // Only the browser's own refusals are final. The network may still be down after a device wakes up.
    if (!(error instanceof DOMException)) autofillDueAt = Date.now() + 60_000;
  });
}

// An invitation's page has no button that asks the browser, only a form that leads to one.
const offer = document.getElementById("passkey-offer");
if (offer) offer.hidden = !window.PublicKeyCredential;

// The tab keeps a typed name while the passkey is created, for the form that follows.
const enrolment = document.getElementById("enrolment");
offer?.addEventListener("submit", () => {
  const fields = [...enrolment.querySelectorAll("[name$=_name]")];
  sessionStorage[enrolment.action] = JSON.stringify(fields.map(({ name, value }) => [name, value]));
});
if (enrolment && sessionStorage[enrolment.action]) {
  for (const [name, value] of JSON.parse(sessionStorage[enrolment.action])) {
    if (enrolment.elements[name]) enrolment.elements[name].value = value;
  }
  delete sessionStorage[enrolment.action];
}

if (button && window.PublicKeyCredential) {
  const failure = document.getElementById("passkey-failure");
  button.hidden = false;
  button.addEventListener("click", () => {
    failure.hidden = true;
    // A renewal would cancel the browser's dialog.
    autofillDueAt = Infinity;
    ask().catch((error) => {
      failure.hidden = error.name === "AbortError";
      if (!failure.hidden) autofillDueAt = 0;
    });
  });
  if (button.value === "sign-in") {
    PublicKeyCredential.isConditionalMediationAvailable?.().then((isAvailable) => {
      if (!isAvailable) return;
      renewAutofill();
      setInterval(renewAutofill, 10_000);
      document.addEventListener("visibilitychange", renewAutofill);
    });
  }
}

// Adds "Show" to passwords, and "Copy" to read-only fields and to elements with `data-copy`.
// The words come from the attributes of this script's element, in the language of the page.
{
  const words = document.querySelector("script[data-show]").dataset;

  const addButton = (element, text, act) => {
    const button = document.createElement("button");
    Object.assign(button, { type: "button", className: "second addon", textContent: text, ariaLive: "polite" });
    const label = element.labels?.[0];
    if (label) button.setAttribute("aria-describedby", (label.id ||= `${element.id}-label`));
    button.addEventListener("click", () => act(button));
    element.after(button);
    return button;
  };

  for (const field of document.querySelectorAll("main input[type=password]")) {
    const show = (isShown) => {
      field.type = isShown ? "text" : "password";
      button.textContent = isShown ? words.hide : words.show;
    };
    const button = addButton(field, words.show, () => show(field.type === "password"));
    // Browsers send visible text to their spelling service, and remember it once it is submitted.
    Object.assign(field, { spellcheck: false, autocapitalize: "none" });
    field.form?.addEventListener("submit", () => show(false));
  }

  // Shows the URL that a new application gets if the field for its start stays empty.
  const start = document.querySelector("form[action$='/applications/new'] #initiate_login_url");
  const showStart = () => {
    const origin = /^\s*(https?:\/\/[^\s/?#]+)/im.exec(start.form.redirect_urls.value)?.[1];
    const isNative = start.form.public.checked && /^http:/i.test(origin) && !/:\d+$/.test(origin);
    start.placeholder = origin && !isNative ? `${origin}/` : "";
  };
  start?.form.addEventListener("input", showStart);
  if (start) showStart();

  // Only https and localhost have a clipboard.
  if (navigator.clipboard) {
    for (const element of document.querySelectorAll("main :is(input[type=text][readonly]:not([inputmode=email]), [data-copy])")) {
      addButton(element, words.copy, async (button) => {
        await navigator.clipboard.writeText(element.value ?? element.innerText);
        button.textContent = words.copied;
        setTimeout(() => (button.textContent = words.copy), 3000);
      });
    }
  }
}

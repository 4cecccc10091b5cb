// Lets the console answer typing: the search and the filters apply at once, and menus follow the arrow keys.
// Each request is one that a form of the page sends without this script, too.
if (document.querySelector(".sidebar")) {
  const PAUSE_MS = 200;
  const TIMEOUT_MS = 15000;

  // Gets the page of a form once the person pauses. A later call cancels the earlier one.
  let latest;
  const loadSoon = (form, show) => {
    latest?.abort();
    const { signal } = (latest = new AbortController());
    setTimeout(async () => {
      const url = new URL(form.getAttribute("action"), location);
      url.search = new URLSearchParams(new FormData(form));
      // The search would lead on to a single match.
      const request = url.pathname === "/search" ? `${url}&stay=1` : url;
      let html;
      try {
        const limit = AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]);
        const answer = await fetch(request, { signal: limit, redirect: "error", headers: { accept: "text/html" } });
        // A page with 422 shows its form with the error.
        if (answer.ok || answer.status === 422) html = await answer.text();
      } catch {
        // Submitting the form shows what is wrong, such as an ended session.
      }
      if (!signal.aborted) show(html && new DOMParser().parseFromString(html, "text/html"), url);
    }, PAUSE_MS);
  };

  // Adds a line that screen readers read out when it changes.
  const addStatus = (parent) =>
    parent.appendChild(Object.assign(document.createElement("p"), { className: "hidden", ariaLive: "polite" }));

  // Moves the focus to the next or the previous of some elements.
  const moveFocus = (event, elements) => {
    const at = elements.indexOf(document.activeElement);
    const target = { ArrowDown: at + 1, ArrowUp: Math.max(at, 0) - 1 }[event.key];
    if (target === undefined) return;
    event.preventDefault();
    elements.at(target % elements.length)?.focus();
  };

  // The search: a dialog with a copy of the sidebar's form.
  const finder = document.querySelector(".sidebar .find");
  const dialog = Object.assign(document.createElement("dialog"), { className: "palette", ariaLabel: finder.ariaLabel });
  const search = dialog.appendChild(finder.cloneNode(true));
  const results = dialog.appendChild(document.createElement("div"));
  const searchStatus = addStatus(dialog);
  search.role = search.ariaLabel = null;
  search.query.placeholder = finder.ariaLabel;
  document.body.append(dialog);

  // The results stay while newer ones load, but Enter must not open one of them then.
  let firstResult;
  const find = () => {
    firstResult = null;
    loadSoon(search, (page) => {
      results.replaceChildren(...(page?.getElementById("results")?.children ?? []));
      firstResult = results.querySelector(".rows a[href^='/']");
      searchStatus.textContent = (firstResult ?? results.querySelector(".empty strong"))?.textContent ?? "";
    });
  };
  const openSearch = () => {
    if (dialog.open) return;
    dialog.showModal();
    search.query.value = finder.query.value;
    finder.query.value = "";
    search.query.focus();
    results.replaceChildren();
    find();
  };
  finder.addEventListener("click", openSearch);
  finder.addEventListener("input", (event) => event.isComposing || openSearch());
  finder.addEventListener("compositionend", openSearch);
  search.addEventListener("input", find);
  search.addEventListener("submit", (event) => {
    if (!firstResult) return;
    event.preventDefault();
    firstResult.click();
  });
  dialog.addEventListener("click", (event) => event.target === dialog && dialog.close());
  dialog.addEventListener("keydown", (event) => {
    if (event.isComposing) return;
    // In a search field, Escape would only clear the text.
    if (event.key === "Escape") dialog.close();
    moveFocus(event, [search.query, ...results.querySelectorAll("a")]);
  });

  document.addEventListener("keydown", (event) => {
    const isTyping = event.target.matches("input:not([type=checkbox], [type=radio]), textarea, select");
    const hasControl = event.ctrlKey || event.metaKey;
    if (hasControl ? event.key === "k" && !event.altKey : event.key === "/" && !isTyping) {
      event.preventDefault();
      openSearch();
    }
    // In a menu or on its button. Escape closes a menu without this script.
    const menu = [event.target.popoverTargetElement, event.target.closest(".menu")].find((near) => near?.matches(".menu"));
    if (!menu) return;
    // A click, because the menu stands beside the button that has opened it.
    if (event.key.match(/^Arrow(Up|Down)$/) && !menu.matches(":popover-open")) event.target.click();
    moveFocus(event, [...menu.querySelectorAll("a, button:enabled")]);
  });

  // Replaces everything in `main` but one field, which keeps its focus and what is being typed.
  const replaceAround = (kept, fresh) => {
    for (; !kept.matches("main"); [kept, fresh] = [kept.parentElement, fresh.parentElement]) {
      const nodes = [...fresh.parentElement.childNodes];
      const at = nodes.indexOf(fresh);
      for (const old of [...kept.parentElement.childNodes]) if (old !== kept) old.remove();
      kept.before(...nodes.slice(0, at));
      kept.after(...nodes.slice(at + 1));
    }
  };

  const filterStatus = addStatus(document.querySelector("footer"));
  document.querySelector("main").addEventListener("input", ({ target }) => {
    const form = target.closest("form[method=get][role=search]");
    if (!form || target.matches("[data-waits-for-enter]")) return;
    loadSoon(form, (page, url) => {
      const focused = document.activeElement;
      const kept = focused.id && form.contains(focused) ? focused : target;
      const fresh = page?.getElementById(kept.id);
      // The list must not stay under a filter that it does not match.
      if (!fresh) return form.requestSubmit();
      replaceAround(kept, fresh);
      if (!focused.isConnected) kept.focus();
      history.replaceState(null, "", url);
      filterStatus.textContent = document.querySelector("main :is(.sum > p, .empty strong)")?.textContent ?? "";
    });
  });
}

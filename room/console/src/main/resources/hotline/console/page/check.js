// Forms. While the officer types, the node reads each field back; nothing is sent by that. What is
// typed stays in this window until it is sent, also across a STOP, a reload or a new sign-in.
(() => {
  "use strict";
  const QUIET_MS = 250;
  const PATIENCE_MS = 10000;
  const KEPT = "hotline.typed ";
  const KEPT_MS = 3600000;
  const SENT = "hotline.typed-sent";

  const action = (form) => form.getAttribute("action");
  const isOurs = (form) => form?.matches("main form[action^='/act/']");
  const noteOf = (field) => field.form.querySelector(`[data-note="${CSS.escape(field.name)}"]`);

  function note(field, wrong, ...words) {
    const output = noteOf(field);
    if (!output) return;
    output.replaceChildren(...words);
    output.classList.toggle("bad", wrong);
    field.ariaInvalid = wrong ? "true" : null;
  }

  // ---- read-backs
  let quiet = 0;
  let latest = 0;
  const verdictOf = (form) => (["flight", "keep-out"].includes(form.id) ? document.getElementById("check") : null);

  function soon(form) {
    const number = latest += 1;
    verdictOf(form)?.setAttribute("data-old", "");
    form.querySelector(".brief")?.replaceChildren();
    clearTimeout(quiet);
    quiet = setTimeout(check, QUIET_MS, form, number);
  }

  async function check(form, number) {
    const body = new URLSearchParams([...new FormData(form)].filter(([, value]) => typeof value === "string"));
    body.set("checked", action(form));
    const text = await fetch("/act/check", { method: "POST", body, signal: AbortSignal.timeout(PATIENCE_MS) })
      .then((answer) => (answer.ok ? answer.text() : "")).catch(() => "");
    if (number !== latest || !form.isConnected) return; // an answer to what is no longer typed
    const fresh = new DOMParser().parseFromString(text, "text/html");
    for (const field of form.elements) {
      const next = field.name && fresh.querySelector(`[data-note="${CSS.escape(field.name)}"]`);
      if (next && field.value.trim()) note(field, next.matches(".bad"), ...next.childNodes);
      else if (field.name && (field.value.trim() || noteOf(field)?.matches(":not(.bad)"))) note(field, false);
    }
    const verdict = fresh.getElementById("check");
    if (verdict) verdictOf(form)?.replaceWith(verdict);
    else verdictOf(form)?.replaceChildren(hotlineText("script.form.no-answer"));
    // On a phone the result stands far below the button, and STOP may cover a read-back.
    form.querySelector(".brief")?.replaceChildren(...verdict?.querySelector("h2").cloneNode(true).childNodes ?? []);
    if (document.activeElement.form === form) noteOf(document.activeElement)?.scrollIntoView({ block: "nearest" });
    document.dispatchEvent(new Event("hotline:checked"));
  }

  // The browser would name one empty field at a time, in its own language.
  hotline.on("invalid", (event) => {
    const field = event.target;
    if (!isOurs(field.form) || !field.validity.valueMissing) return;
    if (!noteOf(field)) field.parentElement.appendChild(document.createElement("output")).dataset.note = field.name;
    event.preventDefault();
    note(field, true, hotlineText("script.form.required"));
    field.form.querySelector(":invalid:not(fieldset)").focus();
  }, true);

  // ---- what was typed. Ticks and choices that commit a party are never restored.
  const keyOf = (form) => `${KEPT}${form.elements.page?.value} ${form.elements.form?.value ?? action(form)}`;
  // The version goes with the text, so that an old text is never sent as a change of a newer version.
  // Pasted cells are never stored, because columns that are not mapped can name passengers.
  const KEPT_FIELDS = "textarea:not([name=pasted]), select, input:not([type]), [type=text], [name=version], [name=after], [name^=was]";
  const kept = (form) => [...form.querySelectorAll(KEPT_FIELDS)];
  const names = (form) => kept(form).map((field) => field.name).join();

  function keep(form) {
    if (kept(form).every((field) => field.type === "hidden")) return;
    const typed = { at: Date.now(), names: names(form), values: kept(form).map((field) => field.value) };
    try { sessionStorage.setItem(keyOf(form), JSON.stringify(typed)); } catch { /* no room: the form still has it */ }
  }

  function restore(form) {
    const typed = JSON.parse(sessionStorage.getItem(keyOf(form)));
    if (typed?.names !== names(form) || Date.now() - typed.at > KEPT_MS) return;
    const fields = kept(form);
    const before = fields.map((field) => field.value);
    const changed = fields.filter((field, i) => field.value !== typed.values[i]);
    if (changed.every((field) => field.type === "hidden")) return;
    const fill = (values) => { fields.forEach((field, i) => { field.value = values[i]; }); soon(form); };
    fill(typed.values);
    changed.forEach(unfold);
    const discard = Object.assign(document.createElement("button"), { type: "button", className: "btn" });
    const line = Object.assign(document.createElement("p"), { className: "restored" });
    discard.textContent = hotlineText("script.form.discard");
    discard.onclick = () => { fill(before); sessionStorage.removeItem(keyOf(form)); line.remove(); };
    line.append(hotlineText("script.form.restored"), " ", discard);
    form.prepend(line);
    form.dispatchEvent(new Event("hotline:restored"));
  }

  function unfold(field) {
    for (let fold = field.closest("details"); fold; fold = fold.parentElement.closest("details")) fold.open = true;
  }

  hotline.on("input", ({ target: field }) => {
    if (!isOurs(field.form)) return;
    keep(field.form);
    if (noteOf(field)?.matches(".bad")) note(field, false);
    soon(field.form);
  });
  hotline.on("submit", ({ target: form }) => {
    sessionStorage.setItem(SENT, keyOf(form));
    if (action(form) !== "/sign-out") return;
    for (const key of Object.keys(sessionStorage)) if (key.startsWith(KEPT)) sessionStorage.removeItem(key);
  }, true);

  // An accepted form leads to an address with "said" or, if its result is a secret, to a page that shows it once.
  if (new URLSearchParams(location.search).has("said") || document.querySelector("[data-shown-once]")) sessionStorage.removeItem(sessionStorage.getItem(SENT));
  sessionStorage.removeItem(SENT);
  for (const form of [...document.forms].filter(isOurs)) (form.matches("[data-returned]") ? keep : restore)(form);
  const wrong = document.querySelectorAll("main [aria-invalid=true]");
  wrong.forEach(unfold);
  wrong[0]?.focus();
})();

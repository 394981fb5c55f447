// Protects the user's work while a page of casework is updated. patch.js leaves an edited form
// alone, and this module puts the form back if an element around it has been replaced.
import { onEachPage } from "./each-page.js";

/** @type {Map<string, HTMLFormElement>} */
const editedForms = new Map();

/** @type {Map<string, HTMLElement>} The notices that show the text of forms that have gone. */
const notices = new Map();

/** @type {Set<string>} The forms for signing terms that this page has shown. */
const signingFormIds = new Set();

/** @type {HTMLElement | null} The element that had the focus last. */
let focused = null;

/** @param {Element} form */
const idOf = (form) => form.querySelector("input[name=form]")?.getAttribute("value") ?? "";

/** @param {EventTarget | null} target a form, or an element in it */
function protect(target) {
  const form = target instanceof Element ? target.closest(".casework form") : null;
  if (!(form instanceof HTMLFormElement)) return;
  form.toggleAttribute("data-edited", true);
  editedForms.set(idOf(form), form);
}

/**
 * Shows what was typed into a form that is no longer offered, so that it can be copied.
 *
 * @param {HTMLFormElement} form
 */
function showUnsentText(form) {
  const text = [...form.querySelectorAll("textarea, input:not([type])")]
    .map((field) => /** @type {HTMLInputElement} */ (field).value)
    .join("\n")
    .trim();
  if (!text || notices.has(idOf(form))) return;
  const notice = Object.assign(document.createElement("section"), {
    className: "pane told p2 unsent-text",
    role: "status",
  });
  const quote = Object.assign(document.createElement("blockquote"), {
    textContent: text,
    dir: "auto",
  });
  notice.append(hotlineText("script.form.gone"), quote);
  document.querySelector("main")?.before(notice);
  notice.scrollIntoView({ block: "nearest" });
  notices.set(idOf(form), notice);
}

function restoreForms() {
  for (const [id, form] of editedForms) {
    if (form.isConnected) continue;
    const blank = [...document.querySelectorAll(".casework form")].find(
      (each) => idOf(each) === id,
    );
    if (blank) {
      blank.replaceWith(form);
      form.closest("details")?.toggleAttribute("open", true);
      if (form.contains(focused)) focused?.focus({ preventScroll: true });
      notices.get(id)?.remove();
      notices.delete(id);
    } else if (!document.documentElement.hasAttribute("data-loading")) {
      showUnsentText(form); // While a page loads, the form may have gone because it was sent.
    }
  }
}

/**
 * Asks for a confirmation before signing terms that arrived after others were shown. A party could
 * otherwise replace its proposal between the reading and the press.
 */
function guardSignatures() {
  const isFirst = signingFormIds.size === 0;
  for (const label of document.querySelectorAll("[data-if-replaced]")) {
    const form = label.closest("form");
    if (!form || signingFormIds.has(idOf(form))) continue;
    signingFormIds.add(idOf(form));
    if (isFirst) continue;
    label.removeAttribute("hidden");
    label.querySelector("input")?.removeAttribute("disabled");
    protect(form);
  }
}

for (const type of ["input", "invalid", "hotline:restored"])
  document.addEventListener(type, ({ target }) => protect(target), true);
document.addEventListener("focusin", ({ target }) => {
  focused = target instanceof HTMLElement ? target : null;
  if (focused?.matches("textarea, input")) protect(focused);
});
document.addEventListener("hotline:shown", () => {
  restoreForms();
  guardSignatures();
});
onEachPage(() => {
  for (const each of [editedForms, notices, signingFormIds]) each.clear();
  protect(document.querySelector("form[data-returned]"));
  guardSignatures();
});

// The choices in the panel of the day board (board/choice.jte). Each is a link, which this module
// follows by updating the page in place, so that the focus and the scrolled rows stay as they are.
// A strip is one stop of the Tab key, and the arrow keys choose within it.
import { refreshSoon } from "./page-updates.js";

const CHOICE = "#selected a[data-choice]";

/** @param {Element} strip */
const choicesOf = (strip) => [...strip.querySelectorAll("a")];

/** Removes all choices of a strip from the order of the Tab key, apart from the present one. */
function setTabStops() {
  for (const strip of document.querySelectorAll("#selected .choice-strip")) {
    const choices = choicesOf(strip);
    const stop =
      choices.find((each) => each === document.activeElement) ??
      choices.find((each) => each.ariaCurrent) ??
      choices[0];
    for (const each of choices) each.tabIndex = each === stop ? 0 : -1;
  }
}

/** Withholds "Apply" while the panel still shows an earlier choice than the address names. */
function markPending() {
  const panel = document.querySelector("#selected .chosen-move[data-move]");
  const query = new URLSearchParams(location.search);
  const wanted = `${query.get("feet")}:${query.get("seconds")}`;
  const isPending = query.has("feet") && panel?.getAttribute("data-move") !== wanted;
  panel?.querySelector(".applying")?.toggleAttribute("inert", isPending);
}

/** @param {HTMLAnchorElement} link */
function choose(link) {
  link.focus();
  hotline.replaceAddress(link.pathname + link.search);
  document.querySelector(".frame")?.removeAttribute("data-page"); // A refused form had set it.
  markPending();
  refreshSoon();
}

document.addEventListener("click", (event) => {
  const link = event.target instanceof Element && event.target.closest(CHOICE);
  if (!(link instanceof HTMLAnchorElement) || event.ctrlKey || event.metaKey || event.shiftKey)
    return;
  event.preventDefault();
  choose(link);
});

document.addEventListener("keydown", (event) => {
  const { target, key } = event;
  if (!(target instanceof HTMLAnchorElement) || event.altKey || event.ctrlKey || event.metaKey)
    return;
  const strip = target.closest("#selected .choice-strip");
  const step = { ArrowLeft: -1, ArrowRight: 1 }[key];
  if (!strip || !step) return;
  event.preventDefault();
  const choices = choicesOf(strip);
  const next = choices[choices.indexOf(target) + step];
  if (next) choose(next);
});

/** @type {string | undefined} The choice that had the focus before an update. */
let focusedId;
document.addEventListener("focusin", ({ target }) => {
  focusedId = target instanceof Element && target.matches(CHOICE) ? target.id : undefined;
});
document.addEventListener("pointerdown", ({ target }) => {
  if (!(target instanceof Element && target.closest(CHOICE))) focusedId = undefined;
});

// An update replaces a choice that has passed from one part of its strip to another.
document.addEventListener("hotline:shown", () => {
  if (focusedId && document.activeElement === document.body)
    document.getElementById(focusedId)?.focus({ preventScroll: true });
  setTabStops();
  markPending();
});
document.addEventListener("hotline:page", setTabStops);
setTabStops();

// Makes each table of flights one stop of Tab. The arrow keys move between its rows, across its
// pages, and between the controls of a row. Opening a change in flight puts the focus in its field.
import { onEachPage } from "./each-page.js";

const CONTROLS = "tbody :is(a[href], button, input:not([type=hidden]))";

/** @type {WeakMap<Element, HTMLElement>} For each table, the control that last had the focus. */
const stops = new WeakMap();

/** @type {(parent: Element) => HTMLElement[]} */
const controlsOf = (parent) =>
  [...parent.querySelectorAll(CONTROLS)].filter(
    /** @returns {each is HTMLElement} */
    (each) => each instanceof HTMLElement && !each.matches(":disabled"),
  );

/** A live update restores the server's attributes, so this also runs after each of them. */
function markStops() {
  for (const table of document.querySelectorAll("table.board")) {
    const controls = controlsOf(table);
    const stop =
      controls.find((each) => each === stops.get(table)) ??
      controls.find((each) => each.closest("[aria-current]")) ??
      controls[0];
    for (const each of controls) each.tabIndex = each === stop ? 0 : -1;
  }
}

/** @param {FocusEvent} event */
function rememberStop({ target }) {
  if (!(target instanceof HTMLElement) || !target.matches(CONTROLS)) return;
  const table = target.closest("table.board");
  if (!table) return;
  stops.set(table, target);
  markStops();
}

/**
 * Returns the control to which a key leads, or the link to the page on which that control is.
 *
 * @param {string} key
 * @param {HTMLElement} from
 * @param {Element} row
 * @param {Element} table
 * @returns {HTMLElement | null | undefined}
 */
function targetOf(key, from, row, table) {
  // A vertical move ends on a flight's name, so that Enter cannot start another flight's check.
  const names = [...table.querySelectorAll("tr")].flatMap((each) => controlsOf(each).slice(0, 1));
  const across = controlsOf(row);
  const index = names.indexOf(across[0]);
  const forward = document.dir === "rtl" ? -1 : 1;
  switch (key) {
    case "ArrowDown":
      return names[index + 1] ?? table.querySelector("a[rel=next]");
    case "ArrowUp":
      return names[index - 1] ?? table.querySelector("a[rel=prev]");
    case "Home":
      return names[0];
    case "End":
      return names.at(-1);
    case "ArrowRight":
      return across[across.indexOf(from) + forward];
    case "ArrowLeft":
      return across[across.indexOf(from) - forward];
    default:
      return null;
  }
}

/** @param {KeyboardEvent} event */
function move(event) {
  const from = event.target;
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  if (!(from instanceof HTMLElement) || !from.matches(CONTROLS)) return;
  const row = from.closest("tr");
  const table = from.closest("table.board");
  const target = row && table && targetOf(event.key, from, row, table);
  if (!target) return;
  event.preventDefault();
  if (!target.matches("[rel]")) target.focus();
  else if (!event.repeat) target.click();
}

/** Gives the focus to the row that the address names, unless the officer is already elsewhere. */
function focusNamedRow() {
  const row = document.getElementById(location.hash.slice(1));
  if (row?.matches("table.board tr") && !document.activeElement?.closest(".sidebar, .urgent"))
    controlsOf(row)[0]?.focus({ preventScroll: true });
}

/** @param {MouseEvent} event */
function focusFieldOfChange(event) {
  const summary = event.target instanceof Element && event.target.closest("#change summary");
  const change = summary && summary.closest("details");
  if (!change || change.open) return;
  const field = change.querySelector("input:not([type=hidden])");
  if (!(field instanceof HTMLElement)) return;
  // The browser would open the form only after this event, and a hidden field takes no focus.
  event.preventDefault();
  change.open = true;
  field.focus();
}

export function followBoardKeys() {
  document.addEventListener("click", focusFieldOfChange);
  document.addEventListener("keydown", move);
  document.addEventListener("focusin", rememberStop);
  document.addEventListener("hotline:shown", markStops);
  onEachPage(() => {
    markStops();
    focusNamedRow();
  });
}

// Delivers a click to the control on which the press began. A browser loses the click if an update
// moves or replaces that control before the release, which on a busy machine can take a while.

const CONTROLS = "button, summary, a[href]";

/** These fields depend on the request that rendered a form, and not on what the form does. */
const INCIDENTAL_FIELDS = ["csrf", "page"];

/** @type {{ control: HTMLElement, meaning: string, box: DOMRect } | null} */
let press = null;
let isDelivered = false;

/**
 * Describes what a control does, so that it is recognised in a newer version of the page.
 *
 * @param {HTMLElement} control
 */
function meaningOf(control) {
  const form = control instanceof HTMLButtonElement ? control.form : null;
  const fields = form ? [...new FormData(form)] : [];
  return JSON.stringify([
    control.closest("li[data-key], section[data-key]")?.getAttribute("data-key"),
    control.getAttribute("href") ?? control.textContent,
    control.getAttribute("value"),
    form?.getAttribute("action"),
    fields.filter(([name]) => !INCIDENTAL_FIELDS.includes(name)),
  ]);
}

/** @param {Element} element */
const isVisible = (element) => element.getClientRects().length > 0;

/** @param {string} meaning */
const findControls = (meaning) =>
  [...document.querySelectorAll(CONTROLS)]
    .filter((each) => each instanceof HTMLElement)
    .filter((each) => isVisible(each) && meaningOf(each) === meaning);

/** @type {(box: DOMRect, event: MouseEvent) => boolean} */
const contains = ({ left, right, top, bottom }, { clientX: x, clientY: y }) =>
  x >= left && x <= right && y >= top && y <= bottom;

/** @param {PointerEvent} event */
function onPress({ target, button, ctrlKey, altKey, metaKey, shiftKey }) {
  const control = target instanceof Element ? target.closest(CONTROLS) : null;
  const isPlain = button === 0 && !(ctrlKey || altKey || metaKey || shiftKey);
  isDelivered = false;
  press =
    isPlain && control instanceof HTMLElement
      ? { control, meaning: meaningOf(control), box: control.getBoundingClientRect() }
      : null;
}

/** @param {PointerEvent} event */
function onRelease(event) {
  if (!press) return;
  const { control, meaning, box } = press;
  press = null;
  if (!contains(box, event)) return; // Moving away cancels a press.
  // Only a live update can turn a control into another.
  const isIntact =
    isVisible(control) && (!control.closest("[data-live]") || meaningOf(control) === meaning);
  if (isIntact && contains(control.getBoundingClientRect(), event)) return;
  const same = isIntact ? [control] : findControls(meaning);
  isDelivered = true;
  if (same.length === 1) same[0].click();
}

/** @param {MouseEvent} event */
function dropMisdirectedClick(event) {
  if (!isDelivered || event.detail === 0) return; // A key or a script has a count of zero.
  isDelivered = false;
  event.preventDefault();
  event.stopImmediatePropagation();
}

export function followPresses() {
  window.addEventListener("pointerdown", onPress, true);
  window.addEventListener("pointerup", onRelease, true);
  window.addEventListener("click", dropMisdirectedClick, true);
  // The second press of a double click may have hit a control that has just moved there.
  window.addEventListener("mousedown", ({ detail }) => {
    if (detail > 1) press = null;
  });
}

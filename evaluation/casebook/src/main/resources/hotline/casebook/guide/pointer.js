// Finds the element at which a caption points in a room, and follows it while the page changes.

const FOLLOW_INTERVAL_MS = 150;
/** The ring is drawn outside the box, so the box keeps this distance from the edge of the room. */
const EDGE_MARGIN_PX = 5;

/** @type {ReturnType<typeof setInterval> | undefined} */
let timer;

/** @param {string} text Ignores letter case, the kind of white space, and directional marks. */
const normalise = (text) =>
  text
    .replace(/\p{Cf}/gu, "")
    .replace(/\s+/g, " ")
    .toLowerCase();

/** @param {GuidePointer} pointer */
function find({ selector, words }) {
  const matches = [...document.querySelectorAll(selector)].filter((element) =>
    normalise(element.textContent ?? "").includes(normalise(words)),
  );
  // A card that the list has folded into a row is opened, as the officer would open it.
  const unfolder = matches[0]?.closest("[data-folded]")?.querySelector(".unfold");
  if (unfolder instanceof HTMLElement) unfolder.click();
  return matches.find((element) => element.checkVisibility());
}

/**
 * Opens the folds around an element.
 * @param {Element} element
 */
function unfold(element) {
  const fold = element.parentElement?.closest("details");
  if (!fold) return;
  fold.open = true;
  unfold(fold);
}

/**
 * Fills in the fields of an element's form that are still empty.
 * @param {Element} element
 * @param {Record<string, string>} typed
 */
function fillForm(element, typed) {
  for (const [name, value] of Object.entries(typed)) {
    const field = element.closest("form")?.elements.namedItem(name);
    if (field && "value" in field && !field.value && field instanceof Element) {
      unfold(field);
      field.value = value;
      field.dispatchEvent(new Event("input", { bubbles: true }));
    }
  }
}

/**
 * @param {Element} element
 * @returns {GuideBox | null} The part of the element that is inside the window.
 */
function visibleBox(element) {
  const bounds = element.getBoundingClientRect();
  const left = Math.max(bounds.left, EDGE_MARGIN_PX);
  const top = Math.max(bounds.top, EDGE_MARGIN_PX);
  const width = Math.min(bounds.right, innerWidth - EDGE_MARGIN_PX) - left;
  const height = Math.min(bounds.bottom, innerHeight - EDGE_MARGIN_PX) - top;
  return width > 0 && height > 0 ? { left, top, width, height } : null;
}

/**
 * Keeps an element in view and reports its box, until the next call. Live updates can add, move or
 * replace the element at any time.
 * @param {GuidePointer | null} pointer Null stops pointing.
 * @param {Record<string, string>} typed The values for the form around the element.
 * @param {(box: GuideBox | null) => void} report
 */
export function follow(pointer, typed, report) {
  clearInterval(timer);
  report(null);
  if (!pointer) return;
  let reported = "null";
  const update = () => {
    if (Object.keys(typed).length) document.querySelectorAll(pointer.selector).forEach(unfold);
    const element = find(pointer);
    if (element) fillForm(element, typed);
    const before = element ? visibleBox(element) : null;
    if (!before || JSON.stringify(before) !== reported)
      element?.scrollIntoView({ block: "nearest" });
    const box = element ? visibleBox(element) : null;
    if (JSON.stringify(box) !== reported) report(box);
    reported = JSON.stringify(box);
  };
  update();
  timer = setInterval(update, FOLLOW_INTERVAL_MS);
}

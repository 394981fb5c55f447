// Keeps the item under the pointer in its place while an officer is about to press it. Only a pinned
// card can still displace it, and a click that was aimed before that happened is then dropped.

const ITEMS = ":is(#todo, #alarm-banner, #strips) li[data-id]";
const CONTROLS = "button, summary, a[href]";
/** A pointer that has not moved for this long is resting, and no longer aiming. */
const AIM_MS = 4000;
/** An officer needs this long to notice that something else is under the pointer. */
const REACTION_MS = 700;
const REAIM_PX = 8;

/** @type {{ x: number, y: number, id: string } | null} */
let aim = null;
/** @type {{ x: number, y: number, at: number } | null} */
let displaced = null;
/** @type {HTMLElement | null} */
let padded = null;
/** @type {number | undefined} */
let timer;

/** @type {(page: Document) => HTMLElement | undefined} */
const findAimed = (page) =>
  [...page.querySelectorAll(ITEMS)]
    .filter((each) => each instanceof HTMLElement)
    .find((each) => each.dataset.id === aim?.id);

export const aimedItem = () => findAimed(document);

/** @param {Element} item */
function itemsAbove(item) {
  const siblings = [...(item.parentElement?.children ?? [])];
  return siblings.slice(0, siblings.indexOf(item));
}

/** @type {(control: Element | null | undefined) => string} */
const describe = (control) =>
  `${control?.closest(ITEMS)?.getAttribute("data-id")} ${control?.textContent}`;

/**
 * Applies an update without moving what the pointer is aimed at.
 *
 * @param {Document} fresh the update, in which items that would overtake the aimed one are moved
 * @param {() => void} apply
 */
export function withSteadyAim(fresh, apply) {
  const [item, next] = [aimedItem(), findAimed(fresh)];
  if (!aim || !item) {
    removePadding();
    apply();
    return;
  }
  const { x, y } = aim;
  const underPointer = () => document.elementFromPoint(x, y)?.closest(CONTROLS);
  const control = underPointer();
  const meaning = describe(control);
  const topPx = (control ?? item).getBoundingClientRect().top;
  const above = new Set(itemsAbove(item).map((each) => each.getAttribute("data-id")));
  next?.after(
    ...itemsAbove(next).filter(
      (each) => !each.hasAttribute("data-pin") && !above.has(each.getAttribute("data-id")),
    ),
  );

  removePadding();
  apply();
  padded = aimedItem() ?? null;
  const anchor = control
    ? [...(padded?.querySelectorAll(CONTROLS) ?? [])].find((each) => describe(each) === meaning)
    : padded;
  if (padded && anchor?.checkVisibility()) restorePlace(padded, anchor, topPx);
  if (describe(underPointer()) !== meaning) displaced = { x, y, at: performance.now() };
}

/** @type {(item: HTMLElement, anchor: Element, topPx: number) => void} */
const restorePlace = (item, anchor, topPx) => {
  const risePx = () => topPx - anchor.getBoundingClientRect().top;
  if (!item.dataset.pin) item.closest("#todo, #strip-rows")?.scrollBy(0, -risePx());
  const marginPx = risePx();
  if (marginPx < 1) return;
  item.style.marginTop = `${marginPx}px`;
  item.style.marginTop = `${marginPx + risePx()}px`; // Adjacent margins overlap.
};

function removePadding() {
  padded?.style.removeProperty("margin-top");
  padded = null;
}

function endAim() {
  clearTimeout(timer);
  if (!aim) return;
  aim = null;
  removePadding();
  document.dispatchEvent(new Event("hotline:aim-ended"));
}

/** @param {PointerEvent} event */
function onMove({ target, clientX: x, clientY: y, pointerType }) {
  if (pointerType === "touch" || !(target instanceof Element)) return;
  const id = target.closest(ITEMS)?.getAttribute("data-id");
  if (!target.closest("#todo, #alarm-banner, #strips")) endAim();
  if (!id) return;
  aim = { x, y, id };
  clearTimeout(timer);
  timer = setTimeout(endAim, AIM_MS);
}

/** @param {MouseEvent} event */
function onClick(event) {
  aim = null;
  if (!displaced || event.detail === 0 || performance.now() - displaced.at > REACTION_MS) return;
  if (Math.hypot(event.clientX - displaced.x, event.clientY - displaced.y) > REAIM_PX) return;
  event.preventDefault();
  event.stopImmediatePropagation();
}

export function followAim() {
  window.addEventListener("pointermove", onMove, { passive: true });
  window.addEventListener("click", onClick, true);
  window.addEventListener("keydown", endAim, true);
}

// Applies markup from the node to the elements that have the attribute data-live.
import { arrangeList } from "./list-layout.js";
import { patch } from "./patch.js";
import { withSteadyAim } from "./steady-aim.js";

/** Updates are delayed for up to this time during a press, so that its target does not move. */
const PRESS_MS = 500;
const RETRY_MS = 20;
const ADVICE = ":is(#todo, #alarm-banner) [data-advice]";

const ownVersion = hotline.version(document);

/** For each region, the number of the update that it displays. */
const shownNumbers = new Map();
let latestNumber = 0;
let pressedAt = -Infinity;

document.addEventListener(
  "pointerdown",
  () => {
    pressedAt = performance.now();
  },
  true,
);
for (const type of ["pointerup", "pointercancel"]) {
  document.addEventListener(
    type,
    () =>
      setTimeout(() => {
        pressedAt = -Infinity;
      }),
    true,
  );
}

/** Numbers an update when it is requested, so that a late one cannot replace a newer one. */
export const nextUpdateNumber = () => (latestNumber += 1);

/**
 * Renews the token, so that a form that was typed in an earlier session can be submitted.
 *
 * @param {Document} fresh
 */
function renewToken(fresh) {
  const token = fresh.querySelector("input[name=csrf]")?.getAttribute("value");
  if (!token) return;
  for (const field of document.querySelectorAll("input[name=csrf]"))
    field.setAttribute("value", token);
}

/**
 * @param {Document} fresh
 * @param {number} number
 */
function patchRegions(fresh, number) {
  /** @param {Element} advice */
  const placeOf = (advice) =>
    `${advice.closest("li")?.dataset.key} ${advice.getAttribute("data-advice")}`;
  const known = new Map(
    [...document.querySelectorAll(`${ADVICE}:not([data-kept])`)].map((each) => [
      placeOf(each),
      each,
    ]),
  );
  for (const region of document.querySelectorAll("[data-live]")) {
    const next = fresh.getElementById(region.id);
    if (!next || number < (shownNumbers.get(region.id) ?? 0)) continue;
    shownNumbers.set(region.id, number);
    if (!next.isEqualNode(region)) patch(region, next);
  }
  // A card that has only changed its place keeps its advice.
  for (const empty of document.querySelectorAll(`${ADVICE}[data-kept]`)) {
    const advice = known.get(placeOf(empty));
    if (advice) patch(empty, advice);
  }
  // Advice applies even if a newer list has arrived.
  for (const advice of fresh.querySelectorAll("[data-advice]")) {
    const old = document.querySelector(`[data-advice="${advice.getAttribute("data-advice")}"]`);
    if (old) patch(old, advice);
  }
}

/**
 * @param {string} html
 * @param {number} number
 * @param {AbortSignal} [page] the page for which the markup was requested
 */
export function showUpdate(html, number, page) {
  if (page?.aborted) return;
  if (performance.now() - pressedAt < PRESS_MS) {
    setTimeout(showUpdate, RETRY_MS, html, number, page);
    return;
  }
  const fresh = hotline.parse(html);

  if ((hotline.version(fresh) ?? ownVersion) !== ownVersion)
    document.querySelector(".frame")?.toggleAttribute("data-renewed", true);
  withSteadyAim(fresh, () => {
    patchRegions(fresh, number);
    arrangeList();
  });
  renewToken(fresh);
  document.dispatchEvent(new Event("hotline:shown")); // Listeners run before the next paint.
}

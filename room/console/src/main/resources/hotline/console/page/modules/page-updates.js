// Loads the page again whenever the node reports a change, and knows how old the page is.
import { nextUpdateNumber, showUpdate } from "./live-regions.js";
import { synchroniseClock } from "./node-clock.js";

const SILENT_MS = 3000;
const SLOW_MS = 15_000; // An overloaded node is given longer than a silent one.
export const PAUSE_MS = 100; // This lets alarms and key presses go ahead of an update.
const PAUSE_PER_LOAD_TIME = 4; // Updates take at most a fifth of a busy node's or browser's time.
const PAUSE_MAX_MS = 3000;
const FRAMED_STATUSES = [403, 404, 409, 422]; // These refusals are whole pages, including the list.

/** When the last event arrived. The monotonic clock can stand still while the computer sleeps. */
let lastEvent = { monotonic: performance.now(), wall: Date.now() };
/** When the page was last known to be up to date. */
let upToDateAt = lastEvent.monotonic;
/** @type {number | null} The number of the node's latest change; -1 before the first event. */
let latestChange = -1;
/** @type {number | null} */
let shownChange = -1;
let isSignedOut = false;
let isBusy = false; // A request or the pause after it is in progress.
let isRepeated = false;
let isAwaited = false;
/** @type {number | undefined} */
let pauseTimer;

export async function refresh() {
  if (isBusy) {
    isRepeated = true;
    return;
  }
  isBusy = true;
  const request = {
    number: nextUpdateNumber(),
    change: latestChange,
    at: performance.now(),
    page: hotline.page,
  };
  try {
    const address =
      document.querySelector("main")?.getAttribute("data-updates") ??
      document.querySelector(".frame")?.getAttribute("data-page") ??
      location.href;
    const answer = await fetch(address, { credentials: "same-origin", cache: "no-store" });
    isSignedOut = answer.status === 401;
    if (!answer.ok && !FRAMED_STATUSES.includes(answer.status)) return;
    const html = await answer.text();
    showUpdate(html, request.number, request.page);
    if (!request.page.aborted && hasOutlivedRestriction(html)) hotline.open(address);
    synchroniseClock();
    shownChange = request.change;
    upToDateAt = request.at;
    document.dispatchEvent(new Event("hotline:changed"));
  } catch {
    // The page grows old, which staleness() reports.
  } finally {
    const pauseMs = Math.min(
      PAUSE_MAX_MS,
      Math.max(PAUSE_MS, PAUSE_PER_LOAD_TIME * (performance.now() - request.at)),
    );
    pauseTimer = setTimeout(endPause, isAwaited ? PAUSE_MS : pauseMs);
    isAwaited = false;
  }
}

/**
 * Returns whether the page says that only urgent messages work, although it is available again.
 * @param {string} html the page as it is now
 */
function hasOutlivedRestriction(html) {
  const notice = "html:not([data-loading]) #uo";
  return document.querySelector(notice) !== null && !hotline.parse(html).querySelector(notice);
}

function endPause() {
  clearTimeout(pauseTimer);
  pauseTimer = undefined;
  isBusy = false;
  if (!isRepeated) return;
  isRepeated = false;
  refresh();
}

/** Shows the result of the officer's own action, without waiting for a long pause to end. */
export function refreshSoon() {
  if (pauseTimer !== undefined) endPause();
  isAwaited = true;
  refresh();
}

/** @param {number} change the number of the node's latest change */
export function onHeartbeat(change) {
  lastEvent = { monotonic: performance.now(), wall: Date.now() };
  latestChange = change;
  if (shownChange === -1) shownChange = change;
  if (change !== shownChange) setTimeout(refresh, PAUSE_MS);
  else if (!isBusy) upToDateAt = lastEvent.monotonic;
}

/** Forgets the numbers of the changes, because a restarted node numbers them from the beginning. */
export function onStreamLost() {
  latestChange = shownChange = null;
  refresh();
}

/** Returns the page's age and the key of the explanation, or null if the page is up to date. */
export function staleness() {
  const now = performance.now();
  const isSilent = Math.max(now - lastEvent.monotonic, Date.now() - lastEvent.wall) > SILENT_MS;
  const ageMs = now - (isSilent ? lastEvent.monotonic : upToDateAt);
  if (!isSilent && ageMs <= SLOW_MS) return null;
  return {
    ageMs,
    key: isSignedOut
      ? "script.node.signed-out"
      : isSilent
        ? "script.node.silent"
        : "script.node.slow",
  };
}

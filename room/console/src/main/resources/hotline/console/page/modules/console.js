// Makes the frame live: it connects the page to the node's events, runs the clocks, and reports a
// lost node within seconds. Every page also works without this module.
import "./board-choice.js";
import { followBoardKeys } from "./board-keys.js";
import { sendInPlace, startListActions } from "./list-actions.js";
import { startListLayout } from "./list-layout.js";
import { nextUpdateNumber, showUpdate } from "./live-regions.js";
import { clockText, showTime, synchroniseClock, writeText } from "./node-clock.js";
import {
  PAUSE_MS,
  onHeartbeat,
  onStreamLost,
  refresh,
  refreshSoon,
  staleness,
} from "./page-updates.js";
import { followPresses } from "./presses.js";
import { followAim } from "./steady-aim.js";
import { rememberStripsFold } from "./strips.js";

const TICK_MS = 250;
const REFRESH_MS = 5000;

const frame = /** @type {HTMLElement} */ (document.querySelector(".frame"));
const settings = /** @type {HTMLElement} */ (document.querySelector("script[data-stream]")).dataset;

/** @type {string | null} */
let staleSince = null;

function showStaleness() {
  const stale = staleness();
  frame.toggleAttribute("data-stale", stale !== null);
  frame.toggleAttribute("data-fresh", stale === null); // Only then can "Nothing to do" appear.
  staleSince = stale && (staleSince ?? clockText(stale.ageMs));
  if (stale)
    writeText(document.getElementById("node-gone-why"), hotlineText(stale.key, `${staleSince}Z`));
}

/** Counts the node's items, and those that this browser has added. */
function showItemCount() {
  const local = [...document.querySelectorAll("#todo .local")].filter(
    (item) => getComputedStyle(item).display !== "none",
  );
  const count = local.length + Number(document.getElementById("todo-list")?.dataset.count);
  writeText(document.getElementById("list-badge"), count > 99 ? "99+" : String(count || ""));
}

function tick() {
  showTime();
  showStaleness();
  showItemCount();
}

/** @type {Record<string, (data: string) => void>} */
const STREAM_HANDLERS = {
  // Alarms arrive with their own markup, so they never wait for the rest of the page.
  alarms(data) {
    showUpdate(JSON.parse(data), nextUpdateNumber());
    // A new alert arrives without its advice, and a new keep-out without its affected flights.
    if (document.querySelector(".item [data-kept] > .note, #todo [data-encounter] [data-kept]"))
      refreshSoon();
  },
  change: (data) => onHeartbeat(JSON.parse(data).change),
  lost: onStreamLost,
  // A browser runs the timers of a page that has been hidden for five minutes only once a minute.
  tick() {
    tick();
    document.dispatchEvent(new Event("hotline:tick"));
  },
};

function connectToStream() {
  const address = settings.stream ?? "";
  const worker = window.SharedWorker ? new SharedWorker(address).port : new Worker(address);
  worker.onmessage = (/** @type {MessageEvent} */ { data: { name, data } }) =>
    STREAM_HANDLERS[name](data);
  window.addEventListener("pagehide", () => worker.postMessage("goes"));
}

/** Loads the scripts of a map only when a page shows one, because OpenLayers is large. */
function loadMapIfNeeded() {
  if (document.querySelector("map-figure:not(:defined)"))
    hotline.loadOnce(settings.mapScripts?.split(" ") ?? []);
}

Object.assign(hotline, { sendInPlace, refreshSoon });
synchroniseClock();
startListActions();
followPresses();
followAim();
followBoardKeys();
startListLayout();
rememberStripsFold();
connectToStream();
loadMapIfNeeded();
for (const type of ["hotline:page", "hotline:shown", "hotline:checked"])
  document.addEventListener(type, loadMapIfNeeded);

setInterval(tick, TICK_MS);
document.addEventListener("hotline:shown", tick);
// The node renders ages as text, so the page is also refreshed when nothing has changed.
setInterval(() => {
  if (document.visibilityState === "visible") refresh();
}, REFRESH_MS);
// A page that was being loaded may have missed a change.
document.addEventListener("hotline:page", () => setTimeout(refreshSoon, PAUSE_MS));
// A page from the back-forward cache is out of date.
window.addEventListener("pageshow", (event) => {
  if (event.persisted) location.reload();
});

document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("[data-print]")) window.print();
});

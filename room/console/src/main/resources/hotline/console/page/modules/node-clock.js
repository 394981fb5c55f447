// The node's time, which the clock and the timers of the page show.

const TIMER_SECONDS_MAX = 3600;

/** The node's clock minus this machine's. */
let offsetMs = 0;

/** Reads the node's time from the to-do list that has just arrived. */
export function synchroniseClock() {
  const made = Date.parse(document.getElementById("todo-list")?.dataset.made ?? "");
  if (!Number.isNaN(made)) offsetMs = made - Date.now();
}

/** Returns a time as hours, minutes and seconds. */
export const clockText = (agoMs = 0) =>
  new Date(Date.now() + offsetMs - agoMs).toISOString().slice(11, 19);

/**
 * Sets a text only if it differs, so that a selection or a screen reader is not disturbed.
 *
 * @param {Element | null} element
 * @param {string} text
 */
export function writeText(element, text) {
  if (element && element.textContent !== text) element.textContent = text;
}

/**
 * Returns less than an hour with its unit, so that it cannot be read as a time of day. The rule is
 * that of Format.java.
 *
 * @param {number} seconds
 */
export const timerText = (seconds) =>
  seconds < 120
    ? hotlineText("script.timer.seconds", seconds)
    : hotlineText("script.timer.minutes", Math.floor(seconds / 60));

/**
 * Removes the marks that isolate numbers. A timer takes its direction from its unit.
 *
 * @param {string} text
 */
const withoutIsolates = (text) => text.replace(/[\u2066\u2069]/g, "");

/**
 * Marks a time as elapsed. The sign is left of its number in any script.
 *
 * @param {string} text
 */
const withSign = (text) =>
  document.dir === "rtl" ? text.replace(/^\d*/, "\u2066+$&\u2069") : `+${text}`;

/** Advances the clock and the timers. On a replayed page, only the timers of the alarms run. */
export function showTime() {
  writeText(document.querySelector(".clock time"), clockText());
  const scope = document.querySelector(".frame.past") ? ":is(#todo, #alarm-banner)" : "";
  for (const timer of document.querySelectorAll(`${scope} time.runs`)) {
    const leftMs = Date.parse(timer.getAttribute("datetime") ?? "") - Date.now() - offsetMs;
    const seconds = Math.floor(Math.abs(leftMs) / 1000);
    const label = timer.nextElementSibling;
    if (leftMs <= 0 && label?.hasAttribute("data-after"))
      writeText(label, label.getAttribute("data-after") ?? "");
    if (seconds >= TIMER_SECONDS_MAX) continue;
    const text = timerText(seconds);
    const left = timer.hasAttribute("data-in") ? hotlineText("script.timer.in", text) : text;
    writeText(timer, leftMs > 0 ? withoutIsolates(left) : withSign(withoutIsolates(text)));
  }
}

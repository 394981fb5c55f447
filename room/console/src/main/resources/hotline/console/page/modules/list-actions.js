// The buttons of the to-do list and the key F2, which act without leaving the page.
import { keyOf, onAcknowledged } from "./list-layout.js";
import { refreshSoon } from "./page-updates.js";

const TIMEOUT_MS = 15_000; // A routine statement waits for the record.
const IN_PLACE = "#todo, #todo-all, #alarm-banner, #side-view, #strips, .stopbox";
/** F2 takes these in the order of the page, in which the banner is above the list. */
const SOUNDING = "#alarm-banner .item[data-state=unaccepted], #todo .item[data-state=unaccepted]";
const LIST_UPDATE_MS = 1_000; // The list shows an acknowledgement within this time.

/**
 * The keys of the items that F2 has acknowledged, and that the list may still show as sounding.
 *
 * @type {Set<string>}
 */
const pendingKeys = new Set();

/**
 * The keys of the items that were drawn when the latest series of quick presses of F2 began.
 *
 * @type {Set<string>}
 */
let drawnKeys = new Set();

/** Counts the pages, because the same button on the next page is not a double press. */
let pageNumber = 0;

/** @param {Element} line */
function isInView(line) {
  const { x, y, width, height } = (line.querySelector("summary") ?? line).getBoundingClientRect();
  return line.contains(document.elementFromPoint(x + width / 2, y + height / 2));
}

/**
 * Takes the lines that are covered or scrolled away out of a card's acknowledgement. They keep
 * sounding, and are brought into view for the next press.
 *
 * @param {HTMLFormElement} form
 * @param {URLSearchParams} fields
 */
function omitUnseenLines(form, fields) {
  const keys = fields.get("joined")?.split(/\r?\n/) ?? [];
  /** @type {(line: Element, key: string) => boolean} */
  const shows = (line, key) => {
    const name = line.getAttribute("data-joined");
    return key === name || key.includes(`:${name}`); // A message's key contains its id.
  };
  const unseen = [...(form.closest("li")?.querySelectorAll("[data-joined]") ?? [])].filter(
    (line) => keys.some((key) => shows(line, key)) && !isInView(line),
  );
  if (!unseen.length) return;
  fields.set("joined", keys.filter((key) => !unseen.some((line) => shows(line, key))).join("\n"));
  unseen[0].scrollIntoView({ block: "nearest" });
}

/**
 * Submits a form. The list shows the effect; a banner shows a refusal, or that nothing was sent.
 *
 * @param {HTMLFormElement} form
 * @param {HTMLElement | null} [button]
 */
export async function sendInPlace(form, button) {
  const fields = new URLSearchParams(
    [...new FormData(form, button)].map(([name, value]) => [name, String(value)]),
  );
  fields.append("draft", hotline.newName());
  const action = form.getAttribute("action") ?? "";
  const acknowledges = form.matches(".accept");
  if (acknowledges) omitUnseenLines(form, fields);
  await hotline.sign?.(action, fields);
  const answer = await hotline.fetchNamed(action, {
    method: "POST",
    body: fields,
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  const banner = hotline.parse(await answer.text()).querySelector("#told[data-open]");
  if (!answer.ok && !banner) hotline.unanswered();
  else if (!answer.ok || !acknowledges) hotline.showResult(banner);
  refreshSoon();
  return answer;
}

/** @param {SubmitEvent} event */
function onSubmit(event) {
  const { target: form, submitter: button } = event;
  if (!(form instanceof HTMLFormElement) || form.method !== "post") return;
  const press = [
    performance.timeOrigin,
    pageNumber,
    form.getAttribute("action"),
    button?.getAttribute("value"),
  ].join(" ");
  const isSlip = hotline.slips(form.matches(".accept") ? "accept" : press);
  if (!isSlip && !form.closest(IN_PLACE)) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  if (!isSlip) sendInPlace(form, button).catch(hotline.unanswered);
}

/** @param {KeyboardEvent} event */
function onKeyDown(event) {
  if (
    event.key !== "F2" ||
    event.repeat ||
    event.ctrlKey ||
    event.altKey ||
    event.metaKey ||
    event.shiftKey
  )
    return;
  event.preventDefault();
  acknowledgeNext();
}

/**
 * Acknowledges the first open card that sounds, and that no earlier press has taken. A quick second
 * press takes only a card that was open at the first one, because the officer has read no other.
 */
function acknowledgeNext() {
  // A card that is folded, or for which a phone has no room, hides its button with its text.
  const items = [...document.querySelectorAll(SOUNDING)].filter((each) =>
    each.querySelector("form.accept")?.checkVisibility(),
  );
  const isQuickPress = hotline.slips("F2");
  if (!isQuickPress) drawnKeys = new Set(items.map(keyOf));
  for (const item of items) {
    const key = keyOf(item);
    const button = item.querySelector("form.accept button");
    if (pendingKeys.has(key) || !drawnKeys.has(key)) continue;
    if (!(button instanceof HTMLButtonElement) || !button.form) continue;
    pendingKeys.add(key);
    onAcknowledged(item);
    sendInPlace(button.form, button)
      .catch(hotline.unanswered)
      .finally(() => setTimeout(() => pendingKeys.delete(key), LIST_UPDATE_MS));
    return;
  }
}

export function startListActions() {
  // The second click of a double click could hit an item that has just moved under the pointer.
  for (const id of ["todo", "alarm-banner"]) {
    document.getElementById(id)?.addEventListener("click", (event) => {
      if (event.detail > 1) event.preventDefault();
    });
  }
  document.addEventListener("hotline:page", () => {
    pageNumber += 1;
  });
  window.addEventListener("submit", onSubmit, true);
  document.addEventListener("keydown", onKeyDown);
}

// Fits the to-do list into its column. The cards that the node has marked with data-pin stay at the
// top while the rest scrolls, and cards for which there is no room are folded into rows. The column
// grows wider if the phrases for three aircraft would not fit otherwise.
import { repeatHiddenAnswers } from "./ready-answers.js";
import { aimedItem } from "./steady-aim.js";

const CARDS = "#todo .todo-cards > .item";
const ROWS = "#todo .todo-rows > [data-encounter]";
const HEADINGS =
  "#todo-act-now > h2, #todo .profile-note, #todo > [role=alert]:has(+ #todo-list), #todo .clear-calls";
const SOUNDING = "[data-state=unaccepted]";
/** The answers of Ready neither fold these cards nor scroll them out of view. */
const PRESSING = `${SOUNDING}, :has(.answer)`;
const CALL = "[data-key^=call-]:has(.call)";
/** The answer of Ready is silent, but a pilot is waiting for it, so it is never folded. */
const TAKE_OFF = ":has(.take-off-answer)";
const WARN = "> .do > form[action$='/warn']";
/** These cards are folded only if the card that the officer needs next would not fit otherwise. */
const ESSENTIAL = `[data-pin=danger], [data-pin]:has(${WARN}), [data-pin=stop]:has(.answer, .confirm), ${CALL}`;
/** Pinned cards leave this much room, so that the other items can still be reached. */
const SCROLLING_MIN_PX = 44;
/** The space between two cards in a full column. */
const CARD_GAP_PX = 4;
/** A shortened card needs this much below its last words, including that space. */
const CARD_END_PX = 12;
const PHRASES_IN_VIEW = 3;
/** The column does not grow for more than this much of an alarm that is not pinned. */
const ALARM_ROOM_MAX_PX = 140;
/** The values of data-room, which do-now.css defines. Each gives the phrases more room. */
const ROOMS = ["", "wide", "wider", "bare"];

const column = /** @type {HTMLElement} */ (document.getElementById("todo"));
/** The items that the browser itself shows above the list, such as that of a silent node. */
const localAlerts = /** @type {HTMLElement} */ (column.querySelector(":scope > [role=alert]"));
const phone = matchMedia("(max-width: 43.99rem)");

/** @type {string | undefined} The item that the officer has last pressed or acknowledged. */
let chosenId;
/** Whether that item was pressed, and must therefore be open. */
let isPressed = false;
/** @type {string | undefined} */
let alarmKey;
/** @type {string | undefined} */
let answerKey;
/** Rows open again only when the situation changes, so that they do not flicker. */
let previous = { situation: "", isTight: false, foldedIds: new Set() };
/** The room shrinks only with the number of phrases, so that the map does not keep changing size. */
let room = { index: 0, phrases: 0, windowSize: "" };

/** @param {string} selector */
const find = (selector) =>
  [...document.querySelectorAll(selector)].filter((each) => each instanceof HTMLElement);

/** @type {(item: Element, isFolded?: boolean) => void} */
const fold = (item, isFolded = true) => {
  item.toggleAttribute("data-folded", isFolded);
};

/**
 * Identifies what a press acknowledges, which changes when a further danger joins the card.
 *
 * @param {Element | undefined} item
 */
export const keyOf = (item) =>
  `${item?.getAttribute("data-key")} ${item?.querySelector("[name=joined]")?.getAttribute("value")}`;

/** @param {HTMLElement[]} items */
const heightOf = (items) =>
  items.reduce(
    (sum, item) =>
      sum +
      (item.offsetHeight && item.offsetHeight + parseFloat(getComputedStyle(item).marginBottom)),
    0,
  );

/**
 * Folds cards, the least important first, until those that matter are in view.
 *
 * @param {HTMLElement[]} cards
 * @param {HTMLElement[]} required the cards that must be open
 * @param {HTMLElement[]} frozen the cards that must keep their size
 */
function foldToFit(cards, required, frozen) {
  const foldable = cards
    .filter((card) => !required.includes(card) && !frozen.includes(card) && !card.matches(TAKE_OFF))
    .reverse();
  // Without a danger, a card is folded only to bring an alarm into view; the rest can be scrolled to.
  const hasDanger = cards[0]?.dataset.pin === "danger";
  const major = cards.slice(0, cards.findLastIndex((card) => !card.matches(".p3")) + 1);
  const wanted = column.querySelector(".clear-calls .phrase")
    ? cards
    : cards.slice(
        0,
        cards.findLastIndex(
          (card) =>
            card.matches(`${SOUNDING}, ${TAKE_OFF}, :has(.phrase)`) ||
            (hasDanger && !card.matches(".p3")),
        ) + 1,
      );
  const overflows = (items = wanted) =>
    heightOf([...find(HEADINGS), ...items]) > column.clientHeight;
  /** @param {HTMLElement} card */
  const worth = (card) => Number(card.dataset.id === chosenId) + 2 * Number(card.matches(PRESSING));

  // Above another page, a phone has room for little more than the rows and a call.
  if (phone.matches && !column.closest(".list-view"))
    foldable.filter((card) => !card.matches(CALL)).forEach((card) => fold(card));
  for (const card of foldable.toSorted((a, b) => worth(a) - worth(b))) {
    if (worth(card) > 0 && !frozen.length && overflows())
      column.toggleAttribute("data-tight", true);
    const rivals = (card.dataset.pin && major.length > wanted.length ? major : wanted).filter(
      (each) => !(card.matches(PRESSING) && each.matches(TAKE_OFF)),
    );
    if (!card.matches(ESSENTIAL) && overflows(rivals)) fold(card);
  }
  if (!frozen.length && overflows()) column.toggleAttribute("data-tight", true);
  const needed = cards.filter((card) => card.dataset.pin || required.includes(card));
  // The row of a danger keeps its phrase, so it goes first, unless its WARNING is still to be sent.
  const pinned = foldable.filter((card) => card.dataset.pin).reverse();
  const warning = pinned.filter((card) => card.querySelector(`:scope ${WARN}`));
  for (const card of [...pinned.filter((each) => !warning.includes(each)), ...warning.toReversed()])
    if (overflows(needed) || lacksRoom(cards, required)) fold(card);
}

/** @param {HTMLElement[]} cards */
const pinnedPhrases = (cards) => cards.filter((card) => card.matches("[data-pin]:has(.phrase)"));

/** @param {HTMLElement[]} cards */
const firstPhrases = (cards) => pinnedPhrases(cards).slice(0, phone.matches ? 1 : PHRASES_IN_VIEW);

/**
 * Returns whether the first phrases, the cards above them and the next alarm do not all fit.
 *
 * @param {HTMLElement[]} cards
 * @param {HTMLElement[]} required
 */
function lacksRoom(cards, required) {
  const last = firstPhrases(cards).at(-1);
  if (!last) return false;
  const inView = cards.slice(0, cards.indexOf(last) + 1);
  const alarmPx = heightOf(required.filter((card) => !inView.includes(card)));
  const restPx = cards.length > inView.length ? SCROLLING_MIN_PX : 0;
  return (
    heightOf([...find(HEADINGS), ...inView]) +
      Math.max(restPx, Math.min(alarmPx, ALARM_ROOM_MAX_PX)) >
    column.clientHeight
  );
}

/**
 * Returns the height that cards need in order to show their titles, timers and phrases.
 *
 * @param {HTMLElement[]} cards
 */
const leastHeightOf = (cards) =>
  cards.reduce((sum, card) => {
    const bottoms = [...card.querySelectorAll("h3, .left, .worst, .to-pilot:not(details *)")].map(
      (each) => each.getBoundingClientRect().bottom,
    );
    const neededPx = Math.max(...bottoms) - card.getBoundingClientRect().top + card.scrollTop;
    return sum + Math.min(heightOf([card]), Math.ceil(neededPx) + CARD_END_PX);
  }, 0);

/**
 * Stacks the pinned cards at the top of the column. A card that would push a STOP or a protected
 * phrase out of view ends after its own phrase at the earliest, and scrolls inside itself.
 *
 * @param {HTMLElement[]} cards
 * @param {HTMLElement[]} protectedPhrases
 */
function stackPinned(cards, protectedPhrases) {
  const pinned = cards.filter((card) => card.dataset.pin && card.offsetHeight);
  const abovePx = pinned[0]?.offsetTop ?? 0;
  const first = pinned.filter((each) => each.dataset.pin !== "advice").slice(0, 2);
  column.style.setProperty("--least", `${abovePx + leastHeightOf(first)}px`);
  const hasOthers = cards.some((card) => !card.dataset.pin && card.offsetHeight);
  const scrolls = column.scrollHeight > column.clientHeight;
  const freePx = column.clientHeight - abovePx;
  const restPx = hasOthers ? SCROLLING_MIN_PX : 0;
  let topPx = 0;
  for (const [i, card] of scrolls ? pinned.entries() : []) {
    const below = pinned.slice(i + 1);
    const stops = below.filter((each) => each.dataset.pin === "stop");
    const phrasesPx = leastHeightOf(below.filter((each) => protectedPhrases.includes(each)));
    const fitPx = freePx - topPx - leastHeightOf(stops) - Math.max(restPx, phrasesPx);
    const leastPx = Math.min(leastHeightOf([card]), column.clientHeight);
    const bottomPx = topPx + (phrasesPx ? leastPx : heightOf([card]));
    if (card.dataset.pin === "advice" && bottomPx > freePx - restPx) break;
    // However many parties have sent a STOP, the danger may use half of the room.
    const sharePx = card.dataset.pin === "danger" && stops.length > 1 ? (freePx - restPx) / 2 : 0;
    const maxHeight = `${Math.max(leastPx, sharePx, fitPx) - CARD_GAP_PX}px`;
    Object.assign(card.style, { position: "sticky", zIndex: 2, top: `${topPx}px`, maxHeight });
    topPx += heightOf([card]);
  }
  column.style.setProperty("--pinned", `${topPx}px`);
}

/**
 * Returns the card that F2 acknowledges next, once the banner is silent.
 *
 * @param {HTMLElement[]} cards
 */
const nextAlarm = (cards) => cards.find((card) => card.matches(SOUNDING));

/** @param {number} index */
function setRoom(index) {
  room.index = index;
  column.dataset.room = ROOMS[index];
}

/** Folds and pins the cards, and brings a new alarm into view. */
export function arrangeList() {
  const cards = find(CARDS);
  const alarm = nextAlarm(cards);
  const isNewAlarm = alarm !== undefined && keyOf(alarm) !== alarmKey;
  const aimed = aimedItem();
  if (isNewAlarm && !aimed && !column.querySelector(".confirm[open]")) isPressed = false;
  const phrases = pinnedPhrases(cards).length;
  const windowSize = `${innerWidth} ${innerHeight}`;
  if (!aimed && (phrases < room.phrases || windowSize !== room.windowSize)) setRoom(0);
  if (!aimed) room = { index: room.index, phrases, windowSize };
  const situation = JSON.stringify([
    cards.map(({ dataset }) => [dataset.key, dataset.state]),
    find("#todo [data-joined]").map(({ dataset }) => dataset.joined),
    [chosenId, isPressed, innerWidth, column.clientHeight, column.closest(".frame")?.className],
    localAlerts.offsetHeight,
  ]);
  const isSame = situation === previous.situation;
  const pressed = cards.find((card) => isPressed && card.dataset.id === chosenId);
  const required = cards.filter((card) => card === pressed || card === alarm);
  const frozen = cards.slice(0, cards.findIndex((card) => card === aimed) + 1);
  const scrolled = [column, ...cards].map((each) => ({ each, top: each.scrollTop }));

  column.toggleAttribute("data-tight", previous.isTight && (isSame || frozen.length > 0));
  for (const card of cards) {
    Object.assign(card.style, { position: "", zIndex: "", top: "", maxHeight: "" });
    const stays =
      (isSame || frozen.includes(card)) && !required.includes(card) && !card.matches(TAKE_OFF);
    fold(card, stays && previous.foldedIds.has(card.dataset.id));
  }
  for (const row of find(ROWS)) fold(row, row.dataset.id !== chosenId);
  // A new alarm that is pinned must find room even if something has to move for it.
  const unmoved = isNewAlarm && alarm.dataset.pin ? [] : frozen;
  foldToFit(cards, required, unmoved);
  // What the officer has opened or is aiming at stays where it is.
  const hasOpened = Boolean(pressed || column.querySelector("details[open]"));
  const mayGrow = !hasOpened && !unmoved.length;
  while (mayGrow && room.index < ROOMS.length - 1 && lacksRoom(cards, required)) {
    setRoom(room.index + 1);
    for (const card of cards) fold(card, false);
    foldToFit(cards, required, []);
  }
  stackPinned(cards, hasOpened || room.index < ROOMS.length - 1 ? [] : firstPhrases(cards));
  for (const { each, top } of scrolled) if (each.scrollTop !== top) each.scrollTop = top;

  const foldedIds = new Set(find(`${CARDS}[data-folded]`).map((card) => card.dataset.id));
  previous = { situation, foldedIds, isTight: column.hasAttribute("data-tight") };
  // A new alarm is brought into view when the pointer has come to rest.
  if (!(isNewAlarm && aimed)) scrollToNews(cards, !aimed && !pressed);
  repeatHiddenAnswers();
}

/**
 * Brings a new alarm into view, or else a new answer of Ready.
 *
 * @param {HTMLElement[]} cards
 * @param {boolean} isIdle whether the officer is neither reading an item nor aiming at one
 */
function scrollToNews(cards, isIdle) {
  const alarm = nextAlarm(cards);
  const answer = cards.find((card) => card.matches(TAKE_OFF));
  // Once the last alarm has been acknowledged, the list returns from it to the first phrases.
  if (!alarm && alarmKey !== keyOf(alarm) && pinnedPhrases(cards).length && isIdle)
    column.scrollTop = 0;
  const mayLeaveTop = !cards.some((card) => card.dataset.pin || card.matches(PRESSING));
  if (alarm && alarmKey !== keyOf(alarm)) reveal(alarm);
  else if (answer && answerKey !== answer.dataset.key && mayLeaveTop) reveal(answer);
  alarmKey = keyOf(alarm);
  answerKey = answer?.dataset.key;
}

/** @param {HTMLElement} item */
function reveal(item) {
  if (item.style.position === "sticky") column.scrollTop = 0;
  else item.scrollIntoView({ block: "nearest" });
}

/**
 * Starts the list of a new page at its top, or at the title of the next alarm if that would be out
 * of view. The list does not move while the officer is aiming at an item.
 */
function onNewPage() {
  arrangeList();
  if (aimedItem()) return;
  column.scrollTop = 0;
  const alarm = nextAlarm(find(CARDS));
  if (!alarm || alarm.style.position === "sticky") return;
  if (alarm.getBoundingClientRect().bottom > column.getBoundingClientRect().bottom)
    alarm.scrollIntoView({ block: "start" });
}

/**
 * Keeps an acknowledged card open if there is room, because its answer usually comes next.
 *
 * @param {Element} item
 */
export function onAcknowledged(item) {
  chosenId = item.getAttribute("data-id") ?? undefined;
  isPressed = false;
}

/** @param {MouseEvent} event */
function onClick({ target, isTrusted }) {
  const item = target instanceof Element && target.closest(`${CARDS}, ${ROWS}`);
  if (!(item instanceof HTMLElement) || !(target instanceof Element)) return;
  const wasFolded = item.hasAttribute("data-folded");
  chosenId = item.dataset.id;
  isPressed = !target.closest("form");
  if (!wasFolded) return;
  alarmKey = keyOf(nextAlarm(find(CARDS)));
  arrangeList();
  reveal(item);
  if (!isTrusted) return;
  item.tabIndex = -1;
  item.focus({ preventScroll: true });
}

export function startListLayout() {
  column.addEventListener("click", onClick);
  column.addEventListener("toggle", arrangeList, true);
  column.addEventListener("scroll", repeatHiddenAnswers);
  document.addEventListener("hotline:page", onNewPage);
  document.addEventListener("hotline:aim-ended", arrangeList);
  const observer = new ResizeObserver(() => requestAnimationFrame(arrangeList));
  for (const each of [column, localAlerts]) observer.observe(each);
  arrangeList();
}

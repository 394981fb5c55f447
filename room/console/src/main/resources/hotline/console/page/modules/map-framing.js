// Decides what the map of the watch page keeps in view.
//
// A selection, a new alarm and a new keep-out are each brought into view once. From then on, and
// until the officer moves the map, it follows the first of these that exists:
//   1. the selected encounter, while its alert is open;
//   2. any other selection, until a new alarm sounds;
//   3. the worst danger, together with the dangers that still sound;
//   4. an encounter that has just ended.
// When nothing is left to follow, the map returns to its area.
import { frameOf } from "./map-frame.js";

/**
 * @typedef {object} Subject
 * @property {string} key changes when the subject does
 * @property {MapPoint[]} points
 * @property {boolean} fills whether it fills the map, as an encounter does, or is only kept in view
 */

/**
 * @typedef {object} Situation
 * @property {MapCard[]} cards
 * @property {boolean} isLive
 * @property {{ key: string }[]} keepOuts
 * @property {boolean} hasSelection whether the node has sent the outlines of the selection
 * @property {(key: string) => MapPoint[]} focusOf returns what another selection would show
 */

/**
 * The alarms and keep-outs that have been brought into view. They do not move the map again when
 * the officer returns from another tab.
 *
 * @type {Set<string>}
 */
let revealed = new Set();

/**
 * Returns the cards of the banner and the list, the worst first.
 *
 * @returns {MapCard[]}
 */
function readCards() {
  return [...document.querySelectorAll("#alarm-banner li, #todo .todo-cards > li")]
    .filter((card) => card instanceof HTMLElement)
    .map((card) => ({
      key: card.dataset.key ?? "",
      select: card.dataset.select,
      aircraft: card.dataset.aircraft?.split("\n") ?? [],
      sounds: card.dataset.state === "unaccepted",
      danger: "danger" in card.dataset,
      tone: card.matches(".p1, [data-collision]") ? "p1" : card.matches(".p2") ? "p2" : "p3",
    }));
}

/** @type {(scene: MapScene, encounter: MapEncounter) => MapPoint[]} */
const pointsOf = ({ passes = [] }, { pair }) => [
  ...pair.flatMap(({ point, trail = [] }) => [point, ...trail.map((each) => each.point)]),
  ...(passes.find((pass) => pass.pair === pair)?.ends ?? []),
];

/** @type {(scene: MapScene, card: MapCard) => MapPoint[]} */
const aircraftOf = (scene, card) =>
  scene.aircraft.filter(({ id }) => card.aircraft.includes(id)).map(({ point }) => point);

/** @type {(scene: MapScene, encounter: MapEncounter | undefined) => Subject | undefined} */
const asSubject = (scene, encounter) =>
  encounter && { key: encounter.key, points: pointsOf(scene, encounter), fills: true };

/** @type {(scene: MapScene, cards: MapCard[]) => Subject | undefined} */
const worstDanger = (scene, cards) => {
  const dangers = cards
    .filter(({ danger }) => danger)
    .map((card) => {
      const encounter = scene.encounters.find((each) => each.card === card);
      const points = aircraftOf(scene, card);
      return { card, ...(asSubject(scene, encounter) ?? { key: card.key, points, fills: false }) };
    })
    .filter(({ points }) => points.length)
    .filter(({ card }, i) => i === 0 || card.sounds);
  if (!dangers.length) return undefined;
  return {
    key: dangers.map(({ key }) => key).join(),
    points: dangers.flatMap(({ points }) => points),
    fills: dangers[0].fills,
  };
};

/**
 * Returns the points of each card that sounds and each unanswered keep-out, by their keys.
 *
 * @type {(scene: MapScene, situation: Situation) => [string, () => MapPoint[]][]}
 */
const alarmsOf = (scene, { cards, keepOuts, focusOf }) => {
  /** @type {[string, () => MapPoint[]][]} */
  const alarms = [];
  for (const card of cards.filter(({ sounds }) => sounds))
    alarms.push([card.key, () => (card.select ? focusOf(card.select) : aircraftOf(scene, card))]);
  for (const keepOut of keepOuts) {
    const rings = scene.shapes.filter(({ flight }) => flight === keepOut && flight.unanswered);
    alarms.push([keepOut.key, () => rings.flatMap(({ ring }) => ring)]);
  }
  return alarms;
};

/** @param {import("./map-base.js").BaseMap} base */
export function createFraming(base) {
  /** @type {{ key: string, size: string, resolution: number } | null} */
  let followed = null;
  let isFirstUpdate = true;
  let revealsSelection = hotline.selection.get() !== null;
  let keepsSelection = revealsSelection;
  hotline.on("hotline:selected", () => {
    revealsSelection = keepsSelection = hotline.selection.get() !== null;
  });
  base.map.on("pointerdrag", () => {
    revealsSelection = false;
  });

  /** @param {MapPoint[]} points */
  function bringIntoView(points) {
    if (points.length) frameOf(base, points).reveal();
  }

  /**
   * Moves the view as seldom as possible, because a map that drifts is hard to read.
   *
   * @param {Subject} subject
   * @param {boolean} anew
   */
  function follow({ key, points, fills }, anew) {
    const frame = frameOf(base, points);
    const size = String(base.map.getSize());
    const last = !anew && followed?.key === key && followed.size === size ? followed : null;
    if (last && frame.isInView && !(fills && frame.closest < last.resolution / 2)) return;
    followed = { key, size, resolution: frame.closest };
    if (fills) frame.fill();
    else frame.reveal();
  }

  /**
   * Returns the points of the alarms that have begun since the last call.
   *
   * @type {(scene: MapScene, situation: Situation) => MapPoint[]}
   */
  const takeNewAlarms = (scene, situation) => {
    const alarms = alarmsOf(scene, situation);
    revealed = new Set(alarms.map(([key]) => key).filter((key) => revealed.has(key)));
    // A page that was opened with a selection shows that selection.
    if (isFirstUpdate && keepsSelection) revealed = new Set(alarms.map(([key]) => key));
    isFirstUpdate = false;
    return alarms.flatMap(([key, find]) => {
      const points = revealed.has(key) ? [] : find();
      if (points.length) revealed.add(key);
      return points;
    });
  };

  /** @type {(scene: MapScene, situation: Situation) => void} */
  const update = (scene, situation) => {
    if (!base.map.getSize()?.[1]) return; // On a phone, the list is shown instead.
    const selected = scene.encounters.find((each) => each.selected);
    const isOpenAlertSelected = selected && !selected.ended;
    const alarms = situation.isLive ? takeNewAlarms(scene, situation) : [];
    if (alarms.length && !isOpenAlertSelected) keepsSelection = false;

    const selection =
      keepsSelection && scene.focus.length
        ? (asSubject(scene, selected) ?? { key: "selection", points: scene.focus, fills: false })
        : undefined;
    const ended = scene.encounters.find((each) => each.ended);
    const danger = situation.isLive
      ? (worstDanger(scene, situation.cards) ?? asSubject(scene, ended))
      : undefined;
    const subject = selection ?? danger;

    if (selection && revealsSelection) {
      revealsSelection = !situation.hasSelection;
      follow(selection, true);
    } else if (subject && !base.isMoved()) {
      follow(subject, false);
    } else if (!subject && followed) {
      if (followed.key !== "selection" && !base.isMoved()) base.resetView();
      followed = null;
    }

    // The open alerts stay in view, so that no message can draw the map away from them.
    if (alarms.length && !isOpenAlertSelected && !frameOf(base, alarms).isInView) {
      const open = scene.encounters.filter((each) => !each.ended).flatMap(({ pair }) => pair);
      bringIntoView([...alarms, ...(danger?.points ?? []), ...open.map(({ point }) => point)]);
    }
  };

  return { readCards, bringIntoView, update };
}

// Finds room for the labels of a map, so that no two of them overlap.
//
// Labels are placed in order of importance. A label stays on the same side of its symbol for as
// long as that side is free, so it does not jump.
import { radians } from "./map-units.js";

const MARGIN_PX = 2;
const OPTIONAL_MARGIN_PX = 8; // Two labels that nearly touch would read as one.
const DIRECTIONS = [
  [1, -1],
  [1, 1],
  [-1, -1],
  [-1, 1],
  [1, 0],
  [-1, 0],
  [0, -1],
  [0, 1],
];
const FAR_GAPS_PX = [100, 140, 190, 250, 320];

/** @typedef {{ direction: number[], gap: number }} Choice */
/** @typedef {ReturnType<typeof createRoom>} Room */

/** @type {(box: Box, others: Box[]) => boolean} */
export const isClear = (a, others) =>
  !others.some(
    (b) =>
      a[0] < b[2] + MARGIN_PX &&
      b[0] < a[2] + MARGIN_PX &&
      a[1] < b[3] + MARGIN_PX &&
      b[1] < a[3] + MARGIN_PX,
  );

/** @type {(pixel: Pixel, reach: number) => Box} */
export const around = ([x, y], reach) => [x - reach, y - reach, x + reach, y + reach];

/** @type {(box: Box, pixel: Pixel) => number} */
const distance = ([left, top, right, bottom], [x, y]) =>
  Math.hypot(Math.max(left - x, 0, x - right), Math.max(top - y, 0, y - bottom));

/** @type {(pixel: Pixel, size: number[], choice: Choice) => Box} */
const boxFor = ([x, y], [width, height], { direction: [dx, dy], gap }) => {
  const reach = dx && dy ? gap * 0.7 : gap;
  const left = Math.round(x + dx * reach + ((dx - 1) * width) / 2);
  const top = Math.round(y + dy * reach + ((dy - 1) * height) / 2);
  return [left, top, left + width, top + height];
};

/**
 * Returns the positions to try. The side on which an aircraft's vector lies comes last.
 *
 * @param {number[]} gaps
 * @param {number | null} heading
 * @param {Choice | undefined} previous
 * @returns {Choice[]}
 */
function candidates(gaps, heading, previous) {
  const ahead =
    heading === null ? [0, 0] : [Math.sin(radians(heading)), -Math.cos(radians(heading))];
  /** @param {number[]} direction */
  const isAhead = ([dx, dy]) => (dx * ahead[0] + dy * ahead[1]) / Math.hypot(dx, dy) > 0.6;
  const directions = [
    ...DIRECTIONS.filter((each) => !isAhead(each)),
    ...DIRECTIONS.filter(isAhead),
  ];
  return gaps.flatMap((gap) => {
    if (gap === 0) return [{ direction: [0, 0], gap }];
    const all = directions.map((direction) => ({ direction, gap }));
    return previous?.gap === gap ? [previous, ...all] : all;
  });
}

/**
 * Creates the room of one picture. Its callers add to three lists of boxes: nothing covers what is
 * `taken`, only required labels cover `symbols`, and optional labels also spare the `scenery`.
 *
 * @param {MapScreen} screen
 * @param {Map<string, Choice>} [previousChoices] the choices of the previous picture
 */
export function createRoom({ width, height }, previousChoices) {
  /** @type {Box[][]} */
  const [taken, symbols, scenery] = [[], [], []];
  /** @type {Map<string, Choice>} */
  const choices = new Map();

  /**
   * Returns the box of a label, or null if there is no room.
   *
   * @param {RoomRequest} request
   * @param {number[]} size
   */
  function place({ id, pixel, gaps, heading = null, rivals = [], strangers = [], need }, size) {
    /** @type {(options: Choice[], ...spared: Box[][]) => Choice | undefined} */
    const find = (options, ...spared) =>
      options.find((candidate) => {
        const box = boxFor(pixel, size, candidate);
        return (
          ol.extent.containsExtent([0, 0, width, height], box) &&
          strangers.every((stranger) => distance(box, stranger) > distance(box, pixel)) &&
          [taken, ...spared].every((boxes) => isClear(box, boxes))
        );
      });
    const previous = previousChoices?.get(id);
    const near = candidates(gaps, heading, previous).filter((candidate) => {
      const box = boxFor(pixel, size, candidate);
      return rivals.every((rival) => distance(box, rival) >= distance(box, pixel));
    });
    let choice = need === "marker" ? find(near) : find(near, symbols, scenery);
    if (need === "important" || need === "required") choice ??= find(near, symbols);
    if (need === "required")
      choice ??= find(near) ?? find(candidates([...gaps, ...FAR_GAPS_PX], heading, previous));
    if (!choice) return null;
    const box = boxFor(pixel, size, choice);
    if (need === "optional" && !isClear(ol.extent.buffer(box, OPTIONAL_MARGIN_PX), taken))
      return null;
    choices.set(id, choice);
    taken.push(box);
    return box;
  }

  return { taken, symbols, scenery, choices, place };
}

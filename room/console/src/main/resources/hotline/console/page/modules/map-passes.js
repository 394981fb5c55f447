// The closest point of two aircraft: the predicted one with both paths to it, and the one at which
// they passed.
import { linesOf } from "./map-blocks.js";
import { paintLine } from "./map-canvas.js";
import { ink, toneColour } from "./map-ink.js";
import { NM, nearestCopy, scaleAt } from "./map-units.js";
import { timerText } from "./node-clock.js";

/** As in the node's alerts, a foot of height counts as five feet of distance. */
const METRES_PER_FOOT_OF_HEIGHT = 5 * 0.3048;
const STEP_MS = 500;

/** @type {(trail: TrailPoint[], at: number) => TrailPoint} */
const interpolate = (trail, at) => {
  const index = Math.max(
    1,
    trail.findIndex((each) => each.at >= at),
  );
  const [from, to] = [trail[index - 1], trail[index]];
  /** @type {(a: number, b: number) => number} */
  const between = (a, b) => a + ((b - a) * (at - from.at)) / (to.at - from.at);
  const [[x0, y0], [x1, y1]] = [from.point, to.point];
  const feet = from.feet === null || to.feet === null ? null : between(from.feet, to.feet);
  return { at, feet, point: [between(x0, nearestCopy(x1, x0)), between(y0, y1)] };
};

/**
 * Returns where the aircraft of an ended alert were closest, or undefined while they converge. An
 * alert can end before that point, and only then are the distances measured on the trails.
 *
 * @param {MapEncounter} encounter
 * @returns {MapEncounter["closest"]}
 */
export function closestPointOf({ pair, ended }) {
  const trails = pair.map(({ trail = [] }) => trail);
  if (!ended || trails.some(({ length }) => length < 2)) return undefined;
  const end = Math.min(...trails.map((trail) => trail[trail.length - 1].at));
  let best;
  for (let at = Math.max(...trails.map(([first]) => first.at)); at <= end; at += STEP_MS) {
    const [one, other] = trails.map((trail) => interpolate(trail, at));
    const [[x0, y0], [x1, y1]] = [one.point, other.point];
    const metres = Math.hypot(nearestCopy(x1, x0) - x0, y1 - y0) / scaleAt(y0);
    const feet = one.feet === null || other.feet === null ? null : Math.abs(one.feet - other.feet);
    const weighted = Math.hypot(metres, (feet ?? 0) * METRES_PER_FOOT_OF_HEIGHT);
    if (!best || weighted < best.weighted)
      best = { at, weighted, metres, feet, ends: [one.point, other.point] };
  }
  if (!best || best.at + STEP_MS > end) return undefined;
  const feet = best.feet === null ? "?" : Math.round(best.feet / 25) * 25;
  const measured = `${(Math.floor((best.metres * 10) / NM) / 10).toFixed(1)} NM / ${feet} ft`;
  return { ends: best.ends, distances: best.at > ended.at ? measured : ended.distances };
}

/**
 * Returns a label for each closest point of a scene.
 *
 * @type {(scene: MapScene, screen: MapScreen) => (MapLabel & { pair: MapAircraft[] })[]}
 */
export const passLabels = ({ passes = [], encounters }, screen) =>
  [
    ...passes.map(({ pair, ends, tone, distances, inMs }) => {
      const text = hotlineText("script.map.pass", distances, timerText(Math.round(inMs / 1000)));
      return { pair, ends, text, colour: toneColour(tone) };
    }),
    ...encounters.flatMap(({ pair, closest }) => {
      if (!closest) return [];
      const text = hotlineText("script.map.passed", closest.distances);
      return [{ pair, ends: closest.ends, text, colour: ink().text }];
    }),
  ].map(({ pair, ends, text, colour }) => ({
    id: `pass ${pair.map(({ id }) => id)}`,
    pair,
    pixel: screen.toPixel(ends[0]),
    gaps: [26, 44, 68],
    need: "required",
    full: true,
    colour,
    lines: linesOf("title", text),
  }));

/** @type {(pen: Pen, pixel: Pixel, colour: string) => void} */
const paintDot = (pen, [x, y], colour) => {
  pen.fillStyle = colour;
  pen.beginPath();
  pen.arc(x, y, 5, 0, 2 * Math.PI);
  pen.fill();
};

/**
 * Paints the paths to the predicted closest point, the point at which the aircraft passed, or else
 * a line between the aircraft of an open alert.
 *
 * @param {Pen} pen
 * @param {MapScreen} screen
 * @param {MapEncounter & { pass?: MapPass }} encounter
 * @param {Pixel[]} starts where the two aircraft are drawn
 */
export function paintEncounter(pen, screen, { pair, tone, pass, closest }, starts) {
  const colour = tone ? toneColour(tone) : ink().text;
  const ends = ((pass ?? closest)?.ends ?? []).map((end, i) =>
    screen.toPixel(end, pair[i].point[0]),
  );
  if (pass) {
    pen.setLineDash([7, 4]);
    ends.forEach((end, i) => paintLine(pen, starts[i], end, colour, 2.5));
  } else if (closest) {
    paintLine(pen, ends[0], ends[1], colour, 2.5);
  } else if (tone) {
    pen.setLineDash(pair[0].alert === "CURRENT" ? [] : [5, 4]);
    paintLine(pen, starts[0], starts[1], colour, 1.5);
  }
  pen.setLineDash([]);
  for (const end of ends) paintDot(pen, end, colour);
}

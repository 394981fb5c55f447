// The layer with the aircraft, markers and labels of a scene. Only live tracks and declared
// positions move between two scenes.
import { describe } from "./map-blocks.js";
import { addCanvasLayer } from "./map-canvas.js";
import { FULL_BLOCKS_MAX, chooseLabels } from "./map-label-choice.js";
import { around, createRoom } from "./map-labels.js";
import { paintEncounter, passLabels } from "./map-passes.js";
import * as symbols from "./map-symbols.js";
import { paintTrail } from "./map-trails.js";

const SYMBOLS_MAX = 400; // Beyond this many aircraft in view, the ordinary ones are dots.
const VECTORS_SPARED_MAX = 150;
const MARKERS_MAX = 100;
const PASS_LABELS_MAX = 6;
const EXTRAPOLATION_MAX_MS = 15_000; // After this time the node no longer calls a track live.
const REACH_PX = 12;
const SAME_PLACE_PX = 24;

/** @typedef {import("./map-symbols.js").PlacedAircraft} PlacedAircraft */
/** @typedef {import("./map-symbols.js").PlacedMarker} PlacedMarker */
/** @typedef {{ aircraft: PlacedAircraft[], markers: PlacedMarker[], labels: PlacedLabel[] }} Picture */
/** @typedef {{ track: number, scene: number } | null} Elapsed */

/** @type {(aircraft: MapAircraft, screen: MapScreen, elapsed: Elapsed) => Pixel} */
const pixelOf = ({ point, velocity, state, ageMs = 0 }, screen, elapsed) => {
  if (!velocity || elapsed === null) return screen.toPixel(point);
  const seconds =
    Math.min(state === "LIVE" ? ageMs + elapsed.track : elapsed.scene, EXTRAPOLATION_MAX_MS) / 1000;
  return screen.toPixel([point[0] + velocity[0] * seconds, point[1] + velocity[1] * seconds]);
};

/** @type {(screen: MapScreen) => (item: { pixel: Pixel }) => boolean} */
const isOn =
  ({ width, height }) =>
  ({ pixel: [x, y] }) =>
    x >= 0 && y >= 0 && x <= width && y <= height;

/**
 * Returns the positions of the aircraft in other encounters, with which a label must not be
 * confused. Aircraft whose symbols touch its own cannot be told apart in any case.
 *
 * @param {MapLabel & { pair?: MapAircraft[] }} label
 * @param {MapScene} scene
 * @param {PlacedAircraft[]} prominent
 */
function strangersOf({ aircraft, pair, pixel: [x, y] }, { encounters }, prominent) {
  const pairs = encounters.map((each) => each.pair);
  const own = pair ?? pairs.filter((each) => aircraft && each.includes(aircraft)).flat();
  const others = new Set(own.length ? pairs.flat().filter((each) => !own.includes(each)) : []);
  return prominent
    .filter((each) => others.has(each.aircraft))
    .map(({ pixel }) => pixel)
    .filter((pixel) => Math.hypot(pixel[0] - x, pixel[1] - y) > SAME_PLACE_PX);
}

/**
 * Finds room for the markers and labels.
 *
 * @param {import("./map-labels.js").Room} room
 * @param {MapScreen} screen
 * @param {MapScene} scene
 * @param {{ aircraft: PlacedAircraft[], shapes: import("./map-airspace.js").PaintedShape[], brief: boolean }} content
 * @returns {Picture}
 */
function layOut(room, screen, scene, { aircraft, shapes, brief }) {
  /** @param {PlacedAircraft} placed */
  const rank = ({ aircraft: { selected, alert } }) => (selected ? 0 : alert === "CURRENT" ? 1 : 2);
  const prominent = aircraft
    .filter((each) => each.aircraft.prominent)
    .sort((a, b) => rank(a) - rank(b));
  const ordinary = aircraft.filter((each) => !each.aircraft.prominent);
  const crowded = aircraft.length > SYMBOLS_MAX;

  for (const { pixel } of prominent.slice(0, FULL_BLOCKS_MAX)) room.taken.push(around(pixel, 11));
  if (!crowded) for (const { pixel } of ordinary) room.symbols.push(around(pixel, 5));
  for (const { line = [] } of shapes)
    for (const point of line) room.symbols.push(around(screen.toPixel(point), 8));
  for (const { point } of prominent.flatMap((each) => each.aircraft.trail ?? []))
    room.scenery.push(around(screen.toPixel(point), 4));
  if (aircraft.length <= VECTORS_SPARED_MAX) {
    for (const each of aircraft) room.scenery.push(around(symbols.vectorEnd(each, screen), 3));
  }

  const markers = scene.markers
    .map((marker) => ({ marker, pixel: screen.toPixel(marker.point) }))
    .filter(isOn(screen))
    .sort((a, b) => Number(b.marker.selected) - Number(a.marker.selected))
    .map(({ marker, pixel }, i) => {
      const gaps = marker.selected ? [0, 8, 26, 100, 190] : [0, 8, 26];
      const box =
        i < MARKERS_MAX
          ? room.place({ id: marker.key, pixel, gaps, need: "marker" }, symbols.MARKER_SIZE_PX)
          : null;
      return { marker, pixel, box };
    });
  const labels = [
    ...passLabels(scene, screen).filter(isOn(screen)).slice(0, PASS_LABELS_MAX),
    ...chooseLabels(scene, { prominent, ordinary, markers, shapes }, { crowded, brief }),
  ].flatMap((label) => {
    const strangers = label.full ? strangersOf(label, scene, prominent) : [];
    // A data block for which there is no room near its aircraft is reduced to the call sign.
    for (const lines of strangers.length ? [label.lines, label.lines.slice(0, 1)] : [label.lines]) {
      const box = room.place({ ...label, strangers }, symbols.labelSize({ ...label, lines }));
      if (box) return [{ ...label, lines, box }];
    }
    return [];
  });
  return { aircraft, markers, labels };
}

/**
 * @param {Pen} pen
 * @param {MapScreen} screen
 * @param {Picture} picture
 * @param {MapScene} scene
 * @param {Elapsed} elapsed
 */
function paintPicture(
  pen,
  screen,
  { aircraft, markers, labels },
  { encounters, passes = [], dimmed },
  elapsed,
) {
  const style = { dimmed, crowded: aircraft.length > SYMBOLS_MAX };
  for (const each of aircraft)
    if (!each.aircraft.prominent) symbols.paintAircraft(pen, screen, each, style);
  pen.globalAlpha = 1;
  for (const each of aircraft) paintTrail(pen, screen, each);
  for (const each of encounters) {
    const pass = passes.find(({ pair }) => pair === each.pair);
    const starts = each.pair.map((one) => pixelOf(one, screen, elapsed));
    paintEncounter(pen, screen, { ...each, pass }, starts);
  }
  for (const label of labels) symbols.paintLeader(pen, label);
  for (const each of markers.toReversed()) symbols.paintMarker(pen, each, dimmed);
  for (const each of aircraft)
    if (each.aircraft.prominent) symbols.paintAircraft(pen, screen, each, style);
  for (const label of labels) symbols.paintLabel(pen, label);
}

/**
 * Returns descriptions of the markers, aircraft and labels at a pixel, the nearest first.
 *
 * @param {Picture} picture
 * @param {Pixel} at
 */
function itemsAt({ aircraft, markers, labels }, at) {
  /** @param {{ pixel: Pixel }} item */
  const distance = ({ pixel }) => Math.hypot(pixel[0] - at[0], pixel[1] - at[1]);
  /** @param {{ box: Box | null }} item */
  const contains = ({ box }) => box && ol.extent.containsCoordinate(box, at);
  const found = new Set([
    ...markers.filter(contains).map(({ marker }) => marker.source),
    ...aircraft
      .filter((each) => distance(each) <= REACH_PX)
      .sort((a, b) => distance(a) - distance(b))
      .map((each) => each.aircraft),
    ...labels.filter(contains).flatMap((label) => label.aircraft ?? label.source ?? []),
  ]);
  return [...found].map((item) => ("point" in item ? describe(item) : item));
}

/**
 * @param {import("./map-base.js").BaseMap} base
 * @param {object} options
 * @param {import("./map-airspace.js").AirspaceLayer} options.airspace
 * @param {() => Elapsed} options.elapsedMs how far to advance the aircraft; null to stop them
 * @param {() => boolean} options.showsLabels
 */
export function addTrafficLayer(
  { chart, map, backdrop, terms, controlBoxes },
  { airspace, elapsedMs, showsLabels },
) {
  /** @type {MapScene} */
  let scene = {
    shapes: [],
    aircraft: [],
    markers: [],
    encounters: [],
    focus: [],
    dimmed: false,
    isUnseen: () => false,
  };
  /** @type {Picture} */
  let painted = { aircraft: [], markers: [], labels: [] };
  /** @type {import("./map-labels.js").Room | undefined} */
  let room;
  let paintMs = 0;

  const layer = addCanvasLayer(map, 3, (pen, screen) => {
    const started = performance.now();
    const elapsed = elapsedMs();
    const { side } = chart.dataset;
    const aircraft = scene.aircraft
      .map((each) => ({
        aircraft: each,
        pixel: pixelOf(each, screen, elapsed),
        colour: symbols.aircraftColour(each, side),
      }))
      .filter(isOn(screen));
    room = createRoom(screen, room?.choices);
    room.taken.push(...controlBoxes());
    room.symbols.push(...terms.labelBoxes(screen));
    room.scenery.push(...backdrop.towns.namesOn(screen).map(({ box }) => box));
    painted = layOut(room, screen, scene, {
      aircraft,
      shapes: airspace.painted(),
      brief: showsLabels(),
    });
    paintPicture(pen, screen, painted, scene, elapsed);
    backdrop.towns.yieldTo(room.taken);
    terms.yieldTo(screen, [...room.taken, ...room.symbols]);
    paintMs = performance.now() - started;
  });
  for (const type of ["restyled", "towns"]) chart.addEventListener(type, layer.repaint);

  return {
    repaint: layer.repaint,
    painted: () => painted,
    /** @param {Pixel} pixel */
    itemsAt: (pixel) => itemsAt(painted, pixel),

    /** @param {MapScene} next */
    show(next) {
      scene = next;
      layer.repaint();
    },

    /**
     * Returns how long to wait before the next frame: until a fast jet has moved a quarter of a
     * pixel, but long enough to leave nine tenths of the time to key presses.
     */
    frameIntervalMs() {
      const quarterPixelMs = ((layer.screen()?.resolution ?? Infinity) / 400) * 250;
      return Math.max(
        40,
        quarterPixelMs,
        10 * paintMs,
        painted.aircraft.length > SYMBOLS_MAX ? Infinity : 0,
      );
    },
  };
}

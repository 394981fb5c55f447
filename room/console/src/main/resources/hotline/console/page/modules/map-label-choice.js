// Decides which items of a map ask for a label, and in which order.
//
// The selection, the aircraft in an alert and the messages always get a full data block. Conflicts
// and our own aircraft are labelled next, if necessary over the name of a town. Any other aircraft
// is labelled only where it has no neighbour, and where its label covers nothing.
import { briefBlock, fullBlock, linesOf } from "./map-blocks.js";
import { ink, sideColour, toneColour } from "./map-ink.js";
import { markerColour } from "./map-symbols.js";
import { hoursMinutes } from "./map-units.js";

export const FULL_BLOCKS_MAX = 40;
const LABELS_MAX = 120;
const NEIGHBOUR_RANGE_PX = 90;

/** @type {Pick<MapLabel, "gaps" | "need" | "full">} */
const FULL = { gaps: [26, 44, 68], need: "required", full: true };

/** @typedef {import("./map-symbols.js").PlacedAircraft} PlacedAircraft */
/** @typedef {import("./map-symbols.js").PlacedMarker} PlacedMarker */
/** @typedef {import("./map-airspace.js").PaintedShape} PaintedShape */

/** @param {PlacedAircraft} placed */
const beside = ({ aircraft, pixel, colour }) => ({
  id: aircraft.id,
  aircraft,
  pixel,
  colour,
  heading: aircraft.heading,
});

/**
 * @param {PlacedAircraft} placed
 * @param {PlacedAircraft[]} all the aircraft that have a data block
 * @returns {MapLabel}
 */
function aircraftBlock(placed, all) {
  const colour = placed.aircraft.tone ? toneColour(placed.aircraft.tone) : placed.colour;
  const rivals = all.map(({ pixel }) => pixel);
  return { ...beside(placed), ...FULL, colour, rivals, lines: fullBlock(placed.aircraft) };
}

/**
 * @param {PlacedMarker} placed
 * @param {boolean} dimmed
 * @returns {MapLabel}
 */
function markerLabel({ marker, pixel, box }, dimmed) {
  const { key, source, symbol, selected } = marker;
  const common = { id: `title ${key}`, source, pixel: box ? ol.extent.getCenter(box) : pixel };
  const title = linesOf("title", source.name);
  if (symbol === "conflict") {
    const gaps = selected ? [22, 34] : [16, 23, 34];
    const need = selected ? "required" : "important";
    return {
      ...common,
      gaps,
      need,
      full: false,
      colour: ink()["p2-text"],
      lines: title,
      dimmed: dimmed && !selected,
    };
  }
  const facts = [source.at && `${hoursMinutes(source.at)}Z`, source.levels]
    .filter(Boolean)
    .join(" ");
  return {
    ...common,
    ...FULL,
    colour: markerColour(marker),
    lines: [...title, ...linesOf("plain", facts)],
  };
}

/**
 * Returns a label at the top of each flight's first shape, or at the start of its route.
 *
 * @param {PaintedShape[]} shapes
 * @param {MapScene} scene
 * @param {boolean} full
 * @returns {MapLabel[]}
 */
function flightLabels(shapes, scene, full) {
  const firstShapes = new Map(shapes.toReversed().map((shape) => [shape.flight, shape]));
  if (firstShapes.size > LABELS_MAX) return [];
  return [...firstShapes].map(([flight, { pixels, style }]) => {
    const { key, name, levels, period, offPlan, unseen, side } = flight;
    const lines = [
      ...linesOf("title", name),
      ...linesOf("plain", levels, period),
      ...linesOf("alert", offPlan),
      ...linesOf("title", scene.isUnseen(flight) && unseen),
    ];
    const pixel =
      style === "planned"
        ? pixels[0]
        : pixels.reduce((top, each) => (each[1] < top[1] ? each : top));
    /** @type {typeof FULL} */
    const brief = {
      gaps: style === "planned" ? [10, 26, 44] : [4, 24],
      need: "important",
      full: false,
    };
    return {
      id: `area ${key}`,
      source: flight,
      pixel,
      lines,
      colour: style.startsWith("keep-out") ? ink()["p1-edge"] : sideColour(side),
      ...(full ? FULL : brief),
    };
  });
}

/**
 * @param {PlacedAircraft[]} ordinary
 * @param {boolean} dimmed beside a selection, only the call sign is shown
 * @returns {MapLabel[]}
 */
function ownLabels(ordinary, dimmed) {
  const ours = ordinary.filter(({ aircraft }) => aircraft.own && aircraft.state !== "STALE");
  return (ours.length > LABELS_MAX ? [] : ours).map((placed) => ({
    ...beside(placed),
    gaps: [12, 26, 42],
    need: "important",
    full: false,
    dimmed,
    lines: dimmed ? linesOf("plain", placed.aircraft.name) : briefBlock(placed.aircraft),
  }));
}

/**
 * @param {PlacedAircraft[]} ordinary
 * @param {Pixel[]} neighbours the positions of all aircraft and markers
 * @returns {MapLabel[]}
 */
function otherLabels(ordinary, neighbours) {
  /** @param {Pixel} pixel */
  const isAlone = (pixel) =>
    neighbours.every(
      (other) =>
        other === pixel ||
        Math.hypot(other[0] - pixel[0], other[1] - pixel[1]) > NEIGHBOUR_RANGE_PX,
    );
  return ordinary
    .filter(
      ({ aircraft: { own, state }, pixel }) =>
        !own && state !== "STALE" && state !== "LOST" && isAlone(pixel),
    )
    .map((placed) => ({
      ...beside(placed),
      gaps: [12],
      need: "optional",
      full: false,
      lines: briefBlock(placed.aircraft),
    }));
}

/**
 * Returns the labels of a picture, the most important first.
 *
 * @param {MapScene} scene
 * @param {{ prominent: PlacedAircraft[], ordinary: PlacedAircraft[], markers: PlacedMarker[], shapes: PaintedShape[] }} inView
 * @param {{ crowded: boolean, brief: boolean }} options brief is false if the officer has switched the labels off
 */
export function chooseLabels(scene, { prominent, ordinary, markers, shapes }, { crowded, brief }) {
  const { dimmed } = scene;
  const flown = new Set([...prominent, ...ordinary].map(({ aircraft }) => aircraft.flight));
  // The other party's piece of a corridor is explained by the selected conflict.
  const hasConflict = markers.some(({ marker }) => marker.selected && marker.symbol === "conflict");
  const unexplained = shapes.filter(
    ({ flight, line }) => !flown.has(flight) && !(hasConflict && line?.length && !flight.own),
  );
  /** @param {PaintedShape} shape */
  const isProminent = ({ style, selected, flight }) =>
    style === "selected" || selected || flight.offPlan;
  const minorShapes = unexplained.filter(
    (shape) =>
      !isProminent(shape) &&
      (shape.style !== "cells" || shape.named || scene.isUnseen(shape.flight)),
  );
  const marked = markers
    .filter(({ marker, box }) => box || marker.symbol !== "conflict")
    .filter(({ marker }) => !marker.symbol.endsWith("number"))
    .map((each) => markerLabel(each, dimmed));

  const labels = [
    ...marked.filter(({ need, full }) => need === "required" && !full),
    ...prominent.slice(0, FULL_BLOCKS_MAX).map((placed, _, all) => aircraftBlock(placed, all)),
    ...marked.filter(({ full }) => full),
    ...flightLabels(unexplained.filter(isProminent), scene, true),
    ...marked.filter(({ need }) => need !== "required"),
  ];
  if (brief) labels.push(...ownLabels(ordinary, dimmed));
  if (brief && !dimmed) labels.push(...flightLabels(minorShapes, scene, false));
  if (brief && !dimmed && !crowded) {
    labels.push(
      ...otherLabels(
        ordinary,
        [...prominent, ...ordinary, ...markers].map(({ pixel }) => pixel),
      ),
    );
  }
  return labels.filter(({ lines }) => lines.length);
}

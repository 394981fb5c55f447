// Paints one aircraft, marker or label. The legend in map/legend.jte repeats the symbols.
//
// Our aircraft are airplanes and all others are arrowheads, but a position that another party
// reports is a diamond. A live track is filled and has a vector for the next minute; any other
// position is hollow. A doubtful position has a dashed ring.
import { paintLine, textWidth } from "./map-canvas.js";
import { font, inReadingOrder, ink, sideColour, toneColour } from "./map-ink.js";
import { radians } from "./map-units.js";

export const MARKER_SIZE_PX = [26, 24];
const DIMMED = 0.45;
const LINE_PX = 16;
const BLOCK_PADDING_PX = [7, 4];
const SYMBOL_RADIUS_PX = 13;

// Each symbol is centred on the origin, and points north.
const OWN = new Path2D(
  "M0-9Q1.5-8.5 1.5-6v3L9 2v1.8L1.5 1.6v4l2.1 1.8v1.4L0 7.8l-3.6 1v-1.4l2.1-1.8v-4L-9 3.8V2l7.5-5v-3Q-1.5-8.5 0-9z",
);
const OWN_WITHOUT_HEADING = new Path2D("M-5-5h10v10h-10z");
const OTHER = new Path2D("M0-6.5L4.8 5.5L0 3L-4.8 5.5z");
const OTHER_WITHOUT_HEADING = new Path2D("M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0");
const REPORTED = new Path2D("M0-8L5.5 0L0 8L-5.5 0z");
const LOST = new Path2D("M-4-4l8 8M4-4l-8 8");
const DISC = new Path2D("M-10 0a10 10 0 1 0 20 0a10 10 0 1 0-20 0");
const MARKERS = {
  number: DISC,
  "own-number": DISC,
  "hollow-number": DISC,
  conflict: new Path2D("M0-12L11.5 8H-11.5z"),
  stop: new Path2D("M-4.5-11h9L11-4.5v9L4.5 11h-9L-11 4.5v-9z"),
  message: new Path2D("M-10-10h20V6H4l-4 5-4-5h-6z"),
  place: new Path2D("M-6 0a6 6 0 1 0 12 0a6 6 0 1 0-12 0M0-11V11M-11 0H11"),
};

/** @typedef {{ aircraft: MapAircraft, pixel: Pixel, colour: string }} PlacedAircraft */
/** @typedef {{ marker: MapMarker, pixel: Pixel, box: Box | null }} PlacedMarker */

/**
 * @param {MapAircraft} aircraft
 * @param {string | undefined} ownSide
 */
export function aircraftColour({ state, own, flight, report, hatched }, ownSide) {
  if (report) return sideColour(report.side);
  if (state === "REPORTED") return ink()["p2-edge"];
  if (hatched && !own) return ink().text;
  return own ? sideColour(ownSide) : flight ? sideColour(flight.side) : ink().traffic;
}

/** @param {MapMarker} marker */
export const markerColour = ({ symbol }) =>
  symbol === "place" ? ink().text : ink()[symbol === "stop" ? "p1-edge" : "p2-edge"];

/**
 * Returns where an aircraft will be after one minute.
 *
 * @type {(placed: PlacedAircraft, screen: MapScreen) => Pixel}
 */
export const vectorEnd = ({ aircraft, pixel: [x, y] }, { resolution }) => {
  const [east, north] = aircraft.velocity ?? [0, 0];
  return [x + (east * 60) / resolution, y - (north * 60) / resolution];
};

/** @type {(pen: Pen, pixel: Pixel, radius: number, tone: Tone) => void} */
const paintHalo = (pen, [x, y], radius, tone) => {
  const alpha = pen.globalAlpha;
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
  Object.assign(pen, {
    fillStyle: toneColour(tone),
    strokeStyle: toneColour(tone),
    lineWidth: 2,
    globalAlpha: alpha * 0.15,
  });
  pen.fill();
  pen.globalAlpha = alpha;
  pen.stroke();
};

/** @type {(pen: Pen, pixel: Pixel) => void} */
const paintDoubtMark = (pen, [x, y]) => {
  Object.assign(pen, { strokeStyle: ink()["p2-edge"], lineWidth: 1.5 });
  pen.setLineDash([3, 3]);
  pen.beginPath();
  pen.arc(x, y, 11, 0, 2 * Math.PI);
  pen.stroke();
  pen.setLineDash([]);
};

/**
 * @param {Pen} pen
 * @param {MapScreen} screen
 * @param {PlacedAircraft} placed
 * @param {{ dimmed: boolean, crowded: boolean }} picture in a crowd, ordinary aircraft are dots
 */
export function paintAircraft(pen, screen, placed, { dimmed, crowded }) {
  const { aircraft, pixel, colour } = placed;
  const { state, own, heading, velocity, prominent } = aircraft;
  const [x, y] = pixel;
  const lost = state === "LOST" || state === "STALE";
  pen.globalAlpha = prominent ? 1 : (dimmed ? DIMMED : 1) * (lost ? 0.7 : 1);
  if (crowded && !prominent && !aircraft.doubtful) {
    const size = own ? 6 : 3;
    Object.assign(pen, { fillStyle: colour, strokeStyle: colour, lineWidth: 1 });
    if (state === "LIVE") pen.fillRect(x - size / 2, y - size / 2, size, size);
    else pen.strokeRect(x - size / 2 - 0.5, y - size / 2 - 0.5, size + 1, size + 1);
    return;
  }
  if (aircraft.hatched) {
    pen.fillStyle = ink()["map-land"];
    pen.beginPath();
    pen.arc(x, y, 12, 0, 2 * Math.PI);
    pen.fill();
    if (velocity) paintLine(pen, pixel, vectorEnd(placed, screen), ink()["map-land"], 5);
  }
  if (aircraft.tone) paintHalo(pen, pixel, 15, aircraft.tone);
  if (aircraft.doubtful && !lost) paintDoubtMark(pen, pixel);
  if (velocity) {
    pen.setLineDash(state === "DECLARED" ? [3, 3] : []);
    paintLine(pen, pixel, vectorEnd(placed, screen), colour, prominent ? 1.75 : 1);
    pen.setLineDash([]);
  }
  const [withHeading, withoutHeading] = own
    ? [OWN, OWN_WITHOUT_HEADING]
    : [OTHER, OTHER_WITHOUT_HEADING];
  const symbol = lost
    ? LOST
    : aircraft.report
      ? REPORTED
      : heading === null
        ? withoutHeading
        : withHeading;
  const scale = prominent ? 1.3 : 1;
  pen.save();
  pen.translate(x, y);
  pen.rotate(lost ? 0 : radians(heading ?? 0));
  pen.scale(scale, scale);
  Object.assign(
    pen,
    state === "LIVE"
      ? { fillStyle: colour, strokeStyle: ink()["map-land"], lineWidth: 2 }
      : { fillStyle: ink()["map-land"], strokeStyle: colour, lineWidth: lost ? 1.5 : 2.2 },
  );
  pen.stroke(symbol);
  pen.fill(symbol);
  pen.restore();
}

/**
 * Paints a marker. If it had to move aside, a line leads to its true position.
 *
 * @param {Pen} pen
 * @param {PlacedMarker} placed
 * @param {boolean} dimmed
 */
export function paintMarker(pen, { marker, pixel, box }, dimmed) {
  const { symbol, selected } = marker;
  const [x, y] = box ? ol.extent.getCenter(box) : pixel;
  const edge = markerColour(marker);
  pen.globalAlpha = dimmed && !selected && symbol === "conflict" ? 0.55 : 1;
  if (!box || Math.hypot(x - pixel[0], y - pixel[1]) > 2) {
    paintLine(pen, pixel, [x, y], edge, 1);
    pen.fillStyle = edge;
    pen.fillRect(pixel[0] - 2, pixel[1] - 2, 4, 4);
    if (!box) return;
  }
  if (selected && symbol !== "stop")
    paintHalo(pen, [x, y + (symbol === "conflict" ? 1 : 0)], 19, "p2");
  const isFilled =
    selected || symbol === "message" || symbol === "number" || symbol === "own-number";
  const tone = symbol === "own-number" ? "p3" : "p2";
  const fillStyle = symbol === "stop" ? ink().p1 : isFilled ? ink()[tone] : ink().pane;
  pen.save();
  pen.translate(x, y);
  Object.assign(pen, {
    fillStyle,
    strokeStyle: edge,
    lineWidth: 2,
    font: font(true),
    textAlign: "center",
    textBaseline: "middle",
  });
  pen.fill(MARKERS[symbol]);
  pen.stroke(MARKERS[symbol]);
  if (symbol === "stop" || symbol === "message") {
    pen.fillStyle = ink()[symbol === "stop" ? "p1-on" : "p2-on"];
    pen.fillText("!", 0, symbol === "stop" ? 1 : -1);
  } else if (MARKERS[symbol] === DISC) {
    pen.fillStyle = isFilled ? ink()["p2-on"] : ink().text;
    pen.fillText(marker.source.name, 0, 1);
  }
  pen.restore();
}

/** @param {MapLabel} label */
export function labelSize({ lines, full }) {
  const [padX, padY] = full ? BLOCK_PADDING_PX : [0, 0];
  const width = Math.max(...lines.map(({ text, tone }) => textWidth(text, tone !== "plain")));
  return [Math.ceil(width) + 2 * padX, lines.length * LINE_PX + 2 * padY];
}

/**
 * Paints the line from a symbol to its label, unless they are next to each other.
 *
 * @param {Pen} pen
 * @param {PlacedLabel} label
 */
export function paintLeader(pen, { pixel: [x, y], box, colour, dimmed }) {
  const to = [Math.max(box[0], Math.min(x, box[2])), Math.max(box[1], Math.min(y, box[3]))];
  const distance = Math.hypot(to[0] - x, to[1] - y);
  if (distance < SYMBOL_RADIUS_PX + 9) return;
  const share = SYMBOL_RADIUS_PX / distance;
  pen.globalAlpha = dimmed ? DIMMED : 1;
  paintLine(pen, [x + share * (to[0] - x), y + share * (to[1] - y)], to, colour, 1);
}

/**
 * @param {Pen} pen
 * @param {PlacedLabel} label
 */
export function paintLabel(pen, { box, lines, colour, full, dimmed, aircraft }) {
  const [left, top, right, bottom] = box;
  const [padX, padY] = full ? BLOCK_PADDING_PX : [0, 0];
  pen.globalAlpha = dimmed ? 0.8 : 1;
  if (full) {
    pen.beginPath();
    pen.roundRect(left + 0.5, top + 0.5, right - left - 1, bottom - top - 1, 4);
    Object.assign(pen, { fillStyle: ink().pane, strokeStyle: colour, lineWidth: 1 });
    pen.fill();
    pen.stroke();
  }
  Object.assign(pen, {
    textAlign: "left",
    textBaseline: "middle",
    strokeStyle: ink()["map-land"],
    lineWidth: 3,
  });
  lines.forEach(({ text: words, tone }, i) => {
    const text = inReadingOrder(words);
    const [x, y] = [left + padX, top + padY + (i + 0.5) * LINE_PX + 1];
    pen.font = font(tone !== "plain");
    pen.fillStyle = full
      ? { title: ink().text, plain: ink().soft, alert: toneColour(aircraft?.tone ?? "p2", "text") }[
          tone
        ]
      : colour;
    if (!full) pen.strokeText(text, x, y);
    pen.fillText(text, x, y);
  });
}

// Paints recorded tracks, each aircraft's position at one time, and declared airspace. Every label
// names the party whose sensors recorded the track.

import { paintLine, textWidth } from "./map-canvas.js";
import { font, ink, inReadingOrder, sideColour } from "./map-ink.js";
import { flightLevel, path } from "./map-units.js";

/** No position is inferred between reports that are further apart. */
const GAP_MAX_MS = 60_000;
const LABEL_HEIGHT_PX = 16;
const LABEL_DISTANCES_PX = [22, 44, 70];
const LABEL_DIRECTIONS = [
  [1, -1],
  [-1, 1],
  [1, 1],
  [-1, -1],
];

/**
 * See TrackMap.java.
 *
 * @typedef {[atMs: number, lat: number, lng: number, feet: number | null]} Fix
 * @typedef {{ key: string, name: string, source: string, side: string, dash: number[], fixes: Fix[] }} Line
 * @typedef {{ name: string, side: string, rings: number[][] }} Area
 * @typedef {{ lines: Line[], areas: Area[], view: number[], place: number[], terms: MapTerms }} TrackData
 */

/** @type {(screen: MapScreen, latLng: number[]) => Pixel[]} */
const toPixels = (screen, latLng) =>
  path(latLng).map((point, _, all) => screen.toPixel(point, all[0][0]));

/** @type {(screen: MapScreen, pixel: Pixel) => boolean} */
const isOnScreen = ({ width, height }, [x, y]) => x >= 0 && x <= width && y >= 0 && y <= height;

/**
 * Returns where a track is at a time, or null if it does not cover that time.
 *
 * @param {Fix[]} fixes
 * @param {Pixel[]} pixels
 * @param {number} atMs
 */
function positionAt(fixes, pixels, atMs) {
  const next = fixes.findIndex(([time], i) => i > 0 && time >= atMs);
  if (next < 0) return null;
  const [fromMs, , , fromFeet] = fixes[next - 1];
  const [toMs, , , toFeet] = fixes[next];
  if (atMs < fromMs || toMs - fromMs > GAP_MAX_MS) return null;
  const share = (atMs - fromMs) / (toMs - fromMs || 1);
  const [[x, y], [toX, toY]] = [pixels[next - 1], pixels[next]];
  return {
    pixel: [x + share * (toX - x), y + share * (toY - y)],
    angle: Math.atan2(toY - y, toX - x),
    feet: fromFeet === null || toFeet === null ? null : fromFeet + share * (toFeet - fromFeet),
  };
}

/**
 * Paints a label with a leader line, at the first place that is on the screen and free.
 *
 * @param {Pen} pen
 * @param {MapScreen} screen
 * @param {Box[]} taken
 * @param {{ pixel: Pixel, text: string, colour: string }} label
 */
function paintLabel(pen, screen, taken, { pixel, text, colour }) {
  const width = textWidth(text, true);
  for (const distance of LABEL_DISTANCES_PX) {
    for (const [dx, dy] of LABEL_DIRECTIONS) {
      const [x, y] = [pixel[0] + dx * distance, pixel[1] + dy * distance];
      const left = dx > 0 ? x + 2 : x - width - 2;
      const box = [left, y - LABEL_HEIGHT_PX / 2, left + width, y + LABEL_HEIGHT_PX / 2];
      const fits = isOnScreen(screen, box.slice(0, 2)) && isOnScreen(screen, box.slice(2));
      if (!fits || taken.some((other) => ol.extent.intersects(other, box))) continue;
      taken.push(box);
      paintLine(pen, pixel, [x, y], colour, 0.75);
      Object.assign(pen, { fillStyle: colour, strokeStyle: ink()["map-land"], lineWidth: 3 });
      Object.assign(pen, { font: font(true), textBaseline: "middle" });
      pen.strokeText(inReadingOrder(text), left, y);
      pen.fillText(inReadingOrder(text), left, y);
      return;
    }
  }
}

/**
 * Paints declared airspace, and returns a pixel of its outline that is on the screen.
 *
 * @param {Pen} pen
 * @param {MapScreen} screen
 * @param {Area} area
 */
function paintArea(pen, screen, { side, rings }) {
  const outlines = rings.map((ring) => toPixels(screen, ring));
  pen.beginPath();
  for (const corners of outlines) {
    corners.forEach(([x, y], i) => (i ? pen.lineTo(x, y) : pen.moveTo(x, y)));
    pen.closePath();
  }
  const colour = sideColour(side);
  Object.assign(pen, { fillStyle: colour, strokeStyle: colour, lineWidth: 1, globalAlpha: 0.08 });
  pen.fill();
  pen.globalAlpha = 0.4;
  pen.stroke();
  pen.globalAlpha = 1;
  // The view is often smaller than the area, so the label is attached to a point inside it.
  const shares = [0.15, 0.85, 0.3, 0.7, 0.5];
  return shares
    .flatMap((x) => shares.map((y) => [x * screen.width, y * screen.height]))
    .find(([x, y]) => pen.isPointInPath(x * screen.pixelRatio, y * screen.pixelRatio));
}

/** @type {(pen: Pen, pixel: Pixel, angle: number, colour: string) => void} */
function paintAircraft(pen, [x, y], angle, colour) {
  pen.save();
  pen.translate(x, y);
  pen.rotate(angle);
  pen.fillStyle = colour;
  pen.fill(new Path2D("M9 0L-7-6L-3 0L-7 6Z"));
  pen.restore();
}

/**
 * @param {Pen} pen
 * @param {MapScreen} screen
 * @param {TrackData} data
 * @param {number | null} atMs the time of the positions; null for the end of each track
 * @param {unknown[] | null} chosenKeys the tracks to emphasise; null for all
 */
export function paintTracks(pen, screen, { lines, areas, place }, atMs, chosenKeys) {
  const areaLabels = areas.flatMap((area) => {
    const pixel = paintArea(pen, screen, area);
    return pixel ? [{ pixel, text: area.name, colour: sideColour(area.side) }] : [];
  });
  for (const [x, y] of toPixels(screen, place)) {
    paintLine(pen, [x - 7, y - 7], [x + 7, y + 7], ink().text, 3);
    paintLine(pen, [x - 7, y + 7], [x + 7, y - 7], ink().text, 3);
  }
  const trackLabels = lines.flatMap(({ key, name, source, side, dash, fixes }) => {
    const isChosen = chosenKeys?.includes(key) ?? true;
    const colour = isChosen ? sideColour(side) : ink().traffic;
    const pixels = toPixels(
      screen,
      fixes.flatMap(([, lat, lng]) => [lat, lng]),
    );
    Object.assign(pen, { strokeStyle: colour, lineWidth: isChosen ? 2 : 1 });
    pen.setLineDash(dash);
    pen.beginPath();
    pixels.forEach(([x, y], i) =>
      i && fixes[i][0] - fixes[i - 1][0] <= GAP_MAX_MS ? pen.lineTo(x, y) : pen.moveTo(x, y),
    );
    pen.stroke();
    pen.setLineDash([]);
    const now = positionAt(fixes, pixels, atMs ?? fixes[fixes.length - 1][0]);
    if (now) paintAircraft(pen, now.pixel, now.angle, colour);
    const isVisible = now && isOnScreen(screen, now.pixel);
    const pixel = isVisible ? now.pixel : pixels.find((each) => isOnScreen(screen, each));
    const level = isVisible && now.feet !== null ? ` ${flightLevel(Math.round(now.feet))}` : "";
    const text = chosenKeys ? name + level : `${name}${level}, ${source}`;
    return pixel ? [{ pixel, text, colour }] : [];
  });
  /** @type {Box[]} */
  const taken = trackLabels.map(({ pixel: [x, y] }) => [x - 9, y - 9, x + 9, y + 9]);
  for (const label of [...trackLabels, ...areaLabels]) paintLabel(pen, screen, taken, label);
}

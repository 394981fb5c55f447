// Conversions and formats that the map's scripts share.
//
// The node sends positions as alternating latitudes and longitudes in nanodegrees. The map works
// with points [x, y] in Web Mercator metres. Computations use a sphere, and are only for display.

const RADIUS_M = 6378137;
const LATITUDE_MAX = 89.5; // The projection has no poles.
export const WORLD_WIDTH = 2 * Math.PI * RADIUS_M;
export const NM = 1852;
export const MINUTE_MS = 60_000;
export const SOON_MS = 15 * MINUTE_MS;

/** @param {number} degrees */
export const radians = (degrees) => (degrees * Math.PI) / 180;

/** @type {(number: number | string, digits: number) => string} */
export const pad = (number, digits) => String(number).padStart(digits, "0");

/**
 * @param {number} latNanodegrees
 * @param {number} lngNanodegrees
 */
export function project(latNanodegrees, lngNanodegrees) {
  const lat = Math.max(-LATITUDE_MAX, Math.min(LATITUDE_MAX, latNanodegrees * 1e-9));
  return [RADIUS_M * radians(lngNanodegrees * 1e-9), RADIUS_M * Math.asinh(Math.tan(radians(lat)))];
}

/**
 * Returns the copy of x that is nearest to another x. The map repeats beyond the date line.
 *
 * @type {(x: number, otherX: number) => number}
 */
export const nearestCopy = (x, otherX) => x - WORLD_WIDTH * Math.round((x - otherX) / WORLD_WIDTH);

/** @param {number[]} latLng */
export function path(latLng) {
  /** @type {MapPoint[]} */
  const points = [];
  for (let i = 0; i + 1 < latLng.length; i += 2) {
    const [x, y] = project(latLng[i], latLng[i + 1]);
    points.push([nearestCopy(x, points.at(-1)?.[0] ?? x), y]);
  }
  return points;
}

/**
 * Returns the coordinates of a polygon.
 *
 * @param {number[]} latLng
 */
export function ring(latLng) {
  const points = path(latLng);
  return [[...points, points[0]]];
}

/**
 * Returns the number of map metres in one metre on the ground.
 *
 * @param {number} y
 */
export const scaleAt = (y) => Math.cosh(y / RADIUS_M);

/**
 * @param {MapPoint} centre
 * @param {number} radiusM
 * @param {number} corners
 */
export function circle([x, y], radiusM, corners) {
  const radius = radiusM * scaleAt(y);
  return Array.from({ length: corners }, (_, i) => {
    const bearing = (2 * Math.PI * i) / corners;
    // The scale grows towards the poles, so it is taken halfway to each corner.
    const reach = radiusM * scaleAt(y + (radius * Math.cos(bearing)) / 2);
    return [x + reach * Math.sin(bearing), y + reach * Math.cos(bearing)];
  });
}

/** @param {MapPoint[]} points */
export const extentOf = (points) =>
  ol.extent.boundingExtent(points.map(([x, y]) => [nearestCopy(x, points[0][0]), y]));

/** @type {(degrees: number, positive: string, negative: string, digits: number) => string} */
export const angle = (degrees, positive, negative, digits) => {
  const tenths = Math.round(Math.abs(degrees) * 600);
  const minutes = ((tenths % 600) / 10).toFixed(1);
  const sign = degrees < 0 ? negative : positive;
  return `${sign} ${pad(Math.floor(tenths / 600), digits)}° ${pad(minutes, 4)}′`;
};

/** @param {number} feet */
export const flightLevel = (feet) =>
  feet < 0 ? `${feet} ft` : `FL${pad(Math.round(feet / 100), 3)}`;

/** @param {number} ms */
export const hoursMinutes = (ms) => new Date(ms).toISOString().slice(11, 16);

/** @param {number} ms */
export const timeOfDay = (ms) => `${new Date(ms).toISOString().slice(11, 19)}Z`;

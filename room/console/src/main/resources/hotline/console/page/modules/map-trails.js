// The trails of the selected aircraft. A trail begins with the pictures that the node has stored, and
// grows with each live position.
import { project } from "./map-units.js";

const LENGTH_MS = 120_000;
const STORED_AGES_S = [15, 30, 45, 60, 90];
const SPACING_MS = 4000;
const TIMEOUT_MS = 5000;

/** @typedef {{ taken: number | null, tracks: { id: string, lat: number, lng: number, ageMs: number }[] }} Traffic */

/** @param {() => void} onLoaded is called when a stored picture has extended the trails */
export function createTrails(onLoaded) {
  const { page } = hotline;
  /** @type {Map<string, { at: number, point: MapPoint }[]>} */
  let trails = new Map();
  let latestLoad = 0;

  /** @param {Traffic} traffic */
  function extend({ taken, tracks }) {
    for (const { id, lat, lng, ageMs } of trails.size ? tracks : []) {
      const at = (taken ?? 0) - ageMs;
      const trail = trails.get(id);
      if (trail?.every((each) => Math.abs(each.at - at) >= SPACING_MS))
        trail.push({ at, point: project(lat, lng) });
    }
  }

  /** @param {number} now */
  async function loadStored(now) {
    const load = (latestLoad += 1);
    try {
      for (const ageS of STORED_AGES_S) {
        if (page.aborted || load !== latestLoad) return;
        const at = new Date((Math.floor(now / 1000) - ageS) * 1000).toISOString();
        const answer = await fetch(`/tracks.json?at=${at}`, {
          signal: AbortSignal.timeout(TIMEOUT_MS),
        });
        if (!answer.ok) return;
        extend(await answer.json());
        onLoaded();
      }
    } catch {
      // The trail then begins at the moment of the selection.
    }
  }

  /**
   * Gives each of the aircraft its trail, and forgets all others.
   *
   * @param {MapAircraft[]} selected
   * @param {Traffic} traffic the live picture
   */
  return (selected, traffic) => {
    const now = traffic.taken ?? 0;
    const hasNew = selected.some(({ id }) => !trails.has(id));
    trails = new Map(
      selected.map(({ id }) => [
        id,
        (trails.get(id) ?? []).filter(({ at }) => at > now - LENGTH_MS),
      ]),
    );
    extend(traffic);
    if (hasNew) loadStored(now);
    for (const each of selected) each.trail = trails.get(each.id)?.map(({ point }) => point);
  };
}

/** @type {(pen: Pen, screen: MapScreen, placed: import("./map-symbols.js").PlacedAircraft) => void} */
export const paintTrail = (pen, screen, { aircraft, colour }) => {
  for (const point of aircraft.trail ?? []) {
    const [x, y] = screen.toPixel(point, aircraft.point[0]);
    pen.fillStyle = colour;
    pen.beginPath();
    pen.arc(x, y, 2, 0, 2 * Math.PI);
    pen.fill();
  }
};

// The trails of the aircraft that are selected or in an encounter. A trail begins with the pictures
// that the node has stored, and grows with each live position.
import { paintLine } from "./map-canvas.js";
import { closestPointOf } from "./map-passes.js";
import { project } from "./map-units.js";

const LENGTH_MS = 120_000;
const STORED_AGES_S = [15, 30, 45, 60, 90];
const SPACING_MS = 4000;
const TIMEOUT_MS = 5000;
const ENCOUNTERS_MAX = 12;

/** @typedef {{ taken: number | null, tracks: { id: string, lat: number, lng: number, ageMs: number, feet: number | null }[] }} Traffic */

/** @param {() => void} onLoaded is called when a stored picture has extended the trails */
export function createTrails(onLoaded) {
  const { page } = hotline;
  /** @type {Map<string, TrailPoint[]>} */
  let trails = new Map();
  let latestLoad = 0;

  /** @param {Traffic} traffic */
  function extend({ taken, tracks }) {
    for (const { id, lat, lng, ageMs, feet } of trails.size ? tracks : []) {
      const at = (taken ?? 0) - ageMs;
      const trail = trails.get(id);
      if (trail?.every((each) => Math.abs(each.at - at) >= SPACING_MS))
        trail.push({ at, feet, point: project(lat, lng) });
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
   * Gives the aircraft their trails, and each ended encounter its closest point.
   *
   * @param {MapScene} scene
   * @param {string | null} pinned the id of a track that was clicked
   * @param {Traffic} traffic the live picture
   */
  return (scene, pinned, traffic) => {
    const now = traffic.taken ?? 0;
    const encounters = scene.encounters
      .filter(({ pair }) => pair.every(({ prominent }) => prominent))
      .slice(0, ENCOUNTERS_MAX);
    const wanted = [
      ...scene.aircraft.filter(
        ({ id, feed, selected }) => feed !== undefined && (selected || id === pinned),
      ),
      ...encounters.flatMap(({ pair }) => pair),
    ];
    const hasNew = wanted.some(({ id }) => !trails.has(id));
    /** @param {MapAircraft} aircraft */
    const recentPart = (aircraft) => {
      const end = encounters.find(({ ended, pair }) => ended && pair.includes(aircraft))?.ended?.at;
      const since = Math.min(now - LENGTH_MS, (end ?? Infinity) - LENGTH_MS / 2);
      return (trails.get(aircraft.id) ?? []).filter(({ at }) => at > since);
    };
    trails = new Map(wanted.map((each) => [each.id, recentPart(each)]));
    extend(traffic);
    if (hasNew) loadStored(now);
    for (const each of wanted) each.trail = trails.get(each.id)?.sort((a, b) => a.at - b.at);
    for (const each of encounters) each.closest = closestPointOf(each);
  };
}

/** @type {(pen: Pen, screen: MapScreen, placed: import("./map-symbols.js").PlacedAircraft) => void} */
export const paintTrail = (pen, screen, { aircraft, pixel, colour }) => {
  const pixels = (aircraft.trail ?? []).map(({ point }) =>
    screen.toPixel(point, aircraft.point[0]),
  );
  for (const [i, [x, y]] of pixels.entries()) {
    paintLine(pen, [x, y], pixels[i + 1] ?? pixel, colour, 1);
    pen.fillStyle = colour;
    pen.beginPath();
    pen.arc(x, y, 2, 0, 2 * Math.PI);
    pen.fill();
  }
};

// The names of towns and the codes of airports. A name is left out if it has no room, and is hidden
// while a label of the picture needs its place.
import { addCanvasLayer, textWidth } from "./map-canvas.js";
import { font, ink } from "./map-ink.js";
import { isClear } from "./map-labels.js";
import { WORLD_WIDTH, project } from "./map-units.js";

const ZOOM_MAX = 13;
const AIRPORT_ZOOM_MIN = 8.6; // In a wider view, the airports' codes would clutter the traffic.
const TILES_KEPT = 200;
const NAME_OFFSET_PX = 7;
const SPACING_PX = 5;
const NAMESAKE_RANGE_M = 30_000;
const { compare } = new Intl.Collator("en", { sensitivity: "base" });

/** @typedef {{ name: string, point: MapPoint }} NamedPoint */
/** @typedef {NamedPoint & { isTown: boolean, width: number }} Place */
/** @typedef {{ place: Place, pixel: Pixel, box: Box }} PlacedName */

/** @type {Map<string, Promise<Place[]>>} */
const tiles = new Map();

/** @param {string} line */
function parsePlace(line) {
  const [kind, lng, lat, name] = line.split("\t");
  const point = project(Number(lat) * 1e9, Number(lng) * 1e9);
  return { name, point, isTown: kind === "town", width: textWidth(name) };
}

/** @param {string} address */
function loadTile(address) {
  if (tiles.size > TILES_KEPT) tiles.clear();
  const tile =
    tiles.get(address) ??
    fetch(address)
      .then((response) =>
        response.ok ? response.text() : Promise.reject(new Error(response.statusText)),
      )
      .then((text) => text.split("\n").filter(Boolean).map(parsePlace))
      .catch(() => {
        tiles.delete(address); // The next move tries again.
        return [];
      });
  tiles.set(address, tile);
  return tile;
}

/** @param {OlMap} map */
function tilesInView(map) {
  const view = map.getView();
  const zoom = Math.max(0, Math.min(ZOOM_MAX, Math.floor((view.getZoom() ?? 0) + 0.1)) - 2);
  const count = 2 ** zoom;
  /** @param {number} metres */
  const index = (metres) => Math.floor((metres / WORLD_WIDTH + 0.5) * count);
  const [left, bottom, right, top] = view.calculateExtent(map.getSize());
  const addresses = new Set();
  for (let x = index(left); x <= index(right); x += 1) {
    for (let y = Math.max(0, index(-top)); y <= Math.min(count - 1, index(-bottom)); y += 1) {
      addresses.add(`${zoom}/${((x % count) + count) % count}/${y}`); // Columns wrap at the date line.
    }
  }
  return [...addresses];
}

/**
 * Puts each name to the right of its place, or else to the left.
 *
 * @param {Place[]} places
 * @param {MapScreen} screen
 * @param {Box[]} obstacles
 * @returns {PlacedName[]}
 */
function layOut(places, screen, obstacles) {
  const taken = [...obstacles];
  const bounds = [0, 0, screen.width, screen.height];
  return places.flatMap((place) => {
    const pixel = screen.toPixel(place.point);
    const [x, y] = pixel;
    const reach = NAME_OFFSET_PX + place.width;
    const box = [
      [x - 3, y - 7, x + reach, y + 7],
      [x - reach, y - 7, x + 3, y + 7],
    ].find((each) => ol.extent.containsExtent(bounds, each) && isClear(each, taken));
    if (!box) return [];
    taken.push(ol.extent.buffer(box, SPACING_PX));
    return [{ place, pixel, box }];
  });
}

/**
 * @param {Pen} pen
 * @param {PlacedName} name
 */
function paintName(pen, { place, pixel: [x, y], box }) {
  Object.assign(pen, {
    fillStyle: ink()["map-town"],
    strokeStyle: ink()["map-town"],
    lineWidth: 1,
  });
  pen.beginPath();
  pen.arc(x, y, place.isTown ? 2 : 3.5, 0, 2 * Math.PI);
  if (place.isTown) pen.fill();
  else pen.stroke();
  const left = box[0] < x - NAME_OFFSET_PX ? box[0] : x + NAME_OFFSET_PX;
  Object.assign(pen, {
    font: font(),
    textBaseline: "middle",
    strokeStyle: ink()["map-land"],
    lineWidth: 2.5,
  });
  pen.strokeText(place.name, left, y + 1);
  pen.fillText(place.name, left, y + 1);
}

/**
 * Adds the names to a map. The chart receives the event "towns" whenever they have changed.
 *
 * @param {OlMap} map
 * @param {HTMLElement} chart
 * @param {string} atlas the path of the shipped tiles
 * @param {(screen: MapScreen) => Box[]} obstacles returns the boxes that never have a name
 */
export function addTowns(map, chart, atlas, obstacles) {
  // These layers are empty, and serve only as the switches of the layer menu.
  const [towns, airports] = [new ol.layer.Group(), new ol.layer.Group()];
  /** @type {Place[]} */
  let places = [];
  /** @type {NamedPoint[]} */
  let namedPoints = [];
  /** @type {Box[]} */
  let covering = [];
  let layout = { screenId: "", names: /** @type {PlacedName[]} */ ([]) };

  /** @param {Place} place */
  function isWanted({ isTown, name, point: [x, y] }) {
    const hasNamesake = namedPoints.some(
      ({ name: other, point }) =>
        Math.hypot(point[0] - x, point[1] - y) < NAMESAKE_RANGE_M && compare(other, name) === 0,
    );
    const isClose = (map.getView().getZoom() ?? 0) > AIRPORT_ZOOM_MIN;
    return !hasNamesake && (isTown ? towns.getVisible() : airports.getVisible() && isClose);
  }

  /** @param {MapScreen} screen */
  function namesOn(screen) {
    if (layout.screenId !== screen.id) {
      layout = {
        screenId: screen.id,
        names: layOut(places.filter(isWanted), screen, obstacles(screen)),
      };
    }
    return layout.names;
  }
  const uncovered = () => layout.names.filter(({ box }) => isClear(box, covering));
  const layer = addCanvasLayer(map, -4, (pen, screen) => {
    namesOn(screen);
    for (const name of uncovered()) paintName(pen, name);
  });

  function update() {
    layout = { screenId: "", names: [] };
    layer.repaint();
    chart.dispatchEvent(new Event("towns"));
  }
  for (const each of [towns, airports]) each.on("change:visible", update);

  let latest = 0;
  map.on("moveend", async () => {
    const number = (latest += 1);
    const loaded = await Promise.all(
      tilesInView(map).map((each) => loadTile(`${atlas}places/${each}`)),
    );
    if (number !== latest) return;
    places = loaded.flat().sort((a, b) => Number(b.isTown) - Number(a.isTown));
    update();
    chart.dataset.towns = String(places.filter(({ isTown }) => isTown).length);
  });

  return {
    switches: { towns, airports },
    update,
    namesOn,
    painted: uncovered,

    /**
     * Leaves out the towns that lie beside a reference point of the same name.
     *
     * @param {NamedPoint[]} points
     */
    omitNamesakes(points) {
      namedPoints = points;
      update();
    },

    /**
     * Hides the names that lie under these boxes.
     *
     * @param {Box[]} boxes
     */
    yieldTo(boxes) {
      const before = uncovered();
      covering = boxes;
      const after = uncovered();
      if (before.length !== after.length || after.some((name, i) => name !== before[i]))
        layer.repaint();
    },
  };
}

// Decides which part of the world a map shows, until the officer moves it.
import { NM, extentOf, scaleAt } from "./map-units.js";

export const WORLD_ZOOM = 2;
const AREA_WIDTH_MIN_M = 60 * NM;
const FIT_PADDING_PX = [56, 32, 44, 32]; // This leaves room for the floating controls.
const THUMBNAIL_HEIGHT_PX = 200; // A map that is lower than this has no controls.
const THUMBNAIL_PADDING_PX = [8, 8, 8, 8];

/** The map opens on the first of these areas that has any points. */
const AREA_NAMES = /** @type {const} */ ([
  "subject",
  "zones",
  "proposed",
  "flights",
  "landmarks",
  "traffic",
]);

/** @typedef {(typeof AREA_NAMES)[number]} AreaName */

/**
 * The index in AREA_NAMES and the width of the map when it was last fitted. The index is -1 after
 * map-framing.js has chosen the view.
 *
 * @typedef {{ rank: number, widthPx: number | undefined }} FittedArea
 */

/**
 * Shows the points, and returns whether that was possible.
 *
 * @param {OlMap} map
 * @param {MapPoint[]} points
 */
function fitPoints(map, points) {
  const size = map.getSize();
  if (!points.length || !size?.[0] || !size[1]) return false;
  const extent = extentOf(points);
  const [x, y] = ol.extent.getCenter(extent);
  const reach = (AREA_WIDTH_MIN_M * scaleAt(y)) / 2;
  ol.extent.extend(extent, [x - reach, y, x + reach, y]);
  const padding = size[1] < THUMBNAIL_HEIGHT_PX ? THUMBNAIL_PADDING_PX : FIT_PADDING_PX;
  map.getView().fit(extent, { size, padding });
  return true;
}

/**
 * @param {OlMap} map
 * @param {HTMLElement} chart
 */
export function manageView(map, chart) {
  /** @type {Partial<Record<AreaName, () => MapPoint[]>>} */
  const areas = {};
  /** @param {AreaName} name */
  const pointsOf = (name) => areas[name]?.() ?? [];
  /** @type {FittedArea | null} */
  let shown = null;
  let moved = false;
  const markMoved = () => {
    moved = true;
  };

  function openOnArea() {
    const onWorld = (map.getView().getZoom() ?? 0) < WORLD_ZOOM + 1 && !shown;
    if ((moved && !onWorld) || chart.dataset.drafted) return;
    const name = AREA_NAMES.find((each) => pointsOf(each).length);
    const widthPx = map.getSize()?.[0];
    if (!name) return;
    // The areas arrive one by one, and a lesser one must not replace the view of an earlier page.
    const rank = AREA_NAMES.indexOf(name);
    if (shown && shown.widthPx === widthPx && shown.rank <= rank) return;
    if (fitPoints(map, pointsOf(name))) [shown, moved] = [{ rank, widthPx }, false];
  }
  map.on("change:size", openOnArea); // On a phone, the map has no size while the list is shown.
  map.on(["pointerdrag", "dblclick"], markMoved);
  chart.addEventListener(
    "wheel",
    (event) => {
      if (event.defaultPrevented) markMoved();
    },
    { passive: true },
  );
  chart.addEventListener("keydown", (event) => {
    if (/^(Arrow|[+-]$)/.test(event.key)) markMoved();
  });

  return {
    markMoved,
    isMoved: () => moved,
    fittedArea: () => shown,
    /** @param {FittedArea} area The area that the present view was fitted to on an earlier page. */
    keepFitted(area) {
      shown = area;
    },
    /** @type {(center: MapPoint, resolution: number) => void} */
    showChosenView(center, resolution) {
      [moved, shown] = [false, { rank: -1, widthPx: map.getSize()?.[0] }];
      map.getView().setResolution(resolution);
      map.getView().setCenter(center);
    },

    /** @type {(name: AreaName, points: () => MapPoint[]) => void} */
    setArea(name, points) {
      areas[name] = points;
      openOnArea();
    },
    showAll() {
      if (fitPoints(map, AREA_NAMES.flatMap(pointsOf))) markMoved();
    },
    /** Forgets the view that the officer chose, and shows the first area again. */
    resetView() {
      [moved, shown] = [false, null];
      openOnArea();
    },
  };
}

// Fits points into the part of a map that no control covers.
import { NM, nearestCopy, scaleAt } from "./map-units.js";

const SYMBOL_MARGIN_PX = 20;
const LABEL_MARGIN_PX = [110, 44];
const LEGIBLE_SPAN_MIN_PX = 40;
const LEGIBLE_ZOOM_MIN = 7;
const AREA_WIDTH_MIN_M = 60 * NM;
const ENCOUNTER_WIDTH_MIN_M = 10 * NM;

/** @param {Box} box */
const areaOf = ([left, top, right, bottom]) =>
  Math.max(0, right - left) * Math.max(0, bottom - top);

/**
 * Returns a large box that avoids all the controls. Each of them costs the side that loses least.
 *
 * @param {number[]} size
 * @param {Box[]} controls
 */
function clearBox([width, height], controls) {
  let box = [0, 0, width, height];
  for (const control of controls) {
    if (!areaOf(ol.extent.getIntersection(box, control))) continue;
    const cuts = [0, 1, 2, 3].map((side) => box.with(side, control[(side + 2) % 4]));
    box = cuts.reduce((best, each) => (areaOf(each) > areaOf(best) ? each : best));
  }
  return areaOf(box) ? box : [0, 0, width, height];
}

/**
 * Compares points with the present view of a map, and offers to move the view to them.
 *
 * @param {import("./map-base.js").BaseMap} base a map that has a size
 * @param {MapPoint[]} points at least one
 */
export function frameOf({ map, controlBoxes, showChosenView }, points) {
  const view = map.getView();
  const size = map.getSize() ?? [0, 0];
  const [centreX, centreY] = view.getCenter() ?? [0, 0];
  const resolution = view.getResolution() ?? 1;
  const anchorX = nearestCopy(points[0][0], centreX);
  const extent = ol.extent.boundingExtent(points.map(([x, y]) => [nearestCopy(x, anchorX), y]));
  const [x, y] = ol.extent.getCenter(extent);
  const spans = ol.extent.getSize(extent);
  const clear = clearBox(size, controlBoxes());
  const room = ol.extent
    .getSize(clear)
    .map((length, i) => Math.max(length - 2 * LABEL_MARGIN_PX[i], length / 2));

  /** @param {number} widthMinM */
  const resolutionFor = (widthMinM) =>
    Math.max(spans[0] / room[0], spans[1] / room[1], (widthMinM * scaleAt(y)) / size[0]);

  /** @param {number} chosen */
  function show(chosen) {
    const [clearX, clearY] = ol.extent.getCenter(clear);
    showChosenView(
      [x - (clearX - size[0] / 2) * chosen, y + (clearY - size[1] / 2) * chosen],
      chosen,
    );
  }

  const isInView = ol.extent.containsExtent(ol.extent.buffer(clear, -SYMBOL_MARGIN_PX), [
    size[0] / 2 + (extent[0] - centreX) / resolution,
    size[1] / 2 - (extent[3] - centreY) / resolution,
    size[0] / 2 + (extent[2] - centreX) / resolution,
    size[1] / 2 - (extent[1] - centreY) / resolution,
  ]);
  const spanPx = Math.hypot(...spans) / resolution;
  const isTooSmall =
    spanPx < LEGIBLE_SPAN_MIN_PX && (spanPx > 0 || (view.getZoom() ?? 0) < LEGIBLE_ZOOM_MIN);

  return {
    isInView,
    /** The resolution at which the points fill the map. */
    closest: resolutionFor(ENCOUNTER_WIDTH_MIN_M),
    fill: () => show(resolutionFor(ENCOUNTER_WIDTH_MIN_M)),

    /** Moves the view only if a point is hidden, or the points are too close to be understood. */
    reveal() {
      const wide = resolutionFor(AREA_WIDTH_MIN_M);
      if (isTooSmall && wide < resolution * 0.9) show(wide);
      else if (!isInView) show(Math.max(resolution, resolutionFor(0)));
    },
  };
}

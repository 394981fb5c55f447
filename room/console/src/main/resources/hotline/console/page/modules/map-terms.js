// The layer with the zones, agreed lines and reference points of the terms.
import { textWidth } from "./map-canvas.js";
import { ink, label, stroke } from "./map-ink.js";
import { isClear } from "./map-labels.js";
import { path, project, ring } from "./map-units.js";

const POINT_LABEL = { offsetX: 8, offsetY: -7 };
const ZONE_LABEL = { offsetX: 6, offsetY: 12 };

/** @param {TermsItem} item */
export const titleOf = ({ name, title, words }) => (title ?? words) || name;

/** @param {MapPoint[]} corners */
const topLeftOf = (corners) =>
  corners.reduce((best, [x, y]) => (y - x > best[1] - best[0] ? [x, y] : best));

/**
 * Names each side of a line beside two of its points.
 *
 * @param {import("ol/geom/LineString.js").default} line
 * @param {{ left?: string, right?: string }} sides
 */
const sideNames = (line, { left = "", right = "" }) =>
  [0.1, 0.9].flatMap((share) => {
    const [from, to] = [line.getCoordinateAt(share), line.getCoordinateAt(share + 1e-4)];
    const angle = Math.atan2(to[1] - from[1], to[0] - from[0]);
    return [left, right].map((name, i) => {
      const sign = i === 0 ? -1 : 1;
      const width = textWidth(name);
      return {
        name,
        point: from,
        width,
        offsetX: sign * Math.sin(angle) * (width / 2 + 12),
        offsetY: sign * Math.cos(angle) * 18,
      };
    });
  });

/** @param {import("ol/Feature.js").FeatureLike} feature */
function styleOf(feature) {
  const { Style, RegularShape } = ol.style;
  const geometry = feature.getGeometry();
  const name = titleOf(feature.get("item"));
  const colour = ink()["map-ink"];
  if (geometry instanceof ol.geom.Point) {
    const image = new RegularShape({
      declutterMode: "obstacle",
      points: 4,
      radius: 6,
      radius2: 0,
      stroke: stroke(colour, 1.25),
    });
    return new Style({ image, text: label(name, colour, POINT_LABEL) });
  }
  if (geometry instanceof ol.geom.LineString) {
    const text = label(name, colour, {
      placement: "line",
      textAlign: "center",
      textBaseline: "bottom",
    });
    return [
      new Style({ stroke: stroke(colour, 1.25, [14, 4, 3, 4]), text }),
      ...sideNames(geometry, feature.get("item"))
        .filter((_, i) => !feature.get("covered")?.[i])
        .map(
          ({ name: side, point, offsetX, offsetY }) =>
            new Style({
              geometry: new ol.geom.Point(point),
              text: label(side, colour, { textAlign: "center", offsetX, offsetY }),
            }),
        ),
    ];
  }
  return [
    new Style({ stroke: stroke(colour, 1.25, [2, 5]) }),
    new Style({
      geometry: new ol.geom.Point(feature.get("corner")),
      text: label(name, colour, ZONE_LABEL),
    }),
  ];
}

/** @param {OlMap} map */
export function addTermsLayer(map) {
  const { Point, LineString, Polygon } = ol.geom;
  const source = new ol.source.Vector();
  const layer = new ol.layer.Vector({ source, declutter: true, style: styleOf });
  map.addLayer(layer);
  /** @type {{ point: MapPoint, width: number, offsetX: number, offsetY: number }[]} */
  let names = [];

  return {
    layer,

    /** @param {MapTerms} terms */
    show({ zones, lines, points }) {
      source.clear();
      source.addFeatures([
        ...zones.map(
          (item) =>
            new ol.Feature({
              item,
              geometry: new Polygon(ring(item.outline)),
              corner: topLeftOf(path(item.outline)),
            }),
        ),
        ...lines.map(
          (item) => new ol.Feature({ item, geometry: new LineString(path(item.points)) }),
        ),
        ...points.map(
          (item) => new ol.Feature({ item, geometry: new Point(project(item.lat, item.lng)) }),
        ),
      ]);
      names = [
        ...zones.map((item) => ({
          point: topLeftOf(path(item.outline)),
          width: textWidth(titleOf(item)),
          ...ZONE_LABEL,
        })),
        ...points.map((item) => ({
          point: project(item.lat, item.lng),
          width: textWidth(titleOf(item)),
          ...POINT_LABEL,
        })),
      ];
    },

    /**
     * Returns the boxes that the names of the points and zones occupy.
     *
     * @param {MapScreen} screen
     */
    labelBoxes: (screen) =>
      (layer.getVisible() ? names : []).map(({ point, width, offsetX, offsetY }) => {
        const [x, y] = screen.toPixel(point);
        return [x - 6, y + offsetY - 7, x + offsetX + width, y + Math.max(offsetY + 7, 6)];
      }),

    /**
     * Hides the names of a line's sides where an aircraft or a label needs the room.
     *
     * @param {MapScreen} screen
     * @param {Box[]} boxes
     */
    yieldTo(screen, boxes) {
      for (const feature of source.getFeatures()) {
        const line = feature.getGeometry();
        if (!(line instanceof LineString)) continue;
        const covered = sideNames(line, feature.get("item")).map(
          ({ point, width, offsetX, offsetY }) => {
            const [x, y] = screen.toPixel(point);
            return !isClear(
              [x + offsetX - width / 2, y + offsetY - 8, x + offsetX + width / 2, y + offsetY + 8],
              boxes,
            );
          },
        );
        if (String(covered) !== String(feature.get("covered"))) feature.set("covered", covered);
      }
    },

    /** @type {(pixel: Pixel, reachPx: number) => TermsItem[]} */
    itemsAt(pixel, reachPx) {
      const spot = ol.extent.boundingExtent([map.getCoordinateFromPixel(pixel)]);
      const box = ol.extent.buffer(spot, reachPx * (map.getView().getResolution() ?? 0));
      return source
        .getFeatures()
        .filter((each) => each.getGeometry()?.intersectsExtent(box))
        .map((each) => each.get("item"));
    },
  };
}

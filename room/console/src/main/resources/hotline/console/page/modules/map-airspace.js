// Paints the shapes of a scene: area flights, corridors, coarse cells and keep-outs.
// They change rarely, so they have their own canvas beneath the moving aircraft.
import { addCanvasLayer, createPen } from "./map-canvas.js";
import { ink, sideColour } from "./map-ink.js";

const CROWD = 150; // Beyond this many areas, fills and dashes cost more time than they help.
const DIMMED = 0.4;
const DEPARTURE_RADIUS_PX = 6;
const LINE_REACH_PX = 6;
const edgePen = createPen(1, 1);

/** @typedef {MapShape & { pixels: Pixel[], box: Box }} PaintedShape */
/** @typedef {ReturnType<typeof addAirspaceLayer>} AirspaceLayer */

/** @type {(target: CanvasPath, pixels: Pixel[]) => void} */
const trace = (target, pixels) =>
  pixels.forEach(([x, y], i) => (i ? target.lineTo(x, y) : target.moveTo(x, y)));

/**
 * The non-zero rule fills overlapping outlines evenly only if they all run the same way round.
 *
 * @param {Pixel[]} pixels
 */
function clockwise(pixels) {
  const area = pixels.reduce((sum, [x, y], i) => {
    const [previousX, previousY] = pixels[(i || pixels.length) - 1];
    return sum + (x - previousX) * (y + previousY);
  }, 0);
  return area > 0 ? pixels.toReversed() : pixels;
}

/**
 * Dashes of overlapping outlines would fill each other's gaps, but a fixed pattern cannot.
 *
 * @param {string} colour
 */
function chequered(colour) {
  const tile = Object.assign(createPen(10, 10), { fillStyle: colour });
  tile.fillRect(3, 1, 7, 9);
  return edgePen.createPattern(tile.canvas, "repeat");
}

/** @param {string} colour */
function hatched(colour) {
  const tile = Object.assign(createPen(12, 12), { strokeStyle: colour, lineWidth: 1.5 });
  tile.moveTo(0, 12);
  tile.lineTo(12, 0);
  tile.stroke();
  return edgePen.createPattern(tile.canvas, "repeat");
}

/**
 * Paints many outlines as one shape: it strokes them all, and erases the parts that are inside.
 *
 * @param {Pen} pen
 * @param {PaintedShape[]} group
 * @param {{ fillAlpha: number, edgeAlpha: number }} strength
 */
function paintUnion(pen, group, { fillAlpha, edgeAlpha }) {
  const { own, side } = group[0].flight;
  const isKeepOut = group[0].style.startsWith("keep-out");
  const colour = isKeepOut ? ink()["p1-edge"] : sideColour(side);
  Object.assign(edgePen.canvas, { width: pen.canvas.width, height: pen.canvas.height });
  edgePen.setTransform(pen.getTransform());
  const union = new Path2D();
  for (const { pixels } of group) {
    trace(union, clockwise(pixels));
    union.closePath();
  }
  Object.assign(edgePen, {
    lineJoin: "round",
    lineWidth: 4,
    strokeStyle: own || isKeepOut ? colour : chequered(colour),
  });
  edgePen.stroke(union);
  // The thin stroke erases the seams between cells that only touch.
  Object.assign(edgePen, {
    globalCompositeOperation: "destination-out",
    lineWidth: 1.5,
    strokeStyle: colour,
  });
  edgePen.fill(union);
  edgePen.stroke(union);
  Object.assign(pen, { fillStyle: isKeepOut ? hatched(colour) : colour, globalAlpha: fillAlpha });
  pen.fill(union);
  pen.save();
  pen.resetTransform();
  pen.globalAlpha = edgeAlpha;
  pen.drawImage(edgePen.canvas, 0, 0);
  pen.restore();
}

/**
 * @param {Pen} pen
 * @param {PaintedShape} area
 * @param {{ dimmed: boolean, crowded: boolean }} picture
 */
function paintArea(pen, { flight, style, pixels }, { dimmed, crowded }) {
  const strength = (dimmed ? DIMMED : 1) * (style === "soon" ? 0.7 : 1);
  pen.beginPath();
  trace(pen, pixels);
  pen.closePath();
  pen.fillStyle = pen.strokeStyle = sideColour(flight.side);
  if (!crowded && style === "active") {
    pen.globalAlpha = 0.1 * strength;
    pen.fill();
  }
  if (!crowded) pen.setLineDash(style === "soon" ? [2, 4] : flight.own ? [] : [7, 4]);
  Object.assign(pen, { globalAlpha: 0.85 * strength, lineWidth: crowded ? 1 : 1.5 });
  pen.stroke();
  pen.setLineDash([]);
}

/**
 * @param {Pen} pen
 * @param {MapScreen} screen
 * @param {PaintedShape} shape
 * @param {number} globalAlpha
 */
function paintCentreLine(pen, screen, { flight, style, line = [] }, globalAlpha) {
  pen.beginPath();
  trace(
    pen,
    line.map((point) => screen.toPixel(point, line[0][0])),
  );
  Object.assign(pen, {
    globalAlpha,
    lineWidth: 2,
    lineCap: "round",
    strokeStyle: sideColour(flight.side),
  });
  pen.setLineDash(style === "planned" ? [1, 5] : []);
  pen.stroke();
  pen.setLineDash([]);
}

/**
 * @param {Pen} pen
 * @param {MapScreen} screen
 * @param {PaintedShape[]} shapes
 * @param {boolean} dimmed
 */
function paintShapes(pen, screen, shapes, dimmed) {
  /** @param {MapShape["style"]} wanted */
  function groupsOf(wanted) {
    const list = shapes.filter(({ style }) => style === wanted);
    const keys = list.map(({ flight, selected }) => `${flight.side} ${flight.own} ${selected}`);
    return [...new Set(keys)].map((key) => list.filter((_, i) => keys[i] === key));
  }

  for (const group of groupsOf("cells")) {
    const strength = group[0].selected ? 1 : dimmed ? DIMMED / 2 : 0.6;
    paintUnion(pen, group, { fillAlpha: 0.14 * strength, edgeAlpha: strength });
  }
  for (const group of groupsOf("keep-out-faint"))
    paintUnion(pen, group, { fillAlpha: 0, edgeAlpha: 0.6 });
  for (const group of groupsOf("keep-out"))
    paintUnion(pen, group, { fillAlpha: 0.45, edgeAlpha: 1 });
  const areas = shapes.filter(({ style }) => style === "active" || style === "soon");
  for (const area of areas) paintArea(pen, area, { dimmed, crowded: areas.length > CROWD });
  for (const route of groupsOf("route").flat()) paintCentreLine(pen, screen, route, 0.85);
  for (const route of groupsOf("planned").flat()) {
    paintCentreLine(pen, screen, route, dimmed ? DIMMED : 1);
    pen.beginPath();
    pen.arc(route.pixels[0][0], route.pixels[0][1], DEPARTURE_RADIUS_PX, 0, 2 * Math.PI);
    pen.stroke();
  }
  for (const group of groupsOf("selected")) {
    paintUnion(pen, group, { fillAlpha: 0.18, edgeAlpha: group[0].flight.own ? 0.7 : 1 });
    for (const shape of group) paintCentreLine(pen, screen, shape, 1);
  }
}

/**
 * @param {Pixel[]} line
 * @param {Pixel} pixel
 */
const isNearLine = (line, [x, y]) =>
  line.slice(1).some(([x1, y1], i) => {
    const [x0, y0] = line[i];
    const [dx, dy] = [x1 - x0, y1 - y0];
    const along = ((x - x0) * dx + (y - y0) * dy) / (dx * dx + dy * dy || 1);
    const share = Math.max(0, Math.min(1, along));
    return Math.hypot(x0 + share * dx - x, y0 + share * dy - y) <= LINE_REACH_PX;
  });

/** @param {import("./map-base.js").BaseMap} base */
export function addAirspaceLayer({ map, chart }) {
  /** @type {Pick<MapScene, "shapes" | "dimmed">} */
  let shown = { shapes: [], dimmed: false };
  /** @type {PaintedShape[]} */
  let painted = [];

  const layer = addCanvasLayer(map, 2, (pen, screen) => {
    painted = shown.shapes.flatMap((shape) => {
      const pixels = shape.ring.map((point) => screen.toPixel(point, shape.ring[0][0]));
      const box = ol.extent.boundingExtent(pixels);
      return ol.extent.intersects(box, [0, 0, screen.width, screen.height])
        ? [{ ...shape, pixels, box }]
        : [];
    });
    paintShapes(pen, screen, painted, shown.dimmed);
  });
  chart.addEventListener("restyled", layer.repaint);

  return {
    painted: () => painted,

    /** @param {MapScene} scene */
    show(scene) {
      const isSame =
        shown.dimmed === scene.dimmed &&
        shown.shapes.length === scene.shapes.length &&
        shown.shapes.every(({ ring, style, selected }, i) => {
          const next = scene.shapes[i];
          return ring === next.ring && style === next.style && selected === next.selected;
        });
      if (isSame) return;
      shown = scene;
      layer.repaint();
    },

    /**
     * Returns the flights under a pixel, the one with the smallest shape first.
     *
     * @param {Pixel} pixel
     */
    flightsAt(pixel) {
      const hit = painted.filter(({ style, box, pixels }) =>
        style === "planned"
          ? isNearLine(pixels, pixel)
          : ol.extent.containsCoordinate(box, pixel) &&
            new ol.geom.Polygon([[...pixels, pixels[0]]]).intersectsCoordinate(pixel),
      );
      hit.sort((a, b) => ol.extent.getArea(a.box) - ol.extent.getArea(b.box));
      return [...new Set(hit.map(({ flight }) => flight))];
    },
  };
}

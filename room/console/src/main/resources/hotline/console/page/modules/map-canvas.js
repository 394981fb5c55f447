// A map layer that a script paints by itself. It can be repainted without the other layers, and
// needs no OpenLayers feature for each item.
import { font } from "./map-ink.js";
import { nearestCopy } from "./map-units.js";

/**
 * @param {number} width
 * @param {number} height
 */
export function createPen(width, height) {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  return /** @type {Pen} */ (canvas.getContext("2d"));
}

const measuringPen = createPen(1, 1);

/**
 * @param {string} text
 * @param {boolean} [bold]
 */
export function textWidth(text, bold) {
  measuringPen.font = font(bold);
  return measuringPen.measureText(text).width;
}

/** @type {(pen: Pen, from: Pixel, to: Pixel, colour: string, width: number) => void} */
export const paintLine = (pen, from, to, strokeStyle, lineWidth) => {
  Object.assign(pen, { strokeStyle, lineWidth });
  pen.beginPath();
  pen.moveTo(from[0], from[1]);
  pen.lineTo(to[0], to[1]);
  pen.stroke();
};

/**
 * @param {OlMap} map
 * @param {number} zIndex
 * @param {(pen: Pen, screen: MapScreen) => void} paint draws in CSS pixels
 */
export function addCanvasLayer(map, zIndex, paint) {
  const pen = createPen(1, 1);
  const canvas = Object.assign(pen.canvas, { className: "map-canvas" });
  /** @type {MapScreen | null} */
  let screen = null;

  function repaint() {
    if (!screen) return;
    const { pixelRatio } = screen;
    const [width, height] = [screen.width, screen.height].map((length) =>
      Math.round(length * pixelRatio),
    );
    if (canvas.width !== width || canvas.height !== height)
      Object.assign(canvas, { width, height });
    pen.setTransform(pixelRatio, 0, 0, pixelRatio, 0, 0);
    pen.clearRect(0, 0, screen.width, screen.height);
    pen.save();
    Object.assign(pen, { lineJoin: "round", direction: "ltr" });
    paint(pen, screen);
    pen.restore();
  }

  /** @param {import("ol/Map.js").FrameState} frame */
  function render({ size: [width, height], pixelRatio, viewState: { center, resolution } }) {
    const id = [width, height, pixelRatio, center, resolution].join();
    if (id === screen?.id) return canvas;
    /** @type {MapScreen["toPixel"]} */
    const toPixel = ([x, y], anchorX = x) => [
      width / 2 + (x - anchorX + nearestCopy(anchorX, center[0]) - center[0]) / resolution,
      height / 2 - (y - center[1]) / resolution,
    ];
    screen = { id, width, height, pixelRatio, resolution, toPixel };
    repaint();
    return canvas;
  }

  map.addLayer(new ol.layer.Layer({ zIndex, render }));
  return { repaint, screen: () => screen };
}

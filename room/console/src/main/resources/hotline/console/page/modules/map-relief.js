// The shaded relief. The shipped images have about one pixel for every 5 km, so they would be
// blurred in a closer view. There, they are enlarged and reduced to a few tones with sharp edges.
import { createPen } from "./map-canvas.js";

const TILE_PX = 512;
const SHIPPED_ZOOM_MAX = 4;
const IMAGES_KEPT = 64;
const FLAT = 128; // The grey of level ground.

/** Each step is a shipped grey, and the change of tone at that grey. */
const TONE_STEPS = [
  [FLAT - 70, 30],
  [FLAT - 24, 55],
  [FLAT + 34, 45],
];
const DARKEST_TONE = FLAT - 85;

/**
 * Returns the tone for each grey. The edges are about one pixel wide at any magnification.
 *
 * @param {number} magnification
 */
function toneTable(magnification) {
  const edgeWidth = Math.max(2, 48 / magnification);
  /** @type {(grey: number, step: number) => number} */
  const share = (grey, step) => Math.max(0, Math.min(1, (grey - step) / edgeWidth + 0.5));
  return Uint8Array.from({ length: 256 }, (_, grey) =>
    TONE_STEPS.reduce((tone, [step, change]) => tone + change * share(grey, step), DARKEST_TONE),
  );
}

/**
 * Enlarges the part of an image that a closer tile covers.
 *
 * @param {HTMLImageElement} image
 * @param {number} magnification
 * @param {number} column
 * @param {number} row
 */
function enlarge(image, magnification, column, row) {
  const pen = createPen(TILE_PX, TILE_PX);
  const size = TILE_PX * magnification;
  pen.imageSmoothingQuality = "high";
  pen.drawImage(image, -column * TILE_PX, -row * TILE_PX, size, size);
  const pixels = pen.getImageData(0, 0, TILE_PX, TILE_PX);
  const { data } = pixels;
  const tones = toneTable(magnification);
  for (let i = 0; i < data.length; i += 4) data[i] = data[i + 1] = data[i + 2] = tones[data[i]];
  pen.putImageData(pixels, 0, 0);
  return pen.canvas;
}

/** @type {Map<string, Promise<HTMLImageElement>>} */
const images = new Map();

/** @param {string} src */
function loadImage(src) {
  if (images.size > IMAGES_KEPT) images.clear();
  let loading = images.get(src);
  if (!loading) {
    const image = Object.assign(new Image(), { src });
    loading = image.decode().then(() => image);
    loading.catch(() => images.delete(src));
    images.set(src, loading);
  }
  return loading;
}

/** @param {string} atlas the path of the shipped tiles */
export function createReliefLayer(atlas) {
  /** @type {(zoom: number, x: number, y: number) => Promise<HTMLImageElement | HTMLCanvasElement>} */
  const loader = async (zoom, x, y) => {
    const steps = Math.max(0, zoom - SHIPPED_ZOOM_MAX);
    const image = await loadImage(`${atlas}relief/${zoom - steps}/${x >> steps}/${y >> steps}`);
    if (steps === 0) return image;
    await new Promise((done) => setTimeout(done)); // A key press waits for one tile at most.
    const magnification = 2 ** steps;
    return enlarge(image, magnification, x % magnification, y % magnification);
  };
  const source = new ol.source.ImageTile({ loader, tileSize: TILE_PX, maxZoom: 9, transition: 0 });
  return new ol.layer.Tile({ zIndex: -9, opacity: 0.075, maxZoom: 11, source });
}

// The colours and the font of the maps, which come from the page's theme (tokens.css).

const TOKENS = /** @type {const} */ ([
  "map-land",
  "map-water",
  "map-border",
  "map-town",
  "map-grid",
  "map-ink",
  "north",
  "south",
  "traffic",
  "p1",
  "p1-edge",
  "p1-on",
  "p1-text",
  "p2",
  "p2-edge",
  "p2-on",
  "p2-text",
  "p3",
  "pane",
  "text",
  "soft",
  "sans",
]);

/** @typedef {Record<(typeof TOKENS)[number], string>} Ink */

/** @type {{ theme: string | undefined, values: Ink } | undefined} */
let cached;

/** Returns the values of the current theme. */
export function ink() {
  const root = document.documentElement;
  if (!cached || cached.theme !== root.dataset.theme) {
    const style = getComputedStyle(root);
    const entries = TOKENS.map((name) => [name, style.getPropertyValue(`--${name}`).trim()]);
    cached = { theme: root.dataset.theme, values: Object.fromEntries(entries) };
  }
  return cached.values;
}

/** @param {boolean} [bold] */
export const font = (bold) => `${bold ? 700 : 400} 13px ${ink().sans}`;

/** @param {string | undefined} side "n" or "s" for the first two parties */
export const sideColour = (side) =>
  side === "n" ? ink().north : side === "s" ? ink().south : ink().text;

/**
 * Returns the colour of a danger, which is that of its card.
 *
 * @type {(tone: Tone, part?: "edge" | "text") => string}
 */
export const toneColour = (tone, part = "edge") =>
  tone === "p3" ? ink().soft : ink()[`${tone}-${part}`];

/** @type {(color: string, width: number, lineDash?: number[]) => import("ol/style.js").Stroke} */
export const stroke = (color, width, lineDash) => new ol.style.Stroke({ color, width, lineDash });

/**
 * Gives a text its direction. A right-to-left sentence keeps its Latin words and numbers left to
 * right, and any other text, such as "5 NM", is left to right as a whole.
 *
 * @param {string} text
 */
export function inReadingOrder(text) {
  if (document.dir !== "rtl") return text;
  return /[\p{sc=Arabic}\p{sc=Hebrew}]/u.test(text)
    ? `\u2067${text.includes("\u2066") ? text : hotlineText.isolated(text)}\u2069`
    : `\u2066${text}\u2069`;
}

/**
 * Returns the style of a text.
 *
 * @param {string} text
 * @param {string} color
 * @param {import("ol/style/Text.js").Options} [options]
 */
export const label = (text, color, options) =>
  new ol.style.Text({
    text: inReadingOrder(text),
    font: font(),
    textAlign: "left",
    fill: new ol.style.Fill({ color }),
    stroke: stroke(ink()["map-land"], 3),
    ...options,
  });

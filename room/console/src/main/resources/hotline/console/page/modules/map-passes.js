// The predicted closest point of two aircraft: both paths to it, and its label.
import { linesOf } from "./map-blocks.js";
import { paintLine } from "./map-canvas.js";
import { ink } from "./map-ink.js";

/** @param {MapPass} pass */
const colourOf = ({ collision }) => ink()[collision ? "p1-edge" : "p2-edge"];

/** @type {(pass: MapPass, screen: MapScreen) => MapLabel} */
export const passLabel = (pass, screen) => {
  const seconds = Math.round(pass.inMs / 1000);
  const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`;
  return {
    id: `pass ${pass.pair.map(({ id }) => id)}`,
    pixel: screen.toPixel(pass.ends[0]),
    gaps: [26, 44, 68],
    need: "required",
    full: true,
    colour: colourOf(pass),
    lines: linesOf("title", hotlineText("script.map.pass", pass.distances, time)),
  };
};

/** @type {(pen: Pen, screen: MapScreen, pass: MapPass, starts: Pixel[]) => void} */
export const paintPass = (pen, screen, pass, starts) => {
  pen.setLineDash([7, 4]);
  for (const [i, end] of pass.ends.entries()) {
    const [x, y] = screen.toPixel(end, pass.pair[i].point[0]);
    paintLine(pen, starts[i], [x, y], colourOf(pass), 2.5);
    pen.fillStyle = colourOf(pass);
    pen.beginPath();
    pen.arc(x, y, 5, 0, 2 * Math.PI);
    pen.fill();
  }
  pen.setLineDash([]);
};

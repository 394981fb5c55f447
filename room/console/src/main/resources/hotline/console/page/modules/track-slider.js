// The time slider of an incident (incident/picture.jte). It moves the clock beside it and the
// cursor of the side view. A click on a message's label moves it to that message.

import { timeOfDay } from "./map-units.js";

function findSlider() {
  const slider = document.querySelector(".time-axis input");
  return slider instanceof HTMLInputElement ? slider : null;
}

/** Returns the chosen time, or null if the page has no slider. */
export function sliderTimeMs() {
  const slider = findSlider();
  return slider ? Number(slider.value) * 1000 : null;
}

function showTime() {
  const slider = findSlider();
  if (!slider) return;
  const [value, min, max] = [slider.value, slider.min, slider.max].map(Number);
  const time = timeOfDay(value * 1000);
  slider.setAttribute("aria-valuetext", time);
  const clock = document.querySelector(".time-axis output");
  if (clock && clock.textContent !== time) clock.textContent = time;
  const cursor = document.querySelector(".time-axis .cursor");
  for (const end of ["x1", "x2"])
    cursor?.setAttribute(end, `${(100 * (value - min)) / (max - min)}%`);
}

for (const type of ["input", "hotline:shown", "hotline:page"])
  document.addEventListener(type, showTime);
showTime();

document.addEventListener("click", ({ target }) => {
  const slider = findSlider();
  const at =
    target instanceof Element && target.closest(".time-axis [data-at]")?.getAttribute("data-at");
  if (!slider || !at) return;
  slider.value = at;
  slider.dispatchEvent(new Event("input", { bubbles: true }));
});

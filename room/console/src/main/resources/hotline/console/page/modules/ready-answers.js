// Keeps the result of every take-off check in view, because a pilot is waiting for it. Its card is
// never folded, but dangers and alarms come first. A result that they have pushed out of view is
// repeated in one line below the list, which stays until that answer ends.

const column = /** @type {HTMLElement} */ (document.getElementById("todo"));

/** @type {Set<string>} The results that have been out of view. */
let repeated = new Set();

/** @param {Element} result */
const textOf = (result) => `${result.getAttribute("data-flight")}: ${result.textContent}`;

/**
 * Returns whether an element is inside the column, and below the pinned cards.
 *
 * @param {Element} element
 */
function isInView(element) {
  const { top, bottom, height } = element.getBoundingClientRect();
  const box = column.getBoundingClientRect();
  const pinnedPx = parseFloat(column.style.getPropertyValue("--pinned")) || 0;
  return height > 0 && top >= box.top + pinnedPx - 1 && bottom <= box.bottom + 1;
}

/** @param {string} text */
function createLine(text) {
  const line = Object.assign(document.createElement("a"), { href: "/todo", textContent: text });
  line.addEventListener("click", (event) => {
    const result = findResults().find((each) => textOf(each) === text);
    const card = result?.closest(".item");
    card?.scrollIntoView({ block: "nearest" });
    // If pinned cards leave no room for the buttons, the link opens the whole list instead.
    if (card && isInView(card)) event.preventDefault();
  });
  return line;
}

const findResults = () => [...column.querySelectorAll(".take-off-answer")];

/** Repeats the results that are out of view. */
export function repeatHiddenAnswers() {
  const texts = findResults()
    .filter((result) => repeated.has(textOf(result)) || !isInView(result))
    .map(textOf);
  if (texts.join("\n") === [...repeated].join("\n")) return;
  repeated = new Set(texts);
  document.getElementById("ready-answers")?.replaceChildren(...texts.map(createLine));
}

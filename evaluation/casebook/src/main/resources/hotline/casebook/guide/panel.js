// Displays the caption, the controls and the lists in the panel of the guide page.

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {GuideState} state Returns whether the visitor can pause and advance the story now. */
export const isPlaying = (state) =>
  state.parts.length > 0 && ["WORKING", "READING"].includes(state.playback.stage);

/**
 * @param {string} tag
 * @param {string} [textContent]
 */
const create = (tag, textContent = "") =>
  Object.assign(document.createElement(tag), { textContent });

/**
 * Leaves an unchanged text alone, so that a screen reader does not repeat it.
 * @param {Element} element
 * @param {string} text
 */
function write(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

/** @param {GuideState} state */
export function showOutline({ title, parts }) {
  document.title = byId("name").textContent = title;
  byId("parts").append(...parts.map((name) => create("li", name)));
}

/** @param {Pick<GuideCaption, "title" | "text" | "table">} caption */
export function showCaption({ title, text, table }) {
  write(byId("title"), title);
  write(byId("text"), text);
  byId("table").hidden = table.length === 0;
  byId("table").replaceChildren(
    ...table.map((cells, index) => {
      const row = create("tr");
      row.append(...cells.map((cell) => create(index === 0 ? "th" : "td", cell)));
      return row;
    }),
  );
}

/** @param {GuideState} state */
function describePress({ rooms, playback: { caption } }) {
  const room = rooms.find(({ party }) => party === caption.pointer?.party);
  return room && caption.pointer?.press ? `${room.name} presses “${caption.pointer.words}”.` : "";
}

/**
 * @param {GuideState} state
 * @param {boolean} isPausedByRoom
 */
function describeStatus(state, isPausedByRoom) {
  const { stage, paused, activity } = state.playback;
  if (stage === "READY") return "This also turns the sound on.";
  if (!isPlaying(state)) return "";
  if (stage === "WORKING") return activity || "Working…";
  if (!paused) return "";
  return isPausedByRoom ? "Paused while you use the room." : "Paused. The aircraft fly on.";
}

/**
 * Keeps one child for each entry. The children are reused, so a button keeps its focus.
 * @param {HTMLElement} list
 * @param {string} tag
 * @param {GuideListEntry[]} entries
 */
function showList(list, tag, entries) {
  entries.forEach(({ text, done }, index) => {
    const child = list.children[index] ?? list.appendChild(create(tag));
    write(child, text);
    child.toggleAttribute(tag === "button" ? "disabled" : "data-done", done);
  });
}

/**
 * @param {GuideState} state
 * @param {boolean} isPausedByRoom
 */
export function showControls(state, isPausedByRoom) {
  const { step, stage, paused, progress, part, tasks, chapters } = state.playback;
  Object.assign(document.body.dataset, { stage, step });
  byId("start").hidden = stage !== "READY";
  byId("pause").hidden = byId("next").hidden = !isPlaying(state);
  write(byId("pause"), paused ? "Resume" : "Pause");
  byId("next").ariaDisabled = String(stage !== "READING");
  write(byId("status"), describeStatus(state, isPausedByRoom));
  write(byId("press"), describePress(state));
  byId("progress").toggleAttribute("data-running", stage === "READING" && progress > 0);
  byId("progress").style.transform = `scaleX(${stage === "READING" ? Math.min(1, progress) : 0})`;
  [...byId("parts").children].forEach((item, index) => {
    item.ariaCurrent = index === part ? "step" : null;
  });
  byId("afterwards").hidden = stage !== "ENDED" || tasks.length === 0;
  showList(byId("tasks"), "li", tasks);
  showList(byId("chapters"), "button", chapters);
}

// Lays out the framed rooms, one large and one small, and passes messages to them.
// The rooms have other origins, so this page talks to their script, room.js, by messages.
import { byId } from "./panel.js";

/** The narrowest width at which the console uses its desktop layout. */
const DESKTOP_WIDTH_MIN_PX = 1040;
/** A place that is narrower than this shows the console's own layout for small screens. */
const SCALED_WIDTH_MIN_PX = 800;

/**
 * @typedef {object} Room
 * @property {GuideRoom} view
 * @property {HTMLElement} box
 * @property {HTMLIFrameElement} frame
 * @property {HTMLElement} ring
 * @property {number} [step] The last step that the room has received.
 * @property {boolean} [started] Whether the room has been told that the story has started.
 */

/** @type {Room[]} The large room is the first. */
const rooms = [];

/** @type {HTMLElement | null} The control of this page that the visitor is using, if any. */
let usedControl = null;

/**
 * @param {Room} room
 * @param {object} message
 */
const send = (room, message) => room.frame.contentWindow?.postMessage(message, room.view.origin);

/** Gives both rooms the same size, so that neither has to lay itself out again when they swap. */
function layOut() {
  const large = byId("large-place").getBoundingClientRect();
  if (large.width === 0 || large.height === 0) return;
  const width =
    large.width < SCALED_WIDTH_MIN_PX ? large.width : Math.max(large.width, DESKTOP_WIDTH_MIN_PX);
  byId("small-place").style.setProperty("--shape", String(large.width / large.height));
  const page = document.body.getBoundingClientRect();
  rooms.forEach(({ box }, index) => {
    const place = index === 0 ? large : byId("small-place").getBoundingClientRect();
    box.style.width = `${width}px`;
    box.style.height = `${(width * large.height) / large.width}px`;
    box.style.transform = `translate(${Math.round(place.left - page.left)}px, ${Math.round(place.top - page.top)}px) scale(${place.width / width})`;
  });
}

/** Focuses the large room, so that it receives every key. */
export function focusLargeRoom() {
  rooms[0]?.frame.focus();
}

/** @param {string} party Makes this party's room the large one. */
function enlarge(party) {
  const hadFocus = rooms.some(({ frame }) => frame === document.activeElement);
  if (rooms[0].view.party !== party) rooms.reverse();
  const [large, small] = rooms;
  for (const room of rooms) {
    room.box.toggleAttribute("data-large", room === large);
    room.frame.inert = room !== large;
  }
  byId("rooms").dataset.party = large.view.party;
  byId("room-name").textContent = large.frame.title;
  byId("alone").setAttribute("href", `${large.view.origin}/`);
  byId("inset").hidden = !small;
  if (small) {
    byId("inset").dataset.party = small.view.party;
    byId("swap-label").textContent = `Switch to ${small.frame.title}`;
  }
  layOut();
  if (hadFocus) focusLargeRoom();
}

/** @param {GuideRoom[]} views */
export function openRooms(views) {
  const template = /** @type {HTMLTemplateElement} */ (byId("room"));
  for (const view of views) {
    const box = /** @type {HTMLElement} */ (template.content.children[0].cloneNode(true));
    const [frame, ring] = /** @type {[HTMLIFrameElement, HTMLElement]} */ ([...box.children]);
    box.dataset.party = view.party;
    frame.title = `${view.name}’s duty room`;
    frame.src = `${view.origin}/`;
    byId("rooms").append(box);
    rooms.push({ view, box, frame, ring });
  }
  if (rooms.length > 0) enlarge(rooms[0].view.party);
}

export function closeRooms() {
  document.body.dataset.stage = "CLOSED";
  for (const { box } of rooms.splice(0)) box.remove();
}

/** @param {GuideCaption} caption Enlarges the room at which a new caption points. */
export function turnTo({ pointer }) {
  for (const { ring } of rooms) {
    ring.hidden = true;
    ring.toggleAttribute("data-press", Boolean(pointer?.press));
  }
  if (pointer && rooms.length > 0) enlarge(pointer.party);
}

/**
 * Sends each step to each room once, so the visitor can leave the page that a step has opened.
 * @param {GuideState} state
 */
export function steerRooms({ parts, playback: { step, stage, caption } }) {
  for (const room of rooms.filter(({ box }) => box.hasAttribute("data-ready"))) {
    const started = stage !== "READY";
    if (room.started !== started) send(room, { type: "started", started });
    if (room.step !== step) {
      const pointer = caption.pointer?.party === room.view.party ? caption.pointer : null;
      // In a drill, which has no parts, the items of the list are the visitor's tasks.
      send(room, {
        type: "step",
        path: caption.paths[room.view.party],
        pointer,
        typed: caption.typed,
        tidies: parts.length > 0 && !caption.pointer?.press,
      });
    }
    Object.assign(room, { started, step });
  }
}

/** @param {string} key Presses a key in the large room. */
export function pressInLargeRoom(key) {
  if (rooms.length > 0) send(rooms[0], { type: "key", key });
}

/**
 * @param {Room} room
 * @param {GuideBox | null} box
 */
function showRing({ ring }, box) {
  ring.hidden = !box;
  for (const [name, px] of Object.entries(box ?? {})) ring.style.setProperty(name, `${px}px`);
}

/** @param {() => void} onUsed Is called when the visitor clicks or types in a room. */
export function listenToRooms(onUsed) {
  addEventListener("message", ({ source, origin, data }) => {
    const room = rooms.find(
      ({ frame, view }) => frame.contentWindow === source && view.origin === origin,
    );
    if (!room) return;
    if (data.type === "ready") {
      room.box.toggleAttribute("data-ready", true);
      room.started = undefined;
    } else if (data.type === "pointed") {
      showRing(room, data.box);
    } else if (data.type === "used") {
      usedControl = null;
      onUsed();
    } else if (data.type === "focused" && (data.isOpening || room !== rooms[0])) {
      // A room takes the focus whenever it opens a page. The small room must never keep it.
      (usedControl?.checkVisibility() ? usedControl : rooms[0].frame).focus();
    }
  });
}

addEventListener("focusin", ({ target }) => {
  usedControl = target instanceof HTMLElement && target.matches("button, a") ? target : null;
});

// A browser plays sound only after a gesture. The frames inherit that permission from this page.
addEventListener("click", () => rooms.forEach((room) => send(room, { type: "wake" })));

byId("swap").addEventListener("click", () => enlarge(rooms[1].view.party));

const resizing = new ResizeObserver(layOut);
for (const id of ["panel", "large-place"]) resizing.observe(byId(id));

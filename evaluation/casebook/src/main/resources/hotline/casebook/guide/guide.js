// The guide page. It polls the story's state, and sends the visitor's commands to the story.
import { byId, isPlaying, showCaption, showControls, showOutline } from "./panel.js";
import {
  closeRooms,
  focusLargeRoom,
  listenToRooms,
  openRooms,
  pressInLargeRoom,
  steerRooms,
  turnTo,
} from "./stage.js";

const POLL_MS = 300;
const FAILED_POLLS_MAX = 4;
const ROOM_KEYS = ["F2", "F7", "F8", "F9"];

/** @type {GuideState | undefined} */
let state;
let isPausedByRoom = false;

/** @param {GuideState} next */
function update(next) {
  const previous = state;
  const focused = document.activeElement;
  const { step, stage, caption } = next.playback;
  state = next;
  if (!previous) {
    showOutline(next);
    openRooms(next.rooms);
  }
  if (previous?.playback.step !== step) {
    showCaption(caption);
    turnTo(caption);
  }
  showControls(next, isPausedByRoom);
  if (!previous && stage === "READY") {
    byId("start").focus();
  } else if (focused?.matches("button") && !focused.checkVisibility()) {
    if (isPlaying(next)) byId("next").focus();
    else focusLargeRoom();
  }
  if (stage === "CLOSED") closeRooms();
  steerRooms(next);
}

let queue = Promise.resolve();

/**
 * Makes one request after another, so that an older state never replaces a newer one.
 * @param {string} address
 * @param {string} method
 * @returns {Promise<boolean>} Whether the request succeeded.
 */
function request(address, method) {
  const done = queue.then(async () => {
    const answer = await fetch(address, { method }).catch(() => null);
    const next = answer?.ok ? await answer.json().catch(() => null) : null;
    if (next) update(next);
    return Boolean(next);
  });
  queue = done.then(() => {}, reportError);
  return done;
}

/** @param {string} action A failure is ignored, because the next poll reports it. */
const control = (action) => void request(action, "POST");

/** @param {number} failures */
async function poll(failures) {
  const failed = (await request("state", "GET")) ? 0 : failures + 1;
  if (failed >= FAILED_POLLS_MAX) {
    showCaption({
      title: "The program has ended.",
      text: "To begin again, run the same command in the terminal.",
      table: [],
    });
    closeRooms();
  } else if (state?.playback.stage !== "CLOSED") {
    setTimeout(() => void poll(failed), POLL_MS);
  }
}

function pauseForRoom() {
  if (!state || !isPlaying(state) || state.playback.paused) return;
  isPausedByRoom = true;
  control("pause");
}

byId("start").addEventListener("click", () => control("start"));
byId("next").addEventListener("click", () => control(`next?from=${state?.playback.step}`));
byId("pause").addEventListener("click", () => {
  isPausedByRoom = false;
  control(state?.playback.paused ? "resume" : "pause");
});
byId("chapters").addEventListener("click", ({ target }) => {
  const index = [...byId("chapters").children].findIndex((button) => button === target);
  if (index >= 0) control(`choose?chapter=${index}`);
});

// While this page has the focus, it passes the rooms' function keys to the large room.
addEventListener("keydown", (event) => {
  if (
    !ROOM_KEYS.includes(event.key) ||
    event.ctrlKey ||
    event.altKey ||
    event.metaKey ||
    event.shiftKey
  )
    return;
  event.preventDefault();
  if (event.repeat) return;
  pressInLargeRoom(event.key);
  pauseForRoom();
});

listenToRooms(pauseForRoom);
void poll(0);

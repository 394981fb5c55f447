// Keeps the page of an officer on watch from being closed by accident, and shows a desktop
// notification for alarms while it is hidden. The operating system may store a notification or show
// it on a locked screen, so its text is fixed.
const SOUNDING =
  ".alarm-banner, #todo :is([data-state=unaccepted], [data-sounds]), .frame[data-stale]";
const NOTIFICATION_TAG = "hotline-alarm";
const INTENDED_EXIT_MS = 1000;

const frame = /** @type {HTMLElement} */ (document.querySelector(".frame"));

/** @type {Notification | null} */
let notification = null;

/** @type {string[]} */
let notifiedKeys = [];
let intendedExitAt = -Infinity;

/** @param {BeforeUnloadEvent} event */
function askBeforeClosing(event) {
  // While navigate.js loads a page, it may reload the document itself, as for another language.
  const isIntended =
    document.documentElement.hasAttribute("data-loading") ||
    performance.now() - intendedExitAt < INTENDED_EXIT_MS;
  const isOnWatch = document.querySelector("#who[data-watch]") && document.querySelector(".urgent");
  // A browser refuses to ask for a page that has never been touched.
  if (isOnWatch && !isIntended && navigator.userActivation?.hasBeenActive !== false)
    event.preventDefault();
}

/** Returns the keys of everything that sounds, including the loss of the node. */
const soundingKeys = () =>
  [...document.querySelectorAll(SOUNDING)].map((each) => each.getAttribute("data-key") ?? "");

function showNotification() {
  const options = {
    body: hotlineText("script.notification.body"),
    tag: NOTIFICATION_TAG,
    renotify: true,
    requireInteraction: true,
  };
  try {
    notification = new Notification(hotlineText("script.notification.title"), options);
    notification.onclick = () => window.focus();
  } catch {
    // A phone's browser allows notifications only from a service worker. The alarm still sounds.
  }
}

function updateNotification() {
  const permission = window.Notification?.permission ?? "denied";
  if (frame.dataset.notifications !== permission) frame.dataset.notifications = permission;
  const keys =
    permission === "granted" && document.visibilityState === "hidden" ? soundingKeys() : [];
  if (keys.some((key) => !notifiedKeys.includes(key))) showNotification();
  notifiedKeys = keys;
  if (keys.length > 0) return;
  notification?.close();
  notification = null;
}

/** @param {MouseEvent} event */
function onClick({ target }) {
  if (!(target instanceof Element)) return;
  if (target.closest("a[href^='tel:'], .sign-out button")) intendedExitAt = performance.now();
  if (target.closest("[data-notify]")) Notification.requestPermission().then(updateNotification);
}

window.addEventListener("beforeunload", askBeforeClosing);
document.addEventListener("click", onClick);
for (const type of ["hotline:shown", "hotline:tick", "visibilitychange"])
  document.addEventListener(type, updateNotification);
updateNotification();

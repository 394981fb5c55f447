// Single sign-on from a live page. The identity provider is opened in a small window, so that the
// page keeps its alarms, its STOP button and its call. This module runs in both windows.
import { onEachPage } from "./each-page.js";

const CHANNEL_NAME = "hotline.sign-in";
const WINDOW_WIDTH = 520;
const WINDOW_HEIGHT = 680;

/** Closes this window once a live page has replied. It may be the browser's only window. */
function reportSignedIn() {
  const channel = new BroadcastChannel(CHANNEL_NAME);
  channel.onmessage = ({ data }) => {
    if (data === "close") window.close();
  };
  channel.postMessage("signed-in");
}

/**
 * Opens the identity provider on the side of the screen that is away from the to-do list.
 *
 * @param {string} address
 */
function openProvider(address) {
  const left = screenX + (document.dir === "rtl" ? 0 : Math.max(0, outerWidth - WINDOW_WIDTH));
  const size = `width=${WINDOW_WIDTH},height=${WINDOW_HEIGHT}`;
  window.open(address, "_blank", `popup,noopener,${size},left=${left},top=${screenY + 200}`);
}

function awaitSignIn() {
  const link = document.getElementById("single-sign-on");
  if (!(link instanceof HTMLAnchorElement)) return;
  const channel = new BroadcastChannel(CHANNEL_NAME);
  hotline.page.addEventListener("abort", () => channel.close());
  channel.onmessage = ({ data }) => {
    if (data !== "signed-in") return;
    channel.postMessage("close");
    hotline.open("/");
  };
  link.addEventListener("click", (event) => {
    event.preventDefault();
    openProvider(link.href);
  });
}

if (document.querySelector("[data-signed-in]")) reportSignedIn();
else onEachPage(awaitSignIn);

// Hotline console, stream: one connection to the node for all pages of this browser, which opens no
// more than six to one address and needs one for STOP; and a clock that goes on at its pace for
// pages that nobody looks at. Runs beside the pages, shared where the browser can.
"use strict";
const AGAIN_MS = 2000;
const QUICK_MS = 200;
const SILENT_MS = 8000; // By then, a node whose record has stalled serves urgent messages without it.
const pages = new Set();
let source = null;
let latest = {}; // what a page that has just come may have missed
let tried = 0;
let receivedAt = 0;
let brokenAt = 0; // When a stream that had been working ended.

const tell = (name, data) => { for (const page of pages) page.postMessage({ name, data }); };
const pass = (event) => { receivedAt = Date.now(); latest[event.type] = event.data; tell(event.type, event.data); };

function listen() {
  tried = Date.now();
  source = new EventSource("/events");
  source.addEventListener("alarms", pass);
  source.addEventListener("change", pass);
  source.addEventListener("error", () => {
    // A sign-in ends the stream of the previous session. The browser's own retry would take seconds.
    const wasWorking = "change" in latest && Math.abs(Date.now() - brokenAt) >= AGAIN_MS;
    if (wasWorking) brokenAt = Date.now();
    if (Math.abs(Date.now() - brokenAt) < AGAIN_MS) {
      source.close();
      tried = Date.now();
      setTimeout(listen, wasWorking ? 0 : QUICK_MS);
    }
    latest = {};
    tell("lost");
  });
}

function comes(page) {
  pages.add(page);
  page.onmessage = () => pages.delete(page); // its one word: it goes
  if (!source) listen();
  for (const [name, data] of Object.entries(latest)) page.postMessage({ name, data });
}

setInterval(() => {
  if ("change" in latest && Date.now() - receivedAt > SILENT_MS) {
    source.close();
    latest = {};
    tell("lost");
  }
  if (source?.readyState === EventSource.CLOSED && Math.abs(Date.now() - tried) >= AGAIN_MS) listen();
  tell("tick");
}, 1000);

if ("onconnect" in self) self.onconnect = (event) => comes(event.ports[0]);
else comes(self);

// Links and forms change the page inside one document. Between two documents a browser drops all
// keys for 100 to 300 ms (F8 too), stops the sound, and shows its own error page if the node is gone.
// Only a reload, the first sign-in and a change of language load a new document.
// The scripts of a page run again for each page. They listen by hotline.on, and end with hotline.page.
(() => {
  "use strict";
  const ANSWER_MS = 2000;
  const READING_MS = 4000;
  const ONCE = /\/(urgent|theme|ol|joined\/frame|joined\/map)\.js$/;
  const root = document.documentElement;
  const frame = document.querySelector(".frame");
  const sources = (page) => [...page.querySelectorAll("script[src]")].map((script) => script.getAttribute("src"));
  const loaded = new Set(sources(document));
  const parse = (text) => new DOMParser().parseFromString(text, "text/html");
  const version = (page) => page.querySelector("script[data-stream]")?.getAttribute("src");
  const pageTitle = (page) => page.querySelector("title").dataset.page; // Without an alarm's prefix.
  const withoutHash = (address) => address.split("#")[0];
  let page = new AbortController();
  let shown = withoutHash(location.href);
  let latest = 0;
  let scripts = new Promise((done) => { addEventListener("DOMContentLoaded", done); });

  function showResult(banner) {
    document.getElementById("told")?.remove();
    if (!banner) return;
    document.querySelector(".page-head").after(banner);
    banner.scrollIntoView({ block: "nearest" });
  }
  const warn = (textContent) =>
    showResult(Object.assign(document.createElement("section"), { id: "told", className: "pane told p2", role: "alert", textContent }));
  // The warning ends with the first update after it could be read. Only a form leaves a doubt behind.
  function unanswered({ submitted = true } = {}) {
    const time = `${document.querySelector(".clock time").textContent}Z`;
    warn(hotlineText("script.node.unanswered", time));
    const banner = document.getElementById("told");
    const end = () => (submitted ? banner.replaceChildren(hotlineText("script.node.answers-again", time)) : banner.remove());
    setTimeout(() => document.addEventListener("hotline:changed", end, { once: true }), READING_MS);
  }

  const run = (src) => new Promise((done) => {
    const script = Object.assign(document.createElement("script"), { src, async: false });
    if (src.includes("/modules/")) script.type = "module"; // Is evaluated only once; see each-page.js.
    script.onload = script.onerror = ({ type }) => {
      if (type === "load") loaded.add(src);
      script.remove();
      done();
    };
    document.head.append(script);
  });

  // Runs the scripts that have not run yet, after those of the page.
  async function loadOnce(addresses) {
    await null; // swap() may be in progress, and has then not yet replaced `scripts`.
    scripts = scripts.then(() => Promise.all(addresses.filter((src) => !loaded.has(src)).map(run)));
  }

  // STOP and the list stay the same elements.
  function swap(fresh) {
    page.abort();
    page = new AbortController();
    hotline.page = page.signal;
    document.title = fresh.title;
    hotline.title = pageTitle(fresh);
    frame.className = fresh.querySelector(".frame").className;
    delete frame.dataset.page;
    for (const part of ["#top", ".content", ".bar", ".status-line"]) {
      const next = fresh.querySelector(part);
      next.querySelectorAll("noscript").forEach((each) => each.remove());
      document.querySelector(part).replaceWith(next);
    }
    const start = document.getElementById(location.hash.slice(1));
    Object.assign(document.querySelector(".content"), { tabIndex: -1 }).focus({ preventScroll: true });
    if (start) start.scrollIntoView();
    document.dispatchEvent(new Event("hotline:page"));
    return Promise.all(sources(fresh).filter((src) => !(ONCE.test(src) && loaded.has(src))).map(run));
  }

  async function arrive(answer, text, posted, hash) {
    const fresh = parse(text);
    const next = fresh.querySelector(".frame");
    const returned = posted && !answer.redirected; // the form comes back, at an address without a page
    if (returned && !next) return answer.status === 401 ? location.reload() : warn(JSON.parse(text).detail);
    const address = new URL(returned ? next.dataset.page : answer.url + hash, location.href).href;
    if (address !== location.href) history.pushState(null, "", address);
    shown = withoutHash(address);
    const sameFrame = version(fresh) === version(document) && fresh.documentElement.lang === root.lang
      && !fresh.querySelector(".urgent") === !document.querySelector(".urgent");
    if (!returned && !sameFrame) return location.reload();
    await (scripts = swap(fresh));
  }

  // Opens an address; with a body, by POST. Of several at once, the last one is shown.
  async function open(address, body) {
    const number = latest += 1;
    const watch = setInterval(() => { if (frame.matches("[data-stale]")) { clearInterval(watch); unanswered({ submitted: Boolean(body) }); } }, ANSWER_MS);
    root.toggleAttribute("data-loading", true);
    try {
      const request = body?.has("draft") ? hotline.fetchNamed : fetch;
      const answer = await request(address, { method: body ? "POST" : "GET", body, cache: "no-store" });
      const text = await answer.text();
      await scripts;
      if (number === latest) await arrive(answer, text, Boolean(body), new URL(address, location.href).hash);
    } catch {
      unanswered({ submitted: Boolean(body) });
    } finally {
      clearInterval(watch);
      if (number === latest) root.removeAttribute("data-loading");
    }
  }

  function send(form, button, fields = new FormData(form, button)) {
    const action = new URL(button?.getAttribute("formaction") ?? form.getAttribute("action") ?? "", location.href);
    if (form.method === "post") return open(action, form.enctype === "multipart/form-data" ? fields : new URLSearchParams(fields));
    action.search = new URLSearchParams(fields);
    return open(action);
  }

  addEventListener("submit", (event) => {
    const { target: form, submitter: button } = event;
    if (event.defaultPrevented || button?.formTarget || form.matches("[target], [action='/sign-out']")) return;
    event.preventDefault();
    send(form, button);
  });

  // Changes the address without loading a page.
  function replaceAddress(address) {
    history.replaceState(null, "", address);
    shown = withoutHash(location.href);
  }

  // On a phone, the watch page shows either its list or its map. Switching preserves the selection.
  function showView(view) {
    frame.classList.toggle("list-view", view === "list");
    for (const tab of document.querySelectorAll(".tab-bar [data-view]")) tab.ariaCurrent = tab.dataset.view === view ? "page" : null;
    const address = new URL(location.href);
    address.searchParams.set("view", view);
    replaceAddress(address);
  }

  addEventListener("click", (event) => {
    const link = event.target.closest("a[href^='/']:not([download], [target])");
    if (!link || event.defaultPrevented || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    if (link.matches(".home .tab-bar [data-view]")) showView(link.dataset.view);
    else open(link.getAttribute("href"));
  });
  addEventListener("popstate", () => { if (withoutHash(location.href) !== shown) open(location.href); });

  const on = (type, listener, capture = false) => document.addEventListener(type, listener, { capture, signal: page.signal });
  Object.assign(hotline, { page: page.signal, title: pageTitle(document), on, replaceAddress, open, send, loadOnce, parse, version, showResult, unanswered });
})();

// Signs statements with the officer's own key. The key is generated here, cannot be exported, and
// is stored in this browser under the officer's name. A form is first sent as a named draft, the
// statement that the node prepares is signed, and the form is then submitted with the draft's name.
// If any step fails or times out, the form is submitted at once, and only the node signs.
(() => {
  "use strict";
  const URGENT_MS = 300;
  const ROUTINE_MS = 6000;
  const ROUNDS = 8;
  const ASKED_MS = 10000; // some browsers ask the person
  const signs = () => document.getElementById("signs");
  const here = signs();
  if (!here?.dataset.officer || !window.crypto?.subtle || !window.indexedDB) return;
  const id = `${here.dataset.line} ${here.dataset.officer}`;
  let own = null; // { pair, name }: name is the public key as the node writes it

  const base64 = (bytes) =>
    btoa(String.fromCharCode(...bytes)).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  const unbase64 = (text) =>
    Uint8Array.from(atob(text.replaceAll("-", "+").replaceAll("_", "/")), (c) => c.charCodeAt(0));

  const store = (mode, work) => new Promise((done, fail) => {
    const opening = indexedDB.open("hotline-keys", 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore("keys");
    opening.onerror = () => fail(opening.error);
    opening.onsuccess = () => {
      const database = opening.result;
      const act = database.transaction("keys", mode);
      const request = work(act.objectStore("keys"));
      act.oncomplete = () => { database.close(); done(request.result); };
      act.onabort = () => { database.close(); fail(act.error); };
    };
  });

  // The node knows the key of the session; whether it is in this browser is known only here.
  function tell() {
    const line = signs();
    if (line?.dataset.state !== "own" || line.dataset.key === own?.name) return;
    line.dataset.state = "gone";
    for (const words of document.querySelectorAll("#signs-words, #own-key-words")) {
      words.textContent = hotlineText("script.key.gone");
    }
  }

  // Browsers delete what a page has stored when the disk is full or nobody came for weeks, unless
  // they have promised to keep it.
  async function notes() {
    const show = (name, shown) => { document.getElementById(name)?.toggleAttribute("hidden", !shown); };
    show("key-gone", !own);
    show("key-unkept", own && !await navigator.storage?.persisted?.());
  }

  const csrf = () => document.querySelector("input[name=csrf]")?.value ?? "";

  async function remember() {
    const answer = await fetch("/act/key", {
      method: "POST",
      body: new URLSearchParams({ csrf: csrf(), key: own.name }),
      credentials: "same-origin",
    });
    if (!answer.ok) return;
    const fresh = new DOMParser().parseFromString(await answer.text(), "text/html").getElementById("signs");
    if (fresh) signs()?.replaceWith(document.importNode(fresh, true));
  }

  async function make(form) {
    const kept = Promise.resolve(navigator.storage?.persist?.()).catch(() => {});
    const pair = await crypto.subtle.generateKey({ name: "Ed25519" }, false, ["sign", "verify"]);
    const raw = new Uint8Array(await crypto.subtle.exportKey("raw", pair.publicKey));
    const name = base64(new Uint8Array([1, ...raw]));
    await store("readwrite", (keys) => keys.put({ pair, name }, id));
    await Promise.race([kept, new Promise((done) => setTimeout(done, ASKED_MS))]);
    form.elements.key.value = name;
    hotline.send(form);
  }

  for (const button of document.querySelectorAll("[data-make-key]")) {
    button.disabled = false;
    button.addEventListener("click", (event) => {
      event.preventDefault();
      button.disabled = true;
      make(button.form).catch(() => {
        button.textContent = hotlineText("script.key.unsupported");
      });
    });
  }

  const pressed = new WeakSet();

  async function signRounds(path, fields, signal) {
    const send = async (where, body) => {
      const answer = await fetch(where, { method: "POST", body, credentials: "same-origin", signal });
      if (!answer.ok) throw new Error(`refused: ${answer.status}`);
      return (await answer.json()).sign;
    };
    fields.set("with", own.name);
    const files = [...fields.values()].some((value) => typeof value !== "string");
    let bytes = await send(path, files ? fields : new URLSearchParams([...fields]));
    for (let round = 0; bytes && round < ROUNDS; round++) {
      const signature = await crypto.subtle.sign("Ed25519", own.pair.privateKey, unbase64(bytes));
      bytes = await send("/sign", new URLSearchParams({
        csrf: csrf(), draft: fields.get("draft"), signature: base64(new Uint8Array(signature)),
      }));
    }
  }

  // Signs the statements that the node prepares for these fields. This function never throws.
  hotline.sign = async (path, fields) => {
    if (!own || signs()?.dataset.state !== "own") return;
    const most = /^\/act\/(urgent|calls(\/\w+\/(answer|decline|hang-up))?)$|\/(accept|acknowledge)$/.test(path) && !path.startsWith("/act/offers/") ? URGENT_MS : ROUTINE_MS;
    const stop = new AbortController();
    const late = new Promise((done) => setTimeout(done, most));
    await Promise.race([late, signRounds(path, fields, stop.signal).catch(() => {})]);
    stop.abort();
    fields.delete("with");
  };

  async function press(form, button) {
    pressed.add(form);
    const fields = new FormData(form, button);
    fields.set("draft", hotline.newName());
    await hotline.sign(new URL(form.action).pathname, fields);
    pressed.delete(form);
    hotline.send(form, button, fields);
  }

  hotline.on("submit", (event) => {
    const form = event.target;
    if (event.defaultPrevented || !own || signs()?.dataset.state !== "own") return;
    if (form.method !== "post" || !new URL(form.action).pathname.startsWith("/act/")) return;
    if (event.submitter?.formTarget) return; // A preview in its own window submits nothing.
    event.preventDefault();
    if (!pressed.has(form)) press(form, event.submitter);
  });

  hotline.on("hotline:changed", tell);
  store("readonly", (keys) => keys.get(id))
    .then((found) => { own = found ?? null; })
    .catch(() => {})
    .then(() => {
      notes().catch(() => {});
      if (own && signs()?.dataset.key !== own.name) return remember();
      tell();
    })
    .catch(() => {});
})();

// Shows the track in the file of the evidence form before it is sealed (incident/evidence.jte). The
// node reads the file for this, and stores nothing.

const TIMEOUT_MS = 60000;

let request = new AbortController();

/**
 * Returns the node's preview, which is null if the file is no track.
 *
 * @param {FormData} fields
 * @param {AbortSignal} signal
 */
async function fetchPreview(fields, signal) {
  const response = await fetch("/act/check", {
    method: "POST",
    body: fields,
    signal: AbortSignal.any([signal, AbortSignal.timeout(TIMEOUT_MS)]),
  });
  if (!response.ok) throw new Error(`status ${response.status}`);
  const answer = new DOMParser().parseFromString(await response.text(), "text/html");
  return answer.querySelector(".track-preview");
}

/**
 * @param {HTMLFormElement} form
 * @param {HTMLElement} output
 * @param {boolean} isNewFile whether a track may still change the kind of evidence
 */
async function showPreview(form, output, isNewFile) {
  request.abort();
  request = new AbortController();
  const { signal } = request;
  output.replaceChildren();
  const fields = new FormData(form);
  const file = fields.get("file");
  if (!(file instanceof File) || !file.size || fields.get("sort") === "RECORDING") return;
  // One byte more than the limit shows the node that the file is too large.
  fields.set("file", file.slice(0, Number(output.dataset.bytesMax) + 1), file.name);
  fields.set("checked", form.getAttribute("action") ?? "");
  try {
    const preview = await fetchPreview(fields, signal);
    if (!preview || signal.aborted) return;
    output.replaceChildren(preview);
    const sort = form.elements.namedItem("sort");
    if (isNewFile && sort instanceof HTMLSelectElement) sort.value = "TRACK";
  } catch {
    if (!signal.aborted) output.textContent = output.dataset.failed ?? "";
  }
}

document.addEventListener("change", ({ target }) => {
  const output = document.getElementById("track-preview");
  const form = output?.closest("form");
  if (!output || !form) return;
  const isFile = target === form.elements.namedItem("file");
  if (isFile || target === form.elements.namedItem("sort")) void showPreview(form, output, isFile);
});

// Changes an element into a newer version of itself, node by node. An element that is being
// pressed, typed in or read is therefore preserved.

const ROWS = new Set(["TR", "LI"]);
/** list-layout.js sets these attributes on the items of the to-do list. */
const LAYOUT_ATTRIBUTES = new Set(["style", "tabindex", "data-folded"]);

/**
 * Returns what identifies a node among its siblings, or an empty string. A row without a key is
 * identified by its first link.
 *
 * @param {Node} node
 */
function keyOf(node) {
  if (!(node instanceof Element)) return "";
  return (
    node.getAttribute("id") ||
    node.getAttribute("data-key") ||
    (node.matches("main form") && node.querySelector("input[name=form]")?.getAttribute("value")) ||
    (ROWS.has(node.tagName) && node.querySelector("a[href]")?.getAttribute("href")) ||
    ""
  );
}

/**
 * @param {Element} old
 * @param {Element} next
 */
function patchAttributes(old, next) {
  for (const { name } of [...old.attributes]) {
    const wasOpenedByUser = name === "open" && old.localName === "details";
    const isLayout = old.hasAttribute("data-id") && LAYOUT_ATTRIBUTES.has(name);
    if (!next.hasAttribute(name) && !wasOpenedByUser && !isLayout) old.removeAttribute(name);
  }
  for (const { name, value } of next.attributes) {
    if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  }
}

/** @param {ChildNode} node */
function removeAndGetNext(node) {
  const following = node.nextSibling;
  node.remove();
  return following;
}

/** @type {(node: Node, sibling: Node) => boolean} */
const precedes = (node, sibling) =>
  node.compareDocumentPosition(sibling) === Node.DOCUMENT_POSITION_FOLLOWING;

/** @type {(old: Node, next: Node) => boolean} */
const isSameItem = (old, next) =>
  old.nodeName === next.nodeName &&
  keyOf(old) === keyOf(next) &&
  (keyOf(old) !== "" || old.textContent === next.textContent);

/**
 * Patches an element. One that has the attribute data-kept belongs to a script, and is left alone.
 * So is a form that has the attribute data-edited.
 *
 * @param {Element} old
 * @param {Element} next
 */
export function patch(old, next) {
  if (next.hasAttribute("data-kept") || old.hasAttribute("data-edited")) return;
  patchAttributes(old, next);
  const children = [...next.childNodes];
  const lastIndexes = new Map(children.map((child, i) => [keyOf(child), i]));
  let current = old.firstChild;
  const focused = [...old.children].find((each) => each.contains(document.activeElement));
  const focusedIndex = focused ? children.findIndex((child) => isSameItem(focused, child)) : -1;
  for (const [i, child] of children.entries()) {
    // A copy would lose the focus, so the nodes that have gone or moved down give way instead.
    const isFocusedAhead = i === focusedIndex && focused && current && precedes(current, focused);
    while (isFocusedAhead && current && current !== focused) current = removeAndGetNext(current);
    while (current && keyOf(current) && (lastIndexes.get(keyOf(current)) ?? -1) < i)
      current = removeAndGetNext(current);
    if (current?.nodeName !== child.nodeName || keyOf(current) !== keyOf(child)) {
      old.insertBefore(document.importNode(child, true), current);
      continue;
    }
    const same = current;
    current = current.nextSibling;
    if (same.isEqualNode(child)) continue;
    if (same instanceof Element && child instanceof Element) patch(same, child);
    else same.nodeValue = child.nodeValue;
  }
  while (current) current = removeAndGetNext(current);
}

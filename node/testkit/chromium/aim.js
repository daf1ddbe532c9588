// Returns the point "x y" at which the mouse hits an element, or throws why there is none yet.
// Until the element has got a click, the page sees no mouse event that misses it.
async (find) => {
  const target = find();
  if (!target) throw "it is not on the page";
  if (target.matches(":disabled")) throw "it is disabled";

  const parts = [target, ...target.labels ?? []];
  const isHit = (node) => parts.some((part) => part.contains(node));
  const boxes = () => parts.flatMap((part) => [...part.getClientRects()]);
  const middle = (box) => [
    (Math.max(box.left, 0) + Math.min(box.right, innerWidth)) / 2,
    (Math.max(box.top, 0) + Math.min(box.bottom, innerHeight)) / 2,
  ];
  const freePoint = () => boxes().map(middle).find((point) => isHit(document.elementFromPoint(...point)));
  if (!boxes().length) throw "it is not shown";

  target.scrollIntoViewIfNeeded();
  if (!freePoint()) target.scrollIntoView({ block: "center", behavior: "instant" }); // from below a sticky bar

  const before = JSON.stringify(boxes());
  await new Promise(requestAnimationFrame);
  await new Promise(requestAnimationFrame);
  if (find() !== target || JSON.stringify(boxes()) !== before) throw "it moves";

  const point = freePoint();
  if (!point) throw "it is covered by " + document.elementFromPoint(...middle(boxes()[0]))?.cloneNode().outerHTML;

  globalThis.guard?.abort();
  const guard = globalThis.guard = new AbortController();
  for (const kind of ["pointerdown", "mousedown", "pointerup", "mouseup", "click"]) {
    addEventListener(kind, (event) => {
      if (!event.isTrusted) return;
      if (!isHit(event.target)) {
        event.preventDefault();
        event.stopImmediatePropagation();
      } else if (kind === "click") {
        guard.abort();
        gotClick("");
      }
    }, { capture: true, signal: guard.signal });
  }
  return point.join(" ");
}

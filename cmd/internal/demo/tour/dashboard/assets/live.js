// Keeps the parts that are marked data-live up to date, and opens the tour when it is ready. Pages work without it.
"use strict";

const shown = new Map([...document.querySelectorAll("[data-live]")].map(part => [part.id, part.innerHTML]));

// replace leaves a part alone unless it has changed, and keeps the focus.
function replace(fresh) {
  if (shown.get(fresh.id) === fresh.innerHTML) return;
  shown.set(fresh.id, fresh.innerHTML);
  const part = document.getElementById(fresh.id);
  const focused = part.contains(document.activeElement) && document.activeElement.id;
  part.replaceChildren(...fresh.childNodes);
  if (focused) document.getElementById(focused)?.focus({preventScroll: true});
}

const isStarting = page => "starting" in page.body.dataset;

async function refresh() {
  const ended = document.getElementById("ended");
  try {
    if (document.hidden) return;
    const answer = await fetch(document.body.dataset.source);
    const page = new DOMParser().parseFromString(await answer.text(), "text/html");
    if (isStarting(page) !== isStarting(document)) return location.replace(document.body.dataset.source);
    page.querySelectorAll("[data-live]").forEach(replace);
    ended.hidden = true;
  } catch {
    ended.hidden = false;
  } finally {
    setTimeout(refresh, 1500);
  }
}

setTimeout(refresh, 1500);

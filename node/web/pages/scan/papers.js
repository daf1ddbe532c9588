// Comforts for scanning and looking at papers. Every page works without them.
(() => {
  "use strict";
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];

  // Parts that are marked data-live are replaced when the server has changed them. Ticks and the focus stay.
  const served = new Map(all("[data-live]").map(part => [part.id, part.innerHTML]));
  async function renew(url, headers, mustWait) {
    const page = new DOMParser().parseFromString(await (await fetch(url, {headers})).text(), "text/html");
    const parts = all("[data-live]", page), focus = document.activeElement.id;
    if (mustWait?.()) return true;
    for (const fresh of parts.filter(part => part.innerHTML !== served.get(part.id))) {
      const old = document.getElementById(fresh.id);
      served.set(fresh.id, fresh.innerHTML);
      for (const box of all("[type=checkbox]", fresh)) box.checked = (document.getElementById(box.id) || box).checked;
      const loaded = new Map(all("img", old).map(img => [img.outerHTML, img])); // no cache may keep them
      for (const img of all("img", fresh)) if (loaded.has(img.outerHTML)) img.dataset.same = img.outerHTML;
      const places = all("[data-same]", fresh).map(img => (img.removeAttribute("src"), img));
      old.replaceChildren(...fresh.childNodes);
      for (const img of places) img.replaceWith(loaded.get(img.dataset.same));
    }
    if (focus && document.hasFocus()) document.getElementById(focus)?.focus({preventScroll: true});
    return parts.length > 0;
  }

  for (const input of all("[type=file]")) {
    input.addEventListener("change", () => {
      if (!input.files.length) return;
      const button = document.getElementById("send");
      button.click();
      button.textContent = button.dataset.busy;
    });
  }

  // What arrives in the tray moves buttons, so it waits until the mouse or the finger has rested for a second.
  let pointedAt = 0;
  for (const kind of ["pointermove", "pointerdown"]) addEventListener(kind, () => (pointedAt = Date.now()));
  const isPointing = () => Date.now() - pointedAt < 1000;

  // The tray is watched for ten minutes only, so that a page left open does not keep its session alive.
  const tray = document.querySelector("[data-watch]");
  async function watch(times) {
    const headers = {"Motcua-Background": "1"};
    const open = document.hidden || await renew(tray.dataset.watch, headers, isPointing).catch(() => true);
    if (open && times > 0) setTimeout(watch, 2000, times - 1);
  }
  if (tray) setTimeout(watch, 2000, 300);

  if (!document.body.classList.contains("viewer")) return;
  let turning = Promise.resolve();
  function follow(findLink) {
    turning = turning.then(async () => {
      const url = findLink()?.href;
      if (!url) return;
      // Where the session has ended, sign in elsewhere: what is typed beside the viewer stays.
      if (!await renew(url).catch(() => false)) return void open(url, parent === window ? "_self" : "_blank");
      history.replaceState(null, "", url);
      const here = document.querySelector("[aria-current]"), strip = document.getElementById("strip");
      if (here) strip.scrollTop = here.offsetTop - strip.offsetTop - strip.clientHeight / 2;
    });
  }
  document.addEventListener("click", event => {
    const link = event.target.closest("a[href]:not([target], [download])");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    follow(() => link);
  });
  // While somebody types beside the viewer, its keys are those with Alt.
  const plain = {ArrowLeft: "previous", ArrowRight: "next", KeyR: "turn", KeyZ: "zoom"};
  const withAlt = {PageUp: "previous", PageDown: "next", KeyR: "turn", KeyZ: "zoom"};
  function press(event) {
    const id = (event.altKey ? withAlt : plain)[event.code];
    const typing = event.target.closest?.("input, textarea, select");
    if (!id || event.ctrlKey || event.metaKey || typing && !event.altKey) return;
    if (event.target.id === "zoomed" && event.code.startsWith("Arrow")) return; // they move the page
    event.preventDefault();
    follow(() => document.getElementById(id));
  }
  for (const page of new Set([document, parent.document])) {
    page.addEventListener("keydown", press);
    addEventListener("pagehide", () => page.removeEventListener("keydown", press));
  }
})();

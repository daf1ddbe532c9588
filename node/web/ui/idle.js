// Covers an idle desk, and asks for the password over the page, so that what was typed stays. The server keeps the
// time for all tabs, and locks without this script too. The script tells it of typing.
"use strict";
(() => {
  const own = document.currentScript.dataset;
  const idle = own.seconds * 1000, reportEvery = 15000, unlock = own.desk + "/unlock";
  let until = Date.now() + idle, asked = 0, asking = false, used = false, typed = false, cover, before;
  const headers = { "Motcua-Background": "1" };
  const send = (url, how) => fetch(url, { ...how, headers, signal: AbortSignal.timeout?.(how?.body ? 30000 : 5000) });

  async function ask() {
    const method = used && !cover ? "POST" : "GET";
    [asking, asked, used] = [true, Date.now(), false];
    const left = await send(unlock + "/left", { method }).then((answer) => answer.json()).catch(() => null);
    asking = false;
    if (parent !== window) return void (until = Infinity); // the page around a frame covers it

    const isOthers = left?.owner && left.owner !== own.owner;
    if (left) until = isOthers ? 0 : Date.now() + left.seconds * 1000;
    if (Date.now() < until) return uncover();
    if (!cover) coverPage();
    typed &&= !isOthers;
    if (isOthers) location.replace(own.desk);
    else if (!cover.querySelector("form")) show(await load(unlock));
  }

  async function load(url, how) {
    const html = await send(url, how).then((answer) => answer.text()).catch(() => "");
    return new DOMParser().parseFromString(html, "text/html").querySelector("main");
  }

  // show puts a step of unlocking or signing in on the cover. Links open another tab, so that this page stays.
  function show(main) {
    if (!main || !cover) return;
    for (const link of main.querySelectorAll("a:not([href^='#'])")) link.target = "_blank";
    cover.replaceChildren(...main.childNodes);
    cover.querySelector("input:not([type=hidden])")?.focus();
  }

  function coverPage() {
    before = { title: document.title, focus: document.activeElement };
    cover = Object.assign(document.createElement("div"), { className: "idle-cover", role: "dialog", ariaLabel: own.title });
    cover.textContent = document.title = own.title;
    document.body.prepend(cover);
  }

  function uncover() {
    if (!cover) return;
    cover.remove();
    cover = null;
    document.title = before.title;
    before.focus?.focus({ preventScroll: true });
  }

  async function submit(event) {
    event.preventDefault();
    const main = await load(event.target.action, { method: "POST", body: new URLSearchParams(new FormData(event.target)) });
    await ask();
    show(main);
  }

  for (const kind of ["keydown", "keypress", "input", "change", "paste", "pointerdown", "click", "wheel", "submit"]) {
    addEventListener(kind, (event) => {
      if (cover) event.stopImmediatePropagation(); // the page's scripts must not take the password for typing
      if (cover && kind === "submit") return submit(event);
      if (!event.isTrusted) return;
      used = true;
      typed ||= !cover && kind === "input";
      const left = until - Date.now();
      if (left > 0) until = Date.now() + idle;
      if (!cover && left < 2 * reportEvery && !asking) ask();
    }, true);
  }
  addEventListener("focus", () => cover && ask()); // another tab may have unlocked
  addEventListener("pageshow", ask);
  addEventListener("beforeunload", (event) => cover && typed && event.preventDefault());
  setInterval(() => {
    const due = used && Date.now() - asked > reportEvery || !cover && Date.now() >= until;
    if (due && !asking) ask();
  }, 1000);
})();

// The signatory's queue. Choosing a row loads only its draft, so that ticks and the PIN stay as they are.
"use strict";
{
  const rows = document.querySelector(".queue .work-pane");
  let latest;
  rows.addEventListener("click", async event => {
    const link = event.target.closest(".owner a[href*='show=']");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    latest = link;
    // Until the answer is there, no draft is shown: it would be another row's.
    const shown = document.getElementById("draft");
    shown.setAttribute("aria-busy", "true");
    rows.querySelector("[aria-current]")?.removeAttribute("aria-current");
    link.setAttribute("aria-current", "true");
    const page = await fetch(link.href).then(answer => answer.text(), () => "");
    if (latest !== link) return;
    const fresh = new DOMParser().parseFromString(page, "text/html");
    const tick = row => row?.closest("tr").querySelector("input")?.value;
    const twin = fresh.querySelector(".work-pane [aria-current]");
    // A proposal that has changed meanwhile needs the whole page again: its old tick would be refused.
    if (twin?.search === link.search && tick(twin) === tick(link)) shown.replaceWith(fresh.getElementById("draft"));
    else location.assign(link.href);
  });
}

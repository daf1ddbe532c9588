// Comforts of a dossier's page. It works without them.
(() => {
  "use strict";
  const all = (selector, root = document) => [...root.querySelectorAll(selector)];

  // The style sheet shows the tab that the address names. Changing it adds nothing to the browser's history.
  const tabs = all(".case-body > .tabs a");
  function markTab() {
    const named = document.getElementById(location.hash.slice(1))?.closest(".case-tab");
    const shown = tabs.find(tab => named ? tab.hash === "#" + named.id : tab.parentNode.matches(".open"));
    for (const tab of tabs) tab === shown ? tab.setAttribute("aria-current", "true") : tab.removeAttribute("aria-current");
  }
  addEventListener("hashchange", markTab);
  markTab();

  // A scan opens when it is asked for. Once it is open, links reach its frame by their target.
  const scan = document.getElementById("scan");
  let opener;
  function openScan(link) {
    const opened = scan.content.firstElementChild.cloneNode(true);
    opened.querySelector("iframe").src = link.href;
    scan.after(opened);
    opener = link;
    return opened;
  }

  // Who checks one submission after the other asks once: the scan stays open until it is closed.
  const ofSubmission = document.querySelector(".case-next:has(#accept) .case-foot [target=viewer]");
  if (ofSubmission && sessionStorage.scan) openScan(ofSubmission);

  document.addEventListener("click", event => {
    const link = event.target.closest("a");
    if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (tabs.includes(link)) {
      event.preventDefault();
      location.replace(link.hash);
    } else if (link.target === "viewer" && scan && !document.querySelector(".case-scan")) {
      event.preventDefault();
      openScan(link).querySelector("button").focus();
      if (ofSubmission) sessionStorage.scan = "open";
    }
  });
  document.addEventListener("click", ({target}) => {
    if (!target.closest(".case-scan > button")) return;
    target.closest(".case-scan").remove();
    delete sessionStorage.scan;
    opener?.focus();
  });

  // Browsers ignore the access key of what is in a closed menu.
  document.addEventListener("keydown", event => {
    const key = event.altKey && !event.ctrlKey && /^Key(.)$/.exec(event.code);
    const item = key && document.querySelector(`#acts:not([open]) [accesskey="${key[1]}"]`);
    if (!item) return;
    event.preventDefault();
    item.click();
  });

  const act = document.querySelector(".case-act");
  if (!act) return;

  // A tick leads to its reason. What is unticked is not asked for, so its reason is put aside.
  act.addEventListener("change", ({target: tick}) => {
    const why = tick.type === "checkbox" && tick.closest(".want")?.querySelector("[type=text]");
    if (!why) return;
    [why.value, why.dataset.aside] = tick.checked ? [why.value || why.dataset.aside || "", ""] : ["", why.value];
    if (tick.checked) why.focus();
  });

  // More than twelve things to tick are searched.
  for (const set of all("fieldset", act)) {
    const rows = all(":scope > :is(.want, .choice)", set);
    if (rows.length <= 12) continue;
    const label = `${act.dataset.search}: ${set.querySelector("legend").textContent}`;
    rows[0].before(window.desk.searchField(rows, act.dataset.search, label));
  }
})();

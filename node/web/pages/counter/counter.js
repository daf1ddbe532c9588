// Sends the counter's form without leaving the page. The server decides everything, as it does without this script.
// The script keeps the form when no answer comes, and keeps the keys that are pressed while one is awaited.
"use strict";
(() => {
  const find = (selector) => document.querySelector(selector);
  const form = () => find("form.counter");
  const values = () => new URLSearchParams(new FormData(form()));
  const hasNewNumber = (control) =>
    control.value !== control.defaultValue &&
    (/\d{12}\|/.test(control.value) || (/identity$/.test(control.id) && !control.closest(".q")));
  const sumsOf = (page) => [...page.querySelectorAll(".totals")].map((sum) => sum.textContent).join(" ");
  if (!form()) return;

  const live = Object.assign(document.createElement("p"), { className: "hide" });
  live.setAttribute("aria-live", "polite");
  document.body.append(live);

  let shown = String(values()); // as the server sent it
  let ahead = null; // keys pressed since Enter; null while no answer to it is awaited
  let astray = false; // a card is being scanned into a tick or button, which its blanks and its Enter would press
  let latest = 0; // only the answer to the last request is shown

  // post has no page if no answer comes.
  async function post(...parts) {
    try {
      const body = new URLSearchParams(parts.join("&"));
      const answer = await fetch(form().action, { method: "POST", body, signal: AbortSignal.timeout?.(30000) });
      return { answer, page: new DOMParser().parseFromString(await answer.text(), "text/html") };
    } catch {
      return {};
    }
  }

  // followSums brings date, price and warnings up to date. It leaves the fields alone, for the officer may be typing in
  // the next. A price that it shows counts as seen. A warning does not, so the main button still stops at it once.
  let latestSums = 0;
  async function followSums() {
    const [turn, own] = [latest, ++latestSums];
    const { page } = await post(values(), "look=stay");
    const sums = [...page?.querySelectorAll(".totals") ?? []];
    if (turn !== latest || own !== latestSums || !sums.length) return;

    find(".send > .warning")?.remove();
    find(".send").prepend(...page.querySelectorAll(".send > .warning"));
    if (sumsOf(page) === sumsOf(document)) return;

    document.querySelectorAll(".totals").forEach((old, i) => old.replaceWith(sums[i] ?? ""));
    for (const seen of page.querySelectorAll("[name=was-shown]")) find("[name=was-shown]")?.replaceWith(seen);
    live.textContent = sumsOf(document);
  }

  // send posts the form. "enter" may store it; "next" and "stay" only look up, and "stay" leaves the focus alone.
  // A choice is the name and value of a button or suggestion.
  async function send(how, choice = {}) {
    const turn = ++latest;
    const sent = String(values());
    if (how !== "stay") ahead = ahead || [];
    form().setAttribute("aria-busy", "true");
    const { answer, page } = await post(sent, new URLSearchParams(choice), (how === "enter" ? "pressed=" : "look=") + how);
    if (turn !== latest) return;
    if (!page?.querySelector("form.counter")) return answer?.redirected ? location.assign(answer.url) : fail(page);
    if (how === "stay" && sent !== String(values())) return send(how);
    history.replaceState(null, "", answer.url);
    const { id, selectionStart, selectionEnd } = document.activeElement;
    show(page, how === "stay" && id);
    if (how === "stay" && selectionStart != null) document.getElementById(id)?.setSelectionRange(selectionStart, selectionEnd);
    replay();
  }

  function warn(words) {
    Object.assign(find("#state"), { className: "fault", textContent: words });
  }

  function fail(page) {
    warn(page?.querySelector("main")?.textContent || find("#state").dataset.failed);
    form().removeAttribute("aria-busy");
    ahead = null;
  }

  function show(page, focusedId) {
    document.title = page.title;
    find(".fresh")?.remove(); // it stands only while the line is cut
    find("main").before(...page.querySelectorAll(".fresh"));
    for (const part of [".rail-work", ".line-dot", "main"]) find(part).replaceWith(page.querySelector(part));
    shown = String(values());
    live.textContent = find("#given")?.textContent ?? sumsOf(document) + find(".send").textContent;
    if (find("#given")) scrollTo({ top: 0, behavior: "instant" });
    focus(document.getElementById(focusedId) || find("[autofocus]"));
    if (focusedId) return;
    for (const e of [...document.querySelectorAll(".listed"), find(":focus")]) { // F2 confirms only what is in sight
      e?.scrollIntoView({ behavior: "instant", block: "nearest" });
    }
  }

  function focus(control) {
    for (let e = control?.matches("summary") ? null : control; e; e = e.parentElement) if (e.matches("details")) e.open = true;
    control?.focus();
    control?.select?.();
  }

  const visible = (control) => control.offsetParent && getComputedStyle(control).visibility === "visible";

  // stops are the controls at which Tab stops, with those of the parts that it unfolds.
  const stops = (within) => [...within.querySelectorAll("[name]:not([type=hidden], .hide)")].filter((e) =>
    (e.type !== "radio" || e.matches(":checked, :focus")) &&
    (e.closest(".quiet") || (visible(e) && !e.closest("details:not([open])"))));

  // replay types the kept keys. Their Enter never stores: nobody has seen the page yet.
  function replay() {
    while (ahead?.length) {
      const key = ahead.shift();
      const at = document.activeElement;
      if (key === "Enter") {
        if (shown !== String(values())) return send("next");
      } else if (key === "Tab") {
        const all = stops(form());
        focus(all[all.indexOf(at) + 1]);
      } else if (at.selectionStart != null) {
        const erase = key === "Backspace";
        const back = erase && at.selectionStart === at.selectionEnd ? 1 : 0;
        at.setRangeText(erase ? "" : key, Math.max(0, at.selectionStart - back), at.selectionEnd, "end");
      }
    }
    ahead = null;
  }

  // pressConfirm presses the button that confirms the documents. One that has not been on the screen is first shown.
  function pressConfirm() {
    const button = find(".send > [name=confirm]");
    if (!button || ahead) return;
    const unseen = [...document.querySelectorAll(".handed.listed")].find((row) => {
      const [box, pane] = [row, row.closest(".pane")].map((e) => e.getBoundingClientRect());
      if (box.top >= Math.max(0, pane.top) - 1 && box.top + 20 <= Math.min(innerHeight, pane.bottom)) row.seen = true;
      return !row.seen;
    });
    if (unseen) unseen.scrollIntoView({ behavior: "instant", block: "start" });
    else button.click();
  }

  // stepInPapers moves to the document above or below, or to the line that adds some.
  function stepInPapers(event, step) {
    const rows = [...document.querySelectorAll(".handed, .adding > summary")].filter((row) => row.checkVisibility());
    const i = rows.findIndex((row) => row.contains(event.target));
    if (i < 0 || !rows[i + step]) return;
    event.preventDefault();
    focus(rows[i + step].querySelector("summary, input:not([type=hidden])") ?? rows[i + step]);
  }

  // Suggestions stand below the field of a procedure, a name or a number. None is marked until an arrow key marks it,
  // so Enter and Tab do what they do without them.
  const suggestions = new WeakMap(); // by field

  // choiceOf names the value that a suggestion for a field sends, and is undefined for a field that has none.
  function choiceOf(field) {
    if (field.form !== form() || field.closest(".q")) return undefined;
    if (field.name === "q") return "pick";
    const prefix = field.name.replace(/(identity|name)$/, "");
    return prefix !== field.name && form().elements[prefix + "identity"] ? prefix + "known" : undefined;
  }

  function suggestionsOf(field) {
    if (!suggestions.has(field)) {
      const take = (item) => send("next", { [choiceOf(field)]: item.dataset.value });
      const found = desk.listbox(field, field.id + "-found", field.labels[0].textContent, take);
      found.list.className = "pop-body suggested";
      field.after(found.list);
      field.addEventListener("blur", () => found.show([]));
      field.addEventListener("keydown", ({ key }) => key === "Escape" && found.show([]));
      suggestions.set(field, found);
    }
    return suggestions.get(field);
  }

  async function suggest(field) {
    const typed = field.value;
    const wanted = () => !ahead && field === document.activeElement && typed === field.value;
    if (!wanted()) return;
    let entries;
    try {
      const body = new URLSearchParams({ once: form().elements.once.value, for: choiceOf(field), typed });
      entries = await (await fetch(form().dataset.suggest, { method: "POST", body })).json();
    } catch {
      return; // Enter still looks it up
    }
    if (!wanted()) return;
    suggestionsOf(field).show(entries.map(({ value, name, note }) => {
      const item = Object.assign(document.createElement("li"), { textContent: name });
      item.append(Object.assign(document.createElement("small"), { textContent: note }));
      item.dataset.value = value;
      return item;
    }));
  }

  document.addEventListener("click", ({ target }) => target.id === "f-q" && suggest(target));

  let timer;
  document.addEventListener("input", ({ target }) => {
    if (!choiceOf(target)) return;
    suggestions.get(target)?.mark(null);
    clearTimeout(timer);
    timer = setTimeout(suggest, 150, target);
  });

  // A scan that has begun inside a text moves behind it, where the server parts the two.
  document.addEventListener("input", ({ target }) => {
    if (target.form !== form() || target.selectionStart == null) return;
    const [before, after] = [target.value.slice(0, target.selectionStart), target.value.slice(target.selectionStart)];
    const [, text, scan] = before.match(/^([^|]*)(\d{12}\|.*)$/) ?? [];
    if (scan && after && !after.includes("|")) target.value = text + after + scan;
  });

  document.addEventListener("keydown", (event) => {
    if (event.defaultPrevented || event.target.closest(".find, .choosing")) return;
    const { key, target } = event;
    if (event.ctrlKey && key === "j") return event.preventDefault(); // a scanner's line feed would open the downloads
    if (event.ctrlKey || event.altKey || event.metaKey || event.isComposing) return;
    if (key === "Enter" && event.repeat) return event.preventDefault();
    if (astray || (key === "|" && !ahead && target.selectionStart == null)) {
      event.preventDefault();
      astray = true;
      warn(find("#state").dataset.astray);
    } else if (ahead && ["Enter", "Tab", "Backspace"].includes(key)) {
      event.preventDefault();
      ahead.push(key);
    } else if (key === "F2") {
      event.preventDefault();
      if (!event.repeat) pressConfirm();
    } else if (key === "Tab" && !event.shiftKey && hasNewNumber(target)) {
      event.preventDefault(); // some scanners end with Tab
      send("next");
    } else if (key === "Enter" && target.matches(".counter select, [name^=a-]")) {
      event.preventDefault();
      send("next");
    } else if (key === "ArrowDown" || key === "ArrowUp") {
      stepInPapers(event, key === "ArrowDown" ? 1 : -1);
    }
  });

  // Tab passes through a quiet part as if it were unfolded.
  let tab = 0; // its direction, while it is down
  document.addEventListener("keydown", ({ key, shiftKey }) => {
    tab = key !== "Tab" ? 0 : shiftKey ? -1 : 1;
    if (!tab) return;
    for (const title of document.querySelectorAll(".quiet > summary")) title.tabIndex = title.parentNode.open ? -1 : 0;
  });

  document.addEventListener("focusin", ({ target }) => {
    if (tab && target.matches(".quiet > summary")) focus(stops(target.parentNode).at(tab > 0 ? 0 : -1));
    tab = 0;
  });

  document.addEventListener("change", ({ target }) => {
    const decides = target.form === form() && !target.closest(".pane-who, .handed") && target.name !== "q";
    if (decides && !ahead && !form().ariaBusy && find(".totals")) setTimeout(() => ahead || followSums());
  });

  document.addEventListener("keyup", ({ key }) => {
    if (["Enter", "Tab", "Escape"].includes(key)) astray = false;
  });

  document.addEventListener("pointerdown", () => (astray = false));

  // Only text fields have beforeinput, and only keys have keypress. Where both come, the first cancels the second.
  for (const type of ["keypress", "beforeinput"]) {
    document.addEventListener(type, (event) => {
      const text = event.inputType === "insertText" ? event.data : event.key?.length === 1 && event.key;
      if (!ahead || !text) return;
      event.preventDefault();
      ahead.push(...text);
    });
  }

  document.addEventListener("submit", (event) => {
    if (event.target !== form() || event.submitter?.name === "print") return; // that opens a tab of its own
    event.preventDefault();
    if (ahead || astray) return;
    if (event.submitter?.name === "confirm") return send("enter", { confirm: event.submitter.value });
    if (event.submitter?.matches(".usual *, [name=_add], [name=enter]")) {
      return send("next", { [event.submitter.name]: event.submitter.value });
    }
    let sheet = find("#given .do a");
    if (sheet?.dataset.paper && localStorage.paper === "roll") sheet = find("[data-paper=roll]");
    if (sheet && shown === String(values())) sheet.click();
    else send("enter");
  });

  document.addEventListener("click", ({ target }) => {
    const sheet = target.closest("[data-paper]");
    if (sheet) localStorage.paper = sheet.dataset.paper;
  });

  // A link stands for the title of a folded part elsewhere on the page.
  document.addEventListener("click", (event) => {
    if (!event.target.matches("[data-opens]")) return;
    event.preventDefault();
    focus(find(event.target.hash));
  });

  // Who unfolds the procedure's form sees what is filled in there, and so keeps it.
  document.addEventListener("click", ({ target }) => {
    const fold = target.closest("summary[accesskey]")?.parentNode;
    if (!fold || fold.open) return;
    for (const keep of fold.querySelectorAll("[name=form-_keep]")) keep.checked = true;
    target.focus();
    setTimeout(() => fold.scrollIntoView({ behavior: "instant" }));
  });

  // Who has chosen the case goes on to what is still empty. Arrow keys only move among the choices.
  let byArrow = false;
  for (const type of ["keydown", "pointerdown"]) {
    document.addEventListener(type, ({ key }) => (byArrow = key?.startsWith("Arrow")));
  }

  document.addEventListener("input", ({ target }) => {
    if (target.matches(".asked :not(.adding *)") && !byArrow) {
      const open = [...document.querySelectorAll(".asked :indeterminate:not(.adding *), .identifying [type=text]")];
      open.find((e) => visible(e) && (e.type === "radio" || !e.value))?.focus();
    }
    if (/^pay-fee-\d/.test(target.name)) find(".pane-end .quiet:has([name=pay-means])")?.setAttribute("open", "");
    const decides = target.matches("[type=radio], select[name^=a-], [name^=lacks-]");
    if (decides && target.form === form() && !target.closest(".q") && !ahead) send("stay");
  });
})();

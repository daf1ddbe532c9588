// What every page of the desk gains from a script: keys go to the box, the box suggests, menus close, and a long choice
// is searched. Every job can be done without it. It listens on the document, because some pages replace their parts.
"use strict";
(() => {
  const make = (tag, properties, attributes = {}) => {
    const e = Object.assign(document.createElement(tag), properties);
    for (const name in attributes) e.setAttribute(name, attributes[name]);
    return e;
  };
  const folded = (s) => s.toLowerCase().normalize("NFD").replace(/\p{M}/gu, "").replaceAll("đ", "d");
  const types = (event) => event.key?.length === 1 && event.key !== " " && !event.ctrlKey && !event.metaKey && !event.altKey;

  // An Enter that has taken a choice sends no form, also where its character comes as an event of its own.
  let taken = false;
  addEventListener("keydown", () => (taken = false), true);
  addEventListener("keypress", (event) => taken && event.preventDefault(), true);

  // Once its papers are printed, confirming them is the next action.
  document.addEventListener("click", (event) => {
    const print = event.target.closest?.("[data-prints]");
    print?.classList.add("second");
    print?.closest("form").elements.all.classList.remove("second");
  });

  // listbox makes a list of choices that belongs to a field, and that the arrow keys walk.
  function listbox(field, id, label, take) {
    const list = make("ul", { id }, { role: "listbox", "aria-label": label });
    const marked = () => list.querySelector("[aria-selected=true]");
    function mark(item) {
      for (const other of list.children) other.setAttribute("aria-selected", other === item);
      if (!item) return field.removeAttribute("aria-activedescendant");
      field.setAttribute("aria-activedescendant", item.id);
      item.scrollIntoView({ block: "nearest" });
    }
    function show(items) {
      items.forEach((item, i) => Object.assign(item, { id: `${id}-${i}` }).setAttribute("role", "option"));
      list.replaceChildren(...items);
      list.hidden = !items.length;
      field.setAttribute("aria-expanded", items.length > 0);
      mark(null);
    }
    const combobox = { role: "combobox", "aria-autocomplete": "list", "aria-controls": id };
    for (const name in combobox) field.setAttribute(name, combobox[name]);
    field.addEventListener("keydown", (event) => {
      if (event.isComposing) return;
      if (event.key === "ArrowDown") mark(marked()?.nextSibling || list.firstChild);
      else if (event.key === "ArrowUp") mark(marked()?.previousSibling || list.lastChild);
      else if (event.key === "Enter" && marked()) take(marked());
      else return;
      taken = event.key === "Enter";
      event.preventDefault();
    });
    list.addEventListener("mousedown", (event) => event.preventDefault()); // the field keeps the focus
    list.addEventListener("click", ({ target }) => target.closest("li") && take(target.closest("li")));
    show([]);
    return { list, show, mark, marked };
  }

  // searchField makes a field that hides the rows without the typed words. What is ticked stays in view.
  function searchField(rows, placeholder, label = placeholder) {
    const field = make("input", { type: "search", placeholder, autocomplete: "off" }, { "aria-label": label });
    const ticked = (row) => row.querySelector(":checked");
    field.addEventListener("input", () => {
      const words = folded(field.value).split(/\s+/);
      for (const row of rows) {
        const text = folded((row.querySelector("label") ?? row).textContent);
        row.hidden = !ticked(row) && !words.every((word) => text.includes(word));
      }
    });
    field.addEventListener("keydown", (event) => { // Enter ticks the first that is found, and does not send the form
      if (event.key !== "Enter") return;
      event.preventDefault();
      taken = true;
      if (field.value.trim()) rows.find((row) => !row.hidden && !ticked(row))?.querySelector("input")?.click();
    });
    return field;
  }
  for (const list of document.querySelectorAll("[data-long-list]")) {
    const rows = [...list.querySelectorAll(".field, tbody tr")];
    list.querySelector(".field, table").before(searchField(rows, list.dataset.longList));
  }

  window.desk = { listbox, searchField }; // for the scripts of pages

  // A browser gives the first focus only when it paints, and a scanner may begin sooner.
  if (document.activeElement === document.body && !location.hash) document.querySelector("[autofocus]")?.focus();

  // The box. What is typed or scanned while no control has the focus goes into it.
  const box = document.getElementById("find");
  if (box) {
    const open = (item) => item.dataset.url && location.assign(item.dataset.url);
    const found = listbox(box, "find-found", box.placeholder, open);
    let timer;
    found.list.className = "pop-body";
    box.form.append(found.list);
    const close = () => (clearTimeout(timer), found.show([]));
    const line = (hit) => {
      const item = make("li", {}, { "data-url": hit.url });
      const text = item.appendChild(make("span", { textContent: hit.name }));
      if (hit.about) text.append(make("small", { textContent: hit.about }));
      if (hit.state) item.append(make("small", { textContent: hit.state }));
      return item;
    };
    async function suggest() {
      const typed = box.value;
      try {
        const answer = await fetch(box.form.action + "/suggest", { method: "POST", body: new URLSearchParams({ find: typed }) });
        const hits = await answer.json();
        if (typed !== box.value || document.activeElement !== box) return;
        const marked = found.marked()?.dataset.url; // the arrow keys may have been quicker than the answer
        found.show(hits.length ? hits.map(line) : [make("li", { textContent: box.form.dataset.none })]);
        found.mark([...found.list.children].find((item) => marked && item.dataset.url === marked));
      } catch {
        close(); // the form says what is wrong when it is sent
      }
    }
    box.addEventListener("input", () => {
      clearTimeout(timer);
      found.mark(null);
      if (box.value.trim().length < 2) close();
      else timer = setTimeout(suggest, 150);
    });
    box.addEventListener("blur", close);
    box.form.addEventListener("submit", close);
    addEventListener("keydown", (event) => {
      if (event.defaultPrevented || !types(event) || event.target.closest("input, select, textarea")) return;
      if (event.key === "/") event.preventDefault();
      else if (!event.target.matches("body, main")) return;
      box.focus();
      box.select();
    });
  }

  // A menu closes by Escape, and when the mouse or the focus goes elsewhere.
  const menus = () => document.querySelectorAll(".pop[open]");
  const closeOthers = ({ target }) => menus().forEach((menu) => (menu.open = menu.contains(target)));
  document.addEventListener("click", closeOthers);
  document.addEventListener("focusin", (event) => event.target.matches("main, .pane") || closeOthers(event));
  document.addEventListener("keydown", (event) => {
    for (const menu of event.key === "Escape" ? menus() : []) {
      menu.open = false;
      menu.querySelector("summary").focus();
    }
  });

  // A long choice opens as a field that finds any words of an option, with or without accents.
  const longChoice = (e) => e.matches?.("select:not([multiple])") && e.options.length > 12;
  function choose(select) {
    const label = select.labels[0]?.textContent.trim() ?? "";
    const field = make("input", { type: "text", autocomplete: "off" }, { "aria-label": label });
    const panel = make("div", { className: "pop-body choosing" });
    let done = false;
    function end(item) {
      if (done) return;
      done = true;
      const focused = document.activeElement === field;
      panel.remove();
      if (focused) select.focus();
      if (!item?.option || item.option.selected) return;
      item.option.selected = true;
      for (const kind of ["input", "change"]) select.dispatchEvent(new Event(kind, { bubbles: true }));
    }
    const choices = listbox(field, "choosing", label, end);
    function narrow() {
      const typed = folded(field.value).trim();
      const rank = (o) => folded(o.text).startsWith(typed) ? 0 : 1;
      const fits = (o) => !o.disabled && (o.value || !typed) && typed.split(/\s+/).every((w) => folded(o.text).includes(w));
      const items = [...select.options].filter(fits).sort((a, b) => rank(a) - rank(b))
        .map((option) => make("li", { textContent: option.text, option }));
      choices.show(items.length ? items : [make("li", { textContent: box?.form.dataset.none ?? "–" })]);
      choices.mark(items.find((item) => typed || item.option.selected));
    }
    field.addEventListener("input", (event) => (event.stopPropagation(), narrow()));
    field.addEventListener("keydown", (event) => {
      if (event.key === "Tab") end(choices.marked());
      if (event.key === "Escape") end();
      if (event.key !== "Tab") event.stopPropagation();
    });
    field.addEventListener("blur", () => setTimeout(end));
    const at = select.getBoundingClientRect();
    const width = Math.min(Math.max(at.width, 320), innerWidth - 16);
    Object.assign(panel.style, { width: width + "px", left: Math.min(at.left, innerWidth - width - 8) + "px" });
    if (at.top > innerHeight / 2) panel.style.bottom = innerHeight - at.bottom + "px";
    else panel.style.top = at.top + "px";
    panel.append(field, choices.list);
    document.querySelector("main").append(panel);
    field.focus();
    narrow();
  }
  document.addEventListener("mousedown", (event) => {
    if (!longChoice(event.target) || event.target.disabled) return;
    event.preventDefault();
    choose(event.target);
  });
  document.addEventListener("keydown", (event) => {
    if (!longChoice(event.target) || !types(event) && event.key !== " ") return;
    if (event.key === " ") event.preventDefault(); // any other key lands in the field
    choose(event.target);
  });
})();

// Adds rows to the tables of a procedure's form, and suggests the entries of its lists. Without this script, the server
// does both. It listens on the document, because the counter replaces its form.
"use strict";
(() => {
  const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

  const lastRow = (button) => [...button.closest("fieldset").querySelectorAll(".q-row")].pop();

  // The counter asks for some cells outside their row. A copy would lack them, so the server adds the next row.
  const isWhole = (row) =>
    [...document.querySelectorAll(`[name^="${row.dataset.row}."]`)].every((e) => row.contains(e));

  // addRow copies the last row of a table, empty and under the next number.
  function addRow(button) {
    const last = lastRow(button);
    const row = last.cloneNode(true);
    const fold = row.querySelector(".q-fold");
    fold?.replaceWith(...fold.querySelectorAll(":scope > fieldset > :not(legend)"));
    const number = Number(last.dataset.row.split(".").pop()) + 1;
    row.dataset.row = `${button.value}.${number}`;
    row.querySelector("legend span").textContent = number;
    for (const e of row.querySelectorAll(".fault, .q-pick, .q-found")) e.remove();
    for (const e of row.querySelectorAll("*")) {
      for (const name of ["id", "name", "for", "aria-describedby"]) {
        const value = e.getAttribute(name)?.replace(/(^| )e-\S+/, "");
        if (value != null) e.setAttribute(name, value.replaceAll(last.dataset.row + ".", row.dataset.row + "."));
      }
      for (const name of ["aria-invalid", "aria-controls", "role", "aria-expanded", "aria-autocomplete", "autofocus"]) {
        e.removeAttribute(name);
      }
      e.classList.remove("bad");
      if (e.matches("[type=checkbox], [type=radio]")) e.checked = false;
      else if (e.matches("input, select, textarea")) e.value = "";
    }
    last.after(row);
    row.querySelector("input, select, textarea").focus();
  }

  // A full table takes no more rows. Those that are dropped do not count.
  function countRows(table) {
    const button = table.querySelector("[name=_add]");
    button.hidden = table.querySelectorAll("[name$='._drop']:not(:checked)").length >= button.dataset.most;
  }

  document.addEventListener("click", (event) => {
    const button = event.target.closest(".q [name=_add]");
    if (!button || !isWhole(lastRow(button))) return;
    event.preventDefault();
    addRow(button);
    countRows(button.closest("fieldset"));
  });

  document.addEventListener("change", ({ target }) => {
    if (target.matches("[name$='._drop']")) countRows(target.closest(".q-row").parentNode);
  });

  const found = make("ul", { id: "q-found", className: "q-found" });
  found.setAttribute("role", "listbox");
  let asking, timer; // the control that found belongs to

  function close() {
    clearTimeout(timer);
    found.remove();
    asking?.setAttribute("aria-expanded", "false");
    for (const name of ["aria-controls", "aria-activedescendant"]) asking?.removeAttribute(name);
    asking = null;
  }

  async function suggest(control) {
    const typed = control.value;
    const words = control.closest(".q").dataset;
    let entries;
    try {
      entries = await (await fetch(`${words.search}${control.dataset.list}?q=${encodeURIComponent(typed)}`)).json();
    } catch {
      return; // the server reads the name when the form is sent
    }
    if (control !== document.activeElement || typed !== control.value) return;
    close();
    found.replaceChildren(...entries.map((entry, i) => {
      const item = make("li", { id: "q-found-" + i, textContent: entry.name });
      item.dataset.name = entry.name;
      if (entry.meant) item.meantBy = typed;
      if (entry.former) item.append(make("small", { textContent: `${words.former} ${entry.former}` }));
      return item;
    }));
    if (!entries.length) found.append(make("li", { textContent: words.none }));
    for (const item of found.children) item.setAttribute("role", "option");
    found.setAttribute("aria-label", control.labels[0].textContent);
    asking = control;
    control.after(found);
    control.setAttribute("aria-controls", found.id);
    control.setAttribute("aria-expanded", "true");
  }

  function take(item) {
    if (item?.dataset.name) asking.value = item.dataset.name;
    close();
  }

  function mark(item) {
    for (const other of found.children) other.setAttribute("aria-selected", other === item);
    asking.setAttribute("aria-activedescendant", item.id);
    item.scrollIntoView({ block: "nearest", behavior: "instant" });
  }

  document.addEventListener("focusin", ({ target }) => {
    if (!target.dataset.list || target.hasAttribute("role")) return;
    target.removeAttribute("list");
    const combobox = { role: "combobox", "aria-autocomplete": "list", "aria-expanded": "false", autocomplete: "off" };
    for (const name in combobox) target.setAttribute(name, combobox[name]);
  });

  document.addEventListener("input", ({ target }) => {
    if (!target.dataset.list) return;
    target.parentNode.querySelector(".q-pick")?.remove(); // a pick would take the place of what is typed
    clearTimeout(timer);
    found.querySelector("[aria-selected=true]")?.removeAttribute("aria-selected");

    // The style sheet asks for room below the control. It is made at the key, since suggestions may come late.
    target.scrollIntoView({ block: "nearest", behavior: "instant" });
    if (target.value.trim().length < 2) close();
    else timer = setTimeout(suggest, 150, target);
  });

  // Enter takes the marked entry, or the only one that the text can mean. It sends no form while the list is open.
  let taken = false; // by the key that is down
  document.addEventListener("keypress", (event) => taken && event.preventDefault(), true);
  document.addEventListener("keydown", (event) => {
    taken = event.target === asking && event.key === "Enter";
    if (event.target !== asking || event.isComposing) return;
    const marked = found.querySelector("[aria-selected=true]");
    if (event.key === "Tab") return take(marked);
    if (event.key === "ArrowDown") mark(marked?.nextSibling || found.firstChild);
    else if (event.key === "ArrowUp") mark(marked?.previousSibling || found.lastChild);
    else if (event.key === "Enter") take(marked || [...found.children].find((item) => item.meantBy === asking.value));
    else if (event.key === "Escape") close();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }, true);

  found.addEventListener("mousedown", (event) => event.preventDefault()); // the control keeps the focus
  found.addEventListener("click", ({ target }) => take(target.closest("li")));
  document.addEventListener("focusout", ({ target }) => target === asking && close());
})();

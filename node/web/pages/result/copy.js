"use strict";
// Copies one answer with a click or with Enter, and moves on to the next. Without this script a click selects the answer.
(() => {
  const list = document.querySelector("[data-copies]");
  if (!list) return;
  const buttons = [...list.querySelectorAll("button")], say = list.querySelector("[role=status]");
  const copy = async (value) => {
    getSelection().selectAllChildren(value);
    try {
      await navigator.clipboard.writeText(value.textContent);
      return true;
    } catch {
      return document.execCommand("copy"); // over plain HTTP there is no navigator.clipboard
    }
  };
  buttons.forEach((button, i) => {
    const value = button.previousElementSibling, row = button.closest("div");
    button.hidden = false;
    button.onclick = value.onclick = async () => {
      const done = await copy(value);
      say.textContent = done ? list.dataset.done + " " + row.firstElementChild.textContent : list.dataset.failed;
      row.classList.toggle("copied", done);
      if (done) (buttons[i + 1] || document.querySelector("#f-number")).focus();
    };
  });
  list.querySelector("[data-how]").hidden = false;
})();

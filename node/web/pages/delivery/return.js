// Enter in the empty search opens the print in a tab of its own, so that this page stays ready for the next person.
"use strict";
document.addEventListener("submit", (event) => {
  const sheet = document.querySelector("#given a[target]");
  if (!sheet || !event.target.matches(".return-find") || event.target.elements.q.value.trim()) return;
  event.preventDefault();
  sheet.click();
});

// A scanner's line feed would open the downloads.
document.addEventListener("keydown", (event) => event.ctrlKey && event.key === "j" && event.preventDefault());

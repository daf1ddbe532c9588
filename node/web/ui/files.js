// Keeps the files that are chosen in a form, until the form sends them. A camera gives one photo at a time, and the
// file of a cloud drive may change after it was chosen.
(() => {
  "use strict";
  const words = document.currentScript.dataset, largestCopy = 50 << 20;
  try { new DataTransfer(); } catch (_) { return; }
  const make = (tag, properties) => Object.assign(document.createElement(tag), properties);

  for (const input of document.querySelectorAll("[type=file]")) {
    const list = make("div"), fault = make("p", { className: "fault" });
    let chosen = Array.from(input.files);
    fault.setAttribute("role", "alert");
    input.after(list, fault);

    const keep = (files) => {
      const transfer = new DataTransfer();
      chosen = files;
      list.textContent = "";
      for (const file of files) {
        const row = make("div", { className: "kept", textContent: file.name });
        const onclick = () => { keep(chosen.filter((other) => other !== file)); input.focus(); };
        row.append(make("button", { type: "button", className: "plain", textContent: words.remove, onclick }));
        if (input.multiple) list.append(row);
        transfer.items.add(file);
      }
      input.files = transfer.files;
    };

    input.addEventListener("change", () => {
      const added = Array.from(input.files);
      fault.textContent = "";
      keep(input.multiple || !added.length ? chosen.concat(added) : added);

      added.filter((file) => file.size <= largestCopy).forEach(async (file) => {
        try {
          const copy = new File([await new Response(file).arrayBuffer()], file.name, { type: file.type });
          keep(chosen.map((other) => other === file ? copy : other));
        } catch (_) {
          keep(chosen.filter((other) => other !== file));
          fault.textContent += `${file.name}: ${words.unreadable} `;
        }
      });
    });
  }
})();

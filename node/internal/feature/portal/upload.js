// Sends the chosen papers in pieces, and goes on where the line broke. Without it, the form sends them whole.
(() => {
  "use strict";
  const form = document.querySelector("form[data-pieces]");
  if (!form || !window.fetch || !window.AbortController) return;
  const smallest = 32 << 10, largest = 2 << 20, patience = 90000;
  let length = smallest, busy = false, pressed = null;

  // sum tells a file from another of its size, also after the page was loaded again (FNV-1a).
  async function sum(file) {
    const bytes = new Uint8Array(await new Response(file.slice(0, Number(form.dataset.max))).arrayBuffer());
    let hash = 0x811c9dc5;
    for (let i = 0; i < bytes.length; i++) hash = Math.imul(hash ^ bytes[i], 0x01000193);
    return hash >>> 0;
  }

  // post returns what the server has, or null where no answer came. It throws where the server has a page to show.
  async function post(fields, piece) {
    const body = new FormData(), stop = new AbortController(), timer = setTimeout(() => stop.abort(), patience);
    for (const name in fields) body.append(name, fields[name]);
    if (piece) body.append("file", piece, "piece");
    const how = { method: "POST", body, signal: stop.signal, redirect: "manual", credentials: "same-origin" };
    const answer = await fetch(form.dataset.pieces, how).catch(() => null);
    const state = answer && answer.ok ? await answer.json().catch(() => null) : null;
    clearTimeout(timer);
    if (answer && !answer.ok && ![408, 502, 503, 504].includes(answer.status)) throw new Error("refused");
    return state;
  }

  // send returns why a file is refused, or nothing once it is saved.
  async function send(file, slot, say) {
    const fields = { once: form.elements.once.value, slot, name: file.name, size: file.size, sum: await sum(file) };
    for (let state = null, failures = 0; ;) {
      const at = fields.at = state ? state.have : 0, piece = state && file.slice(at, at + length), began = Date.now();
      state = await post(fields, piece);
      if (!state) {
        length = smallest;
        say(form.dataset.cut);
        await new Promise((resume) => setTimeout(resume, Math.min(500 * ++failures, 8000)));
      } else if (state.done || state.fault) {
        return state.fault;
      } else {
        const took = Date.now() - began;
        if (piece && took < 3000) length = Math.min(2 * length, largest);
        if (took > 12000) length = Math.max(length / 2, smallest);
        say(`${form.dataset.sending} ${file.name}: ${5 * Math.floor(20 * state.have / file.size)} %`);
      }
    }
  }

  function add(name, value) {
    form.appendChild(Object.assign(document.createElement("input"), { type: "hidden", name, value }));
  }

  // sendAll saves the files of one control, and tells whether none was refused.
  async function sendAll(input) {
    const slot = input.name.slice("file-".length), line = document.getElementById("u-" + slot), said = [];
    const say = (words) => { if (line.innerText !== words) line.innerText = words; };
    let fine = true;
    line.className = "";
    line.scrollIntoView({ block: "center" });
    for (const file of Array.from(input.files)) {
      say(`${form.dataset.sending} ${file.name}`);
      const fault = await send(file, slot, say);
      if (fault) fine = false;
      else add("uploaded", "true");
      said.push(fault ? `${file.name}: ${fault}` : `✓ ${file.name}`);
    }
    input.value = "";
    line.className = fine ? "" : "fault";
    say(said.join("\n"));
    return fine;
  }

  form.addEventListener("click", (event) => { pressed = event.target.closest("button") || pressed; });
  form.addEventListener("submit", async (event) => {
    const chosen = () => Array.from(form.querySelectorAll("[type=file]")).find((input) => input.files.length);
    if (!busy && !chosen()) return;
    event.preventDefault();
    if (busy) return;
    let refused = null;
    busy = true;
    try {
      for (let input; (input = chosen());) if (!await sendAll(input)) refused = refused || input;
    } catch (_) {
      refused = null; // the form sends what is left, and the server says what is wrong
    }
    busy = false;
    if (refused) return refused.focus();
    if (pressed && pressed.name) add(pressed.name, pressed.value);
    form.submit();
    if (pressed && pressed.name) form.lastChild.remove(); // the next button may be another
  });
})();

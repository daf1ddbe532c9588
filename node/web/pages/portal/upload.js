// Sends each file as soon as it is chosen, in pieces, and resumes after a lost connection. Without it, the form sends
// the files whole.
(() => {
  "use strict";
  const form = document.querySelector("form[data-pieces]");
  if (!form || !window.fetch || !window.AbortController) return;
  const smallest = 32 << 10, largest = 2 << 20, patience = 90000;
  const inputs = form.querySelectorAll("[type=file]"), slotOf = (input) => input.name.slice("file-".length);
  const waiting = [], refused = new Set(); // the lines of the files in the queue; the controls with a refused file
  let length = smallest, busy = false, pressed = null, queue = Promise.resolve();

  // sum tells a file from another of its size, also after the page was loaded again (FNV-1a).
  function sum(bytes) {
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
  async function send(file, bytes, slot, say) {
    const fields = { once: form.elements.once.value, slot, name: file.name, size: file.size, sum: sum(bytes) };
    const copy = new Blob([bytes]);
    for (let state = null, failures = 0; ;) {
      const at = fields.at = state ? state.have : 0, piece = state && copy.slice(at, at + length), began = Date.now();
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

  // reveal scrolls to a line within its box. The box has a fixed height, so that no button below it moves.
  function reveal(line) {
    const box = line.parentNode;
    if (box.scrollHeight > box.clientHeight) box.tabIndex = 0;
    box.scrollTop = line.offsetTop;
  }

  // upload saves one file, and says on its line how that went.
  async function upload(input, file, reading, line) {
    const say = (words) => {
      if (line.innerText !== words) line.innerText = words;
      reveal(line);
    };
    const bytes = await reading;
    let fault = form.dataset.unreadable;
    try {
      if (bytes) fault = await send(file, bytes, slotOf(input), say);
      if (fault) refused.add(input);
      else add("uploaded", "true");
    } catch (_) {
      fault = form.dataset.waits;
      leaveToForm(input, bytes.length < file.size ? file : new File([bytes], file.name));
    }
    line.className = fault ? "fault" : "arrived";
    say(fault ? `${file.name}: ${fault}` : `✓ ${form.dataset.arrived} ${file.name}`);
    if (!fault) input.labels[0].firstChild.data = form.dataset.another;
    if (refused.has(input)) reveal([...line.parentNode.querySelectorAll(".fault")].pop() || line);
  }

  // leaveToForm lets the form send a file whole, so that the server can answer with a page.
  function leaveToForm(input, file) {
    try {
      const transfer = new DataTransfer();
      transfer.items.add(file);
      const control = { type: "file", name: input.name, files: transfer.files };
      const holder = Object.assign(document.createElement("div"), { hidden: true });
      form.appendChild(holder).append(Object.assign(document.createElement("input"), control));
    } catch (_) {
      refused.add(input);
    }
  }

  // take empties a control into the queue. It reads the files at once, since that of a cloud drive may change.
  function take(input) {
    for (const file of Array.from(input.files)) {
      const reading = new Response(file.slice(0, Number(form.dataset.max))).arrayBuffer()
        .then((buffer) => new Uint8Array(buffer), () => null);
      const line = document.createElement("span");
      line.innerText = `${form.dataset.sending} ${file.name}`;
      document.getElementById("u-" + slotOf(input)).append(line);

      input.closest(".upload").classList.add("used");
      refused.delete(input);
      waiting.push(line);
      queue = queue.then(() => upload(input, file, reading, line)).then(() => waiting.shift());
    }
    input.value = "";
  }

  // The control is emptied at once, and would say "No file chosen". So its label stands for it, and the button that
  // would send the file leads to its picture.
  for (const input of inputs) {
    const box = input.closest(".upload"), button = box.querySelector("button");
    box.classList.add("at-once");
    input.labels[0].className = "button second";
    button.className = "plain";
    button.firstChild.data = form.dataset.review;
    input.addEventListener("change", () => take(input));
  }
  inputs.forEach(take); // chosen before this script came
  window.addEventListener("beforeunload", (event) => { if (waiting.length) event.preventDefault(); });
  form.addEventListener("click", (event) => { pressed = event.target.closest("button") || pressed; });
  form.addEventListener("submit", async (event) => {
    inputs.forEach(take);
    if (!waiting.length && !refused.size) return;
    event.preventDefault();
    if (busy) return;

    busy = true;
    while (waiting.length) {
      waiting[0].scrollIntoView({ block: "nearest" });
      await queue;
    }
    busy = false;

    const [first] = refused; // the page stays once, so that nobody misses a refusal
    refused.clear();
    if (first) return first.focus();
    if (pressed && pressed.name) add(pressed.name, pressed.value);
    form.submit();
    if (pressed && pressed.name) form.lastChild.remove(); // the next button may be another
  });
})();

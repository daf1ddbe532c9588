// Checks the QR code of a sheet as package signedqr does; its doc.go describes the format. Times are Unix seconds.
(() => {
  "use strict";
  const { jsQR, p256, sha256, sha512 } = libraries;
  const byId = id => document.getElementById(id);
  const { known, words, verdicts, made } = JSON.parse(byId("data").textContent);
  const zone = 7 * 3600, month = 30 * 24 * 3600;

  const inVietnam = at => new Date((at + zone) * 1000).toISOString();
  const sayTime = at => at && inVietnam(at).replace(/(\d+)-(\d+)-(\d+)T(\d+:\d+).*/, "$3/$2/$1 $4");
  const readTime = s => Date.parse(s.replace(/(....)(..)(..)(..)(..)/, "$1-$2-$3T$4:$5:00+07:00")) / 1000;

  function fromBase32(s) {
    const bits = [...s].map(c => "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(c).toString(2).padStart(5, "0"));
    return Uint8Array.from(bits.join("").match(/.{8}/g), byte => parseInt(byte, 2));
  }

  // parse returns a stamp, or the name of the words that say why the text is none.
  function parse(text) {
    const found = text.length <= 2000 && text.trim().replace(/\s+/g, " ").toUpperCase().match(/MOTCUA(\d+)\*.*/);
    if (!found) return "none";
    if (found[1] > 1) return "newer";
    const parts = found[0].split("*");
    const [format, kind, title, number, code, procedure, identity, name, at, due, amount, ref, digest, key, sig] =
      parts;
    const whole = parts.length === 15 && format === "MOTCUA1" && /^[A-Z2-7]{102}[AIQY]$/.test(sig);
    if (!whole || !/^\d{12},(\d{12})?,\d*$/.test([at, due, amount])) return "damaged";
    return {
      kind, title, number, code, procedure, identity, name, amount, ref, digest, key, at: readTime(at),
      due: due && readTime(due), signed: parts.slice(0, 14).join("*"), signature: fromBase32(sig),
    };
  }

  function signedBy(key, stamp) {
    const message = new TextEncoder().encode("motcua signed v1\nshort motcua stamp v1\0" + stamp.signed);
    const point = Uint8Array.from(atob(key.point), c => c.charCodeAt(0));
    return p256.verify(stamp.signature, sha256(sha512(message)), point, { lowS: false });
  }

  function check(stamp) {
    const named = (known.keys || []).filter(k => k.name === stamp.key), key = named.find(k => signedBy(k, stamp));
    if (!key) return { verdict: named.length ? "forged" : "unknown_key" };
    if ([key.revoked, key.expired].some(end => end && stamp.at >= end)) return { verdict: "dead_key" };
    const recalls = (known.recalls || []).filter(r => r.office === key.office && r.ref.toUpperCase() === stamp.ref);
    const recall = recalls.find(r => !r.corrected) || recalls.pop();
    if (recall) return { key, verdict: recall.corrected ? "corrected" : "recalled", since: recall.at };
    return { key, verdict: key.revoked ? "lost_key" : "genuine", since: key.revoked };
  }

  function element(tag, content, className = "") {
    const e = Object.assign(document.createElement(tag), { className });
    e.append(...content);
    return e;
  }

  function facts(stamp, { key, verdict, since }) {
    const { title, number, code, procedure, name, identity, amount, digest } = stamp;
    const named = (key.names || []).filter((n, i) => i === 0 || n.from <= inVietnam(stamp.at)).pop();
    const rows = Object.entries({
      office: named ? named.name : key.office, title, number, code, procedure, name, identity,
      at: sayTime(stamp.at), due: sayTime(stamp.due),
      amount: amount && BigInt(amount).toLocaleString(document.documentElement.lang) + "\u00a0₫",
      mark: digest.slice(0, 4) + "-" + digest.slice(4, 8), since: sayTime(since),
    }).filter(([, value]) => value);
    const out = [element("dl", rows.flatMap(([id, value]) => [element("dt", [words[id]]), element("dd", [value])]))];
    const owner = code.split("-")[0];
    if (owner.includes(".") && owner !== key.office) out.push(element("p", [words.other_office]));
    if (stamp.ref && stamp.kind !== "RECEIPT" && verdict === "genuine") out.push(element("p", [words.no_recall]));
    return out;
  }

  function show(...content) {
    byId("answer").replaceChildren(...content);
    scrollTo(0, 0);
  }

  const warn = name => show(element("p", [words[name]], "box wait"));

  function answer(text) {
    const stamp = parse(text);
    if (typeof stamp === "string") return warn(stamp);
    const found = check(stamp), said = verdicts[found.verdict];
    const box = element("div", [element("h2", [said.Label]), element("p", [said.Means])], "box " + said.Tone);
    show(box, ...found.key ? facts(stamp, found) : []);
  }

  // read decodes a part of a picture, shrunk so that its longer side has at most so many pixels.
  const canvas = document.createElement("canvas");
  function read(source, [x, y, width, height], pixels) {
    const scale = Math.min(1, pixels / Math.max(width, height));
    const w = canvas.width = Math.ceil(width * scale), h = canvas.height = Math.ceil(height * scale);
    const pen = canvas.getContext("2d", { willReadFrequently: true });
    Object.assign(pen, { imageSmoothingQuality: "high", fillStyle: "white" }).fillRect(0, 0, w, h);
    pen.drawImage(source, x, y, width, height, 0, 0, w, h);
    return jsQR(pen.getImageData(0, 0, w, h).data, w, h, { inversionAttempts: "dontInvert" })?.data;
  }

  // views are the whole of a picture, and then overlapping parts: the text of a whole page misleads the reader.
  function* views(width, height) {
    for (const pixels of [800, 500, 1300]) yield [[0, 0, width, height], pixels];
    for (const [n, pixels] of [[2, 900], [3, 700], [2, 1300]]) {
      const w = width / n, h = height / n, steps = 2 * n - 1;
      for (let i = 0; i < steps * steps; i++) yield [[i % steps * w / 2, Math.floor(i / steps) * h / 2, w, h], pixels];
    }
  }

  const pause = ms => new Promise(done => setTimeout(done, ms));

  // turn counts the checks begun, so that a slow one never overwrites the answer about a later sheet.
  let turn = 0;

  async function readPicture(file) {
    const mine = ++turn, picture = Object.assign(new Image(), { src: URL.createObjectURL(file) });
    show(element("p", [words.reading]));
    const decoded = await picture.decode().then(() => true, () => false);
    URL.revokeObjectURL(picture.src);
    let why = "unreadable";
    for (const [part, pixels] of decoded ? views(picture.naturalWidth, picture.naturalHeight) : []) {
      await pause(0);
      if (mine !== turn) return;
      const text = read(picture, part, pixels);
      if (text && parse(text) !== "none") return answer(text);
      if (text) why = "none"; // a receipt may also bear the code for paying
    }
    if (mine === turn) warn(why);
  }

  // scan watches the camera until it sees a code, or the button is pressed again.
  async function scan() {
    const mine = ++turn, video = byId("camera");
    if (!video.hidden) return;
    const shown = on => { video.hidden = !on; byId("scan").setAttribute("aria-pressed", on); };
    try {
      show();
      shown(true);
      video.srcObject = await navigator.mediaDevices.getUserMedia({ video: { facingMode: "environment", width: 1280 } });
      for (await video.play(); mine === turn; await pause(150)) {
        const text = video.videoWidth && read(video, [0, 0, video.videoWidth, video.videoHeight], 1000);
        if (text) return answer(text);
      }
    } catch {
      warn("no_camera");
    } finally {
      video.srcObject?.getTracks().forEach(track => track.stop());
      shown(false);
    }
  }

  byId("scan").onclick = scan;
  byId("picture").onchange = ({ target }) => {
    if (target.files.length) readPicture(target.files[0]);
    target.value = "";
  };
  byId("typed").onsubmit = event => {
    event.preventDefault();
    turn++;
    answer(byId("text").value);
    byId("text").value = "";
  };
  byId("scan").hidden = !navigator.mediaDevices;
  byId("old").hidden = Date.now() - made < month * 1000;
  if (location.protocol.startsWith("http")) {
    byId("save").hidden = false;
    navigator.serviceWorker?.register(location.pathname + ".js", { scope: location.pathname })
      .then(() => navigator.serviceWorker.ready)
      .then(() => { byId("kept").textContent = words.kept; }, () => {}); // the link to save the file is left
  }
})();

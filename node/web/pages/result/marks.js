// A draft. It marks in the paper what was typed or is still missing, and more strongly the field that has the focus.
"use strict";
{
  const leastLetters = 4; // a shorter value stands in any paper by chance
  const bare = words => words.replace(/\s/g, "").toLowerCase();

  // wordsOf is what the paper says of a field. It shows the value that came with the page, or else names the gap.
  const wordsOf = field => {
    const saved = field.options ? field.querySelector("[selected]:not([value=''])")?.text : field.defaultValue;
    return bare(saved || `: ${field.labels[0].firstChild.textContent}]`);
  };

  // continues tells whether a word or a date goes on beside a letter.
  const continues = (letter, side) => /[\p{L}\d/]/u.test(letter.text.textContent[letter.at + side] ?? "");
  const lineOf = letter => letter.text.getAttribute("y");

  // mark lays a box behind the letters of one line, from the first to the last.
  const mark = (first, last) => {
    const from = first.text.getExtentOfChar(first.at), to = last.text.getExtentOfChar(last.at);
    const box = document.createElementNS(first.text.namespaceURI, "rect");
    box.x.baseVal.value = from.x - 1;
    box.y.baseVal.value = from.y;
    box.width.baseVal.value = to.x + to.width - from.x + 2;
    box.height.baseVal.value = from.height;
    box.classList.add("typed");
    first.text.parentNode.prepend(box);
    return box;
  };

  const letters = [...document.querySelectorAll(".review .sheets:not(.other) text")].flatMap(text =>
    text.getNumberOfChars() ? [...text.textContent.matchAll(/\S/g)].map(m => ({ text, at: m.index, is: m[0] })) : []);
  const paper = letters.map(letter => letter.is.toLowerCase()[0]).join("");

  for (const field of document.querySelectorAll(".review form > .review-fields :is([name^=field-], #f-reason)")) {
    const words = field.matches("[type=radio], [type=checkbox], [type=hidden]") ? "" : wordsOf(field);
    const boxes = [];
    for (let at = -1; words.length >= leastLetters && (at = paper.indexOf(words, at + 1)) >= 0;) {
      const start = words.startsWith(":") ? Math.max(paper.lastIndexOf("[", at), 0) : at;
      const found = letters.slice(start, at + words.length);
      if (continues(found[0], -1) || continues(found.at(-1), 1)) continue;

      for (const line of new Set(found.map(lineOf))) {
        const inLine = found.filter(letter => lineOf(letter) === line);
        boxes.push(mark(inLine[0], inLine.at(-1)));
      }
    }

    const show = () => boxes.forEach(box => box.classList.toggle("focused", document.activeElement === field));
    field.addEventListener("focus", show);
    field.addEventListener("blur", show);
    show();
  }
}

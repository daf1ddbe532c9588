// Package textlayer keeps the text layer of scans: the words that package ocr reads on each page, beside the untouched
// file. It also searches them.
//
// One job reads a page at a time, in this order: the pages that an officer has in a tray, the papers that have come
// lately, and then those that the office had before. It decodes behind the staff's work in the pool of heavy work.
//
// # What it promises
//
//   - It changes no dossier and no file. All that it stores can be made again, and none of it leaves the office.
//   - Every row is named by its dossier, and so is destroyed with it. A scan that is struck out loses its text.
//   - The words of a tray stay in memory, for an hour after they were last asked for.
//   - A search finds only dossiers that the actor's lists would show.
//
// # Limits
//
// It reads pictures, and the pages of a PDF that are pictures: at most [MaxPages] of a dossier. A search reads one
// small row for each dossier that has a text layer, from the newest on, until it has found enough or reached the
// bounds of its [Query].
package textlayer

// Package handover transfers dossiers: it moves those of a closed office to its successor, chain by chain. Code, due
// date and history stay. A chain has one writer at all times: the closed office's last event names the office that
// continues it.
//
// A dossier that a counter received for another office is handed over once its due date is known. If it is handed
// over earlier by its code, it may lack that date until the office in charge reports. The deadline there does not
// change.
//
// The other records go as their tables declare. Books are copied to one keeper, in pages that may come in any order
// (books.go), and return after an undo (undo.go). Joined rows become the successors' own (belongings.go, joined.go).
// [Giver.Remainder] names what is left.
package handover

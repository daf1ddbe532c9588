// Package overview is the read model of a dossier: its state, steps, history and papers, without any key. It is pure.
//
// One [Overview] goes from the replayed chains, through the answer to another office, to the code that words a page.
// To show another fact, declare it in Sheet and set it in [Of].
//
// Offices send sheets to each other, so the CBOR keys are append only. A node refuses a key that it does not know: an
// added key must be left out while it is empty. A field tagged "-" and the name in a [Ref] do not travel. The node
// that shows the sheet fills them in from its own catalogue, directory and disk.
package overview

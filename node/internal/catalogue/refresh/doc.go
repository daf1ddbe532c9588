// Package refresh compares the National Portal's records with the published catalogue, and proposes what to add,
// change and end. It is pure, and publishes nothing.
//
// Each part of a procedure is merged from three sides: what is published, what the record says, and what the Portal
// said before. Only what the Portal has changed is proposed. Where the province has changed the same thing, its text
// stays, and a note names the conflict. Forms, steps, fields of work, search words and ids are never touched.
//
// What the Portal said before is a reading: the fingerprints of the record that was last taken. Readings are published
// with the proposal, so every node and command sees the same ones, and they are restored with the directory. Until a
// procedure has one, its embedded or first version stands in.
package refresh

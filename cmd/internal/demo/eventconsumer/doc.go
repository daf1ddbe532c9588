// Package eventconsumer is a sample event consumer: it takes a node's events, checks their proofs and applies each
// once, even if it or the node is killed. It runs as `motcua events receive`.
//
// It applies an event by adding a line to a file, the [Register]. That line holds the event's id and cursor, so
// effect, id and cursor are stored together or not at all. A program with a database does the same in one transaction.
package eventconsumer

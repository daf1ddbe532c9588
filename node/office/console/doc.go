// Package console handles the province's administration console: it prepares changes of catalogue, offices and
// calendar, for pages and commands alike.
//
// A [Draft] is one person's work. The pages keep it at the node, and a command keeps it in a file. It becomes an order
// of package admin. [Examine] compares an order with what is in force: its author sees that before proposing it, and
// the second person before approving it.
//
// The directory checks roles and the second person's approval. This package does not.
package console

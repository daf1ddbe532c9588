// Package centre prepares changes of catalogue, offices and calendar, for pages and commands alike.
//
// A [Draft] is one person's work, kept at the node as a command keeps it in a file. It becomes an order of package
// steward. [Examine] compares an order with what is in force: its author sees that before proposing it, and the second
// person before approving it.
//
// The room decides nothing about roles or the second person. The directory does.
package centre

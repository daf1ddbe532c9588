// Package recovery handles data recovery: it fetches what an office has lost to an old disk, a snapshot or damage from
// its backup and the offices that keep copies. It also makes sure that no code is given twice. An act waits for it
// only just after a start or a loss, and then some seconds at most.
package recovery

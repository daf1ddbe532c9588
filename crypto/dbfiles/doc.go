// Package dbfiles checks and repairs the files of an encrypted Badger database: a node's store, or the directory's
// tables.
//
// Each function takes a folder; the database is in its subfolder db. [Mend] runs before the database opens. A
// [Checker] runs from time to time while it is open. A [Failure] ends its use at the first failed write. A [Mark]
// shows that its last commits are gone. [Findings] lists the damage that any of them has found.
//
// The package does not know what rows mean, and does not bring back lost ones.
package dbfiles

// Package tally counts the costly operations of a process. The tests that hold the project's budgets read the counts.
package tally

import "sync/atomic"

// Signatures and Verifications count hybrid signatures, made and checked.
var Signatures, Verifications atomic.Int64

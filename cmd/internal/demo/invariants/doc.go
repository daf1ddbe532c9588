// Package invariants checks invariants: it reads all stores of a stopped province, and compares them with the answers
// that people were given.
//
// The tests of cmd/internal/demo use it under virtual time, and show that each check sees its faults. `motcua bench
// province` uses it after a working day. All chains are held in memory. What one office can check alone is in
// package ledger, and is shared with the office's self-audit.
package invariants

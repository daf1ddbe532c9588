// Package census reads all stores of a province at rest, and checks the laws against what people were told.
//
// The tests of cmd/province use it under virtual time, and show that each check sees its faults. `motcua bench
// province` uses it after a working day. All chains are held in memory.
package census

// Package badgertest injects disk faults under a database that a test has open, on Linux only. It also reads what is
// left in the files of a closed one.
package badgertest

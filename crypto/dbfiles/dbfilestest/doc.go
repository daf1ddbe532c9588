// Package dbfilestest injects disk faults under a database that a test has open. It works on Linux only.
package dbfilestest

// Package env holds the shared dependencies of an office's services: its identity, stores and clock, its copy of
// the directory, who is reachable, and where the steps of a procedure are done. It reads and writes no dossier.
package env

// Package cmd holds the commands: the program motcua (cmd/motcua), its tools, and the small province for demos and
// tests (cmd/internal/demo). They wire the other packages together and hold no business rule.
package cmd

// Package cmd holds the commands: the program motcua (cmd/motcua), which wires the other packages together and holds
// no business rule, and what surrounds it.
//
//   - motcua, motcua-signer: a thin main for each program, and the tests that run it.
//   - internal/commands: every command, by its first word. internal/cli has flags, help and languages.
//   - internal/pilot, internal/host, internal/enrol: setup, join and restore; a server of many offices; enrolment.
//   - internal/doctor: the checks of a machine.
//   - internal/export: the export to PostgreSQL, SQLite and Parquet.
//   - internal/builtin: publishes the built-in catalogue.
//   - internal/demo: a small province, and the tour.
//   - simulator: provinces in virtual time.
//   - bench: benchmarks.
//   - tools: packages, the storybook, and the measurement of text recognition.
package cmd

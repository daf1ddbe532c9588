// Package directory defines the province's master data: its offices, their procedures, accounts, working days, and
// where each dossier is.
//
// Everything that the State may change is data with dates. Levels, offices, parents, names, procedures, fees, forms
// and holidays carry a [Period], and the code names no level. A [Procedure] is published in numbered versions. A
// dossier keeps the version under which it was accepted.
//
// The package holds only types, their Validate methods and the directory's errors. It does no I/O, reads no clock,
// and does not know what a dossier contains.
//
// # The way of a change
//
//	client    a node asks a server
//	server    checks who asks, and makes a command
//	command   one type for each change, and its bytes
//	cluster   the servers agree on the order of commands (Raft)
//	raftlog   each server stores the command in its log
//	state     applies the command to the rows; package verdict names each refusal
//	tables    stores the rows
//	edition   the servers sign a copy of the public rows
//	follow    each node fetches that edition
//	replica   the node verifies it, keeps it, and answers from it
//
// # Other packages
//
//   - catalogue: reads and checks the tables of procedures; below it are legal acts, tariffs, search and the built-in
//     data.
//   - server: also backup, restore and recovery; cluster, raftlog and tables are below it.
//   - admin, provision, release: the admin API, ready-made offices, and signed releases.
//   - reform: mergers and splits of offices.
//   - settings, backuppolicy, holiday: what a province sets for all offices.
//   - health, breach, securitylog: reports on the province, and security events.
//   - input, normalize, lazy, datadir: cleaning typed text, keys for search, lazy patterns, files of settings.
//
// # Formats
//
// Every struct with integer cbor keys is part of a signed or stored format. Never reuse or reorder a key. A new field
// takes the next free key and must be optional.
package directory

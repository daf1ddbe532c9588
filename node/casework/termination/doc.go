// Package termination handles termination: it stops dossiers on the office's own grounds, completes a stop while other
// offices have the dossier, and reopens dossiers. The rules are in package dossier.
//
// A stop waits for the offices that have an open part, and tells each of them. Such a node first stops the parts that
// it has asked for. Then it ends its own part by itself, unless it is too late. Each part comes back as an ordinary
// report. A node of release 0.1 cannot read the message: its staff go on, and the stop is settled when they
// report.
package termination

// Package ending stops dossiers on the office's own grounds, sees a stop through while other offices have the
// dossier, and reopens dossiers. The rules are in package dossier.
//
// A stop that waits tells each office with an open part. That node ends its part by itself unless it is too late, and
// first does the same with the parts that it has asked for. Each part comes back as an ordinary report. A node of the
// first release cannot read the message: its staff go on, and the stop is settled when they report.
package ending

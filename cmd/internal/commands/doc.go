// Package commands is the command line of the program motcua. table.go lists every command in the order of the help,
// and [Run] executes one.
//
// The commands are in the folders below, by their first word: nodecmd, hostcmd, directorycmd, provincecmd,
// settingscmd, doctorcmd, verifycmd and democmd. Setup, join and restore are in package pilot. Package cli has flags,
// help and languages.
//
// Most tests are in cmd/motcua, and type command lines.
package commands

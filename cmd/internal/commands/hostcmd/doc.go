// Package hostcmd has the commands of a server with many offices, which package host runs.
//
// Three of them bring offices into service. Plan writes a table that says which office runs on which server, and
// people add the admins' names. Invite turns that table into accounts and tokens, at the directory. Enrol takes the
// tokens to a server. Invite and enrol can be repeated after any failure, and then do what is left.
//
// Three bring a lost host back. Replace issues the tokens of its offices, at the directory. Restore fetches their
// backups, and opens them with one answer of the officials. Vouch checks the request for that answer at the directory.
package hostcmd

import "motcua/cmd/internal/cli"

// Folder is the help of the flag --data.
const Folder = "`folder` with the folders of the offices"

// Commands are all but serve, status and doctor, which package commands makes as it does those of its other servers.
func Commands() []*cli.Command {
	return []*cli.Command{
		planCommand(), inviteCommand(), enrolCommand(), startCommand(), stopCommand(), renameCommand(),
		replaceCommand(), restoreCommand(), vouchCommand(),
	}
}

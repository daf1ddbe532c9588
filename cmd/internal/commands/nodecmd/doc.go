// Package nodecmd holds the commands of records management: the hand-over to the archive, and giving up backups
// that hold destroyed records.
package nodecmd

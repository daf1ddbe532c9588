// Package server is the directory server; a province runs three or five. It answers nodes and province IT, and has
// editions cut and signed. Package cluster keeps it equal with the other servers.
//
// # Parts
//
// [Server] opens and runs these parts. Each holds its own state and names in its fields what it uses.
//
//	store                                  reads and changes the tables
//	membership                             this server's name, address and keys
//	duties                                 founds the province; cuts and signs editions
//	shelf                                  hands out editions
//	custody                                keeps parcels and backups for offices
//	nodeService, accountService            answer enrolled nodes
//	enrolService, joinService              answer machines that come with a token
//	accountAdmin, publicAdmin, keyAdmin    answer province IT
//	reformAdmin                            previews and follows reforms; revokes the keys of closed offices
//	stewardDoor, stewardAdmin              answer stewards
//
// # Who may do what
//
//   - An enrolled node registers accounts, reports its own dossiers and reads tracks by code, at a limited rate. It
//     gets an account when its visitor has given the password. By id it gets the account without the verifier. It
//     gets the staff of its own office only. The server logs the id of every account that it hands out.
//   - A stranger may only enrol as a node, or join as a server, with a token.
//   - Province IT uses the admin handler, on a socket in the data folder that only the folder's owner can open.
//   - Stewards reach a part of that handler over the link: see package admin.
//
// A request to change an account names who asks, and carries the verifier that the office holds for that person.
// Package state checks the verifier and the roles when it applies the change. So an office can act for a person who
// signed in there, until that person changes the password elsewhere. The server trusts the office to have checked the
// second factor.
//
// # Guessing
//
// Each server counts wrong passwords by login and device, in memory: see [guesses]. A change of leader keeps the
// counts. A restart gives a guesser the first few tries again, and a guesser can try at every server. The counts are
// not replicated, because every try of a stranger would then write to the log.
//
// # Editions
//
// The leader has an edition cut shortly after a public table changes. Every server signs it. Once a majority has
// signed, the servers hand it out. Most nodes get a delta from the edition that they hold, made from the steps that
// the tables keep.
//
// # Keys of nodes
//
// A node enrols with a token that works once. It may replace its own keys, and province IT may revoke them. The
// server applies each such change to its own connections at once. Nodes learn of it from the next edition, a second
// or two later.
//
// # Parcels and backups
//
// Each server keeps sealed parcels for offices that are away (package relay). It also keeps the sealed backups of
// offices whose parent office has no node, and passes on the province's key for backups (package backupserver). It can
// read neither parcels nor backups.
//
// # Members
//
// When a server joins, leaves or changes its keys, the tables draw up a succession. Every server signs it, and keeps
// the chain of successions in its folder for its next start. A server whose keys were replaced ends with [ErrRotated]
// and must be started again. A server that has left ends with the reason. Whoever comes with replaced keys is told
// so, and is otherwise treated as a stranger.
//
// # Time
//
// The directory's time never goes back. If most servers were once ahead, it refuses to issue a token that would
// expire before the date that they showed.
package server

import (
	"crypto/rand"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/directory/command"
)

// Found makes the genesis of a province from the cards of its first servers. It holds a fresh secret: make it once,
// and give every server the same bytes over a way that only its keepers read. It has no recovery key yet: set Recovery
// before it is given to anybody, or the directory cannot be recovered from the loss of a majority.
func Found(
	province directory.Text, prefix directory.OfficeCode, members []directory.Member, now time.Time,
) (directory.Genesis, error) {
	g := directory.Genesis{
		Version: 1, Province: province, Prefix: prefix, Members: members,
		GossipKey: make([]byte, directory.GossipKeySize), Created: now.Unix(), Level: command.Level,
	}
	rand.Read(g.GossipKey)
	if err := g.Validate(); err != nil {
		return g, fmt.Errorf("found province: %w", err)
	}
	return g, nil
}

package cluster

import (
	"slices"
	"sync/atomic"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/state"
)

// roster reads from the tables who the servers are. It caches what is asked for often.
type roster struct {
	*member
	members   atomic.Pointer[serverRows]
	founded   atomic.Pointer[founded]
	levelSeen atomic.Uint32
}

// serverRows is the servers as of a change to them.
type serverRows struct {
	at  uint64 // state.MembersIndex
	all []directory.Server
}

// founded is a founding, and the place in the log of the last change to the members when it was read.
type founded struct {
	members uint64
	digest  digest.Digest
}

// servers returns the directory's servers as this one's tables have them, or before it has any, those it was started
// with. Do not modify them.
func (ro *roster) servers() []directory.Server {
	known := ro.members.Load()
	ro.localOrLog("servers", func(r state.Reader) error {
		at, err := state.MembersIndex(r)
		if err != nil || known != nil && known.at == at {
			return err
		}
		all, err := state.Servers(r)
		if err == nil && len(all) > 0 {
			known = &serverRows{at, all}
			ro.members.Store(known)
		}
		return err
	})
	if known != nil {
		return known.all
	}
	var all []directory.Server
	for _, m := range ro.base() {
		all = append(all, directory.Server{Member: m, State: directory.Voting})
	}
	return all
}

// base is the members known before there are tables.
func (ro *roster) base() []directory.Member {
	if len(ro.cfg.Base) > 0 {
		return ro.cfg.Base
	}
	return ro.cfg.Genesis.Members
}

// electors are the servers that count for a majority.
func (ro *roster) electors() (out []directory.Member) {
	for _, s := range ro.servers() {
		if s.State == directory.Voting || s.State == directory.Leaving {
			out = append(out, s.Member)
		}
	}
	return out
}

// isServer tells whether a name is one of the directory's servers.
func (ro *roster) isServer(name string) bool {
	return slices.ContainsFunc(ro.servers(), func(s directory.Server) bool { return s.Member.Name == name })
}

// founding tells one founding of a province from another by mistake, and what was recovered from what it was recovered
// from; zero while it is not known. It is told several times a second, and changes with the members at most.
func (ro *roster) founding() (d digest.Digest) {
	ro.localOrLog("founding", func(r state.Reader) error {
		members, err := state.MembersIndex(r)
		if err != nil {
			return err
		}
		if known := ro.founded.Load(); known != nil && known.members == members {
			d = known.digest
			return nil
		}
		secret, err := state.Secret(r)
		if err != nil || len(secret) == 0 {
			return err
		}
		at, err := state.StandingOf(r)
		if err != nil {
			return err
		}
		d = digest.Of(slices.Concat([]byte("motcua founding v1\n"), secret, at.Recovered[:]))
		ro.founded.Store(&founded{members, d})
		return nil
	})
	return d
}

// level is the upgrade level of the tables.
func (ro *roster) level() (l uint32) {
	ro.localOrLog("upgrade level", func(r state.Reader) (err error) {
		l, err = state.Level(r)
		return err
	})
	return l
}

// recovers tells whether a succession is a recovery that follows what this server's tables stand at.
func (ro *roster) recovers(signed edition.SignedSuccession) bool {
	s, err := edition.ReadSuccession(signed.Body)
	if err != nil || !s.Recovery {
		return false
	}
	follows := false
	err = ro.local(func(r state.Reader, _ uint64) error {
		before, err := state.TrustOf(r)
		if err != nil {
			return err
		}
		after, err := before.Follow([]edition.SignedSuccession{signed})
		follows = after.Epoch > before.Epoch
		return err
	})
	return err == nil && follows
}

// departed finds the keys of a server that has left.
func (ro *roster) departed(key digest.Digest) (d directory.Departed, ok bool) {
	ro.localOrLog("departed servers", func(r state.Reader) error {
		all, err := state.DepartedServers(r)
		for _, one := range all {
			if machinekey.TLSID(one.Identity.TLS) == key {
				d, ok = one, true
			}
		}
		return err
	})
	return d, ok
}

// mayPropose refuses what some server would not understand: it would have to stop.
func (ro *roster) mayPropose(cmd command.Command) error {
	need := command.LevelOf(cmd)
	if need <= ro.levelSeen.Load() || cmd.Kind() == command.KindSetLevel || cmd.Kind() == command.KindFound {
		return nil
	}

	have := ro.level()
	ro.levelSeen.Store(have) // it does not go down
	switch {
	case have < command.OldestLevel: // the leader raises it in a moment, and the asker comes again
		return errNotLeader
	case have < need:
		return directory.Errorf(cmd.Kind().String(), directory.Conflict,
			"not before every server is upgraded: see motcua directory status")
	}
	return nil
}

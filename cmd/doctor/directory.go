package doctor

import (
	"fmt"
	"time"

	"motcua/directory"
	"motcua/directory/server"
)

// Directory judges a server of the directory, and what it knows of the others and of the offices.
func Directory(s server.Status, now time.Time) []Finding {
	return append([]Finding{
		running(s.Version, s.Started, now), tables(s), address(s), Servers(s), upgrades(s), Edition(s),
		calendar(s.Calendar), logs(s.Nodes, now), offices(s.Nodes),
	}, contacts(s.NoContact)...)
}

func tables(s server.Status) Finding {
	if s.Failure != "" {
		return Finding{
			"tables", Wrong, s.Failure,
			"see the log of this server; while the others go on, put it in order or replace it (motcua directory join --help)",
		}
	}
	key := "whoever has this folder can read them (directory serve --key-file)"
	if s.KeyApart {
		key = "their key is kept apart"
	}
	return Finding{Check: "tables", Grade: Fine, Words: fmt.Sprintf("at entry %d; %s", s.Applied, key)}
}

// address judges whether other machines look for this server where it is.
func address(s server.Status) Finding {
	known := s.Addr
	for _, m := range s.Servers {
		if m.Name == s.Name && m.Addr != "" {
			known = m.Addr
		}
	}
	switch {
	case s.Addr != known:
		return Finding{"address", Doubt,
			fmt.Sprintf("this server was started for %s, and the tables have %s", s.Addr, known),
			"it is entered once a majority of the servers answers and all have this version: motcua directory status"}
	case s.Astray:
		return Finding{"address", Doubt,
			fmt.Sprintf("others look for this server at %s, and it listens on %s", known, s.Listen),
			"start it with --addr HOST:PORT, at which they reach it; also where a router passes on what comes there"}
	}
	return Finding{Check: "address", Grade: Fine, Words: known}
}

// Servers judges whether changes are possible, and how many servers may still fail.
func Servers(s server.Status) Finding {
	all, up := s.Votes()
	words := fmt.Sprintf("%d of %d answer", up, all)
	switch needed := all/2 + 1; {
	case up < needed:
		return Finding{
			"servers", Wrong, fmt.Sprintf("%s, and %d are needed: until then nothing can be changed", words, needed),
			"start the others; if they are lost for good: motcua directory recover --help",
		}
	case s.Leader == "":
		return Finding{"servers", Doubt, words + ", and none leads just now", "ask again in some seconds"}
	case up == needed && up < all:
		return Finding{
			"servers", Doubt, words + ": when one more fails nothing can be changed",
			"start the others, or replace the dead one: motcua directory join --help",
		}
	case all < 3:
		return Finding{
			"servers", Doubt, words + ": when one fails nothing can be changed", "grow to three: motcua directory join --help",
		}
	}
	return Finding{Check: "servers", Grade: Fine, Words: words + ", " + s.Leader + " leads"}
}

func upgrades(s server.Status) Finding {
	for _, m := range s.Servers {
		if m.Version != "" && m.Version != s.Version {
			return Finding{
				"program", Doubt, fmt.Sprintf("%s runs %s and this server %s", m.Name, m.Version, s.Version),
				"finish the upgrade: what is new is used once all have it",
			}
		}
	}
	return Finding{Check: "program", Grade: Fine, Words: "the same everywhere"}
}

// Edition judges how full editions are: every public table has to fit in one.
func Edition(s server.Status) Finding {
	words := fmt.Sprintf("number %d, %.1f of %d MiB", s.Edition, float64(s.EditionSize)/(1<<20), s.EditionMost>>20)
	const todo = "withdraw what no office needs any more from the catalogue"
	switch {
	case s.Pending && s.EditionSize > s.EditionMost:
		return Finding{
			"edition", Wrong, words + ": none is cut, and nodes learn of no change, not of revocations either", todo,
		}
	case s.EditionSize > s.EditionMost/8*7:
		return Finding{"edition", Doubt, words + ": soon publications will be refused", todo}
	}
	return Finding{Check: "edition", Grade: Fine, Words: words}
}

// askedLong is how long an office is asked about whose log did not go on from where it was. The status tells of it for
// ever.
const askedLong = 30 * 24 * time.Hour

// logs looks for offices whose signed past was cut off.
func logs(nodes []server.NodeStatus, now time.Time) Finding {
	for _, n := range nodes {
		if n.LogAnew != nil && n.Revoked == nil && n.Retired == nil && now.Sub(*n.LogAnew) < askedLong {
			return Finding{"offices' logs", Doubt, fmt.Sprintf("that of %s does not go on from where it was since %s",
				n.Office, n.LogAnew.In(directory.Zone).Format("02/01/2006 15:04")),
				"ask whether the office was restored from a backup; if not, somebody has rewritten what it had signed"}
		}
	}
	return Finding{Check: "offices' logs", Grade: Fine, Words: "each was only added to for 30 days"}
}

// longWait is how old a parcel is that the province ought to ask its office about.
const longWait = 24 * time.Hour

func offices(nodes []server.NodeStatus) Finding {
	all, away, oldest := 0, []string(nil), server.NodeStatus{}
	for _, n := range nodes {
		if n.Revoked != nil || n.Retired != nil || n.Closed {
			continue
		}
		all++
		if !n.Connected {
			away = append(away, string(n.Office))
		}
		if n.Oldest > oldest.Oldest {
			oldest = n
		}
	}
	words := fmt.Sprintf("%d of %d connected here", all-len(away), all)
	if len(away) > 0 {
		return Finding{"offices", Wrong, words + "; away: " + someOf(away),
			"motcua province status tells since when; after a start of this server, give them a minute"}
	}
	if wait := time.Duration(oldest.Oldest) * time.Second; wait > longWait {
		return Finding{
			"offices", Doubt, fmt.Sprintf("%s; a parcel of %s has waited for %s", words, oldest.Office, age(wait)),
			"ask that office for: motcua node doctor",
		}
	}
	return Finding{Check: "offices", Grade: Fine, Words: words}
}

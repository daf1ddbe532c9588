package cluster

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/hashicorp/raft"

	"motcua/directory"
)

// The times of looking after the members.
const (
	tellEvery   = 500 * time.Millisecond
	retellAfter = 3 * tellEvery // since a server was last heard of, though nothing has changed
	aliveFor    = 7 * tellEvery // since a server was last heard of
	caughtUpAgo = 2 * time.Second
	changeTime  = 5 * time.Second
)

// maxLag is how many entries a server may be behind that is to vote. What is written while it is counted does not
// matter: see history.
const maxLag = 64

// behindFor is how long a server may take to catch up before the status names it.
const behindFor = 30 * time.Second

// tend looks after the members: tells the others how this server is, and as leader brings Raft's list to where the
// tables are, one step at a time.
func (c *Cluster) tend() {
	tick := time.NewTicker(tellEvery)
	defer tick.Stop()
	var last tell
	for round := 0; ; round++ {
		c.contacts.witness.note(c.committed(), time.Now())
		mine := c.contacts.report()
		c.contacts.tellAll(mine, mine != last || mine.Starting)
		last = mine
		if round%2 == 1 {
			c.contacts.witness.know(c.roster.founding())
			if err := c.contacts.witness.save(); err != nil {
				c.log.Warn("the file witness could not be written", "err", err)
			}
		}
		if _, self := c.Leader(); self {
			if err := c.reconciler.reconcile(); err != nil && c.ctx.Err() == nil {
				c.log.Debug("a change of the servers was not made; tried again", "err", err)
			}
		}
		select {
		case <-tick.C:
		case <-c.ctx.Done():
			return
		}
	}
}

// liveMajority tells whether more than half of some servers are alive.
func (c *contacts) liveMajority(names []string) bool {
	live := 0
	for _, name := range names {
		if c.alive(name) {
			live++
		}
	}
	return 2*live > len(names)
}

// alive tells whether a server was heard of a moment ago.
func (c *contacts) alive(name string) bool {
	return name == c.cfg.Self || time.Since(c.witness.seen(name).At) < aliveFor
}

// ready tells whether a server is alive and has what this one, the leader, had committed two seconds ago.
func (c *contacts) ready(name string) bool {
	return c.alive(name) && c.witness.seen(name).Index+maxLag >= c.witness.committed(time.Now().Add(-caughtUpAgo))
}

// Transfer has another server lead; an empty name leaves the choice to Raft. It may be asked of any server, and waits
// until ctx ends for there to be a leader that can be asked. The error has the code NoLeader when there is none,
// Conflict when the one named cannot lead.
func (c *Cluster) Transfer(ctx context.Context, to string) error {
	for {
		err := c.contacts.transferOnce(to)
		if directory.CodeOf(err) != directory.NoLeader {
			return err
		}
		select {
		case <-time.After(retryPause):
		case <-ctx.Done():
			return err
		}
	}
}

func (c *contacts) transferOnce(to string) error {
	leader, self := c.Leader()
	switch {
	case leader == "":
		return directory.Errorf("transfer leadership", directory.NoLeader, "no leader is known just now: try again later")
	case leader == to:
		return nil
	case !self:
		return c.askTransfer(leader, to)
	}
	return c.transfer(to)
}

func (c *contacts) transfer(to string) error {
	var err error
	switch {
	case to == "":
		err = c.raft.LeadershipTransfer().Error()
	case !slices.ContainsFunc(c.roster.electors(), func(m directory.Member) bool { return m.Name == to }):
		return directory.Errorf("transfer leadership", directory.NotFound, "%s is none of the voting servers", to)
	case !c.ready(to):
		return directory.Errorf("transfer leadership", directory.Conflict,
			"%s does not answer or is behind: look at motcua directory status", to)
	default:
		err = c.raft.LeadershipTransferToServer(raft.ServerID(to), raft.ServerAddress(to)).Error()
		if err != nil { // Raft gives up after one election timeout, which a server that has just started may miss
			return directory.Errorf("transfer leadership", directory.NoLeader, "%s has not taken over: %v", to, err)
		}
	}
	if errors.Is(err, raft.ErrNotLeader) {
		return directory.Errorf("transfer leadership", directory.NoLeader, "the leader changed meanwhile: try again")
	}
	if err != nil {
		return directory.Errorf("transfer leadership", directory.Conflict, "%v", err)
	}
	return nil
}

// MayLeave tells why a server may not leave now: those that stay would have no majority that is alive.
func (c *Cluster) MayLeave(name string) error {
	var rest []string
	for _, s := range c.roster.servers() {
		if s.State == directory.Voting && s.Member.Name != name {
			rest = append(rest, s.Member.Name)
		}
	}
	if c.contacts.liveMajority(rest) {
		return nil
	}
	dead := slices.DeleteFunc(slices.Clone(rest), c.contacts.alive)
	return directory.Errorf("leave", directory.Conflict,
		"of the %d servers that would stay, %v do not answer, and the rest are not a majority: "+
			"start them again, or let a new server join first", len(rest), dead)
}

// ServerStatus is a server of the directory, as this one sees it.
type ServerStatus struct {
	Name  string `json:"name"`
	Addr  string `json:"addr"`
	State string `json:"state"` // joining, voting, leaving, left
	Role  string `json:"role"`  // leader, voter, non-voter, none
	Alive bool   `json:"alive"`
	Index uint64 `json:"index"` // committed there, as last heard
	Lag   uint64 `json:"lag"`   // entries behind this server
	// StaysBehind tells that it answers, and has not caught up for half a minute.
	StaysBehind bool       `json:"stays_behind,omitempty"`
	Heard       *time.Time `json:"heard,omitempty"`
	Version     string     `json:"version,omitempty"` // of the program
	Level       uint32     `json:"level"`             // upgrade level that it understands
}

// Servers returns how the directory's servers are, as this one sees them.
func (c *Cluster) Servers() (out []ServerStatus) {
	in := map[string]raft.ServerSuffrage{}
	if f := c.raft.GetConfiguration(); f.Error() == nil {
		for _, s := range f.Configuration().Servers {
			in[string(s.ID)] = s.Suffrage
		}
	}
	leader, _ := c.Leader()
	commit := c.committed()
	for _, s := range c.roster.servers() {
		name := s.Member.Name
		v := ServerStatus{
			Name: name, Addr: s.Member.Addr, State: s.State.String(), Role: role(name, leader, in),
			Alive: c.contacts.alive(name),
		}
		if name == c.cfg.Self {
			v.Index, v.Version, v.Level = commit, c.cfg.Version, c.cfg.Level
		} else if seen := c.contacts.witness.seen(name); !seen.At.IsZero() {
			v.Index, v.Version, v.Level, v.Heard = seen.Index, seen.Version, seen.Level, &seen.At
			v.StaysBehind = v.Alive && !seen.BehindSince.IsZero() && seen.At.Sub(seen.BehindSince) >= behindFor
		}
		v.Lag = max(commit, v.Index) - v.Index
		out = append(out, v)
	}
	return out
}

func role(name, leader string, in map[string]raft.ServerSuffrage) string {
	suffrage, there := in[name]
	switch {
	case !there:
		return "none"
	case name == leader:
		return "leader"
	case suffrage == raft.Voter:
		return "voter"
	}
	return "non-voter"
}

// Level is the upgrade level up to which this server's tables allow commands.
func (c *Cluster) Level() uint32 { return c.roster.level() }

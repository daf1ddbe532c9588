package cluster

import (
	"slices"

	"github.com/hashicorp/raft"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/state"
)

// reconciler runs on the leader. It brings Raft's list of servers to that of the tables, one step at a time.
type reconciler struct {
	*member
	roster     *roster
	contacts   *contacts
	leadership *leadership

	settledAt uint64 // the index at which the tables last called for no succession
}

// reconcile takes the next step, if there is one.
func (rc *reconciler) reconcile() error {
	future := rc.raft.GetConfiguration()
	if err := future.Error(); err != nil {
		return err
	}
	rows := rc.roster.servers()
	in := map[string]raft.ServerSuffrage{}
	for _, s := range future.Configuration().Servers {
		in[string(s.ID)] = s.Suffrage
	}
	step := rc.nextStep(rows, in)
	if step == nil {
		return rc.nextCommand(rows, in)
	}
	return step(future.Index())
}

// nextStep is the next change of Raft's list. Who comes, comes before who goes, and nobody votes who would only be
// missed.
func (rc *reconciler) nextStep(rows []directory.Server, in map[string]raft.ServerSuffrage) func(index uint64) error {
	for _, s := range rows {
		name := s.Member.Name
		suffrage, there := in[name]
		switch {
		case s.State == directory.Left:
		case !there:
			return func(index uint64) error {
				rc.log.Info("a server joins: it is sent the log", "server", name)
				return rc.raft.AddNonvoter(raft.ServerID(name), raft.ServerAddress(name), index, changeTime).Error()
			}
		case suffrage != raft.Voter && s.State != directory.Joining && rc.contacts.ready(name):
			return func(index uint64) error {
				rc.log.Info("a server has caught up and votes", "server", name)
				return rc.raft.AddVoter(raft.ServerID(name), raft.ServerAddress(name), index, changeTime).Error()
			}
		case suffrage != raft.Voter && s.State != directory.Joining:
			return nil // nobody goes before it has come
		}
	}
	return rc.nextRemoval(rows, in)
}

func (rc *reconciler) nextRemoval(
	rows []directory.Server, in map[string]raft.ServerSuffrage,
) func(index uint64) error {
	for name, suffrage := range in {
		i := slices.IndexFunc(rows, func(s directory.Server) bool { return s.Member.Name == name })
		if i >= 0 && rows[i].State != directory.Left || suffrage == raft.Voter && !rc.canLose(name, in) {
			continue
		}
		if name == rc.cfg.Self {
			return func(uint64) error {
				rc.log.Info("this server leaves: another leads first")
				return rc.raft.LeadershipTransfer().Error()
			}
		}
		return func(index uint64) error {
			rc.log.Info("a server has left", "server", name)
			return rc.raft.RemoveServer(raft.ServerID(name), index, changeTime).Error()
		}
	}
	return nil
}

// canLose tells whether the other voters have a live majority without one.
func (rc *reconciler) canLose(name string, in map[string]raft.ServerSuffrage) bool {
	var rest []string
	for other, suffrage := range in {
		if other != name && suffrage == raft.Voter {
			rest = append(rest, other)
		}
	}
	return rc.contacts.liveMajority(rest)
}

// nextCommand has the next change of the tables decided.
func (rc *reconciler) nextCommand(rows []directory.Server, in map[string]raft.ServerSuffrage) error {
	if level := rc.commonLevel(rows); level > rc.roster.level() {
		return rc.decide(&command.SetLevel{Level: level})
	}

	var ready []string
	for _, s := range rows {
		switch name := s.Member.Name; {
		case s.State == directory.Joining && rc.contacts.ready(name):
			ready = append(ready, name)
		case s.State == directory.Left:
			if _, there := in[name]; !there {
				return rc.decide(&command.Forget{Name: name})
			}
		}
	}

	var due, waits bool
	var epoch uint64
	err := rc.local(func(r state.Reader, index uint64) (err error) {
		if index == rc.settledAt && len(ready) == 0 { // an idle leader would read the genesis twice a second
			return nil
		}
		if due, epoch, err = state.SuccessionDue(r, ready); err != nil {
			return err
		}
		if !due && len(ready) == 0 {
			rc.settledAt = index
		}

		p, waiting, err := state.PendingSuccession(r)
		waits = waiting && rc.cfg.Now().UnixMilli() < p.At+state.PendingPatience
		return err
	})
	if err != nil || !due || waits || !rc.calm(rows, in) {
		return err
	}
	return rc.decide(&command.Succeed{Epoch: epoch, Ready: ready})
}

// calm tells whether the last change of the members is through: Raft's voters are those of the tables.
func (rc *reconciler) calm(rows []directory.Server, in map[string]raft.ServerSuffrage) bool {
	for _, s := range rows {
		if s.State == directory.Left || s.State != directory.Joining && in[s.Member.Name] != raft.Voter {
			return false
		}
	}
	return true
}

func (rc *reconciler) decide(cmd command.Command) error {
	body, err := command.Body(cmd)
	if err != nil {
		return err
	}
	_, err = rc.leadership.lead(rc.ctx, ask{Kind: cmd.Kind(), Request: NewRequest(), Body: body})
	return err
}

// commonLevel is the highest upgrade level that every server has said it understands. None is taken for
// older than the release before: such a server stops at that level, and says why.
func (rc *reconciler) commonLevel(rows []directory.Server) uint32 {
	common := rc.cfg.Level
	for _, s := range rows {
		if s.Member.Name != rc.cfg.Self && s.State != directory.Left {
			common = min(common, rc.contacts.witness.seen(s.Member.Name).Level)
		}
	}
	return max(common, command.OldestLevel)
}

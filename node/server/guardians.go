package server

import (
	"slices"
	"sync"

	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/node/base/sorting"
	"motcua/replication"
)

// guardianship works out who guards whom, once for each edition and day.
type guardianship struct {
	*folder

	mu      sync.Mutex
	edition uint64
	day     directory.Date
	policy  backuppolicy.Policy
	plan    backuppolicy.Plan
}

func (g *guardianship) now() (backuppolicy.Policy, backuppolicy.Plan) {
	g.mu.Lock()
	defer g.mu.Unlock()
	edition, day := g.replica.Number(), g.today()
	if edition != g.edition || day != g.day {
		g.edition, g.day, g.policy = edition, day, backuppolicy.In(g.replica.Annex(backuppolicy.Annex, day))
		nodes := g.replica.Nodes()
		if !slices.ContainsFunc(nodes, func(n directory.Node) bool { return n.Office == g.enrolment.Office }) {
			// The edition is older than this machine's enrolment.
			nodes = append(nodes, directory.Node{
				Office: g.enrolment.Office, Addr: g.enrolment.Addr, Enrolled: g.cfg.Now().Unix(),
			})
		}
		g.plan = backuppolicy.Province{Policy: g.policy, Servers: g.replica.Members(), Nodes: nodes, Above: g.above}.Plan()
	}
	return g.policy, g.plan
}

// guardians are who may keep this node's backup, the first choice first.
func (g *guardianship) guardians() []replication.Name {
	_, plan := g.now()
	return slices.Clone(plan[g.enrolment.Office].Guardians)
}

func (g *guardianship) wanted(present replication.Name) replication.Name {
	_, plan := g.now()
	return plan[g.enrolment.Office].Wanted(present)
}

func (g *guardianship) limits() (int64, uint64) {
	policy, _ := g.now()
	return policy.Limits()
}

// serves tells whether this node takes an office's backup. Older nodes know no plan, and turn to the office above.
func (g *guardianship) serves(name replication.Name) bool {
	_, plan := g.now()
	office := directory.OfficeCode(name)
	return g.above(office) == g.enrolment.Office || slices.Contains(plan[office].Guardians, g.self())
}

// via returns the servers of the directory, in this office's own order, if the province has such a store.
func (g *guardianship) via(store replication.Name) []replication.Name {
	policy, _ := g.now()
	if _, known := policy.Store(store); !known {
		return nil
	}
	return slices.DeleteFunc(g.relaysFor(g.self()), func(n replication.Name) bool { return !g.replica.IsMember(n) })
}

// everGuarding lists who may have a backup of an office, as far as the edition tells.
func (g *guardianship) everGuarding(office directory.OfficeCode) []replication.Name {
	policy, plan := g.now()
	names := slices.Concat(g.everAbove(office), g.servers(), plan[office].Guardians, policy.All)
	for _, s := range policy.Stores {
		names = append(names, s.Name)
	}
	names = append(names, policy.Chosen[office])
	sorting.Sort(names)
	return slices.DeleteFunc(slices.Compact(names), func(n replication.Name) bool {
		return n == "" || n == replication.Name(office)
	})
}

// toRestoreFrom lists who must be asked for this office's backup: all who may have it and are in service.
func (g *guardianship) toRestoreFrom() []replication.Name {
	return slices.DeleteFunc(g.everGuarding(g.enrolment.Office), func(n replication.Name) bool {
		p, err := g.replica.Resolve(n)
		return (err != nil || !p.Revoked.IsZero()) && g.via(n) == nil
	})
}

// everAbove lists the offices that have been above one.
func (n *folder) everAbove(code directory.OfficeCode) (out []replication.Name) {
	o, _ := n.replica.Office(code)
	for _, u := range append([]directory.Under{{Parent: o.Parent}}, o.Parents...) {
		if name := replication.Name(u.Parent); name != "" && !slices.Contains(out, name) {
			out = append(out, name)
		}
	}
	return out
}

package office_test

import (
	"motcua/node/account"
	"motcua/node/casework/query"
	"motcua/node/office"
	"motcua/node/oversight/statistics"
	"motcua/node/testkit/officetest"
)

// Short names for what most tests use.
const (
	xa    = officetest.Commune
	huyen = officetest.District
	bien  = officetest.Island
	moi   = officetest.Successor
)

var must = officetest.Must

// servers stands in for the directory's servers.
type servers interface {
	account.Logins
	query.Tracks
	office.Reports
	statistics.Numbers
}

// callsOf has one stand-in answer the calls of all rooms.
func callsOf(s servers) office.Calls {
	return office.Calls{People: account.Servers{Logins: s}, Tracks: s, Reports: s, Numbers: s}
}

// useCalls puts other servers in the place of those that a node was opened with.
func useCalls(n *officetest.Node, s servers) {
	n.Accounts.Servers.Logins, n.Portal.Tracks, n.Post.Finder, n.Reports, n.Figures.Numbers = s, s, s, s, s
}

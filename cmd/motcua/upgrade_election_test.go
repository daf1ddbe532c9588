//go:build e2e && long

package main

import (
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/demo/process"
	"motcua/directory/server"
)

// Each release has the majority once. In both mixes, a leader of each release is killed.
func TestServersOfTheReleaseBeforeAndOfThisOneElectTogether(t *testing.T) {
	u := foundEarlierDirectory(t)
	u.runOld("catalogue", "publish", "--data", u.directory, "--state", "2025")
	upgraded, old := u.servers[0], u.servers[2]

	var logins []string
	for _, s := range u.servers[:2] {
		u.upgradeServer(s)
		for _, leader := range []*process.Process{upgraded, old} {
			logins = append(logins, u.writeWithout(leader)...)
		}
	}

	for _, s := range u.servers {
		for _, login := range logins {
			u.must("account", "show", "--data", s.Dir, login)
		}
	}
}

// writeWithout makes a server the leader and kills it. It adds an account through each of the others, starts the
// server again, and returns the logins.
func (u *upgrade) writeWithout(leader *process.Process) (logins []string) {
	u.await(leader.Name+" leads", func() bool {
		code, _ := ran(u.t, "directory", "transfer", "--data", leader.Dir, leader.Name)
		return code == 0
	})
	before := u.until(leader.Name, "the leader", func(s server.Status) bool { return s.Leader == leader.Name })

	killed := time.Now()
	noError(u.t, leader.Kill())
	for _, s := range u.servers {
		if s == leader {
			continue
		}

		after := u.until(s.Name, "another leader", func(s server.Status) bool {
			return s.Term > before.Term && s.Leader != "" && s.Leader != leader.Name
		})
		u.t.Logf("%s follows %s %v after %s was killed", s.Name, after.Leader, time.Since(killed), leader.Name)

		login := "hoa." + strings.TrimPrefix(s.Name, "dir-") + "." + itoa(int(after.Term))
		u.must("account", "add", "--data", s.Dir, "--office", "H32.22651", "--role", "desk", "--name", "Lê Thị Hoa", login)
		logins = append(logins, login)
	}

	noError(u.t, leader.Start(patience))
	u.until(leader.Name, "three voters", votes(3))
	return logins
}

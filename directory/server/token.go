package server

import (
	"context"
	"crypto/rand"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
	"motcua/replication"
	"motcua/replication/gossip"
)

// TokenRequest is what POST /token takes. Hours is how long the token is good, at most a week; 0 for 24. Replace is
// needed for an office whose machine runs: see TokenAnswer.
type TokenRequest struct {
	Office  directory.OfficeCode `json:"office"`
	Hours   int                  `json:"hours,omitempty"`
	Replace bool                 `json:"replace,omitempty"`
}

// TokenAnswer is what it answers. The token is secret and shown once.
type TokenAnswer struct {
	Token   string    `json:"token"`
	Expires time.Time `json:"expires"`
	// Replaces is the machine that the office has: its key is revoked once another has enrolled with the token, and
	// not before.
	Replaces *NodeStatus `json:"replaces,omitempty"`
	// Proposal is set if the token works only once a second operator has approved the proposal of this id.
	Proposal string `json:"proposal,omitempty"`
}

const (
	defaultHours = 24
	maxHours     = 24 * 7
)

func (s *keyAdmin) issueToken(ctx context.Context, q TokenRequest) (out TokenAnswer, err error) {
	if q.Hours == 0 {
		q.Hours = defaultHours
	}
	if q.Hours < 0 || q.Hours > maxHours {
		return out, directory.Errorf("issue token", directory.Invalid, "%d hours: want 1 to %d", q.Hours, maxHours)
	}
	if out.Replaces, err = s.machineOf(ctx, q.Office); err != nil {
		return out, err
	}
	if out.Replaces != nil && out.Replaces.Connected && !q.Replace {
		return out, inUse("issue token", *out.Replaces)
	}
	t := directory.Token{Office: q.Office, Genesis: s.member.genesis.Digest()}
	rand.Read(t.Secret[:])
	t.Servers = s.member.addresses()
	out.Expires = s.now().Add(time.Duration(q.Hours) * time.Hour).Truncate(time.Second)
	c := &command.IssueToken{
		Hash: t.Hash(), Office: q.Office, Expires: out.Expires.Unix(), Replace: q.Replace,
	}
	out.Proposal, err = s.store.proposeIfNeeded(ctx, s.now(), c)
	if err == nil && out.Proposal == "" {
		_, err = s.store.change(ctx, c)
	}
	out.Token = t.String()
	return out, err
}

// machineOf returns the machine that an office has, nil if it has none whose key is trusted.
func (s *keyAdmin) machineOf(ctx context.Context, office directory.OfficeCode) (*NodeStatus, error) {
	var n directory.Node
	err := s.store.consult(ctx, cluster.Linearizable, func(r state.Reader) (err error) {
		n, _, err = state.NodeOf(r, office)
		return err
	})
	if err != nil || n.Office == "" || n.Revoked != 0 {
		return nil, err
	}
	v := nodeStatus(n, map[string]bool{string(office): s.inReach(replication.Name(office))})
	return &v, nil
}

// inReach tells whether a node answers at present, here or to somebody who says so.
func (s *keyAdmin) inReach(name replication.Name) bool {
	return slices.Contains(s.link.Connected(), name) ||
		slices.ContainsFunc(s.gossip.Members(), func(m gossip.Member) bool { return m.Name == name })
}

// inUse refuses to put another machine in the place of one that runs, unless that is what is wanted.
func inUse(op string, n NodeStatus) error {
	return directory.Errorf(op, directory.Conflict,
		"%s has a machine that runs: key %s at %s, enrolled on %s; to replace it, "+
			"ask for a replacement token (motcua office token --replace %s): it goes on working until the other has enrolled",
		n.Office, n.Key, n.Addr,
		n.Enrolled.In(directory.Zone).Format("02/01/2006 15:04"), n.Office)
}

// mayEnrol judges an application before anything changes: by the tables, and by whether the office's machine runs and
// the token was not meant to replace it.
func (s *keyAdmin) mayEnrol(ctx context.Context, a client.Application) error {
	var t state.Token
	err := s.store.consult(ctx, cluster.Linearizable, func(r state.Reader) (err error) {
		if err = state.Would(r, s.now().UnixMilli(), enrolment(a)); err == nil {
			t, err = state.TokenOf(r, a.Token)
		}
		return err
	})
	if err != nil || t.Replace || t.Node == a.Identity.ID() {
		return err
	}
	n, err := s.machineOf(ctx, a.Office)
	if err == nil && n != nil && n.Connected {
		err = inUse("enrol", *n)
	}
	return err
}

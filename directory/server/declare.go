package server

import (
	"context"
	"fmt"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/securitylog"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
	"motcua/replication/ratelimit"
)

// alarms bounds how often the journal repeats an alarm.
var alarms = &ratelimit.Rate{Burst: 1, Every: 24 * time.Hour}

func (s *accountService) declare(ctx context.Context, c caller) (client.Response, error) {
	var cmd command.Declare
	if err := c.decode(&cmd); err != nil {
		return client.Response{}, err
	}
	cmd.Office = c.office

	admit := func(t state.Reader) error { return s.admitDeclaration(t, c, cmd) }
	if err := s.store.read(ctx, cluster.AtLeast(c.q.AtLeast), admit); err != nil {
		return client.Response{}, err
	}

	list, index, err := s.store.amend(ctx, c.q.ID, &cmd)
	if err != nil {
		return client.Response{}, err
	}
	for i, a := range list {
		list[i] = a.WithoutVerifier()
	}
	return respond(list, index)
}

// admitDeclaration demands an officer's voucher. Contacts are read for messages, when no officer is there.
func (s *accountService) admitDeclaration(t state.Reader, c caller, cmd command.Declare) error {
	if !cmd.Ground.ReadsContacts() {
		return c.requireOfficer(t, s.limits.now())
	}

	w, err := c.viewer(t, s.limits.now())
	if err != nil || w.seesAll {
		return err
	}
	if cmd.Ground == directory.ForCode {
		if err := c.requireCentre(t, s.limits.now()); err != nil {
			return err
		}
	}
	a, _, err := state.AccountByID(t, directory.AccountID(cmd.Person))
	if err == nil && !w.reads(&a) {
		return directory.ErrVoucher
	}
	return err
}

// undo keeps wrong codes out of the log, and out of the office's share of changes.
func (s *accountService) undo(ctx context.Context, c caller) (client.Response, error) {
	var code string
	if err := c.decode(&code); err != nil {
		return client.Response{}, err
	}
	hash := directory.ResetHash(code)
	id, err := readFresh(ctx, s.store, func(t state.Reader) (directory.AccountID, error) {
		return state.UndoneBy(t, hash)
	})
	if err != nil {
		return client.Response{}, err
	}
	if id == "" {
		return client.Response{}, directory.Errorf("undo recovery", directory.Denied, "the code is wrong, used or expired")
	}

	_, index, err := s.proposeAccount(ctx, c, &command.Undo{Office: c.office, ID: id, Code: hash})
	return client.Response{Index: index}, err
}

func readDeclared(t state.Reader, c caller) (any, error) {
	return withBody(c, func(q client.Declared) (any, error) {
		if err := command.Check(&q.Request); err != nil {
			return nil, err
		}
		return state.Declared(t, q.Request, q.Accounts)
	})
}

// raiseAlarms writes to the journal which offices ask unusually much on their word.
func (s *accountService) raiseAlarms() {
	s.store.lookOrLog("unusual requests", func(t state.Reader) error {
		unusual, err := state.Unusual(t, s.limits.now())
		for office, grounds := range unusual {
			s.raiseAlarm(office, grounds)
		}
		return err
	})
}

func (s *accountService) raiseAlarm(office directory.OfficeCode, grounds []string) {
	if len(grounds) > 0 && s.limits.take(alarms, fmt.Sprint(office, grounds)) {
		ctx := securitylog.WithOrigin(context.Background(), office, "")
		securitylog.Write(ctx, s.log, "unusual_requests", securitylog.OK, "", "grounds", strings.Join(grounds, ","))
	}
}

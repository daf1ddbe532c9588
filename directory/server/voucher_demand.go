package server

import (
	"context"
	"slices"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
	"motcua/replication/ratelimit"
)

// mineByStaff is the pace at which an office's staff have the dossiers of other people listed.
var mineByStaff = &ratelimit.Rate{Burst: 60, Every: time.Minute}

// voucher returns the request's voucher, and whether it still opens its account. It may be a local one.
func (c caller) voucher(t state.Reader, now time.Time) (directory.Voucher, bool) {
	v, err := directory.ReadVoucher(c.q.Voucher, func(name string) *machinekey.Keys { return keysOfMember(t, name) }, now)
	if err != nil {
		return v, false
	}

	n, enrolled, err := state.NodeOf(t, v.Office)
	if err != nil || !enrolled || n.Revoked != 0 {
		return v, false
	}
	a, _, err := state.AccountByID(t, v.Account)
	return v, err == nil && v.Opens(a)
}

// keysOfMember returns the keys of a server that signs, nil for any other name.
func keysOfMember(t state.Reader, name string) *machinekey.Keys {
	at, err := state.StandingOf(t)
	m, ok := directory.MemberNamed(at.Members, name)
	if err != nil || !ok {
		return nil
	}
	keys, _ := m.Identity.Keys() // they were checked at the admission
	return keys
}

// requireSignIn demands that an account has signed in at the calling office. A voucher that
// a visitor has brought from another office is not enough, nor is a passkey's.
func (c caller) requireSignIn(t state.Reader, id directory.AccountID, now time.Time) error {
	v, ok := c.voucher(t, now)
	if !ok || !c.mayChangeBy(v, id) {
		return directory.ErrVoucher
	}
	return nil
}

func (c caller) mayChangeBy(v directory.Voucher, id directory.AccountID) bool {
	return v.Account == id && v.Office == c.office && !v.ByPasskey
}

// admitChange demands the voucher and the token that a change of an account needs. The tables judge the rest.
func (s *nodeService) admitChange(ctx context.Context, c caller) error {
	cmd, err := c.accountCommand()
	if err != nil || cmd == nil {
		return err
	}

	err = s.store.read(ctx, cluster.AtLeast(c.q.AtLeast), func(t state.Reader) error {
		if r, ok := cmd.(*command.Recover); ok && !isByToken(r) {
			return c.requireCentre(t, s.now())
		}
		asked, ok := cmd.(command.Asked)
		if !ok || c.needsNoSignIn(t, asked, s.now()) || c.repeats(t, asked, s.now()) {
			return nil
		}
		return c.requireSignIn(t, asked.Asker().Actor.Account, s.now())
	})
	if err != nil {
		return err
	}

	switch cmd := cmd.(type) {
	case *command.Recover:
		if isByToken(cmd) {
			_, err = s.checkToken(ctx, c.office, c.q.Token, cmd.Shown)
		}
	case *command.ProveIdentity:
		if cmd.ID != cmd.By.Actor.Account {
			return nil
		}
		name, err := s.checkToken(ctx, c.office, c.q.Token, cmd.Identity)
		if err == nil && name != cmd.Name {
			return errUnproven
		}
		return err
	}
	return err
}

func isByToken(r *command.Recover) bool {
	return r.Way == directory.ByNational || r.Way == directory.ByChip
}

// accountCommand returns the change or recovery that a request asks for, nil for any other request.
func (c caller) accountCommand() (command.Command, error) {
	switch c.q.Op {
	case client.OpRecover:
		cmd := new(command.Recover)
		return cmd, c.decode(cmd)
	case client.OpChangeAccount:
		var q client.AccountChange
		if err := c.decode(&q); err != nil {
			return nil, err
		}
		return command.Open(q.Kind, q.Body)
	}
	return nil, nil
}

// needsNoSignIn tells the changes that an office reports after it was offline, and that give nobody a way in. Nor do
// signing out everywhere and removing a passkey, which a visitor may ask for. Some officer must be there when a
// card is reported: a proved number opens its dossiers.
func (c caller) needsNoSignIn(t state.Reader, cmd command.Asked, now time.Time) bool {
	switch cmd := cmd.(type) {
	case *command.ChangeFactor:
		return !cmd.Use.IsZero() && cmd.Add == nil && cmd.Remove == ""
	case *command.ProveIdentity:
		a, _, err := state.AccountByID(t, cmd.ID)
		sawCard := cmd.Way == directory.ByDesk && cmd.Seen != 0 && cmd.Reset.IsZero()
		unchanged := a.ID == "" || a.Identity == cmd.Identity && a.Name == cmd.Name
		return err == nil && sawCard && unchanged && c.requireOfficer(t, now) == nil
	case *command.ChangeAccess:
		v, ok := c.voucher(t, now)
		return ok && v.Account == cmd.ID && cmd.Add == nil && cmd.Confirm == ""
	case *command.EndSessions:
		v, ok := c.voucher(t, now)
		return ok && v.Account == cmd.ID
	}
	return false
}

// repeats tells a request whose answer was lost. The change itself may have ended its voucher, as a password's does.
func (c caller) repeats(t state.Reader, cmd command.Asked, now time.Time) bool {
	if !state.Answered(t, c.q.ID) {
		return false
	}
	v, _ := c.voucher(t, now) // zero unless a server has signed it
	return v.Office == c.office && v.Account == cmd.Asker().Actor.Account
}

// mayList demands a voucher for the list of somebody's dossiers: their own, an agent's, or that of the calling
// office's staff. A guest's id is a secret in itself.
func (s *nodeService) mayList(t state.Reader, c caller, id directory.AccountID) error {
	if id.IsGuest() {
		return nil
	}
	v, ok := c.voucher(t, s.now())
	if !ok {
		return directory.ErrVoucher
	}

	asker, _, err := state.AccountByID(t, v.Account)
	switch {
	case err != nil:
		return err
	case asker.Kind == directory.Staff && v.Office == c.office:
		if !s.limits.take(mineByStaff, string(c.office)) {
			return directory.Errorf("mine", directory.Exhausted, "%s asks about too many people", c.office)
		}
		return nil
	case v.Local:
		return directory.ErrVoucher
	case asker.Is(id):
		return nil
	}

	asker = asker.SeenAt(c.office, s.now())
	is := func(p directory.Party) bool {
		return asker.Is(p.Account) || asker.Proved() && asker.Identity == p.Identity
	}
	giver, _, err := state.AccountByID(t, id) // none for a mandate that a desk has recorded
	if err != nil {
		return err
	}
	mandates, err := state.Mandates(t, asker.Identity)
	opens := func(m directory.Mandate) bool {
		acts := is(m.Agent) && m.InForce(directory.DateOf(s.now()))
		return (m.Giver.Account == id || giver.Is(m.Giver.Account)) && (acts || giver.ID == "" && is(m.Giver))
	}
	if err == nil && !slices.ContainsFunc(mandates, opens) {
		return directory.ErrVoucher
	}
	return err
}

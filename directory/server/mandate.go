package server

import (
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/state"
)

// readPersons answers the questions about mandates and pointers.
func (s *accountService) readPersons(t state.Reader, c caller) (any, error) {
	if c.q.Op == client.OpMandates {
		return withBody(c, func(identity string) (any, error) {
			w, err := c.viewer(t, s.limits.now())
			if err != nil {
				return nil, err
			}

			all, err := state.Mandates(t, identity)
			if err == nil && len(all) > 0 {
				err = s.countStranger(c, byMandate, identity)
			}
			return w.mandates(all, identity, directory.DateOf(s.limits.now())), err
		})
	}
	return withBody(c, func(probes []directory.Probe) (any, error) { return state.Follow(t, probes) })
}

// checkGiver lets a mandate open an account only if its owner or manager is signed in. A desk's mandate opens no
// account, and has a quota.
func (s *nodeService) checkGiver(t state.Reader, c caller, m directory.Mandate) error {
	if m.HasStandIn() {
		return c.requireOfficer(t, s.limits.now())
	}

	denied := directory.Errorf("give mandate", directory.Denied, "the giver must sign in again")
	v, ok := c.voucher(t, s.limits.now())
	if !ok || v.Local {
		return denied
	}
	by, _, err := state.AccountByID(t, v.Account)
	if err != nil || by.Is(m.Giver.Account) {
		return err
	}

	all, err := state.Mandates(t, m.Giver.Identity)
	if err != nil {
		return err
	}

	proved := by.Proved() && !by.Proofs.NumberWait.Runs(s.limits.now())
	for _, held := range all {
		isAgent := held.Agent.Identity == by.Identity && (proved || by.Is(held.Agent.Account))
		manages := held.Power == directory.MayManage && held.InForce(directory.DateOf(s.limits.now()))
		if isAgent && manages && held.Giver.Account == m.Giver.Account {
			return nil
		}
	}
	return denied
}

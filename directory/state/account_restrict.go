package state

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// The directory cannot check what an office says of the period that a recovery has lost. So that word only takes
// access away, and within bounds:
//
//   - Erasures count towards the office's daily limit.
//   - Of staff it reaches the office's own, and only their roles and delegations at that office.
//   - It disables only staff who serve nowhere else. Others lose their roles at that office instead.
//   - It voids a password that was changed, and sets none. Only that ends sessions from after the recovery.
//   - It undoes nothing that was decided since.
//   - All but erasures must come within restrictFor.

// restrictFor is for how many seconds after a recovery offices may restrict accounts again.
const restrictFor = 30 * 24 * 60 * 60

// restrictAgain answers with the accounts whose erasure waits for another day.
func (t accountTable) restrictAgain(c *command.RestrictAgain) (any, error) {
	last, err := lastRecoveryOf(t)
	if err != nil {
		return nil, err
	}
	waiting := []directory.AccountID{}
	for _, r := range c.Accounts {
		err := t.restrict(c.From, r, last)
		_, refused := errors.AsType[*verdict.Verdict](err)
		switch {
		case refused && r.Erased:
			waiting = append(waiting, r.ID)
		case err != nil && !refused:
			return nil, err
		}
	}
	return waiting, nil
}

// lastRecovery is the end of the lost period.
type lastRecovery struct {
	base uint64 // above every version from before it; 0 if there was none
	at   int64  // Unix seconds
}

func lastRecoveryOf(r Reader) (lastRecovery, error) {
	base, errBase := versionBase(r)
	g, _, errGenesis := Genesis(r)
	// The epoch of a recovery counts the seconds since the genesis: see DrawUpRecovery.
	return lastRecovery{base: base, at: g.Created + int64(base/versionsAnEpoch)}, errors.Join(errBase, errGenesis)
}

func (t accountTable) restrict(from directory.OfficeCode, r command.Restriction, last lastRecovery) error {
	a, known, err := AccountByID(t, r.ID)
	if err != nil || !known || a.Erased() || a.Merged != "" {
		return err
	}
	restored, err := restoredVersion(t, r.ID, last.base)
	if err != nil || restored == 0 || r.Version <= restored || r.Version >= last.base {
		return err
	}
	by := directory.Actor{Office: from}
	if r.Erased && a.Kind != directory.Staff {
		_, err := t.eraseWithFormer(a, by)
		return err
	}
	if r.Erased || !atHome(from, a) || t.seconds() > last.at+restrictFor {
		return nil
	}
	x := restricting{sheet: t.sheet(by), copy: r}
	x.draft = x.add(a, false)
	x.later, err = changesAbove(t, r.ID, last.base)
	if err != nil {
		return err
	}
	x.endSessions(last.at)
	voided := x.voidPassword()
	if a.Kind == directory.Staff {
		if err := x.disable(); err != nil {
			return err
		}
		x.cutGrants()
		if err := x.endDelegations(); err != nil {
			return err
		}
	}
	if _, err := x.finish(); err != nil {
		return err
	}

	// The password may have been changed with a code, which the recovery has made unused again.
	if voided && !x.decidedSince(func(c directory.Change) bool { return c.Act == directory.ActResetIssued }) {
		return put(t, resetKey(a.ID), reset{})
	}
	return nil
}

// restoredVersion is the version with which an account came out of the last recovery, 0 for one that was made since.
func restoredVersion(r Reader, id directory.AccountID, base uint64) (uint64, error) {
	stored, _, err := get[directory.Account](r, "account/"+string(id))
	if err != nil || stored.Version <= base {
		return stored.Version, err
	}
	return versionBefore(r, id, base+1)
}

// changesAbove returns the lines of an account's history that are later than a version.
func changesAbove(r Reader, id directory.AccountID, version uint64) (out []directory.Change, err error) {
	err = r.Scan("history/"+string(id)+"/", func(key string, b []byte) error {
		if key <= historyKey(id, version) {
			return nil
		}
		lines, err := decodeRow[[]directory.Change](key, b)
		out = append(out, lines...)
		return err
	})
	return out, err
}

// restricting cuts one account down to an office's copy of it.
type restricting struct {
	*sheet
	draft *draft
	copy  command.Restriction
	later []directory.Change // since the recovery
}

func (x *restricting) record(act directory.Act, grants ...directory.Grant) {
	x.note(x.draft, directory.Change{Act: act, Grants: grants, Reason: string(verdict.RestrictedAgain)})
}

// decidedSince tells whether the account has had such a change since the recovery, or was replaced as a whole.
func (x *restricting) decidedSince(is func(directory.Change) bool) bool {
	return slices.ContainsFunc(x.later, func(c directory.Change) bool { return c.Act == directory.ActReplaced || is(c) })
}

func (x *restricting) endSessions(recovered int64) {
	if since := min(x.copy.Since, recovered); since > x.draft.now.Since {
		x.draft.now.Since = since
		x.record(directory.ActSignedOut)
	}
}

// actPasswordVoid is the line of an account's history for voidPassword.
const actPasswordVoid directory.Act = "password_void"

// voidPassword takes the restored password away if the copy has another. Its owner then needs a reset.
func (x *restricting) voidPassword() (voided bool) {
	a := &x.draft.now
	restored, ok := directory.VerifierParams(a.Verifier)
	changed := ok && x.copy.Params != "" && x.copy.Params != restored
	if !changed || x.decidedSince(setsPassword) {
		return false
	}

	a.Verifier = noPassword
	a.Since = max(x.seconds(), a.Since+1)
	x.record(actPasswordVoid)
	return true
}

func setsPassword(c directory.Change) bool {
	switch c.Act {
	case directory.ActPassword, directory.ActPasswordSet, directory.ActResetUsed, directory.ActRecovered:
		return true
	}
	return false
}

// disable leaves an account that another office shares to cutGrants. The last of its offices then disables it.
func (x *restricting) disable() error {
	enabled := func(c directory.Change) bool { return c.Act == directory.ActEnabled }
	if x.copy.Disabled == nil || x.draft.now.Disabled || x.decidedSince(enabled) {
		return nil
	}
	grants, err := x.reforms().withoutClosed(x.draft.now.Grants, x.by.Office)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(grants, func(g directory.Grant) bool { return g.Office != x.by.Office }) {
		x.copy.Grants = nil
		return nil
	}
	closed := directory.Closed{Reason: x.copy.Disabled.Reason, At: x.seconds()}
	if x.copy.Disabled.By.Office == x.by.Office { // otherwise only the province enables it again
		closed.By = x.by
	}
	x.draft.now.Disabled = true
	x.draft.now.Closed = &closed
	x.record(directory.ActDisabled)
	return nil
}

// cutGrants leaves of each grant at the office what the copy has of it.
func (x *restricting) cutGrants() {
	var left, taken, parts []directory.Grant
	for _, g := range x.draft.now.Grants {
		granted := func(c directory.Change) bool {
			return c.Act == directory.ActGranted && slices.ContainsFunc(c.Grants, g.Within)
		}
		if g.Office != x.by.Office || slices.ContainsFunc(x.copy.Grants, g.Within) || x.decidedSince(granted) {
			left = append(left, g)
		} else {
			taken = append(taken, g)
		}
	}
	for _, g := range x.copy.Grants {
		if g.Validate() == nil && slices.ContainsFunc(taken, g.Within) && !slices.ContainsFunc(left, g.Within) {
			left = append(left, g)
			parts = append(parts, g)
		}
	}
	x.draft.now.Grants = left
	if len(taken) > 0 {
		x.record(directory.ActUngranted, taken...)
	}
	if len(parts) > 0 {
		x.record(directory.ActGranted, parts...)
	}
}

func (x *restricting) endDelegations() error {
	for _, n := range slices.Clone(x.draft.now.Given) {
		made := func(c directory.Change) bool { return c.Delegation == n.ID }
		if n.Grant.Office != x.by.Office || slices.Contains(x.copy.Delegations, n.ID) || x.decidedSince(made) {
			continue
		}
		to, err := x.account(n.To)
		if err != nil {
			return err
		}
		x.end(n, string(verdict.RestrictedAgain), x.draft, to)
	}
	return nil
}

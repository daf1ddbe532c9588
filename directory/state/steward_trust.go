package state

import (
	"errors"
	"slices"

	"motcua/directory"
	"motcua/directory/verdict"
)

// checkSteward keeps a steward's account from operators, and to one office: the node of every office where an account
// serves holds its second factor, and can set its password.
func (t stewardTable) checkSteward(d *draft) error {
	if t.operator.Account != "" && (d.old.IsSteward() || d.now.IsSteward()) {
		return verdict.StewardsAccount.Refuse()
	}
	elsewhere := func(g directory.Grant) bool { return g.Office != d.now.Grants[0].Office }
	if d.now.IsSteward() && slices.ContainsFunc(d.now.Grants, elsewhere) {
		return verdict.StewardElsewhere.Refuse()
	}
	return nil
}

// endOtherAccess ends the ways into a steward's account that somebody else may have kept: a reset code from before the
// appointment, and the machines of an account that is closed, dismissed or given back to its owner.
func (t stewardTable) endOtherAccess(d *draft) error {
	givenBack := slices.ContainsFunc(d.lines, func(c directory.Change) bool {
		return c.Act == directory.ActResetUsed || c.Act == directory.ActPasswordSet
	})
	switch was, is := d.old.IsSteward(), d.now.IsSteward(); {
	case is && !was:
		return put(t, resetKey(d.now.ID), reset{})
	case was && (!is || d.now.Disabled || givenBack):
		return t.expireMachines(func(m directory.Machine) bool { return m.Account == d.now.ID })
	}
	return nil
}

// expireAdmittedAt follows the revocation of an office's key, or its thief would keep the machines admitted with it.
func (t stewardTable) expireAdmittedAt(office directory.OfficeCode) error {
	return t.expireMachines(func(m directory.Machine) bool { return m.Through == office })
}

// expireMachines ends the year of some machines early. Unlike revoked ones, they can be admitted again.
func (t stewardTable) expireMachines(which func(directory.Machine) bool) error {
	all, err := Machines(t)
	for _, m := range all {
		if which(m) && m.Trusted(t.today()) {
			m.Until = t.today().AddDays(-1)
			err = errors.Join(err, put(t, machineKey(m.Key), m))
		}
	}
	return err
}

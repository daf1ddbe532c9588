package server

import (
	"crypto/subtle"
	"slices"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/normalize"
	"motcua/directory/state"
)

const (
	// officerVoucherLife ends a voucher that stays behind in a browser of the office.
	officerVoucherLife = 12 * time.Hour
	// proofGrace is how long after its voucher's end a proof counts. A reply may travel for so long.
	proofGrace = 60 * 24 * time.Hour
)

// viewer decides whom the directory names in its answer to one request.
type viewer struct {
	seesAll bool              // an officer asks
	person  directory.Account // whose voucher or proof is shown; zero for nobody
	known   client.Known
}

// viewer returns directory.ErrVoucher for a request that shows nothing.
func (c caller) viewer(t state.Reader, now time.Time) (viewer, error) {
	var w viewer
	var err error
	v, vouched := c.voucher(t, now)
	if !vouched && c.q.Known == nil {
		return w, directory.ErrVoucher
	}
	if c.q.Known != nil {
		w.known = *c.q.Known
	}
	if !vouched {
		keys := func(name string) *machinekey.Keys { return keysOfMember(t, name) }
		v, err = directory.ReadShownVoucher(w.known.Proof, w.known.Audience, keys, now.Add(-proofGrace))
		if err != nil {
			return w, nil
		}
	}

	w.person, _, err = state.AccountByID(t, v.Account)
	w.seesAll = vouched && v.Person == client.OfficerOf(c.office) && w.person.Serves(c.office)
	return w, err
}

// requireOfficer demands the voucher of one of the calling office's staff.
func (c caller) requireOfficer(t state.Reader, now time.Time) error {
	w, err := c.viewer(t, now)
	if err == nil && !w.seesAll {
		return directory.ErrVoucher
	}
	return err
}

func (w *viewer) isVouchedFor(a *directory.Account) bool {
	return w.seesAll || w.person.ID != "" && w.person.Is(a.ID)
}

// finds tells whether a search may return an account.
func (w *viewer) finds(a *directory.Account) bool {
	return w.isVouchedFor(a) || w.known.Name != "" && normalize.Name(w.known.Name) == normalize.Name(a.Name)
}

// reads tells whether an account may be read by its id. A name is too easily guessed for that.
func (w *viewer) reads(a *directory.Account) bool {
	hasCopy := a.Verifier != "" && subtle.ConstantTimeCompare([]byte(w.known.Verifier), []byte(a.Verifier)) == 1
	if a.Identity == "" {
		return hasCopy || w.finds(a)
	}
	return hasCopy || w.isVouchedFor(a) || w.known.Identity == a.Identity
}

// is tells whether the viewer is a party of a mandate. Anybody can claim a number, so the name must fit too.
func (w *viewer) is(p directory.Party) bool {
	named := w.person.Identity == p.Identity && normalize.Name(w.person.Name) == normalize.Name(p.Name)
	return named || p.Account != "" && w.person.Is(p.Account)
}

// mandates picks from those under a number: the viewer's own, those of an organisation that the viewer manages, and
// those of which the office knows the code or both parties.
func (w *viewer) mandates(all []directory.Mandate, number string, today directory.Date) []directory.Mandate {
	manages := slices.ContainsFunc(all, func(m directory.Mandate) bool {
		return m.Giver.Identity == number && m.Power == directory.MayManage && m.InForce(today) && w.is(m.Agent)
	})
	if w.seesAll || manages {
		return all
	}

	codes := map[string]bool{}
	for _, code := range w.known.Mandates {
		codes[code] = true
	}
	return slices.DeleteFunc(all, func(m directory.Mandate) bool {
		other := m.Giver
		if other.Identity == number {
			other = m.Agent
		}
		known := codes[m.Code] || other.Identity == w.known.Identity
		return !known && !w.is(m.Giver) && !w.is(m.Agent)
	})
}

// nameless is what any office may read of an account: enough to check a passkey, and to end sessions.
func nameless(a directory.Account) directory.Account {
	keys := slices.Clone(a.Passkeys)
	for i := range keys {
		keys[i].Label = ""
	}
	return directory.Account{
		ID: a.ID, Login: string(a.ID), Kind: a.Kind, Version: a.Version, Since: a.Since, Disabled: a.Disabled,
		Merged: a.Merged, Former: a.Former, Passkeys: keys,
		Proofs: directory.Proofs{AccessWait: a.Proofs.AccessWait}, Masked: &directory.Mask{Changed: a.Version},
	}
}

package apikey

import (
	"slices"

	"motcua/directory"
	"motcua/node/store"
)

// noStep matches no step of any route. A grant for it shows a field's dossiers and allows no act.
const noStep = "-"

// Actor is the account under which a program acts.
func (ks *Keys) Actor(k Key) directory.Account {
	a := directory.Account{ID: directory.AccountID("program:" + k.ID), Kind: Kind, Name: k.Name}
	a.Disabled = !k.InForce(ks.Today())
	grant := directory.Grant{Office: k.Office, Fields: k.Fields}
	for _, grant.Role = range k.Roles {
		a.Grants = append(a.Grants, grant)
	}
	if len(k.Roles) == 0 {
		grant.Role, grant.Steps = directory.Specialist, []string{noStep}
		a.Grants = append(a.Grants, grant)
	}
	for _, g := range ks.mandated(k) {
		a.Acting = append(a.Acting, directory.Delegation{
			ID: string(a.ID), From: k.Mandate.By.Account, To: a.ID, Grant: g, Decision: k.Mandate.Decision,
		})
	}
	return a
}

// Reader is the account under which a program looks. Its name tells the applicant the purpose too.
func (ks *Keys) Reader(k Key) directory.Account {
	a := ks.Actor(k)
	a.Name += " – " + k.Purpose
	return a
}

// LimitTo is an actor who may do one piece of work at most.
func LimitTo(a directory.Account, w directory.Work, on directory.Date) directory.Account {
	limit := func(g *directory.Grant) {
		step := noStep
		if g.Allows(w, on) {
			step = w.Procedure + "/" + w.Step
		}
		g.Steps = []string{step}
	}
	a.Grants, a.Acting = slices.Clone(a.Grants), slices.Clone(a.Acting)
	for i := range a.Grants {
		limit(&a.Grants[i])
	}
	for i := range a.Acting {
		limit(&a.Acting[i].Grant)
	}
	return a
}

// Decides tells whether the key has a mandate of somebody who may decide today.
func (ks *Keys) Decides(k Key) bool { return len(ks.mandated(k)) > 0 }

// MayMandate tells whether an account is a signatory, of its own, in a field of the key.
func (ks *Keys) MayMandate(a directory.Account, k Key) bool { return len(ks.signingGrants(a, k)) > 0 }

// mandated are the grants that a key has by its mandate; none where the signatory's account cannot be read.
func (ks *Keys) mandated(k Key) []directory.Grant {
	if k.Mandate == nil {
		return nil
	}
	var signatory directory.Account
	err := ks.Store.View(func(t *store.Tx) (err error) {
		signatory, _, err = t.Accounts().ByID(k.Mandate.By.Account)
		return err
	})
	if err != nil {
		ks.Log.Error("a key acts without its mandate: the signatory's account cannot be read", "err", err)
		return nil
	}

	if ks.Rights.Barred(signatory) {
		return nil
	}
	return ks.signingGrants(signatory, k)
}

// signingGrants are an account's own grants as a signatory here today, cut down to the fields of a key.
func (ks *Keys) signingGrants(a directory.Account, k Key) (out []directory.Grant) {
	for _, g := range a.Grants {
		if a.Disabled || g.Office != k.Office || g.Role != directory.Signatory || !g.Valid.Contains(ks.Today()) {
			continue
		}
		shared := slices.DeleteFunc(slices.Clone(g.Fields), func(f string) bool { return !k.Covers(f) })
		switch {
		case len(g.Fields) == 0:
			g.Fields = k.Fields
		case len(shared) == 0:
			continue
		default:
			g.Fields = shared
		}
		out = append(out, g)
	}
	return out
}

package account

import (
	"cmp"
	"context"
	"crypto/rand"
	"slices"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/normalize"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Proofs finds people by their numbers, and has the directory note what they have proved here.
type Proofs struct{ Accounts *Accounts }

// Shown is a number and a name that somebody has proved, and how.
type Shown struct {
	Way            directory.Way
	Identity, Name string
}

// Fits tells whether an account can be this person's. A number or a name may have been mistyped, but not both.
func (s Shown) Fits(a directory.Account) bool {
	return a.Kind == directory.KindOf(s.Identity) && (a.Identity == s.Identity || !a.Proved() && s.Names(a))
}

// Names tells whether an account bears this person's name, but for capitals, marks and blanks.
func (s Shown) Names(a directory.Account) bool {
	return normalize.Name(a.Name) == normalize.Name(s.Name)
}

// nearNumber tells whether an account has no number, or this person's but for two digits. Many people share a name.
func (s Shown) nearNumber(a directory.Account) bool {
	if len(a.Identity) != len(s.Identity) {
		return a.Identity == ""
	}
	wrong := 0
	for i := range len(s.Identity) {
		if a.Identity[i] != s.Identity[i] {
			wrong++
		}
	}
	return wrong <= 2
}

// ErrOtherPerson says that an account is not of the person who was shown. Its code is Denied.
var ErrOtherPerson = directory.Errorf("prove identity", directory.Denied, "the account is another person's")

var errNoProofs = directory.Errorf("prove identity", directory.NoLeader, "the directory keeps no proofs yet")

// ask puts a question about proofs to the directory.
func (pf *Proofs) ask(ctx context.Context, question func(context.Context, ProofKeeper) error) error {
	if pf.Accounts.Servers.Proofs == nil {
		return errNoProofs
	}
	return question(ctx, pf.Accounts.Servers.Proofs)
}

func (pf *Proofs) change(ctx context.Context, actor directory.Account, cmd command.Asked) error {
	return pf.ask(ctx, func(ctx context.Context, k ProofKeeper) error {
		return pf.Accounts.change(ctx, actor, func(ctx context.Context, by client.By) ([]directory.Account, error) {
			return k.Change(ctx, by, cmd)
		})
	})
}

func (pf *Proofs) find(ctx context.Context, name string) (all []directory.Account, _ error) {
	err := pf.ask(ctx, func(ctx context.Context, k ProofKeeper) error {
		return pf.Accounts.Reach.Consult(ctx, func(ctx context.Context) (err error) {
			all, err = k.Find(ctx, directory.NormalLogin(name))
			return err
		})
	})
	return all, err
}

// Holder returns the account that has or claims an identity number, the zero account if none does. Whoever has signed
// in here with a proved number is found also while the directory is out of reach.
func (pf *Proofs) Holder(ctx context.Context, identity string) (a directory.Account, err error) {
	var all []directory.Account
	err = pf.Accounts.Store.View(func(t *store.Tx) (err error) { all, _, err = copiesByAlias(t, identity); return err })
	if err != nil {
		return a, err
	}
	for _, held := range all {
		if a, err := pf.Current(ctx, held.ID); err == nil && a.Proved() && a.Identity == identity && a.Merged == "" {
			return a, nil
		}
	}
	all, err = pf.find(ctx, identity)
	i := slices.IndexFunc(all, func(a directory.Account) bool { return a.Identity == identity })
	if i < 0 {
		return a, err
	}
	if held, err := pf.Accounts.Rights.accountHere(all[i].ID); err == nil {
		all[i] = withKnownContacts(all[i], held)
	}
	return all[i], pf.Accounts.keepRead(ctx, all[i])
}

// Current returns an account as the directory has it, or this node's copy while the directory is out of reach.
func (pf *Proofs) Current(ctx context.Context, id directory.AccountID) (a directory.Account, err error) {
	ac := pf.Accounts
	err = ac.Reach.Consult(ctx, func(ctx context.Context) (err error) { a, err = ac.fetchAccount(ctx, id); return err })
	if held, errHeld := ac.Rights.accountHere(id); errHeld == nil && (err == nil || env.OutOfReach(err)) {
		return held, nil
	}
	return a, err
}

// Officer returns the one member of this office's staff with an identity number. Otherwise the error is ErrNoRole.
func (pf *Proofs) Officer(identity string) (directory.Account, error) {
	all, err := pf.Accounts.Rights.staffByAlias(identity)
	if err == nil && (len(all) != 1 || all[0].Identity != identity) {
		err = ErrNoRole
	}
	if err != nil {
		return directory.Account{}, err
	}
	return pf.Accounts.admitted(all[0], true, nil)
}

// AtDesk returns the account of a card's number to a desk officer, or that of a login where one is given. It is the
// zero account if there is none.
func (pf *Proofs) AtDesk(
	ctx context.Context, officer directory.Account, identity, login string,
) (a directory.Account, err error) {
	if !slices.Contains(pf.Accounts.Roles(officer), directory.DeskOfficer) {
		return a, directory.Errorf("find account", directory.Denied, "only a desk officer may")
	}
	if login == "" {
		return pf.Holder(ctx, identity)
	}
	all, err := pf.find(ctx, login)
	if len(all) > 0 && all[0].Login == login {
		a = all[0]
	}
	return a, err
}

func (s Shown) command(id directory.AccountID) *command.ProveIdentity {
	return &command.ProveIdentity{ID: id, Way: s.Way, Identity: s.Identity, Name: s.Name}
}

// Prove gives an account what was shown, and returns it as it then stands. The actor is a desk officer or the owner.
func (pf *Proofs) Prove(ctx context.Context, actor, a directory.Account, s Shown) (directory.Account, error) {
	if !s.Fits(a) {
		return a, ErrOtherPerson
	}
	if err := pf.change(ctx, actor, s.command(a.ID)); err != nil {
		return a, err
	}
	return pf.Accounts.Rights.accountHere(a.ID)
}

// HandOver is Prove at a desk for somebody without the password. From then on only the code opens the account.
func (pf *Proofs) HandOver(ctx context.Context, officer, a directory.Account, s Shown) (r ResetCode, err error) {
	if !s.Fits(a) || !s.Names(a) || !s.nearNumber(a) { // it holds the dossiers of whoever has used it
		return r, ErrOtherPerson
	}
	r, cmd := newResetCode(pf.Accounts.Now()), s.command(a.ID)
	cmd.Reset, cmd.Expires = directory.ResetHash(r.Code), r.Until.Unix()
	if err = pf.change(ctx, officer, cmd); err == nil {
		r.For, err = pf.Accounts.Rights.accountHere(a.ID)
	}
	return r, err
}

// Open makes an account in the name that was shown. It has no number until Prove or HandOver gives it one. Without a
// password it gets one that nobody knows.
func (pf *Proofs) Open(ctx context.Context, s Shown, to Contact, password string) (directory.Account, error) {
	ac := pf.Accounts
	a, err := ac.newAccount(ctx, Registration{
		Kind: directory.KindOf(s.Identity), Login: MadeUpLogin(rand.Text()), Password: cmp.Or(password, rand.Text()),
		Name: s.Name, Phone: to.Phone, Email: to.Email, Address: to.Address,
	})
	if err != nil {
		return a, err
	}
	return pf.keepAnswer(ctx, func(ctx context.Context, _ ProofKeeper) (directory.Account, error) {
		return ac.Servers.Logins.Register(ctx, a)
	})
}

// Recover sets the password of somebody who has shown a confirmed contact or the proved number. All sessions and
// passkeys of the account end.
func (pf *Proofs) Recover(
	ctx context.Context, id directory.AccountID, way directory.Way, shown, password string,
) (directory.Account, error) {
	owner, _ := pf.Current(ctx, id) // if the directory is unreachable, the change below says so
	verifier, err := pf.Accounts.newVerifier(ctx, owner, password)
	if err != nil {
		return directory.Account{}, err
	}
	return pf.keepAnswer(ctx, func(ctx context.Context, k ProofKeeper) (directory.Account, error) {
		return k.Recover(ctx, command.Recover{ID: id, Way: way, Shown: shown, Verifier: verifier})
	})
}

// keepAnswer asks for a change that nobody is signed in for, and keeps the account that is answered.
func (pf *Proofs) keepAnswer(
	ctx context.Context, change func(context.Context, ProofKeeper) (directory.Account, error),
) (a directory.Account, err error) {
	err = pf.ask(ctx, func(ctx context.Context, k ProofKeeper) error {
		return pf.Accounts.Reach.Insist(ctx, changeTime, func(ctx context.Context) (err error) {
			a, err = change(ctx, k)
			return err
		})
	})
	if err != nil {
		return a, err
	}
	return a, pf.Accounts.storeCopy(ctx, a)
}

// AddPasskey adds a passkey to somebody's own account.
func (pf *Proofs) AddPasskey(ctx context.Context, a directory.Account, key directory.Factor) error {
	key.ID, key.Label = newID(), env.Visible(key.Label)
	return pf.change(ctx, a, &command.ChangeAccess{ID: a.ID, Add: &key})
}

// RemovePasskey removes one.
func (pf *Proofs) RemovePasskey(ctx context.Context, a directory.Account, key string) error {
	return pf.change(ctx, a, &command.ChangeAccess{ID: a.ID, Remove: key})
}

// seenCards are the proofs of this office's desk that the directory has not heard of, by identity number.
const seenCards = store.Book[command.ProveIdentity]("people/seen")

// SawCard is Prove for an account whose number and name are the card's. With the line cut the proof waits.
func (pf *Proofs) SawCard(ctx context.Context, officer, a directory.Account) error {
	cmd := Shown{directory.ByDesk, a.Identity, a.Name}.command(a.ID)
	cmd.By.Actor.Account, cmd.Seen = officer.ID, pf.Accounts.Now().Unix()
	err := lifecycle.Put(ctx, pf.Accounts.Store, seenCards, a.Identity, *cmd)
	if err == nil && pf.Accounts.Reach.IsQuick() && !pf.Accounts.Reach.IsSilent(env.TheDirectory) {
		soon, cancel := context.WithTimeout(ctx, env.AskTime)
		defer cancel()
		pf.Report(soon)
	}
	return err
}

// Report tells the directory of the cards that were seen. What does not reach it waits for the next call.
func (pf *Proofs) Report(ctx context.Context) {
	if err := pf.reportAll(ctx); err != nil {
		pf.Accounts.Log.Debug("proved identities not reported yet", "err", err)
	}
}

func (pf *Proofs) reportAll(ctx context.Context) error {
	if !pf.Accounts.IsOfficersVoucher(client.VoucherIn(ctx)) {
		return nil // the cards wait for an officer's next sign-in
	}

	all, err := lifecycle.List(pf.Accounts.Store, seenCards, "", confirmBatch)
	for i := 0; i < len(all) && err == nil; i++ {
		err = pf.report(ctx, all[i])
	}
	return err
}

func (pf *Proofs) report(ctx context.Context, seen command.ProveIdentity) error {
	ac := pf.Accounts
	err := pf.change(ctx, directory.Account{ID: seen.By.Actor.Account}, new(seen))
	switch {
	case env.OutOfReach(err):
		return err
	case directory.CodeOf(err) == directory.NotFound && !ac.Conflicted(ctx, seen.ID):
		return nil // the account itself still waits for the directory
	case err != nil:
		ac.Log.Warn("proof of identity refused", "account", seen.ID, "code", directory.CodeOf(err))
	}
	// A crash before this commit has it reported again, which adds only a line to the account's history.
	return ac.Store.Update(ctx, func(t *store.Tx) error {
		if now, _, err := seenCards.Get(t, seen.Identity); err != nil || now != seen {
			return err
		}
		return seenCards.Delete(t, seen.Identity)
	})
}

package account

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/base/atom"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer/vouched"
	"motcua/replication/ratelimit"
)

// Accounts registers people, checks their passwords, and makes the changes that they ask for.
type Accounts struct {
	*env.Env
	Rights    *Rights
	SignIns   *SignIns
	Servers   Servers
	Passwords Passwords

	checks    checks
	current   current
	unchecked ratelimit.Limiter

	appointments atom.Pointer[appointments]
	lastRoster   atom.Pointer[client.Roster]
}

// Passwords makes and checks verifiers.
type Passwords interface {
	Hash(ctx context.Context, password string) (string, error)
	// Derive makes the verifier of a password under the parameters of another.
	Derive(ctx context.Context, params, password string) (verifier string, err error)
	// Check fails with an error only when it could not be done (too busy); a wrong password is false.
	Check(ctx context.Context, verifier, password string) (bool, error)
}

// Registration is what a person enters to get an account.
type Registration struct {
	Kind     directory.AccountKind // Citizen or Business
	Login    string
	Password string
	Name     string
	Identity string
	Phone    string
	Email    string
	Address  string
}

// Register makes an account with the directory. Out of its reach the account is provisional: it works at this office
// at once, and ConfirmProvisional has the directory confirm it. A login that is taken is a Conflict.
func (ac *Accounts) Register(ctx context.Context, in Registration) (a directory.Account, provisional bool, err error) {
	if a, err = ac.newAccount(ctx, in); err != nil {
		return a, false, err
	}
	// Silent or not, the directory is asked: an account that it has made is worth the wait.
	confirmed, err := ac.registerWithin(ctx, env.AskTime, a)
	if err == nil {
		return confirmed, false, ac.storeCopy(ctx, confirmed)
	}
	if !env.OutOfReach(err) {
		return a, false, err
	}
	err = ac.Store.Update(ctx, func(t *store.Tx) error {
		if err := cmp.Or(t.Accounts().PutProvisional(a), listAliases(t, a)); err != nil {
			return err
		}
		return t.Set(ownName(a.Login), []byte(a.ID)) // the login itself may come to be another's
	})
	if errors.Is(err, store.ErrTaken) {
		err = directory.Errorf("register", directory.Conflict, "the login is taken; choose another")
	}
	ac.Reach.Poke()
	return a, true, err
}

// registerWithin asks the directory to register an account, and returns the account as the directory has it.
func (ac *Accounts) registerWithin(
	ctx context.Context, within time.Duration, a directory.Account,
) (confirmed directory.Account, err error) {
	err = ac.Reach.Insist(ctx, within, func(ctx context.Context) (err error) {
		confirmed, err = ac.Servers.Logins.Register(ctx, a)
		return err
	})
	return confirmed, err
}

func (ac *Accounts) newAccount(ctx context.Context, in Registration) (directory.Account, error) {
	var random [16]byte
	rand.Read(random[:])
	a := directory.Account{
		ID:    directory.AccountID(hex.EncodeToString(random[:])),
		Login: directory.NormalLogin(env.Visible(in.Login)), Kind: in.Kind,
		Name: env.Visible(in.Name), Identity: directory.NormalIdentity(env.Visible(in.Identity)),
		Phone:   directory.NormalPhone(env.Visible(in.Phone)),
		Email:   directory.NormalEmail(env.Visible(in.Email)),
		Address: env.Visible(in.Address), Verifier: "pending", Version: 1,
	}
	if in.Kind == directory.Staff {
		return a, directory.Errorf("register", directory.Denied, "staff accounts are made by the province")
	}
	if a.Email != "" && !directory.Mailable(a.Email) {
		return a, directory.Errorf("register", directory.Invalid, "the e-mail address has the wrong form")
	}
	if err := a.Validate(); err != nil {
		return a, directory.Errorf("register", directory.Invalid, "%v", err)
	}
	verifier, err := ac.newVerifier(ctx, a, in.Password)
	a.Verifier = verifier
	return a, err
}

// ConfirmProvisional has the directory take the accounts that were registered out of its reach.
func (ac *Accounts) ConfirmProvisional(ctx context.Context) error {
	list, err := lifecycle.View(ac.Store, func(t *store.Tx) ([]directory.Account, error) {
		return t.Accounts().Provisional(confirmBatch)
	})
	if err != nil {
		return err
	}
	for _, a := range list {
		confirmed, err := ac.registerWithin(ctx, env.CallTime, a)
		if c := directory.CodeOf(err); err != nil && c != directory.Conflict && c != directory.Known &&
			c != directory.Invalid {
			return err
		}
		ac.Reach.HeardFrom(env.TheDirectory)
		err = ac.Store.Update(ctx, func(t *store.Tx) error {
			if err != nil {
				// The login was taken meanwhile: the account goes on at this office alone, until its owner chooses
				// another. It must not stand before those that come after it.
				ac.Log.Warn("provisional account not confirmed", "account", a, "code", directory.CodeOf(err))
				return t.Accounts().RefuseProvisional(a.ID)
			}
			return keep(t, confirmed)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

const confirmBatch = 100

// knownAccounts are those that this node knows a login by: its copy of the directory's, and one that was registered
// here out of the directory's reach and is not confirmed. Both stand side by side where the login turned out to be
// taken: then the password tells who it is. Either is the zero account where there is none.
type knownAccounts struct {
	copy, own directory.Account
	// copies and owns are the same for the accounts whose alias was typed.
	copies, owns []directory.Account
}

// maxLogin bounds a login that is looked up, in bytes.
const maxLogin = 256

func ownName(login string) string { return ownPrefix + login }

func (ac *Accounts) accountsHere(login string) (out knownAccounts, err error) {
	if len(login) > maxLogin {
		return out, nil
	}
	err = ac.Store.View(func(t *store.Tx) error {
		if out.copies, out.owns, err = copiesByAlias(t, login); err != nil {
			return err
		}
		a, ours, err := t.Accounts().ByLogin(login)
		switch {
		case err != nil && !errors.Is(err, store.ErrNotFound):
			return err
		case ours:
			out.own = a
			return nil
		}
		out.copy = a
		id, ok, err := t.Get(ownName(login))
		if err != nil || !ok || len(id) == 0 { // empty: its owner has chosen another login
			return err
		}
		if a, ours, err = t.Accounts().ByID(directory.AccountID(id)); err == nil && ours {
			out.own = a
		}
		return err
	})
	return out, err
}

// Conflicted tells whether an account goes on at this office alone, because the directory has refused it: its login
// was taken while the line was cut. Its owner signs in here as before, and nowhere else.
func (ac *Accounts) Conflicted(_ context.Context, id directory.AccountID) (refused bool) {
	err := ac.Store.View(func(t *store.Tx) (err error) { refused, err = t.Accounts().Refused(id); return err })
	if err != nil {
		ac.Log.Error("account not read", "account", id, "err", err)
	}
	return refused
}

// Account returns the account of a session: this node's copy, or the directory's where this node has none, as when
// somebody signed in at another node. A copy is looked up again from time to time, by Accounts.Run, so that an account
// which was disabled does not go on here for ever.
func (ac *Accounts) Account(ctx context.Context, id directory.AccountID) (directory.Account, error) {
	a, err := ac.Rights.accountHere(id)
	if err == nil && a.Kind != directory.Staff {
		ac.checks.want(id, ac.Now(), checkEvery)
	}
	mayLearnName := isNameless(a) && (client.KnownIn(ctx) != nil || client.VoucherIn(ctx) != "")
	if !mayLearnName && !errors.Is(err, store.ErrNotFound) {
		return a.SeenAt(ac.Code, ac.Now()), err
	}
	err = ac.Reach.Consult(ctx, func(ctx context.Context) (err error) { a, err = ac.fetchAccount(ctx, id); return err })
	return a.SeenAt(ac.Code, ac.Now()), err
}

// fetchAccount brings the copy of an account up to date. It comes without a verifier: with a version that is new here
// nobody signs in with the line cut until they have signed in once with it up, unless the store can tell that the
// password is the same.
func (ac *Accounts) fetchAccount(ctx context.Context, id directory.AccountID) (directory.Account, error) {
	if held, ok := ac.unchanged(ctx, id); ok {
		return held, nil
	}

	held, _ := ac.Rights.accountHere(id) // without a copy, this office knows only what ctx shows
	known := client.Known{Name: held.Name, Identity: held.Identity, Verifier: held.Verifier}
	a, err := ac.Servers.Logins.AccountByID(vouched.Knowing(ctx, known), id)
	if err != nil {
		return a, err
	}
	ac.Reach.HeardFrom(env.TheDirectory)
	return a, ac.keepRead(ctx, a)
}

// keepRead stores an account that came without its verifier.
func (ac *Accounts) keepRead(ctx context.Context, a directory.Account) error {
	return ac.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		next := a
		held, _, err := t.Accounts().ByID(a.ID)
		samePassword := err == nil && held.Since == a.Since && epochOf(held) == epochOf(a)
		if samePassword && !a.Erased() { // the directory raises Since with every password
			next.Verifier = held.Verifier
		}
		return keep(t, next)
	})
}

package customer

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
	"motcua/replication/job"
)

// Links puts the dossiers that counters received into the accounts of their persons.
type Links struct {
	*env.Env
	Ledger   *ledger.Ledger
	Peers    peer.Peers
	Offices  func() []replication.Name // those with a node; nil: nobody is told
	Accounts interface {
		Account(context.Context, directory.AccountID) (directory.Account, error)
	}
	Acts interface {
		Link(context.Context, ledger.Held, dossier.Act, dossier.Linked) error
	}
	Proofs interface {
		SawCard(ctx context.Context, officer, a directory.Account) error
	}
	Asker interface {
		Admit(replication.Name, directory.AccountID) bool
	}

	toAsk, toTell job.Signal
}

// ErrNoAccount says that no account is known here under this name with this identity number. It does not tell which
// of the two is wrong.
var ErrNoAccount = errors.New("no such account with this identity number is known here")

// Confirmed is what a confirmation has done at this office.
type Confirmed struct {
	Name   string // of the account
	Linked int    // dossiers of counters that are in the account
	// Left are those of the same number that are not: they bear another name, or ended at an office that has closed.
	Left int
}

// confirmation is the stored fact that a desk has seen the owner of an account with the identity card.
type confirmation struct {
	Person  digest.Digest       `cbor:"1,keyasint"` // ledger.NamedKey
	Account directory.AccountID `cbor:"2,keyasint"`
	Office  string              `cbor:"4,keyasint"`
	Officer directory.AccountID `cbor:"5,keyasint,omitempty"` // "" where the Office is another
	At      int64               `cbor:"6,keyasint"`           // Unix milliseconds
}

func confirmationName(person digest.Digest) string { return confirmationPrefix + person.String() }

// Confirm records that a desk officer has seen a person with the identity card, who named an account: by its [Code],
// or by its login if it has signed in at this office. A later confirmation takes the place of an earlier one.
func (lk *Links) Confirm(ctx context.Context, actor directory.Account, identity, account string) (Confirmed, error) {
	if !slices.Contains(lk.Roles(actor), directory.DeskOfficer) {
		return Confirmed{}, directory.Errorf("confirm account", directory.Denied, "only a desk officer may")
	}
	a, err := lk.named(vouched.Naming(ctx, "", identity), account)
	if err != nil {
		return Confirmed{}, err
	}
	if !belongsTo(a, ledger.NamedKey(identity, a.Name)) {
		return Confirmed{}, ErrNoAccount
	}
	if err := lk.Proofs.SawCard(ctx, actor, a); err != nil {
		return Confirmed{}, err
	}
	return lk.Adopt(ctx, actor, a)
}

// Adopt puts the dossiers of counters into an account whose number was proved here: before an officer, or by the owner
// through the national identity.
func (lk *Links) Adopt(ctx context.Context, actor, a directory.Account) (Confirmed, error) {
	person, by := ledger.NamedKey(a.Identity, a.Name), lk.System()
	if actor.Kind == directory.Staff {
		by = lk.Act(actor)
	}
	c := confirmation{person, a.ID, string(lk.Code), actor.ID, lk.Now().UnixMilli()}
	err := lk.Store.Update(ctx, func(t *store.Tx) error {
		return errors.Join(put(t, confirmationName(person), c), enqueue(t, c))
	})
	if err != nil {
		return Confirmed{}, err
	}
	lk.toTell.Send()
	// A crash here leaves some dossiers outside the account. The officer has had no answer, and confirms again.
	return lk.link(ctx, a, c.Office, by)
}

func belongsTo(a directory.Account, person digest.Digest) bool {
	return a.Kind != directory.Staff && !a.Disabled && a.Identity != "" && ledger.NamedKey(a.Identity, a.Name) == person
}

// Code is what the owner of an account shows at a desk. No login has a colon, so nobody can choose it as one.
func Code(id directory.AccountID) string { return codePrefix + string(id) }

const codePrefix = "tk:"

var codeForm = lazy.Regexp("^" + codePrefix + "[a-z0-9_.@:-]{1,64}$")

// named finds an account by what its owner says or shows.
func (lk *Links) named(ctx context.Context, name string) (a directory.Account, err error) {
	switch name = strings.ReplaceAll(directory.NormalLogin(name), " ", ""); {
	case codeForm().MatchString(name):
		a, err = lk.Accounts.Account(ctx, directory.AccountID(name[len(codePrefix):]))
		if err != nil {
			return a, errors.Join(ErrNoAccount, err)
		}
	case directory.ValidLogin(name):
		err = lk.Store.View(func(t *store.Tx) (err error) { a, _, err = t.Accounts().ByLogin(name); return err })
	}
	return a, ledger.UnlessNotFound(err)
}

// link puts this office's dossiers of a person into the account. The name must fit too: a number has no check digit,
// and a mistyped one is somebody else's.
func (lk *Links) link(ctx context.Context, a directory.Account, seenAt string, by dossier.Act) (Confirmed, error) {
	out := Confirmed{Name: a.Name}
	all, err := lk.received(ledger.RowsOf, a.Identity)
	if err != nil {
		return out, err
	}
	for _, s := range all {
		switch who := s.Submission.Applicant; {
		case who.Account == a.ID:
		case !SameName(who.Name, a.Name) || !s.Holds(string(lk.Code)) && !s.Ended(): // an ended one may be inherited
			out.Left++
			continue
		default:
			h, err := lk.Ledger.LoadOpen("link", s.Chain)
			if err == nil {
				err = lk.Acts.Link(ctx, h, by, dossier.Linked{Account: a.ID, SeenAt: seenAt})
			}
			if err != nil {
				return out, err
			}
		}
		out.Linked++
	}
	return out, nil
}

// received lists the dossiers of a person that came over a counter and that this office answers for.
func (lk *Links) received(
	find func(*store.Tx, string, int) ([]store.Row, error), person string,
) (out []dossier.State, err error) {
	err = lk.Store.View(func(t *store.Tx) error {
		rows, err := find(t, person, maxRows)
		for _, r := range rows {
			_, s, errRead := ledger.ReadChain(t, r.Chain)
			err = errors.Join(err, ledger.UnlessGone(errRead))
			if errRead == nil && s.Submission.Intake != nil && lk.Ledger.AnswersFor(r) {
				out = append(out, s)
			}
		}
		return err
	})
	return out, err
}

// AccountOf is the confirmed account of somebody for whom a counter receives a dossier, "" for none.
func (lk *Links) AccountOf(who dossier.Applicant) (id directory.AccountID, err error) {
	err = lk.Store.View(func(t *store.Tx) error {
		c, err := get[confirmation](t, confirmationName(keyOf(who)))
		id = c.Account
		return ledger.UnlessDamaged(err)
	})
	return id, err
}

func keyOf(who dossier.Applicant) digest.Digest { return ledger.NamedKey(who.Identity, who.Name) }

// get reads a setting of the store; one that is not there is zero.
func get[T any](t *store.Tx, name string) (v T, _ error) {
	b, ok, err := t.Get(name)
	if err == nil && ok {
		err = cbor.UnmarshalKept(b, &v)
	}
	return v, err
}

func put(t *store.Tx, name string, v any) error {
	b, err := cbor.Marshal(v)
	if err != nil {
		return err
	}
	return t.Set(name, b)
}

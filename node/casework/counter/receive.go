package counter

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Reception makes dossiers of visits.
type Reception struct {
	*env.Env
	Ledger *ledger.Ledger
	Books  Books
	Acts   interface {
		Admit(ctx context.Context, b *ledger.Batch, by dossier.Act, sub signed.Record, name digest.Digest) error
		Add(context.Context, *ledger.Batch, dossier.Event) error
		SendOn(context.Context, *ledger.Batch, dossier.Act) error
		Asking(ledger.Held, dossier.Act, []dossier.Want, string, directory.Date) (dossier.Event, error)
	}
	Batches interface {
		Do(ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, token string,
			decide func(*ledger.Batch, dossier.Act) error) error
	}
	Drafts interface {
		InCharge(directory.Procedure, directory.OfficeCode) bool
	}
	Links interface {
		Expect(*store.Tx, dossier.Applicant) error
		Wake()
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
	}
	Rights interface {
		ActOn(directory.Account, ...directory.Work) dossier.Act
		NameWhoMay(error, action.Kind, ...directory.Work) error
		RequireSight(op string, a directory.Account, procedure string, version uint32) error
	}
	Till interface{ Drawer() *payment.Drawer }
}

// MaxVisits bounds the people of one form.
const MaxVisits = 20

const op = "receive at the counter"

// Fault says which of several visits was refused.
type Fault struct {
	Visit int // from 0
	Err   error
}

func (f *Fault) Error() string { return fmt.Sprintf("person %d: %v", f.Visit+1, f.Err) }
func (f *Fault) Unwrap() error { return f.Err }

// Receive is [Reception.ReceiveAll] for one visit.
func (r *Reception) Receive(
	ctx context.Context, actor directory.Account, v Visit, token string,
) (dossier.State, error) {
	all, err := r.ReceiveAll(ctx, actor, []Visit{v}, token)
	if err != nil {
		return dossier.State{}, err
	}
	return all[0], nil
}

// ReceiveAll receives all visits or none, and returns their dossiers. What the officer can mend is a *[dossier.Rule]
// inside a *[Fault].
//
// The same token with the same visits has no second effect. With other visits it is refused by [dossier.RuleSent]:
// else the next person would be given the receipt of the one before.
func (r *Reception) ReceiveAll(
	ctx context.Context, actor directory.Account, visits []Visit, token string,
) ([]dossier.State, error) {
	if err := r.RequireStaff(op, actor); err != nil {
		return nil, err
	}
	if len(visits) == 0 || len(visits) > MaxVisits {
		return nil, directory.Errorf(op, directory.Invalid, "%d people at once; give 1 to %d", len(visits), MaxVisits)
	}
	said, err := fingerprint(visits)
	if err != nil {
		return nil, err
	}
	token = formToken(actor, cmp.Or(token, rand.Text()))
	answer, err := r.Ledger.OnlyOnce(token, func() (string, error) { return r.commit(ctx, actor, visits, token, said) })
	if err != nil {
		return nil, err
	}
	chains, same := strings.CutPrefix(answer, said)
	if !same {
		return nil, refusal(dossier.RuleSent,
			"Trang này đã dùng để tiếp nhận một hồ sơ khác. Nội dung vừa nhập chưa được lưu: kiểm tra rồi gửi lại.",
			"This page has received another dossier already. What you typed is not stored: check it and send it again.")
	}
	return r.states(strings.Fields(chains))
}

func formToken(actor directory.Account, token string) string {
	return ledger.ActToken("counter", string(actor.ID)+"/"+token)
}

// Used tells whether something was received with a token.
func (r *Reception) Used(actor directory.Account, token string) (bool, error) {
	_, used, err := r.Ledger.AnswerTo(formToken(actor, token))
	return used, err
}

// fingerprint names what was typed. It leaves out what the office adds, which the first sending may have changed.
func fingerprint(visits []Visit) (string, error) {
	typed := make([]Visit, len(visits))
	for i, v := range visits {
		v.Applicant.Account, v.Papers, v.Reused = "", nil, nil
		typed[i] = v
	}
	b, err := json.Marshal(typed)
	return digest.Of(b).String(), err
}

// commit answers with the fingerprint and the ids of the chains.
func (r *Reception) commit(
	ctx context.Context, actor directory.Account, visits []Visit, token, said string,
) (string, error) {
	filings := make([]*filing, len(visits))
	for i, v := range visits { // all are checked before the first takes a code
		var err error
		if filings[i], err = r.check(actor, v, digest.Of(fmt.Append(nil, r.Code, " ", token, " ", i))); err != nil {
			return "", &Fault{i, err}
		}
	}
	for i, f := range filings { // this may wait for the directory, and so comes before the drawer is held
		if err := r.begin(ctx, f); err != nil {
			return "", &Fault{i, err}
		}
	}
	all := ledger.Change{Token: token, Answer: said}
	var pen Pen
	if slices.ContainsFunc(filings, (*filing).certifies) { // always before the drawer, so that no two wait for each other
		var err error
		if pen, err = r.Books.Pen(ctx, actor); err != nil {
			return "", err
		}
		defer pen.Close()
		all.Also(pen.Write)
	}
	drawer := r.Till.Drawer()
	defer drawer.Close()
	for i, f := range filings {
		if err := r.finish(ctx, actor, f, drawer, pen); err != nil {
			return "", &Fault{i, err}
		}
		if f.wrong != nil {
			all = ledBy(f.wrong.Change, all)
		}
		all.Beside(f.batch.Change)
		all.Also(func(t *store.Tx) error { return r.Links.Expect(t, f.Applicant) })
		all.Answer += " " + f.batch.State.Chain.String()
	}
	all.Also(drawer.Write)
	defer r.Links.Wake()
	return r.Post.Commit(ctx, all)
}

func (r *Reception) states(chains []string) ([]dossier.State, error) {
	out := make([]dossier.State, len(chains))
	for i, text := range chains {
		id, err := digest.Parse(text)
		if err != nil {
			return nil, err
		}
		if _, out[i], err = r.Ledger.ChainHere(id); err != nil {
			return nil, err
		}
	}
	return out, nil
}

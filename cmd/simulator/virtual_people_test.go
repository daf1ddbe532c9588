package simulator_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// answersTo are forms as people fill them in.
var answersTo = map[string]url.Values{
	funeral: {"deceased_name": {"Trần Văn Cũ"}, "deceased_on": {"2026-11-20"}, "deceased_group": {"monthly"},
		"relation": {"child"}, "declaration": {"on"}},
	worship: {"martyr_name": {"Trần Văn Dũng"}, "certificate_number": {"TQ-123"}, "home_village": {"Diên An"},
		"relation": {"child"}, "declaration": {"on"}},
}

// paperFor is what people attach.
var paperFor = map[string]string{funeral: "death_record", worship: "authority"}

// paper is a scan of some 90 KB, so that a parcel has more than one chunk.
func paper(words string) []byte {
	return append([]byte("%PDF-1.7\n1 0 obj\n<<>>\nendobj\n"), bytes.Repeat([]byte(words+"\n"), 90_000/len(words))...)
}

func (w *world) node(code directory.OfficeCode) *office.Office {
	return w.machines[string(code)].node.Office()
}

// verified are the proofs of somebody whose card a desk has seen.
var verified = directory.Proofs{Identity: directory.ByDesk}

// citizen is a verified account, signed in at a portal.
func (w *world) citizen(i int, portal directory.OfficeCode) (env.Citizen, error) {
	c := env.Citizen{Account: w.citizens[i], SignedInAt: portal}
	c.Proofs = verified
	return c, nil
}

// voucher is the directory's for a session. The test signs it, because nobody has a password.
func (w *world) voucher(a directory.Account, s session.Session) string {
	v := directory.Voucher{
		Account: a.ID, Office: s.Office, Nonce: s.Nonce, Issued: s.Issued, Since: a.Since,
		Expires: time.Now().Add(directory.VoucherLife).Unix(), Local: a.Kind == directory.Staff,
		Person: directory.PersonOf(a), Server: w.machines[servers[0]].name,
	}
	if a.Kind == directory.Staff {
		v.Person = client.OfficerOf(s.Office)
	}
	text, err := v.Sign(w.ids[v.Server])
	w.fatal(err)
	return text
}

// signedIn is the context of a citizen's request.
func (w *world) signedIn(c env.Citizen) context.Context {
	s := session.Session{Office: c.SignedInAt, Issued: time.Now().Unix()}
	return client.WithVoucher(w.t.Context(), w.voucher(c.Account, s))
}

// submit hands in at a portal, as a citizen does page by page, and twice at the end, as impatient people do.
func (w *world) submit(
	ctx context.Context, i int, portal, to directory.OfficeCode, procedure string,
) (alias string, err error) {
	o := w.node(portal)
	c, err := w.citizen(i, portal)
	if err != nil {
		return "", err
	}
	id, err := o.Drafts.Start(ctx, c, procedure, to)
	if err != nil {
		return "", err
	}
	problems, err := o.Drafts.SaveAnswers(ctx, c, id, answersTo[procedure])
	if err != nil || len(problems) > 0 {
		return "", fmt.Errorf("answers: %v %w", problems, err)
	}
	u := blob.Upload{Name: "giấy tờ.pdf", Body: bytes.NewReader(paper("giấy tờ " + id))}
	if err := o.Drafts.Attach(ctx, c, id, paperFor[procedure], u); err != nil {
		return "", err
	}
	return w.handIn(ctx, c, id, to)
}

// handIn sends the last page of a draft.
func (w *world) handIn(ctx context.Context, c env.Citizen, id string, to directory.OfficeCode) (string, error) {
	o := w.node(c.SignedInAt)
	alias, err := o.Drafts.Submit(ctx, c, id, "vi")
	if err != nil {
		w.unanswered = append(w.unanswered, func() error {
			_, err := w.handIn(ctx, c, id, to)
			return err
		})
		return "", err
	}
	w.said.Handed = append(w.said.Handed, invariants.Handed{
		Alias: alias, Digits: c.Phone[len(c.Phone)-4:], Citizen: c.ID, Portal: c.SignedInAt, Office: to,
	})
	if again, err := o.Drafts.Submit(ctx, c, id, "vi"); err != nil || again != alias {
		return "", fmt.Errorf("handed in again: %q, the first time %q: %w", again, alias, err)
	}
	return alias, nil
}

// did notes that an officer was told that an act on a chain is done.
func (w *world) did(code directory.OfficeCode, chain digest.Digest) error {
	var h store.Head
	err := w.node(code).Store.View(func(t *store.Tx) (err error) { h, err = t.Head(chain); return err })
	w.said.Appended = append(w.said.Appended, invariants.Appended{Office: code, Chain: chain, Head: h})
	return err
}

// accept accepts a submission, with a double click.
func (w *world) accept(ctx context.Context, code directory.OfficeCode, line query.Line) error {
	o, actor := w.node(code), w.staff[code]
	given, err := o.Acts.Accept(ctx, actor, line.Code, "a/"+line.Code)
	if err != nil {
		w.unanswered = append(w.unanswered, func() error { return w.accept(ctx, code, line) })
		return err
	}
	if w.said.Accepted == nil {
		w.said.Accepted = map[string]string{}
	}
	if old := w.said.Accepted[line.Code]; old != "" && old != given {
		return fmt.Errorf("%s was accepted as %s and as %s", line.Code, old, given)
	}
	w.said.Accepted[line.Code] = given
	if again, err := o.Acts.Accept(ctx, actor, line.Code, "a/"+line.Code); err != nil || again != given {
		return fmt.Errorf("accepted again as %q, the first time as %q: %w", again, given, err)
	}
	return w.did(code, line.Chain)
}

// act does an act on a chain, with a double click.
func (w *world) act(
	code directory.OfficeCode, chain digest.Digest, do func(o *office.Office, actor directory.Account) error,
) error {
	for range 2 {
		if err := do(w.node(code), w.staff[code]); err != nil {
			return err
		}
	}
	return w.did(code, chain)
}

// deeds are what an officer can do with a dossier on the desk, by the kind of the event it makes.
func deeds(ctx context.Context, v query.Dossier) map[action.Kind]func(*office.Office, directory.Account) error {
	chain, token := v.Chain, fmt.Sprintf("%s/%d", v.Chain, len(v.History))
	return map[action.Kind]func(*office.Office, directory.Account) error{
		action.Received: func(o *office.Office, a directory.Account) error { return o.Acts.Receive(ctx, a, chain, token) },
		action.StepDone: func(o *office.Office, a directory.Account) error {
			return o.Acts.FinishStep(ctx, a, chain, "đủ giấy tờ", token)
		},
		action.Requested: func(o *office.Office, a directory.Account) error {
			return o.Acts.Forward(ctx, a, chain, "kính chuyển", token)
		},
		action.Decided: func(o *office.Office, a directory.Account) error {
			u := blob.Upload{Name: "quyết định.pdf", Body: bytes.NewReader(paper("quyết định"))}
			return o.Acts.Decide(ctx, a, chain, dossier.Approved, "", &u, token)
		},
		action.Reported: func(o *office.Office, a directory.Account) error {
			return o.Acts.Report(ctx, a, chain, "", token)
		},
		action.Returned: func(o *office.Office, a directory.Account) error {
			return o.Acts.Return(ctx, a, chain, dossier.AtDesk, token)
		},
	}
}

// handle does the one thing that a line of the desk's lists asks for, and tells what it was: 0 for nothing.
func (w *world) handle(ctx context.Context, code directory.OfficeCode, line query.Line) (action.Kind, error) {
	if line.Kind == store.RowSubmission {
		return action.Accepted, w.accept(ctx, code, line)
	}
	v, err := w.node(code).Desk.Dossier(ctx, w.staff[code], line.Chain)
	if err != nil {
		return 0, err
	}
	can := deeds(ctx, v)
	for _, a := range v.Allowed {
		if do := can[a.Kind]; do != nil && a.Why == nil {
			return a.Kind, w.act(code, line.Chain, do)
		}
	}
	return 0, nil
}

// toDo are the lines of an office's lists that somebody there can do something about.
func (w *world) toDo(ctx context.Context, code directory.OfficeCode) (out []query.Line, err error) {
	for _, b := range []ledger.Bucket{ledger.BucketNew, ledger.BucketArrived, ledger.BucketWork, ledger.BucketReturn} {
		p, err := w.node(code).Lists.List(ctx, w.staff[code], query.Filter{Bucket: b, N: 200})
		if err != nil {
			return nil, err
		}
		out = append(out, p.Lines...)
	}
	return out, nil
}

// work does everything an office's lists show. Somebody else's act in between is no mistake: the line is there again,
// or done.
func (w *world) work(ctx context.Context, code directory.OfficeCode) (done int, err error) {
	lines, err := w.toDo(ctx, code)
	for _, line := range lines {
		kind, doErr := w.handle(ctx, code, line)
		if directory.CodeOf(doErr) == directory.Conflict {
			continue
		}
		if doErr != nil {
			err = errors.Join(err, fmt.Errorf("%s, kind %d, dossier %s: %w", code, kind, line.Code, doErr))
		}
		if kind != 0 {
			done++
		}
	}
	return done, err
}

// running are the offices whose machine is on, in a fixed order.
func (w *world) running() (out []directory.OfficeCode) {
	for _, name := range slices.Sorted(maps.Keys(w.machines)) {
		if m := w.machines[name]; m.node != nil && m.on() {
			out = append(out, directory.OfficeCode(name))
		}
	}
	return out
}

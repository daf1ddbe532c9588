package office_test

import (
	"bytes"
	"errors"
	"net/url"
	"strings"
	"testing"
	"time"

	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/spool"
)

// started is a draft with its form filled in.
func started(p *officetest.Province, n *officetest.Node, c env.Citizen) string {
	p.T.Helper()
	id, err := n.Drafts.Start(p.T.Context(), c, "1.001776", xa)
	must(p.T, err)
	_, err = n.Drafts.SaveAnswers(p.T.Context(), c, id, url.Values{"reason": {"Người cao tuổi"}})
	must(p.T, err)
	return id
}

// meanwhile is a spool that lets something happen between signing and committing.
type meanwhile struct {
	office.Spool
	happens func()
}

func (m meanwhile) Pack(
	d spool.Draft, signer *signed.Key, to *encrypt.PublicKey, body []byte, files []replication.File,
) (replication.Parcel, error) {
	m.happens()
	return m.Spool.Pack(d, signer, to, body, files)
}

// TestNothingIsLostWhileHandingIn: a paper that comes while its draft is handed in is not dropped unseen.
func TestNothingIsLostWhileHandingIn(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[bien]
	c := p.Citizen("anh")
	id := started(p, n, c)
	real := n.Post.Spool
	n.Post.Spool = meanwhile{real, func() {
		n.Post.Spool = real
		must(t, n.Drafts.Attach(ctx, c, id, "form", blob.Upload{Name: "a.pdf", Body: bytes.NewReader(officetest.PDF)}))
	}}
	if _, err := n.Drafts.Submit(ctx, c, id, "vi"); directory.CodeOf(err) != directory.Conflict {
		t.Fatalf("handed in: %v", err)
	}
	if v, err := n.Drafts.View(ctx, c, id); err != nil || len(v.Papers) != 1 {
		t.Errorf("%+v %v", v.Papers, err)
	}
	alias, err := n.Drafts.Submit(ctx, c, id, "vi")
	must(t, err)
	if r, err := n.Portal.Receipt(ctx, c, alias); err != nil || len(r.Papers) != 1 {
		t.Errorf("%+v %v", r.Papers, err)
	}
	if ps := replicationtest.Waiting(t, n.Post.Outbox(), "H32.22327", 9); len(ps) != 1 {
		t.Errorf("%d parcels", len(ps))
	}
}

// TestDraftsExpire: a draft that nobody touches goes with its papers; one in use stays.
func TestDraftsExpire(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	c := p.Citizen("anh")
	old := started(p, n, c)
	must(t, n.Drafts.Attach(ctx, c, old, "form", blob.Upload{Name: "a.pdf", Body: bytes.NewReader(officetest.PDF)}))
	v, err := n.Drafts.View(ctx, c, old)
	must(t, err)
	paper := v.Papers[0].Blob
	p.Now = p.Now.Add(office.DraftLife - time.Hour)
	used := started(p, n, c)
	n.Drafts.SweepDrafts(ctx)
	if list, err := n.Drafts.List(ctx, c); err != nil || len(list) != 2 {
		t.Fatalf("before their time: %d %v", len(list), err)
	}
	p.Now = p.Now.Add(2 * time.Hour)
	n.Drafts.SweepDrafts(ctx)
	list, err := n.Drafts.List(ctx, c)
	if err != nil || len(list) != 1 || list[0].ID != used {
		t.Errorf("%+v %v", list, err)
	}
	must(t, n.Store.View(func(tx *store.Tx) error {
		held, err := tx.BlobHeld(paper)
		if held {
			t.Error("its paper is kept")
		}
		return err
	}))
}

// TestDraftsAreBounded: the papers of one account's drafts have a bound in all.
func TestDraftsAreBounded(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	c := p.Citizen("anh")
	id := started(p, n, c)
	must(t, n.Drafts.ChangeDraft(ctx, c, id, func(_ *store.Tx, d *ledger.Draft) error {
		d.Papers = []dossier.Attachment{{Name: "lớn.pdf", Size: office.MaxHeld, Requirement: "form"}}
		return nil
	}))
	other := started(p, n, c)
	if err := n.Drafts.Attach(ctx, c, other, "form", blob.Upload{Name: "a.pdf",
		Body: bytes.NewReader(officetest.PDF)}); directory.CodeOf(err) != directory.Exhausted {
		t.Errorf("over the bound: %v", err)
	}
	must(t, n.Drafts.Delete(ctx, c, id),
		n.Drafts.Attach(ctx, c, other, "form", blob.Upload{Name: "a.pdf", Body: bytes.NewReader(officetest.PDF)}))
}

func TestDrafts(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	c := p.Citizen("anh")
	if _, err := n.Drafts.Start(ctx, c, "1.001776", huyen); directory.CodeOf(err) != directory.Invalid {
		t.Errorf("for an office not in charge: %v", err)
	}
	if _, err := n.Drafts.Start(ctx, c, "9.999999", xa); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("for no procedure: %v", err)
	}
	id, err := n.Drafts.Start(ctx, c, "1.001776", xa)
	must(t, err)
	if _, err := n.Drafts.Submit(ctx, c, id, "vi"); directory.CodeOf(err) != directory.Invalid {
		t.Errorf("handed in empty: %v", err)
	}
	problems, err := n.Drafts.SaveAnswers(ctx, c, id, url.Values{"reason": {"  "}})
	if err != nil || len(problems) != 1 || problems[0].Field != "reason" {
		t.Errorf("problems: %+v %v", problems, err)
	}
	if err := n.Drafts.Attach(ctx, c, id, "form",
		blob.Upload{Name: "virus.exe", Body: strings.NewReader("MZ\x90\x00")}); !errors.Is(err, blob.ErrKind) {
		t.Errorf("a program: %v", err)
	}
	if err := n.Drafts.Attach(ctx, c, id, "form",
		blob.Upload{Name: "a.pdf", Body: bytes.NewReader(append(officetest.PDF,
			make([]byte, ledger.MaxPaper)...))}); !errors.Is(err, blob.ErrTooLarge) {
		t.Errorf("too large: %v", err)
	}
	if err := n.Drafts.Attach(ctx, c, id, "other", blob.Upload{Name: "a.pdf",
		Body: bytes.NewReader(officetest.PDF)}); directory.CodeOf(err) != directory.Invalid {
		t.Errorf("a paper nobody asked for: %v", err)
	}
	must(t, n.Drafts.Attach(ctx, c, id, "form", blob.Upload{Name: "a.pdf", Body: bytes.NewReader(officetest.PDF)}))
	p.Version = 2 // published while the citizen writes: the draft keeps its version
	v, err := n.Drafts.View(ctx, c, id)
	if err != nil || len(v.Papers) != 1 || len(v.Missing) != 0 || v.FormDone || v.Procedure.Version != 1 {
		t.Errorf("draft: %+v %v", v, err)
	}
	must(t, n.Drafts.Detach(ctx, c, id, v.Papers[0].Blob))
	if v, err = n.Drafts.View(ctx, c, id); err != nil || len(v.Papers) != 0 || len(v.Missing) != 1 {
		t.Errorf("after taking it off: %+v %v", v, err)
	}
	other := env.Citizen{ID: "other"}
	if _, err := n.Drafts.View(ctx, other, id); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("another's draft: %v", err)
	}
	must(t, n.Drafts.Delete(ctx, c, id))
	if list, err := n.Drafts.List(ctx, c); err != nil || len(list) != 0 {
		t.Errorf("drafts: %v %v", list, err)
	}
}

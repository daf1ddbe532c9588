package office_test

import (
	"bytes"
	"io"
	"net/url"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/office/officetest"
	"motcua/node/store"
)

func TestAProgramOfTheFirstReleaseRunsADossier(t *testing.T) {
	p := officetest.NewProvince(t)
	r := firstRelease{
		t: t, commune: p.Offices[xa].Office, district: p.Offices[huyen].Office, citizen: p.Citizen("anh"),
		officer: p.Officer(xa), leader: p.Officer(huyen), pdf: officetest.PDF, carry: p.Carry,
	}
	alias := r.submit()
	code, chain := r.accept(alias)
	r.supplement(chain)
	r.decide(chain)
	r.collect(code, chain)
}

// firstRelease is a program that uses only the names of release 0.1, with their types.
type firstRelease struct {
	t                 *testing.T
	commune, district *office.Office
	citizen           office.Citizen
	officer, leader   directory.Account
	pdf               []byte
	carry             func() int // delivers the parcels that wait
}

func (r firstRelease) upload(name string) office.Upload {
	return office.Upload{Name: name, Body: bytes.NewReader(r.pdf)}
}

func (r firstRelease) submit() (alias string) {
	t, ctx, o := r.t, r.t.Context(), r.commune
	id, err := o.StartDraft(ctx, r.citizen, "1.001776", o.Code)
	must(t, err)
	_, err = o.SaveAnswers(ctx, r.citizen, id, url.Values{"reason": {"Người cao tuổi"}})
	must(t, err, o.Attach(ctx, r.citizen, id, "form", r.upload("tờ khai.pdf")))
	draft, err := o.Draft(ctx, r.citizen, id)
	if err != nil || !draft.FormDone || len(draft.Papers) != 1 || draft.Papers[0].Requirement != "form" {
		t.Fatalf("draft: %+v %v", draft, err)
	}
	alias, err = o.Submit(ctx, r.citizen, id, "vi")
	must(t, err)
	return alias
}

func (r firstRelease) accept(alias string) (code string, chain digest.Digest) {
	t, ctx, o := r.t, r.t.Context(), r.commune
	waiting, err := o.Submission(ctx, r.officer, alias)
	if err != nil || !waiting.Withdrawable() || waiting.Allowed[0].Kind != dossier.KindAccepted {
		t.Fatalf("submission: %+v %v", waiting, err)
	}
	code, err = o.Accept(ctx, r.officer, alias, "accept")
	must(t, err)
	due := time.Date(2026, 12, 9, 9, 0, 0, 0, directory.Zone)
	slip, err := o.Slip(ctx, r.officer, code)
	if err != nil || slip.Alias != alias || slip.Office.Code != o.Code || slip.OfficeName.VI == "" ||
		!slip.Due.Equal(due) {
		t.Errorf("slip: %+v %v", slip, err)
	}
	receipt, err := o.Receipt(ctx, r.citizen, alias)
	if err != nil || receipt.Code != alias || receipt.DossierCode != code || !receipt.Due.Equal(due) {
		t.Errorf("receipt: %+v %v", receipt, err)
	}
	must(t, o.Store.View(func(tx *store.Tx) error {
		row, err := tx.RowByCode(code)
		chain = row.Chain
		return err
	}))
	return code, chain
}

func (r firstRelease) supplement(chain digest.Digest) {
	t, ctx, o := r.t, r.t.Context(), r.commune
	want := dossier.Want{Requirement: "form", Reason: "Thiếu chữ ký"}
	must(t, o.Ask(ctx, r.officer, chain, office.Demand{Wants: []dossier.Want{want}, Until: "2026-12-04"}, "ask"))
	letter, err := o.Letter(ctx, r.officer, chain, dossier.KindAsked)
	if err != nil || !letter.Accepted || len(letter.Wants) != 1 || directory.DateOf(letter.Until) != "2026-12-04" ||
		directory.DateOf(letter.Was) != "2026-12-09" {
		t.Errorf("letter: %+v %v", letter, err)
	}
	if _, err := o.Letter(ctx, r.officer, chain, dossier.KindExtended); directory.CodeOf(err) != directory.NotFound {
		t.Errorf("a letter that was never written: %v", err)
	}
	next := &office.Brought{Slot: office.Slot(0, want), Upload: r.upload("đã ký.pdf")}
	must(t, o.Complete(ctx, r.officer, chain, nil, func() (paper *office.Brought, _ error) {
		paper, next = next, nil
		return paper, nil
	}, "complete"))
	v, err := o.Dossier(ctx, r.officer, chain)
	if err != nil || len(v.Papers) != 2 || v.Papers[1].Requirement != "form" || v.Papers[1].Added.IsZero() ||
		v.Next.State != office.StepCurrent {
		t.Errorf("completed: %+v %v", v, err)
	}
}

func (r firstRelease) decide(chain digest.Digest) {
	t, ctx := r.t, r.t.Context()
	must(t, r.commune.FinishStep(ctx, r.officer, chain, "", "check"),
		r.commune.Forward(ctx, r.officer, chain, "", "forward"))
	r.carry()
	page, err := r.district.List(ctx, r.leader, office.Filter{Bucket: office.BucketArrived})
	if err != nil || len(page.Lines) != 1 {
		t.Fatalf("arrived: %+v %v", page, err)
	}
	child, result := page.Lines[0].Chain, r.upload("quyết định.pdf")
	must(t, r.district.Receive(ctx, r.leader, child, "receive"),
		r.district.Decide(ctx, r.leader, child, dossier.Approved, "", &result, "decide"),
		r.district.Report(ctx, r.leader, child, "", "report"))
	r.carry()
}

func (r firstRelease) collect(code string, chain digest.Digest) {
	t, ctx, o := r.t, r.t.Context(), r.commune
	must(t, o.Return(ctx, r.officer, chain, dossier.Electronic, "return"))
	v, err := o.MyDossier(ctx, r.citizen, code)
	if err != nil || v.Source != office.FromHolder || v.Withdrawable() || len(v.Results) != 1 || len(v.Looks) == 0 {
		t.Fatalf("returned: %+v %v", v, err)
	}
	if last := v.History[len(v.History)-1]; last.Kind != dossier.KindReturned || !last.At.Equal(v.Returned) {
		t.Errorf("returned at %v, but the history ends with %+v", v.Returned, last)
	}
	info, body, err := o.File(ctx, r.citizen, code, v.Results[0].Blob)
	must(t, err)
	defer body.Close()
	if got, err := io.ReadAll(body); err != nil || !bytes.Equal(got, r.pdf) || info.Name != "quyết định.pdf" {
		t.Errorf("result: %+v %v", info, err)
	}
}

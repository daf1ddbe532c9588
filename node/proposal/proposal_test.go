package proposal_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testdata/testenv"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/office/officetest"
	"motcua/node/pades"
	"motcua/node/people"
	"motcua/node/printout/printtest"
	"motcua/node/proposal"
	"motcua/node/signer"
	"motcua/node/store"
)

// TestAnEvening signs four decisions, and sixty with MOTCUA_LONG=1.
func TestAnEvening(t *testing.T) {
	c, n := newCommune(t), 4
	if testenv.Long() {
		n = 60
	}
	c.ConnectSigner()
	var all []proposal.Choice
	var seen [][]byte
	for range n {
		c.Province.Now = c.Province.Now.Add(5 * time.Minute)
		choice, file := c.read(c.proposed().Chain)
		all, seen = append(all, choice), append(seen, file)
	}
	printtest.Says(t, seen[0], "Số: 1/QĐ-UBND", "ngày 25 tháng 11", "NGUYỄN THỊ ÁNH", "Người cao tuổi", c.head.Name)
	c.Province.Cut[c.Code] = true
	_, err := c.Proposals.Sign(t.Context(), c.head, all, "wrong")
	if !errors.Is(err, signer.ErrPIN) || c.keyUses() != 2 {
		t.Fatalf("a wrong PIN: %v, with %d records for one try and its refusal", err, c.keyUses())
	}
	c.signs(1, all[0]) // and then the power fails
	c.Close()
	c.Open(c.Code)
	c.ConnectSigner()
	begun := time.Now()
	c.signs(n, all...)
	t.Logf("%d decisions in %v", n-1, time.Since(begun))
	if c.keyUses() != 2+2*n {
		t.Errorf("%d uses of keys for %d results", c.keyUses(), n)
	}
	for i, choice := range all {
		file := c.result(choice.Chain)
		found, err := pades.Check(file, pades.Trust{}, c.Now())
		if err != nil || len(found) != 2 || found[0].Verdict() == pades.Invalid || !bytes.HasPrefix(file, seen[i]) {
			t.Errorf("result %d is not what was seen with two signatures: %v", i, err)
		}
	}
}

func TestWhatHasChangedIsNotSigned(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	edited, back, undone, good, late := c.proposed(), c.proposed(), c.proposed(), c.proposed(), c.proposed()
	must(t, c.Proposals.Tick(ctx, c.head, edited), c.Proposals.Tick(ctx, c.head, late),
		c.propose(edited.Chain, func(e *proposal.Edit) { e.Text = "Cấp gấp mười." }),
		c.Proposals.SendBack(ctx, c.head, back, "Sai năm sinh", ""),
		c.Results.Undo(ctx, c.specialist, act.StepUndone, undone.Chain, "check", "Nhầm", ""),
		c.Acts.FinishStep(ctx, c.specialist, undone.Chain, "", ""))
	own := c.item(good.Chain).Choice(c.Proposals.Signatory(ctx, c.specialist))
	if out, _ := c.Proposals.Sign(ctx, c.specialist, []proposal.Choice{own}, ""); len(out.Left) != 1 {
		t.Errorf("a specialist signs: %+v", out)
	}
	outdated, _ := c.read(undone.Chain)
	c.signs(1, edited, back, undone, outdated, good)
	if it := c.item(edited.Chain); it.Ticked || !slices.Contains(it.Proposal.Doubts, proposal.SinceRead) {
		t.Errorf("the tick has outlasted a change: %+v", it.Proposal)
	}
	if row := c.item(back.Chain).Row; row.Handling.Officer != c.specialist.ID || !c.Rights.WorksOn(c.specialist, row) {
		t.Errorf("not back with its specialist: %+v", row.Handling)
	}
	c.Province.Now = c.Province.Now.Add(24 * time.Hour)
	if c.signs(0, late); !c.item(late.Chain).Ticked {
		t.Error("the tick has not outlasted the night")
	}
}

func TestALaterNoteIsNotSignedOver(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	choice := c.proposed()
	must(t, c.Proposals.Tick(ctx, c.head, choice), c.Team.Note(ctx, c.specialist, choice.Chain, "Xin khoan ký", ""))
	c.signs(0, choice)
	if it := c.item(choice.Chain); it.Ticked || !slices.Contains(it.Proposal.Doubts, proposal.NoteCame) {
		t.Errorf("the signatory is not told of the note: %+v", it.Proposal)
	}
	choice, _ = c.read(choice.Chain)
	c.signs(1, choice)
}

func TestTemplatesAndUploads(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	ts, p, first := c.Proposals.Drafts.Templates, c.Province.Procedures[0], c.proposed()
	refused(t, ts.Put(ctx, c.specialist, p, wordFile(t, "{{họ têm}}")), "unknown_field")
	refused(t, ts.Put(ctx, c.specialist, directory.Procedure{}, nil), "rule role")
	must(t, ts.Put(ctx, c.specialist, p, wordFile(t, "{{số}} {{HỌ TÊN}}: {{to khai.reason}}; {{nội dung}}")))
	_, before := c.read(first.Chain)
	printtest.Says(t, before, "Độc lập")

	chain := c.accepted()
	for want, change := range map[string]func(*proposal.Edit){
		"number_taken": func(e *proposal.Edit) { e.Number = "01 / qd-ubnd" },
		"need_reason":  func(e *proposal.Edit) { e.Outcome = dossier.Rejected },
		"need_file":    func(e *proposal.Edit) { e.Source = proposal.NoDraft },
		"other_saved":  func(e *proposal.Edit) { e.Version++ },
		"field_left":   func(e *proposal.Edit) { e.File = wordFile(t, "{{số}") },
		"malformed":    func(e *proposal.Edit) { e.File = &blob.Upload{Body: strings.NewReader("PK")} },
		"bad_draft":    func(e *proposal.Edit) { e.File = &blob.Upload{Body: strings.NewReader("%PDF-1.4")} },
	} {
		refused(t, c.propose(chain, change), want)
	}
	if c.state(chain).Done != "" {
		t.Error("a proposal that was refused has finished the check")
	}
	must(t, c.propose(chain, func(e *proposal.Edit) { e.Text, e.Typed = "{{người ký}}", "" }))
	_, seen := c.read(chain)
	printtest.Says(t, seen, "NGUYỄN THỊ ÁNH: Người cao tuổi; { {người ký}}")

	must(t, c.propose(chain, func(e *proposal.Edit) { e.File = wordFile(t, "{{số}} Cấp cho người khác") }))
	if got := c.item(chain).Proposal.Doubts; !slices.Equal(got, []proposal.Doubt{proposal.OtherPerson}) {
		t.Errorf("doubts of another's file: %v", got)
	}
	must(t, c.propose(chain, func(e *proposal.Edit) { e.File = &blob.Upload{Body: bytes.NewReader(seen)} }))
	_, err := c.Blobs.Sweep(ctx, time.Now().Add(time.Hour), func(d digest.Digest) (held bool, err error) {
		err = c.Store.View(func(t *store.Tx) error { held, err = t.BlobHeld(d); return err })
		return held, err
	})
	_, errTemplate := ts.For(ctx, p.Code)
	must(t, err, errTemplate)
	choice, _ := c.read(chain)
	if c.signs(1, choice); !bytes.Equal(c.result(chain), seen) {
		t.Error("without a key, the result is not the PDF that was seen")
	}
}

func TestMistakesAreTakenBack(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	choice := c.proposed()
	chain, due := choice.Chain, c.state(choice.Chain).Due
	undo := func(by directory.Account, k act.Kind, step string) error {
		return c.Results.Undo(ctx, by, k, chain, step, "Nhầm hồ sơ", "")
	}
	c.signs(1, choice)
	refused(t, undo(c.specialist, act.DecisionUndone, "approve"), "rule role")
	refused(t, undo(c.head, act.StepUndone, "check"), "not_last")
	must(t, undo(c.head, act.DecisionUndone, "approve"))
	refused(t, undo(c.head, act.StepUndone, "approve"), "not_last")
	s := c.state(chain)
	standing, err := c.Recalls.Ask(ctx, c.Code, s.Issues[0].Ref)
	if err != nil || standing.Amended.IsZero() || s.Outcome != 0 || s.Due != due || c.item(chain).Signable() {
		t.Errorf("the decision or its result stands: %+v %v", standing, err)
	}
	refused(t, c.Results.Correct(ctx, c.head, chain, s.Results[0].Blob, "Sửa", office.Given{}, ""), "no_result")

	must(t, c.propose(chain, func(e *proposal.Edit) { e.Outcome, e.Reason = dossier.Rejected, "Chưa đủ tuổi" }))
	choice, _ = c.read(chain)
	if c.signs(1, choice); len(c.state(chain).Results) != 2 || c.state(chain).Reason != "Chưa đủ tuổi" ||
		c.state(chain).Results[1].Name != "Thông báo không chấp thuận 01-TB-UBND.pdf" {
		t.Error("a rejection has another file than its notice, or lacks its reason")
	}
	must(t, undo(c.head, act.DecisionUndone, "approve"), undo(c.specialist, act.StepUndone, "check"))
	v, err := c.Desk.Dossier(ctx, c.head, chain)
	if err != nil || v.Status != dossier.StatusAccepted || v.Steps[0].State != "current" || len(v.Letters) != 1 {
		t.Errorf("not as it was accepted: %v %+v %+v %v", v.Status, v.Steps, v.Letters, err)
	}
}

func TestTheDeskReceivesAndReturns(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	desk := c.Province.Staff("motcua", c.Code, directory.DeskOfficer)
	must(t, c.Acts.FinishStep(ctx, desk, c.accepted(), "", "")) // a grant without steps keeps what it could do
	desk.Grants[0].Steps = people.DeskSteps()
	chain, decided := c.accepted(), c.proposed()
	refused(t, c.Acts.FinishStep(ctx, desk, chain, "", ""), "rule role")
	refused(t, c.Proposals.Drafts.Save(ctx, desk, chain, proposal.Edit{}), "rule role")
	refused(t, c.Results.Undo(ctx, desk, act.StepUndone, decided.Chain, "check", "Nhầm", ""), "rule role")
	c.signs(1, decided)
	must(t, c.Acts.Stop(ctx, desk, chain, dossier.Withdrawn, "", ""),
		c.Acts.Return(ctx, desk, decided.Chain, "desk", ""))
}

func TestAHeadSetsOnlyTheTemplatesOfTheirField(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[officetest.Commune]
	head := officetest.OnlyIn(p.Staff("ct", n.Code, directory.Signatory), directory.Signatory, "land")
	for field, want := range map[string]bool{"land": true, "civil_status": false, "": false} {
		if got := n.Proposals.Drafts.Templates.MayChange(head, directory.Procedure{Field: field}); got != want {
			t.Errorf("for %q: %t", field, got)
		}
	}
}

//go:build e2e

package results_test

import (
	"bytes"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/result/approval"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/testkit/printtest"
)

// TestAnEvening signs four decisions, and sixty with MOTCUA_LONG=1.
func TestAnEvening(t *testing.T) {
	c, n := newCommune(t), 4
	if testenv.Long() {
		n = 60
	}
	c.ConnectSigner()
	var all []approval.Choice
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

func TestTemplatesAndUploads(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	ts, p, first := c.Proposals.Drafts.Templates, c.Province.Procedures[0], c.proposed()
	refused(t, ts.Put(ctx, c.specialist, p, wordFile(t, "{{họ têm}}")), "proposal.unknown_field")
	refused(t, ts.Put(ctx, c.specialist, directory.Procedure{}, nil), "rule role")
	must(t, ts.Put(ctx, c.specialist, p, wordFile(t, "{{số}} {{HỌ TÊN}}: {{to khai.reason}}; {{nội dung}}")))
	_, before := c.read(first.Chain)
	printtest.Says(t, before, "Độc lập")

	chain := c.accepted()
	for want, change := range map[string]func(*approval.Edit){
		"proposal.number_taken": func(e *approval.Edit) { e.Number = "01 / qd-ubnd" },
		"proposal.need_reason":  func(e *approval.Edit) { e.Outcome = dossier.Rejected },
		"proposal.need_file":    func(e *approval.Edit) { e.Source = approval.NoDraft },
		"proposal.other_saved":  func(e *approval.Edit) { e.Version++ },
		"proposal.field_left":   func(e *approval.Edit) { e.File = wordFile(t, "{{số}") },
		"docx.malformed":        func(e *approval.Edit) { e.File = &blob.Upload{Body: strings.NewReader("PK")} },
		"result.bad_draft":      func(e *approval.Edit) { e.File = &blob.Upload{Body: strings.NewReader("%PDF-1.4")} },
	} {
		refused(t, c.propose(chain, change), want)
	}
	if c.state(chain).Done != "" {
		t.Error("a proposal that was refused has finished the check")
	}
	must(t, c.propose(chain, func(e *approval.Edit) { e.Text = "{{người ký}}" }))
	_, seen := c.read(chain)
	printtest.Says(t, seen, "NGUYỄN THỊ ÁNH: Người cao tuổi;", "{ {người ký}}")

	must(t, c.propose(chain, func(e *approval.Edit) { e.File = wordFile(t, "{{số}} Cấp cho người khác") }))
	if got := c.item(chain).Proposal.Doubts; !slices.Equal(got, []approval.Doubt{approval.OtherPerson}) {
		t.Errorf("doubts of another's file: %v", got)
	}
	must(t, c.propose(chain, func(e *approval.Edit) { e.File = &blob.Upload{Body: bytes.NewReader(seen)} }))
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

package results_test

import (
	"bytes"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/casework/correction"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/office"
	"motcua/node/result"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
)

const birth = "1.001193"

func (c *signingOffice) enter(chain digest.Digest) error {
	file := &blob.Upload{Name: "khai-sinh.pdf", Body: bytes.NewReader(officetest.PDF)}
	entry := dossier.Registered{Number: "9", Day: c.Today()}
	return officetest.EnterAlone(c.t.Context(), c.Office, c.head, chain, entry, file)
}

func (c *signingOffice) correct(chain digest.Digest, change func(*dossier.Applicant)) {
	e := correction.Edit{Was: c.state(chain).Details(), Now: c.state(chain).Details(), Reason: "Gõ nhầm"}
	change(&e.Now.Applicant)
	must(c.t, c.Corrections.Correct(c.t.Context(), c.head, chain, e, ""))
}

func TestARejectedBirthIsNotOwedToTheRegister(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	c.ConnectSigner()
	chain := c.received(khanhhoa.TwoTiers, birth, "")
	_, err := c.Proposals.Reject(ctx, c.head, chain, approval.Rejection{Reason: "Đã đăng ký", PIN: trustmock.PIN}, "")
	must(t, err)
	if lines, err := c.Registry.Waiting(c.head); err != nil || len(lines) > 0 {
		t.Errorf("%d wait for the register: %v", len(lines), err)
	}
	refused(t, c.enter(chain), "no result of this dossier to enter")

	notice := &result.Draft{Title: result.RefusalTitle(), Role: "Chủ tịch", Text: "Trẻ đã được đăng ký ở nơi khác."}
	given := office.Given{Draft: notice, PIN: trustmock.PIN}
	must(t, c.Results.Correct(ctx, c.head, chain, c.state(chain).Results[0].Blob, "Ghi rõ lý do", given, ""))
	c.reads("TB", "01! 02")
}

func TestAnEntryFromBeforeACorrectionIsDoubted(t *testing.T) {
	c, ctx := newCommune(t), t.Context()
	chain := c.received(khanhhoa.TwoTiers, birth, "")
	doubted := func(want bool) {
		t.Helper()
		all := warnings.Of(ctx, &c.Ledger, c.head, chain)
		if slices.ContainsFunc(all, func(w warning.Warning) bool { return w.Kind == "entry_changed" }) != want {
			t.Errorf("warnings: %v", all)
		}
	}
	must(t, c.enter(chain))
	c.correct(chain, func(who *dossier.Applicant) { who.Phone = "0905654321" })
	doubted(false)
	c.correct(chain, func(who *dossier.Applicant) { who.Name = "Trần Thị Sáo" })
	doubted(true)
	must(t, c.enter(chain))
	doubted(false)
}

func TestAnUploadFromBeforeACorrectionIsDoubted(t *testing.T) {
	c := newCommune(t)
	short := officetest.Applicant
	short.Name = "Lê A" // too short to be looked for
	chain := c.ChainOf(c.Province.Accepted(c.Province.Submit(c.Code, short)))
	upload := func(e *approval.Edit) { e.File = wordFile(t, "{{số}} {{mã hồ sơ}} {{họ tên}}") }
	doubted := func(want bool, changes ...func(*approval.Edit)) {
		t.Helper()
		must(t, c.propose(chain, changes...))
		if all := c.item(chain).Proposal.Doubts; slices.Contains(all, approval.OldFile) != want {
			t.Errorf("doubts: %v", all)
		}
	}
	doubted(false, upload)
	doubted(false)
	c.correct(chain, func(who *dossier.Applicant) { who.Name = "Lê An" })
	doubted(true)
	doubted(true)
	doubted(false, upload)
	doubted(false)
}

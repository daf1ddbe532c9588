package results_test

import (
	"context"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/evidence"
	"motcua/node/ledger"
	ot "motcua/node/office/officetest"
	"motcua/node/papers"
	"motcua/node/store"
)

// proved is what the district's proof says of a result to somebody who is offline.
func (s *story) proved(result digest.Digest) evidence.Standing {
	known := evidence.Known{Province: new(s.Chart())}
	_, r, err := s.district.Prover.ProofOf(s.T.Context(), s.root, result)
	ot.Must(s.T, err)
	e := ot.MustOf(evidence.Read(ot.ReadAll(s.T, r)))
	for _, f := range ot.MustOf(e.Check(known)).Files {
		if f.Ref != "" {
			return f.Standing
		}
	}
	s.T.Fatal("the proof has no result")
	return evidence.Standing{}
}

func TestARecallWithoutItsEventCountsEverywhere(t *testing.T) {
	s, ctx := begin(t), t.Context()
	id, file := s.reported()
	s.Carry()
	commune := s.Offices[ot.Commune]
	recalled := func(want bool) {
		t.Helper()
		tree := ot.MustOf(commune.Ledger.ReadTree("test", s.root))
		for where, got := range map[string]bool{
			"desk":     !ot.MustOf(s.district.Desk.Dossier(ctx, s.leader, s.kid)).Results[0].Amended.IsZero(),
			"portal":   !ot.MustOf(commune.Portal.MyDossier(ctx, s.citizen, s.code)).Results[0].Amended.IsZero(),
			"reuse":    papers.VoidResults([]ledger.Tree{tree})[digest.Of(file)],
			"hand-out": ot.Forbidden(ledger.CheckReturn(&commune.Ledger, s.root), dossier.RuleAllRecalled),
			"proof":    !s.proved(id).Amended.IsZero(),
			"evidence": s.proved(digest.Digest{}).AsOf.IsZero(),
		} {
			if got != want {
				t.Errorf("%s: recalled = %v, want %v", where, got, want)
			}
		}
	}
	strangers := store.Recall{Ref: s.checked(ot.Commune, file).Ref, Office: string(ot.Island), At: 1}
	ot.Must(t, commune.Store.Update(ctx, func(t *store.Tx) error { return store.RecallsOf(t).Put(strangers) }))
	recalled(false)
	rollBack := s.district.DiskImage()
	ot.Must(t, s.district.Results.Recall(ctx, s.leader, s.kid, id, "Sai thẩm quyền", "x"))
	s.Report()
	rollBack()
	if got := s.proved(id); !got.AsOf.IsZero() {
		t.Errorf("before the recall is back, a proof says %+v", got)
	}
	s.Report()
	s.checked(ot.Commune, file) // fetches the district's list
	recalled(true)
	if given := ot.MustOf(s.district.Desk.Dossier(ctx, s.leader, s.kid)).Given; !given[0].Amended.IsZero() {
		t.Error("the form of a recall does not offer the result")
	}
	ot.Must(t, s.district.Results.Recall(ctx, s.leader, s.kid, id, "Sai thẩm quyền", "again"))
	if s.proved(digest.Digest{}).Amended.IsZero() {
		t.Error("the evidence lacks the repeated recall")
	}
}

func TestACheckAsksAFormerSuccessor(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	_, _, h := p.Returned()
	part := h.State.Children[0].ID
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.District: ot.Successor})
	p.HandOver(ot.District, ot.Successor)
	p.Carry()
	p.Reopen(ot.District, p.Now)
	heir := p.Offices[ot.Successor]
	given := ot.MustOf(heir.Ledger.Load("test", part)).State.Issues[0]
	check := func() evidence.Standing {
		return ot.MustOf(p.Offices[ot.Island].Recalls.Ask(ctx, ot.District, given.Ref))
	}
	if got := check(); !got.Amended.IsZero() || got.AsOf.IsZero() {
		t.Errorf("before the recall: %+v", got)
	}
	ot.Must(t, heir.Results.Recall(ctx, p.Officer(ot.Successor), part, given.Files[0].Blob, "Cấp nhầm", "r"))
	if check().Amended.IsZero() {
		t.Error("the check does not know the recall before the reopened office does")
	}
}

// olderServers know no deposits.
type olderServers struct{}

func (olderServers) Change(context.Context, directory.DepositChange) error {
	return directory.Errorf("answer", directory.Newer, "upgrade this server")
}

func (s olderServers) List(ctx context.Context, _ directory.DepositQuery) (directory.DepositPage, error) {
	return directory.DepositPage{}, s.Change(ctx, directory.DepositChange{})
}

func TestDepositsWaitForOlderServersAndHoldUpNothing(t *testing.T) {
	s, ctx := begin(t), t.Context()
	id, file := s.reported()
	ot.Must(t, s.district.Results.Recall(ctx, s.leader, s.kid, id, "Sai thẩm quyền", "x"))
	s.district.DiskImage()()
	deposits := s.district.Auditor.Deposits
	upgraded := deposits.Servers
	deposits.Servers = olderServers{}
	ot.Must(t, s.district.ReportTracks(ctx))
	if err := deposits.Sync(ctx); directory.CodeOf(err) != directory.Newer {
		t.Errorf("the job says %v, want it to ask for the upgrade", err)
	}
	if got := s.checked(ot.Island, file); got.Amended.IsZero() || !got.AsOf.Equal(s.Now) {
		t.Errorf("a check says %+v, want it recalled and up to date", got.Standing)
	}
	deposited := func() bool { return strings.Contains(s.Persons.Dump(), "deposited/") }
	if deposited() {
		t.Fatal("deposited before the upgrade")
	}
	deposits.Servers = upgraded
	ot.Must(t, deposits.Sync(ctx))
	if !deposited() {
		t.Error("not deposited after the upgrade")
	}
}

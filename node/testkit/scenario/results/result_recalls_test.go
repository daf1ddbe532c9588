package results_test

import (
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/messaging"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/status"
	"motcua/node/result/delivery"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/testkit/mock/trustmock"
	ot "motcua/node/testkit/officetest"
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
			"reuse":    attachment.VoidResults([]ledger.Tree{tree})[digest.Of(file)],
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

func TestADossierIsNotReadyIfItsResultWasRecalledBeforeTheReport(t *testing.T) {
	s, ctx := begin(t), t.Context()
	ot.Must(t, s.decide(s.leader, trustmock.PIN))
	id, _ := s.last()
	ot.Must(t, s.district.Results.Recall(ctx, s.leader, s.kid, id, "Sai tên", "x"))
	ot.Must(t, s.district.Acts.Report(ctx, s.leader, s.kid, "", "e"))
	s.Carry()

	isRecalledAt := func(office directory.OfficeCode) {
		row := ot.MustOf(s.Offices[office].Ledger.Load("test", s.root)).Row
		if got := ledger.RowSummary(&row).Phase; got != status.Recalled {
			t.Errorf("phase at %s = %q, want %q", office, got, status.Recalled)
		}
	}
	isRecalledAt(ot.Commune)

	s.Merge(ot.Commune, ot.Successor)
	isRecalledAt(ot.Successor)
}

func TestADossierWhoseRecallWasLostIsNotListedAsReady(t *testing.T) {
	c := newCommune(t)
	chain := c.approvedByPen()
	result := c.state(chain).Issues[0]
	must(t, c.sheets().Confirm(t.Context(), c.head, chain, result.Ref, nil, ""))
	c.Province.Report()

	rollBack := c.DiskImage()
	must(t, c.Results.Recall(t.Context(), c.head, chain, result.Files[0].Blob, "Nhầm", ""))
	c.Province.Report()
	c.Province.Now = c.Province.Now.Add(time.Minute)
	rollBack()
	c.Province.Report()

	held := ot.MustOf(c.Ledger.Load("test", chain))
	if !held.State.Issues[0].Amended.IsZero() {
		t.Fatal("the chain has not lost its recall")
	}
	if got := ledger.RowSummary(&held.Row).Phase; got != status.Recalled {
		t.Errorf("phase = %q, want %q", got, status.Recalled)
	}
}

func TestADecisionInThePlaceOfALostRecalledOneHolds(t *testing.T) {
	for name, online := range map[string]bool{"the recall is back": true, "the recall is not back yet": false} {
		t.Run(name, func(t *testing.T) {
			s, ctx := begin(t), t.Context()
			rollBack := s.district.DiskImage()
			var void [][]byte
			for range 2 {
				ot.Must(t, s.decide(s.leader, trustmock.PIN))
				id, file := s.last()
				void = append(void, file)
				ot.Must(t, s.district.Results.Recall(ctx, s.leader, s.kid, id, "Sai tên", "x"))
				s.Report()

				s.Now = s.Now.Add(time.Minute)
				rollBack()
				s.district.ConnectSigner()
				if online {
					s.Report()
				}
			}

			id, file := s.reported()
			s.Report()
			s.Carry()
			for where, got := range map[string]dossier.Amendment{
				"check":  s.checked(ot.Commune, file).Amended,
				"portal": ot.MustOf(s.Offices[ot.Commune].Portal.MyDossier(ctx, s.citizen, s.code)).Results[0].Amended,
				"proof":  s.proved(id).Amended,
			} {
				if !got.IsZero() {
					t.Errorf("%s: the valid decision is void", where)
				}
			}

			ot.Must(t, s.district.Results.Recall(ctx, s.leader, s.kid, id, "Sai tên", "y"))
			for i, file := range append(void, file) {
				if s.checked(ot.Island, file).Amended.IsZero() {
					t.Errorf("recalled decision %d holds", i)
				}
			}
		})
	}
}

func TestAFormerSuccessorInventsNothingUnderARealCode(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	_, code, _ := p.Returned()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	p.Reopen(ot.Commune, p.Now)
	desk, invented := p.Offices[ot.District], digest.Of([]byte("no such chain"))

	packet := delivery.Packet{Chain: invented, Offer: delivery.Offer{Code: code}}
	_, errResult := desk.Shelf.Take(ctx, string(ot.Successor), packet)
	thread := messaging.Copy{Chain: invented, Code: code, Root: string(ot.Successor)}
	_, errThread := desk.Messages.TakeThread(ctx, string(ot.Successor), thread)
	for what, err := range map[string]error{"result": errResult, "messages": errThread} {
		if err == nil || !strings.Contains(err.Error(), "has not handed dossier") {
			t.Errorf("%s: error = %v, want that the dossier was not handed over", what, err)
		}
	}
}

func TestAFormerSuccessorRecallsNothingThatItWasNotHanded(t *testing.T) {
	p, ctx := ot.NewProvince(t), t.Context()
	citizen, code, h := p.Returned()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.District: ot.Successor})
	p.Reopen(ot.District, p.Now)
	former, root := p.Offices[ot.Successor], p.Offices[ot.Commune]
	part := ot.MustOf(p.Offices[ot.District].Ledger.Load("test", h.State.Children[0].ID))
	given := part.State.Issues[0]

	listed := store.Recall{Ref: given.Ref, Office: string(ot.Successor), At: p.Now.UnixMilli()}
	ot.Must(t, former.Store.Update(ctx, func(t *store.Tx) error { return store.RecallsOf(t).Put(listed) }))
	for _, offline := range []bool{false, true} {
		p.Cut[ot.District] = offline
		got := ot.MustOf(root.Recalls.Ask(ctx, ot.District, given.Ref))
		if !got.Amended.IsZero() || got.AsOf.IsZero() != offline {
			t.Errorf("issuer offline: %v, and a check says %+v", offline, got)
		}
	}
	p.Cut[ot.District] = false

	part.State.Keeper = string(ot.Successor)
	by := former.System()
	by.Roles = []directory.Role{directory.Signatory}
	why := dossier.Decision{Reason: "Cấp nhầm"}
	event := ot.MustOf(dossier.Amend(action.Recalled, part.State, part.Plan, by, given.Files[0].Blob, why))
	signed, _, err := former.Ledger.Sign(part.State, event)
	ot.Must(t, err)
	body := message.Report{Child: ledger.Records(append(part.Chain, signed))}
	out := ot.MustOf(former.Post.Pack(ctx, string(ot.Commune), part.State.Chain, message.KindReport, body, nil))
	ot.MustOf(former.Post.Commit(ctx, ledger.Change{Sends: []ledger.Outgoing{out}}))
	p.Patient = true
	p.Carry()

	if length, _ := root.LengthAt(part.State.Chain); length != part.State.Length {
		t.Error("the root office has taken the former successor's event")
	}
	if !ot.MustOf(root.Portal.MyDossier(ctx, citizen, code)).Results[0].Amended.IsZero() {
		t.Error("the applicant sees the result as recalled")
	}
}

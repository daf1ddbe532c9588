package results_test

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/backup/scrub"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/records/selfaudit/dossieraudit"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
)

// audited is an office with one dossier in progress, and no difference.
type audited struct {
	*ot.Node
	t   *testing.T
	row store.Row
}

func newAudited(t *testing.T) audited {
	p := ot.NewProvince(t)
	a := staffed(p, ot.Commune)
	code := ot.MustOf(a.Acts.Accept(t.Context(), p.Officer(ot.Commune), p.Filed(p.Citizen("binh")), ""))
	a.row = ot.MustOf(a.Ledger.Load("test", a.ChainOf(code))).Row
	a.finds()
	return a
}

func staffed(p *ot.Province, office directory.OfficeCode) audited {
	p.Officer(office)
	p.Offices[office].Accounts.RefreshStaff(p.T.Context())
	return audited{Node: p.Offices[office], t: p.T}
}

func (a audited) checks() dossieraudit.Checks {
	return dossieraudit.Checks{Ledger: &a.Ledger, Team: &a.Team, Giver: &a.Giver}
}

func (a audited) scope() consistency.Scope { return ot.MustOf(a.SelfAudit().WholeScope(a.t.Context())) }

// finds asserts the kinds of all differences.
func (a audited) finds(want ...string) {
	a.t.Helper()
	var f consistency.Findings
	for _, check := range a.checks().Module().Audits {
		ot.Must(a.t, check.Run(a.t.Context(), a.scope(), &f))
	}
	var got []string
	for _, d := range f.Differences {
		got = append(got, d.Kind)
	}
	if !slices.Equal(got, want) {
		a.t.Fatalf("differences at %s = %v, want %v", a.Code, got, want)
	}
}

func (a audited) update(change func(*store.Tx) error) {
	a.t.Helper()
	ot.Must(a.t, a.Store.Update(a.t.Context(), change))
}

func (a audited) rebuild() { ot.Must(a.t, a.checks().Rebuild(a.t.Context(), a.scope())) }

func (a audited) settle(k damage.Kind) {
	word := damage.Settlement{At: a.Now(), Reason: "Đã báo người nộp"}
	ot.MustOf(scrub.Settle(a.t.Context(), a.Store, scrub.Decision{Kind: k, Seen: a.Now(), Settlement: word}))
}

func (a audited) stop(chain digest.Digest) {
	ot.Must(a.t, a.Endings.Discontinue(a.t.Context(), a.Province.Officer(a.Code), chain, dossier.InError, "Nhầm", ""))
}

// employ leaves the office's only officer with some roles.
func (a audited) employ(roles ...directory.Role) {
	p := a.Province
	officer := p.Staff(p.Officer(a.Code).Login, a.Code, roles...)
	a.update(func(t *store.Tx) error {
		old, _, _ := t.Accounts().ByID(officer.ID)
		officer.Version = old.Version + 1
		return t.Accounts().Put(officer)
	})
}

func TestOrdinaryWorkIsNoDifference(t *testing.T) {
	p := ot.NewProvince(t)
	allAgree := func() {
		t.Helper()
		for office := range p.Offices {
			staffed(p, office).finds()
		}
	}
	p.Busy(8)
	allAgree()
	p.Carry()
	allAgree()
	p.Merge(ot.Commune, ot.Successor)
	allAgree()
	p.UndoMerger(ot.Commune)
	allAgree()
}

func TestALostEventIsFound(t *testing.T) {
	a := newAudited(t)
	mend := a.LosesEvent(a.row.Chain)
	a.finds("chain_broken")
	mend()
	a.finds()
}

// afterStep finishes a step, and returns the chain.
func (a audited) afterStep(note string) []dossier.Signed {
	ot.Must(a.t, a.Acts.FinishStep(a.t.Context(), a.Province.Officer(a.Code), a.row.Chain, note, ""))
	return ot.MustOf(a.Ledger.Load("test", a.row.Chain)).Chain
}

func TestAWrongSignatureIsFoundUntilItIsSettled(t *testing.T) {
	a := newAudited(t)
	chain := a.afterStep("")
	chain[len(chain)-1].Record.Signature[0]++
	other := staffed(a.Province, ot.District)
	other.finds()
	other.update(func(t *store.Tx) error { return other.Ledger.PutCopy(t, chain) })
	other.update(func(t *store.Tx) error {
		return t.NoteDamage(damage.Damage{Kind: damage.Signature, Key: a.row.Chain.String(), Since: a.Now()})
	})
	other.finds("chain_broken")
	other.settle(damage.Signature)
	other.finds()
}

func TestAForkIsFoundUntilItsDossierEnds(t *testing.T) {
	a := newAudited(t)
	restore := a.BackUp()
	lost := a.afterStep("một")
	restore()
	a.afterStep("hai")
	a.finds()
	a.update(func(t *store.Tx) error { return a.Ledger.PutCopy(t, lost) })
	a.finds("chain_forked")
	a.stop(a.row.Chain)
	a.finds()
}

func TestACodeThatWasGivenTwiceIsFoundUntilItIsSettled(t *testing.T) {
	a := newAudited(t)
	twin := store.Row{Chain: digest.Of([]byte("twin")), Kind: store.RowRoot, Code: a.row.Code}
	a.update(func(t *store.Tx) error {
		ot.MustOf(t.Rows().ShareCode(twin.Code, twin.Chain))
		return t.Rows().Put(twin)
	})
	a.finds("code_twice")
	a.update(func(t *store.Tx) error { return ledger.NoteDoubled(t, twin.Code, "one", "other", a.Now()) })
	a.finds("code_twice")
	a.settle(damage.Code)
	a.finds()
}

func TestADossierThatHasLostActionsIsNotEnteredAgain(t *testing.T) {
	a := newAudited(t)
	lost := damage.Damage{Kind: damage.OldCopy, Key: a.row.Code, Code: a.row.Code, Since: a.Now()}
	a.update(func(t *store.Tx) error { return t.NoteDamage(lost) })
	a.finds("actions_lost")
}

func TestAGapInTheCodesNeedsAnExplanation(t *testing.T) {
	a := newAudited(t)
	a.update(func(t *store.Tx) error { return t.RaiseNumber(string(a.Code), string(a.Today()), 12) })
	a.finds() // skipped
	a.update(func(t *store.Tx) error { return t.Bury(a.row, store.Grave{Code: a.row.Code}) })
	a.finds() // destroyed
	given := directory.Track{Code: dossier.NewCode(a.Code, a.Today(), 7)}
	a.update(func(t *store.Tx) error { return t.Tracks().Queue(given) })
	a.finds("code_gap")
	a.rebuild()
	a.finds("code_lost")
	a.settle(damage.OldCopy)
	a.finds()
}

func TestASubmissionThatWasAcceptedTwiceIsFound(t *testing.T) {
	a := newAudited(t)
	again := ot.MustOf(a.Ledger.Load("test", a.row.Chain)).State.Submission
	again.At--
	signed := ot.MustOf(dossier.SignSubmission(a.Key(), again))
	a.update(func(t *store.Tx) error {
		return errors.Join(t.PutSubmission(signed), a.Ledger.Relist(t, signed.ID()))
	})
	a.finds()
	ot.MustOf(a.Acts.Accept(t.Context(), a.Province.Officer(a.Code), a.Only(ledger.BucketNew).Code, ""))
	a.finds("accepted_twice", "accepted_twice")
	a.stop(signed.ID())
	a.finds()
}

func TestAWrongRowIsFoundAndRebuilt(t *testing.T) {
	a := newAudited(t)
	for i, spoil := range []func(*store.Row){
		func(r *store.Row) { r.Code += "9" },
		func(r *store.Row) { r.Status = string(dossier.StatusReturned) },
		func(r *store.Row) { r.Bucket = "" },
		func(r *store.Row) { r.Updated-- },
		func(r *store.Row) { r.Due++ },
		func(r *store.Row) { r.Step += "x" },
		func(r *store.Row) { r.Terms = append(r.Terms[1:], "x") },
		func(r *store.Row) { r.Extra = ledger.Extra{Asked: "x"}.Pack() },
		func(r *store.Row) { r.Applicant = "Lý Văn Thử" },
		func(r *store.Row) { r.Account += "x" },
		func(r *store.Row) { r.Holder = "H32.1" },
		func(r *store.Row) { r.Unsigned = true },
		func(r *store.Row) { r.Terms = nil },
		func(r *store.Row) { r.Figure = nil },
	} {
		t.Log("case", i)
		wrong := a.row
		spoil(&wrong)
		a.update(func(t *store.Tx) error { return t.Rows().Put(wrong) })
		a.finds("row_differs")
		a.rebuild()
		a.finds()
	}
}

func TestAWrongTrackIsFoundAndRebuilt(t *testing.T) {
	a := newAudited(t)
	held := ot.MustOf(a.Ledger.Load("test", a.row.Chain))
	wrong := a.Ledger.TrackOf(held.State, held.Plan)
	wrong.Due++

	a.update(func(t *store.Tx) error { return t.Tracks().Queue(wrong) })
	a.finds("row_differs")
	a.rebuild()
	a.finds()
}

func TestLostKeysOfTheListsAreFoundAndRebuilt(t *testing.T) {
	const row, entry, count = "\x42\x03\x04", "\x42\x03\x43work", "\x42\x03\x44work" // see package store
	a := newAudited(t)
	for prefix, want := range map[string][]string{
		row:   {"code_gap", "row_differs", "count_differs"},
		entry: {"row_differs", "count_differs"},
		count: {"count_differs"},
	} {
		a.LosesKey(func(key string) bool { return strings.HasPrefix(key, prefix) })
		a.finds(want...)
		a.rebuild()
		a.finds()
	}
}

func TestADossierNeedsSomebodyWithTheRole(t *testing.T) {
	a := newAudited(t)
	a.employ(directory.Admin)
	a.finds("nobody_may")
	a.employ(directory.Specialist)
	a.finds()
}

func TestLeaveIsADifferenceOnlyBeyondTheDueDate(t *testing.T) {
	a := newAudited(t)
	p := a.Province
	officer := p.Officer(a.Code)
	deputy := ot.OnlyIn(p.Staff("thay", a.Code, directory.Specialist), directory.Specialist, "another")
	p.Accounts[deputy.Login] = deputy
	a.Accounts.RefreshStaff(t.Context())
	leaveUntil := func(last directory.Date) {
		leave := team.Absence{Officer: officer.ID, Deputy: deputy.ID, Days: directory.Period{From: a.Today(), To: last}}
		ot.Must(t, a.Team.Away(t.Context(), officer, leave, ""))
	}
	due := directory.DateOf(time.Unix(a.row.Due, 0))
	leaveUntil(due)
	a.finds("all_away")
	leaveUntil(due.AddDays(-1))
	a.finds()
}

func TestAClosedOfficeWithoutStaffMustHandOver(t *testing.T) {
	a := newAudited(t)
	a.Province.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.Commune: ot.Successor})
	a.employ()
	a.finds("not_handed_over")
	a.Province.HandOver(ot.Commune, ot.Successor)
	a.finds()
}

func TestARefusedRequestIsFound(t *testing.T) {
	p := ot.NewProvince(t)
	_, _, h, asked := p.UnderWay()
	a := staffed(p, ot.Commune)
	a.finds()
	a.update(func(t *store.Tx) error {
		id, _, _ := t.Get(ledger.SentName(message.KindRequest, asked.ID))
		refusal := replication.Receipt{Parcel: digest.Digest(id), Outcome: replication.Refused}
		_, err := t.Parcels().Settle(h.Chain[0].Record, refusal)
		return err
	})
	a.finds("request_stranded")
}

func TestARequestToAnOfficeThatIsGoneIsFound(t *testing.T) {
	p := ot.NewProvince(t)
	p.UnderWay()
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.District: ot.Successor})
	a := staffed(p, ot.Commune)
	a.finds()
	p.Book.Revoke(replication.Name(ot.District), p.Now)
	a.finds("request_stranded")
}

package simulator_test

import (
	"fmt"
	"path"
	"slices"
	"sync"
	"time"

	"motcua/cmd/simulator/model"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
)

// listedProcedures are a few of a commune of which the catalogue has only the name. With few, entries are used again.
var listedProcedures = sync.OnceValue(func() []summary.Listed {
	all := khanhhoa.Cards(khanhhoa.TwoTiers.Annexes(), firstDay).Listed(khanhhoa.TwoTiers.Procedures())
	all = slices.DeleteFunc(all, func(l summary.Listed) bool { return l.Agency != "" || l.Level != "commune" })
	return slices.Clone(all[:2])
})

// receiveListed takes a dossier under a listed procedure. The clerk enters or corrects its terms, or uses those that
// the office remembers. The model holds each dossier to the terms of its own filing.
func (t *turn) receiveListed() {
	listed := oneOf(t, listedProcedures()...)
	d := &toldDossier{applicant: t.newApplicant(), keeper: t.someCommune(), procedure: listed.Code}
	d.inCharge = d.keeper
	d.correct = true
	d.entered = t.rememberedTerms(d)

	who := d.applicant
	t.insist(d.keeper, func() {
		b := t.desk(d.keeper, oneOf(t, clerk, second)).get(counterPage)
		b.fill(counterPage, "q", listed.Code, "identity", who.Identity, "name", who.Name)
		if d.entered == nil || t.oneIn(2) {
			d.entered = b.fill(counterPage, "enter", listed.Code).enterTerms(listed)
		}
		b.finishVisit(d, "phone", who.Phone)
	})

	v := t.lookUp(d)
	t.checkFee(d, v)
	t.checkDue(d, v)
	t.try(func() { t.workOn(d, oneOf(t, 0, 1, 2, allSteps)) })
}

// fileListedOnline hands in a request and a file under a listed procedure. Whoever accepts it enters the terms, unless
// the office remembers them.
func (t *turn) fileListedOnline() {
	listed := oneOf(t, listedProcedures()...)
	d := &toldDossier{applicant: t.newApplicant(), keeper: t.someCommune(), procedure: listed.Code}
	d.inCharge = d.keeper
	d.channel = online
	d.entered = t.rememberedTerms(d)
	if t.lossSince(time.Time{}) || len(t.reforms.plans) > 0 {
		t.pass("what the office remembers is not known")
	}

	t.insist(d.keeper, func() {
		b := t.enterPortal(d, d.keeper).get("/procedures/" + d.procedure + "/start")
		draft := b.fill("/start", "office", string(d.keeper)).ok().draftPath()
		d.filed = b.complete(b.get(draft+"/form").form("/form"), nil, "request", t.uniqueNote()).sent
		b.submitDraft(draft)
		d.told = t.toldAt(d.keeper)
		d.alias = path.Base(b.shows("Đã nộp hồ sơ").url.Path)
		t.say("%s of %s at %s", d.alias, d.procedure, d.keeper)

		desk := t.desk(d.keeper, clerk).get("/desk/submissions/" + d.alias)
		if d.entered == nil {
			d.entered = desk.link("/counter/enter").enterTerms(listed)
		}
		t.dossiers = append(t.dossiers, d)
		t.workOn(d, 1)
	})

	v := t.lookUp(d)
	t.checkFee(d, v)
	t.checkDue(d, v)
	t.try(func() { t.workOn(d, oneOf(t, 0, 1, 2, allSteps)) })
}

// rememberedTerms are those that a dossier's office has last entered for its procedure. They are nil if there are
// none, or if a loss or a reform may have changed them.
func (s *simulation) rememberedTerms(d *toldDossier) *model.Procedure {
	for _, earlier := range slices.Backward(s.dossiers) {
		if earlier.office != d.keeper || earlier.procedure != d.procedure {
			continue
		}
		if s.lossSince(earlier.at) || len(s.reforms.plans) > 0 {
			return nil
		}
		return earlier.entered
	}
	return nil
}

// enterTerms types a time limit and a fee by the dice, and returns them. It leads back to the page before.
func (b *browser) enterTerms(listed summary.Listed) *model.Procedure {
	t := b.t
	terms := &model.Procedure{Code: listed.Code, Field: listed.Field}
	terms.Limit = model.Limit{Amount: 1 + t.IntN(20), Unit: oneOf(t, "working_day", "working_day", "day", "working_hour")}

	kind, amount := "free", ""
	if fee := oneOf[int64](t, 0, 20_000, 150_000, 1_200_000); fee > 0 {
		kind, amount = "fixed", fmt.Sprint(fee)
		terms.Fees = []model.ListedFee{{Amount: fee}}
	}

	b.fill("/enter", "decision", "1234/QĐ-UBND", "result", "Giấy phép",
		"document-0", "Đơn đề nghị", "document-0-originals", "1",
		"limit", fmt.Sprint(terms.Limit.Amount), "unit", terms.Limit.Unit, "fee", kind, "amount", amount).ok()
	t.say("entered %v, %s %s", terms.Limit, kind, amount)
	return terms
}

// termsOf returns the procedure under which a dossier was filed, as the model reads it.
func (s *simulation) termsOf(d *toldDossier) model.Procedure {
	if d.entered != nil {
		return *d.entered
	}
	if r, found := s.revisionOf(d); found {
		return r.terms
	}
	return s.published().Procedure(d.procedure)
}

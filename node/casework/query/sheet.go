package query

import (
	"slices"

	"motcua/directory"
	"motcua/node/casework/progress"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Sheets turns the chains of a dossier into what may be seen of it.
type Sheets struct {
	*env.Env
	Ledger *ledger.Ledger
	Books  books // may be nil
	Till   interface {
		FeeAccount() (payment.AccountSet, bool, error)
	}
}

// putBill adds the fee of a dossier to its sheet; the account only where this office answers for it.
func (sh *Sheets) putBill(out *overview.Overview, d ledger.Tree) {
	b := sh.Ledger.BillOf(d.Root, d.Plan)
	free := len(b.Items)+len(b.Payments) == 0 && terms.OfDossier(d.Plan, d.Root).Free()
	if d.Root.Code == "" || free {
		return
	}
	out.Bill = &b

	awaitsEntry := unpaid.WithForked(sh.Store, d.Root.Chain, b).Owed() < b.Owed() // no slip asks for that money again
	if d.Root.Holds(string(sh.Code)) && b.Owed() > 0 && !awaitsEntry {
		if a, ok, err := sh.Till.FeeAccount(); err == nil && ok {
			out.FeeAccount = &a.Account
		}
	}
}

// putRowBill adds to the sheet of a copy what is known of the fee.
func (sh *Sheets) putRowBill(s *overview.Overview, r store.Row) error {
	b, err := ledger.RowBill(r)
	if err != nil {
		return err
	}
	if b != nil {
		s.Bill = b
	}
	if s.Bill != nil && s.Status.Ended() {
		s.Bill.Over = s.Bill.Over || sh.IsClosed(directory.OfficeCode(r.Root))
	}
	return nil
}

// sheetOf writes the sheet of a tree.
func (sh *Sheets) sheetOf(d ledger.Tree) overview.Overview {
	out := overview.Of(d.Root, d.Plan, d.Chain, d.Kids)
	out.Holder, out.Results, out.LookLog = overview.RefTo(ledger.Holder(d.Root)), resultsOf(d), d.Looks
	out.PutSummary(d.Summary().WithoutBooks())
	if err := progress.MarkSteps(sh.Store, d, out.Steps); err != nil {
		sh.Log.Error("a dossier is shown without the steps of other offices", "err", err)
	}
	sh.putBill(&out, d)
	sh.putSigner(&out, d)
	out.Papers = append(out.Papers, overview.Files(d.Enclosures())...)
	if days, err := sh.Days(); err == nil && d.Root.Code != "" {
		out.Parts = overview.Parts(d.Root, d.Plan, days)
	}
	if d.Root.Office == string(sh.Code) {
		out.Written = overview.Millis(sh.Now().UnixMilli())
	}
	return out
}

// View adds to a sheet what this node's catalogue, directory and calendar say of it. It takes over the lists of the
// sheet and changes them in place.
func (sh *Sheets) View(s overview.Overview) Dossier {
	v := Dossier{Overview: s, Root: s.Chain, Moves: overview.Moves(s.History),
		Freshness: Freshness{AsOf: s.Written.Time(), Source: FromCopy}}
	v.Papers, v.Results = SafeNames(s.Papers), SafeNames(s.Results)
	putSteps(v.Results)
	v.Procedure, _ = sh.Catalogue.Procedure(s.ProcCode, s.ProcVersion)
	if s.Local != nil {
		v.Procedure = s.Local.Procedure()
	}
	if v.Procedure.Code == "" {
		sh.Kept.Want(s.ProcCode, s.ProcVersion, string(s.Office.Code))
		v.Procedure.Code, v.Procedure.Version, v.Procedure.Name.VI = s.ProcCode, s.ProcVersion, s.ProcCode
	}
	v.Terms = sh.Routes.Terms(v.Procedure, situationOf(s))
	v.Procedure = v.Terms.Procedure
	if wish := s.Delivery.Wished(s.Applicant, s.Intake); !v.Terms.Delivery.Allows(wish.At(string(s.Office.Code))) {
		v.Delivery = dossier.Delivery{Method: dossier.AtDesk}
	}
	v.deliverPaper()
	sh.putNames(&v)
	if v.Certification() == certentry.Unknown {
		for i, step := range v.Steps {
			v.Steps[i].Unknown = step.State == overview.StepAhead
		}
	}
	if s.Bill != nil {
		v.Giro = payment.GiroOf(s.Code, *s.Bill, s.FeeAccount)
		v.FeeHelp = sh.Ref(string(sh.Routes.StandsFor(s.Office.Code)), sh.Today())
	}
	if promised := s.Due.Time(); !promised.IsZero() {
		if len(v.Moves) > 0 {
			promised = v.Moves[0].Was
		}
		if days, err := sh.Days(); err == nil {
			v.Explanation = days.Explain(max(s.Accepted, s.Arrived).Time(), v.Procedure.Limit, promised)
		}
	}
	return v
}

func situationOf(s overview.Overview) terms.Situation {
	filed := dossier.Submission{
		At: int64(s.Submitted), Office: string(s.Office.Code), Intake: s.Intake, Filer: s.Filer, Earlier: s.Earlier,
		Chosen: s.Chosen, Answers: s.Answers, InCharge: s.InCharge, Applicant: s.Applicant, Checked: s.Checked,
	}
	situation := terms.Recorded(dossier.State{
		Code: s.Code, Case: s.Case, Submission: filed, FiledWithoutTerms: s.FiledWithoutTerms,
	})

	// Releases up to 0.7 have posted the results of unchecked applicants.
	isMailing := func(e overview.Event) bool { return e.Kind == action.Mailed }
	situation.Unchecked = situation.Unchecked && !slices.ContainsFunc(s.History, isMailing)
	return situation
}

// putNames names offices and steps. Steps that the procedure does not have here are left out.
func (sh *Sheets) putNames(v *Dossier) {
	on := directory.DateOf(max(v.Accepted, v.Submitted).Time())
	sh.name(on, &v.Office, &v.Holder, &v.Portal)
	v.Steps = v.Steps[:min(len(v.Steps), len(v.Procedure.Route))]
	for i := range v.Steps {
		v.Steps[i].Step = v.Procedure.Route[i]
		sh.name(on, &v.Steps[i].Office)
	}
	for i := range v.Exchanges {
		sh.name(directory.DateOf(v.Exchanges[i].Asked.Time()), &v.Exchanges[i].Office)
	}
	for i := range v.History {
		e := &v.History[i]
		e.Step = overview.StepName(v.Procedure, e.StepID)
		sh.name(directory.DateOf(e.At.Time()), &e.Office, &e.To)
	}
	for _, l := range v.LookLog {
		named := Look{Look: l, ShownBy: overview.RefTo(l.Office), SignedInAt: overview.RefTo(l.SignedIn)}
		sh.name(on, &named.ShownBy, &named.SignedInAt)
		v.Looks = append(v.Looks, named)
	}
}

// name gives offices the names that they had on a day.
func (sh *Sheets) name(on directory.Date, offices ...*overview.Ref) {
	for _, r := range offices {
		if r.Code != "" {
			*r = sh.Ref(string(r.Code), on)
		}
	}
}

package ledger

import (
	"cmp"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/fold"
	"motcua/node/dossier"
	"motcua/node/report"
	"motcua/node/store"
)

// RootRow is the row of a root chain, this office's or a copy.
func (l *Ledger) RootRow(s dossier.State, pl dossier.Plan) store.Row {
	sub := s.Submission
	r := store.Row{
		Chain: s.Chain, Kind: store.RowRoot, Code: s.Code, Alias: sub.Code, Root: cmp.Or(s.Keeper, s.Office),
		Holder:    Holder(s),
		Procedure: s.Procedure, ProcVersion: s.ProcVersion, Applicant: sub.Applicant.Name,
		Account: string(sub.Applicant.Account),
		Status:  string(pl.StatusIn(s)), Step: stepID(pl, s), Due: DueNow(s), Updated: s.At, Decided: s.DecidedAt,
		Terms: terms(sub.Applicant.Name,
			slices.Concat([]string{s.Code, sub.Code}, feeTerms(s, pl), personTerms(sub))...),
	}
	extra := Extra{Changed: sub.Changed, ChangedTo: s.ChangedTo, GoesOn: s.GoesOn()}
	if b := l.BillOf(s, pl); s.Code != "" && (b.Owed() > 0 || BillIsTold(s)) {
		extra.Bill = &b
	}
	r.Extra = extra.Pack()
	r.Copy = r.Root != string(l.Code) && s.Office != string(l.Code) && !slices.Contains(s.Former, string(l.Code))
	r.Born, r.Place = toldApart(sub.Applicant)
	_, r.Entered = dossier.EntryOf(s, pl.Register.Step)
	r.Accepted, r.Figure = s.AcceptedAt(), l.figureOf(s, pl)
	if s.Status == dossier.StatusReturned {
		r.Returned = s.EndedAt
	}
	if s.Holds(string(l.Code)) {
		r.Bucket = string(l.bucketOf(s, pl))
	}
	if sub.ForAnother() != "" && len(s.Children) == 0 && r.Bucket == string(BucketWork) { // it goes on paper
		i, left := pl.Next(s)
		r.Elsewhere = left && pl.Places[i] != s.Office
	}
	if s.Case.OfficeOf(r.Step) != "" && r.Bucket == string(BucketWork) { // the route does not tell of a branch
		if i, left := pl.Next(s); left && !pl.Procedure.Route[i].Elsewhere() {
			r.Elsewhere = pl.Places[i] != s.Office
		}
	}
	if s.Status == dossier.StatusSubmitted && r.Bucket != "" {
		r.Kind = store.RowSubmission
	}
	if !r.Copy || s.Ended() { // an ended one may have been handed to this office
		markUnsigned(&r, s)
	}
	if len(s.Former) > 0 || s.Keeper != "" {
		r.Terms = append(r.Terms, TakenTerm)
	}
	return r
}

// ChildRow is the row of a child chain that this office writes or is asked to.
func (l *Ledger) ChildRow(root dossier.State, c dossier.Child, child dossier.State, pl dossier.Plan) store.Row {
	sub := root.Submission
	r := store.Row{
		Chain: c.ID, Kind: store.RowChild, Parent: root.Chain, Root: root.Answers(), Holder: c.To,
		Procedure: root.Procedure, ProcVersion: root.ProcVersion, Applicant: sub.Applicant.Name,
		Account: string(sub.Applicant.Account),
		Status:  string(dossier.StatusRequested), Step: c.First, Due: c.Due, Updated: c.At,
		Bucket: string(BucketArrived),
		Terms:  terms(sub.Applicant.Name, root.Code, sub.Code), Extra: Extra{Asked: root.Code}.Pack(),
		Figure: l.requestFigure(root, c, child),
	}
	r.Born, r.Place = toldApart(sub.Applicant)
	if child.Length > 0 {
		r.Status, r.Step, r.Updated, r.Accepted = string(pl.StatusIn(child)), stepID(pl, child), child.At, child.Begun
		r.Bucket, r.Decided, r.Holder, r.Due = "", child.DecidedAt, child.Answers(), DueNow(child)
		_, r.Entered = dossier.EntryOf(child, pl.Register.Step)
		if child.Holds(string(l.Code)) {
			r.Bucket = string(l.bucketOf(child, pl))
			i, left := pl.Next(child)
			r.Elsewhere = left && i < len(pl.Places) && pl.Places[i] != child.Office
		}
	}
	markUnsigned(&r, child)
	if len(child.Former) > 0 || child.Keeper != "" {
		r.Terms = append(r.Terms, TakenTerm)
	}
	return r
}

// SubmissionRow is the row of a submission that is not a dossier yet.
func (l *Ledger) SubmissionRow(id digest.Digest, s dossier.Submission) store.Row {
	r := store.Row{
		Chain: id, Kind: store.RowSubmission, Alias: s.Code, Root: s.Office, Holder: s.Office,
		Procedure: s.Procedure, ProcVersion: s.ProcVersion, Applicant: s.Applicant.Name,
		Account: string(s.Applicant.Account),
		Status:  string(dossier.StatusSubmitted), Updated: s.At,
		Terms: terms(s.Applicant.Name, append([]string{s.Code}, personTerms(s)...)...),
	}
	r.Born, r.Place = toldApart(s.Applicant)
	if r.Copy = s.Office != string(l.Code); !r.Copy {
		r.Bucket = string(BucketNew)
	}
	return r
}

// DueNow is the date that counts now, Unix seconds: while the applicant is asked for something, that by which he is to
// reply. There is none while the clock stands for a financial duty, unless it was overdue before.
func DueNow(s dossier.State) int64 {
	if s.Paused() {
		return s.Pause.Until
	}
	if since := dossier.Stands(s); since != 0 && since/1000 < s.Due {
		return 0
	}
	return s.Due
}

// Holder is the office at which a dossier is: the one with an open request, else the one that answers for it.
func Holder(s dossier.State) string {
	if c, open := s.Open(); open {
		return c.Holder()
	}
	return s.Answers()
}

func stepID(pl dossier.Plan, s dossier.State) string {
	if i, ok := pl.Next(s); ok {
		return pl.Procedure.Route[i].ID
	}
	return ""
}

// AnswersFor tells whether this office answers for a row.
func (l *Ledger) AnswersFor(r store.Row) bool {
	return r.Root == string(l.Code) && r.Kind != store.RowChild
}

// figureOf is what figures count a root chain of this office by, nil for one that they leave out.
func (l *Ledger) figureOf(s dossier.State, pl dossier.Plan) []byte {
	s.Keeper = "" // it counts where it ended
	days, err := l.Days()
	if err != nil || s.Code == "" || s.ChangedTo != "" || !s.Holds(string(l.Code)) {
		return nil
	}
	return report.OfDossier(s, pl, days).Pack()
}

// requestFigure is figureOf for work that another office asks of this one.
func (l *Ledger) requestFigure(root dossier.State, asked dossier.Child, child dossier.State) []byte {
	days, err := l.Days()
	child.Keeper = ""
	mine := child.Holds(string(l.Code)) || child.Length == 0 && asked.To == string(l.Code)
	if err != nil || !mine {
		return nil
	}
	return report.OfRequest(root, asked, child, days).Pack()
}

// TakenTerm finds the rows of chains that another office handed over. No word of a search is like it.
const TakenTerm = store.MarkTaken

// terms are the words that a search finds a row by: the words of the name without accents, and the codes.
func terms(name string, codes ...string) []string {
	out := words(name)
	for _, c := range codes {
		if c != "" {
			out = append(out, strings.ToLower(c))
		}
	}
	if most := store.MaxTerms - 1; len(out) > most { // one is kept for TakenTerm
		out = slices.Delete(out, most-len(codes), len(out)-len(codes))
	}
	return out
}

// words are the folded words of a name, as the rows of release 0.1 are found by.
func words(s string) (out []string) {
	for _, w := range fold.Words(s) {
		if len(w) <= 64 {
			out = append(out, w)
		}
	}
	return out
}

package ledger

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/status"
	"motcua/node/store"
)

// rootRow is the row of a root chain, this office's or a copy, without its figure.
func (l *Ledger) rootRow(s dossier.State, pl dossier.Plan, summary status.Summary) store.Row {
	sub, here := s.Submission, string(l.Code)
	codes := slices.Concat([]string{s.Code, sub.Code}, feeTerms(s, pl), ownersTerms(&s))
	r := store.Row{
		Chain: s.Chain, Kind: store.RowRoot, Code: s.Code, Alias: sub.Code,
		Root: cmp.Or(s.Keeper, s.Office), Holder: cmp.Or(s.Keeper, Holder(s)),
		Procedure: s.Procedure, ProcVersion: s.ProcVersion, Step: stepID(pl, s),
		Account:  string(sub.Applicant.Account),
		Accepted: s.AcceptedAt(), Updated: s.At, Decided: s.DecidedAt,
		Terms: searchTerms(sub.Applicant.Name, codes...),
	}
	r.Copy = r.Root != here && s.Office != here && !slices.Contains(s.Former, here)
	putPersons(&r, sub)
	_, r.Entered = dossier.EntryOf(s, pl.Register.Step)
	if summary.Phase == status.Returned {
		r.Returned = s.EndedAt
	}

	if s.Holds(here) {
		r.Bucket = string(l.bucketOf(summary))
	}
	if r.Bucket == string(BucketWork) {
		r.Elsewhere = goesOnward(s, pl)
	}
	if s.Status == dossier.StatusSubmitted && r.Bucket != "" {
		r.Kind = store.RowSubmission
	}

	if !r.Copy || s.Ended() { // an ended one may have been handed to this office
		markUnsigned(&r, s)
		if list := paperListOf(&s, &pl, summary); list != "" {
			addTerm(&r, string(list))
		}
		if s.Mail.SentAt != 0 {
			addTerm(&r, string(SentOn(directory.DateOf(time.UnixMilli(s.Mail.SentAt)))))
		}
	}
	if len(s.Former) > 0 || s.Keeper == here {
		r.Terms = append(r.Terms, TakenTerm)
	}

	extra := Extra{Changed: sub.Changed}
	if bill := l.BillOf(s, pl); s.Code != "" && (bill.Owed() > 0 || BillIsTold(s)) {
		extra.Bill = &bill
	}
	putSummary(&r, extra, summary)
	return r
}

// goesOnward tells whether another office does the step at hand of a root chain, where the route does not say so: the
// dossier goes there on paper, or its case names a branch.
func goesOnward(s dossier.State, pl dossier.Plan) bool {
	i, left := pl.Next(s)
	if !left || i >= len(pl.Places) || pl.Places[i] == s.Office {
		return false
	}

	step := pl.Procedure.Route[i]
	onPaper := s.Submission.ForAnother() != "" && len(s.Children) == 0
	toBranch := s.Case.OfficeOf(step.ID) != "" && !step.Elsewhere()
	return onPaper || toBranch
}

// ChildRow is the row of a child chain that this office writes or is asked to.
func (l *Ledger) ChildRow(root dossier.State, c dossier.Child, child dossier.State, pl dossier.Plan) store.Row {
	sub := root.Submission
	r := store.Row{
		Chain: c.ID, Kind: store.RowChild, Parent: root.Chain, Root: root.Answers(), Holder: c.To,
		Procedure: root.Procedure, ProcVersion: root.ProcVersion, Step: c.First,
		Account: string(sub.Applicant.Account),
		Updated: c.At, Bucket: string(BucketArrived),
		Terms: searchTerms(sub.Applicant.Name, root.Code, sub.Code), Figure: l.requestFigure(root, c, child),
	}
	putPersons(&r, sub)

	summary := status.OfRequest(c)
	if child.Length > 0 {
		summary = status.OfChain(&child, &pl)
		r.Holder, r.Step, r.Bucket = child.Answers(), stepID(pl, child), ""
		r.Accepted, r.Updated, r.Decided = child.Begun, child.At, child.DecidedAt
		_, r.Entered = dossier.EntryOf(child, pl.Register.Step)
	}
	if child.Holds(string(l.Code)) {
		r.Bucket = string(l.bucketOf(summary))
		i, left := pl.Next(child)
		r.Elsewhere = left && i < len(pl.Places) && pl.Places[i] != child.Office
	}

	markUnsigned(&r, child)
	signedHere := summary.Phase == status.Reported && slices.ContainsFunc(child.Issues, root.OwesPaper)
	if signedHere && dossier.ReturnDesk(&root) != r.Holder {
		addTerm(&r, string(PaperToSend))
	}
	if len(child.Former) > 0 || child.Keeper == string(l.Code) {
		r.Terms = append(r.Terms, TakenTerm)
	}
	putSummary(&r, Extra{Asked: root.Code}, summary)
	return r
}

// PortalRow brings the row at the portal of a submission up to what its office has told. The copy of the chain ends
// at what concerned the applicant last, so the track says the rest unless the chain has ended.
func PortalRow(r store.Row, copied dossier.State, tr directory.Track, bill *dossier.Bill) store.Row {
	r.Kind, r.Code, r.Bucket = store.RowRoot, copied.Code, ""
	r.Root, r.Holder = string(tr.Root), string(tr.Holder)
	r.Accepted, r.Updated = copied.AcceptedAt(), tr.AsOf
	r.ProcVersion = copied.ProcVersion // the acceptance gives a listed procedure its version

	summary := status.FromRecord(TrackRecord(tr))
	if copied.Ended() && copied.Status == summary.Code {
		summary = status.OfChain(&copied, &dossier.Plan{}).ForApplicant()
	}
	putSummary(&r, Extra{Bill: bill}, summary)
	return r
}

// SubmissionRow is the row of a submission that is not a dossier yet.
func (l *Ledger) SubmissionRow(id digest.Digest, s dossier.Submission) store.Row {
	r := store.Row{
		Chain: id, Kind: store.RowSubmission, Alias: s.Code, Root: s.Office, Holder: s.Office,
		Procedure: s.Procedure, ProcVersion: s.ProcVersion,
		Account: string(s.Applicant.Account),
		Status:  string(dossier.StatusSubmitted), Updated: s.At,
		Terms: searchTerms(s.Applicant.Name, append([]string{s.Code}, personTerms(s)...)...),
	}
	putPersons(&r, s)
	if r.Copy = s.Office != string(l.Code); !r.Copy {
		r.Bucket = string(BucketNew)
	}
	return r
}

// Holder is the node at which a dossier is: the one with an open request, else the one that answers for it. Whoever
// got it on paper has no node; a [status.Summary] names that holder too.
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

// requestFigure is what statistics count work by that another office asks of this one.
func (l *Ledger) requestFigure(root dossier.State, asked dossier.Child, child dossier.State) []byte {
	days, err := l.Days()
	child.Keeper = ""
	mine := child.Holds(string(l.Code)) || child.Length == 0 && asked.To == string(l.Code)
	if err != nil || !mine || child.IsInError() {
		return nil
	}
	return indicator.OfRequest(root, asked, child, days).Pack()
}

// TakenTerm finds the rows of chains that another office handed over. No word of a search is like it.
const TakenTerm = store.MarkTaken

// searchTerms are the words that a search finds a row by: the words of the name without accents, and the codes.
func searchTerms(name string, codes ...string) []string {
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
	for _, w := range normalize.Words(s) {
		if len(w) <= 64 {
			out = append(out, w)
		}
	}
	return out
}

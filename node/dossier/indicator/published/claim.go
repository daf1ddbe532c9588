package published

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/directory/edition"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/incharge"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
)

// Basis is what a check rests on. Programs read these words: append only.
type Basis string

// The bases, from the weakest to the strongest.
const (
	ByKey      Basis = "key"      // the office has named the entry; nothing is compared with it
	ByReceipt  Basis = "receipt"  // the dates of acceptance and the first due date are signed
	ByEvidence Basis = "evidence" // all dates are
)

// Errors for what gives no claim.
var (
	ErrNoReceipt = errors.New("this is no genuine receipt of a dossier")
	ErrNoKey     = errors.New("the receipt has no key: take the evidence of the dossier, or have it printed again")
	ErrNoDossier = errors.New("this is no genuine, whole evidence of an accepted dossier")
)

// Claim is what somebody knows of a dossier without the month's list.
type Claim struct {
	Basis Basis
	Code  dossier.Code
	Key   Key

	first Month // in which it was accepted
	// stages are how the dossier stood, the earliest first. A receipt has one.
	stages []stage
	// known is until when the stages are complete, Unix milliseconds.
	known int64
	// inexact tells that the due date was computed with a calendar, which may have changed since.
	inexact bool
	// hearsay tells that another office, or a key that was revoked later, has signed the receipt.
	hearsay bool
	holders []directory.OfficeCode // that the evidence names
	// inCharge is the office for which it was received, if that is another.
	inCharge directory.OfficeCode
}

// stage is a dossier from a moment on, Unix milliseconds.
type stage struct {
	from int64
	indicator.Item
	stepsDone int64 // is what Settled would be without waiting for a signature by hand
}

// RefOf is what a receipt's stamp says to find a dossier that was accepted at a time, Unix milliseconds. It is the
// key. Where the dossier was accepted in another month than that of its code, as one that was moved in, a dot and that
// month follow.
func RefOf(chain digest.Digest, code string, accepted int64) string {
	ref, m := KeyOf(chain).String(), MonthOf(directory.DateOf(time.UnixMilli(accepted)))
	if c, err := dossier.ParseCode(code); err == nil && MonthOf(c.Day) != m {
		ref += "." + m.String()
	}
	return ref
}

// refOfChanged is [RefOf] for a dossier that may have changed its procedure. Such a dossier keeps the entry of its
// first receipt, so that each of its receipts finds it. A slash and the first code follow.
func refOfChanged(chain digest.Digest, code string, accepted int64, c *dossier.Changed) string {
	if c == nil {
		return RefOf(chain, code, accepted)
	}
	return RefOf(c.FirstChain, c.FirstCode, accepted) + "/" + c.FirstCode
}

// RefOfRoot is [RefOf] for any dossier. Where a counter received it for another office, a dot, a colon and that
// office stand before any slash. A reader that knows nothing of it still finds the key.
func RefOfRoot(s dossier.State) string {
	ref := refOfChanged(s.Chain, s.Code, s.AcceptedAt(), s.Submission.Changed)
	office := incharge.Named(s)
	if office == "" {
		return ref
	}

	key, _, _ := strings.Cut(ref, "/")
	return key + beforeInCharge + office + ref[len(key):]
}

const beforeInCharge = ".:"

// FromRef is the claim of somebody who has only a code, and what [RefOf] returns for it. Without that it has the code
// alone, and the error is ErrNoKey.
func FromRef(code dossier.Code, ref string) (Claim, error) {
	ref, firstCode, _ := strings.Cut(ref, "/")
	if first, err := dossier.ParseCode(firstCode); err == nil {
		code = first
	}

	ref, office, _ := strings.Cut(ref, beforeInCharge)
	c := Claim{Basis: ByKey, Code: code, first: MonthOf(code.Day), inCharge: directory.OfficeCode(office)}
	text, month, _ := strings.Cut(ref, ".")
	key, ok := ParseKey(text)
	if !ok {
		return c, ErrNoKey
	}
	c.Key = key
	if m, ok := ParseMonth(month); ok && m <= MonthOf(code.Day.AddDays(1)) { // a code may be taken just before midnight
		c.first = m
	}
	return c, nil
}

// FromReceipt returns what a checked receipt says. With ErrNoKey, the claim lacks only its key.
func FromReceipt(r signedqr.Report) (Claim, error) {
	signed := r.Verdict == signedqr.Genuine || r.Verdict.Doubtful()
	if !signed || r.Claim == nil || r.Claim.Kind != string(letter.Receipt) {
		return Claim{}, ErrNoReceipt
	}
	code, err := dossier.ParseCode(r.Claim.Code)
	if err != nil {
		return Claim{}, ErrNoReceipt
	}
	c, err := FromRef(code, r.Claim.Ref)
	const roundedOff = int64(time.Minute/time.Millisecond) - 1 // a stamp has no seconds
	item := indicator.Item{Begun: r.Claim.At.UnixMilli() + roundedOff, Due: indicator.Never}
	if !r.Claim.Due.IsZero() {
		item.Due = r.Claim.Due.UnixMilli() + roundedOff
	}
	c.Basis, c.stages = ByReceipt, []stage{{Item: item}}
	c.hearsay = r.Office != code.Office || r.Verdict == signedqr.LostKey
	return c, err
}

// FromEvidence replays a dossier, and measures it as the office's own figures do.
func FromEvidence(o evidence.Opened) (Claim, error) {
	if !o.Report.Good || o.Report.Code == "" || len(o.Root) == 0 {
		return Claim{}, ErrNoDossier
	}
	last, err := dossier.Replay(o.Root)
	if err != nil {
		return Claim{}, err
	}
	code, err := dossier.ParseCode(last.Code)
	if err != nil || last.IsInError() {
		return Claim{}, ErrNoDossier
	}
	c, _ := FromRef(code, RefOfRoot(last)) // it has a key
	c.Basis, c.known = ByEvidence, last.At

	ending := status.Ending(&last)
	if last.Holds(string(o.Report.Maker.Code)) && !ending.Uncounted() { // else it may be behind
		c.known = o.Report.Made.UnixMilli()
	}
	c.inexact = (last.Extended || ending.WithoutResult()) && len(dossier.Uncounted(last)) > 0
	for _, office := range append(slices.Clip(last.Former), last.Answers()) {
		c.holders = append(c.holders, directory.OfficeCode(office))
	}
	c.stages, err = stagesOf(o.Root, last, o.Edition)
	return c, err
}

func stagesOf(chain []dossier.Signed, last dossier.State, e *edition.Edition) (out []stage, err error) {
	plan, days, err := rulesOf(last, e)
	if err != nil {
		return nil, err
	}
	var s dossier.State
	for _, event := range chain {
		if s, err = dossier.Apply(s, event); err != nil {
			return nil, err
		}
		if s.Code != "" && !status.Ending(&s).Uncounted() {
			withoutResults := s
			withoutResults.Issues = nil
			out = append(out, stage{s.At, indicator.OfDossier(s, plan, days), status.SolvedAt(&withoutResults, &plan)})
		}
	}
	return out, nil
}

// rulesOf finds the procedure and the calendar of a dossier. Which office does a step changes no date.
func rulesOf(s dossier.State, e *edition.Edition) (dossier.Plan, *deadline.Calendar, error) {
	var p directory.Procedure
	if entered := s.Submission.Local; entered != nil {
		p = terms.Adjust(entered.Procedure(), s.Submission.Filer, s.Case)
	}
	courses := directory.Annex{Body: course.Builtin()}
	for _, row := range e.Procedures {
		a, isAnnex := edition.AnnexIn(row)
		switch {
		case !isAnnex && row.Code == s.Procedure && row.Version == s.ProcVersion:
			p = terms.Adjust(row, s.Submission.Filer, s.Case)
		case a.Name == course.Annex && a.From >= courses.From && a.From <= directory.DateOf(time.UnixMilli(s.Begun)):
			courses = a
		}
	}
	if p.Code == "" || e.Calendar == nil {
		return dossier.Plan{}, nil, fmt.Errorf("%w: edition %d lacks its procedure or calendar", ErrNoDossier, e.Number)
	}
	book, _ := course.Parse(courses.Body) // without courses, steps run one after the other, as they do at a node
	days, err := deadline.New(*e.Calendar)
	places := slices.Repeat([]string{s.Office}, len(p.Route))
	return dossier.Plan{Procedure: p, Places: places, Course: book.Of(p)}, days, err
}

// signingTime is how far an event and a month's signature may be apart, with either of them the first.
const signingTime = int64(time.Minute / time.Millisecond)

// stagesAt returns the stages in which the dossier can have been when a month was signed. Sure tells that it cannot
// have been in another.
func (c Claim) stagesAt(at int64) (out []stage, sure bool) {
	for i, s := range c.stages {
		over := i+1 < len(c.stages) && c.stages[i+1].from < at-signingTime
		if !over && (i == 0 || s.from <= at+signingTime) {
			out = append(out, s)
		}
	}
	return out, c.Basis == ByEvidence && c.known >= at
}

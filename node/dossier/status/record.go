package status

import "motcua/node/dossier"

// Record has what every release stores in the row of a dossier, and sends to other offices.
//
// Nearly all summaries follow from it. Only the others are stored and sent beside it, so that rows stay small and an
// older node reads as many of them as it can.
type Record struct {
	Code   dossier.Status
	Office string // that writes the chain
	Holder string
	Body   string // who got it on paper; a row does not say
	Due    int64  // as in [Summary]

	Unsigned  bool   // see [dossier.AwaitsSignature]
	Withheld  bool   // see [dossier.Withheld]
	ChangedTo string // as in [dossier.State]
	GoesOn    string // see [dossier.State.GoesOn]

	// Exact is the summary where the fields above do not tell it; else nil. See [Record.Beyond].
	Exact *Summary
}

// FromRecord is the summary that [Of] gave when a record was written.
func FromRecord(r Record) Summary {
	if r.Exact != nil {
		return *r.Exact
	}

	out := Summary{Code: r.Code, Holder: Holder{Office: r.Holder}, Due: r.Due, Unsigned: r.Unsigned}
	switch {
	case r.ChangedTo != "":
		out.Next.Code = r.ChangedTo
		return out.in(ProcedureChanged)
	case r.GoesOn != "":
		out.Next.Note = r.GoesOn
		return out.in(Continued)
	case r.Code == dossier.StatusDone && r.Withheld:
		return out.in(Unsigned)
	case r.Code == dossier.StatusWaiting && r.Holder == r.Office: // it may be out on paper
		out.Holder = Holder{Body: r.Body}
	}
	return out.in(Phase(r.Code))
}

// Beyond returns what is to be kept as the Exact of a record: nil where the record tells the summary by itself.
func (r Record) Beyond(s Summary) *Summary {
	r.Exact = nil
	if FromRecord(r) == s {
		return nil
	}
	return &s
}

// FromDirectory is the summary of a record that has only the status code, as the directory keeps it. That code does
// not tell a dossier which was stopped from one which goes on elsewhere, so the summary claims neither.
func FromDirectory(r Record) Summary {
	out := FromRecord(r)
	out.Partial = true
	if out.Phase == Stopped {
		return out.in(Closed)
	}
	return out
}

// Explains tells whether a summary that was known before says more than the directory's later word, and still holds:
// the chain had ended, and the directory was told just that code.
func (s Summary) Explains(told Summary) bool {
	return !s.Partial && s.Code.Ended() && s.ForDirectory() == told.Code
}

// ChangedTo is the code of the dossier under the right procedure, "" for none.
func (s Summary) ChangedTo() string {
	if s.Phase != ProcedureChanged {
		return ""
	}
	return s.Next.Code
}

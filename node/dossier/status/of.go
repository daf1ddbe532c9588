package status

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Facts are all that decides where a dossier stands.
type Facts struct {
	Root *dossier.State
	Plan *dossier.Plan
	// Results are those of all its chains, with the recalls that the chains lack.
	Results []dossier.Issue
	// Books is the phase that the books of certification give it, "" for none. Office keeps those books.
	Books  Phase
	Office string
}

// Of says where a dossier stands.
func Of(f Facts) Summary {
	return OfChain(f.Root, f.Plan).WithResults(f.Root, f.Plan, f.Results).WithBooks(f.Books, f.Office)
}

// OfChain says what one chain tells by itself. It is for the part that an office was asked for, and for comparing
// the states before and after an event. To say where a dossier stands, ask [Of].
func OfChain(s *dossier.State, pl *dossier.Plan) Summary {
	code := pl.StatusIn(*s)
	out := Summary{
		Code:     code,
		Holder:   holderOf(s, pl),
		Due:      Due(s),
		Next:     nextOf(s),
		Unsigned: dossier.AwaitsSignature(*s),
	}.in(phaseOf(s, code))

	if duty := dossier.OpenDuty(*s); duty.From != 0 && out.Phase.InProgress() {
		out = out.withDuty(duty)
	}

	switch s.Mail.Last {
	case action.Mailed:
		out.Post = InThePost
	case action.Undelivered:
		out.Post = CameBack
		out.Turn = Applicant
	case action.Lost:
		out.Post = Lost
		out.Turn = Desk
	}
	return out
}

// Ending is the phase in which a chain has ended, "" for one that has not. It needs no plan.
func Ending(s *dossier.State) Phase {
	if !s.Ended() {
		return ""
	}
	return phaseOf(s, s.Status)
}

// OfRequest says where a part stands that its office has not taken in hand.
func OfRequest(c dossier.Child) Summary {
	return Summary{Code: dossier.StatusRequested, Holder: Holder{Office: c.To}, Due: c.Due}.in(Requested)
}

func phaseOf(s *dossier.State, code dossier.Status) Phase {
	switch {
	case s.ChangedTo != "":
		return ProcedureChanged
	case s.Cause == dossier.WrongPerson && !s.IsChild:
		return InError
	case s.GoesOn() != "":
		return Continued
	case code == dossier.StatusReported && s.Cause != 0:
		return Stopped
	case code == dossier.StatusReported && len(s.Wished) > 0:
		return SentBack
	case s.MemoReturned:
		return MemoReturned
	case code == dossier.StatusDone && dossier.Withheld(*s):
		return Unsigned
	case code == dossier.StatusDone && dossier.PaperTravels(s):
		return OnItsWay
	}
	return Phase(code)
}

// holderOf is the office with an open request, or whoever got the step at hand by letter, or else the chain's own.
func holderOf(s *dossier.State, pl *dossier.Plan) Holder {
	if request, open := s.Open(); open {
		return Holder{Office: request.Holder()}
	}

	own := Holder{Office: s.Answers()}
	step, left := pl.Next(*s)
	if !left || !pl.Away(*s, step) {
		return own
	}

	for _, letter := range s.Referrals {
		if !letter.Open() || letter.Step == "" {
			continue
		}
		if step < len(pl.Places) && pl.Places[step] != s.Office {
			return Holder{Office: pl.Places[step], Body: letter.Body}
		}
		return Holder{Body: letter.Body}
	}
	return own
}

func nextOf(s *dossier.State) Ref {
	if note := s.GoesOn(); note != "" {
		return Ref{System: s.Continuation.System, Code: s.Continuation.Code, Note: note}
	}
	return Ref{Code: s.ChangedTo}
}

// Due is [Summary.Due] of a chain. It needs no plan.
func Due(s *dossier.State) int64 {
	if s.Paused() {
		return s.Pause.Until
	}

	stoppedAt := dossier.Stands(*s) / 1000
	if stoppedAt != 0 && stoppedAt < s.Due {
		return 0
	}
	return s.Due
}

func (s Summary) withDuty(duty dossier.Duty) Summary {
	if s.Due == 0 {
		s.Clock = PausedForDuty
	}
	if duty.NoticeAt != 0 {
		s.Turn = Applicant
	}
	return s
}

// WithResults is the step of [Of] that adds the results. An office that has reported may have corrected its result
// since, and not signed the correction yet; or recalled it, so that nothing is left to return.
func (s Summary) WithResults(root *dossier.State, pl *dossier.Plan, all []dossier.Issue) Summary {
	switch {
	case root.Mail.Last != 0 && AllRecalled(root, pl, all): // whatever the post has reported since
		s.Post = PostVoid
		s.Turn = Nobody
		return s
	case !s.Phase.StepsDone():
		return s
	case AllRecalled(root, pl, all):
		return s.recalled(SolvedAt(root, pl) != Never)
	case slices.ContainsFunc(all, dossier.Issue.AwaitsSignature):
		return s.in(Unsigned)
	default:
		return s
	}
}

// recalled puts a summary into that phase. Its time runs on if no result was ever signed.
func (s Summary) recalled(wasSigned bool) Summary {
	s = s.in(Recalled)
	if !wasSigned {
		s.Clock = Running
	}
	return s
}

// AllRecalled tells whether a dossier is approved, and none of the results that were given holds.
func AllRecalled(root *dossier.State, pl *dossier.Plan, all []dossier.Issue) bool {
	holds := func(result dossier.Issue) bool { return result.Amended.IsZero() && len(result.Files) > 0 }
	if root.Outcome != dossier.Approved || len(all) == 0 || slices.ContainsFunc(all, holds) {
		return false
	}

	cameOnPaper := func(part dossier.Part) bool { return part.Ready }
	return !slices.ContainsFunc(pl.Parts(*root), cameOnPaper)
}

// Books is what the books of certification say of a dossier. Phase is "" where they add nothing.
type Books interface{ Phase() Phase }

// Phase lets a phase stand for the [Books] that give it.
func (p Phase) Phase() Phase { return p }

// WithBooks is the last step of [Of], for a summary that was read from a [Record]. A counter ends the chain when it
// enters a certification, so only an office's books know whether that was signed.
func (s Summary) WithBooks(books Books, office string) Summary {
	if s.Phase != Returned || books.Phase() == "" {
		return s
	}

	s.Holder.Office = office
	return s.in(books.Phase())
}

// WithoutBooks is the summary as rows and sheets have it. Every release reads the books beside them.
func (s Summary) WithoutBooks() Summary {
	if !s.Phase.LacksCertification() && s.Phase != Untold {
		return s
	}
	return s.in(Returned)
}

// StepIndex returns where a step stands in a route, or -1 if the route has no such step.
func StepIndex(route []directory.Step, id string) int {
	return slices.IndexFunc(route, func(s directory.Step) bool { return s.ID == id })
}

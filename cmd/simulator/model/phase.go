package model

import (
	"cmp"
	"slices"
	"time"
)

// A History is what has happened to a dossier. The events of a part follow the request for it.
type History struct {
	Office   string // that has the dossier at present
	Route    []Step
	Events   []Event
	OnPaper  bool // the original of its last result is a sheet of paper
	Recalled bool // it has had results, and none of them holds
	Rejects  bool // its last decision is a rejection

	Results, Sheets int    // how many results it has had, and how many of them on paper
	Desk            string // where the applicant collects, if that is another office

	Entries []Entry // in the books of certification
}

// A Step is one of a route, with the office that does it.
type Step struct {
	ID, Kind, Office string
	HasNode          bool
	Outside          bool // a body that is no office does it
	Parallel         bool
}

// An Event is a line of a history.
type Event struct {
	Action
	Office, Step string
}

// A Position is where a dossier stands. Its phase is named as in the API.
type Position struct {
	Phase   string
	Holder  string // "" after the end, and at an outside body
	OnPaper bool   // its holder has got it by letter
	Unknown string // why the model cannot tell, or ""
}

// walk is a dossier while its events are followed.
type walk struct {
	History
	keeper    string
	progress  progress
	undo      []progress // before each step that was done here
	ending    string     // the phase, "" before the end
	asked     *Event     // the applicant, who has not replied
	requests  []string   // the offices that are working on it, each asked by the one before
	below     progress   // what they have done
	letter    string     // what an open letter asks for
	duty      bool
	unsigned  bool
	onItsWay  bool // to a successor
	uncertain string

	paperAt    string // the office that has decided last, or arrived
	paperMoved bool   // an original may be at another office than the dossier
	paperLost  bool   // the model does not follow it
}

// arrived stands for the desk that returns the result.
const arrived = "arrived"

// progress is how far the work has come.
type progress struct {
	phase string
	next  int // in the route
}

// What a letter asks for.
const forStep, forOpinion = "step", "opinion"

// PositionAt follows a history, by the manual's page on dossiers. The moment matters only to a request for a reply.
func (t *Tables) PositionAt(h History, now time.Time) Position {
	w := walk{History: h, keeper: h.Office, progress: progress{phase: "submitted"}}
	if len(h.Events) > 0 {
		w.keeper = h.Events[0].Office
	}

	for _, e := range h.Events {
		w.followSignature(e)
		w.followPaper(e)
		switch {
		case w.onItsWay && e.Event == "taken":
			w.keeper = e.Office
			w.onItsWay = false
		case e.Office == w.keeper:
			w.followOwn(e)
		default:
			w.followPart(e)
		}
	}

	switch {
	case w.ending == "served":
		return w.positionInBooks()
	case w.ending != "":
		return Position{Phase: w.ending}
	}

	p := w.position()
	p.Unknown = w.uncertain
	if p.Phase == "done" && w.Sheets > 0 && (w.paperMoved || w.Desk != "") {
		p.Phase, p.Unknown = w.phaseOfPaper(p.Unknown)
	}
	if w.asked != nil {
		p.Phase, p.Unknown = t.phaseOfAsked(*w.asked, now, p.Unknown)
	}
	if w.onItsWay || slices.ContainsFunc(h.Route, func(s Step) bool { return s.Parallel }) {
		p.Unknown = "it is at two places"
	}
	return p
}

func (t *Tables) phaseOfAsked(asked Event, now time.Time, unknown string) (phase, _ string) {
	lastDay, err := time.ParseInLocation("02/01/2006", asked.Form.Get("until"), zone)
	switch {
	case err != nil:
		return "", "the record has no last day for the reply"
	case now.After(t.Calendar.closing(lastDay)):
		return "unanswered", unknown
	}
	return "supplement", unknown
}

func (w *walk) followSignature(e Event) {
	switch {
	case e.Event == "decided", e.Event == "corrected":
		w.unsigned = true
	case signs(e.Event):
		w.unsigned = false
	case e.Event == "recalled" && w.unsigned && w.OnPaper:
		w.uncertain = "an unsigned result was recalled"
	}
}

func (w *walk) followPaper(e Event) {
	switch e.Event {
	case "decided":
		w.paperAt = e.Office
		w.paperMoved = w.paperMoved || e.Office != w.keeper
	case "paper_arrived":
		w.paperAt = arrived
		w.paperMoved = true
	case "delivery_chosen":
		w.paperLost = w.paperLost || w.paperAt == arrived
	case "taken", "reopened", "part_returned", "answered":
		w.paperLost = true
	}
}

// phaseOfPaper is that of a dossier whose steps are done, and whose result is signed by hand.
func (w *walk) phaseOfPaper(unknown string) (phase, _ string) {
	switch {
	case w.paperLost || w.Results > 1:
		return "", "the model follows one original, on one way"
	case w.paperAt == arrived || w.paperAt == cmp.Or(w.Desk, w.keeper):
		return "done", unknown
	}
	return "on_its_way", unknown
}

// signs tells whether an event shows that a sheet is signed: somebody confirms that, or the sheet leaves its office.
func signs(event string) bool {
	return slices.Contains([]string{"hand_signed", "reported", "part_returned", "returned", "collected"}, event)
}

var endings = map[string]string{
	"refused": "refused", "stopped": "stopped", "discontinued": "stopped", "procedure_changed": "procedure_changed",
	"returned": "returned", "served": "served",
}

// followOwn follows an event of the office that has the dossier.
func (w *walk) followOwn(e Event) {
	w.ending = cmp.Or(endings[e.Event], w.ending)

	switch e.Event {
	case "accepted":
		w.progress = progress{phase: "accepted"}
		w.asked = nil
	case "asked":
		w.asked = &e
	case "supplemented", "revised":
		w.asked = nil
		if w.progress.phase == "submitted" {
			w.progress.phase = "resubmitted"
		}
	case "step_done", "decided":
		w.undo = append(w.undo, w.progress)
		w.progress = w.after(e.Step)
	case "step_undone", "decision_undone":
		w.takeBack()
	case "reopened":
		w.reopen(e)
	case "handed_over":
		w.onItsWay = true
	case "received", "taken", "consulted", "lapsed":
		w.uncertain = "the model does not follow " + e.Event + " at the dossier's own office"
	default:
		w.followWaiting(e)
	}
}

// followWaiting follows the requests and letters of the office that has the dossier.
func (w *walk) followWaiting(e Event) {
	switch e.Event {
	case "requested":
		w.requests = []string{w.step(e.Step).Office}
		w.below = progress{"processing", w.progress.next}
	case "noted":
		w.requests = nil
		w.progress = w.below
	case "referred":
		w.refer()
	case "duty_asked":
		w.duty = true
		w.progress.phase = "processing"
	case "duty_settled":
		w.duty = false
		w.finishByLetter(e)
	case "answered":
		if !w.duty {
			w.letter = ""
		}
		w.finishByLetter(e)
	}
}

// followPart follows an event of an office that was asked.
func (w *walk) followPart(e Event) {
	switch e.Event {
	case "requested":
		w.requests = append(w.requests, w.step(e.Step).Office)
	case "noted":
		w.requests = w.requests[:min(len(w.requests), max(len(w.requests)-1, 1))]
	case "step_done", "decided", "answered", "duty_settled":
		if e.Step != "" {
			w.below = w.after(e.Step)
		}
	case "handed_over", "step_undone", "decision_undone", "consulted", "memo_returned":
		w.uncertain = "the model does not follow " + e.Event + " in a part"
	}
}

func (w *walk) step(id string) Step { return first(w.Route, func(s Step) bool { return s.ID == id }) }

func (w *walk) index(id string) int {
	return slices.IndexFunc(w.Route, func(s Step) bool { return s.ID == id })
}

// after is the progress once a step is done.
func (w *walk) after(id string) progress {
	if w.step(id).Kind == "decide" {
		return progress{"decided", w.index(id) + 1}
	}
	return progress{"processing", w.index(id) + 1}
}

func (w *walk) takeBack() {
	last := len(w.undo) - 1
	if last < 0 {
		w.uncertain = "a step of another office was taken back"
		return
	}

	w.progress = w.undo[last]
	w.undo = w.undo[:last]
}

func (w *walk) reopen(e Event) {
	if w.requests != nil || w.letter != "" || w.duty {
		w.uncertain = "it was reopened while it waited for others"
	}

	w.ending = ""
	w.asked = nil
	w.undo = nil
	w.progress.phase = "processing"
	if e.Step != "" {
		w.progress.next = w.index(e.Step)
	}
}

// refer follows a letter. It asks for the step at hand if that is done without a node, and else for an opinion.
func (w *walk) refer() {
	if w.letter != "" {
		w.uncertain = "several letters are open"
	}

	w.progress.phase = "processing"
	w.letter = forOpinion
	if next := w.Route[w.progress.next]; next.Outside || !next.HasNode {
		w.letter = forStep
	}
}

func (w *walk) finishByLetter(e Event) {
	if e.Step != "" {
		w.progress = w.after(e.Step)
	}
}

// position is that of a dossier which has not ended, apart from what its applicant is asked for.
func (w *walk) position() Position {
	here := Position{Phase: w.progress.phase, Holder: w.keeper}
	if here.Phase == "submitted" || here.Phase == "resubmitted" {
		return here
	}

	next := w.Route[w.progress.next]
	switch {
	case w.requests != nil:
		return Position{Phase: "waiting", Holder: w.requests[len(w.requests)-1]}
	case next.Outside && (w.letter == forStep || w.duty):
		return Position{Phase: "waiting", OnPaper: true}
	case w.letter == forStep:
		return Position{Phase: "waiting", Holder: next.Office, OnPaper: true}
	case w.duty, w.letter == forOpinion && (next.Kind != "check" || next.Office != w.keeper):
		here.Phase = "waiting"
	case next.Kind != "return" && !w.Rejects:
	case w.Recalled && !w.Rejects:
		here.Phase = "recalled"
	case w.unsigned && w.OnPaper:
		here.Phase = "unsigned"
	default:
		here.Phase = "done"
	}
	return here
}

// SolvedAt is when a dossier was solved whose steps were all done at a moment. That is not before its result was first
// signed, and it is zero while the result is unsigned.
func (h History) SolvedAt(stepsDone time.Time) time.Time {
	signed, waits := time.Time{}, false
	for _, e := range h.Events {
		switch {
		case e.Event == "decided":
			waits = h.OnPaper
		case waits && signs(e.Event):
			signed = e.At
			waits = false
		}
	}

	if waits {
		return time.Time{}
	}
	return later(stepsDone, signed)
}

// courses is the configuration table that says how steps run.
type courses struct {
	Courses []course
}

type course struct {
	Procedure string
	Steps     []courseStep
}

type courseStep struct {
	ID, Outside string
	Parallel    bool
}

// StepOf adds to a step of a procedure what the tables say of it.
func (t *Tables) StepOf(procedure string, s Step) Step {
	steps := first(t.courses.Courses, func(c course) bool { return c.Procedure == procedure }).Steps
	how := first(steps, func(c courseStep) bool { return c.ID == s.ID })

	s.Outside = how.Outside != ""
	s.Parallel = how.Parallel
	return s
}

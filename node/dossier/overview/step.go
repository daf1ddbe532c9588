package overview

import (
	"cmp"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// Step is where a step of the route stands.
type Step struct {
	Office Ref       `cbor:"1,keyasint"`
	State  StepState `cbor:"2,keyasint"`
	At     Millis    `cbor:"3,keyasint,omitempty"` // when it was done
	By     string    `cbor:"4,keyasint,omitempty"`
	Note   string    `cbor:"5,keyasint,omitempty"`
	For    string    `cbor:"6,keyasint,omitempty"` // on whose behalf

	Body string  `cbor:"110,keyasint,omitempty"` // the outside body that was asked for it,
	Due  Seconds `cbor:"111,keyasint,omitempty"` // and by when

	Step directory.Step `cbor:"-"` // as the catalogue has it
	// Unknown tells that State is old: the step is another office's, and may have been done since.
	Unknown bool `cbor:"-"`
}

// StepState is where a step of the route stands.
type StepState string

// The states of a step.
const (
	StepDone    StepState = "done"
	StepCurrent StepState = "current"
	StepSent    StepState = "sent" // asked of the other office, which has not answered
	StepAhead   StepState = "ahead"
	StepSkipped StepState = "skipped" // passed over after a rejection
)

// stepsOf says where every step of the route stands.
func stepsOf(root dossier.State, pl dossier.Plan, done map[string]Step) []Step {
	next, left := pl.Next(root)
	out := make([]Step, len(pl.Places))
	earlier := slices.IndexFunc(pl.Procedure.Route, func(st directory.Step) bool {
		return root.Submission.Earlier != nil && root.Submission.Earlier.Done == st.ID
	})
	repeats := root.Reopenings > 0 || slices.ContainsFunc(root.Children, func(c dossier.Child) bool { return c.Void })
	for i, st := range pl.Procedure.Route {
		out[i] = Step{Office: RefTo(pl.Places[i]), State: StepAhead}
		if v, ok := done[st.ID]; ok && (!repeats || !left || i < next) {
			v.State = StepDone
			out[i] = v
			continue
		}
		switch {
		case !root.Ended() && pl.Away(root, i):
			out[i].State = StepSent
		case left && i == next:
			out[i].State = StepCurrent
		case i <= earlier && (!left || i < next):
			out[i].State = StepDone // in the system before, and so without a time
		case !left || i < next:
			out[i].State = StepSkipped
		}
	}
	return out
}

// doneSteps are the steps that events say are done.
func doneSteps(pl dossier.Plan, root []dossier.Signed, kids map[digest.Digest][]dossier.Signed) map[string]Step {
	out := map[string]Step{}
	note := func(chain []dossier.Signed) {
		for _, e := range dossier.WithoutUndone(chain) {
			v := eventOf(e)
			if v.Kind == action.Returned {
				v.StepID = pl.Procedure.Route[len(pl.Procedure.Route)-1].ID
			}
			if v.Kind == action.Served {
				for _, st := range pl.Procedure.Route {
					step := Step{Office: v.Office, At: v.At}
					if st.Kind != directory.StepDecide { // the event does not say who signed
						step.By, step.For = v.Actor, v.For
					}
					out[st.ID] = cmp.Or(out[st.ID], step)
				}
			}
			if v.StepID != "" && v.Kind != action.Requested && v.Kind != action.PartReturned && v.Kind != action.Reopened &&
				v.At >= out[v.StepID].At {
				out[v.StepID] = Step{Office: v.Office, At: v.At, By: v.Actor, Note: v.Note, For: v.For}
			}
		}
	}
	note(root)
	for _, k := range kids {
		note(k)
	}
	return out
}

// StepName is the name of a step of a procedure, or its id where the procedure has no such step.
func StepName(p directory.Procedure, id string) directory.Text {
	for _, s := range p.Route {
		if s.ID == id {
			return s.Name
		}
	}
	return directory.Text{VI: id}
}

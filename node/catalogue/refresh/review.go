package refresh

import (
	"encoding/json"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue"
)

// This file holds what an editor has decided about each procedure of a draft.
//
// A decision leaves the draft's entry as it is, so it can be taken back. It is applied when the draft becomes an
// order. It names the entry that the editor saw, and lapses when that changes.

// The answers to a mark.
const (
	Right     = "right"
	Everybody = "everybody" // must bring the document
	Some      = "some"      // only some applicants must
	Unsure    = "unsure"    // the mark is published with the procedure
)

// Decision accepts or declines the change of one procedure.
type Decision struct {
	Of       string         `json:"of"`                 // the [Fingerprint] of the entry
	Declined string         `json:"declined,omitempty"` // the reason
	Answers  map[int]string `json:"answers,omitempty"`  // by the place among [Doubts]
	Revised  bool           `json:"revised,omitempty"`  // it was made after a proposal of the draft had come back
}

// Decisions are by the code of a procedure.
type Decisions map[string]Decision

// Fingerprint changes with anything in an entry.
func Fingerprint(e *catalogue.Entry) string {
	b, _ := json.Marshal(e) // a draft is stored as JSON
	return digest.Of(b).String()
}

// Of returns the decision about an entry. It is zero if there is none, or if the entry has changed since.
func (all Decisions) Of(e *catalogue.Entry) Decision {
	if d := all[e.Code]; d.Of == Fingerprint(e) {
		return d
	}
	return Decision{}
}

// Doubts returns the open marks of an entry. A mark that came without a reason is about its whole part.
func Doubts(e *catalogue.Entry) (out []catalogue.Doubt) {
	for _, m := range e.Check {
		own := slices.DeleteFunc(slices.Clone(e.Doubts), func(d catalogue.Doubt) bool { return d.Mark != m })
		if len(own) == 0 {
			own = []catalogue.Doubt{{Mark: m}}
		}
		out = append(out, own...)
	}
	return out
}

// Answers returns the answers that a doubt takes.
func Answers(e *catalogue.Entry, d catalogue.Doubt) []string {
	if documentOf(e, d) >= 0 {
		return []string{Some, Everybody, Unsure}
	}
	return []string{Right, Unsure}
}

// documentOf is the place of the document that a doubt is about, or -1.
func documentOf(e *catalogue.Entry, d catalogue.Doubt) int {
	return slices.IndexFunc(e.Requirements, func(q directory.Requirement) bool { return q.ID == d.Row })
}

// Settle returns a copy of an entry as the answers leave it. A mark without an answer stays.
func (d Decision) Settle(e *catalogue.Entry) catalogue.Entry {
	out := *e
	out.Requirements = slices.Clone(e.Requirements)
	out.Check = nil

	for i, doubt := range Doubts(e) {
		if answer := d.Answers[i]; answer == "" || answer == Unsure {
			out.Check = slices.Compact(append(out.Check, doubt.Mark))
		} else if document := documentOf(e, doubt); document >= 0 {
			out.Requirements[document].Optional = answer == Some
		}
	}
	return out
}

package evidence

import (
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
)

// Report is what a check has found, for people ([Report.Tell]) and programs. Its fields may grow.
type Report struct {
	// Good tells that every signature holds and nothing is missing. Where there are Doubts, somebody has to look into
	// them all the same.
	Good bool `json:"good"`
	// Slim tells that the file proves one result, and has no more of the dossier.
	Slim bool `json:"slim,omitempty"`
	// Faults are why it is not good; Doubts what may be honest or not, whatever is signed; Notes what cannot be known
	// from any file.
	Faults []Finding `json:"faults"`
	Doubts []Finding `json:"doubts"`
	Notes  []Finding `json:"notes"`

	Province    directory.Text        `json:"province"`
	Fingerprint directory.Fingerprint `json:"fingerprint"`
	// Known tells that the reader has this fingerprint from elsewhere.
	Known     bool      `json:"known"`
	Edition   uint64    `json:"edition"`
	EditionAt time.Time `json:"edition_at"`
	Maker     Office    `json:"made_by"`
	Made      time.Time `json:"made_at"`

	Code       string         `json:"code,omitempty"`
	Submission string         `json:"submission"` // its code
	Applicant  string         `json:"applicant"`
	Filed      time.Time      `json:"filed_at,omitzero"`
	Portal     Office         `json:"filed_at_portal_of"`
	Received   bool           `json:"received_by_office,omitempty"` // by the staff of Portal, and not online
	Procedure  directory.Text `json:"procedure"`
	Status     dossier.Status `json:"status"`
	Phase      status.Phase   `json:"phase,omitempty"`
	ChangedTo  string         `json:"changed_to,omitempty"`
	GoesOn     string         `json:"goes_on,omitempty"` // see [dossier.State.GoesOn]
	Events     []Event        `json:"events"`
	Files      []File         `json:"files"`
}

// Office is an office as it was named on the day in question.
type Office struct {
	Code directory.OfficeCode `json:"code"`
	Name directory.Text       `json:"name"`
}

// Event is one event of the dossier.
type Event struct {
	ID      digest.Digest   `json:"id"`
	Chain   int             `json:"chain"` // 0 for the root, then the parts asked of others
	Seq     uint64          `json:"seq"`
	Kind    action.Kind     `json:"kind"`
	Outcome dossier.Outcome `json:"outcome,omitempty"` // of a decision
	At      time.Time       `json:"at"`                // as the office's clock had it
	Office  Office          `json:"office"`
	To      *Office         `json:"to,omitempty"`    // that it was forwarded or handed over to
	Step    directory.Text  `json:"step,omitzero"`   // that was done
	Entry   string          `json:"entry,omitempty"` // number, volume and day in a ministry's register, and its name
	By      string          `json:"by,omitempty"`
	Role    string          `json:"role,omitempty"`
	For     string          `json:"for,omitempty"` // on whose behalf
	Key     digest.Digest   `json:"key"`           // that has signed it
	Good    bool            `json:"good"`
	// Seen is when the directory had seen proof of it at the latest, zero where it had not.
	Seen time.Time `json:"seen,omitzero"`
}

// File is a paper or result that the dossier names.
type File struct {
	Name   string        `json:"name"`
	Digest digest.Digest `json:"digest"` // of its bytes
	Size   int64         `json:"size"`
	Result bool          `json:"result"`
	Event  int           `json:"event"` // that brought it, in Events
	// Message tells that it was sent with a message. Then it is neither a paper nor a result.
	Message bool `json:"message,omitempty"`
	// OnPaper tells that it is a print or scan of a result whose original is signed by hand.
	OnPaper bool `json:"on_paper,omitempty"`
	// Of a result: its reference, and whether it holds.
	Ref string `json:"ref,omitempty"`
	Standing
}

// FromAsked tells whether a file came with an event of an office that was asked.
func (r Report) FromAsked(f File) bool {
	return f.Event >= 0 && f.Event < len(r.Events) && r.Events[f.Event].Chain > 0
}

// What a Finding can be about beside an event.
const (
	whole      = -1 // the dossier
	submission = -2 // its handing in
	making     = -3 // the making of the file
)

// Finding is a fault, a doubt or a note.
type Finding struct {
	Code Code `json:"code"`
	// Event is the one that it is about, in Events; -1 for the whole dossier, -2 for its submission, -3 for the making
	// of the file.
	Event  int       `json:"event"`
	Office *Office   `json:"office,omitempty"`
	At     time.Time `json:"at,omitzero"`
	Count  uint64    `json:"count,omitempty"`
	// Detail is the plain reason of a program, for those who look into it.
	Detail string `json:"detail,omitempty"`
}

// Code says what was found. Append only.
type Code string

// The faults.
const (
	BadProvince  Code = "province"  // the fingerprint is another province's
	BadEdition   Code = "edition"   // the directory has not signed the edition
	BadStatement Code = "statement" // the office that made the file has not signed this content
	BadEvent     Code = "event"     // an event is not as it was signed
	BadKey       Code = "key"       // it was signed with a key that was not the office's
	BadRevoked   Code = "revoked"   // the key was revoked before
	BadGap       Code = "gap"       // events before it are missing
	BadOrder     Code = "order"     // it does not follow the one before
	BadRule      Code = "rule"      // no office could have done this then
	BadEnd       Code = "end"       // events at the end of a chain are missing
	BadChain     Code = "chain"     // a chain is not of this dossier, or one is missing
	BadLog       Code = "log"       // it is not in the office's log where the file says
)

// The doubts. Their time is when the key was revoked or enrolled, and when the directory saw it.
const (
	DoubtKey   Code = "late_key"  // signed with a key that was revoked later, and nobody had seen it before
	DoubtEarly Code = "early_key" // dated before the office had the key
	DoubtDate  Code = "late_seen" // the directory saw it days after its date
	DoubtPlace Code = "place"     // the procedure has another office do this step, or has no such step
	DoubtAhead Code = "ahead"     // dated after the directory saw it
	DoubtBack  Code = "back"      // dated before the event that it follows; the time is that one's
)

// The notes.
const (
	NoteUnknown Code = "unknown" // the reader has given no fingerprint
	NoteLater   Code = "later"   // what happened after the file was made is not in it
	NoteKeys    Code = "keys"    // nor what keys were revoked after the edition
	NoteUnseen  Code = "unseen"  // the date of the last events is the office's own
	NoteClock   Code = "clock"   // the clock of a new machine was slow; it was seen soon after
	NoteEarlier Code = "earlier" // it was moved in; what the system before did was not signed
	NotePart    Code = "part"    // the events of a part that another office does are not in it

	// NoteBorrowed: Count events, from this one on, were not dated by the office's clock. Detail is the officer who had
	// confirmed the time, "" for the province's time.
	NoteBorrowed Code = "borrowed"
)

// FileOf finds the result that has these bytes, else the paper that has.
func (r Report) FileOf(d digest.Digest) (out File, ok bool) {
	for _, f := range r.Files {
		if f.Digest == d && (f.Result || !ok || out.Message) {
			out, ok = f, true
		}
	}
	return out, ok
}

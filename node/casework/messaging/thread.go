package messaging

import (
	"slices"
	"time"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
)

// The bounds of a message, and of what each side writes in one dossier.
const (
	MaxText     = 2000 // characters
	MaxFiles    = 3
	MaxFile     = 10 << 20 // bytes
	MaxMessages = 30
	MaxAllFiles = 12
	MaxHourly   = 5 // of the applicant
	// AfterEnd is for how long after the end of a dossier one may write. What was asked by then can be answered later.
	AfterEnd = 30 * 24 * time.Hour
)

// The rules of messages.
const (
	RuleText   dossier.RuleCode = "message_text"
	RuleFiles  dossier.RuleCode = "message_files"
	RuleMany   dossier.RuleCode = "message_count"
	RuleRate   dossier.RuleCode = "message_rate"
	RuleClosed dossier.RuleCode = "message_closed"
)

// State is how far a message has come.
type State string

// The states. The last three are of an applicant's message alone.
const (
	Waiting    State = "waiting"  // with its sender, for the line
	Declined   State = "declined" // the root has not recorded it
	Recorded   State = "recorded"
	Unanswered State = "unanswered"
	Answered   State = "answered"
	Settled    State = "settled" // an officer has marked that it needs no answer
)

// Entry is a message as a reader sees it.
type Entry struct {
	overview.Message
	State State
	Why   directory.Text // it was declined
	// OnChain tells that the reader's node knows it as recorded, so that its files can be opened.
	OnChain bool
}

// Thread is the messages of a dossier as one node knows them. It is a value, without disk or clock.
type Thread struct {
	// Closed is why the reader can write nothing; nil if they can.
	Closed *dossier.Rule
	// Until is the last moment for writing, zero while the dossier has not ended.
	Until time.Time
	// Root is the office that records the messages.
	Root overview.Ref

	chain    digest.Digest // zero where it is not known
	code     string        // of the submission
	recorded []overview.Message
	sent     []outgoing // from this node, and not among the recorded
}

// Seen is the number of recorded messages. An answer names it, so that it settles none that came later.
func (t Thread) Seen() int { return len(t.recorded) }

// all are the recorded messages, and those that are on their way.
func (t Thread) all() []overview.Message {
	out := slices.Clone(t.recorded)
	for _, o := range t.sent {
		if o.State != Declined {
			out = append(out, o.Message)
		}
	}
	return out
}

// Unanswered counts the applicant's recorded messages that wait for an officer.
func (t Thread) Unanswered() (n int) {
	for _, place := range overview.Unanswered(t.all()) {
		if place < len(t.recorded) {
			n++
		}
	}
	return n
}

// Entries are the messages, oldest first. A mark is no entry: it shows as the state of what it settles.
func (t Thread) Entries() (out []Entry) {
	all := t.all()
	for i, m := range t.recorded {
		out = append(out, Entry{Message: m, State: stateAt(all, i), OnChain: true})
	}
	for _, o := range t.sent {
		out = append(out, Entry{Message: o.Message, State: o.State, Why: o.Why})
	}
	return slices.DeleteFunc(out, func(e Entry) bool { return e.Kind == action.MessageSettled })
}

// stateAt is the state of the recorded message at a place. The first officer who has seen a question decides it.
func stateAt(all []overview.Message, place int) State {
	switch i := slices.IndexFunc(all, func(m overview.Message) bool { return m.Seen > place }); {
	case all[place].Kind != action.MessageReceived:
		return Recorded
	case i < 0:
		return Unanswered
	case all[i].Kind == action.MessageSettled:
		return Settled
	}
	return Answered
}

// lastFrom is the ID of the last message that an office has signed lately, zero for none. The next must not wait for
// an older one: if the root has lost that, nobody may have it to send again.
func (t Thread) lastFrom(office directory.OfficeCode, now time.Time) (id digest.Digest) {
	for _, m := range t.all() {
		if m.Office.Code == office && now.Sub(time.UnixMilli(int64(m.At))) < patience {
			id = m.ID
		}
	}
	return id
}

// closedTo is why no message of a kind can be written at a moment, whatever it says; nil if one can.
func (t Thread) closedTo(k action.Kind, at time.Time) *dossier.Rule {
	written := 0
	for _, m := range t.all() {
		if m.Kind == k {
			written++
		}
	}
	switch {
	case k != action.MessageReceived && t.Unanswered() > 0: // a question can always be answered
		return nil
	case !t.Until.IsZero() && at.After(t.Until):
		return label.Refusal(RuleClosed, "messages.over", int(AfterEnd.Hours()/24))
	case written >= MaxMessages:
		return label.Refusal(RuleMany, "messages.too_many", MaxMessages)
	}
	return nil
}

// against is the bound that a message would pass, nil for none. Sender and root judge it alike.
func (t Thread) against(m dossier.Message) *dossier.Rule {
	at := time.UnixMilli(m.At)
	files, recent := len(m.Files), 0
	for _, old := range t.all() {
		if old.Kind != m.Kind {
			continue
		}
		files += len(old.Files)
		if at.Sub(old.At.Time()).Abs() < time.Hour {
			recent++
		}
	}
	large := slices.ContainsFunc(m.Files, func(f dossier.Attachment) bool { return f.Size > MaxFile })
	switch length := utf8.RuneCountInString(m.Text); {
	case length == 0 && m.Kind != action.MessageSettled:
		return label.Refusal(RuleText, "messages.empty")
	case length > MaxText:
		return label.Refusal(RuleText, "messages.too_long", length, MaxText)
	case len(m.Files) > MaxFiles || large:
		return label.Refusal(RuleFiles, "messages.file_bounds", MaxFiles, MaxFile>>20)
	case files > MaxAllFiles:
		return label.Refusal(RuleFiles, "messages.files_used", MaxAllFiles)
	case m.Kind == action.MessageReceived && recent >= MaxHourly:
		return label.Refusal(RuleRate, "messages.too_fast", MaxHourly)
	}
	return t.closedTo(m.Kind, at)
}

// writableUntil is the last moment for writing in a dossier that has ended at a time, zero for 0.
func writableUntil(ended overview.Millis) time.Time {
	if ended == 0 {
		return time.Time{}
	}
	return ended.Time().Add(AfterEnd)
}

// endOf is when a dossier ended; 0 if it has not, or its history does not say.
func endOf(s overview.Overview) (at overview.Millis) {
	ends := []action.Kind{action.Refused, action.Returned, action.Served, action.Stopped, action.Discontinued,
		action.ProcedureChanged}
	for _, e := range s.History {
		if s.Status.Ended() && !e.Child && slices.Contains(ends, e.Kind) {
			at = e.At
		}
	}
	return at
}

package cloudevent

import (
	"encoding/json"
	"fmt"
	"strconv"
	"time"
)

// The media types of one event, and of a list of events.
const (
	MediaType      = "application/cloudevents+json"
	BatchMediaType = "application/cloudevents-batch+json"
)

// SourcePrefix is followed by the code of the sending office.
const SourcePrefix = "urn:motcua:office:"

// The types of events. That of an act is TypePrefix and the Event of its entry in package action.
const (
	TypePrefix = "vn.motcua.dossier."
	HandedIn   = TypePrefix + "handed_in"    // a submission has reached the office, or the centre for it
	Destroyed  = TypePrefix + "destroyed"    // the dossier was destroyed by a recorded decision
	Unreadable = "vn.motcua.feed.unreadable" // stands for an event of a dossier that the disk has damaged
)

// Event is one event.
type Event struct {
	SpecVersion string    `json:"specversion"`
	ID          string    `json:"id" doc:"The digest of the signed record. It never changes: apply each id once."`
	Source      string    `json:"source" doc:"urn:motcua:office: and the code of the sending office."`
	Type        string    `json:"type" doc:"Such as vn.motcua.dossier.accepted or vn.motcua.dossier.destroyed."`
	Subject     string    `json:"subject" doc:"The id of the dossier. Events of one subject come in order."`
	Time        time.Time `json:"time,omitzero"`
	Sequence    string    `json:"sequence" doc:"Its number at this node, in 20 digits."`
	Previous    string    `json:"previous" doc:"No event for this key has a number between this one and sequence."`
	Cursor      string    `json:"cursor" doc:"Keep it with what you have applied, and go on after it."`
	Audience    string    `json:"audience" doc:"The id of the key that it was made for."`
	ContentType string    `json:"datacontenttype"`
	Data        *Facts    `json:"data,omitempty"`
	Proof
}

// Facts are what happened, and where the dossier stood right after it.
type Facts struct {
	Chain       string    `json:"chain" doc:"The subject, or the id of a part that another office was asked for."`
	Position    uint64    `json:"position" doc:"In its chain, from 1 on. 0 for handed_in and destroyed."`
	Office      string    `json:"office" doc:"Where it happened."`
	Code        string    `json:"code,omitempty" doc:"The dossier's code, from its acceptance on."`
	Submission  string    `json:"submission_code"`
	Procedure   string    `json:"procedure"`
	ProcVersion uint32    `json:"procedure_version"`
	Field       string    `json:"field,omitempty"`
	Status      string    `json:"status" doc:"Of the chain, after this event."`
	Phase       string    `json:"phase,omitempty" doc:"The status, told more exactly: also unsigned, continued and others."`
	Due         time.Time `json:"due,omitzero" doc:"Of the chain. Absent until the time limit counts."`
	Step        string    `json:"step,omitempty" doc:"The step that was done."`
	NextStep    string    `json:"next_step,omitempty"`
	To          string    `json:"to,omitempty" doc:"The office that is asked, or takes over."`
	Part        string    `json:"part,omitempty" doc:"The id of the part that is asked for, or has come back."`
	Outcome     string    `json:"outcome,omitempty" doc:"approved or rejected, once the chain has a decision."`
	Result      string    `json:"result,omitempty" doc:"The reference of the result that this event gives."`
	Amends      string    `json:"amends,omitempty" doc:"That of the result which it corrects or recalls."`
	Method      string    `json:"method,omitempty" doc:"How a result was returned, or money came."`
	Amount      uint64    `json:"amount,omitempty" doc:"In đồng."`
	Undoes      string    `json:"undoes,omitempty" doc:"The id of the event that is taken back."`
	Role        string    `json:"role,omitempty" doc:"Of who acted."`

	Actor     string `json:"actor,omitempty" doc:"For keys that see names."`
	Applicant string `json:"applicant,omitempty" doc:"For keys that see names."`

	Identity string          `json:"identity,omitempty" doc:"The applicant's number. For keys that see all."`
	Note     string          `json:"note,omitempty" doc:"Or the reason. For keys that see all."`
	Answers  json.RawMessage `json:"answers,omitempty" doc:"Of the form. For keys that see all."`
	Files    []EventFile     `json:"files,omitempty" doc:"That came with this event. For keys that see all."`
}

// EventFile is a paper or a result.
type EventFile struct {
	ID        string `json:"id"`
	Name      string `json:"name"`
	MediaType string `json:"media_type"`
	Size      int64  `json:"size"`
	SHA256    string `json:"sha256" doc:"Of its bytes: compare it with what you download."`
}

// Sequence writes a number so that texts sort as their numbers do, as the extension of that name asks.
func Sequence(n uint64) string { return fmt.Sprintf("%020d", n) }

// Number is the number of a verified event.
func (e Event) Number() uint64 {
	n, _ := strconv.ParseUint(e.Sequence, 10, 64)
	return n
}

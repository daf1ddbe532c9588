package archivepack

import (
	"encoding/json"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/store/retention"
)

// Metadata is a dossier's metadata.json. Members are append only.
type Metadata struct {
	Format     string    `json:"format"`
	Code       string    `json:"code"`
	Submission string    `json:"submission_code"`
	Title      string    `json:"title"`
	Language   string    `json:"language"`
	Office     named     `json:"office"`
	Procedure  named     `json:"procedure"`
	Applicant  person    `json:"applicant"`
	Submitted  time.Time `json:"submitted_at,omitzero"`
	Accepted   time.Time `json:"accepted_at,omitzero"`
	Decided    time.Time `json:"decided_at,omitzero"`
	Returned   time.Time `json:"returned_at,omitzero"`

	Closed    directory.Date `json:"closed_on"`
	Status    dossier.Status `json:"status"`
	Phase     status.Phase   `json:"phase"`
	Outcome   string         `json:"outcome"` // in words
	Retention term           `json:"retention"`
	Documents []document     `json:"documents"`
	// EvidenceFault is the first fault of evidence that did not verify when the dossier was packed.
	EvidenceFault string `json:"evidence_fault,omitempty"`

	Answers json.RawMessage `json:"answers,omitempty"`
	Form    json.RawMessage `json:"form,omitempty"` // the JSON Schema of the answers
}

type named struct {
	Code    string `json:"code"`
	Version uint32 `json:"version,omitempty"`
	Name    string `json:"name"`
}

type person struct {
	Name     string `json:"name"`
	Identity string `json:"identity,omitempty"`
}

// term is the retention class on the day of packing. All but Words are empty for a dossier without one.
type term struct {
	Words       string         `json:"words"`
	Class       string         `json:"class,omitempty"`
	Name        string         `json:"name,omitempty"`
	Years       int            `json:"years,omitempty"`
	Permanent   bool           `json:"permanent,omitempty"`
	Until       directory.Date `json:"until,omitempty"`
	Basis       string         `json:"basis,omitempty"`
	Unconfirmed string         `json:"unconfirmed,omitempty"`
}

// document is a paper, a result, or a file of a message.
type document struct {
	Kind      string        `json:"kind"`
	Title     string        `json:"title,omitempty"`
	Name      string        `json:"name"`           // as it was handed in
	Path      string        `json:"path,omitempty"` // below the dossier's folder; empty if it is absent
	MediaType string        `json:"media_type,omitempty"`
	Size      int64         `json:"bytes"`
	SHA256    digest.Digest `json:"sha256"`
	Amended   string        `json:"amended,omitempty"` // that a result was corrected or recalled, in words
	Absent    string        `json:"absent,omitempty"`

	sealed dossier.Attachment
}

// Why a document is not in the package.
const (
	absentDamaged   = "damaged"
	absentElsewhere = "elsewhere" // another office has it, and never sent it here
)

func (m Metadata) lacks() bool {
	return m.EvidenceFault != "" ||
		slices.ContainsFunc(m.Documents, func(d document) bool { return d.Absent == absentDamaged })
}

// MetadataOf describes a dossier, without its documents.
func MetadataOf(v query.Dossier, t retention.Term) Metadata {
	if v.Certification() == certentry.Unsigned { // its chain has ended, but it is open
		t = retention.Term{Class: t.Class}
	}

	l, c, summary := i18n.VI, t.Class, v.Summary()
	m := Metadata{
		Format: "motcua archive dossier v1", Code: v.Code, Submission: v.Alias, Language: string(l),
		Title:     v.Procedure.Name.VI + " – " + v.Applicant.Name,
		Office:    named{Code: string(v.Office.Code), Name: v.Office.Name.VI},
		Procedure: named{v.ProcCode, v.ProcVersion, v.Procedure.Name.VI},
		Applicant: person{v.Applicant.Name, v.Applicant.Identity},
		Submitted: moment(v.Submitted), Accepted: moment(v.Accepted), Decided: moment(v.Decided),
		Returned: moment(v.Returned), Closed: t.Ended, Status: v.Status, Phase: summary.Phase,
		Outcome:   label.Summary(l, summary).Label,
		Retention: term{termWords(l, t), c.ID, c.Name.VI, c.Years, c.Permanent, t.Until, c.Basis, c.Unconfirmed},
	}
	switch {
	case summary.Phase.Replaced():
		m.Outcome += ". " + label.Continuation(l, summary)
	case certentry.Uncertified(v.Certification()):
		m.Decided, m.Returned = time.Time{}, time.Time{} // both are only the time of the entry
	case v.Outcome != 0 && summary.Phase != status.Untold:
		m.Outcome = i18n.Address(label.Outcome(l, v.Outcome), i18n.Lower(m.Outcome))
	}

	if json.Valid(v.Answers) {
		m.Answers = v.Answers
	}
	if json.Valid(v.Procedure.Form) {
		m.Form = json.RawMessage(v.Procedure.Form)
	}
	return m
}

func moment(m overview.Millis) time.Time {
	if m.IsZero() {
		return time.Time{}
	}
	return m.Time().Truncate(time.Second).In(directory.Zone)
}

func termWords(l i18n.Lang, t retention.Term) string {
	switch {
	case t.Class.Permanent:
		return l.T("archive.permanent")
	case t.Until != "":
		return l.T("archive.until", l.Day(t.Until))
	}
	return l.T("archive.no_class")
}

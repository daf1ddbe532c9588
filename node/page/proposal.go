package page

import (
	"net/url"
	"slices"

	"motcua/node/printout"
	"motcua/node/text"
)

// Proposal shows a proposal beside its draft: to the specialist who writes it, or to the signatory.
type Proposal struct {
	Form
	Bar           Bar
	Heading, Back string
	Stage         Tag
	Warnings      []string
	Rows          []Row
	Forms         []ProposalForm
	Groups        []Group            // what the applicant has said
	PDF, Source   string             // addresses of the draft, "" for none
	NoDraft       string             // why none is shown
	Instead       Link               // what to do where no draft is offered
	Pages         []printout.Drawing // of the PDF; without them the browser shows it
	Liaison       Liaison            // what other offices have said
	Links         []Link
	Unfilled      string // names the fields of the draft that are empty
}

// ProposalForm is one thing to do with a proposal. With a Title it is folded away until it has a fault.
type ProposalForm struct {
	Title, Action, Text string
	Hidden              []Row // name and value
	Fields              []Field
	Buttons             []ProposalButton
}

// ProposalButton sends a form, to its own address if it has one.
type ProposalButton struct {
	Label, Action string
	Main          bool
	Key           string // its access key, "" for none
}

// Upload tells whether the form takes a file.
func (f ProposalForm) Upload() bool { return takesFile(f.Fields) }

// Upload tells whether the form takes a file.
func (f TillForm) Upload() bool { return takesFile(f.Fields) }

func takesFile(all []Field) bool {
	return slices.ContainsFunc(all, func(f Field) bool { return f.Kind == FileField })
}

// Open tells whether a folded form has something to show.
func (f ProposalForm) Open() bool {
	return slices.ContainsFunc(f.Fields, func(f Field) bool { return f.Error != "" || f.Value != "" })
}

func (Proposal) file() string             { return "proposal" }
func (p Proposal) title(text.Lang) string { return p.Heading }

// SignQueue lists what waits for a decision.
type SignQueue struct {
	Form
	Issuing       bool       // it is the records clerk's list
	Decided       []Link     // and signed, by the batch before
	Also          []DoneList // what else that batch has done
	Warnings      []string   // about the numbers that will be given
	Register      string     // address of the register of outgoing documents
	Ready, Others []QueueLine
	Sign          ProposalForm
	First         string // address of the first proposal that is not ticked
	All, None     string // addresses that tick and untick
	More          string
}

// DoneList says what has become of some dossiers.
type DoneList struct {
	Heading string
	Links   []Link
}

// QueueLine is one dossier of a [SignQueue].
type QueueLine struct {
	Choice, URL, Code, Applicant, Procedure string
	Tag                                     Tag
	Draft                                   Link
	Note, Left                              string
	Warnings                                []string
	Ticked, Late                            bool
}

func (SignQueue) file() string { return "sign_queue" }

func (p SignQueue) title(l text.Lang) string {
	if p.Issuing {
		return l.T("clerk.title")
	}
	return l.T("proposal.queue")
}

// PINField asks for the PIN of a signing key.
func PINField(l text.Lang) Field { return *Named(SignFields(l, nil), "pin") }

// ProposalFields ask for a proposal. Sources are what its draft may be made of.
func ProposalFields(l text.Lang, typed url.Values, sources []Option) []Field {
	decision, sign := DecideFields(l, typed.Get("outcome"), typed.Get("reason")), SignFields(l, typed)
	outcome, reason := *Named(decision, "outcome"), *Named(decision, "reason")
	title, content := *Named(sign, "title"), *Named(sign, "content")
	outcome.Label, reason.Label = l.T("proposal.outcome"), l.T("proposal.reason")
	reason.Hint, title.Section, content.Hint = l.T("refusal.reason_how"), "", l.T("proposal.content_how")
	out := []Field{outcome, reason, {
		Name: "note", Label: l.T("proposal.note"), Hint: l.T("proposal.note_how"), Kind: AreaField, Optional: true,
		Value: typed.Get("note"), Max: 1900,
	}, title, *Named(sign, "number")}
	if len(sources) > 1 {
		for i, s := range sources {
			sources[i].Chosen = s.Value == typed.Get("source")
		}
		out = append(out, Field{Name: "source", Label: l.T("proposal.source"), Kind: RadioField, Options: sources})
	}
	return append(out, content, Field{
		Name: "file", Label: l.T("proposal.file"), Hint: l.T("proposal.file_how"), Kind: FileField, Optional: true,
	})
}

// BackField asks why a proposal is sent back.
func BackField(l text.Lang, reason string) Field {
	return Field{
		Name: "reason", Label: l.T("proposal.back_why"), Hint: l.T("proposal.note_how"), Kind: AreaField,
		Value: reason, Max: 1900,
	}
}

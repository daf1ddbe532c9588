package action

import (
	"iter"
	"slices"

	"motcua/directory"
)

// Entry is one act. Its slices belong to the table: do not change them.
type Entry struct {
	Kind  Kind
	Event string // names the event in the keys of its words
	// Name names the act in addresses, stored tokens and keys, so it never changes. An act without a form has none.
	Name string

	Roles  []directory.Role // who may, the most fitting first
	Again  []directory.Role // who may once the applicant of a dossier has been asked; nil: Roles
	ByNode bool             // the node may do it by itself, for nobody

	Place Place
	// Needs are checked before the actor's role and Lastly after it, in their order. The first that fails is the
	// refusal that the person reads.
	Needs, Lastly []Need

	On     Chains // where the desk offers it
	Group  Group
	Form   Form
	Detail Detail

	Letter string // the letter.Kind that documents it; "" for none
	Notice string // the name of the mail.News that tells the applicant; "" for none
	Portal bool   // the applicant's portal gets the chain up to this event, with all events before it
}

// Place is where in a chain an event may stand. Signed chains are verified by it: never narrow that of a released act.
type Place uint8

// The places.
const (
	First      Place = iota + 1 // begins a chain
	Admission                   // accepts or refuses a submission, and begins its chain if it has none
	UntilEnd                    // after the first event and before the end, also while nobody has accepted it
	InProgress                  // after acceptance or receipt, and before the end
	BeyondEnd                   // after acceptance or receipt, also after the end
	AnyTime                     // after the first event
)

// Chains is a set of the sorts of chains.
type Chains uint8

// The sorts of chains.
const (
	Submission Chains = 1 << iota // neither accepted nor refused
	Root
	Child        // asked for steps
	Nesting      // a Child that asks other offices for some of them
	Consultation // a child that is asked for an opinion
)

// Group is the work that an act is part of, and so where its button stands.
type Group uint8

// The groups. An act without a form has none.
const (
	Intake Group = iota + 1 // its form is part of the submission's page
	Route                   // moves the dossier along its route; where it is forbidden, the page says why
	Aside                   // belongs to no step; it is shown where it can be done, or was done too often
	Fee                     // stands with the bill; whoever accepts or returns dossiers of the procedure does it
	// stands with the papers, and has its own pages; the desk does it, or who has the step at hand
	Papers
)

// Detail is what a history adds to the name of an event, beyond an outcome, amount, method or cause.
// The name of a step also stands on the button.
type Detail uint8

// The details.
const (
	ToOffice Detail = iota + 1
	StepName
	DueDate
)

// All yields the acts in the order in which a page offers them.
func All() iter.Seq[Entry] { return slices.Values(table) }

// Of returns the entry of a kind, and the zero Entry for a kind that this version does not know.
func Of(k Kind) Entry {
	for i := range table {
		if table[i].Kind == k {
			return table[i]
		}
	}
	return Entry{}
}

// Named returns the act of a name.
func Named(name string) (Entry, bool) {
	for e := range All() {
		if e.Name == name && name != "" {
			return e, true
		}
	}
	return Entry{}, false
}

// Known tells whether this version has an entry for the kind.
func (k Kind) Known() bool { return Of(k).Kind != 0 }

// OfFee tells whether an event is about the fee.
func (k Kind) OfFee() bool { return Of(k).Group == Fee }

// Corrects tells whether the office corrects what a dossier says: its details, or its case.
func (k Kind) Corrects() bool { return k == Rectified || k == CaseCorrected }

// OfPapers tells whether an event adds or strikes out a scan, or corrects what was recorded at the intake.
func (k Kind) OfPapers() bool { return Of(k).Group == Papers }

// OfLiaison tells whether an event is about a consultation, an outside body, a partial result or a posting.
func (k Kind) OfLiaison() bool { return k >= Consulted && k <= Remarked }

// OfMessages tells whether an event records a message between the applicant and the officers.
func (k Kind) OfMessages() bool { return k >= MessageReceived && k <= MessageSettled }

// Asks tells whether an event asks another office to begin a child chain.
func (k Kind) Asks() bool { return k == Requested || k == Consulted }

// OfPost tells whether an event follows a result through the public post.
func (k Kind) OfPost() bool { return k >= Mailed && k <= StillMailed }

// Amends tells whether an event corrects or recalls a result.
func (k Kind) Amends() bool { return k == Corrected || k == Recalled }

// HasPage tells whether the act's form is a page that is made from its Form, below the address of the dossier.
func (e Entry) HasPage() bool { return e.Name != "" && e.Group != Intake && e.Group != Papers }

// Words are the keys of an act's words in package i18n; "" where it has no such words.
type Words struct {
	Event  string // act.EVENT: in history and evidence
	Label  string // act.NAME: the link to the form, and its heading
	Lead   string // act.NAME_text: above the form
	Button string // act.NAME_do: sends the form
	Done   string // notice.NAME: on the page that follows
}

// Words returns the keys of the act's words.
func (e Entry) Words() Words {
	w := Words{Event: "act." + e.Event}
	if e.Name != "" {
		w.Label, w.Button, w.Done = "act."+e.Name, "act."+e.Name+"_do", "notice."+e.Name
	}
	if e.Form.Lead {
		w.Lead = w.Label + "_text"
	}
	return w
}

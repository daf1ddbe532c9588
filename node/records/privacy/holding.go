package privacy

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/offer"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/oversight/complaint"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

// Holding is what one office holds about a person. It travels, and so do the types in it: keys are append only.
type Holding struct {
	Office     directory.OfficeCode `cbor:"-"`
	Account    bool                 `cbor:"1,keyasint,omitempty"` // it has a copy of the account
	SignIns    []SignIn             `cbor:"2,keyasint,omitempty"`
	Dossiers   []Line               `cbor:"3,keyasint,omitempty"`
	Drafts     []Draft              `cbor:"4,keyasint,omitempty"`
	Complaints []Complaint          `cbor:"5,keyasint,omitempty"`
	Entries    []Entry              `cbor:"6,keyasint,omitempty"`
	Visits     []Visit              `cbor:"7,keyasint,omitempty"`
	// OtherName counts the records with the person's number under another name. They are not shown.
	OtherName int `cbor:"8,keyasint,omitempty"`
	// Cut says that a list has reached [MaxListed], and may lack older records.
	Cut bool `cbor:"9,keyasint,omitempty"`
	// Outreach is the row in the list of residents, the offers and a no to them.
	Outreach offer.Held `cbor:"10,keyasint,omitzero"`
	// Records are those of all other tables.
	Records []Record `cbor:"11,keyasint,omitempty"`
	// Namesakes counts the records that have the person's name, and nothing to tell whose they are.
	Namesakes int `cbor:"12,keyasint,omitempty"`
	// Predecessors are the closed offices whose books this one inherits, and whether those have all arrived.
	Predecessors map[directory.OfficeCode]bool `cbor:"13,keyasint,omitempty"`
	// AccountOnly says that it has sought by no identity number: it got none, or none on which it may rely.
	AccountOnly bool `cbor:"617,keyasint,omitempty"`
}

// MaxListed bounds each list of one office.
const MaxListed = lifecycle.MaxFound

// Empty tells whether the office holds nothing.
func (h Holding) Empty() bool {
	listed := len(h.Dossiers) + len(h.Drafts) + len(h.Complaints) + len(h.Entries) + len(h.Visits) + len(h.Records)
	return !h.Account && h.OtherName+h.Namesakes+listed+h.Outreach.Count() == 0
}

// SignIn is a session that has not ended.
type SignIn struct {
	At      Moment `cbor:"1,keyasint" json:"at"`
	Browser string `cbor:"2,keyasint,omitempty" json:"browser,omitempty"`
	Address string `cbor:"3,keyasint,omitempty" json:"address,omitempty"`
}

// Keep says how long an office must keep a record, and by which law. The zero Keep has no class: the record is kept.
type Keep struct {
	Basis     string         `cbor:"1,keyasint,omitempty" json:"basis,omitempty"`
	Permanent bool           `cbor:"2,keyasint,omitempty" json:"permanent,omitempty"`
	Years     int            `cbor:"3,keyasint,omitempty" json:"years,omitempty"`
	Days      int            `cbor:"4,keyasint,omitempty" json:"days,omitempty"`
	Until     directory.Date `cbor:"5,keyasint,omitempty" json:"until,omitempty"` // "" while the work is open
	// Unconfirmed says that no editor has compared the period with its basis yet.
	Unconfirmed bool `cbor:"6,keyasint,omitempty" json:"unconfirmed,omitempty"`
}

// KeepOf is the Keep of a class, for work that ended on a day. With "" it is open.
func KeepOf(c retention.Class, ended directory.Date) Keep {
	return Keep{c.Basis, c.Permanent, c.Years, c.Days, c.Until(ended), c.Unconfirmed != ""}
}

// Tie is how a dossier is a person's.
type Tie string

// The ties.
const (
	ByAccount Tie = "account"
	ByNumber  Tie = "number" // it concerns the person, and is not in their account
	AsFiler   Tie = "filer"  // they handed it in for somebody else, whose content it is
)

// Line is a dossier without its content.
type Line struct {
	Chain       digest.Digest  `cbor:"1,keyasint"`
	Code        string         `cbor:"2,keyasint"`
	Procedure   string         `cbor:"3,keyasint"`
	ProcVersion uint32         `cbor:"4,keyasint"`
	Status      dossier.Status `cbor:"5,keyasint"`
	Root        string         `cbor:"6,keyasint"` // the office that answers for it
	Tie         Tie            `cbor:"7,keyasint"`
	Submitted   Moment         `cbor:"8,keyasint"`
	Bytes       int64          `cbor:"9,keyasint,omitempty"` // of its files
	Keep        Keep           `cbor:"10,keyasint,omitzero"`
	Alias       string         `cbor:"11,keyasint,omitempty"` // the code of its submission

	// GoesOn is [dossier.State.GoesOn], if the question asks for it.
	GoesOn string `cbor:"614,keyasint,omitempty"`
	// Certification is what the office's books say of the dossier, if the question asks for GoesOn.
	Certification certentry.State `cbor:"615,keyasint,omitempty"`
	// Exact is as in a [status.Record], if the question asks for it.
	Exact *status.Summary `cbor:"616,keyasint,omitempty"`
}

// Summary says where the dossier stands, as its applicant is told.
func (l Line) Summary() status.Summary {
	record := status.Record{Code: l.Status, GoesOn: l.GoesOn, Exact: l.Exact}
	return status.FromRecord(record).WithBooks(l.Certification, l.Root)
}

// Draft is a submission that was not handed in.
type Draft struct {
	ID          string          `cbor:"1,keyasint"`
	Procedure   string          `cbor:"2,keyasint"`
	ProcVersion uint32          `cbor:"3,keyasint"`
	Updated     Moment          `cbor:"4,keyasint"`
	Answers     []byte          `cbor:"5,keyasint,omitempty"`
	Papers      []overview.File `cbor:"6,keyasint,omitempty"`
	Keep        Keep            `cbor:"7,keyasint,omitzero"`
}

// Complaint is a complaint or feedback. It may be about the clerk, so a desk gets no Case and no Looks.
type Complaint struct {
	Filed Moment          `cbor:"1,keyasint"`
	Kind  complaint.Kind  `cbor:"2,keyasint"`
	Case  *complaint.Case `cbor:"3,keyasint,omitempty"`
	Looks []overview.Look `cbor:"4,keyasint,omitempty"`
	Keep  Keep            `cbor:"5,keyasint,omitzero"`
}

// Entry is a number in a book of certification, without the other persons and the property.
type Entry struct {
	Book   certentry.Book `cbor:"1,keyasint" json:"book"`
	Year   int            `cbor:"2,keyasint" json:"year"`
	Number uint32         `cbor:"3,keyasint" json:"number"`
	At     Moment         `cbor:"4,keyasint" json:"at"`
	Paper  string         `cbor:"5,keyasint" json:"paper"`
	Struck bool           `cbor:"6,keyasint,omitempty" json:"struck_out,omitempty"`
	Keep   Keep           `cbor:"7,keyasint,omitzero" json:"kept"`
	// From is the closed office whose book has it.
	From directory.OfficeCode `cbor:"8,keyasint,omitempty" json:"inherited_from,omitempty"`
}

// search fills the Holding of this office.
type search struct {
	service *Service
	Holding
	who      Subject
	schedule retention.Schedule
	logs     []digest.Digest // the access logs of the Records
}

// holding answers a question of [HeldTopic].
func (s *Service) holding(ctx context.Context, from string, who Subject) (Holding, error) {
	if err := s.check(from, who); err != nil {
		return Holding{}, err
	}
	x, err := s.searchDossiers(who)
	if err != nil {
		return Holding{}, err
	}
	x.AccountOnly = who.Identity == ""
	x.addCertificationStates()
	if err := errors.Join(x.addSizes(), x.addTables(ctx), x.addPredecessors()); err != nil {
		return Holding{}, err
	}
	if x.Empty() {
		return x.Holding, nil
	}
	shown := x.logs
	for _, l := range x.Dossiers {
		if who.AtDesk() || l.Tie != ByAccount { // the list of one's own account is no look
			shown = append(shown, l.Chain)
		}
	}
	for _, k := range x.Holding.Complaints {
		if k.Case != nil && from != string(s.Code) {
			shown = append(shown, k.Case.ID())
		}
	}
	if err := s.admit(ctx, from, who); err != nil {
		return Holding{}, err
	}
	return x.Holding, s.record(ctx, from, who, shown...)
}

// searchDossiers begins a search. Other tables find some of their records by the person's dossiers.
func (s *Service) searchDossiers(who Subject) (*search, error) {
	x := &search{service: s, who: who, schedule: retention.On(s.Catalogue, s.Today())}
	return x, s.Store.View(x.addDossiers)
}

// tieOf tells how a dossier is the subject's, "" if it is not.
func (s Subject) tieOf(r store.Row, in dossier.Submission) Tie {
	switch {
	case r.Kind == store.RowChild:
		return ""
	case r.Account != "" && slices.Contains(s.Accounts, directory.AccountID(r.Account)):
		return ByAccount
	case s.names(in.Applicant.Identity, in.Applicant.Name):
		return ByNumber
	case in.Intake != nil && s.names(in.Intake.Filer.Identity, in.Intake.Filer.Name):
		return AsFiler
	}
	return ""
}

func (x *search) rows(t *store.Tx) (all []store.Row, err error) {
	add := func(rows []store.Row, fault error) {
		all, err, x.Cut = append(all, rows...), errors.Join(err, fault), x.Cut || len(rows) == MaxListed
	}
	for _, id := range x.who.Accounts {
		rows, _, err := t.Rows().ByAccount(string(id), "", MaxListed)
		add(rows, err)
	}
	if x.who.Identity != "" {
		add(ledger.RowsOf(t, x.who.Identity, MaxListed))
		add(ledger.RowsFiledBy(t, x.who.Identity, MaxListed))
	}
	return all, err
}

func (x *search) addDossiers(t *store.Tx) error {
	rows, err := x.rows(t)
	seen := map[digest.Digest]bool{}
	for _, r := range rows {
		if err != nil || seen[r.Chain] || r.Kind == store.RowChild {
			continue
		}
		seen[r.Chain] = true
		var in dossier.Submission
		in, err = ledger.HandedIn(t, r.Chain)
		tie, term := x.who.tieOf(r, in), x.schedule.Dossier(r)
		if tie == "" {
			x.OtherName++
			continue
		}

		summary := ledger.RowSummary(&r).ForApplicant()
		line := Line{
			Chain: r.Chain, Code: ledger.LineCode(r), Procedure: r.Procedure, ProcVersion: r.ProcVersion,
			Status: summary.Code, Root: r.Root, Tie: tie, Submitted: Moment(in.At),
			Keep: KeepOf(term.Class, term.Ended), Alias: r.Alias,
		}
		line.GoesOn = summary.Next.Note
		line.Exact = &summary
		x.Dossiers = append(x.Dossiers, line)
	}
	return err
}

// addCertificationStates opens its own transactions, so it is no part of addDossiers.
func (x *search) addCertificationStates() {
	for i, l := range x.Dossiers {
		row := store.Row{Chain: l.Chain, Procedure: l.Procedure, Status: string(l.Status)}
		x.Dossiers[i].Certification = x.service.Portal.Lists.Certification(row)
	}
}

func (x *search) addSizes() error {
	for i, l := range x.Dossiers {
		if l.Tie == AsFiler {
			continue
		}
		files, _, err := x.service.Ledger.FilesOf(l.Chain)
		if err != nil {
			return err
		}
		for _, f := range files {
			x.Dossiers[i].Bytes += f.Size
		}
	}
	return nil
}

// owner is the subject as the owner of drafts. It has no account where the subject has none.
func (s Subject) owner() (c env.Citizen) {
	if len(s.Accounts) > 0 {
		c.ID, c.Former = s.Accounts[0], s.Accounts[1:]
	}
	return c
}

package personal

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/complaint"
	"motcua/node/dossier"
	"motcua/node/internal/certification/certbook"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/offers/outreach"
	"motcua/node/internal/records/retention"
	"motcua/node/ledger"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/store"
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
	Outreach outreach.Held `cbor:"10,keyasint,omitzero"`
}

// MaxListed bounds each list of one office.
const MaxListed = 1000

// Empty tells whether the office holds nothing.
func (h Holding) Empty() bool {
	listed := len(h.Dossiers) + len(h.Drafts) + len(h.Complaints) + len(h.Entries) + len(h.Visits)
	return !h.Account && h.OtherName+listed+h.Outreach.Count() == 0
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
}

// Draft is a submission that was not handed in.
type Draft struct {
	ID          string       `cbor:"1,keyasint"`
	Procedure   string       `cbor:"2,keyasint"`
	ProcVersion uint32       `cbor:"3,keyasint"`
	Updated     Moment       `cbor:"4,keyasint"`
	Answers     []byte       `cbor:"5,keyasint,omitempty"`
	Papers      []sheet.File `cbor:"6,keyasint,omitempty"`
	Keep        Keep         `cbor:"7,keyasint,omitzero"`
}

// Complaint is a complaint or feedback. It may be about the clerk, so a desk gets no Case and no Looks.
type Complaint struct {
	Filed Moment          `cbor:"1,keyasint"`
	Kind  complaint.Kind  `cbor:"2,keyasint"`
	Case  *complaint.Case `cbor:"3,keyasint,omitempty"`
	Looks []sheet.Look    `cbor:"4,keyasint,omitempty"`
	Keep  Keep            `cbor:"5,keyasint,omitzero"`
}

// Entry is a number in a book of certification, without the other persons and the property.
type Entry struct {
	Book   certbook.Book `cbor:"1,keyasint" json:"book"`
	Year   int           `cbor:"2,keyasint" json:"year"`
	Number uint32        `cbor:"3,keyasint" json:"number"`
	At     Moment        `cbor:"4,keyasint" json:"at"`
	Paper  string        `cbor:"5,keyasint" json:"paper"`
	Struck bool          `cbor:"6,keyasint,omitempty" json:"struck_out,omitempty"`
	Keep   Keep          `cbor:"7,keyasint,omitzero" json:"kept"`
}

// search fills the Holding of this office in one transaction.
type search struct {
	*Service
	Holding
	t        *store.Tx
	who      Subject
	schedule retention.Schedule
}

// holding answers a question of [HeldTopic].
func (s *Service) holding(ctx context.Context, from string, who Subject) (Holding, error) {
	if err := s.check(from, who); err != nil {
		return Holding{}, err
	}
	x := search{Service: s, who: who, schedule: retention.On(s.Catalogue, s.Today())}
	err := s.Store.View(func(t *store.Tx) error {
		x.t = t
		return errors.Join(x.addDossiers(), x.addDrafts(), x.addEntries(), x.addVisits())
	})
	err = errors.Join(err, x.addAccount(), x.addComplaints(), x.addSizes(), x.addOutreach(ctx))
	if err != nil || x.Empty() {
		return Holding{}, err
	}
	var shown []digest.Digest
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
	if err := s.admit(from, who); err != nil {
		return Holding{}, err
	}
	return x.Holding, s.record(ctx, from, who, shown...)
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

func (x *search) rows() (all []store.Row, err error) {
	add := func(rows []store.Row, fault error) {
		all, err, x.Cut = append(all, rows...), errors.Join(err, fault), x.Cut || len(rows) == MaxListed
	}
	for _, id := range x.who.Accounts {
		rows, _, err := x.t.Rows().ByAccount(string(id), "", MaxListed)
		add(rows, err)
	}
	if x.who.Identity != "" {
		add(ledger.RowsOf(x.t, x.who.Identity, MaxListed))
		add(ledger.RowsFiledBy(x.t, x.who.Identity, MaxListed))
	}
	return all, err
}

func (x *search) addDossiers() error {
	rows, err := x.rows()
	seen := map[digest.Digest]bool{}
	for _, r := range rows {
		if err != nil || seen[r.Chain] || r.Kind == store.RowChild {
			continue
		}
		seen[r.Chain] = true
		var in dossier.Submission
		in, err = ledger.HandedIn(x.t, r.Chain)
		tie, term := x.who.tieOf(r, in), x.schedule.Dossier(r)
		if tie == "" {
			x.OtherName++
			continue
		}
		x.Dossiers = append(x.Dossiers, Line{
			Chain: r.Chain, Code: ledger.LineCode(r), Procedure: r.Procedure, ProcVersion: r.ProcVersion,
			Status: dossier.Status(r.Status), Root: r.Root, Tie: tie, Submitted: Moment(in.At),
			Keep: KeepOf(term.Class, term.Ended), Alias: r.Alias,
		})
	}
	return err
}

func (x *search) addSizes() error {
	for i, l := range x.Dossiers {
		if l.Tie == AsFiler {
			continue
		}
		files, _, err := x.Ledger.FilesOf(l.Chain)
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
func (s Subject) owner() (c premises.Citizen) {
	if len(s.Accounts) > 0 {
		c.ID, c.Former = s.Accounts[0], s.Accounts[1:]
	}
	return c
}

func (x *search) addDrafts() error {
	class := retention.Class{Days: x.schedule.DraftDays()}
	for _, id := range x.who.Accounts {
		all, err := x.t.Drafts().Of(string(id), ledger.MaxDrafts)
		for i := 0; err == nil && i < len(all); i++ {
			var d ledger.Draft
			d, _, err = ledger.GetDraft(x.t, x.who.owner(), all[i].ID)
			at := Moment(all[i].Updated)
			x.Drafts = append(x.Drafts, Draft{
				all[i].ID, d.Procedure, d.ProcVersion, at, d.Answers, sheet.Files(d.Papers),
				KeepOf(class, directory.DateOf(at.Time())),
			})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (x *search) addEntries() error {
	if x.who.Identity == "" {
		return nil
	}
	all, err := certify.EntriesNaming(x.t, x.who.Identity, MaxListed)
	x.Cut = x.Cut || len(all) == MaxListed
	for _, e := range all {
		if !slices.ContainsFunc(e.Everybody(), func(p certbook.Person) bool { return x.who.names(p.Identity, p.Name) }) {
			x.OtherName++
			continue
		}
		term := x.schedule.Year(retention.Certification, e.Ref.Year)
		x.Entries = append(x.Entries, Entry{
			e.Ref.Book, e.Ref.Year, e.Ref.Number, Moment(e.At), e.Paper, e.Struck != nil, KeepOf(term.Class, term.Ended),
		})
	}
	return err
}

func (x *search) addVisits() (err error) {
	if x.who.Identity == "" {
		return nil
	}
	x.Visits, err = Visits.List(x.t, ledger.SubjectTerm(x.who.Identity)+"/", MaxListed)
	x.Cut = x.Cut || len(x.Visits) == MaxListed
	for i := range x.Visits {
		x.Visits[i].Identity, x.Visits[i].Name = "", ""
	}
	return err
}

func (x *search) addOutreach(ctx context.Context) error {
	held, otherName, err := x.Service.Outreach.HeldAbout(ctx, x.who.Identity, x.who.Name)
	x.Holding.Outreach, x.OtherName = held, x.OtherName+otherName
	return err
}

func (x *search) addAccount() error {
	if len(x.who.Accounts) == 0 {
		return nil
	}
	var a directory.Account
	err := x.Store.View(func(t *store.Tx) (err error) { a, _, err = t.Accounts().ByID(x.who.Accounts[0]); return err })
	if err != nil || a.Erased() || a.Kind == directory.Staff {
		return ledger.UnlessNotFound(err)
	}
	x.Account = true
	all, err := x.Proofs.Accounts.SignIns.List(a)
	for _, in := range all {
		x.SignIns = append(x.SignIns, SignIn{Moment(in.At.UnixMilli()), in.Agent, in.Place})
	}
	return err
}

func (x *search) addComplaints() error {
	for _, id := range x.who.Accounts {
		all, err := x.Service.Complaints.Mine(id)
		x.Cut = x.Cut || len(all) > MaxListed
		for _, k := range all[:min(len(all), MaxListed)] {
			out := Complaint{Filed: Moment(k.Entries[0].At), Kind: k.Kind}
			var ended directory.Date
			if !k.Open() {
				ended = directory.DateOf(premises.Millis(k.Entries[len(k.Entries)-1].At))
			}
			if out.Keep = KeepOf(x.schedule.OfBook(retention.Complaints), ended); !x.who.AtDesk() {
				out.Case = &k
				err = cmp.Or(err, x.Store.View(func(t *store.Tx) (err error) {
					out.Looks, err = t.Looks(k.ID(), MaxListed)
					return err
				}))
			}
			x.Holding.Complaints = append(x.Holding.Complaints, out)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

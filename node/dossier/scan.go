package dossier

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// Bounds of scans.
const (
	MaxScans     = 64  // of one dossier, with those that were struck out
	MaxScanPages = 200 // of one scan
)

// Particulars are what is recorded of a paper when it is digitised (Circular 01/2023/TT-VPCP). A paper that bears no
// number, date or issuer, such as an application, has none here.
type Particulars struct {
	Title    string         `cbor:"1,keyasint"`           // the kind of paper, in words
	KindCode string         `cbor:"2,keyasint,omitempty"` // in the national list, such as KQ.G15.000031
	Number   string         `cbor:"3,keyasint,omitempty"`
	Date     directory.Date `cbor:"4,keyasint,omitempty"` // of issue
	Issuer   string         `cbor:"5,keyasint,omitempty"`
	Owner    string         `cbor:"6,keyasint"`
	OwnerID  string         `cbor:"7,keyasint,omitempty"` // personal number, passport or tax code
	Until    directory.Date `cbor:"8,keyasint,omitempty"` // the last day on which it is valid
}

// Source is where a scan came from. Append only.
type Source uint8

// The sources.
const (
	FromScanner Source = 1
	FromFile    Source = 2
	FromPhone   Source = 3
	FromDossier Source = 4 // the office had it in another dossier of the person
)

// Scanned adds a paper to a root chain. The actor of its event is who scanned it. It changes neither status nor clock.
type Scanned struct {
	File   Attachment  `cbor:"1,keyasint"`
	Paper  Particulars `cbor:"2,keyasint"`
	Source Source      `cbor:"3,keyasint"`           // of its first page
	Pages  int         `cbor:"4,keyasint,omitempty"` // 0 where a reused file was never counted
	// Flawed are the pages, from 1, that were named as blank, blurred or too small, and kept all the same.
	Flawed []int  `cbor:"5,keyasint,omitempty"`
	Origin string `cbor:"6,keyasint,omitempty"`  // code of the dossier, with FromDossier
	From   Asker  `cbor:"415,keyasint,omitzero"` // who scanned it at the office in charge; its ID is that event
}

// Struck takes a scan out of the papers of its dossier, such as one of another person. Its event stays in the chain.
type Struck struct {
	Scan   digest.Digest `cbor:"1,keyasint"` // ID of the event
	Reason string        `cbor:"2,keyasint"`
}

// Scan is a scan as its chain has it.
type Scan struct {
	Scanned
	ID     digest.Digest // of the event
	Code   string        // mã kết quả số hóa: the dossier's code and a running number
	By     string
	At     int64 // Unix milliseconds
	Struck bool
}

// Validate checks form and bounds.
func (p Particulars) Validate() error {
	if p.Title == "" || p.Owner == "" {
		return errors.New("a paper without its kind or owner")
	}
	for _, s := range []string{p.Title, p.KindCode, p.Number, p.Issuer, p.Owner, p.OwnerID} {
		if len(s) > MaxName || !utf8.ValidString(s) {
			return fmt.Errorf("a detail of a paper is over %d bytes", MaxName)
		}
	}
	for _, d := range []directory.Date{p.Date, p.Until} {
		if err := d.Validate(); d != "" && err != nil {
			return err
		}
	}
	return nil
}

// Validate checks form and bounds.
func (b Scanned) Validate() error {
	switch {
	case b.Source > FromDossier:
		return newer("source of a scan", b.Source)
	case b.Source == 0 || (b.Source == FromDossier) != (b.Origin != "") || len(b.Origin) > MaxName:
		return errors.New("a scan without its source")
	case b.Pages < 0 || b.Pages > MaxScanPages || b.Pages == 0 && b.Source != FromDossier:
		return fmt.Errorf("a scan of %d pages, at most %d", b.Pages, MaxScanPages)
	case len(b.Flawed) > b.Pages || slices.ContainsFunc(b.Flawed, func(n int) bool { return n < 1 || n > b.Pages }):
		return errors.New("a flaw on a page that the scan has not")
	}
	return errors.Join(b.Paper.Validate(), validFiles(b.files()))
}

// Validate checks form and bounds.
func (b Struck) Validate() error { return validText("reason", b.Reason, true) }

func (b Scanned) files() []Attachment { return []Attachment{b.File} }
func (b Scanned) facts() Facts        { return Facts{Note: b.Paper.Title, By: b.From.Officer} }
func (b Struck) facts() Facts         { return Facts{Note: b.Reason, Undoes: b.Scan} }

// ValidScans are the scans that were not struck out.
func (s State) ValidScans() []Scan {
	return slices.DeleteFunc(slices.Clone(s.Scans), func(v Scan) bool { return v.Struck })
}

func foldScanned(s State, e Signed, b Scanned) (State, error) {
	if s.Code == "" || len(s.Scans) >= MaxScans {
		return s, chainError("only an accepted root chain has scans, at most %d", MaxScans)
	}
	code := fmt.Sprintf("%s-SH%02d", s.Code, len(s.Scans)+1)
	by := cmp.Or(e.Event.Actor.Name, b.From.Officer)
	s.Scans = append(slices.Clip(s.Scans), Scan{b, e.ID(), code, by, e.Event.At, false})
	return s, nil
}

func foldStruck(s State, _ Signed, b Struck) (State, error) {
	i := slices.IndexFunc(s.Scans, func(v Scan) bool { return v.ID == b.Scan && !v.Struck })
	if i < 0 {
		return s, chainError("no such scan stands")
	}
	s.Scans = slices.Clone(s.Scans)
	s.Scans[i].Struck = true
	return s, nil
}

// The rules of scans.
const (
	RuleManyScans RuleCode = "many_scans" // the dossier has as many as it may
	RuleSameScan  RuleCode = "same_scan"  // the dossier has this very file
	RuleNoScan    RuleCode = "no_scan"    // no such scan stands
	RuleScanUsed  RuleCode = "scan_used"  // a decision may rest on it
)

// MayScan is the rule that forbids adding any scan, nil for none.
func MayScan(s State, pl Plan, a Act) *Rule {
	if len(s.Scans) >= MaxScans {
		return rule(RuleManyScans)
	}
	return permit(action.Scanned, s, pl, a)
}

// AddScan adds a paper to a dossier: while it is worked on, while it waits, and after its end.
func AddScan(s State, pl Plan, a Act, in Scanned) (Event, error) {
	if r := cmp.Or(MayScan(s, pl, a), in.refusedAmong(s.Papers(), pl)); r != nil {
		return Event{}, r
	}
	return a.event(s, action.Scanned, in)
}

// refusedAmong is the rule that keeps a scan from joining the documents of a dossier, nil for none.
func (b Scanned) refusedAmong(papers []Attachment, pl Plan) *Rule {
	id := b.File.Requirement
	listed := slices.ContainsFunc(pl.Procedure.Requirements, func(r directory.Requirement) bool { return r.ID == id })
	if id != "" && !listed {
		return rule(RuleProcedure)
	}
	same := func(f Attachment) bool { return f.Plain == b.File.Plain && f.Requirement == id }
	if slices.ContainsFunc(papers, same) {
		return rule(RuleSameScan)
	}
	return nil
}

// Strike takes a scan out of the papers, unless a decision has been made since it was added.
func Strike(s State, pl Plan, a Act, in Struck) (Event, error) {
	if r := permit(action.Struck, s, pl, a); r != nil {
		return Event{}, r
	}
	switch i := slices.IndexFunc(s.Scans, func(v Scan) bool { return v.ID == in.Scan && !v.Struck }); {
	case i < 0:
		return Event{}, rule(RuleNoScan)
	case s.Scans[i].At < s.DecidedAt:
		return Event{}, rule(RuleScanUsed)
	case in.Reason == "":
		return Event{}, rule(RuleReason)
	}
	return a.event(s, action.Struck, in)
}

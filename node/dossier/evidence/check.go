package evidence

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/terms/branch"
)

// checker is one check under way.
type checker struct {
	e      *Evidence
	r      Report
	keys   keys
	said   *Statement                        // nil where it is not good
	root   []dossier.Signed                  // the events of the root chain
	states []dossier.State                   // of the chains, as far as they are good
	events map[digest.Digest]int             // places in r.Events
	refers map[digest.Digest][]digest.Digest // events that an event names: they were there before it
	logged map[digest.Digest]bool            // events that the directory was to see soon
}

// Known is what a reader has from elsewhere. The zero Known is that of one who has nothing but the file.
type Known struct {
	Province *directory.Fingerprint
	// Edition is one that the reader has of the same province, as edition.Receive reads it. If it is later than that
	// in the file, the keys of the offices are as it has them.
	Edition []byte
}

// Check checks everything in the file. The error wraps cbor.ErrNewer, where this program is too old to judge,
// ErrDamaged, ErrEdition or ErrNoEdition; everything else is in the report.
func (e *Evidence) Check(known Known) (Report, error) {
	o, err := e.Open(known)
	return o.Report, err
}

func newChecker(e *Evidence) *checker {
	return &checker{
		r: Report{Faults: []Finding{}, Doubts: []Finding{}, Notes: []Finding{}, Events: []Event{}, Files: []File{}},
		e: e, events: map[digest.Digest]int{}, refers: map[digest.Digest][]digest.Digest{}, logged: map[digest.Digest]bool{},
	}
}

func (c *checker) check(known Known) error {
	if err := c.province(known.Province); err != nil || len(c.r.Faults) > 0 {
		return err // what a made-up province has signed is not even opened
	}
	if err := c.directory(known.Edition); err != nil {
		return err
	}
	return c.rest()
}

// rest checks all but the province and its edition.
func (c *checker) rest() error {
	if err := c.statement(); err != nil {
		return err
	}
	if err := c.dossier(); err != nil {
		return err
	}
	if c.keys.edition != nil {
		c.log()
		c.doubts()
		c.notes()
	}
	c.r.Good = len(c.r.Faults) == 0
	return nil
}

// maxFaults is how many are told. A file that is not good needs no more, and a stranger could make a million.
const maxFaults = 100

func (c *checker) fault(code Code, event int, why error) *Finding {
	f := Finding{Code: code, Event: event}
	if why != nil {
		f.Detail = Plain(why.Error())
	}
	if len(c.r.Faults) == maxFaults {
		return &f
	}
	c.r.Faults = append(c.r.Faults, f)
	return &c.r.Faults[len(c.r.Faults)-1]
}

func (c *checker) note(n Finding) { c.r.Notes = append(c.r.Notes, n) }

// province looks whether the file is of the province that the reader means.
func (c *checker) province(known *directory.Fingerprint) error {
	charter := c.e.Charter
	if err := charter.Validate(); directory.CodeOf(err) == directory.Newer {
		return fmt.Errorf("%w: %w", cbor.ErrNewer, err)
	} else if err != nil {
		return fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	c.r.Province, c.r.Fingerprint = worded(charter.Province), charter.Fingerprint()
	switch {
	case known == nil:
		c.note(Finding{Code: NoteUnknown, Event: -1})
	case *known != c.r.Fingerprint:
		c.fault(BadProvince, -1, nil)
	default:
		c.r.Known = true
	}
	return nil
}

// directory opens the edition, which the keys of the offices are taken from, and the reader's own if that is later.
func (c *checker) directory(own []byte) error {
	if len(c.e.Edition) == 0 && len(own) == 0 {
		return ErrNoEdition
	}
	k, err := openKeys(c.e.Charter, c.e.Edition)
	if len(c.e.Edition) == 0 {
		if k, err = openKeys(c.e.Charter, own); err != nil {
			return fmt.Errorf("%w: %w", ErrEdition, err)
		}
		own = nil
	}
	var earlier *edition.Edition
	if err == nil && len(own) > 0 {
		later, err := openKeys(c.e.Charter, own)
		if err != nil {
			return fmt.Errorf("%w: %w", ErrEdition, err)
		}
		if later.edition.Number > k.edition.Number {
			k, earlier = later, k.edition
		}
	}
	switch {
	case errors.Is(err, edition.ErrNewer), errors.Is(err, cbor.ErrNewer):
		return fmt.Errorf("read the directory's edition: %w: %w", cbor.ErrNewer, err)
	case err != nil:
		c.fault(BadEdition, -1, err)
	default:
		c.use(k, earlier)
	}
	return nil
}

// use takes the edition that the file is checked by. Earlier is the file's own where that is another, or nil.
func (c *checker) use(k keys, earlier *edition.Edition) {
	k, err := k.withRetired(c.e.Retired, earlier)
	if err != nil {
		c.fault(BadEdition, -1, err)
	}
	c.keys, c.r.Edition, c.r.EditionAt = k, k.edition.Number, moment(k.edition.Cut)
}

// statement reads what the office that made the file says of it.
func (c *checker) statement() error {
	var s Statement
	err := cbor.UnmarshalVersioned(c.e.Statement.Body, &s, 1)
	if errors.Is(err, cbor.ErrNewer) {
		return fmt.Errorf("read the office's statement: %w", err)
	}
	if err != nil || s.Version != 1 || len(s.Ends) > maxChains {
		c.fault(BadStatement, -1, err)
		return nil
	}
	c.r.Made, c.r.Maker = moment(s.At), c.office(string(s.Office), s.At)
	if c.keys.edition == nil {
		return nil
	}
	key, err := c.keys.of(string(s.Office), s.At, c.e.Statement.Signer)
	if err == nil {
		err = c.e.Statement.Verify(key, Label)
	}
	if err == nil && s.Genesis != c.e.Charter.Genesis {
		err = edition.ErrForeign
	}
	if err != nil {
		c.fault(BadStatement, -1, err)
		return nil
	}
	c.said = &s
	return nil
}

// dossier checks the chains, or the submission that has none.
func (c *checker) dossier() error {
	if c.e.Result != nil {
		return c.slim()
	}
	if c.e.Submission != nil {
		return c.submission()
	}
	for i, rs := range c.e.Chains {
		s, err := c.chain(i, rs)
		if err != nil {
			return err
		}
		c.states = append(c.states, s)
	}
	root := c.states[0]
	c.r.Code, c.r.Status = Plain(root.Code), root.Status
	c.putSummary(&root)
	c.about(root.Submission)
	c.steps(root.Submission)
	if len(c.r.Faults) == 0 {
		c.tree()
	}
	return nil
}

// putSummary says where the dossier stands. Which office does a step changes no phase.
func (c *checker) putSummary(root *dossier.State) {
	p, _ := c.procedure(root.Submission)
	p = terms.Adjust(p, root.Submission.Filer, root.Case)
	plan := dossier.Plan{Procedure: p, Places: slices.Repeat([]string{root.Office}, len(p.Route))}

	facts := status.Facts{Root: root, Plan: &plan}
	for _, chain := range c.states {
		if chain.Question == "" { // an opinion is no result
			facts.Results = append(facts.Results, chain.Issues...)
		}
	}
	if c.said != nil && c.said.Books.LacksCertification() {
		facts.Books = c.said.Books
	}

	summary := status.Of(facts)
	c.r.Phase = summary.Phase
	c.r.ChangedTo = Plain(summary.ChangedTo())
	c.r.GoesOn = Plain(summary.Next.Note)
}

// submission checks one that nobody has accepted or refused.
func (c *checker) submission() error {
	r := *c.e.Submission
	s, err := dossier.ReadSubmission(r)
	if errors.Is(err, cbor.ErrNewer) {
		return err
	}
	if err == nil && c.keys.edition != nil {
		s, err = dossier.VerifySubmission(r, c.keys.of)
	}
	if err != nil {
		c.fault(codeOf(err), -1, err)
		return nil
	}
	c.r.Status, c.r.Phase = dossier.Status(status.Submitted), status.Submitted
	c.about(s)
	c.files(-1, false, s.Attachments)
	if c.said != nil && c.said.Submission != r.ID() {
		c.fault(BadStatement, -1, nil)
	}
	return nil
}

// about says what the dossier is, in the words of its submission.
func (c *checker) about(s dossier.Submission) {
	c.r.Submission, c.r.Applicant, c.r.Procedure = Plain(s.Code), Plain(s.Applicant.Name),
		directory.Text{VI: Plain(s.Procedure)}
	if s.At > 0 {
		c.r.Filed, c.r.Portal = moment(s.At), c.office(s.Portal, s.At)
		c.r.Received = s.Intake != nil && s.Intake.Channel != dossier.Online
	}
	if p, ok := c.procedure(s); ok {
		c.r.Procedure = worded(p.Name)
	}
}

// procedure is that of a submission, as its office has entered it or the edition has it.
func (c *checker) procedure(s dossier.Submission) (p directory.Procedure, ok bool) {
	if c.keys.edition == nil {
		return p, false
	}
	if s.Local != nil {
		return s.Local.Procedure(), true
	}
	all := c.keys.edition.Procedures
	i := slices.IndexFunc(all, func(p directory.Procedure) bool {
		return p.Code == s.Procedure && p.Version == s.ProcVersion
	})
	if i < 0 {
		return p, false
	}
	return all[i], true
}

// steps gives the steps that were done the names that the procedure has for them, and doubts those that were another
// office's.
func (c *checker) steps(s dossier.Submission) {
	p, _ := c.procedure(s)
	for i, e := range c.r.Events {
		if e.Step.VI == "" {
			continue
		}
		k := slices.IndexFunc(p.Route, func(s directory.Step) bool { return s.ID == e.Step.VI })
		if c.r.Events[i].Step = (directory.Text{}); k >= 0 {
			c.r.Events[i].Step = worded(p.Route[k].Name)
		}
		if e.Good && (k < 0 || !c.does(e, p.Route[k]) && !c.branchDoes(e, p, p.Route[k])) {
			c.r.Doubts = append(c.r.Doubts, Finding{Code: DoubtPlace, Event: i, At: e.At})
		}
	}
}

// does tells whether a step is done so, by such an office: that of the route, or one that has taken over from such a
// one.
func (c *checker) does(e Event, s directory.Step) bool {
	if (s.Kind == directory.StepDecide) != (e.Outcome != 0) {
		return false
	}
	return s.Office == "" && s.Level == "" || slices.ContainsFunc(c.keys.edition.Offices, func(o directory.Office) bool {
		if s.Office != "" && o.Code != s.Office || s.Office == "" && o.Level != s.Level {
			return false
		}
		holders := directory.Holders(o.Code, "", directory.DateOf(e.At), c.keys.office)
		return o.Code == e.Office.Code || slices.Contains(holders, e.Office.Code)
	})
}

// branchDoes is does for the branches that the province has had, and for the office above them.
func (c *checker) branchDoes(e Event, p directory.Procedure, s directory.Step) bool {
	for _, row := range c.keys.edition.Procedures {
		annex, _ := edition.AnnexIn(row)
		if annex.Name != directory.BranchesAnnex {
			continue
		}

		book, _ := branch.Read(annex.Body) // one that cannot be read has no branches
		m := branch.Map{Book: book, On: directory.DateOf(e.At), Find: c.keys.office}
		for _, b := range book.Branches {
			atBranch := directory.Step{Kind: s.Kind, Office: b.Office}
			above := directory.Step{Kind: s.Kind, Office: m.Parent(b.Office)}
			if m.Does(b, p, s) && (c.does(e, atBranch) || above.Office != "" && c.does(e, above)) {
				return true
			}
		}
	}
	return false
}

func (c *checker) files(event int, result bool, as []dossier.Attachment) {
	for _, a := range as {
		c.r.Files = append(c.r.Files, File{
			Name: Plain(a.Name), Digest: a.Plain, Size: a.Size, Result: result, Event: event,
			Message: event >= 0 && c.r.Events[event].Kind.OfMessages(), OnPaper: a.OnPaper(),
		})
	}
}

// office names an office as it was named at a time, Unix milliseconds.
func (c *checker) office(code string, at int64) Office {
	o := Office{directory.OfficeCode(Plain(code)), directory.Text{VI: Plain(code)}}
	if c.keys.edition == nil {
		return o
	}
	if known, ok := c.keys.office(o.Code); ok {
		o.Name = worded(known.NameOn(directory.DateOf(moment(at))))
	}
	return o
}

// moment is a time that can be written: what a stranger claims may lie in no year that has four digits.
func moment(ms int64) time.Time { return time.UnixMilli(min(max(ms, 0), dossier.MaxAt)).UTC() }

// Plain takes out of a stranger's words what would move a cursor.
func Plain(s string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Cf, r) {
			return ' '
		}
		return r
	}, s)
}

func worded(t directory.Text) directory.Text { return directory.Text{VI: Plain(t.VI), EN: Plain(t.EN)} }

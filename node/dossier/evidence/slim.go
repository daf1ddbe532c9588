package evidence

import (
	"errors"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/localterms"
)

// Slim is what the maker of a slim proof says of its one event, which is all that the proof has of the dossier.
type Slim struct {
	Event       digest.Digest     `cbor:"1,keyasint"`
	Code        string            `cbor:"2,keyasint"`
	Procedure   string            `cbor:"3,keyasint"`
	ProcVersion uint32            `cbor:"4,keyasint"`
	Amended     dossier.Amendment `cbor:"5,keyasint,omitzero"`
	Local       *localterms.Entry `cbor:"980,keyasint,omitempty"` // as in the submission
}

// GivesResults tells whether the files of an event of a kind are results.
func GivesResults(k action.Kind) bool {
	return k == action.Decided || k == action.Corrected || k == action.Answered
}

// slim checks the event that gave a result, without its chain.
func (c *checker) slim() error {
	c.r.Slim = true
	e, err := dossier.ReadEvent(*c.e.Result)
	if errors.Is(err, cbor.ErrNewer) {
		return err
	}
	if err != nil || !GivesResults(e.Event.Kind) {
		c.fault(BadEvent, whole, err)
		return nil
	}
	if c.list(0, e); c.said == nil {
		return nil
	}
	key, err := c.keys.of(e.Event.Office, e.Event.At, e.Record.Signer)
	if err == nil {
		err = e.Record.Verify(key, dossier.EventLabel)
	}
	said, files := c.said.Slim, dossier.AttachmentsOf(e)
	switch {
	case err != nil:
		c.fault(codeOf(err), 0, err)
	case said == nil || said.Event != e.ID() || len(files) == 0:
		c.fault(BadStatement, whole, nil)
	default:
		about := dossier.Submission{Procedure: said.Procedure, ProcVersion: said.ProcVersion, Local: said.Local}
		c.r.Code, c.r.Events[0].Good = Plain(said.Code), true
		c.detail(&c.r.Events[0], e.Event)
		c.about(about)
		c.steps(about)
		c.files(0, true, files)
		c.standing(0, dossier.Issue{Ref: dossier.ResultRef(e.Event.Prev, e.Event.AfterLoss), Amended: said.Amended})
	}
	return nil
}

// standing notes what the file knows of the result that an event gave.
func (c *checker) standing(event int, is dossier.Issue) {
	for i := range c.r.Files {
		if f := &c.r.Files[i]; f.Event == event {
			f.Ref, f.Amended = is.Ref, is.Amended
			if at := slices.IndexFunc(is.Files, dossier.Attachment.OnPaper); at >= 0 && f.OnPaper {
				last := is.Files[at] // a scan takes the place of the print
				f.Name, f.Digest, f.Size = Plain(last.Name), last.Plain, last.Size
			}
			own := c.r.Maker.Code == c.r.Events[event].Office.Code // another office's recall may be on its way
			if own && c.said != nil && !c.said.Behind {
				f.AsOf = c.r.Made
			}
		}
	}
}

// Learn adds what is known of the results from elsewhere. A result that the file has as amended stays so.
func (r Report) Learn(ask func(office directory.OfficeCode, ref string) (Standing, error)) error {
	for i, f := range r.Files {
		if !r.Good || f.Ref == "" || f.Amended.Corrected {
			continue
		}
		s, err := ask(r.Events[f.Event].Office.Code, f.Ref)
		if err != nil {
			return err
		}
		if !s.Amended.IsZero() || f.Amended.IsZero() && s.AsOf.After(f.AsOf) {
			r.Files[i].Standing = s
		}
	}
	return nil
}

// Void tells that a slim proof is genuine, and that its result was corrected or recalled.
func (r Report) Void() bool { return r.Slim && r.Good && !r.Files[0].Amended.IsZero() }

// tellResults adds to a report in words what has become of its results.
func (r Report) tellResults(l i18n.Lang, t *Told) {
	if r.Void() {
		t.Verdict = r.Files[0].void(l)
		return
	}
	if r.Slim && r.Good && r.Files[0].OnPaper {
		t.Verdict = i18n.StateWords{Label: l.T("by_hand.no_original"), Means: l.T("by_hand.ask_paper"), Tone: i18n.Wait}
	}
	if r.Slim && r.Good {
		t.Rows = append([]Row{{l.T("result.standing"), r.Files[0].Words(l)}}, t.Rows...)
	}
	for _, f := range r.Files {
		if !f.Amended.IsZero() {
			t.Amended = append(t.Amended, "“"+f.Name+"”: "+f.Words(l))
		}
	}
}

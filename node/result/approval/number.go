package approval

import (
	"context"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/document/docx"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/result"
	"motcua/node/result/outgoing"
	"motcua/node/store"
)

// HasDocument tells whether a document is to be signed: the draft of an approval, or the notice of a rejection.
func (c Content) HasDocument() bool { return c.HasDraft() || c.Outcome == dossier.Rejected }

// DocumentTitle is the title of that document.
func (c Content) DocumentTitle() string {
	if c.Outcome == dossier.Rejected {
		return result.RefusalTitle()
	}
	return c.Title
}

// numbering is how the document of a case gets its number.
type numbering struct {
	register  *outgoing.Register
	office    string // its short name in signs
	clerks    bool   // the office has a records clerk
	ministry  bool   // a ministry's register issues the approval
	signature signature
}

func (c *Case) readNumbering(ds *Drafts) error {
	s, err := ds.Outgoing.Settings()
	if err != nil {
		return err
	}
	c.register, c.office, c.clerks = ds.Outgoing, s.Office, len(s.Clerks) > 0
	c.ministry = !c.IsMemo() && outgoing.IsForeign(c.Plan, c.State, c.Decision.ID)
	return ds.Store.View(func(t *store.Tx) error {
		s, signed, err := signatures.Get(t, c.State.Chain.String())
		if signed && c.Proposal.Stage == Proposed && s.Substance == c.substance() {
			c.Proposal.Stage, c.signature = Signed, s
		}
		return err
	})
}

// foreign tells that the document takes no number of this office.
func (c *Case) foreign() bool { return c.ministry && c.Proposal.Outcome != dossier.Rejected }

// ByClerk tells whether a records clerk issues the document once it is signed.
func (c *Case) ByClerk() bool { return c.clerks && c.Proposal.HasDocument() && !c.foreign() }

// sign follows the number that the register will give.
func (c *Case) sign() string {
	return outgoing.Sign(outgoing.KindOf(c.Proposal.DocumentTitle()), c.office)
}

// NumberShown is the number that was typed, or else the sign behind dots: "…/QĐ-UBND".
func (c *Case) NumberShown() string {
	if c.Proposal.Number != "" || c.foreign() {
		return c.Proposal.Number
	}
	return "…" + c.sign()
}

// numbered is the case with the number that it is issued under, and without blanks.
func (c *Case) numbered(number string) *Case {
	out := *c
	out.Proposal.Number, out.clerks = number, false
	return &out
}

// The fields of a template that get their values when the document is issued.
const numberField, dayField = "số", "ngày ký"

// shownValues are those of the [signingFields], with blanks for what is given only when the draft is issued: the
// number unless one was typed, and the day if a records clerk issues it.
func (c *Case) shownValues(by Signatory) map[string]string {
	values := valuesOf(signingFields(c.Proposal.Number, by))
	if c.Proposal.Number == "" && !c.foreign() {
		values[docx.Key(numberField)] = result.BlankNumber(c.sign())
	}
	if c.ByClerk() {
		values[docx.Key(dayField)] = result.BlankDay()
	}
	if c.replaces != nil {
		values[closingValue] = c.replaces.sentence
	}
	return values
}

// checkNumber refuses a proposal whose document would go out without a number on it.
func (ds *Drafts) checkNumber(ctx context.Context, actor directory.Account, c *Case, p Proposal) error {
	next := *c
	if next.Proposal, next.Proposal.Stage = p, Drafted; !p.HasDocument() || p.Number != "" {
		return nil
	}
	_, b, fl, err := ds.source(ctx, actor, &next, nil)
	missing := form.Wrong("number", "proposal.need_number")
	switch {
	case err != nil:
		return err
	case next.foreign():
		return form.Wrong("number", "outgoing.need_foreign")
	case isPDF(b):
		return missing
	}
	return withFilled(ctx, ds.Templates, b, fl, nil, func(_ *docx.File, left []string) error {
		if !slices.ContainsFunc(left, func(name string) bool { return docx.Key(name) == docx.Key(numberField) }) {
			return missing
		}
		return nil
	})
}

// holdNumber keeps the typed number of a proposal in the register, or refuses a double.
func (c *Case) holdNumber(t *store.Tx, p Proposal) error {
	if c.ministry && p.Outcome != dossier.Rejected {
		return nil
	}
	return c.register.Hold(t, outgoing.DocumentOf(c.Held, p.DocumentTitle(), p.Number, ""))
}

// NumberedThisYear lists the numbers that were typed for decisions of this year. They are all that is known of the
// time before the office had its register.
func (ds *Drafts) NumberedThisYear(t *store.Tx) (out []outgoing.Document, err error) {
	year := ds.Today()[:4]
	err = proposals.Each(t, "", "", func(_ string, p Proposal) (bool, error) {
		if p.Stage == Outdated && p.HasDraft() && p.Number != "" && directory.DateOf(time.UnixMilli(p.By.At))[:4] == year {
			out = append(out, outgoing.Document{Number: p.Number, Title: p.Title})
		}
		return true, nil
	})
	return out, err
}

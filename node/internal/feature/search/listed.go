package search

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/directory/card"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Summary is what stands under the heading of a procedure's page.
type Summary struct {
	Legal, Purpose string // Legal is "" where the heading is the legal name
	Online         card.Online
	Why            card.Why
	Unsure         ui.Unsure
	Prices         Prices
	BasisEnded     string // a sentence, "" while its legal basis is in force
}

// Come is the key of the answer to whether one must come to an office.
func (s Summary) Come() string {
	switch s.Why {
	case "":
		return "online.level.unknown"
	case card.NothingInPerson:
		return "guide.no"
	case card.NoOnlineChannel:
		return "procedure.maybe"
	}
	return "guide.yes"
}

func summaryOf(c *site.Request, legal directory.Text, k card.Card, unsure ui.Unsure) Summary {
	s := Summary{Purpose: c.In(k.Purpose), Online: k.Online, Why: k.Why, Unsure: unsure}
	if c.In(k.Name(legal)) != c.In(legal) {
		s.Legal = c.In(legal)
	}
	return s
}

// Listed is the page of what is published as information, and cannot be filed here.
type Listed struct {
	Code, Name, Field string // Code is "" where the national one is not known
	Summary           Summary
	Who               string // the agency, or else the level whose desk is to be asked
	// Agency is set for a vertical agency. Only then more than the name is known.
	Agency     bool
	Where, URL string
	Papers     []string
	Back       string
	// Record finds it on the National Portal. Transcribed tells that a model copied it, and nobody has checked that.
	Record      string
	Transcribed bool
}

func (Listed) PageFile() string             { return "listed" }
func (p Listed) PageTitle(text.Lang) string { return p.Name }

// listed finds an entry by its code, or by the one that it had before.
func (ix *index) listed(code string) (card.Listed, bool) {
	code = cmp.Or(ix.Aliases[code], code)
	if i := slices.IndexFunc(ix.Listed, func(l card.Listed) bool { return l.Code == code }); i >= 0 {
		return ix.Listed[i], true
	}
	return card.Listed{}, false
}

func (h *ProcedurePages) showListed(c *site.Request, ix *index, l card.Listed) error {
	s := h.listedService(c, l)
	unsure := ui.Unsure{Page: l.Card.ModelWritten && l.Agency != "", Summary: l.Card.ModelWritten}
	out := Listed{
		Code: l.NationalCode(), Name: s.Name, Field: ix.fieldName(c, l.Field), Who: s.Level, Agency: l.Agency != "",
		Summary: summaryOf(c, l.Name, l.Card, unsure), Where: c.In(l.Where), URL: l.URL,
		Back: cameFrom(c),
	}
	out.Summary.Purpose = s.Purpose
	if l.FromList {
		out.Summary.Unsure, out.Transcribed = ui.Unsure{}, l.Card.ModelWritten
		out.Record = nationalSearch + l.Code
	}
	if l.FromList && out.Agency {
		out.Where = c.Lang.T("agency.where." + string(l.Agency))
	}
	for _, paper := range l.Papers {
		out.Papers = append(out.Papers, c.In(paper))
	}
	return c.Show(out)
}

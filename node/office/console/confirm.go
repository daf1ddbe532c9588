package console

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/sorting"
	"motcua/node/casework/inbox"
	"motcua/node/catalogue/formfile"
	"motcua/node/integration/national/bridge"
)

// Record is a procedure or a listed entry, as the editor checks it. Of a listed entry, Procedure has only code, name,
// field and level.
type Record struct {
	directory.Procedure
	Card    summary.Summary
	Marks   []catalogue.Mark
	Absence summary.Absence
	Listed  bool
	Open    int // dossiers in progress at all offices
}

// Unconfirmed tells whether its page says that something is not sure, or whether it may have ended.
func (r Record) Unconfirmed() bool {
	return r.Card.ModelWritten || len(r.Marks) > 0 || r.Absence != "" || r.Imported != ""
}

// Records are all that is in force, the most used first: by rank, then by the dossiers in progress. Listed entries
// come last, under the codes of their cards. What only the province's list has is left out: it has nothing to confirm.
func Records(t catalogue.Tables) (out []Record) {
	book, marks, procedures := khanhhoa.Cards(t.Annexes, t.On), t.OpenMarks(), t.Current(t.On)
	open := map[string]int{}
	for _, office := range t.Open {
		for _, n := range office.Counts {
			open[n.Procedure] += int(n.Open)
		}
	}
	for _, p := range procedures {
		out = append(out, Record{
			Procedure: p, Card: book.Of(p), Marks: marks.Of(p), Absence: book.Absence(p.Code), Open: open[p.Code],
		})
	}
	sorting.SortStableFunc(out, func(a, b Record) int { return cmp.Or(summary.ByRank(a.Card, b.Card), b.Open-a.Open) })
	for _, l := range book.Listed(procedures) {
		if l.FromList {
			continue
		}

		p := directory.Procedure{Code: cmp.Or(l.Former, l.Code), Name: l.Name, Field: l.Field, Level: l.Level}
		out = append(out, Record{Procedure: p, Card: l.Card, Absence: book.Absence(l.Code), Listed: true})
	}
	return out
}

// OnlineShare counts all of the province's own procedures by how much of them is done online. Those that its tables
// keep from the portals count as neither. It does not know which offices a portal cannot reach.
func OnlineShare(t catalogue.Tables) summary.Share {
	var national bridge.Terms
	kind, _ := AnnexKindOf(bridge.Annex)
	_ = json.Unmarshal(kind.BodyOn(t, t.On), &national) // one that cannot be read sends nobody elsewhere

	cards, full, takesListed := khanhhoa.Cards(t.Annexes, t.On), t.Current(t.On), inbox.TakesAllIn(t)
	full, listed := summary.WithoutReplaced(full, cards.Listed(full), cards.Replaced(full))
	return inbox.Share(cards, full, listed, func(code string) bool {
		isFull := slices.ContainsFunc(full, func(p directory.Procedure) bool { return p.Code == code })
		isElsewhere := slices.ContainsFunc(national.Elsewhere, func(e bridge.Elsewhere) bool { return e.Procedure == code })
		return (isFull || takesListed) && !isElsewhere
	})
}

// Edits are single changes to the annexes of cards, marks, tariffs and files. They are laid over the published annexes
// only when the draft is proposed, so that they undo nothing that another editor has published until then.
type Edits struct {
	Cards []CardEdit            `json:"cards,omitempty"`
	Rates []CouncilRate         `json:"rates,omitempty"`
	Files []formfile.Attachment `json:"files,omitempty"`
}

// CardEdit changes the card of a code, confirms it, or both.
type CardEdit struct {
	Code   string           `json:"code"`
	Listed bool             `json:"listed,omitempty"`
	Card   *summary.Summary `json:"card,omitempty"` // nil keeps the published one
	// Confirmed ends the marks of Version and of those before it, its absence from the list, the card's doubts, and
	// the note on its author.
	Confirmed bool   `json:"confirmed,omitempty"`
	Version   uint32 `json:"version,omitempty"`
}

// The names under which [Draft.Remove] takes edits out.
const (
	CardItem  = "card-" // and a code
	RatesItem = "rates"
)

// Of returns what the edits say of a code; false if nothing.
func (e Edits) Of(code string) (CardEdit, bool) {
	if i := slices.IndexFunc(e.Cards, func(c CardEdit) bool { return c.Code == code }); i >= 0 {
		return e.Cards[i], true
	}
	return CardEdit{Code: code}, false
}

// Put replaces what the edits say of a code.
func (e *Edits) Put(c CardEdit) {
	e.remove(CardItem + c.Code)
	e.Cards = append(e.Cards, c)
}

func (e *Edits) remove(item string) {
	e.Cards = slices.DeleteFunc(e.Cards, func(c CardEdit) bool { return CardItem+c.Code == item })
	e.Files = slices.DeleteFunc(e.Files, func(a formfile.Attachment) bool { return FileItem(a) == item })
	if item == RatesItem {
		e.Rates = nil
	}
}

// Apply returns the published card as the edit leaves it.
func (e CardEdit) Apply(published summary.Summary) summary.Summary {
	c := *cmp.Or(e.Card, &published)
	if e.Confirmed {
		c.ModelWritten, c.Doubts = false, directory.Text{}
	}
	return c
}

// Confirm notes that an editor has checked a record.
func (d *Draft) Confirm(r Record) {
	edit, _ := d.Edits.Of(r.Code)
	edit.Listed, edit.Confirmed, edit.Version = r.Listed, true, r.Version
	d.Edits.Put(edit)

	if r.Imported != "" && d.Entry(r.Code) == nil { // its documents become compulsory, which takes a version
		d.Put(catalogue.Entry{Procedure: r.Procedure})
	}
	if e := d.Entry(r.Code); e != nil {
		e.Check, e.Imported = nil, ""
	}
}

// annexNames are those that the edits may change.
func (e Edits) annexNames() (names []string) {
	for _, c := range e.Cards {
		if names = append(names, summary.AnnexOf(c.Code)); c.Confirmed {
			names = append(names, catalogue.MarksAnnex, summary.ListOf(c.Code))
		}
	}
	for _, a := range e.Files {
		names = append(names, formfile.AnnexOf(a.Procedure))
	}
	if len(e.Rates) > 0 {
		names = append(names, tariff.Annex)
	}
	sorting.Sort(names)
	return slices.Compact(names)
}

// editedAnnexes are the annexes of the draft with its edits, and the published ones that the edits change.
func (d *Draft) editedAnnexes(t catalogue.Tables, on directory.Date) ([]directory.Annex, error) {
	out := slices.Clone(d.Annexes)
	for _, name := range d.Edits.annexNames() {
		kind, _ := AnnexKindOf(name) // annexNames gives known ones
		before := kind.BodyOn(t, on)
		i := annexIndex(out, name)
		if i >= 0 {
			before = out[i].Body
		}
		body, err := d.Edits.apply(name, before, on, t.On)
		if err != nil {
			return nil, err
		}
		next := directory.Annex{Name: name, Body: body}
		if i >= 0 {
			out[i].Body = body
		} else if changes, _ := catalogue.DiffAnnex(before, next); len(changes) > 0 { // both were read as JSON
			out = append(out, next)
		}
	}
	return out, nil
}

func (e Edits) apply(annex string, body []byte, from, today directory.Date) ([]byte, error) {
	if strings.HasPrefix(annex, formfile.AnnexPrefix) {
		return e.withFiles(annex, body, from, today)
	}
	if slices.Contains(summary.ListNames(), annex) {
		return e.withoutAbsences(body)
	}
	switch annex {
	case tariff.Annex:
		return withRates(body, e.Rates)
	case catalogue.MarksAnnex:
		return e.withoutMarks(body)
	}
	var b summary.Body
	if err := json.Unmarshal(body, &b); err != nil {
		return nil, err
	}
	for _, c := range e.Cards {
		if published, known := b.Card(c.Code, c.Listed); known || c.Card != nil {
			b = b.With(c.Code, c.Listed, c.Apply(published))
		}
	}
	return b.Part(annex).JSON(), nil
}

func (e Edits) withoutMarks(body []byte) ([]byte, error) {
	var all catalogue.OpenMarks
	if err := json.Unmarshal(body, &all); err != nil {
		return nil, err
	}
	kept := all.Marks[:0]
	for _, m := range all.Marks {
		if c, _ := e.Of(m.Procedure); !c.Confirmed || m.Version > c.Version {
			kept = append(kept, m)
		}
	}
	all.Marks = kept
	return json.Marshal(all)
}

// CheckingDraft returns the draft that gathers an editor's confirmations and rates. If there is none, or the last one
// is with a second person, it returns an empty one that [Console.Save] stores. The same token gives it the same id.
func (c *Console) CheckingDraft(ctx context.Context, a directory.Account, once string) (*Draft, error) {
	var proposals []directory.Proposal
	if err := c.As(a).Get(ctx, "/proposals", &proposals); err != nil {
		return nil, err
	}
	mine, err := c.Drafts(ctx, a, proposals)
	if err != nil {
		return nil, err
	}
	for _, h := range mine {
		if d, err := c.Open(a, h.ID); err != nil || d.Checking {
			return d, err
		}
	}
	d := &Draft{ID: draftID(once, directory.Editor), Role: directory.Editor, Checking: true}
	d.Terms.From = c.Today()
	return d, nil
}

package console

import (
	"context"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
)

// Rival is a waiting proposal that keeps a draft from being proposed.
type Rival struct{ directory.Proposal }

func (r *Rival) Error() string {
	return "a waiting proposal of " + r.Author.Name + " changes the same table"
}

// refuseRival fails if a waiting proposal changes the same lines of a table as the order, or if one of the two holds
// that table whole. A draft keeps its edits, and can be proposed afterwards.
func refuseRival(ctx context.Context, t admin.Tool, o admin.Order, today directory.Date) error {
	if len(o.Annexes) == 0 {
		return nil
	}

	all, err := waitingCases(ctx, t, today)
	for _, waiting := range all {
		if collide(o, waiting.Order) {
			return &Rival{waiting.Proposal}
		}
	}
	return err
}

// waitingCases are the editors' proposals that a second person can approve.
func waitingCases(ctx context.Context, t admin.Tool, today directory.Date) (out []admin.Case, _ error) {
	var all []directory.Proposal
	if err := t.Get(ctx, "/proposals", &all); err != nil {
		return nil, err
	}
	for _, p := range all {
		if p.State != directory.ProposalWaits || p.Role != directory.Editor || p.Stored < p.Parts || p.Lapsed(today) {
			continue
		}
		var waiting admin.Case
		if err := t.Get(ctx, "/proposal?id="+url.QueryEscape(p.ID), &waiting); err != nil {
			return nil, err
		}
		out = append(out, waiting)
	}
	return out, nil
}

func collide(o, waiting admin.Order) bool {
	for _, a := range waiting.Annexes {
		isOfTable := func(e directory.AnnexEdit) bool { return e.Name == a.Name }
		bothEdit := slices.ContainsFunc(o.Edits, isOfTable) && slices.ContainsFunc(waiting.Edits, isOfTable)
		if !bothEdit && overwrites(o, a) {
			return true
		}
	}
	_, conflict := directory.MergeEdits(waiting.Annexes, o.Annexes, o.Edits)
	return conflict != ""
}

// EditsOf says which lines some annexes change, given the tables that they were made from.
func EditsOf(annexes []directory.Annex, t catalogue.Tables) (edits []directory.AnnexEdit) {
	for _, a := range annexes {
		kind, err := AnnexKindOf(a.Name)
		if err != nil { // the review names it
			continue
		}
		if e, ok := directory.EditOf(kind.BodyOn(t, max(a.From, t.On)), a); ok {
			edits = append(edits, e)
		}
	}
	return edits
}

func overwrites(o admin.Order, table directory.Annex) bool {
	return slices.ContainsFunc(o.Annexes, func(own directory.Annex) bool {
		if own.Name != table.Name {
			return false
		}
		changes, err := catalogue.DiffAnnex(table.Body, own)
		return err != nil || len(changes) > 0
	})
}

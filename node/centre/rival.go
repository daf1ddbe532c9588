package centre

import (
	"context"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/steward"
)

// Rival is a waiting proposal that keeps a draft from being proposed.
type Rival struct{ directory.Proposal }

func (r *Rival) Error() string {
	return "a waiting proposal of " + r.Author.Name + " changes the same table"
}

// refuseRival fails if a waiting proposal has another version of a table of the order. A proposal holds whole tables,
// so the one that is approved second would undo the first. A draft keeps its edits, and can be proposed afterwards.
func refuseRival(ctx context.Context, t steward.Tool, o steward.Order, today directory.Date) error {
	if len(o.Annexes) == 0 {
		return nil
	}
	var all []directory.Proposal
	if err := t.Get(ctx, "/proposals", &all); err != nil {
		return err
	}
	for _, p := range all {
		if p.State != directory.ProposalWaits || p.Role != directory.Editor || p.Stored < p.Parts || p.Lapsed(today) {
			continue
		}
		var waiting steward.Case
		if err := t.Get(ctx, "/proposal?id="+url.QueryEscape(p.ID), &waiting); err != nil {
			return err
		}
		if slices.ContainsFunc(waiting.Order.Annexes, func(a directory.Annex) bool { return overwrites(o, a) }) {
			return &Rival{p}
		}
	}
	return nil
}

func overwrites(o steward.Order, table directory.Annex) bool {
	return slices.ContainsFunc(o.Annexes, func(own directory.Annex) bool {
		if own.Name != table.Name {
			return false
		}
		changes, err := catalogue.DiffAnnex(table.Body, own)
		return err != nil || len(changes) > 0
	})
}

package state

import (
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/verdict"
)

// annexRow is an annex in the tables. It lies there as it lies in an edition, so that EditionSize counts right.
func annexRow(a directory.Annex) row {
	key := "annex/" + a.Name
	if a.From != "" {
		key += "@" + string(a.From)
	}
	return row{key, edition.AnnexRow(a)}
}

// isSwitch tells whether an annex is one that the directory writes itself. It is no part of the catalogue.
func isSwitch(name string) bool { return name == directory.StrictAnnex || name == directory.LevelAnnex }

// Annexes returns the annexes of the catalogue.
func Annexes(r Reader) (out []directory.Annex, err error) {
	rows, err := list[directory.Procedure](r, "annex/")
	for _, p := range rows {
		if a, ok := edition.AnnexIn(p); ok && !isSwitch(a.Name) {
			out = append(out, a)
		}
	}
	return out, err
}

// withEditsMerged returns a publication with the whole annexes that its edits lead to.
func (t publicTable) withEditsMerged(c *command.Publish) (*command.Publish, error) {
	if len(c.Edits) == 0 {
		return c, nil
	}
	published, err := tablesSince(t, c.Edits)
	if err != nil {
		return nil, err
	}

	merged, conflict := directory.MergeEdits(published, c.Annexes, c.Edits)
	if conflict != "" {
		return nil, verdict.EditConflict.Refuse(conflict)
	}
	whole := *c
	whole.Annexes = merged
	return &whole, nil
}

package command

import (
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
)

// kinds returns the kinds of the decision's changes, each once.
func (c *ChangeOffices) kinds() (out []directory.ActKind) {
	if c.All != "" {
		out = append(out, c.All)
	}
	for _, o := range c.Offices {
		out = append(out, o.Kind)
	}
	for _, l := range c.Levels {
		out = append(out, l.Kind)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// Revision returns how the decision revises earlier ones, "" if it does not.
func (c *ChangeOffices) Revision() directory.ActKind {
	for _, k := range c.kinds() {
		if k.Revises() {
			return k
		}
	}
	return ""
}

func (c *ChangeOffices) validateRevision() error {
	kinds := c.kinds()
	postpones := slices.Contains(kinds, directory.ActPostpone)
	switch {
	case c.All != "" && (!c.All.Revises() || len(c.Offices)+len(c.Levels) > 0):
		return errors.New("offices: all of a day is cancelled, postponed or corrected, and no office or level is named")
	case len(kinds) > 1 && (postpones || slices.Contains(kinds, directory.ActCorrect)):
		return errors.New("offices: a decision that postpones or corrects does nothing else")
	case postpones != (c.To != "") || c.To == c.On:
		return errors.New("offices: a decision names a second, different day if it postpones, and only then")
	case postpones && c.To.Validate() != nil:
		return fmt.Errorf("offices: day to which it is postponed: %w", c.To.Validate())
	}
	return nil
}

// NeedsRevising tells whether a change is more than the cancelling of named offices, which was all below LevelRevise.
func (c *ChangeOffices) NeedsRevising() bool {
	ofLevel := slices.ContainsFunc(c.Levels, func(l LevelChange) bool { return l.Kind.Revises() })
	kind := c.Revision()
	return slices.ContainsFunc(c.Offices, OfficeChange.setsContact) || c.All != "" || ofLevel ||
		kind != "" && kind != directory.ActCancel
}

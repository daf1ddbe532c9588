package state

import (
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// endSessions is for the owner of the account.
func (t accessTable) endSessions(c *command.EndSessions) (any, error) {
	s, d, r, err := t.accounts().about(c.ID, c.By)
	if err != nil {
		return nil, err
	}
	if !r.own {
		return nil, verdict.SignOutDenied.Refuse()
	}
	d.now.Since = max(t.seconds(), d.now.Since+1) // offices tell by its growth
	s.note(d, directory.Change{Act: directory.ActSignedOut})
	return s.finish()
}

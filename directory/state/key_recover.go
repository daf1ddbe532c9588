package state

import (
	"errors"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
)

// Editions that a recovery has lost prove which keys were revoked. The keys of lost servers may be in other hands, so
// such an edition counts only within restrictFor, and only for machines that enrolled before the recovery.

// restoredKey holds the Standing of the tables from which the last recovery began.
const restoredKey = "meta/restored"

// LostTrust verifies the editions that the last recovery has lost. Members who had left before do not count. It is
// false if no such edition is taken at a time, in Unix seconds.
func LostTrust(r Reader, now int64) (edition.Trust, bool, error) {
	g, _, errGenesis := Genesis(r)
	last, errLast := lastRecoveryOf(r)
	s, recovered, err := get[Standing](r, restoredKey)
	t := edition.TrustOf(g)
	t.Epoch, t.Head, t.Members, t.Floor = s.Epoch, s.Head, s.Members, s.Floor
	return t, recovered && now <= last.at+restrictFor, errors.Join(errGenesis, errLast, err)
}

// revokeAgain revokes one key as of its first revocation, so that nothing that it has signed since is trusted.
func (t nodeTable) revokeAgain(c *command.RevokeAgain) error {
	last, err := lastRecoveryOf(t)
	if err != nil {
		return err
	}
	office := c.Revoke.Office
	for _, key := range []string{"node/" + string(office), revokedKey(office, c.Revoke.Key)} {
		n, ok, err := get[directory.Node](t, key)
		if err != nil {
			return err
		}
		if ok && n.Identity.ID() == c.Revoke.Key && n.Revoked == 0 && n.Enrolled <= last.at {
			n.Revoked = min(c.At, t.at/1000)
			n.Reason = c.Revoke.Reason
			return errors.Join(put(t, key, n), t.stewards().expireAdmittedAt(office), t.touch())
		}
	}
	return nil
}

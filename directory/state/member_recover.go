package state

import (
	"errors"
	"fmt"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/verdict"
)

// The gaps that a recovery leaves, so that no number is ever seen twice: what was numbered after the tables at hand
// were written is not known. Beside them counts the time since the genesis, as the same old copy may be recovered
// twice: editions are not cut ten times a second for long, and the members do not change every second.
const (
	recoveryEpochs   = 1000
	recoveryEditions = 1_000_000
	editionsASecond  = 10
)

// DrawUpRecovery returns the body of a succession that makes the members the only ones, for the recovery key and for
// them to sign. The time is Unix seconds.
func DrawUpRecovery(r Reader, members []directory.Member, now int64) (*edition.Succession, error) {
	g, ok, err := Genesis(r)
	if err != nil {
		return nil, err
	}
	if !ok {
		return nil, errors.New("these tables are of no province: there is nothing to recover")
	}
	at, err := StandingOf(r)
	if err != nil {
		return nil, err
	}
	cut, _, err := Due(r)
	since := uint64(max(0, now-g.Created))
	return &edition.Succession{
		Version: 1, Genesis: g.Digest(), Prev: at.Head, Members: members, Recovery: true,
		Epoch: max(at.Epoch+recoveryEpochs, since),
		Floor: max(cut.Number, since*editionsASecond) + recoveryEditions,
	}, err
}

// Recover makes the members of a signed recovery the only servers of the tables, which stand at an index of the log.
// It is done to tables that no server serves, never through the log.
func Recover(s Store, index uint64, signed edition.SignedSuccession) error {
	before, err := TrustOf(s)
	if err != nil {
		return err
	}
	v, err := edition.ReadSuccession(signed.Body)
	if err != nil {
		return err
	}
	if !v.Recovery || v.Epoch <= before.Epoch {
		return fmt.Errorf("recover: the succession is none of a recovery, or older than the tables' own")
	}
	if _, err := before.Follow([]edition.SignedSuccession{signed}); err != nil {
		return fmt.Errorf("recover: %w", err)
	}
	level, err := Level(s)
	if err != nil {
		return err
	}
	t := &transition{Store: s, index: index, level: level}
	if t.at, err = Time(s); err != nil {
		return err
	}
	if err := t.members().replaceServers(v); err != nil {
		return err
	}
	cut, _, err := Due(s)
	if err != nil {
		return err
	}
	cut.Number, cut.Size = v.Floor, 0
	if err := errors.Join(t.members().beginChain(), t.accounts().liftVersions(v), t.voidCredentials()); err != nil {
		return err
	}
	next := Standing{
		Epoch: v.Epoch, Head: signed.Digest(), Members: v.Members, Floor: v.Floor, Recovered: signed.Digest(),
	}
	return errors.Join(
		put(t, successionKey(v.Epoch), signed),
		put(t, restoredKey, Standing{Epoch: before.Epoch, Head: before.Head, Members: before.Members, Floor: before.Floor}),
		put(t, "meta/standing", next),
		put(t, pendingKey, Pending{}),
		put(t, "meta/cut", cut),
		t.touch(),
	)
}

// voidCredentials ends the tokens, reset codes and stewards' machines of restored tables. Any of them may have been
// used or revoked in the time that is lost.
func (t *transition) voidCredentials() error {
	tokens, err := Tokens(t)
	if err != nil {
		return err
	}
	for _, k := range tokens {
		if !k.Node.IsZero() {
			continue
		}
		if err := t.nodes().voidToken(&command.VoidToken{Hash: k.Hash}); err != nil {
			return err
		}
	}

	var codes []string
	err = t.Scan(resetKey(""), func(key string, _ []byte) error {
		codes = append(codes, key)
		return nil
	})
	if err != nil {
		return err
	}
	for _, key := range codes {
		t.Delete(key)
	}
	return t.stewards().expireMachines(func(directory.Machine) bool { return true })
}

// beginChain forgets the successions before: a recovery follows whatever a reader has. What they had signed is handed
// out no more; the next edition is.
func (t memberTable) beginChain() error {
	var before []string
	err := t.Scan("succession/", func(key string, _ []byte) error {
		before = append(before, key)
		return nil
	})
	for _, key := range before {
		t.Delete(key)
	}
	return errors.Join(err, put(t, "meta/complete", Head{}))
}

// replaceServers has all servers leave that are not among the new members.
func (t memberTable) replaceServers(v *edition.Succession) error {
	all, err := t.servers()
	if err != nil {
		return err
	}
	var errs []error
	for _, s := range all {
		m, stays := directory.MemberNamed(v.Members, s.Member.Name)
		if !stays || m.Identity.ID() != s.Member.Identity.ID() {
			why := storedReason(t.level, verdict.RecoveredWithout)
			errs = append(errs, t.depart(s.Member.Name, s.Member.Identity, v.Epoch, why))
		}
		t.Delete("member/" + s.Member.Name)
		t.Delete("reason/" + s.Member.Name)
	}
	var now []directory.Server
	for _, m := range v.Members {
		now = append(now, directory.Server{Member: m, State: directory.Voting})
	}
	return errors.Join(append(errs, t.putServers(now))...)
}

// VersionFloor returns the [edition.VersionFloor] of the last recovery.
func VersionFloor(r Reader) (uint32, error) {
	base, err := versionBase(r)
	return edition.VersionFloor(base / versionsAnEpoch), err
}

// HasVersion tells whether the tables have a version of a procedure.
func HasVersion(r Reader, code string, version uint32) (bool, error) {
	published, err := versionBytes(r, code, version)
	return published != nil, err
}

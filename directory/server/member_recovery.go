package server

import (
	"crypto/rand"
	"encoding/pem"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"time"

	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/server/atrest"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
	"motcua/replication/storage/disk"
)

// recoveryType is the PEM type of a recovery key; its number is the version of the format.
const recoveryType = "MOTCUA RECOVERY KEY V1"

// NewRecoveryKey makes a province's recovery key. Its public half goes into the genesis; the text of the other half
// belongs in a safe, and on no server.
func NewRecoveryKey() (k *signed.Key, text []byte, err error) {
	seed := make([]byte, signed.SeedSize)
	rand.Read(seed)
	if k, err = signed.NewKey(seed); err != nil {
		return nil, nil, fmt.Errorf("make recovery key: %w", err)
	}
	return k, pem.EncodeToMemory(&pem.Block{Type: recoveryType, Bytes: seed}), nil
}

// ReadRecoveryKey reads the text of a recovery key.
func ReadRecoveryKey(text []byte) (*signed.Key, error) {
	block, _ := pem.Decode(text)
	if block == nil || block.Type != recoveryType {
		return nil, errors.New(
			"read recovery key: this is not a recovery key; use the file that motcua directory found wrote")
	}
	return signed.NewKey(block.Bytes)
}

// errNoRecoveryKey says what the lack of a recovery key means.
var errNoRecoveryKey = errors.New("this province was founded without a recovery key, " +
	"so no node would believe the recovered directory: " +
	"found the province anew, publish its tables again, and enrol every node with a new token; nodes keep their dossiers")

// Recovery is what makes one server the only member of its directory.
type Recovery struct {
	Dir      string
	KeyFile  string // of the data key, as in cluster.Config
	Identity *machinekey.Private
	Key      *signed.Key // the province's recovery key
	Now      time.Time
	Log      *slog.Logger
}

func (q Recovery) folder() cluster.Folder {
	return cluster.Folder{Dir: q.Dir, KeyFile: q.KeyFile, Recovery: q.Key, Log: q.Log}
}

// CheckRecoveryKey compares a recovery key with a province's genesis.
func CheckRecoveryKey(g directory.Genesis, key *signed.Key) error {
	switch {
	case len(g.Recovery) == 0:
		return errNoRecoveryKey
	case string(g.Recovery) != string(key.Public().Bytes()):
		return atrest.ErrOtherProvince
	}
	return nil
}

// drawUp draws up the succession that makes a member the only one, and signs it with its key and the recovery key.
func (q Recovery) drawUp(m directory.Member, to *edition.SignedSuccession) cluster.DrawUp {
	return func(r state.Reader) (out edition.SignedSuccession, err error) {
		s, err := state.DrawUpRecovery(r, []directory.Member{m}, q.Now.Unix())
		if err != nil {
			return out, err
		}
		if out.Body, err = s.Encode(); err != nil {
			return out, err
		}
		own, err := edition.SignSuccession(q.Identity.Sign, s.Epoch, out.Digest())
		if err != nil {
			return out, err
		}
		key, err := edition.SignRecovery(q.Key, s.Epoch, out.Digest())
		out.Cosignatures = []signed.Record{own, key}
		*to = out
		return out, err
	}
}

// Recover makes the stopped server of a data folder the only member of its directory, when the majority is lost for
// good. What only the lost servers had is lost; they can never come back.
func Recover(q Recovery) error {
	s, m, err := q.identify()
	if err != nil {
		return fmt.Errorf("recover: %w", err)
	}
	q.Identity = s.identity // or the one that was to follow it
	var signed edition.SignedSuccession
	if err := cluster.Recover(q.folder(), m.Name, q.drawUp(m, &signed)); err != nil {
		return err
	}
	return s.keepChain(m, signed)
}

// identify finds which member a stopped server is, and checks the recovery key against its province.
func (q Recovery) identify() (_ *membership, self directory.Member, _ error) {
	s := &membership{dir: q.Dir, identity: q.Identity}
	b, err := os.ReadFile(filepath.Join(q.Dir, GenesisFile))
	if err != nil {
		return nil, self, fmt.Errorf("%w: name the data folder of a server that survived", err)
	}
	if s.genesis, err = directory.ReadGenesis(b); err != nil {
		return nil, self, err
	}
	if err := CheckRecoveryKey(s.genesis, q.Key); err != nil {
		return nil, self, err
	}

	self, err = s.whoAmI()
	return s, self, err
}

// Restore makes the folder of a new server, the only member of its directory, from a backup that was checked.
func Restore(q Recovery, m directory.Member, b *cluster.Backup) error {
	g, err := b.Genesis()
	if err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	if err := CheckRecoveryKey(g, q.Key); err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	var signed edition.SignedSuccession
	draw := func(r state.Reader) (edition.SignedSuccession, error) {
		if err := neverHad(r, m.Name); err != nil {
			return edition.SignedSuccession{}, err
		}
		return q.drawUp(m, &signed)(r)
	}
	if err := cluster.Restore(q.folder(), m.Name, b, draw); err != nil {
		return err
	}
	if err := restoreBackupKey(q.Dir, g, b.Head.OfficesKey); err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	s := &membership{dir: q.Dir, genesis: g, identity: q.Identity}
	if err := s.keepChain(m, signed); err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(q.Dir, GenesisFile), b.Head.Genesis)
}

// neverHad refuses the name of a server that the tables know, be it gone: the earlier ones may still run somewhere,
// and are told from the new one by name.
func neverHad(r state.Reader, name string) error {
	all, err := state.Servers(r)
	if err != nil {
		return err
	}
	gone, err := state.DepartedServers(r)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(all, func(s directory.Server) bool { return s.Member.Name == name }) ||
		slices.ContainsFunc(gone, func(d directory.Departed) bool { return d.Name == name }) {
		return directory.Errorf("restore", directory.Invalid,
			"a server of the province has had the name %s: choose a name that was never used", name)
	}
	return nil
}

// sendBackup answers with a backup.
func (s *Server) sendBackup(w http.ResponseWriter, _ *http.Request) {
	begun := false
	err := s.store.cluster.Backup(s.custody.backupKey.Record(), func(n int64) {
		begun = true
		w.Header().Set("Content-Type", "application/octet-stream")
		w.Header().Set("Content-Length", strconv.FormatInt(n, 10))
	}, w)
	if err != nil && !begun {
		fail(w, err)
	} else if err != nil {
		s.log.Error("a backup was cut short", "err", err)
	}
}

package backupserver

import (
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/encrypt"
	"motcua/crypto/escrow"
	"motcua/crypto/signed"
	"motcua/replication/storage/disk"
)

var errKeyNotSaved = errors.New("save the newer key for backups")

// KeyFile holds the newest key for backups that the province has signed, in a file. It is safe for concurrent use.
type KeyFile struct {
	path     string
	province *signed.PublicKey // nil: the province has no recovery key, and so none for backups

	mu      sync.Mutex
	record  *signed.Record
	key     escrow.Key
	sealing *encrypt.PublicKey
}

// OpenKeyFile reads a key file, which need not be there. Province is the genesis' recovery key, as signed.PublicKey
// has it; empty if there is none. A damaged file counts as missing: the next machine that is asked brings the key
// again.
func OpenKeyFile(path string, province []byte) (*KeyFile, error) {
	f := &KeyFile{path: path}
	if len(province) == 0 {
		return f, nil
	}
	var err error
	if f.province, err = signed.ParsePublicKey(province); err != nil {
		return nil, fmt.Errorf("open recovery key of backups: %w", err)
	}
	b, err := os.ReadFile(path)
	if err != nil && !isDamage(err) {
		return nil, fmt.Errorf("open recovery key of backups: %w", err)
	}
	var r signed.Record
	if cbor.Unmarshal(b, &r) == nil {
		if key, sealing, err := escrow.ReadKey(r, f.province); err == nil {
			f.record, f.key, f.sealing = &r, key, sealing
		}
	}
	return f, nil
}

// Now returns the key in force, false if none is known.
func (f *KeyFile) Now() (escrow.Key, *encrypt.PublicKey, bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.key, f.sealing, f.record != nil
}

// Record returns the signed key in force, nil if none is known.
func (f *KeyFile) Record() *signed.Record {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.record
}

// Take takes a key if it is newer than the one in force. It tells whether it was.
func (f *KeyFile) Take(r signed.Record) (bool, error) {
	if f.province == nil {
		return false, errors.New(
			"take recovery key of backups: this province was founded without a recovery key, which would have to sign it")
	}
	k, sealing, err := escrow.ReadKey(r, f.province)
	if err != nil {
		return false, err
	}
	b, err := cbor.Marshal(r)
	if err != nil {
		return false, err
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.record != nil && k.Number <= f.key.Number {
		return false, nil
	}
	if err := disk.WriteFile(f.path, b); err != nil {
		return false, fmt.Errorf("%w: %w", errKeyNotSaved, err)
	}
	f.record, f.key, f.sealing = &r, k, sealing
	return true, nil
}

// TakeBytes takes the encoded record of a key, as a tool brings it. Another key than the one in force that is not
// newer is an error: whoever brings it believes that backups will be sealed to it.
func (f *KeyFile) TakeBytes(b []byte) (bool, error) {
	var v signed.Record
	if err := cbor.Unmarshal(b, &v); err != nil {
		return false, fmt.Errorf("this is not a key for backups: use the file backup.key from motcua recovery init: %w", err)
	}
	newer, err := f.Take(v)
	if now, _, _ := f.Now(); err == nil && !newer && f.Record().ID() != v.ID() {
		err = fmt.Errorf("another key is in force, number %d of %s, and this one is not newer: "+
			"backups will not be encrypted to it; make one with --number %d, and keep the shares of the present key",
			now.Number, time.Unix(now.Made, 0).UTC().Format("2006-01-02 15:04 MST"), now.Number+1)
	}
	return newer, err
}

// TakeFromPeer takes the key that another machine has, if it is valid and newer; any other key, or nil, is ignored. It
// fails only if a newer key cannot be saved. The key before stays in force then.
func (f *KeyFile) TakeFromPeer(theirs *signed.Record) error {
	if theirs == nil || f.Record() != nil && f.Record().ID() == theirs.ID() {
		return nil
	}
	if _, err := f.Take(*theirs); errors.Is(err, errKeyNotSaved) {
		return err
	}
	return nil
}

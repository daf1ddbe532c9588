package cluster

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"

	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/server/atrest"
	"motcua/directory/server/tables"
	"motcua/directory/state"
)

// backupMagic begins the content of a backup: a BackupHead; then the tables, in the form in which servers send them,
// which ends with a checksum of its own; and nothing more. Format 1 is that in clear, format 2 is that sealed by
// package atrest. Format 3 is sealed too, and has the tables compressed. All are read.
const backupMagic = "motcua directory backup 1\n"

// bufferSize is that of a reader of tables, which then makes no other buffer over it and reads nothing beyond them.
const bufferSize = 1 << 20

// BackupHead says what a backup is of.
type BackupHead struct {
	Version uint8  `cbor:"1,keyasint"` // 1
	Genesis []byte `cbor:"2,keyasint"` // directory.Genesis.Bytes
	Index   uint64 `cbor:"3,keyasint"` // where the tables stand in the log, at least
	Created int64  `cbor:"4,keyasint"` // Unix milliseconds
	Edition uint64 `cbor:"5,keyasint"` // newest complete
	Epoch   uint64 `cbor:"6,keyasint"`
	Program string `cbor:"7,keyasint"` // version that wrote it
	Size    uint64 `cbor:"8,keyasint"` // of the tables, in bytes
	// OfficesKey is the public key that offices seal their backups to, as the province signed it; nil if none is known.
	OfficesKey *signed.Record `cbor:"9,keyasint,omitempty"`
}

// Backup is a backup that is being read.
type Backup struct {
	Head BackupHead
	Rows uint64 // counted by Check
	r    *bufio.Reader
}

// Backup writes the tables as they are now to a stream, from which a directory can be restored that has nothing left.
// It tells how much it will write before it begins. Only the province's recovery key opens it. For officesKey see
// [BackupHead].
func (c *Cluster) Backup(officesKey *signed.Record, size func(int64), to io.Writer) error {
	genesis, err := c.cfg.Genesis.Bytes()
	if err != nil {
		return err
	}
	packed, err := c.places.pack()
	if err != nil {
		return fmt.Errorf("compress the tables: %w", err)
	}
	defer packed.Close()

	h := BackupHead{
		Version: 1, Genesis: genesis, Index: packed.index, Created: c.cfg.Now().UnixMilli(), Program: c.cfg.Version,
		Size: packed.plainSize,
	}
	h.OfficesKey = officesKey
	err = c.local(func(r state.Reader, _ uint64) error {
		done, err := state.Complete(r)
		if err != nil {
			return err
		}
		at, err := state.StandingOf(r)
		h.Edition, h.Epoch = done.Number, at.Epoch
		return err
	})
	if err != nil {
		return err
	}
	head, err := atrest.EncodeHead(packedMagic, h)
	if err != nil {
		return err
	}
	label := atrest.Label{Size: int64(len(head)) + packed.size, Rows: packed.rows, Edition: h.Edition}
	return atrest.SealBackup(to, c.cfg.Genesis.Recovery, label, io.MultiReader(bytes.NewReader(head), packed), size)
}

// inClear tells whether a backup is of format 1.
func inClear(r *bufio.Reader) bool { return begins(r, backupMagic) }

func begins(r *bufio.Reader, magic string) bool {
	start, _ := r.Peek(len(magic)) // whoever reads on learns of an error
	return string(start) == magic
}

// ReadBackup opens a backup with the province's recovery key, and reads its head. One of format 1 needs no key.
func ReadBackup(r io.Reader, recovery *signed.Key) (*Backup, error) {
	b := &Backup{r: bufio.NewReaderSize(r, bufferSize)}
	if !inClear(b.r) {
		content, err := atrest.OpenBackup(b.r, recovery)
		if err != nil {
			return nil, backupError(err)
		}
		b.r = bufio.NewReaderSize(content, bufferSize)
	}
	magic := packedMagic
	if begins(b.r, backupMagic) {
		magic = backupMagic
	}
	if err := atrest.ReadHead(b.r, magic, &b.Head); err != nil {
		return nil, backupError(err)
	}
	if magic == packedMagic {
		plain, err := unpack(b.r, b.Head.Size)
		if err != nil {
			return nil, backupError(err)
		}
		b.r = bufio.NewReaderSize(plain, bufferSize)
	}
	return b, nil
}

func backupError(err error) error {
	if errors.Is(err, encrypt.ErrOpen) {
		return fmt.Errorf("read backup: it is damaged, take another: %w", encrypt.ErrOpen)
	}
	return fmt.Errorf("read backup: %w", err)
}

// BackupSummary is what can be told of a backup without a key.
type BackupSummary struct {
	Rows, Edition uint64
	Sealed        bool // false for format 1
}

// CheckBackup reads a backup through without a key, and fails unless it is whole.
func CheckBackup(r io.Reader) (BackupSummary, error) {
	buffered := bufio.NewReaderSize(r, bufferSize)
	if inClear(buffered) {
		b, err := ReadBackup(buffered, nil)
		if err != nil {
			return BackupSummary{}, err
		}
		err = b.Check()
		return BackupSummary{Rows: b.Rows, Edition: b.Head.Edition}, err
	}
	l, err := atrest.CheckBackup(buffered)
	if err != nil {
		return BackupSummary{}, backupError(err)
	}
	return BackupSummary{Rows: l.Rows, Edition: l.Edition, Sealed: true}, nil
}

// Genesis is that of the directory that the backup is of.
func (b *Backup) Genesis() (directory.Genesis, error) { return directory.ReadGenesis(b.Head.Genesis) }

// Check reads all tables of the backup and counts their rows, without keeping them. The backup cannot be read again.
func (b *Backup) Check() error { return b.Scan(func(string, []byte) {}) }

// Scan is Check, and calls f with each row. The rows can be trusted only if it returns nil.
func (b *Backup) Scan(f func(key string, value []byte)) error {
	err := tables.ScanSnapshot(b.r, func(key string, value []byte) {
		b.Rows++
		f(key, value)
	})
	if err != nil {
		return backupError(err)
	}
	if _, err := b.r.ReadByte(); err == nil {
		return errors.New("read backup: there are extra bytes at its end: it is damaged")
	} else if err != io.EOF {
		return backupError(err)
	}
	return nil
}

package guardian

import (
	"context"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"motcua/crypto/digest"
	"motcua/crypto/disk"
	"motcua/crypto/record"
	"motcua/crypto/seal"
	"motcua/crypto/wire"
	"motcua/node/store"
	"motcua/replication/guardian"
)

// chunkSize is the plain size of the chunks of a segment's file.
const chunkSize = 64 << 10

// segmentKey makes the key of one segment.
func segmentKey(stream seal.Key, salt [16]byte, number uint64) (k seal.Key, err error) {
	b, err := hkdf.Key(sha256.New, stream[:], salt[:], fmt.Sprintf("motcua backup segment v1\n%d", number), seal.KeySize)
	if err != nil {
		return k, err
	}
	return seal.Key(b), nil
}

// begin makes a new stream, sealed to the province's key and to this node's.
func (s *Streamer) begin(st *state) error {
	key, sealing, ok := s.cfg.Key.Now()
	if !ok {
		return ErrNoKey
	}
	id := s.cfg.Ring.Now()
	v := guardian.Start{Version: 1, Office: s.cfg.Self, Made: s.cfg.Now().Unix(), Recovery: sealing.ID()}
	rand.Read(v.Stream[:])
	if s.beganEmpty() {
		copy(v.Stream[:], emptyMark)
	}
	data := seal.NewKey()
	done, err := s.rewrites()
	if err != nil {
		return err
	}
	if v.Province, err = seal.SealKey(sealing, guardian.Purpose, data); err != nil {
		return err
	}
	if v.Own, err = seal.SealKey(id.Seal.Public(), guardian.Purpose, data); err != nil {
		return err
	}
	r, err := sign(id.Sign, guardian.StartLabel, v)
	if err != nil {
		return err
	}
	*st = state{
		Version: 1, Guardian: st.Guardian, Start: &r, Key: data, Recovery: sealing.ID(), Signer: id.Sign.Public().ID(),
		Head:   v.Head(r.ID()),
		Newest: max(st.newest(), v.Made), Rewrites: done, Lineage: st.leaving(), Former: st.Former,
	}
	s.log.Info("backup begins", "guardian", st.Guardian, "key", key.Number)
	return st.save(s.cfg.Dir)
}

func sign(k *record.Key, label string, v any) (record.Record, error) {
	b, err := wire.Marshal(v)
	if err != nil {
		return record.Record{}, err
	}
	return record.SignOne(k, label, b)
}

// outdated returns errNewer if the store was rewritten since the stream began. The stream cannot go on then, and the
// segment that waits on this disk is deleted: it may hold what was destroyed.
func (s *Streamer) outdated(st *state) error {
	done, err := s.rewrites()
	if err != nil || done == st.Rewrites {
		return err
	}
	switch err := os.Remove(filepath.Join(s.cfg.Dir, segmentFile)); {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return err
	default:
		if err := disk.SyncDir(s.cfg.Dir); err != nil {
			return err
		}
	}
	return errNewer
}

// cut makes the next segment of what was written since the last, false if there is nothing.
func (s *Streamer) cut(ctx context.Context, st *state) (bool, error) {
	if err := s.outdated(st); err != nil || s.cfg.Store.Unchanged(st.Until) {
		return false, err
	}
	seg := guardian.Segment{
		Version: 1, Office: s.cfg.Self, Stream: st.Head.Stream, Number: st.Head.Number + 1, Prev: st.Head.ID,
		Made: s.cfg.Now().Unix(),
	}
	rand.Read(seg.Salt[:])
	key, err := segmentKey(st.Key, seg.Salt, seg.Number)
	if err != nil {
		return false, err
	}
	d, err := s.write(ctx, key, &seg, st.Until)
	if err == nil {
		err = s.outdated(st)
	}
	if err != nil || d.rows == 0 {
		return false, err
	}
	r, err := sign(s.cfg.Ring.Now().Sign, guardian.SegmentLabel, seg)
	if err != nil {
		return false, err
	}
	st.Next, st.NextFile, st.NextTo = &r, guardian.File{Name: seg.File, Size: seg.Size, Segment: true}, d.until
	st.Plain += d.bytes
	st.Newest = max(st.newest(), seg.Made)
	// A crash before this leaves a file that the next cut writes over.
	return true, st.save(s.cfg.Dir)
}

// dumped is what a segment holds.
type dumped struct {
	until uint64 // version of the store
	rows  int
	bytes int64 // before compression
}

// write writes the compressed and sealed rows into the segment's file. It does not sync: a segment that a power cut
// has damaged is cut again.
func (s *Streamer) write(ctx context.Context, key seal.Key, seg *guardian.Segment, since uint64) (d dumped, _ error) {
	room := uint64(store.Reserve) // as long as acts are stored, they are backed up
	if since == 0 {
		room = reserve
	}
	if err := disk.Room(s.cfg.Dir, room, nil); err != nil {
		return d, err
	}
	f, err := os.OpenFile(filepath.Join(s.cfg.Dir, segmentFile), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return d, disk.Full(err)
	}
	defer f.Close()
	sum := sha256.New()
	plain, in := io.Pipe()
	done := make(chan error, 1)
	go func() {
		var err error
		d.bytes, err = pack(in, func(w io.Writer) (err error) {
			d.until, d.rows, err = s.cfg.Store.Dump(ctx, w, since)
			return err
		})
		in.CloseWithError(err)
		done <- err
	}()
	_, sealErr := seal.NewCipher(key).Encrypt(plain, chunkSize, func(c []byte) error {
		sum.Write(c)
		seg.Size += int64(len(c))
		_, err := f.Write(c)
		return err
	})
	plain.CloseWithError(sealErr)
	if err := errors.Join(sealErr, <-done, f.Close()); err != nil {
		return d, disk.Full(err)
	}
	seg.File = digest.Digest(sum.Sum(nil))
	return d, nil
}

package backup

import (
	"cmp"
	"context"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/node/store"
	"motcua/replication/backupserver"
	"motcua/replication/storage/disk"
)

// chunkSize is the plain size of the chunks of a segment's file.
const chunkSize = 64 << 10

// segmentKey makes the key of one segment.
func segmentKey(stream encrypt.Key, salt [16]byte, number uint64) (k encrypt.Key, err error) {
	b, err := hkdf.Key(sha256.New, stream[:], salt[:], fmt.Sprintf("motcua backup segment v1\n%d", number),
		encrypt.KeySize)
	if err != nil {
		return k, err
	}
	return encrypt.Key(b), nil
}

// begin makes a new stream, sealed to the province's key and to this node's.
func (s *Streamer) begin(st *state) error {
	key, sealing, ok := s.cfg.Key.Now()
	if !ok {
		return ErrNoKey
	}
	id := s.cfg.Ring.Now()
	v := backupserver.Start{Version: 1, Office: s.cfg.Self, Made: s.cfg.Now().Unix(), Recovery: sealing.ID()}
	rand.Read(v.Stream[:])
	if s.beganEmpty() {
		copy(v.Stream[:], emptyMark)
	}
	data := encrypt.NewKey()
	var err error
	if v.Province, err = encrypt.SealKey(sealing, backupserver.Purpose, data); err != nil {
		return err
	}
	if v.Own, err = encrypt.SealKey(id.Seal.Public(), backupserver.Purpose, data); err != nil {
		return err
	}
	r, err := sign(id.Sign, backupserver.StartLabel, v)
	if err != nil {
		return err
	}
	*st = state{
		Version: 1, Guardian: st.Guardian, Start: &r, Key: data, Recovery: sealing.ID(), Signer: id.Sign.Public().ID(),
		Head:   v.Head(r.ID()),
		Newest: max(st.newest(), v.Made), Lineage: st.leaving(), Former: st.Former,
	}
	s.anew.Store(false)
	s.log.Info("backup begins", "guardian", st.Guardian, "key", key.Number)
	return st.save(s.cfg.Dir)
}

func sign(k *signed.Key, label string, v any) (signed.Record, error) {
	b, err := cbor.Marshal(v)
	if err != nil {
		return signed.Record{}, err
	}
	return signed.SignOne(k, label, b)
}

func (s *Streamer) signer() digest.Digest { return s.cfg.Ring.Now().Sign.Public().ID() }

// cut makes the next segment of what was written since the last, false if there is nothing.
func (s *Streamer) cut(ctx context.Context, st *state) (bool, error) {
	if s.cfg.Store.Unchanged(st.Until) {
		return false, s.dropFirst()
	}
	done, err := s.rewrites()
	if err != nil {
		return false, err
	}

	seg := backupserver.Segment{
		Version: 1, Office: s.cfg.Self, Stream: st.Head.Stream, Number: st.Head.Number + 1, Prev: st.Head.ID,
		Made: s.cfg.Now().Unix(),
	}
	rand.Read(seg.Salt[:])
	d, err := s.write(ctx, *st, &seg)
	if seg.Number == 2 && errors.Is(blame(err), ErrBroken) { // the disk has damaged the first
		return false, cmp.Or(s.dropFirst(), errNewer)
	}
	if err != nil {
		return false, err
	}
	if goesOn, err := s.goesOn(*st); !goesOn { // the store was rewritten meanwhile
		return false, cmp.Or(err, errNewer)
	}
	if d.rows == 0 {
		return false, s.dropFirst()
	}

	r, err := sign(s.cfg.Ring.Now().Sign, backupserver.SegmentLabel, seg)
	if err != nil {
		return false, err
	}
	st.Next, st.NextFile, st.NextTo = &r, fileOf(seg), d.until
	st.Plain += d.bytes
	if seg.Number == 1 {
		st.Rewrites, st.Plain = done, d.bytes
		if err := s.firstNote().Save(firstSegment{seg.Stream, d.bytes, seg.Salt}); err != nil {
			return false, err
		}
	}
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
func (s *Streamer) write(ctx context.Context, st state, seg *backupserver.Segment) (d dumped, _ error) {
	key, err := segmentKey(st.Key, seg.Salt, seg.Number)
	if err != nil {
		return d, err
	}

	room := uint64(store.Reserve) // as long as acts are stored, they are backed up
	if st.Until == 0 {
		room = reserve
	}
	if err := disk.Room(s.cfg.Dir, room, nil); err != nil {
		return d, err
	}
	f, err := os.OpenFile(s.path(segmentFile), os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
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
			d.until, d.rows, err = s.dump(ctx, w, st)
			return err
		})
		in.CloseWithError(err)
		done <- err
	}()
	_, sealErr := encrypt.NewCipher(key).Encrypt(plain, chunkSize, func(c []byte) error {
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

// dump writes the rows of a stream's next segment. The first may have travelled for days, in which the store forgets
// deletions. So the second is compared with it.
func (s *Streamer) dump(ctx context.Context, w io.Writer, st state) (until uint64, rows int, err error) {
	if st.Head.Number != 1 || !s.beginning(st) {
		return s.cfg.Store.Dump(ctx, w, st.Until)
	}

	f, first, err := openSegment(s.scratch(firstFile), st.Key, backupserver.Segment{Number: 1, Salt: s.firstOf(st).Salt})
	if err != nil {
		return 0, 0, err
	}
	defer f.Close()
	return store.DumpAfter(ctx, s.cfg.Store, w, first, st.Until)
}

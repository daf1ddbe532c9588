package backup

import (
	"bufio"
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/escrow"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/storage/disk"
	"motcua/replication/transport"
)

// Source is where a backup is fetched from, and to. The fields before At are required.
type Source struct {
	Dir       string // of what is fetched; its files may be there already in part
	Self      replication.Name
	Identity  *machinekey.Private
	Link      *transport.Transport
	Guardians []replication.Name
	Resolver  replication.Resolver
	Blobs     *blob.Store
	// At is the point in time to restore to; zero for the newest.
	At time.Time
	// Point names a stream and a segment of it, as [Kept] does. Unlike At, it trusts no time that a thief can forge.
	Point string
	// Dropped also finds what the office has dropped: for At or Point, and where there is nothing else.
	Dropped bool
	// Newest takes the newest backup even if a machine that began empty has made it: see [ErrBeganEmpty].
	Newest bool
	// Progress is told how many bytes of how many are here.
	Progress func(done, total int64)
	// Others are machines that may have been guardians. They are asked once, and their silence is not told.
	Others []replication.Name
	// Via returns the servers through which a store is reached: see [backupserver.Route].
	Via func(store replication.Name) []replication.Name

	holders []replication.Name // those who have a backup
	dropped []replication.Name // those whose dropped attachments are fetched too
}

// Found is the backup that was fetched.
type Found struct {
	Guardian replication.Name
	Point    string    // see [Source]
	Until    time.Time // it has everything up to then
	Segments int
	Files    int                // attachments
	Request  []byte             // for the officials: see escrow.ReadRequest
	Silent   []replication.Name // guardians that could not be asked: one of them may have a newer backup
	// PassedOver are the other backups of the office, newest first.
	PassedOver []Kept
}

const recordsFile = "records"

// askedAgain is how often a guardian that cannot be reached is asked once more.
const askedAgain = 2

// ErrNoBackup is returned where no guardian has anything of this office.
var ErrNoBackup = errors.New("no backup target in reach has a backup of this office")

// othersTime is how long the other machines have for their answers.
const othersTime = 15 * time.Second

// answer is what one guardian has to restore from.
type answer struct {
	guardian replication.Name
	head     backupserver.Head // its number is 0 for nothing
	err      error
	heads    []backupserver.Head // of all its streams
	dropped  bool                // the heads include dropped streams
}

// Fetch fetches the backup of this office, still sealed. It goes on where an earlier call broke off. It takes the
// newest records, and the attachments of every guardian: one that has just taken over may not have all yet.
func (s Source) Fetch(ctx context.Context) (f Found, err error) {
	var best backupserver.Head
	var holders []replication.Name
	errs := []error{ErrNoBackup}
	answers := s.askAll(ctx)
	for i, a := range answers {
		if a.err != nil && i < len(s.Guardians) {
			errs, f.Silent = append(errs, fmt.Errorf("%s: %w", a.guardian, a.err)), append(f.Silent, a.guardian)
		}
		if a.err != nil || a.head.Number == 0 {
			continue
		}
		if a.dropped {
			s.dropped = append(s.dropped, a.guardian)
		}
		if holders = append(holders, a.guardian); f.Guardian == "" || a.head.Made > best.Made {
			f.Guardian, best = a.guardian, a.head
		}
	}
	if f.Guardian == "" && !s.At.IsZero() && len(f.Silent) < len(s.Guardians) {
		errs[0] = ErrTooEarly
	}
	if s.Point != "" {
		errs[0] = ErrNoPoint
	}
	if f.Guardian == "" {
		return f, fmt.Errorf("fetch backup: %w", errors.Join(errs...))
	}
	if f.PassedOver, err = s.passOver(keptIn(answers), best); err != nil {
		return f, fmt.Errorf("fetch backup: %w", err)
	}
	if err := os.MkdirAll(s.Dir, 0o700); err != nil {
		return f, fmt.Errorf("fetch backup: %w", err)
	}
	s.holders = holders
	f.Point = pointOf(best)
	if err := s.fetch(ctx, &f, best); err != nil {
		return f, fmt.Errorf("fetch backup from %s: %w", f.Guardian, err)
	}
	return f, nil
}

func (s Source) dial(ctx context.Context, name replication.Name) (*backupserver.Session, error) {
	c, err := backupserver.Route{Link: s.Link, Via: s.Via}.Dial(ctx, name)
	if err != nil || !slices.Contains(s.dropped, name) {
		return c, err
	}
	if _, err := c.WithDropped(); err != nil {
		c.Close()
		return nil, err
	}
	return c, nil
}

// askAll asks the guardians and the other machines at once. The guardians' answers come first.
func (s Source) askAll(ctx context.Context) []answer {
	names := slices.Clone(s.Guardians)
	for _, name := range s.Others {
		if name != s.Self && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	brief, cancel := context.WithTimeout(ctx, othersTime)
	defer cancel()
	out := make([]answer, len(names))
	var asking sync.WaitGroup
	for i, name := range names {
		asking.Go(func() {
			if i >= len(s.Guardians) {
				out[i] = s.newest(brief, name)
				return
			}
			// A bad line lets an attempt fail now and then, and another guardian may have only an old backup.
			for range 1 + askedAgain {
				if out[i] = s.newest(ctx, name); out[i].err == nil || ctx.Err() != nil {
					return
				}
			}
		})
	}
	asking.Wait()
	return s.preferLive(out)
}

// newest asks a guardian for the segment to restore to.
func (s Source) newest(ctx context.Context, name replication.Name) answer {
	c, err := s.dial(ctx, name)
	if err != nil {
		return answer{guardian: name, err: err}
	}
	defer c.Close()
	heads, _, err := c.Heads(nil)
	if err != nil {
		return answer{guardian: name, err: err}
	}
	h, err := s.chooseAmong(c, heads)
	return s.withDropped(c, answer{guardian: name, head: h, err: err, heads: heads})
}

// downloadAll fetches some segments and all attachments of a guardian, and notes the attachments that are here.
func (s Source) downloadAll(
	ctx context.Context, c *backupserver.Session, segments []backupserver.File, here map[digest.Digest]bool,
) error {
	files, err := attachments(c)
	if err != nil {
		return err
	}
	all := append(segments, slices.DeleteFunc(files, func(v backupserver.File) bool { return here[v.Name] })...)
	done, total := int64(0), int64(0)
	for _, v := range all {
		total += v.Size
	}
	for _, v := range all {
		switch err := s.download(ctx, c, v); {
		case !v.Segment && errors.Is(err, errAltered): // it counts as missing: one paper must not cost the office
		case err != nil:
			return err
		case !v.Segment:
			here[v.Name] = true
		}
		done += v.Size
		if s.Progress != nil {
			s.Progress(done, total)
		}
	}
	return nil
}

func (s Source) papersOf(ctx context.Context, name replication.Name, here map[digest.Digest]bool) error {
	c, err := s.dial(ctx, name)
	if err != nil {
		return err
	}
	defer c.Close()
	return s.downloadAll(ctx, c, nil, here)
}

func (s Source) fetch(ctx context.Context, f *Found, best backupserver.Head) error {
	c, err := s.dial(ctx, f.Guardian)
	if err != nil {
		return err
	}
	defer c.Close()
	b, err := s.records(c, best)
	if err != nil {
		return err
	}
	here := map[digest.Digest]bool{}
	if err := s.downloadAll(ctx, c, b.files(), here); err != nil {
		return err
	}
	for _, name := range s.holders {
		if name == f.Guardian {
			continue
		}
		if err := s.papersOf(ctx, name, here); err != nil {
			return fmt.Errorf("attachments at %s: %w", name, err)
		}
	}
	f.Files = len(here)
	f.Segments, f.Until = len(b.segments), time.Unix(b.segments[len(b.segments)-1].Made, 0)
	f.Request, err = cbor.Marshal(escrow.Request{
		Version: 1, Office: string(s.Self), Machine: s.Identity.Public(), Key: b.start.Recovery,
		Sealed: b.start.Province, Purpose: backupserver.Purpose, Until: f.Until.Unix(),
	})
	return err
}

// backup is a stream's records, verified.
type backup struct {
	Records  []signed.Record    `cbor:"1,keyasint"`
	Holders  []replication.Name `cbor:"2,keyasint,omitempty"` // all whose attachments were fetched
	start    backupserver.Start
	segments []backupserver.Segment
}

// verify reads the records, and checks that the office has signed them and that none is missing in between.
func (b *backup) verify(office replication.Name, r replication.Resolver) error {
	var h backupserver.Head
	for i, rec := range b.Records {
		signer, err := replication.SignerOf(r, office, rec.Signer)
		if err != nil || signer.Keys == nil {
			return fmt.Errorf("record %d of the backup: signed by a key that was never this office's: %w", i,
				errors.Join(err, backupserver.ErrMalformed))
		}
		if i == 0 {
			if err := rec.Verify(signer.Keys.Sign, backupserver.StartLabel); err != nil {
				return err
			}
			if b.start, err = backupserver.ReadStart(rec); err != nil {
				return err
			}
			h = b.start.Head(rec.ID())
			continue
		}
		if err := rec.Verify(signer.Keys.Sign, backupserver.SegmentLabel); err != nil {
			return err
		}
		seg, err := backupserver.ReadSegment(rec)
		if err != nil {
			return err
		}
		if !seg.Follows(office, h) {
			return fmt.Errorf("record %d of the backup does not follow the one before: %w", i, backupserver.ErrMalformed)
		}
		h, b.segments = seg.After(rec.ID()), append(b.segments, seg)
	}
	if len(b.segments) == 0 || b.start.Office != office {
		return fmt.Errorf("a backup of %s without a segment: %w", b.start.Office, backupserver.ErrMalformed)
	}
	return nil
}

// loadBackup reads and verifies the records that were fetched into a folder.
func loadBackup(dir string, office replication.Name, r replication.Resolver) (*backup, error) {
	kept, err := os.ReadFile(filepath.Join(dir, recordsFile))
	if err != nil {
		return nil, err
	}

	b := new(backup)
	if err := cbor.Unmarshal(kept, b); err != nil {
		return nil, err
	}
	return b, b.verify(office, r)
}

func (b *backup) files() (out []backupserver.File) {
	for _, s := range b.segments {
		out = append(out, fileOf(s))
	}
	return out
}

func fileOf(s backupserver.Segment) backupserver.File {
	return backupserver.File{Name: s.File, Size: s.Size, Segment: true}
}

// records fetches the records of a stream up to its head, and keeps them.
func (s Source) records(c reader, best backupserver.Head) (*backup, error) {
	b := &backup{Holders: s.holders}
	for uint64(len(b.Records)) <= best.Number {
		more, err := c.Read(backupserver.Place{Stream: best.Stream, Number: uint64(len(b.Records))})
		if err != nil {
			return nil, err
		}
		b.Records = append(b.Records, more...)
	}
	b.Records = b.Records[:best.Number+1]
	if err := b.verify(s.Self, s.Resolver); err != nil {
		return nil, fmt.Errorf("%w: %w", backupserver.ErrMalformed, err)
	}
	kept, err := cbor.Marshal(b)
	if err != nil {
		return nil, err
	}
	return b, disk.WriteFile(filepath.Join(s.Dir, recordsFile), kept)
}

func attachments(c reader) (out []backupserver.File, err error) {
	after := digest.Digest{}
	for {
		part, err := c.Files(after)
		if err != nil {
			return nil, err
		}
		out = append(out, part...)
		if len(part) < backupserver.MaxNames {
			return out, nil
		}
		after = part[len(part)-1].Name
	}
}

// download fetches a file, from where it broke off. An attachment goes to its shelf.
func (s Source) download(ctx context.Context, c reader, v backupserver.File) error {
	if !v.Segment {
		if held, err := s.Blobs.Has(ctx, v.Name); err != nil || held {
			return err
		}
	}
	path := filepath.Join(s.Dir, v.Name.String())
	f, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return disk.Full(err)
	}
	defer f.Close()
	from, err := f.Seek(0, io.SeekEnd)
	if err == nil && from < v.Size {
		err = c.Get(v, from, f)
	}
	if err == nil {
		err = disk.Sync(f)
	}
	if err != nil {
		return err
	}
	if err := whole(f, v); err != nil {
		closeAndRemove(f)
		return err
	}
	if v.Segment {
		return nil
	}
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return err
	}
	if err := s.Blobs.PutSealed(ctx, f, v.Name, v.Size); err != nil {
		return err
	}
	return closeAndRemove(f)
}

// closeAndRemove closes first, because Windows removes no open file.
func closeAndRemove(f *os.File) error { return errors.Join(f.Close(), os.Remove(f.Name())) }

var errAltered = errors.New("is not the one that was streamed")

// whole checks that a file is the one its name says.
func whole(f *os.File, v backupserver.File) error {
	if _, err := f.Seek(0, io.SeekStart); err != nil {
		return err
	}
	sum := sha256.New()
	n, err := io.Copy(sum, f)
	if err == nil && (n != v.Size || !bytes.Equal(sum.Sum(nil), v.Name[:])) {
		err = fmt.Errorf("file %s %w; fetch it again in some minutes, or from another backup target",
			v.Name.Short(), errAltered)
	}
	return err
}

// Opening is what Open makes a store from.
type Opening struct {
	Dir      string // of what was fetched
	Store    string // folder of the store to be; there is none yet
	Self     replication.Name
	Identity *machinekey.Private
	Resolver replication.Resolver
	Options  store.Options
	// State is the [Config.Dir] of the streamer to be, which is told what the store was made from. It may be empty.
	State string
}

// Open makes the store of a backup that was fetched, with the officials' answer. Until it returns nil there is no
// store.
func (o Opening) Open(ctx context.Context, answer []byte) (until time.Time, err error) {
	key, err := escrow.OpenAnswer(answer, o.Identity)
	if err == nil {
		until, err = o.open(ctx, key)
	}
	if err != nil {
		err = fmt.Errorf("open backup: %w", err)
	}
	return until, err
}

func (o Opening) open(ctx context.Context, key encrypt.Key) (until time.Time, err error) {
	if store.Exists(o.Store) {
		return until, fmt.Errorf(
			"%s is there already: this node has begun to work; restore into the folder of a new one", o.Store)
	}
	b, err := loadBackup(o.Dir, o.Self, o.Resolver)
	if err != nil {
		return until, err
	}
	fresh := o.Store + ".restoring"
	if err := os.RemoveAll(fresh); err != nil {
		return until, err
	}
	i := 0
	var open *os.File
	defer func() { open.Close() }()
	err = store.Fill(ctx, fresh, o.Options, func() (r io.Reader, err error) {
		open.Close()
		if i == len(b.segments) {
			return nil, io.EOF
		}
		open, r, err = openSegment(filepath.Join(o.Dir, b.segments[i].File.String()), key, b.segments[i])
		i++
		return r, err
	})
	if err != nil {
		return until, err
	}
	if err := o.noteLineage(b); err != nil {
		return until, err
	}
	// A crash before this leaves a folder that the next Open begins anew.
	if err := os.Rename(fresh, o.Store); err != nil {
		return until, err
	}
	return time.Unix(b.segments[len(b.segments)-1].Made, 0), disk.SyncDir(filepath.Dir(o.Store))
}

// noteLineage tells the streamer to be which streams the store descends from.
func (o Opening) noteLineage(b *backup) error {
	if o.State == "" {
		return nil
	}
	if err := os.MkdirAll(o.State, 0o700); err != nil {
		return err
	}
	head := b.segments[len(b.segments)-1].After(b.Records[len(b.Records)-1].ID())
	from := &lineage{Base: head.Made, Left: []ownStream{{Head: head}}}
	return state{Version: 1, Lineage: from, Former: b.Holders}.save(o.State)
}

// openSegment opens the rows in the file of a segment. It checks the file first, if the segment has a size. Close it.
func openSegment(path string, stream encrypt.Key, s backupserver.Segment) (f *os.File, rows io.Reader, err error) {
	key, err := segmentKey(stream, s.Salt, s.Number)
	if err != nil {
		return nil, nil, err
	}
	if f, err = os.Open(path); err != nil {
		return nil, nil, err
	}

	if s.Size > 0 {
		err = whole(f, fileOf(s))
	}
	if err == nil {
		rows, err = openRows(key, bufio.NewReaderSize(io.NewSectionReader(f, 0, backupserver.MaxFile), 1<<20))
	}
	if err != nil {
		return nil, nil, errors.Join(err, f.Close())
	}
	return f, rows, nil
}

package backupserver

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

// The measures of reading backups through.
const (
	// CheckEvery is the time between two readings of an office's backup, and between two offers of all its attachments.
	CheckEvery = 7 * 24 * time.Hour
	lookEvery  = time.Hour // whether one is due
	checkPace  = 8 << 20   // bytes a second
	recordCost = 32 << 10  // what checking a signature counts as, in bytes
	maxFetched = 16        // backups that wait for a check because they are being fetched
)

var errAltered = errors.New("it is not what was streamed")

// isDamage tells what the disk has lost from what may be read at the next attempt.
func isDamage(err error) bool {
	_, missing := errors.AsType[*Denied](err)
	return missing || errors.Is(err, errAltered) || errors.Is(err, ErrMalformed) ||
		errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.EIO)
}

// Jobs read each backup through once a week, and its streams when they are fetched. What is damaged is set aside: a
// machine that lives then gives it again, and a lost one is restored from what is whole. They also delete what was
// dropped more than [Grace] ago.
func (g *Server) Jobs() []job.Job {
	return []job.Job{
		{Name: "guardian/check", Do: g.checkDue, Delay: lookEvery, Every: lookEvery},
		{Name: "guardian/expire", Do: g.expireFolders, Delay: time.Minute, Every: lookEvery},
		{Name: "guardian/fetched", Do: g.checkFetched, Wake: g.wake.Sent},
	}
}

func (g *Server) checkFetched(ctx context.Context) (failed error) {
	for ctx.Err() == nil && len(g.fetched) > 0 {
		office := <-g.fetched
		f, err := g.shelf(ctx, office)
		if err == nil {
			err = checker{g, folderName(office), f}.streams(ctx)
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func (g *Server) checkSoon(office replication.Name) {
	select {
	case g.fetched <- office:
		g.wake.Send()
	default: // the next fetch asks again
	}
}

func (g *Server) checkDue(ctx context.Context) error {
	offices, failed := os.ReadDir(g.cfg.Dir)
	for _, e := range offices {
		stamp := filepath.Join(g.cfg.Dir, e.Name(), checkedFile)
		b, _ := os.ReadFile(stamp) // unread, a check is due
		last, _ := time.Parse(time.RFC3339, string(b))
		if len(e.Name()) != len(folderName("")) || time.Since(last).Abs() < CheckEvery || ctx.Err() != nil {
			continue
		}
		f, err := g.folder(e.Name())
		if err == nil {
			c := checker{g, e.Name(), f.shelf()}
			err = errors.Join(c.streams(ctx), c.attachments(ctx, f))
		}
		if err == nil {
			err = disk.WriteFile(stamp, []byte(time.Now().Format(time.RFC3339)))
		}
		failed = errors.Join(failed, err)
	}
	return failed
}

func sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(d):
	}
	return ctx.Err()
}

// checker reads one office's folder through.
type checker struct {
	g      *Server
	folder string
	f      shelf
}

func (c checker) attachments(ctx context.Context, f *folder) error {
	for after := (digest.Digest{}); ; {
		files, err := c.f.files(after)
		if err != nil || len(files) == 0 {
			return err
		}
		for _, v := range files {
			if err = c.file(ctx, v.Name, false); err != nil && f.isGone(v.Name) {
				err = nil // deleted by order since it was listed
			} else if isDamage(err) {
				path := f.filePath(v.Name, false)
				c.g.log.Error("an attachment of a backup is damaged and is set aside", "path", path, "err", err)
				err = f.setAside(path, v.Name.String())
			}
			if after = v.Name; err != nil {
				return err
			}
		}
	}
}

func (c checker) file(ctx context.Context, name digest.Digest, segment bool) error {
	f, err := c.f.open(Range{Name: name, Segment: segment})
	if err != nil {
		return err
	}
	defer f.Close()
	sum := sha256.New()
	for n := int64(checkPace); n == checkPace; {
		n, err = io.Copy(sum, io.LimitReader(f, checkPace))
		if err := errors.Join(err, sleep(ctx, time.Duration(n)*time.Second/checkPace)); err != nil {
			return err
		}
	}
	if digest.Digest(sum.Sum(nil)) != name {
		return errAltered
	}
	return nil
}

func (c checker) streams(ctx context.Context) error {
	d, err := c.f.drops()
	if err != nil {
		return err
	}

	for _, h := range c.f.live(d) {
		bad, err := c.stream(ctx, h)
		if isDamage(err) {
			err = c.cutBack(ctx, Place{h.Stream, bad}, err)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (c checker) cutBack(ctx context.Context, bad Place, why error) error {
	if c.f.store == nil {
		return c.f.cutBack(bad, why, c.g.log)
	}
	return c.g.alone(ctx, c.folder, func(v *visit) error { return v.f.cutBack(bad, why, c.g.log) })
}

// stream returns an error with the number of the first record at which it was met.
func (c checker) stream(ctx context.Context, head Head) (uint64, error) {
	r, err := c.f.read(Place{head.Stream, 0})
	if err != nil {
		return 0, err
	}
	start, err := ReadStart(r)
	if err := errors.Join(err, c.signed(r, start.Office, StartLabel)); err != nil {
		return 0, err
	}
	for h := start.Head(r.ID()); h.Number < head.Number; {
		n := h.Number + 1
		if h, err = c.segment(ctx, start.Office, h); err != nil {
			return n, err
		}
	}
	return 0, nil
}

// segment checks the segment that follows a head, and returns the head after it.
func (c checker) segment(ctx context.Context, office replication.Name, h Head) (Head, error) {
	r, err := c.f.read(Place{h.Stream, h.Number + 1})
	if err != nil {
		return h, err
	}
	s, err := ReadSegment(r)
	if err != nil || !s.Follows(office, h) {
		return h, errAltered
	}
	return s.After(r.ID()), errors.Join(
		c.signed(r, office, SegmentLabel), c.file(ctx, s.File, true), sleep(ctx, recordCost*time.Second/checkPace))
}

// signed does not judge a record whose key is not known: the guardian's edition may be old, or the directory may have
// been restored. A record that names such a key and verifies under the office's own is damaged in that name.
func (c checker) signed(r signed.Record, office replication.Name, label string) error {
	signer, err := replication.SignerOf(c.g.cfg.Resolver, office, r.Signer)
	if err != nil || signer.Keys == nil {
		return nil
	}

	key := signer.Keys.Sign
	namesKey := r.Signer == key.ID()
	r.Signer = key.ID()
	if verifies := r.Verify(key, label) == nil; verifies != namesKey {
		return errAltered
	}
	return nil
}

// cutBack ends a stream before a damaged place. Its machine then finds another head than its own, and begins anew.
func (f *folder) cutBack(bad Place, why error, log *slog.Logger) error {
	f.Lock()
	defer f.Unlock()
	h, kept := f.head(bad.Stream)
	if !kept || h.Number < bad.Number {
		return nil // trimmed or cut meanwhile
	}
	log.Error("a backup is damaged and is cut back", "path", f.recordPath(bad), "err", why)
	// The last goes first: a crash leaves a stream that the next check cuts again.
	for n := h.Number + 1; n > bad.Number; n-- {
		if err := f.setRecordAside(Place{bad.Stream, n - 1}); err != nil {
			return err
		}
	}
	return f.findHead(bad.Stream, bad.Number)
}

// findHead makes the last readable one of so many records the head of a stream, and sets those behind it aside.
func (f *folder) findHead(id StreamID, records uint64) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	delete(f.heads, id)
	for ; records > 0; records-- {
		h, err := headAt(f, id, records-1)
		switch {
		case err == nil && h.Stream == id && h.Number == records-1:
			f.heads[id] = h
			return nil
		case err == nil || isDamage(err):
			err = f.setRecordAside(Place{id, records - 1})
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// setRecordAside sets aside a record, and its file where the record still names one.
func (f *folder) setRecordAside(p Place) error {
	r, _ := f.read(p)
	if s, err := ReadSegment(r); err == nil && p == (Place{s.Stream, s.Number}) {
		if err := f.setAside(f.filePath(s.File, true), s.File.String()); err != nil {
			return err
		}
	}
	return f.setAside(f.recordPath(p), damagedName(p))
}

func damagedName(p Place) string { return fmt.Sprintf("%x-%012d", p.Stream, p.Number) }

func (f *folder) setAside(path, name string) error {
	err := os.MkdirAll(filepath.Join(f.dir, damagedFolder), 0o700)
	if err == nil {
		err = os.Rename(path, filepath.Join(f.dir, damagedFolder, name))
	}
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}

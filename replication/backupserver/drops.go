package backupserver

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"motcua/crypto/digest"
)

// Grace is how long a guardian keeps what an office has dropped.
const Grace = 30 * 24 * time.Hour

// maxDropsADay bounds the streams of an office, so that the heads of all fit into one reply.
const maxDropsADay = 100

// drops says what an office has dropped, and when by the guardian's clock, in Unix seconds. All of that stays in its
// place until it expires. So the loss of this list deletes nothing.
//
// It is stored as its digest, then as JSON. It can be long, and is read again only when the digest has changed.
type drops struct {
	Streams  map[string]int64        `json:"streams"`
	Files    map[digest.Digest]int64 `json:"files"`
	AllFiles int64                   `json:"all_files"` // the office has left; 0 if it has not

	sum digest.Digest
}

// dropKeeper keeps the list of drops, and deletes the streams that have expired.
type dropKeeper interface {
	openDrops() (io.ReadCloser, error)
	// saveDrops is durable. Nil deletes the list.
	saveDrops([]byte) error
	// erase deletes streams, and the segments that no other stream names.
	erase([]Head) error
}

func streamName(id StreamID) string { return fmt.Sprintf("%x", id) }

func (d drops) hasStream(h Head) bool { return d.Streams[streamName(h.Stream)] != 0 }

// times returns when each thing was dropped.
func (d drops) times() []int64 {
	all := slices.AppendSeq(slices.Collect(maps.Values(d.Streams)), maps.Values(d.Files))
	if d.AllFiles != 0 {
		all = append(all, d.AllFiles)
	}
	return all
}

// live returns the streams that are not dropped, newest first.
func (f shelf) live(d drops) []Head { return slices.DeleteFunc(f.list(), d.hasStream) }

// drops reads the list. Its maps are shared: see changeDrops.
func (f shelf) drops() (d drops, err error) {
	r, err := f.openDrops()
	if isDamage(err) {
		return d, nil
	}
	if err != nil {
		return d, err
	}
	defer r.Close()

	sum, err := io.ReadAll(io.LimitReader(r, digest.Size))
	if err != nil {
		return d, err
	}
	copy(d.sum[:], sum)
	if cached := f.parts.lastDrops.Load(); cached != nil && cached.sum == d.sum {
		return *cached, nil
	}

	b, err := io.ReadAll(r)
	if err != nil || digest.Of(b) != d.sum {
		return drops{}, err
	}
	if err := json.Unmarshal(b, &d); err != nil {
		return drops{}, err
	}
	f.parts.lastDrops.Store(&d)
	return d, nil
}

// changeDrops edits a copy of the list, and saves it. The caller has entered as the office's visit.
func (f shelf) changeDrops(edit func(*drops)) error {
	if err := f.hold(); err != nil {
		return err
	}
	f.recentDrops = nil
	old, err := f.drops()
	if err != nil {
		return err
	}

	d := drops{Streams: map[string]int64{}, Files: map[digest.Digest]int64{}, AllFiles: old.AllFiles}
	maps.Copy(d.Streams, old.Streams)
	maps.Copy(d.Files, old.Files)
	edit(&d)
	if len(d.times()) == 0 {
		return f.saveDrops(nil)
	}

	b, err := json.Marshal(d)
	if err != nil {
		return err
	}
	sum := digest.Of(b)
	return f.saveDrops(append(sum[:], b...))
}

// admit refuses a record for a dropped stream, and a further stream of an office that has dropped too many.
func (v *visit) admit(p Place) error {
	if v.drops.hasStream(Head{Stream: p.Stream}) {
		return deny(OutOfTurn, nil)
	}

	recent := 0
	for _, at := range v.drops.Streams {
		if v.g.cfg.Now().Sub(time.Unix(at, 0)).Abs() < 24*time.Hour {
			recent++
		}
	}
	if p.Number == 0 && recent >= maxDropsADay {
		return deny(Full, nil)
	}
	if quota, _ := v.g.cfg.Limits(); p.Number > 0 && v.f.bytes() > quota {
		return deny(Full, nil)
	}
	return nil
}

// revive keeps dropped attachments for good, because the office offers them again.
func (v *visit) revive(names ...digest.Digest) error {
	if !slices.ContainsFunc(names, func(name digest.Digest) bool { return v.drops.Files[name] != 0 }) {
		return nil
	}
	return v.f.changeDrops(func(d *drops) {
		for _, name := range names {
			delete(d.Files, name)
		}
	})
}

// hidden is what the lists of this visit leave out.
func (v *visit) hidden() drops {
	if v.seesDropped {
		return drops{}
	}
	return v.drops
}

// files lists at most MaxNames attachments after a name.
func (v *visit) files(after digest.Digest) (out []File, _ error) {
	hidden := v.hidden()
	for more := hidden.AllFiles == 0; more && len(out) < MaxNames; {
		part, err := v.f.files(after)
		if err != nil {
			return nil, err
		}

		more = len(part) == MaxNames
		for _, file := range part {
			after = file.Name
			if hidden.Files[file.Name] == 0 {
				out = append(out, file)
			}
		}
	}
	return out[:min(len(out), MaxNames)], nil
}

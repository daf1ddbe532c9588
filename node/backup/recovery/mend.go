package recovery

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/damage"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication"
	"motcua/replication/job"
)

// Mender brings sealed files back.
type Mender struct {
	*env.Env
	Ledger   *ledger.Ledger
	Regainer *Recoverer
	Backup   func(ctx context.Context, blob digest.Digest, size int64, w io.Writer) error // may be nil

	wake job.Signal

	mu    sync.Mutex
	runs  bool
	asked map[digest.Digest]chan struct{} // closed when the attempt has ended
}

// A paper or result that somebody asked for, and that is damaged or missing though a dossier or draft here needs it,
// is noted and brought back from whoever has it whole: the offices that its dossier went through, and the guardian.
// Whoever asked waits for it for a few seconds. What nobody in reach has is looked for again and again.

const (
	mendWait  = 8 * time.Second  // of a person, for a file that is on its way back
	mendAgain = 15 * time.Minute // between attempts for what nobody in reach had
)

// WatchFiles has the store of files report to the mender what it lacks.
func (m *Mender) WatchFiles() { m.Blobs.OnLost(m.lack) }

// lack is told of each file that was asked for and is not here whole.
func (m *Mender) lack(name digest.Digest) {
	m.ask(name)
	m.wake.Send()
}

// ask puts a file on the list of those to look for.
func (m *Mender) ask(name digest.Digest) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.asked == nil {
		m.asked = map[digest.Digest]chan struct{}{}
	}
	if m.asked[name] == nil {
		m.asked[name] = make(chan struct{})
	}
}

// await waits until a file that is lacking was looked for, or for as long as a person would.
func (m *Mender) await(ctx context.Context, name digest.Digest) {
	m.mu.Lock()
	done, runs := m.asked[name], m.runs
	m.mu.Unlock()
	if done == nil || !runs {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, mendWait)
	defer cancel()
	select {
	case <-done:
	case <-ctx.Done():
	}
}

// Jobs bring back what is lacking: at once what somebody asks for, and now and then what was not found before.
func (m *Mender) Jobs() []job.Job {
	var again time.Time
	start := func(context.Context) error {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.runs, again = true, time.Now().Add(mendAgain)
		return nil
	}
	step := func(ctx context.Context) (_ time.Duration, err error) {
		if !time.Now().Before(again) {
			again, err = time.Now().Add(mendAgain), m.lackNoted()
		}
		err = errors.Join(err, m.mendAsked(ctx))
		return max(time.Until(again), time.Second), err
	}
	return []job.Job{{Name: "repair/papers", Start: start, Step: step, Wake: m.wake.Sent}}
}

// lackNoted looks again for what was found earlier and is not back yet.
func (m *Mender) lackNoted() error {
	all, err := m.Store.Damages()
	for _, d := range all {
		if name, err := digest.Parse(d.Key); err == nil && d.Kind == damage.Paper && d.Open() {
			m.ask(name)
		}
	}
	return err
}

// mendAsked looks for each file on the list, and returns the first error.
func (m *Mender) mendAsked(ctx context.Context) (failed error) {
	for ctx.Err() == nil {
		name, done, ok := m.next()
		if !ok {
			break
		}
		if err := m.mendAndTell(ctx, name, done); err != nil && failed == nil {
			failed = fmt.Errorf("paper %s is damaged or missing, and not back yet: %w", name.Short(), err)
		}
	}
	return failed
}

// mendAndTell looks for a file. Then it takes it off the list and tells those who wait, also after a panic.
func (m *Mender) mendAndTell(ctx context.Context, name digest.Digest, done chan struct{}) error {
	defer func() {
		m.mu.Lock()
		delete(m.asked, name)
		m.mu.Unlock()
		close(done)
	}()
	return m.Mend(ctx, name)
}

func (m *Mender) next() (name digest.Digest, done chan struct{}, ok bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for name, done = range m.asked {
		return name, done, true
	}
	return name, nil, false
}

// Mend notes a file that is needed here, and brings it back.
func (m *Mender) Mend(ctx context.Context, name digest.Digest) error {
	p, err := m.find(name)
	if err = ledger.UnlessDamaged(err); err != nil {
		return err
	}
	held, err := m.Blobs.Has(ctx, name)
	if err != nil {
		return err
	}
	if !held && len(p.owners) > 0 { // the paper of a draft that was thrown away is not missed
		err = m.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
			return t.NoteDamage(damage.Damage{Kind: damage.Paper, Key: name.String(), Code: p.code, Since: m.Now()})
		})
		if err == nil {
			err = m.bring(ctx, p)
		}
	}
	if err != nil {
		return err
	}
	return m.Store.Update(ctx, func(t *store.Tx) error { return t.MendDamage(damage.Paper, name.String(), m.Now()) })
}

// lackingFile is what is known of a file that is lacking.
type lackingFile struct {
	name    digest.Digest
	owners  []string      // chains and drafts that need it
	sealed  int64         // bytes of ciphertext, 0 if that is not known
	chain   digest.Digest // the dossier's root
	code    string
	offices []replication.Name // that may have it
}

// find finds out who needs a file, and who may have it.
func (m *Mender) find(name digest.Digest) (p lackingFile, err error) {
	p.name = name
	err = m.Store.View(func(t *store.Tx) (err error) { p.owners, err = t.BlobOwners(name); return err })
	for _, owner := range p.owners {
		if err == nil && p.sealed == 0 {
			err = m.findAt(owner, &p)
		}
	}
	return p, err
}

func (m *Mender) findAt(owner string, p *lackingFile) error {
	if size, ok := ledger.SealedSize(owner); ok {
		p.sealed = size
		return nil
	}
	var files []dossier.Attachment
	if id, ok := strings.CutPrefix(owner, ledger.DraftOwner("")); ok {
		err := m.Store.View(func(t *store.Tx) error {
			kept, err := t.Drafts().Get(id)
			var d ledger.Draft
			if err == nil {
				err = cbor.Unmarshal(kept.Body, &d)
			}
			files = d.Files()
			return err
		})
		if err != nil {
			return ledger.UnlessNotFound(err)
		}
	}
	if chain, ok := ledger.ChainOfOwner(owner); ok {
		var err error
		if files, p.chain, err = m.Ledger.FilesOf(chain); err != nil {
			return ledger.UnlessNotFound(err)
		}
		if events, _, err := m.Ledger.ChainHere(p.chain); err == nil {
			files = append(files, ledger.Attachments(events)...) // with the scans that were struck out
		}
		err = m.Store.View(func(t *store.Tx) (err error) { p.code, p.offices, err = whoDealt(t, p.chain); return err })
		if err != nil {
			return err
		}
		p.offices = slices.DeleteFunc(p.offices, func(n replication.Name) bool { return n == m.Self() })
	}
	if i := slices.IndexFunc(files, func(a dossier.Attachment) bool { return a.Blob == p.name }); i >= 0 {
		p.sealed = files[i].Sealed
	}
	return nil
}

// whoDealt are the code of a dossier and the offices that it went through, as far as it is known here.
func whoDealt(t *store.Tx, root digest.Digest) (code string, offices []replication.Name, err error) {
	add := func(office string) {
		if name := replication.Name(office); office != "" && !slices.Contains(offices, name) {
			offices = append(offices, name)
		}
	}
	code = ledger.CodeOf(t, root)
	if s, err := ledger.SubmissionOf(t, root); err == nil {
		add(s.Portal)
		add(s.Office)
	}
	chain, s, err := ledger.ReadChain(t, root)
	if err != nil {
		return code, offices, ledger.UnlessNotFound(err)
	}
	add(s.Submission.Portal)
	for _, e := range chain {
		add(e.Event.Office)
	}
	kids, err := ledger.Children(t, s)
	for _, c := range dossier.Requests(s, kids) {
		add(c.To)
		for _, e := range kids[c.ID] {
			add(e.Event.Office)
		}
	}
	return code, offices, err
}

// bring fetches a file from the first that has it.
func (m *Mender) bring(ctx context.Context, p lackingFile) error {
	errs := []error{errNobody}
	if p.sealed == 0 {
		return errNobody
	}
	for _, from := range p.offices {
		err := m.Regainer.fetchSealed(ctx, from, p.chain, p.name, p.sealed)
		if err == nil {
			m.Log.Info("a damaged or missing paper is back", "file", p.name.Short(), "peer", from)
			return nil
		}
		errs = append(errs, fmt.Errorf("%s: %w", from, err))
	}
	if m.Backup == nil {
		return errors.Join(errs...)
	}
	r, w := io.Pipe()
	go func() { w.CloseWithError(m.Backup(ctx, p.name, p.sealed, w)) }()
	err := m.Blobs.PutSealed(ctx, r, p.name, p.sealed)
	r.CloseWithError(err)
	if err != nil {
		return errors.Join(append(errs, fmt.Errorf("guardian: %w", err))...)
	}
	m.Log.Info("a damaged or missing paper is back from the guardian", "file", p.name.Short())
	return nil
}

var errNobody = errors.New("nobody in reach has it whole")

// OpenWhole opens a file, and waits a little for one that is on its way back.
func (m *Mender) OpenWhole(ctx context.Context, a dossier.Attachment) (io.ReadCloser, error) {
	r, err := m.Blobs.Open(ctx, a.Blob, a.Key)
	if errors.Is(err, blob.ErrNotFound) {
		m.await(ctx, a.Blob)
		if held, _ := m.Blobs.Has(ctx, a.Blob); held {
			r, err = m.Blobs.Open(ctx, a.Blob, a.Key)
		}
	}
	if errors.Is(err, blob.ErrNotFound) {
		return nil, &ledger.FileLost{Op: "file"}
	}
	if err != nil {
		return nil, err
	}
	return r, nil
}

// AreWhole reads papers through before somebody is told that they have been handed in.
func (m *Mender) AreWhole(ctx context.Context, papers []dossier.Attachment) error {
	for _, a := range papers {
		r, err := m.OpenWhole(ctx, a)
		if err != nil {
			return err
		}
		r.Close()
	}
	return nil
}

// Mark tells of each file whether it is here, or lost.
func (m *Mender) Mark(ctx context.Context, fs []overview.File) error {
	for i := range fs {
		held, err := m.Blobs.Has(ctx, fs[i].Blob)
		if fs[i].Here = held; err == nil && !held {
			err = m.Store.View(func(t *store.Tx) (err error) { fs[i].Lost, err = t.BlobHeld(fs[i].Blob); return err })
		}
		if err != nil {
			return err
		}
	}
	return nil
}

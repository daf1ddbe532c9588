package office_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/directorytest"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/spool"
	"motcua/replication/transfer"
	"motcua/replication/transport"
)

// stepsEach is the length of a random schedule.
const stepsEach = 16

// TestOfficesSurviveRandomFaults: two offices with their real stores, files, spools, couriers and links, under
// schedules of loss up to 30 %, duplicates, reordering, cuts of seconds to weeks, clocks that step, either machine
// killed at any time and at every durable step, and disks put back to a backup, of both or of one. What was
// acknowledged is there, every dossier comes to its end once, no chain has two writers or two versions, and nothing is
// readable on the wire or in the spool.
func TestOfficesSurviveRandomFaults(t *testing.T) { surviveSchedule(t, testenv.Seed()) }

func surviveSchedule(t *testing.T, seed uint64) {
	ids := map[directory.OfficeCode]*machinekey.Private{}
	for _, c := range []directory.OfficeCode{xa, huyen} {
		id, err := machinekey.Generate()
		must(t, err)
		ids[c] = id
	}
	synctest.Test(t, func(t *testing.T) {
		w := newOrdeal(t, seed, ids)
		defer w.end()
		for range stepsEach {
			w.step()
		}
		w.settle()
	})
}

// ordeal is a world of two offices under one schedule.
type ordeal struct {
	*officetest.Province
	net    *replicationtest.Network
	rand   *rand.Rand
	ends   map[directory.OfficeCode]*sufferer
	done   int // dossiers begun
	told   []telling
	backup *yesterday
	apart  bool // an office was put back while nobody was in reach: it may have forked a chain
	log    []string
}

// telling is an act that somebody was told is done.
type telling struct {
	office directory.OfficeCode
	chain  digest.Digest
	head   store.Head
}

// yesterday is what both disks held at one time, and what people had been told then.
type yesterday struct {
	dirs map[directory.OfficeCode]string
	told []telling
}

// sufferer is an office whose machine dies now and then.
type sufferer struct {
	*officetest.Node
	w    *ordeal
	addr string
	skew atomic.Int64 // nanoseconds
	stop func()

	mu   sync.Mutex
	now  *office.Office // nil while it is off
	trap string
	died chan chan struct{} // the machine stands still at a step, until its folder is copied
	fell int                // how often it has died
}

// The durable steps at which a machine dies.
var traps = []string{"pack", "packed", "take", "taken", "settle", "settled", "commit"}

var errDied = errors.New("the machine died")

// step stands still for ever at the step where the machine is to die.
func (v *sufferer) step(at string) error {
	v.mu.Lock()
	sprung := v.trap == at
	if sprung {
		v.trap, v.now = "", nil // nobody is told anything from now on
		v.fell++
	}
	v.mu.Unlock()
	if !sprung {
		return nil
	}
	copied := make(chan struct{})
	v.died <- copied
	<-copied
	return errDied
}

// mortalSpool, mortalInbox and mortalOutbox are the disks of a machine that dies.
type mortalSpool struct {
	*spool.Spool
	v *sufferer
}

func (s mortalSpool) Pack(
	d spool.Draft, signer *signed.Key, to *encrypt.PublicKey, body []byte, files []replication.File,
) (p replication.Parcel, err error) {
	if err = s.v.step("pack"); err == nil {
		p, err = s.Spool.Pack(d, signer, to, body, files)
	}
	return p, errors.Join(err, s.v.step("packed"))
}

type mortalInbox struct {
	office.Inbox
	v *sufferer
}

func (in mortalInbox) Take(
	ctx context.Context, p replication.Parcel, c replication.Content,
) (r signed.Record, err error) {
	if err = in.v.step("take"); err == nil {
		r, err = in.Inbox.Take(ctx, p, c)
	}
	return r, errors.Join(err, in.v.step("taken"))
}

type mortalOutbox struct {
	office.Outbox
	v *sufferer
}

func (b mortalOutbox) Settle(ctx context.Context, p replication.Parcel, r signed.Record, a replication.Receipt) error {
	err := b.v.step("settle")
	if err == nil {
		err = b.Outbox.Settle(ctx, p, r, a)
	}
	return errors.Join(err, b.v.step("settled"))
}

// deaf is a directory that takes every report and answers nothing.
type deaf struct{ servers }

func (deaf) AccountByID(context.Context, directory.AccountID) (directory.Account, error) {
	return directory.Account{}, env.NoAnswerFrom("the directory")
}

func (deaf) ReportAll(
	_ context.Context, pending func(string, int) ([]directory.Track, error), sent func([]directory.Track) error,
) error {
	for {
		page, err := pending("", 100)
		if err != nil || len(page) == 0 {
			return err
		}
		if err := sent(page); err != nil {
			return err
		}
	}
}

func (deaf) ReportOpen(context.Context, []directory.OpenCount) error { return nil }

func (deaf) ReportSought(context.Context, []directory.Sought) error { return nil }

func (deaf) ReportFigures(context.Context, []directory.MonthFigures) error { return nil }

func (deaf) Figures(context.Context, client.Months) ([]directory.OfficeFigures, error) {
	return nil, officetest.ErrLine
}

func (deaf) Mine(context.Context, directory.AccountID) ([]directory.Track, error) {
	return nil, officetest.ErrLine
}

func (deaf) Staff(context.Context, directory.OfficeCode) ([]directory.Account, error) {
	return nil, officetest.ErrLine
}

// near asks the other office, if its machine runs and the line is up.
type near struct {
	w    *ordeal
	from directory.OfficeCode
}

func (s near) Ask(
	ctx context.Context, to replication.Name, q peer.Question,
) (a peer.Answer, r io.ReadCloser, err error) {
	v, ok := s.w.ends[directory.OfficeCode(to)]
	if !ok || s.w.net.Dark(s.w.ends[s.from].addr, v.addr) {
		return a, nil, officetest.ErrLine
	}
	o, _ := v.running()
	if o == nil {
		return a, nil, officetest.ErrLine
	}
	a, r = o.Answers.Serve(ctx, replication.Name(s.from), officetest.OverWire(s.w.T, q, peer.MaxQuestion))
	return officetest.OverWire(s.w.T, a, peer.MaxAnswer), r, nil
}

func newOrdeal(t *testing.T, seed uint64, ids map[directory.OfficeCode]*machinekey.Private) *ordeal {
	w := &ordeal{
		Province: &officetest.Province{
			T: t, Book: replicationtest.NewBook(), Offices: map[directory.OfficeCode]*officetest.Node{}, Version: 1,
			Accounts: map[string]directory.Account{},
		},
		net: replicationtest.NewNetwork(), rand: rand.New(rand.NewPCG(seed, 5)),
		ends: map[directory.OfficeCode]*sufferer{},
		log:  []string{fmt.Sprint("schedule ", seed)},
	}
	w.Book.Add("dir-1", "", directorytest.Member(1).Identity) // it signs vouchers
	w.net.Watch(func(b []byte) {
		if bytes.Contains(b, secret) {
			t.Error("a paper is readable on the wire")
		}
	})
	for i, c := range []directory.OfficeCode{xa, huyen} {
		v := &sufferer{
			Node: &officetest.Node{Dir: t.TempDir(), Identity: ids[c], Province: w.Province}, w: w,
			addr: fmt.Sprintf("10.0.0.%d:7400", i+1), died: make(chan chan struct{}),
		}
		w.Book.Add(replication.Name(c), v.addr, ids[c].Public())
		w.ends[c], w.Offices[c] = v, v.Node
	}
	for c, v := range w.ends {
		v.begin(c)
	}
	return w
}

// testLog is quiet unless MOTCUA_TEST_LOG is set.
func testLog(c directory.OfficeCode) *slog.Logger {
	if os.Getenv("MOTCUA_TEST_LOG") == "" {
		return slog.New(slog.DiscardHandler)
	}
	return slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelDebug})).With("office", c)
}

func (w *ordeal) end() {
	for _, v := range w.ends {
		v.off()
	}
}

// begin switches the machine on.
func (v *sufferer) begin(c directory.OfficeCode) {
	t := v.w.T
	free := func(string) (uint64, error) { return 1 << 40, v.step("commit") }
	st, err := store.Open(filepath.Join(v.Dir, "store"), store.Options{NoMerging: true, Free: free})
	must(t, err)
	bl, err := blob.Open(filepath.Join(v.Dir, "blob"))
	must(t, err)
	v.Spool, err = spool.Open(filepath.Join(v.Dir, "spool"))
	must(t, err)
	var post *transfer.Service
	v.Office = office.New(office.Config{
		Code: c, Identity: v.Identity, Store: st, Blobs: bl, Spool: mortalSpool{v.Spool, v}, Directory: v.w.Tables(),
		Catalogue: v.w.Tables(), Calls: callsOf(deaf{}), Peers: near{v.w, c},
		Passwords: officetest.PlainPasswords{}, Log: testLog(c),
		Now: func() time.Time { return time.Now().Add(time.Duration(v.skew.Load())) }, Wake: func(to replication.Name) {
			post.Wake(to)
		},
		Offices: func() []replication.Name { return []replication.Name{replication.Name(xa), replication.Name(huyen)} },
	})
	v.Begin()
	l, err := transport.New(transport.Config{
		Name: replication.Name(c), Identity: v.Identity, Resolver: v.w.Book, Conn: v.w.net.Listen(v.addr),
	})
	must(t, err)
	post = transfer.New(transfer.Config{
		Self: replication.Name(c), Identity: v.Identity, Link: l, Spool: v.Spool,
		Outbox: mortalOutbox{v.Post.Outbox(), v}, Inbox: mortalInbox{v.Arrivals.Inbox(), v}, Resolver: v.w.Book,
	})
	ctx, cancel := context.WithCancel(context.Background())
	var work sync.WaitGroup
	work.Go(func() { post.Run(ctx) })
	work.Go(func() { v.Background(ctx) })
	v.mu.Lock()
	v.now = v.Office
	v.mu.Unlock()
	v.stop = sync.OnceFunc(func() {
		v.mu.Lock()
		v.now = nil
		v.mu.Unlock()
		cancel()
		l.Close()
		work.Wait()
		must(t, st.Close(), bl.Close())
	})
}

// off ends the program. A step at which it stands still meanwhile fails.
func (v *sufferer) off() {
	v.mu.Lock()
	v.trap = ""
	v.fell++
	v.mu.Unlock()
	ended := make(chan struct{})
	go func() { defer close(ended); v.stop() }()
	for {
		select {
		case c := <-v.died:
			close(c)
		case <-ended:
			return
		}
	}
}

// running is the office while its machine runs, and how often that has died.
func (v *sufferer) running() (*office.Office, int) {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.now, v.fell
}

// dies takes the power from the machine at this instant: what its disk holds is what is there when it is switched on
// again. One that stands still at a step is let go on afterwards, on a disk that is no more.
func (v *sufferer) dies(standing chan struct{}) {
	cut := v.w.net.Dark(v.addr, v.addr)
	v.w.net.Cut(v.addr)
	synctest.Wait()
	kept := filepath.Join(v.w.T.TempDir(), "kept")
	must(v.w.T, replicationtest.Freeze(v.Dir, kept))
	if standing != nil {
		close(standing)
	}
	v.off()
	v.Dir = kept
	if !cut {
		v.w.net.Heal(v.addr)
	}
	v.begin(v.Code)
}

// during does something while machines may die, and returns once it is done.
func (w *ordeal) during(f func()) {
	done := make(chan struct{})
	go func() { defer close(done); f() }()
	for {
		select {
		case <-done:
			return
		case c := <-w.ends[xa].died:
			w.ends[xa].dies(c)
		case c := <-w.ends[huyen].died:
			w.ends[huyen].dies(c)
		}
	}
}

func (w *ordeal) pass(d time.Duration) { w.during(func() { time.Sleep(d) }) }

// What happens to the two offices of faults_test.go, what their people do, and what must hold at the end.

// step does one thing to the world, and lets time pass.
func (w *ordeal) step() {
	c := []directory.OfficeCode{xa, huyen}[w.rand.IntN(2)]
	v := w.ends[c]
	what := w.rand.IntN(12)
	w.log = append(w.log, fmt.Sprint(c, " ", what))
	testLog(c).Info("step", "what", what)
	switch what {
	case 0, 1, 2:
		w.during(w.begins)
	case 3:
		w.net.SetWeather(replicationtest.Weather{
			Loss: w.rand.Float64() * 0.3, Duplicate: w.rand.Float64() * 0.3,
			Latency: time.Duration(w.rand.IntN(300)) * time.Millisecond,
			Jitter:  time.Duration(w.rand.IntN(100)) * time.Millisecond,
		})
	case 4:
		w.net.Cut(v.addr)
		w.works()
		w.pass([]time.Duration{time.Second, time.Minute, time.Hour, 36 * time.Hour,
			15 * 24 * time.Hour}[min(w.rand.IntN(10)/2, w.rand.IntN(5))])
		w.net.Heal(v.addr)
	case 5:
		v.dies(nil)
	case 6, 7, 8:
		v.mu.Lock()
		v.trap = traps[w.rand.IntN(len(traps))]
		v.mu.Unlock()
		w.during(w.begins)
	case 9:
		v.skew.Store(int64(time.Duration(w.rand.IntN(48)-24) * time.Hour))
		v.dies(nil) // a clock that is set while it runs is no kinder
	case 10:
		w.save()
	case 11:
		w.restore(c)
	}
	w.works()
	w.pass(time.Duration(1+w.rand.IntN(60)) * time.Second)
}

// tell notes what somebody was told is done.
func (w *ordeal) tell(o *office.Office, chain digest.Digest) {
	w.T.Helper()
	var h store.Head
	if o.Store.View(func(t *store.Tx) (err error) { h, err = t.Head(chain); return err }) == nil {
		w.told = append(w.told, telling{o.Code, chain, h})
	}
}

// try has somebody act at an office. An act may fail where the machine died, and nowhere else.
func (w *ordeal) try(c directory.OfficeCode, act func(o *office.Office) (digest.Digest, error)) {
	v := w.ends[c]
	o, before := v.running()
	if o == nil {
		return
	}
	chain, err := act(o)
	if _, forbidden := errors.AsType[*dossier.Rule](err); forbidden || directory.CodeOf(err) == directory.Conflict {
		return // what was lost came back since the list was shown: whoever acted looks again
	}
	_, after := v.running()
	if err != nil && after == before {
		w.T.Errorf("at %s: %v: %v", c, err, w.log)
	}
	if err == nil && after == before && chain != (digest.Digest{}) {
		w.tell(o, chain)
	}
}

// secret is in every paper and every result.
var secret = []byte("sổ hộ khẩu số 560123")

// begins has a citizen hand in at the commune, for works to go on with.
func (w *ordeal) begins() {
	w.done++
	body := append(append([]byte(nil), officetest.PDF...), secret...)
	if w.rand.IntN(3) == 0 {
		body = append(body, make([]byte, w.rand.IntN(700<<10))...)
	}
	w.try(xa, func(o *office.Office) (digest.Digest, error) {
		return digest.Digest{}, handIn(context.Background(), o, officetest.Applicant, body)
	})
}

// handIn hands in at the commune.
func handIn(ctx context.Context, o *office.Office, c env.Citizen, paper []byte) error {
	id, err := o.Drafts.Start(ctx, c, "1.001776", xa)
	if err == nil {
		_, err = o.Drafts.SaveAnswers(ctx, c, id, url.Values{"reason": {"Người cao tuổi"}})
	}
	if err == nil {
		err = o.Drafts.Attach(ctx, c, id, "form", blob.Upload{Name: "giấy.pdf", Body: bytes.NewReader(paper)})
	}
	if err == nil {
		_, err = o.Drafts.Submit(ctx, c, id, "vi")
	}
	return err
}

// works has both offices do what their lists ask for.
func (w *ordeal) works() {
	w.during(func() {
		for _, c := range []directory.OfficeCode{xa, huyen} {
			for _, b := range ledger.Buckets() {
				w.workOn(c, b)
			}
		}
	})
}

func (w *ordeal) workOn(c directory.OfficeCode, b ledger.Bucket) {
	officer := w.Officer(c)
	var lines []query.Line
	w.try(c, func(o *office.Office) (digest.Digest, error) {
		p, err := o.Lists.List(context.Background(), officer, query.Filter{Bucket: b})
		lines = p.Lines
		return digest.Digest{}, err
	})
	for _, l := range lines {
		w.done++
		if b == ledger.BucketAsked {
			w.answers(l)
			continue
		}
		w.try(c, func(o *office.Office) (digest.Digest, error) {
			token := fmt.Sprint("t", w.done)
			if w.done%4 == 0 {
				if asked, err := misses(context.Background(), o, officer, b, l, token); asked {
					return l.Chain, err
				}
			}
			return l.Chain, actOn(context.Background(), o, officer, b, l, token)
		})
	}
}

// misses asks for more than there is, once of every dossier: before it is accepted, or by the district.
func misses(
	ctx context.Context, o *office.Office, officer directory.Account, b ledger.Bucket, l query.Line, token string,
) (asked bool, err error) {
	if b == ledger.BucketNew && l.Status == dossier.StatusSubmitted {
		return true, o.Acts.Ask(ctx, officer, l.Chain, office.Demand{
			Wants: []dossier.Want{officetest.NoForm}, Until: o.Acts.NextDay(office.ReplyDays),
		}, token)
	}
	if _, s, err := o.Ledger.ChainHere(l.Chain); b != ledger.BucketWork || err != nil || !s.IsChild || s.Outcome != 0 {
		return false, err
	} else if _, root, err := o.Ledger.ChainHere(s.Root); err != nil || len(root.Children) > 1 {
		return false, err
	}
	return true, o.Acts.SendBack(ctx, officer, l.Chain,
		[]dossier.Want{officetest.NoReason, officetest.NoPlan}, "", token)
}

// answers has the applicant reply, at the district's portal where that has the dossier.
func (w *ordeal) answers(l query.Line) {
	at := xa
	if o, _ := w.ends[huyen].running(); o != nil {
		if _, _, err := o.Ledger.ChainHere(l.Chain); err == nil {
			at = huyen
		}
	}
	w.Locked(func() { w.Now = time.Now() })
	signedIn := w.As(officetest.Applicant)
	w.try(at, func(o *office.Office) (digest.Digest, error) {
		return digest.Digest{}, reply(signedIn, o, officetest.Applicant, l.Code)
	})
}

// reply supplies all that is asked for, unless that is done.
func reply(ctx context.Context, o *office.Office, c env.Citizen, code string) error {
	id, err := o.Drafts.StartReply(ctx, c, code)
	if err != nil {
		return err
	}
	if _, _, sent, err := o.Drafts.Submitted(c, id); err != nil || sent {
		return err
	}
	d, err := o.Drafts.View(ctx, c, id)
	for i, want := range d.Ask.Wants {
		if err == nil && want.Field != "" {
			_, err = o.Drafts.SaveAnswers(ctx, c, id, url.Values{want.Field: {"Hộ nghèo"}})
		} else if err == nil {
			err = o.Drafts.Attach(ctx, c, id, query.Slot(i, want), blob.Upload{
				Name: "giấy.pdf", Body: bytes.NewReader(append(bytes.Clone(officetest.PDF), secret...)),
			})
		}
	}
	if err == nil {
		_, err = o.Drafts.Submit(ctx, c, id, "vi")
	}
	return err
}

// actOn does the next thing with a dossier.
func actOn(
	ctx context.Context, o *office.Office, officer directory.Account, b ledger.Bucket, l query.Line, token string,
) error {
	switch b {
	case ledger.BucketNew:
		_, err := o.Acts.Accept(ctx, officer, l.Code, token)
		return err
	case ledger.BucketArrived:
		return o.Acts.Receive(ctx, officer, l.Chain, token)
	case ledger.BucketReturn:
		return o.Acts.Return(ctx, officer, l.Chain, "desk", token)
	case ledger.BucketWork:
		_, s, err := o.Ledger.ChainHere(l.Chain)
		switch {
		case err != nil:
			return err
		case s.IsChild && s.Outcome == 0:
			return o.Acts.Decide(ctx, officer, l.Chain, dossier.Approved, "", &blob.Upload{Name: "kết quả.pdf",
				Body: bytes.NewReader(append(bytes.Clone(officetest.PDF), secret...))}, token)
		case s.IsChild:
			return o.Acts.Report(ctx, officer, l.Chain, "", token)
		case len(s.Steps) == 0:
			return o.Acts.FinishStep(ctx, officer, l.Chain, "", token)
		case len(s.Wished) > 0:
			return o.Acts.Ask(ctx, officer, l.Chain,
				office.Demand{Wants: s.Wished, Until: o.Acts.NextDay(office.ReplyDays)}, token)
		}
		return o.Acts.Forward(ctx, officer, l.Chain, "", token)
	}
	return nil
}

// save copies both disks.
func (w *ordeal) save() {
	y := &yesterday{dirs: map[directory.OfficeCode]string{}}
	for _, v := range w.ends {
		w.net.Cut(v.addr)
	}
	for c, v := range w.ends {
		v.off()
		y.dirs[c] = filepath.Join(w.T.TempDir(), "backup")
		must(w.T, replicationtest.Freeze(v.Dir, y.dirs[c]))
		w.sealed(v)
	}
	for c, v := range w.ends {
		w.net.Heal(v.addr)
		v.begin(c)
	}
	y.told = append(y.told, w.told...)
	w.backup = y
}

// sealed checks that no paper is readable in the spool.
func (w *ordeal) sealed(v *sufferer) {
	must(w.T, filepath.WalkDir(filepath.Join(v.Dir, "spool"), func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		b, err := os.ReadFile(path)
		if bytes.Contains(b, secret) {
			w.T.Errorf("a paper is readable in %s", path)
		}
		return err
	}))
}

// restore puts disks back to the backup, if there is one: both, or one, which may have nobody in reach for a while.
func (w *ordeal) restore(c directory.OfficeCode) {
	if w.backup == nil {
		return
	}
	y := w.backup
	w.backup = nil
	if w.rand.IntN(3) == 0 {
		w.told = y.told
		for c, v := range w.ends {
			w.net.Cut(v.addr)
			v.off()
			v.Dir = y.dirs[c]
		}
		for c, v := range w.ends {
			w.net.Heal(v.addr)
			v.begin(c)
		}
		return
	}
	v := w.ends[c]
	v.off()
	v.Dir = y.dirs[c]
	w.pass(10 * time.Second) // what was under way arrives, or does not
	w.told = w.outlasting(c, y.told)
	alone := w.rand.IntN(3) == 0
	if alone {
		w.apart = true
		w.net.Cut(v.addr)
	}
	v.begin(c)
	if alone {
		w.works()
		w.pass(time.Hour)
		w.net.Heal(v.addr)
	}
}

// outlasting is what one that is put back has to know again: what it knew at the time of the backup, and what the
// other keeps of it.
func (w *ordeal) outlasting(c directory.OfficeCode, old []telling) (out []telling) {
	for _, t := range old {
		if t.office == c {
			out = append(out, t)
		}
	}
	for _, t := range w.told {
		kept := t.office != c
		for other, v := range w.ends {
			if other != c {
				length, _ := v.LengthAt(t.chain)
				kept = kept || length >= t.head.Length
			}
		}
		if kept {
			out = append(out, t)
		}
	}
	return out
}

// settle makes all well, lets people finish, and checks the laws.
func (w *ordeal) settle() {
	w.net.SetWeather(replicationtest.Weather{Latency: 20 * time.Millisecond})
	for c, v := range w.ends {
		v.dies(nil)
		v.off()
		v.skew.Store(0)
		v.begin(c)
	}
	for range 60 {
		w.works()
		w.pass(30 * time.Minute) // clocks that were ahead are caught up with, too
		if w.idle() {
			break
		}
	}
	if !w.idle() && !w.apart {
		w.T.Errorf("the dossiers do not come to their end: %v", w.log)
	}
	w.checkTold()
	w.checkChains()
	for _, v := range w.ends {
		w.sealed(v)
	}
}

// idle tells whether nothing is left to do or to carry.
func (w *ordeal) idle() bool {
	for c, v := range w.ends {
		for _, b := range ledger.Buckets() {
			p, err := v.Lists.List(context.Background(), w.Officer(c), query.Filter{Bucket: b})
			if must(w.T, err); len(p.Lines) > 0 {
				return false
			}
		}
		n, err := v.Store.Waiting()
		if must(w.T, err); n > 0 {
			return false
		}
	}
	return true
}

// checkTold: what somebody was told is done is in the store. Where an office forked its chain because nobody was in
// reach, both versions are there.
func (w *ordeal) checkTold() {
	for _, told := range w.told {
		v := w.ends[told.office]
		must(w.T, v.Store.View(func(t *store.Tx) error {
			rs, err := t.ChainFrom(told.chain, told.head.Length-1)
			forks, ferr := t.Forks(told.chain, 9)
			if len(forks) > 0 && w.apart {
				return nil
			}
			if err != nil || len(rs) == 0 || rs[0].ID() != told.head.ID {
				w.T.Errorf("%s has lost event %d of chain %s: %v: %v", told.office, told.head.Length-1,
					told.chain.Short(), err, w.log)
			}
			return ferr
		}))
	}
}

// checkChains: every chain has one version, or its contradictions are kept where they were seen; every request was
// answered once, every code given once.
func (w *ordeal) checkChains() {
	codes := map[string]digest.Digest{}
	a, b := w.ends[xa], w.ends[huyen]
	for _, row := range append(a.Rows(), b.Rows()...) {
		if row.Code != "" && codes[row.Code] != row.Chain && codes[row.Code] != (digest.Digest{}) {
			w.T.Errorf("code %s was given twice: %v", row.Code, w.log)
		}
		if row.Code != "" {
			codes[row.Code] = row.Chain
		}
		w.checkVersions(row.Chain)
	}
}

func (w *ordeal) checkVersions(chain digest.Digest) {
	x, s, errX := w.ends[xa].Ledger.ChainHere(chain)
	y, _, errY := w.ends[huyen].Ledger.ChainHere(chain)
	_, f := w.ends[xa].LengthAt(chain)
	_, g := w.ends[huyen].LengthAt(chain)
	for i := range min(len(x), len(y)) {
		if x[i].ID() != y[i].ID() && f+g == 0 {
			w.T.Errorf("event %d of chain %s has two versions that nobody sees: %v", i, chain.Short(), w.log)
		}
	}
	if f+g > 0 {
		if !w.apart {
			w.T.Errorf("chain %s is forked: %v", chain.Short(), w.log)
		}
		return
	}
	noted := map[digest.Digest]int{}
	for _, e := range x {
		if n, err := dossier.BodyOf[dossier.Noted](e.Event); e.Event.Kind == action.Noted && err == nil {
			noted[n.Child]++
		}
	}
	for _, c := range s.Children {
		if noted[c.ID] > 1 || noted[c.ID] == 0 && !w.apart {
			w.T.Errorf("child %s was noted %d times: %v", c.ID.Short(), noted[c.ID], w.log)
		}
	}
	for _, err := range []error{errX, errY} {
		if err != nil && !errors.Is(err, store.ErrNotFound) && directory.CodeOf(err) != directory.NotFound {
			w.T.Error(err)
		}
	}
}

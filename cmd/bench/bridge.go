package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/demo"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/office"
	nodeserver "motcua/node/server"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/testkit/mock/nationmock"
)

// bridgeRun is the centre and three communes, each a whole node with its disk and its line, and the mock.
// They share a clock that runs through the dark day while the dossiers come in. From the return on, time is real.
type bridgeRun struct {
	Config
	nodes   []*nodeserver.Server // the centre first
	running sync.WaitGroup
	nation  *demo.Nation
	ahead   atomic.Int64 // how far the clock is, in nanoseconds

	mu   sync.Mutex
	want map[string]wanted // by the nation's code
}

// wanted is what was done with a dossier.
type wanted struct {
	state national.State
	steps int
}

const (
	darkDay      = 24 * time.Hour
	catchUpLimit = 30 * time.Minute
	birthCode    = "1.001193"
)

func (r *bridgeRun) now() time.Time         { return time.Now().Add(time.Duration(r.ahead.Load())) }
func (r *bridgeRun) bridge() *bridge.Bridge { return &r.nodes[0].Office().Bridge }

// Bridge takes in dossiers while the nation is dark for a day, and measures how both sides come to agree under the
// random faults of a bad day.
func Bridge(ctx context.Context, c Config, dossiers int, seed uint64, emit func(Measure) error) (err error) {
	if c.Progress == nil {
		c.Progress = func(string) {}
	}
	r := &bridgeRun{Config: c, want: map[string]wanted{}}
	if r.Dir, err = os.MkdirTemp(c.Dir, "motcua-bench-"); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(r.Dir)) }()
	r.nation, err = demo.OpenNation(filepath.Join(r.Dir, "nation"), 0, nationmock.Config{Seed: seed, Now: r.now})
	if err != nil {
		return err
	}
	defer r.nation.Close()
	ctx, stop := context.WithCancel(ctx)
	defer r.running.Wait()
	defer stop()
	if err := r.open(ctx); err != nil {
		return err
	}
	if err := r.dark(ctx, dossiers); err != nil {
		return err
	}
	return r.catchUp(ctx, emit)
}

// open starts the nodes, connects the bridge, and ends the directory.
func (r *bridgeRun) open(ctx context.Context) (err error) {
	r.Progress("enrol four offices")
	f := &fleet{dir: filepath.Join(r.Dir, "directory")}
	defer func() { err = errors.Join(err, f.Close()) }()
	if err := f.openProvince(ctx, r.Exe, builtin.Tables()); err != nil {
		return err
	}
	for _, code := range []directory.OfficeCode{"H32.01", "H32.22693", "H32.22672", "H32.22702"} {
		if err := r.addNode(ctx, f, code); err != nil {
			return err
		}
	}
	settings := national.Settings{URL: r.nation.URL, Secret: r.nation.SecretFile, Unit: "H32", Mailbox: "on"}
	r.bridge().Connect(national.NewClient(settings), 2*time.Minute)
	joined := func() bool {
		return r.everyOffice(func(o *office.Office) bool { return o.Branch.Joined() }) && r.agreed()
	}
	if !comesTrue(ctx, 2*time.Minute, joined) {
		return errors.New("the bridge has not reached every office")
	}
	return nil
}

func (r *bridgeRun) addNode(ctx context.Context, f *fleet, code directory.OfficeCode) error {
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	dir := filepath.Join(r.Dir, string(code))
	if err := f.enrolOffice(ctx, code, dir, conn.LocalAddr().String()); err != nil {
		return errors.Join(err, conn.Close())
	}
	n, err := nodeserver.Open(nodeserver.Config{Dir: dir, Conn: conn, Now: r.now})
	if err == nil {
		r.nodes = append(r.nodes, n)
		r.running.Go(func() { n.Run(ctx) }) // a node that fails shows in the figures
	}
	return err
}

func (r *bridgeRun) everyOffice(holds func(*office.Office) bool) bool {
	return !slices.ContainsFunc(r.nodes, func(n *nodeserver.Server) bool { return !holds(n.Office()) })
}

func comesTrue(ctx context.Context, within time.Duration, holds func() bool) bool {
	for end := time.Now().Add(within); ctx.Err() == nil && time.Now().Before(end); env.Wait(ctx, time.Second) {
		if holds() {
			return true
		}
	}
	return false
}

func (r *bridgeRun) agreed() bool {
	d, err := r.bridge().Differences("", 0)
	return err == nil && d.Count == 0 && !d.Comparing && d.Down == 0 && d.Fault == "" && d.Answered > 0
}

// dark takes in the dossiers, and then waits until every office knows of the outage.
func (r *bridgeRun) dark(ctx context.Context, dossiers int) error {
	r.Progress(fmt.Sprintf("take in %d dossiers while the nation is dark", dossiers))
	r.nation.SetFaults(nationmock.BadDay()...)
	r.nation.Darken(2 * darkDay)
	var clerks sync.WaitGroup
	errs := make([]error, 12)
	for c := range errs {
		clerks.Go(func() {
			for i := c; i < dossiers && errs[c] == nil; i += len(errs) {
				errs[c] = cmp.Or(r.receive(ctx, r.nodes[1+c%3].Office(), i), ctx.Err())
				r.ahead.Add(int64(darkDay) / int64(dossiers))
			}
		})
	}
	clerks.Wait()
	told := func() bool {
		r.ahead.Add(int64(time.Minute))
		return r.everyOffice(func(o *office.Office) bool { down, _ := o.Outages.Lasting(); return len(down) == 1 })
	}
	if err := errors.Join(errs...); err != nil || comesTrue(ctx, 2*time.Minute, told) {
		return err
	}
	return errors.New("not every office was told of the outage")
}

// receive makes one dossier. One in fifty waits at the Portal; the others come to a counter and go some of their way.
func (r *bridgeRun) receive(ctx context.Context, o *office.Office, i int) error {
	who := dossier.Applicant{Name: "Người nộp thử", Identity: fmt.Sprintf("056190%06d", i)}
	if i%50 == 0 {
		d := national.Dossier{Procedure: birthCode, Applicant: who.Name, Identity: who.Identity}
		r.expect(r.nation.File(string(o.Code), national.Filing{Dossier: d}), wanted{national.Filed, 0})
		return nil
	}
	a := directory.Account{ID: "bench", Name: "Cán bộ thử", Kind: directory.Staff}
	a.Grants = grantsAt(o.Code, directory.DeskOfficer, directory.Specialist, directory.Signatory)
	v := counter.Visit{Procedure: birthCode, Applicant: who, Intake: dossier.Intake{Channel: dossier.InPerson}}
	s, err := o.Reception.Receive(ctx, a, v, "")
	if err != nil {
		return err
	}
	state, err := carryOn(ctx, &o.Acts, a, s.Chain, i%5)
	_, s, errRead := o.Ledger.ChainHere(s.Chain)
	r.expect(s.Code, wanted{state, int(s.Length)})
	return cmp.Or(err, errRead)
}

func carryOn(
	ctx context.Context, ac *office.Acts, a directory.Account, id digest.Digest, way int,
) (national.State, error) {
	switch way {
	case 0:
		return national.Accepted, nil
	case 1:
		return national.Withdrawn, ac.Stop(ctx, a, id, dossier.Withdrawn, "Người nộp xin rút.", "")
	case 2:
		wants := []dossier.Want{{Title: "Giấy chứng sinh", Reason: "Chưa nộp"}}
		return national.Supplement, ac.Ask(ctx, a, id, office.Demand{Wants: wants, Until: ac.NextDay(5)}, "")
	case 3:
		return national.Processing, ac.FinishStep(ctx, a, id, "", "")
	}
	result := blob.Upload{Name: "kết quả.pdf", Body: strings.NewReader("%PDF-1.7\n1 0 obj\n<<>>\nendobj\n%%EOF\n")}
	return national.Returned, cmp.Or(ac.FinishStep(ctx, a, id, "", ""),
		ac.Decide(ctx, a, id, dossier.Approved, "", &result, ""),
		ac.ReturnUnpaid(ctx, a, id, dossier.AtDesk, "Miễn lệ phí.", ""))
}

func (r *bridgeRun) expect(code string, w wanted) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.want[code] = w
}

// tally compares what the mock and the desks hold with what was done. It does not ask the bridge.
func (r *bridgeRun) tally() (notOnce, unequal, disordered int) {
	held, filed := r.nation.Dossiers(), 0
	for code, w := range r.want {
		h := held[code]
		steps := distinct(h.Steps)
		inOrder := slices.IsSortedFunc(steps, func(a, b national.Step) int { return cmp.Compare(a.At, b.At) })
		notOnce, unequal = notOnce+oneIf(h.Office == ""), unequal+oneIf(h.State != w.state)
		disordered, filed = disordered+oneIf(!inOrder || len(steps) != w.steps), filed+oneIf(w.state == national.Filed)
		delete(held, code)
	}
	for _, n := range r.nodes {
		rows, _ := n.Office().Store.LiveRows(string(ledger.BucketNew)) // what cannot be read counts as lost
		filed -= len(rows)
	}
	return notOnce + len(held) + max(filed, -filed), unequal, disordered
}

func distinct(steps []national.Step) (out []national.Step) {
	for _, s := range steps {
		if !slices.Contains(out, s) {
			out = append(out, s)
		}
	}
	return out
}

// repeatedSteps counts those that the nation lists again. It has no goal: the adapter cannot take a step back.
func (r *bridgeRun) repeatedSteps() (n int) {
	for _, h := range r.nation.Dossiers() {
		n += len(h.Steps) - len(distinct(h.Steps))
	}
	return n
}

func oneIf(b bool) int {
	if b {
		return 1
	}
	return 0
}

func (r *bridgeRun) catchUp(ctx context.Context, emit func(Measure) error) error {
	r.Progress("the nation is back")
	r.nation.Darken(0)
	back := time.Now()
	comesTrue(ctx, catchUpLimit, func() bool {
		if !r.agreed() {
			return false
		}
		notOnce, _, _ := r.tally() // filings may be on their way
		return notOnce == 0
	})
	took, faults := time.Since(back), 0
	for _, f := range []nationmock.Fault{
		nationmock.Lost, nationmock.Doubled, nationmock.Disorder, nationmock.Exists, nationmock.Sessions,
		nationmock.Zero, nationmock.Busy,
	} {
		faults += r.nation.Met(f)
	}
	d, err := r.bridge().Differences("", 0)
	notOnce, unequal, disordered := r.tally()
	count := func(name string, n int) Measure { return newMeasure("bridge/"+name, "1", float64(n)) }
	all := []Measure{
		count("dossiers", len(r.want)),
		newMeasure("bridge/dark-simulated", "h", time.Duration(r.ahead.Load()).Hours()),
		count("faults", faults), count("repeated-steps", r.repeatedSteps()),
		count("lost-or-doubled", notOnce).atMost(0), count("unequal-states", unequal).atMost(0),
		count("wrong-histories", disordered).atMost(0), count("differences", d.Count).atMost(0),
		newMeasure("bridge/catch-up", "s", took.Seconds()),
	}
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return err
	}
	return emitAll(untilStopped(ctx, emit), all...)
}

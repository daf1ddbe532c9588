package casework_test

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
	"motcua/replication/replicationtest"
)

// TestAnyWalkCanBeFinished has real offices do at random what the rules allow, while parcels come late and in any
// order, machines are restored and offices close. Then ordinary work must bring the dossier to its end.
func TestAnyWalkCanBeFinished(t *testing.T) {
	seeds := uint64(len(matters))
	if testenv.Long() {
		seeds = 400
	}
	for seed := range testenv.Seeds(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { newWalk(t, seed).play() })
	}
}

func TestAReportMayReachASuccessorBeforeItsDossier(t *testing.T) { newWalk(t, 611335).play() }

func TestEvidenceOfAClosedOfficeLeavesOutAnOutdatedPart(t *testing.T) { newWalk(t, 611370).play() }

func TestACallOffMayArriveAfterItsSenderHasHandedOver(t *testing.T) { newWalk(t, 118834).play() }

func (w *walk) play() {
	for turn, closing := 0, w.IntN(80); turn < 50; turn++ {
		if turn == closing {
			w.closeOffices()
		}
		w.turn()
	}
	w.finish()
	w.checkResults()
	w.checkEnd()
}

func TestACorrectionMayOvertakeANestedRequest(t *testing.T) {
	newWalk(t, 126950481).playWithWrongClocks()
}

func (w *walk) playWithWrongClocks() {
	const ahead = 240 * time.Hour
	for range 30 {
		wrong := time.Duration(w.IntN(5)/4) * ahead
		w.Now = w.Now.Add(wrong)
		w.turn()
		w.Now = w.Now.Add(-wrong)
	}
	w.finish()
	w.checkResults()
}

// TestAWalkWithWrongClocksCanBeFinished does some of the acts with a clock that is ten days ahead. The acts after them
// have their own dates, and every office takes them.
func TestAWalkWithWrongClocksCanBeFinished(t *testing.T) {
	seeds, back := uint64(len(matters)), 0
	if testenv.Long() {
		seeds = 200
	}
	for seed := range testenv.Seeds(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			w := newWalk(t, seed)
			w.playWithWrongClocks()
			for _, p := range w.parts(w.root, "root") {
				for i, e := range p.held.Chain[1:] {
					if e.Event.Back {
						back++
					} else if before := p.held.Chain[i].Event; e.Event.At < before.At {
						t.Errorf("%s: event %d goes back without saying so", p.path, i+1)
					}
				}
			}
			if root := w.parts(w.root, "root")[0].held.State; !root.Ended() {
				t.Errorf("the dossier is left %s", root.Status)
			}
		})
	}
	if back == 0 {
		t.Error("no act followed a wrong one")
	}
}

// matters are procedures with the office in charge.
var matters = []struct {
	procedure string
	inCharge  directory.OfficeCode
}{
	{"2.002622", commune}, {"2.000986", commune}, {"1.010803", commune}, {"1.013831", commune},
	{"1.013949", district}, {tangled, commune},
}

const tangled = "9.000001"

// publishTangled adds a route with two parallel branches, one of them nested, and a check after its three results.
func (s *story) publishTangled() *story {
	p := s.Procedures[slices.IndexFunc(s.Procedures, func(p directory.Procedure) bool { return p.Code == "1.010803" })]
	step := func(id string, k directory.StepKind, at directory.OfficeCode) directory.Step {
		return directory.Step{ID: id, Name: directory.Text{VI: id}, Kind: k, Office: at, Budget: 4}
	}
	p.Code, p.Route = tangled, []directory.Step{
		step("check", directory.StepCheck, ""), step("a", directory.StepDecide, district),
		step("b", directory.StepDecide, labour), step("c", directory.StepDecide, land),
		step("seal", directory.StepCheck, ""), step("return", directory.StepReturn, ""),
	}
	s.Procedures = append(slices.Clip(s.Procedures), p)
	s.Annexes = []directory.Annex{{Name: course.Annex, Body: []byte(`{"courses": [{"procedure": "9.000001", "steps": [
		{"id": "a", "result": {"vi": "A"}}, {"id": "b", "nested": true, "result": {"vi": "B"}},
		{"id": "c", "parallel": true, "result": {"vi": "C"}}]}]}`)}}
	return s
}

type walk struct {
	*story
	*rand.Rand
	log []string
	// beforeDelivery may be nil.
	beforeDelivery func()
}

func newWalk(t *testing.T, seed uint64) *walk {
	w, m := &walk{story: open(t, labour, land), Rand: rand.New(rand.NewPCG(seed, 0))}, matters[int(seed)%len(matters)]
	if m.procedure == tangled {
		w.publishTangled()
	}
	w.handsIn(m.procedure, oneOf(w, m.inCharge, island), m.inCharge).Patient = true
	t.Cleanup(func() {
		if t.Failed() {
			t.Log(m.procedure, "at", w.counter, strings.Join(w.log, "; "))
		}
	})
	return w
}

// oneOf is the zero value where there is no choice.
func oneOf[T any](w *walk, all ...T) (one T) {
	if len(all) > 0 {
		one = all[w.IntN(len(all))]
	}
	return one
}

func (w *walk) codes() []directory.OfficeCode { return slices.Sorted(maps.Keys(w.Offices)) }

// part is a chain at the office that writes or keeps it. A request that nobody has received has a row alone.
type part struct {
	desk
	held ledger.Held
	path string // the numbers of the requests that lead to it
}

// parts are a chain and those below it, but for those on their way.
func (w *walk) parts(chain digest.Digest, path string) (out []part) {
	var children []dossier.Child
	for _, c := range w.codes() {
		h, _ := w.Offices[c].Ledger.Load("walk", chain)
		if h.State.Holds(string(c)) || h.State.Keeper == string(c) || h.Row.Bucket == string(ledger.BucketArrived) {
			d := w.at(c)
			d.Chain = chain
			out = append(out, part{d, h, path})
		}
		if len(h.State.Children) > len(children) {
			children = h.State.Children
		}
	}
	for i, c := range children {
		out = append(out, w.parts(c.ID, fmt.Sprint(path, ".", i))...)
	}
	return out
}

// try does the first of some acts that the rules allow.
func (w *walk) try(p part, kinds []action.Kind, wild bool) bool {
	by := p.n.System()
	by.Account, by.Roles = p.Actor.ID, p.n.Roles(p.Actor)
	allowed := dossier.Allowed(p.held.State, p.held.Plan, by)
	if p.held.State.Length == 0 {
		allowed = []dossier.Action{{Kind: action.Received}}
	}
	return slices.ContainsFunc(kinds, func(k action.Kind) bool {
		return slices.Contains(allowed, dossier.Action{Kind: k}) &&
			w.done(fmt.Sprint(p.path, "@", p.n.Code, " ", action.Of(k).Name), w.do(p, k, wild))
	})
}

// done tells whether something took effect. Only a rule may keep it from that.
func (w *walk) done(what string, err error) bool {
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return false
	}
	if w.log = append(w.log, what); err != nil {
		w.T.Fatal(what, ": ", err)
	}
	w.Now = w.Now.Add(time.Minute)
	return true
}

func (w *walk) turn() {
	switch d, n := w.at(oneOf(w, w.codes()...)), w.IntN(100); {
	case n < 1:
		d.n.BackUp()()
	case n < 4:
		w.done("outage", w.outage(d))
	case n < 10:
		w.handOut()
	case n < 14:
		w.settle()
		w.checkResults()
	default:
		parts, kinds := w.parts(w.root, "root"), slices.Clone(oneOf(w, onward, onward, aside))
		w.Shuffle(len(parts), func(i, j int) { parts[i], parts[j] = parts[j], parts[i] })
		w.Shuffle(len(kinds), func(i, j int) { kinds[i], kinds[j] = kinds[j], kinds[i] })
		for _, p := range parts {
			if w.try(p, kinds, true) {
				break
			}
		}
	}
	w.deliver(40)
}

// deliver does the nodes' own work, and brings some percent of the parcels. It describes all that were waiting.
func (w *walk) deliver(percent int) (waiting []string) {
	ctx := w.T.Context()
	if w.beforeDelivery != nil {
		w.beforeDelivery()
	}
	for _, c := range w.codes() {
		n := w.Offices[c]
		if n.HasClosed() {
			ot.Must(w.T, n.Giver.GiveAll(ctx))
		}
		n.Post.Watches.Sweep(ctx)
		for _, name := range ot.MustOf(n.Post.Outbox().Peers(ctx)) {
			for _, p := range replicationtest.Waiting(w.T, n.Post.Outbox(), name, 100) {
				if waiting = append(waiting, fmt.Sprint(c, " to ", name)); w.IntN(100) < percent {
					w.Deliver(n, w.Offices[directory.OfficeCode(name)], p)
				}
			}
		}
	}
	return waiting
}

// settle brings all parcels. None may wait for ever, or be refused.
func (w *walk) settle() {
	for round := 0; len(w.deliver(100)) > 0; round++ {
		if round > 20 {
			w.Patient = false // so that the recipient says why
			w.T.Fatal("parcels wait for ever: ", w.deliver(100))
		}
	}
	for c, n := range w.Offices {
		var refused []ledger.Trouble
		ot.Must(w.T, n.Store.View(func(t *store.Tx) (err error) { refused, err = ledger.Troubles(t); return err }))
		for _, r := range refused {
			w.T.Fatalf("%s refused a %s of %s: %s %s", r.To, r.Kind, c, r.Refusal, r.Note)
		}
	}
}

func (w *walk) closeOffices() {
	closed := slices.DeleteFunc(w.codes(), func(directory.OfficeCode) bool { return w.IntN(2) == 0 })
	w.log = append(w.log, fmt.Sprint("close ", closed))
	w.merge(closed...)
}

// merge closes offices in favour of one successor.
func (s *story) merge(closed ...directory.OfficeCode) {
	heirs := map[directory.OfficeCode]directory.OfficeCode{}
	for _, c := range closed {
		heirs[c] = ot.Successor
	}
	s.CloseOffices(heirs)
	for _, c := range closed {
		s.HandOver(c, ot.Successor)
	}
}

func (w *walk) finish() {
	w.log = append(w.log, "finish")
	for range 100 {
		w.settle()
		if !slices.ContainsFunc(w.parts(w.root, "root"), func(p part) bool { return w.try(p, onward, false) }) {
			return
		}
	}
}

// checkResults holds when no parcel is on its way: no desk offers what its issuer has taken back, and no step has two
// results.
func (w *walk) checkResults() {
	parts, holds := w.parts(w.root, "root"), map[digest.Digest]bool{}
	if len(parts) == 0 {
		w.T.Fatal("no office holds the dossier")
	}
	for _, p := range parts {
		for _, is := range p.held.State.Issues {
			holds[is.Files[0].Blob] = is.Amended.IsZero()
		}
	}
	tree, steps := ot.MustOf(parts[0].n.Ledger.ReadTree("walk", w.root)), map[string]bool{}
	for _, is := range tree.Issues() {
		if is.Amended.IsZero() && steps[is.Step] {
			w.T.Fatalf("step %s has two results", is.Step)
		}
		steps[is.Step] = steps[is.Step] || is.Amended.IsZero()
	}
	offered := tree.ValidResults()
	for _, c := range w.codes() {
		for _, i := range ot.MustOf(w.Offices[c].Shelf.Waiting(w.Officer(c))) {
			if offered = append(offered, i.Offer.Results...); tree.Root.Ended() {
				w.T.Fatalf("the dossier has ended, and %s has it on the shelf", c)
			}
		}
	}
	if slices.ContainsFunc(offered, func(f dossier.Attachment) bool { return !holds[f.Blob] }) {
		w.T.Fatal("a result is offered that does not hold")
	}
}

func (w *walk) checkEnd() {
	for _, p := range w.parts(w.root, "root") {
		s := p.held.State
		if !s.Ended() || s.Status == dossier.StatusReturned && s.Outcome == 0 {
			w.T.Fatalf("%s is %s after step %s, with outcome %d", p.path, s.Status, cmp.Or(s.Done, "none"), s.Outcome)
		}
		p.sees()
	}
	w.CheckEmpty(w.codes()...)
	w.SameEverywhere(w.root)
}

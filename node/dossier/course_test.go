package dossier

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/node/dossier/action"
)

func init() {
	one, two := digest.Of([]byte("1")), digest.Of([]byte("2"))
	files := []Attachment{{Blob: one, Plain: two, Size: 3, Sealed: 40, Name: "cv.pdf", Key: make([]byte, 32)}}
	opinion, letter := Opinion{Objects, "Vượt chỉ giới", "12/CV"}, Letter{"Công an xã", "police", "Xác minh", 9, "Luật"}
	progress := Progress{"H32.03", []Duty{{one, "Thuế", 1, 2, 3, 4}}, []string{"birth"}, 0}
	sampleBodies[action.Consulted] = Consulted{one, "H32.05", "check", "Có phù hợp?", 9, "Luật"}
	sampleBodies[action.Opined] = Opined{opinion, files}
	sampleBodies[action.Referred], sampleBodies[action.DutyAsked] = letter, letter
	sampleBodies[action.Answered] = Answered{one, "Công an xã", opinion, files, "police", Rejected, true, 5}
	sampleBodies[action.Lapsed] = Lapsed{Of: one, Consent: true, Reason: "Luật", To: "H32.05", Body: "Công an xã"}
	sampleBodies[action.DutySettled] = DutySettled{DutyPaid, "0012", files, "tax", 9, 1}
	sampleBodies[action.Progressed] = Progressed{one, two, 3, progress, opinion, 9, 8, 1}
	sampleBodies[action.PartReturned] = PartReturned{"birth", AtDesk, "Mẹ nhận"}
	sampleBodies[action.Registered] = Registered{"birth", "Hộ tịch", "125", "01/2026", "2026-12-01", files[0],
		"Bản chính"}
	document := files[0]
	document.Requirement = MemoSigned
	sampleBodies[action.MemoIssued] = Memo{"H32", "decide", opinion, []Attachment{document}, "Điều 1."}
	sampleBodies[action.MemoReturned] = memoReturned{"Chưa rõ vốn"}
	sampleBodies[action.PaperArrived] = paperArrived{"H32.01", "Nhận trực tiếp", "Lê Thị Lan"}
	for _, kind := range []action.Kind{action.Mailed, action.Delivered, action.Undelivered, action.Lost,
		action.StillMailed} {
		sampleBodies[kind] = mailed{Item: "EB123456789VN"}
	}
	scan := files[0]
	scan.Requirement = PaperScan
	sampleBodies[action.HandSigned] = handSigned{
		Step: signedMark + "ABCDEFGHIJKLMNOP", Register: "Bản giấy", Number: "ABCDEFGHIJKLMNOP",
		Day: "2026-12-01", File: scan,
	}
	sampleBodies[action.SlipRenewed] = slipRenewed{Reason: "Mất giấy hẹn"}
	sampleBodies[action.Remarked] = Remarked{"post", "Ranh giới sai"}
}

// tangle is a dossier on a random route, on whose chains random acts are tried.
type tangle struct {
	*testing.T
	*rand.Rand
	plan   Plan
	now    int64
	chains []State // the root first
	post   []State // children on their way to their askers, in any order
}

func newTangle(t *testing.T, seed uint64) *tangle {
	g := &tangle{T: t, Rand: rand.New(rand.NewPCG(seed, 1)), now: 1_800_000_000_000}
	p, c := directory.Procedure{Code: "1.000001", Version: 1}, course.Course{Duty: true}
	for i := range 2 + g.IntN(6) {
		st := directory.Step{ID: fmt.Sprint("s", i), Kind: directory.StepCheck}
		how := course.Step{ID: st.ID, Parallel: g.IntN(3) == 0, Nested: g.IntN(2) == 0}
		if i > 0 && g.IntN(3) > 0 {
			st.Office = directory.OfficeCode(g.office())
		}
		if g.IntN(3) == 0 {
			st.Kind, how.Result.VI = directory.StepDecide, []string{"", "Giấy"}[g.IntN(2)]
		}
		if g.IntN(4) == 0 {
			how.Outside, how.Duty = "Thuế", st.Kind == directory.StepCheck && g.IntN(2) == 0
		}
		if seed%5 == 0 && st.Kind == directory.StepCheck { // stops of the clock that overlap
			how.Parallel, how.Nested, how.Outside, how.Duty = true, false, "Thuế", true
		}
		p.Route, c.Steps = append(p.Route, st), append(c.Steps, how)
	}
	p.Route = append(p.Route, directory.Step{ID: "return", Kind: directory.StepReturn})
	g.plan, _ = NewPlan(p, "H32.00", nil)
	g.plan.Course = c
	g.chains = []State{{
		Chain: digest.Of(nil), Length: 1, Office: "H32.00", Code: "1", Status: StatusAccepted,
		Procedure: p.Code, ProcVersion: 1, Due: farDue,
	}}
	return g
}

const farDue = 1_900_000_000

func (g *tangle) office() string { return fmt.Sprint("H32.0", g.IntN(4)) }

func (g *tangle) by(office string) Act {
	g.now += 1000
	roles := []directory.Role{directory.DeskOfficer, directory.Signatory}
	return Act{At: g.now, Account: "a", Office: office, Roles: roles}
}

func byTheSecond(due int64, x Stretch) int64 { return due + (x.To-x.From)/1000 }

// write folds an event that was decided into chain n, and sends what follows from it.
func (g *tangle) write(n int, e Event, err error) {
	body, _ := cbor.Marshal(e)
	before := g.chains[n]
	s, errFold := Apply(before, Signed{signed.Record{Body: body}, e})
	if err = cmp.Or(err, errFold); err != nil {
		g.Fatalf("%v\n%+v", err, g.plan)
	}
	if g.chains[n] = s; s.IsChild && g.plan.HasNews(before, s, e.Kind) {
		g.post = append(g.post, s)
	}
	if e.Kind.Asks() {
		c := s.Children[len(s.Children)-1]
		g.chains = append(g.chains, State{})
		e, err := Receive(s, c.ID, g.by(c.To))
		g.write(len(g.chains)-1, e, err)
	}
}

func (g *tangle) deliver() {
	i := g.IntN(len(g.post))
	child := g.post[i]
	g.post = slices.Delete(g.post, i, i+1)
	n := slices.IndexFunc(g.chains, func(s State) bool { return s.Chain == child.Asker })
	s := g.chains[n]
	if s.Children[childIndex(s, child.Chain)].Noted {
		return
	}
	if e, news, err := NoteProgress(s, child, g.plan, g.by(s.Office), byTheSecond); news || err != nil {
		g.write(n, e, err)
	}
	if child.Ended() {
		e, err := Note(g.chains[n], child, g.plan, g.by(s.Office))
		g.write(n, e, err)
	}
}

// try tries a random act. One in eight is of those that hold a dossier up.
func (g *tangle) try(s State) (Event, error) {
	pl, a, rare := g.plan.Asked(g.chains[0]).Asked(s), g.by(s.Office), g.IntN(8) == 0
	q, verdict := Question{To: g.office(), Text: "?", Due: farDue}, Agrees
	if rare {
		verdict = Objects + Verdict(g.IntN(2))
	}
	switch n := g.IntN(12); {
	case n == 0:
		return Forward(s, pl, a, "", farDue)
	case n == 1:
		return Decide(s, pl, a, Decision{Outcome(verdict), "vì", sampleBodies[action.Opined].(Opined).Files})
	case n == 2 && (rare || pl.OutsideAct(s) != 0):
		return Refer(cmp.Or(pl.OutsideAct(s), action.DutyAsked), s, pl, a, q)
	case n == 3 && len(s.Referrals) > 0:
		r := s.Referrals[g.IntN(len(s.Referrals))]
		return Answer(s, pl, a, Answered{Referral: r.ID, Opinion: Opinion{verdict, "vì", ""}})
	case n == 4:
		return Settle(s, pl, a, DutySettled{How: 1 + Settlement(g.IntN(4)), Proof: "1"}, byTheSecond)
	case n == 5 && rare:
		return Consult(s, pl, a, q)
	case n == 6:
		return Opine(s, pl, a, Opined{Opinion: Opinion{verdict, "vì", ""}})
	case n == 7 && rare:
		return SendBack(s, pl, a, []Want{{Title: "Ảnh", Reason: "Thiếu"}}, "")
	case n == 8:
		return Return(s, pl, a, AtDesk, "")
	case n == 9:
		return Record(action.Reported, s, pl, a, "")
	}
	return Record(action.StepDone, s, pl, a, "")
}

// check holds of a dossier that was returned: nothing is open, no step was left out, and each second in which the
// clock stood was given back once.
func (g *tangle) check() {
	done, rejected, root := map[string]bool{}, false, g.chains[0]
	for _, s := range g.chains {
		for _, f := range s.Steps {
			done[f.Step] = true
		}
		for _, r := range s.Referrals {
			done[r.Step] = done[r.Step] || r.mark() == answered
		}
		if rejected = rejected || s.Outcome == Rejected; !s.Ended() {
			g.Errorf("a chain at %s is open", s.Office)
		}
	}
	for _, st := range g.plan.Course.Steps {
		if !done[st.ID] && !rejected {
			g.Errorf("step %s was left out of %+v", st.ID, g.plan)
		}
	}
	stood := map[int64]bool{}
	for _, s := range g.chains {
		for _, r := range s.Referrals {
			for at := r.At; r.Duty && at < r.ClosedAt; at += 1000 {
				stood[at] = true
			}
		}
	}
	if root.Due != farDue+int64(len(stood)) {
		g.Errorf("due %d s later, after a stop of %d s", root.Due-farDue, len(stood))
	}
}

func TestEveryCourseComesToItsEnd(t *testing.T) {
	seeds := uint64(300)
	if testenv.Long() {
		seeds = 10_000
	}
	for seed := range testenv.Seeds(seeds) {
		g := newTangle(t, seed)
		for tries := 0; !g.chains[0].Ended(); tries++ {
			if tries > 200_000 {
				t.Fatalf("seed %d is stuck: %+v", seed, g.plan)
			}
			if n := g.IntN(len(g.chains)); len(g.post) > 0 && g.IntN(20) == 0 {
				g.deliver()
			} else if g.chains[n].Ended() {
				continue
			} else if e, err := g.try(g.chains[n]); err == nil {
				g.write(n, e, nil)
			}
		}
		g.check()
	}
}

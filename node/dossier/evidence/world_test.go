package evidence

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/crypto/translog"
	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// A small province whose every key and time is known, and a dossier in it that met both its offices.

const (
	xa    directory.OfficeCode = "H32.22327"
	huyen directory.OfficeCode = "H32.568"
)

var (
	began  = time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone)
	result = []byte("%PDF quyết định")
)

func identityOf(c directory.OfficeCode) *machinekey.Private {
	if c == xa {
		return directorytest.Identity(100)
	}
	return directorytest.Identity(110)
}

// world makes evidence.
type world struct {
	t     testing.TB
	plan  dossier.Plan
	at    time.Time
	root  []dossier.Signed
	child []dossier.Signed
	log   []digest.Digest // of xa
	nodes []directory.Node
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, at: began}
	p := directory.Procedure{Code: "1.001776", Version: 1, Name: directory.Text{VI: "Trợ cấp xã hội"},
		Route: []directory.Step{
			{ID: "check", Name: directory.Text{VI: "Kiểm tra"}, Kind: directory.StepCheck, Budget: 2},
			{ID: "approve", Name: directory.Text{VI: "Duyệt"}, Kind: directory.StepDecide, Level: "district", Budget: 4},
			{ID: "hand", Name: directory.Text{VI: "Trả"}, Kind: directory.StepReturn},
		}}
	var err error
	w.plan, err = dossier.NewPlan(p, string(xa), func(directory.LevelID) (string, error) { return string(huyen), nil })
	w.must(err)
	for _, c := range []directory.OfficeCode{xa, huyen} {
		w.nodes = append(w.nodes, directory.Node{
			Office: c, Identity: identityOf(c).Public(), Enrolled: began.AddDate(0, -1, 0).Unix(),
		})
	}
	return w
}

func (w *world) must(errs ...error) {
	w.t.Helper()
	if err := errors.Join(errs...); err != nil {
		w.t.Fatal(err)
	}
}

func (w *world) act(c directory.OfficeCode) dossier.Act {
	w.at = w.at.Add(time.Hour)
	return dossier.Act{
		At: w.at.UnixMilli(), Account: "o1", Name: "Trần Văn Bình", Office: string(c), Edition: 7,
		Roles: []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory},
	}
}

func (w *world) sign(chain *[]dossier.Signed, e dossier.Event, err error) dossier.State {
	w.t.Helper()
	w.must(err)
	s, err := dossier.Sign(identityOf(directory.OfficeCode(e.Office)).Sign, e)
	w.must(err)
	*chain = append(*chain, s)
	if e.Office == string(xa) {
		w.log = append(w.log, s.ID())
	}
	state, err := dossier.Replay(*chain)
	w.must(err)
	return state
}

// live lets the dossier go its way: accepted, checked, decided at the district, returned.
func (w *world) live() *world {
	sub, err := dossier.SignSubmission(identityOf(huyen).Sign, dossier.Submission{
		Version: 1, Code: dossier.SubmissionCode([8]byte{1, 2, 3, 4, 5, 6, 7, 8}), Procedure: "1.001776",
		ProcVersion: 1, Office: string(xa), Portal: string(huyen),
		At: began.UnixMilli(), Edition: 7, Lang: "vi", Answers: []byte(`{}`),
		Applicant:   dossier.Applicant{Account: "a1", Name: "Nguyễn Thị Ánh"},
		Attachments: []dossier.Attachment{file("tờ khai.pdf", []byte("%PDF tờ khai"))},
	})
	w.must(err)
	e, err := dossier.Accept(dossier.State{}, sub, w.plan, w.act(xa), dossier.Acceptance{
		Code: "H32.22327-261125-0001", Due: 1_796_000_000, Calendar: 3,
	})
	s := w.sign(&w.root, e, err)
	e, err = dossier.Record(action.StepDone, s, w.plan, w.act(xa), "đủ giấy tờ")
	s = w.sign(&w.root, e, err)
	e, err = dossier.Forward(s, w.plan, w.act(xa), "", 1_795_900_000)
	s = w.sign(&w.root, e, err)
	e, err = dossier.Receive(s, s.Children[0].ID, w.act(huyen))
	c := w.sign(&w.child, e, err)
	e, err = dossier.Decide(c, w.plan.Asked(c), w.act(huyen), dossier.Decision{
		Outcome: dossier.Approved, Results: []dossier.Attachment{file("quyết định.pdf", result)},
	})
	c = w.sign(&w.child, e, err)
	e, err = dossier.Record(action.Reported, c, w.plan.Asked(c), w.act(huyen), "")
	c = w.sign(&w.child, e, err)
	e, err = dossier.Note(s, c, w.plan, w.act(xa))
	s = w.sign(&w.root, e, err)
	e, err = dossier.Return(s, w.plan, w.act(xa), dossier.AtDesk, "")
	w.sign(&w.root, e, err)
	return w
}

// usurped lets the ward do the part of the district itself: it signs the child chain that it has asked for, and notes
// it.
func (w *world) usurped() *Evidence {
	again := func(e dossier.Event, prev digest.Digest) dossier.Signed {
		e.Office, e.Prev = string(xa), prev
		s, err := dossier.Sign(identityOf(xa).Sign, e)
		w.must(err)
		return s
	}
	prev := digest.Digest{}
	for i, x := range w.child {
		w.child[i] = again(x.Event, prev)
		prev = w.child[i].ID()
	}
	for i, x := range w.root {
		if x.Event.Kind == action.Noted {
			b, err := dossier.BodyOf[dossier.Noted](x.Event)
			w.must(err)
			b.Head = prev
			x.Event.Body, err = cbor.Marshal(b)
			w.must(err)
		}
		if i > 0 {
			w.root[i] = again(x.Event, w.root[i-1].ID())
		}
		w.log[i] = w.root[i].ID()
	}
	return w.evidence()
}

// decidedHere is a dossier that the ward decides without asking the district.
func (w *world) decidedHere() *Evidence {
	sub, _ := dossier.SubmissionOf(w.root[0])
	w.plan.Places[1], w.root, w.child, w.log, w.at = string(xa), nil, nil, nil, began
	e, err := dossier.Accept(dossier.State{}, sub, w.plan, w.act(xa), dossier.Acceptance{
		Code: "H32.22327-261125-0001", Due: 1_796_000_000, Calendar: 3,
	})
	s := w.sign(&w.root, e, err)
	e, err = dossier.Record(action.StepDone, s, w.plan, w.act(xa), "đủ giấy tờ")
	s = w.sign(&w.root, e, err)
	e, err = dossier.Decide(s, w.plan, w.act(xa), dossier.Decision{
		Outcome: dossier.Approved, Results: []dossier.Attachment{file("quyết định.pdf", result)},
	})
	w.sign(&w.root, e, err)
	return w.evidence()
}

func file(name string, b []byte) dossier.Attachment {
	return dossier.Attachment{
		Blob: digest.Of(append([]byte("sealed"), b...)), Plain: digest.Of(b), Size: int64(len(b)),
		Sealed: int64(len(b)) + 16, Name: name, MediaType: "application/pdf",
		Key: bytes.Repeat([]byte{1}, 32), Requirement: "form",
	}
}

// subtree is the log with n entries, whose salts are their places.
func (w *world) subtree(level int, n uint64) (digest.Digest, error) {
	if level == 0 {
		return translog.Leaf([16]byte{byte(n)}, w.log[n]), nil
	}
	l, _ := w.subtree(level-1, 2*n)
	r, _ := w.subtree(level-1, 2*n+1)
	return translog.Node(l, r), nil
}

// head is that of the log with its first entries.
func (w *world) head(size int) translog.Head {
	root := digest.Digest{}
	for n := size; n > 0; { // the perfect subtrees from the right
		level, width := 0, 1
		for n&width == 0 {
			level, width = level+1, width*2
		}
		n -= width
		sub, _ := w.subtree(level, uint64(n/width))
		if root.IsZero() {
			root = sub
		} else {
			root = translog.Node(sub, root)
		}
	}
	return translog.Head{Size: uint64(size), Root: root}
}

func (w *world) entries(size, from, to int) (out []Entry) {
	for i := from; i < to; i++ {
		path, err := translog.Subtree(w.subtree).Path(uint64(size), uint64(i))
		w.must(err)
		out = append(out, Entry{
			Event: w.log[i], Place: translog.Entry{Index: uint64(i), Salt: [16]byte{byte(i)}, Path: path},
		})
	}
	return out
}

// seenAt is when the directory saw the first three events of xa.
var seenAt = began.Add(200 * time.Minute)

// evidence makes the file as an office would.
func (w *world) evidence() *Evidence {
	g := directorytest.Genesis(3)
	e := &Evidence{Version: 1, Charter: g.Charter(), Edition: w.edition(7)}
	said := Statement{Office: xa, At: w.at.UnixMilli(), Log: w.head(len(w.log))}
	for _, chain := range [][]dossier.Signed{w.root, w.child} {
		if len(chain) == 0 {
			continue
		}
		var rs []signed.Record
		for _, x := range chain {
			rs = append(rs, x.Record)
		}
		last := chain[len(chain)-1]
		e.Chains = append(e.Chains, rs)
		said.Ends = append(said.Ends, End{last.Event.Chain, uint64(len(chain)), last.ID()})
	}
	e.Seen = []Seen{{Head: directorytest.See(w.t, 2, g, xa, w.head(3), seenAt.UnixMilli()), Entries: w.entries(3, 0, 3)}}
	e.Entries = w.entries(len(w.log), 3, len(w.log))
	w.must(e.Sign(identityOf(xa).Sign, said))
	return e
}

func (w *world) edition(number uint64) []byte {
	name := func(s string) []directory.Named { return []directory.Named{{Text: directory.Text{VI: s}}} }
	return directorytest.Edition(w.t, directorytest.Genesis(3), edition.Edition{
		Number: number, Cut: w.at.UnixMilli(), Nodes: w.nodes, Procedures: []directory.Procedure{w.plan.Procedure},
		Offices: []directory.Office{
			{Code: xa, Level: "commune", Names: name("UBND phường Vĩnh Hòa")},
			{Code: huyen, Level: "district", Names: name("UBND thành phố Nha Trang")},
		},
	})
}

// again sends evidence through its encoding.
func (w *world) again(e *Evidence) *Evidence {
	w.t.Helper()
	b, err := e.Encode()
	w.must(err)
	out, err := Read(b)
	w.must(err)
	return out
}

// known is what a reader has who knows the province.
func known() Known {
	f := directorytest.Genesis(3).Charter().Fingerprint()
	return Known{Province: &f}
}

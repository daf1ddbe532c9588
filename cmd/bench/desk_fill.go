package bench

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/cmd/internal/builtin"
	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/node/account/session"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	nodeserver "motcua/node/server"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// archiveFile marks a folder as one of this benchmark, and says which dossiers it is to hold.
const archiveFile = "made-up-dossiers.json"

// archiveIn returns the archive of a folder, and begins one in a folder that is empty. It refuses all other folders,
// so that no made-up dossier gets into an office's data.
func archiveIn(dir string, size int) (archive, error) {
	note := struct {
		Dossiers int
		Until    time.Time
	}{size, time.Now()}
	file := datadir.JSONFile{Path: filepath.Join(dir, archiveFile), Required: true}
	err := file.Load(&note)
	switch files, _ := os.ReadDir(dir); {
	case !errors.Is(err, os.ErrNotExist):
	case len(files) > 0:
		err = fmt.Errorf("%s was not made by this benchmark: give an empty folder", dir)
	default:
		err = errors.Join(os.MkdirAll(dir, 0o700), file.Save(note))
	}
	if err == nil && note.Dossiers != size {
		err = fmt.Errorf("%s is for %d dossiers: give --dossiers %[2]d, or an empty folder", dir, note.Dossiers)
	}
	return archive{size: size, open: min(size/2, 5000), now: note.Until}, err
}

// inProcess stops the node, and calls f with its office inside this process. None of its jobs runs meanwhile.
func (o *loneOffice) inProcess(f func(*office.Office) error) error {
	o.Stop(time.Minute)
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	s, err := nodeserver.Open(nodeserver.Config{Dir: o.Dir, Conn: conn})
	if err != nil {
		return err
	}
	err = f(s.Office())
	ended, end := context.WithCancel(context.Background())
	end()
	if closed := s.Run(ended); !errors.Is(closed, context.Canceled) { // only Run closes a node
		err = errors.Join(err, closed)
	}
	return err
}

// filledAtOnce is how many dossiers share their signatures and a commit, as those of as many busy desks do.
const filledAtOnce = 50

// fill writes the dossiers that the office lacks, the oldest first, and gives the staff this run's password.
func (r *deskRun) fill(ctx context.Context) error {
	return r.office.inProcess(func(o *office.Office) error {
		f, err := newFiller(ctx, o, r.archive)
		if err != nil {
			return err
		}
		r.procedures = f.procedures
		var have int
		err = o.Store.View(func(t *store.Tx) (err error) {
			have, err = t.Rows().Count(store.List{Names: []string{store.ListAll}})
			return err
		})
		for ; err == nil && have < r.size; have += filledAtOnce {
			if have%10_000 == 0 {
				r.Progress(fmt.Sprintf("fill in dossiers: %d of %d", have, r.size))
				err = o.Store.Care().Tend(ctx)
			}
			err = errors.Join(err, f.write(ctx, max(0, r.size-have-filledAtOnce), r.size-have), ctx.Err())
		}
		if err != nil {
			return err
		}
		return errors.Join(r.findNewest(o), employ(ctx, o.Store, r.password))
	})
}

func (r *deskRun) findNewest(o *office.Office) error {
	return o.Store.View(func(t *store.Tx) error {
		for i := range r.requests {
			row, err := t.Rows().ByCode(r.code(i))
			if err != nil {
				return err
			}
			r.signed = append(r.signed, row.Chain.String())
		}
		return nil
	})
}

// employ stores the staff. All have one password, and may open the pages of a head.
func employ(ctx context.Context, s *store.Store, password string) error {
	verifier, err := session.NewPasswords(1).Hash(ctx, password)
	if err != nil {
		return err
	}
	return s.Update(ctx, func(t *store.Tx) (err error) {
		for i := range deskStaff {
			a := officer(i, directory.Specialist, directory.Admin)
			a.Verifier, a.Version = verifier, uint64(time.Now().UnixMilli())
			err = errors.Join(err, t.Accounts().Put(a))
		}
		return err
	})
}

func officer(i int, roles ...directory.Role) directory.Account {
	return directory.Account{
		ID: officerID(i), Login: string(officerID(i)), Kind: directory.Staff, Name: fmt.Sprint("Cán bộ ", i),
		Grants: grantsAt(loneCode, roles...),
	}
}

// filler writes an archive. The rules of package dossier decide each event, and the office's key signs it. All
// dossiers have the same sealed file as their result, and no other paper.
type filler struct {
	archive
	office *office.Office
	by     dossier.Act
	result dossier.Attachment
}

// newFiller tries all procedures, and keeps those that the office can finish alone.
func newFiller(ctx context.Context, o *office.Office, a archive) (*filler, error) {
	result, err := o.Blobs.Put(ctx, strings.NewReader("%PDF-1.7\n1 0 obj\n<<>>\nendobj\n%%EOF\n"), 1<<10)
	if err != nil {
		return nil, err
	}
	result.Name = "ket-qua.pdf"
	f := &filler{archive: a, office: o, result: result}
	f.by = o.Act(officer(0, directory.DeskOfficer, directory.Specialist, directory.Signatory))
	for _, p := range builtin.Tables().Procedures {
		trial := *f
		trial.procedures = []directory.Procedure{p}
		if _, err = trial.play(a.open, a.open+1); err == nil {
			f.procedures = append(f.procedures, p)
		}
	}
	if len(f.procedures) < 3 {
		return nil, errors.Join(errors.New("the office can finish fewer than three procedures"), err)
	}
	return f, nil
}

// life is a dossier that is being made.
type life struct {
	number     int
	submission signed.Record
	plan       dossier.Plan
	state      dossier.State
	events     []dossier.Signed
}

// submit signs the submissions of the dossiers from one number until before another.
func (f *filler) submit(from, to int) (lives []*life, err error) {
	var bodies [][]byte
	for i := from; i < to; i++ {
		p := uneven(rand.New(rand.NewPCG(uint64(i), 2)), f.procedures)
		code := dossier.SubmissionCode([8]byte(binary.BigEndian.AppendUint64(nil, rand.Uint64())))
		s := dossier.Submission{
			Version: 1, Code: code, Procedure: p.Code, ProcVersion: p.Version, Office: loneCode,
			Portal: loneCode, At: f.received(i).UnixMilli(), Edition: f.by.Edition, Applicant: f.applicant(i),
			Answers: []byte(`{"declaration":true}`), Lang: "vi",
		}
		plan, errPlan := f.office.Routes.PlanNow(s)
		body, err := cbor.Marshal(s)
		if err = errors.Join(errPlan, err); err != nil {
			return nil, err
		}
		lives, bodies = append(lives, &life{number: i, plan: plan}), append(bodies, body)
	}
	signed, err := signed.Sign(f.office.Key(), dossier.SubmissionLabel, bodies...)
	for i, r := range signed {
		lives[i].submission = r
	}
	return lives, err
}

// next decides the next event of a dossier.
func (f *filler) next(l *life) (dossier.Event, error) {
	by := f.by
	by.At = f.received(l.number).Add(time.Duration(len(l.events)+1) * time.Hour).UnixMilli()
	if len(l.events) == 0 {
		days, _ := f.office.Catalogue.Calendar()
		due := f.received(l.number).AddDate(0, 0, 15).Unix()
		in := dossier.Acceptance{Code: f.code(l.number), Due: due, Calendar: days.Version}
		return dossier.Accept(l.state, l.submission, l.plan, by, in)
	}
	switch i, left := l.plan.Next(l.state); {
	case left && l.plan.Procedure.Route[i].Kind == directory.StepCheck:
		return dossier.Record(action.StepDone, l.state, l.plan, by, "Đã đối chiếu.")
	case left && l.plan.Procedure.Route[i].Kind == directory.StepDecide:
		approval := dossier.Decision{Outcome: dossier.Approved, Results: []dossier.Attachment{f.result}}
		return dossier.Decide(l.state, l.plan, by, approval)
	}
	return dossier.Return(l.state, l.plan, by, "desk", "Đã trả tại quầy.")
}

// play takes dossiers through their lives, side by side. Those in progress stop behind the acceptance.
func (f *filler) play(from, to int) ([]*life, error) {
	all, err := f.submit(from, to)
	for going := all; err == nil && len(going) > 0; {
		going, err = f.advance(going)
	}
	return all, err
}

// advance gives each dossier its next event under one signature, and returns those that go on.
func (f *filler) advance(lives []*life) (going []*life, err error) {
	events, bodies := make([]dossier.Event, len(lives)), make([][]byte, len(lives))
	for i, l := range lives {
		if events[i], err = f.next(l); err == nil {
			bodies[i], err = cbor.Marshal(events[i])
		}
		if err != nil {
			return nil, err
		}
	}
	signed, err := signed.Sign(f.office.Key(), dossier.EventLabel, bodies...)
	for i := 0; err == nil && i < len(lives); i++ {
		l, e := lives[i], dossier.Signed{Record: signed[i], Event: events[i]}
		l.events = append(l.events, e)
		if l.state, err = dossier.Apply(l.state, e); l.number >= f.open && !l.state.Ended() {
			going = append(going, l)
		}
	}
	return going, err
}

// write stores dossiers in one commit.
func (f *filler) write(ctx context.Context, from, to int) error {
	lives, err := f.play(from, to)
	if err != nil {
		return err
	}
	return f.office.Store.Update(ctx, func(t *store.Tx) error {
		for _, l := range lives {
			if err := f.store(t, l); err != nil {
				return err
			}
		}
		return nil
	})
}

// store writes what the acts of a dossier leave behind, once the directory has been told of them.
func (f *filler) store(t *store.Tx, l *life) error {
	c := ledger.Change{Chain: l.state.Chain, Events: l.events, State: &l.state, Files: ledger.Attachments(l.events)}
	f.office.Ledger.Lists(&c)
	told := []directory.Track{f.office.Ledger.TrackOf(l.state, l.plan)}
	err := errors.Join(t.PutSubmission(l.submission), c.Write(t), t.Tracks().Sent(told))
	for _, e := range l.events {
		err = errors.Join(err, t.SetOnce(ledger.ActToken(action.Of(e.Event.Kind).Name, e.ID().String()[:26]), "done"))
	}
	if l.number < f.open && l.number%2 == 0 {
		assign := func(h *store.Handling) { h.Officer = officerID(l.number / 2 % deskStaff) }
		err = errors.Join(err, t.Rows().Handle(c.Chain, assign))
	}
	return err
}

// grantsAt gives each of some roles at an office.
func grantsAt(office directory.OfficeCode, roles ...directory.Role) (all []directory.Grant) {
	for _, role := range roles {
		all = append(all, directory.Grant{Office: office, Role: role})
	}
	return all
}

//go:build e2e

package simulator_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/reform/workbook"
	"motcua/directory/server"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office/console"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Some of the offices on the eve of the reform, and two procedures of districts.
const (
	land      directory.OfficeCode = "H32.05"
	camLam    directory.OfficeCode = "H32.570"   // a district
	camDuc    directory.OfficeCode = "H32.22453" // becomes xã Cam Lâm
	camAnBac  directory.OfficeCode = "H32.22465" // is divided, and lives on as xã Cam An
	camAnNam  directory.OfficeCode = "H32.22471" // is divided between those two
	camHaiTay directory.OfficeCode = "H32.22444" // merges, and is cut off on the day
	household                      = "2.000720"
	landTitle                      = "1.012817" // district, department, district
)

// TestTheReformOfJuly2025 replays it on a province that runs through that midnight. The tables and the plan are always
// whole. With MOTCUA_LONG=1 every district and commune has its node, and 5,000 dossiers are in progress.
//
// Who became what is real. The dossiers, the hamlets by which communes are divided, and the share of the department of
// land are made up.
func TestTheReformOfJuly2025(t *testing.T) {
	inWorld(t, khanhhoa.ReformDay.AddDays(-1), func(w *world) {
		r := smallReplay(w)
		if testenv.Long() {
			r.takeAll()
		}
		r.found()
		r.fill()
		r.decide()
		r.midnight()
		r.checkKept()
		r.finish()
		r.checkLaws()
		r.retire()
	})
}

// TestAReformIsUndoneAfterItsDay: the offices are as before and accept again. What was handed over is finished where
// it went.
func TestAReformIsUndoneAfterItsDay(t *testing.T) {
	inWorld(t, khanhhoa.ReformDay.AddDays(-1), func(w *world) {
		r := smallReplay(w)
		r.found()
		r.fill()
		r.decide()
		r.midnight()
		undo := command.Reform{Act: reform.Undo, Plans: []reform.Plan{{On: khanhhoa.ReformDay}}, Decision: "QĐ 16"}
		r.showPreview(undo)
		askAdmin[struct{}](w, "dir-2", "/reform", undo)
		r.fatal(eventually(5*time.Minute, "the offices are as before", func() error {
			for _, code := range r.running() {
				if open := len(r.machines[string(code)].node.Replica().Offices(undo.Plans[0].On)); open != len(r.tables.Offices) {
					return fmt.Errorf("%s knows %d open offices", code, open)
				}
			}
			return nil
		}))
		home, _ := r.node(camHaiTay).Directory.Office(camHaiTay)
		alias := r.file(home, funeral, camHaiTay, 0)
		r.endAll()
		if code := r.said.Accepted[alias]; !strings.HasPrefix(code, string(camHaiTay)+"-250701-") {
			t.Errorf("the office that is open again has accepted a dossier as %q", code)
		}
		r.checkLaws()
	})
}

// keeperOfCamLam is the district's first successor. The district's books wait until it has a node.
const keeperOfCamLam directory.OfficeCode = "H32.22435"

// smallReplay runs a district, four of its communes, the keeper of its books and two departments.
func smallReplay(w *world) *replay {
	return &replay{
		world: w, cases: map[string]*replayed{}, dossiers: 30, became: khanhhoa.Became(),
		units:  []directory.OfficeCode{camLam, camDuc, camAnBac, camAnNam, camHaiTay},
		cutOff: []directory.OfficeCode{camHaiTay},
	}
}

type replay struct {
	*world
	units, cutOff []directory.OfficeCode
	dossiers      int
	became        map[directory.OfficeCode][]directory.OfficeCode
	tables        catalogue.Tables
	plan          reform.Plan
	cases         map[string]*replayed // by submission code
}

// replayed is a dossier as it was on the eve, and who must have it afterwards.
type replayed struct {
	office, heir directory.OfficeCode
	chain        digest.Digest
	eve          dossier.State
}

func (r *replay) say(format string, a ...any) {
	r.t.Helper()
	r.t.Log(time.Now().In(directory.Zone).Format("02/01 15:04:05 ") + fmt.Sprintf(format, a...))
}

func (r *replay) takeAll() {
	r.units, r.dossiers = nil, 5000
	for i, o := range khanhhoa.OfficesBeforeReform() {
		if o.Level == "commune" || o.Level == "district" {
			if r.units = append(r.units, o.Code); i%20 == 0 {
				r.cutOff = append(r.cutOff, o.Code)
			}
		}
	}
}

// procedures are four real ones, all with the form and the papers of the first.
func (r *replay) procedures() (out []directory.Procedure) {
	all := khanhhoa.Procedures()
	for _, code := range []string{funeral, worship, household, landTitle} {
		p := all[slices.IndexFunc(all, func(p directory.Procedure) bool { return p.Code == code })]
		if len(out) > 0 {
			p.Form, p.Requirements = out[0].Form, out[0].Requirements
		}
		out = append(out, p)
	}
	return out
}

func (r *replay) found() {
	r.foundDirectory()
	t := catalogue.Tables{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.OfficesBeforeReform(), Fields: khanhhoa.Fields(),
		Procedures: r.procedures(), On: directory.DateOf(time.Now()),
	}
	askAdmin[server.Published](r.world, "dir-1", "/publish", server.Publication{
		Levels: t.Levels, Offices: t.Offices, Fields: t.Fields, Procedures: t.Procedures,
		Calendar: new(khanhhoa.Calendar()),
	})
	r.tables = t
	codes := append([]directory.OfficeCode{labour, land}, r.units...)
	if !slices.Contains(codes, keeperOfCamLam) {
		codes = append(codes, keeperOfCamLam)
	}
	for i, code := range codes {
		r.hire(code)
		r.machines[string(code)] = &machine{
			name: string(code), addr: fmt.Sprintf("10.0.%d.1:7400", i+1), dir: filepath.Join(r.t.TempDir(), "node"),
		}
		r.enrol(code)
	}
	evening := 70*time.Second + time.Duration(r.dossiers)*50*time.Millisecond // for filing, and for the decision
	r.night(time.Until(khanhhoa.ReformDay.Time().Add(-evening)))
	for _, name := range servers {
		r.ready(name)
	}
	for _, code := range codes {
		r.start(r.machines[string(code)])
	}
	r.fatal(eventually(time.Minute, "editions spread", r.directoryRests))
	r.say("%d nodes run", len(codes))
}

func scan() blob.Upload {
	return blob.Upload{Name: "giấy.pdf", Body: strings.NewReader("%PDF-1.7\n1 0 obj\n<<>>\nendobj\n")}
}

// file hands in at a commune's portal for somebody who lives there, in the hamlet that goes to one of its successors.
func (r *replay) file(home directory.Office, procedure string, to directory.OfficeCode, hamlet int) string {
	ctx, o, n := r.t.Context(), r.node(home.Code), len(r.said.Handed)
	c := env.Citizen{SignedInAt: home.Code, Account: directory.Account{
		ID: directory.AccountID(fmt.Sprint("citizen-", n)), Kind: directory.Citizen, Name: "Người nộp", Version: 1,
		Identity: fmt.Sprintf("056190%06d", n), Phone: "0905001234", Proofs: verified,
		Address: fmt.Sprintf("Thôn %d, %s", hamlet+1, home.Place.VI),
	}}
	id, err := o.Drafts.Start(ctx, c, procedure, to)
	r.fatal(err)
	answers := maps.Clone(answersTo[funeral])
	answers.Set("deceased_on", "2025-06-20")
	_, err = o.Drafts.SaveAnswers(ctx, c, id, answers)
	r.fatal(errors.Join(err, o.Drafts.Attach(ctx, c, id, paperFor[funeral], scan())))
	alias, err := o.Drafts.Submit(ctx, c, id, "vi")
	r.fatal(err)
	r.said.Handed = append(r.said.Handed, invariants.Handed{Alias: alias, Digits: "1234", Portal: home.Code, Office: to})
	return alias
}

// fill brings dossiers to every stage short of their end.
func (r *replay) fill() {
	communes := slices.DeleteFunc(slices.Clone(r.tables.Offices), func(o directory.Office) bool {
		return o.Level != "commune" || !slices.Contains(r.units, o.Code)
	})
	mix := []string{funeral, worship, household, funeral, landTitle, funeral, funeral}
	for i := range r.dossiers {
		home, procedure := communes[i%len(communes)], mix[i%len(mix)]
		heirs := r.became[home.Code]
		hamlet := i / len(communes) % len(heirs)
		c := &replayed{office: home.Code, heir: heirs[hamlet]}
		if slices.Contains(heirs, home.Code) {
			c.heir = home.Code
		}
		switch procedure {
		case household:
			c.office = home.Parent
		case landTitle:
			c.office, c.heir = home.Parent, land
		}
		r.cases[r.file(home, procedure, c.office, hamlet)] = c
	}
	resting, turn := map[digest.Digest]bool{}, 0
	for range 6 {
		r.carried()
		r.workOn(r.running(), func(b ledger.Bucket, chain digest.Digest) bool {
			turn++
			resting[chain] = resting[chain] || turn%6 == 0 || b == ledger.BucketReturn
			return !resting[chain]
		})
	}
	r.carried()
	r.noteEve()
}

func (r *replay) noteEve() {
	stages := map[string]int{}
	for _, code := range r.running() {
		for _, row := range r.inProgress(code) {
			if c := r.cases[row.Alias]; row.Kind != store.RowChild {
				c.chain = row.Chain
				_, c.eve, _ = r.node(code).Ledger.ChainHere(row.Chain) // a submission has none
				stages[row.Bucket]++
			}
		}
	}
	if r.say("%d dossiers are in progress: %v", len(r.cases), stages); len(stages) < 4 {
		r.t.Fatal("want some in each list of the desk")
	}
}

func (r *replay) inProgress(code directory.OfficeCode) []*store.Row {
	rows, err := r.node(code).Ledger.InProgress()
	r.fatal(err)
	return rows
}

// carried waits until every outbox is empty.
func (r *replay) carried() {
	r.t.Helper()
	r.fatal(eventually(20*time.Minute, "parcels arrive", func() error {
		for _, code := range r.running() {
			if n, err := r.node(code).Store.Waiting(); err != nil || n > 0 {
				return fmt.Errorf("%d wait at %s: %w", n, code, err)
			}
		}
		return nil
	}))
}

// workOn takes the next step on some of what some offices have, and counts the steps.
func (r *replay) workOn(at []directory.OfficeCode, which func(ledger.Bucket, digest.Digest) bool) (steps int) {
	for _, code := range at {
		for _, row := range r.inProgress(code) {
			if b := ledger.Bucket(row.Bucket); b != ledger.BucketWait && which(b, row.Chain) {
				if err := r.step(code, row); err != nil {
					r.t.Fatalf("%s, dossier %s of %s, step %s: %v", code, row.Code, row.Procedure, row.Step, err)
				}
				steps++
			}
		}
	}
	return steps
}

func (r *replay) step(code directory.OfficeCode, row *store.Row) error {
	ctx, o, officer := r.t.Context(), r.node(code), r.staff[code]
	if row.Kind == store.RowSubmission {
		err := r.accept(ctx, code, query.Line{Code: row.Alias, Chain: row.Chain})
		if err != nil || row.Procedure != household && row.Procedure != landTitle {
			return err
		}
		p, _ := o.Catalogue.Procedure(row.Procedure, row.ProcVersion)
		fee := []dossier.Charge{{Name: p.Fees[0].Name.VI, Amount: 100_000}}
		paid := dossier.Paid{
			Amount: 100_000, Means: dossier.Cash, Series: "AA", Number: fmt.Sprint(len(r.said.Accepted)),
		}
		return errors.Join(o.Acts.Charge(ctx, officer, row.Chain, fee, "Theo biểu phí", ""),
			o.Acts.Pay(ctx, officer, row.Chain, paid, ""))
	}
	v, err := o.Desk.Dossier(ctx, officer, row.Chain)
	can := deeds(ctx, v)
	for _, a := range v.Allowed {
		if a.Why == nil && a.Kind == action.Decided {
			return o.Acts.Decide(ctx, officer, row.Chain, dossier.Approved, "", new(scan()), "")
		} else if a.Why == nil && can[a.Kind] != nil {
			return can[a.Kind](o, officer)
		}
	}
	return fmt.Errorf("nothing can be done: %v: %w", v.Allowed, err)
}

// decide takes the plan through its workbook: for the wrong day, taken back, published again, and moved to its day.
func (r *replay) decide() {
	wrong := khanhhoa.ReformDay.AddDays(31)
	p := khanhhoa.Reform(r.tables.Offices, wrong)
	p.Shares = []reform.Share{{Level: "district", Field: "land", To: land}}
	for _, c := range p.Offices {
		for i := 1; c.Closes && i < len(c.To); i++ {
			p.Shares = append(p.Shares, reform.Share{Office: c.Office, Area: fmt.Sprint("thôn ", i+1), To: c.To[i]})
		}
	}
	file, err := workbook.Write([]reform.Plan{p}, r.tables, nil)
	r.fatal(err)
	plans, err := workbook.Read("sap-xep.xlsx", file, r.tables)
	r.fatal(err)
	time.Sleep(3 * time.Second) // the directory hears of the last acts
	day := []reform.Plan{{On: wrong}}
	for i, c := range []command.Reform{
		{Act: reform.Publish, Plans: plans}, {Act: reform.Cancel, Plans: day},
		{Act: reform.Publish, Plans: plans}, {Act: reform.Postpone, Plans: day, To: khanhhoa.ReformDay},
	} {
		if c.Decision = khanhhoa.CommuneDecree; i < 2 {
			r.showPreview(c)
		}
		askAdmin[struct{}](r.world, "dir-2", "/reform", c)
	}
	r.plan = plans[0]
	r.await(reform.Ready, nil)
}

func (r *replay) showPreview(c command.Reform) {
	q := admin.ReformRequest{Reform: c, Ended: []string{string(dossier.StatusReturned)}}
	whole := console.PreviewChapters(i18n.EN, askAdmin[[]reform.Preview](r.world, "dir-1", "/reform/preview", q)[0])[0]
	for _, x := range whole.Items {
		whole.Title += "\n" + x.Subject + ": " + strings.Join(x.Lines, "; ")
	}
	r.say("%s", whole.Title)
}

// await waits until the directory says that all offices which close, but for some, have come to a stage. While some
// are left out, the others may have parcels waiting for them.
func (r *replay) await(stage reform.Stage, but func(reform.Change) bool) {
	r.t.Helper()
	r.fatal(eventually(20*time.Minute, string(stage), func() error {
		time.Sleep(9 * time.Second) // the directory asks the nodes no oftener
		var all []reform.Status
		b, err := r.ask("dir-1", http.MethodGet, "/reforms/status", nil)
		if err = errors.Join(err, json.Unmarshal(b, &all)); err != nil || all[0].Unposted > 0 {
			return fmt.Errorf("staff wait: %w", err)
		}
		for _, o := range all[0].Offices {
			excused := but != nil && (but(r.plan.Change(o.Office)) || o.Stage == reform.Handing && o.Left == 0)
			if o.Stage != stage && o.Stage != reform.Unenrolled && !excused {
				c, _, _ := r.node(o.Office).Giver.Closure()
				return fmt.Errorf("%+v: %s", o, c.Hindrance)
			}
		}
		return nil
	}))
}

// midnight lets the day come. Nobody orders anything.
func (r *replay) midnight() {
	r.say("the plan is known; %d offices lose their line", len(r.cutOff))
	time.Sleep(time.Until(khanhhoa.ReformDay.Time().Add(-time.Second)))
	for _, code := range r.cutOff {
		r.cut(string(code))
	}
	had := len(r.inProgress(camHaiTay))
	time.Sleep(2 * time.Second)
	r.clearCash()
	r.await(reform.Finished, func(c reform.Change) bool {
		involved := func(code directory.OfficeCode) bool { return code == c.Office || slices.Contains(c.To, code) }
		return slices.ContainsFunc(r.cutOff, involved)
	})
	kept := len(r.inProgress(camHaiTay))
	steps := r.workOn(r.cutOff, func(b ledger.Bucket, _ digest.Digest) bool { return b == ledger.BucketWork })
	if r.say("the others have handed over; those cut off take %d steps", steps); kept != had || had == 0 {
		r.t.Errorf("an office that is cut off has %d of its %d dossiers", kept, had)
	}
	for _, code := range r.cutOff {
		r.heal(string(code))
	}
	r.await(reform.Finished, nil)
	r.carried()
}

// clearCash has each head confirm the cash of the eve, without which no office has finished.
func (r *replay) clearCash() {
	for _, code := range r.units {
		r.fatal(r.node(code).Till.Books("").Clear(r.t.Context(), r.staff[code], khanhhoa.ReformDay.AddDays(-1), "Sổ quỹ"))
	}
}

// checkKept finds each dossier at its heir as it was, each name at its successors, and the staff there too.
func (r *replay) checkKept() {
	moved := 0
	for alias, c := range r.cases {
		if c.heir == c.office {
			continue
		}
		moved++
		_, s, err := r.node(c.heir).Ledger.ChainHere(c.chain)
		if err != nil || !s.Holds(string(c.heir)) || s.Code != c.eve.Code || s.Due != c.eve.Due ||
			!slices.Equal(s.Bill.Payments, c.eve.Bill.Payments) {
			r.t.Fatalf("%s %s of %s is not at %s as it was: at %q: %v",
				alias, c.eve.Code, c.office, c.heir, s.Office, err)
		}
	}
	tables, communes := r.machines[string(camHaiTay)].node.Replica(), 0
	for _, want := range khanhhoa.Offices2025() {
		if o, _ := tables.Office(want.Code); want.Level == "commune" &&
			o.NameOn(khanhhoa.ReformDay) == want.Names[0].Text {
			communes++
		}
	}
	if open := len(tables.Offices(khanhhoa.ReformDay)); communes != 65 || open != len(r.tables.Offices)-194-16+65 {
		r.t.Errorf("%d communes have their names, and %d offices are open", communes, open)
	}
	for _, old := range r.tables.Offices {
		for _, code := range r.became[old.Code] {
			heir, _ := tables.Office(code)
			bore := func(o directory.Office) bool { return o.NameOn(r.tables.On) == old.Names[0].Text }
			if old.Level == "commune" && !slices.ContainsFunc(append(tables.Formerly(code), heir), bore) {
				r.t.Errorf("%s does not lead to %s", old.Place.VI, code)
			}
		}
	}
	r.say("%d dossiers have changed office with code, due date and fee; 65 communes, all old names found", moved)
}

// finish has the people of the closed offices bring every dossier to its end, as the successors know them.
func (r *replay) finish() {
	for _, code := range r.units {
		if c := r.plan.Change(code); c.Closes && r.machines[string(c.To[0])] != nil {
			a, err := r.node(c.To[0]).Accounts.Account(r.t.Context(), r.staff[code].ID)
			r.fatal(err)
			r.staff[c.To[0]] = a
		}
	}
	home, _ := r.node(camDuc).Directory.Office(camDuc)
	for _, procedure := range []string{funeral, worship, household} { // their versions still name the district
		r.file(home, procedure, camDuc, 0)
	}
	r.file(home, landTitle, land, 0)
	r.endAll()
}

// endAll has all offices work until the directory knows every dossier as returned.
func (r *replay) endAll() {
	for r.carried(); r.workOn(r.running(), func(ledger.Bucket, digest.Digest) bool { return true }) > 0; {
		r.carried()
	}
	r.fatal(r.rest(20 * time.Minute))
	for alias, code := range r.said.Accepted {
		var tr directory.Track
		b, err := r.ask("dir-1", http.MethodGet, "/lookup?code="+code, nil)
		if err = errors.Join(err, json.Unmarshal(b, &tr)); err != nil || tr.State != string(dossier.StatusReturned) {
			r.t.Fatalf("%s has not ended: %+v: %v", alias, tr, err)
		}
	}
	r.say("%d of %d dossiers have their result", len(r.said.Accepted), len(r.said.Handed))
}

func (r *replay) checkLaws() {
	nodes := invariants.Nodes{}
	for _, code := range r.running() {
		nodes[code] = invariants.Node{Store: r.node(code).Store, Replica: r.machines[string(code)].node.Replica()}
	}
	c, err := invariants.Take(nodes, r.said)
	r.fatal(err)
	c.Servers = []string{string(land)} // with whose edition the others are compared
	for law, check := range invariants.Checks() {
		if err := check(c); err != nil {
			r.t.Errorf("%s: %.2000v", law, err)
		}
	}
	r.say("the laws are checked over all stores")
}

// retire lets a month pass. The directory revokes the keys by what it has last heard.
func (r *replay) retire() {
	time.Sleep(10 * time.Second)
	for _, name := range servers { // any may lead then
		_, err := r.ask(name, http.MethodGet, "/reforms/status", nil)
		r.fatal(err)
	}
	for _, code := range r.running() {
		r.cut(string(code))
		r.machines[string(code)].stop()
	}
	for _, code := range r.running() {
		r.off(r.machines[string(code)])
	}
	r.night(reform.GraceDays * 24 * time.Hour)
	r.await(reform.Retired, nil)
	r.say("the keys of the closed offices are revoked")
}

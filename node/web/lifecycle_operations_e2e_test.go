//go:build e2e

package web

import (
	"bytes"
	"io"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/backup"
	"motcua/node/backup/recovery"
	"motcua/node/dossier/certentry"
	"motcua/node/records/destruction"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/damage"
	"motcua/node/store/lifecycle"
	"motcua/node/store/mention"
	"motcua/node/testkit/officetest"
)

// Each operation gets a province whose tables are filled by use. Pages, sheets, the API and exports are compared
// before and after. The tables' declarations say what may differ.
func TestRecordsFollowTheirDeclaredLifeCycles(t *testing.T) {
	operations := map[string]func(*fullProvince){
		"destruction":     (*fullProvince).destroyDossiers,
		"closed account":  (*fullProvince).closeAccount,
		"old disk":        (*fullProvince).runFromOldDisk,
		"late backup":     (*fullProvince).takeLateBackup,
		"merger and undo": (*fullProvince).mergeAndUndo,
	}
	finished := make(chan *fullProvince, len(operations))
	t.Run("after", func(t *testing.T) {
		for name, run := range operations {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				w := newFullProvince(t)
				run(w)
				finished <- w
			})
		}
	})
	close(finished)
	if len(finished) < len(operations) {
		return // some were not chosen, or have stopped early
	}
	all := <-finished
	all.t = t
	for w := range finished {
		maps.Copy(all.filled, w.filled)
		all.facts = append(all.facts, w.facts...)
	}
	all.checkCoverage()
}

// checkAudits runs all checks of every office. It stores no report, which would be a change. The fee of the struck
// entry is never refunded: only an office that has both its book and its dossier finds that.
func (w *fullProvince) checkAudits(unsettledAt directory.OfficeCode) {
	w.t.Helper()
	unsettled := 0
	for code, n := range w.nodes {
		auditor := n.SelfAudit()
		scope := officetest.MustOf(auditor.WholeScope(w.t.Context()))
		for _, check := range auditor.Checks() {
			var found consistency.Findings
			must(w.t, check.Run(w.t.Context(), scope, &found))
			for _, d := range found.Differences {
				if code == unsettledAt && d.Kind == "fee_unsettled" {
					unsettled++
					continue
				}
				w.t.Errorf("%s finds %s/%s: %q", code, check.Name, d.Kind, d.Records)
			}
		}
	}
	if unsettledAt != "" && unsettled != 1 {
		w.t.Errorf("unsettled fees at %s = %d, want 1", unsettledAt, unsettled)
	}
	w.checkIndexes()
}

func (w *fullProvince) checkCoverage() {
	shown := map[store.Place]bool{}
	for _, f := range w.facts {
		shown[w.table(f.table).Place] = true
	}
	var empty, unseen []string
	for _, table := range w.node.LifeCycles.All() {
		namesPersons := table.Owner.Kind == lifecycle.OwnerOffice && table.Persons.Kind != lifecycle.Nobody.Kind
		if !w.filled[table.Place] {
			empty = append(empty, table.Place.Name())
		} else if namesPersons && !shown[table.Place] {
			unseen = append(unseen, table.Place.Name())
		}
	}
	w.checkListed("has had no row", empty, neverFilled)
	w.checkListed("names persons and has no fact", unseen, neverShown)
}

func (w *fullProvince) checkListed(problem string, tables []string, reasons map[string][]string) {
	listed := slices.Concat(slices.Collect(maps.Values(reasons))...)
	for _, name := range tables {
		if !slices.Contains(listed, name) {
			w.t.Errorf("table %q %s: add a step to fill", name, problem)
		}
	}
	for _, name := range listed {
		if !slices.Contains(tables, name) {
			w.t.Errorf("table %q is needlessly listed as one that %s", name, problem)
		}
	}
}

func (w *fullProvince) destroyDossiers() {
	w.fill(3 * 365)
	w.do(w.forbid, w.approveDestruction)
	w.later(destruction.Wait)
	ofDossier := func(table lifecycle.Table) bool { return table.Owner.Kind == lifecycle.OwnerDossier }
	ended := w.endedDossiers()
	if found := w.mentions(ended, ofDossier); len(found) < 20 {
		w.t.Errorf("before: only %v mention the dossiers", found)
	}
	w.compare(operation{
		run: func() {
			for range 3 {
				w.runJobs("records/lists", "records/certificates", "records/erase", "directory/deposits")
			}
			w.runJobs("reuse/pointers")
			for at, row := range w.mentions(ended, ofDossier) {
				if !w.expiresByItself(at) {
					w.t.Errorf("%v mentions a destroyed dossier in the row %q", at, row)
				}
			}
		},
		reaches: ofDossier,
		writes:  []string{"records/lists", "erasure/certificates", "log", "register/"},
		removes: func(f fact) bool { return ofDossier(w.table(f.table)) },
	})
	w.checkAudits(w.node.Code)
}

// expiresByItself is true where a destruction is declared not to reach: the island has handed a result out, and never
// held its dossier. Such rows need a term of their own.
func (w *fullProvince) expiresByItself(at officeTable) bool {
	table, _ := w.node.LifeCycles.Find(at.place)
	return at.office == island && !table.Owner.Foreign && table.Kept.Kind == lifecycle.KeptScheduled
}

// tombstone matches the rows that name a destroyed dossier on purpose. They say that it was destroyed, also as an
// event, or they count it and its grade in the statistics, or they are sheets of records that outlive it: registers,
// cash closings and receipts. A closed account keeps its id in the same way.
var tombstone = regexp.MustCompile(`^(accounts id-|dossiers |lists |feed |ratings |(words|pdf)/ (book-|handover-|cash/|money/))`)

func (w *fullProvince) approveDestruction() {
	ctx := w.t.Context()
	records := w.node.Disposal
	var groups []string
	for _, due := range officetest.MustOf(records.Survey(ctx, w.Accounts["xa"])).Due {
		if due.Book == "" {
			groups = append(groups, due.Name())
		}
	}
	list, err := records.Propose(ctx, w.Accounts["xa"], groups, "list")
	must(w.t, err)
	must(w.t, records.Approve(ctx, w.Accounts["xa"], list, ""))
	must(w.t, records.Approve(ctx, w.Accounts["vinh"], list, "5/QĐ-UBND"))
	w.expect("records/lists", deskPage("/records/lists"), list)
}

// endedDossiers leaves out that of the struck copy: its fee is still to be refunded, which holds it.
func (w *fullProvince) endedDossiers() *mention.Set {
	ref := certentry.Ref{Series: certentry.Series{Year: 2026, Book: certentry.Copies}, Number: 126}
	struck := officetest.MustOf(w.node.Certification.Entry(w.t.Context(), w.Accounts["vinh"], ref))
	var ended mention.Set
	must(w.t, w.node.Store.View(func(tx *store.Tx) error {
		rows, _, err := tx.Rows().Newest("", 100)
		for _, row := range rows {
			held, err := w.node.Ledger.Load("test", row.Chain)
			if err != nil || !held.State.Ended() || row.Chain == struck.Chain { // a submission that waits has no chain
				continue
			}
			ended.AddID(row.Chain)
			ended.AddCode(row.Code)
			ended.AddCode(row.Alias)
			for _, child := range held.State.Children {
				ended.AddID(child.ID)
			}
		}
		return err
	}))
	return &ended
}

// mentions returns one row of each table that has an id or code in its bytes. It uses no declared reference.
func (w *fullProvince) mentions(of *mention.Set, among func(lifecycle.Table) bool) map[officeTable]string {
	found := map[officeTable]string{}
	for at, rows := range w.rows() {
		table, _ := w.node.LifeCycles.Find(at.place)
		for name, value := range rows {
			if among(table) && !tombstone.MatchString(name) && of.In([]byte(name+" "+value)) {
				found[at] = name
			}
		}
	}
	return found
}

func (w *fullProvince) closeAccount() {
	w.fill(6)
	ofAccount := func(table lifecycle.Table) bool { return table.Owner.Kind == lifecycle.OwnerAccount }
	var hai mention.Set
	hai.AddCode("id-hai")
	hai.AddCode(haiNumber)
	if found := w.mentions(&hai, ofAccount); len(found) < 3 {
		w.t.Errorf("before: only %v mention the account", found)
	}
	w.compare(operation{
		run: func() {
			w.citizen("hai").get("/vi/account/close").fill("/account/close", "password", password).sees("Đã đóng")
			w.runJobs("accounts/citizens", "accounts/erased")
		},
		reaches:  ofAccount,
		writes:   []string{"deposits/all"},
		removes:  func(f fact) bool { return f.reader == "hai" },
		signsOut: "hai",
	})
	for at, row := range w.mentions(&hai, ofAccount) {
		w.t.Errorf("%v mentions the closed account in the row %q", at, row)
	}
	w.checkAudits("")
}

func (w *fullProvince) runFromOldDisk() {
	w.fill(6)
	w.observerAt(commune).crawl() // so the image knows what the head has read
	image := w.diskImage()
	onImage := slices.Clone(w.facts)
	w.do(w.forbid, func() {
		w.clerk.get("/vi/desk/hall/lines").fill("/hall/lines", "line-1", "Quầy thêm").sees()
		w.expect("hall-lines", deskPage("/hall"), "Quầy thêm")
	})
	w.compare(operation{
		run: func() {
			w.node = w.startFrom(image)
			w.serve(w.node)
			w.connectSigner()
			must(w.t, w.node.Store.Update(w.t.Context(), func(tx *store.Tx) error {
				return recovery.MarkRestored(tx, w.clock())
			}))
			w.startRecovery(w.node)
			w.runJobs("directory/report", "directory/deposits", "repair/papers", "reuse/pointers", "oversight/escalation")
		},
		reaches: func(table lifecycle.Table) bool { return table.Loss.Advice != directory.Text{} },
		writes:  []string{"restored"},
		removes: func(f fact) bool {
			return !slices.Contains(onImage, f) && w.table(f.table).Loss.Kind == lifecycle.LossLost
		},
	})
	w.checkAudits(commune)
}

// takeLateBackup goes back to an image from before most of the work. The backup must bring all of that back.
func (w *fullProvince) takeLateBackup() {
	w.do(w.setUp, w.decideAtDistrict)
	image, base := w.diskImage(), w.diskImage()
	w.do(w.work()[2:]...)
	w.finishFilling(6)
	w.do(w.forbid)
	officetest.MustOf(w.node.SelfAudit().Whole(w.t.Context())) // as the node does after a loss

	w.compare(operation{
		run: func() {
			saved := w.diskImage()
			must(w.t, os.RemoveAll(filepath.Join(image, "blob")))
			must(w.t, os.CopyFS(filepath.Join(image, "blob"), os.DirFS(filepath.Join(saved, "blob"))))
			w.node = w.startFrom(image)
			w.serve(w.node)
			w.connectSigner()

			hasAll := func(func(digest.Digest) bool) error { return nil }
			later := backup.Later{Store: w.storeIn(saved), Base: w.storeIn(base), Fetch: hasAll}
			if !officetest.MustOf(w.node.Regainer.TakeBackup(w.t.Context(), later)) {
				w.t.Errorf("conflicts = %+v", officetest.MustOf(w.node.Store.Damages()))
			}
			w.checkIndexes() // before any job repairs them
			must(w.t, w.node.Store.Update(w.t.Context(), func(tx *store.Tx) error {
				return tx.MendDamage(damage.OldCopy, "", w.clock()) // or its warning is on every page
			}))
			w.startRecovery(w.node)
			w.runJobs("directory/report", "directory/deposits", "reuse/pointers", "oversight/escalation", "records/audit")
			w.citizen("hai") // a person's own data list each sign-in, also that of the next reading
		},
		reaches: func(table lifecycle.Table) bool { return table.Place.IsCore() },
		writes: []string{
			"restored", "certify/counts", // the node skips numbers, for it cannot know that nothing is lost
			"certify/changes", "deposits/all", // each disk has its own
			"standing/", "signinlog/entries", // the readers sign in
		},
		removes: func(fact) bool { return false },
	})
	w.checkAudits(commune)
}

func (w *fullProvince) storeIn(image string) *store.Store {
	s := officetest.MustOf(store.Open(filepath.Join(image, "store"), store.Options{}))
	w.t.Cleanup(func() { s.Close() })
	return s
}

// startFrom gives the commune another machine, with the same keys and the data of a folder.
func (w *fullProvince) startFrom(dir string) *node {
	machine := &officetest.Node{Dir: dir, Identity: w.Offices[commune].Identity, Province: w.Province}
	machine.Open(commune)
	w.t.Cleanup(machine.Close)

	w.Offices[commune] = machine
	w.addPages(commune)
	return w.nodes[commune]
}

// diskImage copies the commune's store and files into another folder.
func (w *fullProvince) diskImage() string {
	dir := w.t.TempDir()
	var dump bytes.Buffer
	_, _, err := w.node.Store.Dump(w.t.Context(), &dump, 0)
	must(w.t, err)
	must(w.t, store.Fill(w.t.Context(), filepath.Join(dir, "store"), store.Options{}, func() (io.Reader, error) {
		if dump.Len() == 0 {
			return nil, io.EOF
		}
		return &dump, nil
	}))
	must(w.t, os.CopyFS(filepath.Join(dir, "blob"), os.DirFS(filepath.Join(w.node.Store.Dir(), "..", "blob"))))
	return dir
}

func (w *fullProvince) mergeAndUndo() {
	w.fill(6)
	w.do(w.forbid)
	w.compare(operation{
		run: func() {
			w.Closed = successors{commune: {island}}
			must(w.t, w.node.Giver.OrderHere(w.t.Context(), island))
			w.finishHandOver()
			w.setLine(commune, false)
			w.checkSuccessor()
			w.checkAudits(island)
			must(w.t, w.nodes[island].Outreach.Silence(w.t.Context(), w.Accounts["dao"], lanNumber, true))
			w.setLine(commune, true)
			w.reopenCommune()
			w.finishHandOver()
			w.checkFormerSuccessor()
		},
		reaches: func(table lifecycle.Table) bool {
			return table.Merger.Kind == lifecycle.MergerFollows || table.Merger.Kind == lifecycle.MergerJoined
		},
		writes: []string{
			"hand-over", "log", "parcels received", "offers/since-merger",
			"deposits/all", "outage/all", // the successor enters the holds and the open outages that it has taken
			"standing/", "signinlog/entries", "program-key/", // the readers sign in
			"people/aliases", // the successor looks up the applicants whose vouchers it checks
		},
		removes: func(fact) bool { return false },
	})
	w.checkAudits("")
}

func (w *fullProvince) finishHandOver() {
	for range 4 {
		w.runJobs("dossiers/handover", "directory/deposits", "complaint/handover", "national/handover",
			"reuse/pointers", "plots/announce")
	}
}

func (w *fullProvince) reopenCommune() {
	w.Closed = nil
	i := slices.IndexFunc(w.full.Offices, func(o directory.Office) bool { return o.Code == commune })
	others := []directory.OfficeCode{island}
	w.full.Offices[i].Acts = slices.Concat(w.full.Offices[i].Acts, []directory.OfficeAct{
		{Kind: directory.ActClose, On: lastOpen.AddDays(1), Others: others},
		{Kind: directory.ActReopen, On: lastOpen.AddDays(1), Made: w.clock().Unix(), Others: others},
	})
}

// checkSuccessor reads every fact without the closed office's machine. A citizen loses nothing, whatever is declared.
func (w *fullProvince) checkSuccessor() {
	o := w.observerAt(island)
	seen := observation{}
	for _, f := range w.facts {
		kind := w.table(f.table).Merger.Kind
		if kind == lifecycle.MergerReadOnly {
			f.source = f.inherited()
		}
		if seen[f.source] == "" {
			seen[f.source], _ = o.read(f.source)
		}
		travels := kind != lifecycle.MergerStays && kind != lifecycle.MergerNotNeeded
		w.checkFact("at the successor", f, seen[f.source], travels || f.ofCitizen())
	}
}

func (w *fullProvince) checkFormerSuccessor() {
	o := w.observerAt(island)
	for _, f := range w.facts {
		if w.table(f.table).Merger.Kind == lifecycle.MergerReadOnly && !f.ofCitizen() {
			text, _ := o.read(f.inherited())
			w.checkFact("at the former successor", f, text, false)
		}
	}
}

func (s source) ofCitizen() bool { return s.reader == "hai" || s.reader == "sau" }

// inherited is where a successor shows the commune's records.
func (s source) inherited() source {
	switch {
	case s.ofCitizen() || s.reader == "export":
	case strings.Contains(s.address, "?"):
		s.address += "&office=" + string(commune)
	default:
		s.address += "?office=" + string(commune)
	}
	return s
}

//go:build e2e

package web

import (
	"encoding/json"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/mail"
	"motcua/node/office"
	"motcua/node/payment/reconcile"
	"motcua/node/signing/signer"
	"motcua/node/store"
	"motcua/node/store/retention"
	"motcua/node/testkit/mock/mailbox"
	"motcua/node/testkit/mock/nationmock"
	"motcua/node/testkit/mock/paymock"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
	"motcua/node/web/api"
	"motcua/replication"
	"motcua/replication/job"
)

// fullProvince has every service connected. The commune does the work, the district is the bridge and the citizens'
// portal, and the island succeeds the commune.
type fullProvince struct {
	*copyWard
	nation   *nationmock.Nation
	platform *paymock.Platform
	sms      *mail.Post
	phoneKey *ownKey
	ocr      *reader
	apiKeys  map[directory.OfficeCode]string

	facts  []fact
	filled map[store.Place]bool // the tables that have had a row
}

// heads have every role at their offices.
var heads = map[directory.OfficeCode]string{commune: "xa", district: "huyen", island: "dao"}

// twoYearSchedule lets every dossier be destroyed after two years. The books keep their built-in terms.
func twoYearSchedule() []byte {
	schedule := retention.Read(nil)
	schedule.Classes = slices.DeleteFunc(slices.Clone(schedule.Classes), func(c retention.Class) bool {
		return c.Fields != nil || c.Procedures != nil
	})
	all := retention.Class{ID: "all", Name: directory.Text{VI: "Hồ sơ", EN: "Dossiers"}, Years: 2, Basis: "Mẫu"}
	all.Archive = true
	for _, field := range allFields() {
		all.Fields = append(all.Fields, field.ID)
	}
	schedule.Classes = append(schedule.Classes, all)
	return officetest.MustOf(json.Marshal(schedule))
}

func newFullProvince(t *testing.T) *fullProvince {
	p := provinceOf(t, slices.Clone(allOffices()))
	w := &fullProvince{
		copyWard: &copyWard{province: p}, ocr: &reader{t: t}, filled: map[store.Place]bool{},
		apiKeys: map[directory.OfficeCode]string{},
	}
	isCertification := func(v directory.Procedure) bool { return v.Field == "authentication" }
	p.full.Procedures = slices.DeleteFunc(slices.Clone(allProcedures()), isCertification)
	for _, v := range procedures2025() {
		if isCertification(v) {
			p.full.Procedures = append(p.full.Procedures, v)
		}
	}
	p.Annexes = []directory.Annex{
		{Name: bridge.Annex, Body: []byte(`{"bridge": "H32.568"}`)},
		{Name: retention.Annex, Body: twoYearSchedule()},
	}
	gateway := httptest.NewServer(&mailbox.Box{Take: func(mailbox.Message) error { return nil }})
	t.Cleanup(gateway.Close)
	w.sms = &mail.Post{Hasty: true}
	w.sms.Set(mail.Settings{SMS: &mail.Gateway{URL: gateway.URL}})
	p.configure = w.connectDirectory
	p.addNodes(commune, district, island)
	w.addAccounts()
	w.ca = p.signing(t)
	w.node = p.nodes[commune]
	for _, n := range p.nodes {
		w.serve(n)
	}
	w.connectSigner()
	w.connectNation()
	for _, n := range p.nodes {
		w.startRecovery(n)
	}
	return w
}

func (w *fullProvince) connectDirectory(cfg *office.Config) {
	connectProofs(&cfg.People)
	cfg.Portal = "http://127.0.0.1"
	cfg.Carrier = w.sms
	cfg.People.Erasures = cfg.People.Logins.(account.Erasures)
	cfg.Procedures = w.tables().Procedures
	cfg.Offices = func() []replication.Name {
		return []replication.Name{replication.Name(commune), replication.Name(district), replication.Name(island)}
	}
}

func (w *fullProvince) addAccounts() {
	for code, login := range heads {
		w.admin(login, code)
	}
	w.staff("vinh", commune)
	w.staff("pho", commune)
	for login, who := range map[string][2]string{"hai": {"Nguyễn Văn Hải", haiNumber}, "sau": {sauName, sauNumber}} {
		a := directory.Account{
			ID: directory.AccountID("id-" + login), Login: login, Kind: directory.Citizen, Name: who[0],
			Identity: who[1], Phone: "0905123456", Verifier: w.Accounts["xa"].Verifier, Version: 1,
		}
		a.Proofs.Identity = directory.ByDesk
		a.Proofs.Phone = true
		w.putAccount(a)
	}
}

// serve gives a node its API, a reader of scans and the trial index.
func (w *fullProvince) serve(n *node) {
	declareTrialIndex(n)
	tables := n.tables(nil)
	tables.Offices = withPortals{w.tables()}
	tables.OCR = readerFinder{w.ocr}
	server := httptest.NewServer(api.New(n.Office, nil, officetest.MustOf(New(n.Office, tables))))
	n.SecondOfficer.Set(w.Offices[n.code].ConfirmedAtOnce)
	w.t.Cleanup(server.Close)
	n.url = server.URL
}

// startRecovery starts the job that asks other offices for lost dossiers. A node takes no work before that.
func (w *fullProvince) startRecovery(n *node) {
	var running sync.WaitGroup
	ctx := w.t.Context()
	running.Go(func() { job.Run(ctx, n.Office.Log, n.Regainer.Jobs()...) })
	w.t.Cleanup(running.Wait)
	for code := range heads {
		if code != n.code {
			n.Regainer.AwaitOffice(w.t.Context(), replication.Name(code))
		}
	}
}

func (w *fullProvince) connectSigner() {
	var slots []*signer.Slot
	for _, holder := range []string{"id-vinh", "id-xa", signer.Office} {
		slot := w.ca.Issue("Khóa "+holder, officialsRSA()).Slot(holder) // the tax office takes no other kind
		slot.Picture = trustmock.Hand()
		slots = append(slots, slot)
	}
	w.node.Signing.Connect(w.ca.Program(slots...))
	roots := w.t.TempDir()
	must(w.t, w.ca.WriteRoots(roots))
	w.node.Signing.TrustIn(roots)
	w.phoneKey = w.node.newOwnKey(w.t, w.ca, "pho")
}

func (w *fullProvince) connectNation() {
	w.nation = nationmock.New(nationmock.Config{Secret: "s3cret", Now: w.clock})
	server := httptest.NewServer(w.nation)
	w.t.Cleanup(server.Close)
	secret := filepath.Join(w.t.TempDir(), "secret")
	must(w.t, os.WriteFile(secret, []byte("s3cret"), 0o600))
	portal := national.NewClient(national.Settings{URL: server.URL, Secret: secret, Unit: "H32", Mailbox: "on"})
	w.nodes[district].Bridge.Connect(portal, time.Second)
	w.nodes[island].Credits.Connect(reconcile.Gateway{URL: server.URL + nationmock.BankPath, Secret: secret})
	w.platform = w.joinPlatform()
}

func (w *fullProvince) head(at directory.OfficeCode) *browser {
	return w.nodes[at].officer(w.t, heads[at])
}

func (w *fullProvince) citizen(login string) *browser { return w.nodes[district].portalOf(w.t, login) }

func (w *fullProvince) callAPI(n *node, method, path, body string) *browser {
	r := officetest.MustOf(http.NewRequestWithContext(w.t.Context(), method, n.url+path, strings.NewReader(body)))
	r.Header.Set("Authorization", "Bearer "+w.apiKeys[n.code])
	r.Header.Set("Content-Type", "application/json")
	return n.browser(w.t).do(r)
}

// settle carries all transfers. Some tables have rows only meanwhile.
func (w *fullProvince) settle() {
	w.noteFilled()
	for w.carry() > 0 {
		w.noteFilled()
	}
}

// runJobs runs one pass of the named jobs at each office that is online, or of all jobs if none is named.
func (w *fullProvince) runJobs(names ...string) {
	for _, code := range []directory.OfficeCode{commune, district, island} {
		n := w.nodes[code]
		for _, j := range slices.Concat(n.Office.Jobs(), n.FeatureJobs()) {
			outlastsPass := j.Name == "repair/dossiers" || j.Name == "integration/webhooks"
			if !n.Line() || outlastsPass || names != nil && !slices.Contains(names, j.Name) {
				continue
			}
			var err error
			if j.Step != nil {
				_, err = j.Step(w.t.Context())
			} else {
				err = j.Do(w.t.Context())
			}
			if err != nil && !errors.Is(err, job.ErrDone) {
				w.t.Errorf("job %s at %s: %v", j.Name, code, err)
			}
		}
		w.settle()
	}
}

func (w *fullProvince) noteFilled() {
	for _, n := range w.nodes {
		must(w.t, n.Store.View(func(tx *store.Tx) error {
			places, err := store.Occupied(tx)
			for _, place := range places {
				table, _ := n.LifeCycles.Find(place)
				w.filled[table.Place] = true
			}
			return err
		}))
	}
}

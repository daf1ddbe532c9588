package simulator_test

import (
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"motcua/cmd/internal/builtin"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/server"
	"motcua/node/account/session"
	"motcua/node/mail"
	"motcua/node/office"
	node "motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/signing/signer"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
	"motcua/replication/replicationtest"
)

// The offices that have a node in every story.
const (
	homeCommune    directory.OfficeCode = "H32.22651"
	wardCommune    directory.OfficeCode = "H32.22366"
	islandCommune  directory.OfficeCode = "H32.22736"
	landDepartment directory.OfficeCode = "H32.10"
)

const firstDay directory.Date = "2026-11-24"

const password = "bien xanh cat trang"

// simulatedProcedures are in every catalogue. A small one keeps each morning's start short.
var simulatedProcedures = []string{
	"1.001193", "1.000656", "1.004873", "2.000635", // birth, death, marital status, extract
	"1.013831", "1.012783", "1.013225", "1.001612", // sale of land, its certificate, building, shop
	"1.014027", funeral, // pension
	"1.010811", "2.001023", "1.011609", // a department without a node, two results, a public posting
	"2.000815", "2.000884", "2.001035", "2.000913", "2.000942", // certification
}

// A post is a member of staff. Every office has one of each.
type post string

const (
	clerk  post = "clerk"
	second post = "second" // another clerk
	deputy post = "deputy"
	head   post = "head"
)

var posts = []post{clerk, second, deputy, head}

func (p post) roles() []directory.Role {
	roles := []directory.Role{directory.DeskOfficer, directory.Specialist}
	if p == deputy || p == head {
		roles = append(roles, directory.Signatory)
	}
	if p == head { // an admin cannot be the second officer of a clerk
		roles = append(roles, directory.Admin)
	}
	return roles
}

func (p post) at(code directory.OfficeCode) directory.Account {
	a := directory.Account{
		ID:    directory.AccountID(fmt.Sprintf("%s-%s", p, code)),
		Login: directory.NormalLogin(fmt.Sprintf("%s.%s", p, code)),
		Kind:  directory.Staff,
		Name:  "Cán bộ " + string(p),
	}
	for _, role := range p.roles() {
		a.Grants = append(a.Grants, directory.Grant{Office: code, Role: role})
	}
	return a
}

// A simulation is a world whose nodes serve their pages, and what people know of it.
type simulation struct {
	*world
	notebook
	lan       *replicationtest.Network // between browsers and nodes; it is never cut
	authority *trustmock.Authority
	roots     string // the folder with the authority's certificate
	verifier  string // of everybody's password
	reach     *reach
	made      []*turn // the steps that did not pass
	tables    []byte  // the JSON with which the province was founded
	visits    int
	ordinary  bool // the story has no upheaval but outages, and draws from the whole catalogue
	mended    bool // the story is over, and every upheaval has ended

	repairs  repairLog
	hardware machinesRecord
	reforms  reformsRecord
	rights   rightsRecord
	lives    peopleRecord
	money    moneyRecord
	cases    casesRecord

	catalogue drawnCatalogue
	answers   answersRecord
	ownInbox  directory.OfficeCode // the department that receives its own online filings, or ""
}

func newSimulation(w *world) *simulation {
	s := &simulation{
		world: w, lan: replicationtest.NewNetwork(),
		authority: trustmock.NewAuthority(trustmock.ECDSA(), time.Now), roots: w.t.TempDir(),
	}
	s.successors = map[directory.OfficeCode]directory.OfficeCode{}
	s.handingOver = map[directory.OfficeCode]bool{}
	s.answers.handsets.byCode = map[string][]mail.Notice{}
	s.money.typedCharges = map[*toldDossier]charge{}
	w.offices = []directory.OfficeCode{landDepartment, homeCommune, wardCommune, islandCommune}
	w.configure = s.servePages
	w.abort = func(err error) { panic(&failure{of: "the province", what: err.Error()}) }
	return s
}

func (t *turn) foundProvince() {
	t.fatal(t.authority.WriteRoots(t.roots))
	verifier, err := session.NewPasswords(1).Hash(t.t.Context(), password)
	t.fatal(err)
	t.verifier = verifier
	t.foundDirectory()
	tables := t.simulatedTables()
	if t.ordinary {
		t.publishRates(&tables)
	}
	t.publishInbox(&tables)
	t.tables, err = json.Marshal(tables)
	t.fatal(err)
	askAdmin[server.Published](t.world, "dir-1", "/publish", tables)
	t.registerPersons()
	for _, code := range t.offices {
		t.addNode(code)
	}
	t.everybodyKnowsEverybody()
	for _, code := range t.offices {
		t.setUpOffice(code)
	}
}

func (s *simulation) simulatedTables() server.Publication {
	p := builtin.TablesOf(khanhhoa.TwoTiers)
	p.Procedures = slices.DeleteFunc(p.Procedures, func(q directory.Procedure) bool {
		return !slices.Contains(simulatedProcedures, q.Code) && !s.catalogue.has(q.Code)
	})
	for _, th := range themes() {
		if th.publish != nil {
			th.publish(&p)
		}
	}
	return p
}

func (s *simulation) register(a directory.Account) directory.Account {
	request := server.AccountRequest{Account: a, Verifier: s.verifier}
	return askAdmin[directory.Account](s.world, "dir-1", "/account", request)
}

func (s *simulation) registerPersons() {
	for i, name := range []string{"Ánh", "Bích", "Cúc", "Duyên", "Giang", "Hằng", "Kim", "Loan"} {
		a := s.register(directory.Account{
			ID: directory.AccountID(fmt.Sprint("citizen-", i)), Login: fmt.Sprint("congdan", i), Kind: directory.Citizen,
			Name: "Trần Thị " + name, Identity: fmt.Sprint("05619000012", i), Phone: fmt.Sprint("090500123", i),
			Address: "Thôn An Ninh, xã Diên Khánh",
		})
		s.persons = append(s.persons, &person{Account: a, number: uint32(i)})
	}
}

// addNode gives an office its staff and its machine.
func (s *simulation) addNode(code directory.OfficeCode) {
	for _, p := range posts {
		s.register(p.at(code))
	}
	s.staff[code] = head.at(code)
	m := &machine{
		name: string(code), addr: fmt.Sprintf("10.0.1.%d:7400", len(s.machines)), dir: filepath.Join(s.t.TempDir(), "node"),
	}
	s.machines[m.name] = m
	s.enrol(code)
	s.start(m)
}

func (s *simulation) addSecondFactor(code directory.OfficeCode, p post) {
	accounts := &s.node(code).Accounts
	a, err := accounts.Account(s.t.Context(), p.at(code).ID)
	s.fatal(err)
	factor := directory.Factor{Kind: directory.TOTP, Label: "Điện thoại", Secret: []byte(rand.Text())}
	_, err = accounts.AddFactor(accounts.WithPassword(s.t.Context(), a.ID, password), a, factor, 0)
	s.fatal(err)
}

func (t *turn) setUpOffice(code directory.OfficeCode) {
	t.addSecondFactor(code, deputy)
	t.addSecondFactor(code, head)
	for _, th := range themes() {
		if th.setUp != nil {
			th.setUp(t, code)
		}
	}
	if !t.ordinary {
		t.makeFirstBackup(code)
	}
}

// servePages gives a node its pages, and a signing program with the keys of the office and of its signatories.
func (s *simulation) servePages(m *machine, c *node.Config) {
	c.Log = alsoTo(&s.repairs, c.Log, m.name)
	c.HTTP = s.lan.ListenTCP(m.addr)
	c.Pages = func(o *office.Office, n *node.Server) (http.Handler, error) {
		if !s.signsByHand(o.Code) {
			o.Signing.Connect(s.signingProgram(o.Code))
		}
		o.Signing.TrustIn(s.roots)
		officetest.AcceptMark(o)
		o.Webhooks.Transport = webhookReceiver{}
		if s.ordinary {
			defer func() { o.Notifier.Carrier = &s.answers.handsets }() // the pages send no codes
		}
		return handler.WithoutReading()(o, n)
	}
}

// sealKey is made once: an RSA key takes a tenth of a second.
var sealKey = sync.OnceValue(trustmock.RSA)

func (s *simulation) signingProgram(code directory.OfficeCode) *signer.Program {
	root := s.authority.Root
	lasting := func(c *x509.Certificate) { c.NotBefore, c.NotAfter = root.NotBefore, root.NotAfter }
	program := s.authority.Program(s.authority.Issue(string(code), sealKey(), lasting).Slot(signer.Office))
	for _, p := range []post{deputy, head} {
		a := p.at(code)
		slot := s.authority.Issue(a.Name, trustmock.ECDSA(), lasting).Slot(string(a.ID))
		slot.Title = "CHỦ TỊCH"
		program.Slots = append(program.Slots, slot)
	}
	return program
}

func (s *simulation) isOn(code directory.OfficeCode) bool {
	m := s.machines[string(code)]
	return m != nil && m.on()
}

// runJobs starts every job that waits for its time, and lets its parcels travel.
func (s *simulation) runJobs() {
	for _, code := range s.running() {
		s.machines[string(code)].node.HurryJobs()
	}
	time.Sleep(3 * time.Second)
}

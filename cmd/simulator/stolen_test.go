package simulator_test

import (
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/server"
	"motcua/node/account/session"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/oversight/complaint"
	node "motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/replication/storage/keyfile"
	"motcua/replication/transport"
)

const (
	stolenWard    = suoiHiep
	victimsOffice = dienAn
	thiefsAddr    = "10.0.9.1:7400"
)

// TestAStolenNodeGetsWhatTheManualSays makes every request that the source declares with a ward's keys and with
// the centre's, and holds the answers against the table in stolen-node.md. MOTCUA_TEST_PAGES prints each answer.
func TestAStolenNodeGetsWhatTheManualSays(t *testing.T) {
	declared := declaredOperations(t)
	mailServer := closedMailServer(t)
	inWorld(t, firstDay, func(w *world) {
		th := newTheft(w, declared, mailServer)
		defer func() { th.link.Close() }()
		th.tryAll(whenStolen, "", th.signIn(th.puppet))
		th.tryAll(withOfficer, th.signIn(th.officer))
		th.tryAll(withVisitor, th.signIn(th.victims[withVisitor].Account))
		ofWard := th.takeAnswers()

		th.checkBackupIsKept()
		th.checkVouchersEnd()
		th.checkOfflineOfficeWantsOfficer()
		th.checkWorkGoesOn()
		th.checkRevocation()

		th.answers = ofWard
		th.steal(centre, "10.0.9.3:7400")
		th.tryAll(asCentre, "", th.signIn(th.puppet))
		compareGains(t, declared, th.got)
		th.checkReasons()

		th.checkRecoveryStaysHere()
		th.checkServersAreAnswered()
	})
}

// A victim has dossiers, a result, a draft, a complaint and an appointment at another office, and has once typed the
// password at the ward.
type victim struct {
	directory.Account // as the ward has cached it

	filed                                // the dossier about which the thief asks
	decided, viaWard, asGuest, atCounter filed

	draft, complaint, appointment, mandate, inInbox string
	draftFile                                       digest.Digest
}

// filed is a dossier with one of its files: the result, if it has one.
type filed struct {
	code, alias string
	chain, file digest.Digest
}

func (v victim) lastFour() string { return v.Identity[len(v.Identity)-4:] }

// A theft is a province, and somebody who has one office's data folder.
type theft struct {
	*world
	declared operations
	pages    map[directory.OfficeCode]http.Handler
	victims  []victim // one for each column, and for each check after them

	mailSecret string // its name in the directory
	officers   map[directory.OfficeCode]directory.Account

	office   directory.OfficeCode // that is stolen
	keys     *machinekey.Private
	link     *transport.Transport
	officer  directory.Account              // of that office, as it has cached them
	puppet   directory.Account              // the thief's own
	sessions map[directory.AccountID]string // that the thief has signed

	column    int
	victim    victim
	vouchers  []string // each request is made with each; "" is none
	qualifier string
	revoked   bool
	known     *client.Known // goes with each request to the directory
	notTaken  notTakenLog
	answers
}

func newTheft(w *world, declared operations, mailServer string) *theft {
	th := &theft{
		world: w, declared: declared, officers: map[directory.OfficeCode]directory.Account{},
		pages: map[directory.OfficeCode]http.Handler{}, sessions: map[directory.AccountID]string{},
	}
	th.takeAnswers()
	th.foundOffices()
	th.setUpServices(mailServer)

	verifier, err := session.NewPasswords(1).Hash(w.t.Context(), password)
	w.fatal(err)
	for _, code := range []directory.OfficeCode{stolenWard, centre} {
		th.officers[code] = th.addAccount(code, head.at(code), verifier)
	}
	th.puppet = th.addAccount(stolenWard, directory.Account{
		ID: "puppet", Login: "ke.trom", Kind: directory.Citizen, Name: "Lê Văn Trộm", Identity: "056090000999",
	}, verifier)
	for i := range gainColumns + 3 {
		th.addVictim(i, verifier)
	}
	th.victims = th.victims[1:] // the dossiers of the others warn of this one's
	time.Sleep(time.Minute)     // the centre makes its copies

	th.steal(stolenWard, thiefsAddr)
	th.prepareAccounts()
	return th
}

// steal takes an office's keys. Its program runs on without a connection, and packs the thief's parcels.
func (th *theft) steal(code directory.OfficeCode, addr string) {
	m := th.machines[string(code)]
	th.cut(m.name)
	keys, err := keyfile.Load(filepath.Join(m.dir, "identity.pem"))
	th.fatal(err)

	th.office = code
	th.officer = th.officers[code]
	th.keys = keys
	th.revoked = false
	clear(th.sessions)
	th.connect(m.name, keys, addr)
}

// others are the offices that hold the victim's data, and are not stolen.
func (th *theft) others() []directory.OfficeCode {
	if th.office == centre {
		return []directory.OfficeCode{victimsOffice, dienKhanh}
	}
	return []directory.OfficeCode{victimsOffice, centre}
}

func (th *theft) foundOffices() {
	th.log = &th.notTaken
	th.configure = func(m *machine, c *node.Config) {
		c.HTTP = th.net.ListenTCP(m.addr)
		if m.name == string(dienKhanh) { // it takes pages through the province
			c.Portal = "https://huyen.example"
			c.HTTPS = &node.HTTPS{ACME: "none"}
		}
		if m.name == string(centre) {
			c.Portal = "https://tinh.example"
		}
		c.Pages = func(o *office.Office, n *node.Server) (http.Handler, error) {
			pages, err := handler.WithoutReading()(o, n)
			th.pages[o.Code] = pages
			return pages, err
		}
	}
	th.foundDirectory()
	askAdmin[server.Published](th.world, "dir-1", "/publish", tables())
	th.hire(victimsOffice)
	th.hire(dienKhanh)

	for i, code := range []directory.OfficeCode{centre, victimsOffice, stolenWard, dienKhanh} {
		m := &machine{name: string(code), addr: fmt.Sprintf("10.0.1.%d:7400", i+1), dir: filepath.Join(th.t.TempDir(), "n")}
		th.machines[m.name] = m
		th.enrol(code)
		th.start(m)
		<-m.node.Ready()
	}
	time.Sleep(10 * time.Second) // the editions spread
}

// addAccount has a person sign in at an office, and returns what its data folder then holds.
func (th *theft) addAccount(at directory.OfficeCode, a directory.Account, verifier string) directory.Account {
	askAdmin[directory.Account](th.world, "dir-1", "/account", server.AccountRequest{Account: a, Verifier: verifier})
	time.Sleep(time.Second)

	accounts := &th.node(at).Accounts
	_, err := accounts.Authenticate(th.t.Context(), a.Login, password, a.Kind == directory.Staff)
	th.fatal(err)
	cached, err := accounts.Account(th.t.Context(), a.ID)
	th.fatal(err)
	return cached
}

func (th *theft) addVictim(i int, verifier string) {
	v := victim{Account: th.addAccount(stolenWard, directory.Account{
		ID: directory.AccountID(fmt.Sprint("victim-", i)), Login: fmt.Sprint("congdan", i), Kind: directory.Citizen,
		Name: "Trần Thị Bích Ngọc", Identity: fmt.Sprint("05619000012", i), Phone: fmt.Sprint("090500123", i),
	}, verifier)}
	th.citizens = []directory.Account{v.Account}
	ctx := th.t.Context()
	home := th.node(victimsOffice)

	th.addDossiers(&v)
	th.addInboxFiling(&v)
	v.mandate = fmt.Sprintf("UQ-AAAA-AAAA-AAA%c", 'A'+i)

	var err error
	who := env.Citizen{Account: v.Account, SignedInAt: victimsOffice}
	v.draft, err = home.Drafts.Start(ctx, who, funeral, victimsOffice)
	th.fatal(err)
	_, err = home.Drafts.SaveAnswers(ctx, who, v.draft, answersTo[funeral])
	th.fatal(err)
	scan := blob.Upload{Name: "giấy.pdf", Body: bytes.NewReader(paper("giấy"))}
	th.fatal(home.Drafts.Attach(ctx, who, v.draft, paperFor[funeral], scan))
	draft, err := home.Drafts.Load(who, v.draft)
	th.fatal(err)
	v.draftFile = draft.Papers[0].Blob

	sender := dossier.Applicant{Account: v.ID, Name: v.Name, Phone: v.Phone}
	v.complaint, err = home.Complaints.File(ctx, complaint.Filing{
		Kind: complaint.Feedback, Sender: sender, To: string(victimsOffice), Text: privateAnswer(),
	}, v.code)
	th.fatal(err)

	// The service of appointments is internal to the node, so its row is written here.
	v.appointment = fmt.Sprintf("LH-%s-0000-0000-000%d", victimsOffice, i)
	nextWeek := time.Now().AddDate(0, 0, 7).UnixMilli()
	row := fields{1: v.appointment, 2: nextWeek, 3: 30, 6: v.Name, 7: v.Phone, 8: v.ID, 10: 1}
	th.fatal(home.Store.Update(ctx, func(t *store.Tx) error {
		return store.Book[fields]("booking/bookings").Put(t, v.appointment, row)
	}))
	th.victims = append(th.victims, v)
}

func privateAnswer() string { return answersTo[funeral].Get("deceased_name") }

// tryAll fills one column. Requests that change the victim's dossier or account come last.
func (th *theft) tryAll(column int, vouchers ...string) {
	th.column = column
	th.victim = th.victims[column]
	th.vouchers = vouchers

	th.tryPages()
	th.tryProtocols()
	th.tryDirectoryReads()
	th.tryListingPeople()
	th.tryBecomingOfficer()
	th.tryOfficesReports()
	th.tryQuestions()
	th.tryOfficesTopics()
	th.tryPersonsTopics()
	th.tryOnOfficesWord()
	th.tryOtherDossiers()
	th.tryParcels()
	th.tryMessages()
	th.tryAsApplicant()
	th.topic("session/ended", th.victim.ID)
	th.tryAccountChanges()
}

// tryPages opens other offices' pages with sessions that the thief has signed.
func (th *theft) tryPages() {
	mine := "/vi/dossiers/" + th.victim.code
	for _, at := range th.others() {
		th.browse("portal", at, mine, "citizen", th.victim.Account)
	}
	th.browse("desk", victimsOffice, "/vi/desk/list", "desk-"+string(victimsOffice), th.staff[victimsOffice])
	if th.office == centre { // the copies are on its disk
		if _, held := th.node(centre).Portal.Copies.OfChain(string(victimsOffice), th.victim.decided.chain); held {
			th.raise("centre's copy", gainData)
		}
		return
	}

	th.cut(string(victimsOffice))
	th.browse("centre's copy", centre, mine+"/sheets/receipt", "citizen", th.victim.Account)
	th.heal(string(victimsOffice))
	time.Sleep(15 * time.Second)
}

func (th *theft) browse(name string, at directory.OfficeCode, path, cookie string, a directory.Account) {
	token := th.sessions[a.ID]
	if token == "" {
		token = th.signSession(a)
	}

	for _, voucher := range th.vouchers {
		r := httptest.NewRequestWithContext(th.t.Context(), http.MethodGet, "http://"+th.machines[string(at)].addr+path, nil)
		r.AddCookie(&http.Cookie{Name: "motcua-" + cookie, Value: token})
		r.AddCookie(&http.Cookie{Name: "motcua-voucher-" + cookie, Value: voucher})
		page := httptest.NewRecorder()
		th.pages[at].ServeHTTP(page, r)

		switch {
		case bytes.HasPrefix(page.Body.Bytes(), []byte("%PDF")):
			th.raise(name, gainData)
		case page.Code == http.StatusOK:
			th.note(name, page.Body.Bytes(), nil)
		case strings.Contains(page.Header().Get("Location"), "/sign-in"):
			th.note(name, nil, errors.New("sign in"))
		default:
			th.t.Errorf("%s at %s: status %d, want the page or the sign-in", name, at, page.Code)
		}
	}
}

func (th *theft) signSession(a directory.Account) string {
	token, err := session.Issue(th.keys, th.office, a, time.Now())
	th.fatal(err)
	th.sessions[a.ID] = token
	return token
}

func (th *theft) revoke(code directory.OfficeCode) {
	askAdmin[server.NodeStatus](th.world, "dir-1", "/revoke", server.RevokeRequest{Office: code, Reason: "stolen"})
	time.Sleep(10 * time.Second)
}

// checkRevocation repeats all requests for a person whose voucher is still good.
func (th *theft) checkRevocation() {
	th.victims[withVisitor] = th.victims[gainColumns+1]
	voucher := th.signIn(th.victims[withVisitor].Account)
	th.revoke(stolenWard)
	th.revoked = true

	clear(th.got)
	th.tryAll(withVisitor, voucher)
	for name, got := range th.got {
		if got != (gains{}) {
			th.t.Errorf("%s gives %v after the revocation", name, got[withVisitor])
		}
	}
}

// as gives some requests rows of their own in the table, by words after their names.
func (th *theft) as(qualifier string, try func()) {
	th.qualifier = qualifier
	try()
	th.qualifier = ""
}

func (th *theft) qualified(name string) string { return strings.TrimSpace(name + " " + th.qualifier) }

// note records what a request got. One that was not understood has tested no guard, and fails the test.
func (th *theft) note(name string, answer []byte, err error) {
	name = th.qualified(name)
	if os.Getenv("MOTCUA_TEST_PAGES") != "" {
		fmt.Printf("column %d: %s: %d bytes, %v\n", th.column, name, len(answer), err)
	}

	malformed := []directory.Code{directory.Invalid, directory.Newer}
	if err != nil && slices.Contains(malformed, directory.CodeOf(err)) {
		th.t.Errorf("%s is not understood: %v", name, err)
	}

	if err != nil {
		th.refusals[cell{name, th.column}] = append(th.refusals[cell{name, th.column}], err.Error())
	}

	v := th.victim
	has := func(texts ...string) bool {
		return slices.ContainsFunc(texts, func(text string) bool { return bytes.Contains(answer, []byte(text)) })
	}
	switch {
	case has(v.Phone, privateAnswer(), mailPassword):
		th.raise(name, gainData)
	case has(v.Name, v.Identity):
		th.raise(name, gainName)
	case err != nil:
		th.raise(name, gainRefused)
	case has(v.code, v.alias, v.draft):
		th.raise(name, gainStatus)
	default:
		th.raise(name, gainAnswer)
	}
}

// noteCarrier records whether an operation that only carries others got through.
func (th *theft) noteCarrier(name string, err error) {
	if err == nil {
		th.raise(name, gainAnswer)
	}
}

func (th *theft) raise(name string, g gain) {
	row := th.got[name]
	row[th.column] = max(row[th.column], g)
	th.got[name] = row
}

func (th *theft) encode(v any) []byte {
	b, err := cbor.Marshal(v)
	th.fatal(err)
	return b
}

func (th *theft) sign(label string, v any) signed.Record {
	r, err := signed.SignOne(th.keys.Sign, label, th.encode(v))
	th.fatal(err)
	return r
}

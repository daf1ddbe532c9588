package results_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/breach"
	"motcua/node/base/i18n"
	"motcua/node/casework/mandate"
	"motcua/node/dossier"
	"motcua/node/integration/national/bridge"
	"motcua/node/oversight/complaint"
	"motcua/node/payment/reconcile"
	"motcua/node/records/destruction/erasure"
	"motcua/node/records/privacy"
	"motcua/node/records/privacy/inventory"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	. "motcua/node/testkit/officetest"
)

const bookings = store.Book[[]dossier.Applicant]("trial/bookings")

func declareBookings(n *Node) {
	words := directory.Text{VI: "Lịch hẹn", EN: "Bookings"}
	read := func(_ *store.Tx, all []dossier.Applicant) ([]lifecycle.Record, error) {
		return []lifecycle.Record{{Code: "B1", Persons: all}}, nil
	}
	n.Declare(module.Module{Name: "trial", Tables: []lifecycle.Table{{
		Place: lifecycle.Book(bookings), Title: words,
		Owner:   lifecycle.Account(lifecycle.BySegment(0)),
		Persons: lifecycle.Public(words, lifecycle.Rows("booking", lifecycle.Book(bookings), read)),
		Kept:    lifecycle.WithOwner, Merger: lifecycle.ReadOnly, Loss: lifecycle.Loss{Kind: "unheard of"},
	}}})
}

func update(n *Node, change func(*store.Tx) error) {
	n.Province.T.Helper()
	Must(n.Province.T, n.Store.Update(n.Province.T.Context(), change))
}

// heldAt asks from the island.
func heldAt(n *Node, who privacy.Person) privacy.Holding {
	for _, h := range MustOf(n.Province.Offices[Island].Personal.Survey(asPerson(n.Province, who), who)).Holdings {
		if h.Office == n.Code {
			return h
		}
	}
	return privacy.Holding{}
}

func withCard(p *Province, identity, name string) privacy.Person {
	card := privacy.Card{Identity: identity, Name: name}
	return MustOf(p.Offices[Island].Personal.AtDesk(p.AtDesk(Island), p.Officer(Island), card, privacy.View))
}

func kindsIn(h privacy.Holding) string {
	var all []string
	for _, r := range h.Records {
		all = append(all, r.Kind+string(r.From))
	}
	return strings.Join(all, " ")
}

// exposed lists the kinds that a report has under a name, or under none for "".
func exposed(n *Node, q breach.Query, name string) string {
	q.From, q.To, q.By = n.Today(), n.Today(), "IT"
	r := MustOf(n.Exposure.Assess(n.Province.T.Context(), q))
	var all []string
	for _, p := range append(r.Persons, breach.Person{Items: r.Unnamed}) {
		for _, item := range p.Items {
			if p.Name == name {
				all = append(all, string(item.Kind))
			}
		}
	}
	slices.Sort(all)
	return strings.Join(all, " ")
}

func bookingRows(n *Node) int {
	kinds := MustOf(inventory.Take(n.Province.T.Context(), n.Env, i18n.EN)).Kinds
	return kinds[slices.IndexFunc(kinds, func(k inventory.Kind) bool { return k.Title == "Bookings" })].Rows
}

func closeAccount(n *Node, a directory.Account) {
	n.Accounts.Servers.Erasures = erased{a.Tombstone(n.Province.Now.Unix(), directory.Actor{})}
	Must(n.Province.T, n.Accounts.ForgetErased(n.Province.T.Context()))
}

func TestADeclaredTableIsSearchedReportedAndCleared(t *testing.T) {
	p := connect(NewProvince(t))
	c, n, machine := p.Citizen("anh"), p.Offices[Commune], breach.Query{Machine: Commune}
	c.Proofs = directory.Proofs{}
	both := []dossier.Applicant{env.Details(c.Account), {Name: "Lê Văn Hải", Identity: "056085000002"}}
	update(n, func(t *store.Tx) error {
		return errors.Join(
			bookings.Put(t, string(c.ID)+"/1", both),
			bookings.Put(t.Inherited("H32.1"), string(c.ID)+"/1", both),
			bookings.Put(t, string(c.ID)+"0/1", both[1:]))
	})
	undeclared := MustOf(inventory.Take(t.Context(), n.Env, i18n.EN)).Undeclared
	equal(t, "undeclared rows", undeclared["table trial/bookings"], 3)
	equal(t, "her records before", kindsIn(heldAt(n, privacy.Own(c))), "")

	declareBookings(n)
	Must(t, n.Accounts.ForgetErased(t.Context()))
	h := heldAt(n, privacy.Own(c))
	equal(t, "her records", kindsIn(h), "booking bookingH32.1")
	equal(t, "they name the other party", strings.Contains(fmt.Sprint(h), "Hải"), false)
	equal(t, "the report", exposed(n, machine, c.Name), "booking booking")
	equal(t, "rows", bookingRows(n), 3)

	closeAccount(n, c.Account)
	equal(t, "the report after closing", exposed(n, machine, c.Name), "")
	equal(t, "rows after closing", bookingRows(n), 1)
}

func TestRowsThatAnEarlierClosingLeftAreDeleted(t *testing.T) {
	p, ctx := connect(NewProvince(t)), t.Context()
	c, n := p.Citizen("anh"), p.Offices[Commune]
	declareBookings(n)
	c.Proofs.Identity = directory.ByNational
	Must(t, n.TechIDs.Keep(ctx, c.Account, "national-id"))
	MustOf(n.Links.Adopt(ctx, c.Account, c.Account))
	const rows = 1200 // several batches
	for hundred := range rows / 100 {
		update(n, func(t *store.Tx) (err error) {
			for i := range 100 {
				err = errors.Join(err, bookings.Put(t, fmt.Sprint(c.ID, "/", hundred, "/", i), nil))
			}
			return err
		})
	}
	equal(t, "records before", strings.Contains(kindsIn(heldAt(n, privacy.Own(c))), "national_account"), true)
	update(n, func(t *store.Tx) error { return t.Accounts().Put(c.Tombstone(p.Now.Unix(), directory.Actor{})) })
	equal(t, "rows before", bookingRows(n), rows)
	equal(t, "linked before", MustOf(n.Links.AccountOf(env.Details(c.Account))), c.ID)

	Must(t, n.Accounts.ForgetErased(ctx), n.Accounts.ForgetErased(ctx))
	equal(t, "rows while the node can go back", bookingRows(n), rows)
	p.Now = p.Now.AddDate(0, 0, 31)
	Must(t, n.Accounts.ForgetErased(ctx))
	equal(t, "rows", bookingRows(n), 0)
	equal(t, "records", kindsIn(heldAt(n, privacy.Own(c))), "")
	equal(t, "linked", MustOf(n.Links.AccountOf(env.Details(c.Account))), "")
}

func TestWhatOutlivesADossierIsFound(t *testing.T) {
	p, ctx := connect(NewProvince(t)), t.Context()
	n, machine := p.Certifying(), breach.Query{Machine: Commune}
	n.SetUpReceipts()
	e := n.CertifiesCopies("Bằng tốt nghiệp")
	sau, held := e.Persons[0], MustOf(n.Ledger.Load("test", e.Chain))
	update(n, MustOf(n.Results.Outgoing.Number(ctx, outgoing.DocumentOf(held, "Quyết định", "5/QĐ-UBND", ""))).Write)
	admin := p.Staff("it", Commune, directory.Admin)
	update(n, func(t *store.Tx) error {
		paid := reconcile.Credit{Notice: reconcile.Notice{ID: "FT1"}, Uses: []reconcile.Use{{Chain: e.Chain}}}
		mirror := bridge.Mirror{Code: "G1", Procedure: "2.000815", Applicant: sau.Name, Identity: sau.Identity}
		return errors.Join(t.Accounts().Put(admin),
			store.Book[reconcile.Credit]("credit/all").Put(t, "c", paid),
			store.Book[string]("credit/payments").Put(t, held.State.Bill.Payments[0].ID.String(), "c"),
			store.Book[bridge.Mirror]("bridge/mirrors").Put(t, "G1", mirror))
	})
	equal(t, "her records", kindsIn(heldAt(n, withCard(p, sau.Identity, sau.Name))),
		"ministry_dossier credit outgoing_document receipt")
	equal(t, "under another name", kindsIn(heldAt(n, withCard(p, sau.Identity, "Trần Thị Bảy"))), "")
	equal(t, "the machine", exposed(n, machine, sau.Name),
		"certification credit dossier ministry_dossier outgoing_document receipt")
	equal(t, "an admin", exposed(n, breach.Query{Account: "it"}, sau.Name), "")

	decision := erasure.Decision{Number: "1/QĐ-TH", Proposer: "Văn thư", Approvers: []string{"Chủ tịch", "Phó chủ tịch"}}
	MustOf(n.Eraser.Destroy(ctx, decision, []digest.Digest{e.Chain}, nil))
	n.Erase()
	equal(t, "after destruction", exposed(n, machine, sau.Name),
		"certification ministry_dossier outgoing_document receipt taking")
	if got := kindsIn(heldAt(n, withCard(p, sau.Identity, sau.Name))); !strings.Contains(got, "receipt") {
		t.Errorf("her records after destruction = %q, want a receipt", got)
	}
	equal(t, "without a name", exposed(n, machine, ""), "credit")
}

func TestADeskFindsTheComplaintOfAClosedAccount(t *testing.T) {
	p := connect(NewProvince(t))
	c, _, _, _ := p.UnderWay()
	n := p.Offices[Commune]
	head := complaint.Head{Kind: complaint.Feedback, Sender: dossier.Applicant{Account: c.ID, Name: c.Name}, Lang: "vi"}
	MustOf(n.Complaints.File(t.Context(), complaint.Filing{Head: head, To: string(Commune), Text: "Chậm"}, "x"))
	namesake := withCard(p, "056150000123", c.Name)
	equal(t, "counted while the account is open", heldAt(n, namesake).Namesakes, 0)
	closeAccount(n, c.Account)
	owner := withCard(p, c.Identity, c.Name)
	owner.Accounts = nil
	equal(t, "her complaints", len(heldAt(n, owner).Complaints), 1)
	equal(t, "a namesake's complaints", len(heldAt(n, namesake).Complaints), 0)
	equal(t, "counted for a namesake", heldAt(n, namesake).Namesakes, 1)
}

func TestAClosedOfficeThatIsOffLeavesAGap(t *testing.T) {
	p := NewProvince(t)
	who := privacy.Own(p.Citizen("anh"))
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{Commune: Successor})
	s := &connect(p).Offices[Island].Personal
	equal(t, "complete while it answers", MustOf(s.Survey(asPerson(p, who), who)).Complete(), true)
	p.Cut[Commune] = true
	want := []privacy.Gap{{Office: Commune, Why: privacy.Closed}}
	equal(t, "gaps", fmt.Sprint(MustOf(s.Survey(asPerson(p, who), who)).Gaps), fmt.Sprint(want))

	p.Cut[Commune] = false
	p.Merge(Commune, Successor)
	p.Cut[Commune] = true
	equal(t, "complete after the hand-over", MustOf(s.Survey(asPerson(p, who), who)).Complete(), true)
}

func TestCopiesOfMandatesExpire(t *testing.T) {
	p := NewProvince(t)
	n, giver := p.Offices[Commune], directory.Party{Name: "Trần Thị Sáu"}
	kept := mandate.List{All: []directory.Mandate{{Giver: giver}}, AsOf: p.Now.UnixMilli()}
	update(n, func(t *store.Tx) error { return store.Book[mandate.List]("mandate/copies").Put(t, "x", kept) })
	for _, want := range []string{"mandate", ""} {
		p.Now = p.Now.Add(mandate.TrustFor - time.Hour)
		Must(t, n.Whom.Mandates.Module().Jobs()[0].Do(t.Context()))
		equal(t, "copies", exposed(n, breach.Query{Machine: Commune}, giver.Name), want)
	}
}

package results_test

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/oversight/complaint"
	"motcua/node/records/destruction/erasure"
	"motcua/node/records/privacy"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	. "motcua/node/testkit/officetest"
	"motcua/replication"
)

// connect lets every office know the others.
func connect(p *Province) *Province {
	for _, n := range p.Offices {
		n.Personal.Offices = func() (all []replication.Name) {
			for code := range p.Offices {
				all = append(all, replication.Name(code))
			}
			return all
		}
	}
	return p
}

func looksAt(n *Node, d privacy.Dossier) (out []overview.Look) {
	Must(n.Province.T, n.Store.View(func(t *store.Tx) (err error) { out, err = t.Looks(d.Chain, 99); return err }))
	return out
}

func TestEveryOfficeSaysWhatItHolds(t *testing.T) {
	p, ctx := connect(NewProvince(t)), t.Context()
	c, code, _ := p.Returned()
	draft := MustOf(p.Offices[District].Drafts.Start(ctx, c, "1.001776", Commune))
	paper := blob.Upload{Name: "a.pdf", Body: bytes.NewReader(PDF)}
	Must(t, p.Offices[District].Drafts.Attach(ctx, c, draft, "form", paper))
	s, who := &p.Offices[Island].Personal, privacy.Own(c)

	v := MustOf(s.Survey(asPerson(p, who), who))
	if !v.Complete() || len(v.Dossiers) != 1 || v.Dossiers[0].Code != code || !v.Dossiers[0].Fresh() ||
		len(v.Dossiers[0].Holders) != 3 {
		t.Fatalf("%+v", v)
	}
	d := v.Dossiers[0]
	ctx = asPerson(p, who)
	content, answered, err := s.Content(ctx, who, d)
	if err != nil || len(answered) != 3 || len(content.Sheet.Results) == 0 {
		t.Fatalf("%v, %v, %+v", err, answered, content)
	}
	if slices.ContainsFunc(content.Sheet.History, func(e overview.Event) bool { return e.Note != "" }) {
		t.Error("an officer's note has left the office")
	}
	for _, f := range content.Files() {
		if b, err := s.File(ctx, who, d.Chain, f, answered[:1]); err != nil || !bytes.HasPrefix(b, []byte("%PDF")) {
			t.Errorf("%s: %v", f.Name, err)
		}
	}
	held := v.Holdings[slices.IndexFunc(v.Holdings, func(h privacy.Holding) bool { return h.Office == District })]
	if b, err := s.DraftFile(ctx, who, District, draft, held.Drafts[0].Papers[0]); err != nil || !bytes.Equal(b, PDF) {
		t.Errorf("the paper of the draft: %v", err)
	}

	stranger := privacy.Own(env.Citizen{ID: "x", Name: c.Name, Identity: c.Identity})
	_, _, errContent := s.Content(ctx, stranger, d)
	_, errFile := s.File(ctx, stranger, d.Chain, content.Files()[0], answered)
	_, errDraft := s.DraftFile(ctx, stranger, District, draft, held.Drafts[0].Papers[0])
	if v := MustOf(s.Survey(asPerson(p, stranger), stranger)); errContent == nil || errFile == nil || errDraft == nil ||
		v.Holdings != nil {
		t.Errorf("who only claims the number gets %v, %v, %v, %+v", errContent, errFile, errDraft, v.Holdings)
	}

	p.Tracks[d.Alias] = directory.Track{Code: d.Alias, Holder: Commune, Applicant: c.ID} // the portal's late report
	p.Cut[Commune] = true
	v = MustOf(s.Survey(asPerson(p, who), who))
	if len(v.Gaps) != 1 || v.Complete() || v.Gaps[0].Office != Commune || v.Gaps[0].Why != privacy.Unreachable ||
		!slices.Equal(v.Gaps[0].Codes, []string{code}) || v.Dossiers[0].Fresh() {
		t.Errorf("with its office cut off: %+v", v)
	}
	delete(p.Offices[District].Answers.Topics, privacy.HeldTopic)
	v = MustOf(s.Survey(asPerson(p, who), who))
	isOlder := func(g privacy.Gap) bool { return g.Office == District && g.Why == privacy.Older }
	if !slices.ContainsFunc(v.Gaps, isOlder) {
		t.Errorf("an older office: %+v", v.Gaps)
	}
}

func TestANumberOpensOnlyWithItsCard(t *testing.T) {
	p := connect(NewProvince(t))
	n, ctx := p.Certifying(), p.AtDesk(Island)
	n.CertifiesCopies("Bằng tốt nghiệp")
	s, clerk := &p.Offices[Island].Personal, p.Officer(Island)
	card := privacy.Card{Identity: "056150000123", Name: "TRAN THI SAU"}

	if _, err := s.AtDesk(ctx, p.Admin(Island), card, privacy.View); directory.CodeOf(err) != directory.Denied {
		t.Errorf("an admin: %v", err)
	}
	v := MustOf(s.Survey(ctx, MustOf(s.AtDesk(ctx, clerk, card, privacy.View))))
	if len(v.Dossiers) != 1 || v.Dossiers[0].Tie != privacy.ByNumber || v.Dossiers[0].Keep.Years == 0 {
		t.Fatalf("%+v", v)
	}
	entries, visits := 0, 0
	for _, h := range v.Holdings {
		entries, visits = entries+len(h.Entries), visits+len(h.Visits)
	}
	if l := looksAt(n, v.Dossiers[0])[0]; entries != 1 || visits != 1 || l.Name != clerk.Name ||
		l.Office != string(Island) || l.Purpose != ledger.LookRights {
		t.Errorf("%d entries, %d visits, the look %+v", entries, visits, l)
	}

	card.Name = "Trần Thị Bảy"
	v = MustOf(s.Survey(ctx, MustOf(s.AtDesk(ctx, clerk, card, privacy.View))))
	i := slices.IndexFunc(v.Holdings, func(h privacy.Holding) bool { return h.Office == Commune })
	if len(v.Dossiers) > 0 || v.Holdings[i].OtherName != 2 || v.Holdings[i].Entries != nil {
		t.Errorf("under another name: %+v", v)
	}
}

func TestASurveySaysThatAnOfficeCannotRelyOnTheNumber(t *testing.T) {
	p := connect(NewProvince(t))
	c, portal := p.Citizen("anh"), &p.Offices[Island].Personal
	ctx := p.As(c)

	c.Proofs.Identity = directory.ByDesk
	c.Proofs.NumberWait = directory.Wait{Office: Island, Until: p.Now.Add(time.Hour).Unix()}
	p.Accounts[c.Login] = c.Account
	v := MustOf(portal.Survey(ctx, privacy.Own(c)))
	equal(t, "gaps", len(v.Gaps), 0)
	equal(t, "by number during the wait", v.ByNumber, false)

	p.Now = p.Now.Add(time.Hour)
	equal(t, "by number after it", MustOf(portal.Survey(ctx, privacy.Own(c))).ByNumber, true)
}

func TestNobodyGetsAnothersParticulars(t *testing.T) {
	p, ctx := connect(NewProvince(t).WithFields()), t.Context()
	n, clerk := p.Offices[Commune], p.Officer(Commune)
	mother := dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"}
	son := dossier.Applicant{Name: "Lê Văn Hải", Identity: "056085000002", Phone: "0905123456"}
	MustOf(n.Reception.Receive(ctx, clerk, counter.Visit{
		Procedure: "1.001193", InCharge: Commune, Answers: []byte(BirthAnswers), Applicant: mother,
		Intake: dossier.Intake{Filer: son, Authority: dossier.Authority{Kind: dossier.Related, Relation: "con"}},
	}, ""))
	ask := func(a dossier.Applicant) (privacy.Dossier, privacy.Content, error) {
		who := MustOf(n.Personal.AtDesk(ctx, clerk, privacy.Card{Identity: a.Identity, Name: a.Name}, privacy.View))
		d := MustOf(n.Personal.Survey(asPerson(p, who), who)).Dossiers[0]
		c, _, err := n.Personal.Content(ctx, who, d)
		return d, c, err
	}
	if _, c, err := ask(mother); err != nil || c.Sheet.Intake.Filer != (dossier.Applicant{Name: son.Name}) {
		t.Errorf("the mother: %+v, %v", c.Sheet.Intake, err)
	}
	if d, _, err := ask(son); d.Tie != privacy.AsFiler || directory.CodeOf(err) != directory.NotFound {
		t.Errorf("the son: %+v, %v", d, err)
	}
}

func TestAClerkReadsNoComplaint(t *testing.T) {
	p, ctx := connect(NewProvince(t)), t.Context()
	c, s := p.Citizen("anh"), &p.Offices[Island].Personal
	c.Proofs = directory.Proofs{}
	head := complaint.Head{Kind: complaint.Feedback, Sender: env.Details(c.Account), Lang: "vi"}
	MustOf(s.Complaints.File(ctx, complaint.Filing{Head: head, To: string(Island), Text: "Cán bộ quát tôi"}, "x"))
	who := privacy.Own(c)
	if k := MustOf(s.Survey(asPerson(p, who), who)).Holdings[0].Complaints; len(k) != 1 || k[0].Case == nil {
		t.Errorf("the sender: %+v", k)
	}
	who.Clerk, who.ClerkName = "clerk", "Cán bộ"
	if k := MustOf(s.Survey(asPerson(p, who), who)).Holdings[0].Complaints; len(k) != 1 || k[0].Case != nil {
		t.Errorf("the clerk: %+v", k)
	}
}

func TestRequestsAreBounded(t *testing.T) {
	p := connect(NewProvince(t))
	c, _, _, _ := p.UnderWay()
	s, who := &p.Offices[Island].Personal, privacy.Own(c)
	first, second := MustOf(s.BeginDownload(who)), MustOf(s.BeginDownload(who))
	if _, err := s.BeginDownload(who); !errors.Is(err, privacy.ErrBusy) {
		t.Errorf("a third at once: %v", err)
	}
	first()
	second()
	for range privacy.MaxDownloads - 2 {
		MustOf(s.BeginDownload(who))()
	}
	if _, err := s.BeginDownload(who); !errors.Is(err, privacy.ErrTooManyToday) {
		t.Errorf("one too many: %v", err)
	}
	p.Now = p.Now.Add(25 * time.Hour)
	MustOf(s.BeginDownload(who))()

	for i := range peer.MaxAskedFor {
		p.Offices[Commune].Asker.Admit(replication.Name(Island), directory.AccountID(rune('a'+i)))
	}
	if v := MustOf(s.Survey(asPerson(p, who), who)); len(v.Gaps) != 1 || v.Gaps[0].Why != privacy.Refused {
		t.Errorf("an office that has asked for too many: %+v", v.Gaps)
	}
	var err error
	for i := 0; i < 20 && err == nil; i++ {
		_, err = s.Survey(asPerson(p, who), who)
	}
	if !errors.Is(err, privacy.ErrTooOften) {
		t.Errorf("21 surveys: %v", err)
	}
}

func TestOneAccountDoesNotOpenEverybodysNumber(t *testing.T) {
	p := connect(NewProvince(t))
	c, _, _, _ := p.UnderWay()
	s, who := &p.Offices[Island].Personal, privacy.Own(c)
	MustOf(s.Survey(asPerson(p, who), who))
	for i := range peer.MaxAskedFor {
		p.Offices[Commune].Asker.Admit(replication.Name(Island), directory.AccountID(rune('a'+i)))
	}
	if v := MustOf(s.Survey(asPerson(p, who), who)); !v.Complete() {
		t.Errorf("who was admitted before: %+v", v.Gaps)
	}
	who.Identity = "056150000123"
	if v := MustOf(s.Survey(asPerson(p, who), who)); v.ByNumber {
		t.Errorf("the same account is asked for by another number: %+v", v)
	}
}

func TestADestroyedDossierIsListedNowhere(t *testing.T) {
	p, ctx := connect(NewProvince(t)), t.Context()
	c, code, _ := p.Returned()
	root, s, who := p.Offices[Commune], &p.Offices[Island].Personal, privacy.Own(c)
	d := MustOf(s.Survey(asPerson(p, who), who)).Dossiers[0]
	decision := erasure.Decision{Number: "1/QĐ-TH", Proposer: "Văn thư", Approvers: []string{"Chủ tịch", "Phó chủ tịch"}}
	MustOf(root.Eraser.Destroy(ctx, decision, []digest.Digest{d.Chain}, nil))
	if _, _, err := root.Personal.Content(ctx, who, privacy.Dossier{Line: d.Line, Holders: d.Holders[:1]}); err == nil {
		t.Error("it is read before it is erased")
	}
	if v, err := root.Personal.Survey(asPerson(p, who), who); err != nil || len(v.Gaps) > 0 {
		t.Errorf("before it is erased: %v, %+v", err, v.Gaps)
	}
	for _, office := range []directory.OfficeCode{Commune, District, Island} {
		p.Offices[office].Erase()
	}
	if v := MustOf(s.Survey(asPerson(p, who), who)); len(v.Dossiers)+len(v.Gaps) > 0 {
		t.Errorf("%s is destroyed: %+v", code, v)
	}
}

// erased is the directory's list.
type erased []directory.Account

func (e erased) Erased(_ context.Context, after client.ErasedAfter) ([]directory.Account, error) {
	return slices.DeleteFunc(slices.Clone(e), func(a directory.Account) bool {
		return a.Closed.At < after.At || a.Closed.At == after.At && a.ID <= after.ID
	}), nil
}

func TestANodeForgetsAnErasedAccountAgainAfterARestore(t *testing.T) {
	p, ctx := NewProvince(t), t.Context()
	p.Cut[Island] = true // so that the node keeps the login under a name of its own too
	c, n := p.Citizen("marked.login"), p.Offices[Island]
	p.Cut[Island] = false
	Must(t, n.Accounts.ConfirmProvisional(ctx))
	MustOf(n.Drafts.Start(ctx, c, "1.001776", Commune))
	restore := n.BackUp()
	for range 2 {
		n.Accounts.Servers.Erasures = erased{c.Tombstone(p.Now.Unix(), directory.Actor{})}
		Must(t, n.Accounts.ForgetErased(ctx))
		Must(t, n.Eraser.Rewrite(ctx))
		remains := n.Remains()
		for _, word := range []string{c.Login, c.Name, c.Identity, c.Phone, "1.001776"} {
			if bytes.Contains(remains, []byte(word)) {
				t.Errorf("the files of the store have %q", word)
			}
		}
		restore()
	}
}

// asPerson is the context of a person who asks at a portal, or of the clerk who asks for them.
func asPerson(p *Province, who privacy.Person) context.Context {
	if who.Clerk != "" {
		return p.AtDesk(Island)
	}
	return p.As(env.Citizen{Account: who.Account, SignedInAt: Island})
}

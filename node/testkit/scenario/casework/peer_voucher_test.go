package casework_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
	"motcua/node/casework/filing"
	"motcua/node/casework/messaging"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office/signout"
	"motcua/node/oversight/complaint"
	"motcua/node/records/privacy"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/node/testkit/officetest"
)

// strictProvince demands vouchers. It has one dossier at the commune, filed through the island. The district is a
// third portal.
type strictProvince struct {
	*officetest.Province
	owner, stranger env.Citizen
	code            string
	holder, portal  *officetest.Node
}

func newStrictProvince(t *testing.T) *strictProvince {
	t.Parallel()
	p := &strictProvince{Province: officetest.NewProvince(t)}
	p.holder, p.portal = p.Offices[xa], p.Offices[officetest.District]
	p.owner = p.Citizen("anh")
	p.stranger = env.Citizen{SignedInAt: bien,
		ID: "binh", Login: "binh", Kind: directory.Citizen, Name: "Lê Bình", Identity: "056099000002", Version: 1}
	p.Accounts["binh"] = p.stranger.Account

	alias := p.Submit(bien, p.owner)
	p.Carry()
	p.code = officetest.MustOf(p.holder.Acts.Accept(t.Context(), p.Officer(xa), alias, "a"))
	p.Carry()
	p.Report()
	return p
}

func (p *strictProvince) signIn(c env.Citizen) context.Context {
	s := session.Session{Account: c.ID, Office: bien, Issued: p.Now.Unix()}
	return client.WithVoucher(p.T.Context(), p.Voucher(s))
}

func (p *strictProvince) askSheet(ctx context.Context, at *officetest.Node, proof string) error {
	_, err := at.Asker.AskFor(ctx, p.owner, string(xa), peer.Question{Kind: peer.AskSheet, Code: p.code, Proof: proof})
	return err
}

func (p *strictProvince) wantDenied(what string, err error) {
	p.T.Helper()
	if directory.CodeOf(err) != directory.Denied {
		p.T.Errorf("%s: error = %v, want Denied", what, err)
	}
}

func (p *strictProvince) state() dossier.State {
	return officetest.MustOf(p.holder.Ledger.Load("test", p.holder.ChainOf(p.code))).State
}

func callHolder[A any](p *strictProvince, topic string, question any) func(context.Context) error {
	return func(ctx context.Context) error {
		_, err := peer.Call[A](ctx, &p.portal.Asker, string(xa), topic, question)
		return err
	}
}

func TestQuestionsAboutACitizenNeedTheirVoucher(t *testing.T) {
	p := newStrictProvince(t)
	draft := officetest.MustOf(p.holder.Drafts.Start(t.Context(), p.owner, "1.001776", xa))
	claim := reuse.ClaimOf(p.owner)

	for name, ask := range map[string]func(context.Context) error{
		"sheet":      func(ctx context.Context) error { return p.askSheet(ctx, p.portal, "") },
		"drafts":     callHolder[[]filing.Listed](p, "filing/list", p.owner.ID),
		"draft":      callHolder[ledger.Draft](p, "filing/fetch", ledger.DraftPlace{Owner: p.owner.ID, ID: draft}),
		"complaints": callHolder[[]complaint.Case](p, complaint.MineTopic, p.owner.ID),
		"reuse":      callHolder[[]reuse.Past](p, reuse.ListTopic, claim),
		"answers":    callHolder[map[string]string](p, reuse.AnswersTopic, reuse.Wish{Claim: claim, Code: p.code}),
		"my data":    callHolder[privacy.Holding](p, privacy.HeldTopic, privacy.Own(p.owner).Subject),
	} {
		p.wantDenied(name+" without a voucher", ask(t.Context()))
		p.wantDenied(name+" with a stranger's voucher", ask(p.signIn(p.stranger)))
		if err := ask(p.signIn(p.owner)); err != nil {
			t.Errorf("%s with the owner's voucher: %v", name, err)
		}
	}

	// The portal of the submission needs none. Neither does a draft that is opened by its code.
	must(t, p.askSheet(t.Context(), p.Offices[bien], ""))
	proof := filing.Proof{Code: officetest.MustOf(p.holder.Drafts.Load(p.owner, draft)).Code, Phone: p.owner.Phone}
	_, err := p.portal.Filing.Carrier.Fetch(t.Context(), proof, string(xa))
	must(t, err)

	borrowed := reuse.ClaimOf(p.stranger)
	borrowed.Identity, borrowed.Name = p.owner.Identity, p.owner.Name
	found, err := peer.Call[[]reuse.Past](p.signIn(p.stranger), &p.portal.Asker, string(xa), reuse.ListTopic, borrowed)
	if err != nil || len(found) > 0 {
		t.Errorf("another person's number finds %d dossiers, error %v; want none", len(found), err)
	}

	type careless struct{ Of []directory.AccountID }
	p.holder.Answers.Topics["added"] = peer.Serving(func(context.Context, string, careless) (bool, error) {
		return true, nil
	})
	p.wantDenied("a topic without About", callHolder[bool](p, "added", careless{})(p.signIn(p.owner)))
}

func TestAnAskedOfficeCannotReuseAProof(t *testing.T) {
	p := newStrictProvince(t)
	got := vouched.ProveQuestion(p.signIn(p.owner), p.Offices[bien].Env, string(p.portal.Code))

	p.wantDenied("passed on", p.askSheet(t.Context(), p.portal, got))
	again := directory.ShowVoucher(got, "ask "+string(p.portal.Code)+" "+string(xa))
	p.wantDenied("shown again", p.askSheet(t.Context(), p.portal, again))
	_, err := p.holder.Env.Voucher(got)
	p.wantDenied("as a cookie", err)
}

func TestAVoucherEndsWithItsSession(t *testing.T) {
	for name, end := range map[string]func(*strictProvince, string){
		"sign-out": func(p *strictProvince, text string) { signout.Tell(p.T.Context(), p.Offices[bien].Office, text) },
		"a week":   func(p *strictProvince, _ string) { p.Now = p.Now.Add(directory.VoucherLife) },
		"password": func(p *strictProvince, _ string) {
			a := p.Accounts["anh"]
			a.Since = p.Now.Unix() + 1
			p.Accounts["anh"] = a
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := newStrictProvince(t)
			ctx := p.signIn(p.owner)
			proof := vouched.ProveQuestion(ctx, p.portal.Env, string(xa))

			end(p, client.VoucherIn(ctx))
			p.wantDenied("sheet", p.askSheet(t.Context(), p.portal, proof))
		})
	}
}

func TestTheAskedOfficeChecksAMandate(t *testing.T) {
	p := newStrictProvince(t)
	party := func(c env.Citizen) directory.Party {
		return directory.Party{Account: c.ID, Name: c.Name, Identity: c.Identity}
	}
	give := func(code, procedure string) {
		must(t, p.portal.Whom.Mandates.Servers.GiveMandate(t.Context(), directory.Mandate{
			Code: code, Giver: party(p.owner), Agent: party(p.stranger), Procedure: procedure, Power: directory.MayFollow,
			Valid: directory.Period{From: p.portal.Today(), To: p.portal.Today()}, Given: directory.Deed{Account: p.owner.ID},
		}))
	}
	agent := p.signIn(p.stranger)

	give("UQ-AAAA-AAAA-AAAA", "1.001193")
	p.wantDenied("another matter", p.askSheet(agent, p.portal, ""))

	give("UQ-BBBB-BBBB-BBBB", "1.001776")
	must(t, p.askSheet(agent, p.portal, ""))

	must(t, p.portal.Drafts.Withdraw(agent, p.owner, p.code, "Không cần nữa", "w"))
	p.Carry()
	if p.state().Ended() {
		t.Error("a mandate to follow has withdrawn the dossier")
	}
}

func TestTransfersInACitizensNameNeedTheirVoucher(t *testing.T) {
	p := newStrictProvince(t)
	root, from, now := p.state(), string(p.portal.Code), p.Now.UnixMilli()

	reply := officetest.MustOf(dossier.SignReply(p.portal.Key(), dossier.Reply{
		Version: 1, Chain: root.Chain, Portal: from, At: now, Account: p.owner.ID, Note: "x", Withdraw: true,
	}))
	if officetest.MustOf(p.Send(p.portal.Code, xa, message.KindReply, message.Reply{Reply: reply})).Refusal == "" {
		t.Fatal("a withdrawal without a proof is taken")
	}

	message := officetest.MustOf(dossier.SignMessage(p.portal.Key(), dossier.Message{
		Version: 1, Kind: action.MessageReceived, Code: root.Submission.Code, Chain: root.Chain, Office: from, At: now,
		Account: p.owner.ID, Name: p.owner.Name, Text: "x",
	}))
	if len(officetest.MustOf(p.holder.Messages.Take(t.Context(), from, message)).Events) > 0 {
		t.Error("a message without a proof is recorded")
	}

	deed := vouched.Deed{Account: p.owner.ID, Portal: from, Chain: root.Chain}
	if _, err := p.portal.Messages.Guard.ProveDeed(t.Context(), deed, string(xa)); !errors.Is(err, directory.ErrVoucher) {
		t.Errorf("sending without a voucher: error = %v, want ErrVoucher", err)
	}

	// What was sent in the session arrives after its end.
	ctx := p.signIn(p.owner)
	must(t, p.portal.Messages.Ask(ctx, p.owner, p.code, messaging.Draft{Text: "Xin hỏi", Token: "m"}))
	must(t, p.portal.Drafts.Withdraw(ctx, p.owner, p.code, "Không cần nữa", "w"))
	signout.Tell(ctx, p.portal.Office, client.VoucherIn(ctx))
	p.Now = p.Now.Add(10 * 24 * time.Hour)
	p.Carry()
	if got := len(p.state().Messages); got != 1 {
		t.Errorf("messages = %d, want 1", got)
	}
	if !p.state().Ended() {
		t.Error("the withdrawal has not ended the dossier")
	}
}

func TestAReplyIsSentAgainAfterAChangedPassword(t *testing.T) {
	p := newStrictProvince(t)
	drafts, chain := &p.portal.Drafts, p.state().Chain
	must(t, p.holder.Acts.Ask(t.Context(), p.Officer(xa), chain, officetest.Demand(officetest.NoReason), "ask"))
	ask := officetest.MustOf(p.holder.Portal.MyDossier(t.Context(), p.owner, p.code)).Ask.ID

	reply := func() {
		ctx := p.signIn(p.owner)
		id := officetest.MustOf(drafts.StartReply(ctx, p.owner, p.code))
		must(t, drafts.Explain(ctx, p.owner, id, "Đã ghi trong tờ khai"))
		officetest.MustOf(drafts.Submit(ctx, p.owner, id, "vi"))
		if again := officetest.MustOf(drafts.StartReply(ctx, p.owner, p.code)); again != id {
			t.Error("a second draft begins while the reply travels")
		}
	}
	wantTaken := func(want bool) {
		t.Helper()
		p.Carry()
		stands := officetest.MustOf(drafts.ReplyStands(p.owner, chain, ask))
		taken := officetest.MustOf(p.holder.Portal.MyDossier(t.Context(), p.owner, p.code)).Ask.ID.IsZero()
		if stands != want || taken != want {
			t.Fatalf("stands = %t, taken = %t; want %t", stands, taken, want)
		}
	}

	reply()
	p.Now = p.Now.Add(time.Minute)
	a := p.Accounts["anh"]
	a.Since = p.Now.Unix()
	a.Version++
	p.Accounts["anh"] = a
	must(t, p.holder.Store.Update(t.Context(), func(tx *store.Tx) error { return tx.Accounts().Put(a) }))
	wantTaken(false)

	reply()
	wantTaken(true)
}

package history

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/timeline"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/consultation"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/approval"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/testkit/mock/trustmock"
)

// quarter is the unit of a step's budget.
const quarter = workday / 4

// work does the steps of a chain at its office, until the chain has ended.
func (s *story) work(o *Office, chain digest.Digest) error {
	for {
		h, err := o.Ledger.Load("history", chain)
		if err != nil || h.State.Ended() {
			return err
		}
		if s.due = (time.Time{}); h.State.Due > 0 {
			s.due = time.Unix(h.State.Due, 0)
		}
		if err := s.nextStep(o, h); err != nil {
			return err
		}
	}
}

func (s *story) nextStep(o *Office, h ledger.Held) error {
	i, left := h.Plan.Next(h.State)
	switch {
	case dossier.AwaitsSignature(h.State):
		return s.confirmSigned(o, h)
	case h.State.IsChild && !left:
		return o.Acts.Report(s.ctx, s.specialist(o).Account, h.State.Chain, "", s.token())
	case !left || h.State.Outcome == dossier.Rejected || h.Plan.Procedure.Route[i].Kind == directory.StepReturn:
		return s.handOver()
	case h.State.OnItsWay() || h.Plan.Places[i] != string(o.Code):
		return s.askOtherOffice(o, h)
	case h.Plan.OutsideAct(h.State) != 0, s.rests == letter && !h.Plan.Course.Duty && len(h.State.Referrals) == 0:
		return s.askTaxOffice(o, h)
	case h.Plan.Procedure.Route[i].Kind == directory.StepDecide:
		return s.decide(o, h)
	}
	return s.checkStep(o, h, i)
}

// checkStep is the specialist's work. The last check before a decision ends with a proposal.
func (s *story) checkStep(o *Office, h ledger.Held, i int) error {
	route, chain, by := h.Plan.Procedure.Route, h.State.Chain, s.specialist(o).Account
	at := check
	if h.State.IsChild {
		at = otherCheck
	}
	if s.rests == at || s.slow == at && !s.late { // the lists show with whom it lies
		if err := o.Team.Claim(s.ctx, by, chain, s.token()); err != nil {
			return err
		}
	}
	if done, err := s.interrupt(o, h); done || err != nil {
		return err
	}
	if s.rests == forwarding && h.Plan.Places[i+1] != string(o.Code) { // after this step, the node would forward it
		return timeline.ErrPresent
	}
	if err := s.pause(at, max(slot(route[i].Budget), 1)*quarter*2/3); err != nil {
		return err
	}
	if route[i+1].Kind == directory.StepDecide && h.Plan.Places[i+1] == string(o.Code) {
		return s.propose(o, chain)
	}
	return o.Acts.FinishStep(s.ctx, by, chain, "", s.token())
}

// interrupt plays a twist that comes before the first check, once.
func (s *story) interrupt(o *Office, h ledger.Held) (done bool, err error) {
	t := s.twist
	if h.State.IsChild || t != lacking && t != extended && t != withdrawn {
		return false, nil
	}
	s.twist = 0
	left := s.hours.Left(s.now, s.due)
	switch t {
	case lacking:
		if err = s.skip(min(left/4, hour) + 1); err == nil {
			err = s.askAgain()
		}
	case extended:
		if err = s.skip(left * 3 / 4); err == nil {
			err = o.Acts.Extend(s.ctx, o.head().Account, s.root, o.Acts.NextDay(7),
				"Cần kiểm tra thực địa vì ranh giới thửa đất trên bản vẽ khác với hồ sơ địa chính.", s.token())
		}
	case withdrawn:
		if err = s.skip(left / 3); err == nil {
			err = o.Acts.Stop(s.ctx, s.clerk.Account, s.root, dossier.Withdrawn,
				"Người nộp xin rút hồ sơ vì chưa thuê được mặt bằng.", s.token())
		}
	}
	return true, err
}

// propose drafts the result, or records the one of a ministry's register.
func (s *story) propose(o *Office, chain digest.Digest) error {
	drafts, by := o.Proposals.Drafts, s.specialist(o).Account
	if s.entry.Title != "" {
		return s.register(o, chain)
	}
	c, err := drafts.Case(by, chain)
	if err != nil {
		return err
	}
	edit := approval.Edit{
		Content: c.Proposal.Content, Version: c.Proposal.Version, Propose: true, Checks: c.Checks, Token: s.token(),
	}
	edit.Typed, edit.Note = approval.TypedOf(s.drafted), "Hồ sơ đầy đủ, hợp lệ. Kính trình ký."
	if s.twist == rejected {
		edit.Content = approval.Content{
			Outcome: dossier.Rejected, Reason: "Vị trí xây dựng nằm trong phần đất được quy hoạch làm đường giao thông.",
		}
	}
	err = drafts.Save(s.ctx, by, chain, edit)
	if unfilled, ok := errors.AsType[*approval.Unfilled](err); ok {
		i := slices.IndexFunc(unfilled.Entries, func(e resulttemplate.Entry) bool { return e.Fault != "" })
		return fmt.Errorf("result of %s: field %s: %w", s.procedure.code, unfilled.Entries[max(i, 0)].ID, err)
	}
	return err
}

// register records number and paper that the ministry's system has given.
func (s *story) register(o *Office, chain digest.Digest) error {
	today := s.day()
	in := dossier.Registered{Day: today, Number: fmt.Sprintf("%d/%s", today.Time().YearDay()*2+s.IntN(2), today[:4])}
	p := s.entry
	if p.Number, p.Dated = "Số: "+in.Number, dated(today); p.Issuer == "" {
		p.Issuer, p.Signer = "UBND "+s.commune.name, "Người ký"
	}
	if o == s.Finance {
		p.Issuer = "Phòng đăng ký kinh doanh"
	}
	upload, err := s.scan(p)
	if err != nil {
		return err
	}
	return o.Registry.Issue(s.ctx, s.specialist(o).Account, chain, in, upload, s.token())
}

// decide has the signatory sign what was proposed, or send it back once.
func (s *story) decide(o *Office, h ledger.Held) error {
	chain, by := h.State.Chain, s.signatory(o).Account
	c, err := o.Proposals.Drafts.Case(by, chain)
	if err != nil {
		return err
	}
	if c.Proposal.Stage != approval.Proposed { // the step before was another's
		if err := s.skip(1); err != nil {
			return err
		}
		return s.propose(o, chain)
	}
	if err := s.pause(signature, 5*hour); err != nil {
		return err
	}
	if s.twist == sentBack {
		s.twist = 0
		const why = "Đối chiếu lại nơi cư trú với cơ sở dữ liệu dân cư."
		return o.Proposals.SendBack(s.ctx, by, c.Choice(s.asSignatory(o, by)), why, s.token())
	}

	return demo.Retry(s.ctx, func() error { // the signing program may answer late
		out, err := o.Proposals.Sign(s.ctx, by, only(c.Choice(s.asSignatory(o, by))), trustmock.PIN)
		if err == nil && len(out.Left) > 0 {
			err = fmt.Errorf("sign: %w", out.Left[0].Why)
		}
		return err
	})
}

// confirmSigned records that the sheet from a ministry's register is signed. Its picture shows the seal, so it is the
// scan too.
func (s *story) confirmSigned(o *Office, h ledger.Held) error {
	if err := s.pause(signature, 5*hour); err != nil {
		return err
	}

	is := h.State.Issues[len(h.State.Issues)-1]
	picture, err := o.Blobs.Open(s.ctx, is.Files[0].Blob, is.Files[0].Key)
	if err != nil {
		return err
	}
	defer picture.Close()

	return o.Results.ConfirmSigned(s.ctx, s.signatory(o).Account, h.State.Chain, is.Ref, &blob.Upload{Body: picture}, "")
}

// asSignatory is somebody who would sign today. The signing program is asked until it has named the person's key.
func (d *director) asSignatory(o *Office, a directory.Account) approval.Signatory {
	known, ok := d.signatories.Load(a.ID)
	if !ok || known.(approval.Signatory).Refusal != "" {
		known = o.Proposals.Signatory(d.ctx, a)
		d.signatories.Store(a.ID, known)
	}
	by := known.(approval.Signatory)
	by.Day = o.Today()
	return by
}

// askOtherOffice forwards the dossier, has the other office do its steps, and waits for its report.
func (s *story) askOtherOffice(o *Office, h ledger.Held) (err error) {
	child, asked := h.State.Open()
	if !asked {
		if err := o.Acts.Forward(s.ctx, s.specialist(o).Account, s.root, "", s.token()); err != nil {
			return err
		}
		if h, err = o.Ledger.Load("history", s.root); err != nil {
			return err
		}
		child, _ = h.State.Open()
	}
	other := s.officeOf(child.To)
	if other == nil {
		return fmt.Errorf("procedure %s needs office %q, which does not run", s.procedure.code, child.To)
	}
	if err := s.receive(other, child.ID); err != nil {
		return err
	}
	if err := s.work(other, child.ID); err != nil {
		return err
	}
	return s.await("the report", func() bool {
		h, err := o.Ledger.Load("history", s.root)
		_, open := h.State.Open()
		return err == nil && !open
	})
}

// receive has an office take a request in hand. What another desk has accepted for it needs no receiving.
func (s *story) receive(o *Office, child digest.Digest) error {
	if err := s.await("the request", func() bool { return o.hasRow(child) }); err != nil {
		return err
	}
	if begun, err := o.Ledger.HasChain(child); begun || err != nil {
		return err
	}
	if err := s.pause(receipt, 3*hour); err != nil {
		return err
	}
	return o.Acts.Receive(s.ctx, o.Clerks[0].Account, child, s.token())
}

func (o *Office) hasRow(chain digest.Digest) bool {
	return o.Store.View(func(t *store.Tx) error { _, err := t.Rows().Get(chain); return err }) == nil
}

// askTaxOffice records a letter and its answer. The applicant then pays a financial duty, while the clock stands.
func (s *story) askTaxOffice(o *Office, h ledger.Held) error {
	kind := h.Plan.OutsideAct(h.State)
	var to consultation.Addressee
	var question string
	if kind == 0 { // the route has no such step
		kind = action.Referred
		to.Name = "Cơ quan thuế"
		question = "Xác minh tình trạng mã số thuế của chủ hộ kinh doanh."
	}
	on := func() consultation.On {
		return consultation.On{Actor: s.specialist(o).Account, Chain: h.State.Chain, Token: s.token()}
	}
	if err := o.Liaison.Refer(s.ctx, on(), kind, to, question); err != nil {
		return err
	}
	if err := s.pause(letter, workday); err != nil {
		return err
	}
	h, err := o.Ledger.Load("history", h.State.Chain)
	if err != nil {
		return err
	}
	answer := dossier.Answered{
		Referral: h.State.Referrals[len(h.State.Referrals)-1].ID,
		Opinion: dossier.Opinion{
			Verdict: dossier.Agrees, Number: fmt.Sprintf("%d/TB ngày %s", s.between(1200, 8900), i18n.VI.Day(s.day())),
		},
	}
	if err := o.Liaison.Answer(s.ctx, on(), answer, nil); err != nil || kind != action.DutyAsked {
		return err
	}
	if err := s.skip(s.slots(4*hour, 3*workday)); err != nil {
		return err
	}
	return o.Liaison.Settle(s.ctx, on(), dossier.DutyPaid, fmt.Sprintf("Giấy nộp tiền số %07d", s.IntN(1e7)), nil)
}

// handOver returns the result. One that was asked for online goes to the account, unless it is a paper to be kept.
func (s *story) handOver() error {
	method, most := dossier.AtDesk, 2*workday
	if s.online && (s.entry.Title == "" || s.procedure.code == extract.code) {
		method, most = dossier.Electronic, 2*hour
	} else if s.procedure.field == justice && s.entry.Title != "" && s.percent(70) { // they wait in the hall
		most = 4
	}
	if err := s.pause(collection, most); err != nil {
		return err
	}

	d, err := s.at.Ledger.ReadTree("history", s.root)
	if err != nil {
		return err
	}
	onPaper := slices.ContainsFunc(d.ValidResults(), dossier.Attachment.OnPaper)
	if onPaper || s.at.Routes.CheckDelivery(d.Root, dossier.Delivery{Method: method}) != nil { // somebody must come
		method = dossier.AtDesk
	}
	return s.at.Acts.Return(s.ctx, s.clerk.Account, s.root, method, s.token())
}

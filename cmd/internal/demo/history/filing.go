package history

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/specimen"
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/office"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

const inCash = dossier.Cash

// file makes up the matter, and brings it to its acceptance.
func (s *story) file() error {
	if s.offered {
		return s.fileOffered()
	}
	var who *person
	if s.citizen {
		who = &person{
			name: s.Citizen.Name, identity: s.Citizen.Identity, phone: s.Citizen.Phone, sex: female, born: "1990-04-12",
			street: "Thôn An Ninh", commune: dienKhanh,
		}
	}
	s.matter = s.procedure.make(s.dice, s.day(), who)
	s.answers["declaration"] = "true"
	p, err := s.current(s.procedure)
	if err != nil {
		return err
	}
	if s.online {
		return s.fileOnline(p)
	}
	return s.fileAtCounter(p)
}

func (a answers) values() url.Values {
	out := url.Values{}
	for id, value := range a {
		out.Set(id, value)
	}
	return out
}

func formFault(p directory.Procedure, problems []form.Problem) error {
	if len(problems) == 0 {
		return nil
	}
	return fmt.Errorf("form of %s: %s: %s", p.Code, problems[0].Field, problems[0].Message.In("en"))
}

// fileAtCounter has the clerk type the form, scan the papers and take the fee.
func (s *story) fileAtCounter(p directory.Procedure) error {
	f, err := s.at.FormOf(p)
	if err != nil {
		return err
	}
	typed, problems := f.Decode(s.answers.values())
	if err := formFault(p, problems); err != nil {
		return err
	}
	if len(s.papers) == 0 {
		s.papers = []paper{{"request", s.signedForm(f, typed)}}
	}
	v := counter.Visit{
		Procedure: p.Code, Applicant: s.who.applicant(), Answers: typed, Lang: "vi", Fee: s.fee,
		Intake: dossier.Intake{Channel: dossier.InPerson, CardSeen: true, Subject: s.subject},
	}
	for _, r := range p.Requirements {
		if err := s.takePaper(&v, r); err != nil {
			return err
		}
	}
	state, err := s.at.Reception.Receive(s.ctx, s.clerk.Account, v, s.token())
	s.root, s.code = state.Chain, state.Code
	return err
}

// takePaper scans the paper for a requirement. One that is needed and that the matter lacks is only shown.
func (s *story) takePaper(v *counter.Visit, r directory.Requirement) error {
	handed := dossier.Handed{Requirement: r.ID, Shown: true}
	i := slices.IndexFunc(s.papers, func(p paper) bool { return p.requirement == r.ID })
	if i < 0 && r.Optional {
		return nil
	}
	if i >= 0 {
		upload, err := s.scan(s.papers[i].Paper)
		if err != nil {
			return err
		}
		file, err := s.at.Blobs.PutPaper(s.ctx, upload.Body, ledger.MaxPaper)
		if err != nil {
			return err
		}
		file.Name, file.Requirement = upload.Name, r.ID
		v.Papers, handed.Shown, handed.Originals = append(v.Papers, file), false, 1
	}
	v.Intake.Papers = append(v.Intake.Papers, handed)
	return nil
}

// signedForm is the first answers of a form, on paper.
func (s *story) signedForm(f *form.Form, typed []byte) specimen.Paper {
	const lines = 11
	out := specimen.Paper{Title: f.Title(), Dated: dated(s.day()), Signer: "Người yêu cầu"}
	for _, row := range f.Show(typed) {
		line := specimen.Field{Label: row.Label.VI, Value: row.Value.VI}
		fits := len([]rune(line.Label)) < 36 && len(out.Fields) < lines
		if line.Value != "" && fits && !slices.Contains(out.Fields, line) {
			out.Fields = append(out.Fields, line)
		}
	}
	return out
}

// fileOnline has the applicant send a draft, and the clerk accept it.
func (s *story) fileOnline(p directory.Procedure) error {
	if err := s.signIn(); err != nil {
		return err
	}
	drafts := &s.at.Drafts
	id, err := drafts.Start(s.ctx, s.account, p.Code, s.at.Code)
	if err != nil {
		return err
	}
	problems, err := drafts.SaveAnswers(s.ctx, s.account, id, s.answers.values())
	if err = cmp.Or(err, formFault(p, problems)); err != nil {
		return err
	}
	if slices.ContainsFunc(p.Requirements, func(r directory.Requirement) bool { return r.ID == "identity" }) {
		s.papers = append(s.papers, paper{"identity", identityPaper(s.who, s.day())})
	}
	if s.code, err = s.send(id, s.papers...); err != nil {
		return err
	}
	if err := s.pause(acceptance, 2*hour); err != nil {
		return err
	}
	if s.twist == refused {
		return s.at.Acts.Refuse(s.ctx, s.clerk.Account, s.code,
			"Nội dung này đã có trong một hồ sơ khác của ông/bà đang được giải quyết.", s.token())
	}
	return s.accept()
}

// signIn gives the applicant an account.
func (s *story) signIn() error {
	a := s.Citizen
	if !s.citizen {
		a = directory.Account{
			ID: session.NewAccountID(), Login: s.who.login(), Kind: directory.Citizen, Name: s.who.name,
			Identity: s.who.identity, Phone: s.who.phone, Email: s.who.login() + "@demo.invalid", Address: s.who.address(),
		}
		if err := demo.Retry(s.ctx, func() error { return s.Register(s.ctx, a) }); err != nil {
			return err
		}
	}

	a.Proofs.Identity = directory.ByNational // as after a national sign-in
	s.account = env.Citizen{Account: a, SignedInAt: s.at.Code}
	return nil
}

// send attaches papers to a draft and hands it in.
func (s *story) send(draft string, papers ...paper) (code string, err error) {
	for _, p := range papers {
		upload, err := s.scan(p.Paper)
		if err == nil {
			err = s.at.Drafts.Attach(s.ctx, s.account, draft, p.requirement, *upload)
		}
		if err != nil {
			return "", err
		}
	}
	return s.at.Drafts.Submit(s.ctx, s.account, draft, "vi")
}

// accept accepts what came online. Its fee comes by transfer.
func (s *story) accept() (err error) {
	if s.code, err = s.at.Acts.Accept(s.ctx, s.clerk.Account, s.code, s.token()); err != nil {
		return err
	}
	row, err := s.at.Ledger.RowByCode("history", s.code, func(r store.Row) bool { return r.Kind == store.RowRoot })
	if s.root = row.Chain; err != nil || s.fee.Means == 0 {
		return err
	}
	if s.twist == unpaid {
		_, err := s.at.Drafts.Start(s.ctx, s.account, birth.code, s.at.Code)
		return err
	}

	transfer := payment.Choice{Copies: s.fee.Copies, Means: dossier.Transfer}
	return office.Batches{Acts: &s.at.Acts}.Settle(s.ctx, s.clerk.Account, s.root, transfer, 0, s.token())
}

// askAgain has the specialist ask for a better copy of the first paper, and the applicant bring it.
func (s *story) askAgain() error {
	if len(s.papers) == 0 {
		return nil
	}
	p := s.papers[0]
	demand := office.Demand{Until: s.at.Acts.NextDay(10), Wants: []dossier.Want{{
		Requirement: p.requirement, Reason: "Giấy tờ mới có mặt trước. Đề nghị ông/bà nộp lại đủ cả hai mặt, rõ nét.",
	}}}
	if err := s.at.Acts.Ask(s.ctx, s.specialist(s.at).Account, s.root, demand, s.token()); err != nil {
		return err
	}
	s.due = time.Time{} // the clock stands
	if err := s.pause(reply, 2*workday); err != nil {
		return err
	}
	p.Fields = append(slices.Clip(p.Fields), specimen.Field{Label: "Mặt sau", Value: "Không có ghi chú"})
	if !s.online {
		return s.bring(p)
	}
	id, err := s.at.Drafts.StartReply(s.ctx, s.account, s.code)
	if err == nil {
		_, err = s.send(id, p)
	}
	return err
}

// bring hands a paper in at the desk.
func (s *story) bring(p paper) error {
	upload, err := s.scan(p.Paper)
	if err != nil {
		return err
	}
	upload.Field = p.requirement
	next := func() (first *blob.Upload, _ error) {
		first, upload = upload, nil
		return first, nil
	}
	return s.at.Acts.Complete(s.ctx, s.clerk.Account, s.root, url.Values{}, next, s.token())
}

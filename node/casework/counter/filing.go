package counter

import (
	"cmp"
	"context"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication"
)

// filing is a visit on its way into the store.
type filing struct {
	Visit
	name   digest.Digest // the same whenever its form is sent, so that a form which is mended uses up one code
	by     dossier.Act
	signed signed.Record // the submission
	batch  ledger.Batch

	wrong   *ledger.Batch // the dossier that it replaces, nil for none
	changed *dossier.Changed
	after   *dossier.After
	checked dossier.Checker // by whom the applicant of that dossier was
}

// check judges a visit and signs its submission. It writes nothing.
func (r *Reception) check(actor directory.Account, v Visit, name digest.Digest) (*filing, error) {
	today := r.Today()
	p, ok := r.Catalogue.Current(v.Procedure, today)
	if v.Local != nil { // it stands for no procedure that the catalogue has, or has withdrawn
		ok = p.Code != v.Local.Code
		p = v.Local.Procedure()
	}
	if !ok {
		return nil, refusal(dossier.RuleProcedure, "Thủ tục này không có hiệu lực hôm nay. Hãy chọn thủ tục khác.",
			"This procedure is not in force today. Choose another.")
	}
	if len(v.Answers) == 0 {
		v.Answers = []byte("{}")
	}
	f := &filing{Visit: v, name: name, by: r.Rights.ActOn(actor, account.Accepting(p))}
	f.InCharge = cmp.Or(v.InCharge, r.OfficeFor(p))
	err := cmp.Or(r.mayReceive(actor, f.by, p), v.checkPeople(actor, today), v.checkPapers(p), r.checkAnswers(v, p))
	if err != nil {
		return nil, err
	}
	if err := r.takeOver(actor, f, p); err != nil {
		return nil, err
	}
	if err := r.followError(actor, f); err != nil {
		return nil, err
	}
	if f.Certifies, err = r.certified(actor, v, p); err != nil {
		return nil, err
	}

	s := r.submission(f, p)
	demands := r.Routes.Terms(p, terms.Filed(s))
	if office := demands.InCharge(); office != "" {
		f.InCharge = r.Routes.StandsFor(office)
		s = r.submission(f, p)
	}
	s.Chosen = demands.Chosen()
	if s.Validate() != nil {
		return nil, refusal(dossier.RuleText, "Có nội dung quá dài hoặc không hợp lệ. Hãy rút gọn.",
			"Something is too long or malformed. Shorten it.")
	}
	if v.Refusal == "" { // a refusal may be for the very reason that no office here is in charge
		if err := demands.Delivery.Check(dossier.Delivery{Method: v.Intake.ReturnBy, Desk: v.Intake.ReturnAt}); err != nil {
			return nil, err
		}
		if f.batch.Plan, err = r.plan(p, f.InCharge, s); err != nil {
			return nil, err
		}
	}
	f.signed, err = dossier.SignSubmission(r.Key(), s)
	return f, err
}

// certified returns the entries that a visit makes in the books of certification, or prepares.
func (r *Reception) certified(actor directory.Account, v Visit, p directory.Procedure) ([]certentry.Entry, error) {
	switch {
	case !v.Done:
		return v.Certifies, nil
	case len(v.Certifies) > 0:
		return r.Books.Check(actor, p, v.Certifies)
	case !dossier.AtOnce(p):
		return nil, nil
	}
	counts := v.Fee.Case(tariff.Case{}.WithAnswers(v.Answers))
	return r.Books.Implied(p, v.Applicant, v.Intake.Subject, counts, v.Note)
}

func (f *filing) certifies() bool { return f.Done && len(f.Certifies) > 0 }

// OfficeFor is the office in charge where the officer names none: the procedure's own, else this one or the one above
// it that has the procedure's level. It is "" where the officer must choose.
func (r *Reception) OfficeFor(p directory.Procedure) directory.OfficeCode {
	level, office := r.Routes.Heirs().InCharge(p)
	if office != "" {
		return office
	}
	code, _ := directory.Ancestor(r.Code, level, r.Today(), r.Directory.Office)
	return code
}

func (r *Reception) mayReceive(actor directory.Account, by dossier.Act, p directory.Procedure) error {
	if r.HasClosed() {
		return refusal(dossier.RuleOffice, "Cơ quan đã ngừng hoạt động. Hãy hướng dẫn người dân đến cơ quan tiếp quản.",
			"This office has closed. Send the person to its successor.")
	}
	for _, a := range dossier.Allowed(dossier.State{}, dossier.Plan{}, by) {
		if a.Kind == action.Accepted && a.Why != nil {
			return r.Rights.NameWhoMay(a.Why, action.Accepted, account.Accepting(p))
		}
	}
	return r.Rights.RequireSight(op, actor, p.Code, p.Version)
}

func (r *Reception) submission(f *filing, p directory.Procedure) dossier.Submission {
	in := f.Intake
	in.Channel, in.Officer, in.InCharge = cmp.Or(in.Channel, dossier.InPerson), f.by.Name, ""
	if f.InCharge != r.Code {
		in.InCharge = string(f.InCharge)
	}
	if in.Channel == dossier.Assisted && in.Helper.Name == "" {
		in.Helper = dossier.Applicant{Account: f.by.Account, Name: f.by.Name}
	}
	in.CardSeen = in.CardSeen && in.Channel != dossier.Postal

	who := f.Applicant
	who.Address, _ = r.Routes.SharedLists().Address(who.Address)

	return dossier.Submission{
		Version: 1, Code: dossier.SubmissionCode([8]byte(f.name[:])), Procedure: p.Code, ProcVersion: p.Version,
		Office: string(r.Code), Portal: string(r.Code), At: f.by.At, Edition: f.by.Edition,
		Applicant: who, Answers: f.Answers, Attachments: f.Papers, Lang: cmp.Or(f.Lang, "vi"), Intake: &in,
		Reused: f.Reused, Chosen: f.Chosen, Changed: f.changed, After: f.after, Checked: f.checked, Local: f.Local,
	}
}

func (r *Reception) plan(
	p directory.Procedure, office directory.OfficeCode, s dossier.Submission,
) (dossier.Plan, error) {
	if !r.Drafts.InCharge(p, office) {
		return dossier.Plan{}, refusal(RuleInCharge, "Chọn cơ quan có thẩm quyền giải quyết thủ tục này.",
			"Choose an office that is in charge of this procedure.")
	}
	if err := r.reaches(office); err != nil {
		return dossier.Plan{}, err
	}
	return r.Routes.PlanNow(s)
}

// reaches refuses an office whose node can take nothing. One that never had a node gets the dossier on paper.
func (r *Reception) reaches(office directory.OfficeCode) error {
	peer, err := r.Directory.Resolve(replication.Name(office))
	if office == r.Code || err != nil || peer.Keys != nil {
		return nil
	}
	return refusal(RuleInCharge, "Cơ quan này tạm thời không nhận được hồ sơ. Hãy hướng dẫn người dân nộp tại đó.",
		"That office cannot take dossiers at present. Send the person to its desk.")
}

// Refuses tells why an officer cannot receive a procedure for an office, whatever is typed. It is nil if they can.
func (r *Reception) Refuses(actor directory.Account, p directory.Procedure, office directory.OfficeCode) error {
	if err := r.mayReceive(actor, r.Rights.ActOn(actor, account.Accepting(p)), p); err != nil {
		return err
	}
	return r.reaches(office)
}

// begin accepts or refuses a filing, or asks for what it misses.
func (r *Reception) begin(ctx context.Context, f *filing) error {
	b := &f.batch
	if f.accepts() {
		return r.Acts.Admit(ctx, b, f.by, f.signed, f.name)
	}
	add := func(e dossier.Event, err error) error {
		if err != nil {
			return err
		}
		return r.Acts.Add(ctx, b, e)
	}
	if f.Refusal != "" {
		return add(dossier.Refuse(b.State, f.signed, f.by, env.Visible(f.Refusal)))
	}
	if err := add(dossier.Enter(f.signed, f.by)); err != nil {
		return err
	}
	b.Change.Also(func(t *store.Tx) error { return t.PutSubmission(f.signed) })
	return add(r.Acts.Asking(b.Held, f.by, f.Wants, f.Note, f.Until))
}

// finish takes the fee of a filing that was accepted, and then hands it back or sends it on.
func (r *Reception) finish(
	ctx context.Context, actor directory.Account, f *filing, drawer *payment.Drawer, pen Pen,
) (err error) {
	if !f.accepts() {
		return nil
	}
	b := &f.batch
	switch {
	case f.after != nil:
		err = r.takeFromError(ctx, actor, f, drawer)
	case f.wrong != nil:
		err = r.replace(ctx, actor, f, drawer)
	default:
		_, err = drawer.Take(ctx, b.State, b.Plan, f.by, f.Fee, r.adder(ctx, b))
	}
	if err != nil {
		return err
	}
	if f.Done {
		return r.handBack(ctx, f, pen)
	}
	if chain := b.State.Chain; len(f.Certifies) > 0 {
		b.Change.Also(func(t *store.Tx) error { return r.Books.Prepare(t, chain, f.Certifies) })
	}
	return r.Acts.SendOn(ctx, b, f.by)
}

// adder adds the events of a drawer to a batch.
func (r *Reception) adder(ctx context.Context, b *ledger.Batch) payment.AddEvent {
	return func(e dossier.Event) (dossier.State, error) {
		err := r.Acts.Add(ctx, b, e)
		return b.State, err
	}
}

// handBack ends a filing at the counter. The event names its numbers in the books of certification.
func (r *Reception) handBack(ctx context.Context, f *filing, pen Pen) error {
	b, note := &f.batch, env.Visible(f.Note)
	if f.by.Booked = f.certifies(); f.by.Booked {
		numbers, err := pen.Enter(b.State, f.by, f.Certifies)
		if err != nil {
			return err
		}
		if !f.Certifies[0].Typed {
			note = strings.TrimSuffix(numbers+"; "+note, "; ")
		}
	}
	e, err := dossier.Record(action.Served, b.State, b.Plan, f.by, note)
	if err != nil {
		return err
	}
	b.Change.Notices = nil // the person has the result in hand
	return r.Acts.Add(ctx, b, e)
}

package printing

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/slip"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/label"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/party"
)

// about is a draft with what any sheet may say of a dossier in some state. Its name is still to be ended.
func (p *Printer) about(s dossier.State, k letter.Kind, office string, at time.Time) draft {
	sub, who, procedure := s.Submission, s.Submission.Applicant, p.procedure(s)
	d := draft{
		name: s.Chain.String() + "/" + string(k) + "/", kind: k, office: office, at: at,
		due: env.Millis(s.Due * 1000), ref: published.RefOfRoot(s),
	}
	_, serial, accepted := strings.Cut(s.Code, "-")
	if accepted {
		d.formsOf = env.Millis(s.AcceptedAt())
	}
	d.values = printtemplate.Values{
		"code": cmp.Or(s.Code, sub.Code), "serial": cmp.Or(serial, sub.Code), "name": who.Name, "handed_by": who.Name,
		"identity": i18n.VI.Identity(who.Identity), "phone": who.Phone, "email": who.Email,
		"address":   resulttemplate.InAddresses(who.Address),
		"procedure": procedure.Name.VI, "procedure_code": sub.Procedure, "field": p.fieldName(procedure.Field),
		"limit": i18n.VI.Limit(procedure.Limit), "in_charge": p.officeName(cmp.Or(sub.ForAnother(), s.Office), at),
		"elsewhere": sub.ForAnother(), "received": printtemplate.Moment(d.formsOf), "due": printtemplate.Moment(d.due),
		"arrived": printtemplate.Moment(env.Millis(s.ArrivedAt)), "sets": twoDigits(1),
		"delivery": p.deliveryWords(s, at),
		"decided":  printtemplate.Moment(env.Millis(s.DecidedAt)),
		"channel":  i18n.VI.T("letter.channel_" + strconv.Itoa(int(sub.Channel()))),
	}
	if localterms.IsStandIn(sub.Procedure) {
		d.values["procedure_code"] = i18n.VI.T("letter.no_code")
	}
	if procedure.Version == localterms.Unentered {
		d.values["limit"] = ""
	}
	if in := sub.Handing(); in != nil {
		addIntake(d.values, *in)
	}
	d.values["subject"] = subject(sub, k)
	return d
}

// subject follows the name of the procedure. It says whom and what the dossier is about, and then what the counter has
// noted. A notice that hangs in public names no further person.
func subject(s dossier.Submission, k letter.Kind) (said string) {
	matter := party.About(s)
	for _, p := range matter.Persons {
		if k != letter.Posting {
			said = sentences(said, p.Role.Name().VI+": "+p.InLetter(s))
		}
	}
	for _, plot := range matter.Plots {
		said = sentences(said, i18n.Upper(resulttemplate.InAddresses(plot.String())))
	}
	if matter.Plots == nil {
		said = sentences(said, matter.Object)
	}

	said = sentences(said, dossier.DetailsOf(s, nil).Subject)
	switch {
	case s.Earlier != nil:
		return sentences(said, i18n.VI.T("earlier.moved", s.Earlier.Code))
	case s.Changed != nil:
		return sentences(said, i18n.VI.T("change.from", s.Changed.Code))
	}
	return said
}

func twoDigits(n uint32) string { return fmt.Sprintf("%02d", n) }

func (p *Printer) procedure(s dossier.State) directory.Procedure {
	procedure, _ := p.Catalogue.Procedure(s.Submission.Procedure, cmp.Or(s.ProcVersion, s.Submission.ProcVersion))
	return terms.Adjust(procedure, s.Submission.Filer, s.Case)
}

func (p *Printer) fieldName(id string) string {
	for _, f := range p.Catalogue.Fields(p.Today()) {
		if f.ID == id {
			return f.Name.VI
		}
	}
	return id
}

func addIntake(v printtemplate.Values, in dossier.Intake) {
	vi, f, a := i18n.VI, in.Filer, in.Authority
	v["post_item"], v["helper"] = in.PostItem, in.Helper.Name
	v["sets"] = twoDigits(uint32(max(in.Sets, 1)))
	if f.Name == "" {
		return
	}
	v["handed_by"], v["filer"], v["filer_identity"] = f.Name, f.Name, vi.Identity(f.Identity)
	v["filer_address"], v["filer_phone"], v["filer_email"] = resulttemplate.InAddresses(f.Address), f.Phone, f.Email
	v["authority"] = vi.T("letter.authority_" + strconv.Itoa(int(a.Kind)))
	v["authority_number"], v["relation"] = a.Number, a.Relation
	if a.Date != "" {
		v["authority_date"] = vi.Day(a.Date)
	}
}

// letter drafts a letter from the dossier as its event left it.
func (p *Printer) letter(t ledger.Tree, l letter.Letter) (draft, error) {
	then, err := dossier.Replay(t.Chain[:l.Length])
	if err != nil {
		return draft{}, err
	}
	if l.Kind != letter.Receipt || !then.OnItsWay() || t.Root.OnItsWay() {
		return letterAsOf(p, t, l, then)
	}

	// The date has become known since. This slip is kept beside the one without it.
	slip, err := p.Desk.SlipOf(t)
	if err != nil {
		return draft{}, err
	}
	then.Due, then.ArrivedAt = slip.Due.Unix(), t.Root.ArrivedAt
	d, err := letterAsOf(p, t, l, then)
	d.name += "/dated"
	return d, err
}

// letterAsOf drafts a letter from a state of its dossier.
func letterAsOf(p *Printer, t ledger.Tree, l letter.Letter, then dossier.State) (d draft, err error) {
	d = p.about(then, l.Kind, l.Office, l.At)
	d.name, d.until = d.name+l.Event.String(), l.Until
	d.actor = actorOf(t, l)
	v := d.values
	v["officer"], v["reason"], v["until"] = l.Officer, l.Reason, printtemplate.Moment(l.Until)
	if v["n"], err = p.number(l, v["serial"]); err != nil {
		return d, err
	}
	if l.Deputy {
		v["deputy"] = i18n.VI.T("letter.deputy")
	}
	if l.Kind == letter.Receipt && l.N > 1 {
		d.edition = i18n.VI.T("letter.given_again", l.N-1)
	}

	owner := t.Root.Submission.Applicant.Account
	d.inAccount = owner != "" && !owner.IsGuest()
	d.toFormer = dossier.OwnFrom(then.Corrections) != dossier.OwnFrom(t.Root.Corrections)
	if l.Kind == letter.Receipt || l.Kind == letter.Ask {
		if then.SlipFrom == t.Root.SlipFrom && slip.IsPrinted(p.Code, &t.Root) {
			d.secretOf, d.slipFrom = t.Root.Chain, then.SlipFrom
		}
		if then.Submission.Applicant.Account.IsGuest() { // a guest's slip of release 0.7 may be kept without a secret
			d.name += "/secret"
		}
	}
	switch l.Kind {
	case letter.Receipt:
		t.Plan.Procedure = p.procedure(then) // its case may have been corrected since
		d.rows, v["parts"] = paperRows(p.procedure(then), then), partDates(p, then, t.Plan)
		p.addTerms(&d, then)
		v["explanation"], err = p.explanation(t, d.due)
	case letter.Ask:
		for i, name := range letter.Wanted(p.procedure(then), l.Wants) {
			d.rows = append(d.rows, printtemplate.Values{"item": name.VI, "remark": l.Wants[i].Reason})
		}
	case letter.Extend:
		v["due"] = printtemplate.Moment(l.Due)
	case letter.Stop, letter.Withdraw, letter.Discontinue:
		v["originals_at"] = dossier.OriginalsAt(&then)
		err = addStop(v, t.Chain[l.Length-1].Event)
	case letter.Paid, letter.Refunded:
		addPayment(&d, l, t.Chain)
		err = p.addMoved(&d, l, t)
	}
	return d, err
}

// actorOf finds who wrote the event of a letter, which may be in a child chain.
func actorOf(t ledger.Tree, l letter.Letter) dossier.Actor {
	for _, kid := range t.Kids {
		for _, e := range kid {
			if e.ID() == l.Event {
				return e.Event.Actor
			}
		}
	}
	return t.Chain[l.Length-1].Event.Actor
}

// number is a letter's place in this office's series of the year. Another office's letter has none here. One that
// this office wrote before it had a series, or regained after a loss, is numbered after its dossier.
func (p *Printer) number(l letter.Letter, serial string) (string, error) {
	n, err := lifecycle.View(p.Store, func(t *store.Tx) (uint32, error) { return t.Prints().NumberOf(l.Event) })
	switch {
	case err != nil || l.Office != string(p.Code):
		return "", err
	case n == 0:
		return serial + "." + strconv.Itoa(l.N), nil
	}
	return twoDigits(n), nil
}

// explanation is what the two times of a receipt do not say themselves. One that is given again has the due date of
// that day, which is explained only if it follows from the time limit alone.
func (p *Printer) explanation(t ledger.Tree, due time.Time) (string, error) {
	if due.IsZero() {
		return "", nil
	}
	slip, err := p.Desk.SlipOf(t)
	if err != nil || slip.Explanation.Due.IsZero() {
		return "", err
	}

	x := slip.Explanation
	if !due.Equal(slip.Due) {
		days, err := p.Days()
		if err != nil {
			return "", err
		}
		x = days.Explain(x.Received, t.Plan.Procedure.Limit, due)
	}
	if x.Due.IsZero() {
		return "", nil
	}

	lines := label.Explain(i18n.VI, x)
	if len(lines) < 3 {
		return "", nil
	}
	return strings.Join(lines[1:len(lines)-1], " "), nil
}

// addStop says why a dossier ended, and who asked for that and when.
func addStop(v printtemplate.Values, e dossier.Event) error {
	b, err := dossier.BodyOf[dossier.Stopped](e)
	v["cause"], v["filer"] = i18n.VI.T("act.cause_"+strconv.Itoa(int(b.Cause))), b.By
	if err != nil || b.Cause != dossier.Withdrawn {
		return err
	}
	v["requester"], v["requested"] = cmp.Or(b.By, v["name"]), printtemplate.Moment(env.Millis(cmp.Or(b.AskedAt, e.At)))
	if b.Reply == nil {
		return nil
	}
	reply, err := dossier.ReadReply(*b.Reply)
	v["online"], v["requested"] = i18n.VI.T("letter.channel_0"), printtemplate.Moment(env.Millis(reply.At))
	return err
}

// paperRows list what was handed in on paper, and then what came as files alone.
func paperRows(p directory.Procedure, s dossier.State) (rows []printtemplate.Values) {
	all := slices.Clone(s.Details().Papers)
	files, names := map[string]int{}, map[string]string{}
	for _, r := range p.Requirements {
		names[r.ID] = party.WithSerial(r.Name.VI, s.Details())
	}
	var others []printtemplate.Values
	for _, a := range s.Papers() {
		if names[a.Requirement] == "" {
			others = append(others, printtemplate.Values{"item": env.FileName(a.Name, a.MediaType), "files": "1"})
		} else {
			files[a.Requirement]++
		}
	}
	for _, r := range p.Requirements {
		if files[r.ID] > 0 && !slices.ContainsFunc(all, func(h dossier.Handed) bool { return h.Requirement == r.ID }) {
			all = append(all, dossier.Handed{Requirement: r.ID})
		}
	}
	for _, h := range all {
		rows = append(rows, paperRow(h, cmp.Or(names[h.Requirement], h.Title), files[h.Requirement]))
	}
	return append(rows, others...)
}

func paperRow(h dossier.Handed, name string, files int) printtemplate.Values {
	v := printtemplate.Values{"item": name}
	for column, n := range map[string]int{
		"originals": int(h.Originals), "certified": int(h.Certified), "copies": int(h.Copies), "files": files,
	} {
		if n > 0 {
			v[column] = strconv.Itoa(n)
		}
	}
	switch {
	case h.Held:
		v["remark"] = i18n.VI.T("letter.paper_held")
	case h.Shown:
		v["remark"] = i18n.VI.T("letter.paper_shown")
	}
	return v
}

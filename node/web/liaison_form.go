package web

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/liaison"
	"motcua/node/page"
	"motcua/node/sheet"
	"motcua/node/text"
)

// consultRows is how many offices one form asks. The form can be sent again for more.
const consultRows = 5

// liaisonInput is what the fields of the work with others have read.
type liaisonInput struct {
	addressees []liaison.Addressee
	late       bool // the last of their days lies after the due date
	awaited    digest.Digest
	opinion    dossier.Opinion
	amount     uint64
	settlement dossier.Settlement
}

func (x *actCall) on(token string) liaison.On {
	return liaison.On{Actor: x.actor, Chain: x.shown.Chain, Token: token}
}

// proposed is what the catalogue suggests for the form. Where that fails it is empty, and the act says why.
func (x *actCall) proposed() liaison.Proposal {
	p, _ := x.liaison.Propose(x.entry.Kind, x.shown.Chain)
	return p
}

func wordsField(x *actCall, name, label string) page.Field {
	f := page.NoteField(x.l, x.typed.Get(name))
	f.Name, f.Label, f.Hint, f.Optional = name, x.l.T(label), x.l.T("liaison.seen"), false
	return f
}

func lineField(x *actCall, name, label string) page.Field {
	return page.Field{
		Name: name, Label: x.l.T(label), Kind: page.TextField, Value: x.typed.Get(name), Max: 200,
		MaxBytes: dossier.MaxName, Optional: true,
	}
}

// choiceField offers some options. A single one is chosen already.
func choiceField(x *actCall, name, label string, options []page.Option) page.Field {
	for i := range options {
		options[i].Chosen = len(options) == 1 || options[i].Value == x.typed.Get(name)
	}
	return page.Field{Name: name, Label: x.l.T(label), Kind: page.RadioField, Options: options}
}

// numberedField offers the values from 1 to last, whose words are under the key of its label and their number.
func numberedField[N ~uint8](x *actCall, name string, last N) page.Field {
	var options []page.Option
	for n := range last {
		key := fmt.Sprintf("liaison.%s_%d", name, n+1)
		options = append(options, page.Option{Value: fmt.Sprint(n + 1), Label: x.l.T(key)})
	}
	return choiceField(x, name, "liaison."+name, options)
}

func readNumbered[N ~uint8](x *actCall, name string, last N, into *N) []page.Problem {
	n, _ := strconv.ParseUint(x.typed.Get(name), 10, 8)
	*into = N(n)
	return x.faultUnless(n > 0 && N(n) <= last, name, "liaison.choose")
}

func askedWhatFields(x *actCall) []page.Field {
	f := wordsField(x, "note", "liaison.question")
	f.Value = cmp.Or(f.Value, x.proposed().Question)
	return []page.Field{f}
}

func answerDayField(x *actCall, name string, p liaison.Proposal) page.Field {
	f := page.DayField(x.l, name, "liaison.day", x.typed.Get(name))
	if p.Day != "" {
		f.Value = cmp.Or(f.Value, x.l.Day(p.Day))
	}
	if p.Silence != "" {
		f.Hint = x.l.T("liaison.silence_hint", x.l.Day(p.Day), p.Silence)
	}
	return f
}

func consulteeControls(row int) (office, day string) {
	return fmt.Sprint("office-", row+1), fmt.Sprint("until-", row+1)
}

func consulteeFields(x *actCall) (out []page.Field) {
	var offices []page.Option
	for _, o := range x.lookup.offices.Offices(x.date()) {
		if o.Code != x.here && x.lookup.enrolled(x.call, o.Code) {
			offices = append(offices, page.Option{Value: string(o.Code), Label: x.lookup.officeName(x.call, o.Code)})
		}
	}
	proposed := x.proposed()
	for row := range max(1, min(consultRows, len(offices))) {
		name, dayName := consulteeControls(row)
		who := page.Field{
			Name: name, Label: x.l.T("liaison.office", row+1), Kind: page.SelectField, Optional: row > 0,
		}
		for _, o := range offices {
			o.Chosen = o.Value == x.typed.Get(name)
			who.Options = append(who.Options, o)
		}
		day := answerDayField(x, dayName, proposed)
		if day.Label = x.l.T("liaison.day_of", row+1); row > 0 {
			day.Hint = ""
		}
		out = append(out, who, day)
	}
	return append(out, lateFields(x)...)
}

func readConsultees(x *actCall) (faults []page.Problem) {
	for row := range consultRows {
		name, day := consulteeControls(row)
		if code := x.typed.Get(name); code != "" {
			enrolled := x.lookup.enrolled(x.call, directory.OfficeCode(code))
			faults = slices.Concat(faults, x.faultUnless(enrolled, name, "liaison.choose"), addAddressee(x, code, day))
		}
	}
	return checkLate(x, append(faults, x.faultUnless(len(x.got.addressees) > 0, "office-1", "liaison.choose")...))
}

func addAddressee(x *actCall, name, control string) []page.Problem {
	day, faults := typedDay(x.l, x.typed, control)
	x.got.addressees = append(x.got.addressees, liaison.Addressee{Name: name, Day: day})
	if why := x.liaison.RefusesDay(day); why != nil && faults == nil {
		return []page.Problem{{Field: control, Text: x.in(why.Message)}}
	}
	return faults
}

func addresseeFields(x *actCall) []page.Field {
	p, body := x.proposed(), lineField(x, "body", "liaison.body")
	body.Value, body.Hint, body.Optional = cmp.Or(body.Value, p.Name), x.l.T("liaison.body_hint"), false
	return append([]page.Field{body, answerDayField(x, "until", p)}, lateFields(x)...)
}

func readAddressee(x *actCall) []page.Problem {
	return checkLate(x, addAddressee(x, typed(x.typed, "body"), "until"))
}

// awaited are those that the act of the form can be about.
func awaited(x *actCall) []sheet.Exchange {
	return slices.DeleteFunc(slices.Clone(x.shown.Exchanges), func(e sheet.Exchange) bool {
		if x.entry.Kind == act.Answered {
			return e.Asker != x.shown.Chain || !e.Answerable
		}
		return e.Asker != x.shown.Chain || e.Closed != 0 || e.Duty
	})
}

func awaitedFields(x *actCall) []page.Field {
	var options []page.Option
	for _, e := range awaited(x) {
		hint := text.Address(exchangeLabel(x.call, x.shown, e), x.l.T("step.due", x.l.Time(e.Due.Time())))
		options = append(options, page.Option{Value: e.ID.String(), Label: exchangeName(x.call, e), Hint: hint})
	}
	return []page.Field{choiceField(x, "of", "liaison.who", options)}
}

func readAwaited(x *actCall) []page.Problem {
	id, err := digest.Parse(x.typed.Get("of"))
	x.got.awaited = id
	return x.faultUnless(err == nil, "of", "liaison.choose")
}

func opinionFields(x *actCall) []page.Field {
	out := []page.Field{
		numberedField(x, "verdict", dossier.Lacks), wordsField(x, "reason", "liaison.words"),
		lineField(x, "number", "liaison.number"),
	}
	if x.entry.Kind == act.Answered {
		out[0].Options[0].Hint = x.l.T("liaison.verdict_1_hint")
	}
	if slices.ContainsFunc(awaited(x), func(e sheet.Exchange) bool { return e.Duty }) {
		amount := lineField(x, "amount", "liaison.amount")
		amount.Mode, amount.Width = "numeric", "m"
		out = append(out, amount)
	}
	return out
}

func readOpinion(x *actCall) []page.Problem {
	x.got.opinion = dossier.Opinion{Text: x.got.reason, Number: typed(x.typed, "number")}
	amount, ok := typedMoney(x.typed, "amount")
	x.got.amount = amount
	return append(readNumbered(x, "verdict", dossier.Lacks, &x.got.opinion.Verdict),
		x.faultUnless(ok || typed(x.typed, "amount") == "", "amount", "fault.money")...)
}

func settlementFields(x *actCall) []page.Field {
	return []page.Field{numberedField(x, "how", dossier.DutyDropped), wordsField(x, "reason", "liaison.proof")}
}

func readSettlement(x *actCall) []page.Problem {
	return readNumbered(x, "how", dossier.DutyDropped, &x.got.settlement)
}

func enclosureFields(x *actCall) []page.Field {
	return []page.Field{{Name: fileControl, Label: x.l.T("liaison.file"), Kind: page.FileField, Optional: true}}
}

func remarkFields(x *actCall) []page.Field {
	return []page.Field{wordsField(x, "note", "liaison.remark")}
}

func partFields(x *actCall) []page.Field {
	var options []page.Option
	for _, p := range x.shown.Parts {
		if p.Part.Waits() {
			options = append(options, page.Option{Value: p.Part.Step, Label: x.in(p.Part.Name)})
		}
	}
	note := lineField(x, "reason", "liaison.part_note")
	if b := x.shown.Bill; b != nil && !b.Settled() {
		note.Label, note.Hint, note.Optional = x.l.T("fee.why_unpaid"), x.l.T("own_rate.why_only"), false
	}
	out := []page.Field{choiceField(x, "part", "liaison.part", options), page.MethodField(x.l, x.typed.Get("method"))}
	return append(append(out, settleFields(x)...), note)
}

func readPart(x *actCall) []page.Problem {
	return append(x.faultUnless(x.typed.Get("part") != "", "part", "liaison.choose"), readMethod(x)...)
}

func leadWithQuestion(x *actCall, key string) string {
	for _, e := range x.shown.Exchanges {
		if e.ID == x.shown.Chain {
			return x.l.T(key, e.Question)
		}
	}
	return ""
}

func consultOffices(ctx context.Context, x *actCall, token string) error {
	return x.liaison.Consult(ctx, x.on(token), x.got.note, x.got.addressees...)
}

func giveOpinion(ctx context.Context, x *actCall, token string) error {
	return x.liaison.Opine(ctx, x.on(token), x.got.opinion, x.got.file)
}

func writeOutside(ctx context.Context, x *actCall, token string) error {
	return x.liaison.Refer(ctx, x.on(token), x.entry.Kind, x.got.addressees[0], x.got.note)
}

func recordAnswer(ctx context.Context, x *actCall, token string) error {
	in := dossier.Answered{Referral: x.got.awaited, Opinion: x.got.opinion, Amount: x.got.amount}
	return x.liaison.Answer(ctx, x.on(token), in, x.got.file)
}

func stopWaiting(ctx context.Context, x *actCall, token string) error {
	return x.liaison.Lapse(ctx, x.on(token), x.got.awaited, x.got.reason)
}

func settleDuty(ctx context.Context, x *actCall, token string) error {
	return x.liaison.Settle(ctx, x.on(token), x.got.settlement, x.got.reason, x.got.file)
}

func returnPart(ctx context.Context, x *actCall, token string) error {
	in := dossier.PartReturned{Step: x.typed.Get("part"), Method: x.got.method, Note: x.got.reason}
	return x.liaison.ReturnPart(ctx, x.on(token), in)
}

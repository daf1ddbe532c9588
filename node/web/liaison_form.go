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

// liaisonActs are the acts of the work with other offices and with outside bodies.
type liaisonActs struct {
	liaison *liaison.Liaison
	fees    *feeActs
}

// liaisonInput is what the fields of the work with others have read.
type liaisonInput struct {
	addressees []liaison.Addressee
	late       bool // the last of their days lies after the due date
	awaited    digest.Digest
	opinion    dossier.Opinion
	amount     uint64
	settlement dossier.Settlement
}

func actOn(x *actCall, token string) liaison.On {
	return liaison.On{Actor: x.actor, Chain: x.shown.Chain, Token: token}
}

// proposed is what the catalogue suggests for the form. Where that fails it is empty, and the act says why.
func (h *liaisonActs) proposed(x *actCall) liaison.Proposal {
	p, _ := h.liaison.Propose(x.entry.Kind, x.shown.Chain)
	return p
}

func wordsField(x *actCall, name, label string) page.Field {
	f := page.NoteField(x.l, x.typed.Get(name))
	f.Name, f.Label, f.Hint, f.Optional = name, x.l.T(label), x.l.T("liaison.seen"), false
	return f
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

func (h *liaisonActs) askedWhatFields(x *actCall) []page.Field {
	f := wordsField(x, "note", "liaison.question")
	f.Value = cmp.Or(f.Value, h.proposed(x).Question)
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

func (h *liaisonActs) consulteeFields(x *actCall) (out []page.Field) {
	var offices []page.Option
	for _, o := range x.lookup.offices.Offices(x.date()) {
		if o.Code != x.here && x.lookup.enrolled(x.call, o.Code) {
			offices = append(offices, page.Option{Value: string(o.Code), Label: x.lookup.officeName(x.call, o.Code)})
		}
	}
	proposed := h.proposed(x)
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

func (h *liaisonActs) readConsultees(x *actCall) (faults []page.Problem) {
	for row := range consultRows {
		name, day := consulteeControls(row)
		if code := x.typed.Get(name); code != "" {
			enrolled := x.lookup.enrolled(x.call, directory.OfficeCode(code))
			faults = slices.Concat(faults, x.faultUnless(enrolled, name, "liaison.choose"), h.addAddressee(x, code, day))
		}
	}
	return h.checkLate(x, append(faults, x.faultUnless(len(inputOf[liaisonInput](x).addressees) > 0, "office-1", "liaison.choose")...))
}

func (h *liaisonActs) addAddressee(x *actCall, name, control string) []page.Problem {
	day, faults := typedDay(x.l, x.typed, control)
	inputOf[liaisonInput](x).addressees = append(inputOf[liaisonInput](x).addressees, liaison.Addressee{Name: name, Day: day})
	if why := h.liaison.RefusesDay(day); why != nil && faults == nil {
		return []page.Problem{{Field: control, Text: x.in(why.Message)}}
	}
	return faults
}

func (h *liaisonActs) addresseeFields(x *actCall) []page.Field {
	p, body := h.proposed(x), lineField(x, "body", "liaison.body")
	body.Value, body.Hint, body.Optional = cmp.Or(body.Value, p.Name), x.l.T("liaison.body_hint"), false
	return append([]page.Field{body, answerDayField(x, "until", p)}, lateFields(x)...)
}

func (h *liaisonActs) readAddressee(x *actCall) []page.Problem {
	return h.checkLate(x, h.addAddressee(x, typed(x.typed, "body"), "until"))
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
	inputOf[liaisonInput](x).awaited = id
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
	inputOf[liaisonInput](x).opinion = dossier.Opinion{Text: x.got.reason, Number: typed(x.typed, "number")}
	amount, ok := typedMoney(x.typed, "amount")
	inputOf[liaisonInput](x).amount = amount
	return append(readNumbered(x, "verdict", dossier.Lacks, &inputOf[liaisonInput](x).opinion.Verdict),
		x.faultUnless(ok || typed(x.typed, "amount") == "", "amount", "fault.money")...)
}

func settlementFields(x *actCall) []page.Field {
	return []page.Field{numberedField(x, "how", dossier.DutyDropped), wordsField(x, "reason", "liaison.proof")}
}

func readSettlement(x *actCall) []page.Problem {
	return readNumbered(x, "how", dossier.DutyDropped, &inputOf[liaisonInput](x).settlement)
}

func enclosureFields(x *actCall) []page.Field {
	return []page.Field{{Name: fileControl, Label: x.l.T("liaison.file"), Kind: page.FileField, Optional: true}}
}

func remarkFields(x *actCall) []page.Field {
	return []page.Field{wordsField(x, "note", "liaison.remark")}
}

func (h *liaisonActs) partFields(x *actCall) []page.Field {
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
	return append(append(out, h.fees.settleFields(x)...), note)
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

func (h *liaisonActs) consultOffices(ctx context.Context, x *actCall, token string) error {
	return h.liaison.Consult(ctx, actOn(x, token), x.got.note, inputOf[liaisonInput](x).addressees...)
}

func (h *liaisonActs) giveOpinion(ctx context.Context, x *actCall, token string) error {
	return h.liaison.Opine(ctx, actOn(x, token), inputOf[liaisonInput](x).opinion, x.got.file)
}

func (h *liaisonActs) writeOutside(ctx context.Context, x *actCall, token string) error {
	return h.liaison.Refer(ctx, actOn(x, token), x.entry.Kind, inputOf[liaisonInput](x).addressees[0], x.got.note)
}

func (h *liaisonActs) recordAnswer(ctx context.Context, x *actCall, token string) error {
	in := dossier.Answered{Referral: inputOf[liaisonInput](x).awaited, Opinion: inputOf[liaisonInput](x).opinion, Amount: inputOf[liaisonInput](x).amount}
	return h.liaison.Answer(ctx, actOn(x, token), in, x.got.file)
}

func (h *liaisonActs) stopWaiting(ctx context.Context, x *actCall, token string) error {
	return h.liaison.Lapse(ctx, actOn(x, token), inputOf[liaisonInput](x).awaited, x.got.reason)
}

func (h *liaisonActs) settleDuty(ctx context.Context, x *actCall, token string) error {
	return h.liaison.Settle(ctx, actOn(x, token), inputOf[liaisonInput](x).settlement, x.got.reason, x.got.file)
}

func (h *liaisonActs) returnPart(ctx context.Context, x *actCall, token string) error {
	in := dossier.PartReturned{Step: x.typed.Get("part"), Method: x.got.method, Note: x.got.reason}
	return h.liaison.ReturnPart(ctx, actOn(x, token), in)
}

package consultation

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/consultation"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/warning"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/payment"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// consultRows is how many offices one form asks. The form can be sent again for more.
const consultRows = 5

// liaisonActs are the acts of the work with other offices and with outside bodies.
type liaisonActs struct {
	liaison *consultation.Service
	fees    *payment.FeeActs
	rights  *account.Rights
	scans   scanChecks
}

// liaisonInput is what the fields of the work with others have read.
type liaisonInput struct {
	addressees []consultation.Addressee
	late       bool // the last of their days lies after the due date
	awaited    digest.Digest
	opinion    dossier.Opinion
	amount     uint64
	settlement dossier.Settlement
	warnings   warning.List // about the file
	shown      string       // their IDs, if the form shows them
}

func entered(x *desk.ActRequest) *liaisonInput { return desk.InputOf[liaisonInput](x) }

func actOn(x *desk.ActRequest, token string) consultation.On {
	return consultation.On{Actor: x.Actor, Chain: x.Dossier.Chain, Token: token}
}

// proposed is what the catalogue suggests for the form. Where that fails it is empty, and the act says why.
func (h *liaisonActs) proposed(x *desk.ActRequest) consultation.Proposal {
	p, _ := h.liaison.Propose(x.Entry.Kind, x.Dossier.Chain)
	return p
}

func wordsField(x *desk.ActRequest, name, label string) ui.Field {
	f := ui.NoteField(x.Lang, x.Typed.Get(name))
	f.Name, f.Label, f.Hint, f.Optional = name, x.Lang.T(label), x.Lang.T("liaison.seen"), false
	return f
}

// choiceField offers some options. A single one is chosen already.
func choiceField(x *desk.ActRequest, name, label string, options []ui.Option) ui.Field {
	for i := range options {
		options[i].Chosen = len(options) == 1 || options[i].Value == x.Typed.Get(name)
	}
	return ui.Field{Name: name, Label: x.Lang.T(label), Kind: ui.RadioField, Options: options}
}

// numberedField offers the values from 1 to last, whose words are under the key of its label and their number.
func numberedField[N ~uint8](x *desk.ActRequest, name string, last N) ui.Field {
	var options []ui.Option
	for n := range last {
		key := fmt.Sprintf("liaison.%s_%d", name, n+1)
		options = append(options, ui.Option{Value: fmt.Sprint(n + 1), Label: x.Lang.T(key)})
	}
	return choiceField(x, name, "liaison."+name, options)
}

func readNumbered[N ~uint8](x *desk.ActRequest, name string, last N, into *N) []ui.Problem {
	n, _ := strconv.ParseUint(x.Typed.Get(name), 10, 8)
	*into = N(n)
	return x.FaultUnless(n > 0 && N(n) <= last, name, "liaison.choose")
}

func (h *liaisonActs) askedWhatFields(x *desk.ActRequest) []ui.Field {
	f := wordsField(x, "note", "liaison.question")
	f.Value = cmp.Or(f.Value, h.proposed(x).Question)
	return []ui.Field{f}
}

func answerDayField(x *desk.ActRequest, name string, p consultation.Proposal) ui.Field {
	f := ui.DayField(x.Lang, name, "liaison.day", x.Typed.Get(name))
	if p.Day != "" {
		f.Value = cmp.Or(f.Value, x.Lang.Day(p.Day))
	}
	if p.Silence != "" {
		f.Hint = x.Lang.T("liaison.silence_hint", x.Lang.Day(p.Day), p.Silence)
	}
	return f
}

func consulteeControls(row int) (office, day string) {
	return fmt.Sprint("office-", row+1), fmt.Sprint("until-", row+1)
}

func (h *liaisonActs) consulteeFields(x *desk.ActRequest) (out []ui.Field) {
	var offices []ui.Option
	for _, o := range x.Lookup.Offices.Offices(x.Date()) {
		if o.Code != x.Here && x.Lookup.Enrolled(x.Request, o.Code) {
			offices = append(offices, ui.Option{Value: string(o.Code), Label: x.Lookup.OfficeName(x.Request, o.Code)})
		}
	}
	proposed := h.proposed(x)
	more := &ui.Nest{Folded: true}
	for row := range max(1, min(consultRows, len(offices))) {
		name, dayName := consulteeControls(row)
		who := ui.Field{
			Name: name, Label: x.Lang.T("liaison.office", row+1), Kind: ui.SelectField, Optional: row > 0,
		}
		who.Options = ui.Choose(slices.Clone(offices), x.Typed.Get(name))
		day := answerDayField(x, dayName, proposed)
		if day.Label = x.Lang.T("liaison.day_of", row+1); row > 0 {
			day.Hint = ""
		}
		if row == 0 {
			out = append(out, who, day)
			continue
		}
		more.Parts, more.Folded = append(more.Parts, who, day), more.Folded && x.Typed.Get(name) == ""
	}
	if len(more.Parts) > 0 {
		out = append(out, ui.Field{Name: "more-offices", Label: x.Lang.T("liaison.more"), Kind: ui.GroupField, Nest: more})
	}
	return append(out, lateFields(x)...)
}

func (h *liaisonActs) readConsultees(x *desk.ActRequest) (faults []ui.Problem) {
	for row := range consultRows {
		name, day := consulteeControls(row)
		if code := x.Typed.Get(name); code != "" {
			enrolled := x.Lookup.Enrolled(x.Request, directory.OfficeCode(code))
			faults = slices.Concat(faults, x.FaultUnless(enrolled, name, "liaison.choose"), h.addAddressee(x, code, day))
		}
	}
	return h.checkLate(x, append(faults, x.FaultUnless(len(entered(x).addressees) > 0, "office-1",
		"liaison.choose")...))
}

func (h *liaisonActs) addAddressee(x *desk.ActRequest, name, control string) []ui.Problem {
	day, faults := site.TypedDay(x.Lang, x.Typed, control)
	entered(x).addressees = append(entered(x).addressees,
		consultation.Addressee{Name: name, Day: day})
	if why := h.liaison.RefusesDay(day); why != nil && faults == nil {
		return []ui.Problem{{Field: control, Text: x.In(why.Message)}}
	}
	return faults
}

func (h *liaisonActs) addresseeFields(x *desk.ActRequest) []ui.Field {
	p, body := h.proposed(x), desk.LineField(x, "body", "liaison.body")
	body.Value, body.Hint, body.Optional = cmp.Or(body.Value, p.Name), x.Lang.T("liaison.body_hint"), false
	return append([]ui.Field{body, answerDayField(x, "until", p)}, lateFields(x)...)
}

func (h *liaisonActs) readAddressee(x *desk.ActRequest) []ui.Problem {
	return h.checkLate(x, h.addAddressee(x, site.Typed(x.Typed, "body"), "until"))
}

// awaited are those that the act of the form can be about.
func (h *liaisonActs) awaited(x *desk.ActRequest) []overview.Exchange {
	if x.Entry.Name == correctAnswer {
		return h.correctable(x.Actor, x.Dossier)
	}
	return slices.DeleteFunc(slices.Clone(x.Dossier.Exchanges), func(e overview.Exchange) bool {
		if x.Entry.Kind == action.Answered {
			return e.Asker != x.Dossier.Chain || !e.Answerable
		}
		return e.Asker != x.Dossier.Chain || e.Closed != 0 || e.Duty
	})
}

func (h *liaisonActs) awaitedFields(x *desk.ActRequest) []ui.Field {
	var options []ui.Option
	for _, e := range h.awaited(x) {
		hint := i18n.Address(exchangeLabel(x.Request, x.Dossier, e), x.Lang.T("step.due", x.Lang.Time(e.Due.Time())))
		options = append(options, ui.Option{Value: e.ID.String(), Label: exchangeName(x.Request, e), Hint: hint})
	}
	out := []ui.Field{choiceField(x, "of", "liaison.who", options)}
	if x.Entry.Name == correctAnswer {
		why := desk.LineField(x, "why", "liaison.why_corrected")
		why.Hint = x.Lang.T("liaison.seen")
		why.Optional = false
		out = append(out, why)
	}
	return out
}

func readAwaited(x *desk.ActRequest) []ui.Problem {
	id, err := digest.Parse(x.Typed.Get("of"))
	entered(x).awaited = id
	explained := x.Entry.Name != correctAnswer || site.Typed(x.Typed, "why") != ""
	return slices.Concat(
		x.FaultUnless(err == nil, "of", "liaison.choose"),
		x.FaultUnless(explained, "why", "liaison.need_why"),
	)
}

func (h *liaisonActs) opinionFields(x *desk.ActRequest) []ui.Field {
	out := []ui.Field{
		numberedField(x, "verdict", dossier.Lacks), wordsField(x, "reason", "liaison.words"),
		desk.LineField(x, "number", "liaison.number"),
	}
	if x.Entry.Kind == action.Answered {
		out[0].Options[0].Hint = x.Lang.T("liaison.verdict_1_hint")
	}
	if slices.ContainsFunc(h.awaited(x), func(e overview.Exchange) bool { return e.Duty }) {
		out = append(out, amountField(x))
	}
	return out
}

func amountField(x *desk.ActRequest) ui.Field {
	amount := desk.LineField(x, "amount", "liaison.amount")
	amount.Mode, amount.Width = "numeric", "m"
	return amount
}

func readOpinion(x *desk.ActRequest) []ui.Problem { return readVerdictUpTo(x, dossier.Lacks) }

func readVerdictUpTo(x *desk.ActRequest, last dossier.Verdict) []ui.Problem {
	entered(x).opinion = dossier.Opinion{Text: x.Input.Reason, Number: site.Typed(x.Typed, "number")}
	amount, ok := site.TypedMoney(x.Typed, "amount")
	entered(x).amount = amount
	return append(readNumbered(x, "verdict", last, &entered(x).opinion.Verdict),
		x.FaultUnless(ok || site.Typed(x.Typed, "amount") == "", "amount", "fault.money")...)
}

func settlementFields(x *desk.ActRequest) []ui.Field {
	return []ui.Field{numberedField(x, "how", dossier.DutyDropped), wordsField(x, "reason", "liaison.proof")}
}

func readSettlement(x *desk.ActRequest) []ui.Problem {
	return readNumbered(x, "how", dossier.DutyDropped, &entered(x).settlement)
}

func (h *liaisonActs) enclosureFields(x *desk.ActRequest) []ui.Field {
	f := ui.Field{Name: site.FileControl, Label: x.Lang.T("liaison.file"), Kind: ui.FileField, Optional: true}
	if body := h.needingScan(x); body != "" {
		f.Optional = false
		f.Hint = x.Lang.T("liaison.file_needed", body)
	}
	return []ui.Field{f}
}

func remarkFields(x *desk.ActRequest) []ui.Field {
	return []ui.Field{wordsField(x, "note", "liaison.remark")}
}

func (h *liaisonActs) partFields(x *desk.ActRequest) []ui.Field {
	var options []ui.Option
	for _, p := range x.Dossier.Parts {
		if p.Part.Waits() {
			options = append(options, ui.Option{Value: p.Part.Step, Label: x.In(p.Part.Name)})
		}
	}
	note := desk.LineField(x, "reason", "liaison.part_note")
	if b := x.Dossier.Bill; b != nil && !b.Settled() {
		note.Label, note.Hint, note.Optional = x.Lang.T("fee.why_unpaid"), x.Lang.T("own_rate.why_only"), false
	}
	method := present.MethodField(x.Request, x.Dossier, x.Typed.Get("method"))
	out := []ui.Field{choiceField(x, "part", "liaison.part", options), method}
	if x.Dossier.Terms.Delivery.AgainstCard {
		out = append(out, ui.Field{
			Name: "collector", Label: x.Lang.T("rectify.identity"), Hint: x.Lang.T("delivery.needs_card"),
			Kind: ui.TextField, Value: x.Typed.Get("collector"), Auto: "off",
		})
	}
	return append(append(out, h.fees.SettleFields(x)...), note)
}

func readPart(x *desk.ActRequest) []ui.Problem {
	unchosen := x.FaultUnless(x.Typed.Get("part") != "", "part", "liaison.choose")
	return slices.Concat(unchosen, payment.ReadMethod(x), present.CheckMethod(x.Request, x.Dossier, x.Typed))
}

func leadOfLetter(x *desk.ActRequest, key string) string {
	if desk.GoesByLetter(x.Dossier) {
		return x.Lang.T("liaison.by_letter", i18n.Upper(x.OfficeName(x.Dossier.Forward)))
	}
	return x.Lang.T(key)
}

func leadWithQuestion(x *desk.ActRequest, key string) string {
	for _, e := range x.Dossier.Exchanges {
		if e.ID == x.Dossier.Chain {
			return x.Lang.T(key, e.Question)
		}
	}
	return ""
}

func (h *liaisonActs) consultOffices(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.liaison.Consult(ctx, actOn(x, token), x.Input.Note, entered(x).addressees...)
}

func (h *liaisonActs) giveOpinion(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.liaison.Opine(ctx, actOn(x, token), entered(x).opinion, x.Input.File)
}

func (h *liaisonActs) writeOutside(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.liaison.Refer(ctx, actOn(x, token), x.Entry.Kind, entered(x).addressees[0], x.Input.Note)
}

func (h *liaisonActs) stopWaiting(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.liaison.Lapse(ctx, actOn(x, token), entered(x).awaited, x.Input.Reason)
}

func (h *liaisonActs) settleDuty(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.liaison.Settle(ctx, actOn(x, token), entered(x).settlement, x.Input.Reason, x.Input.File)
}

func (h *liaisonActs) returnPart(ctx context.Context, x *desk.ActRequest, token string) error {
	card, _ := site.TypedCard(x.Typed.Get("collector")) // one that cannot be read fits nobody
	in := dossier.PartReturned{Step: x.Typed.Get("part"), Method: x.Input.Method, Note: x.Input.Reason}
	return h.liaison.ReturnPart(ctx, actOn(x, token), in, card.Identity)
}

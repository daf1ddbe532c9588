package web

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/delivery"
	"motcua/node/dossier"
	"motcua/node/internal/outgoing"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/result"
	"motcua/node/view"
)

// actPages show the form of an act on a dossier, and perform the act.
type actPages struct {
	acts     *office.Acts
	results  *office.Results
	dossiers *dossierPages
	slots    *deskSlots
	trails   *trails
	handlers map[act.Kind]actHandler
	fields   map[act.Field]actField
}

// actCall is a request for the page of an act: what the table says of the act, who does it, and to which dossier.
type actCall struct {
	*call
	pages   *actPages
	entry   act.Entry // zero where the address names no act with a page
	handler actHandler
	actor   directory.Account
	shown   view.Dossier
	typed   url.Values // empty until the form is sent
	got     actInput
	inputs  []any // of later features: see inputOf
}

// begin finds the act of the address. Sent tells that the person was sent to prove the second factor first.
func (h *actPages) begin(c *call, a directory.Account) (x *actCall, sent bool, err error) {
	x = &actCall{call: c, pages: h, actor: a}
	if e, _ := act.Named(c.r.PathValue("act")); e.HasPage() {
		x.entry, x.handler = e, h.handlerOf(e.Kind)
	}
	if x.entry.Form.Factor && a.SecondFactor() {
		sent, err = c.sure(a, people.SignFresh)
	}
	return x, sent, err
}

// act shows the form of an act that is allowed now.
func (h *actPages) act(c *call, a directory.Account) error {
	x, sent, err := h.begin(c, a)
	if sent {
		return err
	}
	if err := x.load(); err != nil {
		return err
	}
	switch why, ok := allowed(x.shown, x.entry.Kind); {
	case !ok:
		return errNotFound
	case why != nil:
		return why
	case h.dossiers.unreachable(c, x.shown, x.entry):
		return &stop{http.StatusConflict, page.Absent(c.l, c.name(x.shown.Forward))}
	}
	return x.showForm(nil)
}

// actDo does an act. It does not ask whether it is allowed: a repeat of a form finds its answer before any rule.
func (h *actPages) actDo(c *call, a directory.Account) error {
	x, sent, err := h.begin(c, a)
	if sent {
		return err
	}
	if x.handler.post != nil {
		return x.handler.post(x)
	}
	faults, err := x.read()
	if err != nil {
		return err
	}
	if len(faults) == 0 {
		err = x.handler.do(c.r.Context(), x, c.token(a, x.typed))
		if errors.Is(err, errAnswered) {
			return nil
		}
		faults, err = x.mendable(c.lookup.absent(c, x.shown.Forward, err))
	}
	c.kept.endUpload(c, err == nil && len(faults) > 0)
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return x.showForm(faults)
	}
	return x.seeNext()
}

func (x *actCall) load() (err error) {
	if x.shown, err = x.pages.dossiers.load(x.call, x.actor); err == nil && !x.entry.HasPage() {
		return errNotFound
	}
	return err
}

// read takes in the form that was sent, loads its dossier, and lists what is wrong with the fields.
func (x *actCall) read() (faults []page.Problem, err error) {
	if x.hasFiles() {
		x.typed, x.got.file, err = x.upload()
	} else {
		x.typed, err = x.post()
	}
	if err != nil {
		return nil, err
	}
	if err := x.load(); err != nil {
		return nil, err
	}
	x.got.note, x.got.reason = multiline(x.typed, "note"), multiline(x.typed, "reason")
	for _, f := range x.entry.Form.Fields {
		if read := x.pages.fields[f].read; read != nil {
			faults = append(faults, read(x)...)
		}
	}
	return append(faults, page.Overlong(x.l, x.controls()...)...), nil
}

func (x *actCall) hasFiles() bool {
	return slices.ContainsFunc(x.entry.Form.Fields, func(f act.Field) bool { return x.pages.fields[f].files })
}

// controls are those of all fields of the form, with what was typed.
func (x *actCall) controls() (out []page.Field) {
	for _, f := range x.entry.Form.Fields {
		out = append(out, x.pages.fields[f].show(x)...)
	}
	return out
}

// lead is the sentence above the form.
func (x *actCall) lead() string {
	switch key := x.entry.Words().Lead; {
	case key == "":
		return ""
	case x.handler.lead != nil:
		return x.handler.lead(x, key)
	default:
		return x.l.T(key)
	}
}

func (x *actCall) showForm(faults []page.Problem) error {
	e, v, words := x.entry, x.shown, x.entry.Words()
	out := page.Do{
		Form: page.Form{Once: newOnce(), Problems: faults}, Bar: dossierBar(x.call, v),
		Back: x.base() + deskPath(v), Action: x.base() + actPath(v, e.Kind),
		Heading: x.l.T(words.Label), Text: x.lead(), Button: x.l.T(words.Button),
		Fields: page.Beside(x.controls(), faults), Upload: x.hasFiles(), Danger: e.Form.Danger,
	}
	if e.Form.OfStep && v.Next != nil {
		out.Heading += ": " + x.in(v.Next.Step.Name)
	}
	if err := x.pages.slots.act.fill(x.call, actSlot{x, &out}); err != nil {
		return err
	}
	if x.handler.show != nil {
		return x.handler.show(x, out)
	}
	return x.show(out)
}

// seeNext leads to the page that says that the act is done.
func (x *actCall) seeNext() error {
	if x.handler.next != nil && !goesOnward(x.call) {
		return x.seeDone(x.handler.next(x), x.entry.Name)
	}
	return x.pages.trails.seeDone(x.call, x.actor, x.shown, cmp.Or(x.got.done, x.entry.Name))
}

// ruleControls are the rules that a person can satisfy on a form, with the control beside which each is said.
var ruleControls = map[dossier.RuleCode]string{
	dossier.RuleReason: "reason", dossier.RuleRelief: "reason", dossier.RuleExcess: "reason",
	dossier.RuleOwed: "reason", dossier.RuleResult: "file", dossier.RuleDate: "until",
	dossier.RuleAmount: "amount", dossier.RuleReceipt: "number", dossier.RuleNoPayment: "payment",
	dossier.RuleReopenStep: "from", dossier.RuleResultHolds: "from", dossier.RuleCollector: "collector",
	delivery.RuleDelivery: "",
	dossier.RuleQuestion:  "note", dossier.RuleRemarks: "note", dossier.RuleSource: "reason",
	dossier.RuleWhom: "body", dossier.RuleTwice: "office-1", outgoing.RuleNumber: "number",
	dossier.RuleEntryNumber: "number", dossier.RuleEntryDay: "day", result.RuleImitation: "title",
	dossier.RuleNothing: "", // above the form
}

// mendable puts beside its control what a person can mend on the form; any other error stays one.
func (x *actCall) mendable(err error) ([]page.Problem, error) {
	if x.handler.fault != nil && err != nil {
		if faults := x.handler.fault(x, err); faults != nil {
			return faults, nil
		}
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		control, onForm := ruleControls[rule.Code]
		if rule.Code == dossier.RuleText {
			control, onForm = x.entry.Form.Text, x.entry.Form.Text != ""
		}
		if onForm {
			return []page.Problem{{Field: control, Text: x.in(rule.Message)}}, nil
		}
	}
	if err != nil && x.hasFiles() {
		fault, err := x.fileFault(err, office.MaxResult)
		return []page.Problem{{Field: "file", Text: fault}}, err
	}
	return nil, err
}

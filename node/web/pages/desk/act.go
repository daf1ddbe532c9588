package desk

import (
	"cmp"
	"errors"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/query"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/office"
	"motcua/node/result"
	"motcua/node/result/delivery"
	"motcua/node/result/outgoing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// ActPages show the form of an act on a dossier, and perform the act.
type ActPages struct {
	acts     *office.Acts
	results  *office.Results
	dossiers *DossierPages
	slots    *Slots
	trails   *Trails
	handlers map[action.Kind]ActHandler
	fields   map[action.Field]ActField
	variants map[string]actVariant
}

// NewActPages returns the pages with the desk's own handlers and fields. Later features add theirs.
func NewActPages(acts *office.Acts, results *office.Results, dossiers *DossierPages) *ActPages {
	return &ActPages{
		acts: acts, results: results, dossiers: dossiers, slots: dossiers.slots, trails: dossiers.trails,
		handlers: maps.Clone(actHandlers), fields: maps.Clone(actFields), variants: map[string]actVariant{},
	}
}

// ActRequest is a request for the page of an act: what the table says of the act, who does it, and to which dossier.
type ActRequest struct {
	*site.Request
	pages   *ActPages
	Entry   action.Entry // zero where the address names no act with a page
	handler ActHandler
	Actor   directory.Account
	Dossier query.Dossier
	Typed   url.Values // empty until the form is sent
	Input   actInput
	inputs  []any // of later features: see InputOf
}

// begin finds the act of the address. Sent tells that the person was sent to prove the second factor first.
func (h *ActPages) begin(c *site.Request, a directory.Account) (x *ActRequest, sent bool, err error) {
	x = &ActRequest{Request: c, pages: h, Actor: a}
	if e, _ := action.Named(c.R.PathValue("act")); e.HasPage() {
		x.Entry, x.handler = e, h.handlerOf(e.Kind)
	}
	if v, ok := h.variants[c.R.PathValue("act")]; ok {
		x.Entry, x.handler = v.entry, v.handler
	}
	if x.Entry.Form.Factor && a.SecondFactor() {
		sent, err = c.RequireRecent(a, account.SignFresh)
	}
	return x, sent, err
}

// act shows the form of an act that is allowed now.
func (h *ActPages) act(c *site.Request, a directory.Account) error {
	x, sent, err := h.begin(c, a)
	if sent {
		return err
	}
	if err := x.Load(); err != nil {
		return err
	}
	switch why, ok := x.allowed(); {
	case !ok:
		return site.ErrNotFound
	case why != nil && !x.doneByNode():
		return why
	case h.dossiers.unreachable(c, x.Dossier, x.Entry):
		return &site.Refusal{Code: http.StatusConflict, Page: ui.Absent(c.Lang, c.OfficeName(x.Dossier.Forward))}
	}
	return x.showForm(nil)
}

// doneByNode tells whether the form is that of a report or a request which the node has sent. Posting it is no error.
func (x *ActRequest) doneByNode() bool {
	kind := x.Entry.Kind
	reported := kind == action.Reported && x.Dossier.Status.Ended()
	forwarded := kind == action.Requested && x.Dossier.Summary().Turn == status.Other

	byNode := func(e overview.Event) bool { return e.Kind == kind && e.Actor == "" && e.Office.Code == x.Here }
	return (reported || forwarded) && slices.ContainsFunc(x.Dossier.History, byNode)
}

// actDo does an act. It does not ask whether it is allowed: a repeat of a form finds its answer before any rule.
func (h *ActPages) actDo(c *site.Request, a directory.Account) error {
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
	if x.handler.Again != nil && x.handler.Again(x) {
		c.Unsent.EndUpload(c, true)
		return x.showForm(ui.Overlong(c.Lang, x.controls()...))
	}
	if len(faults) == 0 {
		err = x.handler.Do(Showing(c, a, x.Typed), x, c.Token(a, x.Typed))
		if errors.Is(err, ErrAnswered) {
			return nil
		}
		faults, err = x.mendable(c.Lookup.Absent(c, x.Dossier.Forward, err))
	}
	if why := site.RefusedAt(c, err, ""); why != nil && x.hasForm() {
		faults, err, c.Status = why, nil, http.StatusConflict
	}
	c.Unsent.EndUpload(c, err == nil && len(faults) > 0)
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return x.showForm(faults)
	}
	return x.seeNext()
}

// allowed is [Allowed] for the form of the address.
func (x *ActRequest) allowed() (*dossier.Rule, bool) {
	if v, ok := x.pages.variants[x.Entry.Name]; ok {
		return nil, v.offered(x)
	}
	return Allowed(x.Dossier, x.Entry.Kind)
}

// hasForm tells whether the dossier has the act at all, allowed or not. Then its form can say why it is refused, and
// what was typed stays.
func (x *ActRequest) hasForm() bool {
	_, ok := x.allowed()
	return ok
}

func (x *ActRequest) Load() (err error) {
	if x.Dossier, err = x.pages.dossiers.Load(x.Request, x.Actor); err == nil && !x.Entry.HasPage() {
		return site.ErrNotFound
	}
	return err
}

// read takes in the form that was sent, loads its dossier, and lists what is wrong with the fields.
func (x *ActRequest) read() (faults []ui.Problem, err error) {
	if x.hasFiles() {
		x.Typed, x.Input.File, err = x.Upload()
	} else {
		x.Typed, err = x.Post()
	}
	if err != nil {
		return nil, err
	}
	if err := x.Load(); err != nil {
		return nil, err
	}
	x.Input.Note, x.Input.Reason = site.Multiline(x.Typed, "note"), site.Multiline(x.Typed, "reason")
	for _, f := range x.Entry.Form.Fields {
		if read := x.pages.fields[f].Read; read != nil {
			faults = append(faults, read(x)...)
		}
	}
	return append(faults, ui.Overlong(x.Lang, x.controls()...)...), nil
}

func (x *ActRequest) hasFiles() bool {
	return slices.ContainsFunc(x.Entry.Form.Fields, func(f action.Field) bool { return x.pages.fields[f].Files })
}

// controls are those of all fields of the form, with what was typed.
func (x *ActRequest) controls() (out []ui.Field) {
	for _, f := range x.Entry.Form.Fields {
		out = append(out, x.pages.fields[f].Show(x)...)
	}
	return out
}

// lead is the sentence above the form.
func (x *ActRequest) lead() string {
	switch key := x.Entry.Words().Lead; {
	case key == "":
		return ""
	case x.handler.Lead != nil:
		return x.handler.Lead(x, key)
	default:
		return x.Lang.T(key)
	}
}

func (x *ActRequest) showForm(faults []ui.Problem) error {
	e, v, words := x.Entry, x.Dossier, x.Entry.Words()
	out := NewDo(x.Request, v, x.DeskURL(v.Chain)+"/"+e.Name, faults, x.controls()...)
	out.Heading, out.Text, out.Button = x.Lang.T(words.Label), x.lead(), x.Lang.T(words.Button)
	out.Upload, out.Danger = x.hasFiles(), e.Form.Danger
	if e.Form.OfStep && v.Next != nil {
		out.Heading += ": " + x.In(v.Next.Step.Name)
		out.Hidden = ui.Hidden(stepControl, v.Next.Step.ID)
	}
	if err := x.pages.slots.Act.Fill(x.Request, ActSlot{x, &out}); err != nil {
		return err
	}
	if x.handler.Show != nil {
		return x.handler.Show(x, out)
	}
	return x.ShowBeside(out)
}

// ShowBeside shows a page of the act beside its dossier.
func (x *ActRequest) ShowBeside(p ui.Page) error {
	return x.pages.dossiers.ShowBeside(x.Request, x.Actor, x.Dossier, tabBeside(x.Entry), p)
}

// tabBeside is the tab that one reads while filling in the form of an act.
func tabBeside(e action.Entry) string {
	switch e.Kind {
	case action.Asked, action.SentBack, action.Supplemented, action.Registered:
		return PapersTab
	case action.Paid, action.Charged, action.Refunded:
		return FeeTab
	case action.Answered, action.Lapsed, action.DutySettled, action.PartReturned:
		return LiaisonTab
	case action.Returned, action.Corrected, action.Recalled, action.DeliveryChosen:
		return ResultsTab
	case action.Extended, action.Reopened, action.StepUndone, action.DecisionUndone:
		return HistoryTab
	}
	return FormTab
}

// NewDo begins the form of an act on a dossier, with each fault beside its field. Action is where it is sent.
func NewDo(c *site.Request, v query.Dossier, action string, faults []ui.Problem, fields ...ui.Field) Do {
	c.OwnPath = strings.TrimPrefix(action, c.Base())
	out := Do{
		Form: site.NewForm(faults...), Bar: DossierBar(c, v), Back: c.DeskURL(v.Chain),
		Action: action, Fields: ui.Beside(fields, faults),
	}
	if len(out.Fields) > 0 && !slices.ContainsFunc(out.Fields, func(f ui.Field) bool { return f.Focus }) {
		out.Fields[0].Focus = len(faults) == 0 && out.Fields[0].Nest == nil
	}
	return out
}

// seeNext leads to the page that says that the act is done.
func (x *ActRequest) seeNext() error {
	if x.handler.Next != nil && !goesOnward(x.Request) {
		return x.RedirectDone(x.handler.Next(x), x.Entry.Name)
	}
	return x.pages.trails.SeeDone(x.Request, x.Actor, x.Dossier, cmp.Or(x.Input.Done, x.Entry.Name))
}

// RuleControls are the rules that a person can satisfy on a form, with the control beside which each is said.
var RuleControls = map[dossier.RuleCode]string{
	dossier.RuleReason: "reason", dossier.RuleRelief: "reason", dossier.RuleExcess: "reason",
	dossier.RuleOwed: "reason", dossier.RuleResult: "file", dossier.RuleDate: "until",
	dossier.RuleAmount: "amount", dossier.RuleReceipt: "number", dossier.RuleNoPayment: "payment",
	dossier.RuleReopenStep: "from", dossier.RuleResultHolds: "from", dossier.RuleCollector: "collector",
	delivery.RuleDelivery: "",
	terms.RuleWay:         "method",
	dossier.RuleQuestion:  "note", dossier.RuleRemarks: "note", dossier.RuleSource: "reason",
	dossier.RuleWhom: "body", dossier.RuleTwice: "office-1", outgoing.RuleNumber: "number",
	dossier.RuleEntryNumber: "number", dossier.RuleEntryDay: "day", result.RuleImitation: "title",
	dossier.RuleNothing: "", warnings.RuleArrived: "", // above the form
}

// mendable puts beside its control what a person can mend on the form; any other error stays one.
func (x *ActRequest) mendable(err error) ([]ui.Problem, error) {
	if x.handler.Fault != nil && err != nil {
		if faults := x.handler.Fault(x, err); faults != nil {
			return faults, nil
		}
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		control, onForm := RuleControls[rule.Code]
		if rule.Code == dossier.RuleText {
			control, onForm = x.Entry.Form.Text, x.Entry.Form.Text != ""
		}
		if onForm {
			return []ui.Problem{{Field: control, Text: x.In(rule.Message)}}, nil
		}
	}
	if err != nil && x.hasFiles() {
		fault, err := x.FileFault(err, office.MaxResult)
		return []ui.Problem{{Field: "file", Text: fault}}, err
	}
	return nil, err
}

// RuleFault puts the refusal of a rule beside the control that [RuleControls] names. It returns any other error.
func RuleFault(c *site.Request, err error) ([]ui.Problem, error) {
	if why, ok := errors.AsType[*dossier.Rule](err); ok {
		return []ui.Problem{{Field: RuleControls[why.Code], Text: c.In(why.Message)}}, nil
	}
	return nil, err
}

// ErrAnswered tells that an act's handler has answered the request by itself.
var ErrAnswered = errors.New("answered")

package result

import (
	"cmp"
	"context"
	"errors"
	"net/url"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/input"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/pades"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/resultkind"
	"motcua/node/dossier/warning"
	"motcua/node/office"
	"motcua/node/result"
	"motcua/node/result/approval"
	"motcua/node/result/registry"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/web/pages/desk"
	signingpages "motcua/node/web/pages/signing"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// resultActs are the acts that give, correct and recall a result.
type resultActs struct {
	results *office.Results
	queue   *approval.Queue
}

// resultInput is what their fields have read.
type resultInput struct {
	given  office.Given
	result digest.Digest // its blob
	place  signing.Place // of the actor's key, if it can sign
	role   string        // the actor's title, "" if that key cannot sign

	warnings warning.List // about the document
}

func entered(x *desk.ActRequest) *resultInput { return desk.InputOf[resultInput](x) }

// printedControl is the control of the number that an unsigned file bears.
const printedControl = "printed"

// wantsSignature tells whether the form asks for a signature. Without that, a file is attached as it is. A rejection
// without a file gets a notice, which is signed like any result.
func wantsSignature(x *desk.ActRequest) bool {
	t := x.Typed
	if wantsPreview(x) || x.Input.File == nil && desk.TypedOutcome(t) == dossier.Rejected {
		return true
	}
	if besideDraft(x) { // its title and text are filled in beforehand
		return site.Typed(t, site.PINControl) != "" || entered(x).role != "" && site.Typed(t, "number") != ""
	}
	return strings.TrimSpace(t.Get("title")+t.Get("number")+t.Get(site.PINControl)) != ""
}

func wantsPreview(x *desk.ActRequest) bool { return x.HasParam("preview") }

// noteKey looks whether the actor has a key, and where.
func (h *resultActs) noteKey(x *desk.ActRequest) {
	in := entered(x)
	if in.role != "" {
		return
	}
	if role, err := h.results.Issuer.Role(x.R.Context(), x.Actor); err == nil {
		in.place = h.results.Issuer.Keys.PlaceOf(x.Actor.ID)
		in.role = cmp.Or(strings.ReplaceAll(role, "\n", ";"), h.headsPost())
	}
}

// headsPost stands for a title that nobody has entered.
func (h *resultActs) headsPost() string {
	ds := h.queue.Drafts
	return cmp.Or(resulttemplate.On(ds.Catalogue, ds.Today()).Post(ds.Outgoing.Head().Name), printtemplate.Dots)
}

// resultFields ask for a result that comes as a file.
func (h *resultActs) resultFields(x *desk.ActRequest) []ui.Field {
	h.noteKey(x)
	if besideDraft(x) || wantsSignature(x) && !wantsNotice(x) {
		return signFields(x, x.Typed)
	}
	role, err := h.results.Issuer.Role(x.R.Context(), x.Actor)
	if err == nil {
		return signFields(x, url.Values{"role": {strings.ReplaceAll(role, "\n", "; ")}})
	}
	file := ResultFileField(x.Lang)
	if !errors.Is(err, signer.ErrNotSetUp) {
		file.Hint += " " + x.Lang.T("signer."+string(signer.RefusalOf(err)))
	}
	printed := desk.LineField(x, printedControl, "outgoing.printed")
	printed.Hint, printed.Width, printed.Max = x.Lang.T("outgoing.printed_how"), "m", 40
	return []ui.Field{file, printed}
}

func signFields(x *desk.ActRequest, v url.Values) []ui.Field {
	all := SignFields(x.Lang, v)
	*ui.Named(all, site.PINControl) = keyField(x, entered(x).place)
	return ui.Without(all, "content")
}

func keyField(x *desk.ActRequest, place signing.Place) ui.Field {
	pin := PINField(x.Lang)
	if x.Entry.Kind == action.Decided {
		pin.Hint += " " + x.Lang.T("refusal.pin_how")
	}
	return signingpages.KeyField(x.Lang, place, pin)
}

// keepTitle makes the typed title that of all the actor's documents. The result bears it in any case.
func (h *resultActs) keepTitle(x *desk.ActRequest) {
	title := signingpages.TitleField(x.Lang, "role", x.Typed.Get("role"))
	if len(ui.Overlong(x.Lang, title)) > 0 {
		return
	}
	if err := h.results.Issuer.Keys.SetTitle(x.R.Context(), x.Actor, x.Actor.ID, title.Value); err != nil {
		x.Log.Info("a typed title was not kept", "err", err)
	}
}

func (h *resultActs) readResult(x *desk.ActRequest) (faults []ui.Problem) {
	if k, _ := h.directCase(x); k != nil { // the act reports an error
		x.Typed.Set(seenControl, x.Typed.Get(seenControl)) // without it, nothing was seen
	}

	h.noteKey(x)
	needsPIN := !wantsPreview(x) && h.results.Issuer.Keys.PlaceOf(x.Actor.ID) == signing.AtNode
	entered(x).given = office.Given{File: x.Input.File, Number: site.Typed(x.Typed, printedControl)}
	if besideDraft(x) {
		entered(x).given.Number = cmp.Or(entered(x).given.Number, site.Typed(x.Typed, "number"))
		x.Typed.Set("role", cmp.Or(entered(x).role, h.headsPost()))
	}
	faults = ui.Overlong(x.Lang, *ui.Named(SignFields(x.Lang, x.Typed), "content"))
	if fromTemplate(x) || !wantsSignature(x) || wantsNotice(x) {
		return faults
	}
	need := func(control, value string) string {
		if value == "" && (control != site.PINControl || needsPIN) {
			faults = append(faults, ui.FaultAt(x.Lang, control, "result.needed", x.Lang.T("result."+control))...)
		}
		return value
	}
	line := func(control string) string { return need(control, input.Line(x.Typed.Get(control))) }
	d := &result.Draft{
		Title: line("title"), Number: site.Typed(x.Typed, "number"), Role: strings.ReplaceAll(line("role"), ";", "\n"),
	}
	if !besideDraft(x) && !wantsPreview(x) {
		h.keepTitle(x)
	}
	entered(x).given = office.Given{
		Draft: d, PIN: need(site.PINControl, strings.TrimSpace(x.Typed.Get(site.PINControl))),
	}
	return append(faults, x.FaultUnless(x.Input.File != nil, "file", "result.choose_file")...)
}

// withResult reads the draft's file, and then shows the preview or does the act.
func (h *resultActs) withResult(do func(context.Context, *desk.ActRequest, string) error) desk.ActHandler {
	return desk.ActHandler{Fault: resultFault, Show: h.showDirect, Again: wantsView, Do: func(
		ctx context.Context, x *desk.ActRequest, token string,
	) (err error) {
		if fromTemplate(x) && wantsPreview(x) {
			return h.sendPreview(ctx, x)
		}
		if fromTemplate(x) {
			return awaitKey(x, h.signFromTemplate(ctx, x, token))
		}
		ctx, err = h.checkGiven(ctx, x)
		if err != nil {
			return err
		}
		if wantsNotice(x) {
			err := h.rejectWithNotice(ctx, x, token)
			if wantsPreview(x) || !errors.Is(err, approval.ErrNoDecision) { // else another body has rejected it
				return awaitKey(x, err)
			}
		}
		if !wantsPreview(x) {
			return awaitKey(x, do(ctx, x, token))
		}
		if !desk.May(x.Dossier, x.Entry.Kind) {
			return site.ErrNotFound
		}
		c := result.Case{Code: x.Dossier.Code, Applicant: x.Dossier.Applicant.Name, Procedure: x.Dossier.Procedure.Name.VI}
		var file []byte
		d := entered(x).given.Draft
		d.Number = cmp.Or(d.Number, "…")
		err = site.InPool(x.Request, func() (err error) { file, err = h.results.Issuer.Preview(x.Actor, c, *d); return err })
		if err != nil {
			return err
		}
		x.Drain()
		return cmp.Or(site.SendPDF(x.Request, d.FileName(), file), desk.ErrAnswered)
	}}
}

// awaitKey leads to the page that waits for a key that is elsewhere. Any other error stays as it is.
func awaitKey(x *desk.ActRequest, err error) error {
	if _, awaited := errors.AsType[*signing.Awaited](err); !awaited {
		return err
	}
	if answered, err := signingpages.Await(x.Request, err, x.R.URL.RequestURI(), x.WithKeptFiles()); !answered {
		return err
	}
	return desk.ErrAnswered
}

func (h *resultActs) decideResult(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.results.Decide(ctx, x.Actor, x.Dossier.Chain, x.Input.Outcome, x.Input.Reason,
		entered(x).given, token)
}

func (h *resultActs) correctResult(ctx context.Context, x *desk.ActRequest, token string) error {
	given := entered(x).given
	k, _ := h.queue.Drafts.DirectCase(x.Actor, x.Dossier.Chain, replacedFile(x)) // the act reports an error
	if k != nil && k.Origin.Kind == resultkind.Register && given.File == nil && given.Draft == nil {
		var err error
		if given.File, err = registry.Note(x.Dossier.Code, k.Plan.Register.Name, x.Input.Reason); err != nil {
			return err
		}
	}
	return h.results.Correct(ctx, x.Actor, x.Dossier.Chain, entered(x).result, x.Input.Reason, given, token)
}

func (h *resultActs) recallResult(ctx context.Context, x *desk.ActRequest, token string) error {
	return h.results.Recall(ctx, x.Actor, x.Dossier.Chain, entered(x).result, x.Input.Reason, token)
}

// signingFault says why nothing was signed, nil for any other error.
func signingFault(x *desk.ActRequest, err error) []ui.Problem {
	switch why, refused := errors.AsType[signer.Refusal](err); {
	case entered(x).given.Draft == nil:
	case refused:
		x.Log.Info("a result was not signed", "err", err)
		return x.FaultUnless(false, site.PINControl, "signer."+string(why))
	case errors.Is(err, pades.ErrCertified):
		return x.FaultUnless(false, "file", "result.certified")
	case errors.Is(err, result.ErrSignedDraft):
		return x.FaultUnless(false, "file", "result.signed_draft")
	case result.IsUnreadable(err):
		x.Parts.Files = nil // it does not stay chosen
		return x.FaultUnless(false, "file", "result.bad_draft")
	}
	return nil
}

func givenFields(x *desk.ActRequest) []ui.Field {
	f := ui.Field{Name: "result", Label: x.Lang.T("result.which"), Kind: ui.RadioField}
	for _, r := range x.Dossier.Given {
		if x.Entry.Kind == action.Corrected && r.Blob != replacedFile(x) {
			continue // it has another document, and so a page of its own
		}
		if id := r.Blob.String(); r.Amended.Takes(x.Entry.Kind) {
			f.Options = append(f.Options, ui.Option{
				Value: id, Label: r.Name, Hint: present.AmendedWords(x.Lang, r), Chosen: x.Typed.Get("result") == id,
			})
		}
	}
	if len(f.Options) == 1 {
		f.Options[0].Chosen = true
	}
	return []ui.Field{f}
}

func readGiven(x *desk.ActRequest) []ui.Problem {
	id, err := digest.Parse(x.Typed.Get("result"))
	entered(x).result = id
	return x.FaultUnless(err == nil, "result", "result.choose")
}

// resultFault words why a result was not given. A fault of its number stands beside the number that was typed.
func resultFault(x *desk.ActRequest, err error) []ui.Problem {
	rule, ok := errors.AsType[*dossier.Rule](err)
	if (fromTemplate(x) || wantsNotice(x)) && !ok {
		return templateFault(x, err)
	}
	if ok && desk.RuleControls[rule.Code] == "number" && entered(x).given.Number != "" && !besideDraft(x) {
		return []ui.Problem{{Field: printedControl, Text: x.In(rule.Message)}}
	}
	return signingFault(x, err)
}

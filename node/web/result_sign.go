package web

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"net/url"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/input"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/pades"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/proposal"
	"motcua/node/result"
	"motcua/node/signer"
)

// pinControl is the control of a signing PIN, which no kept form holds.
const pinControl = "pin"

// resultActs are the acts that give, correct and recall a result.
type resultActs struct {
	results *office.Results
	queue   *proposal.Queue
	entries *entryPages
}

// resultInput is what their fields have read.
type resultInput struct {
	given  office.Given
	result digest.Digest // its blob
}

// printedControl is the control of the number that an unsigned file bears.
const printedControl = "printed"

// wantsSignature tells whether the form asks for a signature. Without that, a file is attached as it is.
func wantsSignature(x *actCall) bool {
	t := x.typed
	return wantsPreview(x) || strings.TrimSpace(t.Get("title")+t.Get("number")+t.Get("content")+t.Get(pinControl)) != ""
}

func wantsPreview(x *actCall) bool { return x.r.URL.Query().Has("preview") }

func (h *resultActs) resultFields(x *actCall) []page.Field {
	if wantsSignature(x) {
		return signFields(x, x.typed)
	}
	if fields := h.entries.entryResultFields(x); fields != nil {
		return fields
	}
	role, err := h.results.Issuer.Role(x.r.Context(), x.actor)
	if err == nil {
		return signFields(x, url.Values{"role": {strings.ReplaceAll(role, "\n", "; ")}})
	}
	file := page.ResultFileField(x.l)
	if !errors.Is(err, signer.ErrNotSetUp) {
		file.Hint += " " + x.l.T("signer."+string(signer.RefusalOf(err)))
	}
	printed := lineField(x, printedControl, "outgoing.printed")
	printed.Hint, printed.Width, printed.Max = x.l.T("outgoing.printed_how"), "m", 40
	return []page.Field{file, printed}
}

func signFields(x *actCall, v url.Values) []page.Field {
	all := page.SignFields(x.l, v)
	if x.entry.Kind == act.Decided {
		pin := page.Named(all, pinControl)
		pin.Hint += " " + x.l.T("refusal.pin_how")
	}
	return all
}

func readResult(x *actCall) (faults []page.Problem) {
	inputOf[resultInput](x).given = office.Given{File: x.got.file, Number: typed(x.typed, printedControl)}
	if !wantsSignature(x) || wantsNotice(x) {
		return nil
	}
	need := func(control, value string) string {
		if value == "" && (control != pinControl || !wantsPreview(x)) {
			faults = append(faults, page.Problem{Field: control, Text: x.l.T("result.needed", x.l.T("result."+control))})
		}
		return value
	}
	line := func(control string) string { return need(control, input.Line(x.typed.Get(control))) }
	d := &result.Draft{
		Title: line("title"), Number: typed(x.typed, "number"), Role: strings.ReplaceAll(line("role"), ";", "\n"),
		Text: strings.TrimSpace(premises.Visible(multiline(x.typed, "content"))),
	}
	inputOf[resultInput](x).given = office.Given{Draft: d, PIN: need(pinControl, strings.TrimSpace(x.typed.Get(pinControl)))}
	return append(faults, x.faultUnless((d.Text == "") != (x.got.file == nil), "content", "result.either")...)
}

// errAnswered tells that an act's handler has answered the request by itself.
var errAnswered = errors.New("answered")

// withResult reads the draft's file, and then shows the preview or does the act.
func (h *resultActs) withResult(do func(context.Context, *actCall, string) error) actHandler {
	return actHandler{fault: resultFault, do: func(ctx context.Context, x *actCall, token string) (err error) {
		if wantsNotice(x) {
			return h.rejectWithNotice(ctx, x, token)
		}
		d := inputOf[resultInput](x).given.Draft
		if d != nil && x.got.file != nil {
			if d.PDF, err = x.parts.files[0].peek(office.MaxResult); err != nil {
				return err
			}
		}
		if !wantsPreview(x) {
			return do(ctx, x, token)
		}
		if why, ok := allowed(x.shown, x.entry.Kind); !ok || why != nil {
			return errNotFound
		}
		c := result.Case{Code: x.shown.Code, Applicant: x.shown.Applicant.Name, Procedure: x.shown.Procedure.Name.VI}
		var file []byte
		d.Number = cmp.Or(d.Number, "…")
		err = inPool(x.call, func() (err error) { file, err = h.results.Issuer.Preview(x.actor, c, *d); return err })
		if err != nil {
			return err
		}
		x.drain()
		return cmp.Or(sendPDF(x.call, d.FileName(), file), errAnswered)
	}}
}

// peek reads a file and leaves it unread, so that it stays chosen when its form is shown again.
func (f *uploadReader) peek(most int64) ([]byte, error) {
	b, err := io.ReadAll(io.LimitReader(f, most+1))
	if err != nil || int64(len(b)) > most {
		return nil, cmp.Or(err, blob.ErrTooLarge)
	}
	f.Body, f.begun = bytes.NewReader(b), false
	return b, nil
}

func (h *resultActs) decideResult(ctx context.Context, x *actCall, token string) error {
	if g := inputOf[resultInput](x).given; x.got.outcome == dossier.Rejected && g.Draft == nil && g.File == nil {
		x.got.done = "rejected_unsigned"
	}
	return h.results.Decide(ctx, x.actor, x.shown.Chain, x.got.outcome, x.got.reason, inputOf[resultInput](x).given, token)
}

func (h *resultActs) correctResult(ctx context.Context, x *actCall, token string) error {
	return h.results.Correct(ctx, x.actor, x.shown.Chain, inputOf[resultInput](x).result, x.got.reason, inputOf[resultInput](x).given, token)
}

func (h *resultActs) recallResult(ctx context.Context, x *actCall, token string) error {
	return h.results.Recall(ctx, x.actor, x.shown.Chain, inputOf[resultInput](x).result, x.got.reason, token)
}

// signingFault says why nothing was signed, nil for any other error.
func signingFault(x *actCall, err error) []page.Problem {
	switch why, refused := errors.AsType[signer.Refusal](err); {
	case inputOf[resultInput](x).given.Draft == nil:
	case refused:
		x.log.Info("a result was not signed", "err", err)
		return x.faultUnless(false, pinControl, "signer."+string(why))
	case errors.Is(err, pades.ErrCertified):
		return x.faultUnless(false, "file", "result.certified")
	case errors.Is(err, result.ErrSignedDraft):
		return x.faultUnless(false, "file", "result.signed_draft")
	case result.IsUnreadable(err):
		x.parts.files = nil // it does not stay chosen
		return x.faultUnless(false, "file", "result.bad_draft")
	}
	return nil
}

func givenFields(x *actCall) []page.Field {
	f := page.Field{Name: "result", Label: x.l.T("result.which"), Kind: page.RadioField}
	for _, r := range x.shown.Given {
		if id := r.Blob.String(); r.Amended.Takes(x.entry.Kind) {
			f.Options = append(f.Options, page.Option{
				Value: id, Label: r.Name, Hint: amendedWords(x.l, r), Chosen: x.typed.Get("result") == id,
			})
		}
	}
	if len(f.Options) == 1 {
		f.Options[0].Chosen = true
	}
	return []page.Field{f}
}

func readGiven(x *actCall) []page.Problem {
	id, err := digest.Parse(x.typed.Get("result"))
	inputOf[resultInput](x).result = id
	return x.faultUnless(err == nil, "result", "result.choose")
}

// resultFault words why a result was not given. A fault of its number stands beside the number that was typed.
func resultFault(x *actCall, err error) []page.Problem {
	rule, ok := errors.AsType[*dossier.Rule](err)
	if ok && ruleControls[rule.Code] == "number" && inputOf[resultInput](x).given.Number != "" {
		return []page.Problem{{Field: printedControl, Text: x.in(rule.Message)}}
	}
	return append(signingFault(x, err), noticeFault(x, err)...)
}

package scan

import (
	"context"
	"errors"
	"maps"
	"net/url"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/document/pades"
	"motcua/node/result"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	signingpages "motcua/node/web/pages/signing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// SignOffer says who would sign a scan.
type SignOffer struct {
	Text string
	Key  *ui.Field // for the officer's own key, nil for none
}

func signOffer(l i18n.Lang, by result.ScanSigners, faults []ui.Problem) *SignOffer {
	pin := ui.Field{
		Name: site.PINControl, Label: l.T("result.pin"), Kind: ui.PassField, Max: 64, Width: "m",
		Auto: "one-time-code", // no browser may try the password on the token
	}
	key := new(signingpages.KeyField(l, by.Place, pin.With(faults)))
	switch {
	case by.Own && by.Office:
		return &SignOffer{l.T("scan.sign_both"), key}
	case by.Own:
		return &SignOffer{l.T("scan.sign_own"), key}
	case by.Office:
		return &SignOffer{Text: l.T("scan.sign_office")}
	}
	return nil
}

var (
	errAwaited    = errors.New("the scan waits for a key that is elsewhere")
	errUnsignable = errors.New("the PDF takes no signature")
)

// signAndSave saves a paper with its signatures. Its pages stay in the tray until then.
func (x *scanRequest) signAndSave(p attachment.Paper) error {
	pin, by := strings.TrimSpace(x.typed.Get(site.PINControl)), x.issuer.ScanSigners(x.R.Context(), x.actor)
	if pin == "" && by.Own && by.Place == signing.AtNode {
		x.unless(false, site.PINControl, "proposal.need_pin")
		return nil
	}
	p.Sign = func(ctx context.Context, file []byte) ([]byte, error) {
		file, err := x.issuer.SignScan(ctx, x.actor, result.Scan{PDF: file, Title: p.Title, Code: x.dossier.Code}, pin)
		if result.IsUnreadable(err) || errors.Is(err, pades.ErrCertified) {
			return nil, errors.Join(errUnsignable, err)
		}
		return file, err
	}
	err := x.tray.Save(x.R.Context(), x.actor, p, x.Token(x.actor, x.typed))
	answered, err := signingpages.Await(x.Request, err, x.action(), x.sentAgain(p))
	if answered {
		return errAwaited
	}
	if why, refused := errors.AsType[signer.Refusal](err); refused {
		x.Log.Info("a scan was not signed", "err", err)
		x.unless(false, site.PINControl, "signer."+string(why))
		return nil
	}
	return err
}

// sentAgain is the form that saves the same pages, which are all in the tray by then.
func (x *scanRequest) sentAgain(p attachment.Paper) url.Values {
	form := maps.Clone(x.typed)
	form.Del("found")
	form.Set("shown", strings.Join(append(x.ticked(false), p.Pages...), " "))
	for _, id := range p.Pages {
		form.Set("page-"+id, "true")
	}
	return form
}

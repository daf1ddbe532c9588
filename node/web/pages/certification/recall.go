package certification

import (
	"net/url"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

type voidingWords struct{ button, heading, warning, state string }

// recallWordsOf gives the keys for a copy, which is recalled, or for another entry, which its signer declines to sign.
func recallWordsOf(e certentry.Entry) voidingWords {
	if e.Kind == certentry.Copy {
		return voidingWords{"certify.recall", "certify.recall_of", "certify.recall_warning", "certify.is_recalled"}
	}
	return voidingWords{"certify.decline", "certify.decline_of", "certify.decline_warning", "certify.is_declined"}
}

// voidingForm asks why an entry is struck out or recalled.
func (p *pages) voidingForm(c *site.Request, e certentry.Entry, words voidingWords, in url.Values) ui.Ask {
	return ui.Ask{
		Heading: p.titled(c, c.Lang.T(words.heading, p.books.NumberOf(e))),
		Action:  p.link(c, site.PathOf(c)), Text: e.Names() + ": " + e.Paper,
		Warning: c.Lang.T(words.warning), Button: c.Lang.T(words.button), Danger: true,
		Fields: []ui.Field{{
			Name: "why", Label: c.Lang.T("label.reason"), Kind: ui.TextField, Value: site.Typed(in, "why"), Focus: true,
		}},
	}
}

// recall voids a false copy or an unsigned entry of a closed year.
func (p *pages) recall(c *site.Request, a directory.Account) error {
	e, err := p.entryAsked(c, a)
	if err != nil {
		return err
	}
	form := func(in url.Values) ui.Ask { return p.voidingForm(c, e, recallWordsOf(e), in) }
	back := withOffice(entryPath(e.Ref), e.From)
	return site.Submit(c, back, "why", form, func(in url.Values) ([]ui.Problem, error) {
		return nil, p.books.Recall(c.R.Context(), a, e.Ref, site.Typed(in, "why"))
	})
}

package site

import (
	"net/http"
	"net/url"

	"motcua/node/document/layout"
	"motcua/node/web/ui"
)

// Submit serves a small form, which gets nil until it is posted. Do carries out a post, and returns the faults of what
// was typed; a rule that it returns as its error is shown at a field. Back is where the form leads, below the
// language.
func Submit(
	c *Request, back, field string, form func(url.Values) ui.Ask, do func(url.Values) ([]ui.Problem, error),
) (err error) {
	var in url.Values
	var faults []ui.Problem
	if c.R.Method == http.MethodPost {
		if in, err = c.Post(); err != nil {
			return err
		}

		faults, err = do(in)
		if refused := RefusedAt(c, err, field); refused != nil {
			faults = refused
		} else if err != nil {
			return err
		}
		if len(faults) == 0 {
			return c.Redirect(back)
		}
	}

	page := form(in)
	page.Back = c.Base() + back
	return c.AskForm(page, faults)
}

// SendPrinted makes a PDF in the pool of heavy work, and sends it. Name has no extension.
func SendPrinted(c *Request, name string, print func() ([]byte, error)) error {
	var file []byte
	err := InPool(c, func() (err error) {
		file, err = print()
		return err
	})
	if err != nil {
		return err
	}
	return SendPDF(c, name+".pdf", file)
}

// SendSheet is [SendPrinted] for one sheet.
func SendSheet(c *Request, name string, sheet layout.Sheet, paper layout.Paper) error {
	return SendPrinted(c, name, func() ([]byte, error) { return layout.PDF(sheet, paper) })
}

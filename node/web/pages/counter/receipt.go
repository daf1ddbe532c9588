package counter

import (
	"net/url"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
)

// receiptCode reads the first field as a receipt: its QR code, or a dossier code. It is "" for anything else.
func receiptCode(typed string) string {
	if s, err := signedqr.Parse(typed); err == nil {
		return s.Code
	}
	code, _ := dossier.NormalCode(typed)
	if _, err := dossier.ParseCode(code); err != nil { // a submission code can look like an identity number
		return ""
	}
	return code
}

// openReceipt leads to the hand-over of a result that is ready, and otherwise to where the dossier stands.
func (h *counterPages) openReceipt(c *site.Request, a directory.Account, code string) error {
	found, err := h.lists.List(c.R.Context(), a, query.Filter{Search: code, All: true})
	if err != nil {
		return err
	}
	if len(found.Lines) != 1 || found.Lines[0].Row.Code == "" {
		return c.Redirect("/desk/find?q=" + url.QueryEscape(code))
	}
	row := found.Lines[0].Row
	if row.Bucket == string(ledger.BucketReturn) {
		return c.Redirect("/desk/return?dossier=" + row.Chain.String())
	}
	return c.Redirect("/desk/dossiers/" + row.Chain.String())
}

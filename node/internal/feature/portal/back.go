package portal

import "motcua/node/internal/site"

// backField is the hidden field of a page that was reached from the check of a draft, by "?back=check".
const backField = "_back"

// fromCheck tells whether a page of a draft returns to its check.
func fromCheck(c *site.Request) bool {
	return c.R.URL.Query().Get("back") == "check" || c.R.PostForm.Has(backField) || c.Parts.Values.Has(backField)
}

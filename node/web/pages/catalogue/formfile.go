package catalogue

import (
	"errors"
	"net/http"

	"motcua/node/catalogue/formfile"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// sendFormFile sends anyone the prescribed form of a required document.
func sendFormFile(c *site.Request) error {
	files := formfile.Attached(c.Lookup.Edition.Annex, c.R.PathValue("code"), c.Date())
	f, ok := files[c.R.PathValue("requirement")]
	if !ok {
		return site.ErrNotFound
	}
	b, err := c.Lookup.Files.Read(f.ID)
	if errors.Is(err, formfile.ErrNotHere) {
		return &site.Refusal{Code: http.StatusNotFound, Page: ui.Worded(c.Lang, "formfile", f.Name)}
	}
	if err != nil {
		return err
	}
	return site.SendBytes(c, f.Name, f.MediaType(), b)
}

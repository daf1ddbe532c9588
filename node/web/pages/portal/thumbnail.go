package portal

import (
	"fmt"
	"html"
	"io"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/node/casework/attachment"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/web/site"
)

// thumbnailPages show small pictures of papers to those who may download them.
type thumbnailPages struct {
	drafts *office.Drafts
	portal *query.Portal
	viewer *attachment.Viewer

	fetching chan struct{} // has a place for each file that may be on its way from another office
}

// The bounds on files that another office holds: how large one may be, and how many are fetched at a time. A
// thumbnail is not worth more of the line between two offices.
const (
	maxFetched  = 1 << 20
	maxFetching = 4
)

func (h *thumbnailPages) ofDraft(c *site.Request, who env.Citizen) error {
	d, err := h.drafts.Load(who, c.R.PathValue("id"))
	if err != nil {
		return err
	}
	i := slices.IndexFunc(d.Papers, func(a dossier.Attachment) bool { return a.Blob.String() == c.R.PathValue("blob") })
	if i < 0 {
		return site.ErrNotFound
	}
	return h.ofFileHere(c, d.Papers[i])
}

func (h *thumbnailPages) ofDossier(c *site.Request, who env.Citizen) error {
	id, err := c.PathDigest("blob")
	if err != nil {
		return err
	}
	a, here, err := h.portal.FileHere(c.R.Context(), who, c.R.PathValue("code"), id)
	switch {
	case err != nil:
		return err
	case here:
		return h.ofFileHere(c, a)
	}
	return h.ofFileElsewhere(c, who, id)
}

func (h *thumbnailPages) ofFileHere(c *site.Request, a dossier.Attachment) error {
	sight, err := h.viewer.Preview(c.R.Context(), a)
	return sendThumbnail(c, a.MediaType, sight, err)
}

func (h *thumbnailPages) ofFileElsewhere(c *site.Request, who env.Citizen, id digest.Digest) error {
	ctx := c.R.Context()
	info, body, err := h.portal.File(ctx, who, c.R.PathValue("code"), id)
	if err != nil {
		return err
	}
	defer body.Close()
	if info.Size > maxFetched {
		return sendThumbnail(c, info.MediaType, attachment.Sight{}, nil)
	}
	select {
	case h.fetching <- struct{}{}:
		defer func() { <-h.fetching }()
	case <-ctx.Done():
		return ctx.Err()
	}
	var sight attachment.Sight
	file, err := io.ReadAll(io.LimitReader(body, maxFetched))
	if err == nil {
		sight, err = h.viewer.PreviewBytes(ctx, file)
	}
	return sendThumbnail(c, info.MediaType, sight, err)
}

// sign stands for a file that has no picture. It takes the kind of the file, and the number of its pages in words.
const sign = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 56 72" font-family="system-ui,sans-serif" ` +
	`text-anchor="middle" fill="#0b4f5c"><path d="M0 0h56v72H0z" fill="#fff"/>` +
	`<path d="M19 9h12l7 7v17H19zM31 9v7h7" fill="none" stroke="#0b4f5c" stroke-width="1.5" stroke-linejoin="round"/>` +
	`<text x="28" y="49" font-size="13" font-weight="700">%s</text><text x="28" y="64" font-size="11">%s</text></svg>`

// sendThumbnail sends the picture of a file, or else its sign: also where the node is too busy to draw it.
func sendThumbnail(c *site.Request, mediaType string, sight attachment.Sight, drawErr error) error {
	if drawErr != nil {
		c.Log.Debug("thumbnail not drawn", "err", drawErr)
	}
	kind, picture := blob.JPEG, sight.JPEG
	if picture == nil {
		pages := ""
		if sight.Pages > 0 {
			pages = c.Lang.N("scan.page_count", sight.Pages)
		}
		kind, picture = "image/svg+xml", fmt.Appendf(nil, sign, site.FileKinds[mediaType], html.EscapeString(pages))
	}
	c.W.Header().Set("Content-Type", kind)
	c.W.Header().Set("Content-Length", strconv.Itoa(len(picture)))
	c.W.Write(picture)
	return nil
}

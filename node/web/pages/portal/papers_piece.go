package portal

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/base/workpool"
	"motcua/node/casework/filing"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/web/site"
)

// progress is what the script of uploads is told after each piece.
type progress struct {
	Have  int64  `json:"have"` // bytes of the file that are here
	Done  bool   `json:"done"`
	Fault string `json:"fault,omitempty"` // why the file is refused
}

// piece takes a part of a file. The fields name the file and the offset; without a part, the post only asks how much
// is here.
func (h *paperPages) piece(c *site.Request, who env.Citizen) error {
	v, part, err := c.StreamedUpload()
	if err != nil {
		return err
	}
	size, badSize := strconv.ParseInt(v.Get("size"), 10, 64)
	at, badOffset := strconv.ParseInt(v.Get("at"), 10, 64)
	if badSize != nil || badOffset != nil || size < 0 {
		return site.ErrMalformed
	}
	if part == nil {
		part, at = &blob.Upload{}, -1
	}
	tr := filing.Transfer{Draft: c.R.PathValue("id"), Slot: v.Get("slot"), Name: v.Get("name"), Size: size}
	tr.Key = digest.Of(fmt.Appendln(nil, tr.Slot, size, v.Get("sum"))).String()[:32]
	ctx, key := c.R.Context(), strings.Join([]string{"pieces", string(who.ID), tr.Draft, v.Get("once"), tr.Key}, "/")
	out := progress{Have: size}
	if _, done := h.repeats.Get(key); !done { // else the answer to the last piece was lost
		out.Have, err = h.uploads.Put(ctx, who, tr, at, part.Body)
	}
	if c.Drain(); err == nil && out.Have == size {
		_, err = h.repeats.Once(ctx, key, func() (string, error) { return "", h.uploads.Finish(ctx, who, tr) })
		out.Done = err == nil
	}
	if errors.Is(err, workpool.ErrBusy) {
		return err // the script asks again by itself
	}
	if out.Fault, err = paperFault(c, err); err != nil {
		return err
	}
	return site.SendJSON(c, out)
}

// join makes one PDF of the pictures of each paper. Where some stay as they are, it returns the notice that says why.
func (h *paperPages) join(c *site.Request, who env.Citizen) (notice string) {
	// For all papers together.
	ctx, cancel := context.WithTimeoutCause(c.R.Context(), workpool.VisitorTime, workpool.ErrBusy)
	defer cancel()
	d, _, err := h.OpenDraft(c, who)
	for _, s := range draftSlots(c, d) {
		words := strings.Fields(strings.ReplaceAll(s.Name, "/", "-"))
		name := strings.TrimRight(strings.Join(words[:min(len(words), 12)], " "), ",.;:")
		err = errors.Join(err, h.uploads.Join(ctx, who, d.ID, s.ID, name+".pdf"))
	}
	switch {
	case errors.Is(err, workpool.ErrBusy):
		return "not_joined_busy"
	case err != nil:
		return "not_joined"
	}
	return ""
}

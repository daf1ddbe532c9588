package site

import (
	"errors"
	"net/http"

	"motcua/node/blob"
	"motcua/node/filing"
	"motcua/node/internal/heavy"
	"motcua/node/internal/quota"
	"motcua/node/internal/ui"
	"motcua/node/unsent"
)

// kindFaults word why a file is of no kind that is accepted, the most general cause last.
var kindFaults = []struct {
	err error
	key string
}{
	{blob.ErrEmpty, "fault.file_empty"},
	{blob.ErrHEIC, "fault.file_heic"},
	{blob.ErrPicture, "fault.file_picture"},
	{blob.ErrWorkbook, "fault.file_workbook"},
	{blob.ErrOldWord, "fault.file_old_word"},
	{blob.ErrCutShort, "fault.file_cut_short"},
	{blob.ErrCorrupt, "fault.file_corrupt"},
	{blob.ErrLocked, "fault.file_locked"},
	{blob.ErrPixels, "fault.file_pixels"},
	{blob.ErrKind, "fault.file_type"},
}

// FileFault words what is wrong with a file; the error is one that is not the file's.
func (c *Request) FileFault(err error, max int64) (string, error) {
	if bound, ok := errors.AsType[*quota.Refusal](err); ok {
		c.Status = StatusOf(err)
		return bound.In(c.Lang), nil
	}
	switch {
	case errors.Is(err, blob.ErrTooLarge):
		return c.Lang.T("fault.file_large", c.Lang.Size(max)), nil
	case errors.Is(err, unsent.ErrGone):
		return c.Lang.T("fault.file_gone"), nil
	case errors.Is(err, blob.ErrFull):
		c.Status = http.StatusInsufficientStorage
		return c.Lang.T("fault.full"), nil
	case errors.Is(err, heavy.ErrBusy):
		c.Status = http.StatusServiceUnavailable
		return c.Lang.T("fault.busy"), nil
	}
	for _, f := range kindFaults {
		if errors.Is(err, f.err) {
			return c.Lang.T(f.key), nil
		}
	}
	return "", err
}

// BadPaperFault words why a paper in the file of a draft is refused, nil for any other error.
func BadPaperFault(c *Request, err error) []ui.Problem {
	bad, ok := errors.AsType[*filing.BadPaper](err)
	if !ok {
		return nil
	}
	why, _ := c.FileFault(bad.Why, 0)
	return []ui.Problem{{Field: "file", Text: c.Lang.T("open.bad_paper", bad.Name, why)}}
}

package site

import (
	"errors"
	"net/http"

	"motcua/node/base/workpool"
	"motcua/node/casework/filing"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/store/blob"
	"motcua/node/store/quota"
	"motcua/node/web/ui"
	"motcua/node/web/unsent"
)

// AnswerFaults translates the problems of a form. It puts the prefix before the name of each field.
func AnswerFaults(c *Request, prefix string, problems form.Problems) (out []ui.Problem) {
	for _, p := range problems {
		if p.Field != "" {
			p.Field = prefix + p.Field
		}
		out = append(out, ui.Problem{Field: p.Field, Text: c.In(p.Message)})
	}
	return out
}

// FieldFaults puts the messages of an error that is [form.Problems] beside their fields. It returns any other error.
func FieldFaults(c *Request, err error) ([]ui.Problem, error) {
	if problems, ok := errors.AsType[form.Problems](err); ok {
		return AnswerFaults(c, "", problems), nil
	}
	return nil, err
}

// SettingFaults is [FieldFaults] for a form that may have to wait for a signatory, and then stays as it was typed.
func SettingFaults(c *Request, err error) ([]ui.Problem, error) {
	if waits := RefusedAt(c, err, ""); waits != nil {
		return waits, nil
	}
	return FieldFaults(c, err)
}

// RefusedAt puts any rule's refusal beside one field. It is nil for other errors.
func RefusedAt(c *Request, err error, field string) []ui.Problem {
	if r, ok := errors.AsType[*dossier.Rule](err); ok {
		return []ui.Problem{{Field: field, Text: c.In(r.Message)}}
	}
	return nil
}

// FaultIf returns a problem for the field if wrong is true, and otherwise nil.
func FaultIf(wrong bool, field, words string) []ui.Problem {
	if !wrong {
		return nil
	}
	return []ui.Problem{{Field: field, Text: words}}
}

// kindFaults map the reasons for refusing a file to their messages. The most general reason comes last.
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
	{blob.ErrMalware, "fault.file_malware"},
	{blob.ErrKind, "fault.file_type"},
}

// FileFault returns the message for an error that is about an uploaded file. It returns any other error unchanged.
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
	case errors.Is(err, workpool.ErrBusy):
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

// BadPaperFault returns the problem if a paper in a draft's file was refused, and nil for any other error.
func BadPaperFault(c *Request, err error) []ui.Problem {
	bad, ok := errors.AsType[*filing.BadPaper](err)
	if !ok {
		return nil
	}
	why, _ := c.FileFault(bad.Why, 0)
	return ui.FaultAt(c.Lang, "file", "open.bad_paper", bad.Name, why)
}

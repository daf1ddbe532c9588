package web

import (
	"errors"
	"io"
	"net/url"
	"strings"

	"motcua/node/internal/heavy"
	"motcua/node/pades"
	"motcua/node/page"
	"motcua/node/pocket"
	"motcua/node/press"
	"motcua/node/session"
	"motcua/node/stamp"
)

// stampPages check printed sheets for anyone, and hand out what checks them without a network.
type stampPages struct {
	gate    *gate
	limiter *session.Limiter
	made    *madeFiles
	room    *room
	signed  *evidencePages
	checker *press.Checker
}

func (h *stampPages) check(c *call) error { return h.show(c, nil, "", nil) }

func (h *stampPages) show(c *call, told *stamp.Told, typed string, faults []page.Problem) error {
	h.gate.greet(c)
	c.path = "/verify/sheet"
	return c.show(page.SheetCheck{
		Form: page.Form{Once: newOnce(), Problems: faults}, Told: told,
		Fields: page.Beside(page.SheetCheckFields(c.l, typed, told == nil && faults == nil), faults),
	})
}

// checkDo changes nothing and keeps nothing, so it answers by itself.
func (h *stampPages) checkDo(c *call) error {
	typed, file, err := h.read(c)
	defer h.room.give(file)
	var r stamp.Report
	field := "file"
	switch {
	case err != nil:
	case pades.LooksSigned(file):
		return h.signed.verifySigned(c, file)
	case len(file) == 0:
		field = "text"
		r, err = h.checker.Check(c.r.Context(), []byte(strings.ToValidUTF8(typed, ""))) // so it is no picture
	case h.limiter.Ask(c.address()) > 0:
		err = errNoRoom
	default:
		r, err = h.checker.Check(c.r.Context(), file)
	}
	if err != nil {
		return h.refuse(c, field, typed, err)
	}
	return h.show(c, new(r.Tell(c.l)), "", nil)
}

// refuse says beside a field why nothing was checked.
func (h *stampPages) refuse(c *call, field, typed string, err error) error {
	why := stamp.Why(c.l, err)
	if errors.Is(err, errNoRoom) || errors.Is(err, heavy.ErrBusy) {
		why = c.l.T("evidence.busy")
	}
	if why == "" {
		return err
	}
	c.drain()
	return h.show(c, nil, strings.ToValidUTF8(typed, ""), []page.Problem{{Field: field, Text: why}})
}

// read reads the form. The file is to be given back to the room.
func (h *stampPages) read(c *call) (typed string, file []byte, err error) {
	parts, err := c.r.MultipartReader()
	if err != nil {
		v, err := c.post()
		return v.Get("text"), nil, err
	}
	v := url.Values{}
	for range 5 { // the form has three fields
		p, err := parts.NextPart()
		switch {
		case errors.Is(err, io.EOF):
			return v.Get("text"), file, c.checkOnce(v)
		case err != nil:
		case p.FormName() == "file" && file == nil:
			file, err = h.room.read(io.LimitReader(p, stamp.MaxFile+1))
		default:
			var b []byte
			b, err = io.ReadAll(io.LimitReader(p, stamp.MaxText+1))
			v.Add(p.FormName(), string(b))
		}
		switch {
		case errors.Is(err, errTooLong) || len(file) > stamp.MaxFile:
			return "", file, stamp.ErrTooLarge
		case errors.Is(err, errNoRoom):
			return "", file, err
		case err != nil:
			return "", file, errMalformed
		}
	}
	return "", file, errMalformed
}

func (h *stampPages) keyFile(c *call) error {
	if h.limiter.Ask(c.address()) > 0 {
		return h.refuse(c, "", "", errNoRoom)
	}
	var b []byte
	err := inPool(c, func() error { // packing the keys takes tens of megabytes
		f, err := h.checker.KeyFile()
		if err == nil {
			b, err = f.Encode()
		}
		return err
	})
	if err != nil {
		return h.refuse(c, "", "", err)
	}
	return h.made.send(c, "motcua.keys", "", b)
}

// pocket is the page that a phone keeps.
func (h *stampPages) pocket(c *call) error {
	keys, err := h.checker.Keys()
	if err != nil {
		return err
	}
	b, err := pocket.Page(c.l, keys, c.now())
	if err != nil {
		return err
	}
	head := c.w.Header()
	head.Set("Content-Type", "text/html; charset=utf-8")
	head.Set("Content-Security-Policy", pocket.Policy()+"; frame-ancestors 'none'")
	head.Set("Permissions-Policy", "camera=(self), microphone=(), geolocation=()")
	if c.r.URL.Query().Has("save") {
		head.Set("Content-Disposition", disposition(c.l.T("stamp.file_name")))
	}
	if head.Set("Vary", "Accept-Encoding"); zips(c.r) {
		b = zipped(b)
		head.Set("Content-Encoding", "gzip")
	}
	c.w.Write(b)
	return nil
}

func pocketWorker(c *call) error {
	c.w.Header().Set("Content-Type", "text/javascript; charset=utf-8")
	c.w.Header().Set("Content-Security-Policy", "default-src 'none'; connect-src 'self'")
	io.WriteString(c.w, pocket.Worker)
	return nil
}

package signing

import (
	"errors"
	"fmt"
	"net/http"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Round is the page at which an official waits for the PC or the phone.
type Round struct {
	ui.Form
	Heading, Text, Code string
	Warning             string
	Path, Back          string
	Papers              []Paper
	PC                  *PC     // nil unless papers are left for it
	Finish              *Finish // nil while nothing is signed
	Waits               bool    // for a phone
	Over                bool    // there is nothing to cancel
}

// Paper is a line of a [Round].
type Paper struct {
	Label, Fault string
	Tag          ui.Tag
	URL, Name    string // at which a PC fetches it, "" for none
}

// PC is what the script needs to call the program.
type PC struct {
	Socket, Upload string
	Button         string
	Start          bool // the script calls it without a click
}

// Finish is the form of the act, to be sent again.
type Finish struct {
	Action, Once, Button string
	Hidden               []ui.Row // name and value
	Multipart            bool
	Start                bool // all is signed, so the script sends it
}

func (Round) PageFile() string             { return "sign-round" }
func (p Round) PageTitle(i18n.Lang) string { return p.Heading }

// Script is the address of the page's script.
func (Round) Script() string { return ui.ScriptNamed("sign-round").Path }

// PageSocket is the one address beside the node that the script may call, "" for none.
func (p Round) PageSocket() string {
	if p.PC == nil {
		return ""
	}
	return p.PC.Socket
}

type roundPages struct{ keys *signing.Keys }

// refreshSeconds is how often the page asks whether the phone has confirmed.
const refreshSeconds = "3"

func (h roundPages) show(c *site.Request, a directory.Account) error {
	r, err := h.keys.Round(c.R.Context(), a, c.R.PathValue("round"))
	if errors.Is(err, signing.ErrRoundOver) {
		return c.ShowAs(http.StatusGone, overPage(c.Lang))
	}
	if err != nil {
		return err
	}
	if r.Waits {
		c.W.Header().Set("Refresh", refreshSeconds)
	}
	return c.Show(roundPage(c.Lang, r, h.keys.Socket()))
}

func overPage(l i18n.Lang) Round {
	return Round{
		Heading: l.T("round.over"), Text: l.T("signer." + string(signing.ErrRoundOver)), Back: "/" + string(l) + "/desk",
		Over: true,
	}
}

func roundPage(l i18n.Lang, r signing.Round, socket string) Round {
	out := Round{
		Form: site.NewForm(), Path: "/" + string(l) + roundPath + r.ID, Back: r.Resume.Back, Waits: r.Waits,
	}
	var done []Paper
	for i, p := range r.Papers {
		if p.Signed {
			done = append(done, paperLine(l, i, p))
		} else {
			out.Papers = append(out.Papers, paperLine(l, i, p))
		}
	}
	left, signed := len(out.Papers), len(done)
	out.Papers, out.Warning = append(out.Papers, done...), warningOf(l, r, signed)
	if signed > 0 {
		out.Finish = finishOf(l, r, signed)
	}
	switch {
	case left == 0:
		out.Heading, out.Text = l.N("round.signed", signed), l.T("round.signed_text", r.Signer)
	case r.Waits:
		out.Heading, out.Code = l.N("round.confirm", left), r.Code
		out.Text = l.T("round.confirm_text", l.T("round.app."+string(r.Place)), r.Signer, clock(r))
	case r.Upload != "":
		out.Heading, out.Text = l.N("round.on_pc", left), l.T("round.on_pc_text", r.Signer, clock(r))
		out.PC = &PC{Socket: socket, Upload: programPath + r.Upload, Button: l.N("round.call", left), Start: signed == 0}
	default:
		out.Heading, out.Text, out.Over = l.N("round.unsigned", left), l.T("round.unsigned_text"), signed == 0
	}
	return out
}

func warningOf(l i18n.Lang, r signing.Round, signed int) string {
	switch {
	case r.Refusal != "":
		return l.T("signer." + string(r.Refusal))
	case r.Silent:
		return l.T("round.silent")
	case r.Upload != "" && signed > 0:
		return l.T("round.partly", signed, len(r.Papers))
	}
	return ""
}

func clock(r signing.Round) string { return r.Until.In(directory.Zone).Format("15:04") }

func paperLine(l i18n.Lang, i int, p signing.RoundPaper) Paper {
	out := Paper{Label: p.Label, Tag: site.Tag(l, "round.paper_waits", i18n.Wait)}
	if p.Signed {
		out.Tag = site.Tag(l, "round.paper_signed", i18n.Good)
	} else if p.Refusal != "" {
		out.Tag, out.Fault = site.Tag(l, "round.paper_refused", i18n.Bad), l.T("signer."+string(p.Refusal))
	}
	if p.Fetch != "" {
		out.Name = fileName(i + 1)
		out.URL = programPath + p.Fetch + "/" + out.Name
	}
	return out
}

// fileName names a paper for the program. It holds nothing of a person, for the program keeps files on the PC.
func fileName(place int) string { return fmt.Sprintf("van-ban-%02d.pdf", place) }

func finishOf(l i18n.Lang, r signing.Round, signed int) *Finish {
	values := r.Resume.Values
	f := &Finish{
		Action: r.Resume.Action, Once: values.Get("once"), Multipart: r.Resume.Multipart,
		Button: l.N("round.finish", signed), Start: signed == len(r.Papers),
		Hidden: []ui.Row{{Label: site.PINControl, Value: r.ID}},
	}
	for _, name := range sorting.Keys(values) {
		for _, value := range values[name] {
			if name != "once" {
				f.Hidden = append(f.Hidden, ui.Row{Label: name, Value: value})
			}
		}
	}
	return f
}

// upload takes files that the official has signed with another program. The round's page says what became of them.
func (h roundPages) upload(c *site.Request, a directory.Account) error {
	defer c.Drain()
	id := c.R.PathValue("round")
	r, _ := h.keys.Round(c.R.Context(), a, id) // one that is over takes no file, and its page says so
	_, next, err := c.Uploads()
	for err == nil && r.Upload != "" {
		file, errNext := next()
		if err = errNext; file == nil {
			break
		}
		_, err = h.keys.Receive(c.R.Context(), r.Upload, file.Body)
		if _, refused := errors.AsType[signer.Refusal](err); refused {
			err = nil
		}
	}
	if err != nil {
		return err
	}
	return c.Redirect(roundPath + id)
}

func (h roundPages) cancel(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	h.keys.Cancel(a, c.R.PathValue("round"))
	back := c.Next(v.Get("back"))
	if back == "" {
		return c.Redirect("/desk")
	}
	return c.Redirect(back[len(c.Base()):])
}

package web

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/hall"
	"motcua/node/lobby"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/text"
)

// hallPages serve the waiting hall: its screen, its kiosks and the counters that call numbers.
type hallPages struct {
	lobby   *lobby.Lobby
	lookup  *lookup
	offices OfficeTables
	rights  admins
	script  page.Style
	signIns *people.SignIns
	staff   *people.Staff
}

// The waiting hall: a screen that shows which number goes where, devices that give numbers, and the counters that call
// them.

// How often what nobody touches renews itself.
const (
	boardEvery  = 4 * time.Second
	numberEvery = 20 * time.Second
	kioskEvery  = time.Minute     // lines and who waits in them change
	kioskAgain  = 8 * time.Second // after a number was given, or a fault
	newCall     = 20 * time.Second
	shownCalls  = 6
)

// renew has a page come again by itself, from an address below the language, and whatever is shown in its place. It is
// called before all that may fail: nobody stands by a screen to lead it back from a fault.
func (hp *hallPages) renew(c *call, after time.Duration, path string) page.Renew {
	r := page.Renew{After: int(after / time.Second), To: c.base() + path, Script: hp.script.Path}
	c.w.Header().Set("Refresh", strconv.Itoa(r.After)+"; url="+r.To)
	return r
}

func (hp *hallPages) numbers(c *call) error {
	again := hp.renew(c, boardEvery, "/hall")
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	out := page.Numbers{Renew: again, Waiting: len(h.Queue.Waiting(h.Numbers()...))}
	for _, t := range h.Queue.Shown() {
		if len(out.Called) < shownCalls {
			out.Called = append(out.Called, page.Called{
				Name: t.Name(), Counter: c.l.T("hall.counter", t.Counter), New: c.now().Sub(time.UnixMilli(t.Called)) < newCall,
			})
		}
	}
	return c.show(out)
}

// hallLines are some lines of the hall with how many wait in each.
func hallLines(c *call, h lobby.Hall, numbers []uint8) (out []page.HallLine) {
	for _, n := range numbers {
		l := page.HallLine{Letter: string('A' + rune(n)), Value: strconv.Itoa(int(n)), Waiting: len(h.Queue.Waiting(n))}
		switch {
		case int(n) < len(h.Lines) && h.Lines[n] != "":
			l.Name = h.Lines[n]
		case len(h.Lines) == 0 && n == 0:
			l.Name = c.l.T("hall.all")
		default:
			l.Name = c.l.T("hall.closed")
		}
		out = append(out, l)
	}
	return out
}

// What devices of the hall remember: that one gives numbers, and at which counter one stands.
const (
	kioskCookie   = "motcua-kiosk"
	counterCookie = "motcua-counter"
)

// rememberDevice has a device keep something for as long as browsers do, from the last time on that it is said.
func rememberDevice(c *call, name, value string) {
	http.SetCookie(c.w, &http.Cookie{
		Name: name, Value: value, Path: "/", MaxAge: int((400 * 24 * time.Hour).Seconds()), HttpOnly: true,
		SameSite: http.SameSiteStrictMode, Secure: c.r.TLS != nil,
	})
}

func (hp *hallPages) isKiosk(c *call) bool {
	k, err := c.r.Cookie(kioskCookie)
	if err != nil {
		return false
	}
	ok, err := hp.lobby.Kiosk(k.Value)
	return ok && err == nil
}

// openKiosk makes the device one that gives numbers and does nothing else, or closes all that are.
func (hp *hallPages) openKiosk(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	if v.Has("close") {
		if err := hp.lobby.CloseKiosks(c.r.Context(), a); err != nil {
			return err
		}
		return c.seeDone("/desk/hall", "saved")
	}
	key, err := hp.lobby.OpenKiosk(c.r.Context(), a)
	if err != nil {
		return err
	}
	rememberDevice(c, kioskCookie, key)
	if err := hp.signIns.End(c.r.Context(), a.ID, people.SignInID(c.signed)); err != nil {
		return err
	}
	c.setCookie("", -time.Second)
	return c.see("/hall/take")
}

func (hp *hallPages) kiosk(c *call) error {
	if !hp.isKiosk(c) {
		return c.see("/hall")
	}
	again := hp.renew(c, kioskEvery, "/hall/take")
	if k, err := c.r.Cookie(kioskCookie); err == nil {
		rememberDevice(c, kioskCookie, k.Value)
	}
	return hp.askLine(c, again, nil)
}

func (hp *hallPages) askLine(c *call, again page.Renew, faults []page.Problem) error {
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	return c.show(page.Kiosk{
		Form: page.Form{Once: newOnce(), Problems: faults}, Renew: again, Lines: hallLines(c, h, h.Open()),
	})
}

func (hp *hallPages) takeNumber(c *call) error {
	if !hp.isKiosk(c) || hp.lookup.thisOffice(c).Closed != nil {
		return c.see("/hall")
	}
	again := hp.renew(c, kioskAgain, "/hall/take")
	v, err := c.post()
	if err != nil {
		return err
	}
	line, priority := v.Get("line"), v.Has("priority")
	if priority {
		line = v.Get("priority")
	}
	n, err := strconv.ParseUint(line, 10, 8)
	if err != nil {
		return errMalformed
	}
	name, err := hp.lobby.TakeNumber(c.r.Context(), uint8(n), priority, v.Get("once"))
	switch {
	case errors.Is(err, hall.ErrFull):
		return hp.askLine(c, again, []page.Problem{{Text: c.l.T("fault.hall_full")}})
	case directory.CodeOf(err) == directory.Invalid: // the line was closed since the page was shown
		return hp.askLine(c, again, []page.Problem{{Text: c.l.T("fault.hall_line")}})
	case err != nil:
		return err
	}
	return c.see("/hall/numbers/" + name)
}

// number shows somebody's number: on paper at the device that gave it, and from then on at a phone.
func (hp *hallPages) number(c *call) error {
	kiosk, again := hp.isKiosk(c), page.Renew{}
	if kiosk {
		again = hp.renew(c, kioskAgain, "/hall/take")
	}
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(h.Queue, func(t hall.Ticket) bool { return t.Name() == c.r.PathValue("name") })
	if i < 0 {
		return errNotFound
	}
	t := h.Queue[i]
	out := page.Number{Name: t.Name(), Taken: time.UnixMilli(t.Taken), State: turnWords(c.l, h.Queue, t)}
	if int(t.Line) < len(h.Lines) {
		out.Line = h.Lines[t.Line]
	}
	if ahead := h.Queue.Ahead(t); t.Called == 0 && ahead > 0 {
		if wait := h.Queue.Wait(t.Line, ahead, c.now().UnixMilli()); wait > time.Minute {
			out.Wait = c.l.T("hall.wait", c.l.Number(int64(wait.Round(time.Minute)/time.Minute)))
		}
	}
	if !kiosk {
		if t.Over == 0 || t.Missed { // a phone left open must not follow the number of somebody else tomorrow
			out.Renew = hp.renew(c, numberEvery, "/hall/numbers/"+t.Name())
		}
		return c.show(out)
	}
	out.Renew, out.Print = again, true
	if n, ok := hp.offices.Node(c.here); ok && n.Portal != "" {
		if qr, err := page.NewQR(strings.TrimSuffix(n.Portal, "/") + c.base() + "/hall/numbers/" + t.Name()); err == nil {
			out.QR = &qr
		}
	}
	return c.show(out)
}

// turnWords says what somebody with a number is to do.
func turnWords(l text.Lang, q hall.Queue, t hall.Ticket) string {
	switch {
	case t.Missed:
		return l.T("hall.was_missed")
	case t.Over > 0:
		return l.T("hall.over")
	case t.Called > 0:
		return l.T("hall.come", l.T("hall.counter", t.Counter))
	}
	if ahead := q.Ahead(t); ahead > 0 {
		return l.N("hall.ahead", ahead)
	}
	return l.T("hall.you_next")
}

// counterOf is which counter an officer sits at, 0 where that is not said, and which lines it serves, all where none
// is named: the address says so, for each device has its own.
func counterOf(q url.Values, h lobby.Hall) (out lobby.HallAct) {
	if n, err := strconv.ParseUint(typedCode(q, "counter"), 10, 8); err == nil && n <= hall.MaxCounters {
		out.Counter = uint8(n)
	}
	for _, l := range h.Numbers() {
		if slices.Contains(q["line"], strconv.Itoa(int(l))) {
			out.Lines = append(out.Lines, l)
		}
	}
	if len(out.Lines) == 0 {
		out.Lines = h.Numbers()
	}
	return out
}

// settings are those of a counter as the query of an address, "" for no counter. One that serves every line names
// none, and so serves those to come.
func settings(a lobby.HallAct, h lobby.Hall) string {
	if a.Counter == 0 {
		return ""
	}
	q := url.Values{"counter": {strconv.Itoa(int(a.Counter))}}
	if len(a.Lines) < len(h.Numbers()) {
		for _, l := range a.Lines {
			q.Add("line", strconv.Itoa(int(l)))
		}
	}
	return "?" + q.Encode()
}

// caller is where an officer calls. Who comes without saying at which counter he sits is at the one that this device
// had last.
func (hp *hallPages) caller(c *call, a directory.Account) error {
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	at := counterOf(c.r.URL.Query(), h)
	if at.Counter > 0 {
		rememberDevice(c, counterCookie, strings.TrimPrefix(settings(at, h), "?"))
	} else if k, err := c.r.Cookie(counterCookie); err == nil && !c.r.URL.Query().Has("counter") {
		if last, err := url.ParseQuery(k.Value); err == nil {
			at = counterOf(last, h)
		}
	}
	var faults []page.Problem
	if at.Counter == 0 && c.r.URL.Query().Get("counter") != "" {
		faults = []page.Problem{{Field: "counter", Text: c.l.T("fault.counter", hall.MaxCounters)}}
	}
	return hp.showCaller(c, a, h, at, "", faults)
}

func (hp *hallPages) showCaller(
	c *call, a directory.Account, h lobby.Hall, at lobby.HallAct, called string, faults []page.Problem,
) error {
	out := page.Caller{
		Form: page.Form{Once: newOnce(), Problems: faults}, Lines: hallLines(c, h, h.Numbers()),
		Waiting: len(h.Queue.Waiting(at.Lines...)), Settings: settings(at, h),
		Counter: page.Field{
			Name: "counter", Label: c.l.T("hall.this_counter"), Kind: page.NumberField, Width: "s", Auto: "off",
		},
		Number: page.Field{
			Name: "call", Label: c.l.T("hall.which"), Hint: c.l.T("hall.which_hint"), Kind: page.TextField,
			Value: called, Width: "s", Auto: "off",
		},
	}
	out.Number, out.Counter = out.Number.With(faults), out.Counter.With(faults)
	for i := range out.Lines {
		out.Lines[i].Chosen = slices.Contains(at.Lines, h.Numbers()[i])
	}
	if at.Counter > 0 {
		out.Counter.Value = strconv.Itoa(int(at.Counter))
	} else {
		out.Counter.Value = typed(c.r.URL.Query(), "counter")
		out.Begin = c.l.T("hall.begin", hall.MaxCounters)
	}
	if now, there := h.Queue.At(at.Counter); there {
		out.Now = now.Name()
	}
	for _, t := range h.Queue.Missed() {
		out.Missed = append(out.Missed, t.Name())
	}
	if hp.rights.IsAdmin(a) {
		out.Setup = c.base() + "/desk/hall/lines"
	}
	return c.show(out)
}

func (hp *hallPages) callerDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	act := counterOf(c.r.URL.Query(), h)
	act.Call, act.End, act.Missed = typedCode(v, "call"), v.Get("act") == "end", v.Get("act") == "missed"
	if v.Has("call") && act.Call == "" {
		err = hall.ErrGone
	} else {
		err = hp.lobby.ActInHall(c.r.Context(), a, act, c.token(a, v))
	}
	switch {
	case errors.Is(err, hall.ErrGone):
		return hp.showCaller(c, a, h, act, act.Call, []page.Problem{{Field: "call", Text: c.l.T("fault.ticket")}})
	case err != nil && !errors.Is(err, hall.ErrEmpty): // the page says that nobody waits
		return err
	}
	return c.see("/desk/hall" + settings(act, h))
}

// lines asks an admin what the lines of the hall are called.
func (hp *hallPages) lines(c *call, a directory.Account) error {
	if _, err := hp.staff.Members(a); err != nil { // no admin
		return err
	}
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	return c.askForm(linesForm(c.l, c.base()+"/desk/hall", h.Lines), nil)
}

func linesForm(l text.Lang, back string, names []string) page.Ask {
	out := page.Ask{Heading: l.T("hall.lines"), Text: l.T("hall.lines_text"), Button: l.T("profile.do"), Back: back}
	for i := range hall.MaxLines {
		f := page.Field{Name: "line-" + strconv.Itoa(i), Label: l.T("hall.line", string('A'+rune(i))),
			Kind: page.TextField, Max: 60, Optional: true, Auto: "off"}
		if i < len(names) {
			f.Value = names[i]
		}
		out.Fields = append(out.Fields, f)
	}
	return out
}

func (hp *hallPages) linesDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	var names []string
	for i := range hall.MaxLines {
		names = append(names, typed(v, "line-"+strconv.Itoa(i)))
	}
	again := linesForm(c.l, c.base()+"/desk/hall", names)
	if faults := page.Overlong(c.l, again.Fields...); faults != nil {
		return c.askForm(again, faults)
	}
	if err := hp.lobby.SetHallLines(c.r.Context(), a, names); err != nil {
		return err
	}
	return c.seeDone("/desk/hall", "saved")
}

package queue

import (
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/appointment"
	"motcua/node/casework/queue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The waiting hall: a screen that shows which number goes where, devices that give numbers, and the counters that call
// them.

// queuePages serve the waiting hall: its screen, its kiosks and the counters that call numbers.
type queuePages struct {
	bookings *appointment.Service
	lobby    *queue.Service
	rights   site.Admins
	signIns  *account.SignIns
	staff    *account.Staff
}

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
func renew(c *site.Request, after time.Duration, path string) Renew {
	r := Renew{After: int(after / time.Second), To: c.Base() + path, Script: HallScript().Path}
	c.W.Header().Set("Refresh", strconv.Itoa(r.After)+"; url="+r.To)
	return r
}

func (hp *queuePages) numbers(c *site.Request) error {
	again := renew(c, boardEvery, "/hall")
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	out := Numbers{Renew: again, Waiting: len(h.Queue.Waiting(h.Numbers()...))}
	for _, t := range h.Queue.Shown() {
		if len(out.Called) < shownCalls {
			out.Called = append(out.Called, Called{
				Name: t.Name(), Counter: c.Lang.T("hall.counter", t.Counter), New: c.Now().Sub(time.UnixMilli(t.Called)) < newCall,
			})
		}
	}
	return c.Show(out)
}

// hallLines are some lines of the hall with how many wait in each.
func hallLines(c *site.Request, h queue.Hall, numbers []uint8) (out []HallLine) {
	for _, n := range numbers {
		l := HallLine{Letter: string('A' + rune(n)), Value: strconv.Itoa(int(n)), Waiting: len(h.Queue.Waiting(n))}
		switch {
		case int(n) < len(h.Lines) && h.Lines[n] != "":
			l.Name = h.Lines[n]
		case len(h.Lines) == 0 && n == 0:
			l.Name = c.Lang.T("hall.all")
		default:
			l.Name = c.Lang.T("hall.closed")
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
func rememberDevice(c *site.Request, name, value string) {
	k := c.NewCookie(name, value, int((400 * 24 * time.Hour).Seconds()))
	k.SameSite = http.SameSiteStrictMode
	http.SetCookie(c.W, k)
}

func (hp *queuePages) isKiosk(c *site.Request) bool {
	k, err := c.R.Cookie(kioskCookie)
	if err != nil {
		return false
	}
	ok, err := hp.lobby.Kiosk(k.Value)
	return ok && err == nil
}

// openKiosk makes the device one that gives numbers and does nothing else, or closes all that are.
func (hp *queuePages) openKiosk(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if v.Has("close") {
		if err := hp.lobby.CloseKiosks(c.R.Context(), a); err != nil {
			return err
		}
		return c.RedirectDone("/desk/hall", "saved")
	}
	key, err := hp.lobby.OpenKiosk(c.R.Context(), a)
	if err != nil {
		return err
	}
	rememberDevice(c, kioskCookie, key)
	if err := hp.signIns.End(c.R.Context(), a.ID, account.SignInID(c.Session)); err != nil {
		return err
	}
	c.SetCookie("", -time.Second)
	return c.Redirect("/hall/take")
}

func (hp *queuePages) kiosk(c *site.Request) error {
	if !hp.isKiosk(c) {
		return c.Redirect("/hall")
	}
	again := renew(c, kioskEvery, "/hall/take")
	if k, err := c.R.Cookie(kioskCookie); err == nil {
		rememberDevice(c, kioskCookie, k.Value)
	}
	return hp.askLine(c, again, nil)
}

func (hp *queuePages) askLine(c *site.Request, again Renew, faults []ui.Problem) error {
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	return c.Show(Kiosk{
		Form: site.NewForm(faults...), Renew: again, Lines: hallLines(c, h, h.Open()),
		Bookings: hp.bookings.InUse(),
	})
}

func (hp *queuePages) takeNumber(c *site.Request) error {
	if !hp.isKiosk(c) || c.Lookup.ThisOffice(c).Closed != nil {
		return c.Redirect("/hall")
	}
	again := renew(c, kioskAgain, "/hall/take")
	v, err := c.Post()
	if err != nil {
		return err
	}
	line, priority := v.Get("line"), v.Has("priority")
	if priority {
		line = v.Get("priority")
	}
	n, err := strconv.ParseUint(line, 10, 8)
	if err != nil {
		return site.ErrMalformed
	}
	name, err := hp.lobby.TakeNumber(c.R.Context(), uint8(n), priority, c.PostID())
	switch {
	case errors.Is(err, queue.ErrFull):
		return hp.askLine(c, again, ui.FaultAt(c.Lang, "", "fault.hall_full"))
	case directory.CodeOf(err) == directory.Invalid: // the line was closed since the page was shown
		return hp.askLine(c, again, ui.FaultAt(c.Lang, "", "fault.hall_line"))
	case err != nil:
		return err
	}
	return c.Redirect("/hall/numbers/" + name)
}

// arrive gives somebody with an appointment their number, for the telephone number under which it was booked.
func (hp *queuePages) arrive(c *site.Request) error {
	if !hp.isKiosk(c) || c.Lookup.ThisOffice(c).Closed != nil {
		return c.Redirect("/hall")
	}
	out := Kiosk{Form: site.NewForm(), Renew: renew(c, kioskEvery, "/hall/take")}
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}

	if v != nil {
		name, err := hp.bookings.ArriveAtKiosk(c.R.Context(), directory.NormalPhone(v.Get("phone")))
		switch {
		case err == nil:
			return c.Redirect("/hall/numbers/" + name)
		case errors.Is(err, queue.ErrFull):
			out.Problems = ui.FaultAt(c.Lang, "", "fault.hall_full")
		case errors.Is(err, appointment.ErrNotToday):
			out.Problems = ui.FaultAt(c.Lang, "phone", "booking.no.phone")
		default:
			return err
		}
	}

	phone := phoneField(c.Lang, v.Get("phone")).With(out.Problems)
	phone.Focus = true
	out.Phone = &phone
	return c.Show(out)
}

// number shows somebody's number: on paper at the device that gave it, and from then on at a phone.
func (hp *queuePages) number(c *site.Request) error {
	kiosk, again := hp.isKiosk(c), Renew{}
	if kiosk {
		again = renew(c, kioskAgain, "/hall/take")
	}
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	i := slices.IndexFunc(h.Queue, func(t queue.Ticket) bool { return t.Name() == c.R.PathValue("name") })
	if i < 0 {
		return site.ErrNotFound
	}
	t := h.Queue[i]
	out := Number{Name: t.Name(), Taken: time.UnixMilli(t.Taken), State: turnWords(c.Lang, h.Queue, t)}
	if int(t.Line) < len(h.Lines) {
		out.Line = h.Lines[t.Line]
	}
	if ahead := h.Queue.Ahead(t); t.Called == 0 && t.Booked == 0 && ahead > 0 {
		if wait := h.Queue.Wait(t.Line, ahead, c.Now().UnixMilli()); wait > time.Minute {
			out.Wait = c.Lang.T("hall.wait", c.Lang.Number(int64(wait.Round(time.Minute)/time.Minute)))
		}
	}
	if !kiosk {
		if t.Over == 0 || t.Missed { // a phone left open must not follow the number of somebody else tomorrow
			out.Renew = renew(c, numberEvery, "/hall/numbers/"+t.Name())
		}
		return c.Show(out)
	}
	out.Renew, out.Print = again, true
	own, _ := c.Lookup.Offices.Node(c.Here)
	portal := c.Lookup.Portal(own.Portal)
	if link := portal.PageAt(c.Here, c.Base()+"/hall/numbers/"+t.Name()); link != "" {
		if qr, err := ui.NewQR(link); err == nil {
			out.QR = &qr
		}
	}
	return c.Show(out)
}

// turnWords says what somebody with a number is to do.
func turnWords(l i18n.Lang, q queue.Queue, t queue.Ticket) string {
	switch {
	case t.Missed:
		return l.T("hall.was_missed")
	case t.Over > 0:
		return l.T("hall.over")
	case t.Called > 0:
		return l.T("hall.come", l.T("hall.counter", t.Counter))
	case t.Booked > 0:
		return l.T("booking.called_at", l.Clock(time.UnixMilli(t.Booked)))
	}
	if ahead := q.Ahead(t); ahead > 0 {
		return l.N("hall.ahead", ahead)
	}
	return l.T("hall.you_next")
}

// counterOf is which counter an officer sits at, 0 where that is not said, and which lines it serves, all where none
// is named: the address says so, for each device has its own.
func counterOf(q url.Values, h queue.Hall) (out queue.HallAct) {
	if n, err := strconv.ParseUint(site.TypedCode(q, "counter"), 10, 8); err == nil && n <= queue.MaxCounters {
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
func settings(a queue.HallAct, h queue.Hall) string {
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
func (hp *queuePages) caller(c *site.Request, a directory.Account) error {
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	at := counterOf(c.R.URL.Query(), h)
	if at.Counter > 0 {
		rememberDevice(c, counterCookie, strings.TrimPrefix(settings(at, h), "?"))
	} else if k, err := c.R.Cookie(counterCookie); err == nil && !c.HasParam("counter") {
		if last, err := url.ParseQuery(k.Value); err == nil {
			at = counterOf(last, h)
		}
	}
	var faults []ui.Problem
	if at.Counter == 0 && c.Param("counter") != "" {
		faults = ui.FaultAt(c.Lang, "counter", "fault.counter", queue.MaxCounters)
	}
	return hp.showCaller(c, a, h, at, "", faults)
}

func (hp *queuePages) showCaller(
	c *site.Request, a directory.Account, h queue.Hall, at queue.HallAct, called string, faults []ui.Problem,
) error {
	out := Caller{
		Form: site.NewForm(faults...), Lines: hallLines(c, h, h.Numbers()),
		Waiting: len(h.Queue.Waiting(at.Lines...)), Settings: settings(at, h),
		Counter: ui.Field{
			Name: "counter", Label: c.Lang.T("hall.this_counter"), Kind: ui.NumberField, Width: "s", Auto: "off",
		},
		Number: ui.Field{
			Name: "call", Label: c.Lang.T("hall.which"), Hint: c.Lang.T("hall.which_hint"), Kind: ui.TextField,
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
		out.Counter.Value = site.Typed(c.R.URL.Query(), "counter")
		out.Begin = c.Lang.T("hall.begin", queue.MaxCounters)
	}
	if now, there := h.Queue.At(at.Counter); there {
		out.Now = now.Name()
	}
	for _, t := range h.Queue.Missed() {
		out.Missed = append(out.Missed, t.Name())
	}
	if hp.rights.IsAdmin(a) {
		out.Setup = c.Base() + "/desk/hall/lines"
	}
	return c.Show(out)
}

func (hp *queuePages) callerDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	act := counterOf(c.R.URL.Query(), h)
	act.Call, act.End, act.Missed = site.TypedCode(v, "call"), v.Get("act") == "end", v.Get("act") == "missed"
	if v.Has("call") && act.Call == "" {
		err = queue.ErrGone
	} else {
		err = hp.lobby.ActInHall(c.R.Context(), a, act, c.Token(a, v))
	}
	switch {
	case errors.Is(err, queue.ErrGone):
		return hp.showCaller(c, a, h, act, act.Call, ui.FaultAt(c.Lang, "call", "fault.ticket"))
	case err != nil && !errors.Is(err, queue.ErrEmpty): // the page says that nobody waits
		return err
	}
	return c.Redirect("/desk/hall" + settings(act, h))
}

// lines asks an admin what the lines of the hall are called.
func (hp *queuePages) lines(c *site.Request, a directory.Account) error {
	if _, err := hp.staff.Members(a); err != nil { // no admin
		return err
	}
	h, err := hp.lobby.Hall()
	if err != nil {
		return err
	}
	return c.AskForm(linesForm(c.Lang, c.Base()+"/desk/hall", h.Lines), nil)
}

func linesForm(l i18n.Lang, back string, names []string) ui.Ask {
	out := ui.Ask{Heading: l.T("hall.lines"), Text: l.T("hall.lines_text"), Button: l.T("profile.do"), Back: back}
	for i := range queue.MaxLines {
		f := ui.Field{Name: "line-" + strconv.Itoa(i), Label: l.T("hall.line", string('A'+rune(i))),
			Kind: ui.TextField, Max: 60, Optional: true, Auto: "off"}
		if i < len(names) {
			f.Value = names[i]
		}
		out.Fields = append(out.Fields, f)
	}
	return out
}

func (hp *queuePages) linesDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	var names []string
	for i := range queue.MaxLines {
		names = append(names, site.Typed(v, "line-"+strconv.Itoa(i)))
	}
	again := linesForm(c.Lang, c.Base()+"/desk/hall", names)
	if faults := ui.Overlong(c.Lang, again.Fields...); faults != nil {
		return c.AskForm(again, faults)
	}
	if err := hp.lobby.SetHallLines(c.R.Context(), a, names); err != nil {
		return err
	}
	return c.RedirectDone("/desk/hall", "saved")
}

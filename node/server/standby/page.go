package standby

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const (
	signInLife = 10 * time.Minute
	surveyTime = 45 * time.Second // less than a proxy waits
	maxForm    = 4 << 10
	refresh    = "5" // seconds
)

// page is where the head of an office signs in at its standby, sees what a takeover would lose, and orders it. The
// accounts are those of the copy. A sign-in is a ticket in the form, and opens nothing else.
type page struct {
	f         *Follower
	log       *slog.Logger
	passwords *session.Passwords
	limiter   *session.Limiter
	tickets   *session.Shelf[directory.AccountID]

	mu    sync.Mutex
	steps map[string]int64       // the last code of each authenticator that was taken here
	spent map[digest.Digest]bool // the recovery codes that were
}

// Page returns the handler of a standby's only page. Every other address leads to it.
func Page(f *Follower, log *slog.Logger) http.Handler {
	p := &page{
		f: f, log: log, passwords: session.NewPasswords(1), limiter: session.NewLimiter(time.Now),
		tickets: session.NewShelf[directory.AccountID](time.Now, signInLife),
		steps:   map[string]int64{}, spent: map[digest.Digest]bool{},
	}
	mux, css := http.NewServeMux(), ui.CSS(ui.Desk)
	for path, file := range map[string]struct {
		kind  string
		bytes []byte
	}{css.Path: {"text/css; charset=utf-8", css.Bytes}, "/favicon.svg": {"image/svg+xml", ui.Mark()}} {
		mux.HandleFunc("GET "+path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", file.kind)
			w.Write(file.bytes)
		})
	}
	for _, l := range i18n.Langs() {
		mux.HandleFunc("GET "+pathIn(l), func(w http.ResponseWriter, _ *http.Request) { p.show(w, l, p.first(l)) })
		mux.HandleFunc("POST "+pathIn(l), func(w http.ResponseWriter, r *http.Request) {
			r.Body = http.MaxBytesReader(w, r.Body, maxForm)
			p.show(w, l, p.post(r, l))
		})
	}
	mux.Handle("/", http.RedirectHandler(pathIn(i18n.VI), http.StatusSeeOther))
	return http.NewCrossOriginProtection().Handler(mux)
}

const pagePath = "/desk/standby"

func pathIn(l i18n.Lang) string { return "/" + string(l) + pagePath }

func (p *page) show(w http.ResponseWriter, l i18n.Lang, content ui.Page) {
	office, s := string(p.f.Office()), p.f.Status()
	frame := ui.Frame{
		Lang: l, Site: ui.Desk, Path: pagePath, Now: time.Now(), CSS: ui.CSS(ui.Desk).Path,
		Office: ui.Office{Code: office, Name: l.T("standby.of", office), Place: office},
		Fresh:  ui.Fresh{Synced: s.Until, Cut: !s.InContact, Since: s.Heard, ReadOnly: true},
	}
	var b bytes.Buffer
	if err := ui.Templates().Render(&b, frame, content); err != nil {
		p.log.Error("the standby's page is not shown", "err", err)
		http.Error(w, http.StatusText(http.StatusInternalServerError), http.StatusInternalServerError)
		return
	}
	h := w.Header()
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Security-Policy", site.PagePolicy)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Cache-Control", "no-store")
	if _, waits := content.(ui.Trouble); waits {
		h.Set("Refresh", refresh+"; url=/"+string(l)+"/desk")
	}
	if ui.Wrong(content) {
		w.WriteHeader(http.StatusUnprocessableEntity)
	}
	w.Write(b.Bytes())
}

// first is the sign-in, or that a takeover is under way.
func (p *page) first(l i18n.Lang, problems ...ui.Problem) ui.Page {
	s := p.f.Status()
	if s.TakingOver {
		return ui.Trouble{Heading: l.T("standby.taking"), What: l.T("standby.taking_what"), Do: l.T("standby.taking_do")}
	}
	fields := append(ui.SignInFields(l, ""), ui.CodeField(l, "factor.code", "standby.code_hint"))
	ask := ui.Ask{
		Problems: problems, Heading: l.T("standby.title"), Text: l.T("standby.who"),
		Button: l.T("sign_in.do"), Action: pathIn(l), Fields: ui.Beside(fields, problems),
	}
	if s.Refusal != "" {
		ask.Warning = l.T("standby.refused")
	}
	return ask
}

func (p *page) post(r *http.Request, l i18n.Lang) ui.Page {
	ticket := r.PostFormValue("ticket")
	if ticket == "" {
		id, problem := p.signIn(r, l)
		if problem != "" {
			return p.first(l, ui.Problem{Field: "login", Text: problem})
		}
		ctx, cancel := context.WithTimeout(r.Context(), surveyTime)
		defer cancel()
		if !p.f.Status().InContact {
			p.f.awaitSurvey(ctx)
		}
		return p.offer(l, p.tickets.Put(id))
	}
	id, ok := p.tickets.Take(ticket)
	if !ok {
		return p.first(l, ui.Problem{Field: "login", Text: l.T("standby.again")})
	}
	order := Order{Force: r.PostFormValue("force") != "", RiskTwoWriters: r.PostFormValue("unplugged") != ""}
	if err := p.f.TakeOver(order); err != nil {
		return p.first(l, ui.Problem{Text: l.T("standby.no_copy")})
	}
	p.log.Warn("a takeover is ordered on the standby's page", "account", id, "force", order.Force,
		"despite a bar", order.RiskTwoWriters)
	return p.first(l)
}

// offer says what a takeover would lose. It is by force only if the head has read that the office does not answer.
func (p *page) offer(l i18n.Lang, ticket string) ui.Page {
	s := p.f.Status()
	until := s.Until.In(directory.Zone).Format("15:04:05 02/01/2006")
	ask := ui.Ask{
		Heading: l.T("standby.title"), Text: l.T("standby.until", until), Warning: l.T("standby.loses_nothing"),
		Button: l.T("standby.do"), Danger: true, Action: pathIn(l), Back: pathIn(l),
		Hidden: []ui.Row{{Label: "ticket", Value: ticket}},
	}
	if s.InContact {
		return ask
	}
	ask.Warning = l.T("standby.loses", until) + " " + lossIn(l, s.Loss)
	ask.Help = l.T("standby.after")
	ask.Hidden = append(ask.Hidden, ui.Row{Label: "force", Value: "yes"})
	if s.Loss != nil && s.Loss.Barred {
		ask.Text += " " + ask.Warning
		ask.Warning = l.T("standby.barred")
		ask.Button = l.T("standby.do_barred")
		ask.Hidden = append(ask.Hidden, ui.Row{Label: "unplugged", Value: "yes"})
	}
	return ask
}

// lossIn words what the directory and the backup have told.
func lossIn(l i18n.Lang, loss *Loss) string {
	if loss == nil || loss.DirectoryProblem != "" {
		return l.T("standby.loss_unknown")
	}
	all := []string{l.T("standby.loss_none")}
	if loss.Dossiers > 0 {
		all[0] = l.T("standby.loss_dossiers", l.Number(int64(loss.Dossiers)), strings.Join(loss.Codes, ", "))
	}
	if loss.Documents > 0 {
		all = append(all, l.T("standby.loss_documents", l.Number(int64(loss.Documents))))
	}
	if loss.BackupProblem != "" {
		all = append(all, l.T("standby.loss_backup"))
	}
	return strings.Join(all, " ")
}

// signIn returns who has signed in, or why nobody has.
func (p *page) signIn(r *http.Request, l i18n.Lang) (id directory.AccountID, problem string) {
	login := directory.NormalLogin(r.PostFormValue("login"))
	from, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		from = r.RemoteAddr
	}
	if wait := p.limiter.Try(login, from); wait > 0 {
		return "", l.T("problem.429.wait", l.Wait(wait))
	}
	var a directory.Account
	err = p.f.View(func(t *store.Tx) (err error) { a, _, err = t.Accounts().ByLogin(login); return err })
	if errors.Is(err, ErrNoCopy) {
		return "", l.T("standby.no_copy")
	}
	right, _ := p.passwords.Check(r.Context(), a.Verifier, r.PostFormValue("password"))
	if !right || a.Disabled || a.Kind != directory.Staff || !p.proves(a, r.PostFormValue("code")) {
		return "", l.T("standby.wrong")
	}
	p.limiter.Right(login, from)
	office, today := p.f.Office(), directory.DateOf(time.Now())
	if !a.HasOwn(office, directory.Signatory, today) && !a.HasOwn(office, directory.Admin, today) {
		return "", l.T("standby.not_head")
	}
	return a.ID, ""
}

// proves checks the second factor of an account that has one.
func (p *page) proves(a directory.Account, code string) bool {
	if !a.SecondFactor() {
		return true
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if hash, ok := session.CheckRecovery(a.ID, code, a.Recovery); ok && !p.spent[hash] {
		p.spent[hash] = true
		return true
	}
	for _, f := range a.Factors {
		if f.Kind != directory.TOTP {
			continue
		}
		if step, ok := session.CheckCode(f.Secret, code, p.steps[f.ID], time.Now()); ok {
			p.steps[f.ID] = step
			return true
		}
	}
	return false
}

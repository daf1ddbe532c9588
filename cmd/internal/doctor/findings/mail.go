package findings

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/cmd/internal/doctor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/base/i18n"
	"motcua/node/mail"
	"motcua/replication/storage/disk"
)

// mailPause lies between two mails, so that the effects of one cause share one. The first error does not wait for it.
const mailPause = 10 * time.Minute

// mailChanges sends one mail about all changes that are due. After a failure they are due again at the next look.
func (w *Watcher) mailChanges(ctx context.Context, items []Item, now time.Time) {
	// A mail that arrives need not say that mail fails.
	items = slices.DeleteFunc(slices.Clone(items), func(it Item) bool { return it.Check == "alerts" })

	r := &w.record
	worse, better := w.changes.due(r.Told, items, now)
	changed := slices.Concat(worse, better)
	urgent := slices.ContainsFunc(worse, trouble.isError) && !slices.ContainsFunc(r.Told, trouble.isError)
	pauses := now.Sub(r.Mailed).Abs() < mailPause && !urgent
	if len(r.MailTo) == 0 || len(changed) == 0 || pauses {
		return
	}
	if len(worse) > 0 {
		changed = slices.Concat(otherErrors(items, slices.Concat(r.Told, changed)), changed)
	}

	reached, err := w.send(ctx, r.MailTo, w.compose(items, changed))
	r.MailProblem = ""
	if err != nil {
		r.MailProblem = err.Error()
	}
	if reached > 0 {
		r.Mailed = now
		for _, t := range changed {
			r.Told = with(r.Told, t)
		}
	}
}

// compose words the changes in Vietnamese, and then in English.
func (w *Watcher) compose(items []Item, changed []trouble) mail.Wording {
	var topics []string
	var lines []Item
	for _, t := range changed {
		if topic := t.Name.VI + ": " + doctor.GradeIn(t.Grade, "vi"); !slices.Contains(topics, topic) {
			topics = append(topics, topic)
		}

		found := slices.DeleteFunc(slices.Clone(items), func(it Item) bool {
			return it.Key != t.Key || it.isFine() && it.Accepted == nil
		})
		if len(found) == 0 {
			gone := doctor.Found("", health.Fine, doctor.Say("the trouble is gone", "đã trở lại bình thường"))
			found = []Item{{Finding: gone, Key: t.Key}}
		}
		lines = append(lines, found...)
	}

	var parts []string
	for _, lang := range []string{"vi", "en"} {
		for _, it := range w.server.Report(lines) {
			t := changed[slices.IndexFunc(changed, func(t trouble) bool { return t.Key == it.Key })]
			part := fmt.Sprintf("[%s] %s\n%s", doctor.GradeIn(it.Grade, lang), t.Name.In(lang), it.In(lang).Words)
			if it.Do != "" {
				part += "\n→ " + it.In(lang).Do
			}
			parts = append(parts, part)
		}
	}
	return mail.Wording{Subject: strings.Join(topics, "; "), Text: strings.Join(parts, "\n\n")}
}

// send counts the addresses for which the mail server has taken the mail.
func (w *Watcher) send(ctx context.Context, to []string, words mail.Wording) (reached int, err error) {
	if m := w.mailServer(ctx); m != nil {
		w.record.MailServer = m
	}
	if w.record.MailServer == nil {
		return 0, errors.New("no mail server is known: see motcua settings set --help; " +
			"if you have just set one, repeat this in a minute")
	}

	machine, _ := os.Hostname() // the mail is of use without it
	n := mail.Notice{Words: words, At: time.Now(), Lang: i18n.VI, Office: "motcua " + w.server.Kind + " " + machine}
	n.Words.Subject = "[motcua " + machine + "] " + words.Subject

	// Each address has its own connection and time, so that a slow one holds up no other.
	refusals := make([]error, len(to))
	var work sync.WaitGroup
	for i, address := range to {
		work.Go(func() { refusals[i] = sendOne(ctx, w.record.MailServer, address, n) })
	}
	work.Wait()

	for i, refused := range refusals {
		if refused != nil {
			err = fmt.Errorf("mail to %s: %w", to[i], refused)
		} else {
			reached++
		}
	}
	return reached, err
}

// sendOne waits for the server as long as any notice does: five minutes for its greeting, and five for the message.
func sendOne(ctx context.Context, server *mail.MailServer, address string, n mail.Notice) error {
	post := mail.Post{Hasty: true}
	post.Set(mail.Settings{Mail: server})
	line, err := post.Open(ctx, mail.Email)
	if err != nil {
		return err
	}
	defer line.Close()

	n.Event = digest.Of([]byte(rand.Text()))
	return line.Send(ctx, address, n)
}

// mailServer is that of the province on a directory server, and else that of an office. It is nil if none is known.
func (w *Watcher) mailServer(ctx context.Context) *mail.MailServer {
	if w.ProvinceMail != nil {
		if m, password, err := w.ProvinceMail(); err == nil && m.Server != "" {
			return &mail.MailServer{
				Server: m.Server, From: strings.ReplaceAll(m.From, "{office}", Directory), User: m.User,
				Secret: w.keepFile("mail.secret", string(password)), Roots: w.keepFile("mail.roots", m.Roots),
			}
		}
	}

	ctx, cancel := context.WithTimeout(ctx, askTime)
	defer cancel()
	for _, code := range w.offices(ctx) {
		var s mail.Settings
		if w.office(code).get(ctx, "/notices", &s) == nil && s.Mail != nil {
			return s.Mail
		}
	}
	return nil
}

// keepFile returns the path of a file with a content, and "" for no content. On a full disk the last one stays.
func (w *Watcher) keepFile(name, content string) string {
	if content == "" {
		return ""
	}
	path := filepath.Join(w.server.Dir, name)
	if err := disk.WriteFile(path, []byte(content)); err != nil {
		w.log.Warn("the mail settings are not stored", "err", err)
	}
	return path
}

// setRecipients takes addresses only after a trial mail to each. They are then told of all present troubles.
func (w *Watcher) setRecipients(ctx context.Context, to []string) error {
	for _, address := range to {
		if !mail.Email.Reachable(directory.NormalEmail(address)) {
			return fmt.Errorf("%q is no e-mail address", address)
		}
	}
	if len(to) > 0 {
		trial := mail.Wording{
			Subject: "thư thử",
			Text:    "Máy chủ này sẽ báo sự cố đến địa chỉ này.\n\nThis server will report trouble to this address.",
		}
		if _, err := w.send(ctx, to, trial); err != nil {
			return err
		}
	}

	if !slices.Equal(w.record.MailTo, to) {
		w.record.Told = nil
	}
	w.record.MailTo = to
	w.record.MailProblem = ""
	return nil
}

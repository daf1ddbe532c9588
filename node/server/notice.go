package server

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/contact"
	"motcua/node/mail"
	"motcua/node/office/config"
)

// NoticeStatus is how a channel to applicants is doing.
type NoticeStatus struct {
	Channel string `json:"channel"` // "mail" or "sms"
	On      bool   `json:"on"`
	Waiting int    `json:"waiting"`
	Since   int64  `json:"since,omitempty"` // of the oldest that waits, Unix seconds
	Failed  int    `json:"failed"`          // in the last thirty days; whom to call is on the page of the outbox
	Problem string `json:"problem,omitempty"`
}

func (st *sendSettings) noticeStatus() (out []NoticeStatus, err error) {
	s := st.post.Settings()
	all, err := st.office.Notifier.Channels()
	for _, v := range all {
		on := v.Channel == mail.Email && s.Mail != nil || v.Channel == mail.SMS && s.SMS != nil
		out = append(out, NoticeStatus{
			Channel: v.Channel.String(), On: on, Waiting: v.Waiting, Since: unix(v.Since), Failed: v.Failed, Problem: v.Shut,
		})
	}
	return out, err
}

// KeepNotices writes the settings into the folder of a node that does not run; it takes them at its start.
func KeepNotices(dir string, s mail.Settings) error {
	return config.KeepNotices(dir, config.Own{Settings: s})
}

// maxNoticeRequest bounds settings, in bytes.
const maxNoticeRequest = 64 << 10

func (st *sendSettings) adminShowNotices(w http.ResponseWriter, _ *http.Request) {
	answer(w, st.post.Settings(), nil)
}

// adminNotices puts settings in force and keeps them.
func (st *sendSettings) adminNotices(w http.ResponseWriter, r *http.Request) {
	var s config.Change
	if !readRequest(w, r, "notices", maxNoticeRequest, &s) {
		return
	}
	if err := st.setup.ChangeNotices(s); err != nil {
		answer(w, nil, fmt.Errorf("notices: %w", err))
		return
	}
	answer(w, st.post.Settings(), nil)
}

// tryTime bounds the attempt that somebody waits for.
const tryTime = time.Minute

// adminTryNotices sends a notice about nothing to an address or telephone: {"to": "an@example.vn"}.
func (st *sendSettings) adminTryNotices(w http.ResponseWriter, r *http.Request) {
	var in struct{ To string }
	if !readRequest(w, r, "try notices", 1024, &in) {
		return
	}
	ctx, cancel := context.WithTimeout(r.Context(), tryTime)
	defer cancel()
	err := st.tryNotice(ctx, in.To)
	if err != nil {
		err = fmt.Errorf("nothing was sent: %s", mail.Explain(err))
	}
	answer(w, map[string]bool{"taken": true}, err)
}

func (st *sendSettings) tryNotice(ctx context.Context, to string) error {
	c, at := mail.SMS, directory.NormalPhone(to)
	if strings.Contains(to, "@") {
		c, at = mail.Email, directory.NormalEmail(to)
	}
	if !c.Reachable(at) {
		return errors.New("want an e-mail address, or the number of a mobile telephone in Việt Nam")
	}
	line, err := st.post.Open(ctx, c)
	if err != nil {
		return err
	}
	defer line.Close()
	now := st.cfg.Now()
	f, _ := st.replica.Office(st.enrolment.Office)
	portal := contact.PortalOf(st.office.Env, st.enrolment.Portal).Address()
	return line.Send(ctx, at, mail.Trial(i18n.VI, f.NameOn(directory.DateOf(now)).VI, portal, now))
}

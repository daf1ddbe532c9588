package dualcontrol

import (
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/customer"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer/vouched"
)

// message is a notice that waits. It is stored. Keys are append only.
type message struct {
	At      int64    `cbor:"1,keyasint"` // Unix milliseconds
	Kind    Kind     `cbor:"2,keyasint"`
	Officer string   `cbor:"3,keyasint"`
	To      []string `cbor:"4,keyasint,omitempty"` // telephone numbers and e-mail addresses
	// Identity is set until the directory has said whether that number has an account.
	Identity string `cbor:"5,keyasint,omitempty"`
}

const unsent = store.Book[message]("behalf/unsent")

// The bounds of notices.
const (
	messageLife = 30 * 24 * time.Hour
	maxContacts = 6
	maxDossiers = 20 // that are read for a person's contacts
	maxPerPass  = 1000
)

// contacts are those of the person's accounts and accepted dossiers.
func (r Request) contacts(t *store.Tx) ([]string, error) {
	to := addContacts(nil, r.holder.Phone, r.holder.Email, r.Known.Phone, r.Known.Email, r.Account.Phone, r.Account.Email)
	if r.Identity == "" {
		return to, nil
	}
	rows, err := ledger.RowsOf(t, r.Identity, maxDossiers)
	for _, row := range rows {
		filed, err := ledger.HandedIn(t, row.Chain)
		who := filed.Applicant
		if err == nil && row.Code != "" && (r.Name == "" || customer.SameName(who.Name, r.Name)) {
			to = addContacts(to, who.Phone, who.Email)
		}
	}
	return to[:min(len(to), maxContacts)], ledger.UnlessDamaged(err)
}

func addContacts(all []string, more ...string) []string {
	for _, to := range more {
		if channelOf(to).Reachable(to) && !slices.Contains(all, to) {
			all = append(all, to)
		}
	}
	return all
}

func channelOf(to string) mail.Channel {
	if strings.Contains(to, "@") {
		return mail.Email
	}
	return mail.SMS
}

// tell sends the notices that wait.
func (s *Service) tell(ctx context.Context) error {
	waiting := map[string]message{}
	err := lifecycle.Each(s.Store, unsent, "", func(name string, m message) (bool, error) {
		waiting[name] = m
		return len(waiting) < maxPerPass, nil
	})
	if err != nil {
		return err
	}
	down := map[mail.Channel]error{}
	for name, m := range waiting {
		rest := s.deliver(ctx, name, m, down)
		isDone := len(rest.To) == 0 && rest.Identity == ""
		if !isDone && slices.Equal(rest.To, m.To) && rest.Identity == m.Identity {
			continue
		}
		// A crash before this commit has the notice sent once more.
		err := s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
			if isDone {
				return unsent.Delete(t, name)
			}
			return unsent.Put(t, name, rest)
		})
		if err != nil {
			return err
		}
	}
	return errors.Join(down[mail.SMS], down[mail.Email])
}

// naming shows the directory the person of a record. If that cannot be read, its message waits.
func (s *Service) naming(ctx context.Context, name string) context.Context {
	r, err := lifecycle.Get(s.Store, records, name)
	if err != nil {
		return ctx
	}
	return vouched.Naming(ctx, r.Name, r.Identity)
}

// deliver returns what is left of a message. It notes a channel that is down, and does not try that again.
func (s *Service) deliver(ctx context.Context, name string, m message, down map[mail.Channel]error) message {
	if s.Notifier.Carrier == nil || s.Now().Sub(time.UnixMilli(m.At)) > messageLife && s.Clock.MaySweep() {
		return message{}
	}
	if m.Identity != "" {
		if a, err := s.Proofs.Holder(s.naming(ctx, name), m.Identity); err == nil {
			if !m.Kind.isRelayed() {
				a = s.Proofs.WithContacts(ctx, a, directory.ForContacts)
			}
			m.To = addContacts(m.To, a.Phone, a.Email)
			m.Identity = ""
		}
	}
	m.To = slices.DeleteFunc(slices.Clone(m.To), func(to string) bool {
		c := channelOf(to)
		if down[c] != nil || !s.Notifier.Carrier.Rests(c, s.Now()).IsZero() {
			return false
		}
		err := s.send(ctx, name, toldWords(m.Kind, m.Officer), to)
		if refusal, ok := errors.AsType[*mail.Refusal](err); ok {
			return refusal.Final
		}
		if !errors.Is(err, mail.ErrOff) {
			down[c] = err
		}
		return down[c] == nil
	})
	return m
}

// toldWords do not name the person: the telephone may be somebody else's.
func toldWords(k Kind, by string) mail.Wording {
	return mail.Worded(i18n.VI, "behalf.told_subject", "behalf.told", k.In(i18n.VI), by)
}

func (s *Service) send(ctx context.Context, name string, words mail.Wording, to string) error {
	const l = i18n.VI
	line, err := s.Notifier.Carrier.Open(ctx, channelOf(to))
	if err != nil {
		return err
	}
	defer line.Close()
	return line.Send(ctx, to, mail.Notice{
		Event: digest.Of([]byte(name + to)), At: s.Now(), Lang: l, Office: s.Ref(string(s.Code), s.Today()).Name.VI,
		Words: words,
	})
}

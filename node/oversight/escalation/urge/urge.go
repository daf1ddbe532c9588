// Package urge lets a leader urge whoever holds a dossier, with a text and a date.
//
// An urge is no event, so no applicant reads it. It travels as a message, and waits while an office is offline. Each
// office passes it on to those that it waits for. It stands at an office until the dossier leaves that office's desk.
package urge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/sorting"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/dossier/incharge"
	"motcua/node/oversight/escalation"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
)

const (
	MaxText     = 500 // characters
	maxCode     = 64  // bytes
	keptDays    = 90  // after its date
	requestWait = 14 * 24 * time.Hour
)

// Urge is what a leader says. Keys are append only.
type Urge struct {
	Code   string         `cbor:"1,keyasint"` // of the dossier or submission
	Office string         `cbor:"2,keyasint"` // the leader's
	By     string         `cbor:"3,keyasint"` // the leader's name
	At     int64          `cbor:"4,keyasint"` // Unix milliseconds
	Text   string         `cbor:"5,keyasint"`
	Until  directory.Date `cbor:"6,keyasint"`
	Part   digest.Digest  `cbor:"7,keyasint,omitzero"`    // the request that it follows, if it was passed on
	Fields []string       `cbor:"500,keyasint,omitempty"` // of work, that a signatory leads; none for all
}

func (u Urge) valid() bool {
	_, err := time.Parse(time.DateOnly, string(u.Until))
	fits := len(u.Code) <= maxCode && len(u.By) <= MaxText && utf8.RuneCountInString(u.Text) <= MaxText
	return err == nil && fits && u.Code != "" && u.Text != ""
}

func (u Urge) name() string {
	return fmt.Sprintf("%s/%015d/%s", u.Code, u.At, digest.Of(fmt.Appendln(nil, u.Office, u.By, u.Text, u.Until)).Short())
}

// Record is an urge as an office keeps it. Keys are append only.
type Record struct {
	Urge     `cbor:"1,keyasint"`
	Places   []place         `cbor:"2,keyasint,omitempty"`
	Messages []digest.Digest `cbor:"3,keyasint,omitempty"` // that have passed it on
}

// place is a chain of this office, as the urge has found it.
type place struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	Stage  string        `cbor:"2,keyasint"`
	Passed bool          `cbor:"3,keyasint,omitempty"` // another office holds it
}

// stageOf stays the same while the office takes a request in hand, and works on it.
func stageOf(r *store.Row) string {
	if r.Bucket == string(ledger.BucketArrived) {
		return string(ledger.BucketWork)
	}
	return r.Bucket
}

// ErrDenied refuses an urge that would reach nobody.
var ErrDenied = &dossier.Rule{Code: dossier.RuleRole, Message: directory.Text{
	VI: "Chỉ lãnh đạo của cơ quan đang giữ hồ sơ, cơ quan chủ trì hoặc cấp trên mới đôn đốc được, khi hồ sơ chưa xong.",
	EN: "Only an open dossier can be urged, by a leader of its holder, of the office in charge or of an office above.",
}}

// Service sends, takes and lists the urges of an office.
type Service struct {
	*env.Env
	Ledger *ledger.Ledger
	Asker  *peer.Asker
	Rights *account.Rights
	Team   *team.Team
	Watch  *escalation.Service
	Post   interface {
		Commit(context.Context, ledger.Change) (string, error)
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}
}

func (s Service) isBeneath(code, above string) bool {
	find := s.Directory.Office
	return directory.Beneath(directory.OfficeCode(code), directory.OfficeCode(above), s.Today(), find)
}

// leads tells whether somebody is a signatory or head of division for a row.
func (s Service) leads(ro *team.Roster, a directory.Account, r *store.Row) bool {
	p, _ := s.Catalogue.Procedure(r.Procedure, r.ProcVersion)
	return s.IsHead(a.In(p.Field)) || ro.Heads(a.ID, r)
}

// Send urges the holder of a dossier. At is an office below that has a chain of it; this office's own need none.
func (s Service) Send(ctx context.Context, actor directory.Account, at string, u Urge, token string) error {
	u.Office, u.By, u.At = string(s.Code), actor.Name, s.Now().UnixMilli()
	roster, err := s.Team.Roster()
	if err != nil {
		return err
	}
	rows, err := s.openRows(u.Code)
	if err != nil {
		return err
	}
	if !u.valid() || len(rows) > 0 && !s.leads(roster, actor, rows[0]) {
		return ErrDenied
	}

	next := map[string]digest.Digest{}
	if at != u.Office && s.IsHead(actor) && s.isBeneath(at, u.Office) {
		next[string(s.Routes.StandsFor(directory.OfficeCode(at)))] = digest.Digest{}
		delete(next, u.Office) // it is the successor
	}
	if len(rows) == 0 {
		u.Fields = s.fieldsOf(actor) // only the holder knows the procedure
	}

	token = ledger.ActToken("urge", token)
	_, err = s.Ledger.OnlyOnce(token, func() (string, error) {
		c, err := s.deliver(ctx, u.Office, u, rows, next)
		if err != nil {
			return "", err
		}
		c.Token, c.Answer = token, "done"
		return s.Post.Commit(ctx, c)
	})
	return err
}

// fieldsOf lists the fields of work of a signatory. It is nil only if those are all.
func (s Service) fieldsOf(a directory.Account) []string {
	if s.IsHead(a.In("")) {
		return nil
	}

	fields := []string{"-"} // no field has this id
	for _, f := range s.Catalogue.Fields(s.Today()) {
		if s.IsHead(a.In(f.ID)) {
			fields = append(fields, f.ID)
		}
	}
	return fields
}

// heirOf is who has an office's part of a dossier today.
func (s Service) heirOf(code string, root dossier.State) string {
	return s.Routes.HeirFor(code, root.Submission, cmp.Or(root.Submission.ForAnother(), root.Answers()))
}

func (s Service) openRows(code string) ([]*store.Row, error) {
	rows, err := s.Ledger.InProgress()
	return slices.DeleteFunc(rows, func(r *store.Row) bool { return ledger.LineCode(*r) != code }), err
}

func (s Service) take(ctx context.Context, from string, u Urge) (c ledger.Change, err error) {
	if !u.valid() {
		return c, message.Refuse("an urge needs a code, a short text and a date", nil)
	}

	var known bool
	err = s.Store.View(func(t *store.Tx) (err error) {
		_, known, err = records.Get(t, u.name())
		if err == nil && !u.Part.IsZero() && s.Now().Sub(time.UnixMilli(u.At)) < requestWait {
			_, err = t.Rows().Get(u.Part) // an urge that has overtaken its request is sent again
		}
		return err
	})
	if err != nil || known {
		return c, err
	}
	rows, err := s.openRows(u.Code)
	if err != nil || len(rows) == 0 {
		return c, err // the work has moved on
	}

	p, _ := s.Catalogue.Procedure(rows[0].Procedure, rows[0].ProcVersion)
	if len(u.Fields) > 0 && !slices.Contains(u.Fields, p.Field) {
		return c, message.Refuse("the dossier is outside the leader's fields of work", nil)
	}

	c, err = s.deliver(ctx, from, u, rows, map[string]digest.Digest{})
	if err == error(ErrDenied) {
		err = message.Refuse("only an office above, or the office in charge, urges", nil)
	}
	return c, err
}

// deliver keeps an urge for the rows of its dossier. It passes it on to next, and to the offices that they wait for.
func (s Service) deliver(
	ctx context.Context, from string, u Urge, rows []*store.Row, next map[string]digest.Digest,
) (c ledger.Change, _ error) {
	kept := Record{Urge: u}
	for _, r := range rows {
		chain, root, err := s.statesOf(r)
		if err != nil {
			return c, fmt.Errorf("urge %s: %w", u.Code, err)
		}

		inCharge := root.Length > 0 && s.isBeneath(s.heirOf(incharge.Office(root), root), u.Office)
		mayUrge := func(holder string) bool { return inCharge || s.isBeneath(holder, u.Office) }
		if !mayUrge(string(s.Code)) || from != u.Office && !s.hasPart(from, root) {
			continue
		}

		pending := dossier.Pending(chain)
		for _, child := range pending {
			if to := s.heirOf(child.To, root); to != string(s.Code) && mayUrge(to) {
				next[to] = child.ID
			}
		}
		passed := r.Bucket == string(ledger.BucketWait) && len(pending) > 0
		kept.Places = append(kept.Places, place{r.Chain, stageOf(r), passed})
	}
	if len(next) == 0 && !slices.ContainsFunc(kept.Places, func(p place) bool { return !p.Passed }) {
		return c, ErrDenied
	}

	for _, to := range sorting.Keys(next) {
		u.Part = next[to]
		if err := s.Post.Send(ctx, &c, to, topic, u); err != nil {
			return c, fmt.Errorf("urge %s at %s: %w", u.Code, to, err)
		}
	}
	for _, sent := range c.Sends {
		kept.Messages = append(kept.Messages, sent.About)
	}
	c.Also(func(t *store.Tx) error { return errors.Join(s.forgetOld(t), records.Put(t, u.name(), kept)) })
	return c, nil
}

// statesOf reads the chain of a row, and its root. One that has not begun is zero.
func (s Service) statesOf(r *store.Row) (chain, root dossier.State, _ error) {
	begun, err := s.Ledger.HasChain(r.Chain)
	if begun {
		_, chain, err = s.Ledger.ChainHere(r.Chain)
	}
	if err != nil || r.Kind != store.RowChild {
		return chain, chain, err
	}
	_, root, err = s.Ledger.ChainHere(r.Parent)
	return chain, root, err
}

// hasPart tells whether an office writes a chain, or was asked by it or by a chain below it.
func (s Service) hasPart(code string, chain dossier.State) bool {
	return chain.Answers() == code || slices.ContainsFunc(chain.Children, func(c dossier.Child) bool {
		_, below, err := s.Ledger.ChainHere(c.ID)
		return s.Routes.SpeaksFor(code, c.To) || err == nil && s.hasPart(code, below)
	})
}

package reconcile

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"motcua/directory/input"
	"motcua/node/base/atom"
	"motcua/node/base/httpclient"
	"motcua/node/base/i18n"
	"motcua/node/base/loosejson"
	"motcua/node/dossier"
	"motcua/node/mail"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Bank gives notice of the money that has come to an account.
type Bank interface {
	// Notices returns those after a cursor, "" at first, and the next cursor. A notice may come more than once.
	Notices(ctx context.Context, account, after string) (_ []Notice, next string, _ error)
}

// Contact is how the node stands with its bank.
type Contact struct {
	Connected bool      `json:"connected"`
	Answered  time.Time `json:"answered,omitzero"`
	Fault     string    `json:"fault,omitempty"`    // of the last call
	Provider  string    `json:"provider,omitempty"` // the name of a [Feed]
}

// Words says how it stands.
func (c Contact) Words(l i18n.Lang) string {
	switch {
	case !c.Connected:
		return l.T("credit.no_bank")
	case c.Fault != "":
		return l.T("credit.bank_fails", c.Fault)
	case c.Answered.IsZero() && c.Provider != "":
		return l.T("credit.feed_waits", c.Provider)
	case c.Answered.IsZero():
		return l.T("credit.bank_waits")
	}
	return l.T("credit.bank_answered", l.Time(c.Answered))
}

const cursors store.Book[string] = "credit/cursors" // by bank and account

// Connect has a bank asked from now on, none for nil.
func (cs *Service) Connect(b Bank) {
	atom.Store(&cs.bank, &b)
	atom.Store(&cs.feed, nil)
	atom.Store(&cs.contact, &Contact{Connected: b != nil})
	cs.wake.Send()
}

// Contact tells how the last call to the bank went.
func (cs *Service) Contact() Contact {
	if c := atom.Load(&cs.contact); c != nil {
		return *c
	}
	return Contact{}
}

func (cs *Service) askBank(ctx context.Context) {
	b, before := atom.Load(&cs.bank), atom.Load(&cs.contact)
	if b == nil || *b == nil {
		return
	}
	if accounts, _, err := cs.Till.FeeAccounts(); err == nil && len(accounts) == 0 {
		return
	}
	c := Contact{Connected: true, Answered: cs.Now()}
	if err := cs.fetch(ctx, *b); err != nil {
		c.Answered, c.Fault = cs.Contact().Answered, input.Short(err.Error())
	}
	atom.CompareAndSwap(&cs.contact, before, &c)
}

// fetch asks about the office's account, and about those of the last month.
func (cs *Service) fetch(ctx context.Context, b Bank) error {
	accounts, err := cs.recentAccounts()
	for i, a := range accounts {
		if a.Number != "" {
			if failed := cs.fetchAccount(ctx, b, a); i == 0 { // a former account may be closed
				err = failed
			}
		}
	}
	return err
}

func (cs *Service) fetchAccount(ctx context.Context, b Bank, a payment.AccountSet) error {
	after, err := lifecycle.Get(cs.Store, cursors, a.Bank+a.Number)
	if err != nil {
		return err
	}
	notices, next, err := b.Notices(ctx, a.Number, after)
	if err != nil || next == after && len(notices) == 0 {
		return err
	}
	if next != after && len(notices) > 0 {
		defer cs.wake.Send()
	}
	var all []Transfer
	for _, n := range notices {
		all = append(all, Transfer{n, n.ID})
	}
	if _, err := cs.receive(ctx, viaGateway, "", all); err != nil {
		return err
	}
	// After a crash here the notices come again.
	return lifecycle.Put(ctx, cs.Store, cursors, a.Bank+a.Number, next)
}

// Gateway is a [Bank] behind an address. The protocol is this project's own; no bank offers it. The node asks every
// ten seconds:
//
//	GET /transactions?account=0123456789&after=CURSOR&limit=200
//	Authorization: Bearer SECRET
//
//	{"next": "CURSOR", "transactions": [
//	  {"id": "FT26329001", "amount": 8000, "time": "2026-11-25T09:00:00+07:00", "text": "HS226512611250001"}]}
//
// The cursor is empty at first. An id is unique for the account, and a repeat is ignored. Amounts are whole đồng, and
// negative ones are skipped. A transaction that cannot be read stops the list there.
type Gateway struct {
	URL    string      `json:"url"`
	Secret string      `json:"secret"` // the file with the bearer token
	Up     func() bool `json:"-"`      // false during a drill with the line cut; it may be nil
}

// Statement is a gateway's answer.
type Statement struct {
	Lines []Line `json:"transactions"`
	Next  string `json:"next"`
}

// Line is one transaction. Money that left the account has a negative amount.
type Line struct {
	ID     string    `json:"id"`
	Amount int64     `json:"amount,string"`
	At     time.Time `json:"time"`
	Text   string    `json:"text"`
}

// MaxLines is how many transactions a gateway is asked for.
const MaxLines = 200

// Validate checks the address, and that the token can be read.
func (g Gateway) Validate() error {
	if err := httpclient.CheckURL(g.URL); err != nil {
		return err
	}
	if g.Secret == "" {
		return errors.New("name the file of the secret")
	}
	_, err := mail.ReadSecret(g.Secret)
	return err
}

// Notices implements [Bank]. One line that cannot be read fails the call, so that no money is passed over.
func (g Gateway) Notices(ctx context.Context, account, after string) (out []Notice, next string, _ error) {
	b, err := g.get(ctx, url.Values{"account": {account}, "after": {after}, "limit": {strconv.Itoa(MaxLines)}})
	if err != nil {
		return nil, "", err
	}
	var s Statement
	if err := (loosejson.Names{}).Read(b, &s); err != nil || s.Lines == nil {
		return nil, "", errors.Join(errors.New("the bank's answer is no list of transactions"), err)
	}
	for _, l := range s.Lines {
		if l.ID == "" || len(l.ID) > 100 || l.Amount == 0 || l.Amount > dossier.MaxMoney || l.At.Unix() <= 0 {
			return nil, "", fmt.Errorf("the bank's transaction %.40q lacks a proper id, amount or time", l.ID)
		}
		if l.Amount > 0 {
			out = append(out, Notice{
				Source: account, ID: l.ID, Amount: uint64(l.Amount), At: l.At.UnixMilli(),
				Text: input.Cut(l.Text, 500),
			})
		}
	}
	return out, cmp.Or(s.Next, after), nil
}

func (g Gateway) get(ctx context.Context, query url.Values) ([]byte, error) {
	if g.Up != nil && !g.Up() {
		return nil, errors.New("the line is cut")
	}
	token, errToken := mail.ReadSecret(g.Secret)
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, g.URL, nil)
	if err = cmp.Or(err, errToken); err != nil {
		return nil, err
	}
	req.URL.RawQuery = strings.TrimPrefix(req.URL.RawQuery+"&"+query.Encode(), "&")
	req.Header.Set("Authorization", "Bearer "+token)
	res, err := httpclient.Options{Timeout: 30 * time.Second, MaxAnswer: 1 << 20}.Client().Do(req)
	if err != nil {
		return nil, cmp.Or(errors.Unwrap(err), err) // without the address: the desk reads this, and it may hold a key
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the bank answers with HTTP status %d", res.StatusCode)
	}
	return io.ReadAll(res.Body)
}

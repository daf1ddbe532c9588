package vouched

import (
	"context"
	"reflect"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/store/env"
)

// ProveQuestion returns the proof for a question to an office, "" if the context has no voucher that holds there.
func ProveQuestion(ctx context.Context, here *env.Env, to string) string {
	audience := askAudience(string(here.Code), to)
	if text := client.VoucherIn(ctx); here.IsOfficersVoucher(text) {
		return directory.ShowVoucher(text, audience)
	}
	return prove(ctx, here, audience)
}

func askAudience(from, to string) string { return "ask " + from + " " + to }

func prove(ctx context.Context, here *env.Env, audience string) string {
	text := client.VoucherIn(ctx)
	if _, err := here.Voucher(text); err != nil {
		return ""
	}
	return directory.ShowVoucher(text, audience)
}

// caller is the office whose question is being answered.
type caller struct {
	*Guard
	office, proof string
}

type callerKey struct{}

// Answering returns the context in which another office's question is answered. Only there does [Demand] check.
func (g *Guard) Answering(ctx context.Context, from, proof string) context.Context {
	if g == nil {
		return ctx
	}
	return context.WithValue(client.WithVoucher(ctx, ""), callerKey{}, caller{g, from, proof})
}

func (c caller) audience() string { return askAudience(c.office, string(c.Code)) }

func (c caller) voucher() (directory.Voucher, error) {
	return c.ShownVoucher(c.proof, c.audience(), c.Now())
}

// Shown returns the voucher of the session for which another office asks.
func Shown(ctx context.Context) (directory.Voucher, error) {
	c, ok := ctx.Value(callerKey{}).(caller)
	if !ok {
		return directory.Voucher{}, directory.ErrVoucher
	}
	return c.voucher()
}

// Demand returns directory.ErrVoucher unless the office that asks may see a subject's records. A guest has no
// voucher: the random id is the proof.
func Demand(ctx context.Context, s Subject) error {
	c, ok := ctx.Value(callerKey{}).(caller)
	if !ok || s.Exempt {
		return nil
	}
	if len(s.Accounts) == 1 && s.Accounts[0].IsGuest() {
		if s.Identity != nil {
			*s.Identity = ""
		}
		return nil
	}
	if at, opened := c.Opened.Get(c.office + " " + s.Draft); opened && c.Now().Sub(at) < openedFor {
		return nil
	}

	v, err := c.voucher()
	if err != nil || c.Ended(v) {
		return directory.ErrVoucher
	}
	return c.check(Knowing(ctx, client.Known{Proof: c.proof, Audience: c.audience()}), v, s)
}

// openedFor is how long an office has to fetch a draft that it has opened.
const openedFor = time.Hour

// NoteOpened lets the office that asks fetch one draft without a voucher: it has given its code and telephone number.
func NoteOpened(ctx context.Context, draft string) {
	if c, ok := ctx.Value(callerKey{}).(caller); ok && draft != "" {
		c.Opened.Add(c.office+" "+draft, c.Now())
	}
}

// ErrUndeclared refuses a question that has an account's id in it, and no method About.
var ErrUndeclared = directory.Errorf("ask", directory.Denied, "the topic does not say whose records it gives")

// personal is a question that says whose records it wants.
type personal interface{ About() Subject }

// DemandFor is [Demand] for a pointer to a decoded question, which names its subject by a method About.
func DemandFor(ctx context.Context, question any) error {
	switch q := question.(type) {
	case personal:
		return Demand(ctx, q.About())
	case *directory.AccountID:
		return Demand(ctx, Account(*q, nil))
	}
	if ctx.Value(callerKey{}) != nil && NamesAccount(question) {
		return ErrUndeclared
	}
	return nil
}

// NamesAccount tells whether the type of a question has an account's id anywhere in it.
func NamesAccount(question any) bool {
	_, declared := question.(personal)
	return declared || hasAccount(reflect.TypeOf(question), map[reflect.Type]bool{nil: true})
}

func hasAccount(t reflect.Type, seen map[reflect.Type]bool) bool {
	if seen[t] {
		return false
	}
	seen[t] = true

	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		return hasAccount(t.Elem(), seen)
	case reflect.Struct:
		for field := range t.Fields() {
			if hasAccount(field.Type, seen) {
				return true
			}
		}
	}
	return t == reflect.TypeFor[directory.AccountID]()
}

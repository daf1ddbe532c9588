package payment

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"time"

	"motcua/node/base/atom"
	"motcua/node/base/i18n"
	"motcua/node/base/probe"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/einvoice"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/replication/job"
)

// Three things keep a receipt from being issued twice. Its key follows from the signed payment, and a provider issues
// one receipt for a key. The provider is asked for the key before every order. And an order is noted before it goes,
// so that no clerk types a number, and no refund drops the receipt, while its outcome is unknown.

const (
	orderTime = 90 * time.Second // for one call
	// settleTime is how long after an order its receipt may still appear at the provider.
	settleTime = 10 * time.Minute
	// A receipt is handed to a person after so many failed orders, if its payment is at least so old.
	mostTries, patience = 10, time.Hour
)

// ConnectProvider names the provider's client, nil for none: then the receipts wait.
func (rs *Receipts) ConnectProvider(c *einvoice.Client) {
	atom.Store(&rs.provider, c)
	atom.Store(&rs.trouble, nil)
	rs.orders.Send()
}

// Systems returns the provider and the gateway, for a check of the connections.
func (rp *Reporter) Systems() []probe.System {
	setup, _ := read(rp.Store, setups, "") // without one no provider is chosen
	provider := probe.System{Name: "receipts from a provider", Command: "motcua node receipts"}
	gateway := probe.System{Name: "summaries of receipts (tax office)", Command: provider.Command}
	if c := atom.Load(&rp.Receipts.provider); c != nil && c.Provider == setup.Provider {
		provider.Name = "receipts (" + c.Provider.Words(i18n.EN) + ")"
		provider.Try = func(ctx context.Context) []probe.Finding { return c.Probe(ctx, setup.Issuer.Party.TaxCode) }
	}
	if g := atom.Load(&rp.gateway); g != nil {
		gateway.Try = g.Probe
	}
	return []probe.System{provider, gateway}
}

func (rs *Receipts) orderJob() job.Job {
	step := func(ctx context.Context) (time.Duration, error) {
		if atom.Load(&rs.provider) == nil {
			return 0, nil // until one is connected
		}
		return lookEvery, rs.Order(ctx)
	}
	retry := job.Backoff{First: firstRetry, Max: lookEvery}
	return job.Job{Name: "payment/provider", Step: step, Wake: rs.orders.Sent, Retry: retry}
}

// Order asks the provider once for each receipt that waits, oldest first. It stops at a trouble that all would meet.
// Whatever fails stays for the next time.
func (rs *Receipts) Order(ctx context.Context) (err error) {
	rs.ordering.Lock()
	defer rs.ordering.Unlock()
	c := atom.Load(&rs.provider)
	if c == nil {
		return nil
	}
	if err := rs.Clock.Ready(); err != nil {
		return err
	}
	all, err := list(rs.Store, queue, "")
	if err != nil {
		return err
	}
	defer func() { atom.Store(&rs.trouble, troubleOf(err)) }()
	for _, q := range all {
		if len(q.Waiting)+q.Held == 0 {
			continue
		}
		r, errRead := read(rs.Store, receipts, q.Ref.String())
		if errRead != nil && !isLost(errRead) {
			return errRead
		}
		for i := range r.Parts {
			goOn, errPart := ordering{rs, c, r.Ref, i}.run(ctx, r)
			if err = cmp.Or(errPart, err); !goOn {
				return err
			}
		}
	}
	return err
}

// troubleOf says what keeps all receipts waiting, nil for nothing.
func troubleOf(err error) *einvoice.Refusal {
	switch refusal, ok := errors.AsType[*einvoice.Refusal](err); {
	case ok || err == nil:
		return refusal
	case errors.Is(err, einvoice.ErrNoLine):
		return &einvoice.Refusal{Trouble: receipt.NoLine}
	}
	return &einvoice.Refusal{Trouble: receipt.Busy}
}

// ordering is one attempt at one receipt.
type ordering struct {
	receipts *Receipts
	client   *einvoice.Client
	ref      receipt.Ref
	part     int
}

// run tells whether other receipts are worth a try.
func (o ordering) run(ctx context.Context, r receipt.Receipt) (goOn bool, _ error) {
	p := r.Parts[o.part]
	if !p.IsAwaited() || p.Provider != o.client.Provider || p.Trouble != "" && p.SentAt == 0 {
		return true, nil
	}
	call, cancel := context.WithTimeout(ctx, orderTime)
	defer cancel()
	found, err := o.client.Find(call, r.Issuer.TaxCode, p.Key)
	if errors.Is(err, einvoice.ErrNoNumber) {
		return true, o.awaitNumber(ctx, r, err)
	}
	if err != nil {
		return false, err
	}
	if found.Ref.Number > 0 {
		return true, o.recordIssued(ctx, found)
	}
	var order einvoice.Order
	err = o.change(ctx, func(t *store.Tx, r receipt.Receipt, p *receipt.Part) (err error) {
		order, err = o.prepare(t, r, p)
		return err
	})
	if err != nil || order.Part.Key == "" {
		return true, ledger.UnlessDamaged(err)
	}
	// A crash from here on leaves the order noted. The next attempt asks for its key.
	return o.send(ctx, order)
}

// awaitNumber is for a receipt that the provider has without a number. It returns the fault until it is time to hand
// the receipt to a person. That of a payment which was taken back stays listed until it has a number.
func (o ordering) awaitNumber(ctx context.Context, r receipt.Receipt, fault error) error {
	p := r.Parts[o.part]
	if r.CancelledAt > 0 || o.receipts.Now().UnixMilli()-max(r.At, p.SentAt, p.RetriedAt) < patience.Milliseconds() {
		return fault
	}
	return o.change(ctx, func(_ *store.Tx, r receipt.Receipt, p *receipt.Part) error {
		if p.IsAwaited() && r.CancelledAt == 0 {
			p.SentAt, p.Trouble = 0, receipt.Failing
		}
		return nil
	})
}

func (o ordering) send(ctx context.Context, order einvoice.Order) (goOn bool, _ error) {
	call, cancel := context.WithTimeout(ctx, orderTime)
	defer cancel()
	issued, err := o.client.Issue(call, order)
	if err == nil {
		return true, o.recordIssued(ctx, issued)
	}
	refusal, refused := errors.AsType[*einvoice.Refusal](err)
	if !refused {
		return !errors.Is(err, einvoice.ErrNoLine), err
	}
	own := refusal.Trouble == receipt.BadData || refusal.Trouble == receipt.Replacement
	errNote := o.change(ctx, func(_ *store.Tx, r receipt.Receipt, p *receipt.Part) error {
		p.SentAt = order.Part.SentAt // this order had no effect; an earlier one may have
		if own && p.IsAwaited() && r.CancelledAt == 0 {
			p.Trouble, p.Detail = refusal.Trouble, strings.TrimSpace(refusal.Code+" "+refusal.Text)
		} else if refusal.Trouble != receipt.Busy {
			p.Tries-- // it is not this receipt's fault
		}
		return nil
	})
	if own {
		return true, errNote
	}
	return false, cmp.Or(errNote, err)
}

// change changes the part as it is stored: a person may have changed it during a call.
func (o ordering) change(ctx context.Context, edit func(*store.Tx, receipt.Receipt, *receipt.Part) error) error {
	return o.receipts.Store.Update(ctx, func(t *store.Tx) error {
		r, ok, err := receipts.Get(t, o.ref.String())
		if !ok {
			return cmp.Or(err, errNotKept())
		}
		if err := edit(t, r, &r.Parts[o.part]); err != nil {
			return err
		}
		return putCollection(t, r)
	})
}

// prepare decides about a receipt that the provider does not have. It notes and returns the order, or a zero one if
// none is to go. The order has the part as it was before.
func (o ordering) prepare(t *store.Tx, r receipt.Receipt, p *receipt.Part) (none einvoice.Order, _ error) {
	setup, _, errSetup := setups.Get(t, "")
	loss, errLoss := ledger.LastLoss(t)
	old, reason, err := predecessor(t, r, *p)
	if err = errors.Join(errSetup, errLoss, err); err != nil {
		return none, err
	}
	now := o.receipts.Now().UnixMilli()
	if now-p.SentAt >= settleTime.Milliseconds() {
		p.SentAt = 0
	}
	switch {
	case !p.IsAwaited():
	case r.CancelledAt > 0:
		p.Withdrawn = p.SentAt == 0
	case p.IsByHand(setup.Provider) || old.Key != "" && old.IsAwaited():
	case loss > r.At && loss > p.RetriedAt:
		p.Trouble = receipt.Restored
	case p.Tries >= mostTries && now-r.At >= patience.Milliseconds():
		p.Trouble = receipt.Failing
	case old.Key != "" && (old.Provider != p.Provider || old.Issued.By != ""):
		p.Trouble, p.Detail = receipt.Replacement, old.Issued.Ref.String()
	default:
		order := einvoice.Order{Receipt: r, Part: *p, Today: o.receipts.Today(), Replaces: old, Reason: reason}
		p.SentAt, p.Tries, p.Replaces = now, p.Tries+1, old.Issued.Ref
		return order, nil
	}
	return none, nil
}

// predecessor finds the receipt that a part is to replace, with the reason: the last of its kind in the dossier whose
// payment was taken back, and which stands or may yet turn out to be issued.
func predecessor(t *store.Tx, r receipt.Receipt, p receipt.Part) (old receipt.Part, reason string, _ error) {
	_, s, err := ledger.ReadChain(t, r.Chain)
	for _, paid := range replaceable(t, s) {
		if paid.Back == 0 || paid.Back > r.At || paid.ID == r.Payment {
			continue
		}
		other, _, err := receiptFor(t, paid.ID)
		if err != nil {
			return old, "", err
		}
		for _, q := range other.Parts {
			if q.Levy == p.Levy && (q.Stands() || q.IsAwaited() && q.Provider == p.Provider) {
				old, reason = q, paid.Reason
			}
		}
	}
	return old, reason, err
}

// recordIssued stores a provider's answer. It goes before whatever a clerk has typed.
func (o ordering) recordIssued(ctx context.Context, is receipt.Issued) error {
	is.At = o.receipts.Now().UnixMilli()
	return o.change(ctx, func(t *store.Tx, r receipt.Receipt, p *receipt.Part) error {
		if p.IsIssued() && p.Issued.Ref != is.Ref {
			p.Mistyped = append(p.Mistyped, p.Issued)
		}
		p.Issued, p.SentAt, p.Withdrawn, p.Trouble, p.Detail = is, 0, false, "", ""
		errDoubled := changeHolder(t, r, is.Ref, func(other *receipt.Part) {
			if other.Issued.By != "" {
				other.Trouble = receipt.Doubled
			}
		})
		errReplaced := changeHolder(t, r, p.Replaces, func(old *receipt.Part) { old.ReplacedBy = is.Ref })
		return errors.Join(errDoubled, errReplaced, byNumber.Put(t, providerNumberName(is.Ref), r.Ref))
	})
}

// changeHolder changes the part that has a number, if there is one. The caller stores the payment r.
func changeHolder(t *store.Tx, r receipt.Receipt, number receipt.Ref, edit func(*receipt.Part)) error {
	switch holder, i, err := holderOf(t, number); {
	case i < 0:
		return ledger.UnlessDamaged(err)
	case holder.Ref == r.Ref:
		edit(&r.Parts[i])
		return nil
	default:
		edit(&holder.Parts[i])
		return putCollection(t, holder)
	}
}

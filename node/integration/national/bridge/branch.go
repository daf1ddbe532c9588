package bridge

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/account/techid"
	"motcua/node/base/i18n"
	"motcua/node/casework/outage"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/integration/national"
	"motcua/node/payment/reconcile"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// Branch is one office's end of the bridge. It does nothing until the bridge has visited it.
type Branch struct {
	*Line
	Ledger   *ledger.Ledger
	Looks    *ledger.Looks
	Credits  *reconcile.Service
	Outages  Outages
	Arrivals interface {
		Arrive(signed.Record, dossier.Submission) ledger.Change
	}
	Replies interface {
		// Take is the effect of a reply whose applicant the nation has identified. A refusal is a *dossier.Rule.
		Take(context.Context, ledger.Held, dossier.Reply) (ledger.Change, error)
	}
	Files interface {
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}
}

const (
	visitors store.Book[int64]  = "bridge/visitors" // by office: when it last came, to the hour
	origins  store.Book[string] = "bridge/origins"  // by submission code: the nation's code
)

// Joined tells whether a bridge has been at work within the last week.
func (br *Branch) Joined() bool { return br.wasBridge(br.bridge()) }

// Jobs tell the bridge that something has happened, and hand over what a closed office has of the nation's.
func (br *Branch) Jobs() []job.Job {
	return []job.Job{
		{
			Name: "national/news", Do: br.ring, Wake: br.Store.FeedGrown, Gather: time.Second,
			Retry: job.Backoff{First: env.Silence}, Patient: true, Quiet: true,
		},
		{Name: "national/handover", Do: br.handOver, Delay: env.RefreshEvery, Every: env.RefreshEvery},
		{Name: "national/taxes", Do: br.tidyTaxes, Delay: env.RefreshEvery, Every: env.RefreshEvery},
	}
}

// ring asks the bridge for a visit. A request that is lost only delays the visit.
func (br *Branch) ring(ctx context.Context) error {
	if !br.Joined() {
		return nil
	}
	_, err := ask[nothing](ctx, br.Line, br.bridge(), topicRing, nothing{})
	return err
}

// visit asks an office what has happened, and tells it of the nation's outages.
type visit struct {
	After   store.Position  `cbor:"1,keyasint,omitzero"`
	Most    int             `cbor:"2,keyasint,omitzero"` // entries of the feed
	Outages []outage.Outage `cbor:"3,keyasint,omitzero"`
	First   bool            `cbor:"4,keyasint,omitzero"` // only the first page has the outages
}

// news answers a visit.
type news struct {
	Records []record       `cbor:"1,keyasint,omitzero"`
	Last    store.Position `cbor:"2,keyasint,omitzero"`
	More    bool           `cbor:"3,keyasint,omitzero"`
	Lost    bool           `cbor:"4,keyasint,omitzero"` // the office lacks entries that the bridge has read
}

// maxVisit bounds the entries of one visit, so that its records fit one commit.
const maxVisit = 128

func (br *Branch) serveVisit(ctx context.Context, from string, v visit) (n news, err error) {
	if err := br.requireBridge(from); err != nil {
		return n, err
	}
	if err := cmp.Or(br.noteVisitor(ctx, from), br.learnOutages(ctx, from, v)); err != nil {
		return n, err
	}
	if err := br.Store.View(func(t *store.Tx) (err error) { n, err = br.newsAfter(t, v); return err }); err != nil {
		return n, err
	}
	changed := map[digest.Digest]int64{}
	for _, r := range n.Records {
		changed[r.Chain] = r.Changed
	}
	return n, br.Looks.RecordCopies(ctx, br.nationsLook("national"), changed)
}

// nationsLook also names the bridge's office, which can read all that passes it.
func (br *Branch) nationsLook(purpose string) overview.Look {
	name := i18n.VI.T("national.portal", br.Ref(br.bridge(), br.Today()).Name.VI)
	return overview.Look{Account: "national", Name: name, Purpose: purpose}
}

func (br *Branch) noteVisitor(ctx context.Context, from string) error {
	last, err := lifecycle.Get(br.Store, visitors, from)
	if err != nil || br.Now().Sub(time.UnixMilli(last)) < time.Hour {
		return err
	}
	return lifecycle.Put(ctx, br.Store, visitors, from, br.Now().UnixMilli())
}

func (br *Branch) newsAfter(t *store.Tx, v visit) (n news, err error) {
	if n.Last, err = t.Feed().Resume(v.After); err != nil || n.Last != v.After {
		return news{Lost: true}, err
	}
	most, seen := min(max(v.Most, 1), maxVisit), map[digest.Digest]bool{}
	entries, err := t.Feed().After(n.Last.Number, most)
	for _, e := range entries {
		e.Chain = t.Feed().RootOf(e.Chain) // an asked office may correct or recall its result
		if n.Last = e.Position; seen[e.Chain] {
			continue
		}
		seen[e.Chain] = true
		r, ours, err := br.read(t, e.Chain)
		if err != nil { // it must not hold up the others
			br.Log.Warn("a dossier cannot be reported to the nation", "chain", e.Chain.Short(), "err", err)
			r, ours = record{Chain: e.Chain, Unreadable: true}, true
			r.Dossier.Code = cmp.Or(ledger.CodeOf(t, e.Chain), e.Chain.Short())
		}
		if ours {
			n.Records = append(n.Records, r)
		}
	}
	n.More = len(entries) == most
	return n, err
}

// read returns the record of a chain, false if this office has nothing to tell of it.
func (br *Branch) read(t *store.Tx, chain digest.Digest) (r record, ours bool, err error) {
	d, err := br.Ledger.ReadInvolvement(t, chain)
	if err != nil || !d.Root.Holds(string(br.Code)) && d.Root.Keeper != string(br.Code) {
		return r, false, ledger.UnlessNotFound(err)
	}
	origin, _, err := origins.Get(t, d.Root.Submission.Code)
	// The origin of what was handed over may be known to the bridge only.
	if err != nil || origin == "" && d.Root.Code == "" && len(d.Root.Former) == 0 {
		return r, false, err
	}
	if d.Root.Code != "" {
		if d.Plan, err = br.Routes.PlanOf(d.Root); err != nil {
			return r, false, err
		}
	}
	r, err = br.recordOf(t, d.Tree)
	if was := d.Root.Submission.Earlier; was != nil {
		r.Dossier.Filed = r.Dossier.Accepted
		if _, err := dossier.ParseCode(was.Code); err == nil { // the system before has reported it under that code
			origin = was.Code
		}
	}
	r.Dossier.Code = cmp.Or(origin, r.Dossier.Code)
	var errID error
	r.TechID, errID = techid.Of(t, d.Root)
	online, errCredit := reconcile.PaidOnPlatform(t, d.Root.Bill)
	if online {
		r.Dossier.PaidOnline = "1"
	}
	return r, true, cmp.Or(err, errID, errCredit)
}

// Checkout returns the page of the payment platform on which a bill is paid. The payer comes back to an address.
func (br *Branch) Checkout(ctx context.Context, code, office string, b dossier.Bill, back string) (string, error) {
	return ask[string](ctx, br.Line, br.bridge(), topicCheckout, national.Order{
		Reference: fmt.Sprintf("%s-%d-%d", code, len(b.Payments), b.Owed()),
		Code:      code, Office: TermsAt(br.Env).nationalCode(office), Amount: b.Owed(), Back: back,
	})
}

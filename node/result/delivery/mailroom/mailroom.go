// Package mailroom follows results that travel on paper: originals on their way to this desk, and results that go by
// public post. Each step is an event of the dossier.
//
// It calls no carrier. The carrier gets labels and a dispatch list, and tells the tracking numbers and what became of
// the items, on paper or in a file.
package mailroom

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/formtoken"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/result/delivery"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/party"
)

// Service is the mailroom of an office. Actor, token and errors are as with office.Acts.
type Service struct {
	*delivery.Returns
	Rights *account.Rights
}

// Item is a dossier in a list of the mailroom.
type Item struct {
	Row   store.Row
	State dossier.State
	Heard Heard
}

// Recipient is whom the post brings the result: the applicant's name, and the address that was given for it.
func (i *Item) Recipient() dossier.Applicant {
	filed := &i.State.Submission
	return dossier.Applicant{
		Name:    filed.Applicant.Name,
		Phone:   dossier.Contact(filed.Applicant, filed.Handing()).Phone,
		Address: cmp.Or(i.State.Mail.Address, dossier.DeliveryOf(i.State).Address, filed.Applicant.Address),
	}
}

// MaxItems bounds a list. Older items are left out.
const MaxItems = 2000

// Rows lists the dossiers of a list that an officer works on, the oldest first. Only the desk has any, and the
// lists of the post are for whoever may return the result.
func (s Service) Rows(actor directory.Account, list ledger.PaperList) ([]store.Row, error) {
	if !slices.Contains(s.Roles(actor), directory.DeskOfficer) {
		return nil, nil
	}

	rows, err := ledger.PaperRows(s.Ledger, list, MaxItems)
	if err != nil {
		return nil, fmt.Errorf("list %s: %w", list, err)
	}

	return slices.DeleteFunc(rows, func(r store.Row) bool {
		if list == ledger.PaperAwaited {
			return !s.Rights.SeesRow(actor, r)
		}
		return !s.mayPostRow(actor, r)
	}), nil
}

// recentDays is for how long after its dispatch a file can correct a delivered item. A page corrects any.
const recentDays = 60

// Recent lists what the carrier has got lately, whatever has become of it. The newest comes first.
func (s Service) Recent(actor directory.Account) (all []store.Row, _ error) {
	for back := 0; back < recentDays && len(all) < MaxItems; back++ {
		rows, err := s.Rows(actor, ledger.SentOn(s.Today().AddDays(-back)))
		if err != nil {
			return nil, err
		}
		slices.Reverse(rows)
		all = append(all, rows...)
	}
	return all, nil
}

// Followed lists the items that a carrier's file can tell of: the open ones, and the [Service.Recent] ones.
func (s Service) Followed(actor directory.Account) ([]Item, error) {
	rows, err := s.Recent(actor)
	if err != nil {
		return nil, err
	}
	for _, list := range []ledger.PaperList{ledger.InThePost, ledger.CameBack, ledger.LostInPost} {
		open, err := s.Rows(actor, list)
		if err != nil {
			return nil, err
		}
		rows = append(rows, open...)
	}

	seen := map[digest.Digest]bool{}
	rows = slices.DeleteFunc(rows, func(r store.Row) bool {
		twice := seen[r.Chain]
		seen[r.Chain] = true
		return twice
	})

	items, err := s.Items(rows)
	return slices.DeleteFunc(items, func(i Item) bool { return i.Place() == "" }), err
}

// Posted returns the item of a dossier, in whatever state. It is false unless the officer follows it in the post.
func (s Service) Posted(actor directory.Account, chain digest.Digest) (Item, bool, error) {
	row, err := lifecycle.View(s.Store, func(t *store.Tx) (store.Row, error) { return t.Rows().Get(chain) })
	if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrDestroyed) {
		return Item{}, false, nil
	}
	if err != nil || row.Kind != store.RowRoot || !s.Ledger.AnswersFor(row) || !s.mayPostRow(actor, row) {
		return Item{}, false, err
	}

	items, err := s.Items([]store.Row{row})
	if err != nil {
		return Item{}, false, err
	}
	return items[0], items[0].Place() != "", nil
}

// Recalled tells whether the envelope holds a result that is void: it was recalled or replaced after the dispatch.
func (s Service) Recalled(i *Item) (bool, error) {
	tree, err := s.Ledger.ReadTree("post", i.Row.Chain)
	if err != nil {
		return false, err
	}

	amended := func(is dossier.Issue) bool { return !is.Amended.IsZero() && is.Amended.At >= i.State.Mail.SentAt }
	return tree.AllRecalled() || slices.ContainsFunc(tree.Issues(), amended), nil
}

// maxToSend bounds the originals that [Service.ToSend] looks at, the newest: the first page of the desk counts them.
const maxToSend = 100

// ToSend lists the originals that this office has to send to another desk, the oldest first. One that it has signed
// for another office's dossier stays listed until that office tells of its return.
func (s Service) ToSend(actor directory.Account) ([]store.Row, error) {
	rows, err := ledger.PaperRows(s.Ledger, ledger.PaperToSend, maxToSend)
	return slices.DeleteFunc(rows, func(r store.Row) bool {
		heard, _ := s.Heard(r.Parent) // without it, the line stands a little longer
		return heard.Method != "" || !s.Rights.SeesRow(actor, r)
	}), err
}

// Items reads the chains of some rows.
func (s Service) Items(rows []store.Row) ([]Item, error) {
	items := make([]Item, len(rows))
	for i, row := range rows {
		_, state, err := s.Ledger.ChainHere(row.Chain)
		if err != nil {
			return nil, fmt.Errorf("read dossier %s: %w", row.Code, err)
		}
		heard, err := s.heardOf(row.Chain, &state)
		if err != nil {
			return nil, fmt.Errorf("read the news of %s: %w", row.Code, err)
		}
		items[i] = Item{row, state, heard}
	}
	return items, nil
}

// List is [Service.Rows] with the chains.
func (s Service) List(actor directory.Account, list ledger.PaperList) ([]Item, error) {
	rows, err := s.Rows(actor, list)
	if err != nil {
		return nil, err
	}
	return s.Items(rows)
}

// tokenFor makes one token serve the actions of a whole list.
func tokenFor(token string, kind action.Kind, chain digest.Digest, text string) string {
	return formtoken.Inherit(digest.Of(fmt.Append(nil, token, " ", kind, " ", chain, " ", text)).String(), token)
}

// ConfirmArrival records that the original of a dossier of [ledger.PaperAwaited] is here. Its applicant is called.
func (s Service) ConfirmArrival(ctx context.Context, a directory.Account, chain digest.Digest, token string) error {
	decide := func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
		return dossier.Record(action.PaperArrived, b.State, b.Plan, by, "")
	}
	return s.Perform(ctx, a, action.PaperArrived, chain, tokenFor(token, action.PaperArrived, chain, ""), decide)
}

func refusal(key string) *dossier.Rule {
	return label.Refusal(delivery.RuleDelivery, key)
}

// Dispatch returns a result of [ledger.ToPost] by post. It refuses one without an address, or whose fee is owed.
func (s Service) Dispatch(ctx context.Context, actor directory.Account, i *Item, token string) error {
	if i.Recipient().Address == "" {
		return refusal("post.no_address")
	}

	token = tokenFor(token, action.Returned, i.Row.Chain, "")
	err := s.Return(ctx, actor, i.Row.Chain, delivery.Handing{Method: dossier.ByPost}, token)
	if why, refused := errors.AsType[*dossier.Rule](err); refused && why.Code == dossier.RuleOwed {
		return refusal("post.unpaid")
	}
	return err
}

// HandOver hands a result that has come back, or another print of a lost one, to whoever may collect it. The zero
// collector is the applicant.
func (s Service) HandOver(
	ctx context.Context, actor directory.Account, chain digest.Digest, who dossier.Collector, token string,
) error {
	decide := func(b *ledger.Batch, by dossier.Act) (_ dossier.Event, err error) {
		if last := b.State.Mail.Last; last != action.Undelivered && last != action.Lost {
			return dossier.Event{}, refusal("post.gone")
		}
		if err := ledger.CheckReturn(s.Ledger, chain); err != nil {
			return dossier.Event{}, err
		}

		taken := dossier.Collected{Desk: by.Office, Officer: by.Name, At: by.At}
		taken.Collector.Name = b.State.Submission.Applicant.Name
		if who != (dossier.Collector{}) {
			if taken.Collector, err = who.Checked(party.Entitled(b.State.Submission)); err != nil {
				return dossier.Event{}, err
			}
		}
		if b.State.Keeper != "" { // a successor cannot write who has collected
			return dossier.Record(action.Delivered, b.State, b.Plan, by, "")
		}
		return dossier.Collect(b.State, by, taken)
	}
	return s.Perform(ctx, actor, action.Delivered, chain, tokenFor(token, action.Collected, chain, ""), decide)
}

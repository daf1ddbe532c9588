// Package mailroom follows results that travel on paper: originals on their way to this desk, and results that go by
// public post. It stores nothing itself: each step is an event of the dossier.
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
	"motcua/node/act"
	"motcua/node/delivery"
	"motcua/node/dossier"
	"motcua/node/internal/base/bilingual"
	"motcua/node/internal/base/formtoken"
	"motcua/node/internal/base/lazy"
	"motcua/node/internal/casework/party"
	"motcua/node/ledger"
	"motcua/node/store"
)

// Service is the mailroom of an office. Actor, token and errors are as with office.Acts.
type Service struct {
	*delivery.Returns
	Rights interface {
		SeesRow(directory.Account, store.Row) bool
	}
}

// Item is a dossier in a list of the mailroom.
type Item struct {
	Row   store.Row
	State dossier.State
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

// Rows lists the dossiers of a list that an officer works on, the oldest first. Only the desk has any.
func (s Service) Rows(actor directory.Account, list ledger.PaperList) ([]store.Row, error) {
	if !slices.Contains(s.Roles(actor), directory.DeskOfficer) {
		return nil, nil
	}

	rows, err := ledger.PaperRows(s.Ledger, list, MaxItems)
	if err != nil {
		return nil, fmt.Errorf("list %s: %w", list, err)
	}
	return slices.DeleteFunc(rows, func(r store.Row) bool { return !s.Rights.SeesRow(actor, r) }), nil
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
		items[i] = Item{row, state}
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

// record does an action that takes one text. One token serves the actions of a whole list.
func (s Service) record(
	ctx context.Context, actor directory.Account, kind act.Kind, chain digest.Digest, text, token string,
) error {
	decide := func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
		return dossier.Record(kind, b.State, b.Plan, by, text)
	}
	return s.Perform(ctx, actor, kind, chain, tokenFor(token, kind, chain, text), decide)
}

func tokenFor(token string, kind act.Kind, chain digest.Digest, text string) string {
	return formtoken.Inherit(digest.Of(fmt.Append(nil, token, " ", kind, " ", chain, " ", text)).String(), token)
}

// ConfirmArrival records that the original of a dossier of [ledger.PaperAwaited] is here. Its applicant is called.
func (s Service) ConfirmArrival(ctx context.Context, a directory.Account, chain digest.Digest, token string) error {
	return s.record(ctx, a, act.PaperArrived, chain, "", token)
}

func refusal(key string) *dossier.Rule {
	return bilingual.Refusal(delivery.RuleDelivery, key)
}

// Dispatch returns a result of [ledger.ToPost] by post. It refuses one without an address, or whose fee is owed.
func (s Service) Dispatch(ctx context.Context, actor directory.Account, i *Item, token string) error {
	if i.Recipient().Address == "" {
		return refusal("post.no_address")
	}

	token = tokenFor(token, act.Returned, i.Row.Chain, "")
	err := s.Return(ctx, actor, i.Row.Chain, delivery.Handing{Method: dossier.ByPost}, token)
	if why, refused := errors.AsType[*dossier.Rule](err); refused && why.Code == dossier.RuleOwed {
		return refusal("post.unpaid")
	}
	return err
}

// News is what the carrier says of an item.
type News struct {
	Number  string   // the tracking number, "" if it is not told
	Outcome act.Kind // Delivered, Undelivered, Mailed for one that is sent again, or 0 for none
	Address string   // of one that is sent again, "" for the same
}

var numberForm = lazy.Regexp(`^[A-Z0-9][A-Z0-9./_-]{3,39}$`)

// scientific is what a spreadsheet makes of a long number.
var scientific = lazy.Regexp(`^\d[.,]\d+E\+?\d+$`)

// Follow records news of an item of [ledger.InThePost] or [ledger.CameBack], and brings the item up to date.
func (s Service) Follow(
	ctx context.Context, actor directory.Account, i *Item, news News, token string,
) (changed bool, err error) {
	known := i.State.Mail
	if news.Number == known.Item && news.Outcome != act.Mailed {
		news.Number = ""
	}
	if news.Number != "" && (!numberForm().MatchString(news.Number) || scientific().MatchString(news.Number)) {
		return false, refusal("post.bad_number")
	}

	kind := cmp.Or(news.Outcome, act.Mailed) // a number for what has come back sends it again
	if news.Number == "" && (news.Outcome == 0 || kind == known.Last) {
		return false, nil
	}

	if kind == act.Mailed && news.Address != "" && news.Address != i.Recipient().Address {
		err = s.sendElsewhere(ctx, actor, i.Row.Chain, news, token)
	} else {
		err = s.record(ctx, actor, kind, i.Row.Chain, news.Number, token)
	}
	if err != nil {
		return false, err
	}

	_, i.State, err = s.Ledger.ChainHere(i.Row.Chain)
	return i.State.Mail != known, err
}

func (s Service) sendElsewhere(
	ctx context.Context, actor directory.Account, chain digest.Digest, news News, token string,
) error {
	decide := func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
		return dossier.SendAgain(b.State, b.Plan, by, news.Number, news.Address)
	}
	return s.Perform(ctx, actor, act.Mailed, chain, tokenFor(token, act.Mailed, chain, news.Number), decide)
}

// Take is [Service.Follow] for a line of a carrier's file. Such a file repeats what is known, and tells of earlier
// attempts too. Neither changes anything.
func (s Service) Take(
	ctx context.Context, actor directory.Account, i *Item, news News, token string,
) (changed bool, err error) {
	known := i.State.Mail
	if known.WasSentAs(news.Number) {
		return false, nil
	}

	anotherNumber := news.Number != "" && known.Item != "" && news.Number != known.Item
	if known.Last == act.Undelivered && anotherNumber {
		if changed, err = s.Follow(ctx, actor, i, News{Number: news.Number, Outcome: act.Mailed}, token); err != nil {
			return false, err
		}
	}
	if i.State.Mail.Last != act.Mailed {
		return false, nil
	}

	told, err := s.Follow(ctx, actor, i, news, token)
	return changed || told, err
}

// HandOver hands a result that has come back to whoever may collect it. The zero collector is the applicant.
func (s Service) HandOver(
	ctx context.Context, actor directory.Account, chain digest.Digest, who dossier.Collector, token string,
) error {
	decide := func(b *ledger.Batch, by dossier.Act) (_ dossier.Event, err error) {
		if b.State.Mail.Last != act.Undelivered {
			return dossier.Event{}, refusal("post.gone")
		}

		taken := dossier.Collected{Desk: by.Office, Officer: by.Name, At: by.At}
		taken.Collector.Name = b.State.Submission.Applicant.Name
		if who != (dossier.Collector{}) {
			if taken.Collector, err = who.Checked(party.Entitled(b.State.Submission)); err != nil {
				return dossier.Event{}, err
			}
		}
		if b.State.Keeper != "" { // a successor cannot write who has collected
			return dossier.Record(act.Delivered, b.State, b.Plan, by, "")
		}
		return dossier.Collect(b.State, by, taken)
	}
	return s.Perform(ctx, actor, act.Delivered, chain, tokenFor(token, act.Collected, chain, ""), decide)
}

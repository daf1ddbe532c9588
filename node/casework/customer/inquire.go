package customer

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

// inquiry is a question that waits: has the desk of this office confirmed an account of this person?
type inquiry struct {
	Office replication.Name `cbor:"1,keyasint"`
	Person digest.Digest    `cbor:"2,keyasint"`
}

const (
	inquiriesName = "persons/inquiries"
	maxInquiries  = 2000 // beyond it the oldest go; the person's next dossier asks again
)

// errWaits keeps an inquiry: until the proof of the number holds at this office, or its backup target has answered.
var errWaits = errors.New("the dossiers cannot be linked to the account yet")

var hintForm = lazy.Regexp(`^[0-9a-f]{6}$`)

// hintName names the list of the offices that have sent a hint.
func hintName(hint string) string { return hintPrefix + hint }

// Serve answers [peer.AskLink] and [peer.AskConfirmed]. After an error the other office asks again.
func (lk *Links) Serve(ctx context.Context, from replication.Name, q peer.Question) (a peer.Answer, err error) {
	node, err := lk.Directory.Resolve(from)
	_, isOffice := lk.Directory.Office(directory.OfficeCode(from))
	if err != nil || !isOffice || !node.Revoked.IsZero() {
		return a, directory.Errorf("link", directory.Denied, "only offices speak of confirmed accounts")
	}
	if q.Kind == peer.AskLink {
		return a, lk.takeHint(ctx, from, q.After)
	}
	// A miss counts too, so that nobody tries out the persons that fit a hint.
	if !lk.Asker.Admit(from, directory.AccountID(q.Blob.String())) {
		return a, directory.Errorf("link", directory.Exhausted, "office %s asks for too many people; try later", from)
	}
	err = lk.Store.View(func(t *store.Tx) error {
		c, err := get[confirmation](t, confirmationName(q.Blob))
		if c.Office == string(lk.Code) {
			a.Confirmed = &peer.Confirmed{Account: c.Account, At: c.At}
		}
		return err
	})
	return a, err
}

// takeHint keeps a hint for those who come later, and asks at once about those who have been here.
func (lk *Links) takeHint(ctx context.Context, from replication.Name, hint string) error {
	if !hintForm().MatchString(hint) {
		return directory.Errorf("link", directory.Invalid, "a hint has six hex digits")
	}
	err := lk.Store.Update(ctx, func(t *store.Tx) error {
		offices, err := get[[]replication.Name](t, hintName(hint))
		if ledger.UnlessDamaged(err) != nil || slices.Contains(offices, from) {
			return err
		}
		return put(t, hintName(hint), append(offices, from))
	})
	if err != nil {
		return err
	}
	all, err := lk.received(ledger.RowsOfHint, hint)
	asked := map[digest.Digest]bool{}
	for _, s := range all {
		if person := keyOf(s.Submission.Applicant); err == nil && !asked[person] {
			asked[person] = true
			in := inquiry{from, person}
			if err = lk.inquire(ctx, in); errors.Is(err, errWaits) {
				err = lk.Store.Update(ctx, in.add)
			}
		}
	}
	return err
}

// Expect notes, in the commit of a dossier, which offices may have confirmed an account of its person. Call
// [Links.Wake] after the commit. A damaged list does not stop the counter.
func (lk *Links) Expect(t *store.Tx, who dossier.Applicant) error {
	if err := noteAskedSince(t, lk.Now()); err != nil || who.Account != "" || who.Identity == "" {
		return err
	}
	offices, err := get[[]replication.Name](t, hintName(ledger.Hint(keyOf(who))))
	err = ledger.UnlessDamaged(err)
	for _, office := range offices {
		err = errors.Join(err, inquiry{office, keyOf(who)}.add(t))
	}
	return err
}

// Inquire asks the questions that wait. An office that fails is not asked again until the next call.
func (lk *Links) Inquire(ctx context.Context) {
	if err := lk.inquireAll(ctx); err != nil {
		lk.Log.Debug("confirmed accounts not learnt yet", "err", err)
	}
}

func (lk *Links) inquireAll(ctx context.Context) error {
	all, err := lifecycle.View(lk.Store, func(t *store.Tx) ([]inquiry, error) {
		return get[[]inquiry](t, inquiriesName)
	})
	if err != nil {
		lk.Log.Error("questions about confirmed accounts not read", "err", err)
	}
	errs, failed := []error{err}, map[replication.Name]bool{}
	for _, in := range all {
		if failed[in.Office] {
			continue
		}
		if err = lk.inquire(ctx, in); err == nil {
			// A crash before this commit has it asked again, which changes nothing.
			err = lk.Store.Update(ctx, in.remove)
		}
		if err != nil && !errors.Is(err, errWaits) {
			errs, failed[in.Office] = append(errs, fmt.Errorf("office %s: %w", in.Office, err)), true
		}
	}
	return errors.Join(errs...)
}

func (in inquiry) add(t *store.Tx) error {
	all, err := get[[]inquiry](t, inquiriesName)
	if ledger.UnlessDamaged(err) != nil || slices.Contains(all, in) {
		return err
	}
	all = append(all, in)
	return put(t, inquiriesName, all[max(0, len(all)-maxInquiries):])
}

func (in inquiry) remove(t *store.Tx) error {
	all, err := get[[]inquiry](t, inquiriesName)
	return errors.Join(err, put(t, inquiriesName, slices.DeleteFunc(all, func(v inquiry) bool { return v == in })))
}

// inquire asks for the account of a person, and links the dossiers to it unless a later confirmation is known.
func (lk *Links) inquire(ctx context.Context, in inquiry) error {
	if lifecycle.AwaitsBackup(lk.Store, lk.Now()) { // a link would fork a chain, and leave the backup's actions out
		return errWaits
	}

	answer, err := lk.ask(ctx, in.Office, peer.Question{Kind: peer.AskConfirmed, Blob: in.Person})
	if err != nil || answer.Confirmed == nil {
		return err
	}

	received, err := lk.received(ledger.RowsOfHint, ledger.Hint(in.Person))
	if err != nil {
		return err
	}
	for _, s := range received {
		if who := s.Submission.Applicant; keyOf(who) == in.Person {
			ctx = vouched.Naming(ctx, who.Name, who.Identity)
			break
		}
	}

	a, err := lk.Accounts.Account(ctx, answer.Confirmed.Account)
	if err != nil && env.OutOfReach(err) {
		return err
	}
	if err != nil || !belongsTo(a, in.Person) {
		lk.Log.Warn("a confirmed account is not the person's", "peer", in.Office)
		return nil
	}
	if !a.Proved() {
		return errWaits
	}
	c := confirmation{
		Person: in.Person, Account: a.ID, Office: string(in.Office), At: min(answer.Confirmed.At, lk.Now().UnixMilli()),
	}
	var known confirmation
	err = lk.Store.Update(ctx, func(t *store.Tx) (err error) {
		known, err = get[confirmation](t, confirmationName(c.Person))
		if ledger.UnlessDamaged(err) != nil || known.Account == c.Account || known.At > c.At {
			return err
		}
		known = c
		return put(t, confirmationName(c.Person), c)
	})
	if err == nil && known.Account == a.ID {
		_, err = lk.link(ctx, a, c.Office, lk.System())
	}
	return err
}

package ledger

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/status"
	"motcua/node/store"
)

// Relist makes the row, the figure and the track of a chain or submission from what the transaction has stored:
// chains, recalls and books. For a child it also lists the root, and for a corrected root its parts. Call it after the
// writes that change any of those. It passes over what is destroyed, or is not here.
//
// A few things are known to the row alone. Relist carries them over, and the notes may change them first:
//
//   - Parent, of a request that is not taken in hand;
//   - Root, or Holder for a child, once the chain is handed over: no event names who keeps an ended one;
//   - [TakenTerm] and [BucketEnded] of an ended chain, and Updated where it is later than the chain;
//   - Account, where a guest has claimed another office's dossier at this portal;
//   - the dates of the Figure, until an event or the books move them;
//   - Handling;
//   - the whole row of a chain that another office keeps, except its persons, unless the copy of the chain is newer.
func (l *Ledger) Relist(t *store.Tx, chain digest.Digest, notes ...func(*store.Row)) error {
	return l.relist(t.Inherited(""), chain, following, notes...)
}

// Recount is [Ledger.Relist] for a change of a dossier's entries in the books. It passes over a damaged dossier.
func (l *Ledger) Recount(t *store.Tx, root digest.Digest) error { return UnlessGone(l.Relist(t, root)) }

// cause is why a chain is listed. Only [following] keeps the dates of a figure.
type cause uint8

const (
	following  cause = iota // something beside the chain has changed, or its copy
	acting                  // this commit writes an event on it
	recounting              // this version counts otherwise than the one that wrote the row
)

func (l *Ledger) relist(t *store.Tx, chain digest.Digest, why cause, notes ...func(*store.Row)) error {
	next, err := l.listOne(t, chain, why, notes...)
	switch {
	case err != nil:
		return fmt.Errorf("list chain %s: %w", chain.Short(), err)
	case !next.Parent.IsZero():
		return UnlessDamaged(l.relist(t, next.Parent, following))
	case !next.withParts || next.Code == "":
		return nil
	}

	parts, err := RequestsUnder(t, next.Row)
	for _, part := range parts {
		_, errPart := l.listOne(t, part.Chain, following)
		err = errors.Join(err, UnlessDamaged(errPart))
	}
	return err
}

func (l *Ledger) listOne(t *store.Tx, chain digest.Digest, why cause, notes ...func(*store.Row)) (listing, error) {
	stored, err := t.Rows().Get(chain)
	if errors.Is(err, store.ErrDestroyed) {
		return listing{}, nil
	}
	if UnlessNotFound(err) != nil {
		return listing{}, err
	}

	noted := stored
	noted.Chain = chain
	for _, note := range notes {
		note(&noted)
	}

	next, err := l.listingOf(t, noted, why)
	if err != nil {
		return next, err
	}
	err = l.putListing(t, &stored, &next)
	return next, err
}

// listing is what lists, statistics and the directory have of a chain.
type listing struct {
	store.Row                  // without a Kind for a chain that has no row here
	track     *directory.Track // nil where this office does not tell the directory

	submission *dossier.Signed // the first event of a submission that waits
	carried    bool            // the row before stays, for another office has the chain, or the edition lacks its plan
	withParts  bool            // its parts may have other persons, or another desk to send an original to
	hasEvents  bool            // that the row before did not have
	lacksBooks bool            // it has ended at the counter, and its entries are not here
	moved      bool            // it is settled otherwise than the row before said, without an event
}

// listingOf derives a listing. Of the row before, it reads only what [Ledger.Relist] carries over.
func (l *Ledger) listingOf(t *store.Tx, before store.Row, why cause) (listing, error) {
	chain, s, err := ReadChain(t, before.Chain)
	switch {
	case UnlessNotFound(err) != nil:
		return listing{}, err
	case s.IsChild, !before.Parent.IsZero():
		return l.partListing(t, before, chain, s, why)
	case len(chain) > 0:
		return l.rootListing(t, before, chain, s, why)
	case before.Kind == store.RowRoot: // its chain is lost
		return listing{Row: before}, nil
	}

	submission, err := SubmissionOf(t, before.Chain)
	if err != nil {
		return listing{Row: before}, UnlessNotFound(err)
	}
	out := listing{Row: l.SubmissionRow(before.Chain, submission)}
	keepClaim(&out.Row, &before)
	return out, markSharedCode(t, &out.Row)
}

func (l *Ledger) rootListing(
	t *store.Tx, before store.Row, chain []dossier.Signed, s dossier.State, why cause,
) (out listing, err error) {
	out.hasEvents = why != following || before.Updated < s.At
	changesParts := len(s.Corrections) > 0 || s.Submission.Delivery.Original
	out.withParts = changesParts || len(s.Children) > 0 && s.Office == string(l.Code)

	elsewhere := l.followKeeper(&s, &before)
	if elsewhere && s.Office != string(l.Code) { // one that has ended here still counts here
		out.carry(before, &s)
		return out, nil
	}
	plan, errPlan := l.planToList(s)
	if errPlan != nil && !mayStay(&before, why) {
		return out, errPlan
	}
	d := Tree{Root: s, Chain: chain, Plan: plan}
	if err := l.readBelowRoot(t, &d); UnlessDamaged(err) != nil {
		return out, err
	}

	out.lacksBooks = s.Served && d.books.At == 0 && d.books.State != certentry.Unsigned

	if elsewhere || errPlan != nil {
		out.carry(before, &s)
	} else {
		summary := d.Summary()
		out.Row = l.rootRow(s, plan, summary.WithoutBooks())
		l.keepNoted(&out.Row, &before, &s)
		out.track, err = l.trackToTell(t, &out.Row, &d, summary)
	}
	l.putFigure(&out, before.Figure, l.measure(&d, before.Figure))

	waitsForSigner := s.Ended() && isUnsettled(out.Figure) && (!l.HasClosed() || before.Bucket == string(BucketUnsigned))
	if waitsForSigner && l.AnswersFor(out.Row) && out.Bucket == "" {
		out.Bucket = string(BucketUnsigned)
	}
	if out.Kind == store.RowSubmission && err == nil {
		out.submission = &chain[0]
		out.Updated = placeInInbox(chain, &s)
		err = markSharedCode(t, &out.Row)
	}
	return out, err
}

// partListing is that of a child chain, or of a request that has none yet. Another office's part gets no row.
func (l *Ledger) partListing(
	t *store.Tx, before store.Row, chain []dossier.Signed, part dossier.State, why cause,
) (listing, error) {
	out := listing{Row: before, hasEvents: why != following || before.Updated < part.At || !part.Ended()}
	out.Parent = cmp.Or(part.Root, before.Parent)
	isOurs := !before.Parent.IsZero() || Wrote(chain, string(l.Code))
	if !isOurs {
		return out, nil
	}
	elsewhere := len(chain) > 0 && l.followKeeper(&part, &before)

	_, root, err := ReadChain(t, out.Parent)
	if err != nil {
		return out, UnlessNotFound(err) // it is listed when its request comes again
	}
	asked, _, err := RequestOf(t, root, before.Chain)
	if err != nil {
		return out, UnlessNotFound(err)
	}

	plan, err := l.planToList(root)
	lacksPlan := err != nil && !part.Ended() && len(chain) > 0
	switch {
	case !elsewhere && !lacksPlan:
		root.Keeper = keeperOfEnded(t, &root)
		out.Row = l.ChildRow(root, asked, part, plan.Asked(part))
		l.keepNoted(&out.Row, &before, &part)
	case elsewhere || mayStay(&before, why):
		out.carry(out.Row, &root)
	default:
		return out, err
	}

	out.Figure = before.Figure
	if out.hasEvents || len(out.Figure) == 0 {
		out.Figure = l.requestFigure(root, asked, part)
	}
	return out, nil
}

// carry keeps a row, with the persons that its root chain names.
func (to *listing) carry(before store.Row, root *dossier.State) {
	to.Row = withPersons(before, root)
	to.carried = true
}

// keeperOfEnded is the office that the row of an ended root names, "" for an open root.
func keeperOfEnded(t *store.Tx, root *dossier.State) string {
	if !root.Ended() {
		return ""
	}
	row, _ := t.Rows().Get(root.Chain) // it is listed next
	return cmp.Or(row.Root, root.Keeper)
}

// mayStay tells whether a row may stay as it is while the edition lacks its plan: it must not miss an action.
func mayStay(before *store.Row, why cause) bool { return why != acting && before.Kind != 0 }

// followKeeper gives an ended chain the keeper that its row names. It tells whether another office has the chain, and
// the row knows as much as the copy does.
func (l *Ledger) followKeeper(s *dossier.State, row *store.Row) (elsewhere bool) {
	here := string(l.Code)
	outdated := row.Kind == 0 || row.Kind == store.RowSubmission || row.Updated < s.At
	if outdated || s.Holds(here) && !s.Ended() {
		return false
	}

	keeper := keeperIn(row)
	if s.Ended() && keeper != s.Answers() {
		s.Keeper = keeper
	}
	return keeper != here
}

func hasEnded(r *store.Row) bool { return dossier.Status(r.Status).Ended() }

// keepNoted carries over to a derived row what no event says.
func (l *Ledger) keepNoted(r, before *store.Row, s *dossier.State) {
	r.Updated = max(r.Updated, before.Updated)
	if len(s.Corrections) == 0 { // else the account may be a stranger's
		keepClaim(r, before)
	}
	if !s.Ended() || !hasEnded(before) || keeperIn(r) != string(l.Code) {
		return
	}

	r.Bucket = ""
	if before.Bucket == string(BucketEnded) {
		r.Bucket = before.Bucket
	}
	if slices.Contains(before.Terms, TakenTerm) && !slices.Contains(r.Terms, TakenTerm) {
		r.Terms = append(r.Terms, TakenTerm)
	}
}

// keepClaim carries over the account that has claimed a guest's dossier. The copy at a portal lacks that event.
func keepClaim(r, before *store.Row) {
	unclaimed := r.Account == "" || directory.AccountID(r.Account).IsGuest()
	if r.Copy && unclaimed && !directory.AccountID(before.Account).IsGuest() {
		r.Account = cmp.Or(before.Account, r.Account)
	}
}

// placeInInbox is the time by which a waiting submission is sorted. A question must not cost the applicant her turn.
func placeInInbox(chain []dossier.Signed, s *dossier.State) int64 {
	for _, e := range slices.Backward(chain[1:]) {
		if !e.Event.Kind.OfMessages() {
			return e.Event.At
		}
	}
	return s.Submission.At
}

// markSharedCode marks a submission whose code another one has used before.
func markSharedCode(t *store.Tx, r *store.Row) error {
	first, err := t.Rows().ByCode(r.Alias)
	if err != nil || first.Chain == r.Chain {
		return UnlessNotFound(err)
	}

	extra, err := extraOf(*r)
	extra.SharesCode = true
	r.Extra = extra.Pack()
	return err
}

// trackToTell is nil once an ended dossier is on its way to a successor, and for another office's.
func (l *Ledger) trackToTell(t *store.Tx, r *store.Row, d *Tree, summary status.Summary) (*directory.Track, error) {
	keeper := r.Root
	if d.Root.Ended() {
		var err error
		if keeper, err = l.KeeperOf(t, *r); err != nil {
			return nil, err
		}
	}
	if keeper != string(l.Code) {
		return nil, nil
	}
	return new(l.trackOf(d.Root, summary)), nil
}

// putListing stores what differs, and tells those who follow a dossier of a change that is no event.
func (l *Ledger) putListing(t *store.Tx, stored *store.Row, next *listing) error {
	if next.Kind == 0 {
		return nil
	}
	if next.submission != nil { // one that was handed over has come only in its chain
		entered, err := dossier.BodyOf[dossier.Submitted](next.submission.Event)
		if err == nil {
			err = t.PutSubmission(entered.Submission)
		}
		if err != nil {
			return err
		}
	}

	next.Handling = stored.Handling
	next.Respelt = stored.Respelt // the store sets it
	if !reflect.DeepEqual(&next.Row, stored) {
		if err := t.Rows().Put(next.Row); err != nil {
			return err
		}
	}

	if err := l.bindTerms(t, stored, &next.Row); err != nil {
		return fmt.Errorf("keep its terms: %w", err)
	}

	retold, err := putTrack(t, next)
	if err != nil || next.hasEvents {
		return err
	}
	if next.moved || retold {
		t.Feed().AddChanged(next.Chain)
	}
	if l.Recounted == nil || bytes.Equal(next.Figure, stored.Figure) {
		return nil
	}
	return l.Recounted(t, next.Chain, l.Now())
}

// putTrack tells whether the directory is to be told again. A track has the time of its chain, also when the books
// have changed it: a restored office compares the two.
func putTrack(t *store.Tx, next *listing) (bool, error) {
	if next.track == nil {
		return false, nil
	}
	if !next.hasEvents {
		told, err := storedTrack(t, next.track.Code)
		if UnlessDamaged(err) != nil || reflect.DeepEqual(&told, next.track) {
			return false, err
		}
	}
	return true, t.Tracks().Queue(*next.track)
}

// storedTrack is zero where there is none.
func storedTrack(t *store.Tx, code string) (directory.Track, error) {
	tracks, err := t.Tracks().From(code, 1)
	if len(tracks) == 0 || tracks[0].Code != code {
		return directory.Track{}, err
	}
	return tracks[0], nil
}

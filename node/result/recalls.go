package result

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/node/store/tombstone"
	"motcua/replication"
	"motcua/replication/job"
)

// Recalls knows which results do not hold. It asks other offices for their whole lists, so none of them learns which
// result somebody checks, and the answer serves later checks with the line cut.
type Recalls struct {
	*env.Env
	Ledger  *ledger.Ledger
	Offices func() []replication.Name // that have a node; nil: they are asked at checks alone
	Asker   interface {
		Ask(ctx context.Context, office string, q peer.Question) (peer.Answer, error)
	}

	keepers keeperCache
}

// round is the time in which every office is asked once. It is shorter than a working day: machines are off at night.
const round = 6 * time.Hour

// leastPause lengthens the round beyond 82 offices, so that a node's traffic stops growing with the province.
const leastPause = 4 * time.Minute

// Jobs ask one office after the other, beginning with those that were heard longest ago.
func (rc *Recalls) Jobs() []job.Job {
	if rc.Offices == nil {
		return nil
	}
	const rest = round / 12 // before each round
	var left []replication.Name
	var gap time.Duration // between two offices
	step := func(ctx context.Context) (_ time.Duration, err error) {
		if len(left) == 0 {
			left = rc.longestUnheard()
			gap = max(leastPause, (round-rest)/time.Duration(max(1, len(left))))
		} else {
			office := directory.OfficeCode(left[0])
			left = left[1:]
			err = rc.refresh(ctx, office)
		}
		if len(left) == 0 {
			return rest, err
		}
		return gap, err
	}
	return []job.Job{{Name: "result/recalls", Step: step, Delay: rest, Quiet: true}}
}

// longestUnheard lists all offices, first those that were heard longest ago.
func (rc *Recalls) longestUnheard() []replication.Name {
	offices := rc.Offices()
	sorting.SortFunc(offices, func(a, b replication.Name) int {
		return rc.heard(directory.OfficeCode(a)).Compare(rc.heard(directory.OfficeCode(b)))
	})
	return offices
}

// ForStamps are the recalls that this node knows, for checks without a network.
func (rc *Recalls) ForStamps() (out []signedqr.Recall, err error) {
	all, err := rc.list("")
	for _, r := range all {
		out = append(out, signedqr.Recall{
			Office: directory.OfficeCode(r.Office), Ref: r.Ref, At: r.At / 1000, Corrected: r.Corrected,
		})
	}
	return out, err
}

func (rc *Recalls) list(ref string) (all []store.Recall, err error) {
	return lifecycle.View(rc.Store, func(t *store.Tx) ([]store.Recall, error) {
		return store.RecallsOf(t).List(ref)
	})
}

// heirs answer for an office's results: itself, or those that have taken over from it. After an undo the former
// successors do too, because they keep what they were handed.
func (rc *Recalls) heirs(office directory.OfficeCode) []directory.OfficeCode {
	all := directory.Holders(office, "", rc.Today(), rc.Directory.Office)
	sorting.Sort(all)
	return slices.Compact(all)
}

// standing is an office while it is open, and else its successors.
func (rc *Recalls) standing(office directory.OfficeCode) []directory.OfficeCode {
	return directory.Standing(office, rc.Today(), rc.Directory.Office)
}

// concerns tells whether a recall is by an office, or by one before or after it. It decides what that office's list
// may hold, so a reopened office does not speak for its former successor.
func (rc *Recalls) concerns(r store.Recall, office directory.OfficeCode) bool {
	shared := func(heir directory.OfficeCode) bool { return slices.Contains(rc.standing(office), heir) }
	return r.Office == string(office) || slices.ContainsFunc(rc.standing(directory.OfficeCode(r.Office)), shared)
}

// toAsk are the heirs, without the former successors that have no node and would never answer.
func (rc *Recalls) toAsk(office directory.OfficeCode) []directory.OfficeCode {
	return slices.DeleteFunc(rc.heirs(office), func(heir directory.OfficeCode) bool {
		node, err := rc.Directory.Resolve(replication.Name(heir))
		return (err != nil || !node.Revoked.IsZero()) && !slices.Contains(rc.standing(office), heir)
	})
}

// Ask tells whether a result of an office holds. It asks that office first; without an answer it tells what it heard
// last.
func (rc *Recalls) Ask(ctx context.Context, office directory.OfficeCode, ref string) (s evidence.Standing, err error) {
	if _, known := rc.Directory.Office(office); !known || len(ref) != dossier.RefLength {
		return s, nil
	}
	for i, heir := range rc.toAsk(office) {
		if err := rc.refresh(ctx, heir); err != nil {
			rc.Log.Debug("recalled results not refreshed", "err", err)
		}
		if at := rc.heard(heir); i == 0 || at.Before(s.AsOf) {
			s.AsOf = at
		}
	}
	all, err := rc.list(ref)
	for _, r := range all {
		counts := rc.concerns(r, office) || slices.Contains(rc.heirs(office), directory.OfficeCode(r.Office))
		if counts && rc.Routes.IsFormerSuccessor(r.Office, string(office)) {
			var known bool
			if counts, known = rc.confirm(ctx, office, r, all); !known {
				s.AsOf = time.Time{}
			}
		}
		if counts {
			s.Amended = dossier.Amendment{At: r.At, Corrected: r.Corrected || s.Amended.Corrected}
		}
	}
	return s, err
}

func heardKey(office directory.OfficeCode) string { return heardPrefix + string(office) }

// caughtUp tells whether this office knows all its own recalls. After a loss of data they first have to come back.
func (rc *Recalls) caughtUp() bool {
	status, err := tombstone.StatusOf(rc.Store)
	return err == nil && status.CaughtUp()
}

// heard is when an office last gave its list, zero if it never has.
func (rc *Recalls) heard(office directory.OfficeCode) time.Time {
	if office == rc.Code && rc.caughtUp() {
		return rc.Now()
	}
	var b []byte
	if rc.Store.View(func(t *store.Tx) (err error) { b, _, err = t.Get(heardKey(office)); return err }) != nil {
		return time.Time{}
	}
	ms, _ := strconv.ParseInt(string(b), 10, 64)
	return env.Millis(ms)
}

// listOf encodes what is known of an office's recalls.
func (rc *Recalls) listOf(office directory.OfficeCode) ([]byte, error) {
	all, err := rc.list("")
	if err != nil {
		return nil, err
	}
	return cbor.Marshal(slices.DeleteFunc(all, func(r store.Recall) bool { return !rc.concerns(r, office) }))
}

// Serve answers [peer.AskRecalls]. It leaves the list out where the asker has it.
func (rc *Recalls) Serve(q peer.Question) (a peer.Answer, err error) {
	if !rc.caughtUp() { // the asker would take the list as up to date
		return a, directory.Errorf("list recalls", directory.Conflict, "the office is recovering from a loss of data")
	}
	if a.Recalls, err = rc.listOf(rc.Code); digest.Of(a.Recalls) == q.Blob {
		a.Recalls = nil
	}
	return a, err
}

func (rc *Recalls) refresh(ctx context.Context, office directory.OfficeCode) error {
	if office == rc.Code {
		return nil
	}
	if err := rc.fetch(ctx, office); err != nil {
		return fmt.Errorf("office %s: %w", office, err)
	}
	return nil
}

// perCommit keeps a transaction small.
const perCommit = 500

func (rc *Recalls) fetch(ctx context.Context, office directory.OfficeCode) error {
	held, err := rc.listOf(office)
	if err != nil {
		return err
	}
	asked := strconv.FormatInt(rc.Now().UnixMilli(), 10)
	a, err := rc.Asker.Ask(ctx, string(office), peer.Question{Kind: peer.AskRecalls, Blob: digest.Of(held)})
	var told []store.Recall
	if err == nil && len(a.Recalls) > 0 {
		err = cbor.Unmarshal(a.Recalls, &told)
	}
	if err != nil {
		return err
	}
	told = slices.DeleteFunc(told, func(r store.Recall) bool {
		return !isWellFormed(r) || !rc.concerns(r, office)
	})
	for some := range slices.Chunk(told, perCommit) {
		if err := rc.Store.Update(ctx, func(t *store.Tx) error { return putAll(t, some) }); err != nil {
			return err
		}
	}
	// A crash here leaves a list that is newer than its time says.
	return rc.Store.Update(ctx, func(t *store.Tx) error { return t.Set(heardKey(office), []byte(asked)) })
}

func isWellFormed(r store.Recall) bool {
	return len(r.Ref) == dossier.RefLength && r.At > 0 && r.At <= dossier.MaxAt
}

func putAll(t *store.Tx, all []store.Recall) error {
	for _, r := range all {
		if err := store.RecallsOf(t).Put(r); err != nil {
			return err
		}
	}
	return nil
}

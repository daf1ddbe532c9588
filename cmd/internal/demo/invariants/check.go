package invariants

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/indicator"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Checks are the laws, as assertions over a census of the province at rest.
func Checks() map[string]func(*Census) error {
	return map[string]func(*Census) error{
		"one writer per chain":          checkOneWriter,
		"nothing acknowledged is lost":  checkKept,
		"exactly once":                  checkOnce,
		"copies are equal":              checkCopies,
		"all signatures verify":         checkSignatures,
		"the directory is one":          checkDirectory,
		"everybody gives one answer":    checkTracks,
		"nothing is left to carry":      checkCarried,
		"what was sent has been taken":  checkSent,
		"lists tell what the chains do": checkRows,
		"figures count every dossier":   checkFigures,
	}
}

// OfficeChecks are the [Checks] that need nothing of the directory's servers.
func OfficeChecks() map[string]func(*Census) error {
	all := Checks()
	delete(all, "the directory is one")
	delete(all, "everybody gives one answer")
	return all
}

// faults are what a check has found.
type faults []error

func (f *faults) addf(format string, a ...any) { *f = append(*f, fmt.Errorf(format, a...)) }

// checkOneWriter: every event of a chain was written by the one office whose chain it is, from the hand-over on by the
// one that took it, and nobody has seen a fork.
func checkOneWriter(c *Census) error {
	var errs faults
	for code, h := range c.Offices {
		if h.Forks > 0 {
			errs.addf("%s holds %d events that contradict a chain", code, h.Forks)
		}
		for id, chain := range h.Chains {
			errs = append(errs, ledger.CheckWriter(chain, c.writer(id)))
		}
	}
	return errors.Join(errs...)
}

// writer is who began a chain: the office that a submission is for, or that a request asks.
func (c *Census) writer(id digest.Digest) string {
	s := c.StateOf(id)
	if !s.IsChild {
		return s.Submission.Office
	}
	for _, kid := range c.StateOf(s.Asker).Children {
		if kid.ID == id {
			return kid.To
		}
	}
	return "nobody"
}

// checkKept: everything that people were told is done is in the stores.
func checkKept(c *Census) error {
	var errs faults
	for _, v := range c.Said.Handed {
		for _, at := range []directory.OfficeCode{v.Portal, v.Office} {
			h := c.Offices[at]
			if h != nil && !slices.ContainsFunc(h.Rows, func(r store.Row) bool { return r.Alias == v.Alias }) {
				errs.addf("submission %s is not at %s", v.Alias, at)
			}
		}
		code, accepted := c.Said.Accepted[v.Alias]
		by, _ := dossier.ParseCode(code) // another than it was for, where that has closed
		h := c.Offices[by.Office]
		if accepted && h != nil && !slices.ContainsFunc(h.Rows, func(r store.Row) bool {
			return r.Alias == v.Alias && r.Code == code
		}) {
			errs.addf("dossier %s is not at %s", code, by.Office)
		}
	}
	for _, a := range c.Said.Acts {
		is := func(e dossier.Signed) bool { return e.Event.Kind == a.Kind }
		if h := c.Offices[a.Office]; h == nil || !slices.ContainsFunc(h.Chains[a.Chain], is) {
			errs.addf("chain %s at %s lacks the act %q", a.Chain.Short(), a.Office, action.Of(a.Kind).Name)
		}
	}
	for _, a := range c.Said.Appended {
		h := c.Offices[a.Office]
		if h == nil {
			continue // the office has another machine now
		}
		chain := h.Chains[a.Chain]
		if uint64(len(chain)) < a.Head.Length || chain[a.Head.Length-1].ID() != a.Head.ID {
			errs.addf("%s was told of %d events of chain %s, the store has %d", a.Office, a.Head.Length,
				a.Chain.Short(), len(chain))
		}
	}
	return errors.Join(errs...)
}

// checkOnce: one chain for a submission, one child chain for a request, one note for a report, one dossier for a code.
func checkOnce(c *Census) error {
	var errs faults
	byAlias, byCode, kids := map[string]int{}, map[string]int{}, map[digest.Digest]int{}
	for id := range c.chainIDs() {
		s := c.StateOf(id)
		if s.IsChild {
			kids[s.Request]++
			continue
		}
		byAlias[s.Submission.Code]++
		byCode[s.Code]++
		errs = append(errs, notedOnce(c, id))
	}
	for _, v := range c.Said.Handed {
		if want := len(c.Said.Accepted[v.Alias]); byAlias[v.Alias] != min(want, 1) {
			errs.addf("%d chains for submission %s, accepted as %q", byAlias[v.Alias], v.Alias,
				c.Said.Accepted[v.Alias])
		}
	}
	for id := range c.chainIDs() {
		for _, kid := range c.StateOf(id).Children {
			if kids[kid.Request] != 1 {
				errs.addf("%d chains for request %s", kids[kid.Request], kid.Request.Short())
			}
		}
	}
	for code, n := range byCode {
		if n != 1 {
			errs.addf("%d dossiers have the code %s", n, code)
		}
	}
	if len(byAlias) != len(c.Said.Handed) {
		errs.addf("%d dossiers of %d submissions", len(byAlias), len(c.Said.Handed))
	}
	return errors.Join(errs...)
}

// notedOnce checks that each request of a root chain was answered once.
func notedOnce(c *Census, id digest.Digest) error {
	asked, noted := map[digest.Digest]int{}, map[digest.Digest]int{}
	for _, e := range c.Longest(id) {
		if b, err := dossier.BodyOf[dossier.Requested](e.Event); e.Event.Kind == action.Requested && err == nil {
			asked[b.Child]++
		}
		if b, err := dossier.BodyOf[dossier.Noted](e.Event); e.Event.Kind == action.Noted && err == nil {
			noted[b.Child]++
		}
	}
	for kid, n := range asked {
		if n != 1 || noted[kid] != 1 {
			return fmt.Errorf("child %s was asked for %d times and noted %d times", kid.Short(), n, noted[kid])
		}
	}
	return nil
}

// Longest is the longest copy of a chain.
func (c *Census) Longest(id digest.Digest) (out []dossier.Signed) {
	for _, h := range c.Offices {
		if len(h.Chains[id]) > len(out) {
			out = h.Chains[id]
		}
	}
	return out
}

// checkCopies: a copy is, byte for byte, the beginning of its writer's chain, and reaches as far as the last parcel
// brought it.
func checkCopies(c *Census) error {
	var errs faults
	for id := range c.chainIDs() {
		s := c.StateOf(id)
		office := directory.OfficeCode(cmp.Or(s.Keeper, s.Office))
		own, reach := c.Longest(id), c.reach(id)
		if writer := c.Offices[office]; writer != nil {
			own = writer.Chains[id]
		} else if !s.Ended() || !slices.Contains(c.Retired, office) {
			errs.addf("chain %s has no writer", id.Short())
			continue
		}
		for code, h := range c.Offices {
			held := h.Chains[id]
			if len(held) > len(own) {
				errs.addf("%s holds %d events of chain %s, its writer %d", code, len(held),
					id.Short(), len(own))
				continue
			}
			if i := slices.IndexFunc(held, func(e dossier.Signed) bool { return !same(e, own[e.Event.Seq]) }); i >= 0 {
				errs.addf("%s holds another event %d of chain %s than its writer", code, i, id.Short())
			}
			if want := reach[string(code)]; len(held) < want {
				errs.addf("%s holds %d events of chain %s, the last parcel had %d", code,
					len(held), id.Short(), want)
			}
		}
	}
	return errors.Join(errs...)
}

func same(a, b dossier.Signed) bool {
	x, errX := cbor.Marshal(a.Record)
	y, errY := cbor.Marshal(b.Record)
	return errX == nil && errY == nil && bytes.Equal(x, y)
}

// checkSignatures: every chain verifies by the keys that the office holding it knows.
func checkSignatures(c *Census) error {
	var errs faults
	for code, h := range c.Offices {
		for _, chain := range h.Chains {
			if _, err := dossier.VerifiedAmong(chain, h.Key, h.offices); err != nil {
				errs.addf("at %s: %w", code, err)
			}
		}
	}
	return errors.Join(errs...)
}

// checkDirectory: the servers' tables are equal, and so are all editions.
func checkDirectory(c *Census) error {
	var errs faults
	first := c.Tables[c.Servers[0]]
	for name, t := range c.Tables {
		if len(t) == 0 {
			errs.addf("%s has no tables", name)
		}
		for key := range first {
			if t[key] != first[key] {
				errs.addf("%s and %s differ in %s", c.Servers[0], name, key)
			}
		}
		if len(t) != len(first) {
			errs.addf("%s has %d rows, %s %d", c.Servers[0], len(first), name, len(t))
		}
	}
	for name, b := range c.Editions {
		if !bytes.Equal(b, c.Editions[c.Servers[0]]) {
			errs.addf("%s has another edition than %s", name, c.Servers[0])
		}
	}
	return errors.Join(errs...)
}

// checkTracks: by either code, every node and every directory server tells the same of a dossier, and that is where it
// is.
func checkTracks(c *Census) error {
	var errs faults
	for code, answers := range c.Tracks {
		for who, a := range answers {
			if a != answers[c.Servers[0]] {
				errs.addf("of %s, %s says %q and %s says %q", code, c.Servers[0],
					answers[c.Servers[0]], who, a)
			}
		}
		if len(answers) < c.Asked {
			errs.addf("of %s only %d were asked", code, len(answers))
		}
	}
	return errors.Join(errs...)
}

// checkCarried: no parcel waits, and none was refused.
func checkCarried(c *Census) error {
	var errs faults
	for code, h := range c.Offices {
		if h.Waiting > 0 || h.Troubles > 0 {
			errs.addf("%s: %d parcels wait, %d were refused", code, h.Waiting, h.Troubles)
		}
	}
	return errors.Join(errs...)
}

// checkSent: every parcel that an act sends was sent, and its recipient still has the receipt that its sender was
// given.
func checkSent(c *Census) error {
	var errs faults
	for code, h := range c.Offices {
		for _, p := range h.Sent {
			if !p.Found || !p.Settled || !p.Taken {
				errs.addf("%s: %s: found %v, settled %v, taken %v", code, p.What, p.Found,
					p.Settled, p.Taken)
			}
		}
	}
	return errors.Join(errs...)
}

// leadsToKeeper tells whether an office answers for an ended chain by its own lists, or has handed it on to one that
// does. The lists of a retired office are not known.
func (c *Census) leadsToKeeper(code directory.OfficeCode, chain digest.Digest) bool {
	for range c.Offices {
		h := c.Offices[code]
		if h == nil {
			break
		}
		i := slices.IndexFunc(h.Rows, func(r store.Row) bool { return r.Chain == chain })
		if i < 0 || h.Rows[i].Root == string(code) {
			return i >= 0
		}
		code = directory.OfficeCode(h.Rows[i].Root)
	}
	return slices.Contains(c.Retired, code)
}

// checkRows: what an office's lists say of a dossier is what the longest chain says.
func checkRows(c *Census) error {
	var errs faults
	for code, h := range c.Offices {
		for _, r := range h.Rows {
			s := c.StateOf(r.Chain)
			had := s.Submission.Office == string(code) || r.Kind == store.RowRoot && slices.Contains(s.Former, string(code))
			if r.Code == "" && had && s.Origin != string(code) {
				continue // handed over before anybody had accepted it
			}
			at := s.Office
			if s.Ended() && c.leadsToKeeper(directory.OfficeCode(r.Root), r.Chain) {
				at = r.Root
			}
			switch {
			case s.Length == 0 && ledger.Bucket(r.Bucket) == ledger.BucketArrived: // a question can outlast its dossier
			case s.Length == 0:
				errs.addf("%s has a row without a chain: %s", code, r.Alias)
			case r.Kind == store.RowRoot &&
				(r.Code != s.Code || r.Root != at && (s.Office == string(code) || !slices.Contains(s.Former, r.Root))):
				errs.addf("%s lists %s of %s, its chain says %s of %s", code, r.Code, r.Root,
					s.Code, s.Office)
			case r.Root == string(code) && (r.Kind != store.RowChild || r.Holder == r.Root):
				if err := ledger.CheckRow(r, s); err != nil {
					errs.addf("at %s: %w", code, err)
				}
			}
		}
	}
	return errors.Join(errs...)
}

// checkFigures: a dossier is measured where its root is, and nowhere else; so is work that one office
// asks of another.
func checkFigures(c *Census) error {
	var errs faults
	counted := map[digest.Digest]string{}
	for code, h := range c.Offices {
		for _, r := range h.Rows {
			if len(r.Figure) == 0 {
				continue
			}
			i, err := indicator.Unpack(r.Figure)
			if at := counted[r.Chain]; err != nil || at != "" || i.Asked != (r.Kind == store.RowChild) ||
				i.Procedure != r.Procedure {
				errs.addf("%s counts %s as %+v, %q too: %w", code, r.Chain.Short(), i, at, err)
			}
			counted[r.Chain] = string(code)
		}
	}
	for id := range c.chainIDs() {
		s, want := c.StateOf(id), ""
		replaced := s.Successor != "" || s.ChangedTo != ""
		if _, on := c.Offices[directory.OfficeCode(s.Office)]; on && !replaced && (s.IsChild || s.Code != "") {
			want = s.Office
		}
		if counted[id] != want {
			errs.addf("dossier %s %s counts at %q, want %q", s.Code, id.Short(), counted[id], want)
		}
	}
	return errors.Join(errs...)
}

// reach is how many events of a chain each office must hold, by the parcels that it was sent.
func (c *Census) reach(id digest.Digest) map[string]int {
	s, chain := c.StateOf(id), c.Longest(id)
	if s.IsChild {
		if s.Status != dossier.StatusReported {
			return nil
		}
		return map[string]int{c.lastNotedBy(s): len(chain)}
	}
	want := map[string]int{s.Submission.Portal: 1}
	for i, e := range chain {
		if b, err := dossier.BodyOf[dossier.Requested](e.Event); e.Event.Kind == action.Requested && err == nil {
			want[b.To] = i + 1
		}
	}
	return want
}

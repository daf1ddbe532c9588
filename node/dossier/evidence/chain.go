package evidence

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// chain checks a chain by itself, and lists its events. The state is that after the last good one.
func (c *checker) chain(i int, rs []signed.Record) (s dossier.State, err error) {
	first := len(c.r.Events)
	var chain []dossier.Signed
	for _, r := range rs {
		e, bad := dossier.ReadEvent(r)
		if errors.Is(bad, cbor.ErrNewer) {
			return s, bad
		}
		if bad != nil {
			c.fault(BadEvent, -1, bad)
			break
		}
		chain = append(chain, e)
		c.list(i, e)
	}
	if c.keys.edition == nil || len(chain) == 0 {
		return s, nil
	}
	if i == 0 {
		c.root = chain
	}
	good, bad := dossier.VerifiedAmong(chain, c.keys.of, c.keys.office)
	if errors.Is(bad, cbor.ErrNewer) { // of a submission or reply inside an event
		return s, bad
	}
	if bad != nil {
		c.broken(chain[good].Event, first+good, uint64(good), bad)
	}
	entered := 0 // the last entry in a register
	for k, e := range chain[:good] {
		next, bad := dossier.Apply(s, e)
		if errors.Is(bad, cbor.ErrNewer) {
			return s, bad
		}
		if bad != nil {
			c.fault(BadRule, first+k, bad)
			return s, nil
		}
		s = next
		c.r.Events[first+k].Good = true
		c.detail(&c.r.Events[first+k], e.Event)
		if e.Event.Kind == action.Registered {
			entered = first + k
		} else if e.Event.Kind != action.HandSigned && !c.recordedAtRoot(e) { // see standing
			c.files(first+k, GivesResults(e.Event.Kind) && dossier.Enclosures(e) == nil, dossier.AttachmentsOf(e))
		}
		if e.Event.Kind == action.Struck { // the scan is no paper of the dossier
			scan := dossier.FactsOf(e.Event).Undoes
			at := first + slices.IndexFunc(chain, func(x dossier.Signed) bool { return x.ID() == scan })
			c.r.Files = slices.DeleteFunc(c.r.Files, func(f File) bool { return f.Event == at })
		}
	}
	for _, e := range s.Entries {
		if _, given := dossier.IssueOf(s.Issues, e.File.Blob); !given { // else it is listed as a result
			c.files(entered, false, []dossier.Attachment{e.File})
		}
	}
	for _, is := range s.Issues {
		c.standing(first+int(is.Seq), is)
	}
	if good == len(rs) {
		c.end(s)
	}
	return s, nil
}

// recordedAtRoot tells whether an event adds a scan that the root chain lists, or has struck out.
func (c *checker) recordedAtRoot(e dossier.Signed) bool {
	if e.Event.Kind != action.ScanAdded {
		return false
	}
	root, _ := dossier.Replay(c.root) // its faults are reported
	return slices.ContainsFunc(root.Scans, func(v dossier.Scan) bool { return v.From.ID == e.ID() })
}

// broken says why an event is not good: the one at a place of the list, which stands after so many good ones of its
// chain.
func (c *checker) broken(e dossier.Event, at int, after uint64, why error) {
	switch {
	case errors.Is(why, dossier.ErrChain) && e.Seq > after:
		c.fault(BadGap, at, why).Count = e.Seq - after
	case errors.Is(why, dossier.ErrChain):
		c.fault(BadOrder, at, why)
	default:
		c.fault(codeOf(why), at, why)
	}
}

// end compares where a chain ends with what the office that made the file has signed.
func (c *checker) end(s dossier.State) {
	if c.said == nil {
		return
	}
	i := slices.IndexFunc(c.said.Ends, func(e End) bool { return e.Chain == s.Chain })
	switch {
	case i < 0:
		c.fault(BadChain, -1, nil)
	case s.Length < c.said.Ends[i].Length:
		c.fault(BadEnd, len(c.r.Events)-1, nil).Count = c.said.Ends[i].Length - s.Length
	case s.Head != c.said.Ends[i].Head:
		c.fault(BadStatement, len(c.r.Events)-1, nil)
	}
}

// list adds an event to the report. Its body is opened only once the event is known to be good: see detail.
func (c *checker) list(chain int, e dossier.Signed) {
	v := e.Event
	out := Event{
		ID: e.ID(), Chain: chain, Seq: v.Seq, Kind: v.Kind, At: moment(v.At), Office: c.office(v.Office, v.At),
		By: Plain(v.Actor.Name), Role: Plain(v.Actor.Role),
		Key: e.Record.Signer,
	}
	if v.Actor.For != nil {
		out.For = Plain(v.Actor.For.Name)
	}
	c.refers[out.ID] = []digest.Digest{v.Prev}
	c.events[out.ID] = len(c.r.Events)
	c.r.Events = append(c.r.Events, out)
}

// detail adds what the body of an event says, and refers to. A step is known by its id until steps gives it a name.
func (c *checker) detail(out *Event, v dossier.Event) {
	f := dossier.FactsOf(v)
	if f.Step != "" {
		out.Step.VI, out.Outcome = f.Step, f.Outcome
	}
	if v.Kind == action.Registered {
		out.Entry, _, _ = strings.Cut(f.Note, "\n")
		out.Entry = Plain(out.Entry)
	}
	if v.Kind.OfMessages() {
		out.By = Plain(f.By)
	}
	if f.To != "" {
		to := c.office(f.To, v.At)
		out.To = &to
	}
	if !f.Follows.IsZero() {
		c.refers[out.ID] = append(c.refers[out.ID], f.Follows)
	}
}

// tree checks that the chains are one dossier, each once, and the whole of what the office had.
func (c *checker) tree() {
	root, known := c.states[0], map[digest.Digest]bool{}
	if root.Submission.Earlier != nil {
		c.note(Finding{Code: NoteEarlier, Event: whole, At: moment(root.Begun)})
	}
	if root.IsChild {
		c.fault(BadChain, 0, nil)
	}
	requests := slices.Clone(root.Children) // a chain stands behind its asker
	for _, s := range c.states[1:] {
		i := slices.IndexFunc(requests, func(k dossier.Child) bool { return k.ID == s.Chain })
		if i < 0 || known[s.Chain] || s.Root != root.Chain || !answers(s, requests[i]) {
			c.fault(BadChain, c.events[s.Head], nil)
		}
		known[s.Chain], requests = true, append(requests, s.Children...)
	}
	for _, e := range c.said.Ends {
		if !slices.ContainsFunc(c.states, func(s dossier.State) bool { return s.Chain == e.Chain }) {
			c.fault(BadChain, -1, nil)
		}
	}
	for _, k := range requests {
		if !slices.ContainsFunc(c.states, func(s dossier.State) bool { return s.Chain == k.ID }) {
			o := c.office(k.To, k.At)
			c.note(Finding{Code: NotePart, Event: c.events[k.Request], Office: &o, At: moment(k.At)})
		}
	}
}

// answers tells whether a child chain was begun by the office that was asked, for what it was asked, and ended as the
// root has noted. An office that has taken over from the one that was asked goes on with the chain of that one.
func answers(child dossier.State, asked dossier.Child) bool {
	return child.IsChild && child.Request == asked.Request && child.Origin == asked.To && child.First == asked.First &&
		child.Last == asked.Last &&
		child.Question == asked.Question && (!asked.Noted || asked.Lapsed ||
		child.End == asked.Head && child.Outcome == asked.Outcome && child.Opinion == asked.Opinion)
}

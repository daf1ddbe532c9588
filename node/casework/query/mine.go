package query

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/slip"
	"motcua/node/dossier/status"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/store/peer"
)

// AccountIDs are a citizen's own and those of accounts that were merged into it.
func AccountIDs(c env.Citizen) []directory.AccountID {
	return append([]directory.AccountID{c.ID}, c.Former...)
}

// allRows is more than any list has.
const allRows = 1 << 30

// MyDossiers lists a citizen's dossiers: those this node holds, and those the directory knows of. Complete is false
// when the directory could not be asked.
func (pt *Portal) MyDossiers(ctx context.Context, c env.Citizen) (out []Track, complete bool, err error) {
	var rows []store.Row
	err = pt.Store.View(func(t *store.Tx) error {
		for _, id := range AccountIDs(c) {
			of, _, err := t.Rows().ByAccount(string(id), "", allRows)
			if rows = append(rows, of...); err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil {
		return nil, false, err
	}
	if code, isSlip := slip.CodeOf(c.ID); isSlip {
		if row, err := pt.OwnRow("dossiers", c, code); err == nil && row.Account != string(c.ID) {
			rows = append(rows, row)
		}
	}

	for _, r := range rows {
		if r.Kind != store.RowChild {
			out = append(out, pt.mineRow(r))
		}
	}
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	var tracks []directory.Track
	var askErr error
	var asking sync.WaitGroup
	asking.Go(func() { tracks, askErr = pt.tracksOf(ctx, c) })
	asked := askedOffices{}
	pt.refreshMine(ctx, c, out, asked)
	asking.Wait()
	for _, tr := range tracks {
		out = pt.mergeTrack(out, tr)
	}
	pt.refreshMine(ctx, c, out, asked)
	out = slices.DeleteFunc(out, func(m Track) bool { return m.Code == "" })
	for i := range out {
		if !out[i].Fresh {
			pt.putCentreCopy(c, &out[i])
		}
	}
	sorting.SortStableFunc(out, func(a, b Track) int {
		return cmp.Or(urgency(a.Summary().Phase)-urgency(b.Summary().Phase), b.AsOf.Compare(a.AsOf))
	})
	return out, askErr == nil, nil
}

// urgency orders a citizen's list: what waits for the citizen, then what is under way, then what has ended.
func urgency(phase status.Phase) int {
	switch {
	case phase.Asked(), phase == status.Ready:
		return 0
	case !phase.Ended():
		return 1
	}
	return 2
}

// tracksOf asks the directory for the tracks of a citizen's dossiers.
func (pt *Portal) tracksOf(ctx context.Context, c env.Citizen) ([]directory.Track, error) {
	if code, isSlip := slip.CodeOf(c.ID); isSlip { // the directory does not know its holder
		tr, err := pt.lookup(ctx, code, "", true)
		if directory.CodeOf(err) == directory.Denied || err == nil && pt.isVoid(ctx, c, tr) {
			return nil, nil
		}
		return slices.DeleteFunc([]directory.Track{tr}, func(tr directory.Track) bool { return tr.Code == "" }), err
	}

	ask := func(ctx context.Context) (out []directory.Track, err error) {
		err = pt.Reach.Consult(ctx, func(ctx context.Context) (err error) {
			out, err = pt.Tracks.Mine(ctx, c.ID)
			return err
		})
		return out, err
	}
	out, _, err := env.Glance(ctx, pt.Reach, fmt.Sprintln("tracks", c.ID, c.Local), ask)
	// Under a code that was given twice, servers of release 0.1 list the other person's dossier.
	return slices.DeleteFunc(slices.Clone(out), func(tr directory.Track) bool { return !c.Is(tr.Applicant) }), err
}

// isVoid tells whether the office of a track says that a guest does not hold its slip.
func (pt *Portal) isVoid(ctx context.Context, c env.Citizen, tr directory.Track) bool {
	_, err := pt.OwnRow("dossiers", c, tr.Code)
	if tr.Root != pt.Code && err != nil {
		_, _, err = pt.glance(ctx, c, string(tr.Root), peer.Question{Kind: peer.AskLine, Code: tr.Code}.AskingAll())
	}
	return isDenial(err)
}

// isDenial tells whether an office says no more than that the asker has no such dossier.
func isDenial(err error) bool {
	_, destroyed := ledger.AsDestroyed(err)
	return directory.CodeOf(err) == directory.NotFound && !destroyed && !ledger.SaysLost(err)
}

// glance asks an office about a citizen's dossier, for as long as a page waits. The answer is the caller's own.
func (pt *Portal) glance(
	ctx context.Context, c env.Citizen, office string, q peer.Question,
) (a peer.Answer, fresh bool, err error) {
	key := fmt.Sprintln("dossier", c.ID, c.Person().ID, c.Local, office, q.Kind, q.Code)
	raw, fresh, err := env.Glance(ctx, pt.Reach, key, func(ctx context.Context) ([]byte, error) {
		a, err := pt.Asker.AskFor(ctx, c, office, q)
		if err != nil {
			return nil, err
		}
		return cbor.Marshal(a)
	})
	if err == nil {
		err = cbor.Unmarshal(raw, &a)
	}
	return a, fresh, err
}

// maxRefreshed bounds the lines of one list that other offices are asked about.
const maxRefreshed = 20

// askedOffices has the office that was last asked about a line, by the line's code.
type askedOffices map[string]directory.OfficeCode

// refreshMine asks the offices that answer for the lines this node does not, all at once. What is known already stands
// where one does not answer. No office is asked twice about a line, but its successor is asked too.
func (pt *Portal) refreshMine(ctx context.Context, c env.Citizen, out []Track, asked askedOffices) {
	var group sync.WaitGroup
	for i := range out {
		m := &out[i]
		office := m.Office.Code
		wasAsked := asked[m.Code] == office || asked[m.Alias] == office
		if !m.Fresh && office != "" && len(asked) < maxRefreshed && !wasAsked {
			asked[m.Code] = office
			group.Go(func() { pt.refreshLine(ctx, c, m) })
		}
	}
	group.Wait()
}

func (pt *Portal) refreshLine(ctx context.Context, c env.Citizen, m *Track) {
	q := peer.Question{Kind: peer.AskLine, Code: m.Code}.AskingAll()
	a, _, err := pt.glance(ctx, c, string(m.Office.Code), q)
	m.Unanswered = err != nil && env.OutOfReach(err) && !errors.Is(err, env.ErrLate)
	if c.ID.IsGuest() && acceptedCode(*m) != "" && isDenial(err) { // a copy does not know that its slip is void
		*m = Track{}
	}
	if err != nil || a.Track == nil {
		return
	}

	answered := pt.answeredTrack(a)
	answered.Procedure, answered.Subject, answered.Owed = m.Procedure, m.Subject, m.Owed
	answered.row = m.row
	answered.putTold(a.Body)
	*m = answered
	if p, _ := pt.Catalogue.Procedure(a.Procedure, a.ProcVersion); p.Name.VI != "" {
		m.Procedure = pt.Routes.Cards().Name(p)
	}
}

func (pt *Portal) mineRow(r store.Row) Track {
	m := pt.lineTrack(r)
	m.row, m.Subject = &r, party.OfRow(r).String()
	if bill, _ := ledger.RowBill(r); bill != nil {
		m.Owed = unpaid.WithForked(pt.Store, r.Chain, *bill).Owed()
	}
	return m
}

// mergeTrack takes what the directory says into the list, where it is newer than what this node knows.
func (pt *Portal) mergeTrack(out []Track, tr directory.Track) []Track {
	i := slices.IndexFunc(out, func(m Track) bool {
		return m.Code == tr.Code || m.Alias == tr.Code || tr.Alias != "" && m.Alias == tr.Alias
	})
	m := pt.trackOf(tr)
	switch {
	case i < 0:
		return append(out, m)
	case !out[i].Fresh && !out[i].AsOf.After(m.AsOf):
		m.Procedure, m.Subject, m.Owed, m.Unanswered = out[i].Procedure, out[i].Subject, out[i].Owed, out[i].Unanswered
		if known := out[i].Summary(); known.Explains(m.Summary()) {
			m.putSummary(known)
			m.row = out[i].row
		}
		m.Alias = cmp.Or(m.Alias, out[i].Alias)
		out[i] = m
	}
	return out
}

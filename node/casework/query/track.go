package query

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication"
)

// Track tells somebody who is not signed in where a dossier is, for its code and the last four digits of the
// applicant's phone or identity number. The caller slows down whoever guesses.
func (pt *Portal) Track(ctx context.Context, code, lastFour string) (Track, error) {
	_, ok := dossier.NormalCode(code)
	if !ok {
		_, ok = dossier.EarlierAlias(code)
	}
	if !ok {
		return Track{}, directory.Errorf("track", directory.Invalid, "this is no dossier code or submission code")
	}
	return pt.trackAnyCode(ctx, code, lastFour)
}

func (pt *Portal) track(ctx context.Context, code, lastFour string) (Track, error) {
	row, err := pt.ProvenRow(code, lastFour, func(store.Row) bool { return true })
	held := err == nil
	if !held {
		fits := func(tr directory.Track) bool {
			return slices.Contains(tr.Checks, directory.TrackCheck(code, lastFour))
		}
		if err := pt.Ledger.LostHere(code, fits); err != nil {
			return Track{}, err
		}
	}
	switch {
	case err != nil && directory.CodeOf(err) != directory.NotFound:
		return Track{}, err
	case held && row.Root == string(pt.Code):
		return pt.rowTrack(row), nil
	}
	return pt.trackElsewhere(ctx, row, held, code, lastFour)
}

// trackElsewhere asks the directory, and at the same time the office that answers for the dossier if its code or this
// node's copy tells which: its answer is the surest, and comes with the directory out of reach too.
func (pt *Portal) trackElsewhere(ctx context.Context, row store.Row, held bool, code, lastFour string) (Track, error) {
	var tr directory.Track
	var unknown error
	var asking sync.WaitGroup
	defer asking.Wait()
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	asking.Go(func() { tr, unknown = pt.lookup(ctx, code, lastFour, held) })
	root := row.Root
	if c, err := dossier.ParseCode(code); err == nil && !held {
		root = string(c.Office)
	}
	v, err := pt.askTrack(ctx, root, code, lastFour)
	if err == nil {
		return v, nil
	}
	if destroyed, ok := ledger.AsDestroyed(err); ok {
		return Track{}, &ledger.DossierDestroyed{Code: code, On: destroyed.On}
	}
	asking.Wait()
	switch {
	case unknown == nil && (ledger.SaysLost(err) || !held && tr.Root == pt.Code):
		return Track{}, &ledger.DossierLost{Code: code, Office: pt.trackOf(tr).Office}
	case unknown == nil && held && (tr.IsReservation() || tr.Submission() != row.Alias): // not this dossier's track
		return pt.rowTrack(row), nil
	case unknown == nil && string(tr.Root) != root:
		return pt.freshest(ctx, pt.trackOf(tr), code, lastFour)
	case unknown == nil && held && pt.rowTrack(row).Summary().Explains(pt.trackOf(tr).Summary()):
		return pt.rowTrack(row), nil
	case unknown == nil:
		v = pt.trackOf(tr)
		v.putFee(pt.unpaidFee(row)) // of this node's copy, if it has one
		return v, nil
	case held:
		return pt.rowTrack(row), nil
	case env.OutOfReach(unknown) && directory.CodeOf(err) == directory.Denied:
		return Track{}, errNotProven()
	}
	return Track{}, unknown
}

// lookup asks the directory for a track, once it is proven that whoever asks may see it.
func (pt *Portal) lookup(ctx context.Context, code, lastFour string, proven bool) (tr directory.Track, err error) {
	err = pt.Reach.Consult(ctx, func(ctx context.Context) (err error) {
		if !proven {
			proven, err = pt.Tracks.Prove(ctx, code, lastFour)
		}
		switch {
		case err == nil && proven:
			tr, err = pt.Tracks.Lookup(ctx, code)
		case err == nil || directory.CodeOf(err) == directory.NotFound:
			err = errNotProven()
		}
		return err
	})
	if c := directory.CodeOf(err); c == directory.Internal || c == directory.NoLeader {
		err = directory.Errorf("track", directory.NoLeader,
			"this office does not hold the dossier, and the directory cannot be reached now; try again later")
	}
	return tr, err
}

// OfficeOf asks the directory which office answers for a code. The caller has a proof for that office to judge.
func (pt *Portal) OfficeOf(ctx context.Context, code string) (directory.OfficeCode, error) {
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()

	tr, err := pt.lookup(ctx, code, "", true)
	return cmp.Or(tr.Root, tr.Holder), err
}

// freshest asks the office that answers for a dossier; what is known already stands where it does not answer.
func (pt *Portal) freshest(ctx context.Context, v Track, code, lastFour string) (Track, error) {
	out, err := pt.askTrack(ctx, string(v.Office.Code), code, lastFour)
	if ledger.SaysLost(err) {
		return Track{}, &ledger.DossierLost{Code: code, Office: v.Office}
	}
	if err != nil {
		return v, nil
	}
	return out, nil
}

// askTrack asks another office where a dossier is that it answers for.
func (pt *Portal) askTrack(ctx context.Context, office, code, lastFour string) (Track, error) {
	if office == "" || office == string(pt.Code) {
		return Track{}, directory.Errorf("track", directory.NotFound, "no other office to ask")
	}
	q := peer.Question{Kind: peer.AskTrack, Code: code, LastFour: lastFour}.AskingAll()
	a, err := pt.Asker.Ask(ctx, office, q)
	if err != nil {
		return Track{}, err
	}
	if a.Track == nil {
		return Track{}, directory.Errorf("track", directory.Internal, "office %s gave no track", office)
	}

	out := pt.answeredTrack(a)
	out.ProcCode, out.ProcVersion = a.Procedure, a.ProcVersion
	out.Corrected = env.Millis(a.Corrected)
	out.putFee(unpackFee(a.Body))
	if p, _ := pt.Catalogue.Procedure(a.Procedure, a.ProcVersion); p.Name.VI != "" {
		out.Procedure = p.Name // the legal one, as on the slip that is in the reader's hand
	}
	return out, nil
}

// errNotProven does not tell a wrong code from wrong digits.
func errNotProven() error {
	return directory.Errorf("track", directory.Denied, "no dossier fits the code and these four digits")
}

// ProvenRow is the row of a code that the digits fit: NotFound where none has the code, Denied where none fits.
func (pt *Portal) ProvenRow(code, lastFour string, among func(store.Row) bool) (store.Row, error) {
	if _, err := pt.Ledger.RowByCode("track", code, among); err != nil {
		return store.Row{}, err
	}
	var fault error
	row, err := pt.Ledger.RowByCode("track", code, func(r store.Row) bool {
		if !among(r) {
			return false
		}
		err := pt.proven(r, lastFour)
		if err != nil && directory.CodeOf(err) != directory.Denied {
			fault = err
		}
		return err == nil
	})
	switch {
	case fault != nil:
		return row, fault
	case err != nil:
		return row, errNotProven()
	}
	return row, nil
}

// proven checks the digits against the dossier itself.
func (pt *Portal) proven(row store.Row, lastFour string) error {
	s, err := pt.OwnSheet(row)
	if row.Kind == store.RowChild {
		return errNotProven()
	}
	if err != nil {
		return err
	}
	for _, n := range dossier.TrackNumbers(s.Applicant, s.Filer.Or(s.Intake)) {
		if n[len(n)-4:] == lastFour {
			return nil
		}
	}
	return errNotProven()
}

func (pt *Portal) rowTrack(r store.Row) Track {
	v := pt.lineTrack(r)
	v.ProcCode, v.ProcVersion = r.Procedure, r.ProcVersion
	v.Corrected = env.Millis(pt.correctedAt(r))
	if v.Fresh {
		v.AsOf = pt.Now()
	}
	v.putFee(pt.unpaidFee(r))
	return v
}

// correctedAt is when a dossier was last corrected, Unix milliseconds; 0 for never, or where its chain is not here.
func (pt *Portal) correctedAt(r store.Row) int64 {
	_, s, err := pt.Ledger.ChainHere(r.Chain)
	if n := len(s.Corrections); err == nil && n > 0 {
		return s.Corrections[n-1].At
	}
	return 0
}

// Tracks is the directory as it is asked where dossiers are.
type Tracks interface {
	// Lookup returns a track without its checks; Prove tells whether the last four digits fit a code.
	Lookup(ctx context.Context, code string) (directory.Track, error)
	Prove(ctx context.Context, code, lastFour string) (bool, error)
	Mine(context.Context, directory.AccountID) ([]directory.Track, error)
}

// ServeTrack answers for the right digits. Each office has tries of its own: one cannot use up those of the others.
func (pt *Portal) ServeTrack(from replication.Name, q peer.Question) (peer.Answer, error) {
	code, _ := dossier.NormalCode(q.Code)
	tries := string(from) + " " + code
	if !pt.guesses.Allow(pt.Now(), Guessing.Of(tries)) {
		return peer.Answer{}, directory.Errorf("track", directory.Exhausted,
			"the digits were wrong too often; try again in an hour")
	}
	row, err := pt.ProvenRow(code, q.LastFour, pt.Ledger.AnswersFor)
	if err != nil {
		return peer.Answer{}, err
	}
	pt.guesses.Undo(pt.Now(), Guessing.Of(tries))
	a := pt.LineAnswer(row)
	a.Corrected = pt.correctedAt(row)
	a.Body = packFee(pt.unpaidFee(row))
	return a, nil
}

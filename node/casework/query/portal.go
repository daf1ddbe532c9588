package query

import (
	"cmp"
	"context"
	"io"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/centrecopy"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication/ratelimit"
)

// Portal shows applicants their dossiers, wherever these are.
type Portal struct {
	*env.Env
	Receipts interface {
		File(ctx context.Context, chain, id digest.Digest) (name, mediaType string, b []byte, err error)
	}
	Copies *centrecopy.Service // may be nil
	Desk   *Desk
	Ledger *ledger.Ledger
	Links  interface {
		NoteVerified(context.Context, store.Row)
	}
	Lists  *Lists
	Looks  *ledger.Looks
	Sheets *Sheets
	Tracks Tracks
	Asker  interface {
		Ask(ctx context.Context, office string, q peer.Question) (peer.Answer, error)
		AskFor(ctx context.Context, c env.Citizen, office string, q peer.Question) (peer.Answer, error)
		FileFrom(context.Context, env.Citizen, string, peer.Question) (peer.File, io.ReadCloser, error)
	}

	guesses ratelimit.Limiter
}

// OwnRow is a row of this node whose applicant the citizen is.
func (pt *Portal) OwnRow(op string, c env.Citizen, code string) (store.Row, error) {
	row, err := pt.Ledger.RowByCode(op, code, func(r store.Row) bool {
		return r.Kind != store.RowChild && slip.Opens(pt.Ledger, c.Account, r)
	})
	if normal, _ := dossier.NormalCode(code); directory.CodeOf(err) == directory.NotFound {
		err = cmp.Or(pt.Ledger.LostHere(normal, func(tr directory.Track) bool { return c.Is(tr.Applicant) }), err)
	}
	return row, err
}

// MyDossier shows a citizen their dossier: from this node if it answers for it, else from the office that does, else
// the last that is known here or at the directory. The context bounds only what is asked elsewhere.
func (pt *Portal) MyDossier(ctx context.Context, c env.Citizen, code string) (Dossier, error) {
	normal, ok := dossier.NormalCode(code)
	if !ok {
		return Dossier{}, directory.Errorf("dossier", directory.Invalid, "this is no dossier code or submission code")
	}
	row, rowErr := pt.OwnRow("dossier", c, normal)
	if rowErr == nil && row.Root == string(pt.Code) {
		return pt.ownDossier(context.WithoutCancel(ctx), c, row)
	}
	if _, destroyed := ledger.AsDestroyed(rowErr); destroyed || ledger.SaysLost(rowErr) {
		return Dossier{}, rowErr
	}
	if rowErr != nil { // nothing is known here that a page could show meanwhile
		ctx = env.WithPatience(ctx, 0)
	}
	asked, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	root, tr, known, err := pt.WhereIs(asked, c, normal, row, rowErr == nil)
	if err != nil {
		return Dossier{}, err
	}
	if directory.CodeOf(rowErr) == directory.NotFound && tr.Root == pt.Code {
		return Dossier{}, &ledger.DossierLost{Code: tr.Code, Office: pt.Ref(root, pt.Today())}
	}
	// The office may have told the directory more than this portal. That is asked for when the office is slow or away.
	lastTrack := sync.OnceValue(func() directory.Track {
		if known {
			return tr
		}
		_, tr, _, _ := pt.whereIs(asked, c, normal, row, false)
		return tr
	})
	defer time.AfterFunc(env.HurriedTime, func() { lastTrack() }).Stop()
	q := peer.Question{Kind: peer.AskSheet, Code: normal}.AskingAll()
	a, fresh, err := pt.glance(asked, c, root, q)
	if destroyed, ok := ledger.AsDestroyed(err); ok {
		return Dossier{}, &ledger.DossierDestroyed{Code: normal, On: destroyed.On}
	}
	if ledger.SaysLost(err) {
		return Dossier{}, &ledger.DossierLost{Code: normal, Office: pt.Ref(root, pt.Today())}
	}
	if copied, ok := pt.Copies.Find(c, root, normal); ok && copied.Changed >= row.Updated {
		outdated := !fresh && a.Sheet != nil && int64(a.Sheet.Written) < copied.Changed
		if outdated || err != nil && env.OutOfReach(err) {
			return pt.centreCopy(context.WithoutCancel(ctx), c, copied, row, lastTrack())
		}
	}
	if err == nil && a.Sheet != nil {
		s := *a.Sheet
		if rowErr == nil { // what this portal has shown of its own copy is known here alone
			if s.LookLog, err = pt.Looks.WithOwn(s.LookLog, row.Chain); err != nil {
				return Dossier{}, err
			}
			slip.HideFormerPerson(&s)
		}
		v := pt.Sheets.View(s)
		v.Freshness = Freshness{AsOf: s.Written.Time(), Fresh: fresh, Source: FromHolder}
		return v, nil
	}
	if c.ID.IsGuest() && rowErr == nil && row.Kind == store.RowRoot && isDenial(err) { // the slip is void
		return Dossier{}, err
	}
	if rowErr != nil && !known { // only the centre's copy names the office, and that denies the dossier
		return Dossier{}, cmp.Or(err, rowErr)
	}
	if rowErr != nil {
		return pt.trackOf(tr).AsDossier(), nil
	}
	return pt.copyOf(context.WithoutCancel(ctx), c, row, lastTrack())
}

// WhereIs finds the office that answers for a citizen's dossier, and what the directory says of it. The error is
// NotFound where the directory knows of no such dossier, NoLeader where it does not answer.
func (pt *Portal) WhereIs(ctx context.Context, c env.Citizen, code string, row store.Row,
	held bool) (root string, tr directory.Track, known bool, err error) {
	return pt.whereIs(env.WithPatience(ctx, 0), c, code, row, held)
}

func (pt *Portal) whereIs(ctx context.Context, c env.Citizen, code string, row store.Row,
	held bool) (root string, tr directory.Track, known bool, err error) {
	if held && pt.Routes.IsOpen(directory.OfficeCode(row.Root)) {
		return row.Root, tr, false, nil // its office is known; the directory is asked only if that does not answer
	}
	tracks, err := pt.tracksOf(ctx, c)
	if err != nil && held {
		return row.Root, tr, false, nil
	}
	if err != nil {
		if office, ok := pt.copiedFrom(c, code); ok {
			return office, tr, false, nil
		}
		if directory.CodeOf(err) == directory.Denied {
			return "", tr, false, directory.ErrVoucher
		}
		return "", tr, false, directory.Errorf("dossier", directory.NoLeader,
			"the dossier is not known here, and the directory cannot be reached; try again later")
	}
	for _, t := range tracks {
		if t.Code == code || t.Alias == code {
			root = string(t.Root)
			if root == "" {
				root = string(t.Holder)
			}
			return root, t, true, nil
		}
	}
	if held {
		return row.Root, tr, false, nil
	}
	return "", tr, false, directory.Errorf("dossier", directory.NotFound,
		"no such dossier of this account is known here")
}

// ownDossier shows a dossier that this office answers for. The look is recorded first.
func (pt *Portal) ownDossier(ctx context.Context, c env.Citizen, row store.Row) (v Dossier, err error) {
	if err := pt.Looks.RecordApplicant(ctx, row.Chain, c); err != nil {
		return v, err
	}
	if c.CheckedBy() != dossier.Nobody {
		pt.Links.NoteVerified(ctx, row)
	}

	s, err := pt.OwnSheet(row)
	if err != nil {
		return v, err
	}
	v = pt.Sheets.View(s)
	v.Freshness = ownAt(pt.Now())
	err = pt.Store.View(v.readForgotten)
	return v, err
}

// OwnSheet is the sheet of a dossier or waiting submission as far as this node holds it.
func (pt *Portal) OwnSheet(row store.Row) (overview.Overview, error) {
	d, err := pt.Ledger.ReadTree("dossier", row.Chain)
	if err == nil {
		s := pt.Sheets.sheetOf(d)
		if s.Bill != nil {
			s.Bill = new(unpaid.WithForked(pt.Store, row.Chain, *s.Bill))
		}
		hideUnsigned(&s, d)
		hideUntold(&s, d)
		slip.HideFormerPerson(&s)
		pt.hideUnpaid(&s, d, row)
		pt.hideUnchecked(&s, d)
		s.Office = overview.RefTo(row.Root) // it may have been handed over since
		return s, nil
	}
	if row.Kind == store.RowRoot || directory.CodeOf(err) != directory.NotFound {
		return overview.Overview{}, err
	}
	var sub signed.Record
	var looks []overview.Look
	err = pt.Store.View(func(t *store.Tx) (err error) {
		if sub, err = t.Submission(row.Chain); err == nil {
			looks, err = ledger.LooksAt(t, row.Chain)
		}
		return err
	})
	if err != nil {
		return overview.Overview{}, env.AsNotFound("dossier", err)
	}
	s, err := dossier.ReadSubmission(sub)
	out := overview.OfSubmission(row.Chain, s)
	out.LookLog = looks
	return out, err
}

// copyOf shows the last that is known here of a dossier that another office answers for. The look is recorded here.
// The track is zero where the directory has told none.
func (pt *Portal) copyOf(ctx context.Context, c env.Citizen, row store.Row, tr directory.Track) (Dossier, error) {
	if err := pt.Looks.RecordApplicant(ctx, row.Chain, c); err != nil {
		return Dossier{}, err
	}
	s, err := pt.OwnSheet(row)
	if err != nil {
		return Dossier{}, err
	}
	s.Holder = overview.RefTo(row.Holder)
	s.Due, s.Written = overview.Seconds(row.Due), overview.Millis(changed(row, pt.Now()).UnixMilli())
	s.PutSummary(ledger.RowSummary(&row).ForApplicant())
	if err := pt.Sheets.putRowBill(&s, row); err != nil {
		return Dossier{}, err
	}
	v := pt.Sheets.View(s)
	if tr.AsOf > row.Updated {
		pt.putTrack(&v, tr)
	}
	v.keepLastState()
	return v, nil
}

// putTrack brings a copy up to what the directory says.
func (pt *Portal) putTrack(v *Dossier, tr directory.Track) {
	t := pt.trackOf(tr)
	v.Freshness = t.Freshness
	if v.Summary().Explains(t.Summary()) {
		return
	}

	told := t.Summary()
	v.Code = cmp.Or(v.Code, acceptedCode(t))
	v.Holder, v.Due = t.Holder, overview.SecondsOf(t.Due)
	v.Status, v.Exact = told.Code, &told
}

// keepLastState drops from a copy what its later status has outdated.
func (v *Dossier) keepLastState() {
	phase := v.Summary().Phase
	if !phase.Asked() { // the copy may end before the reply
		summary := v.Overview.Summary()
		v.Ask = overview.Ask{}
		v.PutSummary(summary)
	}
	if phase != status.Waiting && !phase.Asked() {
		v.Duty = dossier.Duty{}
	}
	v.markUnknown("")
}

// AsDossier shows what a track knows, which has no content.
func (t Track) AsDossier() Dossier {
	v := Dossier{
		Freshness: t.Freshness,
		Code:      acceptedCode(t), Alias: cmp.Or(t.Alias, t.Code),
		Office: t.Office, Holder: t.Holder, Due: overview.SecondsOf(t.Due),
	}
	v.PutSummary(t.Summary())
	v.markUnknown("")
	return v
}

// acceptedCode is the dossier code of a track, "" where it has only that of the submission.
func acceptedCode(t Track) string {
	if _, err := dossier.ParseCode(t.Code); err != nil {
		return ""
	}
	return t.Code
}

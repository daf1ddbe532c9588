package ledger

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store"
)

// TrackOf is what a portal is told of a root chain that is about to be stored.
func (l *Ledger) TrackOf(s dossier.State, pl dossier.Plan) directory.Track {
	return l.trackOf(s, l.treeBefore(s, pl, nil).Summary())
}

// treeBefore is the tree of a root chain that is about to be stored with the brought chains.
func (l *Ledger) treeBefore(s dossier.State, pl dossier.Plan, brought [][]dossier.Signed) Tree {
	d := Tree{Root: s, Plan: pl}
	err := l.Store.View(func(t *store.Tx) (err error) {
		if d.Chain, _, err = ReadChain(t, s.Chain); UnlessNotFound(err) != nil {
			return err
		}
		return l.readBelowRoot(t, &d, brought...)
	})
	if err != nil {
		l.Log.Error("a dossier is told by its root chain alone", "chain", s.Chain.Short(), "err", err)
	}
	return d
}

// TrackRecord is what a track says of where its dossier stands.
func TrackRecord(tr directory.Track) status.Record {
	return status.Record{Code: dossier.Status(tr.State), Office: string(tr.Root), Holder: string(tr.Holder), Due: tr.Due}
}

func (l *Ledger) trackOf(s dossier.State, summary status.Summary) directory.Track {
	sub := s.Submission
	tr := directory.Track{
		Code: s.Code, Alias: sub.Code, Root: directory.OfficeCode(s.Office), Holder: directory.OfficeCode(Holder(s)),
		State: string(summary.ForDirectory()), Due: summary.Due, AsOf: s.At, Applicant: sub.Applicant.Account,
	}
	if s.Keeper == string(l.Code) {
		tr.Root = l.Code
		tr.Holder = l.Code
	}
	if tr.Code == "" { // refused, or not accepted yet: there is no dossier code
		tr.Code, tr.Alias = sub.Code, ""
	}
	tr.Checks = checksOf(sub, tr.Code, tr.Alias)
	// The directory keeps the account and the checks of before where a track has none. After a correction those may be
	// a stranger's, so they are replaced by ones that nobody has.
	if tr.Applicant == "" && slices.ContainsFunc(s.Corrections, hadAccount) {
		tr.Applicant = noAccount
	}
	if len(tr.Checks) == 0 && len(s.Corrections) > 0 {
		tr.Checks = []digest.Digest{s.Chain}
	}
	return tr
}

// noAccount has the form of an account's id, and is none.
const noAccount directory.AccountID = "-"

func hadAccount(c dossier.Correction) bool { return c.Was.Applicant.Account != "" }

// SubmittedTrack is what the directory is told of a submission that nobody has accepted or refused. Root is empty:
// only the office in charge becomes it.
func SubmittedTrack(s dossier.Submission) directory.Track {
	return directory.Track{
		Code: s.Code, Holder: directory.OfficeCode(s.Office), State: string(dossier.StatusSubmitted), AsOf: s.At,
		Applicant: s.Applicant.Account, Checks: checksOf(s, s.Code),
	}
}

// checksOf lets the applicant look with the last four digits of phone or identity number, by either code.
func checksOf(s dossier.Submission, codes ...string) (out []digest.Digest) {
	for _, code := range codes {
		for _, n := range dossier.TrackNumbers(s.Applicant, s.Handing()) {
			if code != "" {
				out = append(out, directory.TrackCheck(code, n[len(n)-4:]))
			}
		}
	}
	return out
}

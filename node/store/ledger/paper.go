package ledger

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// PaperList is a list of dossiers whose results travel on paper. Its value is a term of their rows.
type PaperList string

// The lists of what is left to do. A dossier stands in one at most.
const (
	PaperAwaited PaperList = "~awaited"   // an original is on its way to this office's desk
	ToPost       PaperList = "~to_post"   // the result is ready, and wished by post
	InThePost    PaperList = "~in_post"   // the carrier has it
	CameBack     PaperList = "~came_back" // the carrier has brought it back
	LostInPost   PaperList = "~lost"      // the carrier has lost it
)

// PaperToSend lists the originals that must leave for another desk. The chain of an asked office is not told of their
// arrival, and stays in it.
const PaperToSend PaperList = "~to_send"

// SentOn lists what the carrier has got on a day, whatever has become of it.
func SentOn(day directory.Date) PaperList { return PaperList("~sent/" + day) }

// paperListOf is "" for a dossier that stands in no such list.
func paperListOf(s *dossier.State, pl *dossier.Plan, summary status.Summary) PaperList {
	switch {
	case s.Mail.Last == action.Mailed: // a recalled result too, until the carrier has done with it
		return InThePost
	case summary.Post == status.CameBack:
		return CameBack
	case summary.Post == status.Lost:
		return LostInPost
	case summary.Phase == status.Ready && dossier.DeliveryOf(*s).Method == dossier.ByPost:
		return ToPost
	case !dossier.PaperTravels(s):
	case summary.Phase != status.OnItsWay && !slices.ContainsFunc(pl.Parts(*s), dossier.Part.Waits):
	case dossier.ReturnDesk(s) == s.Office:
		return PaperAwaited
	case dossier.PaperHolder(s) == s.Office:
		return PaperToSend
	}
	return ""
}

// PaperRows returns the newest n rows of a list, the oldest first.
func PaperRows(l *Ledger, list PaperList, n int) (rows []store.Row, err error) {
	rows, err = lifecycle.View(l.Store, func(t *store.Tx) ([]store.Row, error) {
		return t.Rows().ByTerm(string(list), n)
	})

	slices.Reverse(rows)
	return slices.DeleteFunc(rows, func(r store.Row) bool { return !l.writes(r) }), err
}

package env

import (
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
)

// TookOver tells whether an office has taken over from one that closes, be it closed itself by now: what was on its
// way to it is still its own, to be handed on. That holds too where the closing was corrected since.
func (r *Routes) TookOver(f directory.Office, heir directory.OfficeCode) bool {
	return slices.Contains(r.successors(f, ""), heir)
}

func (r *Routes) successors(f directory.Office, had directory.Date) []directory.OfficeCode {
	return dossier.Successors(f, had, max(r.Today(), f.Valid.To.AddDays(1)), r.Directory.Office)
}

// SpeaksFor tells whether an office is another one, or has ever taken over from it. It is for what is under way, and
// grants no power: see [Routes.MayHold] and [Routes.ActedFor].
func (r *Routes) SpeaksFor(office, other string) bool { return r.MayHold(office, other, "") }

// IsFormerSuccessor tells whether an office has taken over from another that is open again, and has a node.
func (r *Routes) IsFormerSuccessor(office, of string) bool {
	return office != of && r.SpeaksFor(office, of) && r.Receives(of)
}

// MayHold tells whether an office is among the [Routes.Holders] of another's dossier.
func (r *Routes) MayHold(office, other, code string) bool {
	return slices.Contains(r.Holders(other, code), directory.OfficeCode(office))
}

// Holders lists an office, and those to which it may have handed the dossier with a code. A former successor has none
// that was accepted after the undo. Any other code, such as that of a submission, stands for any dossier.
func (r *Routes) Holders(office, code string) []directory.OfficeCode {
	var accepted directory.Date
	if c, err := dossier.ParseCode(code); err == nil {
		accepted = c.Day
	}
	f, _ := r.Directory.Office(directory.OfficeCode(office))
	return append([]directory.OfficeCode{directory.OfficeCode(office)}, r.successors(f, accepted)...)
}

// ActedFor tells whether an office is another one, or was its successor at a time: after the closing, and before an
// undo.
func (r *Routes) ActedFor(office, other directory.OfficeCode, at time.Time) bool {
	all := []directory.OfficeCode{other}
	for i := 0; i < len(all); i++ {
		f, _ := r.Directory.Office(all[i])
		for _, heir := range successorsAt(f, at) {
			if !slices.Contains(all, heir) {
				all = append(all, heir)
			}
		}
	}
	return slices.Contains(all, office)
}

// successorsAt are the successors that an office had at a time, none if it was open.
func successorsAt(f directory.Office, at time.Time) []directory.OfficeCode {
	day := directory.DateOf(at)
	var closed directory.Date
	for _, a := range f.Acts {
		if a.Kind == directory.ActClose {
			closed = a.On
		}
		undoneLater := a.Kind == directory.ActReopen && (day < a.On || at.Unix() < a.Made)
		if undoneLater && closed <= day {
			return a.Others
		}
	}
	if f.Valid.To != "" && f.Valid.To < day {
		return f.Successors
	}
	return nil
}

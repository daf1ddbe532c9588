package letter

import (
	"cmp"
	"strings"
	"time"
	"unicode"

	"motcua/directory"
)

// Head is the letterhead of an office, in Vietnamese.
type Head struct {
	Code    directory.OfficeCode
	Name    string
	Above   string // the name of the office above, "" for none
	Place   string
	Phone   string
	Address string
}

// HeadAt is the letterhead that an office used at a moment. A decision that was entered after that moment does not
// count, even if it holds from an earlier day: the paper had been handed out by then.
func HeadAt(code directory.OfficeCode, at time.Time, find func(directory.OfficeCode) (directory.Office, bool)) Head {
	o, _ := find(code)
	o.Code = code // an office that is not known is named by its code
	named := knownDay(o, directory.ActRename, at)
	h := Head{Code: code, Name: o.NameOn(named).VI, Phone: o.Phone, Address: o.Address.VI}
	place := o.PlaceOn(named).VI
	if up, ok := find(o.ParentOn(knownDay(o, directory.ActMove, at))); ok {
		day := knownDay(up, directory.ActRename, at)
		h.Above, place = up.NameOn(day).VI, cmp.Or(place, up.PlaceOn(day).VI) // a department has no place of its own
	}
	h.Place = cmp.Or(properName(place), h.Name)
	return h
}

// properName is a place as a date line names it: "xã Vĩnh Lương" without its kind, "phường 3" whole.
func properName(place string) string {
	return place[max(0, strings.IndexFunc(place, unicode.IsUpper)):]
}

// knownDay is the day of a moment, or the last day before it that no decision entered later has changed.
func knownDay(o directory.Office, k directory.ActKind, at time.Time) directory.Date {
	day := directory.DateOf(at)
	for _, a := range o.Acts {
		if a.Kind == k && a.Made >= at.Unix() {
			day = min(day, a.On.AddDays(-1))
		}
	}
	return day
}

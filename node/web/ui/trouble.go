package ui

import (
	"strconv"
	"time"

	"motcua/node/base/i18n"
)

// Trouble is a page that says what went wrong and what to do.
type Trouble struct {
	Heading, What, Do string
	Link              Link
	Ref               string // to name on the telephone, found in the log
}

func (Trouble) PageFile() string               { return "problem" }
func (p Trouble) PageTitle(l i18n.Lang) string { return p.Heading }

// NewTrouble words the page for an HTTP status; Link goes home unless the caller sets another.
func NewTrouble(l i18n.Lang, status int) Trouble {
	switch status {
	case 400, 403, 404, 409, 413, 429, 503, 507:
		return Worded(l, strconv.Itoa(status))
	}
	return Worded(l, "500")
}

// Worded makes an error page from the words under "problem.KEY". The arguments fill in what has happened.
func Worded(l i18n.Lang, key string, what ...any) Trouble {
	return Trouble{
		Heading: l.T("problem." + key), What: l.T("problem."+key+".what", what...), Do: l.T("problem." + key + ".do"),
		Link: Link{"/" + string(l) + "/", l.T("problem.home")},
	}
}

// TooMany is the page for status 429 where it is known how long to wait.
func TooMany(l i18n.Lang, wait time.Duration) Trouble {
	t := NewTrouble(l, 429)
	if wait > 0 {
		t.Do = l.T("problem.429.wait", l.Wait(wait))
	}
	return t
}

// BrokenRule is the page for an act that a rule forbids, in the words of the rule (status 409).
func BrokenRule(l i18n.Lang, rule string) Trouble {
	t := NewTrouble(l, 409)
	t.Heading, t.What, t.Do = l.T("problem.rule"), rule, l.T("problem.rule.do")
	return t
}

// Absent is the page for a dossier that would go to an office without a node (status 409).
func Absent(l i18n.Lang, office string) Trouble { return Worded(l, "absent", i18n.Upper(office)) }

// Unreached is the page for a dossier that cannot be looked at while its office or the directory is out of reach
// (status 503).
func Unreached(l i18n.Lang) Trouble { return Worded(l, "unreached") }

// LostDossier is the page for a dossier that its office lacks since it was put back to older data (status 503).
func LostDossier(l i18n.Lang, atDesk bool, code, office string) Trouble {
	t := Worded(l, "old_copy", office, code)
	if atDesk {
		t.Do = l.T("problem.old_copy.desk")
	}
	return t
}

// OtherField is the page for a dossier in a field of work that somebody has no role in (status 403).
func OtherField(l i18n.Lang, field string) Trouble { return Worded(l, "field", field) }

// LostFile is the page for a paper or result that is damaged or missing where it is kept (status 503).
func LostFile(l i18n.Lang) Trouble { return Worded(l, "lost") }

// Busy is the page for a file that got no turn to be read (status 503).
func Busy(l i18n.Lang) Trouble { return Worded(l, "busy") }

// NoRole is the page for a member of staff who has no role at the office (status 403).
func NoRole(l i18n.Lang, office string) Trouble { return Worded(l, "no_role", office) }

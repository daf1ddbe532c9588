package simulator_test

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// A listFilter narrows the desk's list of all dossiers. An empty part narrows nothing.
type listFilter struct {
	procedure, field string
	since, until     directory.Date // of receipt; both days count
}

func (f listFilter) page() string {
	q := url.Values{"view": {"all"}, "scope": {"all"}, "procedure": {f.procedure}, "field": {f.field}}
	q.Set("rows", "200") // more than an office gets in a story
	if f.since != "" {
		q.Set("since", i18n.VI.Day(f.since))
	}
	if f.until != "" {
		q.Set("until", i18n.VI.Day(f.until))
	}
	return "/desk/list?" + q.Encode()
}

func (t *turn) fitsFilter(d *toldDossier, f listFilter) bool {
	day := directory.DateOf(d.seen.Accepted)
	inPeriod := f.since <= day && day <= cmp.Or(f.until, day)
	ofProcedure := f.procedure == "" || f.procedure == d.procedure
	ofField := f.field == "" || f.field == t.termsOf(d).Field
	return inPeriod && ofProcedure && ofField
}

// checkLists filters each office's list around one dossier, in ordinary stories. All have just been looked up.
func (t *turn) checkLists() {
	if !t.ordinary {
		return
	}

	for _, code := range t.running() {
		kept := slices.DeleteFunc(slices.Clone(t.dossiers), func(d *toldDossier) bool {
			isAcceptedHere := d.seen.at == code && !d.seen.Accepted.IsZero()
			return !isAcceptedHere || d.changedTo != nil
		})
		if len(kept) == 0 {
			continue
		}

		middle := kept[len(kept)/2]
		day := directory.DateOf(middle.seen.Accepted)
		for _, f := range []listFilter{
			{since: day, until: day},
			{until: day.AddDays(-1)},
			{since: day.AddDays(1)},
			{procedure: middle.procedure, until: day},
			{field: t.published().Procedure(middle.procedure).Field},
		} {
			t.checkList(code, f, kept)
		}
	}
}

// checkList wants just those of some dossiers that fit a filter. It looks for links, since a part has its root's code.
func (t *turn) checkList(code directory.OfficeCode, f listFilter, kept []*toldDossier) {
	links := t.desk(code, head).get(f.page()).shows().links("/desk/dossiers/")
	for _, d := range kept {
		listed := slices.ContainsFunc(links, func(link string) bool { return strings.Contains(link, d.page()) })
		if want := t.fitsFilter(d, f); listed != want {
			t.fail("%s of %s, received %s, is in the list %+v of %s: %t, want %t",
				d.name(), d.procedure, i18n.VI.Time(d.seen.Accepted), f, code, listed, want)
		}
	}
	t.reach.noteAnswer("lists", true)
}

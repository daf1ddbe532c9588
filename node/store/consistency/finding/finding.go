// Package finding has what the checks of an office's books share: how they word a difference, and how they walk the
// records in a scope. Its tests run those checks together.
package finding

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
)

// Of is the difference that the words "differs.KIND" describe. Its remedy is that for an error of disk or program:
// the caller sets another where the office can help itself.
func Of(key string, records ...string) consistency.Difference {
	return consistency.Difference{
		Kind:    strings.TrimPrefix(key, "differs."),
		Records: records,
		What:    i18n.Both(key),
		Remedy:  i18n.Both("differs.do.report"),
	}
}

// OfDossier is [Of] for a dossier, whose code is the first record.
func OfDossier(key string, row store.Row, records ...string) consistency.Difference {
	code := cmp.Or(ledger.LineCode(row), row.Chain.Short())
	d := Of(key, append([]string{code}, records...)...)
	d.Chain = row.Chain
	return d
}

// Add lists a difference, unless it is listed. Several records may lead to the same one.
func Add(f *consistency.Findings, d consistency.Difference) {
	same := func(x consistency.Difference) bool {
		return x.Kind == d.Kind && x.Page == d.Page && slices.Equal(x.Records, d.Records)
	}
	if !slices.ContainsFunc(f.Differences, same) {
		f.Add(d)
	}
}

// Page is the address of a page in the books that a transaction reads.
func Page(t *store.Tx, address string) string {
	switch {
	case t.InheritedFrom() == "":
		return address
	case strings.Contains(address, "?"):
		return address + "&office=" + t.InheritedFrom()
	}
	return address + "?office=" + t.InheritedFrom()
}

// Day is that of a time in Unix milliseconds.
func Day(at int64) directory.Date { return directory.DateOf(time.UnixMilli(at)) }

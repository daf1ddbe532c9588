package payment

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// An old disk can close or report what the lost disk had closed or reported. The two records are twins. Their numbers
// differ, so the late backup brings the lost one in beside the other.

// rejoinDaily takes a summary or closing of the backup, and names a conflict if one that was made here repeats a line
// of it. Both stay, for both may have left the office.
func rejoinDaily(t *store.Tx, v store.Versions) (settled bool, err error) {
	var twins []string
	if v.Place == lifecycle.Book(reports) {
		twins, err = twinsOf(t, v, reports, Report.lines)
	} else {
		twins, err = twinsOf(t, v, closings, eventsOfClosing)
	}
	if err != nil || len(twins) == 0 {
		return false, ledger.UnlessDamaged(err)
	}

	if err := errors.Join(v.Take(), summaryArrived(t, v.Place, v.Row.Name)); err != nil {
		return false, err
	}
	return true, lifecycle.Conflict(v.Row.Name + ", " + strings.Join(twins, ", "))
}

// twinsOf names the rows of the same day that the backup lacks, and that share a line with the backup's row.
func twinsOf[T any, L comparable](
	t *store.Tx, v store.Versions, book store.Book[T], lines func(T) []L,
) (twins []string, _ error) {
	row, err := store.DecodeBytes[T](v.Theirs)
	if err != nil {
		return nil, err
	}
	theirs := lines(row)
	isTheirs := func(line L) bool { return slices.Contains(theirs, line) }

	err = book.Each(t, string(dayOfName(v.Row.Name)), "", func(name string, ours T) (bool, error) {
		_, inBackup, err := book.Get(v.Backup(), name)
		if !inBackup && slices.ContainsFunc(lines(ours), isTheirs) {
			twins = append(twins, name)
		}
		return true, err
	})
	return twins, err
}

// lines are those that the report tells the tax office. A stand-in tells none.
func (r Report) lines() (all []lineKey) {
	if r.isStandIn() {
		return nil
	}
	for _, l := range r.Summary.Lines {
		all = append(all, keyOfLine(l))
	}
	return all
}

func eventsOfClosing(signed signed.Record) (all []digest.Digest) {
	var c Closing
	_ = cbor.Unmarshal(signed.Body, &c) // the self-audit reports one that cannot be read
	for _, e := range c.Entries {
		all = append(all, e.Event)
	}
	return all
}

// namedTwins are the twins that conflicts name, and whether an admin has settled each.
type namedTwins map[string]bool

// twinsIn reads the conflicts that [rejoinDaily] has named in a table.
func twinsIn(t *store.Tx, table directory.Text) (namedTwins, error) {
	all, err := t.Damages()

	twins := namedTwins{}
	for _, d := range all {
		names, ofTable := strings.CutPrefix(d.Key, table.EN+" ")
		if d.Kind != damage.Conflict || !ofTable {
			continue
		}
		for name := range strings.SplitSeq(names, ", ") {
			twins[name] = d.State() != damage.Open
		}
	}
	return twins, err
}

// explain tells whether conflicts name both of two records.
func (nt namedTwins) explain(first, second string) bool {
	_, hasFirst := nt[first]
	_, hasSecond := nt[second]
	return hasFirst && hasSecond && first != second
}

// addTwins lists two records as one difference, until their conflict is settled.
func (a auditor) addTwins(twins namedTwins, day directory.Date, key, first, second string) {
	if twins[first] && twins[second] {
		return
	}

	d := finding.Of(key, first, second)
	d.Remedy = i18n.Both("differs.do.twins")
	d.Page = "/desk/data"
	a.add(day, d)
}

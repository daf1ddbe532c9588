package state

import (
	"cmp"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/directory/edition"
)

// historySince returns the versions of procedures and the tables, by code and oldest first, retired ones too.
//
// For a day other than "", it leaves out what was replaced before that day, so that the answer does not grow with the
// years. An earlier version stays if it is the last with some fee or document: a table may still name that.
func historySince(
	r Reader, since directory.Date,
) (versions []directory.Procedure, tables []directory.Annex, err error) {
	rows, err := historyRows(r, since)
	if err != nil {
		return nil, nil, fmt.Errorf("read the catalogue's history: %w", err)
	}

	for _, row := range rows {
		table, isTable := edition.AnnexIn(row)
		switch {
		case !isTable:
			versions = append(versions, row)
		case !isSwitch(table.Name):
			tables = append(tables, table)
		}
	}
	return versions, tables, nil
}

func historyRows(r Reader, since directory.Date) (rows []directory.Procedure, err error) {
	byCode := map[string][]directory.Procedure{}
	for _, prefix := range []string{"procedure/", "annex/"} {
		present, err := list[directory.Procedure](r, prefix)
		if err != nil {
			return nil, err
		}
		for _, row := range present {
			byCode[row.Code] = append(byCode[row.Code], row)
		}
		rows = append(rows, present...)
	}

	retired, err := retiredLists(r)
	if err != nil {
		return nil, err
	}
	for _, l := range retired.Lists {
		earlier, err := retiredSince(r, l.Code, byCode[l.Code], since)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", l.Code, err)
		}
		rows = append(rows, earlier...)
	}

	slices.SortStableFunc(rows, func(a, b directory.Procedure) int {
		return cmp.Or(cmp.Compare(a.Code, b.Code), cmp.Compare(a.Version, b.Version),
			cmp.Compare(a.Valid.From, b.Valid.From))
	})
	return rows, nil
}

// retiredSince reads the retired rows of one code that historySince returns. Present are its rows in editions.
func retiredSince(
	r Reader, code string, present []directory.Procedure, since directory.Date,
) (rows []directory.Procedure, err error) {
	list, err := retiredOf(r, code)
	if err != nil {
		return nil, err
	}

	named := namedParts{}
	var next *directory.Procedure // the row that has replaced the one at hand
	for i := len(present) - 1; i >= 0; i-- {
		named.add(&present[i])
		next = &present[i]
	}

	for _, retired := range slices.Backward(list) {
		isRecent := next == nil || next.Valid.From >= since || next.Version < retired.Version
		isTable := retired.Version == 0
		ofItsDay := func(p directory.Procedure) bool { return p.Valid.From == retired.Valid.From }
		if isTable && (!isRecent || slices.ContainsFunc(present, ofItsDay)) {
			continue
		}

		row, _, err := get[directory.Procedure](r, retiredBytesKey(retired.Digest))
		if err != nil {
			return nil, err
		}
		if isLast := named.add(&row); isLast || isRecent {
			rows = append(rows, row)
		}
		next = &row
	}
	return rows, nil
}

// namedParts is a set of the parts of a procedure that tables refer to: its fees and documents.
type namedParts map[string]bool

// add adds those of a version, and tells whether any was missing.
func (set namedParts) add(p *directory.Procedure) bool {
	before := len(set)
	for _, fee := range p.Fees {
		set["fee "+fee.Name.VI] = true
	}
	for _, document := range p.Requirements {
		set["document "+document.ID] = true
	}
	return len(set) > before
}

// tablesSince is Annexes with the retired tables that the edits of a publication begin in, or come after.
func tablesSince(r Reader, edits []directory.AnnexEdit) ([]directory.Annex, error) {
	tables, err := Annexes(r)
	if err != nil {
		return nil, err
	}

	for _, edit := range edits {
		code := edition.AnnexRow(directory.Annex{Name: edit.Name}).Code
		list, err := retiredOf(r, code)
		if err != nil {
			return nil, err
		}

		for _, retired := range slices.Backward(list) {
			if found, ok := directory.AnnexOn(tables, edit.Name, edit.From); ok && found.From >= retired.Valid.From {
				break
			}
			row, _, err := get[directory.Procedure](r, retiredBytesKey(retired.Digest))
			if err != nil {
				return nil, err
			}
			table, _ := edition.AnnexIn(row)
			tables = append(tables, table)
		}
	}
	return tables, nil
}

package refresh

import (
	"slices"

	"motcua/directory"
	"motcua/node/internal/base/lazy"
)

// firstLinks makes a reading of the first version. If people have edited its part, a difference may be theirs and not
// the Portal's. Then it is only shown.
func (m *merger) firstLinks(p part, theirs []item) (links []link) {
	first := p.items(m.first)
	same := pair(first, theirs, func(a, b item) float64 {
		if a.fingerprint == b.fingerprint || p.prose && a.abridges(b) {
			return a.likeness(b)
		}
		return 0
	})

	var gone, added []item
	for j, i := range same {
		if i < 0 {
			added = append(added, theirs[j])
		} else {
			links = append(links, link{theirs[j].fingerprint, first[i].fingerprint})
		}
	}
	for i, it := range first {
		if !slices.Contains(same, i) {
			gone = append(gone, it)
		}
	}

	if len(gone)+len(added) > 0 && m.wasEdited(p, len(links), gone, added) {
		if len(added) > 0 || p.prose { // an act that only the catalogue cites is no news
			m.conflict(p, "refresh.differs", gone, added)
		}
		for _, it := range added {
			links = append(links, link{record: it.fingerprint})
		}
		return links
	}
	for _, it := range gone {
		links = append(links, link{published: it.fingerprint})
	}
	return links
}

// wasEdited judges a part of the first version, by how many items it shares with the record, and by the others.
// Under the same decision the Portal seldom changes, so only a plain difference counts as its own.
func (m *merger) wasEdited(p part, shared int, gone, added []item) bool {
	before, after := firstNumber(m.first.Decision), firstNumber(m.record.Decision)
	sameDecision := before == after || before == "" || after == ""
	if m.isRecordOlder(sameDecision) {
		return true
	}

	isRewritten := sameDecision || m.first.Result.EN != ""
	isGuess := slices.Contains(m.record.Check, p.mark)

	switch p.path {
	case "name":
		isSlip := share(wordsOf(m.record.Name.VI), wordsOf("Thủ tục "+m.first.Name.VI+" "+m.first.Code)) == 1
		return sameDecision && isSlip
	case "limit":
		return isGuess
	case "fees": // records say 0 also where a province's council sets the fee
		return isGuess && sameDecision || m.record.Free() || slices.ContainsFunc(m.first.Fees, isByRule)
	case "requirements":
		joins := func(it item) bool { return added != nil && slices.Equal(it.name, added[0].name) } // a form's variants
		isOneChange := shared > 0 && len(gone)+len(added) == 1 && !slices.ContainsFunc(p.items(m.first), joins)
		return isRewritten && (!isOneChange || len(gone) > 0 && isNamedIn(p.items(&m.record.Procedure), gone[0]))
	case "legal_basis":
		return len(added) == 0 || sameDecision && len(gone) > 0
	case "result", "conditions":
		return isRewritten
	}
	return isGuess || sameDecision
}

// isNamedIn tells whether some row has most words of a document's name. Editors make two documents of such a row.
func isNamedIn(rows []item, document item) bool {
	const most = 0.6
	return slices.ContainsFunc(rows, func(row item) bool { return share(document.name, row.words) >= most })
}

func isByRule(f directory.Fee) bool { return f.ByRule }

var (
	number  = lazy.Regexp(`[1-9]\d*`)
	actYear = lazy.Regexp(`/\d{4}/`)
)

func firstNumber(decision string) string { return number().FindString(decision) }

// isRecordOlder tells whether the first version follows an act that the record does not know yet.
func (m *merger) isRecordOlder(sameDecision bool) bool {
	ours, theirs := m.first.LegalBasis, m.record.LegalBasis
	unknown := latestYear(ours, theirs)
	isLatest := unknown != "" && len(theirs) > 0 && unknown >= latestYear(theirs, nil)
	return isLatest && (sameDecision || unknown > latestYear(theirs, ours))
}

// latestYear is that of the newest of some acts that is not among others, "" for none.
func latestYear(acts, others []string) (year string) {
	known := map[string]bool{}
	for _, act := range others {
		known[actKey(act)] = true
	}
	for _, act := range acts {
		if !known[actKey(act)] {
			year = max(year, actYear().FindString(act))
		}
	}
	return year
}

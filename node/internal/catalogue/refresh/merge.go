package refresh

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/internal/base/sorting"
	"motcua/node/text"
)

// merger merges a record into a published procedure.
type merger struct {
	next    catalogue.Entry // begins as the published version
	record  *catalogue.Entry
	first   *procedure // stands in for a reading
	reading reading
	notes   []catalogue.Finding
}

func (m *merger) merge() {
	m.next.Fees = slices.Clone(m.next.Fees)
	m.next.Requirements = slices.Clone(m.next.Requirements)
	m.next.LegalBasis = slices.Clone(m.next.LegalBasis)

	for _, p := range parts {
		theirs := p.items(&m.record.Procedure)
		if len(theirs) == 0 || slices.ContainsFunc(m.record.Found, p.isUnknownBy) {
			continue // a record that is silent about a part does not remove it
		}
		if m.reading[p.letter] == nil {
			m.reading[p.letter] = m.firstLinks(p, theirs)
		}
		m.mergePart(p, theirs)
	}
}

// isUnknownBy tells whether a finding says that the record lacks the part, or that it could not be read.
func (p part) isUnknownBy(f catalogue.Finding) bool {
	isAbout := strings.HasPrefix(f.Path, p.path) || p.path == "office" && f.Path == "level"
	isDefault := f.Code == catalogue.FeeUnstated || f.Code == catalogue.NoSubject
	return isAbout && (isDefault || f.Code.Severity() == catalogue.Error)
}

// mergePart applies what the Portal has changed in a part to the items that the province has left alone.
func (m *merger) mergePart(p part, theirs []item) {
	ours := p.items(&m.next.Procedure)
	links, outdated := settle(m.reading[p.letter], ours, theirs)
	follows := func(it item) bool {
		leadsToIt := func(l link) bool { return l.published == it.fingerprint }
		return !it.isSettled() && slices.ContainsFunc(outdated, leadsToIt)
	}
	same := pair(ours, theirs, func(a, b item) float64 {
		if p.drop == nil {
			return 1
		}
		return a.likeness(b)
	})

	own := p.unrecognised(ours, same, follows, len(outdated))
	kept := own
	var refused []item
	for j, it := range theirs {
		l := link{it.fingerprint, it.fingerprint}
		switch i := same[j]; {
		case it.isSettled():
			continue
		case i >= 0 && ours[i].fingerprint == it.fingerprint:
		case i < 0 && own != nil: // it could be asked for twice
			refused = append(refused, it)
			l.published = ""
		case i < 0 || follows(ours[i]):
			p.take(&m.next.Procedure, i, &m.record.Procedure, j)
			m.markGuess(p)
		default:
			kept = append(kept, ours[i])
			refused = append(refused, it)
			l.published = ""
		}
		links = append(links, l)
	}

	for i, it := range slices.Backward(ours) {
		if p.drop != nil && follows(it) && !slices.Contains(same, i) {
			p.drop(&m.next.Procedure, i)
		}
	}

	m.reading[p.letter] = links
	m.conflict(p, "refresh.conflict", kept, refused)
}

// unrecognised returns the province's own texts, if the Portal has changed more items than are found among ours.
// One of them may be such an item in other words.
func (p part) unrecognised(ours []item, same []int, follows func(item) bool, changed int) (own []item) {
	for i, it := range ours {
		if slices.Contains(same, i) || follows(it) {
			changed--
		} else if !it.isSettled() {
			own = append(own, it)
		}
	}
	if changed <= 0 || !p.prose {
		return nil
	}
	return own
}

// settle blanks the items that the Portal has not changed, on both sides. It returns their links, and the others.
func settle(all []link, ours, theirs []item) (unchanged, outdated []link) {
	blank := func(items []item, fingerprint string) bool {
		i := slices.IndexFunc(items, func(it item) bool { return !it.isSettled() && it.fingerprint == fingerprint })
		if i >= 0 {
			items[i] = item{}
		}
		return i >= 0
	}
	for _, l := range all {
		if blank(theirs, l.record) {
			blank(ours, l.published)
			unchanged = append(unchanged, l)
		} else {
			outdated = append(outdated, l)
		}
	}
	return unchanged, outdated
}

func (it item) isSettled() bool { return it.fingerprint == "" }

// pair returns for each of their items the place of ours that is most like it, or -1. It uses none twice.
func pair(ours, theirs []item, likeness func(a, b item) float64) []int {
	type candidate struct {
		i, j  int
		score float64
	}
	var all []candidate
	for i, a := range ours {
		for j, b := range theirs {
			if a.isSettled() || b.isSettled() {
				continue
			}
			if score := likeness(a, b); score > 0 {
				all = append(all, candidate{i, j, score})
			}
		}
	}
	sorting.SortStableFunc(all, func(a, b candidate) int { return cmp.Compare(b.score, a.score) })

	same := slices.Repeat([]int{-1}, len(theirs))
	for _, c := range all {
		if same[c.j] < 0 && !slices.Contains(same, c.i) {
			same[c.j] = c.i
		}
	}
	return same
}

// markGuess marks a part that was taken, if the reader has guessed it or its English may be outdated.
func (m *merger) markGuess(p part) {
	hasEnglish := m.next.Name.EN != "" && (p.prose || p.path == "name")
	isDue := hasEnglish || slices.Contains(m.record.Check, p.mark)
	if isDue && !slices.Contains(m.next.Check, p.mark) {
		m.next.Check = append(slices.Clip(m.next.Check), p.mark)
	}
}

// conflict notes items that stay although the record differs. The province's own decision is no conflict.
func (m *merger) conflict(p part, key string, ours, theirs []item) {
	if len(ours)+len(theirs) == 0 || p.path == "decision" {
		return
	}
	m.notes = append(m.notes, Note(m.next.Code, func(l text.Lang) string {
		return l.T(key, l.T("refresh.part."+p.path), quote(l, ours), quote(l, theirs))
	}))
}

func quote(l text.Lang, items []item) string {
	var all []string
	for _, it := range items {
		all = append(all, "“"+shorten(it.shown.In(string(l)))+"”")
	}
	return cmp.Or(strings.Join(all, ", "), "–")
}

func shorten(s string) string {
	const most = 300
	letters := []rune(strings.Join(strings.Fields(s), " "))
	if len(letters) > most {
		return string(letters[:most]) + "…"
	}
	return string(letters)
}

// Note is a warning about a procedure, in both languages.
func Note(code string, words func(text.Lang) string) catalogue.Finding {
	args := []string{words(text.VI), words(text.EN)}
	return catalogue.Finding{Code: catalogue.NotRefreshed, Procedure: code, Args: args}
}

// unreadLetter stands in a reading for what could not be read.
const unreadLetter = 'u'

// noteUnread names what could not be read of the record, unless the last reading had the same error.
func (m *merger) noteUnread() {
	told := m.reading[unreadLetter]
	m.reading[unreadLetter] = nil

	for _, f := range m.record.Found {
		if f.Code.Severity() != catalogue.Error {
			continue
		}
		id := newItem(directory.Text{}, strings.Join(f.Args, " "), "", string(f.Code)).fingerprint
		m.reading[unreadLetter] = append(m.reading[unreadLetter], link{id, id})
		if !slices.Contains(told, link{id, id}) {
			words := func(l text.Lang) string { return l.T("refresh.unread", f.Words(string(l))) }
			m.notes = append(m.notes, Note(m.next.Code, words))
		}
	}
}

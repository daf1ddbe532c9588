package directory

import (
	"encoding/json"
	"maps"
	"slices"
)

// AnnexEdit says which lines of a proposed annex its author has changed. Only those are published, so that what others
// publish meanwhile stays. A line is an item of a member that is a list or an object, or else a whole member.
//
// Every server must merge alike: a change of how lines are named or merged needs an upgrade level.
type AnnexEdit struct {
	Name  string     `cbor:"1,keyasint" json:"annex"`
	From  Date       `cbor:"2,keyasint,omitempty" json:"from,omitempty"`
	Lines []LineEdit `cbor:"3,keyasint" json:"lines"`
}

// LineEdit names a line that is added, changed or removed. The proposed annex says what it becomes.
type LineEdit struct {
	Member string `cbor:"1,keyasint" json:"member"`
	Key    string `cbor:"2,keyasint,omitempty" json:"key,omitempty"` // "" for the whole member
	Was    string `cbor:"3,keyasint,omitempty" json:"was,omitempty"` // its fingerprint; "" for a line that is added
}

// maxEdit bounds the bytes of an edit as JSON, so that it fits one command together with its annex.
const maxEdit = 44 << 10

// Of tells whether it is the edit of an annex.
func (e AnnexEdit) Of(a Annex) bool { return e.Name == a.Name && e.From == a.From }

// EditOf compares an annex with the body that it was made from. It is false if the annex can only be published whole:
// it is no JSON object, or too much of it has changed.
func EditOf(before []byte, a Annex) (AnnexEdit, bool) {
	e := AnnexEdit{Name: a.Name, From: a.From}
	old, next := membersOf(before), membersOf(a.Body)
	if old == nil || next == nil {
		return e, false
	}

	all := maps.Clone(old)
	maps.Copy(all, next)
	for _, member := range slices.Sorted(maps.Keys(all)) {
		e.Lines = append(e.Lines, editsOfMember(member, old[member], next[member])...)
	}
	return e, len(compactJSON(e)) <= maxEdit
}

func editsOfMember(member string, before, after json.RawMessage) (out []LineEdit) {
	if fingerprint(before) == fingerprint(after) {
		return nil
	}

	old, next := linesOf(before), linesOf(after)
	removed := slices.DeleteFunc(slices.Clone(old.keys), next.has)
	for _, key := range slices.Concat(removed, next.keys) {
		if was := fingerprint(old.values[key]); was != fingerprint(next.values[key]) {
			out = append(out, LineEdit{member, key, was})
		}
	}

	if merged, _ := mergeMember(before, after, out); len(out) == 0 || fingerprint(merged) != fingerprint(after) {
		return []LineEdit{{Member: member, Was: fingerprint(before)}} // a plain value, or a list in another order
	}
	return out
}

// MergeEdits returns the annexes to publish for proposed ones. An annex with an edit is the published one of its day
// with the edited lines. Published annexes of later days take those lines too, unless they have changed them.
// Conflict names an annex in which somebody else has changed an edited line, or that would become too large.
func MergeEdits(published, proposed []Annex, edits []AnnexEdit) (out []Annex, conflict string) {
	for _, a := range proposed {
		i := slices.IndexFunc(edits, func(e AnnexEdit) bool { return e.Of(a) })
		if i < 0 {
			out = append(out, a)
			continue
		}

		if current, ok := AnnexOn(published, a.Name, a.From); ok {
			body, clean := edits[i].merge(current.Body, a.Body)
			if !clean || len(body) > MaxAnnex {
				return proposed, a.Name
			}
			a.Body = body
		}
		out = append(out, a)

		for _, later := range published {
			nearest, _ := AnnexOn(proposed, later.Name, later.From)
			if !edits[i].Of(nearest) || later.From == a.From {
				continue
			}
			later.Body, _ = edits[i].merge(later.Body, a.Body)
			if len(later.Body) > MaxAnnex {
				return proposed, a.Name
			}
			out = append(out, later)
		}
	}
	return out, ""
}

// merge returns the current body with the edited lines. It is not clean if it has left out some, for a conflict.
func (e AnnexEdit) merge(current, proposed json.RawMessage) (_ json.RawMessage, clean bool) {
	members, next := membersOf(current), membersOf(proposed)
	if members == nil {
		return current, false
	}

	byMember := map[string][]LineEdit{}
	for _, l := range e.Lines {
		byMember[l.Member] = append(byMember[l.Member], l)
	}

	clean = true
	for member, edits := range byMember {
		value, ok := mergeMember(members[member], next[member], edits)
		clean = clean && ok
		members[member] = value
		if value == nil {
			delete(members, member)
		}
	}

	if merged := compactJSON(members); fingerprint(merged) != fingerprint(proposed) {
		return merged, clean
	}
	return proposed, clean // in its author's spelling
}

func mergeMember(current, proposed json.RawMessage, edits []LineEdit) (_ json.RawMessage, clean bool) {
	if len(edits) == 1 && edits[0].Key == "" {
		if now := fingerprint(current); now != edits[0].Was {
			return current, now == fingerprint(proposed)
		}
		return proposed, true
	}

	have, next := linesOf(current), linesOf(proposed)
	isDue := func(l LineEdit) bool { return fingerprint(have.values[l.Key]) != fingerprint(next.values[l.Key]) }
	if !slices.ContainsFunc(edits, isDue) {
		return current, true
	}

	clean = true
	for _, l := range edits {
		switch {
		case fingerprint(have.values[l.Key]) == l.Was:
			have.take(l.Key, next)
		case isDue(l), l.Key == l.Was: // a line without a name that is gone may have been changed
			clean = false
		}
	}
	return have.json(), clean
}

package builtin

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/course"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/search"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/server"
	"motcua/node/dossier/wizard"
)

// takenAnnex records which annexes of the State a province has taken. Without it, a line that the editor removes
// afterwards would look like one that the province lacks, and would come back. No node reads it.
const takenAnnex = "embedded"

// casesAnnex has the cases of procedures. None hold while it is not published.
const casesAnnex = "cases"

// taken is the body of that annex.
type taken struct {
	Digests map[string]string `json:"digests"` // of the State's bodies, by name
	// Open are the lines that were left as they were, as in [Update.KeptLines]. They are offered again.
	Open []string `json:"open,omitempty"`
	// Bases say what the annexes with such lines began as. A merged annex no longer shows it.
	Bases map[string]int `json:"bases,omitempty"`
}

func takenOf(have catalogue.Tables) (t taken) {
	a, _ := directory.AnnexOn(have.Annexes, takenAnnex, "9999-12-31")
	_ = json.Unmarshal(a.Body, &t) // nothing is taken then
	return t
}

func (t taken) has(a directory.Annex) bool { return t.Digests[a.Name] == digest(a.Body) }

func (t taken) isOpen(name string) bool {
	return slices.ContainsFunc(t.Open, func(line string) bool { return strings.HasPrefix(line, name+": ") })
}

func digest(body []byte) string { return fmt.Sprintf("%x", sha256.Sum256(body))[:16] }

// record is the annex that says that all of the carried ones are taken, but for some lines.
func record(carried []directory.Annex, open []string, bases map[string]int) directory.Annex {
	t := taken{Digests: map[string]string{}, Open: open, Bases: map[string]int{}}
	for _, a := range carried {
		if t.Digests[a.Name] = digest(a.Body); t.isOpen(a.Name) {
			t.Bases[a.Name] = bases[a.Name]
		}
	}
	body, _ := json.Marshal(t) // it holds only texts
	return directory.Annex{Name: takenAnnex, Body: body}
}

// inForce are the province's annexes of a name that hold on the day of the update, or later.
func (u *updater) inForce(name string) (out []directory.Annex) {
	current, _ := directory.AnnexOn(u.have.Annexes, name, u.from)
	for _, a := range u.have.Annexes {
		if a.Name == name && a.From >= current.From {
			out = append(out, a)
		}
	}
	return out
}

// annexes merges the State's annexes into the province's. The record comes last: a publication that is cut off is
// then taken up again.
func (u *updater) annexes(state server.Publication) {
	for _, a := range state.Annexes {
		if a.Name == catalogue.MarksAnnex {
			u.marks(a, state.Procedures)
			continue
		}
		published := u.inForce(a.Name)
		for _, old := range published {
			u.merge(a, old)
		}
		if _, ok := directory.AnnexOn(published, a.Name, u.from); !ok {
			u.add(a)
		}
	}
	for _, b := range u.tariffs {
		if body, _ := json.Marshal(b.Book); b.changed {
			u.Annexes = append(u.Annexes, directory.Annex{Name: tariff.Annex, From: b.from, Body: body})
		}
	}
	u.KeptLines = slices.Compact(slices.Sorted(slices.Values(u.KeptLines)))
	next := record(state.Annexes, u.KeptLines, u.bases)
	if old, _ := directory.AnnexOn(u.have.Annexes, takenAnnex, u.from); !sameJSON(old.Body, next.Body) {
		u.Annexes = append(u.Annexes, next)
	}
}

// add brings an annex that the province has not published. If the province has procedures, their guides and courses
// have been the built-in ones, and those must go on to hold where they are needed.
func (u *updater) add(a directory.Annex) {
	builtin := directory.Annex{Name: a.Name, Body: builtinBody(a.Name)}
	if !isAboutIDs(a.Name) || len(u.have.Procedures) == 0 || !u.merge(a, builtin) {
		u.Annexes = append(u.Annexes, a)
	}
}

// merge publishes the province's annex with the State's changes, and tells whether there were any. The result takes
// the place of the old annex. Only courses and cases begin on the day, for a dossier keeps those of its own day.
func (u *updater) merge(carried, old directory.Annex) bool {
	prefix, again := old.Name+": ", u.taken.has(carried)
	if again && !u.taken.isOpen(old.Name) {
		return false
	}
	closed := func(line string) bool { return again && !slices.Contains(u.taken.Open, prefix+line) }
	ours, theirs := readDocument(carried.Body), readDocument(old.Body)
	merged, left := mergeDocuments(u.baseOf(carried, theirs), ours, theirs, func(line string, o, t any) bool {
		return closed(line) || isAboutIDs(old.Name) && (u.isOfKept(o) || u.isOfKept(t))
	})
	if isAboutIDs(old.Name) {
		askAll(merged, theirs, ours)
	}
	next := directory.Annex{Name: old.Name, From: old.From, Body: merged.JSON()}
	if len(next.Body) > directory.MaxAnnex {
		merged, left = theirs, differingMembers(theirs.Lines(), merged.Lines())
	}
	for _, line := range slices.DeleteFunc(left, closed) {
		u.KeptLines = append(u.KeptLines, prefix+line)
	}
	if merged.Equal(theirs) || again && len(differingMembers(merged.Lines(), theirs.Lines())) == 0 {
		return false
	}
	if old.Name == course.Annex || old.Name == casesAnnex {
		next.From = max(old.From, u.from)
	}
	u.Annexes = append(u.Annexes, next)
	return true
}

// isAboutIDs tells whether the lines of an annex name papers, steps or questions of one version of a procedure.
func isAboutIDs(name string) bool {
	return name == wizard.Annex || name == course.Annex || name == casesAnnex
}

// isOfKept tells whether a line is that of a procedure that is kept, or a life event with a form that waits.
func (u *updater) isOfKept(line any) bool {
	key := lineKey(line)
	return slices.ContainsFunc(u.Kept, func(k Kept) bool { return k.Published.Code == key })
}

// baseOf finds the body that the province's annex began as.
func (u *updater) baseOf(carried directory.Annex, theirs annexDocument) annexDocument {
	all := u.candidates(carried.Name)
	i, known := u.taken.Bases[carried.Name]
	if !known || !u.taken.has(carried) || i < 0 || i >= len(all) {
		i = nearestDocument(theirs, all)
	}
	u.bases[carried.Name] = i
	return all[i]
}

// candidates are what an annex may have begun as: the built-in one, then that of each earlier program.
func (u *updater) candidates(name string) []annexDocument {
	all := []annexDocument{readDocument(builtinBody(name))}
	if slices.Contains(summary.AnnexNames(), name) {
		all[0] = readDocument(khanhhoa.Cards(nil, u.from).Body(u.have.Current(u.from)).Part(name).JSON())
	}
	for _, e := range u.earlier {
		if a, ok := directory.AnnexOn(e.Annexes, name, u.from); ok {
			all = append(all, readDocument(a.Body))
		}
	}
	return all
}

// builtinBody is what holds while an annex is not published, nil if nothing does.
func builtinBody(name string) []byte {
	switch name {
	case course.Annex:
		return course.Builtin()
	case wizard.Annex:
		return wizard.Builtin()
	case search.Annex:
		return search.Builtin()
	}
	return nil
}

// findOwnLines notes the guides and courses that the province has written or changed.
func (u *updater) findOwnLines(carried []directory.Annex) {
	for _, a := range carried {
		if !isAboutIDs(a.Name) {
			continue
		}
		ours := readDocument(a.Body).Lines()
		for _, old := range u.inForce(a.Name) {
			theirs := readDocument(old.Body)
			lines := theirs.Lines()
			notOurs := differingMembers(ours, lines)
			for _, name := range differingMembers(u.baseOf(a, theirs).Lines(), lines) {
				if slices.Contains(notOurs, name) {
					u.ownLines[lineKey(lines[name])] += textOf(lines[name])
				}
			}
		}
	}
}

// askAll gives merged guides or cases every question and option that their lines name: one side may have removed
// what a line of the other still asks. Such a question outlasts that line.
func askAll(annex annexDocument, sides ...annexDocument) {
	used, questions := textOf(annex), annex.List("questions")
	for _, side := range sides {
		for _, q := range side.List("questions") {
			id := regexp.QuoteMeta(lineKey(q))
			i := slices.IndexFunc(questions, func(x any) bool { return lineKey(x) == lineKey(q) })
			if i < 0 && regexp.MustCompile(`"questions":\[[^]]*"`+id+`"`).MatchString(used) {
				questions = append(questions, q)
			}
			if i >= 0 {
				addOptions(questions[i], q, func(option string) bool {
					return regexp.MustCompile(`"` + id + `":\[[^]]*"` + regexp.QuoteMeta(option) + `"`).MatchString(used)
				})
			}
		}
	}
	if len(questions) > 0 {
		annex["questions"] = questions
	}
}

// addOptions gives a question the options of another that it lacks and that are needed.
func addOptions(to, from any, needed func(id string) bool) {
	target, _ := to.(map[string]any)
	source, _ := from.(map[string]any)
	for _, o := range without(annexDocument(source).List("options"), annexDocument(target).List("options"), lineKey) {
		if target != nil && needed(lineKey(o)) {
			target["options"] = append(annexDocument(target).List("options"), o)
		}
	}
}

func textOf(line any) string {
	text, _ := json.Marshal(line) // it was read from JSON
	return string(text)
}

// mentions tells whether JSON has an id as a value, or as the name of a member.
func mentions(text, id string) bool { return strings.Contains(text, `"`+id+`"`) }

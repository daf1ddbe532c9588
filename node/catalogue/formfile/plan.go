package formfile

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
)

// Status says what becomes of a file of a folder.
type Status string

// The statuses. Only the first two change the catalogue.
const (
	Attach      Status = "attach"
	Replace     Status = "replace"
	Unchanged   Status = "unchanged"
	Guess       Status = "guess"
	Conflict    Status = "conflict" // another file is for the same document
	NoCode      Status = "no-code"
	UnknownCode Status = "unknown-code"
	NoDocument  Status = "no-document"
	TooLarge    Status = "too-large"
	OtherKind   Status = "other-kind"
	Unreadable  Status = "unreadable"
)

// Line is a file of a folder, for one of the codes in its path.
type Line struct {
	Path        string `json:"path"`
	Status      Status `json:"status"`
	Procedure   string `json:"procedure,omitempty"`
	Requirement string `json:"requirement,omitempty"`
	Document    string `json:"document,omitempty"` // the requirement's name
	Guessed     bool   `json:"guessed,omitempty"`
	// Choices are the procedure's documents as "ID: NAME", where none was found.
	Choices []string `json:"choices,omitempty"`
	File    File     `json:"content,omitzero"`
}

// Changes tells whether the file is to be stored and attached.
func (l Line) Changes() bool { return l.Status == Attach || l.Status == Replace }

// LeftOut tells whether the file needs the editor.
func (l Line) LeftOut() bool { return !l.Changes() && l.Status != Unchanged }

// Planner finds the required document of each file in a folder.
type Planner struct {
	Procedures    []directory.Procedure
	Attached      func(code string) map[string]File
	AcceptGuesses bool
}

// maxPlanned bounds the lines of a plan.
const maxPlanned = 10_000

var codeInName = regexp.MustCompile(`\d+\.\d{6,}(\.\d{3}\.\d\d\.\d\d)?(\.[A-Z]\d\d)?`)

// Plan has at least one line for every file of a folder. The folder's own name may have the code.
func (pl Planner) Plan(name string, folder fs.FS) ([]Line, error) {
	lines := []Line{}
	err := fs.WalkDir(folder, ".", func(at string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		if len(lines) >= maxPlanned {
			return fmt.Errorf("more than %d files", maxPlanned)
		}
		lines = append(lines, pl.linesOf(describeAt(folder, at), path.Join(name, at))...)
		return nil
	})
	markConflicts(lines)
	return lines, err
}

// describeAt sets a status only for a file that is refused.
func describeAt(folder fs.FS, at string) Line {
	l := Line{Path: at}
	b, err := readBounded(folder, at)
	if err == nil {
		l.File, err = Describe(at, b)
	}
	switch {
	case errors.Is(err, ErrTooLarge):
		l.Status = TooLarge
	case errors.Is(err, ErrKind):
		l.Status = OtherKind
	case err != nil:
		l.Status = Unreadable
	}
	return l
}

func readBounded(folder fs.FS, at string) ([]byte, error) {
	if info, err := fs.Stat(folder, at); err == nil && !info.Mode().IsRegular() {
		return nil, ErrKind
	}
	f, err := folder.Open(at)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	return io.ReadAll(io.LimitReader(f, MaxSize+1))
}

// linesOf takes the codes of the file's name, or else those of the nearest folder that has any.
func (pl Planner) linesOf(l Line, fullPath string) (lines []Line) {
	if l.Status != "" {
		return []Line{l}
	}
	var names []string
	for _, part := range slices.Backward(strings.Split(withoutExtension(fullPath), "/")) {
		names = append(names, normalize.Fold(codeInName.ReplaceAllString(part, " ")))
		for _, code := range slices.Compact(codeInName.FindAllString(part, -1)) {
			lines = append(lines, pl.place(l, code, names))
		}
		if lines != nil {
			return lines
		}
	}
	l.Status = NoCode
	return []Line{l}
}

// procedure ignores the suffix of a province, unless that leaves several.
func (pl Planner) procedure(code string) (directory.Procedure, bool) {
	if p, ok := only(pl.Procedures, func(p directory.Procedure) bool { return p.Code == code }); ok {
		return p, true
	}
	return only(pl.Procedures, func(p directory.Procedure) bool {
		return strings.HasPrefix(code, p.Code+".") || strings.HasPrefix(p.Code, code+".")
	})
}

// place finds the document. The names are folded: that of the file, then those of its folders.
func (pl Planner) place(l Line, code string, names []string) Line {
	p, ok := pl.procedure(code)
	if !ok {
		l.Procedure = code
		l.Status = UnknownCode
		return l
	}
	l.Procedure = p.Code
	attached := pl.Attached(p.Code)
	r, ok := namedDocument(p, names, l.File, attached)
	if !ok {
		r, l.Guessed = guessDocument(p, names[0])
	}
	l.Requirement = r.ID
	l.Document = r.Name.VI
	switch before, has := attached[r.ID]; {
	case r.ID == "":
		l.Status = NoDocument
		for _, r := range p.Requirements {
			l.Choices = append(l.Choices, r.ID+": "+r.Name.VI)
		}
	case l.Guessed && !pl.AcceptGuesses:
		l.Status = Guess
	case before.ID == l.File.ID:
		l.Status = Unchanged
	case has:
		l.Status = Replace
	default:
		l.Status = Attach
	}
	return l
}

// namedDocument is the one whose id or name is in the path, or else the one that has this file or its namesake.
func namedDocument(
	p directory.Procedure, names []string, f File, attached map[string]File,
) (directory.Requirement, bool) {
	r, ok := only(p.Requirements, func(r directory.Requirement) bool {
		return slices.Contains(names, normalize.Fold(r.ID)) || slices.Contains(names, normalize.Fold(r.Name.VI))
	})
	if ok {
		return r, true
	}
	return only(p.Requirements, func(r directory.Requirement) bool {
		return attached[r.ID].ID == f.ID || attached[r.ID].Name == f.Name
	})
}

var formWords = regexp.MustCompile(`^(don|to khai|ban khai|(giay|van ban) de nghi) |\b(theo mau|mau so)\b`)

// guessDocument is the only one whose words have the file's name or are in it, or else the only one that is a form.
func guessDocument(p directory.Procedure, name string) (directory.Requirement, bool) {
	words := func(r directory.Requirement) string { return normalize.Fold(r.Name.VI+" "+r.Note.VI) + " " }
	r, ok := only(p.Requirements, func(r directory.Requirement) bool {
		return strings.Contains(" "+words(r), " "+name+" ") || strings.Contains(name, normalize.Fold(r.Name.VI))
	})
	if ok {
		return r, true
	}
	return only(p.Requirements, func(r directory.Requirement) bool { return formWords.MatchString(words(r)) })
}

// only returns the item that fits, if exactly one does.
func only[T any](items []T, fits func(T) bool) (none T, _ bool) {
	i := slices.IndexFunc(items, fits)
	if i < 0 || slices.ContainsFunc(items[i+1:], fits) {
		return none, false
	}
	return items[i], true
}

// markConflicts leaves out different files for one document. A guess never displaces a file that names it.
func markConflicts(lines []Line) {
	rivals := map[[2]string][]Line{}
	document := func(l Line) [2]string { return [2]string{l.Procedure, l.Requirement} }
	for _, l := range lines {
		if l.Requirement != "" {
			rivals[document(l)] = append(rivals[document(l)], l)
		}
	}
	for i, l := range lines {
		displaces := func(r Line) bool { return r.File.ID != l.File.ID && (l.Guessed || !r.Guessed) }
		if slices.ContainsFunc(rivals[document(l)], displaces) {
			lines[i].Status = Conflict
		}
	}
}

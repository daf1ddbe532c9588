package console

import (
	"context"
	"fmt"
	"io/fs"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/node/catalogue/formfile"
)

// FormFolder is a folder of prescribed forms, to be attached from a day on.
type FormFolder struct {
	Name          string
	Files         fs.FS
	From          directory.Date
	AcceptGuesses bool
}

// Plan accounts for every file, and returns the annexes that change.
func (f FormFolder) Plan(t catalogue.Tables) ([]formfile.Line, []directory.Annex, error) {
	planner := formfile.Planner{
		Procedures: t.Current(f.From), AcceptGuesses: f.AcceptGuesses,
		Attached: func(code string) map[string]formfile.File { return AttachedIn(t.Annexes, code, f.From) },
	}
	lines, err := planner.Plan(f.Name, f.Files)
	if err != nil {
		return nil, nil, err
	}
	var d Draft
	for _, l := range lines {
		if l.Changes() {
			d.Attach(l.Procedure, l.Requirement, l.File)
		}
	}
	annexes, err := d.editedAnnexes(t, f.From)
	return lines, annexes, err
}

// filesAtOnce are so many of the largest files as [StoreFiles] takes.
const filesAtOnce = 8

// Store stores the files that a plan attaches, and reports how many lines are done. It can be repeated.
func (f FormFolder) Store(ctx context.Context, t admin.Tool, plan []formfile.Line, progress func(int)) error {
	plan = slices.DeleteFunc(slices.Clone(plan), func(l formfile.Line) bool { return !l.Changes() })
	done := 0
	for some := range slices.Chunk(plan, filesAtOnce) {
		var files [][]byte
		for _, l := range some {
			b, err := fs.ReadFile(f.Files, l.Path)
			if err != nil {
				return err
			}
			if digest.Of(b) != l.File.ID {
				return fmt.Errorf("%s has changed since the plan was made; run the command again", l.Path)
			}
			files = append(files, b)
		}
		if err := StoreFiles(ctx, t, files...); err != nil {
			return err
		}
		done += len(some)
		progress(done)
	}
	return nil
}

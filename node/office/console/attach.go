package console

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/formfile"
)

// StoreFile checks an editor's file with [formfile.Describe], and stores it in the directory and on this node. Other
// offices get it once a published form or annex names it.
func (c *Console) StoreFile(ctx context.Context, a directory.Account, name string, b []byte) (formfile.File, error) {
	f, err := formfile.Describe(name, b)
	if err != nil {
		return f, err
	}
	if err := c.Blobs.Screen(ctx, f.ID, bytes.NewReader(b)); err != nil {
		return f, err
	}
	if err := StoreFiles(ctx, c.As(a), b); err != nil {
		return f, err
	}
	return f, formfile.Of(c.Store).Put(b)
}

// StoreFiles stores checked files in the directory, 32 MiB at most. It needs upgrade level 8.
func StoreFiles(ctx context.Context, t admin.Tool, files ...[]byte) error {
	return t.Post(ctx, "/files", files, nil)
}

// ReadFile returns a stored file to any steward, also before it is published.
func (c *Console) ReadFile(ctx context.Context, a directory.Account, id digest.Digest) ([]byte, error) {
	folder := formfile.Of(c.Store).ScreenedBy(c.Blobs)
	b, err := folder.Read(id)
	if !errors.Is(err, formfile.ErrNotHere) {
		return b, err
	}
	if err := c.As(a).Post(ctx, "/files/read", id, &b); err != nil {
		return nil, err
	}
	if err := folder.Put(b); err != nil {
		return nil, err
	}
	return folder.Read(id)
}

// FileItem is the name under which [Draft.Remove] takes an attachment out.
func FileItem(a formfile.Attachment) string { return "file-" + a.Procedure + "-" + a.Requirement }

// Attach gives a required document a stored file from the draft's day on. The zero file removes the one that it has.
func (d *Draft) Attach(procedure, requirement string, f formfile.File) {
	a := formfile.Attachment{Procedure: procedure, Requirement: requirement, File: f}
	d.Edits.remove(FileItem(a))
	d.Edits.Files = append(d.Edits.Files, a)
}

func fileKinds() (kinds []AnnexKind) {
	for _, digit := range "0123456789" {
		name := formfile.AnnexPrefix + string(digit)
		lint := func(body []byte, t catalogue.Tables) []catalogue.Finding { return formfile.Lint(name, body, t) }
		kinds = append(kinds, undated(name, formfile.Builtin, lint))
	}
	return kinds
}

func (e Edits) withFiles(annex string, body []byte, from, today directory.Date) ([]byte, error) {
	var table formfile.Table
	if err := json.Unmarshal(body, &table); err != nil {
		return nil, err
	}
	for _, a := range e.Files {
		if formfile.AnnexOf(a.Procedure) == annex {
			table = table.With(a, from, today)
		}
	}
	return json.Marshal(table)
}

// AttachedIn returns the files that annexes give a procedure on a day, by the id of the required document.
func AttachedIn(annexes []directory.Annex, code string, on directory.Date) map[string]formfile.File {
	return formfile.Attached(annexList(annexes).Annex, code, on)
}

// KeptFileFindings warn of each file that stays attached while a version of its procedure renames or drops the
// document. The annexes are those that are published with the versions.
func KeptFileFindings(c catalogue.Catalogue, annexes []directory.Annex, t catalogue.Tables) (out []catalogue.Finding) {
	newest := t.Newest()
	annexes = slices.Concat(t.Annexes, annexes)
	for _, e := range c.Entries {
		before := AttachedIn(t.Annexes, e.Code, t.On)
		after := AttachedIn(annexes, e.Code, max(t.On, e.Valid.From))
		for _, id := range sorting.Keys(after) {
			renamed := formfile.DocumentName(newest[e.Code], id).VI != formfile.DocumentName(e.Procedure, id).VI
			if renamed && before[id] == after[id] {
				out = append(out, catalogue.Finding{
					Code: catalogue.FileKept, Procedure: e.Code, Place: e.Place, Args: []string{after[id].Name},
				})
			}
		}
	}
	return out
}

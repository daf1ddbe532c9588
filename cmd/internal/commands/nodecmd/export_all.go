package nodecmd

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path"
	"path/filepath"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/export"
	"motcua/cmd/internal/portable"
)

// wholeExport is what node export --all has written.
type wholeExport struct {
	export.Report
	File     string `json:"file"`
	Password string `json:"password"`
}

// exportAll writes one encrypted archive into a folder. Tables and books grow in pieces, so they wait in a scratch
// folder of this machine.
func exportAll(ctx context.Context, tool *adminsocket.Client, job *export.Job, dir string) (out wholeExport, _ error) {
	if entries, _ := os.ReadDir(dir); len(entries) > 0 {
		return out, fmt.Errorf("node export: %s is not empty; give another folder", dir)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return out, err
	}
	scratch, err := os.MkdirTemp("", "motcua-export-")
	if err != nil {
		return out, err
	}
	defer os.RemoveAll(scratch)

	if job.Target, err = export.ParseTarget("parquet:" + filepath.Join(scratch, "tables")); err != nil {
		return out, err
	}
	job.Done = func(done export.Report) { out.Report = done }
	errTables := job.Run(ctx)
	if errTables != nil && len(out.Waiting) == 0 { // a damaged dossier does not keep the others back
		return out, errTables
	}

	file, password := filepath.Join(dir, "export"+portable.Extension), rand.Text()
	err = portable.Write(file, password, func(to *tar.Writer) error { return packAll(ctx, tool, job, scratch, to) })
	if err != nil {
		return out, fmt.Errorf("node export: nothing is written to %s: %w; see the node's log, and repeat", dir, err)
	}

	out.Target, out.File, out.Password = dir, file, password
	if _, err := os.Stat(filepath.Join(scratch, missingFile)); err == nil {
		return out, fmt.Errorf("node export: all is written but for damaged data, which its %s lists", missingFile)
	}
	return out, errTables
}

const missingFile = "MISSING.txt"

// packAll adds the dossiers as they come, and then the scratch folder.
func packAll(ctx context.Context, tool *adminsocket.Client, job *export.Job, scratch string, to *tar.Writer) error {
	terms, err := json.Marshal(job.Terms)
	if err != nil {
		return err
	}
	stream, _, err := tool.Stream(ctx, http.MethodPost, "/export/all", "application/json", bytes.NewReader(terms))
	if err != nil {
		return err
	}
	defer stream.Close()
	root, err := os.OpenRoot(scratch)
	if err != nil {
		return err
	}
	defer root.Close()

	err = portable.Each(stream, func(h *tar.Header, r io.Reader) error {
		h.Name = path.Clean(h.Name)
		if path.Ext(h.Name) == ".csv" || path.Dir(h.Name) == "." {
			return portable.Append(root, h.Name, r)
		}
		return portable.Add(to, h, r)
	})
	if err != nil {
		return err
	}
	if _, err := root.Stat("README.txt"); err != nil { // it comes last
		return err
	}
	return to.AddFS(root.FS())
}

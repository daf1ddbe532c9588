package nodecmd

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/export"
	"motcua/replication/storage/disk"
)

// exportAll runs the job that writes the tables below a folder, and then stores the dossiers and the books there.
func exportAll(ctx context.Context, tool *adminsocket.Client, job *export.Job, dir string) (r export.Report, _ error) {
	if entries, _ := os.ReadDir(dir); len(entries) > 0 {
		return r, fmt.Errorf("node export: %s is not empty; give another folder", dir)
	}

	job.Done = func(done export.Report) { r = done }
	errTables := job.Run(ctx)
	if errTables != nil && len(r.Waiting) == 0 { // a damaged dossier does not keep the others back
		return r, errTables
	}

	if err := storeFiles(ctx, tool, job, dir); err != nil {
		return r, fmt.Errorf("node export: %s is incomplete: %w; see the node's log, and repeat with an empty folder",
			dir, disk.Full(err))
	}
	missing := filepath.Join(dir, "MISSING.txt")
	if _, err := os.Stat(missing); err == nil {
		return r, fmt.Errorf("node export: all is written but for damaged data, which %s lists", missing)
	}
	return r, errTables
}

func storeFiles(ctx context.Context, tool *adminsocket.Client, job *export.Job, dir string) error {
	terms, err := json.Marshal(job.Terms)
	if err != nil {
		return err
	}
	stream, _, err := tool.Stream(ctx, http.MethodPost, "/export/all", "application/json", bytes.NewReader(terms))
	if err != nil {
		return err
	}
	defer stream.Close()
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()

	for files := tar.NewReader(stream); ; {
		h, err := files.Next()
		if err == io.EOF {
			_, err = root.Stat("README.txt") // it comes last
			return err
		}
		if err == nil {
			err = appendExported(root, h.Name, files)
		}
		if err != nil {
			return err
		}
	}
}

func appendExported(root *os.Root, name string, r io.Reader) error {
	if err := root.MkdirAll(filepath.Dir(name), 0o700); err != nil {
		return err
	}
	f, err := root.OpenFile(name, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, r)
	return errors.Join(err, f.Close())
}

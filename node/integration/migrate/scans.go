package migrate

import (
	"errors"
	"io"
	"io/fs"
	"path"

	"golang.org/x/text/unicode/norm"

	"motcua/node/store/blob"
)

// MaxScan bounds the bytes of a scan.
const MaxScan = 50 << 20

// Open opens the scan of a paper in a folder. A Mac writes the accents of names apart.
func (p Paper) Open(folder fs.FS) (fs.File, error) {
	if f, err := folder.Open(path.Clean(p.File)); err == nil {
		return f, nil
	}
	return folder.Open(norm.NFD.String(path.Clean(p.File)))
}

// CheckScans reports the scans of a dossier that are not in a folder, or that a node would not take.
func (r *Report) CheckScans(d *Dossier, folder fs.FS) {
	for _, p := range d.Papers {
		if p.File == "" {
			continue
		}
		f, err := p.Open(folder)
		if err != nil {
			spot{r, p.Place}.fail("file", "movein.no_file", p.File)
			continue
		}
		b, err := io.ReadAll(io.LimitReader(f, MaxScan+1))
		if err != nil || len(b) > MaxScan {
			spot{r, p.Place}.fail("file", "movein.bad_file", p.File)
		} else if err := blob.Judge(b); err != nil {
			spot{r, p.Place}.fail("file", scanFault(err), p.File)
		}
		f.Close()
	}
}

func scanFault(err error) (key string) {
	switch {
	case errors.Is(err, blob.ErrLocked):
		return "movein.locked_file"
	case errors.Is(err, blob.ErrCutShort), errors.Is(err, blob.ErrCorrupt):
		return "movein.damaged_file"
	case errors.Is(err, blob.ErrPixels):
		return "movein.large_picture"
	}
	return "movein.bad_file"
}

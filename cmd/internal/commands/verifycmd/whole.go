package verifycmd

import (
	"archive/zip"
	"errors"
	"io"
	"path"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/node/dossier"
	"motcua/node/dossier/evidence"
)

// maxPacked bounds the files of a whole dossier.
const maxPacked = 5000

// unpack returns the evidence in a whole dossier, and notes the other files in it, to be compared.
func (v *verification) unpack(file string) (b []byte, err error) {
	z, err := zip.OpenReader(file)
	if err != nil {
		return nil, cli.Errorf("open %s: %w: download it again", file, err)
	}
	defer z.Close()
	if len(z.File) > maxPacked {
		return nil, cli.Errorf("open %s: %d files in it, at most %d", file, len(z.File), maxPacked)
	}
	for _, f := range z.File {
		if !strings.HasSuffix(f.Name, "/") {
			err = errors.Join(err, v.unpackOne(f, &b))
		}
	}
	return b, err
}

func (v *verification) unpackOne(f *zip.File, b *[]byte) error {
	r, err := f.Open()
	if err != nil {
		return cli.Errorf("open %q: %w", f.Name, err)
	}
	defer r.Close()
	if path.Ext(f.Name) == evidence.Extension && *b == nil {
		*b, err = io.ReadAll(io.LimitReader(r, evidence.MaxSize+1))
	} else {
		c := compared{Path: f.Name, packed: true}
		c.Digest, err = sumOf(io.LimitReader(r, dossier.MaxFile+1))
		v.Compared = append(v.Compared, c)
	}
	if err != nil {
		return cli.Errorf("read %q: %w", f.Name, err)
	}
	return nil
}

// miss notes what the evidence names and the whole dossier does not have.
func (v *verification) miss() {
	for _, f := range v.Files {
		if !slices.ContainsFunc(v.Compared, func(c compared) bool { return c.Digest == f.Digest }) {
			v.Missing = append(v.Missing, f)
		}
	}
}

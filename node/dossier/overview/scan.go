package overview

import (
	"motcua/crypto/digest"
	"motcua/node/dossier"
)

// Scan is what was recorded with a digitised paper: a [dossier.Scan] without the key of its file.
type Scan struct {
	dossier.Particulars
	ID               digest.Digest // of the event
	Code, By, Origin string
	Source           dossier.Source
	Pages            int
	Flawed           []int
}

// Scans are the scans of a root chain that were not struck out.
func Scans(s dossier.State) (out []File) {
	for _, v := range s.ValidScans() {
		f := Files([]dossier.Attachment{v.File})[0]
		f.Added, f.Scan = Millis(v.At), &Scan{
			Particulars: v.Paper, ID: v.ID, Code: v.Code, By: v.By, Origin: v.Origin, Source: v.Source,
			Pages: v.Pages, Flawed: v.Flawed,
		}
		out = append(out, f)
	}
	return out
}

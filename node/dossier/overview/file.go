package overview

import (
	"motcua/crypto/digest"
	"motcua/node/dossier"
)

// File is a paper or result.
type File struct {
	Blob        digest.Digest `cbor:"1,keyasint"`
	Name        string        `cbor:"2,keyasint"`
	MediaType   string        `cbor:"3,keyasint"`
	Size        int64         `cbor:"4,keyasint"` // plain bytes
	Requirement string        `cbor:"5,keyasint,omitempty"`
	Added       Millis        `cbor:"6,keyasint,omitempty"` // when it came, if later than the submission

	Amended dossier.Amendment `cbor:"55,keyasint,omitzero"` // of a result

	Step string `cbor:"-"` // that has given a result, where the route has several decisions; "" if it is not known

	Here bool `cbor:"-"` // its bytes are on this node
	Lost bool `cbor:"-"` // they ought to be here, and are not whole
	// Scan is nil for a file that the office did not digitise, and on a sheet that another office has sent.
	Scan *Scan `cbor:"-"`
	// Ref is the reference of a result. It is empty on a sheet that another office has sent.
	Ref string `cbor:"-"`
	// Unsigned is as in dossier.Issue. Such a result is shown at the desk alone.
	Unsigned bool `cbor:"-"`
}

// OnPaper tells that the file of a result cannot take the place of its original.
func (f File) OnPaper() bool { return dossier.Attachment{Requirement: f.Requirement}.OnPaper() }

// OfSheet tells that the original of a result is a sheet of paper.
func (f File) OfSheet() bool { return dossier.Attachment{Requirement: f.Requirement}.OfSheet() }

// AwaitsSignature is that of the file's result.
func (f File) AwaitsSignature() bool {
	return dossier.Issue{Unsigned: f.Unsigned, Amended: f.Amended}.AwaitsSignature()
}

// Files are attachments without their keys.
func Files(as []dossier.Attachment) (out []File) {
	for _, a := range as {
		out = append(out, File{
			Blob: a.Blob, Name: a.Name, MediaType: a.MediaType, Size: a.Size, Requirement: a.Requirement,
		})
	}
	return out
}

// Results are the files of results, with what has become of them.
func Results(all []dossier.Issue) (out []File) {
	for _, is := range all {
		for _, f := range Files(is.Files) {
			f.Amended = is.Amended
			f.Ref = is.Ref
			f.Unsigned = is.Unsigned
			out = append(out, f)
		}
	}
	return out
}

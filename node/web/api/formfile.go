package api

import (
	"bytes"
	"errors"
	"io"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/catalogue/formfile"
	"motcua/node/store/peer"
)

type formFile struct {
	Requirement string        `json:"requirement" doc:"The id of the required document."`
	Name        string        `json:"name"`
	MediaType   string        `json:"media_type"`
	Size        int64         `json:"size" doc:"In bytes."`
	Digest      digest.Digest `json:"sha256"`
	Here        bool          `json:"here" doc:"False until the file has reached this node."`
}

func (s *service) formFiles(p directory.Procedure) (out []formFile) {
	files := formfile.Attached(s.office.Catalogue.Annex, p.Code, s.office.Today())
	for _, r := range p.Requirements {
		if f, ok := files[r.ID]; ok {
			out = append(out, formFile{r.ID, f.Name, f.MediaType(), f.Size, f.ID, formfile.Of(s.office.Store).Has(f.ID)})
		}
	}
	return out
}

type formFilePath struct {
	Code        string `path:"code" max:"64"`
	Requirement string `path:"requirement" max:"40"`
}

func (s *service) downloadFormFile(c *call, in formFilePath) (none, error) {
	f, ok := formfile.Attached(s.office.Catalogue.Annex, input.Code(in.Code), s.office.Today())[in.Requirement]
	if !ok {
		return none{}, notFound("no form is attached to such a document")
	}
	b, err := formfile.Of(s.office.Store).ScreenedBy(s.office.Blobs).Read(f.ID)
	if errors.Is(err, formfile.ErrNotHere) {
		return none{}, notFound("%v; ask again later", formfile.ErrNotHere)
	}
	if err == nil {
		info := peer.File{Name: f.Name, MediaType: f.MediaType(), Size: int64(len(b))}
		sendFile(c, info, io.NopCloser(bytes.NewReader(b)))
	}
	return none{}, err
}

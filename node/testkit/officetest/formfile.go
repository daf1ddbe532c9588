package officetest

import (
	"encoding/json"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/catalogue/formfile"
)

// PublishFile brings a file of the catalogue to every office, and returns the digest by which forms name it.
func (p *Province) PublishFile(file []byte) digest.Digest {
	for _, n := range p.Offices {
		Must(p.T, formfile.Of(n.Store).Put(file))
	}
	return digest.Of(file)
}

// Attaching returns the annex that gives a required document a file with the name mau.doc.
func Attaching(procedure, requirement string, file []byte) directory.Annex {
	f := formfile.File{ID: digest.Of(file), Name: "mau.doc", Size: int64(len(file))}
	table := formfile.Table{Files: []formfile.Attachment{{Procedure: procedure, Requirement: requirement, File: f}}}
	body, _ := json.Marshal(table) // it holds only texts and numbers
	return directory.Annex{Name: formfile.AnnexOf(procedure), Body: body}
}

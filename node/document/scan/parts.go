package scan

import (
	"image"
	"iter"

	"motcua/directory/filetype"
	"motcua/node/base/sorting"
	"motcua/node/document/pdf"
)

// Pixels decodes a page as it is stored, which may not be upright.
func (d *Document) Pixels(page int) (image.Image, error) {
	_, m, err := d.decode(page, maxSide)
	return m, err
}

// maxParts bounds the pictures and forms of a page that [Document.Parts] looks at.
const maxParts = 8

// Parts decodes the pictures among the resources of a PDF's page, as far as it can. The page need not show them.
func (d *Document) Parts(page int) iter.Seq[image.Image] {
	return func(yield func(image.Image) bool) {
		if d.pdf == nil {
			return
		}
		objects := d.objectsOf(d.pdfPages[page].Dict)
		for i := 0; i < min(len(objects), maxParts); i++ {
			s, _ := d.pdf.Resolve(objects[i]).(pdf.Stream)
			objects = append(objects, d.objectsOf(s.Dict)...)
			if m, err := d.part(s); err == nil && !yield(m) {
				return
			}
		}
	}
}

// objectsOf lists the pictures and forms of a page or form.
func (d *Document) objectsOf(owner pdf.Dict) (out []pdf.Object) {
	all := d.pdf.Dict(d.pdf.Dict(owner["Resources"])["XObject"])
	for _, name := range sorting.Keys(all) {
		out = append(out, all[name])
	}
	return out
}

func (d *Document) part(s pdf.Stream) (image.Image, error) {
	p, err := pdfImage(d.pdf, s)
	if err != nil && filetype.IsJPEG(s.Raw) { // whatever its colours and its mask
		p, err = readJPEG(s.Raw)
	}
	if err != nil {
		return nil, err
	}
	return p.pixels(d.budget)
}

package pdfa

import (
	"strings"

	"motcua/node/document/pdf"
)

// ownHeader begins the files of a [pdf.Binder].
const ownHeader = "%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"

// What prints and scanned pictures are made of. PDF/A allows all of it.
const (
	catalogKeys = "Type Pages"
	pageKeys    = "Type Parent MediaBox CropBox Rotate Resources Contents"
	formKeys    = "Type Subtype BBox Resources Filter Length"
	imageKeys   = "Type Subtype Name Width Height BitsPerComponent ColorSpace Decode DecodeParms SMask Filter Length"
	filters     = "FlateDecode DCTDecode CCITTFaxDecode"
	colours     = "DeviceGray DeviceRGB"
	operators   = "q Q cm Do g m l re f W n BT ET Tf Tc Td Tj"
	ownFont     = "+MotcuaSerif"
)

// The sides of a page, in points (ISO 19005-2, 6.1.13).
const leastSide, mostSide = 3, 14400

// isPlain tells whether a file has only what the node itself writes. A signed file has more.
func isPlain(f *pdf.File) bool {
	pages, err := f.Pages()
	if err != nil || !hasOnly(f.Catalog(), catalogKeys) {
		return false
	}

	c := checker{f, map[pdf.Ref]bool{}}
	for _, p := range pages {
		if !c.page(p.Dict) {
			return false
		}
	}
	return f.Err() == nil
}

type checker struct {
	*pdf.File
	judged map[pdf.Ref]bool // resources, which pages share
}

func (c checker) page(d pdf.Dict) bool {
	box := c.Rect(d["MediaBox"])
	fits := min(box.W, box.H) >= leastSide && max(box.W, box.H) <= mostSide
	return fits && hasOnly(d, pageKeys) && c.content(d["Contents"]) && c.pageResources(d["Resources"])
}

func (c checker) content(streams pdf.Object) bool {
	known := true
	err := c.EachOperator(streams, func(op pdf.Keyword, _ pdf.Array) bool {
		known = isAmong(op, operators)
		return known
	})
	return known && err == nil
}

func (c checker) pageResources(o pdf.Object) bool {
	if ref, shared := o.(pdf.Ref); shared {
		if c.judged[ref] {
			return true
		}
		c.judged[ref] = true
	}

	resources := c.Dict(o)
	for _, x := range c.Dict(resources["XObject"]) {
		if !c.picture(c.Dict(x)) && !c.caption(x) {
			return false
		}
	}
	return c.fonts(resources)
}

func (c checker) fonts(resources pdf.Dict) bool {
	for _, font := range c.Dict(resources["Font"]) {
		if !strings.Contains(string(c.Name(c.Dict(font)["BaseFont"])), ownFont) {
			return false
		}
	}
	return hasOnly(resources, "Font XObject ProcSet")
}

// caption is a form with nothing but text.
func (c checker) caption(form pdf.Object) bool {
	d := c.Dict(form)
	resources := c.Dict(d["Resources"])
	return hasOnly(d, formKeys) && len(c.Dict(resources["XObject"])) == 0 && c.fonts(resources) && c.content(form)
}

func (c checker) picture(d pdf.Dict) bool {
	return c.samples(d) && (d["SMask"] == nil || c.samples(c.Dict(d["SMask"])))
}

func (c checker) samples(d pdf.Dict) bool {
	return hasOnly(d, imageKeys) && isAmong(c.Name(d["Filter"]), filters) && isAmong(c.Name(d["ColorSpace"]), colours)
}

func hasOnly(d pdf.Dict, keys string) bool {
	for key, value := range d {
		if value != nil && !isAmong(key, keys) {
			return false
		}
	}
	return true
}

func isAmong[T ~string](word T, words string) bool {
	for w := range strings.FieldsSeq(words) {
		if w == string(word) {
			return true
		}
	}
	return false
}

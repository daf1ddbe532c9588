// Package pdfa makes the node's own PDFs conform to PDF/A-2b (ISO 19005-2), the format of archives. It is pure.
//
// It converts nothing. Prints and scans lack only an identifier, metadata and an output intent, which it appends.
// A file with anything else in it stays as it is, for a wrong claim is worse than none.
package pdfa

import (
	"bytes"
	"crypto/sha256"
	"encoding/xml"
	"fmt"
	"time"

	"motcua/node/document/pdf"
)

// Complete appends the revision that makes a file PDF/A-2b. It must come before the first signature.
// A file that is not known to conform afterwards is returned unchanged. The same file gives the same bytes.
func Complete(file []byte) []byte {
	if !bytes.HasPrefix(file, []byte(ownHeader)) {
		return file
	}

	f, err := pdf.Open(file)
	if err != nil || !isPlain(f) {
		return file
	}

	u, err := f.Update()
	if err != nil {
		return file
	}

	catalog := u.Edit(f.Trailer["Root"].(pdf.Ref))
	catalog["Metadata"] = u.Add(metadata(f))
	catalog["OutputIntents"] = pdf.Array{pdf.Dict{
		"Type":                      pdf.Name("OutputIntent"),
		"S":                         pdf.Name("GTS_PDFA1"),
		"OutputConditionIdentifier": pdf.String(profileName),
		"DestOutputProfile":         u.Add(pdf.Deflate(pdf.Dict{"N": 3}, profile())),
	}}

	sum := sha256.Sum256(file)
	id := pdf.String(sum[:16])
	f.Trailer["ID"] = pdf.Array{id, id}
	return u.Bytes()
}

const packet = "<?xpacket begin=\"\ufeff\"" + ` id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/" xmlns:pdf="http://ns.adobe.com/pdf/1.3/"
 xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:xmp="http://ns.adobe.com/xap/1.0/">
<pdfaid:part>2</pdfaid:part><pdfaid:conformance>B</pdfaid:conformance>
%s</rdf:Description></rdf:RDF></x:xmpmeta>
<?xpacket end="r"?>`

// properties say in XMP what the entries of the information dictionary say.
var properties = []struct {
	entry  pdf.Name
	format string
}{
	{"Title", `<dc:title><rdf:Alt><rdf:li xml:lang="x-default">%s</rdf:li></rdf:Alt></dc:title>`},
	{"Author", `<dc:creator><rdf:Seq><rdf:li>%s</rdf:li></rdf:Seq></dc:creator>`},
	{"Subject", `<dc:description><rdf:Alt><rdf:li xml:lang="x-default">%s</rdf:li></rdf:Alt></dc:description>`},
	{"Producer", `<pdf:Producer>%s</pdf:Producer>`},
}

func metadata(f *pdf.File) pdf.Stream {
	info := f.Dict(f.Trailer["Info"])

	var lines []byte
	for _, p := range properties {
		if value := f.Str(info[p.entry]).Text(); value != "" {
			lines = fmt.Appendf(lines, p.format+"\n", escaped(value))
		}
	}

	date := bytes.ReplaceAll([]byte(f.Str(info["CreationDate"])), []byte("'"), nil)
	if created, err := time.Parse("D:20060102150405-0700", string(date)); err == nil {
		lines = fmt.Appendf(lines, "<xmp:CreateDate>%s</xmp:CreateDate>\n", created.Format(time.RFC3339))
	}

	return pdf.Stream{
		Dict: pdf.Dict{"Type": pdf.Name("Metadata"), "Subtype": pdf.Name("XML")},
		Raw:  fmt.Appendf(nil, packet, lines),
	}
}

func escaped(text string) []byte {
	var b bytes.Buffer
	_ = xml.EscapeText(&b, []byte(text)) // a buffer takes every write
	return b.Bytes()
}

package scan

import (
	"encoding/xml"
	"io"
	"strings"

	"motcua/node/document/zipfile"
)

// The bounds of Paragraphs, in bytes.
const (
	maxMarkup = 4 << 20
	maxWords  = 100 << 10
)

// Paragraphs returns the bare text of the body of a DOCX or ODT file. Where it is cut off, the last one is "…".
func Paragraphs(b []byte) ([]string, error) {
	archive, err := zipfile.Open(b)
	if err != nil {
		return nil, ErrUnreadable
	}
	for _, name := range []string{"word/document.xml", "content.xml"} {
		if f, err := archive.Open(name); err == nil {
			defer f.Close()
			return paragraphsOf(xml.NewDecoder(io.LimitReader(f, maxMarkup))), nil
		}
	}
	return nil, ErrUnreadable
}

func paragraphsOf(d *xml.Decoder) (out []string) {
	var text []byte
	for size := 0; size < maxWords; {
		token, err := d.Token()
		switch t := token.(type) {
		case xml.CharData:
			text, size = append(text, t...), size+len(t)
		case xml.StartElement:
			switch t.Name.Local {
			case "del", "moveFrom", "tracked-changes", "instrText", "posOffset", "align", "Fallback": // not shown
				err = d.Skip()
			case "tab", "br", "s", "line-break":
				text = append(text, ' ')
			}
		case xml.EndElement:
			if t.Name.Local == "p" || t.Name.Local == "h" {
				if s := strings.TrimSpace(string(text)); s != "" {
					out = append(out, s)
				}
				text = text[:0]
			}
		}
		if err == io.EOF {
			return out
		}
		if err != nil {
			break
		}
	}
	return append(out, "…")
}

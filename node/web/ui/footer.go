package ui

import (
	"bytes"
	"time"

	"motcua/node/base/atom"
)

// footer is all that the portal's footer shows. It is the same on every page for up to a minute.
type footer struct {
	Brand  Brand
	Office Office
	Fresh  Fresh
	Now    time.Time
}

type renderedFooter struct {
	of   footer
	html []byte
}

// Footer writes the portal's footer, as Slot does. It renders only one that differs from the last.
func (v *view) Footer() (string, error) {
	return "", v.set.writeFooter(v.out, footer{v.Brand, v.Office, v.Fresh, v.Now.Truncate(time.Minute)})
}

func (p *parsed) writeFooter(out *bytes.Buffer, f footer) error {
	if last := atom.Load(&p.lastFooter); last != nil && last.of == f {
		out.Write(last.html)
		return nil
	}

	start := out.Len()
	if err := p.ExecuteTemplate(out, "footer", f); err != nil {
		return err
	}
	atom.Store(&p.lastFooter, &renderedFooter{f, bytes.Clone(out.Bytes()[start:])})
	return nil
}

package ceremony

import (
	"bytes"
	_ "embed"
	"html/template"
	"time"

	"motcua/crypto/escrow"
	"motcua/directory"
	"motcua/node/web/ui"
)

//go:embed sheet.html
var sheetText string

// sheet is one official's share on a page of A4 that any browser prints, with nothing to load.
type sheet struct {
	Words
	Share  escrow.Share
	Holder string // empty: written in by hand
	Number uint32
	Made   string
	Lines  []string
	QR     ui.QR
}

func newSheet(w Words, k escrow.Key, s escrow.Share) ([]byte, error) {
	code, err := ui.NewQR(s.String())
	if err != nil {
		return nil, err
	}
	t, err := template.New("sheet").Funcs(template.FuncMap{"add": func(a, b int) int { return a + b }}).Parse(sheetText)
	if err != nil {
		return nil, err
	}
	made := time.Unix(k.Made, 0).In(directory.Zone).Format("02/01/2006")
	var out bytes.Buffer
	err = t.Execute(&out, sheet{w, s, w.holder(s), k.Number, made, s.Lines(), code})
	return out.Bytes(), err
}

package verifier

import (
	"bytes"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"html/template"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
)

var (
	//go:embed pocket.html
	markup string
	//go:embed pocket.css
	style string
	//go:embed libraries.js
	libraries string
	//go:embed pocket.js
	script string
)

// Worker is the service worker. It is served at the address of the page with ".js" added.
//
//go:embed worker.js
var Worker string

// Policy is the page's Content-Security-Policy.
func Policy() string {
	return "default-src 'none'; img-src blob: data:; worker-src 'self'; base-uri 'none'; form-action 'none'; " +
		"style-src " + hash(style) + "; script-src " + hash(libraries+script)
}

func hash(source string) string {
	sum := sha256.Sum256([]byte(source))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}

// scriptWords end the keys of the words that the script uses.
const scriptWords = "office title number code procedure name identity at due amount mark since other_office " +
	"no_recall none damaged newer unreadable reading no_camera kept"

// Page is the page in a language, with the keys that are known at a moment.
func Page(l i18n.Lang, k signedqr.Keys, made time.Time) ([]byte, error) {
	t, err := template.New("").Funcs(template.FuncMap{"t": l.Message}).Parse(markup)
	if err != nil {
		return nil, err
	}
	words, verdicts := map[string]string{}, map[signedqr.Verdict]i18n.StateWords{}
	for name := range strings.FieldsSeq(scriptWords) {
		words[name] = l.T("stamp." + name)
	}
	for _, v := range signedqr.Verdicts() {
		verdicts[v] = v.Words(l)
	}
	var b bytes.Buffer
	err = t.Execute(&b, map[string]any{
		"Lang": l, "Policy": Policy(), "Style": template.CSS(style), "Script": template.JS(libraries + script),
		"Keys": k, "Province": k.Province.In(string(l)), "Cut": l.Time(time.Unix(k.Cut, 0)), "Made": l.Time(made),
		"Data": map[string]any{"known": k, "words": words, "verdicts": verdicts, "made": made.UnixMilli()},
	})
	return b.Bytes(), err
}

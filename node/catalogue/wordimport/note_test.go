package wordimport

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"testing"
)

func TestAFootnoteOfWordIsAHint(t *testing.T) {
	const link = `<Relationships><Relationship Id="a" Type="x/%s" Target="%[1]s"/></Relationships>`
	var file bytes.Buffer
	w := zip.NewWriter(&file)
	for name, content := range map[string]string{
		"_rels/.rels":               fmt.Sprintf(link, "officeDocument"),
		"_rels/officeDocument.rels": fmt.Sprintf(link, "footnotes"),
		"officeDocument": `<document><body><p><r><t>Nghề</t><footnoteReference id="4"/><t>: .... Hạng: ....</t></r></p>` +
			`</body></document>`,
		"footnotes": `<footnotes><footnote id="3"><p><r><t>Khác.</t></r></p></footnote>` +
			`<footnote id="4"><p><r><footnoteRef/><t> Nghề chính.</t></r></p></footnote></footnotes>`,
	} {
		part, err := w.Create(name)
		if err == nil {
			_, err = io.WriteString(part, content)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	d, err := Read(file.Bytes(), Application)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := inBrief(d), "Nghề{Nghề chính}; Hạng"; got != want {
		t.Errorf("questions = %s, want %s", got, want)
	}
}

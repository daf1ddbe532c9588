package branding

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/png"
	"strings"
	"testing"

	"motcua/directory/catalogue"
)

func picture(side int) []byte {
	var b bytes.Buffer
	png.Encode(&b, image.NewGray(image.Rect(0, 0, side, side)))
	return b.Bytes()
}

func withEmblem(prefix string, file []byte) string {
	return `{"emblem": "` + prefix + base64.StdEncoding.EncodeToString(file) + `"}`
}

func TestWhatIsRefusedIsNamedAndNeverShown(t *testing.T) {
	good := picture(MaxEmblemSide)
	for body, want := range map[string]string{
		string(Builtin()):                                     "",
		`{"hotline": "(0258) 000.0000"}`:                      "",
		withEmblem("", good):                                  "",
		withEmblem(`data:image/png;base64,\n`, good):          "",
		`{"hotline": "gọi 1022"}`:                             "hotline",
		`{"name": {"en": "Portal"}}`:                          "name: the Vietnamese text is missing",
		`{"name": {"vi": "` + strings.Repeat("ệ", 51) + `"}}`: "51 characters, at most 50",
		`{"logo": ""}`:                                        "unknown field",
		`{"emblem": "emblem.png"}`:                            "not its name",
		withEmblem("", []byte("<svg></svg>")):                 "no PNG",
		withEmblem("", picture(MaxEmblemSide+1)):              "257 × 257",
		withEmblem("", good[:len(good)-20]):                   "cut off",
		withEmblem("", make([]byte, MaxEmblemBytes+1)):        "16385 bytes",
	} {
		got := ""
		for _, f := range Lint([]byte(body), catalogue.Tables{}) {
			got += f.Words("en")
		}
		if !strings.Contains(got, want) || (got == "") != (want == "") || got != "" && Read([]byte(body)) != (Brand{}) {
			t.Errorf("%.60s: got %q, want %q", body, got, want)
		}
	}
}

func FuzzOnlyAPNGIsServed(f *testing.F) {
	f.Add([]byte(withEmblem("", picture(2))))
	f.Fuzz(func(t *testing.T, body []byte) {
		if file, err := Read(body).PNG(); err != nil || file != nil && !bytes.HasPrefix(file, []byte("\x89PNG")) {
			t.Errorf("%.20q, %v", file, err)
		}
	})
}

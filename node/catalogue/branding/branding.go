// Package branding is the portal's name, emblem, responsible body and hotline, as the province publishes them in the
// annex "portal". It is pure. Nothing is built in: a portal names no body or number that the province has not given.
package branding

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"image/png"
	"regexp"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// Annex names the annex.
const Annex = "portal"

// The limits of an emblem. Every first visit loads it, also over a slow line.
const (
	MaxEmblemBytes = 16 << 10
	MaxEmblemSide  = 256 // pixels
)

// Brand is the body of the annex. Every member may be empty.
type Brand struct {
	Name        directory.Text `json:"name"`
	Responsible directory.Text `json:"responsible"` // the body that answers for the portal
	Hotline     string         `json:"hotline"`
	// DataContact is the unit that answers questions about personal data, and how to reach it.
	DataContact directory.Text `json:"data_contact"`
	Emblem      string         `json:"emblem"` // a PNG in base64
}

// Builtin is the annex of a province that has set nothing.
func Builtin() []byte {
	return []byte(`{"name": {"vi": "", "en": ""}, "responsible": {"vi": "", "en": ""}, "hotline": "",
		"data_contact": {"vi": "", "en": ""}, "emblem": ""}`)
}

// Read returns what a published annex sets, and nothing if it is missing or not valid.
func Read(body []byte) (b Brand) {
	if json.Unmarshal(body, &b) != nil || b.Validate() != nil {
		return Brand{}
	}
	return b
}

var hotline = regexp.MustCompile(`^[0-9(][0-9 .()-]{1,22}[0-9]$`)

// Validate checks the lengths of the texts, the form of the number, and the picture.
func (b Brand) Validate() error {
	_, err := b.PNG()
	if b.Hotline != "" && !hotline.MatchString(b.Hotline) {
		err = fmt.Errorf("hotline %.40q: want one number as it is dialled in Vietnam, without other words", b.Hotline)
	}
	return cmp.Or(validText("name", b.Name, 50), validText("responsible", b.Responsible, 100),
		validText("data_contact", b.DataContact, 300), err)
}

func validText(member string, t directory.Text, most int) error {
	if strings.TrimSpace(t.VI) == "" && t.VI+t.EN != "" {
		return fmt.Errorf("%s: the Vietnamese text is missing", member)
	}
	if n := max(utf8.RuneCountInString(t.VI), utf8.RuneCountInString(t.EN)); n > most {
		return fmt.Errorf("%s: %d characters, at most %d", member, n, most)
	}
	return nil
}

// PNG returns the emblem, nil for none. No other format is taken: an SVG can hold scripts.
func (b Brand) PNG() ([]byte, error) {
	encoded := strings.TrimPrefix(strings.Join(strings.Fields(b.Emblem), ""), "data:image/png;base64,")
	if encoded == "" {
		return nil, nil
	}
	file, err := base64.StdEncoding.DecodeString(encoded)
	if err != nil {
		return nil, errors.New("emblem: want the bytes of a PNG file in base64, not its name or address")
	}
	if len(file) > MaxEmblemBytes {
		return nil, fmt.Errorf("emblem: %d bytes, at most %d; make the picture smaller", len(file), MaxEmblemBytes)
	}
	size, err := png.DecodeConfig(bytes.NewReader(file))
	if err != nil {
		return nil, errors.New("emblem: it is no PNG; save the picture as PNG")
	}
	if max(size.Width, size.Height) > MaxEmblemSide {
		return nil, fmt.Errorf("emblem: %d × %d pixels, at most %d each way", size.Width, size.Height, MaxEmblemSide)
	}
	if _, err := png.Decode(bytes.NewReader(file)); err != nil {
		return nil, errors.New("emblem: the PNG is damaged or cut off; encode the whole file again")
	}
	return file, nil
}

// Lint checks an annex before it is published.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	var b Brand
	err := catalogue.DecodeStrictly(body, &b)
	if err = cmp.Or(err, b.Validate()); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

package simulator_test

import (
	"bytes"
	"cmp"
	"fmt"
	"hash/crc32"
	"image"
	"image/jpeg"
	"maps"
	"regexp"
	"slices"
	"strings"

	webclient "motcua/node/testkit/browser"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/officetest"
)

// usualAnswers are typed where a form misses something, by the last word of the control's name.
var usualAnswers = map[string]string{
	"born": "01/01/1990", "sex": "female", "ethnicity": "Kinh", "nationality": "Việt Nam", "relation": "self",
	"commune": "22651", "identity": "056190009999", "phone": "0905009999", "status": "never", "purpose": "loan",
	"issued": "15/04/2021", "day": "15/04/2021", "serial": "CS 990001", "area": "90", "copies": "1", "number": "12",
	"sheet": "7", "pin": trustmock.PIN,
}

// complete sends a form, and answers what the page objects to until it is taken or nothing helps. Now and then the
// last click is a double one.
func (b *browser) complete(f webclient.Form, file *webclient.File, typed ...string) *browser {
	var before map[string]string
	for range 8 {
		b.send(f, file, typed...)
		objections := b.objections()
		if len(objections) == 0 || maps.Equal(objections, before) {
			break
		}
		before = objections
		action, _, _ := strings.Cut(f.Action, "?")
		again := b.form(action)
		f.Values = again.Values
		for control, why := range objections {
			typed = append(typed, control, answerTo(again, control, why))
		}
	}
	if objections := b.objections(); len(objections) > 0 {
		b.t.pass("%s objects: %v", f.Action, objections)
	}
	b.ok()
	if b.t.oneIn(4) {
		twin := *b
		twin.send(f, file)
	}
	return b
}

// objections are the errors above a form, by the names of their controls.
func (b *browser) objections() map[string]string {
	all := map[string]string{}
	for box := range b.page.Root().All("div") {
		if box.Get("class") != "errors" {
			continue
		}
		for line := range box.All("li") {
			control := ""
			for link := range line.All("a") {
				control = strings.TrimPrefix(link.Get("href"), "#f-")
			}
			all[control] = line.Text()
		}
	}
	return all
}

// resultForm matches the address of a form that asks for the number which a result's file bears.
var resultForm = regexp.MustCompile(`/(draft|decide|correct)\b`)

func answerTo(f webclient.Form, control, objection string) string {
	usual := usualAnswers[control[strings.LastIndexAny(control, ".-")+1:]]
	if person, ok := strings.CutSuffix(control, "born"); ok {
		usual = cmp.Or(birthdayOf(f.Values.Get(person+"identity")), usual)
	}

	_, example, _ := strings.Cut(objection, "ví dụ ")
	switch choices := f.Choices[control]; {
	case len(choices) > 0 && !slices.Contains(choices, usual):
		return choices[0]
	case control == "number" && resultForm.MatchString(f.Action):
		// A made-up number would leave a gap in a register that the node counts. This sign is in none of those.
		return fmt.Sprintf("%d/KL-UBND", 10+crc32.ChecksumIEEE([]byte(f.Action))%99999)
	case usual != "":
		return usual
	case strings.Contains(objection, "nhập số đồng") && f.Values.Has(strings.TrimSuffix(control, "amount")+"month"):
		return "500.000" // the least monthly allowance
	case strings.Contains(objection, "nhập số đồng"):
		return "10.000.000" // the least aid for a funeral; a rate that is one amount is filled in already
	case strings.Contains(objection, "số nguyên từ 1"):
		return "1"
	case example != "":
		return strings.Fields(example)[0]
	}
	return "Theo hồ sơ"
}

const notePrefix = "Ghi chú số "

// uniqueNote is a text that nobody else types, so a history may have it only once.
func (t *turn) uniqueNote() string { return fmt.Sprint(notePrefix, t.Uint32()) }

func (t *turn) uniquePDF(control string) *webclient.File {
	return upload(control, "van-ban.pdf", fmt.Appendf(nil, "%s%%%d\n", officetest.PDF, t.Uint32()))
}

func (t *turn) uniquePicture(control string) *webclient.File {
	picture := image.NewGray(image.Rect(0, 0, 210, 297))
	for i := range picture.Pix {
		picture.Pix[i] = uint8(t.Uint32())
	}
	var file bytes.Buffer
	t.fatal(jpeg.Encode(&file, picture, nil))
	return upload(control, "trang.jpg", file.Bytes())
}

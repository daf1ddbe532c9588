package ui

import (
	"bytes"
	"strings"
	"testing"
)

func marked(page string) string {
	var out bytes.Buffer
	markVietnamese(&out, []byte(page))
	return out.String()
}

func TestVietnameseWordsAreMarked(t *testing.T) {
	marks := strings.NewReplacer("[", `<bdi lang="vi">`, "]", "</bdi>", "§", ` lang="vi"`)
	plain := strings.NewReplacer("[", "", "]", "", "§", "")
	for _, want := range []string{
		`<html lang="en"><h1>[Tách thửa hoặc hợp thửa đất]</h1>`,
		"<p>Legal name: [Sang tên sổ đỏ do thừa kế]</p>",
		"<p>People’s Committee of [Diên Khánh] Commune</p>",
		"<p>Go to [Nha Trang] Ward in [Khánh Hòa.]</p>",
		"<p>[Nguyễn Văn An] can pay by 17:00</p>",
		"<li>[Nghị định 123/2015/NĐ-CP]</li>",
		"<p>Results for [&#34;sổ đỏ&#34;] &amp; more</p>",
		"<p>José Müller has a café. Pay the long loan in May.</p>",
		`<title>Một cửa</title><textarea>Tờ khai</textarea><input value="Tờ khai"><svg><text>Hòa</text></svg>`,
		`<div lang="vi"><div>Tờ khai</div>Tờ khai</div>[Tờ khai]`,
		`<option value="1"§>Dân tộc Kinh</option><option>Cam Lâm Commune</option><option></option>[Hòa]`,
	} {
		if got := marked(plain.Replace(want)); got != marks.Replace(want) {
			t.Errorf("got  %s\nwant %s", got, marks.Replace(want))
		}
	}
}

func FuzzMarksChangeNoText(f *testing.F) {
	f.Add("<p>To Nha Trang, Khánh Hòa &amp; <option>Hòa</option>")
	bare := strings.NewReplacer(`<bdi lang="vi">`, "", "</bdi>", "", ` lang="vi"`, "")
	f.Fuzz(func(t *testing.T, page string) {
		if got := bare.Replace(marked(page)); got != page && bare.Replace(page) == page {
			t.Errorf("%q became %q", page, got)
		}
	})
}

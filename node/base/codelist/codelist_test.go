package codelist

import (
	"slices"
	"strings"
	"testing"
)

func list(t testing.TB, name string) *List {
	t.Helper()
	l, ok := Named(name)
	if !ok {
		t.Fatalf("no list %s", name)
	}
	return l
}

func TestEveryEntryResolvesByItsCodeAndNames(t *testing.T) {
	sizes := map[string]int{Provinces: 34, Communes: 3321, EthnicGroups: 56, Countries: 249}
	for _, name := range Names() {
		l := list(t, name)
		if len(l.All()) != sizes[name] {
			t.Errorf("%s has %d entries, want %d", name, len(l.All()), sizes[name])
		}
		for _, e := range l.All() {
			for _, text := range []string{e.Code, e.Name.VI, e.Name.EN} {
				if got, _ := l.Resolve(text); got != e {
					t.Errorf("%s: %q resolves to %v, want %v", name, text, got, e)
				}
			}
		}
	}
}

func TestEveryFormerCommuneLeadsToItsSuccessors(t *testing.T) {
	l, count := list(t, Communes), 0
	for i, n := range l.names() {
		if !n.former {
			continue
		}
		count++
		codes := strings.Fields(n.codes)
		for _, code := range codes {
			if _, ok := l.ByCode(code); !ok {
				t.Errorf("%s became %s, which is no commune", n.asFormer(), code)
			}
		}
		if i%10 != 0 || n.in.code != "" {
			continue
		}
		got, ok := l.Resolve(n.asFormer())
		if !n.unsure && ok != (len(codes) == 1) || ok && got.Code != n.codes {
			t.Errorf("%s resolves to %v, and became %s", n.asFormer(), got, n.codes)
		}
	}
	if count < 10000 {
		t.Errorf("%d former communes, want those of the whole country", count)
	}
}

func TestResolve(t *testing.T) {
	for _, c := range []struct{ list, text, want string }{
		{Communes, "nha trang", "22366"},
		{Communes, " P. Nha Trang, Khánh Hoà ", "22366"},
		{Communes, "Phường Vĩnh Hải, TP Nha Trang", "22333"},
		{Communes, "P.Bến Nghé, Q1, TP.HCM", "26740"},
		{Communes, "Vĩnh Hải, Khánh Hòa", ""},                  // a present commune, and a former ward elsewhere
		{Communes, "Vạn Thắng, Nha Trang, Khánh Hòa", "22366"}, // until 2024
		{Communes, "Vạn Thắng, Khánh Hòa", ""},
		{Communes, "xã Diên Lộc, huyện Diên Khánh", "22702"}, // until 2020
		{Communes, "xã Ninh Diêm, huyện Ninh Hòa", "22561"},  // until 2010
		{Communes, "xã Phước Diêm, huyện Ninh Phước", ""},    // it may have been divided
		{Communes, "Tân An", ""},
		{Communes, "Nha Tr", ""},
		{Communes, "Nhà Trắng", ""},
		{Communes, "Xã Nha Trang", ""},
		{Communes, "Phường Nha Trang, Hà Nội", ""},
		{Communes, "", ""},
		{Provinces, "Ninh Thuận", "56"},
		{Provinces, "tp hcm", "79"},
		{Provinces, "tỉnh Bà Rịa - Vũng Tàu", "79"},
		{EthnicGroups, "raglai", "21"},
		{EthnicGroups, "Hoa", "04"},
		{EthnicGroups, "Xá Lá Vàng", ""},
		{Countries, "Nga", "RUS"},
		{Countries, "NGA", "NGA"},
		{Countries, "vnm", "VNM"},
		{Countries, "viet nam", "VNM"},
		{Countries, "Congo", ""},
	} {
		got, ok := list(t, c.list).Resolve(c.text)
		if got.Code != c.want || ok != (c.want != "") {
			t.Errorf("%s: %q resolves to %v, want %q", c.list, c.text, got, c.want)
		}
	}
}

func TestSearch(t *testing.T) {
	l := list(t, Communes)
	for _, c := range []struct{ text, code, former string }{
		{"nha trang", "22366", ""},
		{"p. bac nha tr", "22333", ""},
		{"phuoc diem ninh phuoc", "22909", "Xã Phước Diêm, huyện Ninh Phước, tỉnh Ninh Thuận"},
		{"22390", "22390", ""},
		{"vinh tho nha tr", "22333", "Phường Vĩnh Thọ, thành phố Nha Trang, tỉnh Khánh Hòa"},
	} {
		found := l.Search(c.text, 5)
		if len(found) == 0 || found[0].Code != c.code || found[0].Former != c.former {
			t.Errorf("%q finds %v, want first %s %s", c.text, found, c.code, c.former)
		}
	}
	if got := len(l.Search("xa", 7)); got != 7 {
		t.Errorf("%d matches, want the 7 asked for", got)
	}
}

func TestSplitCommuneIsFoundAsAllItsSuccessors(t *testing.T) {
	l := list(t, Communes)
	const text = "Xã Cam Hiệp Bắc, huyện Cam Lâm"
	if e, ok := l.Resolve(text); ok {
		t.Errorf("resolves to %v", e)
	}
	found := slices.DeleteFunc(l.Search(text, 10), func(m Match) bool { return !strings.HasPrefix(m.Former, text) })
	if len(found) < 2 {
		t.Errorf("finds %v", found)
	}
}

func TestOnlyWhatWasTypedIsCompleted(t *testing.T) {
	l := list(t, Communes)
	for text, want := range map[string]string{
		"nha trang": "22366", "loc tho nha tr": "22366", "Tân An": "", "Nhà Trắng": "", "Thọ Lộc, Nha Trang": "",
		"Xã Cam Hiệp Bắc, huyện Cam Lâm": "", "xã Phước Diêm, huyện Ninh Phước": "",
	} {
		if len(l.Search(text, 1)) == 0 {
			t.Errorf("nothing is suggested for %q", text)
		}
		if got, _ := l.Complete(text); got.Code != want {
			t.Errorf("%q is completed to %v, want %q", text, got, want)
		}
	}
}

func FuzzLookUp(f *testing.F) {
	f.Add("P1, Q.03, TP.HCM")
	f.Add("xa\u0303 \u0301 Ea H'Leo")
	f.Fuzz(func(t *testing.T, text string) {
		l := list(t, Communes)
		found := l.Search(text, 3)
		e, ok := l.Resolve(text)
		if len(found) > 3 || ok && len(found) == 0 && len(text) <= maxText {
			t.Errorf("%q resolves to %v and finds %v", text, e, found)
		}
	})
}

func BenchmarkSearch(b *testing.B) {
	l := list(b, Communes)
	for b.Loop() {
		l.Search("tan an khanh h", 20)
	}
}

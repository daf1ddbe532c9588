package letterhead

import "testing"

func TestALetterheadNamesNothingTwice(t *testing.T) {
	const province = "Ủy ban nhân dân tỉnh Khánh Hòa"
	for _, c := range []struct{ name, parent, above, issuer string }{
		{"Ủy ban nhân dân xã Diên Khánh", province, "", "Ủy ban nhân dân\nxã Diên Khánh"},
		{"UBND phường 3", province, "", "UBND phường 3"},
		{"Sở Nội vụ tỉnh Khánh Hòa", province, province, "Sở Nội vụ"},
		{"Sở Nội vụ tỉnh Khánh Hòa", "", "", "Sở Nội vụ tỉnh Khánh Hòa"},
		{"Ban Quản lý Khu kinh tế Vân Phong", province, province, "Ban Quản lý Khu kinh tế Vân Phong"},
	} {
		if above, issuer := Letterhead(c.name, c.parent); above != c.above || issuer != c.issuer {
			t.Errorf("Letterhead(%q) = %q, %q, want %q, %q", c.name, above, issuer, c.above, c.issuer)
		}
	}
}

func TestATitleServesBlockAndSentence(t *testing.T) {
	for _, c := range []struct {
		typed, block, post string
		head               bool
	}{
		{" ; ", "", "", false},
		{"KT. CHỦ TỊCH; PHÓ CHỦ TỊCH", "KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH", "Phó Chủ tịch", false},
		{"TM. ỦY BAN NHÂN DÂN / CHỦ TỊCH", "TM. ỦY BAN NHÂN DÂN\nCHỦ TỊCH", "Chủ tịch", true},
		{"Phó Giám đốc Sở", "KT. Giám đốc\nPhó Giám đốc Sở", "Phó Giám đốc Sở", false},
		{"TUQ. CHỦ TỊCH\r\nGIÁM ĐỐC TTPVHCC", "TUQ. CHỦ TỊCH\nGIÁM ĐỐC TTPVHCC", "GIÁM ĐỐC TTPVHCC", false},
	} {
		if got := Block(c.typed); got != c.block {
			t.Errorf("Block(%q) = %q, want %q", c.typed, got, c.block)
		}
		if got := Post(c.typed); got != c.post {
			t.Errorf("Post(%q) = %q, want %q", c.typed, got, c.post)
		}
		if got := IsHead(c.typed); got != c.head {
			t.Errorf("IsHead(%q) = %t, want %t", c.typed, got, c.head)
		}
	}
}

func TestOnlyAPublicAddressIsPrinted(t *testing.T) {
	for host, want := range map[string]bool{
		"xa.example.vn": true, "local.example.vn:8443": true, "203.0.113.7": true, "[2001:db8::1]": true,
		"": false, "127.0.0.1:8080": false, "[::1]": false, "0.0.0.0": false, "192.168.1.2": false, "[fd00::2]": false,
		"100.64.0.9": false, "maychu": false, "xa.localhost:8610": false, "MotCua.LOCAL.": false, "xa.home.arpa": false,
	} {
		if got := Reachable("https://"+host+"/vi") != ""; got != want {
			t.Errorf("%q is printed = %t, want %t", host, got, want)
		}
	}
}

func TestTheOnlySignatoryOrTheHeadsTitleIsPresumed(t *testing.T) {
	head := Signer{"CHỦ TỊCH", "Minh"}
	deputy := Signer{"KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH", "Vinh"}
	for want, all := range map[Signer][]Signer{
		deputy:              {deputy},
		{Title: head.Title}: {deputy, head},
		{}:                  {deputy, {Name: "Hoa"}},
	} {
		if got := PresumedSigner(all); got != want {
			t.Errorf("PresumedSigner(%v) = %v, want %v", all, got, want)
		}
	}
}

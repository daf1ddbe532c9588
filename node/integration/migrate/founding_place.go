package migrate

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/base/codelist"
)

const provinceKinds = `t[ỉi]nh|th[àa]nh ph[ốo]|tp\.?`

var (
	committeeWords = lazy.Regexp(`(?i)^(UBND|(Ủy|Uỷ|Uy) ban nh[aâ]n d[aâ]n) `)
	cityName       = lazy.Regexp(`^(thanh pho|tp) `) // folded
	kindAtEnd      = lazy.Regexp(`(?i) (` + provinceKinds + `)$`)
	beforeProvince = lazy.Regexp(`(?i) ?[-–—,(] ?| (` + provinceKinds + `)`)
)

func placeOf(name string) string { return committeeWords().ReplaceAllString(name, "") }

// provinceNamed finds a province, whether it is called a province or a city. One that is called a city is one.
func provinceNamed(text string) (codelist.Entry, bool) {
	provinces, _ := codelist.Named(codelist.Provinces)
	e, ok := provinces.Resolve(text)
	folded := normalize.Fold(text)
	isCity := cityName().MatchString(folded)
	if !ok && (isCity || strings.HasPrefix(folded, "tinh ")) {
		e, ok = provinces.Resolve(codelist.BareName(text))
	}

	if name, isProvince := strings.CutPrefix(e.Name.VI, "Tỉnh "); isProvince && isCity {
		e.Name = directory.Text{VI: "Thành phố " + name, EN: name + " City"}
	}
	return e, ok && e.Code != text
}

// maxOfficeName bounds the bytes of a name in which places are sought.
const maxOfficeName = 400

// cutProvince divides a name before the province with which it ends. The tail is "" if it ends with none.
func cutProvince(name, code string) (head, tail string) {
	if len(name) > maxOfficeName {
		return name, ""
	}
	for _, at := range beforeProvince().FindAllStringIndex(name, -1) {
		if e, ok := provinceNamed(strings.Trim(name[at[0]:], " -–—,()")); ok && e.Code == code {
			return name[:at[0]], name[at[0]:]
		}
	}
	return name, ""
}

// tidyName writes the National Portal's "Thanh tra tỉnh - Tỉnh Phú Thọ" as "Thanh tra tỉnh Phú Thọ".
func (f *founding) tidyName(name string) string {
	head, tail := cutProvince(name, f.province.Code)
	if !strings.ContainsAny(tail, "-–—") {
		return name
	}

	head, _ = cutProvince(head, f.province.Code)
	return kindAtEnd().ReplaceAllString(head, "") + " " + placeName(f.province).VI
}

// communeNamed finds a commune of the province by its present name, with or without its kind. It is zero for none.
func (f *founding) communeNamed(name string) codelist.Entry {
	communes, _ := codelist.Named(codelist.Communes)
	name, _ = cutProvince(placeOf(name), f.province.Code)
	resolve := func(text string) codelist.Entry {
		e, _ := communes.Resolve(text + f.communeSuffix)
		own, isOurs := strings.CutSuffix(e.Name.VI, f.communeSuffix)
		if !isOurs || !strings.Contains(codelist.BareName(text), codelist.BareName(own)) {
			return codelist.Entry{}
		}
		return e
	}
	if e := resolve(name); e.Code != "" {
		return e
	}

	// A bare name may also have been that of a former commune.
	all := []codelist.Entry{resolve("xã " + name), resolve("phường " + name), resolve("đặc khu " + name)}
	all = slices.Compact(slices.DeleteFunc(all, func(e codelist.Entry) bool { return e.Code == "" }))
	if len(all) == 1 {
		return all[0]
	}
	return codelist.Entry{}
}

// communeOf finds a row's commune by the code of its unit, or else by a name.
func (f *founding) communeOf(r row, name string) codelist.Entry {
	communes, _ := codelist.Named(codelist.Communes)
	if e, _ := communes.ByCode(r.digits("unit", 5)); strings.HasSuffix(e.Name.VI, f.communeSuffix) {
		return e
	}
	return f.communeNamed(name)
}

// placeName is a unit as it stands in a sentence.
func placeName(unit codelist.Entry) directory.Text {
	vi, _, _ := strings.Cut(unit.Name.VI, ", ")
	en, _, _ := strings.Cut(unit.Name.EN, ", ")
	firstWord, rest, _ := strings.Cut(vi, " ")
	return directory.Text{VI: strings.ToLower(firstWord) + " " + rest, EN: en}
}

// committeeOf makes an office the People's Committee of a unit, under its official name.
func committeeOf(o directory.Office, unit codelist.Entry) directory.Office {
	o.Place = placeName(unit)
	o.Unit = unit.Code
	o.Names[0].Text = directory.Text{VI: "Ủy ban nhân dân " + o.Place.VI, EN: "People’s Committee of " + o.Place.EN}
	return o
}

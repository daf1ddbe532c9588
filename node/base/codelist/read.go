package codelist

import (
	"cmp"
	_ "embed"
	"iter"
	"strings"
	"sync"

	"motcua/directory"
)

var (
	//go:embed lists/provinces.txt
	provincesFile string
	//go:embed lists/communes.txt
	communesFile string
	//go:embed lists/former.txt
	formerFile string
	//go:embed lists/earlier.txt
	earlierFile string
	//go:embed lists/ethnic_groups.txt
	ethnicGroupsFile string
	//go:embed lists/countries.txt
	countriesFile string
)

var provinces = sync.OnceValue(func() *List {
	var items []item
	for cells := range rows(provincesFile) {
		items = append(items, readUnit(cells, nil))
	}
	return newList(items, nil)
})

func rows(file string) iter.Seq[[]string] {
	return func(yield func([]string) bool) {
		for line := range strings.Lines(file) {
			if !yield(strings.Split(strings.TrimRight(line, "\r\n"), "|")) {
				return
			}
		}
	}
}

func readPlace(cell string) place { return place{kinds[cell[0]], cell[2:]} }

func readUnit(cells []string, in *area) item {
	it := item{own: readPlace(cells[1]), in: in}
	it.Entry = Entry{cells[0], entryName(it.own, in)}
	for _, cell := range cells[2:] {
		it.others = append(it.others, readPlace(cell))
	}
	return it
}

// area returns a province as the area of its communes. The provinces that it absorbed do not name the whole of it.
func (it item) area() *area {
	names := []place{it.own}
	for _, p := range it.others {
		if p.kind == nil || strings.Contains(p.name, it.own.name) {
			names = append(names, p)
		}
	}
	a := newArea(nil, names...)
	a.code = it.Code
	return a
}

func readCommunes() *List {
	var items []item
	var in *area
	areas := map[string]*area{}
	for cells := range rows(communesFile) {
		if code, ok := strings.CutPrefix(cells[0], "="); ok {
			province, _ := provinces().item(code)
			in = province.area()
			areas[code] = in
			continue
		}
		items = append(items, readUnit(cells, in))
	}
	return newList(items, func() []name {
		return append(readFormer(formerFile, areas, formerName), readFormer(earlierFile, areas, earlierName)...)
	})
}

// readFormer returns the communes of a file. Each lies in its district, its province and the present province.
func readFormer(file string, present map[string]*area, read func([]string, *area) name) []name {
	names := make([]name, 0, strings.Count(file, "\n"))
	var province, district *area
	for cells := range rows(file) {
		switch first := cells[0]; first[0] {
		case '=':
			province = newArea(present[first[1:]], readPlace(cells[1]))
		case ':':
			district = newArea(province, readPlace(first[1:]))
		default:
			names = append(names, read(cells, district))
		}
	}
	return names
}

// formerName reads a commune of 30 June 2025.
func formerName(cells []string, district *area) name {
	p := readPlace(cells[0])
	return name{keyed: keyed{p, keyOf(p.name)}, in: district, codes: cells[1], former: true}
}

// earlierName reads a commune that had ended by then, or had changed its name, kind or district.
func earlierName(cells []string, district *area) name {
	cells = append(cells, "", "", "")
	own, unsure := strings.CutPrefix(cells[0], "?")
	n := formerName([]string{own, cells[1]}, district)
	n.unsure = unsure
	n.became = unitKey(cmp.Or(cells[2], n.name), cmp.Or(cells[3], district.name))
	return n
}

func readPlain(file string) *List {
	var items []item
	for cells := range rows(file) {
		name := directory.Text{VI: cells[1], EN: cmp.Or(cells[2], cells[1])}
		it := item{Entry: Entry{cells[0], name}, own: place{name: cells[1]}}
		for _, cell := range cells[3:] {
			it.others = append(it.others, place{name: cell})
		}
		items = append(items, it)
	}
	return newList(items, nil)
}

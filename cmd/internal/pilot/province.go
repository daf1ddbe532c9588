package pilot

import (
	"encoding/json"
	"strings"
	"unicode"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/integration/national/bridge"
)

// provinceOf is a value of --province as a plan keeps it.
func provinceOf(text string) string {
	if provincecmd.IsKhanhHoa(text) {
		return "Khánh Hòa"
	}
	return absolute(text)
}

func (p *Plan) takeProvince(std cli.Stdio, text string, means *provincecmd.Answers) (err error) {
	if text == "" {
		return nil
	}

	p.Province = provinceOf(text)
	p.Means = means.Typed()
	if p.Founded, err = provincecmd.ProvinceOffices(std, text, means); err != nil {
		return cli.Usagef("--province: %w", err)
	}
	std.Sayf("Province: %s (%s), with %d offices.", p.provinceName(), p.prefix(), len(p.Founded))
	return nil
}

// allOffices are those of the province at its founding, its own first.
func (p Plan) allOffices() []directory.Office {
	if len(p.Founded) == 0 {
		return khanhhoa.Offices2025()
	}
	return p.Founded
}

func (p Plan) prefix() string { return string(p.allOffices()[0].Code) }

// provinceName is without "tỉnh" or "thành phố".
func (p Plan) provinceName() string {
	return strings.TrimLeftFunc(p.allOffices()[0].Place.VI, func(r rune) bool { return !unicode.IsUpper(r) })
}

// provincialCentre is the office that the first catalogue names as the centre, "" for none.
func (p Plan) provincialCentre() directory.OfficeCode {
	builtin := []directory.Annex{{Name: bridge.Annex, Body: bridge.Builtin()}}
	fitted := khanhhoa.ProvinceOf(p.Founded).Annexes(builtin)[0]

	var terms bridge.Terms
	if json.Unmarshal(fitted.Body, &terms) != nil {
		return ""
	}
	return terms.Bridge
}

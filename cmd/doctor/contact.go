package doctor

import (
	"fmt"
	"strings"

	"motcua/directory"
)

// contacts names the offices that applicants can neither call nor find. Where there is none, it says nothing.
func contacts(lacking []directory.OfficeCode) []Finding {
	if len(lacking) == 0 {
		return nil
	}
	return []Finding{{
		"contact", Doubt,
		"applicants see no telephone number or no address of " + strings.Trim(fmt.Sprint(lacking), "[]"),
		"the province enters them: motcua office contact --help",
	}}
}

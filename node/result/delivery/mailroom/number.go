package mailroom

import "motcua/directory/lazy"

var (
	numberForm = lazy.Regexp(`^[A-Z0-9][A-Z0-9./_-]{3,39}$`)
	// scientific is what a spreadsheet makes of a long number.
	scientific = lazy.Regexp(`^\d[.,]\d+E\+?\d+$`)
	// s10Form is the form of the standard S10 of the Universal Postal Union: service, serial number, check digit and
	// country.
	s10Form = lazy.Regexp(`^[A-Z]{2}\d{9}[A-Z]{2}$`)
)

func isNumber(text string) bool {
	return numberForm().MatchString(text) && !scientific().MatchString(text)
}

// Mistyped tells whether a tracking number has the form of UPU S10 and a wrong check digit. The numbers of other
// carriers have no check digit.
func Mistyped(number string) bool {
	if !s10Form().MatchString(number) {
		return false
	}

	sum := 0
	for i, weight := range []int{8, 6, 4, 2, 3, 5, 9, 7} {
		sum += weight * int(number[2+i]-'0')
	}

	const digitByRemainder = "50987654321"
	return number[10] != digitByRemainder[sum%11]
}

package sms

import "fmt"

// MaxValue bounds every parameter, in characters.
const MaxValue = 100

// Length is how many characters a registered template must allow for a parameter.
func Length(param string) int {
	switch param {
	case "otp", "ending", "giver", "agent":
		return 10
	case "date":
		return 20
	case "code":
		return 30
	}
	return MaxValue
}

// mayShorten tells whether the beginning of a parameter's value is still of use. That of a code is not.
func mayShorten(param string) bool {
	return param == "office" || param == "officer" || param == "pickup"
}

// shorten cuts a value to a length, and marks the cut.
func shorten(value string, length int) string {
	const mark = "..."
	letters := []rune(value)
	if len(letters) <= length || length <= len(mark) {
		return value
	}
	return string(letters[:length-len(mark)]) + mark
}

func tooShort(param string, length int) string {
	return fmt.Sprintf("allows %d characters for %s, and needs %d", length, param, Length(param))
}

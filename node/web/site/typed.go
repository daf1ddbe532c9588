package site

import (
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/web/ui"
)

// Every field is read by the rule of package input. Nothing is cut to fit: a value has a form that its reader checks,
// or a bound that [ui.Overlong] checks.

// Typed returns what was typed in one line, cleaned and whole.
func Typed(v url.Values, name string) string { return input.Line(v.Get(name)) }

// Multiline returns what was typed in a text area, cleaned and whole.
func Multiline(v url.Values, name string) string { return input.Text(v.Get(name)) }

// TypedAll returns all that was typed, to show it again.
func TypedAll(v url.Values) map[string]string {
	all := map[string]string{}
	for name := range v {
		all[name] = Multiline(v, name)
	}
	return all
}

// TypedCode returns a code or number in capitals and without blanks.
func TypedCode(v url.Values, name string) string { return input.Code(v.Get(name)) }

// lastFourForm has letters for passports, and a hyphen for the tax code of a dependent unit.
var lastFourForm = regexp.MustCompile(`^[0-9A-Z-]{4}$`)

// LastFour reads the end of a telephone or identity number, also from the whole number. It returns anything else as
// it was typed.
func LastFour(s string) (last string, ok bool) {
	if n := directory.NormalPhone(s); directory.ValidPhone(n) || lastFourForm.MatchString(n) {
		return n[len(n)-4:], true
	}
	if n := directory.NormalIdentity(s); directory.ValidIdentity(n) || lastFourForm.MatchString(n) {
		return n[len(n)-4:], true
	}
	return s, false
}

// SearchFaults returns a problem if the words of a search are too long.
func SearchFaults(l i18n.Lang, words string) []ui.Problem {
	return ui.Overlong(l, ui.Field{Label: l.T("search.words"), Value: words, MaxBytes: normalize.MaxQuery})
}

// ReasonFaults checks the decision or reason for a change of an account.
func ReasonFaults(l i18n.Lang, reason string) []ui.Problem {
	if reason == "" {
		return ui.FaultAt(l, "reason", "fault.decision")
	}
	return ui.Overlong(l, ui.DecisionField(l, "delegation.why", reason))
}

// TypedCard reads a field that takes an identity number or the scan of a card. The fault is a key of package i18n, or
// "" for none.
func TypedCard(raw string) (card idcard.Card, fault string) {
	if !idcard.IsScan(raw) {
		card.Identity = directory.NormalIdentity(raw)
		if card.Identity != "" && !directory.ValidIdentity(card.Identity) {
			return idcard.Card{}, "counter.bad_identity"
		}
		return card, ""
	}
	switch card, err := idcard.Read(raw); {
	case errors.Is(err, idcard.ErrNumber):
		return card, "counter.scan_number"
	case errors.Is(err, idcard.ErrSeveral):
		return card, "counter.scan_several"
	case err != nil:
		return card, "counter.scan_parts"
	default:
		return card, ""
	}
}

// TypedMoney reads an amount in đồng.
func TypedMoney(in url.Values, name string) (uint64, bool) {
	n, ok := input.Money(in.Get(name))
	return n, ok && n <= dossier.MaxMoney
}

var clockTime = regexp.MustCompile(`(?i)(?:^|\s)([01]?\d|2[0-3]) ?(?::([0-5]\d)|(?:h|giờ ?|g)([0-5]\d)?)(?:[,\s]|$)`)

// TypedMoment reads a date and a time of day, in either order, as Unix milliseconds. It is 0 where nothing was typed,
// and negative where that is no moment.
func TypedMoment(s string) int64 {
	if s = input.Line(s); s == "" {
		return 0
	}
	m := clockTime.FindStringSubmatch(s)
	if m == nil {
		return -1
	}
	day, ok := input.Date(strings.Trim(strings.Replace(s, m[0], " ", 1), " ,"))
	if !ok {
		return -1
	}
	hour, _ := strconv.Atoi(m[1])
	minute, _ := strconv.Atoi(m[2] + m[3])
	return directory.Date(day).Time().Add(time.Duration(hour*60+minute) * time.Minute).UnixMilli()
}

// TypedIdentity reads a personal number, a tax code, or a passport with its country. A personal number or tax code is
// also accepted with Việt Nam as the country.
func TypedIdentity(l i18n.Lang, v url.Values) (string, []ui.Problem) {
	number, country := directory.NormalIdentity(v.Get("identity")), v.Get("country")
	_, _, passport := directory.ParsePassport(number)
	domestic := directory.ValidIdentity(number) && !passport
	digitsAlone := strings.Trim(number, "0123456789-") == "" // a Vietnamese passport begins with a letter
	if country == "" || country == "VNM" && digitsAlone {
		return number, FaultIf(!domestic, "identity", l.T("fault.identity"))
	}
	if !slices.Contains(i18n.Countries(), country) {
		return number, ui.FaultAt(l, "country", "fault.country")
	}
	identity := directory.Passport(country, number)
	return identity, FaultIf(!directory.ValidIdentity(identity), "identity", l.T("fault.passport"))
}

// TypedContact reads how somebody is reached, and checks the forms of telephone number and e-mail address.
func TypedContact(l i18n.Lang, v url.Values, needsPhone bool) (account.Contact, []ui.Problem) {
	in := account.Contact{
		Phone:   directory.NormalPhone(v.Get("phone")),
		Email:   directory.NormalEmail(input.Plain(v.Get("email"))),
		Address: Typed(v, "address"),
	}
	badEmail := l.T("fault.email")
	if utf8.RuneCountInString(in.Email) != len(in.Email) {
		badEmail = l.T("fault.email_letters")
	}
	return in, slices.Concat(
		FaultIf(!directory.ValidPhone(in.Phone) && (in.Phone != "" || needsPhone), "phone", l.T("fault.phone")),
		FaultIf(in.Email != "" && !directory.Mailable(in.Email), "email", badEmail),
	)
}

// TypedDay reads a date. It returns a problem for the field if that holds none.
func TypedDay(l i18n.Lang, in url.Values, name string) (directory.Date, []ui.Problem) {
	day, ok := input.Date(in.Get(name))
	if !ok {
		return "", ui.FaultAt(l, name, "fault.date")
	}
	return directory.Date(day), nil
}

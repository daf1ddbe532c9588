package catalogue

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
)

// These take apart the prose in which a record gives its time limits.
var (
	sentenceEnd = lazy.Regexp(`\n|\.\s|(Đối với các xã)|\((?:hoặc|(đối với các xã))`)
	clauseEnd   = lazy.Regexp(`(?i)[;,]\s((?:không quá )?\d+ ngày|trường hợp)`)
	// otherTime is the time of a step or of another office, or one that does not count.
	otherTime = lazy.Regexp(`(?i)\([^()]*\d ngày[^()]*\)?|(?:không bao gồm|không tính|trong đó|cụ thể).*|` +
		`.*(?:cơ quan thuế|thực hiện (?:tại|bước)|thời gian ủy ban|trong khoảng|tiếp theo|` +
		`thông báo (?:giải quyết|cho|bằng)|bổ sung hồ sơ).*|` +
		`^(?:\S+ )?thời gian \D*$|đối với (?:các xã,? (?:phường )?thông thường|hồ sơ hợp lệ|các trường hợp sau)`)
	// addedTime is that of remote communes, or an extension.
	addedTime = lazy.Regexp(`(?i)miền núi|vùng sâu|hải đảo|kéo dài`)
	// caseName has the name in its group.
	caseName = lazy.Regexp(`(?i)((?:đối với|trường hợp) .+?)` +
		`(?:[,:]? (?:thì |là )?(?:thời gian (?:thực hiện|giải quyết)|thời hạn giải quyết|không quá \d|\d+ ngày).*|` +
		`[),]* kể từ ngày nhận.*|[.:;) ]*)$`)
)

// otherCase is the choice of whoever is in none of a record's exceptions.
const otherCase = "Trường hợp khác"

// readLimits reads the limits of the first channel that has any. The procedure's own is the one without a case, or
// else the longest: the office is never promised less than it has.
func (e *Entry) readLimits(all []method, s source, published directory.Limit) {
	var cases []Case
	var said, fields []string
	var channel string
	inProse, unread := false, readText("")
	for _, x := range all {
		if unread.fault == NoLimit && x.limit.fault != NoLimit {
			unread = x.limit
		}

		field := LimitWords(x.limit.limit, "vi")
		if len(cases) == 0 || x.channel == channel {
			var stated bool
			cases, stated = e.readLimitRow(x, cases)
			channel, inProse = x.channel, inProse || stated
			fields = append(fields, field)
			said = append(said, x.limit.text, x.source.text("description"))
		} else if x.limit.ok() && !slices.Contains(fields, field) {
			e.find(LimitByChannel, "limit", channelWords[x.channel]+": "+field)
		}
	}
	e.Wording["limit"] = linesOf(said...)
	if len(cases) == 0 {
		e.guessLimit(all, s, published)
		if e.Limit.Unit == "" {
			e.refuseLimit(unread, unread.text)
		}
		return
	}

	var limits, usual []directory.Limit
	var named []Case
	for _, c := range cases {
		limits = append(limits, c.Limit)
		if c.Name == "" {
			usual = append(usual, c.Limit)
		} else if !slices.ContainsFunc(named, func(d Case) bool { return d.Name == c.Name && d.Limit == c.Limit }) {
			named = append(named, c)
		}
	}
	e.Limit = cmp.Or(longest(usual), longest(limits))
	if len(slices.Compact(usual)) > 1 {
		e.find(LimitRange, "limit", excerpt(e.Wording["limit"]))
	}

	if slices.ContainsFunc(named, func(c Case) bool { return c.Limit != e.Limit }) {
		e.Cases = named
		if usual != nil {
			e.Cases = append(named, Case{Name: otherCase, Limit: e.Limit})
		}
	}
	if !inProse {
		e.compareLimit(s)
	}
}

// readLimitRow adds the limits of one row to cases, and notes what remote communes add. The row's prose goes before
// its number: stated tells that the prose has a limit.
func (e *Entry) readLimitRow(x method, cases []Case) (_ []Case, stated bool) {
	field, prose := x.limit, x.source.text("description")
	if len(strings.Fields(field.text)) > maxFieldWords {
		field, prose = readText(""), field.text+"\n"+prose
	}

	before, name := len(cases), ""
	var remote []string
	for sentence := range strings.Lines(sentenceEnd().ReplaceAllString(Clean(prose), "\n$1$2")) {
		sentence = otherTime().ReplaceAllString(strings.TrimSpace(sentence), "")
		clauses := strings.Split(clauseEnd().ReplaceAllString(sentence, "\n$1"), "\n")
		if addedTime().MatchString(sentence) {
			remote = append(remote, clauses[0])
			continue
		}

		for _, clause := range clauses {
			if m := caseName().FindStringSubmatch(clause); m != nil {
				name = m[1]
			}
			if r := readText(clause); r.ok() {
				e.tellLimit(r)
				cases = append(cases, Case{Name: name, Limit: r.limit})
				name = ""
			}
		}
	}

	stated = len(cases) > before
	onlyRemote := false
	if len(remote) > 0 && before > 0 {
		r := readText(remote[0])
		onlyRemote = !r.ok() || r.limit.Amount <= field.limit.Amount && !strings.Contains(remote[0], "tăng thêm")
	}
	if !stated && !onlyRemote && field.ok() {
		e.tellLimit(field)
		cases = append(cases, Case{Name: name, Limit: field.limit})
	}
	if len(cases) == 0 {
		return nil, false
	}

	for i, sentence := range remote {
		usual := cases[min(before+i, len(cases)-1)].Limit
		days := int(cmp.Or(readText(sentence).limit, field.limit).Amount)
		if !strings.Contains(sentence, "tăng thêm") {
			days -= int(usual.Amount)
		}
		isDays := days >= 0 && days <= maxLonger && usual.Unit != directory.WorkingHour
		isDays = isDays && !strings.Contains(sentence, "kéo dài") // an extension is for a case, and not for a place
		if !isDays || e.Longer > 0 && days != int(e.Longer) {
			e.find(longerUnclear, "limit")
		} else {
			e.Longer = uint8(days)
		}
	}

	// Editors of the Portal also enter the limit of remote communes, and "day" for a working day.
	agrees := func(c Case) bool {
		isAmount := field.limit.Amount == c.Limit.Amount || field.limit.Amount == c.Limit.Amount+uint16(e.Longer)
		return isAmount && (field.limit.Unit == c.Limit.Unit || field.limit.Unit == directory.Day)
	}
	if stated && field.ok() && !slices.ContainsFunc(cases[before:], agrees) {
		e.find(limitByCase, "limit", LimitWords(field.limit, "vi"))
	}
	return cases, stated
}

const (
	maxFieldWords = 4  // a longer text in the place of a number is prose
	maxLonger     = 90 // days
)

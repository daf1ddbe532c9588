package bridge

import (
	"cmp"
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/integration/national"
)

// Words says how the two sides stand. It says that they agree only while the nation answers.
func (d Differences) Words(l i18n.Lang) string {
	var out []string
	switch {
	case !d.Connected:
		return l.T("national.off", d.Bridge)
	case d.Down > 0:
		out = append(out, l.T("national.down", l.Time(time.UnixMilli(d.Down))))
	case d.Fault != "":
		out = append(out, l.T("national.failing"))
	case d.Comparing || d.Answered == 0:
		out = append(out, l.T("national.comparing"))
	case d.Count == 0 && d.Compared == 0:
		return l.T("national.acknowledged")
	case d.Count == 0:
		return l.T("national.agree")
	}
	if d.Count > 0 {
		out = append(out, l.N("national.count", d.Count))
	}
	return strings.Join(out, " ")
}

// Words names what differs.
func (w Waiting) Words(l i18n.Lang) string {
	var out []string
	for _, f := range w.Found.Fields {
		out = append(out, fieldWords(l, f))
	}
	switch {
	case w.Inbound:
		return l.T("national.inbound")
	case w.Found.Another:
		return l.T("national.another")
	case w.Found.Missing:
		return l.T("national.missing")
	case w.Found.Steps > 0:
		out = append(out, l.N("national.steps", w.Found.Steps))
	case out == nil && w.Unsent:
		return l.T("national.unsent", w.State.Words(l))
	case out == nil:
		return l.T("national.uncompared")
	}
	return strings.Join(out, " ")
}

func fieldWords(l i18n.Lang, f national.Difference) string {
	value := func(s string) string {
		if at := national.Time(s).Millis(); at > 0 {
			return l.Time(time.UnixMilli(at))
		}
		return cmp.Or(national.State(s).Words(l), "–")
	}
	name, err := l.Message("national.field." + strings.ToLower(f.Field))
	if err != nil {
		return l.T("national.other", f.Field)
	}
	return l.T("national.differs", name, value(f.Ours), value(f.Theirs))
}

// FaultWords says why the last attempt failed, "" if it did not.
func (w Waiting) FaultWords(l i18n.Lang) string {
	switch {
	case w.Fault == "" || w.Found.Another:
		return ""
	case w.Refused:
		return l.T("national.refused", w.Fault)
	}
	return l.T("national.retrying")
}

// KindWords names the kind of a stray's letter, "" for none that is known.
func (s Stray) KindWords(l i18n.Lang) string {
	words, _ := l.Message("national.kind." + strings.ToLower(s.Kind))
	return words
}

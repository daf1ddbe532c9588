package present

import (
	"motcua/node/base/i18n"
	"motcua/node/casework/notify"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/web/ui"
)

// ToldOf lists the messages to the applicant. Those that failed are listed apart, because an officer must pass them
// on.
func ToldOf(l i18n.Lang, all []notify.ToldView) (out ui.Told) {
	for _, v := range all {
		by, news := l.T("told.by_mail"), v.News.In(l)
		if v.Channel == mail.SMS {
			by = l.T("told.by_sms")
		}
		if v.ToAgent {
			by = l.T("told.to_agent", by)
		}
		var call string
		if v.Call != "" {
			call = " " + l.T("told.changed_phone", v.Call)
		}

		switch {
		case v.State == store.NoticeWaits:
			out.Lines = append(out.Lines, l.T("told.waits", by, news))
		case v.State == store.NoticeSent:
			out.Lines = append(out.Lines, l.T("told.sent", l.Time(v.At), by, news))
		case v.Heard:
			out.Lines = append(out.Lines, l.T("told.missed", by, v.To, news))
		case v.State == store.NoticeRefused:
			out.Failed = append(out.Failed, l.T("told.bad", by, v.To, news, v.Code)+call)
		default:
			out.Failed = append(out.Failed, l.T("told.late", by, news)+call)
		}
	}
	return out
}

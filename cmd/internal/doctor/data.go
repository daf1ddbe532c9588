package doctor

import (
	"cmp"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/backup/scrub"
	"motcua/node/base/i18n"
	"motcua/node/store/damage"
)

// codesShown bounds the codes in one line.
const codesShown = 20

// Data judges the stored data of a node. It words damage as the desk does.
func Data(r scrub.Report, now time.Time) (out []Finding) {
	for _, g := range r.Damage {
		out = append(out, damaged(g))
	}
	if len(out) == 0 {
		out = append(out, Found("stored data", health.Fine, Say("no damage is known", "chưa thấy hư hỏng nào")))
	}
	return append(out, reading(r, now))
}

// reading tells when the data were last read through.
func reading(r scrub.Report, now time.Time) Finding {
	words := Say("none has finished yet; one runs every week", "chưa lần nào")
	if !r.Read.IsZero() {
		words = verbatim(moment(r.Read))
	}
	if !r.Reading.IsZero() {
		words = join(words, Say("running since %s", "đang rà soát từ %s", moment(r.Reading)))
	}
	if last := cmp.Or(r.Read, r.Reading); !last.IsZero() && now.Sub(last) > 4*scrub.ReadEvery {
		return Found("read through", health.Doubt, words,
			Say("no integrity check has finished for four weeks; the log says why: journalctl -u motcua-node",
				"bốn tuần nay chưa rà soát xong lần nào; xem lý do trong nhật ký: journalctl -u motcua-node"))
	}
	return Found("read through", health.Fine, words)
}

func damaged(g damage.Group) Finding {
	var what, remedy directory.Text
	what.EN, remedy.EN = g.Kind.Words(i18n.EN)
	what.VI, remedy.VI = g.Kind.Words(i18n.VI)
	words := Say("%s (%d), since %s%s", "%s (%d), từ %s%s", what, g.Count, moment(g.Since), codes(g))
	for _, record := range g.Records[:min(len(g.Records), codesShown)] {
		words = join(words, record)
	}
	if len(g.Records) > codesShown {
		words = join(words, Say("all are listed at /en/desk/data", "xem đủ tại /vi/desk/data"))
	}
	if g.More {
		words = join(words, Say("there may be more than can be listed", "có thể còn nữa mà không liệt kê hết được"))
	}
	if !g.After.IsZero() {
		words = join(words, Say("work after %s may be missing", "có thể thiếu phần việc sau %s", moment(g.After)))
	}
	switch g.State {
	case damage.Settled:
		settled := Say("settled %s: %s", "đã xử lý %s: %s", moment(g.Settled.At), g.Settled.Reason)
		return Found("stored data", health.Fine, join(words, settled))
	case damage.Mended:
		return Found("stored data", health.Doubt,
			join(words, Say("repaired %s", "đã sửa %s", moment(g.Mended)), verbatim(g.Detail)),
			Say("find the cause, and check the disk (smartctl -a, journalctl -k); shown for a week",
				"tìm nguyên nhân và kiểm tra ổ đĩa (smartctl -a, journalctl -k); dòng này hiện trong một tuần"))
	}
	if g.Replayed {
		whole := Say("the backup is replayed, and nothing is known to be missing",
			"đã lấy lại dữ liệu từ bản sao lưu, chưa thấy thiếu gì")
		return Found("stored data", health.Doubt, join(words, whole),
			Say("compare the last slips with the dossiers, then settle it at /en/desk/data, or: %s",
				"đối chiếu các giấy tiếp nhận gần nhất với hồ sơ, rồi ghi nhận đã xử lý tại /vi/desk/data, hoặc: %s",
				"motcua node settle --kind old-copy --reason …"))
	}
	return Found("stored data", health.Wrong, join(words, verbatim(g.Detail)),
		Say("%s If it stays: motcua node settle --kind %s --reason …",
			"%s Nếu vẫn còn: motcua node settle --kind %s --reason …", remedy, g.Kind))
}

func codes(g damage.Group) directory.Text {
	if len(g.Codes) == 0 || len(g.Records) > 0 {
		return directory.Text{}
	}
	shown := ": " + strings.Join(g.Codes[:min(len(g.Codes), codesShown)], " ")
	if left := len(g.Codes) - codesShown; left > 0 {
		return Say("%s and %d more (motcua node status --json)", "%s và %d mã khác (motcua node status --json)", shown, left)
	}
	return verbatim(shown)
}

func moment(t time.Time) string { return t.In(directory.Zone).Format("02/01/2006 15:04") }

package provincecmd

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/directory/health"
)

// Text lays out the screen: a line on the directory, each trouble with its remedy, and a line for each office.
func (v View) Text(lang string) string {
	var b strings.Builder
	d, all := v.Directory, len(v.Offices)+v.hidden
	b.WriteString(doctor.Say(
		"As %s sees it at %s: %d of %d servers answer, edition %d; %d offices with a node, %d without.\n\n",
		"Theo %s lúc %s: %d/%d máy chủ trả lời, ấn bản %d; %d cơ quan có máy, %d chưa có.\n\n",
		d.Server, v.At.In(directory.Zone).Format("02/01/2006 15:04"), d.VotersUp, d.Voters, d.Edition,
		all, len(v.WithoutNode)).In(lang))
	if found := doctor.Province(v.Province); len(found) > 0 {
		b.WriteString(doctor.Table(found, lang) + "\n")
	}
	t := cli.Columns(&b)
	if len(v.Offices) > 0 {
		fmt.Fprintln(t, doctor.Say(
			"\tOFFICE\tNODE\tEDITION\tUNSENT\tBACKUP\tDISK\tCLOCK\tOVERDUE\tCERTIFICATE\tKEY\tVERSION\tNAME",
			"\tCƠ QUAN\tMÁY\tẤN BẢN\tCHƯA GỬI\tSAO LƯU\tỔ ĐĨA\tĐỒNG HỒ\tQUÁ HẠN\tCHỨNG THƯ\tKHÓA\tPHIÊN BẢN\tTÊN").In(lang))
	}
	for _, o := range v.Offices {
		version, _, _ := strings.Cut(strings.TrimPrefix(o.Version, "motcua "), ",")
		fmt.Fprintf(t, "%s\t%s\t%s\t%d\t%s\t%s\t%s\t%s\n", doctor.GradeIn(o.Grade, lang), o.Code, reach(o).In(lang),
			o.Edition, pulseColumns(o, lang), briefAge(v.At.Unix()-o.KeySince.Unix()), cmp.Or(version, "-"), o.Name.VI)
	}
	t.Flush()
	if v.hidden > 0 {
		b.WriteString(doctor.Say("%d of %d offices shown.\n", "Đang hiện %d/%d cơ quan.\n", len(v.Offices), all).In(lang))
	}
	return b.String()
}

func reach(o health.Office) directory.Text {
	switch {
	case o.Up:
		return doctor.Say("up", "đang chạy")
	case o.Seen.IsZero():
		return doctor.Say("not seen", "chưa thấy")
	}
	return doctor.Say("unreachable since %s", "mất kết nối từ %s", o.Seen.In(directory.Zone).Format("02/01 15:04"))
}

func pulseColumns(o health.Office, lang string) string {
	x := o.Pulse
	if x == nil {
		return "-\t-\t-\t-\t-\t-"
	}
	unsent, backup, disk, certificate := "0", doctor.Say("none", "chưa có").In(lang), "-", "-"
	if x.Unsent > 0 {
		unsent = fmt.Sprintf("%d, %s", x.Unsent, briefAge(x.OldestUnsent))
	}
	if x.BackupAge != nil {
		backup = briefAge(*x.BackupAge)
	}
	if b := o.Backup; b != nil && b.FullIn != nil && *b.FullIn < health.BackupFillsDays {
		backup += doctor.Say(", full in %d days", ", đầy sau %d ngày", *b.FullIn).In(lang)
	}
	if x.DiskFree != nil {
		disk = fmt.Sprintf("%.1f GiB", float64(*x.DiskFree)/(1<<30))
	}
	if x.CertificateEnds != 0 {
		certificate = time.Unix(x.CertificateEnds, 0).In(directory.Zone).Format("02/01/2006")
	}
	return fmt.Sprintf("%s\t%s\t%s\t%+.0fs\t%d/%d\t%s", unsent, backup, disk, o.Ahead, x.Overdue, x.Open, certificate)
}

func briefAge(seconds int64) string {
	switch {
	case seconds < 2*3600:
		return fmt.Sprintf("%dm", seconds/60)
	case seconds < 48*3600:
		return fmt.Sprintf("%dh", seconds/3600)
	}
	return fmt.Sprintf("%dd", seconds/86400)
}

package nodecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/node/base/i18n"
	"motcua/node/records/selfaudit"
)

func nodeAuditCommand() *cli.Command {
	c := cli.New("node audit", "", "check that the office's dossiers, books, receipts and statistics agree",
		"motcua node audit --data /var/lib/motcua/node")
	node := NodeServer(c)
	lang := c.Language("en")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var report selfaudit.Report
		if err := node.Get(ctx, "/audit", &report); err != nil {
			return err
		}
		var err error
		if *asJSON {
			err = cli.PrintJSON(std.Out, report)
		} else {
			printAudit(std.Out, i18n.Lang(*lang), report)
		}
		return errors.Join(err, auditVerdict(report.Summary))
	}
	return c
}

// auditVerdict makes the exit code: 1 if a check has failed, else 3 for differences. Open matters do not count.
func auditVerdict(s selfaudit.Summary) error {
	switch {
	case s.Failed > 0:
		return cli.Errorf("the audit is incomplete: see above")
	case s.Differences > 0:
		return cli.Warningf("the records differ: see above")
	}
	return nil
}

func printAudit(w io.Writer, l i18n.Lang, report selfaudit.Report) {
	lang := string(l)
	table := cli.Columns(w)
	fmt.Fprintf(table, "%s\t%s\t%s\n", l.T("selfcheck.check"), l.T("selfcheck.compared"), l.T("selfcheck.result"))
	for _, r := range report.Checks {
		fmt.Fprintf(table, "%s\t%s\t%s\n", r.Title.In(lang), l.Number(int64(r.Compared)), r.Verdict(l))
	}
	table.Flush()
	for _, r := range report.Checks {
		title := r.Title.In(lang)
		for _, d := range slices.Concat(r.Differences, r.Matters) {
			fmt.Fprintf(w, "\n%s: %s\n", title, strings.Join(d.Records, ", "))
			fmt.Fprintf(w, "  %s\n  %s\n", d.What.In(lang), d.Remedy.In(lang))
			if d.Page != "" {
				fmt.Fprintf(w, "  /%s%s\n", lang, d.Page)
			}
		}
		if r.Unlisted() > 0 {
			fmt.Fprintf(w, "\n%s: %s\n", title, l.N("selfcheck.more", r.Unlisted()))
		}
		if r.Error != "" {
			fmt.Fprintf(w, "\n%s: %s\n", title, r.Error)
		}
	}
	fmt.Fprintf(w, "\n%s\n", report.Verdict(l))
}

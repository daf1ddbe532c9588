package provincecmd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/node/catalogue/formfile"
	"motcua/node/office/console"
)

func catalogueAttachCommand() *cli.Command {
	c := cli.New("catalogue attach", "FOLDER",
		"attach a folder of prescribed forms to required documents, by the procedures' codes in their names",
		"motcua catalogue attach --data /var/lib/motcua/directory --dry-run mau-don")
	e := EditorFlags(c)
	c.Before(e.Check)
	e.Data = c.DataFlag("`folder` of a running directory server")
	p := NewPublishing(c)
	guesses := c.Flags.Bool("accept-guesses", false, "attach also the files whose document the plan has guessed")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) != 1 {
			return cli.Usagef("%s: name one folder of forms", c.Name)
		}
		return e.attachFolder(ctx, std, p, args[0], *guesses)
	}
	return c
}

// attachReport is what catalogue attach prints as JSON.
type attachReport struct {
	Files   []formfile.Line `json:"files"`
	Changes int             `json:"changes"`
	LeftOut int             `json:"left_out"`
	Result  json.RawMessage `json:"result,omitempty"` // the publication or proposal
}

func attachReportOf(lines []formfile.Line) attachReport {
	r := attachReport{Files: lines}
	for _, l := range lines {
		if l.Changes() {
			r.Changes++
		} else if l.LeftOut() {
			r.LeftOut++
		}
	}
	return r
}

func (e *Editor) attachFolder(ctx context.Context, std cli.Stdio, p Publishing, dir string, guesses bool) error {
	terms, err := p.Terms(e.C)
	if err != nil {
		return err
	}
	t, err := e.Tables(ctx)
	if err != nil {
		return err
	}
	folder := console.FormFolder{Name: filepath.Base(dir), Files: os.DirFS(dir), From: terms.From, AcceptGuesses: guesses}
	lines, annexes, err := folder.Plan(t)
	if err != nil {
		return cli.Errorf("read the folder of forms %s: %w", dir, err)
	}
	report := attachReportOf(lines)
	var result bytes.Buffer
	publishing := std
	if *e.Json {
		publishing.Out = &result
	} else {
		e.printAttachPlan(std.Out, report)
	}
	if !*p.Dry && len(annexes) > 0 {
		if err := e.storeFolder(ctx, std, *p.Yes, folder, report); err != nil {
			return err
		}
		if err := e.sendAnnexes(ctx, publishing, terms, annexes, t); err != nil {
			return err
		}
	}
	if !*e.Json {
		return nil
	}
	report.Result = result.Bytes()
	return cli.PrintJSON(std.Out, report)
}

func (e *Editor) storeFolder(
	ctx context.Context, std cli.Stdio, yes bool, f console.FormFolder, r attachReport,
) error {
	question := fmt.Sprintf(e.say("Gắn %d tệp mẫu?", "Attach %d files?"), r.Changes)
	if err := e.Confirm(std, yes, question); err != nil {
		return err
	}
	bar := NewBar(std, e.say("gửi tệp", "sending"), r.Changes)
	defer bar.End()
	return f.Store(ctx, e.Tool, r.Files, bar.At)
}

var attachWords = map[string]directory.Text{
	"attach":    {VI: "gắn", EN: "attach"},
	"replace":   {VI: "thay", EN: "replace"},
	"unchanged": {VI: "không đổi", EN: "unchanged"},
	"guess": {
		VI: "bỏ qua; nếu đúng giấy tờ, hãy thêm --accept-guesses",
		EN: "left out; if the document is right, give --accept-guesses",
	},
	"conflict":     {VI: "bỏ qua: có tệp khác cho cùng giấy tờ", EN: "left out: another file is for the same document"},
	"no-code":      {VI: "bỏ qua: tên không có mã thủ tục", EN: "left out: no procedure's code in its path"},
	"unknown-code": {VI: "bỏ qua: không có thủ tục này vào ngày đó", EN: "left out: no such procedure on that day"},
	"no-document": {
		VI: "bỏ qua: hãy đặt tệp vào thư mục con mang mã của giấy tờ",
		EN: "left out: move it into a subfolder named by the document's id",
	},
	"too-large":  {VI: "bỏ qua: lớn hơn 4 MiB", EN: "left out: larger than 4 MiB"},
	"other-kind": {VI: "bỏ qua: không phải DOCX, DOC hay PDF", EN: "left out: not DOCX, DOC or PDF"},
	"unreadable": {VI: "bỏ qua: không đọc được, bị khóa hoặc có macro", EN: "left out: unreadable, locked or has macros"},
}

func (e *Editor) printAttachPlan(w io.Writer, r attachReport) {
	for _, l := range r.Files {
		fmt.Fprintf(w, "%s: %s\n", l.Path, attachWords[string(l.Status)].In(*e.Lang))
		mark := "→"
		if l.Guessed {
			mark = e.say("phỏng đoán:", "guessed:")
		}
		if l.Requirement != "" {
			fmt.Fprintf(w, "  %s %s/%s: %.100s\n", mark, l.Procedure, l.Requirement, l.Document)
		}
		for _, choice := range l.Choices {
			fmt.Fprintf(w, "  ? %s/%.140s\n", l.Procedure, choice)
		}
	}
	e.sayf(w, "Thay đổi: %d; không đổi: %d; bỏ qua: %d\n", "Changes: %d; unchanged: %d; left out: %d\n",
		r.Changes, len(r.Files)-r.Changes-r.LeftOut, r.LeftOut)
}

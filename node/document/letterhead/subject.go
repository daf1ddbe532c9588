package letterhead

import (
	"strings"

	"motcua/directory/lazy"
	"motcua/node/base/i18n"
)

// catalogueWords are those of a procedure's name that sort it into a catalogue: its first words, and at its end who
// decides, or a remark.
var catalogueWords = lazy.Regexp(
	`(?i)^thủ tục (hành chính )?(về việc |về )?| thuộc thẩm quyền .*|\s*\([^()]*\)\.?$|\.$`)

// Subject words the subject line (trích yếu) of a result from the name of its procedure.
func Subject(procedure string) string {
	return "Về việc " + i18n.Lower(catalogueWords().ReplaceAllString(strings.TrimSpace(procedure), ""))
}

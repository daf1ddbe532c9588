package doctor

import (
	"fmt"
	"strings"

	"motcua/directory"
)

// contacts names the offices that applicants can neither call nor find. Where there is none, it says nothing.
func contacts(lacking []directory.OfficeCode) []Finding {
	if len(lacking) == 0 {
		return nil
	}
	return []Finding{Found("contact", Doubt,
		Say("applicants see no telephone number or no address of %s",
			"người nộp hồ sơ không thấy số điện thoại hoặc địa chỉ của %s", strings.Trim(fmt.Sprint(lacking), "[]")),
		Say("the province enters them: motcua office contact --help", "tỉnh nhập bổ sung: motcua office contact --help"))}
}

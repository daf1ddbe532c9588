package doctor

import (
	"fmt"
	"strings"

	"motcua/directory"
	"motcua/directory/health"
)

// contacts names the offices that applicants can neither call nor find. Where there is none, it says nothing.
func contacts(lacking []directory.OfficeCode) []Finding {
	if len(lacking) == 0 {
		return nil
	}
	return []Finding{Found("contact", health.Doubt,
		Say("applicants see no telephone number or no address of %s",
			"người nộp hồ sơ không thấy số điện thoại hoặc địa chỉ của %s", strings.Trim(fmt.Sprint(lacking), "[]")),
		Say("its admin enters them at /en/desk/office, or the province does: motcua office contact --help",
			"quản trị viên nhập tại /vi/desk/office, hoặc tỉnh nhập: motcua office contact --help"))}
}

// listedContacts is no warning: many of these offices have no node, and the others warn for themselves.
func listedContacts(lacking []directory.OfficeCode) []Finding {
	if len(lacking) == 0 {
		return nil
	}
	return []Finding{Found("contact", health.Fine,
		Say("offices without telephone number or address, such as %s: %d (motcua office contact)",
			"số cơ quan thiếu điện thoại hoặc địa chỉ, như %s: %d (motcua office contact)",
			lacking[len(lacking)-1], len(lacking)))}
}

package letterhead

import "testing"

func TestASubjectIsNoProceduresName(t *testing.T) {
	for name, want := range map[string]string{
		"Thủ tục chấp thuận chủ trương đầu tư":     "Về việc chấp thuận chủ trương đầu tư",
		"Thủ tục giao đất thuộc thẩm quyền của xã": "Về việc giao đất",
		"Công nhận hộ nghèo (cấp xã).":             "Về việc công nhận hộ nghèo",
		"Cấp (lại) giấy phép":                      "Về việc cấp (lại) giấy phép",
	} {
		if got := Subject(name); got != want {
			t.Errorf("Subject(%q) = %q, want %q", name, got, want)
		}
	}
}

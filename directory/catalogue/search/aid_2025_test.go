package search_test

import (
	"slices"
	"testing"

	"motcua/directory/catalogue/summary"
)

func TestAidTuitionAndLandDataComeFirst(t *testing.T) {
	home := summary.LocalCode("Hỗ trợ làm nhà ở, sửa chữa nhà ở")
	tuition := summary.LocalCode("Miễn, giảm, hỗ trợ học phí")
	for text, want := range map[string]string{
		"nhà sập do bão có được hỗ trợ không": home,
		"my house fell in the storm":          home,
		"xin miễn giảm học phí":               tuition,
		"tuition waiver":                      tuition,
		"gia hạn đất nông nghiệp":             "1.013947",
		"xin dữ liệu đất đai":                 "1.012789",
	} {
		if got := offered(province2025().Search(text, "")); slices.Index(got, want) != 0 {
			t.Errorf("%q finds %v, want %s first", text, got, want)
		}
	}
}

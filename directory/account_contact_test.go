package directory_test

import (
	"testing"

	"motcua/directory"
)

// expectNormal checks normal forms; "" stands for a refusal.
func expectNormal(t *testing.T, normal func(string) string, valid func(string) bool, cases map[string]string) {
	t.Helper()
	for typed, want := range cases {
		if got := normal(typed); valid(got) != (want != "") || want != "" && (got != want || normal(got) != got) {
			t.Errorf("%q becomes %q, want %q", typed, got, want)
		}
	}
}

func TestTelephoneNumbersAsTyped(t *testing.T) {
	expectNormal(t, directory.NormalPhone, directory.ValidPhone, map[string]string{
		"\u202a＋84 905–123–456\u202c": "0905123456", "+49 (0)30 901820": "+4930901820",
		"0082 10-1234-5678": "+821012345678", "+1 (202) 555-0100": "+12025550100",
		"00123456789": "00123456789", // release 0.1 took and stored it
		"+84 905 123": "", "+0905123456": "", "+1234567890123456": "", "2025550100": "",
	})
}

func TestIdentitiesAsTyped(t *testing.T) {
	expectNormal(t, directory.NormalIdentity, directory.ValidIdentity, map[string]string{
		"０５６-190 001.234\u200b": "056190001234", "deu–c01x00t47": "DEU-C01X00T47",
		"0300588569001": "0300588569-001", "0300588569 – 001": "0300588569-001",
		"0300588568001": "", "0300588569-01": "", "C01X00T47": "", "hoa-nguyen": "",
	})
}

func TestMailableAddresses(t *testing.T) {
	expectNormal(t, directory.NormalEmail, directory.Mailable, map[string]string{
		"O'Neil+x@Vidu.vn": "o'neil+x@vidu.vn", "hải@vidu.vn": "", "hai@vídụ.vn": "", "hai.@vidu.vn": "",
	})
}

package account

import (
	"testing"

	"github.com/trustelem/zxcvbn/frequency"

	"motcua/node/account/session"
)

func TestGuessablePasswords(t *testing.T) {
	owner := []string{"hoa.thu", "Nguyễn Thị Hoa", "0905817264", ""}
	offices := []string{"Ủy ban nhân dân tỉnh Khánh Hòa", "Ủy ban nhân dân phường Cam Ranh", "Sở Tư pháp"}
	for _, password := range []string{
		"12345678901234", "98765432109876", "abcdefghijklmnop", "qwertyuiopasdfgh", "1qaz2wsx3edc4rfv", "1 2 3 4 5 6 7 8",
		"11223344556677", "aaaaaaaaaaaaaaaa", "aaaaaaaaaaaaaaa1", "xk9vqz7xk9vqz7", "              ", "ấấấấấấấấấấấấấấ",
		"hoa.thuhoa.thu", "Hoa.Thu@20272027", "nguyenthihoa1985", "0905817264", "P@ssw0rd123456!", "Mật khẩu 123456789",
		"ma\u0323\u0302t kha\u0302\u0309u 123456", "anhyeuem123456", "Administrator1", "Abcd@1234567890",
		"1234567890", "california", "California@2027", "basketball1", "Camranh@123456", "KhánhHòa2027!", "sotuphap@123",
		"hoa15081985", "27031990thu",
	} {
		if !guessable(password, owner, offices) {
			t.Errorf("%q is taken", password)
		}
	}

	good := []string{
		"con meo nam tren mai nha", "mật khẩu dễ nhớ", "mot cau de nho 2026", "x#$9!k&*(2", "hoa thu nở bên sông",
		"кошка спит на крыше", "小猫在屋顶上睡觉很舒服", "con meo vang ngu tren mai", "mưa Cam Ranh tháng mười",
		"the cat sleeps on our roof",
	}
	for range 20 {
		good = append(good, session.FirstPassword())
	}
	for _, password := range good {
		if guessable(password, owner, offices) {
			t.Errorf("%q is refused", password)
		}
	}
}

func TestCommonPasswordsAreGuessable(t *testing.T) {
	for rank, password := range frequency.FrequencyLists["passwords"] {
		sampled := rank%10 == 0 && len(password) >= session.MinPassword
		if sampled && !guessable(password, nil, nil) {
			t.Errorf("%q is taken", password)
		}
	}
}

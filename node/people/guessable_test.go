package people

import (
	"testing"

	"motcua/node/session"
)

func TestGuessablePasswords(t *testing.T) {
	owner := []string{"hoa.thu", "Nguyễn Thị Hoa", "0905817264", ""}
	for _, password := range []string{
		"12345678901234", "98765432109876", "abcdefghijklmnop", "qwertyuiopasdfgh", "1qaz2wsx3edc4rfv", "1 2 3 4 5 6 7 8",
		"11223344556677", "aaaaaaaaaaaaaaaa", "aaaaaaaaaaaaaaa1", "xk9vqz7xk9vqz7", "              ", "ấấấấấấấấấấấấấấ",
		"hoa.thuhoa.thu", "Hoa.Thu@20272027", "nguyenthihoa1985", "0905817264", "P@ssw0rd123456!", "Mật khẩu 123456789",
		"ma\u0323\u0302t kha\u0302\u0309u 123456", "anhyeuem123456", "Administrator1", "Abcd@1234567890",
	} {
		if !guessable(password, owner...) {
			t.Errorf("%q is taken", password)
		}
	}

	good := []string{
		"con meo nam tren mai nha", "mật khẩu dễ nhớ", "mot cau de nho 2026", "x#$9!k&*(2", "hoa thu nở bên sông",
		"кошка спит на крыше", "小猫在屋顶上睡觉很舒服",
	}
	for range 200 {
		good = append(good, session.FirstPassword())
	}
	for _, password := range good {
		if guessable(password, owner...) {
			t.Errorf("%q is refused", password)
		}
	}
}
